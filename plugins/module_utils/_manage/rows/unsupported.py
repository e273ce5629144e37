# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find combinations of rows with which ovn-northd crashes or stops, or ignores the NAT rules of a router."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain, permutations
from typing import NamedTuple

from ..._base.ovsdb.changes import Changes
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.query import having, including, with_set
from ..._base.ovsdb.view import Row, View
from ..._ovn.tables.releases import needs, older
from .plan_problem import PlanProblem
from .side_effects import PORT, ROUTER, ROUTER_PORT, SWITCH, caused, new_routers_with_several_gateways

_BFD = "BFD"
_BINDING = "Static_MAC_Binding"
_ASSIGNS = ("subnet", "ipv6_prefix", "mac_only")  # with one of these keys, OVN assigns a MAC address to a dynamic port
_UNFIXED = ((), ("unknown",), ("dynamic",), ("unknown", "dynamic"))  # addresses without a fixed one


class _PortInSwitch(NamedTuple):
    """The names of a port and of its switch."""

    switch: str
    port: str


def unsupported_rows(client: Client, changes: Changes) -> list[PlanProblem]:
    """Return the problems that only exist after the changes."""
    return [
        *_disabled_routers(client, changes),
        *_ignored_nat(client, changes),
        *_relays_with_ports_without_mac(client, changes),
        *_announced_ports_without_ip(client, changes),
    ]


# -- disabled routers ------------------------------------------------------------------


def _disabled_routers(client: Client, changes: Changes) -> Iterator[PlanProblem]:
    """Find disabled routers with which ovn-northd fails, which depends on its release."""
    disabled = [uuid for uuid, enabled in changes.assigned(ROUTER, "enabled").items() if enabled is False]
    if not older(client.schema.name, "24.09", client.schema.version):
        yield from _sessions_of_disabled_routers(client, changes, disables=bool(disabled))
    elif any(uuid not in changes.inserted(ROUTER) for uuid in disabled):
        yield from _bindings_of_disabled_routers(client, changes)


def _sessions_of_disabled_routers(client: Client, changes: Changes, disables: bool) -> Iterator[PlanProblem]:
    """Since OVN 24.09, ovn-northd crashes because of the BFD sessions of disabled routers, also after each restart."""
    new_sessions = {insert["row"].get("logical_port", "") for insert in changes.inserted(_BFD).values()}
    if not disables and not new_sessions:
        return
    for port, router in _newly_blocked_ports(client, changes, _BFD):
        text = (
            f'the router of the BFD session of port "{port}" is disabled, and ovn-northd would crash; '
            "enable the router, or remove the session"
        )
        if port in new_sessions:
            yield PlanProblem(text, _BFD, "logical_port", port)
        else:
            yield PlanProblem(text, ROUTER, "name", router)


def _bindings_of_disabled_routers(client: Client, changes: Changes) -> Iterator[PlanProblem]:
    """Earlier releases cannot remove a router from the Southbound while one of its ports has a static MAC binding."""
    for port, router in _newly_blocked_ports(client, changes, _BINDING):
        text = (
            f'port "{port}" has a static MAC binding, with which ovn-northd would stop if the router is disabled; '
            "remove the binding first"
        )
        yield PlanProblem(text, ROUTER, "name", router)


def _newly_blocked_ports(client: Client, changes: Changes, table: str) -> list[tuple[str, str]]:
    """Return the items of `_blocked_ports` whose ports only the changes block."""
    view = View(
        client, {ROUTER: ("name", "ports", "enabled"), ROUTER_PORT: ("name",), table: ("logical_port",)}, changes
    )
    blocked = _blocked_ports(view, table)
    if not blocked:
        return []
    already_blocked = _blocked_ports(view.before(), table)
    return sorted((port, router) for port, router in blocked.items() if port not in already_blocked)


def _blocked_ports(view: View, table: str) -> dict[str, str]:
    """Return the names of the ports of disabled routers that rows of `table` name, each with that of its router."""
    routers = view.find(ROUTER, "enabled", [False])
    view.follow(routers, "ports")
    router_of = {}
    for router in routers:
        for port in router.ports:
            router_of[port.name] = router.name
    return {row.logical_port: router_of[row.logical_port] for row in view.find(table, "logical_port", router_of)}


# -- NAT with several gateway ports ----------------------------------------------------


def _ignored_nat(client: Client, changes: Changes) -> Iterator[PlanProblem]:
    """Before OVN 22.06, ovn-northd ignores all NAT rules of a router with several gateway ports."""
    schema = client.schema
    if not older(schema.name, "22.06", schema.version) or not changes.touches(ROUTER, ROUTER_PORT):
        return
    for name in new_routers_with_several_gateways(client, changes, ("nat",)):
        text = (
            f'router "{name}" would have NAT rules and several gateway ports, '
            f"which {needs(schema.name, '22.06', schema.version)}"
        )
        yield PlanProblem(text, ROUTER, "name", name)


