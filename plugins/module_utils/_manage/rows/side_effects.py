# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about rows that are valid alone, but change what others do. Only new and changed rows are considered."""

from __future__ import annotations

import re
from collections.abc import Callable, Hashable, Iterator
from functools import partial
from itertools import combinations
from typing import Any, NamedTuple, TypeVar

from ..._base.addresses import ips_of, split_endpoint
from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.changes import Changes
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.query import all_rows, having, including
from ..._base.ovsdb.view import Row, View
from ..._ovn.pools import PortMapping
from ..._ovn.relations import ADDRESS_COLUMNS, BALANCER_COLUMNS, GATEWAY_COLUMNS, address_entries, load_balancers_of
from ..._ovn.southbound.equal_routes import is_within
from ..._ovn.tables.known_bugs import STATEFUL_ACL_STOPS_EVPN
from ..._ovn.tables.releases import needs, northd_version, older, parse_version
from .group_placement import rules_without_ports

SWITCH = "Logical_Switch"
PORT = "Logical_Switch_Port"
ROUTER = "Logical_Router"
ROUTER_PORT = "Logical_Router_Port"
_GATEWAY_PORTS = [having(ROUTER_PORT, column) for column in GATEWAY_COLUMNS]

_Finding = TypeVar("_Finding", bound="str | tuple[str, str]")
Findings = dict[Hashable, Diagnostic]  # by the uuids and values that identify a problem, whatever its rows are named

TUNNEL_KEY = "requested-tnl-key"
TUNNEL_KEY_COLUMNS = {SWITCH: "other_config", ROUTER: "options", PORT: "options", ROUTER_PORT: "options"}


def side_effects(client: Client, changes: Changes) -> list[Diagnostic]:
    """Return the warnings about what changes cause."""
    return [
        *rules_without_ports(client, changes),
        *_hosts_with_several_sources(client, changes),
        *_floating_ips_of_routers(client, changes),
        *_unsupported_balancers(client, changes),
        *_taken_sources_of_probes(client, changes),
        *_stateful_rules_with_evpn(client, changes),
    ]


def caused(find: Callable[[View], set[_Finding]], view: View) -> list[_Finding]:
    """Return what `find` finds after the changes of a view, but not before."""
    findings = find(view)
    if not findings:
        return []
    return sorted(findings - find(view.before()))


def with_existing(find: Callable[[View], Findings], view: View) -> list[Diagnostic]:
    """Return the warnings that `find` finds after the changes of a view. Mark those that it finds before them, too."""
    findings = find(view)
    if not findings:
        return []
    before = find(view.before())
    return sorted(warning._replace(existing=key in before) for key, warning in findings.items())


# -- EVPN --------------------------------------------------------------------------------

_VNI = "dynamic-routing-vni"
_EVPN_COLUMNS = {"NB_Global": ("options",), SWITCH: ("name", "other_config"), "Port_Group": ("ports", "acls")}


def _stateful_rules_with_evpn(client: Client, changes: Changes) -> Iterator[Diagnostic]:
    """Before ovn-controller 26.03.2, a stateful ACL in a switch stops the packets to its EVPN fabric."""
    if older(client.schema.name, "26.03", client.schema.version):
        return
    writes_stateful_acl = "allow-related" in changes.assigned("ACL", "action").values()
    if not writes_stateful_acl and _VNI not in changes.keys_written(SWITCH, "other_config"):
        return
    view = View(client, _EVPN_COLUMNS, changes)
    versions = [parse_version(northd_version(row.options)) for row in view.all("NB_Global")]
    if not any(map(STATEFUL_ACL_STOPS_EVPN.affects, versions)):
        return
    connected = [switch for switch in view.all(SWITCH) if _VNI in switch.other_config]
    for switch in _with_stateful_acls(view, connected):
        yield Diagnostic(
            "stateful_acl_stops_evpn",
            f'switch "{switch.name}"',
            "is connected to the fabric by EVPN, and has ACLs with the action allow-related, with which "
            "ovn-controller before 26.03.2 drops the packets to the fabric",
            "upgrade it, or use allow-stateless",
        )


def _with_stateful_acls(view: View, switches: list[Row]) -> Iterator[Row]:
    """Return those of some switches that have a stateful ACL, or a port in a port group with one."""
    if not switches:
        return
    acls, groups = view.search(including("ACL", "action", ["allow-related"]), all_rows("Port_Group"))
    stateful_acls = {acl.uuid for acl in acls}
    stateful_ports = set()
    for group in groups:
        if stateful_acls.intersection(group["acls"]):
            stateful_ports.update(group["ports"])
    view.read(switches, "acls")
    view.read(switches, "ports")
    for switch in switches:
        if stateful_acls.intersection(switch["acls"]) or stateful_ports.intersection(switch["ports"]):
            yield switch


