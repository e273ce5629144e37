# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the options `workloads` and `load_balancers`. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from functools import partial
from typing import Any, NamedTuple, Optional

from ...._base.addresses import SubnetRange, link_local_number, subnet_of, text_of, version_of
from ...._ovn.mistakes import AlreadyReported
from ...._ovn.name_ranges import has_range
from ...._ovn.tables.forms import BOOLEANS
from ...._ovn.values import InvalidPolicy, excerpt, expect, flag, listed
from . import values
from .keys import BackendKeys, BalancerKeys, WorkloadKeys
from .model import Balancer, Link, Subnet, Uplink, Workload
from .reader import OptionMistakes, OptionReader, is_blank, readable

_OF_ONE_WORKLOAD = ("address", "mac", "port", "forward", "was", "routes")  # the keys that a range cannot have


class ParseContext(NamedTuple):
    """What workloads and load balancers refer to. An uplink or subnet with a mistake is `None`."""

    has_uplink: bool
    uplink: Optional[Uplink]
    subnets: Mapping[str, Optional[Subnet]]
    groups: Collection[str]
    port_prefix: str
    mistakes: OptionMistakes

    def subnet(self, given: Any, place: str) -> Subnet:
        """Return the subnet that a key names."""
        return readable(self.subnets[values.reference(given, self.subnets, place, "subnets")])

    def named_groups(self, given: Any, place: str) -> list[str]:
        """Return the security groups that a key names."""
        return values.references(given, self.groups, place, "security_groups")

    def outside_versions(self, subnets: Iterable[Subnet], place: str) -> list[int]:
        """Return the IP versions in which hosts outside can reach all of these subnets."""
        expect(self.has_uplink, place, "needs an address outside, but the network has no uplink", "add one")
        versions = [*readable(self.uplink).cidrs]
        for subnet in subnets:
            expect(
                subnet.at_router,
                place,
                f"{subnet.key} is {'isolated' if subnet.isolated else 'physical'}, so the router does not reach it",
            )
            versions = [version for version in versions if version in subnet.cidrs]
            expect(bool(versions), place, f"{subnet.key} has no IP version in common with the uplink")
        return versions


class _Floating(NamedTuple):
    """The IP versions of a workload's floating IPs, and those that are pinned."""

    versions: list[int]
    pinned: list[int]


def read_workload(name: str, options: Any, surroundings: ParseContext) -> tuple[Workload, list[Balancer]]:
    """Return a workload, and its forwards.

    :param name: as it is written. For one with a range, `one_of_range` then makes each workload.
    """
    entry = OptionReader({} if options is None else options, WorkloadKeys, f"workloads.{name}", surroundings.mistakes)
    if len(surroundings.subnets) == 1 and not entry.has("subnet"):
        (subnet,) = surroundings.subnets.values()
    elif entry.raw("subnet") in (None, []):
        subnet = None
        entry.report_missing(WorkloadKeys.subnet)
    else:
        subnet = entry.read(WorkloadKeys.subnet, partial(_single_subnet, surroundings))
    groups = entry.read(WorkloadKeys.groups, surroundings.named_groups)
    floating = entry.read(WorkloadKeys.floating_ip, partial(_floating, subnet, surroundings)) or _Floating([], [])
    forwarded = entry.read(WorkloadKeys.forward, _forwarded_ports)
    pinned = entry.read(WorkloadKeys.address, partial(_pinned_in_subnet, subnet))
    mac = entry.get(WorkloadKeys.mac)
    port = entry.get(WorkloadKeys.port)
    chassis = entry.get(WorkloadKeys.chassis)
    permitted = entry.read(WorkloadKeys.port_security, _permitted) if entry.has("port_security") else []
    on_demand = entry.value(WorkloadKeys.on_demand)
    was = entry.get(WorkloadKeys.was)
    routes = entry.read(WorkloadKeys.routes, partial(_routes, subnet))
    names = entry.get(WorkloadKeys.names)
    if has_range(name):
        _refuse_keys_of_one_workload(entry, floating)
    if entry.has_mistakes or subnet is None:
        raise AlreadyReported
    if subnet.dhcp_servers:
        pinned = _addresses_from_external_dhcp(subnet, mac, pinned or [], entry.place)
    workload = Workload(
        name=name,
        key=entry.place,
        subnet=subnet,
        port=port or f"{surroundings.port_prefix}{name}",
        groups=sorted({*(groups or ()), *subnet.groups}),
        has_groups_key=entry.has("groups"),
        mac=mac,
        pinned=pinned or [],
        floating=floating.versions,
        pinned_floating=floating.pinned,
        permitted=permitted,
        chassis=",".join(chassis) if chassis else None,
        on_demand=on_demand,
        was=was,
        routes=routes or [],
        names=names or [],
    )
    if not forwarded:
        return workload, []
    return workload, _forwards(workload, forwarded, surroundings, entry.place_of("forward"))


def one_of_range(name: str, pattern: Workload, surroundings: ParseContext) -> Workload:
    """Return one of the workloads for which a name with a range stands."""
    return pattern._replace(name=name, port=f"{surroundings.port_prefix}{name}")


