# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the options of a task and turn them into a desired row, before connecting to a server."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from enum import Enum
from typing import TYPE_CHECKING, Any, Callable, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.schema import is_uuid
from ..._ovn.match.columns import matches_in
from ..._ovn.tables import syntax
from ..._ovn.tables.declare import Child, Column, Entity, Parent
from ..._ovn.tables.forms import whole_number
from .typed import number, too_long

if TYPE_CHECKING:
    from ..._ovn.match.task import Matches

Native = Callable[[Entity, Column, Any, str], Any]
OTHERS = "*"  # with the value null, this key removes all keys of a map that are not given


class ListAction(Enum):
    """What a task does with the entries of its lists."""

    REPLACE = "replace"
    ADD = "add"
    REMOVE = "remove"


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
    :param list_action: applies to the lists in `columns`, `children` and `attachments`.
    :param additional: the user wants the row in addition to similar ones.
    :param keeps_entries: the entries of `vips` or `records` that it does not list are meant to stay.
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
    list_action: ListAction = ListAction.REPLACE
    additional: bool = False
    keeps_entries: bool = False

    @property
    def is_unique(self) -> bool:
        """Whether the row can be identified without its parent."""
        return bool(self.uuid or self.unique or self.entity.unique)

    def is_in(self, values: Mapping[str, Any]) -> bool:
        """Whether it has no inline rows, and a stored row has exactly the values of its columns."""
        return not self.children and self.columns.items() <= values.items()

    def __str__(self) -> str:
        """Return the row's name for messages."""
        if self.label:
            return self.label
        if self.uuid:
            return f"{self.entity.table} {self.uuid}"
        if self.entity.singleton:
            return self.entity.table
        given = [
            value for option, value in self.identity.items() if value not in ("", self.entity.column(option).empty)
        ]
        words = " ".join(map(str, given))
        where = f" in {self.parent[0].option} {self.parent[1]}" if self.parent and self.parent[0].option else ""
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
    convert = native or canonical_option
    for column in entity.columns:
        value = arguments.get(column.option)
        if value is None:
            continue
        value = values[column.option] = convert(entity, column, value, path)
        if matches:
            for key, text in matches_in(column, value):
                matches.add(entity, column, text, path, arguments.get("direction"), key)
        put_option(column, value, columns, cleared)
    uuid = arguments.get("uuid")
    if uuid and not is_uuid(uuid):
        raise InvalidValue(
            f"{uuid!r} is not a valid uuid",
            option=f"{path}uuid",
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
        attachments=_attachments(entity, arguments),
    )


def without_removed_entries(desired: Desired) -> Desired:
    """Return the part of a task that must refer to existing rows. An entry to remove can name a deleted one."""
    if desired.list_action is not ListAction.REMOVE:
        return desired
    single = {child.option for child in desired.entity.children if child.single}
    return replace(
        desired,
        columns={name: value for name, value in desired.columns.items() if not isinstance(value, list)},
        children={option: rows for option, rows in desired.children.items() if option in single},
        attachments={},
    )


def put_option(column: Column, value: Any, columns: dict[str, Any], cleared: set[str]) -> None:
    """Add the canonical value of an option to the `columns` and `cleared` of a desired row."""
    if column.key:
        columns.setdefault(column.name, {})[column.key] = column.in_map(value)
    elif column.type == "dict":
        if not value or _clears_others(value):
            cleared.add(column.name)
            value = _without_others(value)
        columns[column.name] = {**value, **columns.get(column.name, {})}
    else:
        columns[column.name] = value


def clearable(entity: Entity, name: str, actual: dict[str, Any]) -> set[str]:
    """Return the keys that are removed if users clear a map.

    Keys that start with a kept key and a colon are kept too.
    """
    column = declared(entity, name)
    with_options = {other.key for other in entity.columns if other.name == name and other.key}
    kept = column.daemon_keys | column.kept_keys | with_options
    prefixes = tuple(f"{key}:" for key in column.kept_keys)
    return {key for key in actual if key not in kept and not str(key).startswith(prefixes)}


