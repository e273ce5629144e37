#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Configure ovn-controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: chassis
short_description: Configure ovn-controller
version_added: 1.0.0
description:
  - Sets C(external_ids) keys in the C(Open_vSwitch) table of the host's local database. ovn-controller reads its
    configuration from these keys. The module also creates and removes O(bridges). All changes are made in one
    transaction.
  - Options that are not given stay unchanged. An empty value removes the key. To remove a boolean or number, give its
    key with the value V(null) in O(external_ids). Keys that are not given are kept, including keys that override a
    setting for one chassis (C(KEY-SYSTEM_ID)).
  - The module validates the values, because ovn-controller only logs values that it cannot parse. A value that differs
    only in its notation (order of a list, case of a MAC address) is not a change.
  - ovn-controller applies changes without a restart. While it is running and configured with a Southbound address, the
    module rejects two changes. You cannot change O(system_id), because that would leave stale rows under the old name
    in the Southbound. With O(keep_encap_types=true), you cannot change O(encap_types) either.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._warnings
options:
  db:
    description: Address of the Open vSwitch database on this host.
    type: str
    default: unix:/var/run/openvswitch/db.sock
  timeout:
    description: Time limit for the whole task in seconds.
    type: int
    default: 30
  state:
    description:
      - V(present) sets the keys that are given.
      - V(absent) removes all keys that ovn-controller reads, except C(system-id) and C(hostname), which Open vSwitch
        itself uses. Keys in O(external_ids) still get the values that are given there. Bridges are kept.
      - V(absent) also removes C(other_config:flow-restore-wait) if ovn-controller has set it. With this key,
        Open vSwitch would forward nothing after its next start.
      - Before you remove the keys, stop ovn-controller gracefully (C(ovn-appctl -t ovn-controller exit)), so that it
        removes its rows from the Southbound.
    type: str
    choices: [present, absent]
    default: present
  system_id:
    description:
      - Key C(system-id). Name of the chassis in the Southbound. With role-based access control, it is also the CN of
        the chassis certificate.
      - Open vSwitch resets this key from C(/etc/openvswitch/system-id.conf) at every start.
    type: str
  hostname:
    description: Key C(hostname). Name of the host in the Southbound.
    type: str
  remotes:
    description: Key C(ovn-remote). Addresses of the Southbound database, for instance V(ssl:192.0.2.1:6642).
    type: list
    elements: str
  remote_probe_interval:
    description: Key C(ovn-remote-probe-interval). Milliseconds between probes of an idle connection to the Southbound,
      at least V(1000). V(0) disables probes.
    type: int
  monitor_all:
    description: Key C(ovn-monitor-all). Whether ovn-controller monitors the whole Southbound, and not only the rows
      that this chassis needs.
    type: bool
  encap_types:
    description:
      - Key C(ovn-encap-type). Tunnel types of this chassis. V(stt) exists up to OVN 25.03.
      - V(vxlan) on any chassis limits the whole deployment to 4095 logical switches and routers, unless C(vxlan_mode)
        is V(false) in C(NB_Global.options).
    type: list
    elements: str
    choices: [geneve, vxlan, stt]
  keep_encap_types:
    description:
      - Whether to fail instead of changing the O(encap_types) of a running chassis. Chassis without a common type
        cannot reach each other, so the change must be rolled out in a specific order. Use the
        C(northbound.ovn.migrate_encap) playbook for that.
    type: bool
    default: false
  keep_others:
    description:
      - Whether to keep the items that other programs have added to O(bridge_mappings), O(chassis_mac_mappings),
        O(cms_options), O(dynamic_routing_port_mapping) and O(transport_zones). Incus, for instance, adds its uplinks to
        the bridge mappings.
      - With V(true), the module records the items that you list in C(northbound.ovn:KEY), and removes them when you no
        longer list them. A listed item also replaces an existing item of the same name, such as
        C(availability-zones=az1). The module returns the other items in RV(others).
    type: bool
    default: false
  encap_ips:
    description: Key C(ovn-encap-ip). IP addresses of the tunnel endpoints on this host. Several addresses need OVN
      24.03.
    type: list
    elements: str
  encap_ip_default:
    description: Key C(ovn-encap-ip-default). Address in O(encap_ips) that other chassis use by default. Since OVN
      24.09.
    type: str
  encap_df_default:
    description: Key C(ovn-encap-df_default). Whether tunnel packets have the DF (do not fragment) flag. Since OVN
      22.09.
    type: bool
  encap_csum:
    description: Key C(ovn-encap-csum). Whether other chassis should send tunnel packets with checksums.
    type: bool
  encap_tos:
    description: Key C(ovn-encap-tos). Type of service (ToS) of tunnel packets, V(none), V(inherit), or V(0) to V(255).
    type: str
  enable_flow_based_tunnels:
    description:
      - Key C(ovn-enable-flow-based-tunnels). Whether all tunnels of a type share one port. Since OVN 26.03 and
        experimental. It does not support IPsec or the tunnel monitoring that gateway chassis need.
    type: bool
  bridge:
    description: Key C(ovn-bridge). Name of the integration bridge. The default is C(br-int).
    type: str
  bridge_datapath_type:
    description: Key C(ovn-bridge-datapath-type). Datapath of the integration bridge. V(netdev) is the userspace
      datapath.
    type: str
    choices: [system, netdev]
  bridge_mappings:
    description: Key C(ovn-bridge-mappings). Maps physical network names to bridges. Replaces the existing mapping,
      unless O(keep_others=true).
    type: dict
  bridge_remote:
    description: Key C(ovn-bridge-remote). Address of the OpenFlow connection to the integration bridge. Since OVN
      24.09.
    type: str
  bridge_remote_probe_interval:
    description:
      - Key C(ovn-bridge-remote-probe-interval). Milliseconds between probes of the OpenFlow connection to the
        integration bridge, at least V(1000). V(0) disables probes. Since OVN 24.09.
    type: int
  chassis_mac_mappings:
    description:
      - Key C(ovn-chassis-mac-mappings). Maps physical network names to the MAC address that this chassis uses on each
        network. Replaces the existing mapping, unless O(keep_others=true).
    type: dict
  cms_options:
    description: Key C(ovn-cms-options). Options for the cloud management system (CMS), for instance
      V(enable-chassis-as-gw) for a gateway chassis.
    type: list
    elements: str
  transport_zones:
    description: Key C(ovn-transport-zones). Transport zones of this chassis. Tunnels exist only between chassis that
      share a zone.
    type: list
    elements: str
  is_interconn:
    description: Key C(ovn-is-interconn). Whether this chassis is a gateway between availability zones.
    type: bool
  match_northd_version:
    description: Key C(ovn-match-northd-version). Whether ovn-controller stops processing changes while ovn-northd runs
      a different version.
    type: bool
  cleanup_on_exit:
    description: Key C(ovn-cleanup-on-exit). Whether ovn-controller removes its rows from the Southbound when it exits.
      Since OVN 25.09.
    type: bool
  enable_lflow_cache:
    description: Key C(ovn-enable-lflow-cache). Whether ovn-controller caches logical flows.
    type: bool
  limit_lflow_cache:
    description: Key C(ovn-limit-lflow-cache). Maximum number of entries in the logical flow cache.
    type: int
  memlimit_lflow_cache_kb:
    description: Key C(ovn-memlimit-lflow-cache-kb). Maximum size of the logical flow cache in kilobytes.
    type: int
  trim_limit_lflow_cache:
    description: Key C(ovn-trim-limit-lflow-cache). Minimum number of entries that the logical flow cache must reach
      before it is trimmed.
    type: int
  trim_wmark_perc_lflow_cache:
    description:
      - Key C(ovn-trim-wmark-perc-lflow-cache). The logical flow cache is trimmed when it shrinks below this percentage
        of its peak number of entries.
    type: int
  trim_timeout_ms:
    description: Key C(ovn-trim-timeout-ms). Milliseconds of inactivity after which the logical flow cache is trimmed.
    type: int
  garp_max_timeout_sec:
    description:
      - Key C(garp-max-timeout-sec). Maximum number of seconds between gratuitous ARP packets. With V(0), the
        announcements stop after four packets. Since OVN 23.09, and in updates of earlier releases (22.03.6, 23.03.3,
        23.06.3).
    type: int
  arp_nd_max_timeout_sec:
    description: Key C(arp-nd-max-timeout-sec). Maximum number of seconds between ARP or ND requests for next hops.
      Since OVN 25.03.
    type: int
  ct_zone_range:
    description:
      - Key C(ct-zone-range). Range of connection tracking zones that OVN may use, as V(MIN-MAX). Since OVN 24.09.
      - When the range changes, ovn-controller replaces each zone outside the new range with an empty zone. This breaks
        the open connections of the port or router that used the zone.
    type: str
  default_ct_zone_range:
    description:
      - The range to use if the chassis has no C(ct-zone-range) key and no other option sets one. The module sets this
        range only if doing so breaks no connections.
      - This requires OVN 24.09 or later, with no zone in use outside the range, as is the case on a new chassis.
    type: str
  dynamic_routing_port_mapping:
    description: Key C(dynamic-routing-port-mapping). Maps logical port names to the interfaces from which the ports
      learn routes. Since OVN 25.03.
    type: dict
  evpn_vxlan_ports:
    description: Key C(ovn-evpn-vxlan-ports). UDP ports of the EVPN tunnels. Since OVN 25.09.
    type: list
    elements: int
  evpn_local_ip:
    description: Key C(ovn-evpn-local-ip). Local addresses of the EVPN tunnels, as V(IP) or, since OVN 26.03, as
      V(VNI-IP). Since OVN 25.09.
    type: list
    elements: str
  openflow_probe_interval:
    description: Key C(ovn-openflow-probe-interval). Seconds between probes of the OpenFlow connection. Until OVN 23.09.
    type: int
  ofctrl_wait_before_clear:
    description: Key C(ovn-ofctrl-wait-before-clear). Milliseconds for which ovn-controller keeps the old flows after it
      starts. Until OVN 25.03.
    type: int
  set_local_ip:
    description: Key C(ovn-set-local-ip). Whether tunnels are bound to the tunnel address of this host. Until OVN 24.03.
    type: bool
  external_ids:
    description:
      - Raw C(external_ids) keys. Use this for keys that have no dedicated option, and for C(KEY-SYSTEM_ID). The value
        V(null) removes a key.
      - The task warns about keys that begin with C(ovn-) but are unknown to ovn-controller. It rejects keys that the
        daemons write themselves.
    type: dict
  bridges:
    description:
      - Bridges to create or remove, in the same transaction.
      - The task waits until ovs-vswitchd has applied the changes. It fails if Open vSwitch cannot use an interface.
    type: list
    elements: dict
    suboptions:
      name:
        description: Name of the bridge.
        type: str
        required: true
      interfaces:
        description:
          - Network interfaces of the host to add to the bridge. An interface that belongs to another bridge is
            rejected.
          - The module brings up any interface that is down. Open vSwitch does not do this after a reboot, so use the
            host's network configuration or the P(northbound.ovn.ovn_controller#role) role to bring the interfaces up at
            boot.
        type: list
        elements: str
      bond:
        description:
          - Bonds O(bridges[].interfaces) into one port, C(bond-BRIDGE). The bond replaces the interfaces' existing
            ports and keeps their VLANs.
          - V(lacp) balances connections over all interfaces. Until the switches respond to LACP, the bond works like
            V(active-backup).
          - V(none) makes each interface a port of its own. The bridge then forwards between them, which forms a loop
            if they lead to the same network.
          - Required if you list several interfaces, unless each of them already is a port of the bridge.
        type: str
        choices: [active-backup, lacp, none]
      prune:
        description: Whether to remove ports whose interfaces are no longer listed. This affects only ports that the
          module added while this option was V(true). Other ports are kept.
        type: bool
        default: false
      devices:
        description:
          - Maps interface names in O(bridges[].interfaces) to DPDK devices, such as V(0000:01:00.0). Open vSwitch
            accesses these devices directly, bypassing the kernel. Needs O(bridges[].datapath_type=netdev) and an
            C(ovs-vswitchd) with DPDK support.
        type: dict
      datapath_type:
        description: Datapath of the bridge. By default, it is the kernel datapath.
        type: str
        choices: [system, netdev]
      fail_mode:
        description: Behavior of the bridge without an OpenFlow controller. V(standalone) makes it a learning switch.
        type: str
        choices: [secure, standalone]
      mac:
        description: MAC address of the bridge.
        type: str
      state:
        description: V(absent) removes the bridge with all its ports.
        type: str
        choices: [present, absent]
        default: present
