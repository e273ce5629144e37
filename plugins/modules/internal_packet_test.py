#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send test packets as if a workload sent them, and show where they pass."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_packet_test
short_description: "Internal: Send test packets from a port"
version_added: 1.0.0
description:
  - Sends packets as if a workload or a physical network sent them, and shows where they and their replies pass on this
    chassis. In check mode, it only observes.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._internal
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
options:
  from:
    description: Logical port that sends the packets. Without an interface for it, this chassis only observes.
    type: str
    required: true
  packet:
    description: The C(packet) in RV(northbound.ovn.path_info#module:trace).
    type: dict
    required: true
  number:
    description: Identifies the packets of one test on all chassis. By default, it is random.
    type: int
  ports:
    description: Logical ports whose interfaces are observed.
    type: list
    elements: str
    default: []
  networks:
    description: Bridges whose physical networks are observed, each with a list of the next hops there.
    type: dict
    default: {}
  vlans:
    description: VLAN tags of these physical networks, by bridge.
    type: dict
    default: {}
  entrance:
    description: Bridge through which the packets of a sender outside OVN enter. O(from) is then the localnet port.
    type: str
  always_resolve:
    description: Resolve the addresses in O(networks) even if all packets that leave there get answers.
    type: bool
    default: false
  call_back:
    description: With O(entrance), ping the sender from the address that it calls.
    type: bool
    default: false
  hosts:
    description: RV(northbound.ovn.path_info#module:hosts). A silent one is pinged to test its routes.
    type: dict
    default: {}
  look_inside:
    description: Read the settings of workloads that are network namespaces, and let such a sender connect itself.
    type: bool
    default: false
  bind:
    description: With O(look_inside), the sender connects from the source address of O(packet).
    type: bool
    default: false
  count:
    description: Additional small packets, which show loss and delay.
    type: int
    default: 0
  step:
    description: Other chassis run V(listen) before the sender's chassis runs V(all), and V(report) afterwards.
    type: str
    choices: [all, listen, report]
    default: all
  seconds:
    description: How long to wait for replies, or to observe if this chassis does not send.
    type: int
    default: 2
  watch:
    description: Seconds to wait afterwards until a packet of the sender itself to the same service has a reply.
    type: int
    default: 0
  db:
    description: Address of the Open vSwitch database on this host.
    type: str
    default: unix:/var/run/openvswitch/db.sock
  timeout:
    description: Seconds to wait for the database.
    type: int
    default: 30
"""

EXAMPLES = r"""
- name: Send the packet that path_info has traced
  northbound.ovn.internal_packet_test:
    from: web-1
    packet: "{{ path.trace.packet }}"
"""

RETURN = r"""
number:
  description: Number of this test.
  returned: success
  type: int
answered:
  description: Whether a small and a large packet received a reply. V(null) if this chassis has sent none.
  returned: success
  type: bool
places:
  description: The observed interfaces. The C(PacketTest) class describes them and the other results.
  returned: success
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import secrets
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.host import LOCAL_SPEC, open_vswitch
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.interfaces import everything
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.chassis_test import ChassisTest
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.probe import MOST, of_options
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.switch import Bridges
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import require
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

SPEC: dict[str, Any] = {
    "from": {"type": "str", "required": True},
    "packet": {"type": "dict", "required": True},
    "number": {"type": "int"},
    "ports": {"type": "list", "elements": "str", "default": []},
    "networks": {"type": "dict", "default": {}},
    "vlans": {"type": "dict", "default": {}},
    "entrance": {"type": "str"},
    "always_resolve": {"type": "bool", "default": False},
    "call_back": {"type": "bool", "default": False},
    "hosts": {"type": "dict", "default": {}},
    "look_inside": {"type": "bool", "default": False},
    "bind": {"type": "bool", "default": False},
    "count": {"type": "int", "default": 0},
    "step": {"type": "str", "choices": ["all", "listen", "report"], "default": "all"},
    "seconds": {"type": "int", "default": 2},
    "watch": {"type": "int", "default": 0},
}
LIMITS = {"count": MOST, "seconds": 600, "watch": 600}


def work(module: AnsibleModule) -> dict[str, Any]:
    """Do the step of the test."""
    params = module.params
    step = params["step"]
    for name, most in LIMITS.items():
        if not 0 <= params[name] <= most:
            raise InvalidValue(f"must be between 0 and {most}, not {params[name]}", option=name)
    number = secrets.randbits(31) if params["number"] is None else params["number"]
    probe = of_options(number, params["packet"])
    with open_vswitch(params) as client:
        test = ChassisTest(module.run_command, params, probe, everything(client))
    result = {"changed": False, "number": probe.number}
    if step == "report":
        test.resume()
    else:
        test.begin()
    if step == "listen":
        test.pause()
        return result
    with Bridges() as bridges:
        if step == "all":
            has_sent = not module.check_mode and test.send(bridges)
            if not has_sent:
                test.observe()
        if not module.check_mode:
            test.query_receivers(bridges)
    return {**result, **test.report()}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {**LOCAL_SPEC, **SPEC}, required_if=[("step", "report", ["number"])], supports_check_mode=True
    )
    require(module, ["netaddr"])
    guarded(module, lambda: work(module))


if __name__ == "__main__":
    main()