def _refuse_keys_of_one_workload(entry: OptionReader, floating: _Floating) -> None:
    keys = [key for key in _OF_ONE_WORKLOAD if entry.raw(key) not in (None, "auto", [], {})]
    if floating.pinned:
        keys.append("floating_ip")
    for key in keys:
        remedy = "remove it, or give each workload its own entry"
        entry.mistakes.add(entry.place_of(key), "all workloads of the range would have the same value", remedy)


def _routes(own_subnet: Optional[Subnet], given: Any, place: str) -> list[SubnetRange]:
    routes = values.cidrs(given, place, "list the subnets, or use an isolated subnet whose gateway is this workload")
    subnet = readable(own_subnet)
    for route in routes:
        expect(
            subnet.at_router,
            place,
            f"{subnet.key} is {'isolated' if subnet.isolated else 'physical'}, so the router does not reach it",
            "use port_security for further addresses of the workload",
        )
        version = version_of(route.first)
        expect(version in subnet.cidrs, place, f"{route.text} needs IPv{version} in {subnet.key}")
    return routes


def _forwards(
    workload: Workload, forwarded: Mapping[str, dict[int, int]], surroundings: ParseContext, place: str
) -> list[Balancer]:
    """Return a load balancer at the router's addresses for each protocol with forwarded ports."""
    forwards = []
    for protocol, ports in forwarded.items():
        forwards.append(
            Balancer(
                name=f"{workload.name}-{protocol}",
                key=place,
                protocol=protocol,
                ports=ports,
                backends=[workload],
                versions=surroundings.outside_versions([workload.subnet], place),
                is_forward=True,
            )
        )
    return forwards


def _single_subnet(surroundings: ParseContext, given: Any, place: str) -> Subnet:
    expect(
        not isinstance(given, list),
        place,
        "must be one subnet, not a list",
        "for a machine with several interfaces, add a workload for each of them",
    )
    return surroundings.subnet(given, place)


def _pinned(given: Any, versions: Collection[int], place: str, where: str) -> list[int]:
    addresses = values.addresses(given, place)
    for address in addresses:
        expect(version_of(address) in versions, place, f"{text_of(address)} needs IPv{version_of(address)} in {where}")
    return addresses


def _pinned_in_subnet(subnet: Optional[Subnet], given: Any, place: str) -> list[int]:
    if given == "auto":
        return []
    if subnet is None:
        return values.addresses(given, place)
    addresses = _pinned(given, subnet.cidrs, place, subnet.key)
    for address in addresses:
        cidr = subnet.cidrs[version_of(address)]
        expect(
            values.hosts(cidr).has(address),
            place,
            f"{text_of(address)} must be a host of {cidr.text}, the subnet of {subnet.key}",
        )
    return addresses


def _floating(own_subnet: Optional[Subnet], surroundings: ParseContext, given: Any, place: str) -> _Floating:
    word = str(given).lower()
    if given == [] or BOOLEANS.get(word) is False:
        return _Floating([], [])
    subnet = readable(own_subnet)
    versions = surroundings.outside_versions([subnet], place)
    if word == "auto" or BOOLEANS.get(word):
        translated = [version for version in versions if subnet.outside[version] != "routed"]
        return _Floating(translated or versions, [])
    pinned = _pinned(given, versions, place, f"both uplink and {subnet.key}")
    return _Floating([*map(version_of, pinned)], pinned)


def _permitted(given: Any, place: str) -> Optional[list[str]]:
    """Return the further addresses of a workload, sorted; `None` if it may use any."""
    if str(given).lower() in BOOLEANS:
        return [] if flag(given, place) else None
    permitted: set[SubnetRange] = set()
    for value in listed(given):
        cidr = subnet_of(value) if isinstance(value, str) else None
        if cidr is None:
            raise InvalidPolicy(
                f"{excerpt(value)} must be false, or further IP addresses or subnets of the workload", option=place
            )
        address = values.address(value, place)
        if address == cidr.first < cidr.last:
            permitted.add(cidr)
        else:  # as in OVN, 10.1.0.100/24 is one address
            permitted.add(SubnetRange(address, address, text_of(address)))
    return [part.text for part in sorted(permitted)]


def _forwarded_ports(given: Any, place: str) -> dict[str, dict[int, int]]:
    """Return the inner port of each outside port, by protocol."""
    expect(
        isinstance(given, Mapping),
        place,
        f"must be a dictionary of outside and inside ports, such as {{2222: 22, 53/udp: 53}}, but is {excerpt(given)}",
    )
    pairs: dict[str, list[tuple[int, int]]] = {}
    for outer, inner in given.items():
        number, _slash, protocol = str(outer).partition("/")
        inner_place = f"{place}.{outer}"
        expect(not is_blank(inner) and inner != [], inner_place, "has no value", "set the workload's port")
        forwarded = values.port_pairs(values.ports(number, place), values.ports(inner, inner_place), inner_place)
        pairs.setdefault(values.protocol(protocol or "tcp", place), []).extend(forwarded)
    return {protocol: values.port_map(pairs[protocol], place) for protocol in sorted(pairs)}


