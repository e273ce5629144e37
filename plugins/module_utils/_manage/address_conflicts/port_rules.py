# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the ports of one switch: duplicate addresses, subnets, port security and DHCP."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Union

from ..._base.addresses import IPV6, SubnetRange, is_link_local, number_of, parse_numbers, subnet_of, text_of
from ..._base.errors import few
from .model import (
    AddressConflict,
    AddressModel,
    Switch,
    dhcp_label,
    is_dynamic,
    numbers,
    option,
    permitted,
    subnets,
    words,
)
from .rows import DHCP, DHCP_COLUMNS, Row

_VRRP = ("00:00:5e:00:01:", "00:00:5e:00:02:")  # the MAC addresses that the members of a VRRP group share
_WORKLOADS = ("", "external", "virtual")  # the types of ports whose addresses belong to a subnet of the switch
_Address = Union[str, int]  # a MAC or an IP address


def judge_ports(site: AddressModel, switch: Switch) -> Iterator[AddressConflict]:
    """Return the contradictions between the ports of a switch.

    Most switches have none, which a few operations on all addresses at once can tell.
    """
    ports = {uuid: port for uuid, port in switch.ports.items() if port.get("enabled") is not False}
    entries = {
        uuid: switch.entries(uuid) if port.get("type") or port.get("dynamic_addresses") else port.get("addresses") or []
        for uuid, port in ports.items()
    }
    parsed = list(map(parse_numbers, chain.from_iterable(entries.values())))
    macs, ips = [mac for mac, _ips in parsed if mac], sorted([address for _mac, some in parsed for address in some])
    if len({*macs, *ips}) < len(macs) + len(ips):
        yield from _duplicates(switch, entries)
    strays = list(ips) if switch.routed and switch.subnets else []
    for low, high in map(_hosts, switch.subnets):
        del strays[bisect_left(strays, low) : bisect_right(strays, high)]
    for address in {address for address in strays if _of_family(switch.subnets, address)}:
        for uuid in ports.keys() & switch.holders[address]:
            yield from _outside(site, switch, uuid, address)
    for uuid in [
        uuid for uuid, port in ports.items() if (security := port.get("port_security")) and security != entries[uuid]
    ]:
        yield from _blocked(switch, uuid)
    served: dict[str, list[str]] = {}  # the ports, by their DHCP options
    for column in DHCP_COLUMNS:
        for uuid in [uuid for uuid, port in ports.items() if port.get(column)]:
            served.setdefault(ports[uuid][column], []).append(uuid)
    for uuid, row in site.rows.get(DHCP, served).items():
        cidr = subnet_of(row.get("cidr", ""))
        if cidr and (switch.config or not all(map(cidr.has, ips[:1] + ips[-1:]))):
            yield from _unserved(switch, uuid, row, {port: numbers(entries[port]) for port in served[uuid]})
        yield from _missing_gateway(switch, uuid, row)
    yield from _unrouted_pool(switch)


def _hosts(subnet: SubnetRange) -> tuple[int, int]:
    """Return the first and the last address that a host can have in a subnet."""
    reserved = subnet.first < IPV6 and subnet.last - subnet.first > 1
    return subnet.first + reserved, subnet.last - reserved


def _of_family(some: Sequence[SubnetRange], address: int) -> list[SubnetRange]:
    """Return the subnets with the IP version of an address, except single addresses."""
    return [subnet for subnet in some if (subnet.first < IPV6) == (address < IPV6) and subnet.first != subnet.last]


def _texts(some: Sequence[SubnetRange]) -> str:
    return few([subnet.text for subnet in some])


# -- duplicates ------------------------------------------------------------------------


def _duplicates(switch: Switch, entries: dict[str, list[str]]) -> Iterator[AddressConflict]:
    holders: dict[_Address, dict[str, None]] = {}
    for uuid, some in entries.items():
        for mac, ips in map(parse_numbers, some):
            own: list[_Address] = [*ips, mac] if mac else [*ips]
            for address in own:
                holders.setdefault(address, {})[uuid] = None
    for address, uuids in holders.items():
        if len(uuids) > 1:
            yield from _duplicate(switch, address, list(uuids))


