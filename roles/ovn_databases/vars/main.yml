---
# All that the role puts on a host. docs/development/change-a-role.md describes the keys.
__ovn_databases_list:
  role: ovn_databases
  name: "{{ 'ovn_databases' if __ovn_databases_group == 'ovn_central' else 'ovn_databases_' ~ __ovn_databases_group }}"
  parts:
    - name: pacemaker
      wanted: "{{ __ovn_databases_pair }}"
      removal: with_role # Pacemaker needs the agent until it has released the databases
      packages: [resource-agents]
      files:
        - {path: "{{ __ovn_databases_agent }}", src: ovn-active-backup.sh, mode: "0755"}
        # Some packages have no link to their agent in ocf/resource.d/ovn, or one to a missing file.
        - {path: /usr/lib/ocf/resource.d/northbound/ovndb-servers, link: /usr/share/ovn/scripts/ovndb-servers.ocf}

    - name: northbound
      packages: "{{ __ovn_databases_packages }}"
      files:
        - path: "{{ __ovn_names_own.database_unit_file | format(__ovn_databases_databases[0].unit) }}"
          template: ovsdb-server.j2
          vars: {ovn_daemon: "{{ __ovn_databases_servers[0] }}"}
      daemons:
        - name: "{{ __ovn_databases_databases[0].unit }}"
          command: "{{ __ovn_databases_servers[0].command }}"
          running: "{{ true if __ovn_databases_must_run else none }}"
          enabled: null

    - name: southbound
      files:
        - path: "{{ __ovn_names_own.database_unit_file | format(__ovn_databases_databases[1].unit) }}"
          template: ovsdb-server.j2
          vars: {ovn_daemon: "{{ __ovn_databases_servers[1] }}"}
      daemons:
        - name: "{{ __ovn_databases_databases[1].unit }}"
          command: "{{ __ovn_databases_servers[1].command }}"
          running: "{{ true if __ovn_databases_must_run else none }}"
          enabled: null

    - name: boot
      wanted: "{{ ovn_databases_state == 'present' }}"
      removal: with_role
      daemons:
        - name: "{{ __ovn_databases_boot_units }}"
          running: null
          enabled: "{{ __ovn_databases_in_systemd }}"

    - name: backup
      files:
        # With SELinux, systemd may run programs of this directory without restrictions, and those of /usr/local/lib may not write backups.
        - {path: /usr/local/sbin/ovn-backup.sh, src: ovn-backup.sh, mode: "0755", restart: false}
        - {path: /etc/systemd/system/ovn-backup@.service, template: ovn-backup.service.j2}
        - {path: /etc/systemd/system/ovn-backup@.timer, template: ovn-backup.timer.j2}
      services:
        - name:
            - ovn-backup@{{ __ovn_databases_databases[0].name }}.timer
            - ovn-backup@{{ __ovn_databases_databases[1].name }}.timer
          running: "{{ __ovn_databases_backs_up }}"
          enabled: "{{ __ovn_databases_backs_up }}"

# The group whose hosts have the databases. The role ovn_interconnect replaces it.
__ovn_databases_group: ovn_central
__ovn_databases_databases: "{{ __ovn_names_databases[__ovn_databases_group] }}"
__ovn_databases_listeners: >-
  {{ __ovn_databases_databases
     | northbound.ovn.internal_plan('listeners', ovn_databases_listen_addresses, tls=ovn_databases_tls | bool, rbac=ovn_databases_rbac | bool,
       inactivity_probe=ovn_databases_inactivity_probe) }}

# The databases, each with the command line of its server.
__ovn_databases_servers: "{{ __ovn_databases_databases | northbound.ovn.internal_plan('database_servers', **__ovn_databases_server_settings) }}"
__ovn_databases_server_settings:
  tls: "{{ ovn_databases_tls | bool }}"
  private_key: "{{ ovn_databases_private_key }}"
  certificate: "{{ ovn_databases_certificate }}"
  ca_cert: "{{ ovn_databases_ca_cert }}"
  closed_ca_cert: "{{ __ovn_databases_closed_ca_cert }}"
  active_address: "{{ ovn_databases_virtual_address if __ovn_databases_pair else '' }}"

# What the servers of the other databases trust, to which no chassis connects.
__ovn_databases_closed_ca_cert: "{{ __ovn_names_closed_ca_cert }}"

__ovn_databases_packages: "{{ __ovn_names_own.central_packages + __ovn_names_own.module_packages }}"
__ovn_databases_boot_units: "{{ [__ovn_names_own.database_boot_unit] | select | default(__ovn_databases_databases | map(attribute='unit'), true) }}"

# Whether Pacemaker runs the servers, as an active one and its backup.
__ovn_databases_pair: "{{ ovn_databases_mode == 'active-backup' }}"
__ovn_databases_in_systemd: "{{ ovn_databases_state == 'present' and not __ovn_databases_pair }}"
__ovn_databases_must_run: "{{ __ovn_databases_in_systemd and not __ovn_databases_may_be_stopped | default(false) }}"
__ovn_databases_agent: /usr/local/lib/ovn-active-backup.sh
# The agent also writes the protocols to rows of Connection, which the servers do not use.
__ovn_databases_agent_options:
  master_ip: "{{ ovn_databases_virtual_address }}"
  ovn_ctl: "{{ __ovn_databases_agent }}"
  nb_master_protocol: "{{ ovn_databases_tls | bool | ternary('ssl', 'tcp') }}"
  sb_master_protocol: "{{ ovn_databases_tls | bool | ternary('ssl', 'tcp') }}"

__ovn_databases_backs_up: "{{ ovn_databases_backup | bool and ovn_databases_state == 'present' }}"
__ovn_databases_copies: "{{ groups['ovn_central'] | northbound.ovn.internal_plan('copy_directory', hostvars) }}"

