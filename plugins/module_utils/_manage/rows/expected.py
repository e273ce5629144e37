# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rows that are missing in check mode because earlier tasks did not create them."""

from __future__ import annotations

from uuid import uuid4

SHOWN = 50  # maximum number of warnings


class ExpectedRows:
    """The missing rows that a task refers to in check mode.

    Each gets a uuid, so that the task is planned as if the row existed.
    """

    def __init__(self) -> None:
        self._missing: list[str] = []
        self._uuids: dict[tuple[str, str], str] = {}

    @property
    def warnings(self) -> list[str]:
        """The warnings about the first missing rows, and the number of the others."""
        warnings = [f"{text}; check mode assumes that an earlier task creates it" for text in self._missing[:SHOWN]]
        more = len(self._missing) - SHOWN
        if more > 0:
            warnings.append(f"{more:,} more missing rows, which check mode assumes that earlier tasks create")
        return warnings

    def __contains__(self, uuid: str) -> bool:
        return uuid in self._uuids.values()

    def uuid(self, table: str, identity: str, missing: str) -> str:
        """Return the uuid of a missing row.

        :param identity: its name, or the conditions that it matches.
        :param missing: start of the warning.
        """
        if (table, identity) not in self._uuids:
            self._uuids[table, identity] = str(uuid4())
            self._missing.append(missing)
        return self._uuids[table, identity]
