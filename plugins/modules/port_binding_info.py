#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show where logical ports are bound, or why they are not."""

from __future__ import annotations

DOCUMENTATION = r"""
module: port_binding_info
short_description: Show port bindings and why ports are down
version_added: 1.0.0
description:
  - Returns the chassis that each logical port is bound to, and whether the port is up, according to the Southbound
    database.
  - For each port that is not bound or not up, RV(ports[].reasons) gives the reason and the remedy.
  - Reads one consistent snapshot. The server selects the ports and sends only the requested ones.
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
  ports:
    description:
      - Names of logical ports. For a router port, give its own name; for its gateway port, add the prefix C(cr-).
      - A port that is missing from the Southbound is not an error. It is returned with RV(ports[].exists=false).
    type: list
    elements: str
  switch:
    description: Name of the logical switch whose ports to return, or its UUID in the Northbound.
    type: str
  router:
    description: Name of the logical router whose ports to return, or its UUID in the Northbound.
    type: str
  chassis:
    description: Return only ports that are bound to this chassis, as main or additional chassis.
    type: str
  unbound:
    description: Return only ports that could be bound to a chassis but are not. Can be combined with O(switch) or
      O(router).
    type: bool
    default: false
  down:
    description: Like O(unbound), but also return bound ports whose flows are not installed.
    type: bool
    default: false
notes:
  - At least one of O(ports), O(switch), O(router), O(chassis), O(unbound) and O(down) is required.
seealso:
  - module: northbound.ovn.path_info
    description: Finds the cause when a port is up but cannot reach another port.
  - module: northbound.ovn.chassis_info
  - module: northbound.ovn.vif
  - module: northbound.ovn.sync
  - name: ovn-sb(5)
    description: All tables and columns.
    link: https://www.ovn.org/support/dist-docs/ovn-sb.5.html
"""

EXAMPLES = r"""
- name: Read the bindings of two ports
  northbound.ovn.port_binding_info:
    ports: [web-1, cr-edge-public]
  register: found

- name: Show why ports are not up
  ansible.builtin.debug:
    msg: "{{ item.reasons }}"
  loop: "{{ found.ports | selectattr('reasons') }}"
  loop_control:
    label: "{{ item.logical_port }}"

- name: Read the unbound ports of a switch
  northbound.ovn.port_binding_info:
    switch: web
    unbound: true

- name: Read the ports that are bound to a chassis
  northbound.ovn.port_binding_info:
    chassis: hv1
  register: carried

- name: Show the names of the chassis's ports
  ansible.builtin.debug:
    msg: "{{ carried.ports | map(attribute='logical_port') }}"
"""

RETURN = r"""
ports:
  description: The ports, sorted by name. Ports that do not exist are last.
  returned: success
  type: list
  elements: dict
  contains:
    logical_port:
      description: Name of the port.
      type: str
      sample: web-1
    exists:
      description: Whether the Southbound has this port. If not, all values except RV(ports[].logical_port) and
        RV(ports[].reasons) are C(null) or empty.
      type: bool
    type:
      description: Port type in the Southbound. It is empty for interfaces of virtual machines and containers, V(patch)
        for both sides of a router port, V(l3gateway) for ports of a gateway router, and V(chassisredirect) for the
        gateway port that belongs to a router port.
      type: str
    datapath:
      description: Name of the switch or router.
      type: str
      sample: web
    datapath_type:
      description: V(switch) or V(router).
      type: str
      sample: switch
    bindable:
      description: Whether ports of this type can be bound. Ports of the types V(patch), V(localnet) and V(localport)
        cannot.
      type: bool
    chassis:
      description: Name of the chassis to which the port is bound; C(null) if it is not bound.
      type: str
      sample: hv1
    additional_chassis:
      description: Additional chassis to which the port is bound, for instance during a live migration.
      type: list
      elements: str
    requested_chassis:
      description: Names or hostnames in C(options:requested-chassis). The first is the main chassis, the others are
        additional.
      type: list
      elements: str
    up:
      description: Whether the flows of the port are installed.
      type: bool
    tunnel_key:
      description: Number of the port within its datapath.
      type: int
    mac:
      description: Addresses of the port.
      type: list
      elements: str
      sample: ["02:00:00:00:00:01 10.1.0.11"]
    nat_addresses:
      description: Addresses that are announced for the port on physical networks.
      type: list
      elements: str
    ha_chassis_group:
      description: Name of the group of chassis that can bind the port.
      type: str
    ha_chassis:
      description: Chassis of the group, the highest priority first.
      type: list
      elements: dict
      contains:
        name:
          description: Name of the chassis.
          type: str
        priority:
          description: Priority of the chassis.
          type: int
        exists:
          description: Whether the Southbound has this chassis.
          type: bool
        active:
          description: Whether the port is bound to this chassis.
          type: bool
      sample: [{name: hv1, priority: 20, exists: true, active: true}]
    parent_port:
      description: For a container, the port of its virtual machine.
      type: str
    mirror_port:
      description: Port through which the destination of a mirror is bound; C(null) if the database does not have this
        column.
      type: str
    virtual_parent:
      description: For a virtual port, the port that currently has its address.
      type: str
    tag:
      description: VLAN of a container port, or of a port on a physical network.
      type: int
    options:
      description: Options of the port.
      type: dict
    external_ids:
      description: The port's C(external_ids) column.
      type: dict
    reasons:
      description: Why the port is not bound, not up or not connected, and how to fix it; empty if it is bound and up.
      type: list
      elements: str
      sample: ["options:requested-chassis names hv9, and the Southbound has no chassis of this name or hostname: start
        ovn-controller there, or correct the option. Only chassis that it names may claim the port."]
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from contextlib import closing
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.port_reasons import port_results
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.ports import find_ports
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.unconnected import unconnected
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import SB_SPEC, southbound_queries, start
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

FILTERS: dict[str, Any] = {
    "ports": {"type": "list", "elements": "str"},
    "switch": {"type": "str"},
    "router": {"type": "str"},
    "chassis": {"type": "str"},
    "unbound": {"type": "bool", "default": False},
    "down": {"type": "bool", "default": False},
}
ALONE = [("ports", "switch"), ("ports", "router"), ("ports", "chassis"), ("switch", "router")]


def main() -> None:
    """Run the module."""
    module = start({**SB_SPEC, **FILTERS}, mutually_exclusive=ALONE)
    params = module.params

    def work() -> dict[str, Any]:
        with closing(southbound_queries(params)) as client:
            view, missing = find_ports(client, **{name: params[name] for name in FILTERS})
            return {"changed": False, "ports": port_results(view, missing, unconnected(client, view))}

    guarded(module, work)


if __name__ == "__main__":
    main()
