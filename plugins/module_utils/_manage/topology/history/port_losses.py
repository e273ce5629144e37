# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the running ports that a topology document cuts off. Only the rows around its changes are read."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property
from typing import NamedTuple

from ...._base.addresses import ips_of, macs_of
from ...._base.ovsdb.changes import Changes
from ...._base.ovsdb.client import Client
from ...._base.ovsdb.view import Row, View
from ...._ovn.network.row_marks import workload_name
from ...._ovn.network.rows import PORTS, ROUTER_PORTS, SWITCHES
from ...address_conflicts.port_rules import blocked_addresses
from ..planner.plan import TreePlan
from .interruption import effect_of_exclusion

# The columns in which another value can cut a port off.
_VITAL = {
    PORTS: ("name", "type", "addresses", "port_security", "options", "tag_request"),
    ROUTER_PORTS: ("name", "networks"),
}
_COLUMNS = {
    PORTS: (*_VITAL[PORTS], "up", "dynamic_addresses", "external_ids"),
    ROUTER_PORTS: _VITAL[ROUTER_PORTS],
    SWITCHES: ("name",),
}
_LINKS = ("router", "localnet")


class PortLoss(NamedTuple):
    """What a port loses, whether or not it is running.

    :param code: as in `Interruption`.
    :param chassis: for that code, the only ones that may bind the port afterwards.
    """

    port: str
    is_up: bool
    code: str
    effect: str
    chassis: tuple[str, ...] = ()


def port_losses(client: Client, plan: TreePlan) -> list[PortLoss]:
    """Return the losses of the existing ports, except those of a network's workloads."""
    edited: dict[str, list[str]] = {PORTS: [], ROUTER_PORTS: []}
    for change in plan.changes:
        table = change.entity.table
        if table not in _VITAL or change.before is None:
            continue
        if change.after is None or change.after.keys() & _VITAL[table]:
            edited[table].append(change.uuid)
    if not any(edited.values()):
        return []
    after = View(client, _COLUMNS, Changes(client.schema, plan.operations))
    return list(_Comparison(after, edited[PORTS], edited[ROUTER_PORTS]).losses())


class _Comparison:
    """Compares rows by name, since a guest finds its port again if that is recreated."""

    def __init__(self, after: View, ports: list[str], router_ports: list[str]) -> None:
        self._after = after
        self._before = after.before()
        self._ports = self._before.get(PORTS, ports)
        self._router_ports = self._before.get(ROUTER_PORTS, router_ports)

    def losses(self) -> Iterator[PortLoss]:
        """Yield the losses of the edited ports, and of the ports in switches whose links are edited."""
        guests = [port for port in self._ports if _is_guest(port)]
        remaining = {port.name: port for port in self._after.find(PORTS, "name", [port.name for port in guests])}
        for old in guests:
            if old.name in remaining:
                yield from _changes_of_port(old, remaining[old.name])
            else:
                yield _loss(old, "removed", "its port is removed")
        for switch in self._switches_with_edited_links:
            yield from self._changes_of_links(switch)

    @cached_property
    def _switches_with_edited_links(self) -> list[Row]:
        links = [port for port in self._ports if port.type in _LINKS]
        links += self._before.find(PORTS, "options", [port.name for port in self._router_ports], "router-port")
        return self._before.find(SWITCHES, "ports", [port.uuid for port in links])

    def _changes_of_links(self, old: Row) -> Iterator[PortLoss]:
        for new in self._after.get(SWITCHES, [old.uuid]):
            gateways = ", ".join(sorted(_gateways(old) - _gateways(new)))
            segments = ", ".join(sorted(_segments(old) - _segments(new)))
            staying = {port.uuid for port in new.ports}
            for port in old.ports:
                if not _is_guest(port) or port.uuid not in staying:
                    continue
                if gateways:
                    yield _loss(port, "gateways", f"its gateway {gateways} disappears")
                if segments:
                    yield _loss(port, "segment", f"it is disconnected from {segments}")


def _is_guest(port: Row) -> bool:
    return not port.type and not workload_name(port.external_ids)


def _loss(port: Row, code: str, effect: str) -> PortLoss:
    return PortLoss(port.name, bool(port.up), code, effect)


def _changes_of_port(old: Row, new: Row) -> Iterator[PortLoss]:
    chassis = _requested_chassis(new)
    if chassis not in ((), _requested_chassis(old)):
        yield _loss(old, "chassis", effect_of_exclusion(chassis))._replace(chassis=chassis)
    if blocked := ", ".join(sorted(_newly_blocked(old, new))):
        yield _loss(old, "further_addresses", f"its port security no longer permits {blocked}")
    if any("dynamic" in entry or entry == "unknown" for entry in new.addresses):
        return
    entries = [*old.addresses, old.dynamic_addresses]
    if macs := ", ".join(sorted({*macs_of(entries)} - {*macs_of(new.addresses)})):
        yield _loss(old, "mac", f"it loses the MAC address {macs}, and is offline until you reconfigure it")
    if ips := ", ".join(sorted({*ips_of(entries)} - {*ips_of(new.addresses)})):
        yield _loss(old, "addresses", f"it loses the address {ips}, and is cut off until you reconfigure it")


def _newly_blocked(old: Row, new: Row) -> set[str]:
    entries = [*new.addresses, new.dynamic_addresses or ""]
    return set(blocked_addresses(new.port_security, entries)) - set(blocked_addresses(old.port_security, entries))


def _requested_chassis(port: Row) -> tuple[str, ...]:
    return tuple(port.options.get("requested-chassis", "").replace(",", " ").split())


def _gateways(switch: Row) -> set[str]:
    """Return the addresses of the routers at a switch."""
    names = [port.options.get("router-port", "") for port in switch.ports if port.type == "router"]
    addresses: set[str] = set()
    for router_port in switch.view.find(ROUTER_PORTS, "name", names):
        addresses.update(ips_of(router_port.networks))
    return addresses


def _segments(switch: Row) -> set[str]:
    """Describe the physical networks and VLANs at a switch."""
    segments = set()
    for port in switch.ports:
        if port.type == "localnet":
            network = f"the physical network {port.options.get('network_name')}"
            segments.add(f"VLAN {port.tag_request} of {network}" if port.tag_request else network)
    return segments