# -- NAT rules ---------------------------------------------------------------------------

_SOURCE_COLUMNS = {
    ROUTER: ("name", "nat", "ports"),
    ROUTER_PORT: ("networks",),
    "NAT": (
        "type",
        "external_ip",
        "logical_ip",
        "gateway_port",
        "match",
        "priority",
        "allowed_ext_ips",
        "exempted_ext_ips",
    ),
}
_FLOATING_IP_COLUMNS = {
    ROUTER: ("name", "nat", "ports", "options", *BALANCER_COLUMNS),
    ROUTER_PORT: ("networks",),
    "Load_Balancer_Group": ("load_balancer",),
    "NAT": ("type", "external_ip"),
}


class _Translation(NamedTuple):
    """The packets of one host whose source address a NAT rule translates. Rules with equal ones compete."""

    router: Row
    host: str
    gateway_port: str
    match: Any
    priority: Any


def _hosts_with_several_sources(client: Client, changes: Changes) -> list[Diagnostic]:
    """Several rules can translate the source address of one host: with equal priority, OVN uses either."""
    if not changes.writes("NAT", *_SOURCE_COLUMNS["NAT"]):
        return []
    view = View(client, _SOURCE_COLUMNS, changes)
    hosts = {_host(rule.logical_ip) for rule in view.get("NAT", changes.written("NAT"))} - {""}
    if not hosts:
        return []
    return with_existing(partial(_competing_sources, hosts=hosts), view)


def _competing_sources(view: View, hosts: set[str]) -> Findings:
    types: dict[_Translation, dict[str, str]] = {}  # by external address
    for translation, rule in _translations(view, hosts):
        types.setdefault(translation, {})[rule.external_ip] = rule.type
    findings: Findings = {}
    for translation, competing in types.items():
        for pair in combinations(sorted(competing), 2):
            names = " and ".join(f"{competing[address]} {address}" for address in pair)
            findings[translation.router.uuid, translation.host, pair] = Diagnostic(
                "several_source_nat_rules",
                f'router "{translation.router.name}"',
                f"{names} both translate the source address of {translation.host}, and OVN uses either of them",
                "remove the old rule first with state: absent, or use the type dnat for further addresses",
            )
    return findings


def _translations(view: View, hosts: set[str]) -> Iterator[tuple[_Translation, Row]]:
    """Return the NAT rules that translate the source address of one of the hosts for all destinations."""
    spellings = [*hosts, *(f"{host}/{_address_length(host)}" for host in hosts)]
    rules, routers, with_chassis, with_group = view.search(
        including("NAT", "logical_ip", spellings), having(ROUTER, "nat"), *_GATEWAY_PORTS
    )
    gateways = {port.uuid: port for port in with_chassis + with_group}
    router_of = _router_of_rules(routers)
    for rule in rules:
        is_limited = rule["allowed_ext_ips"] or rule["exempted_ext_ips"]
        if rule.type == "dnat" or is_limited or rule.uuid not in router_of:
            continue
        router = router_of[rule.uuid]
        port = rule["gateway_port"] or _implied_gateway(rule, router, gateways)
        yield _Translation(router, _host(rule.logical_ip), port, rule.match, rule.priority), rule


def _router_of_rules(routers: list[Row]) -> dict[str, Row]:
    """Return the routers by the uuids of their NAT rules."""
    router_of: dict[str, Row] = {}
    for router in routers:
        router_of.update(dict.fromkeys(router["nat"], router))
    return router_of


def _implied_gateway(rule: Row, router: Row, gateways: dict[str, Row]) -> str:
    """Return the gateway port of a rule that names none: the only one, or that in the external address's network."""
    ports = [gateways[uuid] for uuid in router["ports"] if uuid in gateways]
    for port in ports:
        if len(ports) == 1 or is_within(rule.external_ip, port.networks):
            return port.uuid
    return ""


def _host(address: str) -> str:
    """Return a single address without the length of its prefix; empty for a network."""
    host, _slash, length = address.partition("/")
    return host if length in ("", _address_length(host)) else ""


def _address_length(address: str) -> str:
    return "128" if ":" in address else "32"


