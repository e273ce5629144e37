# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the switch, port group or router that holds a rule."""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.ovsdb.view import Row, View

SWITCH = "Logical_Switch"
GROUP = "Port_Group"
ROUTER = "Logical_Router"
_PLACES = (("ACL", SWITCH, "acls"), ("ACL", GROUP, "acls"), ("Logical_Router_Policy", ROUTER, "policies"))
_NOUNS = {SWITCH: "switch", GROUP: "port group", ROUTER: "router"}


def holders_of(view: View, rules: Sequence[Row]) -> dict[str, Row]:
    """Return the holders of ACLs and routing policies, by the rule's uuid. In check mode, a new rule can have none."""
    holders = {}
    for rule_table, table, column in _PLACES:
        uuids = {rule.uuid for rule in rules if rule.table == rule_table}
        if not uuids:
            continue
        rows = view.find(table, column, uuids)
        view.read(rows, column)
        for holder in rows:
            holders.update(dict.fromkeys(uuids.intersection(holder[column]), holder))
    return holders


def holder_label(holder: Row) -> str:
    """Return a holder's name for messages."""
    return f"{_NOUNS[holder.table]} {holder.name}"
