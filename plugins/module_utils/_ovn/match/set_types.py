# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about address sets whose addresses have another type than the field that a match compares them with."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client, Select
from ..tables.syntax import kind
from .lexer import SET
from .tree import Expression, Name

_KINDS = {48: "MAC addresses", 32: "IPv4 addresses", 128: "IPv6 addresses"}  # by the width of a field


def needed_kinds(expression: Expression) -> Iterator[tuple[str, str]]:
    """Return the name of each address set in a match, with the type of addresses that its field needs."""
    for comparison in expression.comparisons:
        for constant in comparison.constants:
            if isinstance(constant, Name) and constant.kind == SET and comparison.field.width in _KINDS:
                yield constant.name, _KINDS[comparison.field.width]


def actual_kinds(client: Client, names: Iterable[str], own: Mapping[str, Sequence[str]]) -> dict[str, str]:
    """Return the type of the addresses in each of some sets, unless the set is empty or missing.

    :param own: the addresses of the sets that the task itself writes.
    """
    others = [name for name in names if name not in own]
    results = client.select(*(Select("Address_Set", (("name", "==", name),), ("addresses",)) for name in others))
    column = client.schema.column("Address_Set", "addresses")
    known = dict(own)
    for name, rows in zip(others, results):
        for row in rows:
            known[name] = column.to_native(row["addresses"])
    return {name: kind(str(addresses[0])) for name, addresses in known.items() if addresses}


class SetTypes:
    """The types of the addresses that a task's matches need, with the first match for each set and type."""

    def __init__(self) -> None:
        self._needed: dict[str, dict[str, str]] = {}

    def add(self, expression: Expression, label: str) -> None:
        """Add the address sets of a match."""
        for name, wanted in needed_kinds(expression):
            self._needed.setdefault(name, {}).setdefault(wanted, label)

    def warnings(self, client: Client, own: Mapping[str, Sequence[str]]) -> Iterator[Diagnostic]:
        """Return a warning for each address set that does not fit a match.

        :param own: the addresses of the sets that the task itself writes.
        """
        kinds = actual_kinds(client, self._needed, own)
        for name, needed in self._needed.items():
            if name not in kinds:
                continue
            actual = kinds[name]
            for wanted, label in needed.items():
                if wanted != actual:
                    yield Diagnostic(
                        "match_address_set_type",
                        label,
                        f"the address set {name} contains {actual}, but the match needs {wanted}; OVN skips the rule",
                    )