def declared(entity: Entity, name: str) -> Column:
    """Return the declaration of a whole column, or of one of its keys if only those are declared."""
    columns = [column for column in entity.columns if column.name == name]
    return min(columns, key=lambda column: column.key is not None)


def _check_identity(entity: Entity, values: dict[str, Any], arguments: dict[str, Any], path: str) -> None:
    missing = []
    if entity.parents and not entity.unique:
        options = [parent.option for parent in entity.parents]
        if all(option and not arguments.get(option) for option in options):
            missing.append(" or ".join(options))
    if not _is_found_by_name(entity, values):
        missing += _missing_identity(entity, values)
    if missing:
        raise InvalidValue(
            f"needed to identify the {entity.table}",
            option=path + ", ".join(missing),
            remedy=None if path else "alternatively, set uuid",
            table=entity.table,
        )


def _missing_identity(entity: Entity, values: dict[str, Any]) -> list[str]:
    missing = []
    for option in entity.identity:
        if option not in values and (entity.column(option).required or option == entity.identity[0]):
            missing.append(option)
    return missing


def _is_found_by_name(entity: Entity, values: dict[str, Any]) -> bool:
    """Whether a name stands in for the parts of the identity that a task omits."""
    is_named = entity.key is not None and entity.key.options == ("name",) and values.get("name")
    return bool(is_named and _missing_identity(entity, values))


def _identity(entity: Entity, values: dict[str, Any]) -> dict[str, Any]:
    if _is_found_by_name(entity, values):
        return {option: values[option] for option in ("name", *entity.identity) if option in values}
    identity = {}
    for option in entity.identity:
        if option in values:
            identity[option] = values[option]
        elif entity.column(option).empty is not None:
            identity[option] = entity.column(option).empty
    return identity


def _parent(entity: Entity, arguments: dict[str, Any]) -> Optional[tuple[Parent, str]]:
    given = [parent for parent in entity.parents if parent.option and arguments.get(parent.option) is not None]
    if len(given) > 1:
        raise InvalidValue(
            "mutually exclusive",
            option=" and ".join(parent.option for parent in given),
            remedy="set only one of them",
            table=entity.table,
        )
    if given:
        return given[0], arguments[given[0].option]
    for parent in entity.parents:
        if not parent.option:  # the single row of its table
            return parent, ""
    return None


def _attachments(entity: Entity, arguments: dict[str, Any]) -> dict[str, list[str]]:
    attachments = {}
    for attachment in entity.attachments:
        names = arguments.get(attachment.option)
        if names is not None:
            attachments[attachment.option] = sorted(set(names))
    return attachments


def _inline(
    entity: Entity, arguments: dict[str, Any], path: str, matches: Optional[Matches], native: Optional[Native]
) -> dict[str, list[Desired]]:
    """Return the inline rows by option."""
    children = {}
    for child in entity.children:
        given = arguments.get(child.option)
        if given is not None:
            children[child.option] = _children(child, _items(child, given), path, matches, native)
    if children:
        _merge_shared(entity, children, path)
    return children


def _merge_shared(entity: Entity, children: dict[str, list[Desired]], path: str) -> None:
    """Make the inline rows that describe the same shared row one object, with the columns of all of them."""
    known: dict[tuple[Any, ...], tuple[Desired, str]] = {}  # the first row and its option, by table and identity
    for child in entity.children:
        if not child.shared:
            continue
        rows = children.get(child.option, [])
        for index, row in enumerate(rows):
            first, first_option = known.setdefault((row.entity.table, *row.identity.items()), (row, child.option))
            for name, value in row.columns.items():
                if first.columns.setdefault(name, value) != value:
                    identity = " ".join(map(str, row.identity.values()))
                    raise InvalidValue(
                        f"{name} of {row.entity.table} {identity} differs from its value in {first_option}",
                        option=path + child.option,
                        remedy="set it once, or to the same value",
                        table=row.entity.table,
                        column=name,
                    )
            rows[index] = first