# Whether the plan creates a database without content. The ovn_interconnect role and the restore have their own checks.
__ovn_databases_starts_empty: >-
  {{ __ovn_databases_plan.creates_empty | length > 0 and __ovn_databases_group == 'ovn_central' and __ovn_databases_sources is undefined }}

# The hosts of the group, in the order of the inventory, which all hosts' common plan needs:
# those that leave, those that should have a member, and those that this run reaches.
__ovn_databases_leaving: >-
  {{ groups[__ovn_databases_group] | default([]) | map('extract', hostvars) | selectattr('ovn_databases_state', 'defined')
     | selectattr('ovn_databases_state', 'eq', 'absent') | map(attribute='inventory_hostname') | list }}
__ovn_databases_members: "{{ groups[__ovn_databases_group] | default([]) | reject('in', __ovn_databases_leaving) | list }}"
__ovn_databases_reached: "{{ groups[__ovn_databases_group] | default([]) | select('in', ansible_play_hosts) | list }}"

# Whether `serial` leaves hosts of the group to another batch.
__ovn_databases_in_batches: "{{ __ovn_databases_reached | difference(ansible_play_batch) | length > 0 }}"

# The wanted Raft addresses, by database and host.
__ovn_databases_addresses: >-
  {{ __ovn_databases_databases | northbound.ovn.internal_plan('raft_addresses', __ovn_databases_members, hostvars, tls=ovn_databases_tls | bool) }}

# With active-backup: whether Pacemaker already runs the databases, the names of the hosts there, and the host that is active first.
__ovn_databases_managed: "{{ __ovn_databases_pair and 'id=\"ovn-databases\"' in __ovn_databases_cluster.stdout }}"
__ovn_databases_nodes: >-
  {{ dict(__ovn_databases_reached | zip(__ovn_databases_reached | map('extract', hostvars, ['__ovn_databases_cluster', 'stdout_lines', 0]))) }}
__ovn_databases_first: >-
  {{ (__ovn_databases_reached | map('extract', hostvars) | selectattr('__ovn_databases_found.members.OVN_Northbound.content')
      | map(attribute='inventory_hostname') | list + __ovn_databases_reached) | first }}

__ovn_databases_resources: "{{ lookup('ansible.builtin.template', 'pacemaker.xml.j2') }}"

# Messages about wrong variables.
__ovn_databases_complaints: "{{ __ovn_databases_rules | rejectattr('holds') | map(attribute='message') | list }}"
__ovn_databases_rules:
  - holds: "{{ ovn_databases_tls | bool or not ovn_databases_rbac | bool }}"
    message: >-
      ovn_databases_rbac is true, but ovn_databases_tls is false. Clients without a certificate have no name, so every write
      would be denied. Set ovn_databases_rbac to false, or use TLS.
  - holds: "{{ ovn_databases_election_timer | int >= 100 and ovn_databases_election_timer | int <= 600000 }}"
    message: >-
      ovn_databases_election_timer is {{ ovn_databases_election_timer }}, but must be between 100 and 600000 milliseconds.
      10000 to 16000 suits most sites.
  - holds: "{{ not __ovn_databases_pair or ovn_databases_virtual_address | length > 0 }}"
    message: >-
      ovn_databases_mode is active-backup, but ovn_databases_virtual_address is not set. Set it to a free address, which the active host gets.
  - holds: "{{ not __ovn_databases_pair or 'active_backup' in __ovn_names_own.features }}"
    message: >-
      {{ inventory_hostname }} runs {{ ansible_facts['distribution'] }}, on which ovn_databases_mode active-backup is not supported. Use raft.
  - holds: "{{ not __ovn_databases_pair or __ovn_databases_cluster.rc | default(0) == 0 }}"
    message: >-
      {{ inventory_hostname }} is not in a running Pacemaker cluster. Create a cluster of both hosts first, as docs/integrations/other-platforms.md
      in the directory of the collection shows.
  - holds: "{{ not __ovn_databases_pair or not __ovn_databases_in_batches }}"
    message: "serial: with ovn_databases_mode active-backup, both hosts must run together. Remove serial from this play."
  - holds: "{{ ovn_firewall_refuse | default('unlisted') in ['chassis', 'unlisted', 'nobody'] }}"
    message: ovn_firewall_refuse is '{{ ovn_firewall_refuse | default('') }}', but must be one of chassis, unlisted and nobody.
  - holds: "{{ ovn_databases_backup_keep | default(0, true) | int(-1) >= 0 }}"
    message: ovn_databases_backup_keep must be a number of backups, or 0 to keep all. Omit it to keep the backups of eight weeks.
  - holds: "{{ ovn_databases_listen_addresses | length > 0 }}"
    message: >-
      ovn_databases_listen_addresses is empty, so no client could reach the databases. Add at least one address of the host.

# For replace.yml: the databases that are recreated, and the names of those whose new content is on this host.
__ovn_databases_replaced: "{{ __ovn_databases_databases | selectattr('name', 'in', __ovn_databases_sources) | list }}"
__ovn_databases_from_here: "{{ __ovn_databases_sources | dict2items | selectattr('value.host', 'eq', inventory_hostname) | map(attribute='key') | list }}"

# For move.yml: the databases whose member moves on this host.
__ovn_databases_moving: >-
  {{ __ovn_databases_databases | selectattr('name', 'in',
       __ovn_databases_moves | dict2items | selectattr('value', 'contains', inventory_hostname) | map(attribute='key') | list) }}

# For verify.yml: whether each server of a pair is active, or a backup that replicates the active one.
__ovn_databases_settled: "{{ __ovn_databases_verified.members.values() | map(attribute='replication') is subset(['active', 'replicating']) }}"
