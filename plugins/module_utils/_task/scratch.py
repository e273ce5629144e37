# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start or remove a scratch site, and tell Ansible how to reach it.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

import json
import os
import sys
import time
from contextlib import nullcontext
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._base.program.daemons import DaemonFailed
from .._verify.sandbox.site import SITE_PROGRAMS
from .._verify.scratch.directory import ScratchDirectory
from .._verify.scratch.site import NORTHBOUND, SOUTHBOUND, ScratchSite, check_is_ancestor
from .._verify.trace.program import ProgramMissing
from .sandbox_site import schema

_INVENTORY = "inventory.yml"
# With the programs for the sandbox, which sends real packets.
_INSTALL = (
    "on Debian and Ubuntu, run `sudo apt-get install openvswitch-switch ovn-central ovn-host`; "
    "on Fedora, run `sudo dnf install openvswitch ovn-central ovn-host`; "
    "on Enterprise Linux, enable Fast Datapath or install centos-release-nfv-openvswitch, "
    "and run `sudo dnf install openvswitch3.5 ovn25.03-central ovn25.03-host`"
)


def manage_scratch_site(module: AnsibleModule) -> dict[str, Any]:
    """Run the internal_scratch_site module."""
    params = module.params
    if not sys.platform.startswith("linux"):
        raise DaemonFailed("OVN's daemons need Linux", remedy="run the role in a Linux virtual machine")
    directory = ScratchDirectory(params["directory"])
    site = ScratchSite(directory, time.monotonic() + params["timeout"])
    variables = _variables(directory.path, site)
    if params["state"] == "absent":
        before = _remove(module, directory, site)
        after = "absent"
    else:
        before = _start(module, directory, site, variables)
        after = "running"
    result = {"changed": before != after, "variables": variables}
    if module._diff:
        result["diff"] = {"before": {str(directory.path): before}, "after": {str(directory.path): after}}
    return result


def _remove(module: AnsibleModule, directory: ScratchDirectory, site: ScratchSite) -> str:
    """Remove the site, and return its previous state."""
    if not directory.is_site:
        return "absent"
    if not module.check_mode:
        with directory.locked():
            site.stop()
            directory.remove()
    return "present"


def _start(module: AnsibleModule, directory: ScratchDirectory, site: ScratchSite, variables: dict[str, Any]) -> str:
    """Start the site unless it runs, and return its previous state."""
    programs = _programs(module)
    playbook = module.params["ends_with"]
    if playbook:
        check_is_ancestor(playbook)
    before = "stopped" if directory.is_site else "absent"
    with nullcontext() if module.check_mode else directory.locked():
        if site.runs_for(playbook):
            return "running"
        if not module.check_mode:
            site.stop()
            _write_inventory(directory.path / _INVENTORY, variables)
            schemas = {
                NORTHBOUND.name: schema(programs, "ovn-northd", "ovn-nb"),
                SOUTHBOUND.name: schema(programs, "ovn-northd", "ovn-sb"),
            }
            site.start(module.run_command, programs, schemas, playbook)
    return before


def _programs(module: AnsibleModule) -> dict[str, str]:
    programs = {name: module.get_bin_path(name) for name in SITE_PROGRAMS}
    missing = [name for name, path in programs.items() if not path]
    if missing:
        raise ProgramMissing(f"not installed: {', '.join(missing)}", remedy=_INSTALL, object=missing[0])
    return programs


def _variables(path: Path, site: ScratchSite) -> dict[str, Any]:
    northbound = site.remote(NORTHBOUND)
    southbound = site.remote(SOUTHBOUND)
    return {
        "ovn_scratch_environment": {"OVN_NB_DB": northbound, "OVN_SB_DB": southbound},
        "ovn_scratch_inventory": str(path / _INVENTORY),
        "ovn_northbound": {"remotes": [northbound]},
        "ovn_southbound": {"remotes": [southbound]},
        "ovn_documents_backup_dir": str(path / "backups"),
        "ovn_documents_site": False,
        "ovn_apply_probe_uplinks": False,
        "ovn_apply_refuse_stale": False,  # a pipeline applies the target branch first
    }


def _write_inventory(path: Path, variables: dict[str, Any]) -> None:
    """Write an inventory with one local host. JSON is valid YAML."""
    connection = {"ansible_connection": "local", "ansible_become": False, "ansible_python_interpreter": sys.executable}
    host = {**connection, "ovn_address": "127.0.0.1", **variables}
    path.write_text(json.dumps({"ovn_central": {"hosts": {"scratch": host}}}, indent=2, ensure_ascii=False) + "\n")
    os.chmod(path, 0o600)
