# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn a network and its addresses into a document. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple, Optional

from ..._base.addresses import is_link_local, text_of
from ..._base.errors import InvalidValue
from ..._ovn import marks
from ..._ovn.mtu import ETHERNET
from ..._ovn.tables.releases import Version
from ..._ovn.tables.safe_defaults import only_safe
from ..security_groups.text import Row
from .balancers import add_balancers
from .choices import UPLINK, Choices, mac_of
from .dhcp import dhcpv4_options, dhcpv6_options, router_advertisements
from .dns import records
from .filters import add_filters
from .model import IPV6_MTU, DesiredNetwork, Link, Segment, Subnet, Uplink, Workload
from .policies import add_anti_spoofing, policies
from .raw import SourcedDocument
from .routes import RouterRows

_ROUTER_OPTIONS = {
    "mac_binding_age_threshold": "300",
    # On a switch with many routers, each one learns only the neighbors that it needs.
    "always_learn_from_arp_request": "false",
    "dynamic_neigh_routers": "true",
}
_DNS_OPTIONS = {"ovn-owned": "true"}  # a name without IPv4 gets an answer at once
_LINK_LOCAL = "fe80::/64"


class Physical(NamedTuple):
    """The switch of a physical network.

    :param localnet: the name of its localnet port if networks share the switch; `None` if it is a provider's.
    :param segment: where this port leads.
    """

    switch: str
    localnet: Optional[str]
    segment: Segment


class SiteFacts(NamedTuple):
    """What the rows of a network depend on beside its options.

    :param mtu: that of workloads behind tunnels.
    :param foreign: what others have added to its router.
    """

    physical: Optional[Physical]
    gateways: list[str]
    mtu: int
    release: Version
    foreign: RouterRows


def compile_network(network: DesiredNetwork, choices: Choices, site: SiteFacts) -> SourcedDocument:
    """Return the rows of a network."""
    rows = SourcedDocument()
    router: Row = {
        "name": network.name,
        "options": only_safe(_ROUTER_OPTIONS, site.release),
        "ports": [],
        "policies": [*policies(network, choices)],
    }
    if network.uplink or any(subnet.at_router for subnet in network.subnets.values()):
        rows.add("logical_routers", "uplink" if network.uplink else "name", router)
    members: dict[str, list[Workload]] = {name: [] for name in network.subnets}
    for workload in network.workloads.values():
        members[workload.subnet.name].append(workload)
    switches = [
        _add_subnet(rows, network, subnet, members[name], choices, site, router)
        for name, subnet in network.subnets.items()
    ]
    if network.uplink and site.physical:
        _add_uplink(rows, network, network.uplink, choices, site, site.physical, router)
    add_balancers(rows, network, choices, site.release)
    if switches:
        dns = rows.add(
            "dns", "workloads", {"name": network.name, "switches": switches, "records": records(network, choices)}
        )
        if options := only_safe(_DNS_OPTIONS, site.release):
            dns["options"] = options
    add_filters(rows, network, choices, site.release)
    rows.merge(network.document)
    if network.uplink:
        add_anti_spoofing(router, network.router_port("uplink"), site.foreign)
    return rows


def _interfaces(addresses: Iterable[str], link: Link) -> list[str]:
    """Return addresses with their prefix lengths."""
    return [f"{address}/{link.cidrs[6 if ':' in address else 4].text.partition('/')[2]}" for address in addresses]


def mtu_of(subnet: Subnet, site: SiteFacts) -> int:
    """Return the MTU of the workloads in a subnet."""
    return subnet.mtu or (ETHERNET if subnet.segment else site.mtu)


def _localnet(name: str, segment: Segment) -> Row:
    tag = {"tag_request": segment.vlan} if segment.vlan else {}
    return {
        "name": name,
        "type": "localnet",
        "addresses": ["unknown"],
        "options": {"network_name": segment.network},
        **tag,
    }


