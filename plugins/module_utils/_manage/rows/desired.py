# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the options of a task and turn them into a desired row, before connecting to a server."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any, Callable, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.schema import is_uuid
from ..._ovn.match.task import Matches, matches_in
from ..._ovn.tables import syntax
from ..._ovn.tables.declare import Child, Column, Entity, Parent
from ..._ovn.tables.forms import whole_number
from .typed import number, too_long

Native = Callable[[Entity, Column, Any, str], Any]
OTHERS = "*"  # with the value null, this key removes all keys of a map that are not given


@dataclass
class Desired:
    """The desired state of one row.

    :param uuid: selects the row. The options that otherwise identify it are then values to set, in `columns`.
    :param identity: the values that identify the row, by option; an option that is missing matches any value.
    :param columns: the native values of the managed columns. References are names. Maps contain only the managed keys,
        with `None` for those to remove.
    :param cleared: map columns that lose all keys except those in `columns` and those of daemons.
    :param parent: the declaration of the parent's column, and the parent's name.
    :param children: the desired inline rows, by option; only managed options are present.
    :param attachments: the names of the rows that must refer to this one, by option.
    :param conditions: further conditions that identify the row, for a select.
    :param unique: at most one row of the table can match `conditions`.
    :param label: the row's name in messages; by default derived from its identity.
    """

    entity: Entity
    uuid: Optional[str] = None
    identity: dict[str, Any] = field(default_factory=dict)
    columns: dict[str, Any] = field(default_factory=dict)
    cleared: frozenset[str] = frozenset()
    parent: Optional[tuple[Parent, str]] = None
    children: dict[str, list[Desired]] = field(default_factory=dict)
    attachments: dict[str, list[str]] = field(default_factory=dict)
    conditions: tuple[tuple[str, str, Any], ...] = ()
    unique: bool = False
    label: str = ""

    @property
    def is_unique(self) -> bool:
        """Whether the row can be identified without its parent."""
        return bool(self.uuid or self.unique or self.entity.unique)

    def __str__(self) -> str:
        """Return the row's name for messages."""
        if self.label:
            return self.label
        if self.uuid:
            return f"{self.entity.table} {self.uuid}"
        if self.entity.singleton:
            return self.entity.table
        words = " ".join(str(v) for v in self.identity.values() if v != "")
        where = f" in {self.parent[0].option} {self.parent[1]}" if self.parent else ""
        return f"{self.entity.table} {words!r}{where}"


def desired(
    entity: Entity,
    arguments: dict[str, Any],
    path: str = "",
    matches: Optional[Matches] = None,
    native: Optional[Native] = None,
) -> Desired:
    """Build the desired row from options. Options that are `None` are not managed.

    :param path: precedes the options in messages, for example `gateway_chassis[0].`
    :param matches: checks the match expressions; without it, they are not checked.
    :param native: returns the native values of options; by default, they must be valid.
    :raises InvalidValue: an option has an invalid value.
    """
    columns: dict[str, Any] = {}
    values: dict[str, Any] = {}
    cleared: set[str] = set()
    for column in entity.columns:
        value = arguments.get(column.option)
        if value is None:
            continue
        value = values[column.option] = (native or canonical_option)(entity, column, value, path)
        if matches:
            for key, text in matches_in(column, value):
                matches.add(entity, column, text, path, arguments.get("direction"), key)
        put_option(column, value, columns, cleared)
    uuid = arguments.get("uuid")
    if uuid and not is_uuid(uuid):
        raise InvalidValue(
            f"{path}uuid: {uuid!r} is not a valid uuid",
            remedy=f"to identify the row by name, use {entity.identity[0]}",
            table=entity.table,
        )
    if not uuid:
        _check_identity(entity, values, arguments, path)
    return Desired(
        entity=entity,
        uuid=uuid,
        identity={} if uuid else _identity(entity, values),
        columns=columns,
        cleared=frozenset(cleared),
        parent=_parent(entity, arguments),
        children=_inline(entity, arguments, path, matches, native),
        attachments={
            a.option: sorted(set(arguments[a.option]))
            for a in entity.attachments
            if arguments.get(a.option) is not None
        },
    )


