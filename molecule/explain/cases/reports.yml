---
# Faults after public reports. ../run.py describes the keys.
- name: physical network misspelt
  report: https://github.com/ovn-kubernetes/ovn-kubernetes/issues/1446
  path: internet
  break:
    h3: ovn-appctl -t ovn-controller debug/ignore-startup-delay # after a start, it keeps old patch ports for a while
    c1: ovn-nbctl lsp-set-options public-net network_name=publik
  repair:
    c1: ovn-nbctl lsp-set-options public-net network_name=public
  cause: no_bridge_mapping

- name: bridge mapping missing
  report: https://github.com/kubeovn/kube-ovn/issues/3074
  path: internet
  break:
    h3: |
      ovn-appctl -t ovn-controller debug/ignore-startup-delay
      ovs-vsctl remove Open_vSwitch . external_ids ovn-bridge-mappings
  repair:
    h3: ovs-vsctl set Open_vSwitch . external_ids:ovn-bridge-mappings=public:br-ex
  cause: no_bridge_mapping
  chassis: h3

- name: gateway without the physical network
  report: https://github.com/ovn-org/ovn/issues/320
  path: internet
  break:
    c1: ovn-nbctl lrp-set-gateway-chassis edge-public h2 30
  repair:
    c1: ovn-nbctl lrp-del-gateway-chassis edge-public h2
  cause: no_bridge_mapping
  chassis: h2

- name: bridge without an interface
  report: https://github.com/openshift/machine-config-operator/pull/2941
  path: internet
  break:
    h3: ovs-vsctl del-port br-ex ext0
  repair:
    h3: ovs-vsctl add-port br-ex ext0
  cause: no_link
  chassis: h3

- name: uplink that Open vSwitch cannot use
  report: https://github.com/lxc/incus/issues/3986
  path: internet
  break:
    h3: ip link set dev ext0 down && ip link set dev ext0 name uplink0
  repair:
    h3: ip link set dev uplink0 name ext0 && ip link set dev ext0 up && ovs-vsctl del-port br-ex ext0 -- add-port br-ex ext0
  cause: no_link
  chassis: h3
  says: [cannot use ext0]

- name: uplink down
  report: https://github.com/bilelmsekni/OpenStack-Grizzly-Install-Guide/issues/38
  path: internet
  break:
    h3: ip link set dev ext0 down
  repair:
    h3: ip link set dev ext0 up
  cause: no_link
  chassis: h3

- name: no gateway chassis
  report: https://github.com/rackerlabs/understack/pull/2073
  path: internet
  break:
    c1: |
      ovn-nbctl ha-chassis-group-add none
      ovn-nbctl clear Logical_Router_Port edge-public gateway_chassis \
        -- set Logical_Router_Port edge-public ha_chassis_group=$(ovn-nbctl --bare --columns=_uuid find HA_Chassis_Group name=none)
  repair:
    c1: |
      ovn-nbctl clear Logical_Router_Port edge-public ha_chassis_group -- ha-chassis-group-del none \
        -- lrp-set-gateway-chassis edge-public h3 20 -- lrp-set-gateway-chassis edge-public h4 10
  cause: gateway_unbound

- name: no port in the physical network
  report: https://github.com/rackerlabs/understack/issues/2330
  path: internet
  break:
    c1: ovn-nbctl lsp-del public-net
  repair:
    c1: |
      ovn-nbctl lsp-add public public-net -- lsp-set-type public-net localnet -- lsp-set-addresses public-net unknown \
        -- lsp-set-options public-net network_name=public
  cause: no_neighbor

- name: no default route
  report: https://github.com/kubeovn/kube-ovn/issues/4241
  path: internet
  break:
    c1: ovn-nbctl lr-route-del edge 0.0.0.0/0
  repair:
    c1: ovn-nbctl lr-route-add edge 0.0.0.0/0 192.0.2.254
  cause: no_route

