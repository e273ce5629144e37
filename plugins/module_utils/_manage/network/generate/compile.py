# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn a network and its addresses into a document. Pure.

This file has the switches, ports and routers. The other files of this package add the other rows. Each row is added
with the key of the options that it is made from, by which messages then name it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple, Optional

from ...._base.address_ranges import EVERYTHING
from ...._base.addresses import is_link_local, text_of, version_of, version_of_text
from ...._base.errors import InvalidValue
from ...._ovn import marks
from ...._ovn.mtu import ETHERNET
from ...._ovn.network.names import RowNames
from ...._ovn.network.stored import StoredNetwork
from ...._ovn.routes import RouterRows
from ...._ovn.tables.releases import Version
from ...._ovn.tables.safe_defaults import only_safe
from ...security_groups.text import Row
from ..allocation.allocate import UPLINK, Allocation, AssignedAddresses, mac_of
from ..allocation.foreign_rows import PhysicalSwitch
from ..allocation.peer_sides import PeerLink
from ..allocation.router_macs import router_mac
from ..definition.model import IPV6_MTU, DesiredNetwork, Link, Segment, Subnet, Uplink, Workload
from .dhcp import dhcpv4_options, dhcpv6_options, router_advertisements
from .dns import is_within_limits, records
from .document import PHYSICAL_SWITCH_KEY, SourcedDocument
from .external_dhcp import external_dhcp_acls
from .load_balancers import add_balancers
from .peer_snat import addresses_of_peers
from .peers import add_peers
from .port_groups import add_filters
from .rate_limits import add_rate_limits
from .router_policies import add_anti_spoofing, floating_addresses, policies
from .snat_ports import free_ports, listeners_at_risk
from .stored_acls import StoredAcls

_ROUTER_OPTIONS = {
    "mac_binding_age_threshold": "300",
    # On a switch with many routers, each one learns only the neighbors that it needs.
    "always_learn_from_arp_request": "false",
    "dynamic_neigh_routers": "true",
}
_DNS_OPTIONS = {"ovn-owned": "true"}  # a name without IPv4 gets an answer at once
_LINK_LOCAL = "fe80::/64"


class SiteFacts(NamedTuple):
    """What the rows of a network depend on beside its options.

    :param mtu: that of workloads behind tunnels.
    :param foreign: what others have added to its router.
    :param links: those to its peers.
    :param acls: those that it already has.
    """

    physical: Optional[PhysicalSwitch]
    gateways: list[str]
    mtu: int
    release: Version
    foreign: RouterRows
    links: Mapping[str, PeerLink]
    acls: StoredAcls = StoredAcls(())


class CompiledNetwork(NamedTuple):
    """A network before a task (`stored`, `assigned`), and after it."""

    stored: StoredNetwork
    assigned: AssignedAddresses
    network: DesiredNetwork
    allocation: Allocation
    site: SiteFacts
    rows: SourcedDocument


def compile_network(network: DesiredNetwork, allocation: Allocation, site: SiteFacts) -> SourcedDocument:
    """Return the rows of a network."""
    rows = SourcedDocument()
    router: Row = {
        "name": network.name,
        "options": only_safe(_ROUTER_OPTIONS, site.release),
        "ports": [],
        "policies": [*policies(network, allocation)],
    }
    if network.uplink or any(subnet.at_router for subnet in network.subnets.values()):
        rows.add("logical_routers", "uplink" if network.uplink else "name", router)
    members: dict[str, list[Workload]] = {name: [] for name in network.subnets}
    for workload in network.workloads.values():
        members[workload.subnet.name].append(workload)
    for name, subnet in network.subnets.items():
        _add_subnet(rows, network, subnet, members[name], allocation, site, router)
    if network.uplink and site.physical:
        _add_uplink(rows, network, network.uplink, allocation, site, site.physical, router)
    for route in _workload_routes(rows, network, allocation):
        router.setdefault("static_routes", []).append(route)
    add_balancers(rows, network, allocation, site.release)
    if network.subnets:
        dns = rows.add("dns", "workloads", _dns(network, allocation, site))
        if is_within_limits(network, dns["records"]):
            rows.mark_validated(dns["records"])
    add_peers(rows, network, allocation, site.links, router, only_safe(_DNS_OPTIONS, site.release))
    add_filters(rows, network, allocation, site.release, site.acls)
    add_rate_limits(rows, network, site.release)
    rows.merge(network.document)
    if network.uplink:
        add_anti_spoofing(router, network.names.uplink_router_port, site.foreign)
    return rows


