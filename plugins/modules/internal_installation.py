#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_installation
short_description: "Internal: Install the list of a role"
version_added: 1.0.0
description:
  - Installs the files and systemd units in a role's list, restarts outdated services, and removes obsolete files.
  - C(docs/development/change-a-role.md) describes the keys of a list.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  list:
    description: The list of a role. Without it, O(state=absent) removes what any role of any release has installed.
    type: dict
  state:
    description: With V(absent), no part of the list is wanted.
    type: str
    choices: [present, absent]
    default: present
  steps:
    description: What to change. Each step stops the units that are not wanted.
    type: list
    elements: str
    choices: [files, daemons, services]
    default: [files, daemons, services]
  parts:
    description: The names of the parts to change. By default, all.
    type: list
    elements: str
    default: []
  except_parts:
    description: The names of parts that other tasks change.
    type: list
    elements: str
    default: []
  restart:
    description: Services to restart or reload even if their files have not changed.
    type: list
    elements: str
    default: []
  root:
    description: For tests, the directory that contains the records and the files of old releases.
    type: path
    default: /
  contents:
    description: The contents of the files in Base64, by checksum. The action plugin sets it.
    type: dict
    default: {}
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Write the files of the ovn_northd role
  northbound.ovn.internal_installation:
    list: "{{ __ovn_northd_list }}"
    steps: [files]
"""

RETURN = r"""
paths:
  description: The files, directories and links that were written or removed.
  returned: success
  type: list
  elements: str
services:
  description: The systemctl commands for each changed unit.
  returned: success
  type: dict
outdated:
  description: The daemons that their role has to restart, each with the reason.
  returned: success
  type: dict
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
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.installation import (
    model,
    old_hosts,
    record,
    report,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.installation.apply import apply_plan
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.installation.plan import (
    STEPS,
    InstallationScope,
    make_plan,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.warning_module import WarningModule, warn


def install(module: AnsibleModule) -> dict[str, Any]:
    """Plan and apply the given list, or remove all that the host has."""
    params = module.params
    scope = InstallationScope(
        steps=params["steps"],
        parts=params["parts"],
        except_parts=params["except_parts"],
        restart=params["restart"],
        absent=params["state"] == "absent",
        check_mode=module.check_mode,
        root=params["root"].rstrip("/"),
    )
    directory = scope.root + record.DIRECTORY
    records = record.read_all(directory)
    if params["list"] is None:
        role_lists = [model.RoleList(name) for name in records]
        role_lists.append(old_hosts.unrecorded_list(scope.root))
    else:
        role_lists = [model.parse_list(params["list"])]

    result: dict[str, Any] = {"changed": False, "paths": [], "services": {}, "outdated": {}}
    for role_list in role_lists:
        plan = make_plan(module.run_command, role_list, records, scope)
        # In check mode, the paths that an earlier list would remove still exist.
        plan.removals = [path for path in plan.removals if path not in result["paths"]]
        if module._diff:
            result.setdefault("diff", []).extend(report.diffs(plan, params["contents"]))
        if not module.check_mode:
            warnings = apply_plan(module.run_command, plan, scope, params["contents"], directory, role_list.name)
            warn(module, warnings)
        records[role_list.name] = plan.record
        result["paths"] += plan.paths
        for change in plan.stops + plan.unit_changes:
            result["services"].setdefault(change.unit, []).append(change.verb)
        for daemon, reasons in plan.outdated.items():
            result["outdated"][daemon] = report.restart_reason(reasons)
        result["changed"] |= bool(plan.paths or result["services"] or plan.unloaded)
    return result


def main() -> None:
    """Run the module."""
    module = WarningModule(
        argument_spec={
            "list": {"type": "dict"},
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
            "steps": {"type": "list", "elements": "str", "choices": list(STEPS), "default": list(STEPS)},
            "parts": {"type": "list", "elements": "str", "default": []},
            "except_parts": {"type": "list", "elements": "str", "default": []},
            "restart": {"type": "list", "elements": "str", "default": []},
            "root": {"type": "path", "default": "/"},
            "contents": {"type": "dict", "default": {}, "no_log": True},
        },
        required_if=[("state", "present", ["list"])],
        supports_check_mode=True,
    )
    try:
        guarded(module, lambda: install(module))
    except OSError as e:
        module.fail_json(msg=f"The files of the role cannot be changed: {e}. Correct this, and run the task again.")


if __name__ == "__main__":
    main()