- name: BFD without a partner
  report: https://github.com/kubeovn/kube-ovn/issues/4998
  path: internet
  break:
    c1: ovn-nbctl lr-route-del edge 0.0.0.0/0 && ovn-nbctl --bfd lr-route-add edge 0.0.0.0/0 192.0.2.254 edge-public
  repair:
    c1: ovn-nbctl lr-route-del edge 0.0.0.0/0 && ovn-nbctl lr-route-add edge 0.0.0.0/0 192.0.2.254 -- --all destroy BFD
  cause: bfd_down

- name: wrong next hop
  report: https://github.com/kubeovn/kube-ovn/issues/1394
  path: internet
  break:
    c1: ovn-nbctl lr-route-del edge 0.0.0.0/0 && ovn-nbctl lr-route-add edge 0.0.0.0/0 192.0.2.253
  repair:
    c1: ovn-nbctl lr-route-del edge 0.0.0.0/0 && ovn-nbctl lr-route-add edge 0.0.0.0/0 192.0.2.254
  cause: next_hop_silent
  chassis: h3

- name: next hop ignores ARP
  report: https://github.com/kubeovn/kube-ovn/issues/5318
  path: internet
  break:
    r1: ip link set dev ext0 arp off
    c1: ovn-sbctl --all destroy MAC_Binding
  repair:
    r1: ip link set dev ext0 arp on
  cause: next_hop_silent
  chassis: h3

- name: R5 wrong VLAN
  report: https://github.com/kubeovn/kube-ovn/issues/1302
  path: internet
  break:
    c1: ovn-nbctl --wait=hv set Logical_Switch_Port public-net tag=1101 && ovn-sbctl --all destroy MAC_Binding
  repair:
    c1: ovn-nbctl clear Logical_Switch_Port public-net tag
  cause: next_hop_silent
  chassis: h3

- name: F16 no SNAT
  report: https://github.com/kubeovn/kube-ovn/issues/3165
  path: far host
  break:
    c1: ovn-nbctl lr-nat-del edge snat 198.51.100.0/24
  repair:
    c1: ovn-nbctl lr-nat-del edge snat && ovn-nbctl lr-nat-add edge snat 192.0.2.10 198.51.100.0/24
  cause: outside_silent
  chassis: h3
  says: [Try +No SNAT]
  commands: [explain]

- name: F07 new router with another MAC address
  report: https://github.com/ovn-org/ovn/issues/238
  path: internet
  break:
    r1: ip link set dev ext0 address 02:00:00:00:03:99
  repair:
    r1: ip link set dev ext0 address 02:00:00:00:03:fe
    c1: ovn-sbctl --all destroy MAC_Binding
  cause: stale_mac
  chassis: h3
  health: [192.0.2.254, MAC address]
  commands: [explain, health]

- name: port requested for another host name
  report: https://github.com/salt-formulas/salt-formula-linux/pull/171
  path: database
  break:
    c1: ovn-nbctl set Logical_Switch_Port db-1 options:requested-chassis=h2.example.net
  repair:
    c1: ovn-nbctl remove Logical_Switch_Port db-1 options requested-chassis
  cause: port_unbound

- name: port released by its chassis
  report: https://github.com/ovn-org/ovn/issues/204
  path: database
  break:
    h2: ovs-vsctl remove Interface veth-db-1 external_ids iface-id
  repair:
    h2: ovs-vsctl set Interface veth-db-1 external_ids:iface-id=db-1
  cause: port_unbound

- name: security group without a rule
  report: https://github.com/c4urself/OpenStack-Folsom-Install-guide/issues/8
  path: database
  break:
    c1: ovn-nbctl acl-del db to-lport 1000 'outport == "db-1" && ip4 && tcp.dst == 5432'
  repair:
    c1: |
      ovn-nbctl --id=@acl create ACL name=postgres direction=to-lport priority=1000 action=allow-related \
        match='"outport == \"db-1\" && ip4 && tcp.dst == 5432"' -- add Logical_Switch db acls @acl
  cause: acl

- name: address that port security does not know
  report: https://github.com/kubeovn/kube-ovn/issues/5061
  path: database
  break:
    c1: ovn-nbctl lsp-set-port-security web-1 '02:00:00:00:01:11 198.51.100.21'
  repair:
    c1: ovn-nbctl lsp-set-port-security web-1 '02:00:00:00:01:11 198.51.100.11 2001:db8:1::11'
  cause: port_security

