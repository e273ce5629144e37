# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the drains of backends. They belong to the running site, and not to a document or its backups."""

from __future__ import annotations

from collections.abc import Mapping

from ...._base.diagnostic import Diagnostic
from ...._base.ovsdb.client import Client, Select
from ...._ovn.pools import PortMapping, drains_in
from ...._ovn.southbound.read import rows_of
from ..document.nodes import Kinds, nodes_of
from .pruned_row import PrunedRow

_COLUMN = "ip_port_mappings"
_BALANCERS = Select("Load_Balancer", (), (_COLUMN,))


def keep_drains(client: Client, kinds: Kinds, removed: Mapping[str, PrunedRow]) -> list[Diagnostic]:
    """Give each desired mapping the drain that its port has now, and return the reminders.

    A backup decides only for a port that is no longer a backend.
    """
    nodes = list(nodes_of(kinds, _BALANCERS.table))
    mapping_nodes = [node for node in nodes if node.desired.columns.get(_COLUMN)]
    if not mapping_nodes:
        return []
    stored = [node.row.values for node in nodes if node.row]
    renamed = {uuid for uuid, row in removed.items() if row.kind.entity.table == _BALANCERS.table}
    if renamed:
        stored += rows_of(client, _BALANCERS, renamed)
    drains = drains_in(stored)

    drained = set()
    for node in mapping_nodes:
        mappings = dict(node.desired.columns[_COLUMN])
        for address, text in mappings.items():
            if not text:
                continue
            mapping = PortMapping.parse(text)
            drain = drains.get(mapping.port, mapping.drain)
            mappings[address] = mapping.with_drain(drain)
            if drain is not None:
                drained.add(mapping.port)
        if mappings != node.desired.columns[_COLUMN]:
            node.set_column(_COLUMN, mappings)
            node.settled = False
    problem = "the backend is drained, so it gets no new connections"
    remedy = "to put it back, run the backend module with state: serving"
    return [Diagnostic("backend_drained", port, problem, remedy) for port in sorted(drained)]