def put_option(column: Column, value: Any, columns: dict[str, Any], cleared: set[str]) -> None:
    """Add the canonical value of an option to the `columns` and `cleared` of a desired row."""
    if column.key:
        columns.setdefault(column.name, {})[column.key] = column.in_map(value)
    elif column.type == "dict":
        if not value or value.get(OTHERS, "") is None:
            cleared.add(column.name)
            value = {key: item for key, item in value.items() if key != OTHERS}
        columns[column.name] = {**value, **columns.get(column.name, {})}
    else:
        columns[column.name] = value


def clearable(entity: Entity, name: str, actual: dict[str, Any]) -> set[str]:
    """Return the keys that are removed if users clear a map.

    Keys that start with a kept key and a colon are kept too.
    """
    column = declared(entity, name)
    kept = column.daemon_keys | column.kept_keys | {c.key for c in entity.columns if c.name == name and c.key}
    prefixes = tuple(f"{key}:" for key in column.kept_keys)
    return {key for key in actual if key not in kept and not str(key).startswith(prefixes)}


def declared(entity: Entity, name: str) -> Column:
    """Return the declaration of a whole column, or of one of its keys if only those are declared."""
    own = [c for c in entity.columns if c.name == name]
    return min(own, key=lambda c: c.key is not None)


def _check_identity(entity: Entity, values: dict[str, Any], arguments: dict[str, Any], path: str) -> None:
    missing = [o for o in entity.identity if o not in values and (entity.column(o).required or o == entity.identity[0])]
    if entity.parents and not entity.unique and all(p.option and not arguments.get(p.option) for p in entity.parents):
        missing.insert(0, " or ".join(p.option for p in entity.parents))
    if missing:
        otherwise = "" if path else "; alternatively, set uuid"
        raise InvalidValue(
            f"{path}{', '.join(missing)}: needed to identify the {entity.table}{otherwise}", table=entity.table
        )


def _identity(entity: Entity, values: dict[str, Any]) -> dict[str, Any]:
    identity = {}
    for option in entity.identity:
        if option in values:
            identity[option] = values[option]
        elif entity.column(option).empty is not None:
            identity[option] = entity.column(option).empty
    return identity


def _parent(entity: Entity, arguments: dict[str, Any]) -> Optional[tuple[Parent, str]]:
    given = [(p, arguments[p.option]) for p in entity.parents if p.option and arguments.get(p.option) is not None]
    if len(given) > 1:
        raise InvalidValue(
            "mutually exclusive",
            option=" and ".join((p.option for p, _name in given)),
            remedy="set only one of them",
            table=entity.table,
        )
    given += [(p, "") for p in entity.parents if not p.option]
    return given[0] if given else None


def _inline(
    entity: Entity, arguments: dict[str, Any], path: str, matches: Optional[Matches], native: Optional[Native]
) -> dict[str, list[Desired]]:
    """The inline rows by option.

    Those that are one and the same shared row are one object, with what all of them say.
    """
    given = [child for child in entity.children if arguments.get(child.option) is not None]
    children = {
        child.option: _children(child, _items(child, arguments[child.option]), path, matches, native) for child in given
    }
    known: dict[tuple[Any, ...], tuple[Desired, str]] = {}
    for child in given:
        for index, row in enumerate(children[child.option] if child.shared else []):
            one, option = known.setdefault((row.entity.table, *row.identity.items()), (row, child.option))
            for name, value in row.columns.items():
                if one.columns.setdefault(name, value) != value:
                    who = " ".join(map(str, row.identity.values()))
                    message = (
                        f"{path}{child.option}: {name} of {row.entity.table} {who} differs from its value in "
                        f"{option}; set it once, or to the same value"
                    )
                    raise InvalidValue(message, table=row.entity.table, column=name)
            children[child.option][index] = one
    return children


@contextmanager
def within(option: str) -> Iterator[None]:
    """Add the option of an inline row to its error messages."""
    try:
        yield
    except InvalidValue as e:
        raise InvalidValue(
            f"{e.message}", option=option, table=e.table, column=e.column, object=e.object, details=e.details
        ) from e


