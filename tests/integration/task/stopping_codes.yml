---
# Tasks that a code with the level `stop` or `error` must stop, and similar ones that nothing may stop. See test_stopping_codes.py.
#
# Each case is a list of tasks, which run on `site`. The last one is judged, and those before it prepare it.

# The codes whose cases need more than such a list, each with the file that tests it.
tested_elsewhere:
  # These make `health` fail.
  backup_missing: tests/unit/diagnose/health/test_health.py
  balancer_loses_connections: tests/integration/manage/backends/test_watcher.py
  ca_missing: tests/unit/diagnose/health/test_health.py
  databases_without_tls: tests/integration/diagnose/health/test_recovery.py
  forwarded_port_taken: tests/unit/diagnose/health/test_health.py
  pacemaker_without_fencing: tests/unit/deploy/cluster/test_active_backup.py
  port_missing: tests/integration/diagnose/health/test_recovery.py
  # These stop a task.
  acl_drops_nothing: tests/integration/ovn/match/test_harmful_rules.py
  backend_not_drained: tests/integration/manage/backends/test_backend.py
  chassis_key_overridden: tests/integration/deploy/chassis/test_chassis.py
  contradicting_rules: tests/integration/ovn/match/test_harmful_rules.py
  dns_reply_too_large: tests/integration/manage/network/test_network_choices.py
  drop_rule_skipped: tests/integration/ovn/match/test_harmful_rules.py
  exception_without_effect: tests/integration/manage/network/test_rule_meaning.py
  groups_omitted: tests/integration/manage/network/test_exposure.py
  health_check_incomplete: tests/integration/manage/rows/test_load_balancer_checks.py
  health_check_source_changes: tests/integration/manage/test_harmful_edits.py
  last_backend: tests/integration/manage/backends/test_backend.py
  match_crashes_ovn: tests/integration/ovn/match/test_harmful_rules.py
  match_field_ignored: tests/integration/ovn/match/test_harmful_rules.py
  port_names_reused: tests/integration/manage/topology/test_borders.py
  port_on_other_chassis: tests/integration/deploy/vif/test_vif.py
  raw_route_open: tests/integration/manage/network/test_network_choices.py
  rule_misses_unknown_addresses: tests/integration/guides/test_moving_in_guides.py
  rule_names_load_balancer_as_source: tests/integration/manage/network/test_rule_meaning.py
  similar_row: tests/integration/manage/rows/test_similar_rows.py
  unknown_group: tests/integration/task/test_playbook_inventory.py
  unknown_variable: tests/integration/task/test_playbook_inventory.py
  unmatched_without_groups: tests/integration/manage/network/test_ambiguous_rules.py

site:
  load_balancers:
    - {name: www, vips: {"192.0.2.80:80": "10.1.0.11:80"}}
  logical_switches:
    - name: web
      load_balancer: [www]
      ports:
        - {name: web-edge, type: router, addresses: [router], options: {router-port: edge-web}}
        - {name: web-1, addresses: ["02:00:00:00:01:11 10.1.0.11 2001:db8:1::11"], options: {requested-tnl-key: 7}}
        - {name: web-2, addresses: ["02:00:00:00:01:12 10.1.0.12"]}
    - name: public
      other_config: {requested-tnl-key: 77}
      ports:
        - {name: public-net, type: localnet, addresses: [unknown], options: {network_name: public}}
        - {name: public-edge, type: router, addresses: [router], options: {router-port: edge-public}}
        - {name: public-bank, type: router, addresses: [router], options: {router-port: bank-public}}
  logical_routers:
    - name: edge
      load_balancer: [www]
      ports:
        - {name: edge-web, mac: "02:00:00:00:01:01", networks: [10.1.0.1/24, "2001:db8:1::1/64"], options: {requested-tnl-key: 7}}
        - {name: edge-public, mac: "02:00:00:00:03:01", networks: [192.0.2.10/24], gateway_chassis: [{chassis_name: h1, priority: 10}]}
      static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.254}]
      nat: [{type: dnat_and_snat, external_ip: 192.0.2.20, logical_ip: 10.1.0.11}]
    - name: bank
      ports:
        - {name: bank-public, mac: "02:00:00:00:03:02", networks: [192.0.2.11/24], gateway_chassis: [{chassis_name: h1, priority: 10}]}

# The first release with the columns of a code, if the oldest one lacks them.
since:
  network_function_ignored: "26.03"

