---
# One step of migrate_encap: `encap_step` (beside, prefer or last) on the hosts `encap_hosts`. `encap_batch` or ovn_migrate_encap_batch sets how many
# of them change at once.
- name: "{{ encap_title | default('Change tunnels') }}"
  hosts: "{{ encap_hosts | default([]) }}"
  strategy: ansible.builtin.linear
  serial: "{{ encap_batch | default(ovn_migrate_encap_batch) | default([1, '20%'], true) }}"
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [../vars/hosts.yml, ../vars/databases.yml]
  module_defaults:
    group/northbound.ovn.nb: "{{ __ovn_names_northbound | combine({'sb_remotes': __ovn_names_southbound.remotes}) }}"
  tasks:
    - name: Show the progress
      ansible.builtin.import_tasks: ../tasks/progress.yml

    - name: Change the tunnels
      block:
        - name: Change the tunnels of the chassis
          when: encap_step in ovn_controller_encap.steps
          block:
            - name: Block unencrypted packets of the new tunnels
              ansible.builtin.include_role:
                name: northbound.ovn.ovn_ipsec
                tasks_from: policy
              vars:
                __ovn_ipsec_planned_types: "{{ ovn_controller_encap.steps[encap_step].types }}"
              when: ovn_ipsec | default(false) | bool

            - name: Set the tunnels of ovn-controller
              northbound.ovn.chassis:
                encap_types: "{{ ovn_controller_encap.steps[encap_step].types }}"
                encap_ips: "{{ ovn_controller_encap.steps[encap_step].ips }}"
                encap_ip_default: "{{ ovn_controller_encap.steps[encap_step].default }}"
                accept_warnings: "{{ ovn_accept_warnings | default([]) }}"

            - name: Verify that the chassis is registered with the new tunnels
              ansible.builtin.include_role:
                name: northbound.ovn.ovn_controller
                tasks_from: verify
              when: not ansible_check_mode

            - name: Wait until every chassis is up to date
              northbound.ovn.sync:
              delegate_to: "{{ groups['ovn_central'] | first }}"
              run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: Some chassis have both the old and the new tunnels.
