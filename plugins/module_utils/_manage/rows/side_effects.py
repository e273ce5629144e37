# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about rows that are valid alone, but change what others do. Only new and changed rows are considered."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any, NamedTuple, TypeVar

from ..._base.addresses import ips_of, split_endpoint
from ..._base.ovsdb.client import MANY, Client, Select
from ..._ovn.graph.routers import balancers_of
from ..._ovn.match.check import check
from ..._ovn.match.parser import excerpt
from ..._ovn.match.warnings import needing_ports
from ..._ovn.southbound.equal_routes import is_within
from ..._ovn.southbound.read import Row, native_of
from ..._ovn.tables.known_bugs import STATEFUL_ACL_STOPS_EVPN
from ..._ovn.tables.releases import needs, northd_version, older, parse_version
from .advice import SHOWN

Operations = list[dict[str, Any]]
_Found = TypeVar("_Found", str, tuple[str, str])

# of a backend to its switch port and the source of its health checks
_MAPPING = re.compile(r"([^:]+):(\[[^]]+\]|[^:]+)")
_NAT = (
    "_uuid",
    "type",
    "external_ip",
    "logical_ip",
    "gateway_port",
    "match",
    "priority",
    "allowed_ext_ips",
    "exempted_ext_ips",
)
_GATEWAYS = tuple(
    Select("Logical_Router_Port", ((column, "!=", ["set", []]),), ("_uuid", "networks"))
    for column in ("gateway_chassis", "ha_chassis_group")
)
_BALANCING = re.compile("load_balancer|gateway_chassis|ha_chassis_group")
_BALANCERS = Select("Load_Balancer", (("health_check", "!=", ["set", []]),), ("_uuid", "ip_port_mappings"))
_CHECKED_PORTS = Select("Logical_Switch_Port", (("health_checks", "!=", ["set", []]),), ("name", "health_checks"))
_PORT_CHECKS = Select("Logical_Switch_Port_Health_Check", (), ("_uuid", "src_ip"))
_BALANCED = (
    Select("Logical_Router", (), ("name", "load_balancer", "load_balancer_group")),
    Select("Load_Balancer_Group", (), ("_uuid", "load_balancer")),
)
_ADDRESSED = (
    Select(
        "Logical_Router",
        (("nat", "!=", ["set", []]),),
        ("_uuid", "name", "nat", "ports", "options", "load_balancer", "load_balancer_group"),
    ),
    Select("Logical_Router_Port", (), ("_uuid", "networks")),
)
_VNI = "dynamic-routing-vni"
_STATEFUL = Select("ACL", (("action", "==", "allow-related"),), ("_uuid",))
_RULES = ("ACL", "QoS")
_CHOICE = re.compile(r"\|\||!|\{[^}]*@")  # with one of these, packets can match without one of the port groups
_GROUPED = (
    Select("Logical_Switch", (), ("name", "ports", "acls", "qos_rules")),
    Select("Port_Group", (), ("name", "ports", "acls")),
)
_NETWORK = (
    Select("Logical_Router", (), ("name", "ports")),
    Select("Logical_Switch", (), ("name", "ports")),
    Select("Logical_Switch_Port", (), ("_uuid", "name", "type", "addresses", "dynamic_addresses", "options")),
    Select("Logical_Router_Port", (), ("_uuid", "name", "networks")),
)


def side_effects(client: Client, operations: Operations) -> list[str]:
    """Return the warnings about what operations cause."""
    found = [
        *_rules_without_ports(client, operations),
        *_sources_of_hosts(client, operations),
        *_addresses_of_routers(client, operations),
        *_unsupported_balancers(client, operations),
        *_addresses_of_probes(client, operations),
        *_stateful_rules(client, operations),
    ]
    more = len(found) - SHOWN
    return (
        [
            *found[:SHOWN],
            f"and {more} more warnings about port groups, NAT rules, load balancers, health checks and EVPN",
        ]
        if more > 0
        else found
    )


def caused(find: Callable[[Client, Operations], set[_Found]], client: Client, operations: Operations) -> list[_Found]:
    """Return what `find` finds after the operations, but not before."""
    found = find(client, operations)
    return sorted(found - find(client, [])) if found else []


def _preview(client: Client, operations: Operations, *selects: Select) -> list[list[Row]]:
    """Return rows as they will be after the operations, with native values.

    Columns that the server's release lacks are omitted.
    """
    schema = client.schema
    some = [
        select._replace(
            columns=tuple(name for name in select.columns if name == "_uuid" or schema.has(select.table, name))
        )
        for select in selects
    ]
    return [native_of(schema, select, rows) for select, rows in zip(some, client.preview(operations, *some))]


