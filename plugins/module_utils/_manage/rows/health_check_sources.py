# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the running backends whose health checks a plan gives another source address.

ovn-controller keeps the old address (ea7673256), for which OVN no longer answers ARP, and so finds the backend offline.
A new load balancer row does not help, because the Southbound identifies a check by its backend.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.changes import Changes
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.view import Row, View
from ..._base.text import few
from ..._ovn.network.rows import PORTS
from ..._ovn.pools import PortMapping
from ..._ovn.tables.releases import lacks

_BALANCER = "Load_Balancer"
_COLUMNS = {_BALANCER: ("name", "ip_port_mappings", "health_check"), PORTS: ("name", "up")}


def changed_check_sources(client: Client, changes: Changes) -> Iterator[Diagnostic]:
    """Return a warning for each load balancer that would lose running backends."""
    if lacks(client.database, "24.03", "25.09", client.schema.version):
        return
    view = View(client, _COLUMNS, changes)
    edited = changes.updated_in(_BALANCER, "ip_port_mappings")
    earlier = _mappings(view.before().get(_BALANCER, [*edited, *changes.deleted(_BALANCER)]))
    if not earlier:
        return
    for balancer in view.get(_BALANCER, [*edited, *changes.inserted(_BALANCER)]):
        old_sources = {}
        for (backend, port), source in _mappings([balancer]).items():
            if earlier.get((backend, port), source) != source:
                old_sources[port] = earlier[backend, port]
        running = sorted(port.name for port in view.find(PORTS, "name", old_sources) if port.up)
        if running:
            yield _warning(balancer.name, running, sorted({old_sources[port] for port in running}))


def _mappings(balancers: Iterable[Row]) -> dict[tuple[str, str], str]:
    """Return the source address of each checked backend, by the backend's address and port name."""
    sources = {}
    for balancer in balancers:
        if not balancer["health_check"]:
            continue
        for backend, mapping in balancer.ip_port_mappings.items():
            port, source, _drain = PortMapping.parse(mapping)
            sources[backend, port] = source.removeprefix(":")
    return sources


def _warning(balancer: str, ports: list[str], old_sources: list[str]) -> Diagnostic:
    return Diagnostic(
        "health_check_source_changes",
        f"load balancer {balancer}",
        f"the source address of its health checks would no longer be {few(old_sources)}. ovn-controller before "
        f"24.03.8, 25.03.3 and 25.09.3 keeps using that address, and then takes {few(ports)} offline",
        "keep the address, or turn the health checks off in one run and on again in the next",
    )
