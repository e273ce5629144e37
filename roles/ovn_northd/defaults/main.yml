---
# The database servers: all servers of the cluster, for the Southbound on the port without a role.
ovn_northd_nb_remotes: >-
  {{ ovn_nb_remotes | default(groups['ovn_central'] | default([]) | northbound.ovn.internal_host_addresses(hostvars, serving=true)
     | northbound.ovn.internal_remotes(6641, tls=ovn_northd_tls | bool)) }}
ovn_northd_sb_remotes: >-
  {{ ovn_sb_admin_remotes | default(groups['ovn_central'] | default([]) | northbound.ovn.internal_host_addresses(hostvars, serving=true)
     | northbound.ovn.internal_remotes(16642, tls=ovn_northd_tls | bool)) }}

ovn_northd_tls: "{{ ovn_tls | default(true) | bool }}"
ovn_northd_private_key: "{{ ovn_tls_private_key | default('/etc/ovn/tls/key.pem') }}"
ovn_northd_certificate: "{{ ovn_tls_certificate | default('/etc/ovn/tls/cert.pem') }}"
ovn_northd_ca_cert: "{{ ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem') }}"

# Threads that compute logical flows. 1 means no parallel computation.
ovn_northd_threads: 1

# Install ovn-controller and ovs-vswitchd without starting them, for tests with real packets in the sandbox.
ovn_northd_test_programs: true

# By default, a host whose database members are removed does not run ovn-northd either.
ovn_northd_state: "{{ ovn_databases_state | default('present') }}"