@contextmanager
def within(option: str) -> Iterator[None]:
    """Add the option of an inline row to its errors."""
    try:
        yield
    except InvalidValue as e:
        e.add_context(option)
        raise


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
        identifying = row.identity or row.columns
        fingerprint = repr(sorted(identifying.items()))
        if native is None and fingerprint in seen:
            values = " ".join(map(str, identifying.values()))
            raise InvalidValue(f"{values} is listed twice", option=where, table=child.entity.table)
        seen.add(fingerprint)
        rows.append(row)
    return rows


def canonical_option(entity: Entity, column: Column, value: Any, path: str) -> Any:
    """Return the canonical value of an option.

    :raises InvalidValue: the value is not valid.
    """
    try:
        return _canonical(entity, column, value)
    except InvalidValue as e:
        e.option = path + column.option
        e.table = entity.table
        e.column = column.name
        raise


def _canonical(entity: Entity, column: Column, value: Any) -> Any:
    problem = too_long(value)
    if problem:
        raise InvalidValue(problem)
    is_map = is_whole_map(column)
    if is_map and _clears_others(value):
        return {**_canonical(entity, column, _without_others(value)), OTHERS: None}
    if is_map:
        _refuse_reserved_keys(entity, column, value)
    if column.choices and column.type in ("list", "dict"):
        wrong = sorted(set(value) - set(column.choices))
        if wrong:
            raise InvalidValue(
                f"{', '.join(wrong)} is not supported", remedy=f"must be one of {', '.join(column.choices)}"
            )
    if value == "" and not column.required and column.option not in entity.identity:
        return value  # clears the column
    try:
        if is_map:
            value = {str(key): _map_value(column, str(key), item) for key, item in value.items()}
        return column.canonical(value)
    except ValueError as e:
        raise InvalidValue(str(e), details=repr(value)) from e


def is_whole_map(column: Column) -> bool:
    """Whether an option is a map column, and not one of its keys."""
    return column.type == "dict" and not column.key


def _clears_others(value: dict[str, Any]) -> bool:
    return OTHERS in value and value[OTHERS] is None


def _without_others(value: dict[str, Any]) -> dict[str, Any]:
    return {key: item for key, item in value.items() if key != OTHERS}


def _refuse_reserved_keys(entity: Entity, column: Column, value: dict[str, Any]) -> None:
    """Refuse the keys of a map that daemons write, and those that have their own options."""
    of_daemons = sorted(set(value) & column.daemon_keys)
    if of_daemons:
        raise InvalidValue(f"{', '.join(of_daemons)} is written by OVN's daemons and cannot be set", remedy="remove it")
    for other in entity.columns:
        if other.name == column.name and other.key in value:
            raise InvalidValue(f"cannot contain {other.key}", remedy=f"use the option {other.option} instead")


def as_stored(_entity: Entity, column: Column, value: Any, _path: str = "") -> Any:
    """Return the value of an option as a database contains it, valid or not, and in the spelling of the task."""
    if column.type == "list":
        return sorted(set(value))
    if not is_whole_map(column):
        return value
    stored = {}
    for key, item in value.items():
        stored[str(key)] = item if item is None or column.values == "int" else syntax.map_text(item)
    return stored


def valid_or_stored(entity: Entity, column: Column, value: Any, path: str = "") -> Any:
    """Return the canonical value of an option, and invalid values as a database contains them."""
    try:
        return canonical_option(entity, column, value, path)
    except InvalidValue:
        if not is_whole_map(column) or len(value) <= 1:
            return as_stored(entity, column, value)
        key_by_key = {}
        for key, item in value.items():
            key_by_key.update(valid_or_stored(entity, column, {key: item}, path))
        return key_by_key


def _map_value(column: Column, key: str, value: Any) -> Any:
    """Return the native form of a value in a map.

    Checked texts can also be YAML lists, which the check then joins in OVN's form.
    """
    if value is None:
        return None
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
