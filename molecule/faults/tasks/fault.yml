---
# Causes `fault` on its hosts, checks the report, and repairs it as the report says.
- name: Create the logical port of the fault
  ansible.builtin.command: ovn-nbctl --no-leader-only ls-add faults -- lsp-add faults {{ fault.port }}
  changed_when: true
  when: fault.port is defined

- name: "Cause the fault: {{ fault.name }}"
  ansible.builtin.shell: "set -e; {{ fault.cause }}"
  changed_when: true
  delegate_to: "{{ item }}"
  loop: "{{ [fault.host] | flatten }}"
  environment: &members {OVN_NBCTL_OPTIONS: --no-leader-only, OVN_SBCTL_OPTIONS: --no-leader-only}

- name: Verify that the report names the fault and its remedy
  ansible.builtin.include_tasks: report.yml
  vars: {lab_says: "{{ fault.says }}"}

- name: Verify that the alerts of the fault fire, and no other
  ansible.builtin.uri:
    url: http://127.0.0.1:9090/api/v1/alerts
  register: lab_alerts
  until: lab_alerts.json.data.alerts | selectattr('state', 'eq', 'firing') | map(attribute='labels.alertname') | unique | sort == fault.alerts | default([])
  retries: 20
  delay: 1
  when: fault.alerts | default([]) is not none

- name: "Repair the fault: {{ fault.name }}"
  ansible.builtin.shell: "set -e; {{ fault.repair }}"
  changed_when: true
  delegate_to: "{{ item }}"
  loop: "{{ [fault.host] | flatten }}"
  environment: *members
  when: fault.repair is defined

- name: Repair the fault with a playbook
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: "{{ fault.playbook[0] }}", options: "{{ fault.playbook[1:] }}", changes: true}}
  when: fault.playbook is defined

- name: Remove the logical port of the fault
  ansible.builtin.command: ovn-nbctl --no-leader-only ls-del faults
  changed_when: true
  when: fault.port is defined
