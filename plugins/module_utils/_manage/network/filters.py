# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The port groups of a network: its security groups, and the rules that its defaults need. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import product

from ..._base.addresses import subnet_of, text_of
from ..._ovn import marks
from ..._ovn.tables.releases import Version
from ..._ovn.tables.safe_defaults import is_safe
from ..._ovn.values import InvalidPolicy
from ..security_groups.notices import Notices
from ..security_groups.security_groups import port_groups, traffic_of
from ..security_groups.text import ALLOW, DROP, Row, any_of, one_of
from ..security_groups.tracking import Traffic
from .choices import Choices
from .model import DesiredNetwork, version_of, version_of_text
from .raw import SourcedDocument

# the port groups of this file that have rules that drop
DROPPING_GROUPS = ("uplink", "sg", "names", "unsecured", "all")
_ABOVE_RULES = ALLOW + 1
_MONITOR = "$svc_monitor_mac"  # the MAC address of health checks


def add_filters(rows: SourcedDocument, network: DesiredNetwork, choices: Choices, release: Version) -> None:
    """Add the port groups."""
    _add_uplink_filter(rows, network)
    try:
        _add_security_groups(rows, network)
    except InvalidPolicy as e:
        raise e.for_task() from None
    if any(workload.groups for workload in network.workloads.values()):
        _add_name_lookups(rows, network)
        _add_hairpins(rows, network, choices)
        _add_impostor_filter(rows, network)
        if not is_safe("DNS records without a guard", release):
            _add_dns_guard(rows, network)


def _acl(direction: str, priority: int, action: str, *terms: str) -> Row:
    return {"direction": direction, "priority": priority, "match": " && ".join(terms), "action": action}


def _among(end: str, addresses: Iterable[str]) -> str:
    """Return the part of a match for addresses of both IP versions."""
    by_version: dict[int, list[str]] = {}
    for address in addresses:
        by_version.setdefault(version_of_text(address), []).append(address)
    return any_of([one_of(f"ip{version}.{end}", by_version[version]) for version in sorted(by_version)])


def _add_uplink_filter(rows: SourcedDocument, network: DesiredNetwork) -> None:
    """Keep inside addresses out of the physical network.

    A router with SNAT alone would deliver packets that a neighbor sends to them.
    """
    hidden = []
    for subnet in network.subnets.values():
        if subnet.at_router:
            hidden += [cidr.text for version, cidr in subnet.cidrs.items() if subnet.outside[version] != "routed"]
    if network.uplink and hidden:
        name = network.group("uplink")
        acls = [
            _acl("to-lport", DROP, "drop", f"outport == @{name}", _among("dst", hidden)),
            # this sender would pass the first rule
            _acl("from-lport", DROP, "drop", f"eth.src == {_MONITOR}", _among("dst", hidden)),
            _acl("from-lport", DROP, "drop", f"inport == @{name}", _among("src", hidden)),
        ]
        rows.add("port_groups", "uplink", {"name": name, "ports": [network.peer_port("uplink")], "acls": acls})


def _add_security_groups(rows: SourcedDocument, network: DesiredNetwork) -> None:
    groups: dict[str, Row] = {group: {"ports": [], "rules": rules} for group, rules in network.rules.items()}
    for workload in network.workloads.values():
        for group in workload.groups:
            groups[group]["ports"].append(workload.port)
    for row in port_groups(groups, network.group("sg"), Notices(), _needed(network)):
        for acl in row["acls"]:
            if acl["direction"] == "from-lport":  # so a rule for a group also allows the load balancer in front of it
                acl["apply_after_lb"] = True
        group = row.get("external_ids", {}).get(marks.SECURITY_GROUP)
        rows.add("port_groups", f"security_groups.{group}" if group else "security_groups", row)


def _needed(network: DesiredNetwork) -> str:
    """Return the match for what each workload may send: ND, DHCP to OVN alone, and replies to health checks."""
    servers = sorted({text_of(subnet.gateways[4]) for subnet in network.subnets.values() if 4 in subnet.gateways})
    targets = ["(eth.bcast && ip4.dst == 255.255.255.255)"]
    if servers:
        targets.append(one_of("ip4.dst", servers))
    dhcpv4 = f"(udp.src == 68 && udp.dst == 67 && {any_of(targets)})"
    dhcpv6 = "(udp.src == 546 && udp.dst == 547 && ip6.dst == ff02::1:2)"
    return any_of(["nd", "nd_rs", dhcpv4, dhcpv6, f"eth.dst == {_MONITOR}"])


