# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rows that are missing in check mode because earlier tasks did not create them."""

from __future__ import annotations

from uuid import uuid4

from ..._base.diagnostic import Diagnostic


class ExpectedRows:
    """The missing rows that a task refers to in check mode.

    Each gets a uuid, so that the task is planned as if the row existed.
    """

    def __init__(self) -> None:
        self.warnings: list[Diagnostic] = []
        self._uuids: dict[tuple[str, str], str] = {}

    def __contains__(self, uuid: str) -> bool:
        return uuid in self._uuids.values()

    def uuid(self, table: str, identity: str, option: str, problem: str) -> str:
        """Return the uuid of a missing row.

        :param identity: its name, or the conditions that it matches.
        :param option: the option that names it.
        """
        if (table, identity) not in self._uuids:
            self._uuids[table, identity] = str(uuid4())
            message = f"{problem}; check mode assumes that an earlier task creates it"
            self.warnings.append(Diagnostic("row_assumed", option, message))
        return self._uuids[table, identity]
