---
# The playbook rule_usage counts the packets that rules have matched, also across a restart of ovn-controller.
- name: Create the external host
  ansible.builtin.include_tasks:
    file: ../tasks/world.yml
    apply:
      delegate_to: h1

- name: Create rules that match pings, connections to a load balancer, or nothing
  northbound.ovn.topology:
    owner: lab-usage
    prune: true
    wait: hv
    document:
      load_balancers: [{name: counted, protocol: tcp, vips: {"10.9.0.5:80": "10.2.0.11:80"}}]
      logical_switches: [{name: web, load_balancer: [counted]}]
      logical_routers:
        - name: edge
          policies: [{priority: 9, match: icmp4 && ip4.dst == 10.2.0.11, action: allow}]
          nat: [{type: dnat_and_snat, external_ip: 192.0.2.15, logical_ip: 10.1.0.12}]
      port_groups:
        - name: counted
          ports: [web-1, web-2, db-1]
          acls:
            - direction: from-lport
              priority: 5
              match: "inport == @counted && icmp4 && ip4.src == {10.1.0.11, 10.1.0.12} && ip4.dst == {10.2.0.11, 10.2.0.12}"
              action: allow-related
            - {direction: to-lport, priority: 6, match: outport == @counted && tcp.dst == 99, action: drop}
            - {direction: to-lport, priority: 7, match: outport == @counted && udp.dst == 99, action: drop, name: refused, log: true}

- name: Create a directory for the counts
  ansible.builtin.tempfile:
    state: directory
  register: lab_directory
  changed_when: false # the last task removes it
  delegate_to: localhost
  vars: &controller {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Ping ten times, with 1042 bytes each
  ansible.builtin.command: ip netns exec {{ item.from }} ping -n -c 10 -i 0.1 -s 1000 {{ item.to }}
  changed_when: false # a ping changes nothing
  delegate_to: h1
  loop:
    - {from: web-1, to: 10.2.0.11}
    - {from: world, to: 192.0.2.15}
  loop_control:
    label: "{{ item.from }} to {{ item.to }}"

- name: Connect to the load balancer three times
  ansible.builtin.command: ip netns exec web-1 python3 /opt/lab/ask.py --wait 10.9.0.5 80 3
  changed_when: false # it only sends packets
  delegate_to: h1

- name: Send a packet that an ACL drops and logs
  ansible.builtin.command: ip netns exec web-1 python3 -c "import socket; socket.socket(type=socket.SOCK_DGRAM).sendto(b'x', ('10.2.0.11', 99))"
  changed_when: false # it only sends packets
  delegate_to: h1

- name: Count the packets
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars:
    run:
      playbook: rule_usage
      options: ["-eovn_rule_usage_file={{ lab_directory.path }}/usage.json"]
      says: >-
        drop of counted: no packet since .*ACL refused of counted: 1 packet, .*, logged from 10.1.0.11 \([1-9].* allow-related of counted: 10 packets,
        10420 bytes, .*NAT dnat_and_snat 192.0.2.15 10.1.0.12 of edge: 10 packets, 10420 bytes, .*Logical_Router_Policy 9 .* 10 packets, 10420 bytes,
        .*Load_Balancer counted of web: 3 packets

- name: Read the metrics of all chassis
  ansible.builtin.script:
    cmd: ../../../roles/ovn_metrics/files/ovn_metrics.py --role chassis /run/lab.prom
    executable: /usr/bin/python3
  changed_when: false # it only reads
  delegate_to: "{{ item }}"
  loop: "{{ groups['ovn_chassis'] }}"

- name: Verify that a gateway has counted the packets to the floating IP
  ansible.builtin.command: grep -F 192.0.2.15 /run/lab.prom
  register: lab_metrics
  changed_when: false # it only reads
  delegate_to: "{{ item }}"
  loop: "{{ groups['ovn_chassis'] }}"
  failed_when: lab_metrics.rc > 1

- name: Verify the metrics
  ansible.builtin.assert:
    that: >-
      ['ovn_address_bytes_total{address="192.0.2.15"} 10420', 'ovn_address_packets_total{address="192.0.2.15"} 10']
      == lab_metrics.results | map(attribute='stdout_lines') | flatten | sort | reject('search', ' 0$') | list

- name: Restart ovn-controller, which deletes all flows
  ansible.builtin.systemd_service:
    name: ovn-controller
    state: restarted
  delegate_to: h1

- name: Wait for the new flows
  northbound.ovn.sync:
    wait: hv

- name: Ping five times
  ansible.builtin.command: ip netns exec web-1 ping -n -c 5 -i 0.1 -s 1000 10.2.0.11
  changed_when: false # it only sends packets
  delegate_to: h1

- name: Count the packets again
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars:
    run:
      playbook: rule_usage
      options: ["-eovn_rule_usage_file={{ lab_directory.path }}/usage.json"]
      says: "allow-related of counted: at least 15 packets, 15630 bytes"

- name: Remove the directory
  ansible.builtin.file:
    path: "{{ lab_directory.path }}"
    state: absent
  changed_when: false # it belongs to this check
  delegate_to: localhost
  vars: *controller

- name: Remove the rules
  northbound.ovn.topology:
    owner: lab-usage
    prune: true
    document: {}
