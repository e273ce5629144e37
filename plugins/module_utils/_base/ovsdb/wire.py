# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Treat values and conditions as the server does (RFC 7047 section 5.1). Pure."""

from __future__ import annotations

import operator
from collections.abc import Mapping
from typing import Any, Optional

from .changes import Operation
from .schema import SchemaColumn

_ORDERINGS = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}


def matches(value: Any, function: str, argument: Any) -> bool:
    """Evaluate a condition on native values."""
    if function == "==":
        return bool(value == argument)
    if function == "!=":
        return bool(value != argument)
    if function == "includes":
        return all(element in elements_of(value) for element in elements_of(argument))
    if function == "excludes":
        return not any(element in elements_of(value) for element in elements_of(argument))
    return value is not None and bool(_ORDERINGS[function](value, argument))


def elements_of(value: Any) -> Any:
    """Return the pairs of a native map, the members of a set, or the value itself."""
    if isinstance(value, dict):
        return value.items()
    if isinstance(value, list):
        return value
    return [] if value is None else [value]


def wire_of(column: SchemaColumn, value: Any) -> Any:
    """Return a native value as the server sends it: sorted, and with a single element in place of its set."""
    if column.is_map:
        pairs = sorted(value.items())
        return ["map", [[_atom(column.atomic_type, key), _atom(column.value_type, item)] for key, item in pairs]]
    atoms = [_atom(column.atomic_type, element) for element in elements_of(value)]
    return atoms[0] if len(atoms) == 1 else ["set", atoms]


def _atom(atomic_type: Optional[str], value: Any) -> Any:
    return ["uuid", value] if atomic_type == "uuid" else value


def with_uuids(operation: Operation, uuids: Mapping[str, str]) -> Operation:
    """Return a copy of an operation in which references have uuids instead of symbolic names."""
    copy = dict(operation)
    if "row" in copy:
        copy["row"] = _row_with_uuids(copy["row"], uuids)
    if "rows" in copy:
        copy["rows"] = [_row_with_uuids(row, uuids) for row in copy["rows"]]
    for key in copy.keys() & {"where", "mutations"}:
        copy[key] = [[column, function, _value_with_uuids(wire, uuids)] for column, function, wire in copy[key]]
    return copy


def _row_with_uuids(row: Mapping[str, Any], uuids: Mapping[str, str]) -> dict[str, Any]:
    return {column: _value_with_uuids(wire, uuids) for column, wire in row.items()}


def _value_with_uuids(wire: Any, uuids: Mapping[str, str]) -> Any:
    if not isinstance(wire, (list, tuple)):
        return wire
    kind, content = wire
    if kind == "named-uuid":
        return ["uuid", uuids[content]]
    if kind == "set":
        return ["set", [_value_with_uuids(atom, uuids) for atom in content]]
    if kind == "map":
        return ["map", [[_value_with_uuids(key, uuids), _value_with_uuids(item, uuids)] for key, item in content]]
    return wire
