---
# Debian 13 (OVN 25.03): an active database server and its backup, which Pacemaker runs.
# Two hosts that have the databases and are chassis, too. The third one joins them when they become a cluster.
all:
  vars:
    lab_prefix: ovn-active-backup
    lab_suite: active_backup
    lab_net: "10.212"

    ovn_databases_mode: active-backup
    ovn_databases_virtual_address: 10.212.0.100
    ovn_accept_warnings: [pacemaker_without_fencing]

lab:
  hosts:
    h3: {ansible_host: "{{ lab_prefix }}-h3"}
  vars:
    lab_verify: [../../resources/verify/network, ../../resources/verify/tunnel, ../../resources/verify/rbac, backup, upgrade, fail, old, convert]
    lab_central: ["{{ ovn_databases_virtual_address }}"]
    # The inventory of the same hosts as a Raft cluster.
    lab_raft: ["--inventory={{ inventory_dir | dirname }}/resources/inventory.yml", "--inventory={{ inventory_dir }}/raft.yml"]
ovn_central:
  hosts: &hosts
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
ovn_chassis:
  hosts: *hosts
