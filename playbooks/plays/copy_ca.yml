---
- name: Copy the CA to all central hosts
  hosts: "{{ 'ovn_central' ~ __ovn_not_unreachable if __ovn_has_ca_copies else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [../vars/hosts.yml]
  tasks:
    - name: Copy the CA to all central hosts
      block:
        - name: Copy the CA
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
            tasks_from: copy_ca
          when:
            - ovn_tls | default(true) | bool
            - ovn_pki_mode | default('authority') == 'authority'
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: These hosts have no current copy of the CA.
            __ovn_others_continue: true
