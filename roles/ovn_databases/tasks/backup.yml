---
- name: Install the backup program, and start or stop its timers
  northbound.ovn.internal_installation:
    list: "{{ __ovn_databases_list }}"
    parts: [backup]
