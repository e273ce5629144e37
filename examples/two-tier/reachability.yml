---
# Test which ports of the network in network.yml can reach each other, and which must not. Run this after every change, for instance in CI or AWX.
#
#   ansible-playbook -i INVENTORY reachability.yml -e target=CENTRAL
#
# On a central host, the playbook uses the local sockets. Any other host needs ovn-trace (Debian: ovn-common) and a connection to both
# databases: set `southbound` to its connection options, with `remotes` and `nb_remotes`.
- name: Test the reachability of the two-tier network
  hosts: "{{ target | default('localhost') }}"
  gather_facts: false
  become: "{{ target is defined }}"
  module_defaults:
    group/northbound.ovn.sb: "{{ southbound | default({}) }}"
  vars:
    website_address: 192.0.2.80
    outsider: {source: 192.0.2.100, source_mac: "02:00:00:00:03:64"}
  tasks:
    - name: Compare the network with the expectations
      northbound.ovn.reachability:
        junit: "{{ junit | default(omit) }}"
        expectations:
          - name: the web servers reach the database
            from: {port_groups: [web_servers]}
            to: {port_groups: [db_servers]}
            protocol: tcp
            destination_ports: [5432]
            expect: allow
          - name: the web servers reach no other port of the database
            from: {port_groups: [web_servers]}
            to: {port_groups: [db_servers]}
            protocol: tcp
            destination_ports: [22, 80, 3306]
            expect: deny
          - name: the web servers cannot ping the database
            from: {switches: [web]}
            to: {switches: [db]}
            protocol: icmp
            expect: deny
          - name: the web servers reach each other on port 80
            from: {switches: [web]}
            to: {switches: [web]}
            protocol: tcp
            destination_ports: [80]
            expect: allow
          - name: no server reaches a web server by SSH
            from: {switches: [web, db]}
            to: {switches: [web]}
            protocol: tcp
            destination_ports: [22]
            expect: deny
          - name: external hosts reach the website
            from: {ports: [public-world]}
            source: "{{ outsider.source }}"
            source_mac: "{{ outsider.source_mac }}"
            to: {addresses: ["{{ website_address }}"]}
            protocol: tcp
            destination_ports: [80]
            expect: allow
          - name: external hosts do not reach the database
            from: {ports: [public-world]}
            source: "{{ outsider.source }}"
            source_mac: "{{ outsider.source_mac }}"
            to: {ports: [db-1]}
            protocol: tcp
            destination_ports: [5432]
            expect: deny
          - name: external hosts do not reach the database with the address of a web server
            from: {ports: [public-world]}
            source: 10.1.0.11
            source_mac: "{{ outsider.source_mac }}"
            to: {ports: [db-1]}
            protocol: tcp
            destination_ports: [5432]
            expect: deny
          - name: the web servers reach external hosts
            from: {switches: [web]}
            to: {addresses: [198.51.100.9]}
            expect: allow
      register: report

    - name: Show the number of tested packets
      ansible.builtin.debug:
        msg: "{{ report.total }} packets behave as expected"