class _Backends(NamedTuple):
    """The key `to` of a load balancer."""

    workloads: list[Workload]
    ports: list[int]


def read_balancer(
    name: str, options: Any, workloads: Mapping[str, Optional[Workload]], surroundings: ParseContext
) -> Balancer:
    """Return a load balancer.

    :param workloads: all of the network; `None` for one with a mistake.
    """
    place = f"load_balancers.{name}"
    entry = OptionReader(options, BalancerKeys, place, surroundings.mistakes)
    backends = entry.read(BalancerKeys.to, partial(_backends, workloads, surroundings))
    outer_ports = entry.get(BalancerKeys.port)
    protocol = entry.value(BalancerKeys.protocol)
    is_checked = entry.get(BalancerKeys.health_check)
    subnet = entry.read(BalancerKeys.subnet, surroundings.subnet)
    was = entry.get(BalancerKeys.was)
    names = entry.get(BalancerKeys.names)
    address = entry.value(BalancerKeys.address)
    if entry.has_mistakes or backends is None or outer_ports is None:
        raise AlreadyReported

    ports = values.port_map(values.port_pairs(outer_ports, backends.ports, f"{place}.to.port"), f"{place}.port")
    if is_checked is None:
        is_checked = protocol != "sctp"
    expect(
        not is_checked or protocol != "sctp", f"{place}.health_check", "OVN has no health checks for SCTP", "remove it"
    )
    backend_subnets = {backend.subnet.name: backend.subnet for backend in backends.workloads}.values()
    link: Optional[Link]
    if entry.has("subnet"):
        expect(
            address != "router",
            f"{place}.address",
            "router is the address of the router in the uplink",
            "remove it or subnet",
        )
        link = subnet
        versions = _inside_versions(readable(subnet), backend_subnets, place)
    else:
        expect(
            surroundings.has_uplink,
            place,
            "needs subnet for an address inside of the network, or an uplink for one outside",
        )
        link = None if address == "router" else surroundings.uplink
        versions = surroundings.outside_versions(backend_subnets, place)
    pinned = []
    if address not in ("auto", "router"):
        expect(bool(listed(address)), f"{place}.address", "must not be empty", "write auto, router or its addresses")
        pinned = _pinned(address, versions, f"{place}.address", f"{link and link.key} and all backends")
    return Balancer(
        name=name,
        key=place,
        protocol=protocol,
        ports=ports,
        backends=backends.workloads,
        versions=[*map(version_of, pinned)] or versions,
        link=link,
        pinned=tuple(pinned),
        health_check=is_checked,
        was=was,
        names=tuple(names or ()),
    )


def _backends(
    workloads: Mapping[str, Optional[Workload]], surroundings: ParseContext, given: Any, place: str
) -> _Backends:
    entry = OptionReader(given, BackendKeys, place, surroundings.mistakes)
    groups = set(entry.read(BackendKeys.group, surroundings.named_groups) or ())
    names = set(
        entry.read(BackendKeys.workloads, lambda named, key: values.workloads_named(named, workloads, key)) or ()
    )
    ports = entry.get(BackendKeys.port)
    if entry.has_mistakes:
        raise AlreadyReported
    expect(ports != [], entry.place_of("port"), "must not be empty", "set the backends' port, or remove the key")
    expect(entry.has("group") or entry.has("workloads"), place, "needs group or workloads")
    if groups:
        for name, workload in workloads.items():
            if workload and not groups.isdisjoint(workload.groups):
                names.add(name)
    return _Backends([readable(workloads[name]) for name in sorted(names)], ports or [])


def _inside_versions(inside: Subnet, backend_subnets: Iterable[Subnet], place: str) -> list[int]:
    """Return the IP versions of a load balancer with addresses in a subnet."""
    expect(
        not inside.segment,
        f"{place}.subnet",
        f"{inside.key} is physical, so no router answers for an address there",
        "use another subnet",
    )
    versions = [*inside.cidrs]
    for subnet in backend_subnets:
        expect(
            subnet is inside or (subnet.at_router and inside.at_router),
            f"{place}.to",
            f"{inside.key} does not reach the backends in {subnet.key}",
        )
        versions = [version for version in versions if version in subnet.cidrs]
        expect(bool(versions), f"{place}.to", f"{subnet.key} has no IP version in common with {inside.key}")
    return versions


def _addresses_from_external_dhcp(subnet: Subnet, mac: Optional[str], pinned: list[int], place: str) -> list[int]:
    """Return the addresses that a guest gets, since we must choose none. SLAAC derives one from the MAC address."""
    versions = set(map(version_of, pinned))
    if mac is None or 4 not in versions:
        raise InvalidPolicy(
            f"needs mac and an IPv4 address, because {subnet.key} has its own DHCP server",
            option=place,
            remedy="reserve an address there, and set both",
        )
    if 6 in versions or 6 not in subnet.cidrs:
        return pinned
    prefix = subnet.cidrs[6]
    expect(prefix.text.endswith("/64"), f"{place}.address", "needs an IPv6 address too, because SLAAC requires a /64")
    interface_id = link_local_number(int(mac.replace(":", ""), 16)) % 2**64
    return [*pinned, prefix.first + interface_id]
