---
# What the role puts on a host. docs/development/change-a-role.md describes the keys.
__ovn_relay_list:
  role: ovn_relay
  parts:
    - name: relay
      # ovn-common rotates the log, and the modules need the two Python packages.
      packages: [openvswitch-common, ovn-common, python3-openvswitch, python3-netaddr]
      files:
        - path: /etc/systemd/system/ovn-ovsdb-server-sb-relay.service
          template: ovn-relay.j2
          vars: {ovn_daemon: {command: "{{ __ovn_relay_command }}"}}
      leftovers: [/var/lib/ovn/ovnsb_relay_listeners.db, /var/lib/ovn/.ovnsb_relay_listeners.db.~lock~]
      daemons:
        - {name: ovn-ovsdb-server-sb-relay, command: "{{ __ovn_relay_command }}", masked: false}

__ovn_relay_daemon:
  name: ovn-ovsdb-server-sb-relay
  command: "{{ __ovn_relay_command }}"
  list: "{{ __ovn_relay_list }}"
__ovn_relay_socket: /run/ovn/ovnsb_relay_db.sock
__ovn_relay_control: /run/ovn/ovnsb_relay_db.ctl

# Whether check mode runs on a host without the packages, which some modules need.
__ovn_relay_fresh: "{{ ansible_check_mode and __ovn_packages_installed | default({}) is changed }}"

# OVN's own port for the Southbound, 6642, may be in use by a database server on the same host.
__ovn_relay_listeners:
  - targets: "{{ [ovn_relay_address] | northbound.ovn.internal_remotes(6652, tls=ovn_relay_tls | bool, passive=true) }}"
    role: "{{ ovn_relay_rbac | bool | ternary('ovn-controller', '') }}"
    inactivity_probe: "{{ ovn_relay_inactivity_probe }}"

__ovn_relay_command: "{{ __ovn_relay_arguments | flatten }}"
__ovn_relay_arguments:
  - /usr/sbin/ovsdb-server
  - -vconsole:off
  - -vsyslog:err
  - -vfile:info
  - --log-file=/var/log/ovn/ovsdb-server-sb-relay.log
  - --pidfile=/run/ovn/ovnsb_relay_db.pid
  - --unixctl={{ __ovn_relay_control }}
  - --remote=punix:{{ __ovn_relay_socket }}
  - --remote=db:Local_Config,Config,connections
  - "{{ __ovn_relay_tls_options if ovn_relay_tls | bool else [] }}"
  - /var/lib/ovn/ovnsb_relay_listeners.db
  - relay:OVN_Southbound:{{ ovn_relay_sb_remotes | join(',') }}
__ovn_relay_tls_options:
  - --private-key={{ ovn_relay_private_key }}
  - --certificate={{ ovn_relay_certificate }}
  - --ca-cert={{ ovn_relay_ca_cert }}

# Messages about wrong variables.
__ovn_relay_complaints: "{{ __ovn_relay_rules | rejectattr('holds') | map(attribute='message') | list }}"
__ovn_relay_rules:
  - holds: "{{ 'relay' in __ovn_names_own.features }}"
    message: >-
      {{ inventory_hostname }} runs {{ ansible_facts['distribution'] }}, on which relays are not supported. Remove the host from the group
      ovn_sb_relay.
  - holds: "{{ ovn_relay_tls | bool or not ovn_relay_rbac | bool }}"
    message: >-
      ovn_relay_rbac is true, but ovn_relay_tls is false. Clients without a certificate have no name, so every write would be denied. Set ovn_relay_rbac to
      false, or use TLS.
  - holds: "{{ ovn_relay_sb_remotes | length > 0 }}"
    message: ovn_relay_sb_remotes is empty. Add hosts to the group ovn_central, or set ovn_sb_admin_remotes.
