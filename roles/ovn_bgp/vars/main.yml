---
# What the role puts on a host. docs/development/change-a-role.md describes the keys.
__ovn_bgp_list:
  role: ovn_bgp
  parts:
    # No service of this role restarts: a reload keeps the sessions and the network devices.
    - name: bird
      wanted: "{{ __ovn_bgp_announces }}"
      packages: "{{ __ovn_names_own.bgp_packages | default([]) }}" # a removal needs no facts
      files:
        - {path: "{{ __ovn_bgp_file }}", mode: "0600", secret: true} # tasks/configure.yml validates and writes it
        - {path: /etc/systemd/system/ovn-bgp.service, template: ovn-bgp.service.j2}
      leftovers: ["{{ __ovn_bgp_directory }}", "{{ __ovn_bgp_directory }}.conf"]
      services:
        - {name: ovn-bgp, on_change: reload}

    # The tasks in tasks/evpn/ change this part and all that follow.
    - name: devices
      wanted: "{{ __ovn_bgp_connects }}"
      files:
        - {path: /etc/systemd/system/ovn-evpn@.service, template: ovn-evpn@.service.j2}
      services:
        - {name: "{{ __ovn_bgp_plan.device_units | default([]) }}", on_change: reload}

    # Removes the devices of all other VNIs, also those that the host has not recorded.
    - name: other_devices
      wanted: false
      services:
        - {name: "{{ __ovn_bgp_existing_units | select('match', 'ovn-evpn@') | list }}"}

    - name: apparmor
      wanted: "{{ __ovn_bgp_connects and __ovn_bgp_confined | length > 0 }}"
      files:
        - {path: /etc/apparmor.d/abstractions/frr.d/northbound-ovn, template: apparmor.j2} # the units load it

    - name: frr
      wanted: "{{ __ovn_bgp_connects }}"
      packages: "{{ __ovn_names_own.evpn_packages | default([]) }}"
      files:
        - {path: /etc/systemd/system/ovn-frr-mgmtd.service, template: ovn-frr.service.j2, vars: {daemon: mgmtd}, restart: false}
        - {path: /etc/systemd/system/ovn-frr-zebra.service, template: ovn-frr.service.j2, vars: {daemon: zebra}, restart: false}
        - {path: /etc/systemd/system/ovn-frr-bfdd.service, template: ovn-frr.service.j2, vars: {daemon: bfdd}, restart: false}
      services:
        - {name: [ovn-frr-mgmtd, ovn-frr-zebra, ovn-frr-bfdd]}

    - name: bgpd
      wanted: "{{ __ovn_bgp_connects }}"
      files:
        - {path: "{{ __ovn_bgp_frr_file }}", mode: "0600", secret: true} # tasks/evpn/configure.yml validates and writes it
        - {path: /etc/systemd/system/ovn-frr-bgpd.service, template: ovn-frr.service.j2, vars: {daemon: bgpd}, restart: false}
      leftovers: ["{{ __ovn_bgp_frr_copy }}", "{{ __ovn_bgp_frr_copy }}.new"]
      services:
        - {name: ovn-frr-bgpd, on_change: reload}

# What the role does on this host.
__ovn_bgp_connects: "{{ ovn_bgp_state == 'present' and ovn_bgp_evpn | length > 0 }}"
__ovn_bgp_announces: "{{ ovn_bgp_state == 'present' and ovn_bgp_evpn | length == 0 and ovn_controller_gateway | default(true) | bool }}"

# Whether check mode runs without the databases, so that there is no plan; and without the packages, which some modules need.
__ovn_bgp_unplanned: "{{ ansible_check_mode and __ovn_bgp_found.tables is undefined }}"
__ovn_bgp_fresh: "{{ ansible_check_mode and __ovn_packages_installed | default({}) is changed }}"

# The EVPN units that the host has, and the FRR daemons that have an AppArmor profile.
__ovn_bgp_existing_units: "{{ __ovn_bgp_existing.files | default([]) | map(attribute='path') | map('basename') | list }}"
__ovn_bgp_confined: "{{ __ovn_bgp_profiles.files | default([]) | map(attribute='path') | map('basename') | list }}"

# What the sessions are planned from. Passwords are only in the file.
__ovn_bgp_settings:
  as: "{{ ovn_bgp_as }}"
  neighbors: "{{ ovn_bgp_neighbors | map('combine', {'password': ''}) }}"
  routers: "{{ ovn_bgp_routers }}"
  addresses: "{{ ovn_bgp_addresses }}"
  evpn: "{{ ovn_bgp_evpn }}"
  limit: "{{ ovn_bgp_evpn_limit }}"
  controlled: "{{ ovn_databases_rbac | default(__ovn_names_tls) | bool }}"

# BIRD runs with a copy of the file beside the directory. Only BIRD writes in the directory, and root does not.
__ovn_bgp_file: /etc/ovn-bgp.conf
__ovn_bgp_directory: /run/ovn-bgp

# FRR, for EVPN. It has a directory of its own for its sockets, and runs with a copy of the file.
__ovn_bgp_frr_file: /etc/ovn-frr.conf
__ovn_bgp_frr_copy: /run/ovn-frr.conf
__ovn_bgp_frr_directory: /run/frr/ovn
__ovn_bgp_frr_daemons: [mgmtd, zebra, bfdd, bgpd]
__ovn_bgp_frr_capabilities: {mgmtd: "", zebra: CAP_NET_ADMIN CAP_NET_RAW, bfdd: "", bgpd: CAP_NET_BIND_SERVICE}

# Runs the command that follows. Messages about a configuration can quote its lines.
__ovn_bgp_without_passwords: >-
  bash -o pipefail -c '"$@" 2>&1 | LC_ALL=C sed "s/password .*/password (removed)/"' -

# Messages about wrong variables. The plan finds the others.
__ovn_bgp_complaints: "{{ __ovn_bgp_rules | rejectattr('holds') | map(attribute='message') | list }}"
__ovn_bgp_passwords: "{{ ovn_bgp_neighbors | select('mapping') | map(attribute='password', default='') | map('string') | list }}"
__ovn_bgp_rules:
  - holds: "{{ ovn_bgp_neighbors | reject('mapping') | length == 0 }}"
    message: "ovn_bgp_neighbors: each entry must be a dictionary with address, as and optionally password."
  - holds: "{{ not __ovn_bgp_connects or ansible_facts['os_family'] is undefined or 'evpn' in __ovn_names_own.features }}"
    message: "ovn_bgp_evpn: not supported on the distribution of this host. Remove the variable."
  - holds: "{{ __ovn_bgp_passwords | select('search', '[\"\\n]') | length == 0 }}"
    message: "ovn_bgp_neighbors: password: BIRD and FRR accept no quotation marks and line breaks. Choose another password."
  - holds: "{{ not __ovn_bgp_connects or __ovn_bgp_passwords | select('search', '[ \\t\\r]') | length == 0 }}"
    message: "ovn_bgp_neighbors: password: FRR, which runs for ovn_bgp_evpn, accepts no white space. Choose another password."
  - holds: "{{ __ovn_bgp_passwords | map('urlencode') | map('regex_replace', '%..', '.') | select('search', '.{81}') | length == 0 }}" # bytes, not characters
    message: "ovn_bgp_neighbors: password: must have at most 80 bytes. Choose a shorter password."
  - holds: "{{ ovn_bgp_addresses | length == 0 or ovn_bgp_interface | length > 0 }}"
    message: ovn_bgp_interface is empty. Set it to the interface for ovn_bgp_addresses, or name a bridge in ovn_controller_bridge_mappings.
