---
# The address on which the relay listens for chassis, and the Southbound servers that it copies.
ovn_relay_address: "{{ [inventory_hostname] | northbound.ovn.internal_host_addresses(hostvars) | first }}"
ovn_relay_sb_remotes: >-
  {{ ovn_sb_admin_remotes | default(groups['ovn_central'] | default([]) | northbound.ovn.internal_host_addresses(hostvars, serving=true)
     | northbound.ovn.internal_remotes(16642, tls=ovn_relay_tls | bool)) }}

# Clients may write only what a chassis has to write, and only their own rows.
ovn_relay_rbac: "{{ ovn_databases_rbac | default(ovn_relay_tls) | bool }}"
ovn_relay_tls: "{{ ovn_tls | default(true) | bool }}"
ovn_relay_private_key: "{{ ovn_tls_private_key | default('/etc/ovn/tls/key.pem') }}"
ovn_relay_certificate: "{{ ovn_tls_certificate | default('/etc/ovn/tls/cert.pem') }}"
ovn_relay_ca_cert: "{{ ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem') }}"

# Milliseconds without a message after which the relay probes a chassis or its own server.
ovn_relay_inactivity_probe: 60000
