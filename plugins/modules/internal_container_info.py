#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show container switch ports."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_container_info
short_description: "Internal: Show container switch ports"
version_added: 1.0.0
description:
  - Finds the logical switch ports of Podman and Docker containers on this host.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
options:
  db:
    description: Address of the Open vSwitch database on this host.
    type: str
    default: unix:/var/run/openvswitch/db.sock
  timeout:
    description: Seconds for the whole task.
    type: int
    default: 30
  names:
    description: Names or IDs of the containers.
    type: list
    elements: str
    required: true
seealso:
  - module: northbound.ovn.vif
  - module: northbound.ovn.port_binding_info
"""

EXAMPLES = r"""
- name: Find the switch port of a container
  northbound.ovn.internal_container_info:
    names: [web]
  register: found

- name: Show the port
  ansible.builtin.debug:
    msg: "{{ found.containers[0].ports }}"
"""

RETURN = r"""
containers:
  description: The containers in the order of O(names).
  returned: success
  type: list
  elements: dict
  contains:
    name: {description: The given name., type: str, sample: web}
    exists: {description: Whether the host has the container., type: bool}
    runtime: {description: "V(podman) or V(docker).", type: str, sample: podman}
    id: {description: ID of the container., type: str}
    pid: {description: "Process ID of the container; V(null) if it is not running.", type: int}
    ports: {description: Names of its logical switch ports., type: list, elements: str, sample: [web-1]}
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.host import LOCAL_SPEC, open_vswitch
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.vif.containers import find_container
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import start
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    module = start({**LOCAL_SPEC, "names": {"type": "list", "elements": "str", "required": True}})

    def work() -> dict[str, Any]:
        with open_vswitch(module.params) as client:
            return {
                "changed": False,
                "containers": [find_container(module.run_command, client, name) for name in module.params["names"]],
            }

    guarded(module, work)


if __name__ == "__main__":
    main()
