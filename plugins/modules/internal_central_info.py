#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_central_info
short_description: "Internal: Compare a central host with its settings"
version_added: 1.0.0
description:
  - Reports how a central host differs from its settings. If no central host differs, C(deploy) skips their roles.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  listeners:
    description: The wanted listeners of each database.
    type: dict
    required: true
  addresses:
    description: Addresses that the host must have.
    type: list
    elements: str
    default: []
  files:
    description: Files that no list contains, with their content.
    type: dict
    default: {}
  links:
    description: Symbolic links with their targets.
    type: dict
    default: {}
  selinux:
    description: Lines that C(semanage export) must print, if SELinux is enabled.
    type: list
    elements: str
    default: []
  host_certificate:
    description: Options of M(northbound.ovn.tls_info) with which the host's certificate is checked.
    type: dict
  endpoints:
    description: Remotes of the servers that must present this certificate.
    type: list
    elements: str
    default: []
  guard:
    description: Options of M(northbound.ovn.internal_port_guard).
    type: dict
    default: {}
  backup_directory:
    description: Directory of the backups.
    type: path
    default: /var/backups/ovn
  partial:
    description: Skip the comparison, because these options cannot express all settings of the host.
    type: bool
    default: false
extends_documentation_fragment:
  - northbound.ovn._attributes.info
  - northbound.ovn._roles
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Compare the central host with its settings
  northbound.ovn.internal_central_info:
    listeners:
      OVN_Northbound: [{targets: ["pssl:6641:192.0.2.11"], role: "", inactivity_probe: 60000}]
  register: central
"""

RETURN = r"""
differences:
  description: Reasons to run the roles, under C(certificate), C(firewall) and C(central). V(null) with O(partial).
  returned: success
  type: dict
new:
  description: Whether the host has neither a database nor the unit of a daemon.
  returned: success
  type: bool
members:
  description: State of each database, as M(northbound.ovn.internal_ovsdb_member_info) returns it.
  returned: success
  type: dict
northd:
  description: Status of ovn-northd; empty if it does not respond.
  returned: success
  type: str
has_fingerprints:
  description: Whether the host has stored the fingerprints of an earlier run.
  returned: success
  type: bool
fingerprints:
  description: The fingerprints to store when O(roles) have completed.
  returned: success
  type: list
  elements: str
backed_up:
  description: Whether the host has a backup of the Northbound.
  returned: success
  type: bool
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import os
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.program.run import Run
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.backup import backup_files
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.listeners import is_foreign
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import database
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member_state import observe
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.compare import central, host
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.compare.roles import ROLES_SPEC, RoleComparison
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.difference import (
    Difference,
    DifferenceKind,
    sentences,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.firewall import guard
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def firewall_differences(run: Run, options: dict[str, Any]) -> list[Difference]:
    """Return the reasons to run the role ovn_firewall.

    :param options: the option `guard`.
    """
    differences = host.firewalls(run)
    if options and not guard.in_force(run, guard.wanted(options["ports"], options["refused"]), options["prune"]):
        differences.append(Difference(DifferenceKind.GUARD_RULES))
    return differences


def daemon_differences(run: Run, params: dict[str, Any], members: dict[str, Any]) -> list[Difference]:
    """Return the reasons to run the roles ovn_databases and ovn_northd."""
    differences = [
        Difference(DifferenceKind.ADDRESS_MISSING, address) for address in params["addresses"] if is_foreign(address)
    ]
    differences += central.files(params["files"], params["links"])
    differences += central.listeners(run, members, params["listeners"])
    differences += central.labels(run, params["selinux"])
    return differences


def compare(run: Run, params: dict[str, Any], members: dict[str, Any], roles: RoleComparison) -> dict[str, list[str]]:
    """Return the result `differences`."""
    of_daemons = daemon_differences(run, params, members)
    listed = [daemon.name for part in roles.wanted_parts for daemon in part.daemons]
    of_daemons += central.daemons(run, listed)
    parts = {"certificate": [], "firewall": firewall_differences(run, params["guard"]), "central": of_daemons}
    roles.add_differences(run, parts)
    # A server with another certificate gets time to load the new one. The roles wait for it, if they run anyway.
    endpoints = [] if parts["central"] else params["endpoints"]
    parts["certificate"] += host.certificate(run, params["host_certificate"], endpoints)
    return sentences(**parts)


def look(run: Run, params: dict[str, Any]) -> dict[str, Any]:
    """Read the host, and compare it."""
    members = {name: observe(run, database(name)) for name in params["listeners"]}
    has_database = any(member["storage"] != "none" for member in members.values())
    roles = RoleComparison(params, "central")
    unit_files = []
    for part in roles.wanted_parts:
        if part.daemons:
            unit_files += [file.path for file in part.files]
    has_unit = any(map(os.path.exists, unit_files))
    return {
        "changed": False,
        "differences": None if params["partial"] else compare(run, params, members, roles),
        **roles.results(),
        "new": not has_database and not has_unit,
        "members": members,
        "northd": central.northd(run),
        "backed_up": bool(backup_files("OVN_Northbound", params["backup_directory"])),
    }


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **ROLES_SPEC,
            "listeners": {"type": "dict", "required": True},
            "addresses": {"type": "list", "elements": "str", "default": []},
            "selinux": {"type": "list", "elements": "str", "default": []},
            "endpoints": {"type": "list", "elements": "str", "default": []},
            "files": {"type": "dict", "default": {}},
            "links": {"type": "dict", "default": {}},
            "guard": {"type": "dict", "default": {}},
            "host_certificate": {"type": "dict"},
            "backup_directory": {"type": "path", "default": "/var/backups/ovn"},
            "partial": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    module.run_command_environ_update = {"LC_ALL": "C"}
    guarded(module, lambda: look(module.run_command, module.params))


if __name__ == "__main__":
    main()
