---
minor_changes:
  - ovn_controller - add ``ovn_controller_hardware_offload`` and ``ovn_controller_tc_policy``.
  - chassis - add ``default_ct_zone_range``, which sets ``ct-zone-range`` only if that breaks no open connection.
  - ovn_controller - warn about a VLAN device that takes the frames of its VLAN away from a ``linux_bridge`` uplink.
  - health, explain - name such a VLAN device if a ``localnet`` port uses its VLAN. ``controller_info`` returns the devices as ``vlan_devices``.
bugfixes:
  - ovn_controller - keep the Open vSwitch database of a chassis when Proxmox VE boots.
  - >-
    ovn_controller - with the kernel datapath and OVN 24.09 or later, new chassis use the connection tracking zones 10000 to 59999, so that OVN does not
    share or flush the zones of a host firewall. A chassis that already uses zones keeps them, and its open connections.
  - ovn_controller - a ``host`` uplink fragments IPv4 packets that are too large for workloads. On a Linux bridge with br_netfilter, large datagrams were lost.
