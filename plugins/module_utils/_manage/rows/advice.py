# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about what the server accepts, but OVN ignores: unknown keys of maps, and incomplete rows. Pure."""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any, Optional

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.schema import Schema
from ..._ovn.match.acl_terms import STOPS
from ..._ovn.tables.declare import Column, Entity
from ..._ovn.tables.keys import Addition, Key
from ..._ovn.tables.nearest import is_typo
from ..._ovn.tables.needs import NEEDS
from ..._ovn.tables.releases import lacks, release
from .current import StoredRow
from .desired import Desired


def advice(desired: Desired, schema: Schema, row: Optional[Mapping[str, Any]] = None) -> Iterator[Diagnostic]:
    """Return the warnings for a desired row and its inline rows.

    :param row: its options after the task, as far as they are known; by default only the desired ones.
    """
    entity = desired.entity
    yield from _ignored_values(desired, schema)
    values = {**(row or {}), **desired.columns}
    if entity.table == "ACL" and values.get("action") in STOPS:
        from ..._ovn.match.warnings import only_exempt

        if only_exempt(values.get("match") or ""):
            yield Diagnostic(
                "acl_drops_nothing",
                "match",
                "OVN always allows neighbor discovery and MLD of IPv6, so this rule drops nothing",
                "remove it",
            )
    if entity.table in NEEDS:
        yield from NEEDS[entity.table]({**desired.columns, **desired.children} if row is None else row)
    for option, children in desired.children.items():
        for child in children:
            yield from advice_for(option, child, schema, None, None)


def advice_for(
    name: str, desired: Desired, schema: Schema, row: Optional[Mapping[str, Any]], stored: Optional[StoredRow]
) -> list[Diagnostic]:
    """Return the `advice` with a row's name as its object. Equal warnings for many rows can then share a line.

    :param stored: the row before the task, if it exists.
    """
    warnings = list(advice(desired, schema, row))
    existing = set()
    if warnings and stored:
        existing = set(advice(_as_stored(desired, stored), schema, {**stored.values, **stored.children}))
    return [
        warning._replace(object=name, message=f"{warning.object}: {warning.message}", existing=warning in existing)
        for warning in warnings
    ]


def _as_stored(desired: Desired, stored: StoredRow) -> Desired:
    """Return a desired row with the values and the inline rows that it has before the task."""
    children = {}
    for option, wanted in desired.children.items():
        if wanted:
            children[option] = [_as_stored(wanted[0], row) for row in stored.children.get(option, ())]
    return replace(desired, columns=stored.values, children=children)


def spaces(desired: Desired, option: str = "name") -> Iterator[Diagnostic]:
    """Warn about a new name with spaces around it, which people do not see."""
    name = desired.columns.get("name")
    if isinstance(name, str) and name != name.strip():
        yield Diagnostic(
            "name_not_canonical",
            option,
            f'"{name}" begins or ends with a space',
            f'remove it if "{name.strip()}" is meant',
        )


def _ignored_values(desired: Desired, schema: Schema) -> list[Diagnostic]:
    """Return the warnings about the keys of maps, and about parts of values, that this server ignores."""
    entity = desired.entity
    warnings: list[Diagnostic] = []
    for column in entity.known_maps:
        if column.name not in desired.columns:
            continue
        for key, value in desired.columns[column.name].items():
            if value is not None:
                warnings += _ignored_key(entity, column, key, value, schema)
    for column in entity.with_additions:
        for message in _not_understood(column.additions, desired.columns.get(column.name), schema):
            warnings.append(Diagnostic("value_needs_other_release", column.option, message))
    return warnings


def _ignored_key(entity: Entity, column: Column, name: str, value: Any, schema: Schema) -> Iterator[Diagnostic]:
    """Return why this server ignores a key of a map, or its value."""
    key = _declared_key(column, name)
    stops_dhcp = entity.table == "DHCP_Options"
    if key is None:
        has_option = any(other.key == name and other.name == column.name for other in entity.columns)
        if not has_option:
            yield _unknown_key(column, name, stops_dhcp)
    elif lacks(schema.name, key.since, key.until, schema.version):
        effect = "answers no requests with it" if stops_dhcp else "ignores it"
        yield Diagnostic(
            "value_needs_other_release",
            column.option,
            f"{name} {_releases(key.since, key.until, schema)}, which {effect}",
        )
    elif key.additions:
        for message in _not_understood(key.additions, value, schema):
            yield Diagnostic("value_needs_other_release", f"{column.option}: {name}", message)


def _declared_key(column: Column, name: str) -> Optional[Key]:
    """Return the declaration of a key. One that ends with `*` stands for all keys with its prefix."""
    if name in column.keys:
        return column.keys[name]
    for pattern, key in column.keys.items():
        if pattern.endswith("*") and name.startswith(pattern.removesuffix("*")):
            return key
    return None


def _unknown_key(column: Column, name: str, stops_dhcp: bool) -> Diagnostic:
    """Tell a mistake from a key that can belong to a newer release or to another program."""
    known = [key for key in column.keys if not key.endswith("*")]
    meant = [key for key in known if is_typo(name, key)]
    similar = meant or difflib.get_close_matches(name, known, 1)
    remedy = f"did you mean {similar[0]}?" if similar else "see ovn-nb(5) for the known names"
    effect = "answers no requests" if stops_dhcp else "probably ignores it"
    message = f"{name} is unknown, so OVN {effect}"
    if meant or stops_dhcp:
        return Diagnostic("misspelled_key", column.option, message, remedy)
    return Diagnostic("unknown_key", column.option, message, remedy)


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
