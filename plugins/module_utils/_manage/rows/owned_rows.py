# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn if a task edits a row that the next run of its owner resets."""

from __future__ import annotations

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client, Select
from ..._ovn.marks import HASHES
from ..._ovn.relations import is_workload_port
from .current import StoredRow
from .desired import Desired
from .plan import Plan


def reset_warnings(client: Client, desired: Desired, row: StoredRow, owner: str, step: Plan) -> list[Diagnostic]:
    """Return the warning for a change of an owner's row. Only networks and the owners in repositories have hashes."""
    edited = {option for option in {*step.before, *step.after} if step.before.get(option) != step.after.get(option)}
    edited.discard("external_ids")  # the keys of others stay
    if is_workload_port(desired.entity.table, row.values):
        edited.discard("enabled")
    if not edited:
        return []
    (hashes,) = client.select(Select("Copp", (("name", "==", f"{HASHES}:{owner}"),), ("_uuid",)))
    if not hashes:
        return []
    effect = f"resets {', '.join(sorted(edited))}" if step.row else "creates it again"
    problem = f"the row belongs to {owner}, whose next apply or task {effect}"
    remedy = "change the definition instead, or list the column in managed_elsewhere"
    return [Diagnostic("row_has_owner", str(desired), problem, remedy)]