def _floating_ips_of_routers(client: Client, changes: Changes) -> Iterator[Diagnostic]:
    """OVN drops packets to a router's own address, also if a floating IP is the same.

    It accepts them if source NAT or a load balancer uses the address as well.
    """
    written_types = changes.assigned("NAT", "type")
    external_ips = changes.assigned("NAT", "external_ip")
    floating_ips = {address for uuid, address in external_ips.items() if written_types.get(uuid) != "snat"}
    if not floating_ips:
        return
    view = View(client, _FLOATING_IP_COLUMNS, changes)
    rules, routers, _ports = view.search(
        including("NAT", "external_ip", floating_ips), having(ROUTER, "nat"), all_rows(ROUTER_PORT)
    )
    router_of = _router_of_rules(routers)
    types: dict[Row, dict[str, set[str]]] = {}  # of the rules, by router and external address
    for rule in rules:
        if rule.uuid in router_of:
            types.setdefault(router_of[rule.uuid], {}).setdefault(rule.external_ip, set()).add(rule.type)
    for router, types_by_address in types.items():
        for address in sorted(_dropped_addresses(router).intersection(types_by_address)):
            if "snat" not in types_by_address[address]:
                yield Diagnostic(
                    "floating_ip_is_router_address",
                    f'router "{router.name}"',
                    f"{address} is its own address, so it drops the packets to this floating IP",
                    "use another address, or add a rule of the type snat with the same external_ip",
                )


def _dropped_addresses(router: Row) -> set[str]:
    """Return the addresses of a router to which it drops packets, unless a rule for source NAT uses them."""
    if load_balancers_of(router, {group.uuid: group for group in router.load_balancer_group}):
        return set()
    addresses = set()
    for port in router.ports:
        addresses.update(ips_of(port.networks))
    forced_sources = [text for key, text in router.options.items() if key.endswith("_force_snat_ip")]
    return addresses.difference(ips_of(forced_sources))


# -- several gateway ports ---------------------------------------------------------------


def _unsupported_balancers(client: Client, changes: Changes) -> Iterator[Diagnostic]:
    """Before OVN 25.03, load balancers work on one gateway port of a router at most."""
    schema = client.schema
    if not older(schema.name, "25.03", schema.version):
        return
    writes_gateway = changes.writes(ROUTER_PORT, *GATEWAY_COLUMNS)
    if not writes_gateway and not changes.writes(ROUTER, *BALANCER_COLUMNS):
        return
    for name in new_routers_with_several_gateways(client, changes, BALANCER_COLUMNS):
        yield Diagnostic(
            "value_needs_other_release",
            f'router "{name}"',
            f"has load balancers and several gateway ports, which {needs(schema.name, '25.03', schema.version)}",
        )


def new_routers_with_several_gateways(client: Client, changes: Changes, columns: tuple[str, ...]) -> list[str]:
    """Return the routers that only after the changes have both several gateway ports and rows in one of the columns."""
    view = View(client, {ROUTER: ("name", "ports", *columns)}, changes)
    return caused(partial(_routers_with_several_gateways, columns=columns), view)


def _routers_with_several_gateways(view: View, columns: tuple[str, ...]) -> set[str]:
    with_chassis, with_group, *results = view.search(*_GATEWAY_PORTS, *(having(ROUTER, column) for column in columns))
    gateways = {port.uuid for port in with_chassis + with_group}
    names: set[str] = set()
    for routers in results:
        names.update(router.name for router in routers if len(gateways.intersection(router["ports"])) > 1)
    return names


# -- health checks -----------------------------------------------------------------------

# of a backend to its switch port and the source of its health checks
_MAPPING = re.compile(r"(?P<port>[^:]+):(?P<source>\[[^]]+\]|[^:]+)")
_PORT_CHECK = "Logical_Switch_Port_Health_Check"
_PROBE_COLUMNS = {
    "Load_Balancer": ("ip_port_mappings",),
    "Load_Balancer_Group": ("load_balancer",),
    _PORT_CHECK: ("src_ip",),
    SWITCH: ("name", "ports"),
    PORT: ("name", "type", *ADDRESS_COLUMNS, "options", "health_checks"),
    ROUTER: ("name", *BALANCER_COLUMNS),
    ROUTER_PORT: ("name", "mac", "networks"),
}


class _Probe(NamedTuple):
    """A switch port with health checks, and their source address. It can be that of one of the `routers`."""

    port: str
    source: str
    routers: frozenset[str] = frozenset()