def _items(child: Child, given: Any) -> list[dict[str, Any]]:
    """Return the inline rows of an option."""
    if not child.single:
        return list(given)
    return [given] if any(value is not None for value in given.values()) else []


def _children(
    child: Child, items: list[dict[str, Any]], path: str, matches: Optional[Matches], native: Optional[Native]
) -> list[Desired]:
    rows: list[Desired] = []
    seen: set[str] = set()
    for index, item in enumerate(items):
        where = f"{path}{child.option}" if child.single else f"{path}{child.option}[{index}]"
        row = desired(child.entity, item, f"{where}.", matches, native)
        what = row.identity or row.columns
        known = len(seen)
        seen.add(repr(sorted(what.items())))
        if native is None and len(seen) == known:
            raise InvalidValue(
                f"{' '.join(map(str, what.values()))} is listed twice", option=where, table=child.entity.table
            )
        rows.append(row)
    return rows


def canonical_option(entity: Entity, column: Column, value: Any, path: str) -> Any:
    """Return the canonical value of an option.

    :raises InvalidValue: the value is not valid.
    """
    where = {"table": entity.table, "column": column.name}
    problem = too_long(value)
    if problem:
        raise InvalidValue(f"{path}{column.option}: {problem}", **where)
    if column.type == "dict" and not column.key and value.get(OTHERS, "") is None:
        return {
            **canonical_option(entity, column, {key: item for key, item in value.items() if key != OTHERS}, path),
            OTHERS: None,
        }
    if column.type == "dict" and not column.key:
        owned = sorted(set(value) & column.daemon_keys)
        if owned:
            raise InvalidValue(
                f"{path}{column.option}: {', '.join(owned)} is written by OVN's daemons and cannot be set",
                remedy="remove it",
                **where,
            )
        for other in entity.columns:
            if other.name == column.name and other.key in value:
                raise InvalidValue(
                    f"{path}{column.option}: cannot contain {other.key}",
                    remedy=f"use the option {other.option} instead",
                    **where,
                )
    if column.choices and column.type in ("list", "dict"):
        wrong = sorted(set(value) - set(column.choices))
        if wrong:
            raise InvalidValue(
                (
                    f"{path}{column.option}: {', '.join(wrong)} is not supported; "
                    f"must be one of {', '.join(column.choices)}"
                ),
                **where,
            )
    if value == "" and not column.required and column.option not in entity.identity:
        return value  # clears the column
    try:
        if column.type == "dict" and not column.key:
            value = {str(k): None if v is None else _map_value(column, str(k), v) for k, v in value.items()}
        return column.canonical(value)
    except ValueError as e:
        raise InvalidValue(f"{path}{column.option}: {e}", details=repr(value), **where) from e


def as_stored(_entity: Entity, column: Column, value: Any, _path: str = "") -> Any:
    """Return the value of an option as a database contains it, valid or not, and in the spelling of the task."""
    if column.type == "dict" and not column.key:
        return {
            str(key): item if item is None or column.values == "int" else syntax.map_text(item)
            for key, item in value.items()
        }
    return sorted(set(value)) if column.type == "list" else value


def valid_or_stored(entity: Entity, column: Column, value: Any, path: str = "") -> Any:
    """Return the canonical value of an option, and invalid values as a database contains them."""
    try:
        return canonical_option(entity, column, value, path)
    except InvalidValue:
        if column.type == "dict" and not column.key and len(value) > 1:
            return {
                key: item
                for one in value
                for key, item in valid_or_stored(entity, column, {one: value[one]}, path).items()
            }
        return as_stored(entity, column, value)


def _map_value(column: Column, key: str, value: Any) -> Any:
    """Return the native form of a value in a map.

    Checked texts can also be YAML lists, which the check then joins in OVN's form.
    """
    try:
        if column.values == "int":
            return whole_number(number(value))
        if column.check_of(key):
            value = number(value)
        if isinstance(value, list) and column.check_of(key):
            return ", ".join(map(syntax.map_text, value))
        return syntax.map_text(value)
    except ValueError as e:
        raise ValueError(f"{key}: {e}") from e
