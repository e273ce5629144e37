#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drain or restore gateway chassis."""

from __future__ import annotations

DOCUMENTATION = r"""
module: chassis_drain
short_description: Drain or restore gateway chassis
version_added: 1.0.0
description:
  - Moves gateway ports off the given chassis. The module gives these chassis the lowest priority in every router port's
    C(gateway_chassis) and every group's C(ha_chassis) in the OVN Northbound database, in one transaction. It then waits
    until the Southbound shows each affected port on another chassis.
  - The other chassis keep their order. The module saves each original priority in the row's C(external_ids), so that
    O(state=absent) can restore it. Other C(external_ids) keys stay unchanged. If someone else changes a priority in the
    meantime, the module keeps the new value.
  - You can run playbooks that configure the network while a chassis is drained. A task that sets the original priority
    leaves the chassis drained. A task that sets a different priority overrides the drain, so the gateway port can move
    back.
  - The task fails without changing anything if a gateway port would be left without a running chassis. It also fails if
    the chassis hosts a gateway router (C(options:chassis)) or a router port with C(options:redirect-chassis), because
    priorities cannot move these.
  - The task also fails without changing anything if a gateway port would move to a chassis that does not respond, or
    that has no bridge mapping for the port's physical network.
  - The module does not move the interfaces of virtual machines and containers. M(northbound.ovn.port_binding_info)
    lists them.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_needed
attributes:
  check_mode:
    details: Chassis are not contacted in check mode. A chassis that has stopped since a task last waited for all
      chassis still counts as running.
options:
  names:
    description: Names of the chassis.
    type: list
    elements: str
    required: true
  state:
    description: V(present) drains the chassis, V(absent) restores their priorities.
    type: str
    choices: [present, absent]
    default: present
  backends:
    description:
      - Whether to also drain the load balancer backends that run on the chassis, as M(northbound.ovn.backend) does.
        The task then fails without changing anything if a load balancer would lose its last healthy backend.
      - O(state=absent) always puts these backends back. A drain by M(northbound.ovn.backend) stays.
    type: bool
    default: false
seealso:
  - module: northbound.ovn.backend
  - module: northbound.ovn.chassis_info
  - module: northbound.ovn.port_binding_info
  - module: northbound.ovn.ha_chassis_group
  - module: northbound.ovn.logical_router_port
"""

EXAMPLES = r"""
- name: Drain the gateway chassis
  northbound.ovn.chassis_drain:
    names: [gw1]

- name: Restore the gateway chassis
  northbound.ovn.chassis_drain:
    names: [gw1]
    state: absent
"""

RETURN = r"""
gateways:
  description: Priority of each chassis after the task, by router port or group. The running chassis with the highest
    priority is the active gateway chassis.
  returned: success
  type: dict
  sample: {edge-public: {gw2: 10, gw1: 0}}
carriers:
  description: The active chassis for each affected gateway port; V(null) if there is none. In check mode, this is the
    current state.
  returned: success
  type: dict
  sample: {cr-edge-public: gw2}
backends:
  description: The state of each backend on the chassis after the task, by port. With O(state=absent), only the
    backends that were put back.
  returned: success
  type: dict
  sample: {web-1: drained, web-2: serving}
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from contextlib import closing
from functools import partial
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._manage.backends.drain import BackendDrains
from ansible_collections.northbound.ovn.plugins.module_utils._manage.backends.of_chassis import ChassisBackends
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.drain import move_gateways
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NB_SPEC,
    SB_REMOTES_SPEC,
    STATE_SPEC,
    northbound,
    southbound,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.warning_module import warn

SPEC: dict[str, Any] = {
    "names": {"type": "list", "elements": "str", "required": True},
    "backends": {"type": "bool", "default": False},
}


def change_chassis(module: AnsibleModule) -> dict[str, Any]:
    """Return the module's result."""
    params = module.params
    names = sorted(set(params["names"]))
    is_drain = params["state"] == "present"
    connect = partial(southbound, params, params["timeout"])
    with (
        closing(northbound(params)) as nb,
        closing(connect()) as sb,
        closing(BackendDrains(nb, connect, module.gate)) as drains,
    ):
        backends = ChassisBackends(nb, sb, drains, names)
        if is_drain and params["backends"]:
            backends.drain(check=True)  # it refuses before a gateway has moved
        changed, gateways, carriers = move_gateways(nb, sb, names, is_drain, module.check_mode)
        if not is_drain:
            plan = backends.put_back(module.check_mode)
        elif params["backends"]:
            plan = backends.drain(module.check_mode)
        else:
            plan = backends.leave()
    warn(module, plan.warnings)

    result: dict[str, Any] = {
        "changed": changed or bool(plan.operations),
        "gateways": gateways.after,
        "carriers": carriers,
        "backends": plan.states(plan.after),
    }
    if module._diff:
        result["diff"] = {"before": gateways.before, "after": gateways.after}
        if plan.operations:
            result["diff"]["before"] = {**gateways.before, "backends": plan.states(plan.before)}
            result["diff"]["after"] = {**gateways.after, "backends": plan.states(plan.after)}
    return result


def main() -> None:
    """Run the module."""
    module = start({**NB_SPEC, **SB_REMOTES_SPEC, **STATE_SPEC, **SPEC})
    guarded(module, lambda: change_chassis(module))


if __name__ == "__main__":
    main()
