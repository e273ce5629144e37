# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logical_Router_Policy: policy-based routing."""

from __future__ import annotations

from typing import Any

from . import syntax
from .bfd import BFD_SESSION, check_sessions, refuse_stale_sessions
from .columns import EXTERNAL_IDS
from .declare import Children, Column, Entity, InvalidRow, Likeness, Parent, Ref, Similar
from .keys import TEMPLATES
from .router_keys import POLICY

_CHECKED = ("action", "chain", "jump_chain", "nexthops", "output_port", "bfd_sessions")


def _check_policy(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    old = current or {}
    row = {**old, **desired}
    if current and all((row.get(column) or None) == (old.get(column) or None) for column in _CHECKED):
        return  # keep values that others wrote, even if they are wrong
    action = row.get("action")
    if action is None:
        return
    for option, needed in (
        ("nexthops", "reroute"),
        ("output_port", "reroute"),
        ("bfd_sessions", "reroute"),
        ("jump_chain", "jump"),
    ):
        if desired.get(option) and action != needed:
            raise InvalidRow(f"only for the action {needed}, not {action}", option=option, remedy="remove it")
        if old.get(option) and action not in (needed, old["action"]):
            desired[option] = [] if isinstance(old[option], list) else ""
    if action == "reroute":
        if set(old.get("nexthops", [])) - set(row.get("nexthops") or []):
            refuse_stale_sessions("bfd_sessions", desired, old, "[]")
        _check_reroute(row, row.get("nexthops") or [], desired.get("bfd_sessions") or [])
    if action == "jump":
        _check_jump(row)


def _check_reroute(row: dict[str, Any], nexthops: list[str], sessions: list[str]) -> None:
    if not nexthops:
        raise InvalidRow(
            "required for the action reroute", option="nexthops", remedy="set the address of one router or more"
        )
    kinds = {syntax.kind(nexthop) for nexthop in nexthops}
    if len(kinds) > 1:
        raise InvalidRow(
            f"cannot contain both {' and '.join(sorted(kinds))}, because OVN would ignore the policy",
            option="nexthops",
            remedy="create one policy for each",
        )
    if row.get("output_port") and len(nexthops) > 1:
        raise InvalidRow(
            f"only for a policy with a single next hop, not {len(nexthops)} ({', '.join(nexthops)})",
            option="output_port",
        )
    if row.get("chain") and len(nexthops) > 1:
        # In this case, ovn-northd omits the chain from the match of the flow.
        raise InvalidRow(
            (
                f"a policy in a chain can have only one, not {len(nexthops)}: "
                "OVN would also apply it to packets outside the chain"
            ),
            option="nexthops",
        )
    check_sessions("bfd_sessions", sessions, nexthops)


def _check_jump(row: dict[str, Any]) -> None:
    if not row.get("jump_chain"):
        raise InvalidRow("required for the action jump", option="jump_chain")
    if row["jump_chain"] == row.get("chain"):
        raise InvalidRow(
            f"{row['jump_chain']} is the policy's own chain, which would create a loop",
            option="jump_chain",
            remedy="use another chain",
        )


LOGICAL_ROUTER_POLICY = Entity(
    table="Logical_Router_Policy",
    identity=("priority", "match", "chain"),
    parents=(Parent("router", "Logical_Router", "policies"),),
    columns=(
        Column("priority", "int", required=True),
        Column("match", check=syntax.expression, match=True, required=True, additions=TEMPLATES),
        Column("chain", empty="", since="25.03"),
        Column("action", choices=("allow", "drop", "reroute", "jump"), later={"jump": "25.03"}, required=True),
        Column("jump_chain", since="25.03"),
        Column("nexthops", "list", check=syntax.ip),
        Column("output_port", ref=Ref("Logical_Router_Port"), since="26.03"),
        Column("bfd_sessions", "list", ref=BFD_SESSION, since="24.03"),
        Column("options", "dict", keys=POLICY),
        EXTERNAL_IDS,
    ),
    prepare=_check_policy,
    similar=(
        # Only the action tells a policy from its fallback.
        Similar(("match", "action", "chain", "nexthops"), unless=lambda policy, _existing: "action" not in policy),
        Similar(("match", "priority", "action", "chain", "nexthops"), Likeness.NARROWER_MATCH),
        Similar(("match", "priority", "action"), unless=lambda policy, _existing: "chain" in policy, on_creation=False),
    ),
    edits_that_add=("match", "chain"),
)
