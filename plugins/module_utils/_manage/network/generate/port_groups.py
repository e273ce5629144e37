# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The port groups of a network: its security groups, and the rules that its defaults need. Pure."""

from __future__ import annotations

import json

from ...._base.address_ranges import AddressRanges
from ...._base.addresses import text_of, version_of, version_of_text
from ...._ovn.network.generated import AUDIT_PRIORITY
from ...._ovn.network.names import InternalGroup
from ...._ovn.network.rule_records import EndKind, RuleRecord
from ...._ovn.tables.releases import Version
from ...._ovn.tables.safe_defaults import is_safe
from ...._ovn.values import InvalidPolicy
from ...security_groups.notices import Notices
from ...security_groups.security_groups import default_deny_row, group_row
from ...security_groups.text import ALLOW, DROP, Row, any_of, one_of
from ...security_groups.tracking import check_tracking
from ..allocation.allocate import Allocation
from ..definition.model import DesiredNetwork
from .acls import (
    ABOVE_DENY_RULES,
    ABOVE_RULES,
    MONITOR,
    acl,
    after_balancers,
    among,
    as_unmatched,
    unmatched_columns,
)
from .allow_acls import allowed_traffic, allowing_acls
from .deny_acls import DenyRule, deny_rules_of
from .destinations import behind_router
from .document import SourcedDocument
from .excepted_listeners import closed_listeners, closing_acl
from .load_balancers import hairpin_sources
from .router_policies import link_local_policies
from .rule_addresses import RuleAddresses
from .stored_acls import StoredAcls


def add_filters(
    rows: SourcedDocument, network: DesiredNetwork, allocation: Allocation, release: Version, stored: StoredAcls
) -> None:
    """Add the port groups."""
    _add_uplink_filter(rows, network)
    addresses = RuleAddresses(network, allocation)
    deny_rules = deny_rules_of(network, allocation)
    allowed: list[RuleRecord] = []
    for rule in network.all_rules():
        if not rule.denies:
            allowed += allowed_traffic(rule, addresses)
    try:
        _add_security_groups(rows, network, addresses, allowed, deny_rules)
    except InvalidPolicy as e:
        raise e.for_task() from None
    if any(workload.groups for workload in network.workloads.values()):
        _close_excepted_listeners(rows, network, allocation)
        _drop_multicasts_to_listeners(rows, network, allocation)
        _add_deny_rules_at_senders(rows, network, deny_rules)
        if deny_rules:
            _keep_link_local_packets_on_link(rows)
        _add_name_lookups(rows, network, allowed)
        _add_hairpins(rows, network, allocation, ABOVE_DENY_RULES if deny_rules else ALLOW)
        _add_impostor_filter(rows, network)
        if not is_safe("DNS records without a guard", release):
            _add_dns_guard(rows, network)
    for port_group in rows.document.get("port_groups", ()):
        port_group["acls"] = stored.choose(port_group["acls"])


def _add_uplink_filter(rows: SourcedDocument, network: DesiredNetwork) -> None:
    """Keep inside addresses out of the physical network, also those of routes and peers.

    A router with SNAT alone would deliver packets that a neighbor sends to them.
    """
    hidden = []
    for subnet in network.subnets.values():
        if subnet.at_router:
            hidden += [cidr.text for version, cidr in subnet.cidrs.items() if subnet.outside[version] != "routed"]
    hidden += behind_router(network).cidrs()
    if network.uplink and hidden:
        name = network.names.internal_group(InternalGroup.UPLINK)
        acls = [
            acl("to-lport", DROP, "drop", f"outport == @{name}", among("dst", hidden)),
            # this sender would pass the first rule
            acl("from-lport", DROP, "drop", f"eth.src == {MONITOR}", among("dst", hidden)),
            acl("from-lport", DROP, "drop", f"inport == @{name}", among("src", hidden)),
        ]
        rows.add("port_groups", "uplink", {"name": name, "ports": [network.names.uplink_switch_port], "acls": acls})


