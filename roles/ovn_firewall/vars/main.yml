---
# What the role puts on a host. The module internal_port_guard writes and loads the rules themselves.
__ovn_firewall_list:
  role: ovn_firewall
  parts:
    - name: guard
      wanted: "{{ __ovn_firewall_refuses }}"
      packages: [nftables]
      files:
        - {path: /etc/systemd/system/northbound-ovn-guard.service, template: northbound-ovn-guard.service.j2, restart: false}
        - {path: /etc/systemd/system/nftables.service.d/northbound-ovn.conf, template: northbound-ovn.conf.j2, restart: false}
      services:
        - {name: northbound-ovn-guard.service, running: null} # loads the rules when the host starts

# The hosts with databases, and whether this host guards their ports.
__ovn_firewall_servers: "{{ groups['ovn_central'] | default([]) + groups['ovn_interconnect'] | default([]) }}"
__ovn_firewall_first_server: "{{ ansible_play_batch | select('in', __ovn_firewall_servers) | first }}"
__ovn_firewall_refuses: "{{ inventory_hostname in __ovn_firewall_servers and ovn_firewall_refuse != 'nobody' }}"

# Other roles only add rules: they cannot see the parameters with which a play may call this role.
__ovn_firewall_only_adds: false

# For protect_databases.yml: the admitted hosts whose addresses no play has read.
__ovn_firewall_admitted_without_facts: >-
  {{ (__ovn_firewall_servers + groups['ovn_sb_relay'] | default([]) + groups['ovn_clients'] | default([])) | unique
     | reject('in', groups['ovn_unreachable'] | default([])) | map('extract', hostvars) | rejectattr('ansible_facts.all_ipv4_addresses', 'defined')
     | map(attribute='inventory_hostname') }}

# The ports of OVN's daemons: to which hosts, and from whom. docs/guides/deploy.md has the same table.
__ovn_firewall_ports:
  - {port: 6641, to: central, from: [central, clients]}
  - {port: 6642, to: central, from: [central, chassis, vtep]}
  - {port: 16642, to: central, from: [central, relay, clients]}
  - {port: 6643, to: central, from: [central]}
  - {port: 6644, to: central, from: [central]}
  - {port: 6652, to: relay, from: [chassis]}
  - {port: 6645, to: interconnect, from: [central, sites]}
  - {port: 6646, to: interconnect, from: [central, sites]}
  - {port: 6647, to: interconnect, from: [interconnect]}
  - {port: 6648, to: interconnect, from: [interconnect]}
  - {port: 6081, protocol: udp, to: chassis, from: [chassis, sites], tunnel: geneve}
  - {port: 4789, protocol: udp, to: chassis, from: [chassis, sites], tunnel: vxlan}
  - {port: 7471, to: chassis, from: [chassis], tunnel: stt}
  - {port: 500, protocol: udp, to: chassis, from: [chassis], tunnel: ipsec}
  - {port: 4500, protocol: udp, to: chassis, from: [chassis], tunnel: ipsec}
  - {protocol: esp, to: chassis, from: [chassis], tunnel: ipsec}

# All tunnel types are opened, because migrate_encap changes the type of a running deployment. Only the ports of configured types are shown as closed.
__ovn_firewall_needed: >-
  {{ __ovn_firewall_ports | rejectattr('tunnel', 'defined')
     + __ovn_firewall_ports | selectattr('tunnel', 'defined') | selectattr('tunnel', 'in', __ovn_firewall_tunnels) }}
__ovn_firewall_tunnels: >-
  {{ (['geneve', 'vxlan', 'stt'] if __ovn_firewall_manage else ovn_controller_encap_types | default(['geneve']))
     + (['ipsec'] if ovn_ipsec | default(0) | bool else []) }}
__ovn_firewall_manage: "{{ ovn_manage_firewall | default(false) | bool }}"
__ovn_firewall_sources: {chassis: "{{ ovn_firewall_chassis }}", clients: "{{ ovn_firewall_clients }}", sites: "{{ ovn_firewall_sites }}"}

# The switches that reach BIRD or FRR and its BFD on this host, and the tunnels of EVPN.
__ovn_firewall_neighbors: >-
  {{ ovn_bgp_neighbors | default([]) | map(attribute='address') | list if __ovn_firewall_speaks_bgp else [] }}
__ovn_firewall_speaks_bgp: "{{ ovn_bgp_as | default(0) is truthy and (ovn_bgp_evpn | default({}) is truthy or ovn_controller_gateway | default(0) | bool) }}"

# remove_member omits the departing hosts.
__ovn_firewall_groups: "{{ __ovn_remaining_groups | default(groups) }}"

# Who may reach the databases. This reads the addresses of all hosts, so tasks store it in __ovn_firewall_access.
__ovn_firewall_current_access: >-
  {{ __ovn_firewall_ports
     | northbound.ovn.internal_plan('guarded_ports', __ovn_firewall_groups, hostvars, __ovn_firewall_sources, unlisted=ovn_firewall_refuse == 'unlisted') }}
__ovn_firewall_free_access: {refused: [], unknown: []}

# The guarded ports of this host.
__ovn_firewall_guarded: "{{ __ovn_firewall_access | northbound.ovn.internal_plan('host_rules', group_names) }}"
