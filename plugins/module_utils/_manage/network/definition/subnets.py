# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the options `uplink` and `subnets`. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from functools import partial
from typing import Any, Optional

from ...._base.addresses import SubnetRange, subnet_of, text_of, version_of
from ...._base.diagnostic import Diagnostic
from ...._ovn.mistakes import AlreadyReported
from ...._ovn.values import InvalidPolicy, expect, listed, number
from . import values
from .dhcp import read_dhcp
from .key_types import MTU
from .keys import OutsideKeys, SubnetKeys, UplinkKeys
from .model import IPV6_MTU, Dhcp, ExternalDhcp, Link, Segment, Subnet, Uplink, Workload
from .reader import OptionMistakes, OptionReader, readable

_SHORT = 0xFFFF  # the last IPv6 address that is chosen by default, so that addresses stay short


def read_uplink(options: Any, mistakes: OptionMistakes) -> Uplink:
    """Return the uplink."""
    entry = OptionReader(options, UplinkKeys, "uplink", mistakes)
    physical = entry.get(UplinkKeys.network)
    vlan = entry.get(UplinkKeys.vlan)
    ranges = entry.get(UplinkKeys.addresses)
    routers = entry.read(UplinkKeys.gateway, lambda given, _place: _uplink_gateways(listed(given), ranges))
    servers = entry.get(UplinkKeys.dns)
    pinned = entry.get(UplinkKeys.address)
    chassis = entry.read(UplinkKeys.chassis, _chassis)
    mtu = entry.read(UplinkKeys.mtu, partial(_mtu, routers or ()))
    if entry.has_mistakes or physical is None or ranges is None or routers is None:
        raise AlreadyReported
    for part in ranges:
        version = version_of(part.first)
        expect(version in routers, "uplink.addresses", f"{part.text} needs an IPv{version} address in uplink.gateway")
    return Uplink(
        key="uplink",
        cidrs={version: cidr for version, (_gateway, cidr) in routers.items()},
        gateways={version: gateway for version, (gateway, _cidr) in routers.items()},
        ranges=ranges,
        dns=servers or [],
        segment=Segment(physical, vlan),
        pinned=pinned or [],
        chassis=chassis,
        needs_dns=servers != [],
        mtu=readable(mtu),
    )


def _chassis(given: Any, place: str) -> list[str]:
    names = values.chassis_names(given, place)
    expect(bool(names) and all(name.split() == [name] for name in names), place, "must be names of chassis, or omitted")
    return names


def _uplink_gateways(given: list[Any], ranges: Optional[list[SubnetRange]]) -> dict[int, tuple[int, SubnetRange]]:
    """Return the physical router and the subnet for each IP version.

    A link-local IPv6 router is in the /64 of the first range.
    """
    place = "uplink.gateway"
    link_local = [word for word in given if str(word).lower().startswith("fe80:")]
    routers = values.interfaces([word for word in given if word not in link_local], place, "192.0.2.254/24")
    for gateway, cidr in routers.values():
        problem = f"{text_of(gateway)} must be the address of the physical router in {cidr.text}"
        expect(values.hosts(cidr).has(gateway), place, problem)
    for word in link_local:
        subnet = _first_ipv6_subnet(readable(ranges))
        if subnet is None or 6 in routers:
            problem = f"{word} must be the only IPv6 gateway, and needs an IPv6 range in uplink.addresses"
            raise InvalidPolicy(problem, option=place)
        routers[6] = values.address(word, place), subnet
    return routers


def _first_ipv6_subnet(ranges: list[SubnetRange]) -> Optional[SubnetRange]:
    for part in ranges:
        if version_of(part.first) == 6:
            return subnet_of(f"{text_of(part.first)}/64")
    return None


