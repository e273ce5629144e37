# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a database between long traces."""

from __future__ import annotations

from typing import Any

from ..._base.errors import ConnectionLost
from ..._base.ovsdb.client import Client, Select


class Reader(Client):
    """A client that only reads.

    A server disconnects clients that do not answer its probes, as happens while ovn-trace runs.
    """

    def select(self, *selects: Select) -> list[list[dict[str, Any]]]:
        """Run selects in one transaction; again on a new connection if the old one is lost."""
        try:
            return super().select(*selects)
        except ConnectionLost:
            return super().select(*selects)