stopped:
  duplicate_address:
    IP address of a port:
      - logical_switch_port: &copy {switch: web, name: copy, addresses: ["02:00:00:00:01:13 10.1.0.11"]}
    IPv6 address in another spelling:
      - logical_switch_port: {<<: *copy, addresses: ["02:00:00:00:01:13 2001:DB8:1:0::11"]}
    MAC address of a port:
      - logical_switch_port: {<<: *copy, addresses: ["02:00:00:00:01:11 10.1.0.13"]}
    enabled port:
      - logical_switch_port: {<<: *copy, enabled: false}
      - logical_switch_port: {<<: *copy, enabled: true}
    third port:
      - logical_switch_port: *copy
      - logical_switch_port: {<<: *copy, name: third, addresses: ["02:00:00:00:01:14 10.1.0.11"]}
    second address of the same two ports:
      - logical_switch_port: *copy
      - logical_switch_port: {<<: *copy, addresses: ["02:00:00:00:01:13 10.1.0.11 2001:db8:1::11"]}
    router port:
      - logical_router_port: {router: bank, name: bank-public, networks: [192.0.2.10/24]}
    floating IP of another router:
      - nat: &twice {router: bank, type: dnat_and_snat, external_ip: 192.0.2.20, logical_ip: 10.9.0.11}
    floating IP that is the next hop:
      - nat: &floating {router: edge, type: dnat_and_snat, external_ip: 192.0.2.254, logical_ip: 10.1.0.12}
    floating IP that is a virtual address:
      - nat: {<<: *floating, external_ip: 192.0.2.80}
    source of health checks:
      - load_balancer: &checked {name: www, health_checks: [{vip: "192.0.2.80:80"}], ip_port_mappings: {10.1.0.11: "web-1:10.1.0.12"}}
    port with the source of health checks:
      - load_balancer: {<<: *checked, ip_port_mappings: {10.1.0.11: "web-1:10.1.0.2"}}
      - logical_switch_port: &source {<<: *copy, addresses: ["02:00:00:00:01:13 10.1.0.2"]}
    enabled port with the source of health checks:
      - load_balancer: {<<: *checked, ip_port_mappings: {10.1.0.11: "web-1:10.1.0.2"}}
      - logical_switch_port: {<<: *source, enabled: false}
      - logical_switch_port: {switch: web, name: copy, enabled: true}
  misspelled_key:
    missing letter:
      - logical_switch_port: {switch: web, name: web-1, options: {qos_max_rat: 1000}}
    other separator:
      - logical_switch_port: {switch: web, name: web-1, options: {requested_chassis: h1}}
    inline row:
      - load_balancer: {name: www, health_checks: [{vip: "192.0.2.80:80", options: {intervall: 1}}], ip_port_mappings: {10.1.0.11: "web-1:10.1.0.2"}}
    DHCP option:
      - dhcp_options: {name: web, cidr: 10.1.0.0/24, options: {server_id: 10.1.0.1, server_mac: "02:00:00:00:01:01", lease_time: 60, gateway: 10.1.0.1}}
  name_or_vip_taken:
    new load balancer:
      - load_balancer: &second {name: second, vips: {"192.0.2.80:80": "10.1.0.12:80"}, switches: [web]}
    new virtual address:
      - load_balancer: {<<: *second, vips: {"10.96.0.1:80": "10.1.0.12:80"}}
      - load_balancer: {<<: *second, vips: {"10.96.0.1:80": "10.1.0.12:80", "192.0.2.80:80": "10.1.0.12:80"}}
    other backends for a copy:
      - load_balancer: &same {<<: *second, vips: {"192.0.2.80:80": "10.1.0.11:80"}}
      - load_balancer: *second
    other protocol:
      - load_balancer: {<<: *second, protocol: udp}
      - load_balancer: {name: second, protocol: tcp}
    all protocols:
      - load_balancer: {name: first, vips: {"fd00::1": "2001:db8:1::11"}, switches: [web]}
      - load_balancer: {<<: *second, protocol: udp, vips: {"fd00::1": "fd00::12"}}
    attached to a router:
      - load_balancer: {<<: *second, switches: []}
      - load_balancer: {name: second, routers: [edge]}
    added to a group:
      - load_balancer: {<<: *second, switches: []}
      - load_balancer_group: {name: all}
      - logical_switch: {name: web, load_balancer_group: [all]}
      - load_balancer_group: {name: all, load_balancer: [second]}
    attached group:
      - load_balancer: {<<: *second, switches: []}
      - load_balancer_group: {name: all, load_balancer: [second]}
      - logical_switch: {name: web, load_balancer_group: [all]}
    DNS name:
      - dns: &names {name: first, records: {a.example: 10.1.0.11}, switches: [web]}
      - dns: {<<: *names, name: second, records: {A.example: 10.1.0.12}}
  nat_translates_all_ports:
    DNAT:
      - nat: {<<: *floating, type: dnat, external_ip: 192.0.2.21, external_port_range: "443"}
    floating IP:
      - nat: {<<: *floating, external_ip: 192.0.2.21, external_port_range: 1024-2047}
  network_function_ignored:
    stateless rule:
      - network_function_group: {name: firewalls, id: 1, mode: inline}
      - acl: {switch: web, direction: from-lport, priority: 5, match: ip4, action: allow, network_function_group: firewalls}
  next_hop_is_router:
    route:
      - logical_router_static_route: &route {router: edge, ip_prefix: 203.0.113.0/24, nexthop: 192.0.2.10}
    policy:
      - logical_router_policy: {router: edge, priority: 5, match: ip6, action: reroute, nexthops: ["2001:db8:1::1"]}
  several_source_nat_rules:
    edited floating IP:
      - nat: &moved {router: edge, type: dnat_and_snat, external_ip: 192.0.2.21, logical_ip: 10.1.0.11}
    rule that loses its limit:
      - address_set: {name: some, addresses: [203.0.113.0/24]}
      - nat: {<<: *moved, type: snat, allowed_ext_ips: some}
      - nat: {<<: *moved, type: snat, allowed_ext_ips: ""}
  tunnel_key_taken:
    switch port:
      - logical_switch_port: {switch: web, name: web-2, options: {requested-tnl-key: 7}}
    router port:
      - logical_router_port: {router: edge, name: edge-public, options: {requested-tnl-key: 7}}
    router with the key of a switch:
      - logical_router: {name: new, options: {requested-tnl-key: 77}}
  vip_ignored:
    template option:
      - load_balancer: {name: www, options: {template: true}}

