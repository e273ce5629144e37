---
- name: Start the scratch site, and create what the role expects
  hosts: localhost
  gather_facts: false
  roles: [northbound.ovn.ovn_scratch]
  tasks:
    - name: Create a router, a switch and a client
      northbound.ovn.topology:
        document:
          logical_routers:
            - name: edge
              ports: [{name: edge-web, mac: "02:00:00:00:00:01", networks: [10.1.0.1/24]}]
          logical_switches:
            - name: web
              other_config: {subnet: 10.1.0.0/24, exclude_ips: 10.1.0.200}
              ports:
                - {name: web-edge, type: router, addresses: [router], options: {router-port: edge-web}}
                - {name: client, addresses: ["02:00:00:00:00:02 10.1.0.200"]}
      environment: "{{ ovn_scratch_environment }}"
