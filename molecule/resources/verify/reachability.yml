---
# Compares the results of the module `reachability` with real packets between two chassis.
- name: Create the external host
  ansible.builtin.include_tasks:
    file: ../tasks/world.yml
    apply:
      delegate_to: h1

- name: Create rules of every kind, and another tenant
  northbound.ovn.topology:
    owner: reachability
    prune: true
    wait: hv
    refuse: [no_default_drop, contradicting_rules]
    document:
      address_sets:
        - {name: reach_clients, addresses: [10.1.0.0/24]}
      load_balancers:
        - {name: reach, protocol: tcp, vips: {"10.9.0.2:80": "10.1.0.11:8080,10.1.0.12:8080"}}
      logical_switches:
        - name: db
          load_balancer: [reach]
        - name: tenant
          ports:
            - {name: stranger, addresses: ["02:00:00:00:04:11 10.4.0.11"]}
            - {name: tenant-other, type: router, addresses: [router], options: {router-port: other-tenant}}
      logical_routers:
        - name: edge
          nat:
            - {type: snat, external_ip: 192.0.2.10, logical_ip: 10.1.0.0/24}
            - {type: dnat_and_snat, external_ip: 192.0.2.20, logical_ip: 10.2.0.11}
        - name: other
          ports:
            - {name: other-tenant, mac: "02:00:00:00:04:01", networks: [10.4.0.1/24]}
      port_groups:
        - name: reach_web
          ports: [web-1, web-2]
          acls:
            - {direction: from-lport, priority: 1000, match: inport == @reach_web && tcp.dst == 25, action: drop}
        - name: reach_db
          ports: [db-1]
          acls:
            - direction: to-lport
              priority: 1001
              match: outport == @reach_db && ip4.src == $reach_clients && tcp.dst == {5432, 5433}
              action: allow-related
            - {direction: to-lport, priority: 1001, match: outport == @reach_db && icmp4, action: allow-related}
            - {direction: to-lport, priority: 1001, match: outport == @reach_db && tcp.dst == 23, action: reject}
            - {direction: to-lport, priority: 1000, match: outport == @reach_db && ip, action: drop}

- name: Connect the workload of the other tenant
  northbound.ovn.vif:
    name: stranger
    iface_id: stranger
    mac: "02:00:00:00:04:11"
    netns: stranger
    addresses: [10.4.0.11/24]
    wait_installed: true
  delegate_to: h2

# The router learns the MAC address of the external host from the ping. Otherwise it would have to resolve it first, and queue only a few of the
# packets meanwhile.
- name: Start to record packets in every workload
  ansible.builtin.shell:
    cmd: |
      set -e
      [ ! -e /run/netns/world ] || ip netns exec world ping -n -c 1 -w 300 192.0.2.1
      [ ! -e /run/netns/stranger ] || ip -n stranger route replace default via 10.4.0.1
      systemctl stop lab-hear 2>/dev/null || true
      rm -f /tmp/lab-heard
      systemd-run --quiet --collect --unit=lab-hear --service-type=notify --property=StandardOutput=file:/tmp/lab-heard python3 /opt/lab/packets.py hear
  changed_when: false
  loop: [h1, h2]
  delegate_to: "{{ item }}"

- name: Back up both databases
  northbound.ovn.ovsdb_backup:
    database: "{{ item }}"
    directory: /var/tmp/lab-reachability
    force: true
  loop: [OVN_Northbound, OVN_Southbound]
  register: lab_backups

- name: Fetch the backups
  ansible.builtin.fetch:
    src: "{{ item.file }}"
    dest: "{{ lab_ephemeral }}/{{ item.item }}.db.gz"
    flat: true
  loop: "{{ lab_backups.results }}"
  loop_control: {label: "{{ item.item }}"}

