# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Select the central host on which the undo playbook runs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.plain_data import from_data
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import BackupSearch

from .answers import failure_lines


def undo_host(searches: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Return the host that has the backups of the owners' last changes.

    :param searches: each reachable host's result of the `find_backups` step.
    """
    refusals = []
    for host, result in searches.items():
        if "outcome" not in result:
            refusals += failure_lines(result)
            continue
        search = from_data(BackupSearch, result["outcome"])
        if not search.errors:
            return {"refusals": [], "host": host, "search": result["outcome"]}
        refusals += [f"ovn_owner: {error}" for error in search.errors]
    return {"refusals": list(dict.fromkeys(refusals))}
