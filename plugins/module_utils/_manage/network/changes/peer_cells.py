# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cells that a network and its peers both write. A peer's change does not update the network's hashes. Pure.

They are the references to each other's load balancers and DNS rows, and the sets of each other's public addresses.
"""

from __future__ import annotations

from collections.abc import Mapping

from ...._ovn import marks
from ...._ovn.network.names import RowNames
from ...._ovn.network.rows import ROUTER_PORTS, SWITCHES, NetworkRow
from ...._ovn.network.stored import StoredNetwork
from ..generate.peer_snat import public_addresses
from .cells import RowCell
from .row_changes import Cause, ChangedRow

_REFERENCES = ("load_balancer", "dns_records")


class PeerCells:
    """Finds the cause of a change in these cells without hashes: either the link changes, or the cell is repaired."""

    def __init__(self, before: StoredNetwork, after: StoredNetwork) -> None:
        self._before = before
        self._after = after
        self._peers = {*before.peers, *after.peers}
        self._changes_links = _links(before) != _links(after)

    def with_causes(self, change: ChangedRow) -> ChangedRow:
        """Return a change with the right causes for these cells."""
        if not self._peers:
            return change
        cells = []
        for cell_change in change.cells:
            if self._is_reference(change.row, cell_change.cell):
                cells.append(cell_change._replace(cause=self._cause(change)))
            elif _is_set_of_public_addresses(change.row, cell_change.cell):
                cells.append(cell_change._replace(cause=self._cause_in_address_set(change)))
            else:
                cells.append(cell_change)
        return change._replace(cells=cells)

    def _is_reference(self, row: NetworkRow, cell: RowCell) -> bool:
        if row.table != SWITCHES or cell.column not in _REFERENCES:
            return False
        target = self._after.rows.by_uuid.get(cell.key)
        return row.owner in self._peers or (target is not None and target.owner in self._peers)

    def _cause(self, change: ChangedRow) -> Cause:
        if self._changes_links or change.sign != "~":
            return Cause.DEFINITION
        return Cause.OTHER

    def _cause_in_address_set(self, change: ChangedRow) -> Cause:
        if public_addresses(self._before) != public_addresses(self._after):
            return Cause.DEFINITION
        return self._cause(change)


def _links(network: StoredNetwork) -> list[Mapping[str, str]]:
    """Return the marks of the router ports for peers, which say what each link carries."""
    ports = sorted(network.rows.own(ROUTER_PORTS), key=lambda port: port.name)
    return [port.ids for port in ports if marks.PEER in port.ids]


def _is_set_of_public_addresses(row: NetworkRow, cell: RowCell) -> bool:
    if row.table != "Address_Set" or cell.column != "addresses" or not row.owner:
        return False
    return row.name.startswith(RowNames(row.owner).translated_destinations(""))
