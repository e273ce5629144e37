---
# For playbooks, after replace.yml: creates the clusters on hosts that have all packages and files of the role.
- name: Plan the database members of all hosts
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/plan.yml"

- name: Configure the members of the databases
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/configure.yml"

- name: Start and restart the database servers
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/service.yml"

- name: Verify the database servers
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/verify.yml"
  when: ovn_databases_state == 'present'
