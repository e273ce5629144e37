---
# The health check reports several problems at once, and fails.
- name: Create a port without a workload
  northbound.ovn.logical_switch_port:
    switch: web
    name: web-9

- name: Stop a Northbound server, an ovn-northd and an ovn-controller
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    state: stopped
  delegate_to: "{{ item.host }}"
  loop: &stopped
    - {host: c3, unit: "{{ lab_databases[0].unit }}"}
    - {host: c2, unit: ovn-northd}
    - {host: h2, unit: ovn-controller}

- name: Run the health check, with a lost host in the inventory
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run:
      playbook: health
      options: ["--extra-vars=ovn_health_file={{ lab_cache }}/health.json", "--inventory={{ playbook_dir }}/lost.yml"]
      refuses: problems with
      changes: true # the file of the report

- name: Check that the report has every problem
  ansible.builtin.assert:
    that: lab_lines is search(item)
    fail_msg: "{{ lab_lines }}"
  loop:
    - "PROBLEM  c3: the server of OVN_Northbound is not running"
    - "OVN_Northbound: 2 of 3 servers respond, .* if one more stops"
    - "PROBLEM  c2: ovn-northd is not running"
    - "PROBLEM  h2: ovn-controller is not running"
    - "PROBLEM  h1: the certificate expires in 4 days"
    - "PROBLEM  h9: unreachable"
    - "warning  web-9: No chassis has claimed it"
  vars:
    lab_lines: "{{ (lookup('ansible.builtin.file', lab_cache ~ '/health.json') | from_json).lines | join('\n') }}"

- name: Start the stopped daemons again
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    state: started
  delegate_to: "{{ item.host }}"
  loop: *stopped

- name: Stop the Southbound on two of three hosts
  ansible.builtin.systemd_service:
    name: "{{ lab_databases[1].unit }}"
    state: stopped
  delegate_to: "{{ item }}"
  loop: [c2, c3]

- name: Wait until the third server has detected the loss
  ansible.builtin.command: ovs-appctl -t /run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound
  register: lab_status
  changed_when: false
  until: lab_status.stdout is search('disconnected from the cluster')
  retries: 60
  delay: 1

- name: Run the health check of the central hosts
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run:
      playbook: health
      options: [--limit=ovn_central]
      refuses: "PROBLEM OVN_Southbound has no quorum.*northbound.ovn.recover_quorum"

- name: Start the stopped daemons again
  ansible.builtin.systemd_service:
    name: "{{ lab_databases[1].unit }}"
    state: started
  delegate_to: "{{ item }}"
  loop: [c2, c3]
