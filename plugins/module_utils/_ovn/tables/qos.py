# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""QoS."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Children, Column, Entity, InvalidRow, Likeness, Parent, Similar
from .keys import TEMPLATES

_RANGES = {"dscp": range(64), "mark": range(1, 1 << 32)}  # newer schemas allow the range of mark for dscp too


def _merged(column: str, desired: dict[str, Any], current: dict[str, Any] | None) -> dict[str, Any]:
    """Return the content of a map after the task."""
    given = desired.get(column)
    if given == {}:
        return {}
    merged = {**(current or {}).get(column, {}), **(given or {})}
    return {key: value for key, value in merged.items() if value is not None}


def _check_qos(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:

    for key, value in desired.get("action", {}).items():
        values = _RANGES[key]
        if value is not None and value not in values:
            raise InvalidRow(f"{key}: {value} must be between {values[0]} and {values[-1]}", option="action")
    bandwidth = _merged("bandwidth", desired, current)
    if "burst" in bandwidth and "rate" not in bandwidth:
        raise InvalidRow(
            "burst: has no effect without rate", option="bandwidth", remedy="set both, or remove burst with null"
        )
    given = "action" in desired or "bandwidth" in desired
    if (given or current is None) and not _merged("action", desired, current) and not bandwidth:
        raise InvalidRow(
            "action, bandwidth: a rule needs at least one of them", remedy="to remove the rule, use state: absent"
        )


def _has_other_effect(desired: Mapping[str, Any], existing: Mapping[str, Any]) -> bool:
    """Whether one rule only marks packets, and the other one only limits their rate."""
    effects = [column for column in ("action", "bandwidth") if _merged(column, dict(desired), None)]
    return bool(effects) and not any(existing[column] for column in effects)


QOS = Entity(
    table="QoS",
    identity=("direction", "priority", "match"),
    parents=(Parent("switch", "Logical_Switch", "qos_rules"),),
    columns=(
        Column("direction", choices=("from-lport", "to-lport"), required=True),
        Column("priority", "int", required=True),
        Column("match", check=syntax.expression, match=True, required=True, additions=TEMPLATES),
        Column("action", "dict", values="int", choices=("dscp", "mark"), later={"mark": "24.03"}),
        Column("bandwidth", "dict", values="int", choices=("rate", "burst")),
        EXTERNAL_IDS,
    ),
    prepare=_check_qos,
    similar=(
        Similar(("match", "direction"), unless=_has_other_effect),
        Similar(("match", "direction", "priority"), Likeness.NARROWER_MATCH, unless=_has_other_effect),
    ),
    edits_that_add=("direction", "match"),
)
