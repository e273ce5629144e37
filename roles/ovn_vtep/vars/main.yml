---
# What the role puts on a host. docs/development/change-a-role.md describes the keys.
__ovn_vtep_list:
  role: ovn_vtep
  parts:
    - name: controller
      packages: [ovn-controller-vtep, openvswitch-common, python3-openvswitch] # the last two are for modules
      files:
        - path: /etc/systemd/system/ovn-controller-vtep.service
          template: ovn-controller-vtep.j2
          vars: {ovn_daemon: {command: "{{ __ovn_vtep_command }}"}}
      daemons:
        - {name: ovn-controller-vtep, command: "{{ __ovn_vtep_command }}", masked: false}

# Whether check mode runs on a host without the packages, which some modules need.
__ovn_vtep_fresh: "{{ ansible_check_mode and __ovn_packages_installed | default({}) is changed }}"

__ovn_vtep_daemon:
  name: ovn-controller-vtep
  command: "{{ __ovn_vtep_command }}"
  list: "{{ __ovn_vtep_list }}"
__ovn_vtep_command: "{{ __ovn_vtep_arguments | flatten }}"
__ovn_vtep_arguments:
  - /usr/bin/ovn-controller-vtep
  - -vconsole:off
  - -vsyslog:err
  - -vfile:info
  - --log-file=/var/log/ovn/ovn-controller-vtep.log
  - --pidfile=/run/ovn/ovn-controller-vtep.pid
  - "{{ __ovn_vtep_tls_options if __ovn_names_tls else [] }}"
  - --vtep-db={{ ovn_vtep_database }}
  - --ovnsb-db={{ ovn_vtep_sb_remotes | join(',') }}
__ovn_vtep_tls_options:
  - --private-key={{ ovn_vtep_private_key }}
  - --certificate={{ ovn_vtep_certificate }}
  - --ca-cert={{ ovn_vtep_ca_cert }}

# Messages about wrong variables.
__ovn_vtep_complaints: "{{ __ovn_vtep_rules | rejectattr('holds') | map(attribute='message') | list }}"
__ovn_vtep_rules:
  - holds: "{{ 'vtep' in __ovn_names_own.features }}"
    message: "{{ inventory_hostname }} runs {{ ansible_facts['distribution'] }}, on which the role ovn_vtep is not supported. Use another host."
  - holds: "{{ ovn_vtep_database is match('((ssl|tcp):[^,/ ]+:[0-9]+|unix:/[^, ]+)$') }}"
    message: >-
      ovn_vtep_database is '{{ ovn_vtep_database }}', but must be the address of the switch's database, such as ssl:192.0.2.40:6640.
  - holds: "{{ __ovn_names_tls or not ovn_vtep_database.startswith('ssl:') }}"
    message: >-
      ovn_vtep_database is {{ ovn_vtep_database }}, but ovn_tls is false, so there is no certificate. Set ovn_tls to true, or use tcp.
  - holds: "{{ ovn_vtep_switch | length > 0 }}"
    message: ovn_vtep_switch is empty. Set it to the name of the switch in the table Physical_Switch of its database.
  - holds: "{{ ovn_vtep_switch not in groups['ovn_chassis'] | default([]) | northbound.ovn.internal_plan('chassis_names', hostvars) }}"
    message: ovn_vtep_switch is {{ ovn_vtep_switch }}, but a host of ovn_chassis has this name. Rename the switch in its database.
  - holds: "{{ ovn_vtep_sb_remotes | length > 0 }}"
    message: ovn_vtep_sb_remotes is empty. Add hosts to the group ovn_central, or set ovn_sb_remotes.
