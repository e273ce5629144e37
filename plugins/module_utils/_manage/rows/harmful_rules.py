# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rules that would fail open, or crash a daemon, after a change. It imports only the checks that apply."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Optional

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.changes import Changes, Operation
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.view import View
from ..._ovn.match.acl_terms import MATCH_TABLES
from .expected import ExpectedRows

_MTU_BYPASS = "gateway_mtu_bypass"  # an option of router ports that is a match
_SUSPECT = re.compile(r"frag_mtu|ip\.dscp|ip\.ecn|[<>].*\$|\$.*[<>]", re.DOTALL)  # other matches need no parsing


def harmful_rules(
    client: Client, operations: list[Operation], checks_matches: bool, expected: Optional[ExpectedRows]
) -> Iterator[Diagnostic]:
    """Return the warnings about the harm that operations cause.

    :param checks_matches: also judge the matches that they write, and not only what they do to existing rules.
    :param expected: in check mode, the rows that earlier tasks would have created.
    """
    if client.database != "OVN_Northbound":
        return
    changes = Changes(client.schema, operations)
    if checks_matches:
        yield from _harmful_fields(client, changes)
    if changes.touches("ACL", "Logical_Router_Policy", "Address_Set", "Port_Group") or _removes_ports(changes):
        from .skipped_drop_rules import skipped_drop_rules

        is_incomplete = bool(expected and expected.warnings)
        yield from skipped_drop_rules(client, changes, checks_matches, is_incomplete)
    if checks_matches and changes.written("ACL"):
        from ..._ovn.match.contradicting_acls import contradicting_acls

        yield from contradicting_acls(client, changes)


def _removes_ports(changes: Changes) -> bool:
    return bool(changes.deleted("Logical_Switch") or changes.taken_out("Logical_Switch", "ports"))


def _harmful_fields(client: Client, changes: Changes) -> Iterator[Diagnostic]:
    suspects = sorted(filter(_SUSPECT.search, _written_matches(client, changes)))
    if not suspects:
        return
    from ..._ovn.match.contents import parsed
    from ..._ovn.match.parser import excerpt
    from ..._ovn.match.warnings import harmful_fields

    for match in suspects:
        expression = parsed(match)
        if expression:
            yield from (warning.within(f'"{excerpt(match)}"') for warning in harmful_fields(expression))


def _written_matches(client: Client, changes: Changes) -> set[str]:
    matches: set[str] = set()
    for table in MATCH_TABLES:
        matches.update(changes.assigned(table, "match").values())
    if _MTU_BYPASS in changes.keys_written("Logical_Router_Port", "options"):
        view = View(client, {"Logical_Router_Port": ("options",)}, changes)
        for port in view.get("Logical_Router_Port", changes.written("Logical_Router_Port")):
            matches.add(port.options.get(_MTU_BYPASS, ""))
    return matches
