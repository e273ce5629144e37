# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about what the server accepts, but OVN ignores: unknown keys of maps, and incomplete rows. Pure."""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Optional

from ..._base.ovsdb.schema import Schema
from ..._ovn.match.acl_terms import STOPS
from ..._ovn.tables.declare import Column, Entity
from ..._ovn.tables.keys import Addition, Key
from ..._ovn.tables.needs import NEEDS
from ..._ovn.tables.releases import lacks, release
from .desired import Desired

SHOWN = 20  # maximum number of warnings of a task


def advice(desired: Desired, schema: Schema, row: Optional[Mapping[str, Any]] = None) -> Iterator[str]:
    """Return the warnings for a desired row and its inline rows.

    :param row: its options after the task, as far as they are known; by default only the desired ones.
    """
    entity = desired.entity
    yield from _ignored_values(desired, schema)
    if entity.table == "ACL" and desired.columns.get("action") in STOPS:
        from ..._ovn.match.warnings import only_exempt

        if only_exempt(desired.columns.get("match") or ""):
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
    names_by_text: dict[str, list[object]] = {}
    for name, desired, row in rows:
        for text in advice(desired, schema, row):
            names_by_text.setdefault(text, []).append(name)
    warnings = []
    for text, names in names_by_text.items():
        more = f" and {len(names) - 1} more" if len(names) > 1 else ""
        warnings.append(f"{names[0]}{more}: {text}")
    if len(warnings) <= SHOWN:
        return warnings
    shown = warnings[: SHOWN - 1]
    return [*shown, f"and {len(warnings) - len(shown)} more warnings about values that OVN ignores"]


def spaces(desired: Desired, option: str = "name") -> Iterator[str]:
    """Warn about a new name with spaces around it, which people do not see."""
    name = desired.columns.get("name")
    if isinstance(name, str) and name != name.strip():
        yield f'{option}: "{name}" begins or ends with a space; remove it if "{name.strip()}" is meant'


def _ignored_values(desired: Desired, schema: Schema) -> list[str]:
    """Return the warnings about the keys of maps, and about parts of values, that this server ignores."""
    entity = desired.entity
    warnings = []
    for column in entity.known_maps:
        if column.name not in desired.columns:
            continue
        for key, value in desired.columns[column.name].items():
            if value is not None:
                warnings += [f"{column.option}: {text}" for text in _ignored_key(entity, column, key, value, schema)]
    for column in entity.with_additions:
        for text in _not_understood(column.additions, desired.columns.get(column.name), schema):
            warnings.append(f"{column.option}: {text}")
    return warnings


def _ignored_key(entity: Entity, column: Column, name: str, value: Any, schema: Schema) -> Iterator[str]:
    """Return why this server ignores a key of a map, or its value."""
    key = _declared_key(column, name)
    stops_dhcp = entity.table == "DHCP_Options"
    if key is None:
        has_option = any(other.key == name and other.name == column.name for other in entity.columns)
        if not has_option:
            effect = "answers no requests" if stops_dhcp else "probably ignores it"
            yield f"{name} is unknown, so OVN {effect}; {_remedy_for_unknown(column, name)}"
    elif lacks(schema.name, key.since, key.until, schema.version):
        effect = "answers no requests with it" if stops_dhcp else "ignores it"
        yield f"{name} {_releases(key.since, key.until, schema)}, which {effect}"
    elif key.additions:
        for text in _not_understood(key.additions, value, schema):
            yield f"{name}: {text}"


def _declared_key(column: Column, name: str) -> Optional[Key]:
    """Return the declaration of a key. One that ends with `*` stands for all keys with its prefix."""
    if name in column.keys:
        return column.keys[name]
    for pattern, key in column.keys.items():
        if pattern.endswith("*") and name.startswith(pattern.removesuffix("*")):
            return key
    return None


def _remedy_for_unknown(column: Column, name: str) -> str:
    similar = difflib.get_close_matches(name, [known for known in column.keys if not known.endswith("*")], 1)
    return f"did you mean {similar[0]}?" if similar else "see ovn-nb(5) for the known names"


def _not_understood(additions: Iterable[Addition], value: Any, schema: Schema) -> list[str]:
    """Return what this server does not understand in a text, in a list of texts, or in the values of a map."""
    warnings = []
    for addition in additions:
        is_lacking = lacks(schema.name, addition.since, addition.until, schema.version)
        if is_lacking and _contains(value, addition.pattern):
            warnings.append(f"{addition.what} {_releases(addition.since, addition.until, schema)}")
    return warnings


def _contains(value: Any, pattern: str) -> bool:
    return any(re.search(pattern, text) for text in _texts_in(value))


def _texts_in(value: Any) -> list[str]:
    if isinstance(value, str):
        return [value]
    if isinstance(value, dict):
        return [text for text in value.values() if text]
    return value or []


def _releases(since: str, until: str, schema: Schema) -> str:
    if lacks(schema.name, "", until, schema.version):
        change = f"was removed after OVN {until}"
    else:
        change = f"needs OVN {since} or newer"
    return f"{change}; this server has OVN {release(schema.name, schema.version)}"
