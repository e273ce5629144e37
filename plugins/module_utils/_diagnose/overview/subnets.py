# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The subnets of each switch, with their used and free addresses."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any, Optional

from ..._base.addresses import IPV6, SubnetRange, is_link_local, number_of, text_of
from ..._manage.address_conflicts.model import Switch, balancers_of, numbers, option, permitted, subnets, vips, words
from ..._manage.address_conflicts.rows import BALANCER, DHCP, DHCP_COLUMNS, FORWARDING, Row
from ..._ovn.network.names import RowNames
from ..._ovn.network.row_marks import balancer_marks, owner_of, subnet_marks, uplink_marks, workload_marks
from ..._ovn.relations import has_unknown_addresses
from ..._ovn.tables.named import NAME_KEY
from .read import NorthboundRows
from .scope import OverviewScope

Range = tuple[int, int]  # the first and the last address


def subnet_results(scope: OverviewScope) -> list[dict[str, Any]]:
    """Return the switches as the module does. Those in the same VLAN of a physical network share their addresses."""
    site = scope.site
    balancers = _Balancers(site)
    in_physical = _used_in_physical_networks(scope, balancers)
    dhcp_rows = {row["external_ids"].get(NAME_KEY) for row in site.tables[DHCP].values()}
    results = []
    for switch in scope.switches:
        ranges = []
        for physical in switch.physical:
            ranges += in_physical[physical]
        used = merged(ranges or _used(site, switch, balancers))
        results.append(
            {
                "name": scope.names[switch.uuid],
                "switch": switch.name,
                "owner": owner_of(switch.row),
                "physical": [{"network": network, "vlan": vlan or None} for network, vlan in sorted(switch.physical)],
                "other_hosts": _has_other_hosts(switch),
                "dhcp": _has_dhcp(switch, dhcp_rows),
                "cidrs": [_usage(subnet, used) for subnet in _cidrs(site, switch)],
            }
        )
    return results


def _used_in_physical_networks(scope: OverviewScope, balancers: _Balancers) -> dict[tuple[str, int], list[Range]]:
    """Return the addresses of all switches, also those that are not shown, by physical network and VLAN."""
    shown: set[tuple[str, int]] = set()
    for switch in scope.switches:
        shown |= switch.physical
    used: dict[tuple[str, int], list[Range]] = {}
    for switch in scope.site.switches.values():
        for physical in switch.physical & shown:
            used.setdefault(physical, []).extend(_used(scope.site, switch, balancers))
    return {physical: merged(ranges) for physical, ranges in used.items()}


def _has_other_hosts(switch: Switch) -> bool:
    if switch.has_unknown_hosts:
        return True
    return any(port["type"] == "" and has_unknown_addresses(port) for port in switch.ports.values())


def _has_dhcp(switch: Switch, dhcp_rows: set[Optional[str]]) -> Optional[bool]:
    """Whether the subnet of a network has DHCP, also without a workload; `None` for another switch."""
    subnet = subnet_marks(switch.row["external_ids"])
    if subnet is None:
        return None
    return any(RowNames(subnet.network).dhcp_options(subnet.name, version) in dhcp_rows for version in (4, 6))


def _dhcp(site: NorthboundRows, switch: Switch) -> Iterable[Row]:
    """Return the DHCP options that the ports of a switch use."""
    uuids = set()
    for port in switch.ports.values():
        for column in DHCP_COLUMNS:
            if port[column]:
                uuids.add(port[column])
    return site.rows.get(DHCP, uuids).values()


def _cidrs(site: NorthboundRows, switch: Switch) -> list[SubnetRange]:
    """Return the subnets that any row of a switch names."""
    prefix = switch.config.get("ipv6_prefix", "").partition("/")[0]
    marked = subnet_marks(switch.row["external_ids"])
    marked_cidrs = marked.cidrs if marked else []
    texts = [
        *marked_cidrs,
        switch.config.get("subnet", ""),
        f"{prefix}/64",
        *(row["cidr"] for row in _dhcp(site, switch)),
    ]
    for port in switch.ports.values():
        texts += port["external_ids"].get("neutron:cidrs", "").split()
        for entry in port["addresses"]:
            if "/" in entry:
                texts += entry.split()
    cidrs = set(switch.subnets)
    for subnet in subnets(text for text in texts if "/" in text):
        if subnet.first < subnet.last and not is_link_local(subnet.first):
            cidrs.add(subnet)
    return sorted(cidrs)


