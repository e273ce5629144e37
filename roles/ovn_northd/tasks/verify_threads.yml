---
- name: Check whether ovn-northd computes logical flows in several threads
  ansible.builtin.command: ovn-appctl --timeout=10 -t ovn-northd parallel-build/get-n-threads
  register: __ovn_northd_parallel
  changed_when: false # it only reads
  failed_when: false # OVN 22.03 does not have the command

- name: Show that ovn_northd_threads has no effect
  ansible.builtin.debug:
    msg: >-
      ovn_northd_threads is {{ ovn_northd_threads }}, but this release of ovn-northd ignores it. To compute logical flows in parallel with OVN 22.03, run on
      this host: ovn-nbctl --no-leader-only set NB_Global . options:use_parallel_build=true
  when: __ovn_northd_parallel.rc != 0
