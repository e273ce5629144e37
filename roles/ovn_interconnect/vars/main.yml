---
# What the role puts on a host. docs/development/change-a-role.md describes the keys.
__ovn_interconnect_list:
  role: ovn_interconnect
  parts:
    - name: trust
      wanted: "{{ __ovn_interconnect_trusts }}"
      removal: with_role # running daemons may still read the file
      files:
        - {path: "{{ __ovn_interconnect_ca_cert }}"} # tasks/trust.yml writes it, also during a rotation

    - name: daemon
      wanted: "{{ ovn_interconnect_state == 'present' }}"
      packages: [ovn-ic]
      files:
        - path: /etc/systemd/system/ovn-ic.service.d/northbound.conf
          template: ovn-ic.j2
          vars: {ovn_daemon: {command: "{{ __ovn_interconnect_command }}"}}
      daemons:
        - {name: ovn-ic, command: "{{ __ovn_interconnect_command }}", masked: false}

# How this host connects to the databases of the interconnection. Only these trust the CAs of other sites.
__ovn_interconnect_identity: "{{ __ovn_names_identity | combine({'ca_cert': __ovn_interconnect_ca_cert} if __ovn_interconnect_trusts else {}) }}"
__ovn_interconnect_trusts: "{{ __ovn_names_tls and ovn_interconnect_ca_certs | length > 0 }}"
__ovn_interconnect_ca_cert: /etc/ovn/tls/interconnect-ca.pem
__ovn_interconnect_remotes:
  OVN_Northbound: "{{ __ovn_names_northbound.remotes }}"
  OVN_Southbound: "{{ __ovn_names_southbound.remotes }}"
  OVN_IC_Northbound: "{{ ovn_interconnect_addresses | northbound.ovn.internal_remotes(6645, tls=__ovn_names_tls) }}"
  OVN_IC_Southbound: "{{ ovn_interconnect_addresses | northbound.ovn.internal_remotes(6646, tls=__ovn_names_tls) }}"

__ovn_interconnect_daemon:
  name: ovn-ic
  command: "{{ __ovn_interconnect_command }}"
  list: "{{ __ovn_interconnect_list }}"
__ovn_interconnect_command: "{{ __ovn_interconnect_arguments | flatten }}"
__ovn_interconnect_arguments:
  - /usr/bin/ovn-ic
  - -vconsole:off
  - -vsyslog:err
  - -vfile:info
  - --log-file=/var/log/ovn/ovn-ic.log
  - --pidfile=/run/ovn/ovn-ic.pid
  - "{{ __ovn_interconnect_tls_options }}"
  - --ovnnb-db={{ __ovn_interconnect_remotes.OVN_Northbound | join(',') }}
  - --ovnsb-db={{ __ovn_interconnect_remotes.OVN_Southbound | join(',') }}
  # It connects only to the clusters with these IDs: it would delete the transit switches that another interconnection lacks.
  - >-
    --ic-nb-db={{ __ovn_interconnect_remotes.OVN_IC_Northbound
                  | northbound.ovn.internal_plan('with_cluster_id', __ovn_interconnect_ids.results[0].stdout | default('')) }}
  - >-
    --ic-sb-db={{ __ovn_interconnect_remotes.OVN_IC_Southbound
                  | northbound.ovn.internal_plan('with_cluster_id', __ovn_interconnect_ids.results[1].stdout | default('')) }}
__ovn_interconnect_tls_options: "{{ __ovn_interconnect_identity | northbound.ovn.internal_plan('identity_options') }}"

# Whether the databases respond. In check mode, they may not exist yet.
__ovn_interconnect_reached: "{{ __ovn_interconnect_ids.results | rejectattr('rc', 'eq', 0) | length == 0 }}"

# The site and the interconnection, as the databases have them.
__ovn_interconnect_name: "{{ (__ovn_interconnect_site.tables.NB_Global | default([], true) | first | default({'name': ''})).name }}"
__ovn_interconnect_switches: >-
  {{ __ovn_interconnect_site.tables.Logical_Switch | selectattr('other_config.interconn-ts', 'defined') | map(attribute='name') | list }}
__ovn_interconnect_zones: "{{ __ovn_interconnect_found.results[1].tables.Availability_Zone | map(attribute='name') | list }}"
__ovn_interconnect_missing: >-
  {{ __ovn_interconnect_switches | difference(__ovn_interconnect_found.results[0].tables.Transit_Switch | map(attribute='name')) }}

# Messages about wrong variables.
__ovn_interconnect_complaints: "{{ __ovn_interconnect_rules | rejectattr('holds') | map(attribute='message') | list }}"
__ovn_interconnect_rules:
  - holds: "{{ ansible_facts['os_family'] is undefined or 'interconnect' in __ovn_names_own.features }}"
    message: "ovn_interconnect: not supported on {{ ansible_facts['distribution'] | default('this distribution') }}."
  - holds: "{{ ovn_interconnect_zone is string and ovn_interconnect_zone | length > 0 }}"
    message: ovn_interconnect_zone is not set. Give each site a name that no other site has.
  - holds: "{{ 'ovn_interconnect' in groups or ovn_interconnect_addresses | length > 0 }}"
    message: >-
      ovn_interconnect_addresses is empty. Set it to the addresses of the interconnection databases, or put 1, 3 or 5 hosts for them into the group
      ovn_interconnect.
  - holds: "{{ ovn_interconnect_ca_certs | reject('search', '-----BEGIN CERTIFICATE-----') | length == 0 }}"
    message: "ovn_interconnect_ca_certs: each entry must be the text of a certificate in PEM format, which begins with -----BEGIN CERTIFICATE-----."

# Reasons not to start ovn-ic.
__ovn_interconnect_conflicts: "{{ __ovn_interconnect_checks | rejectattr('holds') | map(attribute='message') | list }}"
__ovn_interconnect_checks:
  - holds: "{{ __ovn_interconnect_missing | length == 0 }}"
    message: >-
      The interconnection Northbound lacks {{ __ovn_interconnect_missing | map('to_json') | join(', ') }}, so ovn-ic would delete these transit
      switches of this site with all their ports. If ovn_interconnect_addresses is right, create them there with the module transit_switch, or delete them here
      with logical_switch.
  - holds: "{{ ovn_interconnect_zone == __ovn_interconnect_name or ovn_interconnect_zone not in __ovn_interconnect_zones }}"
    message: >-
      ovn_interconnect_zone is {{ ovn_interconnect_zone }}, but another site has this name. Choose another one. If that site no longer exists, delete its name:
      ovn-ic-sbctl --no-leader-only destroy Availability_Zone {{ ovn_interconnect_zone }}.
  - holds: "{{ ovn_interconnect_zone == __ovn_interconnect_name or __ovn_interconnect_name not in __ovn_interconnect_zones }}"
    message: >-
      ovn_interconnect_zone is {{ ovn_interconnect_zone }}, but this site is connected as {{ __ovn_interconnect_name | to_json }}. To rename it, first
      remove it with ovn_interconnect_state=absent.
