# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The node ports at the addresses of the nodes. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row

from .addresses import ClusterNode
from .settings import Settings


def target(settings: Settings) -> str:
    """Return where nodes forward their node ports: the first Service address, which Kubernetes never assigns."""
    return str(settings.services[0])


def divided(row: Row, nodes: Mapping[str, ClusterNode], settings: Settings) -> Iterator[Row]:
    """Divide a load balancer into one without the entries for `target`, and one with them.

    No router has the second one, since it could answer ARP for a node.

    Clients in OVN meet it before the node, so policies see their own addresses. For the forwarded ones, a backend in
    the network of a node has the address that is also their source: only then OVN sends a packet back to the port from
    which it came.
    """
    prefix = f"{target(settings)}:"
    ports = {vip.removeprefix(prefix): backends for vip, backends in row["vips"].items() if vip.startswith(prefix)}
    if not ports:
        yield row
        return
    yield {**row, "vips": {vip: backends for vip, backends in row["vips"].items() if not vip.startswith(prefix)}}
    sources = {node.port_address: node.backend_address for node in nodes.values()}
    vips = {}
    for node in nodes.values():
        if node.address:
            for port, backends in ports.items():
                vips[f"{node.address}:{port}"] = backends
    for port, backends in ports.items():
        forwarded = []
        for backend in backends.split(","):
            address, colon, number = backend.partition(":")
            forwarded.append(sources.get(address, address) + colon + number)
        vips[prefix + port] = ",".join(forwarded)
    yield {**row, "name": f"{row['name']}.nodes", "vips": {"*": None, **vips}, "routers": []}
