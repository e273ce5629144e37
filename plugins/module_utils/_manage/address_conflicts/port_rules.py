# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the ports of one switch: duplicate addresses, subnets, port security and DHCP."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from typing import Optional

from ..._base.addresses import IPV6, SubnetRange, is_link_local, number_of, parse_numbers, subnet_of, text_of
from ..._base.diagnostic import Diagnostic
from ..._base.text import few
from ..._ovn.relations import has_dynamic_addresses, has_unknown_addresses
from .model import (
    AddressConflict,
    AddressModel,
    Switch,
    dhcp_label,
    numbers,
    option,
    permitted,
    subnets,
    words,
)
from .rows import DHCP, DHCP_COLUMNS, Row, Table

_WORKLOADS = ("", "external", "virtual")  # the types of ports whose addresses belong to a subnet of the switch


def judge_ports(site: AddressModel, switch: Switch) -> Iterator[AddressConflict]:
    """Return the contradictions between the ports of a switch.

    Most switches have none, which a few operations on all addresses at once can tell.
    """
    ports = {uuid: port for uuid, port in switch.ports.items() if port.get("enabled") is not False}
    entries = _entries(switch, ports)
    parsed = list(map(parse_numbers, chain.from_iterable(entries.values())))
    macs = [mac for mac, _ips in parsed if mac]
    ips = sorted(chain.from_iterable([addresses for _mac, addresses in parsed]))
    if len({*macs, *ips}) < len(macs) + len(ips):
        from .duplicate_rules import judge_duplicates

        yield from judge_duplicates(switch, entries)
    for address in _strays(switch, ips):
        for uuid in ports.keys() & switch.holders[address]:
            yield from _outside(site, switch, uuid, address)
    for uuid, port in ports.items():
        security = port.get("port_security")
        if security and security != entries[uuid]:
            yield from _blocked(switch, uuid)
    yield from _dhcp_conflicts(site, switch, entries, ips)
    yield from _unrouted_pool(switch)


def _entries(switch: Switch, ports: Table) -> dict[str, list[str]]:
    """Return `Switch.entries` of some ports, without calling it for the thousands of plain ones."""
    entries = {}
    for uuid, port in ports.items():
        if port.get("type") or port.get("dynamic_addresses"):
            entries[uuid] = switch.entries(uuid)
        else:
            entries[uuid] = port.get("addresses") or []
    return entries


def _strays(switch: Switch, sorted_ips: list[int]) -> set[int]:
    """Return the addresses that no host can have in the subnets of their IP version."""
    if not switch.routed or not switch.subnets:
        return set()
    strays = list(sorted_ips)
    for first, last in map(_hosts, switch.subnets):
        del strays[bisect_left(strays, first) : bisect_right(strays, last)]
    return {address for address in strays if _of_family(switch.subnets, address)}


def _hosts(subnet: SubnetRange) -> tuple[int, int]:
    """Return the first and the last address that a host can have in a subnet."""
    if subnet.first < IPV6 and subnet.last - subnet.first > 1:
        return subnet.first + 1, subnet.last - 1  # without the network and broadcast addresses
    return subnet.first, subnet.last


def _of_family(ranges: Sequence[SubnetRange], address: int) -> list[SubnetRange]:
    """Return the subnets with the IP version of an address, except single addresses."""
    return [subnet for subnet in ranges if (subnet.first < IPV6) == (address < IPV6) and subnet.first != subnet.last]


def _texts(ranges: Sequence[SubnetRange]) -> str:
    return few(subnet.text for subnet in ranges)


# -- subnets ---------------------------------------------------------------------------


def _outside(site: AddressModel, switch: Switch, uuid: str, address: int) -> Iterator[AddressConflict]:
    port = switch.ports[uuid]
    if not _is_fixed_address_of_workload(port, address):
        return
    label = f"{text_of(address)} of {switch.label(uuid)}"
    same_family = _of_family(switch.subnets, address)
    for subnet in same_family:
        if subnet.has(address):
            role = "network" if address == subnet.first else "broadcast"
            diagnostic = Diagnostic(
                "reserved_address",
                f'switch "{switch.name}"',
                f"{label} is the {role} address of {subnet.text}",
                "use another address",
            )
            yield AddressConflict("reserved addresses", diagnostic, (uuid,))
            return
    if any(subnet.has(address) for subnet in _further_subnets(site, switch, port)):
        return
    if _has_route(site, switch, address):
        return
    routers = few(sorted(map(switch.label, switch.links)))
    diagnostic = Diagnostic(
        "address_outside_subnet",
        f'switch "{switch.name}"',
        f"{label} is outside of {_texts(same_family)} of {routers}, so no router reaches it",
        "correct the address, or add its subnet to the router port",
    )
    yield AddressConflict("addresses outside of their subnet", diagnostic, (uuid,))


