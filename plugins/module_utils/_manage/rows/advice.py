# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about values that the server accepts, but OVN ignores: unknown keys of maps, and rows that lack what they
need.

Pure.
"""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Optional

from ..._base.ovsdb.schema import Schema
from ..._ovn.match.acl_conflicts import STOPS
from ..._ovn.match.warnings import only_exempt
from ..._ovn.tables.declare import Column, Entity
from ..._ovn.tables.keys import Addition
from ..._ovn.tables.needs import NEEDS
from ..._ovn.tables.releases import lacks, release
from .desired import Desired

SHOWN = 20  # maximum number of warnings of a task


def advice(desired: Desired, schema: Schema, row: Optional[Mapping[str, Any]] = None) -> Iterator[str]:
    """Return the warnings for a desired row and its inline rows.

    :param row: its options after the task, as far as they are known; by default only the desired ones.
    """
    entity = desired.entity
    for column in entity.known_maps:
        for key, value in desired.columns.get(column.name, {}).items():
            if value is not None:
                yield from (f"{column.option}: {text}" for text in _ignored(entity, column, key, value, schema))
    for column in entity.columns:
        if column.additions:
            yield from (
                f"{column.option}: {text}"
                for text in _not_understood(column.additions, desired.columns.get(column.name), schema)
            )
    if (
        entity.table == "ACL"
        and desired.columns.get("action") in STOPS
        and only_exempt(desired.columns.get("match") or "")
    ):
        yield "match: OVN always allows neighbor discovery and MLD of IPv6, so this rule drops nothing; remove it"
    if entity.table in NEEDS:
        yield from NEEDS[entity.table]({**desired.columns, **desired.children} if row is None else row)
    for option, children in desired.children.items():
        for child in children:
            for text in advice(child, schema):
                yield f"{option}: {text}"


def summary(rows: Iterable[tuple[object, Desired, Optional[Mapping[str, Any]]]], schema: Schema) -> list[str]:
    """Return the warnings of a task. Equal ones for several rows are one.

    :param rows: each row with its name for the user, and its options after the task.
    """
    found: dict[str, list[object]] = {}
    for name, desired, row in rows:
        for text in advice(desired, schema, row):
            found.setdefault(text, []).append(name)
    warnings = [
        f"{names[0]}{f' and {len(names) - 1} more' if names[1:] else ''}: {text}" for text, names in found.items()
    ]
    return (
        warnings
        if len(warnings) <= SHOWN
        else [*warnings[: SHOWN - 1], f"and {len(warnings) - SHOWN + 1} more warnings about values that OVN ignores"]
    )


def spaces(desired: Desired, option: str = "name") -> Iterator[str]:
    """Warn about a new name with spaces around it, which people do not see."""
    name = desired.columns.get("name")
    if isinstance(name, str) and name != name.strip():
        yield f'{option}: "{name}" begins or ends with a space; remove it if "{name.strip()}" is meant'


def _ignored(entity: Entity, column: Column, name: str, value: Any, schema: Schema) -> Iterator[str]:
    """Return why this server ignores a key of a map, or its value."""
    key = column.keys.get(name) or next(
        (key for known, key in column.keys.items() if known.endswith("*") and name.startswith(known[:-1])), None
    )
    stops = entity.table == "DHCP_Options"
    if key is None:
        if not any(other.key == name and other.name == column.name for other in entity.columns):
            near = difflib.get_close_matches(name, [known for known in column.keys if not known.endswith("*")], 1)
            remedy = f"did you mean {near[0]}?" if near else "see ovn-nb(5) for the known names"
            yield f"{name} is unknown, so OVN {'answers no requests' if stops else 'probably ignores it'}; {remedy}"
    elif lacks(schema.name, key.since, key.until, schema.version):
        yield (
            f"{name} {_releases(key.since, key.until, schema)}, "
            f"which {'answers no requests with it' if stops else 'ignores it'}"
        )
    elif key.additions:
        yield from (f"{name}: {text}" for text in _not_understood(key.additions, value, schema))


def _not_understood(additions: Iterable[Addition], value: Any, schema: Schema) -> Iterator[str]:
    """Return what this server does not understand in a text, in a list of texts, or in the values of a map."""
    texts = (
        [value]
        if isinstance(value, str)
        else [text for text in value.values() if text]
        if isinstance(value, dict)
        else value or []
    )
    for addition in additions:
        if lacks(schema.name, addition.since, addition.until, schema.version) and any(
            re.search(addition.pattern, text) for text in texts
        ):
            yield f"{addition.what} {_releases(addition.since, addition.until, schema)}"


def _releases(since: str, until: str, schema: Schema) -> str:
    change = (
        f"was removed after OVN {until}"
        if lacks(schema.name, "", until, schema.version)
        else f"needs OVN {since} or newer"
    )
    return f"{change}; this server has OVN {release(schema.name, schema.version)}"
