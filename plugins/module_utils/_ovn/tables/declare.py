# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The classes that declare tables.

A declaration contains what the server's schema does not: the options that identify a row, its parents, the canonical
form of values, and what belongs to daemons. The constructors reject contradictions, so a wrong declaration fails at
import.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import Any, Callable, Optional

from ..._base.errors import InvalidValue
from .forms import Check, formed
from .keys import Addition, Key

_TYPES = ("str", "int", "float", "bool", "list", "dict")


@dataclass(frozen=True)
class Ref:
    """A reference: the option takes the name of a row of `table`, or its uuid.

    :param key: the column that contains the name, or `column:key` for a key of a map. If the name consists of several
        columns, both the columns and their values are separated by spaces.
    :param check: returns the canonical form of a name, and uuids unchanged.
    """

    table: str
    key: str = "name"
    check: Optional[Check] = None

    def columns(self) -> tuple[str, ...]:
        """Return the columns that contain the name."""
        return tuple(self.key.partition(":")[0].split())


@dataclass(frozen=True)
class Column:
    """A column that users can set.

    :param name: the column in OVSDB.
    :param type: the option's type in Ansible.
    :param elements: the type of the elements of a list.
    :param values: the type of the values of a map: `str` or `int`.
    :param choices: the allowed values; for a list its elements, for a map its keys.
    :param later: the first release of each choice that is newer than the column. Older servers refuse it.
    :param additions: other values, or elements of a list, that are newer than the column. They only cause a warning.
    :param key: the option sets only this key of the map column `name`.
    :param option: the option's name; by default the column's.
    :param check: returns the canonical form of a value, of an element of a list or of a value of a map.
    :param key_check: the same for the keys of a map.
    :param keys: the keys of a map that OVN reads, with the checks of their values. Users can also set other keys.
    :param separator: each value of the map is a list, whose entries this string separates.
    :param spellings: the database can contain a value in several spellings, such as addresses, so the server cannot
        search for it.
    :param empty: the meaning of an empty column. Setting this value on an empty column changes nothing.
    :param ref: the column contains uuids of rows, in a map as its values; the option takes their names.
    :param since: the first release that has the column.
    :param daemon_keys: keys of a map that only daemons write.
    :param kept_keys: keys of a map for which a daemon would choose a new value if they were missing. Users can set
        them, but clearing the map keeps them.
    :param required: a row cannot be created without it.
    :param optional_since: the first release whose schema allows a row without it.
    :param match: the value is a match expression, which is checked unless the task has `check_match: false`.
    :param public: the value is not a secret, although the option's name looks like one to Ansible.
    :param lasting: returns the value that the user has set, from a row's native values, for a column that is changed
        temporarily. Setting this value again changes nothing.
    :param derived: whether a daemon has written the value, given a row's native values. Exports do not contain it then.
    """

    name: str
    type: str = "str"
    key: Optional[str] = None
    option: str = ""
    elements: str = "str"
    values: str = "str"
    choices: tuple[str, ...] = ()
    later: Mapping[str, str] = field(default_factory=dict)
    additions: tuple[Addition, ...] = ()
    check: Optional[Check] = None
    key_check: Optional[Check] = None
    keys: Mapping[str, Key] = field(default_factory=dict, repr=False)
    separator: str = ""
    spellings: bool = False
    empty: Any = None
    ref: Optional[Ref] = None
    since: str = "23.03"
    daemon_keys: frozenset[str] = frozenset()
    kept_keys: frozenset[str] = frozenset()
    required: bool = False
    optional_since: str = ""
    match: bool = False
    public: bool = False
    lasting: Optional[Callable[[Mapping[str, Any]], Any]] = None
    derived: Optional[Callable[[Mapping[str, Any]], bool]] = None

    def __post_init__(self) -> None:
        object.__setattr__(self, "option", self.option or self.name)
        if self.type not in _TYPES:
            raise ValueError(f"{self.name}: type {self.type} must be one of {', '.join(_TYPES)}")
        if self.key and self.option == self.name:
            raise ValueError(f"{self.name}: an option for a key must have a different name than the column")
        if (self.keys or self.key_check or self.daemon_keys or self.kept_keys) and self.type != "dict":
            raise ValueError(f"{self.name}: only a map can have keys")
        if not set(self.later) <= set(self.choices):
            raise ValueError(
                f"{self.name}: {', '.join(sorted(set(self.later) - set(self.choices)))} must be in choices"
            )
        if self.ref and (self.check or self.choices or self.key or self.type not in ("str", "list", "dict")):
            raise ValueError(
                f"{self.name}: a reference must be a str, list or dict, and cannot have check, choices or key"
            )

    def argument(self) -> dict[str, Any]:
        """Return the option's entry in an argument spec."""
        spec: dict[str, Any] = {"type": self.type}
        if self.type == "list":
            spec["elements"] = self.elements
        if self.choices and self.type != "dict":
            spec["choices"] = list(self.choices)
        if self.public:
            spec["no_log"] = False
        return spec

    def canonical(self, value: Any, stored: bool = False) -> Any:
        """Return the canonical form of a native value, or of the names in a reference.

        :param stored: the value is in the database, so only forms that OVN reads are valid.
        :raises ValueError: the value is not valid.
        """
        check = self.ref.check if self.ref else self.check
        if value is None:
            return None
        if not check and (self.ref or self.type not in ("list", "dict")):
            return value
        if self.type == "dict" and not self.key:
            return self._canonical_map(value, stored)
        if self.type == "list":
            return sorted({formed(check, v, stored) for v in value})
        return formed(check, value, stored)

    def in_map(self, value: Any) -> Optional[str]:
        """Return the value of the map's key for an option. `None` removes the key, and is also the form of `false`."""
        if self.type == "bool":
            return "true" if value else None
        text: Optional[str] = value
        return text

    def out_of_map(self, values: Mapping[str, str]) -> Any:
        """Return the option's value from the map."""
        text = values.get(self.key or "")
        return text == "true" if self.type == "bool" else text

    def canonical_key(self, key: str, stored: bool = False) -> str:
        """Return the canonical form of a map's key, or an invalid key unchanged."""
        try:
            return str(formed(self.key_check, key, stored))
        except ValueError:
            return key

    def check_of(self, key: str) -> Optional[Check]:
        """Return the check for the value of a map's key."""
        return self.keys[key].check if key in self.keys else self.check

    def _canonical_map(self, given: Mapping[str, Any], stored: bool) -> dict[str, Any]:
        keys = [formed(self.key_check, key, stored) for key in given]
        if len(set(keys)) < len(keys):
            twice = sorted({key for key in keys if keys.count(key) > 1})
            raise ValueError(f"{', '.join(twice)} is given twice, in different spellings")
        return {
            key: None if value is None else self._map_value(key, value, stored)
            for key, value in zip(keys, given.values())
        }

    def _map_value(self, key: str, value: Any, stored: bool) -> Any:
        try:
            return formed(self.check_of(key), value, stored)
        except ValueError as e:
            raise ValueError(f"{key}: {e}") from None


