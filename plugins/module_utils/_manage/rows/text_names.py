# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about texts that name a row which does not exist."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator

from ..._base.diagnostic import SHOWN, Diagnostic
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Ref
from ..._ovn.tables.nearest import suggestion
from ..._ovn.tables.releases import older
from ..._ovn.tables.text_references import TEXT_REFERENCES
from .desired import Desired
from .names import NameSearch, name_of, scan


def text_references(
    desired: Desired, schema: Schema, vital: bool = False, path: str = ""
) -> Iterator[tuple[Ref, str, str]]:
    """Return (reference, name, option) for each row that a text of the desired row names.

    :param vital: return only rows without which `ovn-northd` crashes, or only the others.
    :param path: precedes the options.
    """
    if desired.entity.database != "OVN_Northbound":
        return
    for reference in TEXT_REFERENCES.get(desired.entity.table, ()):
        is_vital = bool(reference.vital_since) and not older(schema.name, reference.vital_since, schema.version)
        if is_vital == vital:
            for name in reference.found(desired.columns):
                yield reference.target, name, path + reference.column.replace(":", ": ")


class TextNames(NameSearch):
    """The search for the names in the texts of a task.

    :param wanted: reference, name and option of each.
    """

    def __init__(self, wanted: Iterable[tuple[Ref, str, str]]) -> None:
        self._options: dict[tuple[Ref, str], str] = {}
        for ref, name, option in wanted:
            self._options.setdefault((ref, name), option)
        super().__init__((ref, name, option) for (ref, name), option in self._options.items())

    def missing(self, removed: Container[str] = ()) -> list[tuple[Ref, str]]:
        """Return the names of rows that do not exist.

        :param removed: the uuids of rows that the same transaction removes.
        """
        uuids = self.found(self.results)
        return [wanted for wanted in self._options if all(uuid in removed for uuid in uuids.get(wanted, ()))]

    def warnings(self, client: Client, removed: Container[str] = ()) -> list[Diagnostic]:
        """Return a warning for each of them, with the most similar name."""
        missing = self.missing(removed)
        existing: dict[Ref, list[str]] = {ref: [] for ref, _name in missing}
        for ref, rows in zip(existing, client.select(*map(scan, existing))):
            existing[ref] += [name_of(ref, row) or "" for row in rows if row["_uuid"][1] not in removed]
        warnings = []
        for position, (ref, name) in enumerate(missing):
            problem = f'{_kind(ref)} "{name}" does not exist, so OVN ignores this value'
            remedy = suggestion(name, existing[ref] if position < SHOWN else ())  # the search is slow
            warnings.append(Diagnostic("named_row_missing", self._options[ref, name], problem, remedy))
        return warnings


def _kind(ref: Ref) -> str:
    """Return the words for the rows of a reference."""
    column = ref.key.rpartition(":")[2]
    return ref.table if column == "name" else f"{ref.table} with {column}"