def _duplicate(switch: Switch, address: _Address, holders: list[str]) -> Iterator[AddressConflict]:
    if isinstance(address, int) and is_link_local(address):
        return
    holders = sorted(
        (uuid for uuid in holders if switch.is_enabled(uuid) and not _is_shared_mac(switch, uuid, address)),
        key=switch.label,
    )
    virtual = [switch.ports[uuid] for uuid in holders if switch.ports[uuid].get("type") == "virtual"]
    parents = {name.strip() for port in virtual for name in option(port, "virtual-parents").split(",")}
    groups = {_group(switch.ports[uuid], address) for uuid in holders if switch.ports[uuid].get("name") not in parents}
    if len(groups) > 1:
        value = address if isinstance(address, str) else text_of(address)
        labels = [switch.label(uuid) for uuid in holders]
        text = (
            f'switch "{switch.name}": {labels[0]} has the address {value}, which {few(labels[1:])} in the same switch '
            f"{'have' if labels[2:] else 'has'} as well; use different addresses, or packets can reach either"
        )
        yield AddressConflict(
            "duplicate MAC addresses" if isinstance(address, str) else "duplicate IP addresses",
            f"{value} of {labels[0]}",
            text,
            switch.rows_of(holders),
        )


def _is_shared_mac(switch: Switch, uuid: str, address: _Address) -> bool:
    """Whether a port has an address only for failover: with a MAC address of VRRP, or as a further MAC address without
    an IP address, as Neutron writes it.
    """
    entries = [parse_numbers(entry) for entry in switch.entries(uuid)]
    own = [(mac or "", ips) for mac, ips in entries if address == mac or address in ips]
    further = any(ips and mac != address for mac, ips in entries) and not is_dynamic(switch.ports[uuid])
    return all(mac.startswith(_VRRP) or (further and not ips) for mac, ips in own)


def _group(port: Row, address: _Address) -> tuple[str, str]:
    """Return the same value for ports that may have the same address."""
    if port.get("type") == "localport":  # each can be on other chassis
        return "type", "localport"
    if isinstance(address, str):  # nested containers can have the MAC address of their parent
        return "name", port.get("parent_name") or port.get("name", "")
    if "unknown" in (port.get("addresses") or ()):  # OVN leaves ARP to such workloads
        return "addresses", "unknown"
    return "name", port.get("name", "")


# -- subnets ---------------------------------------------------------------------------


def _outside(site: AddressModel, switch: Switch, uuid: str, address: int) -> Iterator[AddressConflict]:
    port, near = switch.ports[uuid], _of_family(switch.subnets, address)
    fixed = port.get("addresses") or []
    if (
        not near
        or not switch.routed
        or port.get("type", "") not in _WORKLOADS
        or "unknown" in fixed
        or is_link_local(address)
        or address not in numbers(fixed)
    ):
        return
    label = f"{text_of(address)} of {switch.label(uuid)}"
    for subnet in near:
        if subnet.has(address):
            role = "network" if address == subnet.first else "broadcast"
            text = f'switch "{switch.name}": {label} is the {role} address of {subnet.text}; use another address'
            yield AddressConflict("reserved addresses", label, text, (uuid,))
            return
    if not any(subnet.has(address) for subnet in _further_subnets(site, switch, port)) and not _has_route(
        site, switch, address
    ):
        routers = few(sorted(switch.label(one) for one in switch.links))
        text = (
            f'switch "{switch.name}": {label} is outside of {_texts(near)} of {routers}, so no router reaches it; '
            "correct the address, or add its subnet to the router port"
        )
        yield AddressConflict("addresses outside of their subnet", label, text, (uuid,))


def _further_subnets(site: AddressModel, switch: Switch, port: Row) -> list[SubnetRange]:
    """Return the subnets of a port that are meant to have no OVN router: those of Neutron, and those for which DHCP
    announces no router or a workload.
    """
    texts = (port.get("external_ids") or {}).get("neutron:cidrs", "").split()
    for row in site.rows.get(DHCP, [port[column] for column in DHCP_COLUMNS if port.get(column)]).values():
        if all(
            gateway in switch.holders and switch.holders[gateway][0] not in switch.links for gateway in _gateways(row)
        ):
            texts.append(row.get("cidr", ""))
    return subnets(texts)


def _has_route(site: AddressModel, switch: Switch, address: int) -> bool:
    """Whether a static route leads to an address through the switch."""
    return any(
        route.get("output_port") == link.name
        or any(subnet.has(hop) for hop in numbers([route.get("nexthop", "")]) for subnet in link.subnets)
        for router, link in site.attached(switch)
        for _prefix, route in router.routes_to(address)
    )


def _pools(switch: Switch) -> list[SubnetRange]:
    """Return the subnets from which ovn-northd assigns addresses."""
    prefix = switch.config.get("ipv6_prefix", "").partition("/")[0]
    return subnets([switch.config.get("subnet", ""), f"{prefix}/64"])


