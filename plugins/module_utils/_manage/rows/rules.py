# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge the operations of a plan, for one row as for a document: refuse those with which ovn-northd would stop, or
could no longer apply changes.

Each rule compares what the database would contain after the operations with what it contains now. So existing problems
do not prevent other changes.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from functools import partial
from itertools import permutations
from typing import Any, NamedTuple

from ..._base.errors import Conflict
from ..._base.ovsdb.client import Client, Select
from ..._ovn.southbound.equal_routes import CONCERNED, equal_routes, repeated_addresses
from ..._ovn.tables.releases import needs, older
from .side_effects import caused, several_gateways, side_effects

Operations = list[dict[str, Any]]

_BFD, _BINDING = "BFD", "Static_MAC_Binding"
_DISABLED = {
    _BFD: (
        'the router of the BFD session of port "{}" is disabled, and ovn-northd would crash; enable the router, '
        "or remove the session"
    ),
    _BINDING: (
        'port "{}" has a static MAC binding, with which ovn-northd would stop if the router is disabled; '
        "remove the binding first"
    ),
}
_RELAYING = ("Logical_Switch", "Logical_Switch_Port", "Logical_Router_Port", "DHCP_Relay")
_UNFIXED = (["set", []], "unknown", "dynamic", ["set", ["unknown", "dynamic"]])  # addresses without a fixed one
# The switches that announce IP addresses by EVPN. The server finds them by the whole value, so that a task does not
# read all switches.
_ANNOUNCING = tuple(
    Select(
        "Logical_Switch",
        (("other_config", "includes", ["map", [["dynamic-routing-redistribute", ",".join(order)]]]),),
        ("name", "other_config", "ports"),
    )
    for count in (1, 2, 3)
    for order in permutations(("fdb", "ip", "nat"), count)
    if "ip" in order
)
_ASSIGNS = ("subnet", "ipv6_prefix", "mac_only")  # with one of these keys, OVN assigns a MAC address to a dynamic port


class PlanProblem(NamedTuple):
    """A problem that operations cause.

    :param table: the table of the row that leads to it, of which `column` has the `value`; empty if several rows do.
    """

    text: str
    table: str = ""
    column: str = ""
    value: str = ""


def judge(client: Client, operations: Operations, tables: Collection[str]) -> tuple[list[PlanProblem], list[str]]:
    """Return the problems that operations cause, and warnings: about equal routes that the database already has, and
    about other side effects.

    :param tables: those of the task, which may change nothing.
    """
    if client.database != "OVN_Northbound":
        return [], []
    routes, known = _routes(client, operations, tables)
    rules = (_disabled_routers, _ignored_nat, _ports_without_mac, _unfixed_ports)
    problems = [*(problem for rule in rules for problem in rule(client, operations)), *map(PlanProblem, routes)]
    return problems, known if problems else [*known, *side_effects(client, operations)]


def refuse_problems(problems: Iterable[PlanProblem], what: str) -> None:
    """Refuse the first problem.

    :param what: the object in the message.
    """
    for problem in problems:
        raise Conflict(f"{what}: {problem.text}", object=what)


# -- disabled routers ------------------------------------------------------------------


def _disabled_routers(client: Client, operations: Operations) -> Iterator[PlanProblem]:
    """Since OVN 24.09, ovn-northd crashes because of the BFD sessions of disabled routers, also after each restart.

    Earlier releases cannot remove a
    router from the Southbound while one of its ports has a static MAC binding.
    """
    table = _BINDING if older(client.schema.name, "24.09", client.schema.version) else _BFD
    disabling = [
        operation
        for operation in operations
        if operation.get("table") == "Logical_Router" and operation.get("row", {}).get("enabled") is False
    ]
    adding = [
        operation["row"].get("logical_port", "")
        for operation in operations
        if table == _BFD and operation["op"] == "insert" and operation["table"] == _BFD
    ]
    if not disabling and not (adding and client.select(_ROUTERS)[0]):
        return
    known = _blocked(client, [], table)
    for port, router in sorted(_blocked(client, operations, table).items()):
        if port not in known and (table == _BFD or any(operation["op"] == "update" for operation in disabling)):
            row = (_BFD, "logical_port", port) if port in adding else ("Logical_Router", "name", router)
            yield PlanProblem(_DISABLED[table].format(port), *row)


