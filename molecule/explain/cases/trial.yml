---
# Faults that were chosen without a look at the causes that the playbook knew. ../run.py describes the keys.
- name: 01 sender without a default route
  path: app
  break:
    h1: ip -n web-3 route del default
  repair: &sender
    h1: reset-workload web-3
  cause: sender_route
  chassis: h1
  commands: [explain]

- name: 02 sender with a wrong netmask
  path: app
  break:
    h1: |
      ip -n web-3 address del 198.51.100.13/26 dev web-3
      ip -n web-3 address add 198.51.100.13/24 dev web-3
      ip -n web-3 route replace default via 198.51.100.1
  repair: *sender
  cause: sender_route
  chassis: h1

- name: 03 firewall of the sender
  path: app
  break:
    h1: inside web-3 nft 'add table inet lab; add chain inet lab out { type filter hook output priority 0; policy drop; }'
  repair: *sender
  cause: sender_blocked
  chassis: h1

- name: 04 sender without an IPv6 default route
  path: ipv6
  break:
    h1: ip -6 -n web-3 route del default
  repair: *sender
  cause: sender_route
  chassis: h1
  commands: [explain]

- name: 05 ovs-vswitchd frozen
  path: app
  break:
    h2: kill -STOP $(cat /run/openvswitch/ovs-vswitchd.pid)
  repair:
    h2: kill -CONT $(cat /run/openvswitch/ovs-vswitchd.pid)
  cause: daemon_down
  chassis: h2
  health: [h2, ovs-vswitchd, CONT]

- name: 06 flows deleted
  path: app
  break:
    h2: ovs-ofctl -O OpenFlow15 del-flows br-int
  repair:
    h2: systemctl restart ovn-controller
  cause: no_flows
  chassis: h2
  health: [h2, flows]

- name: 07 one iface-id on two chassis
  path: back
  break:
    h2: ovs-vsctl add-port br-int twin -- set Interface twin type=internal external_ids:iface-id=web-4 && ip link set twin up
  traffic: unsteady
  evidence:
    h2: test $(grep -c 'Changing chassis for lport web-4' /var/log/ovn/ovn-controller.log) -ge $(($(cat /run/moves 2>/dev/null || echo 0) + 3))
  repair:
    h2: ovs-vsctl del-port twin && grep -c 'Changing chassis for lport web-4' /var/log/ovn/ovn-controller.log > /run/moves
  cause: port_moves
  fault: port_moves
  chassis: [h1, h2, null]
  says: [web-4]
  health: [web-4, h1, h2]

- name: 08 two ports with one IP address
  path: second app
  break:
    c1: ovn-nbctl --wait=hv set Logical_Switch_Port app-2 addresses='"02:00:00:00:04:42 198.51.100.141"'
    h2: ip -4 -n app-2 address flush dev app-2 && ip -n app-2 address add 198.51.100.141/26 dev app-2 && ip -n app-2 route add default via 198.51.100.129
  evidence:
    h1: inside web-3 connect 198.51.100.141 80 | grep 'app-1 answered'
  repair: &second
    c1: ovn-nbctl lsp-set-addresses app-2 '02:00:00:00:04:42 198.51.100.142 2001:db8:4::142'
    h2: reset-workload app-2
  cause: duplicate_address
  chassis: [h2, null]
  says: [app-1, 198.51.100.141]

- name: 09 two ports with one MAC address
  path: second app
  break:
    c1: ovn-nbctl --wait=hv set Logical_Switch_Port app-2 addresses='"02:00:00:00:04:41 198.51.100.142"'
    h2: ip -n app-2 link set app-2 address 02:00:00:00:04:41
  repair: *second
  cause: duplicate_address
  chassis: [h2, null]
  says: [app-1, "02:00:00:00:04:41"]

- name: R6 QoS that lets nothing useful pass
  path: app
  break:
    c1: ovn-nbctl --wait=hv qos-add app from-lport 100 'inport == "app-1"' rate=1 burst=1
  repair:
    c1: ovn-nbctl qos-del app
  cause: qos
  fault: qos
  chassis: [h2, null]
  says: [QoS, 'inport == "app-1"']