def _add_security_groups(
    rows: SourcedDocument,
    network: DesiredNetwork,
    addresses: RuleAddresses,
    allowed: list[RuleRecord],
    deny_rules: list[DenyRule],
) -> None:
    """Add a port group for each security group, and one with all their workloads for what no rule decides."""
    ports: dict[str, list[str]] = {group: [] for group in network.rules}
    for workload in network.workloads.values():
        for group in workload.groups:
            ports[group].append(workload.port)
    check_tracking(ports, allowed, Notices())
    for group, rules in network.rules.items():
        row = group_row(group, network.names.security_group(group), ports[group], [])
        for rule in rules:
            if not rule.denies:
                row["acls"] += allowing_acls(network, rule, addresses)
        _apply_after_balancers(row)
        for deny_rule in deny_rules:
            if deny_rule.rule.group == group:
                row["acls"] += deny_rule.at_members()
        _drop_at_flooded_ports(row, network)
        rows.add("port_groups", f"security_groups.{group}", row)
    if network.rules:
        row = default_deny_row(network.names.internal_group(InternalGroup.DEFAULT_DENY), ports, _needed(network))
        _complete_default_deny(row, network, has_deny_rules=bool(deny_rules))
        _drop_at_flooded_ports(row, network)
        rows.add("port_groups", "security_groups", row)


def _drop_at_flooded_ports(port_group: Row, network: DesiredNetwork) -> None:
    """Drop instead of rejecting at the ports without port security in a physical subnet.

    Such a port gets a copy of each packet that its neighbors send to physical hosts, and a reject would reset these
    connections. The ACLs that reject move down by one priority, since the next higher one belongs to ACLs that allow.
    """
    to_members = f"outport == @{port_group['name']}"
    rejecting = [row for row in port_group["acls"] if row["action"] == "reject" and row["match"].startswith(to_members)]
    if not rejecting:
        return
    flooded = set()
    for workload in network.workloads.values():
        if workload.permitted is None and workload.subnet.segment:
            flooded.add(workload.port)
    ports = sorted(map(json.dumps, flooded.intersection(port_group["ports"])))
    if not ports:
        return
    for row in rejecting:
        match = one_of("outport", ports) + row["match"].removeprefix(to_members)
        port_group["acls"].append({**row, "match": match, "action": "drop"})
        row["priority"] -= 1


def _apply_after_balancers(port_group: Row) -> None:
    """Let an egress rule for a group also allow the load balancer in front of it."""
    for row in port_group["acls"]:
        if row["direction"] == "from-lport":
            row["apply_after_lb"] = True


def _complete_default_deny(port_group: Row, network: DesiredNetwork, has_deny_rules: bool) -> None:
    """Apply the option `unmatched`, and keep what each workload needs above the deny rules."""
    _apply_after_balancers(port_group)
    for row in list(port_group["acls"]):
        if row["action"] == "drop":
            if network.unmatched.is_audit:
                port_group["acls"].append({**row, "priority": AUDIT_PRIORITY, "action": "allow-related"})
            row.update(as_unmatched(network, row))
        elif has_deny_rules:
            row["priority"] = ABOVE_DENY_RULES

    if network.unmatched.is_audit and any(subnet.dhcp_servers for subnet in network.subnets.values()):
        # The audit omits other broadcasts, but these reveal a wrong dhcp.server.
        offers = acl("to-lport", DROP, "drop", f"outport == @{port_group['name']}", "eth.mcast && udp.src == 67")
        port_group["acls"].append({**offers, **unmatched_columns(network)})


def _close_excepted_listeners(rows: SourcedDocument, network: DesiredNetwork, allocation: Allocation) -> None:
    by_name = {row["name"]: row for row in rows.document["port_groups"]}
    for closed in closed_listeners(network, allocation):
        by_name[network.names.security_group(closed.rule.group)]["acls"].append(closing_acl(network, closed))


