# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The words with which messages about the document of a network name its options. Pure."""

from __future__ import annotations

from typing import Any

from ..topology.document.wording import Wording
from .definition.model import DesiredNetwork
from .generate.document import SourcedDocument


class NetworkWording(Wording):
    """The words of the module `network`, whose user has written keys such as `workloads.web-1`, and not rows."""

    keeps_rows = "the task keeps rows"
    remedy_for_unowned_rows = "remove them, or list their column in managed_elsewhere"

    def __init__(self, network: DesiredNetwork, rows: SourcedDocument) -> None:
        self._network = network
        self._rows = rows
        self._paths: dict[int, str] = {}  # by the id of each row that has been named

    def row_path(self, position: str, row: Any, parent: Any) -> str:
        """Return the key from which a row or its parent was made, with the places in `document` that add to it."""
        path = self._rows.key_of(row) or self._paths.get(id(parent))
        if path is None:
            return position
        for place in self._rows.additions_to(row):
            path += f" with {place}"
        self._paths[id(row)] = path
        return path

    def pruned_row(self, table: str, label: str) -> str:
        """Name the switch of a removed subnet by the key that it had."""
        prefix = self._network.names.switch("")
        if table == "Logical_Switch" and label.startswith(prefix):
            return f"subnets.{label.removeprefix(prefix)}"
        return super().pruned_row(table, label)

    def errors(self, count: int, listing: str) -> str:
        """Return the message about all errors, without the word document."""
        return listing if count == 1 else f"{count:,} errors: {listing}"
