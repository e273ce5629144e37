---
# What the playbook removes beside the items that the internal_installation module knows. An item of a list needs no entry here.

# Units that stop in this order, also on a host without records. Open vSwitch keeps running.
__ovn_units:
  - ovn-kubernetes.service
  - ovn-kubernetes-node.service
  - ovn-docker.socket
  - ovn-metrics.timer
  - ovn-backup@OVN_Northbound.timer
  - ovn-backup@OVN_Southbound.timer
  - ovn-backup@OVN_IC_Northbound.timer
  - ovn-backup@OVN_IC_Southbound.timer
  - ovn-bgp.service
  - ovn-frr-bgpd.service
  - ovn-frr-bfdd.service
  - ovn-frr-zebra.service
  - ovn-frr-mgmtd.service
  - ovn-evpn@*.service
  - openvswitch-ipsec.service
  - ovn-controller-vtep.service
  - ovn-host.service
  - ovn-controller.service
  - ovn-ingress-filter.service
  - ovn-libvirt.service
  - ovn-uplinks.service
  - ovn-underlay.service
  - ovn-ic.service
  - ovn-watcher.service
  - ovn-northd.service
  - ovn-central.service
  - ovn-ic-db.service
  - ovn-ovsdb-server-sb-relay.service
  - ovn-ovsdb-server-nb.service
  - ovn-ovsdb-server-sb.service
  - ovn-ovsdb-server-ic-nb.service
  - ovn-ovsdb-server-ic-sb.service
  - northbound-ovn-guard.service

__ovn_issued: "{{ ovn_tls | default(true) | bool and ovn_pki_mode | default('authority') == 'authority' }}" # whether the role ovn_pki issues the certificates
__ovn_files: "{{ __ovn_state_files + (__ovn_certificates if __ovn_issued else []) }}"

# What programs, modules and playbooks create.
__ovn_state_files:
  - /etc/firewalld/policies/northbound-ovn.xml*
  - /etc/ovn/openstack.conf
  - /etc/ovn/taken-over.json
  - /run/ovn-bgp
  - /run/ovn-bgp.conf
  - /run/ovn-frr.conf*
  - /run/ovn-jump
  - /run/ovn-uplinks
  - /var/lib/ovn/*_listeners.db
  - /var/lib/ovn/.*.~lock~
  - "{{ ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem') | dirname }}/ca-without-chassis.pem"
  - /etc/ovn/tls/interconnect-ca.pem
  - "{{ ovn_metrics_directory | default('/var/lib/prometheus/node-exporter') }}/ovn.prom"
  - /run/northbound-ovn-reloads
  - "{{ __ovn_hold_record }}"
  - /var/lib/northbound-ovn
__ovn_hold_record: /var/lib/northbound-ovn/held-packages

# The keys and certificates that the role ovn_pki has issued, also those from before and during a rotation.
__ovn_certificates: >-
  {{ [ovn_tls_private_key | default('/etc/ovn/tls/key.pem'), ovn_tls_certificate | default('/etc/ovn/tls/cert.pem'),
      ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem'), ovn_vtep_private_key | default('/etc/ovn/vtep/key.pem'),
      ovn_vtep_certificate | default('/etc/ovn/vtep/cert.pem'), '/etc/ipsec.d/ovn/key.pem', '/etc/ipsec.d/ovn/cert.pem', '/etc/ipsec.d/cacerts/ovn.pem']
     | product(['', '.old', '.new']) | map('join') }}

# Files that nothing can recreate: databases, and the CA of the role ovn_pki. They are moved to __ovn_aside. The directory of the CA may have other files.
__ovn_data: "{{ ['/var/lib/ovn/ovn*_db.db*'] + (__ovn_authority if __ovn_issued else []) }}"
__ovn_authority: >-
  {{ [ovn_pki_ca_directory | default('/etc/ovn/pki')]
     | product(['/ca.pem', '/ca-key.pem', '/ca-without-chassis.pem', '/ca-without-removed.pem', '/removed.json'], ['', '.old', '.new']) | map('join') }}
__ovn_aside: "{{ __ovn_backups }}/removed-{{ __ovn_removal.time }}"
# Moves files into a new directory. The one above it may belong to another user, who could replace the new one by a link, for instance to units of systemd.
__ovn_moving: |
  mkdir -p "${1%/*}"
  cd "${1%/*}"
  place=$(pwd -P)/${1##*/}
  mkdir -m 700 "$place"
  cd "$place"
  [ -O . ] && [ "$(pwd -P)" = "$place" ] || { echo "$place: another program has replaced this directory" >&2; exit 1; }
  shift
  mv -- "$@" .

# Directories that the roles have created, if nothing else is in them.
__ovn_directories:
  - /etc/needrestart/conf.d
  - /etc/needrestart
  - /etc/systemd/system/nftables.service.d
  - /etc/systemd/system/openvswitch-ipsec.service.d
  - /etc/systemd/system/ovn-*.service.d
  - /etc/systemd/system/ovs-vswitchd.service.d
  - /etc/systemd/system/pvenetcommit.service.d
  - /etc/ipsec.d/ovn
  - "{{ ovn_pki_ca_directory | default('/etc/ovn/pki') }}"
  - /etc/ovn/tls
  - /etc/ovn/vtep
  - /etc/ovn
  - /usr/lib/ocf/resource.d/northbound
  - /var/lib/ovn
  - /var/lib/ovn-evidence
  - "{{ __ovn_backups }}"

# With ovn_remove_data, the data is deleted, and the backups and the evidence of AWX jobs as well.
__ovn_backup_files: >-
  {{ ['OVN_*Z.db.gz', 'OVN_*Z.db.gz.sha256', 'removed-*'] | map('regex_replace', '^', __ovn_backups ~ '/') | list + ['/var/lib/ovn-evidence/*Z-job*'] }}

# What the plan is made from. The confirmation differs between deployments, so that a command for a test site does not remove another one.
__ovn_removal_settings:
  units: "{{ __ovn_units }}"
  certificates: "{{ __ovn_certificates }}"
  unreachable: "{{ groups['ovn_remove_gone'] | default([]) }}"
  expected: >-
    {{ (groups['ovn_remove_there'] + groups['ovn_remove_gone'] | default([])) | length ~ '@'
       ~ [groups['ovn_central'] | first] | northbound.ovn.internal_host_addresses(hostvars) | first }}
  confirmed: "{{ ovn_remove_confirm | default('') }}"
  lost: "{{ ovn_remove_lost | default('') }}"
  ports: "{{ ovn_remove_ports | default(false) | bool }}"
  data: "{{ ovn_remove_data | default(false) | bool }}"

# The script that prints what the host has.
__ovn_reading: >-
  {{ __ovn_units | northbound.ovn.internal_plan('removal_script',
       files=__ovn_files, data=__ovn_data + (__ovn_backup_files if __ovn_removal_settings.data else []),
       packages=__ovn_packages, manager=__ovn_package_manager) }}
__ovn_packages: "{{ __ovn_names_own.removed_packages if __ovn_package_manager else [] }}"
__ovn_package_manager: "{{ __ovn_names_own.package_manager if ovn_remove_packages | default(false) | bool else '' }}"