def _dns(network: DesiredNetwork, allocation: Allocation, site: SiteFacts) -> Row:
    switches = [network.names.switch(name) for name in network.subnets]
    row: Row = {"name": network.name, "switches": switches, "records": records(network, allocation)}
    if options := only_safe(_DNS_OPTIONS, site.release):
        row["options"] = options
    return row


def _workload_routes(rows: SourcedDocument, network: DesiredNetwork, allocation: Allocation) -> Iterator[Row]:
    """Return the static routes of the key `routes`."""
    for name, workload in network.workloads.items():
        for cidr in workload.routes:
            next_hops = dict(zip(workload.subnet.cidrs, allocation.addresses["workloads", name]))
            route = {"ip_prefix": cidr.text, "nexthop": next_hops[version_of(cidr.first)]}
            yield rows.of(f"{workload.key}.routes", route)


def _interfaces(addresses: Iterable[str], link: Link) -> list[str]:
    """Return addresses with their prefix lengths."""
    interfaces = []
    for address in addresses:
        _first, _slash, length = link.cidrs[version_of_text(address)].text.partition("/")
        interfaces.append(f"{address}/{length}")
    return interfaces


def mtu_of(subnet: Subnet, site: SiteFacts) -> int:
    """Return the MTU of the workloads in a subnet."""
    return subnet.mtu or (ETHERNET if subnet.segment else site.mtu)


def _localnet(name: str, segment: Segment) -> Row:
    port: Row = {"name": name, "type": "localnet", "addresses": ["unknown"]}
    port["options"] = {"network_name": segment.network}
    if segment.vlan:
        port["tag_request"] = segment.vlan
    return port


def _connect(
    rows: SourcedDocument, network: DesiredNetwork, name: str, link: Link, addresses: list[str], mac_seed: str
) -> tuple[Row, Row]:
    """Return both ends of the link between a router and a switch."""
    port: Row = {
        "name": network.names.router_port(name),
        "mac": router_mac(network.name, mac_seed),
        "networks": _interfaces(addresses, link),
    }
    if mac_seed != addresses[0]:
        port["external_ids"] = {marks.MAC_SEED: mac_seed}
    peer = {
        "name": network.names.switch_port(name),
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
    allocation: Allocation,
    site: SiteFacts,
    router: Row,
) -> None:
    """Add the switch of a subnet with its ports and DHCP options, and connect it."""
    name = network.names.switch(subnet.name)
    mtu = mtu_of(subnet, site)
    gateways = [*map(text_of, subnet.gateways.values())]
    mac_seed = allocation.mac_seeds.get(subnet.name, gateways[0])
    router_port, exit_port = _connect(rows, network, subnet.name, subnet, gateways, mac_seed)
    if subnet.segment:
        exit_port = rows.of(subnet.key, _localnet(network.names.localnet(subnet.name), subnet.segment))
    elif subnet.isolated:  # a router that leads nowhere advertises the prefix, and lets workloads find their DNS server
        rows.add("logical_routers", subnet.key, {"name": name, "ports": [router_port]})
    else:
        router["ports"].append(router_port)
    if 6 in subnet.cidrs:
        if mtu < IPV6_MTU:
            problem = f"IPv6 needs an MTU of {IPV6_MTU}, and the tunnels leave {mtu}"
            raise InvalidValue(problem, option=subnet.key, remedy="raise the MTU of the underlay")
        if subnet.dhcp:
            router_port["ipv6_ra_configs"] = router_advertisements(subnet, subnet.dhcp, mtu, site.release)
    # not the router's, whose packets would then pass for replies of DHCP
    server_mac = mac_of(network.name, "dhcp", mac_seed)
    dhcp_columns = _add_dhcp_options(rows, network.names, subnet, server_mac, mtu)
    guest_settings = _guest_settings(subnet, mtu)
    ports = [exit_port]
    for workload in workloads:
        port = _workload_port(workload, allocation, guest_settings)
        port.update(dhcp_columns)
        if workload.permitted == [] and not workload.routes and not workload.chassis:  # has no free-form value
            rows.mark_validated(port)
        ports.append(rows.of(f"workloads.{workload.name}", port))
    ids = {marks.SUBNET: subnet.name, marks.CIDR: " ".join(cidr.text for cidr in subnet.cidrs.values())}
    if check_sources := allocation.addresses.get(("subnets", subnet.name)):
        ids[marks.ADDRESSES] = " ".join(check_sources)
    if subnet.kept_gateways:
        ids[marks.GATEWAYS] = " ".join(map(text_of, subnet.kept_gateways))
    if subnet.segment and subnet.next_hops:
        ids[marks.NEXT_HOPS] = " ".join(map(text_of, subnet.next_hops.values()))
    switch: Row = {"name": name, "external_ids": ids, "ports": ports}
    if subnet.dhcp_servers:
        ids[marks.DHCP_SERVERS] = " ".join(subnet.dhcp_servers)
        switch["acls"] = external_dhcp_acls(subnet, workloads)
    rows.add("logical_switches", subnet.key, switch)