def read_subnet(
    name: str,
    options: Any,
    network: str,
    uplink: Optional[Uplink],
    known_groups: Collection[str],
    earlier_gateways: list[int],
    mistakes: OptionMistakes,
) -> Subnet:
    """Return one subnet. All keys are read first, then they are compared, and then omitted ones get defaults."""
    place = f"subnets.{name}"
    expect(name != "uplink", place, "this name is reserved", "use another one")
    entry = OptionReader(options, SubnetKeys, place, mistakes)
    cidrs = entry.read(SubnetKeys.cidr, _cidrs) or {}
    physical = entry.get(SubnetKeys.physical)
    vlan = entry.get(SubnetKeys.vlan)
    isolated = entry.value(SubnetKeys.isolated)
    named_gateways = entry.read(SubnetKeys.gateway, partial(_gateways, cidrs)) or {}
    ranges = entry.read(SubnetKeys.addresses, partial(_ranges, cidrs)) or []
    modes = entry.read(SubnetKeys.outside, partial(_outside_modes, mistakes)) or {}
    servers = entry.get(SubnetKeys.dns)
    domain = entry.get(SubnetKeys.domain)
    mtu = entry.read(SubnetKeys.mtu, partial(_mtu, cidrs))
    link_local = entry.get(SubnetKeys.link_local)
    groups = entry.read(
        SubnetKeys.groups, lambda given, key: values.references(given, known_groups, key, "security_groups")
    )
    dhcp = entry.read(SubnetKeys.dhcp, partial(read_dhcp, cidrs, mistakes))
    if entry.has_mistakes:
        raise AlreadyReported

    segment = _segment(physical, vlan, place)
    dhcp_servers = dhcp.servers if isinstance(dhcp, ExternalDhcp) else []
    if dhcp_servers:
        expect(segment is not None, f"{place}.dhcp.server", "needs physical, the name of the server's network")
    if segment is None:
        ranges = _with_default_ranges(ranges, cidrs)
    outside = _outside(entry, cidrs, modes, is_behind_router=not segment and not isolated)
    defaults = {**{version_of(address): address for address in earlier_gateways}, **_physical_routers(uplink, segment)}
    gateways = _router_addresses(cidrs, named_gateways, isolated, defaults)
    kept_gateways = set(earlier_gateways).intersection(gateways.values()).difference(named_gateways.values())
    next_hops = named_gateways if isolated else gateways
    if isinstance(dhcp, Dhcp) and not dhcp.has_default_route:
        next_hops = {}
    if servers is None:
        servers = _inherited_servers(uplink, outside, is_physical=bool(segment) and not isolated)
        if uplink and not servers:
            mistakes.warnings += _missing_dns(uplink, outside, place)
    return Subnet(
        key=place,
        cidrs=cidrs,
        gateways=gateways,
        ranges=ranges,
        dns=_usable_servers(servers, gateways),
        segment=segment,
        name=name,
        isolated=isolated,
        outside=outside,
        next_hops=next_hops,
        domain=domain or values.domain(f"{network}.internal", f"{place}.domain"),
        mtu=mtu,
        any_link_local=6 in cidrs and _permits_any_link_local(link_local, segment),
        groups=groups or [],
        has_groups_key=entry.has("groups"),
        dhcp=dhcp if isinstance(dhcp, Dhcp) else None,
        dhcp_servers=dhcp_servers,
        kept_gateways=sorted(kept_gateways),
    )


def _segment(physical: Optional[str], vlan: Optional[int], place: str) -> Optional[Segment]:
    if physical:
        return Segment(physical, vlan)
    expect(vlan is None, f"{place}.vlan", "needs physical, the name of the physical network")
    return None


def _physical_routers(uplink: Optional[Uplink], segment: Optional[Segment]) -> dict[int, int]:
    """Return the gateways of the uplink, if a subnet is in the same physical network."""
    return uplink.gateways if uplink and uplink.segment == segment else {}


def _usable_servers(servers: list[int], gateways: Mapping[int, int]) -> list[int]:
    """Return the DNS servers in the IP versions of a subnet, or else its first gateway.

    OVN answers for the network's own names at any address.
    """
    usable = [server for server in servers if version_of(server) in gateways]
    return usable or list(gateways.values())[:1]


def _permits_any_link_local(link_local: Optional[str], segment: Optional[Segment]) -> bool:
    if link_local is None:  # in a physical network, a workload could take the address of a real router
        return segment is None
    return link_local == "any"


def _outside(
    entry: OptionReader, versions: Iterable[int], modes: Mapping[int, str], is_behind_router: bool
) -> dict[int, str]:
    """Return how a subnet reaches the uplink in each of its IP versions, with the defaults."""
    if is_behind_router:
        return {version: modes[version] for version in versions}
    expect(
        not entry.has("outside"),
        entry.place_of("outside"),
        "has no effect in an isolated or physical subnet, which is not behind the router",
        "remove it",
    )
    return dict.fromkeys(versions, "none")


def _cidrs(given: Any, place: str) -> dict[int, SubnetRange]:
    cidrs = {}
    for version, (address, cidr) in values.interfaces(given, place, "10.1.0.0/24").items():
        expect(
            address == cidr.first,
            place,
            f"{text_of(address)} is a host of {cidr.text}",
            f"write {cidr.text}, and set gateway for the router",
        )
        expect(
            cidr.last - cidr.first > 2,
            place,
            f"{cidr.text} has no room for a router and a workload",
            "use a shorter prefix",
        )
        cidrs[version] = cidr
    return cidrs


def _gateways(cidrs: Mapping[int, SubnetRange], given: Any, place: str) -> dict[int, int]:
    gateways = values.addresses(given, place)
    for gateway in gateways:
        _expect_inside(SubnetRange(gateway, gateway, text_of(gateway)), map(values.hosts, cidrs.values()), place)
    return {version_of(gateway): gateway for gateway in gateways}