def _add_name_lookups(rows: SourcedDocument, network: DesiredNetwork) -> None:
    """Let workloads whose rules allow no DNS server resolve the names of the network.

    OVN answers between the two ACLs, and other queries end at the second.
    """
    servers: set[int] = set()
    for subnet in network.subnets.values():
        servers.update(subnet.dns)
    inside = _servers_on_workloads(network, servers)
    querying_groups = set()
    for group, rules in network.rules.items():
        if any(_may_query(traffic_of(rule, group), servers, inside) for rule in rules):
            querying_groups.add(group)
    filtered = [workload for workload in network.workloads.values() if workload.groups]
    ports = [workload.port for workload in filtered if querying_groups.isdisjoint(workload.groups)]
    if ports:
        name = network.group("names")
        query = [f"inport == @{name}", "udp.dst == 53", _among("dst", map(text_of, sorted(servers)))]
        acls = [
            {**_acl("from-lport", ALLOW, "allow", *query), "apply_after_lb": True},
            _acl("to-lport", _ABOVE_RULES, "drop", *query),
        ]
        rows.add("port_groups", "security_groups", {"name": name, "ports": ports, "acls": acls})


def _servers_on_workloads(network: DesiredNetwork, servers: set[int]) -> set[int]:
    """Return the DNS servers in the subnets of the network, except its gateways."""
    inside: set[int] = set()
    gateways: set[int] = set()
    for subnet in network.subnets.values():
        gateways.update(subnet.gateways.values())
        for cidr in subnet.cidrs.values():
            inside.update(filter(cidr.has, servers))
    return inside - gateways


def _may_query(traffic: Traffic, servers: set[int], inside: set[int]) -> bool:
    """Whether a rule may allow queries to one of the servers.

    A group or address set may contain those `inside`, and any if the rule is about DNS.
    """
    if traffic.incoming or traffic.protocol not in ("any", "udp"):
        return False
    if traffic.ports and not any(first <= 53 <= last for first, last in traffic.ports):
        return False
    reachable = {server for server in servers if version_of(server) in traffic.versions}
    if not reachable or not traffic.peers:
        return bool(reachable)
    cidrs = [subnet_of(str(peer)) for peer in traffic.peers]
    has_group_or_set = None in cidrs
    if has_group_or_set and (traffic.ports or reachable & inside):
        return True
    return any(cidr.has(server) for cidr, server in product(filter(None, cidrs), reachable))


def _add_hairpins(rows: SourcedDocument, network: DesiredNetwork, choices: Choices) -> None:
    """Let a backend reach itself through its load balancer.

    The packet then comes back from the address of the load balancer, which no rule names.
    """
    ports: set[str] = set()
    addresses: list[str] = []
    for balancer in network.balancers:
        filtered_ports = [backend.port for backend in balancer.backends if backend.groups]
        if filtered_ports:
            ports.update(filtered_ports)
            addresses += choices.of_balancer(balancer)
    if ports:
        name = network.group("backends")
        from_balancers = _among("src", dict.fromkeys(addresses))
        acl = _acl("to-lport", ALLOW, "allow", f"outport == @{name}", "flags.loopback == 1", from_balancers)
        rows.add("port_groups", "security_groups", {"name": name, "ports": sorted(ports), "acls": [acl]})


def _add_impostor_filter(rows: SourcedDocument, network: DesiredNetwork) -> None:
    """Drop packets with the MAC addresses of OVN's health checks and DHCP servers where no port security does.

    They would pass ingress rules.
    """
    ports = [network.localnet(name) for name, subnet in network.subnets.items() if subnet.segment]
    ports += [workload.port for workload in network.workloads.values() if workload.permitted is None]
    if ports:
        name = network.group("unsecured")
        dhcp_options = [row["options"] for row in rows.document["dhcp_options"]]
        server_macs = sorted({options.get("server_mac") or options["server_id"] for options in dhcp_options})
        senders = any_of([f"eth.src == {_MONITOR}", one_of("eth.src", server_macs)])
        acl = _acl("from-lport", _ABOVE_RULES, "drop", f"inport == @{name}", senders)
        rows.add("port_groups", "security_groups", {"name": name, "ports": ports, "acls": [acl]})


def _add_dns_guard(rows: SourcedDocument, network: DesiredNetwork) -> None:
    """Let workloads open no connection from UDP port 53.

    Before 25.03, OVN can deliver every such packet past ingress rules, if the switch has DNS names (CVE-2025-0650).
    Packets from outside are not tracked yet, and only their destination port tells them from replies.
    """
    name = network.group("all")
    filtered = network.group("sg")
    targets = f"(ip4.dst == ${filtered}_ip4 || ip6.dst == ${filtered}_ip6)"
    acls = [
        _acl("from-lport", _ABOVE_RULES, "drop", f"inport == @{name}", "udp.src == 53"),
        _acl("from-lport", _ABOVE_RULES, "drop", "udp.src == 53", "udp.dst < 32768", targets),
        # makes each switch track connections, so that replies pass
        _acl("from-lport", 0, "allow-related", f"inport == @{name}", "udp.dst == 53"),
    ]
    ports = [workload.port for workload in network.workloads.values()]
    rows.add("port_groups", "security_groups", {"name": name, "ports": ports, "acls": acls})