def _is_fixed_address_of_workload(port: Row, address: int) -> bool:
    if port.get("type", "") not in _WORKLOADS or has_unknown_addresses(port):
        return False
    return not is_link_local(address) and address in numbers(port.get("addresses") or ())


def _further_subnets(site: AddressModel, switch: Switch, port: Row) -> list[SubnetRange]:
    """Return the subnets of a port that are meant to have no OVN router.

    They are those of Neutron, and those for which DHCP announces no router or a workload.
    """
    texts = (port.get("external_ids") or {}).get("neutron:cidrs", "").split()
    for row in site.rows.get(DHCP, [port[column] for column in DHCP_COLUMNS if port.get(column)]).values():
        if all(_is_address_of_workload(switch, gateway) for gateway in _gateways(row)):
            texts.append(row.get("cidr", ""))
    return subnets(texts)


def _is_address_of_workload(switch: Switch, address: int) -> bool:
    return address in switch.holders and switch.holders[address][0] not in switch.links


def _has_route(site: AddressModel, switch: Switch, address: int) -> bool:
    """Whether a static route leads to an address through the switch."""
    for router, link in site.attached(switch):
        for _prefix, route in router.routes_to(address):
            if route.get("output_port") == link.name or any(map(link.reaches, numbers([route.get("nexthop", "")]))):
                return True
    return False


def _pools(switch: Switch) -> list[SubnetRange]:
    """Return the subnets from which ovn-northd assigns addresses."""
    prefix = switch.config.get("ipv6_prefix", "").partition("/")[0]
    return subnets([switch.config.get("subnet", ""), f"{prefix}/64"])


def _unrouted_pool(switch: Switch) -> Iterator[AddressConflict]:
    if not switch.routed or not switch.config:
        return
    for pool in _pools(switch):
        same_family = _of_family(switch.subnets, pool.first)
        if not same_family or any(map(pool.overlaps, same_family)):
            continue
        if any(map(has_dynamic_addresses, switch.ports.values())):
            diagnostic = Diagnostic(
                "address_outside_subnet",
                f'switch "{switch.name}"',
                f"dynamic addresses come from {pool.text} (other_config), but its router ports are in "
                f"{_texts(same_family)}, so no router reaches them",
                "use the same subnet in both",
            )
            yield AddressConflict("subnets without a router port", diagnostic, (switch.uuid,))


# -- port security ---------------------------------------------------------------------


def blocked_addresses(port_security: Iterable[str], entries: Iterable[str]) -> list[str]:
    """Return the MAC and IP addresses in some entries of `addresses` that `port_security` does not permit."""
    rules = _security_rules(port_security)
    if not rules:
        return []
    missing = []
    for mac, ips in map(parse_numbers, entries):
        if mac in rules:
            missing += [text_of(ip) for ip in ips if not _is_permitted(ip, rules[mac])]
        elif mac:
            missing.append(mac)
    return missing


def _blocked(switch: Switch, uuid: str) -> Iterator[AddressConflict]:
    port = switch.ports[uuid]
    if port.get("type"):
        return
    missing = blocked_addresses(port["port_security"], switch.entries(uuid))
    if missing:
        label = f"{few(dict.fromkeys(missing))} of {switch.label(uuid)}"
        diagnostic = Diagnostic(
            "address_not_in_port_security",
            f'switch "{switch.name}"',
            f"{label} is in addresses, but not in port_security ({few(port['port_security'])}), so OVN drops its "
            "packets",
            "use the same addresses in both",
        )
        yield AddressConflict("addresses that port security drops", diagnostic, (uuid,))


def _security_rules(port_security: Iterable[str]) -> Optional[dict[Optional[str], list[list[SubnetRange]]]]:
    """Return the IP addresses of each element of `port_security`, by MAC address; `None` if an element has none."""
    rules: dict[Optional[str], list[list[SubnetRange]]] = {}
    for entry in port_security:
        mac, _ips = parse_numbers(entry.replace(",", " "))
        if not mac:
            return None
        rules.setdefault(mac, []).append(list(permitted(entry)))
    return rules


def _is_permitted(ip: int, rules: list[list[SubnetRange]]) -> bool:
    if is_link_local(ip) or not all(rules):  # a MAC address alone permits all IP addresses
        return True
    return any(subnet.has(ip) for subnet in chain.from_iterable(rules))


