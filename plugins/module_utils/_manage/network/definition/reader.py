# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the dictionaries of the options key by key, so that one mistake hides no other. Pure."""

from __future__ import annotations

from typing import Any, NamedTuple, Optional, TypeVar

from ...._base.diagnostic import Diagnostic
from ...._ovn.mistakes import AlreadyReported, Mistakes
from ...._ovn.name_ranges import MOST_NAMES, has_range
from ...._ovn.values import excerpt, expect, mapping
from . import values
from .key_types import Key, Reader, Section

T = TypeVar("T")


class OptionMistakes(Mistakes):
    """The mistakes in the options of a network, and the warnings about values that are probably one."""

    def __init__(self) -> None:
        super().__init__()
        self.warnings: list[Diagnostic] = []


def is_blank(value: Any) -> bool:
    """Whether a value is what an empty variable or a truncated file leaves."""
    return value is None or (isinstance(value, str) and not value.strip())


class OptionReader:
    """One dictionary, such as the uplink or a workload. A key or a list entry without a value is a mistake."""

    def __init__(self, given: Any, section: type[Section], place: str, mistakes: OptionMistakes) -> None:
        self.place = place
        self.mistakes = mistakes
        self.blank_keys: set[str] = set()  # they are reported once, and then read as if they were omitted
        self._given: dict[str, Any] = {}
        self._earlier_mistakes = len(mistakes.errors)
        self._has_unknown_key = False
        for name, value in mapping(given, place).items():
            if name in section.by_name:
                self._accept(section.by_name[name], value)
            else:
                self._has_unknown_key = True
                mistakes.add(self.place_of(name), "unknown key", values.unknown(name, section.by_name))

    def _accept(self, key: Key[Any], value: Any) -> None:
        if is_blank(value):
            self.blank_keys.add(key.name)
            self._report_blank(key)
        elif isinstance(value, list) and any(map(is_blank, value)):
            self.blank_keys.add(key.name)
            self.mistakes.add(self.place_of(key.name), "has an entry without a value", "set the entry, or remove it")
        else:
            self._given[key.name] = value

    def _report_blank(self, key: Key[Any]) -> None:
        place = self.place_of(key.name)
        if key.required:
            self.mistakes.add(place, f"is required, such as {key.example}")
        else:
            self.mistakes.add(place, "has no value", f"set one, such as {key.example}, or remove the key")

    def place_of(self, key: str) -> str:
        """Return the place of a key in the options."""
        return f"{self.place}.{key}" if self.place else str(key)

    def has(self, key: str) -> bool:
        """Whether a key has a value."""
        return key in self._given

    def raw(self, key: str, default: Any = None) -> Any:
        """Return a value as it was written."""
        return self._given.get(key, default)

    def get(self, key: Key[T]) -> Optional[T]:
        """Read a key with the reader of its type."""
        if key.name not in self._given and not key.required:
            return key.default
        return self.read(key, key.type.read)

    def value(self, key: Key[T]) -> T:
        """Read a key that has a default. After a mistake, return the default, so that reading can continue."""
        value = self.get(key)
        return readable(key.default) if value is None else value

    def read(self, key: Key[Any], reader: Reader[T]) -> Optional[T]:
        """Read a key's value or its default; return `None` without either, and after a mistake."""
        value = self._given.get(key.name)
        if key.required and value in (None, []):
            self.report_missing(key)
            return None
        if value is None:
            value = key.default
        if value is None:
            return None
        return self.mistakes.attempt(reader, value, self.place_of(key.name))

    def report_missing(self, key: Key[Any]) -> None:
        """Record that a key is required, unless an unknown key is probably its misspelling."""
        if key.name in self.blank_keys:
            return
        if key.name in self._given or not self._has_unknown_key:
            self.mistakes.add(self.place_of(key.name), f"is required, such as {key.example}")

    @property
    def has_mistakes(self) -> bool:
        """Whether a key that was read so far has a mistake."""
        return len(self.mistakes.errors) > self._earlier_mistakes


def readable(value: Optional[T]) -> T:
    """Return a value, or stop reading the current entry if the value had a mistake."""
    if value is None:
        raise AlreadyReported
    return value


class NamedEntry(NamedTuple):
    """An entry of a key such as `workloads`.

    :param written: its name in the options, which can have a range.
    """

    written: str
    options: Any


def named_entries(given: Any, place: str, mistakes: OptionMistakes) -> dict[str, NamedEntry]:
    """Return the entries of a key by their names, sorted, so that their order in the options decides nothing.

    A workload with a range in its name becomes an entry for each name.
    """
    expect(not isinstance(given, list), place, "must be a dictionary with the names as keys, not a list")
    _expect_few(len(mapping(given, place)), place)
    entries: dict[str, NamedEntry] = {}
    for key, options in given.items():
        entry = NamedEntry(str(key), options)
        # An entry with an invalid name stays, so that a reference to it is no further mistake.
        names = mistakes.attempt(_names, key, place) or [entry.written]
        repeated = next((name for name in names if name in entries), None)
        if repeated is not None:
            problem = f"{repeated} is also in {place}.{entries[repeated].written}"
            mistakes.add(f"{place}.{entry.written}", problem, "list each name once, and divide a range around it")
        entries.update(dict.fromkeys(names, entry))
        _expect_few(len(entries), place)
    first_spelling: dict[str, str] = {}
    for name in sorted(entries):
        first = first_spelling.setdefault(name.lower(), name)
        if first != name:
            mistakes.add(
                f"{place}.{name}", f"differs from {first} only in case, which DNS ignores", "rename one of them"
            )
    return {name: entries[name] for name in sorted(entries)}


def _names(key: Any, place: str) -> list[str]:
    if place == "workloads":
        return values.expand(key, place)
    expect(not has_range(key), place, f"{excerpt(key)} has a range, which only workloads can have", "list each entry")
    return [values.name(key, place)]


def _expect_few(count: int, place: str) -> None:
    expect(count <= MOST_NAMES, place, f"must have at most {MOST_NAMES:,} entries", "divide the network")
