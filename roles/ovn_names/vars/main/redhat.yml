---
# The packages of the CentOS NFV SIG. They have no units for the databases, so the roles write whole units, with the names of Debian's.
__ovn_names_redhat:
  features: []
  package_manager: dnf
  releases: {ovn: "{{ __ovn_names_ovn_release }}", openvswitch: "{{ __ovn_names_openvswitch_release }}"}
  central_packages: ["ovn{{ __ovn_names_ovn_release }}-central", policycoreutils-python-utils] # the second one has semanage
  chassis_packages: ["openvswitch{{ __ovn_names_openvswitch_release }}", "ovn{{ __ovn_names_ovn_release }}-host"]
  module_packages: ["python3-openvswitch{{ __ovn_names_openvswitch_release }}", python3-netaddr]
  filter_packages: [iproute-tc]
  bgp_packages: [bird]
  evpn_packages: []
  dpdk_packages: []
  removed_packages: ["ovn[0-9]*", "openvswitch[0-9]*", "python3-openvswitch[0-9]*"]
  switch_database_package: ""
  hold_files: []
  dpdk_program: "" # the only ovs-vswitchd has DPDK
  user: openvswitch
  database_unit_file: /etc/systemd/system/%s.service
  database_boot_unit: ""
  # SELinux types, as `semanage export` prints them. The policy has them only for Open vSwitch's own port and directories.
  selinux:
    - port -a -t openvswitch_port_t -r 's0' -p tcp 6641
    - port -a -t openvswitch_port_t -r 's0' -p tcp 6642
    - port -a -t openvswitch_port_t -r 's0' -p tcp 6643
    - port -a -t openvswitch_port_t -r 's0' -p tcp 6644
    - port -a -t openvswitch_port_t -r 's0' -p tcp 16642
    - fcontext -a -f a -t openvswitch_var_lib_t -r 's0' '/var/lib/ovn(/.*)?'
    - fcontext -a -f a -t openvswitch_log_t -r 's0' '/var/log/ovn(/.*)?'
  switch_unit: openvswitch
  chassis_units: [ovn-controller]
  chassis_options_file: /etc/sysconfig/ovn-controller
  chassis_options_variable: OVN_CONTROLLER_OPTS

# The releases in the names of the packages. Those of Fedora have none.
__ovn_names_ovn_release: "{{ ovn_release | default('' if ansible_facts['distribution'] == 'Fedora' else '25.03') }}"
__ovn_names_openvswitch_release: "{{ ovn_openvswitch_release | default('' if ansible_facts['distribution'] == 'Fedora' else '3.5') }}"