- name: load balancer without a backend
  report: https://github.com/kubeovn/kube-ovn/issues/3017
  path: website
  break:
    h1: systemctl stop answer@web-1 answer@web-2
  evidence:
    c1: test $(ovn-sbctl --bare --columns=status list Service_Monitor | grep -c offline) = 2
  repair:
    h1: reset-workload web-1 web-2
  cause: no_backend

- name: other address in the guest
  report: https://github.com/harvester/harvester/issues/8844
  path: internet
  break:
    h1: |
      ip -4 -n web-1 address flush dev web-1
      ip -n web-1 address add 198.51.100.40/26 dev web-1
      ip -n web-1 route add default via 198.51.100.1
  repair:
    h1: reset-workload web-1
  cause: no_address
  chassis: h1

- name: DHCP blocked
  report: https://github.com/redhat-cop/agnosticd/pull/2391
  path: neighbor
  break:
    h1: ip -4 -n web-2 address flush dev web-2
  repair:
    h1: reset-workload web-2
  cause: no_address
  chassis: h1

- name: guest without a route back
  report: https://github.com/kubeovn/kube-ovn/issues/4680
  path: database
  break:
    h2: ip -n db-1 route del default
  repair:
    h2: ip -n db-1 route replace default via 198.51.100.65
  cause: receiver_route
  chassis: h2
  commands: [explain]

- name: firewall of the guest
  report: https://github.com/kubernetes-sigs/cluster-api-provider-openstack/pull/165
  path: database
  break:
    h2: |
      ip netns exec db-1 nft add table inet lab
      ip netns exec db-1 nft 'add chain inet lab in { type filter hook input priority 0; }'
      ip netns exec db-1 nft add rule inet lab in tcp dport 5432 drop
  repair:
    h2: ip netns exec db-1 nft delete table inet lab
  cause: no_answer
  chassis: h2

- name: service on another port
  report: https://github.com/DeployHubProject/DeployHub-Pro/issues/223
  path: database
  break:
    h2: systemctl stop answer@db-1
  repair:
    h2: reset-workload db-1
  cause: refused
  chassis: h2

- name: Geneve blocked
  report: https://github.com/ovn-kubernetes/ovn-kubernetes/issues/500
  path: database
  break:
    h1: |
      nft add table netdev lab
      nft 'add chain netdev lab out { type filter hook egress device phy0 priority 0; }'
      nft add rule netdev lab out ip daddr 10.218.1.22 udp dport 6081 drop
  repair:
    h1: nft delete table netdev lab
  cause: lost_between
  chassis: [h1, h2]

- name: Geneve blocked to the gateways
  report: https://github.com/openshift/openshift-docs/pull/62416
  path: internet
  break:
    h1: |
      nft add table netdev lab
      nft 'add chain netdev lab out { type filter hook egress device phy0 priority 0; }'
      nft add rule netdev lab out udp dport 6081 drop
  repair:
    h1: nft delete table netdev lab
  cause: tunnel_down
  chassis: [h1, h3]

- name: wrong tunnel address
  report: https://github.com/kubeovn/kube-ovn/issues/2333
  path: database
  break:
    h2: |
      ovs-vsctl get Open_vSwitch . external_ids:ovn-encap-ip > /run/encap
      ovs-vsctl set Open_vSwitch . external_ids:ovn-encap-ip=10.218.1.99
  repair:
    h2: ovs-vsctl set Open_vSwitch . external_ids:ovn-encap-ip=$(cat /run/encap)
  cause: tunnel_address
  chassis: [h1, h2]

- name: no Geneve ports
  report: https://github.com/kubeovn/kube-ovn/issues/423
  path: database
  break:
    h2: ovs-vsctl set Open_vSwitch . external_ids:ovn-transport-zones=edge
  repair:
    h2: ovs-vsctl remove Open_vSwitch . external_ids ovn-transport-zones
  cause: no_tunnel
  chassis: [h1, h2]

