# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find changes after which the same packets arrive at the same switch ports, but reach other hosts or services."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from ..._base.ovsdb.client import Client, Select
from ..._ovn.network.records import StoredListener
from ..._ovn.network.stored import listeners_of
from ..._ovn.southbound.read import native_rows

_LOCALNETS = Select("Logical_Switch_Port", (("type", "==", "localnet"),), ("name", "options", "tag"))
_BALANCERS = Select("Load_Balancer", (), ("name", "protocol", "vips", "external_ids"))


class Wiring(NamedTuple):
    """Where the localnet ports and listeners of a compiled Northbound lead."""

    segments: dict[str, str]  # by port
    listeners: list[StoredListener]


def read_wiring(northbound: Client) -> Wiring:
    """Read it."""
    localnets, balancers = native_rows(northbound, _LOCALNETS, _BALANCERS)
    wiring = Wiring({}, [])
    for port in localnets:
        network = port["options"].get("network_name", "")
        wiring.segments[port["name"]] = f"VLAN {port['tag']} of {network}" if port["tag"] else network
    for balancer in balancers:
        wiring.listeners.extend(listeners_of(balancer))
    return wiring


def moved_localnets(before: Wiring, after: Wiring) -> Iterator[tuple[str, str]]:
    """Return each port that moves to another physical network or VLAN, with a description."""
    for port, new in sorted(after.segments.items()):
        old = before.segments.get(port, new)
        if old != new:
            yield port, f"{port} leads to {new} instead of {old}, which has other hosts"


def redirected_listeners(before: Wiring, after: Wiring) -> Iterator[tuple[StoredListener, str]]:
    """Return each listener that leads to another port of the same backend, with a description."""
    replaced: dict[str, list[StoredListener]] = {}
    for old in set(before.listeners).difference(after.listeners):
        replaced.setdefault(old.endpoint, []).append(old)

    for new in after.listeners:
        for old in replaced.get(new.endpoint, ()):
            if old.backend_ports != new.backend_ports and not set(old.backends).isdisjoint(new.backends):
                yield new, f"{new.endpoint} of {new.name} leads to port {_ports(new)} instead of {_ports(old)}"


def _ports(listener: StoredListener) -> str:
    return ", ".join(map(str, sorted(listener.backend_ports)))
