# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find packets that leave for the internet with a private source address, since no SNAT rule applies."""

from __future__ import annotations

from collections.abc import Iterator

from ...._ovn.fault import Code, Fault
from ..ends.internet import contains, is_private
from ..path.connection import ConnectionPath
from .routes import last_router


def private_source_leaves(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the fault if a router sends a packet to the internet with the private address of its sender."""
    if path.gateways and _keeps_private_source(path):
        yield Fault(
            Code.NO_SNAT,
            f"The packet leaves OVN with the private source address {path.trace.packet.source}, "
            "so the physical network must route or translate it.",
            "No SNAT rule has translated it.",
            "Unless this is intended, add an SNAT rule for the subnet: northbound.ovn.nat.",
        )


def snat_has_no_gateway(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if a packet to the internet keeps its private source, since its router has no gateway."""
    if not _keeps_private_source(path):
        return
    router = last_router(path)
    if router is None or router.gateways or router.port_to(path.trace.destination):
        return

    source = path.trace.packet.source
    for nat in router.nat:
        if nat["type"] != "dnat" and contains(nat["logical_ip"], source):
            port = router.port_to(path.trace.next_hop) or "its port in the physical network"
            yield Fault(
                Code.NO_GATEWAY,
                f"SNAT to {nat['external_ip']} has no effect, because the router {router.name} has no gateway.",
                f"The packet leaves OVN with the private source address {source}. "
                "OVN applies NAT rules only at a gateway chassis.",
                f"Set gateway_chassis of {port} with northbound.ovn.logical_router_port.",
            )


def _keeps_private_source(path: ConnectionPath) -> bool:
    """Return whether a packet to the internet leaves OVN with the private address of its sender."""
    source = path.trace.packet.source
    if not path.exits or path.trace_to_exit.source != source:
        return False
    return is_private(source) and not is_private(path.trace.destination)