- name: switch without jumbo frames
  report: https://github.com/kubeovn/kube-ovn/issues/4254
  path: database
  break:
    h1: ip link set dev phy0 mtu 1400
  repair:
    h1: ip link set dev phy0 mtu 1500
  cause: large_packets
  chassis: [h1, h2]

- name: conntrack full
  report: https://github.com/kubernetes/kubernetes/issues/71261
  path: database
  break:
    h2: |
      systemd-run --quiet --collect --unit=lab-ping --property=RuntimeMaxSec=600 ip netns exec db-1 ping -q 198.51.100.65
      until [ $(ovs-appctl dpctl/ct-get-nconns) -gt 0 ]; do sleep 0.1; done
      ovs-appctl dpctl/ct-set-maxconns 1
  repair:
    h2: ovs-appctl dpctl/ct-set-maxconns 3000000 && systemctl stop lab-ping
  cause: conntrack_full
  chassis: h2

- name: ovn-remote removed
  report: https://github.com/ovn-kubernetes/ovn-kubernetes/pull/1667
  path: database
  break:
    h2: |
      ovs-vsctl get Open_vSwitch . external_ids:ovn-remote > /run/remote
      ovs-vsctl remove Open_vSwitch . external_ids ovn-remote
      ovs-vsctl del-port veth-db-1
      ovs-vsctl add-port br-int veth-db-1 -- set Interface veth-db-1 external_ids:iface-id=db-1
  repair:
    h2: ovs-vsctl set Open_vSwitch . external_ids:ovn-remote="$(cat /run/remote)"
  cause: daemon_disconnected
  chassis: h2

- name: rule that drops the replies
  report: https://github.com/ovn-org/ovn/issues/241
  path: database
  break:
    c1: ovn-nbctl --name=from-db acl-add web to-lport 2000 'ip4.src == 198.51.100.64/26' drop
  repair:
    c1: ovn-nbctl acl-del web to-lport 2000 'ip4.src == 198.51.100.64/26'
  cause: acl

- name: floating IP without a NAT rule
  report: https://github.com/kubeovn/kube-ovn/issues/5519
  path: floating
  break:
    c1: ovn-nbctl lr-nat-del edge dnat_and_snat 192.0.2.20
  repair:
    c1: ovn-nbctl lr-nat-add edge dnat_and_snat 192.0.2.20 198.51.100.12
  cause: not_found

- name: ovn-northd stopped
  report: https://github.com/canonical/hotsos/issues/463
  path: neighbor
  break:
    c1: ovn-nbctl --wait=sb lsp-del web-2 && systemctl stop ovn-northd
    h1: systemctl stop ovn-northd
    h4: |
      systemctl stop ovn-northd
      addresses='02:00:00:00:01:12 198.51.100.12 2001:db8:1::12'
      ovn-nbctl lsp-add web web-2 -- lsp-set-addresses web-2 "$addresses" -- lsp-set-port-security web-2 "$addresses" \
        -- lsp-set-dhcpv4-options web-2 $(ovn-nbctl get Logical_Switch_Port web-1 dhcpv4_options)
  repair:
    c1 h1 h4: systemctl start ovn-northd
  cause: northd_late

- name: two chassis with one system-id
  report: https://github.com/ovn-kubernetes/ovn-kubernetes/issues/70
  path: database
  break:
    h2: ovs-vsctl set Open_vSwitch . external_ids:system-id=h1
  repair:
    h2: ovs-vsctl set Open_vSwitch . external_ids:system-id=h2
  cause: chassis_not_registered
  chassis: h2
  never: [back and forth]

- name: gateway down
  report: https://github.com/kubeovn/kube-ovn/issues/5272
  path: internet
  break:
    c1: ovn-nbctl --wait=hv lrp-del-gateway-chassis edge-public h4
    localhost: podman kill ovn-explain-h3
  repair:
    localhost: podman start ovn-explain-h3
    h3: ip address flush dev ext0 && python3 /opt/lab/checksums.py ext0
    c1: ovn-nbctl lrp-set-gateway-chassis edge-public h4 10
  cause: host_failed
  chassis: h3
