---
# Faults that are likely in operation, chosen without a look at the playbook. The other files have the missing numbers. ../run.py describes the keys.
- name: F01 service that listens on localhost
  path: database
  break:
    h2: |
      systemctl stop answer@db-1
      systemd-run --quiet --collect --unit=lab-local inside db-1 python3 -c \
        'import signal, socket; s = socket.create_server(("127.0.0.1", 5432)); signal.pause()'
  evidence:
    h2: inside db-1 ss -Hlnt | grep 127.0.0.1:5432
  repair:
    h2: systemctl stop lab-local && reset-workload db-1
  cause: refused
  chassis: h2
  says: [only at 127.0.0.1]

- name: F02 port that is missing in the group that allows
  path: second app
  break:
    c1: |
      ovn-nbctl pg-add sg_drop app-1 app-2 -- pg-add sg_http app-1
      ovn-nbctl --wait=hv acl-add sg_drop to-lport 1001 'outport == @sg_drop && ip' drop \
        -- acl-add sg_http to-lport 1002 'outport == @sg_http && ip4 && tcp.dst == 80' allow-related
  repair:
    c1: ovn-nbctl pg-del sg_drop -- pg-del sg_http
  cause: acl
  says: [sg_http]
  never: [correct this ACL]
  commands: [explain]

- name: F03 Geneve blocked for the replies
  path: database
  break:
    h2: |
      nft 'add table netdev lab; add chain netdev lab wire { type filter hook egress device phy0 priority 0; }'
      nft 'add rule netdev lab wire ip daddr 10.218.1.21 udp dport 6081 drop'
  repair:
    h2: nft delete table netdev lab
  cause: lost_between
  chassis: h2
  says: [The answer gets lost, 6081/udp]
  never: [tunnel port]

- name: F04 virtual machines with the MTU of the underlay
  path: machines
  break:
    h1: ip link set tap-vm-1 mtu 1500 && inside vm-1 ip link set eth0 mtu 1500
    h2: ip link set tap-vm-2 mtu 1500 && inside vm-2 ip link set eth0 mtu 1500
  repair:
    h1: ip link set tap-vm-1 mtu 1400 && reset-workload vm-1
    h2: ip link set tap-vm-2 mtu 1400 && reset-workload vm-2
  cause: large_packets
  chassis: [h1, h2]
  says: [1442 bytes]

- name: F05 firewall of a virtual machine
  path: to machine
  break:
    h2: firewall vm-2 22
  repair:
    h2: reset-workload vm-2
  cause: no_answer
  chassis: h2
  says: [firewall]

- name: F08 new ACL for a chassis that is cut off from the Southbound
  path: database
  break:
    c1: ovn-nbctl --wait=hv acl-del db to-lport 1000 'outport == "db-1" && ip4 && tcp.dst == 5432'
    h2: |
      nft 'add table inet lab; add chain inet lab in { type filter hook input priority 0; }; add rule inet lab in tcp sport 6642 drop'
    h1: ovn-nbctl --wait=sb --name=postgres acl-add db to-lport 1000 'outport == "db-1" && ip4 && tcp.dst == 5432' allow-related
  evidence:
    h2: ovn-appctl -t ovn-controller connection-status | grep 'not connected'
  repair:
    h2: nft delete table inet lab
  cause: daemon_disconnected
  chassis: h2

- name: F09 ACL with a misspelt address set
  path: database
  break:
    c1: |
      ovn-nbctl create Address_Set name=web_servers addresses=198.51.100.11
      ovn-nbctl --wait=hv set ACL postgres match='"outport == \"db-1\" && ip4.src == $web_server && tcp.dst == 5432"'
  repair:
    c1: ovn-nbctl set ACL postgres match='"outport == \"db-1\" && ip4 && tcp.dst == 5432"' -- destroy Address_Set web_servers
  cause: acl
  says: [postgres, web_server]
  never: [correct this ACL, reg0]
  health: [postgres, web_server]

