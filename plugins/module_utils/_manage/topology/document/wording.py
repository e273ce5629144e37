# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The words with which messages name the rows of a document, and the task that applies it. Pure."""

from __future__ import annotations

from typing import Any


class Wording:
    """The words of the module `topology`, whose user has written the document.

    A module that makes the document from other options overrides them, so that messages name these options.
    """

    keeps_rows = "exact keeps rows"
    remedy_for_unowned_rows = (
        "remove them, add them to the document with adopt: true, or list their column in managed_elsewhere"
    )

    def row_path(self, position: str, row: Any, parent: Any) -> str:
        """Return what messages call a row in a list. It is asked for each parent before the rows below it.

        :param position: where the row is, such as `logical_switches[3].ports[17]`.
        :param row: the row as the document has it.
        :param parent: the same for the row above it; `None` in a root table.
        """
        return position

    def pruned_row(self, table: str, label: str) -> str:
        """Return how an error about a row that the document no longer has begins."""
        return f"prune: {table} {label}"

    def errors(self, count: int, listing: str) -> str:
        """Return the message about all errors."""
        if count == 1:
            return f"1 error in the document: {listing}"
        return f"{count:,} errors in the document: {listing}"
