---
# Creates the site of the cases on the deployed hosts. A second run restores the workloads, the router r1, and the rows of the network.
- name: Install the programs of the cases
  hosts: h1:h2:r1
  gather_facts: false
  tasks:
    - name: Copy the programs
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: /usr/local/bin/
        mode: "0755"
      loop: [firewall, inside, reset-workload]

    - name: Install the programs in Python, for which the hosts have no command python
      ansible.builtin.copy:
        content: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', item ~ '.py') }}\n"
        dest: /usr/local/bin/{{ item }}
        mode: "0755"
      loop: [connect, machine]

# The next hop of OVN, and an address behind it. It knows no route to the IPv4 networks of OVN.
- name: Start the router of the physical network
  hosts: r1
  gather_facts: false
  tasks:
    - name: Configure its addresses, and start a server behind it
      ansible.builtin.shell:
        cmd: |
          set -e
          ip link set dev ext0 address 02:00:00:00:03:fe arp on up
          ip address replace 192.0.2.254/24 dev ext0
          ip address replace 203.0.113.1/32 dev lo
          sysctl -q -w net.ipv6.conf.ext0.disable_ipv6=0
          ip address replace fe80::254/64 dev ext0 nodad
          ip address replace 2001:db8:3::254/64 dev ext0 nodad
          ip address replace 2001:db8:ffff::1/128 dev lo
          ip route replace 2001:db8::/45 via 2001:db8:3::10
          systemctl is-active --quiet answer-far || systemd-run --quiet --collect --unit=answer-far python3 /opt/lab/answer.py 443 far both
      changed_when: true

- name: Create the network
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Create the switches and the router
      ansible.builtin.import_tasks: tasks/network.yml

- name: Create the workloads
  hosts: h1:h2
  gather_facts: false
  tasks:
    - name: Create and connect the workloads
      ansible.builtin.import_tasks: tasks/workloads.yml
  vars:
    lab_switches:
      web: {ipv4: 198.51.100.1, ipv6: "2001:db8:1::"}
      db: {ipv4: 198.51.100.65, ipv6: "2001:db8:2::"}
      app: {ipv4: 198.51.100.129, ipv6: "2001:db8:4::"}
    # The number is the last part of both addresses.
    lab_workloads:
      h1:
        - {name: web-1, kind: veth, switch: web, number: 11, mac: "02:00:00:00:01:11"}
        - {name: web-2, kind: veth, switch: web, number: 12, mac: "02:00:00:00:01:12"}
        - {name: web-3, kind: internal, switch: web, number: 13, mac: "02:00:00:00:01:13"}
        - {name: web-4, kind: internal, switch: web, number: 14, mac: "02:00:00:00:01:14"}
        - {name: vm-1, kind: tap, switch: web, number: 15, mac: "02:00:00:00:01:15"}
      h2:
        - {name: db-1, kind: veth, switch: db, number: 71, mac: "02:00:00:00:02:11", port: 5432}
        - {name: app-1, kind: internal, switch: app, number: 141, mac: "02:00:00:00:04:41"}
        - {name: app-2, kind: internal, switch: app, number: 142, mac: "02:00:00:00:04:42"}
        - {name: spare, kind: veth, switch: app, number: 143, mac: "02:00:00:00:04:43"}
        - {name: vm-2, kind: tap, switch: app, number: 144, mac: "02:00:00:00:04:44"}
