---
- name: Check that no lost database is replaced by an empty one
  when: __ovn_names_does_site_steps
  block:
    - name: Find the backups of a deployed host
      northbound.ovn.internal_central_info:
        lists: ["{{ __ovn_databases_list }}"]
        listeners: "{{ __ovn_databases_listeners }}"
        backup_directory: "{{ ovn_databases_backup_directory }}"
        partial: true
      register: __ovn_databases_earlier

    - name: Check that no lost database has backups
      northbound.ovn.internal_plan:
        name: lost_databases
        reported: {found: __ovn_databases_earlier}
        given: {mode: "{{ ovn_databases_mode }}"}
        refusal: No database was changed.
      run_once: true

# Existing clusters keep working with two different addresses, so only a new one is refused.
- name: Check the Raft address of a new cluster
  ansible.builtin.assert:
    that: ovn_databases_address == __ovn_databases_raft_address
    fail_msg: >-
      No database was changed. ovn_databases_address is {{ ovn_databases_address }}, but the Raft member of {{ inventory_hostname }} would use
      {{ __ovn_databases_raft_address }}. Set ovn_address in the inventory instead. To serve clients at another address, set ovn_databases_listen_addresses.
    quiet: true
  vars:
    __ovn_databases_raft_address: "{{ [inventory_hostname] | northbound.ovn.internal_host_addresses(hostvars) | first }}"
  any_errors_fatal: true
  when: ovn_databases_mode == 'raft'
