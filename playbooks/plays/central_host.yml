---
# Chooses the central host for a playbook that needs only one. vars/central_host.yml has it.
- name: Select a central host
  hosts: ovn_central
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  tasks:
    - name: Find a host that responds
      block:
        - name: Select a central host
          ansible.builtin.import_tasks: ../tasks/central_host.yml
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
