---
# The backup server rejects writes, and the health report names it when it is stopped.
- name: Check which host is active
  ansible.builtin.include_tasks: replication.yml
  loop:
    - [h1, active]
    - [h2, replicating]
  loop_control:
    loop_var: lab_pair
  vars: {lab_host: "{{ lab_pair[0] }}", lab_state: "{{ lab_pair[1] }}"}

- name: Write to the backup server
  ansible.builtin.command: ovn-nbctl ls-add refused
  register: lab_refusal
  changed_when: false # the server refuses it
  failed_when: "'read only mode' not in lab_refusal.stderr"

- name: Kill the active server
  ansible.builtin.command: systemctl kill --signal=KILL ovn-ovsdb-server-nb
  changed_when: true
  delegate_to: h1

- name: Write as soon as the restarted server listens
  northbound.ovn.logical_switch:
    name: after-kill
    wait: sb
  register: lab_write
  until: lab_write.failure.code | default('') != 'connect_failed'
  retries: 60
  delay: 1

- name: Stop Pacemaker, and with it the backup server
  ansible.builtin.systemd_service:
    name: pacemaker
    state: stopped

- name: Check that the report names both
  ansible.builtin.include_tasks: ../../faults/tasks/report.yml
  vars:
    lab_says:
      - "1 accepted warning: pacemaker_without_fencing"
      - "PROBLEM  h2: Pacemaker is not running"
      - "PROBLEM  h2: the server of OVN_Northbound and OVN_Southbound does not respond"

- name: Start Pacemaker
  ansible.builtin.systemd_service:
    name: pacemaker
    state: started

- name: Wait for the backup server
  ansible.builtin.include_tasks: replication.yml
  vars: {lab_host: h2, lab_state: replicating}

- name: Check that the report has no other findings
  ansible.builtin.include_tasks: ../../faults/tasks/report.yml
  vars: {lab_says: ["1 accepted warning: pacemaker_without_fencing"]}
