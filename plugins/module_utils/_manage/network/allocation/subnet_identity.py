# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let a subnet keep its gateway when it grows, and its switch when it is renamed. Pure."""

from __future__ import annotations

from itertools import product

from ...._base.address_ranges import AddressRanges
from ...._base.addresses import parse_numbers, subnet_of, text_of
from ...._ovn.network.row_marks import subnet_marks
from ...._ovn.network.rows import SWITCHES
from ...._ovn.network.stored import StoredNetwork
from ..definition.model import DesiredNetwork
from ..definition.parse import read_network
from ..definition.values import hosts
from .allocate import AssignedAddresses
from .renames import subnet_successors


def earlier_names(network: DesiredNetwork, stored: StoredNetwork) -> dict[str, str]:
    """Return the stored name of each subnet that exists."""
    addresses = {name: AddressRanges.of_cidrs(subnet.cidrs.values()) for name, subnet in network.subnets.items()}
    return {name: old for old, name in subnet_successors(stored, addresses).items()}


def with_earlier_gateways(network: DesiredNetwork, stored: StoredNetwork) -> DesiredNetwork:
    """Return the network with the gateways that earlier runs have chosen, as far as they still fit."""
    names = earlier_names(network, stored)
    gateways = {}
    for name, subnet in network.subnets.items():
        texts = _chosen_gateways(stored, names[name]) if name in names else network.saved.get(("gateways", name), [])
        _mac, addresses = parse_numbers(" ".join(texts))
        pairs = product(addresses, subnet.cidrs.values())
        if kept := [address for address, cidr in pairs if hosts(cidr).has(address) and address != cidr.first + 1]:
            gateways[name] = kept
    return read_network(network.options, gateways) if gateways else network


def _chosen_gateways(stored: StoredNetwork, name: str) -> list[str]:
    """Return the gateways of a stored subnet that its `gateway` key has not set."""
    subnet = stored.subnets[name]
    defaults = [text_of(cidr.first + 1) for cidr in filter(None, map(subnet_of, subnet.cidr))]
    chosen = [address for address in defaults if address in (subnet.gateway or ())]
    switch = stored.rows.named(SWITCHES, stored.names.switch(name))
    marked = subnet_marks(switch.ids) if switch else None
    return [*chosen, *marked.kept_gateways] if marked else chosen


def keep_health_check_sources(network: DesiredNetwork, stored: StoredNetwork, assigned: AssignedAddresses) -> None:
    """Move the source address of each renamed subnet to its new name."""
    for name, old in earlier_names(network, stored).items():
        if ("subnets", old) in assigned.held:
            assigned.held["subnets", name] = assigned.held.pop(("subnets", old))


def renamed_switches(network: DesiredNetwork, stored: StoredNetwork) -> dict[str, str]:
    """Return the uuid of each switch that gets a new name, by that name."""
    uuids = {}
    for name, old in earlier_names(network, stored).items():
        switch = stored.rows.named(SWITCHES, stored.names.switch(old))
        if switch and name != old:
            uuids[network.names.switch(name)] = switch.uuid
    return uuids
