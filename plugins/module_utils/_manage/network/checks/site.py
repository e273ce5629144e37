# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about a valid network that will not work as its user expects: on these chassis, or with this release."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ...._base.address_ranges import PRIVATE
from ...._base.addresses import subnet_of, version_of_text
from ...._base.diagnostic import Diagnostic
from ...._base.ovsdb.client import Client, Select
from ...._base.text import few
from ...._ovn import inside_host
from ...._ovn.failover import ADD_THIRD_CHASSIS, stop_together
from ...._ovn.network.stored import StoredNetwork
from ...._ovn.southbound.read import native_rows
from ...._ovn.tables.known_bugs import NO_ANSWER_WITH_EDNS
from ...._ovn.tables.releases import northd_version, older, parse_version
from ..allocation.allocate import UPLINK, Allocation
from ..allocation.chassis import ChassisNetworks
from ..definition.model import DesiredNetwork, Segment, Uplink
from ..definition.raw_rows import raw_routes
from ..generate.compile import SiteFacts, mtu_of
from ..generate.destinations import behind_router, inside_subnets
from ..generate.dns import full_name, reply_sizes

_UDP_HEADERS = {4: 28, 6: 48}  # bytes, with the IP header


def chassis_warnings(
    network: DesiredNetwork, site: SiteFacts, chassis: Sequence[ChassisNetworks]
) -> Iterator[Diagnostic]:
    """Warn about physical networks that chassis lack, and about gateways that cannot fail over."""
    names_gateways = bool(network.uplink and network.uplink.chassis)
    if site.physical and names_gateways:
        yield from _wrong_gateways(site.gateways, site.physical.segment, chassis)
    for subnet in network.subnets.values():
        if subnet.segment:
            yield from _unmapped_network(f"{subnet.key}.physical", subnet.segment, chassis)
    if site.physical and not names_gateways:
        yield from _unmapped_network("uplink.network", site.physical.segment, chassis)
    if network.uplink and not names_gateways:
        yield from _no_failover(site.gateways, chassis)


def mtu_warnings(
    network: DesiredNetwork, stored: StoredNetwork, chassis: Sequence[ChassisNetworks]
) -> Iterator[Diagnostic]:
    """Name the chassis whose tunnels lower the MTU of a subnet, or do not fit the one that it sets."""
    if not chassis:
        return
    room = min(host.mtu for host in chassis)
    cause = f"the tunnels of {few(sorted(host.name for host in chassis if host.mtu == room))} leave only {room}"
    remedy = "raise the MTU of the underlay there, and run deploy"
    for name, subnet in network.subnets.items():
        if subnet.segment:
            continue
        earlier = stored.subnets[name].mtu if name in stored.subnets else None
        if subnet.mtu and subnet.mtu > room:
            problem = f"is {subnet.mtu}, but {cause}, so larger packets are lost"
            yield Diagnostic("tunnel_mtu_too_small", f"{subnet.key}.mtu", problem, f"remove this key, or {remedy}")
        elif not subnet.mtu and earlier and earlier > room:
            yield Diagnostic("mtu_lowered", subnet.key, f"its MTU drops from {earlier}, because {cause}", remedy)


def _wrong_gateways(gateways: list[str], segment: Segment, chassis: Sequence[ChassisNetworks]) -> Iterator[Diagnostic]:
    networks_of = {host.name: host.networks for host in chassis}
    for name in gateways:
        if name in networks_of and segment.network not in networks_of[name]:
            problem = f'{name} does not have the physical network "{segment.network}"'
            yield Diagnostic("physical_network_unmapped", "uplink.chassis", problem, "add it to its bridge mappings")
        elif networks_of and name not in networks_of:
            problem = f'the Southbound has no chassis "{name}"'
            yield Diagnostic(
                "chassis_missing", "uplink.chassis", problem, "check the spelling, or start its ovn-controller"
            )


def _unmapped_network(key: str, segment: Segment, chassis: Sequence[ChassisNetworks]) -> Iterator[Diagnostic]:
    if not any(segment.network in host.networks for host in chassis):
        remedy = "add it to ovn_controller_bridge_mappings, deploy, and run this task again"
        yield Diagnostic(
            "physical_network_unmapped",
            key,
            f'no chassis has the physical network "{segment.network}", so no packet gets there',
            remedy,
        )


def _no_failover(gateways: list[str], chassis: Sequence[ChassisNetworks]) -> Iterator[Diagnostic]:
    """Warn if a network keeps two gateways that are the whole site. Only `health` sees where the workloads run."""
    if stop_together(gateways, [host.name for host in chassis]):
        active, standby = gateways
        yield Diagnostic(
            "gateways_fail_together",
            "uplink",
            f"the gateways {active} and {standby} are the only chassis, so the uplink stops if either of them fails",
            f"{ADD_THIRD_CHASSIS}. Or set uplink.chassis to [{active}], or to both if you accept that",
        )


def host_route_warnings(
    network: DesiredNetwork, allocation: Allocation, site: SiteFacts, chassis: Sequence[ChassisNetworks]
) -> Iterator[Diagnostic]:
    """Warn about public addresses that a gateway chassis with an uplink through the host does not route."""
    if not network.uplink or not site.physical:
        return
    for host in chassis:
        if host.name not in site.gateways or site.physical.segment.network not in inside_host.inside(host.cms_options):
            continue
        entries = sorted(set(_missing_host_routes(network, network.uplink, allocation, host)) - {""})
        if entries:
            yield Diagnostic(
                "addresses_not_routed_by_host",
                "uplink",
                f"{host.name} drops the packets from and to some of the network's addresses",
                f"add {few(entries)} to host.routed in its ovn_controller_bridge_mappings, or correct the via of "
                "an existing entry, and run deploy",
            )


