---
# For each key of a network definition: what its edits in tests/support/generators/network_edits.py can cause, in either direction.
#
#   losses          members of `Loss` in network/checks/losses.py: something is removed, or a protection gets weaker
#   interruptions   codes of `Disruption` in network/changes/disruptions.py: a running guest or its clients notice the change
#
# An empty list states that the key has no such effect. Decide this first. If the test then disagrees, the product lacks a warning.
UplinkKeys:
  network: {losses: [UPLINK], interruptions: [uplink]}
  vlan: {losses: [UPLINK], interruptions: [uplink]}
  gateway: {losses: [], interruptions: []}
  addresses: {losses: [], interruptions: []}
  dns: {losses: [], interruptions: [dns]}
  address: {losses: [LISTENERS, OUTSIDE_ADDRESSES], interruptions: [services, sources]}
  chassis: {losses: [], interruptions: [gateway_chassis]}
  mtu: {losses: [], interruptions: []}
OutsideKeys:
  ipv4: {losses: [ROUTED, SEPARATION], interruptions: [sources]}
  ipv6: {losses: [], interruptions: []}
DhcpKeys:
  server: {losses: [PEER_LIMITS, SEGMENTS], interruptions: [mac, segment]}
  router: {losses: [], interruptions: [has_default_route]}
  lease_time: {losses: [], interruptions: []}
  bootfile_name: {losses: [], interruptions: []}
  bootfile_name_alt: {losses: [], interruptions: []}
  next_server: {losses: [], interruptions: []}
  tftp_server: {losses: [], interruptions: []}
  tftp_server_address: {losses: [], interruptions: []}
  path_prefix: {losses: [], interruptions: []}
SubnetKeys:
  cidr: {losses: [ADDRESSES, SUBNETS], interruptions: [addresses]}
  gateway: {losses: [], interruptions: [gateways]}
  addresses: {losses: [], interruptions: []}
  dns: {losses: [], interruptions: [dns]}
  domain: {losses: [], interruptions: [domain]}
  mtu: {losses: [], interruptions: [mtu]}
  outside: {losses: [SEPARATION], interruptions: [sources]}
  isolated: {losses: [PEER_LIMITS, SEPARATION], interruptions: [segment]}
  physical: {losses: [PEER_LIMITS, SEGMENTS], interruptions: [segment]}
  vlan: {losses: [PEER_LIMITS, SEGMENTS], interruptions: [segment]}
  link_local: {losses: [], interruptions: []}
  groups: {losses: [], interruptions: [sources]}
  dhcp: {losses: [DHCP], interruptions: [has_dhcp]}
WorkloadKeys:
  subnet: {losses: [ADDRESSES], interruptions: [addresses]}
  groups: {losses: [], interruptions: []}
  floating_ip: {losses: [OUTSIDE_ADDRESSES], interruptions: [sources]}
  forward: {losses: [INSIDE_PORTS, LISTENERS], interruptions: [services]}
  address: {losses: [ADDRESSES], interruptions: [addresses]}
  mac: {losses: [], interruptions: [mac]}
  port: {losses: [PORTS], interruptions: [port]}
  chassis: {losses: [PLACEMENT], interruptions: []}
  port_security: {losses: [PORT_SECURITY], interruptions: [further_addresses]}
  on_demand: {losses: [], interruptions: []}
  was: {losses: [WORKLOADS], interruptions: [port]}
  routes: {losses: [ROUTES], interruptions: [further_addresses]}
  names: {losses: [NAMES], interruptions: []}
BackendKeys:
  group: {losses: [], interruptions: [backend]}
  workloads: {losses: [], interruptions: []}
  port: {losses: [INSIDE_PORTS], interruptions: [services]}
BalancerKeys:
  port: {losses: [LISTENERS], interruptions: [services]}
  to: {losses: [], interruptions: [backend]}
  protocol: {losses: [LISTENERS], interruptions: [services]}
  address: {losses: [LISTENERS], interruptions: [services]}
  subnet: {losses: [INSIDE_ONLY, LISTENERS], interruptions: [services]}
  health_check: {losses: [], interruptions: []}
  was: {losses: [], interruptions: []}
  names: {losses: [NAMES], interruptions: []}
EndKeys:
  group: {losses: [RULE_LIMITS], interruptions: []}
  subnet: {losses: [RULE_LIMITS], interruptions: []}
  workload: {losses: [RULE_LIMITS], interruptions: []}
  addresses: {losses: [RULE_LIMITS], interruptions: []}
  address_set: {losses: [RULE_LIMITS], interruptions: []}
  internet: {losses: [RULE_LIMITS], interruptions: []}
  groups: {losses: [RULE_LIMITS], interruptions: []}
  subnets: {losses: [RULE_LIMITS], interruptions: []}
  workloads: {losses: [RULE_LIMITS], interruptions: []}
RuleKeys:
  direction: {losses: [RULE_LIMITS], interruptions: []}
  action: {losses: [DENY_RULES], interruptions: []}
  protocol: {losses: [RULE_LIMITS], interruptions: []}
  ports: {losses: [RULE_LIMITS], interruptions: []}
  type: {losses: [RULE_LIMITS], interruptions: []}
  code: {losses: [RULE_LIMITS], interruptions: []}
  from: {losses: [], interruptions: []}
  to: {losses: [RULE_LIMITS], interruptions: []}
  except: {losses: [RULE_LIMITS], interruptions: []}
  family: {losses: [RULE_LIMITS], interruptions: []}
  stateful: {losses: [], interruptions: []}
  log: {losses: [], interruptions: []}
  severity: {losses: [], interruptions: []}
  meter: {losses: [], interruptions: []}
  name: {losses: [], interruptions: []}
  comment: {losses: [], interruptions: []}
UnmatchedKeys:
  action: {losses: [], interruptions: [sources]}
  log: {losses: [], interruptions: []}
  rate: {losses: [], interruptions: []}
PeerKeys:
  cidr: {losses: [PEER_LIMITS], interruptions: []}
  subnets: {losses: [PEER_LIMITS], interruptions: []}
  load_balancers: {losses: [], interruptions: []}
SavedKeys:
  uplink: {losses: [], interruptions: []}
  subnets: {losses: [], interruptions: []}
  gateways: {losses: [], interruptions: []}
  workloads: {losses: [], interruptions: []}
  floating_ips: {losses: [], interruptions: []}
  load_balancers: {losses: [], interruptions: []}
NetworkKeys:
  name: {losses: [], interruptions: []}
  port_prefix: {losses: [PORTS], interruptions: [port]}
  uplink: {losses: [LISTENERS, OUTSIDE_ADDRESSES, UPLINK], interruptions: [dns, services, sources]}
  subnets: {losses: [], interruptions: []}
  workloads: {losses: [WORKLOADS], interruptions: [removed]}
  load_balancers: {losses: [LISTENERS], interruptions: [services]}
  security_groups: {losses: [], interruptions: []}
  unmatched: {losses: [], interruptions: []}
  peers: {losses: [PEERS], interruptions: []}
  document: {losses: [], interruptions: []}
  addresses: {losses: [], interruptions: []}