seealso:
  - name: ovn-controller(8)
    description: Describes the keys.
    link: https://www.ovn.org/support/dist-docs/ovn-controller.8.html
"""

EXAMPLES = r"""
- name: Configure the host as a chassis
  northbound.ovn.chassis:
    system_id: "{{ inventory_hostname }}"
    remotes: ["ssl:192.0.2.1:6642", "ssl:192.0.2.2:6642", "ssl:192.0.2.3:6642"]
    encap_types: [geneve]
    encap_ips: [198.51.100.21]

- name: Configure a gateway chassis for a physical network
  northbound.ovn.chassis:
    cms_options: [enable-chassis-as-gw]
    bridge_mappings:
      physnet1: br-ex
    bridges:
      - name: br-ex
        interfaces: [eth2]

- name: Reset the probe interval to its default
  northbound.ovn.chassis:
    external_ids:
      ovn-remote-probe-interval: null

- name: Remove the host's chassis configuration
  northbound.ovn.chassis:
    state: absent
"""

RETURN = r"""
row:
  description: The C(Open_vSwitch) row after the task, limited to the columns that the module manages.
  returned: success
  type: dict
  contains:
    external_ids:
      description: All keys, under the names used in the database.
      type: dict
      sample: {system-id: h1, ovn-remote: "ssl:192.0.2.1:6642", ovn-encap-type: geneve, ovn-encap-ip: 198.51.100.21}
