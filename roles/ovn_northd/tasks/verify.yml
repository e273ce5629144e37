---
- name: Verify that ovn-northd is active or standby
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_daemon
    tasks_from: verify
  vars: {ovn_daemon: {name: ovn-northd}}

- name: Check that ovn-northd uses its threads
  ansible.builtin.include_tasks:
    file: verify_threads.yml
    apply:
      tags: [ovn_northd_verify]
  when: ovn_northd_threads | int > 1

- name: Wait until exactly one ovn-northd is active
  ansible.builtin.include_tasks:
    file: verify_active.yml
    apply:
      tags: [ovn_northd_verify]
  when: __ovn_northd_states | select('eq', 'active') | length != 1