- name: F10 uplink of the active gateway that passes nothing
  path: internet
  break:
    h3: |
      nft 'add table netdev lab; add chain netdev lab wire { type filter hook egress device ext0 priority 0; }'
      nft 'add rule netdev lab wire drop'
  repair:
    h3: nft delete table netdev lab
    localhost: ansible-playbook northbound.ovn.undrain_chassis -e ovn_host=h3
  cause: lost
  chassis: h3
  says: [uplink of h3, h4]
  health: [h3, 192.0.2.254]
  commands: [explain, health]

- name: F10b next hop that receives nothing
  path: internet
  break:
    r1: |
      nft 'add table netdev lab; add chain netdev lab wire { type filter hook ingress device ext0 priority 0; }'
      nft 'add rule netdev lab wire drop'
  repair:
    r1: nft delete table netdev lab
  cause: next_hop_silent
  chassis: h3
  says: [VLAN, h4]
  never: [Linux bridge, through the host]

- name: F11 port that is still requested for its old chassis
  path: to machine
  break:
    c1: ovn-nbctl --wait=hv set Logical_Switch_Port vm-2 options:requested-chassis=h1
  repair:
    c1: ovn-nbctl remove Logical_Switch_Port vm-2 options requested-chassis
  cause: port_unbound
  says: [vm-2 is on h2]
  commands: [explain]

- name: F12 Docker network in a virtual machine that covers the sender
  path: to machine
  break:
    h2: inside vm-2 sh -ec 'ip link add docker0 up type bridge; ip address add 198.51.100.1/27 dev docker0'
  repair:
    h2: inside vm-2 ip link del docker0
  cause: no_answer
  chassis: h2
  says: [check its route to 198.51.100.11]

- name: F14 policy that reroutes to an address that is gone
  path: internet
  break:
    c1: ovn-nbctl --wait=hv lr-policy-add edge 100 'ip4.src == 198.51.100.11 && ip4.dst != 198.51.100.0/24' reroute 198.51.100.150
  repair:
    c1: ovn-nbctl lr-policy-del edge
  cause: no_neighbor
  says: [198.51.100.150, policy]
  health: [198.51.100.150, policy]
  commands: [explain, health]

- name: F15 forgotten ACL, and a stopped service
  path: database
  break:
    c1: ovn-nbctl --wait=hv --name=incident-42 acl-add web from-lport 2000 'ip4.dst == 198.51.100.64/26 && tcp' drop
    h2: systemctl stop answer@db-1
  repair:
    c1: ovn-nbctl acl-del web
    h2: reset-workload db-1
  cause: acl
  says: [incident-42]

- name: F17 stale port with the address of the receiver
  path: app
  break:
    c1: ovn-nbctl --wait=hv lsp-add app old-app -- set Logical_Switch_Port old-app addresses='"02:00:00:00:04:09 198.51.100.141"'
  traffic: unsteady # either port can get the packets
  evidence:
    c1: ovn-sbctl lflow-list edge | grep 02:00:00:00:04:09
  repair:
    c1: ovn-nbctl lsp-del old-app
  cause: duplicate_address
  fault: duplicate_address
  says: [old-app]
  commands: [explain]

- name: F18 service that hangs
  path: database
  break:
    h2: systemctl kill --signal=STOP answer@db-1
  repair:
    h2: systemctl kill --signal=CONT answer@db-1
  cause: not_accepting
  chassis: h2
  verdict: service_does_not_accept
  commands: [explain]

- name: F19 host that freezes with an open SSH connection
  path: database
  break:
    localhost: ansible h2 -m ansible.builtin.ping && podman pause ovn-explain-h2
  repair:
    localhost: podman unpause ovn-explain-h2
  cause: host_failed
  chassis: h2

