---
# The packages of the CentOS NFV SIG. They have no units for the databases, so the roles write whole units, with the names of Debian's.
__ovn_names_redhat:
  features: []
  central_packages: ["ovn{{ ovn_release | default('25.03') }}-central", policycoreutils-python-utils] # the second one has semanage
  chassis_packages: ["openvswitch{{ ovn_openvswitch_release | default('3.5') }}", "ovn{{ ovn_release | default('25.03') }}-host"]
  module_packages: ["python3-openvswitch{{ ovn_openvswitch_release | default('3.5') }}", python3-netaddr]
  filter_packages: [iproute-tc]
  bgp_packages: [bird]
  evpn_packages: [frr, frr-pythontools]
  dpdk_packages: []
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
  chassis_boot_units: [ovn-controller.service, ovn-underlay.service]
  chassis_options_file: /etc/sysconfig/ovn-controller
  chassis_options_variable: OVN_CONTROLLER_OPTS
