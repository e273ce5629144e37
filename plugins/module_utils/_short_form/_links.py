# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the options `uplink` and `subnets`. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any, Optional

from .._addresses import Subnet as Cidr
from .._addresses import subnet_of, text_of
from .._policy._text import InvalidPolicy, expect, listed
from .._policy._values import excerpt, number, text
from .._vswitch._mtu import ETHERNET
from . import _values as values
from ._model import IPV6_MTU, Link, Subnet, Uplink, version_of

_UPLINK = ("network", "vlan", "gateway", "addresses", "dns", "address", "chassis", "mtu")
_SUBNET = ("cidr", "gateway", "addresses", "dns", "domain", "mtu", "outside", "isolated", "physical", "vlan", "link_local")
_LINK_LOCAL = ("any", "eui64")
_OUTSIDE = ("nat", "routed", "none")
_SHORT = 0xFFFF  # the last IPv6 address that is chosen by default, so that addresses stay short


def read_uplink(options: Any) -> Uplink:
    """Return the uplink."""
    given = values.keys(options, _UPLINK, "uplink")
    values.needed(given, "network", "uplink", "public, the name of a physical network in the bridge mappings")
    ranges = values.ranges(values.needed(given, "addresses", "uplink", "192.0.2.10-192.0.2.99"), "uplink.addresses")
    found = _uplink_gateways(listed(values.needed(given, "gateway", "uplink", "192.0.2.254/24")), ranges)
    for one in ranges:
        version = version_of(one.first)
        expect(version in found, "uplink.addresses", f"{one.text} needs an IPv{version} address in uplink.gateway")
    chassis = [*dict.fromkeys(text(one, "uplink.chassis") for one in listed(given["chassis"]))] if "chassis" in given else None
    expect(chassis is None or (bool(chassis) and all(one.split() == [one] for one in chassis)), "uplink.chassis", "must be names of chassis, or omitted")
    return Uplink(
        "uplink",
        {version: cidr for version, (_gateway, cidr) in found.items()},
        {version: gateway for version, (gateway, _cidr) in found.items()},
        ranges,
        _servers(given, "uplink"),
        values.segment(given, "network", "uplink"),
        values.addresses(given.get("address"), "uplink.address"),
        chassis,
        _mtu(given.get("mtu", ETHERNET), found, "uplink.mtu"),
    )


def _uplink_gateways(given: list[Any], ranges: list[Cidr]) -> dict[int, tuple[int, Cidr]]:
    """Return the physical router and the subnet for each IP version. A link-local IPv6 router is in the /64 of the first range."""
    local = [word for word in given if str(word).lower().startswith("fe80:")]
    found = values.interfaces([word for word in given if word not in local], "uplink.gateway", "192.0.2.254/24")
    for gateway, cidr in found.values():
        expect(values.hosts(cidr).has(gateway), "uplink.gateway", f"{text_of(gateway)} must be the address of the physical router in {cidr.text}")
    for word in local:
        own = next((subnet_of(f"{text_of(one.first)}/64") for one in ranges if version_of(one.first) == 6), None)
        if own is None or 6 in found:
            raise InvalidPolicy(f"uplink.gateway: {word} must be the only IPv6 gateway, and needs an IPv6 range in uplink.addresses")
        found[6] = values.address(word, "uplink.gateway"), own
    return found


def read_subnet(name: str, options: Any, network: str, uplink: Optional[Uplink]) -> Subnet:
    """Return one subnet."""
    place = f"subnets.{name}"
    expect(name != "uplink", place, "this name is reserved; use another one")
    given = values.keys(options, _SUBNET, place)
    cidrs = {}
    for version, (address, cidr) in values.interfaces(values.needed(given, "cidr", place, "10.1.0.0/24"), f"{place}.cidr", "10.1.0.0/24").items():
        expect(address == cidr.first, f"{place}.cidr", f"{text_of(address)} is a host of {cidr.text}; write {cidr.text}, and set gateway for the router")
        expect(cidr.last - cidr.first > 2, f"{place}.cidr", f"{cidr.text} has no room for a router and a workload; use a shorter prefix")
        cidrs[version] = cidr
    segment, isolated = values.segment(given, "physical", place), values.flag(given.get("isolated", False), f"{place}.isolated")
    beside = uplink.gateways if uplink and uplink.segment == segment else {}
    gateways = {version: beside[version] if cidr.has(beside.get(version, 0)) else cidr.first + 1 for version, cidr in cidrs.items()}
    named = {version_of(gateway): gateway for gateway in values.addresses(given.get("gateway"), f"{place}.gateway")}
    for version, gateway in named.items():
        _expect_inside(Cidr(gateway, gateway, text_of(gateway)), map(values.hosts, cidrs.values()), f"{place}.gateway")
        if not isolated:
            gateways[version] = gateway
        elif gateways[version] == gateway:
            gateways[version] = values.hosts(cidrs[version]).last
    outside = _outside(given, cidrs, place)
    # Without a path to the servers of the uplink, the gateway takes their place. OVN answers for the network's own names at any address.
    inherited = [server for server in uplink.dns if outside.get(version_of(server), "none") != "none" or (segment and not isolated)] if uplink else []
    servers = _servers(given, place) if "dns" in given else inherited
    return Subnet(
        place,
        cidrs,
        gateways,
        _ranges(given, cidrs, place),
        [server for server in servers if version_of(server) in cidrs] or [*gateways.values()][:1],
        segment,
        name,
        isolated,
        outside,
        named if isolated else gateways,
        values.name(text(given.get("domain", f"{network}.internal"), f"{place}.domain").removesuffix("."), f"{place}.domain").lower(),
        _mtu(given["mtu"], cidrs, f"{place}.mtu") if "mtu" in given else None,
        _any_link_local(given, cidrs, place),
    )


