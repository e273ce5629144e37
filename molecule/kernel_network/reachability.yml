---
- name: Predict the connections
  hosts: c1
  gather_facts: false
  vars:
    lab_both_versions:
      - {from: internet, to: {workloads: [web-1, web-2]}, protocol: tcp, destination_ports: [80], expect: allow}
      - {from: internet, to: {floating_ips: [web-1, web-2]}, expect: allow}
      - {from: internet, to: {load_balancers: [website, stream]}, expect: allow}
      - {from: internet, to: {groups: [web]}, protocol: tcp, destination_ports: [22], expect: deny}
      - {from: internet, to: {load_balancers: [website]}, protocol: tcp, destination_ports: [22], expect: deny}
      - {from: internet, to: {subnets: [db]}, protocol: tcp, destination_ports: [5432], expect: deny}
      - {from: {groups: [web]}, to: {groups: [web]}, expect: allow}
      - {from: {groups: [web]}, to: {groups: [web]}, protocol: udp, destination_ports: [22], expect: deny}
      - {from: {groups: [web]}, to: {groups: [db]}, protocol: tcp, destination_ports: [5432], expect: allow}
      - {from: {groups: [web]}, to: {groups: [db]}, protocol: tcp, destination_ports: [22], expect: deny}
      - {from: {groups: [web]}, to: {groups: [db]}, protocol: icmp, expect: deny}
      - {from: {groups: [web]}, to: {load_balancers: [website, stream]}, expect: allow}
      - {from: {groups: [web]}, to: {floating_ips: [web-1, web-2]}, protocol: tcp, destination_ports: [80], expect: allow}
      - {from: {subnets: [db]}, to: {load_balancers: [website]}, expect: allow}
      - {from: {workloads: [batch-1]}, to: {groups: [db]}, protocol: tcp, destination_ports: [5432], expect: deny}
      - {from: {subnets: [web, db]}, to: internet, protocol: tcp, destination_ports: [80], expect: allow}
      - {from: {groups: [db]}, to: internet, protocol: udp, destination_ports: [80], expect: deny}
    lab_only_ipv4:
      - {from: {groups: [desks]}, to: {groups: [desks]}, protocol: udp, destination_ports: [80], expect: allow}
      - {from: {groups: [desks]}, to: {groups: [desks]}, protocol: tcp, destination_ports: [22], expect: deny}
      - {from: {groups: [desks]}, to: {floating_ips: [desk-2]}, protocol: tcp, destination_ports: [80], expect: allow}
      - {from: {groups: [desks]}, to: internet, expect: allow}
  tasks:
    - name: Give each expectation its IP version
      ansible.builtin.set_fact:
        lab_expectations: >-
          {{ (lab_both_versions + lab_only_ipv4) | map('combine', {'ip_version': 4}) | list
             + lab_both_versions | map('combine', {'ip_version': 6}) | list }}

    - name: Wait for the backends
      ansible.builtin.import_tasks: tasks/backends.yml

    - name: Test the expectations in the sandbox, which has the userspace datapath
      northbound.ovn.reachability:
        answer_by: packets
        timeout: 600
        expectations: "{{ lab_expectations }}"
      register: lab_predicted

    - name: Check that the next play has the sender of each check
      ansible.builtin.assert:
        that: lab_predicted.checks | map(attribute='from') | difference(lab_all_clients) == []
        quiet: true
      vars:
        lab_all_clients: "{{ (groups.ovn_chassis + ['r1']) | map('extract', hostvars, 'lab_clients') | flatten }}"

- name: Verify that real connections have the results of the module reachability
  hosts: ovn_chassis:r1
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/addresses.yml]
  tasks:
    - name: Route the inside subnets to the shop, so that only OVN keeps outside hosts from them
      ansible.builtin.command: ip route replace {{ item.subnet }} via {{ item.router }}
      changed_when: true
      when: inventory_hostname == 'r1'
      loop:
        - {subnet: 10.0.0.0/14, router: "{{ lab_shop.uplink.addresses[0] }}"}
        - {subnet: "fd00::/30", router: "{{ lab_shop.uplink.addresses[1] }}"}

    - name: Open a connection for each check
      ansible.builtin.command:
        cmd: python3 {{ lab_files }}/compare.py {{ lab_clients | join(' ') }}
        stdin: "{{ lab_question | to_json }}"
      changed_when: false # it only connects
      vars:
        lab_question:
          expectations: "{{ hostvars.c1.lab_expectations }}"
          checks: "{{ hostvars.c1.lab_predicted.checks }}"
          workloads: "{{ lab_shop.workloads | combine(lab_office.workloads) }}"
