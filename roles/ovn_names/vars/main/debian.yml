---
# Debian 12 (OVN 23.03), 13 (25.03) and sid (26.03). Ubuntu 22.04 (OVN 22.03), 24.04 (24.03) and 26.04 (26.03) have the same names.
__ovn_names_debian:
  features: [active_backup, evpn, interconnect, ipsec, kubernetes, relay, vtep] # what the collection can deploy beside the databases and chassis
  package_manager: apt # the name of a class in plugins/module_utils/_deploy/packages
  releases: {} # of ovn and openvswitch, if the names of the packages contain them
  central_packages: [ovn-central]
  chassis_packages: [openvswitch-switch, ovn-host]
  module_packages: [python3-openvswitch, python3-netaddr] # what the collection's modules need
  filter_packages: [] # tc, which is in the package of ip
  bgp_packages: [bird2]
  evpn_packages: [frr, frr-pythontools]
  dpdk_packages: [openvswitch-switch-dpdk]
  # Names or wildcards for ovn_remove_packages. python3-netaddr, openssl and others stay, because nothing tells whether the host had them before.
  removed_packages:
    - ovn-central
    - ovn-common
    - ovn-controller-vtep
    - ovn-host
    - ovn-ic
    - ovn-ic-db
    - openvswitch-common
    - openvswitch-ipsec
    - openvswitch-switch
    - openvswitch-switch-dpdk
    - python3-openvswitch
  switch_database_package: openvswitch-switch # its removal leaves the database in /var/lib/openvswitch
  hold_files: # of the role ovn_packages; they exclude OVN from unattended upgrades and restarts
    - {path: /etc/apt/apt.conf.d/52northbound-ovn, src: unattended-upgrades.conf}
    - {path: /etc/needrestart/conf.d/northbound-ovn.conf, src: needrestart.conf}
  dpdk_program: /usr/lib/openvswitch-switch-dpdk/ovs-vswitchd-dpdk # for update-alternatives
  user: root # of OVN's daemons
  database_unit_file: /etc/systemd/system/%s.service.d/northbound.conf # a drop-in, or a whole unit if the packages have none
  database_boot_unit: ovn-central # wants the units of both databases
  selinux: [] # lines for `semanage import`
  switch_unit: openvswitch-switch
  chassis_units: [ovn-host, ovn-controller] # must run on a chassis
  chassis_options_file: /etc/default/ovn-host # where the unit of ovn-controller reads the options of ovn-ctl
  chassis_options_variable: OVN_CTL_OPTS