def _missing_host_routes(
    network: DesiredNetwork, uplink: Uplink, allocation: Allocation, host: ChassisNetworks
) -> Iterator[str]:
    routers = dict(zip(uplink.cidrs, allocation.addresses[UPLINK]))
    for (section, _name), addresses in allocation.addresses.items():
        if section in ("floating_ips", "load_balancers"):
            for address in filter(uplink.routed_ranges.has, addresses):
                router = routers[version_of_text(address)]
                yield inside_host.missing_route(host.cms_options, address, router, is_translated=True)
    for subnet in network.subnets.values():
        for version, cidr in subnet.cidrs.items():
            if subnet.outside[version] == "routed" and version in routers:
                yield inside_host.missing_route(host.cms_options, cidr.text, routers[version], is_translated=False)


def dns_name_warnings(network: DesiredNetwork, stored: StoredNetwork) -> Iterator[Diagnostic]:
    """Warn about load balancers whose DNS name leads to a workload instead."""
    balancers = [balancer for balancer in network.balancers if not balancer.is_forward]
    if not balancers:
        return
    workloads = {full_name(name, workload.subnet.domain): name for name, workload in network.workloads.items()}
    for balancer in balancers:
        for subnet in network.subnets.values():
            dns_name = full_name(balancer.name, subnet.domain)
            if dns_name not in workloads:
                continue
            yield Diagnostic(
                "name_or_vip_taken",
                balancer.key,
                f"gets no DNS name, because {dns_name} resolves to the workload {workloads[dns_name]}",
                "rename one of them",
                existing=balancer.name in stored.balancers and workloads[dns_name] in stored.workloads,
            )
            break


def large_reply_warnings(
    network: DesiredNetwork, stored: StoredNetwork, allocation: Allocation, site: SiteFacts
) -> Iterator[Diagnostic]:
    """Warn about names with so many addresses that a DNS reply does not fit into one packet."""
    if not network.subnets:
        return
    room = min(mtu_of(subnet, site) - _UDP_HEADERS[max(subnet.cidrs)] for subnet in network.subnets.values())
    sizes = {name: size for name, size in reply_sizes(network, allocation).items() if size > room}
    if sizes:
        yield Diagnostic(
            "dns_reply_too_large",
            "workloads",
            f"guests cannot resolve {few(sorted(sizes))}, because the DNS reply has up to "
            f"{max(sizes.values()):,} bytes and the MTU leaves {room:,}",
            "give the name to fewer workloads, or to a load balancer",
            existing=_newly_given_names(network, stored).isdisjoint(sizes),
        )


def _newly_given_names(network: DesiredNetwork, stored: StoredNetwork) -> set[str]:
    """Return the names, alone and in each domain, that a workload or load balancer did not have before."""
    names: set[str] = set()
    for name, workload in network.workloads.items():
        old_workload = stored.workloads.get(name) or stored.workloads.get(workload.was or "")
        names |= set(workload.names).difference(old_workload.names if old_workload else ())
    for balancer in network.balancers:
        old_balancer = stored.balancers.get(balancer.name) or stored.balancers.get(balancer.was or "")
        names |= set(balancer.names).difference(old_balancer.names if old_balancer else ())
    spellings = set(names)
    for subnet in network.subnets.values():
        spellings.update(full_name(name, subnet.domain) for name in names)
    return spellings


def open_route_warnings(network: DesiredNetwork, stored: StoredNetwork) -> Iterator[Diagnostic]:
    """Warn about a new route of `document` to private addresses behind a workload. The uplink does not hide them."""
    if not network.uplink or not network.document:
        return
    inside = inside_subnets(network)
    harmless = inside | behind_router(network)  # the other keys decide who reaches these addresses
    already_open = set()
    if stored.uplink:
        for row in stored.rows.own("Logical_Router_Static_Route"):
            if inside.has(row.values["nexthop"]) and stored.outside(row.values["ip_prefix"]) == "routed":
                already_open.add(subnet_of(row.values["ip_prefix"]))
    for route in raw_routes(network.document, network.name):
        prefix = str(route.get("ip_prefix"))
        if route.get("policy") == "src-ip" or subnet_of(prefix) in already_open or harmless.has(prefix):
            continue
        if PRIVATE.has(prefix) and inside.has(str(route.get("nexthop"))):
            yield Diagnostic(
                "raw_route_open",
                "document",
                f"hosts of the physical network can send packets to {prefix}, and its packets can leave without SNAT",
                "use routes of the workload instead",
            )


def resolver_warnings(client: Client) -> Iterator[Diagnostic]:
    """Warn if the site's OVN does not answer all resolvers.

    The version of ovn-northd stands for that of the chassis, which no database has.
    """
    if not older(client.schema.name, "24.03", client.schema.version):
        return  # no update of these releases has the bug
    (settings,) = native_rows(client, Select("NB_Global", (), ("options",)))
    for row in settings:
        version = northd_version(row["options"])
        if NO_ANSWER_WITH_EDNS.affects(parse_version(version)):
            yield Diagnostic(
                "dns_without_edns",
                "workloads",
                f"OVN {version} does not answer DNS queries with EDNS, so systemd-resolved, dig and Go programs "
                "may not resolve the names of the network",
                "let such guests use the DNS server directly and without the option edns0, or upgrade to OVN "
                "24.03 or newer",
            )