def _router_addresses(
    cidrs: Mapping[int, SubnetRange], named: Mapping[int, int], isolated: bool, defaults: Mapping[int, int]
) -> dict[int, int]:
    """Return the addresses of a subnet's router. In an isolated subnet, the key `gateway` names a workload instead.

    :param defaults: its earlier gateways, or those of the uplink if the subnet is in the same physical network.
    """
    addresses = {}
    for version, cidr in cidrs.items():
        default = defaults[version] if cidr.has(defaults.get(version, 0)) else cidr.first + 1
        if not isolated:
            addresses[version] = named.get(version, default)
        elif named.get(version) == default:
            addresses[version] = values.hosts(cidr).last
        else:
            addresses[version] = default
    return addresses


def _missing_dns(uplink: Uplink, outside: Mapping[int, str], place: str) -> Iterator[Diagnostic]:
    """Warn if a subnet that inherits no DNS server reaches the internet."""
    versions = [version for version in uplink.cidrs if outside.get(version, "none") != "none"]
    if not versions or not uplink.needs_dns:
        return
    if uplink.dns:
        yield Diagnostic(
            "dns_server_not_set",
            place,
            f"its guests cannot resolve internet names, because uplink.dns has no IPv{versions[0]} server",
            "add one, or write dns: [] in the subnet if they need none",
        )
    else:
        yield Diagnostic(
            "dns_server_not_set",
            "uplink.dns",
            "is not set, so guests cannot resolve internet names",
            "list your DNS servers, or write [] if the guests need none",
        )


def _inherited_servers(uplink: Optional[Uplink], outside: Mapping[int, str], is_physical: bool) -> list[int]:
    """Return the DNS servers of the uplink that a subnet can reach."""
    if uplink is None:
        return []
    return [server for server in uplink.dns if is_physical or outside.get(version_of(server), "none") != "none"]


def _mtu(versions: Collection[int], given: Any, place: str) -> int:
    if 6 in versions:
        return number(given, IPV6_MTU, MTU.schema["maximum"], place)
    return MTU.read(given, place)


def check_overlaps(links: Iterable[Link]) -> None:
    """Refuse subnets that the router, or a workload behind it, could not tell apart."""
    cidrs: list[tuple[SubnetRange, Link]] = []
    for link in links:
        cidrs += [(cidr, link) for cidr in link.cidrs.values()]
    overlapping: list[tuple[SubnetRange, Link]] = []
    for cidr, link in sorted(cidrs, key=lambda pair: pair[0]):
        overlapping = [(other_cidr, other) for other_cidr, other in overlapping if other_cidr.overlaps(cidr)]
        for other_cidr, other in overlapping:
            expect(
                link.segment is not None and link.segment == other.segment,
                link.key,
                f"{cidr.text}: overlaps {other_cidr.text} of {other.key}",
                "use different subnets, or put them into different networks",
            )
        overlapping.append((cidr, link))


def _expect_inside(part: SubnetRange, cidrs: Iterable[SubnetRange], place: str) -> None:
    known = [*cidrs]
    if not known:
        raise AlreadyReported
    is_inside = any(cidr.has(part.first) and cidr.has(part.last) for cidr in known)
    expect(is_inside, place, f"{part.text} must be among the hosts of {' or '.join(cidr.text for cidr in known)}")


def _ranges(cidrs: Mapping[int, SubnetRange], given: Any, place: str) -> list[SubnetRange]:
    ranges = values.ranges(given, place)
    for part in ranges:
        _expect_inside(part, cidrs.values(), place)
    return ranges


def _with_default_ranges(ranges: list[SubnetRange], cidrs: Mapping[int, SubnetRange]) -> list[SubnetRange]:
    """Return where addresses are chosen: by default in the whole subnet."""
    covered = {version_of(part.first) for part in ranges}
    defaults = []
    for version, cidr in cidrs.items():
        if version in covered:
            continue
        defaults.append(cidr._replace(last=min(cidr.last, cidr.first + _SHORT)) if version == 6 else cidr)
    return sorted([*ranges, *defaults])


def check_physical_ranges(workloads: Iterable[Workload], mistakes: OptionMistakes) -> None:
    """Refuse to choose an address in a physical subnet without a range, because a physical host may have it."""
    for workload in workloads:
        subnet = workload.subnet
        if not subnet.segment:
            continue
        covered = {version_of(part.first) for part in subnet.ranges}
        covered.update(map(version_of, workload.pinned))
        for version in sorted(subnet.cidrs.keys() - covered):
            cidr = subnet.cidrs[version].text
            mistakes.add(
                f"{subnet.key}.addresses",
                f"needs the free range of {cidr}, since OVN does not know the hosts of a physical network",
                f"list the range, write {cidr} if no other host is there, or set each workload's address",
            )


def _outside_modes(mistakes: OptionMistakes, given: Any, place: str) -> dict[int, str]:
    """Return how a subnet reaches the uplink, by IP version."""
    if not isinstance(given, Mapping):
        return dict.fromkeys((4, 6), OutsideKeys.ipv4.type.read(given, place))
    expect(bool(given), place, "must not be empty", "write nat, routed or none")
    entry = OptionReader(given, OutsideKeys, place, mistakes)
    return {4: entry.value(OutsideKeys.ipv4), 6: entry.value(OutsideKeys.ipv6)}
