---
# Applies a document with rows in every table that the oldest release has, with ovn-northd and ovn-controller of this release. One of its policies
# drops packets from web-1 to the database, which shows that the rows take effect.
- name: Apply the document
  northbound.ovn.topology: &document
    owner: lab
    prune: true
    wait: hv
    document:
      meters:
        - {name: lab-logs, unit: pktps, bands: [{rate: 10}]}
      copps:
        - {name: lab-limits, meters: {arp: lab-logs}}
      address_sets:
        - {name: lab_admins, addresses: [10.9.0.0/24]}
      dns:
        - {name: lab-zone, records: {www.example.org: 10.1.0.11}}
      ha_chassis_groups:
        - {name: lab-gateways, ha_chassis: [{chassis_name: h1, priority: 2}, {chassis_name: h2, priority: 1}]}
      mirrors:
        - {name: lab-tap, type: gre, filter: to-lport, sink: 192.0.2.9, index: 1}
      bfd:
        - {logical_port: edge-public, dst_ip: 192.0.2.254}
      chassis_template_vars:
        - {chassis: h1, variables: {lab: "1"}}
      load_balancers:
        - {name: lab-balancer, vips: {"192.0.2.90:80": "10.1.0.11:80"}}
      load_balancer_groups:
        - {name: lab-balancers, load_balancer: [lab-balancer]}
      logical_switches:
        - name: lab-switch
          dns_records: [lab-zone]
          copp: lab-limits
          load_balancer_group: [lab-balancers]
          ports:
            - {name: lab-1, addresses: ["02:00:00:00:0a:11 10.10.0.11"], mirror_rules: [lab-tap]}
            - {name: lab-2, addresses: ["02:00:00:00:0a:12 10.10.0.12"]}
          qos_rules:
            - {direction: to-lport, priority: 7, match: ip4, action: {dscp: 10}, bandwidth: {rate: 100000}}
          forwarding_groups:
            - {name: lab-both, vip: 10.10.0.100, vmac: "02:00:00:00:0a:ff", child_port: [lab-1, lab-2]}
      logical_routers:
        - name: edge
          policies:
            - {priority: 10, match: ip4.src == 10.1.0.11 && ip4.dst == 10.2.0.11, action: drop}
          static_routes:
            - {ip_prefix: 10.77.0.0/16, nexthop: 192.0.2.254, bfd: edge-public 192.0.2.254}
      static_mac_bindings:
        - {logical_port: edge-public, ip: 192.0.2.254, mac: "02:00:00:00:0a:fe"}
      port_groups:
        - name: lab_group
          ports: [lab-1]
          acls:
            - {direction: to-lport, priority: 1, match: outport == @lab_group && ip4.src == $lab_admins, action: allow-related}
  register: lab_document
  failed_when: lab_document is failed or lab_document.counts.created.Logical_Switch_Port != 2

- name: Apply the document again
  northbound.ovn.topology: *document
  register: lab_again
  failed_when: lab_again is changed

- name: Check that the policy drops packets
  ansible.builtin.command: ip netns exec web-1 python3 /opt/lab/ask.py 10.2.0.11 80
  register: lab_answer
  changed_when: false
  failed_when: "'timed out' not in lab_answer.stderr"
  delegate_to: h1

- name: Export the network
  northbound.ovn.topology_info:
  register: lab_there

- name: Check that the exported document changes nothing
  northbound.ovn.topology:
    document: "{{ lab_there.document }}"
  check_mode: true
  register: lab_again
  failed_when: lab_again is changed

- name: Remove the rows of the document
  northbound.ovn.topology:
    owner: lab
    prune: true
    document: {}
    wait: hv
  register: lab_gone
  failed_when: lab_gone.counts.removed != lab_document.counts.created | dict2items | rejectattr('key', 'in', lab_inline) | items2dict
  vars:
    lab_inline: [Meter_Band, HA_Chassis] # removed with their parents

- name: Check that packets pass again
  ansible.builtin.command: ip netns exec web-1 python3 /opt/lab/ask.py --wait 10.2.0.11 80
  changed_when: false
  delegate_to: h1