- name: F13 half of the tunnel packets lost
  path: app
  break:
    h1: |
      nft 'add table netdev lab; add chain netdev lab out { type filter hook egress device phy0 priority 0; }'
      nft add rule netdev lab out ip daddr 10.218.1.22 udp dport 6081 numgen random mod 2 == 0 drop
  traffic: unsteady
  evidence:
    h1: inside web-3 ping -q -c 40 -i 0.01 -W 1 198.51.100.141 | grep -E ' [2-7][0-9][.0-9]*% packet loss'
  repair:
    h1: nft delete table netdev lab
  fault: loss
  chassis: [h1, h2, null]
  health: [h1|h2, los(s|t|e)]
  verdict: loses_packets

- name: 12 wrong VLAN from outside
  path: floating app
  break:
    c1: ovn-nbctl --wait=hv set Logical_Switch_Port public-net tag_request=99
  repair:
    c1: ovn-nbctl clear Logical_Switch_Port public-net tag_request -- clear Logical_Switch_Port public-net tag
  cause: next_hop_silent
  chassis: h3
  says: [VLAN 99]

- name: F06 one of two backends without a service
  path: shop
  break:
    h2: systemctl stop answer@app-2
  traffic: unsteady
  evidence:
    r1: connect 192.0.2.80 80 16 | tr -d '\n' | grep 'web-3 answered' | grep refused
  repair:
    h2: reset-workload app-2
  fault: backend_fails
  chassis: [h2, null]
  says: [app-2]
  verdict: some_connections_fail
  never: [checksum]

- name: 14 name that only another switch resolves
  path: name
  break:
    c1: ovn-nbctl --wait=hv clear Logical_Switch web dns_records
  evidence:
    h1: inside web-3 connect 198.51.100.141 80
  repair:
    c1: ovn-nbctl add Logical_Switch web dns_records $(ovn-nbctl --bare --columns=_uuid list DNS)
  fault: name_unknown
  says: [app.shop]

- name: 15 appliance that does not forward
  path: app
  break:
    c1: ovn-nbctl --wait=hv lr-policy-add edge 501 'ip4.dst == 198.51.100.141' reroute 198.51.100.143
  repair: &policies
    c1: ovn-nbctl lr-policy-del edge
  cause: not_forwarded
  chassis: h2
  says: [spare, policy 501]

- name: 16 receiver that drops neighbor discovery
  path: ipv6
  break:
    h2: |
      inside app-1 nft 'add table inet lab; add chain inet lab in { type filter hook input priority 0; }; add rule inet lab in meta l4proto ipv6-icmp drop'
      ip -n app-1 neighbor flush all
  repair: &receiver
    h2: reset-workload app-1
  cause: no_resolution
  chassis: h2

- name: 17 receiver with another MAC address
  path: app
  break:
    h2: ip -n app-1 link set app-1 address 52:54:00:aa:bb:cc
  repair: *receiver
  cause: wrong_mac
  chassis: h2
  says: ["52:54:00:aa:bb:cc"]
  commands: [explain]

- name: 18 outside host that leaves checksums to its card
  path: floating
  break:
    r1: |
      python3 /opt/lab/checksums.py ext0 offload
      systemd-run --quiet --collect --unit=lab-user connect 192.0.2.20 80 200
  evidence:
    r1: ping -c 1 -W 2 192.0.2.20
  repair:
    r1: python3 /opt/lab/checksums.py ext0 && systemctl stop lab-user
  watch: 5
  cause: checksum
  chassis: [h3, null]

- name: 19 wrong certificate
  path: app
  break:
    h2: |
      cd /etc/ovn/tls
      cp -p cert.pem key.pem /run # the printed remedy can replace both
      openssl req -x509 -new -key key.pem -subj /CN=h2 -days 30 -out cert.pem
      systemctl restart ovn-controller
  traffic: flows
  evidence:
    h2: ovn-appctl -t ovn-controller connection-status | grep 'not connected'
  repair:
    h2: cp -p /run/cert.pem /run/key.pem /etc/ovn/tls && systemctl restart ovn-controller
  fault: daemon_disconnected
  chassis: h2
  health: [h2, certificate]