def _connect(
    rows: SourcedDocument, network: DesiredNetwork, name: str, link: Link, addresses: list[str]
) -> tuple[Row, Row]:
    """Return both ends of the link between a router and a switch.

    The MAC address follows from the IP address, so a new name does not change it.
    """
    port = {
        "name": network.router_port(name),
        "mac": mac_of(network.name, "router", addresses[0]),
        "networks": _interfaces(addresses, link),
    }
    peer = {
        "name": network.peer_port(name),
        "type": "router",
        "addresses": ["router"],
        "options": {"router-port": port["name"]},
    }
    return rows.of(link.key, port), rows.of(link.key, peer)


def _add_subnet(
    rows: SourcedDocument,
    network: DesiredNetwork,
    subnet: Subnet,
    workloads: list[Workload],
    choices: Choices,
    site: SiteFacts,
    router: Row,
) -> str:
    """Add the switch of a subnet with its ports and DHCP options, and return its name."""
    name, mtu = network.row(subnet.name), mtu_of(subnet, site)
    gateways = [*map(text_of, subnet.gateways.values())]
    port, peer = _connect(rows, network, subnet.name, subnet, gateways)
    if subnet.segment:
        peer = rows.of(subnet.key, _localnet(network.localnet(subnet.name), subnet.segment))
    elif subnet.isolated:  # a router that leads nowhere advertises the prefix, and lets workloads find their DNS server
        rows.add("logical_routers", subnet.key, {"name": name, "ports": [port]})
    else:
        router["ports"].append(port)
    if 6 in subnet.cidrs:
        if mtu < IPV6_MTU:
            raise InvalidValue(
                f"{subnet.key}: IPv6 needs an MTU of {IPV6_MTU}, and the tunnels leave {mtu}",
                remedy="raise the MTU of the underlay",
            )
        port["ipv6_ra_configs"] = router_advertisements(subnet, mtu, site.release)
    # not the router's, whose packets would then pass for replies of DHCP
    dhcp, server = ({}, mac_of(network.name, "dhcp", gateways[0]))
    for version, cidr in subnet.cidrs.items():
        if version == 4:
            options = dhcpv4_options(subnet, server, mtu)
        else:
            options = dhcpv6_options(subnet, server)
        dhcp[f"dhcpv{version}_options"] = rows.add(
            "dhcp_options", subnet.key, {"name": f"{name}-ipv{version}", "cidr": cidr.text, "options": options}
        )["name"]
    settings = {
        marks.SUBNET: subnet.name,
        marks.MTU: str(mtu),
        marks.DNS: " ".join(map(text_of, subnet.dns)),
        marks.DOMAIN: subnet.domain,
        **({marks.GATEWAYS: " ".join(map(text_of, subnet.next_hops.values()))} if subnet.next_hops else {}),
    }
    ports = [
        rows.of(f"workloads.{workload.name}", {**_port(workload, choices, settings), **dhcp}) for workload in workloads
    ]
    ids = {marks.SUBNET: subnet.name, marks.CIDR: " ".join(cidr.text for cidr in subnet.cidrs.values())}
    ids.update(
        {marks.ADDRESSES: " ".join(sources)} if (sources := choices.addresses.get(("subnets", subnet.name))) else {}
    )
    rows.add("logical_switches", subnet.key, {"name": name, "external_ids": ids, "ports": [peer, *ports]})
    return name


def _port(workload: Workload, choices: Choices, settings: Mapping[str, str]) -> Row:
    name = workload.name
    mac, addresses, floating = (
        choices.macs[name],
        choices.addresses["workloads", name],
        choices.addresses.get(("floating_ips", name)),
    )
    entry = " ".join([mac, *addresses])
    ids = {**settings, marks.WORKLOAD: name, marks.ADDRESSES: " ".join([mac, *_interfaces(addresses, workload.subnet)])}
    if floating:
        ids[marks.FLOATING_IPS] = " ".join(floating)
    if workload.on_demand:
        ids[marks.ON_DEMAND] = "true"
    port: Row = {"name": workload.port, "addresses": [entry], "external_ids": ids}
    if workload.permitted is None:
        port["addresses"].append("unknown")
    else:
        permitted = [entry, *workload.permitted]
        if workload.subnet.any_link_local and _LINK_LOCAL not in permitted:
            permitted.append(_LINK_LOCAL)
        port["port_security"] = [" ".join(permitted)]
    if workload.chassis:
        port["options"] = {"requested-chassis": workload.chassis}
    return port


