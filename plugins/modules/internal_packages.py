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
  step:
    description:
      - What to do. Only V(install) is skipped if C(ovn_manage_packages) is false.
      - V(install) - install the missing packages. If the package lists lack them, update the lists and try again.
      - V(remove) - remove the packages, unless another package needs them.
      - V(upgrade) - install all O(names), which can include versions.
      - V(refresh) - update the package lists, without reporting a change.
      - V(add_preset) - keep the new units of a chassis disabled, until V(remove_preset) or a reboot.
      - V(remove_preset) - undo V(add_preset).
    type: str
    default: install
    choices: [install, remove, upgrade, refresh, add_preset, remove_preset]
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
  returned: unless C(ovn_manage_packages) prevents the step
  type: list
  elements: str
releases:
  description: Installed releases that the missing packages could conflict with.
  returned: unless C(ovn_manage_packages) prevents the step
  type: list
  elements: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.program.run import run_checked
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages import preset
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.manager import LOCK_TIMEOUT, PackageError
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.managers import host_manager
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def run_step(module: AnsibleModule) -> dict[str, Any]:
    """Do the part of a step that needs no other module. The action of the same name does the rest."""
    step = module.params["step"]
    manager = host_manager()
    missing = manager.missing(module.run_command, module.params["names"])
    installed = [name for name in module.params["names"] if name not in missing]
    removes = step == "remove" and bool(installed)
    result = {
        "changed": removes,
        "manager": manager.name,
        "missing": missing,
        "releases": manager.rival_releases(module.run_command, missing),
    }
    if module.check_mode:
        return result
    if removes:
        run_checked(module.run_command, [*manager.removal_command, *installed], PackageError)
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
            "step": {
                "type": "str",
                "default": "install",
                "choices": ["install", "remove", "upgrade", "refresh", "add_preset", "remove_preset"],
            },
            "lock_timeout": {"type": "int", "default": LOCK_TIMEOUT},
        },
        supports_check_mode=True,
    )
    guarded(module, lambda: run_step(module))


if __name__ == "__main__":
    main()