_ROUTERS = Select("Logical_Router", (("enabled", "==", False),), ("name", "ports"))


def _blocked(client: Client, operations: Operations, table: str) -> dict[str, str]:
    """Return the ports of disabled routers that rows of `table` name, each with its router, as they will be after the
    operations.
    """
    routers, ports, rows = client.preview(
        operations, _ROUTERS, Select("Logical_Router_Port", (), ("_uuid", "name")), Select(table, (), ("logical_port",))
    )
    held = client.schema.column("Logical_Router", "ports")
    router_of = {uuid: router["name"] for router in routers for uuid in held.to_native(router["ports"])}
    named = {row["logical_port"] for row in rows}
    return {
        port["name"]: router_of[port["_uuid"][1]]
        for port in ports
        if port["_uuid"][1] in router_of and port["name"] in named
    }


# -- NAT with several gateway ports ----------------------------------------------------


def _ignored_nat(client: Client, operations: Operations) -> Iterator[PlanProblem]:
    """Before OVN 22.06, ovn-northd ignores all NAT rules of a router with several gateway ports."""
    schema = client.schema
    if not older(schema.name, "22.06", schema.version) or not any(
        one.get("table") in ("Logical_Router", "Logical_Router_Port") for one in operations
    ):
        return
    for name in caused(partial(several_gateways, columns=("nat",)), client, operations):
        text = (
            f'router "{name}" would have NAT rules and several gateway ports, '
            f"which {needs(schema.name, '22.06', schema.version)}"
        )
        yield PlanProblem(text, "Logical_Router", "name", name)


# -- DHCP relays -----------------------------------------------------------------------


def _ports_without_mac(client: Client, operations: Operations) -> Iterator[PlanProblem]:
    """In a switch with a DHCP relay, ovn-northd reads the MAC address of each port without checking that there is one,
    and can crash.
    """
    tables = {operation.get("table") for operation in operations}
    if not client.schema.has("DHCP_Relay", "servers") or tables.isdisjoint(_RELAYING):
        return
    if "DHCP_Relay" not in tables and not client.select(Select("DHCP_Relay", (), ("_uuid",)))[0]:
        return
    new = caused(_without_mac, client, operations)
    for switch in dict.fromkeys(switch for switch, _port in new):
        ports = ", ".join(f'"{port}"' for own, port in new if own == switch)
        yield PlanProblem(
            f'switch "{switch}" would have a DHCP relay and ports without a MAC address ({ports}), '
            "with which ovn-northd can crash; "
            "give them a MAC address in addresses"
        )


def _without_mac(client: Client, operations: Operations) -> set[tuple[str, str]]:
    """Return the names of the switches with a relay and of their ports without a MAC address, as they will be after the
    operations.
    """
    relaying, peers, switches = client.preview(
        operations,
        Select("Logical_Router_Port", (("dhcp_relay", "!=", ["set", []]),), ("name",)),
        Select("Logical_Switch_Port", (("type", "==", "router"),), ("name", "options")),
        Select("Logical_Switch", (), ("name", "other_config")),
    )
    routers = {row["name"] for row in relaying}
    relayed = {row["name"] for row in peers if dict(row["options"][1]).get("router-port") in routers}
    settings = {row["name"]: dict(row["other_config"][1]) for row in switches}
    names = [name for name, config in settings.items() if config.get("dhcp_relay_port") in relayed]
    if not names:
        return set()
    empty, unknown, dynamic, *held = client.preview(
        operations,
        *_ports_with(["set", []], "unknown", "dynamic"),
        *(Select("Logical_Switch", (("name", "==", name),), ("ports",)) for name in names),
    )
    found: set[tuple[str, str]] = set()
    for name, rows in zip(names, held):
        own = {uuid for row in rows for uuid in client.schema.column("Logical_Switch", "ports").to_native(row["ports"])}
        without = [*empty, *unknown, *([] if any(key in settings[name] for key in _ASSIGNS) else dynamic)]
        found.update((name, port["name"]) for port in without if port["_uuid"][1] in own)
    return found


