---
# The daemons of all sites connect to the same databases, so these and the daemons trust the CAs of all sites.
- name: Write the CA certificate that refuses the chassis of this site
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_pki
    tasks_from: restrict
    apply:
      tags: [ovn_interconnect_install]

- name: Read the restricted CA certificate
  ansible.builtin.command: cat {{ __ovn_names_closed_ca_cert }}
  register: __ovn_interconnect_own
  changed_when: false # it only reads
  failed_when: __ovn_interconnect_own is failed and not ansible_check_mode # check mode has issued no certificate
  check_mode: false

- name: Write the CA certificates of all sites
  ansible.builtin.copy:
    dest: "{{ __ovn_interconnect_ca_cert }}"
    content: "{{ __ovn_interconnect_own.stdout | northbound.ovn.internal_plan('interconnect_trust', ovn_interconnect_ca_certs) }}"
    mode: "0644"