def _unrouted_pool(switch: Switch) -> Iterator[AddressConflict]:
    for pool in _pools(switch) if switch.routed and switch.config else ():
        near = _of_family(switch.subnets, pool.first)
        if near and not any(map(pool.overlaps, near)) and any(map(is_dynamic, switch.ports.values())):
            text = (
                f'switch "{switch.name}": dynamic addresses come from {pool.text} (other_config), '
                f"but its router ports are in {_texts(near)}, "
                "so no router reaches them; use the same subnet in both"
            )
            yield AddressConflict(
                "subnets without a router port", f'{pool.text} of switch "{switch.name}"', text, (switch.uuid,)
            )


# -- port security ---------------------------------------------------------------------


def _blocked(switch: Switch, uuid: str) -> Iterator[AddressConflict]:
    port = switch.ports[uuid]
    rules = [(parse_numbers(entry.replace(",", " "))[0], list(permitted(entry))) for entry in port["port_security"]]
    if port.get("type") or not all(mac for mac, _subnets in rules):
        return
    missing = []
    for mac, ips in map(parse_numbers, switch.entries(uuid)):
        own = [some for other, some in rules if other == mac]
        if mac and not own:
            missing.append(mac)
        elif all(own):  # a MAC address alone permits all IP addresses
            missing += [
                text_of(ip)
                for ip in ips
                if mac and not is_link_local(ip) and not any(subnet.has(ip) for some in own for subnet in some)
            ]
    if missing:
        label = f"{few(list(dict.fromkeys(missing)))} of {switch.label(uuid)}"
        text = (
            f'switch "{switch.name}": {label} is in addresses, '
            f"but not in port_security ({few(port['port_security'])}), so OVN drops its packets; "
            "use the same addresses in both"
        )
        yield AddressConflict("addresses that port security drops", label, text, (uuid,))


# -- DHCP ------------------------------------------------------------------------------


def _gateways(row: Row) -> list[int]:
    """Return the routers that DHCP options announce."""
    return [
        address for address in map(number_of, words(option(row, "router"))) if address and not is_link_local(address)
    ]


def _unserved(switch: Switch, uuid: str, row: Row, ports: dict[str, list[int]]) -> Iterator[AddressConflict]:
    cidr = subnet_of(row.get("cidr", ""))
    if cidr is None:
        return
    first, last, _text = cidr
    for port, addresses in ports.items():
        if addresses and first <= addresses[0] <= last:
            continue
        own = [address for address in addresses if (address < IPV6) == (first < IPV6) and not is_link_local(address)]
        pools = _of_family(_pools(switch), first) if not addresses and is_dynamic(switch.ports[port]) else []
        if (own or pools) and not any(map(cidr.has, own)) and not any(map(cidr.overlaps, pools)):
            label = (
                f"{few([text_of(address) for address in own]) if own else f'the dynamic address in {_texts(pools)}'} "
                f"of {switch.label(port)}"
            )
            text = (
                f'switch "{switch.name}": {label} is outside of its {dhcp_label(row)}, so OVN does not offer it; '
                "use the DHCP options of its subnet"
            )
            yield AddressConflict("addresses outside of their DHCP options", label, text, (port, uuid))


def _missing_gateway(switch: Switch, uuid: str, row: Row) -> Iterator[AddressConflict]:
    for gateway in _gateways(row):
        links = [link for link in switch.links.values() if any(subnet.has(gateway) for subnet in link.subnets)]
        if links and not any(gateway in link.ips for link in links) and switch.lacks(gateway):
            label = f"router {text_of(gateway)} of {dhcp_label(row)}"
            text = (
                f'switch "{switch.name}": no port has the address of {label}, so workloads have no gateway; '
                f'router port "{links[0].name}" has {few(links[0].row["networks"])}'
            )
            yield AddressConflict("DHCP routers that no port has", label, text, (uuid,))


def judge_dhcp(uuid: str, row: Row) -> Iterator[AddressConflict]:
    """Return the routers of DHCP options that are outside of their subnet.

    With a single address or further routes, this is meant.
    """
    cidr = subnet_of(row.get("cidr", ""))
    if (
        cidr
        and cidr.first != cidr.last
        and not any(option(row, key) for key in ("netmask", "classless_static_route", "ms_classless_static_route"))
    ):
        for gateway in _gateways(row):
            if not cidr.has(gateway):
                text = (
                    f"{dhcp_label(row)}: router {text_of(gateway)} is outside of cidr, so workloads cannot reach it; "
                    f"use the router's address in {cidr.text}"
                )
                yield AddressConflict(
                    "DHCP routers outside of their subnet",
                    f"router {text_of(gateway)} of {dhcp_label(row)}",
                    text,
                    (uuid,),
                )