def _ports_with(*addresses: Any) -> Iterator[Select]:
    """Return the selects for the ports of workloads with one of these values of `addresses`."""
    return (
        Select("Logical_Switch_Port", (("type", "==", ""), ("addresses", "==", value)), ("_uuid", "name"))
        for value in addresses
    )


# -- IP addresses that EVPN announces --------------------------------------------------


def _unfixed_ports(client: Client, operations: Operations) -> Iterator[PlanProblem]:
    """ovn-northd reads the first address of each port that it announces with its IP address, without checking that
    there is one.

    It crashes, also after
    each restart.
    """
    if older(client.schema.name, "26.03", client.schema.version) or not any(map(_can_unfix, operations)):
        return
    for switch, port in caused(_unfixed, client, operations):
        yield PlanProblem(
            f'switch "{switch}" announces IP addresses (other_config: dynamic-routing-redistribute: ip), '
            f'and port "{port}" has no fixed one, with which '
            "ovn-northd would crash; set addresses of the port to its MAC and IP address, "
            "or dynamic-routing-redistribute to fdb"
        )


def _can_unfix(operation: dict[str, Any]) -> bool:
    """Whether an operation gives a port other addresses than fixed ones, or changes what a switch announces."""
    row = operation.get("row", {})
    if operation.get("table") == "Logical_Switch_Port":
        addresses = row.get("addresses", ["set", []] if operation["op"] == "insert" or "type" in row else "fixed")
        return {"unknown", "dynamic"}.issuperset(addresses[1] if isinstance(addresses, list) else [addresses])
    return operation.get("table") == "Logical_Switch" and "dynamic-routing" in str(operation)


def _unfixed(client: Client, operations: Operations) -> set[tuple[str, str]]:
    """Return the names of the switches that announce IP addresses and of their ports without a fixed one, as they will
    be after the operations.
    """
    if not any(client.preview(operations, *_ANNOUNCING)):
        return set()
    # both at once, since a new port has another uuid in each preview
    results = client.preview(operations, *_ANNOUNCING, *_ports_with(*_UNFIXED))
    names = {port["_uuid"][1]: port["name"] for rows in results[len(_ANNOUNCING) :] for port in rows}
    switches = [
        row
        for rows in results[: len(_ANNOUNCING)]
        for row in rows
        if "dynamic-routing-vni" in dict(row["other_config"][1])
    ]
    own = client.schema.column("Logical_Switch", "ports")
    return {
        (switch["name"], names[uuid]) for switch in switches for uuid in own.to_native(switch["ports"]) if uuid in names
    }


# -- announced routes ------------------------------------------------------------------


def _routes(client: Client, operations: Operations, tables: Collection[str]) -> tuple[list[str], list[str]]:
    """Return the routes that ovn-northd would write twice because of the operations, and those that it already does."""
    concerned = CONCERNED.intersection(tables)
    if not concerned or (concerned == {"Logical_Switch_Port"} and not any(map(_can_repeat, operations))):
        return [], []  # most ports are not announced
    with_hosts = not concerned.isdisjoint(("Logical_Router", "Logical_Router_Port", "Logical_Switch_Port"))
    found = equal_routes(client, operations, with_hosts)
    known = equal_routes(client, [], with_hosts) if found and operations else found
    return sorted(found - known), sorted(found & known)


def _can_repeat(operation: dict[str, Any]) -> bool:
    """Whether an operation connects a switch port to a router, or gives it an address twice."""
    row = operation.get("row", {})
    addresses = row.get("addresses", "")
    return "router-port" in str(operation) or bool(
        repeated_addresses(addresses[1] if isinstance(addresses, list) else [addresses])
    )
