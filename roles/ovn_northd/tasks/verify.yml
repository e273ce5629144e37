---
- name: Verify that ovn-northd is active or standby
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_daemon
    tasks_from: verify
  vars: {ovn_daemon: {name: ovn-northd}}

- name: Verify the threads of ovn-northd, and that exactly one is active
  ansible.builtin.include_tasks:
    file: verify_threads_and_lock.yml
    apply:
      tags: [ovn_northd_verify]
  when: ovn_northd_threads | int > 1 or __ovn_northd_states | select('eq', 'active') | length != 1
