---
- name: Check the metrics groups and variables
  northbound.ovn.internal_plan:
    name: role_checks
    with_play: true
    given: {role: ovn_metrics}
    refusal: The metrics were not changed.

- name: Find the directory of the textfile collector
  ansible.builtin.stat:
    path: "{{ ovn_metrics_directory }}"
  register: __ovn_metrics_found

- name: Check that the host has the directory
  ansible.builtin.assert:
    that: __ovn_metrics_found.stat.isdir | default(false)
    fail_msg: >-
      ovn_metrics_directory: {{ ovn_metrics_directory }} does not exist. Install node_exporter (package prometheus-node-exporter), or set the
      directory that its option --collector.textfile.directory names.
    quiet: true