class _Balancers:
    """The addresses that load balancers use.

    Kubernetes attaches the same thousands to each switch, so each combination is read once.
    """

    def __init__(self, site: NorthboundRows) -> None:
        self._rows = site.rows
        self._known: dict[tuple[str, ...], list[Range]] = {}

    def of(self, holder: Row) -> list[Range]:
        """Return the virtual addresses at a switch or router, and the source addresses of health checks."""
        key = (*holder["load_balancer"], *holder["load_balancer_group"])
        if key not in self._known:
            rows = self._rows.get(BALANCER, balancers_of(self._rows, holder))
            texts = set()
            for row in rows.values():
                if balancer := balancer_marks(row["external_ids"]):
                    texts.update(balancer.addresses)
                for mapping in row["ip_port_mappings"].values():
                    _port, _colon, source = mapping.partition(":")
                    texts.add(source.strip("[]"))
            addresses = [*numbers(texts), *(use.address for use in vips(rows))]
            self._known[key] = merged((address, address) for address in addresses)
        return self._known[key]


def _used(site: NorthboundRows, switch: Switch, balancers: _Balancers) -> Iterator[Range]:
    """Return all addresses that rows at a switch use or reserve, also those outside its subnets."""
    for address in _single_addresses(site, switch):
        yield address, address
    yield from balancers.of(switch.row)
    for router in site.routers_at(switch):
        yield from balancers.of(router.row)
    for text in switch.config.get("exclude_ips", "").split():
        first = number_of(text.partition("..")[0])
        last = number_of(text.rpartition("..")[2])
        if first is not None and last is not None and first <= last:
            yield first, last


def _single_addresses(site: NorthboundRows, switch: Switch) -> list[int]:
    """Return the addresses that a switch, its ports, its DHCP options and its routers name."""
    addresses = list(switch.holders)
    subnet = subnet_marks(switch.row["external_ids"])
    texts = subnet.health_check_sources if subnet else []
    texts += [row["vip"] for row in site.rows.get(FORWARDING, switch.row["forwarding_groups"]).values()]
    for row in _dhcp(site, switch):
        texts += words(row["options"].get("router", ""))
        texts += words(row["options"].get("server_id", ""))
    for port in switch.ports.values():
        texts += port["external_ids"].get("neutron:cidrs", "").split()
        if workload := workload_marks(port["external_ids"]):
            texts += workload.gateways
        texts += words(option(port, "virtual-ip"))
        if port["port_security"] != port["addresses"]:
            for entry in port["port_security"]:
                addresses += [allowed.first for allowed in permitted(entry) if allowed.first == allowed.last]
    for router in site.routers_at(switch):
        if uplink := uplink_marks(router.row["external_ids"]):
            texts += uplink.addresses
        addresses += [use.address for use in (*router.external_ips, *router.next_hops)]
    return [*addresses, *numbers(set(texts))]


def merged(ranges: Iterable[Range]) -> list[Range]:
    """Return sorted ranges that neither overlap nor touch."""
    joined: list[Range] = []
    for first, last in sorted(ranges):
        if joined and first <= joined[-1][1] + 1:
            joined[-1] = joined[-1][0], max(last, joined[-1][1])
        else:
            joined.append((first, last))
    return joined


def _usage(subnet: SubnetRange, everywhere: Iterable[Range]) -> dict[str, Any]:
    """Divide a subnet.

    Its first address, and with IPv4 its last one, are never free, except on a point-to-point link.
    """
    used = []
    for first, last in everywhere:
        if first <= subnet.last and subnet.first <= last:
            used.append((max(first, subnet.first), min(last, subnet.last)))
    start = subnet.first
    end = subnet.last
    if end - start > 1:
        start += 1
        if subnet.first < IPV6:
            end -= 1
    free = _gaps(used, start, end)
    return {
        "cidr": subnet.text,
        "used": _count(used),
        "free": _count(free),
        "used_ranges": _texts(used),
        "free_ranges": _texts(free),
    }


def _gaps(used: list[Range], start: int, end: int) -> list[Range]:
    """Return the ranges from `start` to `end` that are not in the sorted ranges `used`."""
    gaps = []
    for first, last in used:
        gaps.append((start, min(first - 1, end)))
        start = max(start, last + 1)
    gaps.append((start, end))
    return [(first, last) for first, last in gaps if first <= last]


def _count(ranges: Iterable[Range]) -> int:
    return sum(last - first + 1 for first, last in ranges)


def _texts(ranges: Iterable[Range]) -> list[str]:
    return [text_of(first) if first == last else f"{text_of(first)}-{text_of(last)}" for first, last in ranges]
