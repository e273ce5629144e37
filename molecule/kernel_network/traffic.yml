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

    - name: Test SNAT beside forwarded ports
      ansible.builtin.import_tasks: tasks/connect.yml
      vars:
        how: to and from the forwarded port
        connections:
          - {client: internet, to: "{{ lab_shop.uplink.addresses }}", port: 40000, servers: [batch-1], seen_as: "{{ lab_internet }}"}
          - {client: internet, to: "{{ lab_shop.uplink.addresses }}", protocol: udp, port: 40000, servers: [batch-1]}
          - {client: db-1, to: "{{ lab_internet }}", servers: [internet], replaced_port: 40000}
          - {client: batch-1, to: "{{ lab_internet }}", protocol: udp, servers: [internet], replaced_port: 40000}
          - {client: batch-1, to: "{{ lab_internet }}", protocol: icmp}