allowed:
  disabled port:
    - logical_switch_port: {<<: *copy, enabled: false}
  address of a disabled port:
    - logical_switch_port: {switch: web, name: web-1, enabled: false}
    - logical_switch_port: *copy
  virtual port:
    - logical_switch_port: {<<: *copy, type: virtual, options: {virtual-ip: 10.1.0.11, virtual-parents: "web-1,web-2"}}
  migration:
    - logical_switch_port: {switch: web, name: web-1, options: {requested-chassis: "h1,h2"}}
  one of three duplicates is corrected:
    - logical_switch_port: *copy
    - logical_switch_port: {<<: *copy, name: third, addresses: ["02:00:00:00:01:14 10.1.0.11"]}
    - logical_switch_port: {<<: *copy, addresses: ["02:00:00:00:01:13 10.1.0.13"]}
  duplicate gets another address too:
    - logical_switch_port: *copy
    - logical_switch_port: {<<: *copy, addresses: ["02:00:00:00:01:13 10.1.0.11 10.1.0.13"]}
  floating IP beside a conflict of others:
    - nat: *twice
    - nat: {<<: *floating, external_ip: 192.0.2.21}
  route beside a conflict of others:
    - nat: *twice
    - logical_router_static_route: {<<: *route, nexthop: 192.0.2.253}
  load balancers for TCP and UDP on two routers:
    - load_balancer: {name: www, routers: [edge, bank]}
    - load_balancer: {<<: *second, protocol: udp, routers: [edge, bank]}
  port of Octavia for health checks:
    - load_balancer: {<<: *checked, ip_port_mappings: {10.1.0.11: "web-1:10.1.0.2"}}
    - logical_switch_port: {<<: *source, type: localport, external_ids: {"neutron:port_name": ovn-lb-hm-1234}}
  second backend with a source that was taken:
    - load_balancer: *checked
    - logical_switch_port: {<<: *copy, addresses: ["02:00:00:00:01:13 10.1.0.13"]}
    - load_balancer:
        <<: *checked
        vips: {"192.0.2.80:80": "10.1.0.11:80,10.1.0.13:80"}
        ip_port_mappings: {10.1.0.11: "web-1:10.1.0.12", 10.1.0.13: "copy:10.1.0.12"}
  key of another program:
    - logical_switch_port: {switch: web, name: web-1, options: {qos_max_packets: 1000, "vendor:mode": fast}}
  copy of a load balancer that replaces it:
    - load_balancer: *same
  virtual address in another switch:
    - load_balancer: {<<: *second, switches: [public]}
  other backends in an existing conflict:
    - load_balancer: *second
    - load_balancer: {<<: *second, vips: {"192.0.2.80:80": "10.1.0.12:8080", "10.96.0.1:80": "10.1.0.12:80"}}
  SNAT with a port range:
    - nat: {router: edge, type: snat, external_ip: 192.0.2.10, logical_ip: 10.1.0.0/24, external_port_range: 1024-2047}
  second address for incoming connections:
    - nat: {<<: *moved, type: dnat}
  route that returns through another port:
    - logical_router_static_route: {<<: *route, output_port: edge-web}
  tunnel key in another switch:
    - logical_switch_port: {switch: public, name: public-net, options: {requested-tnl-key: 7}}
