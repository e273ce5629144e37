---
# Runs with the modules of the earlier release, and then with those of this checkout, which must not change any Northbound row.
- name: Store a network
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Create the network
      ansible.builtin.include_tasks: ../resources/verify/network.yml

    - name: Apply a document with an owner
      northbound.ovn.topology:
        owner: stored
        prune: true
        document:
          address_sets:
            - {name: stored_admins, addresses: [10.9.0.0/24]}
          load_balancers:
            - {name: stored-balancer, vips: {"192.0.2.90:80": "10.20.0.11:80"}}
          logical_switches:
            - name: stored
              load_balancer: [stored-balancer]
              ports:
                - {name: stored-1, addresses: ["02:00:00:00:14:11 10.20.0.11"]}
          logical_routers:
            - name: edge
              static_routes:
                - {ip_prefix: 10.77.0.0/16, nexthop: 10.2.0.11} # db-1
          port_groups:
            - name: stored_group
              ports: [stored-1]
              acls:
                - {direction: to-lport, priority: 1, match: outport == @stored_group && ip4.src == $stored_admins, action: allow-related}
