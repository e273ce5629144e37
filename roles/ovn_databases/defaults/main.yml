---
# raft: a cluster of 1, 3 or 5 hosts. standalone: one host. active-backup: two hosts of a Pacemaker cluster.
ovn_databases_mode: raft

# With active-backup, the address of the active host, to which all clients connect.
ovn_databases_virtual_address: ""

# The host's address, and the addresses on which its servers listen for clients.
ovn_databases_address: "{{ [inventory_hostname] | northbound.ovn.internal_host_addresses(hostvars) | first }}"
ovn_databases_listen_addresses: ["{{ ovn_databases_virtual_address if ovn_databases_mode == 'active-backup' else ovn_databases_address }}"]

# Set absent for one host in the inventory to remove its members from the clusters.
ovn_databases_state: present

# Set it for one run, with -e, to replace lost databases with empty ones.
ovn_databases_start_empty: false

# TLS is the default. Plain TCP has no authentication.
ovn_databases_tls: "{{ ovn_tls | default(true) | bool }}"
ovn_databases_private_key: "{{ ovn_tls_private_key | default('/etc/ovn/tls/key.pem') }}"
ovn_databases_certificate: "{{ ovn_tls_certificate | default('/etc/ovn/tls/cert.pem') }}"
ovn_databases_ca_cert: "{{ ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem') }}"
ovn_databases_drop_tls: false # whether running TLS listeners may become plain ones

# On port 6642 of the Southbound, clients may write only what a chassis has to write, and only their own rows.
ovn_databases_rbac: "{{ ovn_databases_tls }}"

# Milliseconds without a message: from the leader before an election, and from a client before the server probes it.
ovn_databases_election_timer: 10000
ovn_databases_inactivity_probe: 60000

# A systemd timer backs up both databases on every host that does not lead them. For the schedule see systemd.time(7).
ovn_databases_backup: true
ovn_databases_backup_schedule: daily
ovn_databases_backup_keep: null # a number of backups; without one, they reach back eight weeks
ovn_databases_backup_directory: /var/backups/ovn
