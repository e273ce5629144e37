# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the backups of a host, and the services that are not daemons of OVN."""

from __future__ import annotations

import time
from contextlib import suppress
from pathlib import Path
from typing import Any

from ..._base.errors import TaskError
from ..._base.program.run import Run, run_checked

_BACKUPS = "OVN_*Z.db.gz"
# The ovn_ipsec role has the same unit and priority.
_IPSEC_POLICY_ENABLED = Path("/etc/systemd/system/sysinit.target.wants/ovn-ipsec-policy.service")
_LIST_IPSEC_POLICIES = ["ip", "xfrm", "policy", "list", "action", "block", "priority", "2000006081"]


def recent_backups(directory: str, seconds: int) -> dict[str, Any]:
    """Return each database's newest intact backup of the last seconds."""
    newest: dict[str, Path] = {}
    for path in sorted(Path(directory).glob(_BACKUPS), reverse=True):
        database = path.name.partition("-")[0]
        with suppress(FileNotFoundError):
            is_wanted = database not in newest and time.time() - path.stat().st_mtime <= seconds
            if is_wanted and _is_intact(path):
                newest[database] = path
    return {"files": [{"path": str(path)} for path in newest.values()]}


def _is_intact(backup: Path) -> bool:
    from ..._deploy.cluster.backup import verify_checksum

    return verify_checksum(str(backup)).damage is None


def ipsec_policy(run: Run, is_wanted: bool) -> dict[str, Any]:
    """Return whether the kernel blocks unencrypted tunnel packets; nothing for a chassis without IPsec.

    :param is_wanted: the inventory's `ovn_ipsec`. A play can also have given the variable to the role.
    """
    if not is_wanted and not _IPSEC_POLICY_ENABLED.is_symlink():
        return {}
    return {"blocks": bool(run_checked(run, _LIST_IPSEC_POLICIES, TaskError))}


def pacemaker(run: Run) -> dict[str, Any]:
    """Return the state of the cluster as XML, and its votes."""
    code, output, _error = run(["crm_mon", "--one-shot", "--output-as=xml"])
    _code, quorum, _error = run(["corosync-quorumtool", "-s"])
    return {"rc": code, "stdout": output, "quorum": quorum}


def kubernetes(run: Run) -> dict[str, Any]:
    """Return what systemd shows of the controller and the node."""
    results = []
    for unit in ("ovn-kubernetes", "ovn-kubernetes-node"):
        output = run_checked(run, ["systemctl", "show", "--property=SubState,StatusText", unit], TaskError)
        status = dict(line.split("=", 1) for line in output.splitlines() if "=" in line)
        results.append({"item": unit, "status": status})
    return {"results": results}


def watcher(run: Run) -> dict[str, Any]:
    """Return whether ovn-watcher is running."""
    state = run_checked(run, ["systemctl", "show", "--property=SubState", "--value", "ovn-watcher"], TaskError)
    return {"running": state.strip() == "running"}
