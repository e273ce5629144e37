---
- name: Install the backup program, and start or stop its timers
  northbound.ovn.installation:
    list: "{{ __ovn_databases_list }}"
    parts: [backup, unrecorded_backup]