# -- DHCP relays -----------------------------------------------------------------------

# The ports of switches are read only for the few switches that a rule finds.
_SWITCH_COLUMNS = {SWITCH: ("name", "other_config"), PORT: ("name", "type", "addresses")}


def _relays_with_ports_without_mac(client: Client, changes: Changes) -> Iterator[PlanProblem]:
    """In a switch with a DHCP relay, ovn-northd reads the MAC address of each port, and can crash if there is none."""
    if not client.schema.has("DHCP_Relay", "servers") or not changes.touches(SWITCH, PORT, ROUTER_PORT, "DHCP_Relay"):
        return
    view = View(client, {**_SWITCH_COLUMNS, ROUTER_PORT: ("name",)}, changes)
    if not view.all("DHCP_Relay"):
        return
    names_by_switch: dict[str, list[str]] = {}
    for switch, port in caused(_relayed_ports_without_mac, view):
        names_by_switch.setdefault(switch, []).append(f'"{port}"')
    for switch, names in names_by_switch.items():
        yield PlanProblem(
            f'switch "{switch}" would have a DHCP relay and ports without a MAC address ({", ".join(names)}), '
            "with which ovn-northd can crash; give them a MAC address in addresses"
        )


def _relayed_ports_without_mac(view: View) -> set[_PortInSwitch]:
    switches = _switches_with_relay(view)
    if not switches:
        return set()
    without_address, dynamic = view.search(
        with_set(PORT, "addresses", [[], ["unknown"]]), with_set(PORT, "addresses", [["dynamic"]])
    )
    not_assigning = [switch for switch in switches if switch.other_config.keys().isdisjoint(_ASSIGNS)]
    return _workloads_in(view, switches, without_address) | _workloads_in(view, not_assigning, dynamic)


def _switches_with_relay(view: View) -> list[Row]:
    router_ports, switch_ports = view.search(having(ROUTER_PORT, "dhcp_relay"), including(PORT, "type", ["router"]))
    relaying = {port.name for port in router_ports}
    if not relaying:
        return []
    relay_ports = [port.name for port in switch_ports if port.options.get("router-port") in relaying]
    return view.find(SWITCH, "other_config", relay_ports, key="dhcp_relay_port")


def _workloads_in(view: View, switches: list[Row], ports: list[Row]) -> set[_PortInSwitch]:
    """Return those of some ports that belong to a workload and are in one of the switches."""
    names = {port.uuid: port.name for port in ports if not port.type}
    if not names:
        return set()
    view.read(switches, "ports")
    workloads: set[_PortInSwitch] = set()
    for switch in switches:
        workloads.update(_PortInSwitch(switch.name, names[uuid]) for uuid in switch["ports"] if uuid in names)
    return workloads


# -- IP addresses that EVPN announces --------------------------------------------------


def _announced_ports_without_ip(client: Client, changes: Changes) -> Iterator[PlanProblem]:
    """ovn-northd reads the first address of each port that it announces with its IP address.

    If there is none, it crashes, also after each restart.
    """
    if older(client.schema.name, "26.03", client.schema.version):
        return
    switch_keys = changes.keys_written(SWITCH, "other_config")
    changes_announcements = any(key.startswith("dynamic-routing") for key in switch_keys)
    if not changes_announcements and not _writes_port_without_fixed_address(changes):
        return
    for switch, port in caused(_announced_unfixed_ports, View(client, _SWITCH_COLUMNS, changes)):
        yield PlanProblem(
            f'switch "{switch}" announces IP addresses (other_config: dynamic-routing-redistribute: ip), '
            f'and port "{port}" has no fixed one, with which '
            "ovn-northd would crash; set addresses of the port to its MAC and IP address, "
            "or dynamic-routing-redistribute to fdb"
        )


def _writes_port_without_fixed_address(changes: Changes) -> bool:
    """Whether a port gets no fixed address, or is new or gets another type without getting addresses."""
    addresses = changes.assigned(PORT, "addresses")
    if any({"unknown", "dynamic"}.issuperset(entries) for entries in addresses.values()):
        return True
    return any(uuid not in addresses for uuid in chain(changes.inserted(PORT), changes.updated_in(PORT, "type")))


def _announced_unfixed_ports(view: View) -> set[_PortInSwitch]:
    announcing = view.find(SWITCH, "other_config", _modes_with_ip(), key="dynamic-routing-redistribute")
    switches = [switch for switch in announcing if "dynamic-routing-vni" in switch.other_config]
    if not switches:
        return set()
    (ports,) = view.search(with_set(PORT, "addresses", _UNFIXED))
    return _workloads_in(view, switches, ports)


def _modes_with_ip() -> Iterator[str]:
    """Return each value of dynamic-routing-redistribute that contains `ip`.

    The server finds switches by the whole value, so that a task does not read all of them.
    """
    for count in (1, 2, 3):
        for modes in permutations(("fdb", "ip", "nat"), count):
            if "ip" in modes:
                yield ",".join(modes)
