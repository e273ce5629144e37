---
- name: Start, restart or stop ovn-northd
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_daemon
    tasks_from: service
  vars: {ovn_daemon: {name: ovn-northd, list: "{{ __ovn_northd_list }}"}}