- name: Predict which packets arrive
  northbound.ovn.reachability:
    answer_by: simulation
    expectations: &predicted
      - {from: &web {ports: [web-1, web-2]}, to: &database {addresses: [10.2.0.11]}, protocol: tcp, destination_ports: [5432, 5433], expect: allow}
      - {from: *web, to: *database, protocol: tcp, destination_ports: [22, 23, 25, 80, 3306], expect: deny}
      - {from: *web, to: *database, protocol: udp, destination_ports: [53], expect: deny}
      - {from: *web, to: *database, expect: allow}
      - {from: &first {ports: [web-1]}, to: {addresses: [10.1.0.12]}, protocol: tcp, destination_ports: [80, 443], expect: allow}
      - {from: *first, to: {addresses: [10.1.0.12]}, protocol: tcp, destination_ports: [25], expect: deny}
      - {from: {ports: [web-2]}, to: {addresses: [10.1.0.11]}, protocol: udp, destination_ports: [53, 123], expect: allow}
      - {from: &db {ports: [db-1]}, to: &servers {addresses: [10.1.0.11, 10.1.0.12]}, protocol: tcp, destination_ports: [25, 80, 8080], expect: allow}
      - {from: *db, to: *servers, protocol: udp, destination_ports: [53], expect: allow}
      - {from: *db, to: *servers, expect: allow}
      - {from: *db, to: {addresses: [10.9.0.2]}, protocol: tcp, destination_ports: [80], expect: allow}
      - {from: *db, to: {addresses: [10.9.0.2]}, protocol: tcp, destination_ports: [81], expect: deny}
      - {from: &all {ports: [web-1, web-2, db-1]}, to: {addresses: [203.0.113.9]}, protocol: udp, destination_ports: [53], expect: deny}
      - {from: *all, to: {addresses: [10.4.0.11]}, expect: deny}
      - {from: *all, to: {addresses: [192.0.2.100]}, protocol: tcp, destination_ports: [80], expect: allow}
      - {from: *all, to: {addresses: [192.0.2.100]}, expect: allow}
      - {from: *web, to: {addresses: [10.1.0.1, 10.2.0.1]}, expect: allow}
      - {from: {ports: [stranger]}, to: {addresses: [10.4.0.1]}, expect: allow}
      - {from: {ports: [stranger]}, to: {addresses: [10.1.0.11, 10.1.0.12, 10.2.0.11, 192.0.2.100]}, protocol: tcp, destination_ports: [80], expect: deny}
      - {from: &world {ports: [public-world]}, source: 192.0.2.100, source_mac: &mac "02:00:00:00:03:64", to: &public {addresses: [192.0.2.20]}, expect: allow}
      - {from: *world, source: 192.0.2.100, source_mac: *mac, to: *public, protocol: tcp, destination_ports: [5432], expect: deny}
  register: lab_reachability
  failed_when: lab_reachability is failed or lab_reachability.total < 50

- name: Test the same with packets in a copy of the network on the controller, which only has the backups
  northbound.ovn.reachability:
    src: "{{ lab_ephemeral }}/OVN_Northbound.db.gz"
    placement: "{{ lab_ephemeral }}/OVN_Southbound.db.gz"
    answer_by: packets
    timeout: 600
    expectations: *predicted
  register: lab_copied
  delegate_to: localhost
  environment: {PATH: "{{ lab_programs }}:{{ lookup('ansible.builtin.env', 'PATH') }}"}
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Send the packets
  ansible.builtin.command:
    cmd: python3 /opt/lab/packets.py send
    stdin: "{{ lab_reachability.checks | to_json }}"
  changed_when: false
  loop: [h1, h2]
  delegate_to: "{{ item }}"

# A leaked packet arrives before a permitted one that follows it, so each workload needs a permitted packet among the expectations. After the first
# round, all packets have passed the switch of their sender. The second round follows them through the tunnel and into each workload.
- name: Send the permitted packets again, and wait until they have arrived
  ansible.builtin.command:
    cmd: python3 /opt/lab/packets.py {{ item.1 }} {{ item.0 }}
    stdin: "{{ lab_reachability.checks | to_json }}"
  changed_when: false # packets change nothing on the host
  loop: "{{ [1, 2] | product(['follow', 'wait'], ['h1', 'h2']) }}"
  delegate_to: "{{ item.2 }}"

- name: Read which packets have arrived
  ansible.builtin.shell: systemctl stop lab-hear && cat /tmp/lab-heard
  register: lab_heard
  changed_when: false
  loop: [h1, h2]
  delegate_to: "{{ item }}"

- name: Compare the packets with the prediction
  ansible.builtin.command:
    cmd: python3 /opt/lab/packets.py judge
    stdin: "{{ {'checks': item.checks, 'heard': lab_heard.results | map(attribute='stdout')} | to_json }}"
  changed_when: false
  loop: "{{ [lab_reachability, lab_copied] }}"
  loop_control: {label: "{{ item.answered_by }}"}

- name: Disconnect the workload of the other tenant
  northbound.ovn.vif:
    name: stranger
    netns: stranger
    state: absent
  delegate_to: h2

- name: Remove the rules
  northbound.ovn.topology:
    owner: reachability
    prune: true
    document: {}
    wait: hv
