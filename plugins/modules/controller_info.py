#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show the state of ovn-controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: controller_info
short_description: Show the state of ovn-controller
version_added: 1.0.0
description:
  - Reads the configuration of ovn-controller from the host's local database, and the state of its connection to the
    Southbound. It also reads the flows of the integration bridge, and what the Southbound contains about this chassis.
  - RV(findings) lists the faults of the chassis. A stopped or frozen daemon is a finding; the task does not fail.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._connection
options:
  db:
    description: Address of the Open vSwitch database on this host.
    type: str
    default: unix:/var/run/openvswitch/db.sock
  private_key:
    description:
      - Path of the PEM file with the private key that ovn-controller uses for the Southbound.
      - If not given, the environment variable E(OVN_PRIVATE_KEY) is used.
  wait:
    description: Whether to wait until there are no problems, for at most O(timeout) seconds. The task does not fail if
      problems remain.
    type: bool
    default: false
  probed:
    description:
      - Seconds since all other chassis sent a packet through their tunnels, which
        O(northbound.ovn.daemon_info#module:probe_tunnels) does. RV(silent) then lists the chassis whose packets did not
        arrive.
    type: int
  ports:
    description: Logical ports that must have a working interface on this chassis.
    type: list
    elements: str
    default: []
  peers:
    description: Chassis to which this one must have a tunnel.
    type: list
    elements: str
    default: []
  networks:
    description: Physical networks that must have a bridge with an interface on this chassis.
    type: list
    elements: str
    default: []
seealso:
  - module: northbound.ovn.chassis
"""

EXAMPLES = r"""
- name: Check that ovn-controller works
  northbound.ovn.controller_info:
    private_key: /etc/ovn/tls/key.pem
    certificate: /etc/ovn/tls/cert.pem
    ca_cert: /etc/ovn/tls/ca.pem
    wait: true
  register: chassis
  failed_when: chassis.problems | length > 0
"""

RETURN = r"""
chassis:
  description: State of the chassis.
  returned: success
  type: dict
  contains:
    external_ids:
      description: Keys of C(external_ids) in the table C(Open_vSwitch).
      type: dict
      sample: {system-id: h1, ovn-encap-type: geneve, ovn-encap-ip: 198.51.100.21}
    bridges:
      description: Names of all bridges.
      type: list
      elements: str
    release:
      description: Release of OVN on this host.
      type: str
      sample: "25.03"
    connection:
      description: State of the connection to the Southbound that ovn-controller reports.
      type: str
      sample: connected
    controllers:
      description: Number of OpenFlow connections of Open vSwitch.
      type: int
    flows:
      description: Number of flows in the integration bridge.
      type: int
    forwards:
      description: Whether Open vSwitch runs, and the integration bridge has the flows of OVN.
      type: bool
    registered:
      description: Whether the Southbound contains this chassis.
      type: bool
    encaps:
      description: Tunnel endpoints of the chassis in the Southbound.
      type: list
      elements: dict
      sample: [{type: geneve, ip: 198.51.100.21}]
    hostname:
      description: Name of the host in the Southbound.
      type: str
    wrong_hostname:
      description: Whether the Southbound has this chassis with its tunnel address, but with another hostname.
      type: bool
    bfd_peers:
      description: Chassis whose tunnels BFD monitors.
      type: list
      elements: str
    bfd_down:
      description: Chassis to which a tunnel exists, but BFD is down.
      type: list
      elements: str
    peers:
      description: Number of chassis to which this one has tunnels.
      type: int
    encrypted:
      description: Whether the tunnels are to be encrypted with IPsec.
      type: bool
    mtu:
      description:
        - MTU of the C(underlay), which is the network between the chassis, bytes that the C(encapsulation) adds, and
          the largest MTU for C(workloads).
        - C(too_large) lists interfaces of workloads with a larger MTU. Large packets from these to other chassis can be
          lost.
        - C(largest) is the largest MTU that an interface of a workload has.
        - V(null) if no interface of the host has the tunnel address.
      type: dict
      sample: {underlay: 1500, encapsulation: 58, workloads: 1442, largest: 1442, too_large: []}
    no_link:
      description: Interfaces of physical networks that are up but have no link, for instance because of a cable.
      type: list
      elements: str
    no_lacp:
      description: The interfaces of LACP bonds that have a link, but get no replies from the switch.
      type: list
      elements: str
    forwarded:
      description: The physical networks that go through this host, each with its forwarded ports.
      type: dict
      sample: {public: [2222/tcp]}
    shadowed:
      description: The forwarded ports that a program or another NAT rule of the host has too. Connections do not reach
        those.
      type: list
      elements: str
    uplinks_stopped:
      description: Whether the host has uplinks that need the service C(ovn-uplinks), and the service is not running.
      type: bool
    cut_off:
      description: Physical networks of which no interface has a link.
      type: list
      elements: str
    dropping:
      description: Bridges of physical networks in which a flow has dropped packets.
      type: list
      elements: str
    vlans:
      description: VLANs of the physical networks whose ports in Open vSwitch do not transport all. 0 stands for packets
        without a tag.
      type: dict
      sample: {public: [10, 20]}
    vlan_devices:
      description: VLAN devices on the ports of an uplink's Linux bridge. Each takes the frames of its VLAN, so the
        physical network cannot use this VLAN.
      type: list
      elements: dict
      sample: [{name: eno1.100, vlan: 100, parent: eno1, linux_bridge: vmbr0, network: public}]
    unclaimed:
      description: The C(iface-id) of each interface that ovn-controller has not connected, or of all if the chassis is
        not known to be registered.
      type: dict
      sample: {tap7: web-7}
    missing_addresses:
      description: The tunnel addresses, if no interface of the host has one of them. This is correct behind NAT.
      type: list
      elements: str
findings:
  description: Faults of the chassis, the most fundamental first. A fault that only follows from another one is not
    listed.
  returned: success
  type: list
  elements: dict
  contains:
    code:
      description:
        - For daemons, V(vswitchd_off), V(ovsdb_off), V(controller_off) or V(no_flows).
        - V(certificate_refused) or V(southbound_silent) if ovn-controller is connected, but a new connection to the
          Southbound fails.
        - For physical networks, V(no_bridge), V(bridge_empty), V(no_uplink), V(uplink_down) or V(no_link).
          V(spare_down) if another interface works.
        - V(uplink_unknown) if the uplinks into a Linux bridge and through the host cannot be checked.
        - For tunnels, V(no_tunnel), V(tunnel_down), V(tunnel_address), or V(no_link) of the underlay.
        - V(no_ingress_filter) if packets of workloads reach the host beside the userspace datapath, and
          V(ingress_filter_unknown) if this could not be checked.
        - For workloads, V(no_interface), V(interface_down), V(port_moves) or V(conntrack_full). V(port_blocked) for any
          interface.
      type: str
      sample: vswitchd_off
    text: {description: The fault., type: str}
    seen: {description: The evidence., type: str}
    remedy: {description: The remedy., type: str}
    commands:
      description:
        - The commands of the remedy, in their order; empty if no command is known to repair the fault.
        - Each has its words in C(argv). C(runs_on) is C(central) for any central host, C(controller) for the Ansible
          controller, or C(host) for this host.
      type: list
      elements: dict
    stops:
      description:
        - V(packets) if the chassis forwards no new connections, and V(changes) if it forwards with its old flows.
        - V(some) if the fault affects only one port, network or peer, or only some packets.
      type: str
    port: {description: The logical port that the fault is limited to; otherwise V(null)., type: str}
    network: {description: The physical network that the fault is limited to; otherwise V(null)., type: str}
    peer:
      description: 'The chassis that the fault is limited to, or that also claims the port; otherwise V(null).'
      type: str
checked:
  description: Checks that passed.
  returned: success
  type: list
  elements: str
  sample: [ovs-vswitchd, flows of OVN, Southbound connection, interface of web-1]
silent:
  description: Chassis from which no packet arrived through a tunnel.
  returned: with O(probed)
  type: list
  elements: str
problems:
  description:
    - The RV(findings) as texts, without those that depend on cables, other hosts or traffic.
    - These are V(no_link), V(tunnel_down), V(tunnel_address), V(port_moves) and V(conntrack_full).
  returned: success
  type: list
  elements: str
msg:
  description: The problems in one text.
  returned: when there are problems
  type: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.program.run import PATIENCE
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults import controller_state, examination
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.controller_state import ControllerState
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs import finding, tunnels
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.controller_status import integration_bridge
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.host import LOCAL_SPEC, running_release
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import TLS_SPEC, start, tls
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

PAUSE = 0.25  # seconds between two checks


def read_state(module: AnsibleModule) -> ControllerState:
    """Return the state of the chassis; with `wait`, the first one without problems, or else the last one."""
    params = module.params
    deadline = time.monotonic() + params["timeout"]
    while True:
        state = controller_state.read(module.run_command, params, tls(params))
        if not params["wait"] or not examination.problems(state) or time.monotonic() + PAUSE > deadline:
            return state
        time.sleep(PAUSE)  # the state comes from several daemons, which have no common event


def silent_peers(module: AnsibleModule, state: ControllerState, began: float) -> list[str]:
    """Return the chassis from which no packet arrived.

    :param began: `time.monotonic()` when the module began. The packets are older by now, which counts where many
        chassis are checked.
    """
    if not state.flows.total:
        return []
    bridge = integration_bridge(state.local.external_ids)
    for dummy in range(2):
        flows = module.run_command(["ovs-ofctl", PATIENCE, "--no-names", "dump-flows", bridge, "table=0"])[1]
        age = module.params["probed"] + time.monotonic() - began
        silent = tunnels.silent(flows, state.local.interfaces, age)
        if not silent:
            break
        module.run_command(["ovs-appctl", PATIENCE, "revalidator/wait"])  # until the last packets are counted
    return silent


def work(module: AnsibleModule, release: str, began: float) -> dict[str, Any]:
    """Examine the chassis."""
    params = module.params
    state = read_state(module)
    result: dict[str, Any] = {"changed": False}
    if params["probed"] is not None:
        result["silent"] = silent_peers(module, state, began)
    needed = examination.Needed(
        ports=dict.fromkeys(params["ports"]),
        peers=dict.fromkeys(params["peers"]),
        networks=dict.fromkeys(params["networks"]),
    )
    examined = examination.examine(module.run_command, state, needed, result.get("silent", ()))
    result["chassis"] = examination.describe_chassis(module.run_command, examined, release)
    result["findings"] = [finding.to_finding(fault) for fault in examined.faults]
    result["checked"] = examined.checked
    result["problems"] = finding.problems(examined.faults)
    if result["problems"]:
        result["msg"] = " ".join(result["problems"])
    return result


def main() -> None:
    """Run the module."""
    began = time.monotonic()
    needed = {name: {"type": "list", "elements": "str", "default": []} for name in ("ports", "peers", "networks")}
    module = start(
        {**TLS_SPEC, **LOCAL_SPEC, **needed, "wait": {"type": "bool", "default": False}, "probed": {"type": "int"}}
    )
    release = running_release(module.run_command)
    guarded(module, lambda: work(module, release, began))


if __name__ == "__main__":
    main()
