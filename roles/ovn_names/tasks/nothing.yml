---
- name: Use the facts that the playbook has gathered
  block: []