def _add_dhcp_options(
    rows: SourcedDocument, names: RowNames, subnet: Subnet, server_mac: str, mtu: int
) -> dict[str, str]:
    """Add the DHCP options of a subnet, and return the columns with which a port refers to them."""
    if subnet.dhcp is None:
        return {}
    columns = {}
    for version, cidr in subnet.cidrs.items():
        name = names.dhcp_options(subnet.name, version)
        if version == 4:
            options = dhcpv4_options(subnet, subnet.dhcp, server_mac, mtu)
        else:
            options = dhcpv6_options(subnet, server_mac)
        rows.add("dhcp_options", subnet.key, {"name": name, "cidr": cidr.text, "options": options})
        columns[f"dhcpv{version}_options"] = name
    return columns


def _guest_settings(subnet: Subnet, mtu: int) -> dict[str, str]:
    """Return the external_ids from which a driver configures a workload without DHCP."""
    settings = {
        marks.SUBNET: subnet.name,
        marks.MTU: str(mtu),
        marks.DNS: " ".join(map(text_of, subnet.dns)),
        marks.DOMAIN: subnet.domain,
    }
    if subnet.next_hops:
        settings[marks.GATEWAYS] = " ".join(map(text_of, subnet.next_hops.values()))
    return settings


def _workload_port(workload: Workload, allocation: Allocation, guest_settings: Mapping[str, str]) -> Row:
    name = workload.name
    mac = allocation.macs[name]
    addresses = allocation.addresses["workloads", name]
    interfaces = _interfaces(addresses, workload.subnet)
    ids = {**guest_settings, marks.WORKLOAD: name, marks.ADDRESSES: " ".join([mac, *interfaces])}
    if floating := allocation.addresses.get(("floating_ips", name)):
        ids[marks.FLOATING_IPS] = " ".join(floating)
    if workload.on_demand:
        ids[marks.ON_DEMAND] = "true"
    routes = [cidr.text for cidr in workload.routes]
    if routes:
        ids[marks.ROUTES] = " ".join(routes)
    if workload.names:
        ids[marks.NAMES] = " ".join(workload.names)
    entry = " ".join([mac, *addresses])
    port: Row = {"name": workload.port, "addresses": [entry], "external_ids": ids}
    if workload.permitted is None:
        port["addresses"].append("unknown")
    else:
        permitted = [entry, *workload.permitted]
        permitted += [route for route in routes if route not in permitted]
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
    allocation: Allocation,
    site: SiteFacts,
    physical: PhysicalSwitch,
    router: Row,
) -> None:
    """Connect the router to the physical network, with default routes and NAT."""
    addresses = allocation.addresses[UPLINK]
    inside = [subnet for subnet in network.subnets.values() if subnet.at_router]
    port, peer = _connect(rows, network, "uplink", uplink, addresses, allocation.mac_seeds.get("uplink", addresses[0]))
    port["gateway_chassis"] = [
        {"chassis_name": chassis, "priority": 100 - place} for place, chassis in enumerate(site.gateways)
    ]
    inside_mtu = min((mtu_of(subnet, site) for subnet in inside), default=site.mtu)
    port["options"] = only_safe({"gateway_mtu": str(min(inside_mtu, uplink.mtu))}, site.release)
    peer["options"].update(only_safe({"nat-addresses": "router"}, site.release))
    rows.add("logical_switches", PHYSICAL_SWITCH_KEY, _physical_switch(physical, peer))
    router["ports"].append(port)
    router["external_ids"] = {
        marks.UPLINK: physical.switch,
        marks.ADDRESSES: " ".join(addresses),
        marks.CHASSIS: " ".join(site.gateways),
    }
    router["static_routes"] = [_default_route(gateway, port["name"]) for gateway in uplink.gateways.values()]
    router["nat"] = list(_floating_ips(rows, network, allocation))
    for version, address in zip(uplink.cidrs, addresses):
        router["nat"] += _snat(rows, network, site, address, floating_addresses(network, allocation, version))


