---
- name: Use the facts that the playbook has gathered
  ansible.builtin.meta: noop
  tags: [never] # Ansible warns about a file without tasks
