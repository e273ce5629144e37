---
# A deployment without changes only compares the hosts. The first one has left a backup.
- name: Deploy again
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars: {run: {playbook: deploy, changes: false}}

- name: Check the limits of docs/development/benchmarks.md
  ansible.builtin.assert:
    that:
      - lab_run.stdout_lines | select('match', 'TASK ') | length <= 40
      - lab_run.stdout_lines | length <= 160
    fail_msg: "{{ lab_run.stdout }}"

- name: Check that both databases have a backup
  northbound.ovn.ovsdb_backup_info:
  register: lab_found
  failed_when: lab_found.newest.values() | select | length != 2
  delegate_to: "{{ groups['ovn_central'] | last }}"
