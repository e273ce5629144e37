---
# The switch: the address of its hardware_vtep database, and its name there.
ovn_vtep_database: ""
ovn_vtep_switch: ""

# The Southbound, on the port where RBAC limits what a chassis can write
ovn_vtep_sb_remotes: >-
  {{ ovn_sb_remotes | default(groups['ovn_central'] | default([]) | northbound.ovn.internal_host_addresses(hostvars, serving=true)
     | northbound.ovn.internal_remotes(6642, tls=ovn_tls | default(true) | bool)) }}

# The switch is a chassis of its own, so it has a certificate beside that of the host.
ovn_vtep_private_key: /etc/ovn/vtep/key.pem
ovn_vtep_certificate: /etc/ovn/vtep/cert.pem

# The CA certificates that the Southbound and, with TLS, the switch are checked against
ovn_vtep_ca_cert: "{{ ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem') }}"
