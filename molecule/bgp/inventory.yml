---
# Debian 13 (OVN 25.03): two gateways, and the switches t1 and t2 of a fabric, one with BIRD and one with FRR.
all:
  vars:
    lab_prefix: ovn-bgp
    lab_suite: bgp
    lab_net: "10.207"
    lab_fabrics: {fabric: "{{ lab_net }}.2.0/24"}

    ovn_databases_mode: standalone
    ovn_manage_firewall: true # h1 has one

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
    h3: {ansible_host: "{{ lab_prefix }}-h3"}
lab:
  children:
    fabric:
      hosts:
        t1: {ansible_host: "{{ lab_prefix }}-t1", lab_behind: 192.0.2., lab_behind_ipv6: "2001:db8:1::"}
        t2: {ansible_host: "{{ lab_prefix }}-t2", lab_behind: 198.18.2., lab_behind_ipv6: "2001:db8:2::"}
  vars:
    ovn_controller_gateway: "{{ inventory_hostname in ['h1', 'h2'] }}"
    lab_links: "{{ [] if inventory_hostname in ['c1', 'h3'] else [lab_prefix ~ '-fabric:interface_name=fabric0'] }}"
    ovn_controller_bridge_mappings: "{{ [{'network': 'public', 'bridge': 'br-ex', 'interfaces': ['fabric0']}] if ovn_controller_gateway else [] }}"

    ovn_bgp_as: 65101
    ovn_bgp_neighbors:
      - {address: "{{ lab_net }}.2.41", as: 65000, password: secret}
      - {address: "{{ lab_net }}.2.42", as: 65000}
      - {address: "fd00:207::41", as: 65000}
    ovn_bgp_routers: {edge: {announce: [floating_ips, load_balancers, networks], prefixes: [198.51.100.0/24, 203.0.113.0/24, "fd00:100::/32"]}}
    ovn_bgp_addresses: ["{{ lab_net }}.2.{{ lab_ids[inventory_hostname] }}/24", "fd00:207::{{ lab_ids[inventory_hostname] }}/64"]
    lab_pairs:
      - {host: h3, name: web-1, mac: "02:00:00:00:01:11", addresses: [10.1.0.11/24, "fd00:1::11/64"], gateways: [10.1.0.1, "fd00:1::1"]}
      - {host: h3, name: routed-1, mac: "02:00:00:00:02:11", addresses: [203.0.113.11/24, "fd00:100:2::11/64"], gateways: [203.0.113.1, "fd00:100:2::1"]}
    lab_verify: [network, announce, refuse, events, report, learn, upgrade, racks]

    # What may happen, and the longest time in seconds without an answer.
    lab_events:
      - {name: drain the gateway, run: {playbook: drain_chassis, options: [-eovn_host=h1]}, gateway: h2, still: 2}
      - {name: undrain the gateway, run: {playbook: undrain_chassis, options: [-eovn_host=h1]}, still: 2}
      - {name: restart ovn-controller, host: h1, cause: systemctl restart ovn-controller, still: 1}
      - {name: stop ovn-controller, host: h1, cause: ovn-appctl -t ovn-controller exit, repair: systemctl start ovn-controller, still: 3}
      - {name: kill ovn-controller, host: h1, cause: systemctl kill --signal=KILL ovn-controller, still: 1}
      - {name: restart BIRD, host: h1, cause: systemctl restart ovn-bgp, still: 1}
      - {name: lose a switch, host: t2, cause: systemctl stop frr, repair: systemctl start frr, still: 1}
      - name: lose all links
        host: h1
        cause: ip link set dev fabric0 down; ip link set dev phy0 down
        repair: ip link set dev phy0 up; ip link set dev fabric0 up
        seconds: 10
        still: 4

    lab_switches:
      t1: {package: bird2, unit: bird, file: /etc/bird/bird.conf}
      t2: {package: frr, unit: frr, file: /etc/frr/frr.conf}

    lab_faults:
      - name: session
        host: t2
        cause: systemctl stop frr
        says: ["PROBLEM  h1, h2: no BGP session with 10.207.2.42 .* Check its address, AS number and password"]
        repair: systemctl start frr

      - name: BIRD
        host: h2
        cause: systemctl stop ovn-bgp
        says: ["PROBLEM  h2: BIRD does not respond, .* Start ovn-bgp"]
        repair: systemctl start ovn-bgp

      - name: address outside of the prefixes
        host: c1
        cause: ovn-nbctl lr-nat-add edge dnat_and_snat 198.18.7.7 10.1.0.77
        says:
          - "warning  h1, h2: 198.18.7.7/32 not announced. Add their networks to `prefixes`"
          - "warning  switch .web.: no port has the address 10.1.0.77"
        repair: ovn-nbctl lr-nat-del edge dnat_and_snat 198.18.7.7

      - name: router without an entry
        host: c1
        cause: |
          ovn-nbctl lr-add other -- set Logical_Router other options:requested-tnl-key=77 options:dynamic-routing=true \
            options:dynamic-routing-redistribute=connected -- lrp-add other other-web 02:00:00:00:04:01 198.18.8.1/24 \
            -- lrp-set-gateway-chassis other-web h2 -- ls-add other -- lsp-add other other-port \
            -- lsp-set-type other-port router -- lsp-set-options other-port router-port=other-web -- lsp-set-addresses other-port router
        says:
          - "warning  .*h2: BIRD does not announce the router with the routing table 77. Add it to ovn_bgp_routers"
          - "warning  other: the router learns no routes: .* upgrade ovn-northd to OVN 25.03.2"
        repair: ovn-nbctl lr-del other -- ls-del other

      # As after an upgrade from 25.03.0, when a standby gateway keeps them.
      - name: old routes
        host: h2
        cause: ip route add blackhole 198.51.100.99 table 999 proto 84
        says: ["warning  h2: routing table 999 has old routes, .* ip route flush table 999 proto 84"]
        repair: ip route flush table 999 proto 84
