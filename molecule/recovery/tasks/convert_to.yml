---
# Converts the deployment to `lab_protocol`.
- name: Show the plan in check mode
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: convert, options: "{{ lab_options + ['--check'] }}", says: one host at a time, changes: true}
    lab_options: &options ["--extra-vars=ovn_tls={{ lab_protocol == 'ssl' }}"]

- name: Convert
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: convert, options: "{{ lab_options }}", changes: true}
    lab_options: *options

- name: Read the members of the clusters
  northbound.ovn.internal_ovsdb_member_info:
  register: lab_members
  loop: "{{ groups['ovn_central'] }}"
  delegate_to: "{{ item }}"

- name: Read the Southbound remote of a chassis
  ansible.builtin.command: ovs-vsctl get Open_vSwitch . external_ids:ovn-remote
  register: lab_remote
  changed_when: false
  delegate_to: h1

- name: Check that the members and the chassis use the new protocol
  ansible.builtin.assert:
    that:
      - lab_servers | length == 18
      - lab_servers | rejectattr('address', 'match', lab_protocol) | length == 0
      - lab_remote.stdout is search(lab_protocol)
    fail_msg: "{{ [lab_servers, lab_remote.stdout] | to_nice_json }}"
  vars:
    lab_servers: "{{ lab_members.results | map(attribute='members') | map('dict2items') | flatten | map(attribute='value.status.servers') | flatten }}"
