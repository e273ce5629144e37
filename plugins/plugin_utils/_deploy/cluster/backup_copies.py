# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The control node's copies of the backups of a site with one central host."""

from __future__ import annotations

import hashlib
import json
import os
import re
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.backup import backup_files, verify_checksum
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import DATABASES
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import host_addresses

ALL_SITES = "~/.local/state/northbound.ovn/backups"

# Sites can use the same host names and private addresses, behind different ports or jump hosts.
_CONNECTION_VARIABLES = ("ansible_port", "ansible_ssh_common_args", "ansible_ssh_extra_args")

# The same as in ovn-backup.sh.
_NEWEST = 14
_DAYS = 57


def copy_directory(central: Sequence[str], hostvars: Mapping[str, Any]) -> str:
    """Return the site's directory on the control node, or an empty string if the site gets no copies.

    The name depends only on the host's addresses, because nothing else is left after the host is reinstalled.
    """
    if len(central) != 1:
        return ""
    if "AWX_PRIVATE_DATA_DIR" in os.environ:  # the files of a job vanish with its container
        return ""
    variables = hostvars[central[0]]
    target = str(variables.get("ansible_host") or central[0])
    identity = [target, *host_addresses(central, hostvars)]
    identity += [str(variables.get(name) or "") for name in _CONNECTION_VARIABLES]
    digest = hashlib.sha256(json.dumps(identity).encode()).hexdigest()[:8]
    readable = re.sub(r"[^\w.-]", "_", target)
    return os.path.expanduser(f"{ALL_SITES}/{readable}-{digest}")


def has_copies(directory: str) -> bool:
    """Return whether a directory contains a backup of the Northbound."""
    return bool(backup_files("OVN_Northbound", directory))


def surplus_copies(directory: str, keep: int | str | None) -> list[str]:
    """Return the backups that the timer would delete. Damaged ones are neither counted nor returned.

    :param keep: ovn_databases_backup_keep, if the site sets it.
    """
    surplus = []
    for database in DATABASES:
        intact = {}
        for time, file in backup_files(database, directory).items():
            if not verify_checksum(file).damage:
                intact[time] = file
        kept = _kept_times(list(intact), keep)
        surplus += [file for time, file in intact.items() if time not in kept]
    return surplus


def _kept_times(times: list[str], keep: int | str | None) -> set[str]:
    """Select from the times of the backups, which are in ascending order."""
    if keep is None or keep == "":
        first_of_day: dict[str, str] = {}
        for time in times:
            first_of_day.setdefault(time[:8], time)
        return {*times[-_NEWEST:], *list(first_of_day.values())[-_DAYS:]}
    if int(keep) > 0:
        return set(times[-int(keep) :])
    return set(times)
