# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Delete the MAC addresses that routers have learned for an address whose holder has changed.

A router asks only once, and before OVN 26.03 it keeps the answer forever. A static MAC binding in the Northbound
is no alternative: it stops the failover of a shared address, and cannot cover a subnet or another owner's router.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import closing, suppress
from typing import NamedTuple

from ..._base.address_ranges import AddressRanges
from ..._base.addresses import ips_of
from ..._base.diagnostic import Diagnostic
from ..._base.errors import TaskError
from ..._base.ovsdb.changes import Operation
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.query import including
from ..._base.ovsdb.view import View
from ..._base.text import few
from ..._ovn.network.rows import PORTS, SWITCHES
from ..._ovn.southbound.wait import synchronise
from .address_moves import AddressMoves, HeldAddress, ranges_of

_TABLE = "MAC_Binding"
_PATIENCE = 10  # seconds; a running chassis applies a change within one, and one that is down never does


class MacBinding(NamedTuple):
    """The MAC address that a router port has learned for an IP address. The fields are the columns."""

    logical_port: str
    ip: str
    mac: str


def delete_stale_bindings(
    northbound: Client, southbound: Callable[[], Client], moves: AddressMoves
) -> list[Diagnostic]:
    """Delete the bindings that a committed change has outdated. Return a warning if a moved address may keep one."""
    if not moves.lost and not moves.gained:
        return []
    gained = ranges_of(moves.gained)
    try:
        stale = _stale_bindings(northbound, southbound, moves)
        has_new_holder = any(gained.has(binding.ip) for binding in stale)
        # Until its chassis has the change, the old holder would answer the router's next request.
        has_waited = has_new_holder and _wait_for_chassis(northbound, southbound)
        if has_new_holder:
            stale = _stale_bindings(northbound, southbound, moves)
        if stale:
            with closing(southbound()) as client:
                client.transact_with_retry([_deletion(binding) for binding in stale])
        if has_waited:
            _wait_for_chassis(northbound, southbound)
    except TaskError as e:
        return _warnings(moves, gained, e)
    return []


def _stale_bindings(northbound: Client, southbound: Callable[[], Client], moves: AddressMoves) -> list[MacBinding]:
    new_holders: dict[str, list[HeldAddress]] = {}
    for held in moves.gained:
        for address in ips_of([held.address]):
            new_holders.setdefault(address, []).append(held)
    with closing(southbound()) as client:
        by_mac, by_address = View(client, {_TABLE: MacBinding._fields}).search(
            including(_TABLE, "mac", moves.lost), including(_TABLE, "ip", new_holders)
        )
        bindings = {MacBinding(row.logical_port, row.ip, row.mac) for row in [*by_mac, *by_address]}

    view = View(northbound, {})
    stale = []
    for binding in sorted(bindings):
        is_lost = binding.mac in moves.lost and moves.lost[binding.mac].has(binding.ip)
        if is_lost or _misses_new_holders(view, binding, new_holders.get(binding.ip, [])):
            stale.append(binding)
    return stale


def _misses_new_holders(view: View, binding: MacBinding, holders: list[HeldAddress]) -> bool:
    """Whether the address has new holders in the switch of the binding, which leads to none of them."""
    if not holders or any(held.mac == binding.mac for held in holders):
        return False
    return not _switches_of(view, [binding.logical_port]).isdisjoint(
        _switches_of(view, [held.port for held in holders])
    )


def _switches_of(view: View, names: list[str]) -> set[str]:
    """Return the uuids of the switches that have these switch ports, or that these router ports are connected to."""
    ports = [*view.find(PORTS, "name", names), *view.find(PORTS, "options", names, key="router-port")]
    return {switch.uuid for switch in view.find(SWITCHES, "ports", [port.uuid for port in ports])}


def _wait_for_chassis(northbound: Client, southbound: Callable[[], Client]) -> bool:
    """Return whether all chassis are up to date after a short time, which does not count toward the task's timeout."""
    remaining = northbound.deadline - time.monotonic()
    northbound.deadline = time.monotonic() + _PATIENCE
    is_up_to_date = False
    with suppress(TaskError):
        synchronise(northbound, "hv", southbound)
        is_up_to_date = True
    northbound.deadline = time.monotonic() + remaining
    return is_up_to_date


def _deletion(binding: MacBinding) -> Operation:
    where = [[column, "==", value] for column, value in binding._asdict().items()]
    return {"op": "delete", "table": _TABLE, "where": where}


def _warnings(moves: AddressMoves, gained: AddressRanges, error: TaskError) -> list[Diagnostic]:
    moved = AddressRanges()
    for lost in moves.lost.values():
        moved |= lost & gained
    if not moved:
        return []
    return [
        Diagnostic(
            "mac_bindings_not_deleted",
            "sb_remotes",
            f"routers may still send the packets for {few(moved.texts())} to the old MAC address: {error.message}",
            "find their rows with ovn-sbctl list MAC_Binding, and delete them with ovn-sbctl destroy MAC_Binding UUID",
        )
    ]