@dataclass(frozen=True)
class Parent:
    """The column of another table that holds the row.

    :param option: the option that names the parent; empty if the parent is the single row of its table.
    :param at: the row's key, if the column is a map.
    """

    option: str
    table: str
    column: str
    key: str = "name"
    at: Any = None

    def ref(self) -> Ref:
        """Return the reference to the parent."""
        return Ref(self.table, self.key if self.option else "")


@dataclass(frozen=True)
class Attachment:
    """Rows of another table that refer to this row. The option takes their names."""

    option: str
    table: str
    column: str
    key: str = "name"


@dataclass(frozen=True)
class Child:
    """Rows that exist only in the set `column` of this row. The option contains them inline.

    If their table has no identity, all of their columns together identify them.

    :param single: there is at most one row. The option is a dictionary; an empty one removes the row.
    :param shared: other rows can refer to the same row, which its identity identifies in the whole table.
    :param derive: returns further columns of a new row, from its parent's columns (with `_uuid`) and its own desired
        ones.
    """

    column: str
    entity: Entity
    option: str = ""
    since: str = "23.03"
    single: bool = False
    shared: bool = False
    derive: Optional[Callable[[dict[str, Any], dict[str, Any]], dict[str, Any]]] = None

    def __post_init__(self) -> None:
        object.__setattr__(self, "option", self.option or self.column)
        if self.entity.parents or self.entity.children:
            raise ValueError(f"{self.column}: inline rows cannot have parents or children")