def _taken_sources_of_probes(client: Client, changes: Changes) -> list[Diagnostic]:
    """OVN responds to ARP requests for the source address of health checks.

    If a host has this address, the others cannot reach it.
    """
    changes_probes = changes.touches("Load_Balancer", "Load_Balancer_Health_Check", _PORT_CHECK)
    if not changes_probes and not changes.touches(PORT):
        return []
    view = View(client, _PROBE_COLUMNS, changes)
    existing = _probes(view.before())
    probes = _probes(view) if changes_probes else existing
    if not probes:
        return []
    sources = {probe.source for probe in probes}
    addresses = changes.assigned(PORT, "addresses")
    addresses.update({port.uuid: port.addresses for port in view.get(PORT, changes.updated_in(PORT, "enabled"))})
    ports = []
    concerned = {probe.source for probe in probes - existing}
    for uuid, entries in addresses.items():
        if taken := sources.intersection(ips_of(entries)):
            concerned |= taken
            ports.append(uuid)

    ports += [port.uuid for port in view.find(PORT, "name", [probe.port for probe in probes - existing])]
    switches = [switch.uuid for switch in view.find(SWITCH, "ports", ports)]
    if not switches:
        return []
    return with_existing(partial(_taken_sources, uuids=switches, sources=concerned), view)


def _taken_sources(view: View, uuids: list[str], sources: set[str]) -> Findings:
    """Return the ports of some switches that have one of the sources."""
    probes = [probe for probe in _probes(view) if probe.source in sources]
    switches = view.get(SWITCH, uuids)
    peers = [_router_port_name(port) for port in view.follow(switches, "ports")]
    router_ports = {port.name: port for port in view.find(ROUTER_PORT, "name", filter(None, peers))}
    findings: Findings = {}
    for switch in switches:
        findings.update(_taken_sources_in(switch, probes, router_ports))
    return findings


def _taken_sources_in(switch: Row, probes: list[_Probe], router_ports: dict[str, Row]) -> Findings:
    """Return a warning for each port of a switch that has the source address of a probe in this switch."""
    names = {port.name for port in switch.ports}
    probes_by_source: dict[str, list[_Probe]] = {}
    for probe in probes:
        if probe.port in names:
            probes_by_source.setdefault(probe.source, []).append(probe)
    findings: Findings = {}
    for port in switch.ports:
        router_port = router_ports.get(_router_port_name(port))
        addresses = ips_of(address_entries(port, router_port))
        for source in probes_by_source.keys() & addresses:
            routers = {router.name for router in router_port.referrers(ROUTER, "ports")} if router_port else set()
            checked_ports = [probe.port for probe in probes_by_source[source] if routers.isdisjoint(probe.routers)]
            if checked_ports and not _only_reserves(port):
                findings[port.uuid, source] = Diagnostic(
                    "duplicate_address",
                    f'switch "{switch.name}"',
                    f'{source} is the source of health checks of port "{min(checked_ports)}", and the address '
                    f'of port "{port.name}", which other hosts therefore cannot reach: OVN responds to ARP '
                    "requests for it",
                    "use an address that no port has",
                )
    return findings


def _only_reserves(port: Row) -> bool:
    """Whether no host uses the address of a port. Octavia creates a port for the source of its health checks."""
    return port.enabled is False or port.external_ids.get("neutron:port_name", "").startswith("ovn-lb-hm-")


def _router_port_name(port: Row) -> str:
    """Return the name of the router port that a switch port attaches; empty for other types of ports."""
    return str(port.options.get("router-port", "")) if port.type == "router" else ""


def _probes(view: View) -> set[_Probe]:
    """Return the health checks of load balancers and of switch ports."""
    balancers, ports, _checks = view.search(
        having("Load_Balancer", "health_check"), having(PORT, "health_checks"), all_rows(_PORT_CHECK)
    )
    routers: dict[str, set[str]] = {}
    # Since OVN 26.03, the address can be that of a router that has the load balancer, too.
    if balancers and not older(view.schema.name, "26.03", view.schema.version):
        routers = _routers_by_balancer(view)
    probes = set()
    for balancer in balancers:
        names = frozenset(routers.get(balancer.uuid, ()))
        for mapping in filter(None, map(_MAPPING.match, balancer.ip_port_mappings.values())):
            probes.add(_Probe(PortMapping.parse(mapping["port"]).port, split_endpoint(mapping["source"])[0], names))
    for port in ports:
        probes.update(_Probe(port.name, health_check.src_ip) for health_check in port.health_checks)
    return probes


def _routers_by_balancer(view: View) -> dict[str, set[str]]:
    """Return the names of the routers that have a load balancer, directly or by a group, by its uuid."""
    routers, groups = view.search(all_rows(ROUTER), all_rows("Load_Balancer_Group"))
    names: dict[str, set[str]] = {}
    groups_by_uuid = {group.uuid: group for group in groups}
    for router in routers:
        for uuid in load_balancers_of(router, groups_by_uuid):
            names.setdefault(uuid, set()).add(router.name)
    return names