def _drop_multicasts_to_listeners(rows: SourcedDocument, network: DesiredNetwork, allocation: Allocation) -> None:
    """A switch does not balance a multicast frame, so its rules would not see the backend that the router chooses."""
    addresses = {address for balancer in network.balancers for address in allocation.of_balancer(balancer)}
    name = network.names.internal_group(InternalGroup.DEFAULT_DENY)
    for port_group in rows.document["port_groups"]:
        if addresses and port_group["name"] == name:
            to_listeners = among("dst", sorted(addresses))
            port_group["acls"].append(
                acl("from-lport", ABOVE_RULES, "drop", f"inport == @{name}", "eth.mcast", to_listeners)
            )


def _add_deny_rules_at_senders(rows: SourcedDocument, network: DesiredNetwork, deny_rules: list[DenyRule]) -> None:
    """Apply the ingress rules that drop or reject to the workloads that would arrive with an outside address."""
    name = network.names.internal_group(InternalGroup.SENDERS)
    ports = [workload.port for workload in network.workloads.values() if workload.subnet.at_router]
    port_group: Row = {"name": name, "ports": ports, "acls": []}
    for deny_rule in deny_rules:
        port_group["acls"] += deny_rule.at_senders(name)
    if ports and port_group["acls"]:
        # makes each switch track connections, so that replies pass
        port_group["acls"].append(acl("from-lport", 0, "allow-related", f"inport == @{name}", "ip"))
        rows.add("port_groups", "security_groups", port_group)


def _keep_link_local_packets_on_link(rows: SourcedDocument) -> None:
    """Close the way past a deny rule that each router with IPv6 opens, also that of an isolated subnet."""
    for router in rows.document.get("logical_routers", ()):
        interfaces = []
        for port in router["ports"]:
            interfaces += port["networks"]
        if 6 in map(version_of_text, interfaces):
            router.setdefault("policies", []).extend(link_local_policies())


def _needed(network: DesiredNetwork) -> str:
    """Return the match for what each workload may send: ND, DHCP to OVN alone, and replies to health checks."""
    servers = sorted({text_of(subnet.gateways[4]) for subnet in network.subnets.values() if 4 in subnet.gateways})
    targets = ["(eth.bcast && ip4.dst == 255.255.255.255)"]
    if servers:
        targets.append(one_of("ip4.dst", servers))
    dhcpv4 = f"(udp.src == 68 && udp.dst == 67 && {any_of(targets)})"
    dhcpv6 = "(udp.src == 546 && udp.dst == 547 && ip6.dst == ff02::1:2)"
    # OVN consumes only TCP and ICMP at this address, and would flood other packets to a physical network.
    health_checks = f"(eth.dst == {MONITOR} && (tcp || icmp))"
    return any_of(["nd", "nd_rs", dhcpv4, dhcpv6, health_checks])


def _add_name_lookups(rows: SourcedDocument, network: DesiredNetwork, allowed: list[RuleRecord]) -> None:
    """Let workloads whose rules allow no DNS server resolve the names of the network.

    OVN answers between the two ACLs, and other queries end at the second. That one selects the senders by address,
    since the chassis of a DNS server has only its own ports in the group.
    """
    servers: set[int] = set()
    for subnet in network.subnets.values():
        servers.update(subnet.dns)
    inside = _servers_on_workloads(network, servers)
    querying_groups = {rule.group for rule in allowed if _may_query(rule, servers, inside)}
    filtered = [workload for workload in network.workloads.values() if workload.groups]
    ports = [workload.port for workload in filtered if querying_groups.isdisjoint(workload.groups)]
    if ports:
        name = network.names.internal_group(InternalGroup.NAME_LOOKUPS)
        senders = f"(ip4.src == ${name}_ip4 || ip6.src == ${name}_ip6)"
        query = [senders, "udp.dst == 53", among("dst", map(text_of, sorted(servers)))]
        unanswered = acl("to-lport", ABOVE_RULES, "drop", *query)
        if network.unmatched.is_audit:
            unanswered.update(unmatched_columns(network))
        acls = [after_balancers(acl("from-lport", ALLOW, "allow", f"inport == @{name}", *query)), unanswered]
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