@dataclass(frozen=True)
class Foreign:
    """Rows that belong to another program. Their `column` equals `mark` or, if it is a map, contains this key.

    Only a task that sets the mark itself can change or remove such a row.

    :param keys: only these keys of the row's maps belong to the program; `None` if the whole row does.
    :param beside: tasks ignore these rows, and can create their own with the same identity.
    """

    column: str
    mark: str
    owner: str = "ovn-ic"
    keys: Optional[frozenset[str]] = None
    beside: bool = False


class Likeness(Enum):
    """How a new value resembles an existing one."""

    EQUAL = auto()
    NARROWER_MATCH = auto()
    NARROWER_NETWORK = auto()
    SAME_LISTENING_PORT = auto()


@dataclass(frozen=True)
class Similar:
    """The options that a task shares with an existing row of its parent that it probably means.

    Such a lookalike stops a task that would create its own row, or that finds nothing to remove.

    :param options: the first one must have a value. Any other one that a task omits must be empty in the existing row,
        unless the task removes a row.
    :param likeness: applies to the first option. The others must be equal.
    :param unless: whether the desired native columns and those of the existing row show that both rows are wanted.
    :param is_key: the options identify the row, so the task changes the lookalike, if there is only one.
    :param is_risky: whether such a change would be too harmful if the task meant another row. It then stops instead.
    :param resets: the options that such a change clears unless the task sets them.
    """

    options: tuple[str, ...]
    likeness: Likeness = Likeness.EQUAL
    unless: Optional[Callable[[Mapping[str, Any], Mapping[str, Any]], bool]] = None
    on_creation: bool = True
    on_removal: bool = True
    is_key: bool = False
    is_risky: Optional[Callable[[Mapping[str, Any], Mapping[str, Any]], bool]] = None
    resets: tuple[str, ...] = ()


@dataclass(frozen=True)
class Assigned:
    """A column in which ovn-northd stores the value that it chooses for a row. Modules return it.

    :param option: the option that asks for the value.
    :param is_requested: whether a value of this option does so.
    """

    column: str
    option: str
    is_requested: Callable[[Any], bool]


class InvalidRow(InvalidValue, ValueError):
    """The columns of a row do not fit together. `option` is `None` if several options are equally concerned."""


Children = Mapping[str, "list[dict[str, Any]]"]  # option to the managed columns of each inline row
Prepare = Callable[[dict[str, Any], "dict[str, Any] | None", Children], None]


