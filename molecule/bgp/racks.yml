---
# What is different if each gateway has a switch in its own rack, in another network.
ovn_chassis:
  hosts:
    h1:
      ovn_bgp_addresses: [10.207.3.21/24, "fd00:207:3::21/64"]
      ovn_bgp_neighbors: [{address: 10.207.3.1, as: 65000}, {address: "fd00:207:3::1", as: 65000}]
    h2:
      ovn_bgp_addresses: [10.207.4.22/24, "fd00:207:4::22/64"]
      ovn_bgp_neighbors: [{address: 10.207.4.1, as: 65000}, {address: "fd00:207:4::1", as: 65000}]
      ovn_bgp_routers: {edge2: {announce: [floating_ips], prefixes: [0.0.0.0/0, "::/0"]}}
