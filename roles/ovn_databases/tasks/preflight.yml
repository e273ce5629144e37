---
- name: Check the variables of the role ovn_databases
  ansible.builtin.import_tasks: check.yml

- name: Plan the database members of all hosts
  ansible.builtin.import_tasks: plan.yml
