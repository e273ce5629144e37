---
# For northbound.ovn.take_over, on one host after the other: the database servers and ovn-northd continue in other units. They come from another system, or
# return to it. `__ovn_databases_moves` is this host's part of the plan.
- name: Set the addresses on which the servers of the role listen
  northbound.ovn.internal_ovsdb_member:
    database: "{{ item.database }}"
    state: prepared
    listeners: "{{ __ovn_databases_listeners[item.database] }}"
  loop: "{{ __ovn_databases_moves.databases }}"
  loop_control:
    label: "{{ item.database }}"
  when: not __ovn_back

- name: Replace the database servers and ovn-northd
  ansible.builtin.command: # the script module would mix errors into the standard output
    argv: [sh, -c, "{{ lookup('ansible.builtin.file', 'replace-central.sh') }}"]
    expand_argument_vars: false
  environment: "{{ __ovn_databases_moves.central }}"
  changed_when: true
  when: __ovn_databases_moves.central | length > 0

- name: Select the units that start at boot
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: "{{ not __ovn_back }}"
  loop: "{{ __ovn_databases_boot_units }}"
  when: "'OVN_Northbound' in __ovn_databases_moves.adopted or 'OVN_Southbound' in __ovn_databases_moves.adopted"