def _may_query(rule: RuleRecord, servers: set[int], inside: set[int]) -> bool:
    """Whether a rule may allow queries to one of the servers.

    A group or address set may contain those `inside`, and any if the rule is about DNS.
    """
    if rule.is_ingress or not rule.covers("udp", 53):
        return False
    reachable = {server for server in servers if version_of(server) in rule.versions}
    if not reachable or not rule.ends:
        return bool(reachable)
    has_group_or_set = any(end.kind is not EndKind.ADDRESS for end in rule.ends)
    if has_group_or_set and (rule.ports or reachable & inside):
        return True
    listed = AddressRanges.of_texts(rule.names_of(EndKind.ADDRESS))
    return any(server in listed for server in reachable)


def _add_hairpins(rows: SourcedDocument, network: DesiredNetwork, allocation: Allocation, priority: int) -> None:
    """Let a backend reach itself through its load balancer.

    The packet then comes back from the address of the load balancer, which no rule names.
    """
    ports: set[str] = set()
    addresses: list[str] = []
    for balancer in network.balancers:
        filtered_ports = [backend.port for backend in balancer.backends if backend.groups]
        if filtered_ports:
            ports.update(filtered_ports)
            addresses += allocation.of_balancer(balancer) + hairpin_sources(balancer)
    if ports:
        name = network.names.internal_group(InternalGroup.HAIRPINS)
        from_balancers = among("src", dict.fromkeys(addresses))
        hairpin = acl("to-lport", priority, "allow", f"outport == @{name}", "flags.loopback == 1", from_balancers)
        rows.add("port_groups", "security_groups", {"name": name, "ports": sorted(ports), "acls": [hairpin]})


def _add_impostor_filter(rows: SourcedDocument, network: DesiredNetwork) -> None:
    """Drop packets with the MAC addresses of OVN's health checks and DHCP servers where no port security does.

    They would pass ingress rules.
    """
    ports = [network.names.localnet(name) for name, subnet in network.subnets.items() if subnet.segment]
    ports += [workload.port for workload in network.workloads.values() if workload.permitted is None]
    if ports:
        name = network.names.internal_group(InternalGroup.UNSECURED)
        dhcp_options = [row["options"] for row in rows.document.get("dhcp_options", ())]
        server_macs = sorted({options.get("server_mac") or options["server_id"] for options in dhcp_options})
        senders = [f"eth.src == {MONITOR}"]
        if server_macs:
            senders.append(one_of("eth.src", server_macs))
        guard = acl("from-lport", ABOVE_RULES, "drop", f"inport == @{name}", any_of(senders))
        rows.add("port_groups", "security_groups", {"name": name, "ports": ports, "acls": [guard]})


def _add_dns_guard(rows: SourcedDocument, network: DesiredNetwork) -> None:
    """Let workloads open no connection from UDP port 53.

    Before 25.03, OVN can deliver every such packet past ingress rules, if the switch has DNS names (CVE-2025-0650).
    Packets from outside are not tracked yet, and only their destination port tells them from replies.
    """
    name = network.names.internal_group(InternalGroup.DNS_GUARD)
    filtered = network.names.internal_group(InternalGroup.DEFAULT_DENY)
    targets = f"(ip4.dst == ${filtered}_ip4 || ip6.dst == ${filtered}_ip6)"
    acls = [
        acl("from-lport", ABOVE_RULES, "drop", f"inport == @{name}", "udp.src == 53"),
        acl("from-lport", ABOVE_RULES, "drop", "udp.src == 53", "udp.dst < 32768", targets),
        # packets to this address skip the ACLs above, and reach each port that accepts unknown addresses
        after_balancers(acl("from-lport", ABOVE_RULES, "drop", f"eth.dst == {MONITOR}", "udp.src == 53")),
        # makes each switch track connections, so that replies pass
        acl("from-lport", 0, "allow-related", f"inport == @{name}", "udp.dst == 53"),
    ]
    ports = [workload.port for workload in network.workloads.values()]
    rows.add("port_groups", "security_groups", {"name": name, "ports": ports, "acls": acls})
