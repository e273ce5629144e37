#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find where the packets of a port or gateway can be captured."""

from __future__ import annotations

DOCUMENTATION = r"""
module: capture_point_info
short_description: Find where to capture a port
version_added: 1.0.0
description:
  - Finds the chassis that hosts a logical port or gateway port, and the capture point on that chassis to pass to
    M(northbound.ovn.packet_capture).
  - If a database has no quorum, the module uses the last state of a member that responds.
  - Fails if the port is not bound to a chassis, or has no interface. The C(northbound.ovn.capture) playbook uses both
    modules.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.sb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.sb
options:
  port:
    description:
      - The workload to find, in any form that O(northbound.ovn.path_info#module:from) accepts.
      - To find a gateway port instead, give the router's name, the router port's name or address, or the name of the
        V(chassisredirect) port.
    type: str
    required: true
  containers:
    description: Containers by host, as in O(northbound.ovn.path_info#module:containers). O(port) can then be
      V(HOST:CONTAINER).
    type: dict
    default: {}
  nb_remotes:
    description:
      - Addresses of the Northbound database, which stores floating IPs and dynamic addresses.
      - If not given, the environment variable E(OVN_NB_DB) is used (comma-separated), as with C(ovn-nbctl).
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovnnb_db.sock"]
"""

EXAMPLES = r"""
- name: Find the chassis of a database server
  northbound.ovn.capture_point_info:
    port: db-1
  register: point
"""

RETURN = r"""
port:
  description: Name of the switch port or router port.
  returned: success
  type: str
  sample: web-1
chassis:
  description: Name of the chassis that hosts the port.
  returned: success
  type: str
  sample: hv1
place:
  description: Value for O(northbound.ovn.packet_capture#module:place).
  returned: success
  type: dict
  sample: {port: web-1, bridge: null, mac: null, vlan: null}
notes:
  description: Describes what a capture at this point contains, if it includes more than the port's own packets.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from contextlib import ExitStack, closing
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.point import capture_point
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.quorum import readable
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.ports import Network
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NORTHBOUND,
    SB_SPEC,
    SOUTHBOUND,
    TRACE_SPEC,
    southbound_queries,
    start,
    tls,
    traced_northbound,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

SPEC: dict[str, Any] = {
    "port": {"type": "str", "required": True},
    "containers": {"type": "dict", "default": {}},
    "nb_remotes": TRACE_SPEC["nb_remotes"],
}


def main() -> None:
    """Run the module."""
    module = start({**SB_SPEC, **SPEC})
    params = module.params

    def work() -> dict[str, Any]:
        with ExitStack() as stack:
            given = {SOUTHBOUND: params["remotes"], NORTHBOUND: params["nb_remotes"]}
            remotes, faults = readable(
                stack, module.run_command, given, tls(params), params["timeout"], params["leader_only"]
            )
            params.update(remotes=remotes[SOUTHBOUND], nb_remotes=remotes[NORTHBOUND])
            southbound, northbound = stack.enter_context(closing(southbound_queries(params))), traced_northbound(params)
            if northbound:
                stack.callback(northbound.close)
            point = capture_point(southbound, Network(southbound, northbound), params["port"], params["containers"])
        return {
            "changed": False,
            **point,
            "notes": [*point["notes"], *(f"{fault.text} The port may have moved since." for fault in faults)],
        }

    guarded(module, work)


if __name__ == "__main__":
    main()