# -- port groups -------------------------------------------------------------------------


def _rules_without_ports(client: Client, operations: Operations) -> Iterator[str]:
    """OVN skips a rule in each switch where a port group of its match has no port, even if packets can match without
    the group.
    """
    matches = {
        operation["row"].get("match", "")
        for operation in operations
        if operation.get("table") in _RULES and "row" in operation
    }
    needing = {
        match: found for match in matches if "@" in match and _CHOICE.search(match) and (found := _needing(match))
    }
    if not needing:
        return
    wheres = [(("match", "==", match),) for match in needing] if len(needing) <= MANY else [()]
    rules = [Select(table, where, ("_uuid", "match")) for table in _RULES for where in wheres]
    switches, groups, *results = _preview(client, operations, *_GROUPED, *rules)
    switch_of = {port: switch["name"] for switch in switches for port in switch["ports"]}
    present = {group["name"]: {switch_of[port] for port in group["ports"] if port in switch_of} for group in groups}
    places = {rule: {switch["name"]} for switch in switches for rule in (*switch["acls"], *switch["qos_rules"])}
    places.update((rule, present[group["name"]]) for group in groups for rule in group["acls"])
    skipped: dict[tuple[str, str], set[str]] = {}
    for rule in (rule for rows in results for rule in rows):
        for name in needing.get(rule["match"], ()):
            if present.get(name):  # an empty group has a warning of its own
                skipped.setdefault((name, rule["match"]), set()).update(
                    places.get(rule["_uuid"], set()) - present[name]
                )
    for (name, match), names in sorted(skipped.items()):
        if names:
            where = f'switch "{min(names)}"' + (f" and {len(names) - 1} more" if len(names) > 1 else "")
            yield (
                f'port group {name} has no port in {where}, so OVN skips the whole rule "{excerpt(match)}" there; '
                "write a rule for each port group"
            )


def _needing(match: str) -> list[str]:
    """Return the port groups without whose ports OVN skips a match that packets can fit nevertheless."""
    try:
        expression = check(match)
    except ValueError:
        return []
    return list(needing_ports(expression)) if expression else []


# -- EVPN --------------------------------------------------------------------------------


def _stateful_rules(client: Client, operations: Operations) -> Iterator[str]:
    """Before ovn-controller 26.03.2, a stateful ACL in a switch stops the packets to the fabric that EVPN connects to
    it.
    """
    if older(client.schema.name, "26.03", client.schema.version) or not any(map(_can_stop_evpn, operations)):
        return
    (options,) = _preview(client, operations, Select("NB_Global", (), ("options",)))
    if not any(STATEFUL_ACL_STOPS_EVPN.affects(parse_version(northd_version(row["options"]))) for row in options):
        return
    (switches,) = _preview(client, operations, Select("Logical_Switch", (), ("name", "other_config")))
    connected = {row["name"] for row in switches if _VNI in row["other_config"]}
    if not connected:
        return
    switches, groups, stateful = _preview(client, operations, *_GROUPED, _STATEFUL)
    rules = {row["_uuid"] for row in stateful}
    ports = {port for group in groups if not rules.isdisjoint(group["acls"]) for port in group["ports"]}
    for switch in switches:
        if switch["name"] in connected and not (rules.isdisjoint(switch["acls"]) and ports.isdisjoint(switch["ports"])):
            yield (
                f'switch "{switch["name"]}" is connected to the fabric by EVPN, '
                "and has ACLs with the action allow-related, with which ovn-controller "
                "before 26.03.2 drops the packets to the fabric; upgrade it, or use allow-stateless"
            )


def _can_stop_evpn(operation: dict[str, Any]) -> bool:
    """Whether an operation writes a stateful ACL, or connects a switch to the fabric."""
    table = operation.get("table")
    return (table == "ACL" and operation.get("row", {}).get("action") == "allow-related") or (
        table == "Logical_Switch" and _VNI in str(operation)
    )


# -- NAT rules ---------------------------------------------------------------------------


