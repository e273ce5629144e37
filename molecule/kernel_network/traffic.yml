---
- name: Verify that connections of all sizes pass NAT, load balancers and both uplinks
  hosts: ovn_chassis:r1
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/addresses.yml]
  tasks:
    - name: Wait for the preferred gateway
      ansible.builtin.import_tasks: tasks/gateway.yml
      vars: {gateway: h1}

    - name: Test the connections
      ansible.builtin.import_tasks: tasks/traffic.yml
