---
- name: Use the facts that the playbook has gathered
  block: [] # Ansible warns about an empty file