@dataclass(frozen=True)
class Entity:
    """A table.

    :param table: its name in OVSDB.
    :param database: the schema that it belongs to.
    :param identity: the options that identify a row, within its parent if it has one. An option that a task omits has
        the value `empty` of its column, or else matches any value. Empty for a table with a single row.
    :param unique: the schema enforces the identity in the whole table.
    :param parents: the columns that can hold a row. A task that creates a row names exactly one parent.
    :param placed: an existing row must be in one of them; otherwise, columns of other tables can hold it too.
    :param prepare: checks rules that concern several columns, and adds values. Its arguments are the desired native
        columns, which it changes in place, the current columns (`None` if the row does not exist) and the desired
        inline rows. A current column of inline rows contains their values if they were read, and otherwise their uuids.
        Raises InvalidRow.
    :param consults: the columns of the current row that `prepare` needs in addition to the desired ones; by default
        all. Large documents are compared without the others.
    :param rivals: returns options with values, from the desired native columns. A row of the same parent with these
        values conflicts with a new one. Empty if there is no such conflict.
    :param similar: how to recognize the row that a task means, although no row has its identity.
    :param edits_that_add: the options of a composite identity whose edit can add a row and leave the old one, because
        sites ordinarily have both rows. The `key` takes precedence. Editing a simple identity always adds a row.
    :param newer: called with the desired native columns and those of the current row; returns the part that an older
        release silently ignores, with the first release that supports it. For features that do not change the schema.
    """

    table: str
    identity: tuple[str, ...]
    columns: tuple[Column, ...]
    parents: tuple[Parent, ...] = ()
    children: tuple[Child, ...] = ()
    attachments: tuple[Attachment, ...] = ()
    placed: bool = True
    unique: bool = False
    since: str = "23.03"
    prepare: Optional[Prepare] = None
    consults: Optional[frozenset[str]] = None
    rivals: Optional[Callable[[dict[str, Any]], dict[str, Any]]] = None
    similar: tuple[Similar, ...] = ()
    edits_that_add: tuple[str, ...] = ()
    newer: Optional[Callable[[dict[str, Any], dict[str, Any]], Optional[tuple[str, str]]]] = None
    assigned: tuple[Assigned, ...] = ()
    foreign: tuple[Foreign, ...] = ()
    database: str = "OVN_Northbound"

    # columns with choices that are newer than the column
    newer_choices: tuple[Column, ...] = field(init=False, repr=False)
    known_maps: tuple[Column, ...] = field(init=False, repr=False)  # maps of which OVN reads only some keys
    with_additions: tuple[Column, ...] = field(init=False, repr=False)  # columns whose syntax depends on the release

    def __post_init__(self) -> None:
        object.__setattr__(self, "newer_choices", tuple(column for column in self.columns if column.later))
        object.__setattr__(self, "known_maps", tuple(column for column in self.columns if column.keys))
        object.__setattr__(self, "with_additions", tuple(column for column in self.columns if column.additions))
        options = [part.option for part in self.columns + self.parents + self.children + self.attachments]
        twice = sorted({option for option in options if options.count(option) > 1})
        if twice:
            raise ValueError(f"{self.table}: options declared twice: {', '.join(twice)}")
        for option in self.identity:
            column = self.column(option)
            if column.type in ("list", "dict"):
                raise ValueError(f"{self.table}: {option} cannot identify a row")
        if self.unique and not self.identity:
            raise ValueError(f"{self.table}: a unique table must have an identity")

    @property
    def key(self) -> Optional[Similar]:
        """The options that identify a row even after an edit of its identity."""
        return next((similar for similar in self.similar if similar.is_key), None)

    @property
    def singleton(self) -> bool:
        """Whether the table contains at most one row."""
        return not self.identity and all(not parent.option for parent in self.parents)

    @property
    def permanent(self) -> bool:
        """Whether the table contains a single row that always exists."""
        return self.singleton and not self.parents

    @property
    def has_lists(self) -> bool:
        """Whether an option takes a list."""
        has_list_column = any(column.type == "list" for column in self.columns)
        return has_list_column or bool(self.attachments) or any(not child.single for child in self.children)

    def column(self, option: str) -> Column:
        """Return the column that an option sets.

        :raises KeyError: there is no such option.
        """
        for column in self.columns:
            if column.option == option:
                return column
        raise KeyError(f"{self.table}: no option {option}")

    def argument_spec(self) -> dict[str, Any]:
        """Return the module's options for this table."""
        spec: dict[str, Any] = {parent.option: {"type": "str"} for parent in self.parents if parent.option}
        spec.update({column.option: column.argument() for column in self.columns})
        for child in self.children:
            options = child.entity.argument_spec()
            if child.single:  # no option is required, since an empty dictionary removes the row
                spec[child.option] = {"type": "dict", "options": options}
                continue
            for column in child.entity.columns:
                if column.required or (column.option in child.entity.identity and column.empty is None):
                    options[column.option]["required"] = True
            spec[child.option] = {"type": "list", "elements": "dict", "options": options}
        return spec | {a.option: {"type": "list", "elements": "str"} for a in self.attachments}
