---
# The databases and the connections to them, for roles and playbooks.

# The servers of each database, by inventory group: names, prefix of the files, and ports. On its last port, clients have all permissions.
__ovn_names_databases:
  ovn_central:
    - {name: OVN_Northbound, stem: ovnnb, log: ovsdb-server-nb.log, unit: ovn-ovsdb-server-nb, ports: [6641], raft_port: 6643}
    - {name: OVN_Southbound, stem: ovnsb, log: ovsdb-server-sb.log, unit: ovn-ovsdb-server-sb, ports: [6642, 16642], raft_port: 6644}
  ovn_interconnect:
    - {name: OVN_IC_Northbound, stem: ovn_ic_nb, log: ovsdb-server-ic-nb.log, unit: ovn-ovsdb-server-ic-nb, ports: [6645], raft_port: 6647}
    - {name: OVN_IC_Southbound, stem: ovn_ic_sb, log: ovsdb-server-ic-sb.log, unit: ovn-ovsdb-server-ic-sb, ports: [6646], raft_port: 6648}

# How a central host connects to the databases: like ovn-northd, with the host's certificate and without an RBAC role.
#   module_defaults: {group/northbound.ovn.nb: "{{ __ovn_names_northbound }}", group/northbound.ovn.sb: "{{ __ovn_names_southbound }}"}
__ovn_names_tls: "{{ ovn_tls | default(true) | bool }}"
__ovn_names_tls_files:
  private_key: "{{ ovn_tls_private_key | default('/etc/ovn/tls/key.pem') }}"
  certificate: "{{ ovn_tls_certificate | default('/etc/ovn/tls/cert.pem') }}"
  ca_cert: "{{ ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem') }}"
__ovn_names_identity: "{{ __ovn_names_tls_files if __ovn_names_tls else {} }}"
__ovn_names_addresses: "{{ groups['ovn_central'] | northbound.ovn.internal_host_addresses(hostvars, serving=true) }}"
__ovn_names_northbound: >-
  {{ __ovn_names_identity
     | combine({'remotes': ovn_nb_remotes | default(__ovn_names_addresses | northbound.ovn.internal_remotes(6641, tls=__ovn_names_tls))}) }}
__ovn_names_southbound: >-
  {{ __ovn_names_identity
     | combine({'remotes': ovn_sb_admin_remotes | default(__ovn_names_addresses | northbound.ovn.internal_remotes(16642, tls=__ovn_names_tls))}) }}

# The Raft addresses of the members, by database and host.
__ovn_names_raft: >-
  {{ __ovn_names_databases.ovn_central | northbound.ovn.internal_plan('raft_addresses', groups['ovn_central'], hostvars, tls=__ovn_names_tls) }}