def _physical_switch(physical: PhysicalSwitch, peer: Row) -> Row:
    switch: Row = {"name": physical.switch, "ports": [peer]}
    if physical.localnet:
        localnet = _localnet(physical.localnet, physical.segment)
        localnet["external_ids"] = {marks.SHARED: "true"}
        switch["external_ids"] = {marks.SHARED: "true"}
        switch["ports"].append(localnet)
    return switch


def _default_route(gateway: int, port: str) -> Row:
    route = {"ip_prefix": EVERYTHING[version_of(gateway)].text, "nexthop": text_of(gateway)}
    if is_link_local(gateway):
        route["output_port"] = port
    return route


def _floating_ips(rows: SourcedDocument, network: DesiredNetwork, allocation: Allocation) -> Iterator[Row]:
    """Return the NAT rules of the floating IPs."""
    for name, workload in network.workloads.items():
        for version, outside in zip(workload.floating, allocation.addresses.get(("floating_ips", name), ())):
            inside = dict(zip(workload.subnet.cidrs, allocation.addresses["workloads", name]))
            rule = {"type": "dnat_and_snat", "external_ip": outside, "logical_ip": inside[version]}
            yield rows.of(f"workloads.{name}.floating_ip", rule)


def _snat(
    rows: SourcedDocument, network: DesiredNetwork, site: SiteFacts, router_address: str, floating: list[str]
) -> Iterator[Row]:
    """Return the SNAT rules for the IP version of one address of the router.

    A routed subnet needs SNAT for the network's floating IPs, or their replies would bypass the NAT. It also needs SNAT
    for the public addresses of peers: see `peer_snat`.
    """
    version = version_of_text(router_address)
    sides = [link.other_side for link in site.links.values()]
    ports = free_ports(listeners_at_risk(network, version, site.release))
    address_sets = {}
    for subnet in network.subnets.values():
        if subnet.outside.get(version, "none") == "none":
            continue
        cidr = subnet.cidrs[version].text
        rule = {"type": "snat", "external_ip": router_address, "logical_ip": cidr}
        if ports:
            rule["external_port_range"] = ports
        if subnet.outside[version] == "nat":
            yield rows.of(subnet.key, rule)
        elif network.peers:
            name = network.names.translated_destinations(cidr)
            address_sets[name] = sorted({*floating, *addresses_of_peers(cidr, sides)})
            yield rows.of(subnet.key, {**rule, "allowed_ext_ips": name})
        elif floating:
            name = network.names.floating_ips(version)
            address_sets[name] = floating
            yield rows.of(subnet.key, {**rule, "allowed_ext_ips": name})
    for name, addresses in address_sets.items():
        rows.add("address_sets", "uplink", {"name": name, "addresses": addresses})