- name: 20 lost quorum
  path: app
  break:
    h1 h4: systemctl stop ovn-ovsdb-server-nb ovn-ovsdb-server-sb
  traffic: flows
  evidence:
    c1: |
      ovn-appctl -t /run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound | grep 'disconnected from the cluster'
      ovn-appctl -t /run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound | grep 'disconnected from the cluster'
  repair:
    h1 h4: systemctl start --no-block ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd
  fault: no_quorum
  says: [quorum]
  health: [quorum]

- name: 21 stale MAC binding
  path: next hop
  break:
    r1: ip link set ext0 address 02:00:00:00:99:99 && ip neighbor replace 192.0.2.10 lladdr 02:00:00:00:03:01 dev ext0 nud permanent
  repair:
    r1: ip link set ext0 address 02:00:00:00:03:fe && ip neighbor flush dev ext0 nud all
    c1: ovn-sbctl --all destroy MAC_Binding
  cause: stale_mac
  chassis: h3
  says: ["02:00:00:00:99:99"]
  commands: [explain]

- name: 22 misspelt iface-id
  path: app
  break:
    h2: ovs-vsctl set Interface app-1 external_ids:iface-id=APP-1
  repair:
    h2: ovs-vsctl set Interface app-1 external_ids:iface-id=app-1
  cause: port_unbound

- name: 23 no address without DHCP options
  path: app
  break:
    h1: ip -n web-3 address flush dev web-3 scope global
  repair: *sender
  cause: no_address
  chassis: h1
  says: [DHCP]

- name: 24 port disabled
  path: app
  break:
    c1: ovn-nbctl --wait=hv lsp-set-enabled app-1 disabled
  repair:
    c1: ovn-nbctl clear Logical_Switch_Port app-1 enabled
  cause: port_disabled
  commands: [explain]

- name: 25 policy that drops
  path: app
  break:
    c1: ovn-nbctl --wait=hv lr-policy-add edge 500 'ip4.dst == 198.51.100.141' drop
  repair: *policies
  cause: policy
  says: ["500"]

# The repair uncovers the files from before. The leader then sends what they lack.
- name: 26 full disk of a member
  path: back
  break:
    h4: |
      systemctl stop ovn-ovsdb-server-nb ovn-ovsdb-server-sb
      cp -a /var/lib/ovn /run/lab-databases
      mount -t tmpfs -o size=32m tmpfs /var/lib/ovn
      cp -a /run/lab-databases/. /var/lib/ovn
      rm -r /run/lab-databases
      systemctl start ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd
      ! head -c 33M /dev/zero > /var/lib/ovn/fill
    c1: ovn-nbctl set NB_Global . external_ids:lab=$(printf %09000d 0)
  traffic: flows
  evidence:
    h4: df /var/lib/ovn | grep 100%
  before_commands:
    h4: rm /var/lib/ovn/fill
  repair:
    h4: |
      systemctl stop ovn-ovsdb-server-nb ovn-ovsdb-server-sb
      if test -e /var/lib/ovn/fill; then
        umount /var/lib/ovn
      else # the member was replaced, so its old files are useless
        cp -a /var/lib/ovn /run/lab-databases
        umount /var/lib/ovn
        cp -a /run/lab-databases/. /var/lib/ovn
        rm -r /run/lab-databases
      fi
      systemctl start ovn-ovsdb-server-nb ovn-ovsdb-server-sb ovn-northd
    c1: ovn-nbctl remove NB_Global . external_ids lab
  health: [h4, disk]

- name: 27 ACL, and a receiver without a route
  path: app
  break:
    c1: ovn-nbctl --wait=hv acl-add app to-lport 900 'outport == "app-1" && tcp.dst == 80' drop
    h2: ip -n app-1 route del default
  repair:
    c1: ovn-nbctl acl-del app
    h2: reset-workload app-1
  cause: acl

- name: 28 ovs-vswitchd stopped
  path: app
  break:
    h2: systemctl stop ovs-vswitchd
  repair:
    h2: systemctl start ovs-vswitchd openvswitch-switch ovn-controller && reset-workload
  cause: daemon_down
  chassis: h2
  health: [h2, ovs-vswitchd]
  after_commands:
    h2: reset-workload # internal interfaces leave their namespaces