def _sources_of_hosts(client: Client, operations: Operations) -> Iterator[str]:
    """Several rules can translate the source address of one host: with equal priority, OVN uses either."""
    written = {
        operation["row"]["logical_ip"]
        for operation in operations
        if operation.get("table") == "NAT" and "logical_ip" in operation.get("row", {})
    }
    hosts = {_host(address) for address in written} - {""}
    if not hosts:
        return
    spellings = [f"{host}{length}" for host in hosts for length in ("", "/128" if ":" in host else "/32")]
    wheres = [(("logical_ip", "==", text),) for text in spellings] if len(spellings) <= MANY else [()]
    routers, *results = _preview(
        client,
        operations,
        Select("Logical_Router", (("nat", "!=", ["set", []]),), ("name", "nat", "ports")),
        *_GATEWAYS,
        *(Select("NAT", where, _NAT) for where in wheres),
    )
    gateways = {row["_uuid"]: row["networks"] for rows in results[:2] for row in rows}
    router_of = {uuid: router for router in routers for uuid in router["nat"]}
    rules: dict[tuple[Any, ...], dict[str, str]] = {}
    for row in (row for rows in results[2:] for row in rows):
        limited = row.get("allowed_ext_ips") or row.get("exempted_ext_ips")
        if row["type"] != "dnat" and not limited and _host(row["logical_ip"]) in hosts and row["_uuid"] in router_of:
            router = router_of[row["_uuid"]]
            port = row.get("gateway_port") or _gateway(
                row["external_ip"], {port: gateways[port] for port in router["ports"] if port in gateways}
            )
            key = (router["name"], _host(row["logical_ip"]), port, row.get("match"), row.get("priority"))
            rules.setdefault(key, {})[row["external_ip"]] = row["type"]
    for (name, host, *_rest), types in rules.items():
        if len(types) > 1:
            names = " and ".join(f"{type_} {address}" for address, type_ in sorted(types.items()))
            yield (
                f'router "{name}": {names} both translate the source address of {host}, and OVN uses either of them; '
                "keep one, and remove the others or change their type to dnat"
            )


def _addresses_of_routers(client: Client, operations: Operations) -> Iterator[str]:
    """OVN drops packets to a router's own address, also if a floating IP is the same, unless source NAT or a load
    balancer uses the address as well.
    """
    rows = [operation.get("row", {}) for operation in operations if operation.get("table") == "NAT"]
    written = {row["external_ip"] for row in rows if "external_ip" in row and row.get("type") != "snat"}
    if not written:
        return
    wheres = [(("external_ip", "==", address),) for address in written] if len(written) <= MANY else [()]
    routers, ports, *results = _preview(
        client, operations, *_ADDRESSED, *(Select("NAT", where, ("_uuid", "type", "external_ip")) for where in wheres)
    )
    router_of = {uuid: router["_uuid"] for router in routers for uuid in router["nat"]}
    types: dict[tuple[str, str], set[str]] = {}
    for rule in (rule for rules in results for rule in rules):
        types.setdefault((router_of.get(rule["_uuid"], ""), rule["external_ip"]), set()).add(rule["type"])
    networks = {row["_uuid"]: row["networks"] for row in ports}
    for router in routers:
        accepted = set(ips_of(text for key, text in router["options"].items() if key.endswith("_force_snat_ip")))
        own = {ip for port in router["ports"] for ip in ips_of(networks[port])}
        for address in sorted(written & own - accepted):
            if (
                "snat" not in types.get((router["_uuid"], address), {"snat"})
                and not router["load_balancer"]
                and not router["load_balancer_group"]
            ):
                yield (
                    f'router "{router["name"]}": {address} is its own address, '
                    "so it drops the packets to this floating IP; "
                    "use another address, or add a rule of the type snat with the same external_ip"
                )


def _gateway(address: str, networks: dict[str, list[str]]) -> str:
    """Return the gateway port of a rule that names none: the only one, or that with the network of the external
    address.
    """
    return next((port for port, some in networks.items() if len(networks) == 1 or is_within(address, some)), "")


def _host(address: str) -> str:
    """Return a single address without the length of its prefix; empty for a network."""
    host, _slash, length = address.partition("/")
    return host if length in ("", "128" if ":" in host else "32") else ""


# -- several gateway ports ---------------------------------------------------------------


def _unsupported_balancers(client: Client, operations: Operations) -> Iterator[str]:
    """Before OVN 25.03, load balancers work on one gateway port of a router at most."""
    schema = client.schema
    concerned = (
        one
        for one in operations
        if one.get("table") in ("Logical_Router", "Logical_Router_Port") and _BALANCING.search(str(one))
    )
    if older(schema.name, "25.03", schema.version) and any(concerned):
        for name in caused(
            partial(several_gateways, columns=("load_balancer", "load_balancer_group")), client, operations
        ):
            yield (
                f'router "{name}" has load balancers and several gateway ports, '
                f"which {needs(schema.name, '25.03', schema.version)}"
            )


