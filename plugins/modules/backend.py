# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drain a backend, or put it back."""

from __future__ import annotations

DOCUMENTATION = r"""
module: backend
short_description: Drain a backend, or put it back
version_added: 1.0.0
description:
  - Takes a workload out of all load balancers of its network, or puts it back, for example during a rolling deployment.
    The network must have been created by M(northbound.ovn.network) or the C(northbound.ovn.apply) playbook.
  - A drained workload gets no new connections from the load balancers. Its open connections continue, and so does
    traffic to its own address, floating IP and forwarded ports.
  - The task fails without changing anything if a load balancer would lose its last healthy backend (C(last_backend)),
    even if two plays drain at the same time. It also fails if one of the workload's load balancers has no health check
    (C(backend_not_drained)).
  - A drain lasts until you end it. Applying the network again, or rolling it back, keeps the drain.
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
    details: The module does not wait in check mode.
options:
  network:
    description: Name of the network.
    type: str
    required: true
  workload:
    description: Name of the workload in the network definition, or the name of its port.
    type: str
    required: true
  state:
    description:
      - V(drained) stops new connections. The task ends when all running chassis have installed the change. It waits at
        most half of O(timeout) for a chassis that does not respond, and then warns.
      - V(serving) ends the drain. The workload gets connections as soon as it has passed its health checks, which
        takes five to ten seconds.
    type: str
    choices: [drained, serving]
    required: true
  wait:
    description:
      - With O(state=serving), whether to wait until the workload has passed its health checks. If that takes longer
        than O(timeout), the task fails, so that a rolling deployment stops at the first broken server.
    type: bool
    default: true
seealso:
  - module: northbound.ovn.network_info
  - module: northbound.ovn.chassis_drain
"""

EXAMPLES = r"""
- name: Stop sending new connections to web-1
  northbound.ovn.backend:
    network: shop
    workload: web-1
    state: drained

- name: Put web-1 back, and wait until it serves
  northbound.ovn.backend:
    network: shop
    workload: web-1
    state: serving
"""

RETURN = r"""
load_balancers:
  description: The names in OVN of the workload's load balancers that have a health check.
  returned: success
  type: list
  elements: str
  sample: [shop-website]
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
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import NotFound, TaskError
from ansible_collections.northbound.ovn.plugins.module_utils._manage.backends.drain import BackendDrains
from ansible_collections.northbound.ovn.plugins.module_utils._manage.backends.targets import find_workload
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.pools import BY_TASK
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NB_SPEC,
    SB_REMOTES_SPEC,
    northbound,
    southbound,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.warning_module import warn

SPEC: dict[str, Any] = {
    "network": {"type": "str", "required": True},
    "workload": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["drained", "serving"], "required": True},
    "wait": {"type": "bool", "default": True},
}


def change_backend(module: AnsibleModule) -> dict[str, Any]:
    """Return the module's result."""
    params = module.params
    with (
        closing(northbound(params)) as client,
        closing(BackendDrains(client, partial(southbound, params), module.gate)) as drains,
    ):
        workload = find_workload(client, params["network"], params["workload"])
        if params["state"] == "drained":
            plan = drains.drain({workload.port: BY_TASK}, [workload], module.check_mode)
        else:
            read = partial(drains.read_balancers, [workload.network])
            plan = drains.put_back(read, lambda port, _cause: port == workload.port, module.check_mode)
        if not plan.after and not plan.warnings:
            raise NotFound(
                f"{workload.name} is not a backend of any load balancer with a health check in {workload.network}",
                option="workload",
                remedy="add it to the load balancer's `to` key, or skip this task for it",
            )
        warn(module, plan.warnings)
        if params["state"] == "serving" and params["wait"] and not module.check_mode:
            try:
                drains.wait_until_serving(plan)
            except TaskError as error:
                error.results["changed"] = bool(plan.operations)
                raise

    result = {"changed": bool(plan.operations), "load_balancers": sorted(row["name"] for row in plan.balancers)}
    if module._diff:
        result["diff"] = {"before": plan.states(plan.before), "after": plan.states(plan.after)}
    return result


def main() -> None:
    """Run the module."""
    module = start({**NB_SPEC, **SB_REMOTES_SPEC, **SPEC})
    guarded(module, lambda: change_backend(module))


if __name__ == "__main__":
    main()
