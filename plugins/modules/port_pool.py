#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage pools of switch ports."""

from __future__ import annotations

DOCUMENTATION = r"""
module: port_pool
short_description: Manage pools of switch ports
version_added: 1.0.0
description:
  - Creates switch ports for workloads that come and go, such as the pods of a Deployment or the instances of a Nomad
    group. Each workload takes a free port on its chassis.
  - Each port has a fixed IP address and a MAC address derived from it. C(port_security) restricts the port to these
    addresses. C(options:requested-chassis) binds the port to one chassis.
  - A port belongs to a pool if its C(external_ids) contain the C(pool) key, even if another task created the port. The
    value is the pool name, prefixed with the namespace and C(_) if the pool has a namespace.
  - Existing ports keep their settings. The module only adds missing ports, and drains those that the pool no longer
    needs, free ones first.
  - Draining a port removes its C(pool) key, so that no other workload takes the port. Once the port is no longer bound
    to a chassis, this run or the next one removes it.
  - A program that takes a port must read the port's Southbound row again after the chassis has bound the port. If the
    C(pool) key is gone, the program must release the port and take another one.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_needed
  - northbound.ovn._connection.wait
options:
  name:
    description: Name of the pool. It must not contain C(_), which separates it from O(namespace).
    type: str
    required: true
  namespace:
    description: Kubernetes namespace whose pods can use the pool.
    type: str
  switch:
    description: Name or UUID of the logical switch. Required unless O(state=absent).
    type: str
  addresses:
    description:
      - Addresses for the ports, as a range such as V(10.1.0.100-10.1.0.199) or a network such as V(10.1.0.128/25).
        Required unless O(state=absent).
      - Routers and other ports on the switch must not use any of these addresses.
      - If you change the range, ports outside the new range are drained.
    type: str
  chassis:
    description: Names of the chassis on which workloads can run. Required unless O(state=absent).
    type: list
    elements: str
  size:
    description:
      - Number of ports on each chassis. Required unless O(state=absent).
      - Platforms can start new workloads before old ones have released their ports, so plan some spare ports.
    type: int
  port_groups:
    description:
      - Names or UUIDs of port groups for the ports. A new port joins the groups in the transaction that creates the
        port, so the ACLs apply from the first packet.
      - If you remove a group from this list, the ports leave that group. If you omit the option, group membership stays
        unchanged.
      - If you list the port group of a security group, such as V(shop_sg_web), the ports also join the port group that
        drops all other packets, here V(shop_sg).
      - M(northbound.ovn.topology) and M(northbound.ovn.network) keep the ports in these groups.
        M(northbound.ovn.port_group) with C(ports) removes them.
    type: list
    elements: str
  wait_for_workloads:
    description:
      - Wait until no workload uses the drained ports, and remove them. If O(timeout) expires, the task fails and lists
        the ports.
      - Otherwise, the task returns these ports in RV(draining).
    type: bool
    default: false
  state:
    description: V(absent) drains all ports of the pool.
    type: str
    choices: [present, absent]
    default: present
seealso:
  - module: northbound.ovn.logical_switch_port
  - module: northbound.ovn.port_binding_info
"""

EXAMPLES = r"""
- name: Create the switch
  northbound.ovn.logical_switch:
    name: web

- name: Create the port group with the rules of the pods
  northbound.ovn.port_group:
    name: shop

- name: Create ten ports on each of two chassis, for the pods of a Deployment
  northbound.ovn.port_pool:
    name: shop
    namespace: default
    switch: web
    addresses: 10.1.0.100-10.1.0.199
    chassis: [hv1, hv2]
    size: 10
    port_groups: [shop]
  register: shop

- name: Move the pool to another chassis
  northbound.ovn.port_pool:
    name: shop
    namespace: default
    switch: web
    addresses: 10.1.0.100-10.1.0.199
    chassis: [hv1, hv3]
    size: 10

- name: Remove the pool, and wait at most five minutes until its workloads have stopped
  northbound.ovn.port_pool:
    name: shop
    namespace: default
    state: absent
    wait_for_workloads: true
    timeout: 300
"""

RETURN = r"""
ports:
  description: The ports that workloads can take, including ports in use. P(northbound.ovn.kubernetes_objects#filter)
    accepts this list as its workloads.
  returned: success
  type: list
  elements: dict
  contains:
    port:
      description: Name of the port.
      returned: success
      type: str
      sample: default_shop-10.1.0.100
    addresses:
      description: IP address of the port.
      returned: success
      type: str
      sample: 10.1.0.100
draining:
  description: Names of the ports that workloads still use, although the pool no longer needs them. Run the task again
    later to remove them.
  returned: success
  type: list
  elements: str
  sample: [default_shop-10.1.0.110]
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from contextlib import closing
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.pool.apply import PoolManager
from ansible_collections.northbound.ovn.plugins.module_utils._manage.pool.plan import PoolPort, PortPool
from ansible_collections.northbound.ovn.plugins.module_utils._manage.rows.expected import ExpectedRows
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NB_SPEC,
    STATE_SPEC,
    WAIT_SPEC,
    northbound,
    southbound,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.warning_module import warn


def described(ports: list[PoolPort]) -> dict[str, Any]:
    """Return the ports as a diff shows them."""
    shown: dict[str, Any] = {}
    for port in ports:
        shown[port.name] = {"chassis": port.chassis, "draining": not port.pooled}
        if port.groups:
            shown[port.name]["port_groups"] = list(port.groups)
    return shown


def main() -> None:
    """Run the module."""
    options = {
        "name": {"type": "str", "required": True},
        "namespace": {"type": "str"},
        "switch": {"type": "str"},
        "addresses": {"type": "str"},
        "chassis": {"type": "list", "elements": "str"},
        "size": {"type": "int"},
        "port_groups": {"type": "list", "elements": "str"},
        "wait_for_workloads": {"type": "bool", "default": False},
    }
    module = start(
        {**NB_SPEC, **WAIT_SPEC, **STATE_SPEC, **options},
        required_if=[("state", "present", ("switch", "addresses", "chassis", "size"))],
    )
    params = module.params

    def work() -> dict[str, Any]:
        pool = PortPool.of(params)
        expected = ExpectedRows() if module.check_mode else None
        with closing(northbound(params)) as nb, closing(southbound(params, params["timeout"])) as sb:
            manager = PoolManager(nb, sb, pool, expected, module.gate)
            outcome = manager.apply(params["wait"], params["wait_for_workloads"], f"ansible {module._name}")
        warn(module, outcome.warnings)
        pooled = [port for port in outcome.after if port.pooled and port.address]
        pooled.sort(key=lambda port: int(port.address or 0))
        ports = [{"port": port.name, "addresses": str(port.address)} for port in pooled]
        result = {"changed": outcome.changed, "ports": ports, "draining": outcome.draining}
        if module._diff:
            result["diff"] = {"before": described(outcome.before), "after": described(outcome.after)}
        return result

    guarded(module, work)


if __name__ == "__main__":
    main()
