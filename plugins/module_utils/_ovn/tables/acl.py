# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ACL."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS, OPTIONS
from .declare import Child, Children, Column, Entity, InvalidRow, Likeness, Parent, Ref, Similar
from .keys import TEMPLATES
from .sample_collector import SAMPLE
from .service_keys import RULE

ACTIONS = ("allow", "allow-related", "allow-stateless", "drop", "reject", "pass")
SEVERITIES = ("alert", "warning", "notice", "info", "debug")


def _check_acl(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    def value(column: str) -> Any:
        return desired.get(column, (current or {}).get(column))

    if len(desired.get("name") or "") > 63:
        raise InvalidRow("must have at most 63 characters", option="name")
    if value("label") and value("action") not in ("allow", "allow-related"):
        raise InvalidRow("only for the actions allow and allow-related", option="label", remedy="set it to 0")
    if value("network_function_group") and value("action") not in ("allow", "allow-related"):
        # ovn-northd would ignore such an ACL
        raise InvalidRow(
            "only for the actions allow and allow-related", option="network_function_group", remedy='set it to ""'
        )
    options = {**(current or {}).get("options", {}), **desired.get("options", {})}
    if options.get("apply-after-lb") == "true" and value("direction") != "from-lport":
        raise InvalidRow("only for the direction from-lport", option="apply_after_lb", remedy="set it to false")


def _has_other_name(desired: Mapping[str, Any], existing: Mapping[str, Any]) -> bool:
    return bool(desired.get("name") and existing.get("name") and desired["name"] != existing["name"])


def _opens_other_packets(desired: Mapping[str, Any], existing: Mapping[str, Any]) -> bool:
    """Whether a rule that drops would get another match and stop dropping, as after copying a task with its name."""
    if existing["action"] not in ("drop", "reject") or desired.get("action") in (None, "drop", "reject"):
        return False
    return desired.get("match") not in (None, existing["match"])


def _is_override(desired: Mapping[str, Any], existing: Mapping[str, Any]) -> bool:
    """Whether an ACL with the same match as another one has its own name, or takes precedence."""
    return _has_other_name(desired, existing) or desired.get("priority", 0) > existing["priority"]


ACL = Entity(
    table="ACL",
    identity=("direction", "priority", "match", "tier", "apply_after_lb"),
    parents=(Parent("switch", "Logical_Switch", "acls"), Parent("port_group", "Port_Group", "acls")),
    columns=(
        Column("direction", choices=("from-lport", "to-lport"), required=True),
        Column("priority", "int", required=True),
        Column("match", check=syntax.expression, match=True, required=True, additions=TEMPLATES),
        Column("tier", "int", since="23.06", empty=0),
        Column("action", choices=ACTIONS, later={"pass": "23.06"}, required=True),
        Column("name", check=syntax.quoted),
        Column("log", "bool"),
        Column("severity", choices=SEVERITIES, empty="info"),
        Column("meter", check=syntax.quoted),
        Column("label", "int"),
        Column("options", "bool", key="apply-after-lb", option="apply_after_lb", empty=False),
        Column("network_function_group", ref=Ref("Network_Function_Group"), since="26.03"),
        replace(OPTIONS, keys=RULE),
        EXTERNAL_IDS,
    ),
    children=(
        Child("sample_new", SAMPLE, since="24.09", single=True, shared=True),
        Child("sample_est", SAMPLE, since="24.09", single=True, shared=True),
    ),
    prepare=_check_acl,
    similar=(
        Similar(("name",), is_key=True, is_risky=_opens_other_packets),
        Similar(("match", "direction", "action", "tier", "apply_after_lb"), unless=_has_other_name),
        Similar(("match", "direction", "action", "priority"), unless=_has_other_name),
        Similar(("match", "direction", "tier", "apply_after_lb"), unless=_is_override, on_removal=False),
        Similar(
            ("match", "direction", "priority", "action", "tier", "apply_after_lb"),
            Likeness.NARROWER_MATCH,
            unless=_has_other_name,
        ),
    ),
    edits_that_add=("direction", "match"),
    consults=frozenset({"action", "direction", "label", "options"}),
)