def several_gateways(client: Client, operations: Operations, columns: tuple[str, ...]) -> set[str]:
    """Return the routers with several gateway ports and with rows in one of these columns, as they will be after the
    operations.
    """
    results = _preview(
        client,
        operations,
        *_GATEWAYS,
        *(Select("Logical_Router", ((column, "!=", ["set", []]),), ("name", "ports")) for column in columns),
    )
    gateways = {port["_uuid"] for rows in results[: len(_GATEWAYS)] for port in rows}
    return {
        router["name"]
        for rows in results[len(_GATEWAYS) :]
        for router in rows
        if len(gateways.intersection(router["ports"])) > 1
    }


# -- health checks -----------------------------------------------------------------------


class _Probe(NamedTuple):
    """A switch port with health checks, and their source address. It can be that of one of the `routers`."""

    port: str
    source: str
    routers: frozenset[str]


def _addresses_of_probes(client: Client, operations: Operations) -> Iterator[str]:
    """OVN responds to ARP requests for the source address of health checks.

    If a host has this address, the others cannot reach it.
    """
    tables = {operation.get("table") for operation in operations}
    changed = not tables.isdisjoint(("Load_Balancer", "Load_Balancer_Health_Check", "Logical_Switch_Port_Health_Check"))
    if not changed and "Logical_Switch_Port" not in tables:
        return
    known = _probes(client, [])
    probes = _probes(client, operations) if changed else known
    new = _port_addresses(operations) if probes else set()
    probes = {probe for probe in probes if probe not in known or probe.source in new}
    if not probes:
        return
    routers, switches, ports, router_ports = _preview(client, operations, *_NETWORK)
    router_of = {uuid: router["name"] for router in routers for uuid in router["ports"]}
    owner = {row["name"]: router_of.get(row["_uuid"], "") for row in router_ports}
    networks = {row["name"]: ips_of(row["networks"]) for row in router_ports}
    by_uuid = {row["_uuid"]: row for row in ports}
    for switch in switches:
        own = [by_uuid[uuid] for uuid in switch["ports"]]
        concerned = [probe for probe in probes if any(row["name"] == probe.port for row in own)]
        for row in own if concerned else ():
            peer = row["options"].get("router-port", "") if row["type"] == "router" else ""
            addresses = networks.get(peer, []) if peer else ips_of([*row["addresses"], row["dynamic_addresses"]])
            taken = {
                probe.source: probe.port
                for probe in concerned
                if probe.source in addresses and owner.get(peer) not in probe.routers
            }
            for source, port in sorted(taken.items()):
                yield (
                    f'switch "{switch["name"]}": {source} is the source of health checks of port "{port}", '
                    f'and the address of port "{row["name"]}", '
                    "which other hosts therefore cannot reach: OVN responds to ARP requests for it; "
                    "use an address that no port has"
                )


def _probes(client: Client, operations: Operations) -> set[_Probe]:
    """Return the ports that have health checks after the operations."""
    schema = client.schema
    has_port_checks = schema.has("Logical_Switch_Port", "health_checks")
    balancers, routers, groups, *others = _preview(
        client, operations, _BALANCERS, *_BALANCED, *((_CHECKED_PORTS, _PORT_CHECKS) if has_port_checks else ())
    )
    members = {group["_uuid"]: group["load_balancer"] for group in groups}
    found = set()
    for row in balancers:
        # Since OVN 26.03, the address can be that of a router that has the load balancer, too.
        own = () if older(schema.name, "26.03", schema.version) else routers
        with_it = frozenset(router["name"] for router in own if row["_uuid"] in balancers_of(router, members))
        mappings = filter(None, map(_MAPPING.match, row["ip_port_mappings"].values()))
        found |= {_Probe(mapping[1], split_endpoint(mapping[2])[0], with_it) for mapping in mappings}
    if others:
        sources = {row["_uuid"]: row["src_ip"] for row in others[1]}
        found |= {_Probe(row["name"], sources[uuid], frozenset()) for row in others[0] for uuid in row["health_checks"]}
    return found


def _port_addresses(operations: Operations) -> set[str]:
    """Return the addresses that operations give to switch ports."""
    given = (
        operation["row"].get("addresses", "")
        for operation in operations
        if operation.get("table") == "Logical_Switch_Port" and "row" in operation
    )
    return set(ips_of(text for value in given for text in (value[1] if isinstance(value, list) else [value])))
