# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The subnets of each switch, with their used and free addresses."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from ..._base.addresses import IPV6, SubnetRange, is_link_local, number_of, text_of
from ..._manage.address_conflicts.model import Switch, balancers_of, numbers, option, permitted, subnets, vips, words
from ..._manage.address_conflicts.rows import BALANCER, DHCP, DHCP_COLUMNS, FORWARDING, Row
from ..._ovn import marks
from .read import NorthboundRows
from .scope import OverviewScope, owner_of

Range = tuple[int, int]  # the first and the last address


def subnet_results(scope: OverviewScope) -> list[dict[str, Any]]:
    """Return the switches as the module does. Those in the same VLAN of a physical network share their addresses."""
    site = scope.site
    shown = {physical for switch in scope.switches for physical in switch.physical}
    balancers = _Balancers(site)
    in_physical: dict[tuple[str, int], list[Range]] = {}
    for switch in site.switches.values():
        for physical in switch.physical & shown:
            in_physical.setdefault(physical, []).extend(_used(site, switch, balancers))
    in_physical = {physical: merged(ranges) for physical, ranges in in_physical.items()}
    results = []
    for switch in scope.switches:
        used = merged(
            [one for physical in switch.physical for one in in_physical[physical]] or _used(site, switch, balancers)
        )
        results.append(
            {
                "name": scope.names[switch.uuid],
                "switch": switch.name,
                "owner": owner_of(switch.row),
                "physical": [{"network": network, "vlan": vlan or None} for network, vlan in sorted(switch.physical)],
                "other_hosts": switch.open
                or any(port["type"] == "" and "unknown" in port["addresses"] for port in switch.ports.values()),
                "cidrs": [_usage(subnet, used) for subnet in _cidrs(site, switch)],
            }
        )
    return results


def _marked(row: Row, *keys: str) -> list[str]:
    return [word for key in keys for word in row["external_ids"].get(key, "").split()]


def _dhcp(site: NorthboundRows, switch: Switch) -> Iterable[Row]:
    return site.rows.get(
        DHCP, {port[column] for port in switch.ports.values() for column in DHCP_COLUMNS if port[column]}
    ).values()


def _cidrs(site: NorthboundRows, switch: Switch) -> list[SubnetRange]:
    """Return the subnets that any row of a switch names."""
    prefix = switch.config.get("ipv6_prefix", "").partition("/")[0]
    texts = [
        *_marked(switch.row, marks.CIDR),
        switch.config.get("subnet", ""),
        f"{prefix}/64",
        *(row["cidr"] for row in _dhcp(site, switch)),
    ]
    for port in switch.ports.values():
        texts += [
            *_marked(port, "neutron:cidrs"),
            *(word for entry in port["addresses"] if "/" in entry for word in entry.split()),
        ]
    named = [
        subnet
        for subnet in subnets(text for text in texts if "/" in text)
        if subnet.first < subnet.last and not is_link_local(subnet.first)
    ]
    return sorted({*switch.subnets, *named})


class _Balancers:
    """The addresses that load balancers use.

    Kubernetes attaches the same thousands to each switch, so each combination is read once.
    """

    def __init__(self, site: NorthboundRows) -> None:
        self._rows = site.rows
        self._known: dict[tuple[str, ...], list[Range]] = {}

    def of(self, holder: Row) -> list[Range]:
        """Return the virtual addresses at a switch or router, and the sources of health checks, which follow the port
        in a mapping.
        """
        key = (*holder["load_balancer"], *holder["load_balancer_group"])
        if key not in self._known:
            rows = self._rows.get(BALANCER, balancers_of(self._rows, holder))
            texts = [text for row in rows.values() for text in _marked(row, marks.ADDRESSES)]
            texts += [
                text.partition(":")[2].strip("[]") for row in rows.values() for text in row["ip_port_mappings"].values()
            ]
            self._known[key] = merged(
                (address, address) for address in (*numbers(set(texts)), *(use.address for use in vips(rows)))
            )
        return self._known[key]


def _used(site: NorthboundRows, switch: Switch, balancers: _Balancers) -> Iterator[Range]:
    """Return all addresses that rows at a switch use or reserve, also those outside its subnets."""
    texts = [
        *_marked(switch.row, marks.ADDRESSES),
        *(row["vip"] for row in site.rows.get(FORWARDING, switch.row["forwarding_groups"]).values()),
    ]
    texts += [
        word
        for row in _dhcp(site, switch)
        for key in ("router", "server_id")
        for word in words(row["options"].get(key, ""))
    ]
    addresses = [*switch.holders]
    for port in switch.ports.values():
        texts += [*_marked(port, "neutron:cidrs", marks.GATEWAYS), *words(option(port, "virtual-ip"))]
        if port["port_security"] != port["addresses"]:
            addresses += [
                one.first for entry in port["port_security"] for one in permitted(entry) if one.first == one.last
            ]
    yield from balancers.of(switch.row)
    for router in site.routers_at(switch):
        texts += _marked(router.row, marks.ADDRESSES)
        addresses += [use.address for use in (*router.external_ips, *router.next_hops)]
        yield from balancers.of(router.row)
    yield from ((address, address) for address in (*addresses, *numbers(set(texts))))
    for text in switch.config.get("exclude_ips", "").split():
        first, last = number_of(text.partition("..")[0]), number_of(text.rpartition("..")[2])
        if first is not None and last is not None and first <= last:
            yield first, last


def merged(ranges: Iterable[Range]) -> list[Range]:
    """Return sorted ranges that neither overlap nor touch."""
    found: list[Range] = []
    for first, last in sorted(ranges):
        if found and first <= found[-1][1] + 1:
            found[-1] = found[-1][0], max(last, found[-1][1])
        else:
            found.append((first, last))
    return found


def _usage(subnet: SubnetRange, everywhere: Iterable[Range]) -> dict[str, Any]:
    """Divide a subnet.

    Its first address, and with IPv4 its last one, are never free, except on a point-to-point link.
    """
    used = [
        (max(first, subnet.first), min(last, subnet.last))
        for first, last in everywhere
        if first <= subnet.last and subnet.first <= last
    ]
    reserved = subnet.last - subnet.first > 1
    start, end = subnet.first + reserved, subnet.last - (reserved and subnet.first < IPV6)
    gaps = zip([start, *(last + 1 for _first, last in used)], [*(first - 1 for first, _last in used), end])
    free = [(max(first, start), min(last, end)) for first, last in gaps if max(first, start) <= min(last, end)]
    return {
        "cidr": subnet.text,
        "used": _count(used),
        "free": _count(free),
        "used_ranges": _texts(used),
        "free_ranges": _texts(free),
    }


def _count(ranges: Iterable[Range]) -> int:
    return sum(last - first + 1 for first, last in ranges)


def _texts(ranges: Iterable[Range]) -> list[str]:
    return [text_of(first) if first == last else f"{text_of(first)}-{text_of(last)}" for first, last in ranges]
