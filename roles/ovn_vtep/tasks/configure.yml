---
- name: Block the chassis at the database ports
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_firewall
    tasks_from: block_chassis
    apply:
      tags: [ovn_vtep_configure]
  vars:
    __ovn_firewall_own_remotes: "{{ ovn_vtep_sb_remotes }}"
  when: __ovn_names_does_site_steps and 'ovn_vtep' in group_names

# The Southbound accepts the rows of a chassis only from a certificate with its name.
- name: Issue a certificate for the switch
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_pki
    apply:
      tags: [ovn_vtep_configure]
  vars:
    ovn_pki_private_key: "{{ ovn_vtep_private_key }}"
    ovn_pki_certificate: "{{ ovn_vtep_certificate }}"
    ovn_pki_common_name: "{{ ovn_vtep_switch }}"
    ovn_pki_northbound: false
    __ovn_pki_names_host: false
  when:
    - __ovn_names_tls
    - not __ovn_vtep_fresh

- name: Write the ovn-controller-vtep unit
  northbound.ovn.internal_installation:
    list: "{{ __ovn_vtep_list }}"
    steps: [files]
