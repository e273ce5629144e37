---
- name: Verify that the second gateway takes over, and the first one again
  hosts: ovn_chassis:r1
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/addresses.yml]
  vars:
    connections:
      - {client: internet, to: "{{ lab_web_2.floating_ips }}", servers: [web-2], size: 100000}
      - {client: internet, to: "{{ lab_stream }}", protocol: udp, servers: [web-2]}
      - {client: batch-1, to: "{{ lab_internet }}", seen_as: "{{ lab_shop.uplink.addresses }}", size: 100000}
  tasks:
    - name: Wait for the preferred gateway
      ansible.builtin.import_tasks: tasks/gateway.yml
      vars: {gateway: h1}

    # Ansible reaches a virtual machine through a third interface.
    - name: Cut all links of the gateway
      ansible.builtin.shell: ip link set mgmt0 down && ip link set phy0 down
      changed_when: true
      when: inventory_hostname == 'h1'

    - name: Wait for the second gateway
      ansible.builtin.import_tasks: tasks/gateway.yml
      vars: {gateway: h2}

    - name: Test the connections
      ansible.builtin.import_tasks: tasks/connect.yml
      vars: {how: through the second gateway}

    - name: Wait until the watcher has taken out the backend of the lost gateway
      ansible.builtin.command: ovn-sbctl --bare --columns=status find Service_Monitor logical_port=web-1
      register: lab_monitors
      until: lab_monitors.stdout.split() | unique == ['offline']
      changed_when: false # it only reads
      retries: 100
      delay: 3
      delegate_to: c1
      run_once: true

    - name: Test the load balancer
      ansible.builtin.import_tasks: tasks/connect.yml
      vars: &only_web_2
        how: without web-1
        connections: "{{ [{'client': 'internet', 'to': lab_website, 'servers': ['web-2']}] * 10 }}"

    - name: Restore the links
      ansible.builtin.shell: ip link set mgmt0 up && ip link set phy0 up
      changed_when: true
      when: inventory_hostname == 'h1'

    - name: Wait for the first gateway
      ansible.builtin.import_tasks: tasks/gateway.yml
      vars: {gateway: h1}

    - name: Test the connections again
      ansible.builtin.import_tasks: tasks/connect.yml
      vars: {how: through the first gateway}

    - name: Wait for the backends
      ansible.builtin.import_tasks: tasks/backends.yml

    - name: Drain a backend
      northbound.ovn.backend: {network: shop, workload: web-1, state: drained, timeout: 300}
      delegate_to: c1
      run_once: true

    - name: Test the load balancer with the drained backend
      ansible.builtin.import_tasks: tasks/connect.yml
      vars: *only_web_2

    - name: Put the backend back
      northbound.ovn.backend: {network: shop, workload: web-1, state: serving, timeout: 300}
      delegate_to: c1
      run_once: true

    - name: Test the load balancer with both backends
      ansible.builtin.import_tasks: tasks/connect.yml
      vars:
        how: with web-1 again
        connections: [{client: internet, to: "{{ lab_website }}", servers: [web-1, web-2]}]
