---
- name: Check the variables of the role ovn_databases
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/check.yml"

- name: Plan the database members of all hosts
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/plan.yml"