- name: 29 first central host without SSH
  path: local
  break:
    c1: chmod -x /usr/sbin/sshd
    localhost: test ! -S $ANSIBLE_SSH_CONTROL_PATH_DIR/ovn-explain-c1 || ssh -O exit -S $ANSIBLE_SSH_CONTROL_PATH_DIR/ovn-explain-c1 ovn-explain-c1
  traffic: flows
  repair:
    c1: chmod +x /usr/sbin/sshd
  health: [c1, unreachable]

- name: sender that prefers an address which port security drops
  path: database
  break:
    h1: |
      ip -n web-1 address add 198.51.100.40/26 dev web-1
      ip -n web-1 route replace default via 198.51.100.1 src 198.51.100.40
  repair:
    h1: reset-workload web-1
  cause: sender_route
  chassis: h1

- name: receiver that drops all but handshakes
  path: app
  break:
    h2: inside app-1 nft 'add table inet lab; add chain inet lab in { type filter hook input priority 0; }; add rule inet lab in tcp flags & syn == 0 drop'
  repair:
    h2: reset-workload app-1
  cause: stalls

- name: rule for the source ports of clients
  path: machines
  break:
    c1: ovn-nbctl --wait=hv acl-add app from-lport 906 'inport == "vm-2" && tcp.dst >= 32768 && tcp.dst <= 60999' drop
  repair:
    c1: ovn-nbctl acl-del app from-lport 906 'inport == "vm-2" && tcp.dst >= 32768 && tcp.dst <= 60999'
  cause: acl

- name: policy that reroutes only the replies
  path: database
  break:
    c1: ovn-nbctl --wait=hv lr-policy-add edge 777 'ip4.src == 198.51.100.71' reroute 198.51.100.143
  repair:
    c1: ovn-nbctl lr-policy-del edge 777
  cause: not_forwarded
  chassis: h2
  says: [spare]

- name: uplink in another VLAN
  path: internet
  break:
    h3: ovs-vsctl set Port ext0 tag=77
  repair:
    h3: ovs-vsctl clear Port ext0 tag
  cause: wrong_vlan
  chassis: h3
  health: [h3, VLAN 77]

- name: queue that drops everything
  path: database
  break:
    h2: tc qdisc add dev veth-db-1 root pfifo limit 0
  repair:
    h2: tc qdisc del dev veth-db-1 root
  cause: lost
  chassis: h2
  says: [veth-db-1]

- name: flow of the physical bridge before a load balancer
  path: shop
  break:
    h3: ovs-ofctl add-flow br-ex priority=500,in_port=ext0,ip,actions=drop
  repair:
    h3: ovs-ofctl del-flows br-ex in_port=ext0,ip
  cause: flow_drops
  chassis: h3
  says: [br-ex]

- name: port that does not forward
  path: machines
  break:
    h2: ovs-ofctl mod-port br-int tap-vm-2 no-forward
  repair:
    h2: ovs-ofctl mod-port br-int tap-vm-2 forward
  cause: port_blocked
  chassis: h2
  health: [h2, tap-vm-2]

- name: physical bridge without flows
  path: internet
  break:
    h3: ovs-ofctl del-flows br-ex
  repair:
    h3: ovs-ofctl add-flow br-ex priority=0,actions=NORMAL
  cause: no_flows
  chassis: h3
  says: [br-ex]
  health: [h3, br-ex]

- name: outside firewall that rejects
  path: internet
  break:
    r1: |
      nft 'add table inet lab; add chain inet lab in { type filter hook input priority 0; }'
      nft add rule inet lab in tcp dport 443 reject with icmpx admin-prohibited
  repair:
    r1: nft delete table inet lab
  cause: refused

- name: virtual machine that drops the end of the handshake
  path: machines
  break:
    h2: inside vm-2 nft 'add table inet lab; add chain inet lab in { type filter hook input priority 0; }; add rule inet lab in tcp flags & ack == ack drop'
    h1: systemd-run --quiet --collect --unit=lab-attempts timeout 300 sh -c 'while :; do inside vm-1 connect 198.51.100.144 80; done'
  repair:
    h1: systemctl stop lab-attempts
    h2: reset-workload vm-2
  watch: 20
  cause: stalls

