# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell the change of a network in the words of its options.

Only rows are compared, because a rollback has no options, and a manual change is in none:

1. `rows` reads them before and after the plan, and `StoredNetwork` decodes both.
2. `compare` finds the changed records, and `lines` has their words. `new_names` finds renamed subnets and groups.
3. `other_rows` finds the changed rows that do not follow from these records, by the table in `origins`.
"""

from __future__ import annotations

from ...._base.ovsdb.client import Client
from ...._base.text import printable
from ...._ovn.network.stored import StoredNetwork
from ...topology.planner.plan import TreePlan
from .causes import causes_in
from .compare import compare_records
from .lines import record_lines
from .new_names import NewNames
from .other_rows import RowComparer
from .row_lines import row_lines
from .rows import has_marks_of_a_network, read_before_and_after


def summarize(client: Client, plan: TreePlan) -> list[str]:
    """Return the lines for a plan that has not been written yet; none if its rows are not those of a network."""
    network = str(plan.ownership.owner)
    if not plan.ownership.is_network and not has_marks_of_a_network(client, network, plan.operations):
        return []
    before, after = map(StoredNetwork, read_before_and_after(client, network, plan.operations))
    changes = compare_records(before.records, after.records)
    comparer = RowComparer(client.schema, before, after, causes_in(changes), plan.current.all_names())
    new_names = NewNames(before, after)
    renamed = new_names.applied_to(before.records)
    if renamed is not before.records:
        changes = compare_records(renamed, after.records)
    lines = [*new_names.lines(), *record_lines(changes, renamed, after.records), *row_lines(comparer.unexplained())]
    return [printable(" ".join(line.splitlines())) for line in lines]