def _add_uplink(
    rows: SourcedDocument,
    network: DesiredNetwork,
    uplink: Uplink,
    choices: Choices,
    site: SiteFacts,
    physical: Physical,
    router: Row,
) -> None:
    """Connect the router to the physical network, with default routes and NAT."""
    own = choices.addresses[UPLINK]
    inside = [subnet for subnet in network.subnets.values() if subnet.at_router]
    port, peer = _connect(rows, network, "uplink", uplink, own)
    port["gateway_chassis"] = [
        {"chassis_name": chassis, "priority": 100 - place} for place, chassis in enumerate(site.gateways)
    ]
    inside_mtu = min((mtu_of(subnet, site) for subnet in inside), default=site.mtu)
    port["options"] = only_safe({"gateway_mtu": str(min(inside_mtu, uplink.mtu))}, site.release)
    peer["options"].update(only_safe({"nat-addresses": "router"}, site.release))
    switch: Row = {"name": physical.switch, "ports": [peer]}
    if physical.localnet:
        switch["external_ids"] = {marks.SHARED: "true"}
        switch["ports"].append(
            {**_localnet(physical.localnet, physical.segment), "external_ids": {marks.SHARED: "true"}}
        )
    rows.add("logical_switches", "uplink.network", switch)
    router["ports"].append(port)
    router["external_ids"] = {
        marks.UPLINK: physical.switch,
        marks.ADDRESSES: " ".join(own),
        marks.CHASSIS: " ".join(site.gateways),
    }
    router["static_routes"] = [
        {
            "ip_prefix": "0.0.0.0/0" if version == 4 else "::/0",
            "nexthop": text_of(one),
            **({"output_port": port["name"]} if is_link_local(one) else {}),
        }
        for version, one in uplink.gateways.items()
    ]
    router["nat"] = [*_nat(rows, network, inside, dict(zip(uplink.cidrs, own)), choices)]


def _nat(
    rows: SourcedDocument, network: DesiredNetwork, inside: list[Subnet], own: Mapping[int, str], choices: Choices
) -> Iterator[Row]:
    """Return the floating IPs and the SNAT rules.

    A routed subnet needs SNAT for the network's floating IPs, or their replies would bypass the NAT.
    """
    floating: dict[int, list[str]] = {4: [], 6: []}
    for name, workload in network.workloads.items():
        for version, address in zip(workload.floating, choices.addresses.get(("floating_ips", name), ())):
            floating[version].append(address)
            behind = dict(zip(workload.subnet.cidrs, choices.addresses["workloads", name]))[version]
            yield rows.of(
                f"workloads.{name}.floating_ip", {"type": "dnat_and_snat", "external_ip": address, "logical_ip": behind}
            )
    for version, address in own.items():
        subnets = [
            subnet
            for subnet in inside
            if subnet.outside.get(version) in (("nat", "routed") if floating[version] else ("nat",))
        ]
        name = network.group(f"floating{version}")
        if any(subnet.outside[version] != "nat" for subnet in subnets):
            rows.add("address_sets", "uplink", {"name": name, "addresses": floating[version]})
        for subnet in subnets:
            limit = {} if subnet.outside[version] == "nat" else {"allowed_ext_ips": name}
            yield rows.of(
                subnet.key, {"type": "snat", "external_ip": address, "logical_ip": subnet.cidrs[version].text, **limit}
            )