uuid:
  description: UUID of the row.
  returned: success
  type: str
others:
  description: With O(keep_others=true), the items that the task does not list and has not added before, grouped by key.
  returned: success
  type: dict
  sample: {ovn-bridge-mappings: ["UP2:br-ex"]}
release:
  description: OVN release on this host; empty if OVN is not installed.
  returned: success
  type: str
  sample: "25.03"
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis import (
    bridges,
    controller_config,
    controller_options,
    ct_zone_range,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis.controller_keys import KEYS
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs import interfaces, snapshot
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.host import (
    LOCAL_SPEC,
    controller_runs,
    open_vswitch,
    running_version,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import ACCEPT_SPEC, start
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.warning_module import warn

BRIDGE = {
    "name": {"type": "str", "required": True},
    "interfaces": {"type": "list", "elements": "str"},
    "bond": {"type": "str", "choices": ["active-backup", "lacp", "none"]},
    "prune": {"type": "bool", "default": False},
    "devices": {"type": "dict"},
    "datapath_type": {"type": "str", "choices": ["system", "netdev"]},
    "fail_mode": {"type": "str", "choices": ["secure", "standalone"]},
    "mac": {"type": "str"},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}


def configure(module: AnsibleModule) -> dict[str, Any]:
    """Change the keys and bridges in one transaction, and bring the interfaces up."""
    params = module.params
    wanted_bridges = controller_options.validate(params["bridges"] or [])
    interface_names = []
    for bridge in wanted_bridges:
        if bridge["state"] == "present":
            interface_names += bridge["interfaces"]
    version = running_version(module.run_command)
    with open_vswitch(params) as client:
        were_down = interfaces.down(interfaces.read(client, interface_names))

        def attempt() -> snapshot.Attempt:
            now = bridges.read(client, wanted_bridges)
            defaults = ct_zone_range.default_keys(client, now, params, version)
            return controller_config.attempt(params, wanted_bridges, now, controller_runs(params), defaults)

        changed, done = snapshot.change(client, attempt, "ansible northbound.ovn.chassis", module.check_mode)
        if changed and wanted_bridges and not module.check_mode:
            snapshot.wait_applied(client)
        interface_rows = interfaces.read(client, interface_names)
    if not module.check_mode:
        for name in interfaces.down(interface_rows):
            ip = module.get_bin_path("ip", required=True)
            module.run_command([ip, "link", "set", "dev", name, "up"], check_rc=True)
    interfaces.refuse_broken(interface_rows, "bridges")
    warn(module, controller_config.warnings(params, done.row["external_ids"], version))
    result = {
        "changed": changed or bool(were_down),
        "row": {"external_ids": done.row["external_ids"]},
        "uuid": done.row["_uuid"],
        "others": done.row["others"],
        "release": version.rpartition(".")[0],
    }
    if module._diff:
        result["diff"] = {"before": dict(done.before), "after": dict(done.after)}
        if were_down:
            result["diff"]["before"]["down"] = were_down
            result["diff"]["after"]["down"] = []
    return result


def main() -> None:
    """Run the module."""
    module = start(
        {
            **LOCAL_SPEC,
            **ACCEPT_SPEC,
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
            **{key.option: key.kind.argument() for key in KEYS},
            "default_ct_zone_range": {"type": "str"},
            "keep_encap_types": {"type": "bool", "default": False},
            "keep_others": {"type": "bool", "default": False},
            "external_ids": {"type": "dict"},
            "bridges": {"type": "list", "elements": "dict", "options": BRIDGE},
        }
    )
    guarded(module, lambda: configure(module))


if __name__ == "__main__":
    main()