def _mtu(given: Any, versions: Collection[int], place: str) -> int:
    smallest = IPV6_MTU if 6 in versions else 576
    return number(given, smallest, 65000, place)


def _any_link_local(given: Mapping[str, Any], versions: Collection[int], place: str) -> bool:
    """Return whether workloads may choose their link-local address. By default not in a physical network, where they could take that of a real router."""
    default = "eui64" if "physical" in given else "any"
    choice = given.get("link_local", default)
    expect(choice in _LINK_LOCAL, f"{place}.link_local", f"{excerpt(choice)} must be one of {', '.join(_LINK_LOCAL)}")
    return 6 in versions and choice == "any"


def check_overlaps(uplink: Optional[Uplink], subnets: Iterable[Subnet]) -> None:
    """Refuse subnets that the router, or a workload behind it, could not tell apart."""
    links: list[Link] = [*([uplink] if uplink else []), *(subnet for subnet in subnets if not subnet.isolated)]
    earlier: list[tuple[Cidr, Link]] = []
    for cidr, link in sorted(((cidr, one) for one in links for cidr in one.cidrs.values()), key=lambda pair: pair[0]):
        earlier = [(other, its) for other, its in earlier if other.overlaps(cidr)]
        for other, its in earlier:
            is_same = link.segment is not None and link.segment == its.segment
            expect(is_same, f"{link.key}: {cidr.text}", f"overlaps {other.text} of {its.key}; use different subnets, or put them into different networks")
        earlier.append((cidr, link))


def _servers(given: Mapping[str, Any], place: str) -> list[int]:
    return [*dict.fromkeys(values.address(server, f"{place}.dns") for server in listed(given.get("dns")))]


def _expect_inside(part: Cidr, cidrs: Iterable[Cidr], place: str) -> None:
    known = [*cidrs]
    is_inside = any(cidr.has(part.first) and cidr.has(part.last) for cidr in known)
    expect(is_inside, place, f"{part.text} must be among the hosts of {' or '.join(cidr.text for cidr in known)}")


def _ranges(given: Mapping[str, Any], cidrs: Mapping[int, Cidr], place: str) -> list[Cidr]:
    """Return where addresses are chosen: by default in the whole subnet."""
    found = values.ranges(given.get("addresses"), f"{place}.addresses")
    for one in found:
        _expect_inside(one, cidrs.values(), f"{place}.addresses")
    missing = [cidr for version, cidr in cidrs.items() if all(version_of(one.first) != version for one in found)]
    if missing and "physical" in given and "vlan" not in given:
        expect(False, f"{place}.addresses", f"needs the free range of {missing[0].text}, since OVN does not know the hosts of a physical network")
    return sorted([*found, *(cidr._replace(last=min(cidr.last, cidr.first + _SHORT)) if version_of(cidr.first) == 6 else cidr for cidr in missing)])


def _outside(given: Mapping[str, Any], versions: Iterable[int], place: str) -> dict[int, str]:
    """Return how a subnet reaches the uplink, by IP version."""
    if "physical" in given or values.flag(given.get("isolated", False), place):
        expect("outside" not in given, f"{place}.outside", "has no effect in an isolated or physical subnet, which is not behind the router; remove it")
        return dict.fromkeys(versions, "none")
    option = given.get("outside", "nat")
    modes = values.keys(option, ("ipv4", "ipv6"), f"{place}.outside") if isinstance(option, Mapping) else {"ipv4": option, "ipv6": option}
    for mode in modes.values():
        expect(mode in _OUTSIDE, f"{place}.outside", f"{excerpt(mode)} must be one of {', '.join(_OUTSIDE)}")
    return {version: modes.get(f"ipv{version}", "nat") for version in versions}
