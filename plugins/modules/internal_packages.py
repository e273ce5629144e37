#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_packages
short_description: "Internal: Install missing packages"
version_added: 1.0.0
description:
  - Installs missing packages with C(ansible.builtin.package), and keeps C(needrestart) from restarting daemons.
  - On a host with OVN, further packages of OVN and Open vSwitch get the installed version.
  - Fails if the host would get a second release of OVN or Open vSwitch.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  names:
    description: Names of the packages.
    type: list
    elements: str
    default: []
  without_daemons:
    description: Whether the packages must neither start nor enable Open vSwitch and C(ovn-controller).
    type: bool
    default: false
  hold:
    description: Whether the packages of OVN and Open vSwitch must be on hold. By default, the hold stays on or off.
    type: bool
  step:
    description:
      - What to do. Only V(install) is skipped if C(ovn_manage_packages) is false.
      - V(install) - install the missing packages. If the package lists lack them, update the lists and try again.
      - V(remove) - remove the packages, unless another package needs them.
      - V(upgrade) - install all O(names), which can include versions. It lifts the hold until the next V(hold).
      - V(hold) - set or lift the hold. The holds of an administrator stay.
      - V(refresh) - update the package lists, without reporting a change.
      - V(add_preset) - keep the new units of a chassis disabled, until V(remove_preset) or a reboot.
      - V(remove_preset) - undo V(add_preset).
    type: str
    default: install
    choices: [install, remove, upgrade, hold, refresh, add_preset, remove_preset]
  lock_timeout:
    description: How long to wait for a lock of C(apt), C(dpkg) or C(rpm), in seconds.
    type: int
    default: 600
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Install OpenSSL
  northbound.ovn.internal_packages:
    names: [openssl]
"""

RETURN = r"""
manager:
  description: The package manager of the host.
  returned: unless C(ovn_manage_packages) prevents the step
  type: str
missing:
  description: The packages in O(names) that were not installed before the task.
  returned: except for V(hold), unless C(ovn_manage_packages) prevents the step
  type: list
  elements: str
requests:
  description: The missing packages, with the versions to install.
  returned: for V(install), unless C(ovn_manage_packages) prevents it
  type: list
  elements: str
unavailable:
  description: Whether the package sources lack the missing packages, or are unreachable.
  returned: if V(install) has failed for this reason
  type: bool
hold_differs:
  description: Whether V(hold) would change something.
  returned: for V(install) with O(hold), unless C(ovn_manage_packages) prevents it
  type: bool
releases:
  description: Installed releases that the missing packages could conflict with.
  returned: except for V(hold), unless C(ovn_manage_packages) prevents the step
  type: list
  elements: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.program.run import run_checked
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages import hold, preset
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.manager import (
    LOCK_TIMEOUT,
    PackageError,
    PackageManager,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.managers import host_manager
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def change_hold(module: AnsibleModule, manager: PackageManager) -> dict[str, Any]:
    """Set or lift the hold."""
    plan = hold.plan(module.run_command, manager, module.params["hold"])
    changed = plan.changes
    before = sorted({*(plan.record or ()), *plan.lift}.difference(plan.add))
    if changed and not module.check_mode:
        hold.apply(module.run_command, manager, plan)
    diff = {"before": {"held": before}, "after": {"held": plan.record or []}}
    return {"changed": changed, "manager": manager.name, "diff": diff}


def suspend_hold(module: AnsibleModule, manager: PackageManager) -> None:
    """Lift the hold, unless the host has all the versions in `names`."""
    packages = manager.ovn_packages(module.run_command)
    installed = {manager.versioned(package.name, package.version) for package in packages}
    if not installed.issuperset(module.params["names"]):
        hold.suspend(module.run_command, manager)


def run_step(module: AnsibleModule) -> dict[str, Any]:
    """Do the part of a step that needs no other module. The action of the same name does the rest."""
    step = module.params["step"]
    manager = host_manager()
    if step == "hold":
        return change_hold(module, manager)
    missing = manager.missing(module.run_command, module.params["names"])
    installed = [name for name in module.params["names"] if name not in missing]
    removes = step == "remove" and bool(installed)
    result = {
        "changed": removes,
        "manager": manager.name,
        "missing": missing,
        "releases": manager.rival_releases(module.run_command, missing),
    }
    if step == "install":
        result["requests"] = manager.with_installed_versions(module.run_command, missing)
    if module.params["hold"] is not None:
        result["hold_differs"] = hold.plan(module.run_command, manager, module.params["hold"]).changes
    if module.check_mode:
        return result
    if removes:
        run_checked(module.run_command, [*manager.removal_command, *installed], PackageError)
    elif step == "upgrade":
        suspend_hold(module, manager)
    elif step == "add_preset":
        preset.add()
    elif step == "remove_preset":
        preset.remove()
    elif module.params["without_daemons"] and not missing:
        preset.remove()  # an interrupted run can have left it
    return result


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "names": {"type": "list", "elements": "str", "default": []},
            "without_daemons": {"type": "bool", "default": False},
            "hold": {"type": "bool"},
            "step": {
                "type": "str",
                "default": "install",
                "choices": ["install", "remove", "upgrade", "hold", "refresh", "add_preset", "remove_preset"],
            },
            "lock_timeout": {"type": "int", "default": LOCK_TIMEOUT},
        },
        supports_check_mode=True,
    )
    guarded(module, lambda: run_step(module))


if __name__ == "__main__":
    main()
