---
- name: Read the IDs of the database clusters
  ansible.builtin.include_tasks:
    file: clusters.yml
    apply:
      tags: [ovn_interconnect_service]
  when: __ovn_interconnect_ids is undefined # tags have skipped the installation

- name: Start or restart ovn-ic
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_daemon
    tasks_from: service
  vars: {ovn_daemon: "{{ __ovn_interconnect_daemon }}"}
