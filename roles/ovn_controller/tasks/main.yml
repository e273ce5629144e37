---
- name: Compare the chassis with its settings
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [always, ovn_controller_preflight]
  when: not (__ovn_controller_checked | default(false))
  tags: [always, ovn_controller_preflight]

- name: Deploy the chassis
  when: ovn_controller_state == 'present'
  block:
    - name: Block the chassis at the database ports
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_firewall
        tasks_from: block_chassis
        apply:
          tags: [ovn_controller_configure]
      vars:
        __ovn_firewall_own_remotes: "{{ ovn_controller_sb_remotes }}"
      when: __ovn_names_does_site_steps and 'ovn_chassis' in group_names
      tags: [ovn_controller_configure]

    - name: Block unencrypted tunnel packets, or allow them
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_ipsec
        tasks_from: policy
        apply:
          tags: [ovn_controller_configure, ovn_ipsec_configure]
      vars:
        __ovn_ipsec_planned_types: "{{ ovn_controller_encap_types }}"
      when: ovn_ipsec is defined
      tags: [ovn_controller_configure, ovn_ipsec_configure]

    - name: Install the packages
      ansible.builtin.import_tasks: install.yml
      when: ovn_controller_manage_packages | bool
      tags: [ovn_controller_install]

    - name: Configure Open vSwitch and ovn-controller
      ansible.builtin.import_tasks: configure.yml
      tags: [ovn_controller_configure]

    - name: Start the services
      ansible.builtin.import_tasks: service.yml
      tags: [ovn_controller_service]

    - name: Verify the chassis
      ansible.builtin.import_tasks: verify.yml
      when: not ansible_check_mode
      tags: [ovn_controller_verify]

    - name: Encrypt the tunnels, or stop encrypting them
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_ipsec
        tasks_from: "{{ ovn_ipsec | bool | ternary('main', 'encryption') }}"
      when: ovn_ipsec is defined and (ovn_ipsec | bool or __ovn_names_does_site_steps)
      tags: [always] # the role's own tags select its steps

- name: Remove the chassis
  ansible.builtin.include_tasks: absent.yml
  when: ovn_controller_state == 'absent'

- name: Remove the IPsec policy of a removed chassis
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_ipsec
    tasks_from: remove_policy
  when: ovn_controller_state == 'absent'

- name: Lock out the certificates of the removed chassis
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_pki
    tasks_from: depart
  vars:
    __ovn_pki_was_in_use: "{{ 'ovn-remote' in __ovn_controller_before.row.external_ids | default({}) or __ovn_controller_was_registered | default(false) }}"
  when:
    - ovn_controller_state == 'absent'
    - ovn_controller_tls | bool and groups['ovn_central'] | default([]) | length > 0
    - "'ovn_chassis' in group_names or 'ovn-remote' in __ovn_controller_before.row.external_ids | default({})"