- name: virtual machine with a wrong MAC address of its gateway
  path: machines
  break:
    h1: inside vm-1 ip neighbor replace 198.51.100.1 lladdr 02:00:00:00:99:99 dev eth0 nud permanent
  repair:
    h1: inside vm-1 ip neighbor del 198.51.100.1 dev eth0
  fault: stale_mac
  chassis: h1

- name: sender with a TTL of 1
  path: app
  break:
    h1: inside web-3 sysctl -qw net.ipv4.ip_default_ttl=1
  repair:
    h1: inside web-3 sysctl -qw net.ipv4.ip_default_ttl=64
  cause: wrong_route
  says: [TTL]

- name: load balancer with the address of the receiver
  path: app
  break:
    c1: ovn-nbctl --wait=hv lb-add taken 198.51.100.141:80 198.51.100.142:80 tcp -- ls-lb-add web taken
  repair:
    c1: ovn-nbctl lb-del taken
  cause: wrong_receiver
  says: [taken, app-2]

- name: route that discards the replies
  path: app
  break:
    c1: ovn-nbctl --wait=hv lr-route-add edge 198.51.100.13/32 discard
  repair:
    c1: ovn-nbctl --if-exists lr-route-del edge 198.51.100.13/32
  cause: no_route
  says: [discards the reply]
  commands: [explain]

- name: ACL that drops only data
  path: app
  break:
    c1: ovn-nbctl --wait=hv acl-add app from-lport 900 'tcp.src == 80 && tcp.flags == 0x8/0x8' drop
  repair:
    c1: ovn-nbctl acl-del app from-lport 900 'tcp.src == 80 && tcp.flags == 0x8/0x8'
  cause: data_dropped

- name: stateless ACL without one for the answers
  path: app
  break:
    c1: |
      ovn-nbctl pg-add lab app-1 -- acl-add lab to-lport 1001 'outport == @lab && tcp.dst == 80' allow-stateless
      ovn-nbctl --wait=hv acl-add lab from-lport 1001 'inport == @lab && udp' allow-related -- acl-add lab from-lport 1000 'inport == @lab && ip' drop
  repair:
    c1: ovn-nbctl pg-del lab
  cause: untracked
  chassis: h2

- name: full conntrack zone of a port
  path: database
  break:
    h2: ovs-appctl dpctl/ct-set-limits zone=$(ovs-vsctl br-get-external-id br-int ct-zone-db-1),limit=1
    h1: systemd-run --quiet --collect --unit=lab-pings inside web-4 ping -q -w 600 198.51.100.71
  repair:
    h1: systemctl stop lab-pings
    h2: ovs-appctl dpctl/ct-del-limits zone=$(ovs-vsctl br-get-external-id br-int ct-zone-db-1)
  cause: conntrack_full
  chassis: h2
  says: [db-1]
  health: [h2, db-1, full]

- name: bridged gateway without the network on the sender's chassis
  path: internet
  break:
    c1: ovn-nbctl --wait=hv set Logical_Router_Port edge-public options:redirect-type=bridged
  repair:
    c1: ovn-nbctl remove Logical_Router_Port edge-public options redirect-type
  cause: no_bridge_mapping
  chassis: h1
  says: [redirect-type]
  commands: [explain]

- name: tunnel address in the management network
  path: app
  break:
    h2: ovs-vsctl set Open_vSwitch . external_ids:ovn-encap-ip=10.218.0.22
  evidence:
    h1: ovs-vsctl show | grep 10.218.0.22
  repair:
    h2: ovs-vsctl set Open_vSwitch . external_ids:ovn-encap-ip=10.218.1.22
  cause: tunnel_address
  chassis: h1
  says: [10.218.0.22]

- name: flow of the underlay bridge that drops the answers
  path: app
  break:
    h2: ovs-ofctl add-flow br-phy cookie=0x55,priority=500,udp,nw_dst=10.218.1.21,tp_dst=6081,actions=drop
  repair:
    h2: ovs-ofctl del-flows br-phy cookie=0x55/-1
  cause: flow_drops
  chassis: h2
  says: [br-phy]