# -- DHCP ------------------------------------------------------------------------------


def _dhcp_conflicts(
    site: AddressModel, switch: Switch, entries: dict[str, list[str]], sorted_ips: list[int]
) -> Iterator[AddressConflict]:
    """Return the contradictions between DHCP options and the enabled ports, whose `entries` have these addresses."""
    served: dict[str, list[str]] = {}  # the ports, by their DHCP options
    for column in DHCP_COLUMNS:
        for uuid, port in switch.ports.items():
            if port.get(column) and uuid in entries:
                served.setdefault(port[column], []).append(uuid)
    lowest_and_highest = sorted_ips[:1] + sorted_ips[-1:]
    for uuid, row in site.rows.get(DHCP, served).items():
        cidr = subnet_of(row.get("cidr", ""))
        if cidr and (switch.config or not all(map(cidr.has, lowest_and_highest))):
            yield from _unserved(switch, uuid, row, cidr, {port: numbers(entries[port]) for port in served[uuid]})
        yield from _missing_gateway(switch, uuid, row)


def _gateways(row: Row) -> list[int]:
    """Return the routers that DHCP options announce."""
    addresses = map(number_of, words(option(row, "router")))
    return [address for address in addresses if address and not is_link_local(address)]


def _unserved(
    switch: Switch, uuid: str, row: Row, cidr: SubnetRange, ports: dict[str, list[int]]
) -> Iterator[AddressConflict]:
    """Return the ports, given with their addresses, that are outside of the subnet of their DHCP options."""
    for port, addresses in ports.items():
        if addresses and cidr.first <= addresses[0] <= cidr.last:
            continue  # as for most ports
        outside = _fixed_outside(cidr, addresses) if addresses else _dynamic_outside(switch, port, cidr)
        if outside:
            label = f"{outside} of {switch.label(port)}"
            diagnostic = Diagnostic(
                "address_outside_dhcp_options",
                f'switch "{switch.name}"',
                f"{label} is outside of its {dhcp_label(row)}, so OVN does not offer it",
                "use the DHCP options of its subnet",
            )
            yield AddressConflict("addresses outside of their DHCP options", diagnostic, (port, uuid))


def _fixed_outside(cidr: SubnetRange, addresses: list[int]) -> str:
    """Return the addresses with the IP version of a subnet as a text, if none of them is in it."""
    is_ipv4 = cidr.first < IPV6
    same_family = [address for address in addresses if (address < IPV6) == is_ipv4 and not is_link_local(address)]
    if any(map(cidr.has, same_family)):
        return ""
    return few(map(text_of, same_family))


def _dynamic_outside(switch: Switch, port: str, cidr: SubnetRange) -> str:
    """Return the words for the address that ovn-northd will assign to a port, if it cannot be in a subnet."""
    if not has_dynamic_addresses(switch.ports[port]):
        return ""
    pools = _of_family(_pools(switch), cidr.first)
    if not pools or any(map(cidr.overlaps, pools)):
        return ""
    return f"the dynamic address in {_texts(pools)}"


def _missing_gateway(switch: Switch, uuid: str, row: Row) -> Iterator[AddressConflict]:
    for gateway in _gateways(row):
        links = [link for link in switch.links.values() if link.reaches(gateway)]
        if links and not any(gateway in link.ips for link in links) and switch.lacks(gateway):
            label = f"router {text_of(gateway)} of {dhcp_label(row)}"
            diagnostic = Diagnostic(
                "dhcp_router_missing",
                f'switch "{switch.name}"',
                f"no port has the address of {label}, so workloads have no gateway; router port "
                f'"{links[0].name}" has {few(links[0].row["networks"])}',
            )
            yield AddressConflict("DHCP routers that no port has", diagnostic, (uuid,))


def judge_dhcp(uuid: str, row: Row) -> Iterator[AddressConflict]:
    """Return the routers of DHCP options that are outside of their subnet.

    With a single address or further routes, this is meant.
    """
    cidr = subnet_of(row.get("cidr", ""))
    if not cidr or cidr.first == cidr.last:
        return
    if any(option(row, key) for key in ("netmask", "classless_static_route", "ms_classless_static_route")):
        return
    for gateway in _gateways(row):
        if not cidr.has(gateway):
            diagnostic = Diagnostic(
                "dhcp_router_outside_subnet",
                dhcp_label(row),
                f"router {text_of(gateway)} is outside of cidr, so workloads cannot reach it",
                f"use the router's address in {cidr.text}",
            )
            yield AddressConflict("DHCP routers outside of their subnet", diagnostic, (uuid,))