- name: F20 new system-id
  path: database
  break:
    h2: |
      systemctl stop ovn-controller
      ovs-vsctl set Open_vSwitch . external_ids:system-id=5a44c4f2-0000-4000-8000-cfea00295c47
      ovs-ofctl del-flows br-int
      systemctl start ovn-controller
  evidence:
    h2: ovn-appctl -t ovn-controller connection-status | grep -x connected
  repair:
    h2: systemctl stop ovn-controller && ovs-vsctl set Open_vSwitch . external_ids:system-id=h2 && systemctl start ovn-controller
  cause: chassis_not_registered
  chassis: h2
  says: [system-id=h2]
  never: [remove_chassis]
  commands: [explain]

- name: R1 DNS record of an old server
  path: name
  break:
    c1: ovn-nbctl --wait=hv set DNS $(ovn-nbctl --bare --columns=_uuid list DNS) records:app.shop=198.51.100.143
    h2: systemctl stop answer@spare
  repair:
    c1: ovn-nbctl set DNS $(ovn-nbctl --bare --columns=_uuid list DNS) records:app.shop=198.51.100.141
    h2: reset-workload spare
  cause: refused
  chassis: h2
  says: [reaches spare]

- name: R2 virtual machine with a wrong netmask
  path: from machine
  break:
    h1: inside vm-1 sh -ec 'ip -4 address flush dev eth0; ip address add 198.51.100.15/24 dev eth0; ip route add default via 198.51.100.1'
  repair:
    h1: reset-workload vm-1
  cause: sender_route
  chassis: h1
  says: [netmask]

- name: R3 outbound firewall of a virtual machine
  path: from machine
  break:
    h1: inside vm-1 nft 'add table inet lab; add chain inet lab out { type filter hook output priority 0; }; add rule inet lab out tcp dport 80 drop'
  traffic: fails
  repair:
    h1: reset-workload vm-1
  verdict: network_delivers
  says: ["Left to check: a firewall inside vm-1"]

- name: R4 second default route to a dead next hop
  path: internet
  break:
    c1: ovn-nbctl --wait=hv --ecmp lr-route-add edge 0.0.0.0/0 192.0.2.253
  traffic: unsteady
  evidence:
    h1: "! inside web-1 connect 203.0.113.1 443"
  repair:
    c1: ovn-nbctl --if-exists lr-route-del edge 0.0.0.0/0 192.0.2.253
  fault: next_hop_down
  chassis: h3
  verdict: some_connections_fail
  says: [192.0.2.253]
  never: [last seen]
  commands: [explain]

- name: R7 large packets lost behind the gateway
  path: internet
  break:
    r1: |
      nft 'add table netdev lab; add chain netdev lab wire { type filter hook egress device ext0 priority 0; }'
      nft 'add rule netdev lab wire meta length > 1300 drop'
  repair:
    r1: nft delete table netdev lab
  cause: large_packets
  chassis: h3
  says: [behind ext0]

- name: R8 internal interfaces after a restart of Open vSwitch
  path: app
  break:
    h2: systemctl restart openvswitch-switch
  evidence:
    c1: ovn-nbctl --wait=hv sync
    h1: inside web-1 connect 198.51.100.71 5432
  repair:
    h2: reset-workload
  says: [Connect the workload again]
  cause: interface_down
  chassis: h2

- name: H2 backend that the health check has removed
  path: website
  break:
    h1: systemctl stop answer@web-2
  traffic: flows
  evidence:
    c1: ovn-sbctl --bare --columns=status list Service_Monitor | grep offline && ovn-nbctl --wait=hv sync
  repair:
    h1: reset-workload web-2
  fault: backend_offline
  chassis: [h1, null]
  verdict: connects

- name: H4 gateway without ovn-controller
  path: machine outside
  break:
    h3: systemctl stop ovn-controller
  traffic: flows
  repair:
    h3: systemctl start ovn-controller
  fault: daemon_down
  chassis: h3
  verdict: network_delivers
  commands: [explain]
