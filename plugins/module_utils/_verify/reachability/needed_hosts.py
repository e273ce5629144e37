# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the ports and hosts that a copy needs for some packets."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from ipaddress import ip_address, ip_interface

from ..._base.addresses import Entry, host, is_address, parse_entry
from ..._base.ovsdb.client import Client, Select
from ..._base.packets.frames import group_mac
from ..._ovn.graph.ports import SECURED, Network, Row
from ..._ovn.southbound.read import native_rows
from ..copy.hosts import ExternalHost, next_hops, virtual_addresses
from .expect import Check

_ROWS = (
    Select("Load_Balancer", (), ("vips",)),
    Select("NAT", (), ("external_ip", "logical_ip")),
    Select("Forwarding_Group", (), ("vip", "child_port")),
    SECURED,
)
FOREIGN = ("remote", "vtep")  # types of ports whose hosts are behind another zone or a hardware switch
_WORKLOADS = ("", "localport", "external", "virtual", *FOREIGN)
_PHYSICAL = ("localnet", "l2gateway")
_GUESSES = 8  # ports at which the copy puts one address, one after the other


class NeededHosts:
    """The hosts that can send, forward or receive some packets."""

    def __init__(self, northbound: Client, network: Network, checks: Sequence[Check]) -> None:
        balancers, nats, self._groups, secured = native_rows(northbound, *_ROWS)
        self._network, self._checks = network, checks
        self._security = {row["name"]: [*map(parse_entry, row["port_security"])] for row in secured}
        self._virtual = virtual_addresses(northbound)
        self._switches = defaultdict[str, list[Row]](list)
        for row in network.load():
            if network.datapath(row["datapath"])[1] == "switch":
                self._switches[row["datapath"]].append(row)
        translated = [
            (host(vip), host(backend))
            for row in balancers
            for vip, text in row["vips"].items()
            for backend in text.split(",")
        ]
        translated += [(row["external_ip"], row["logical_ip"]) for row in nats]
        pairs = [
            (_canonical(before), _canonical(after))
            for before, after in translated
            if is_address(before) and is_address(after)
        ]
        self._reached = {
            _canonical(check.request.to) for check in checks if check.request.to and is_address(check.request.to)
        }
        while behind := {after for before, after in pairs if before in self._reached} - self._reached:
            self._reached |= behind
        broadcasts = {
            str(one.network.broadcast)
            for row in network.load()
            for one in network.addresses(row)
            if one.version == 4 and one.network is not None
        }
        # no host has those
        self._reached = {address for address in self._reached if not group_mac(address) and address not in broadcasts}
        self._hops = set(next_hops(northbound, network))
        flexible = [datapath for datapath, rows in self._switches.items() if any(map(self._is_flexible, rows))]
        guesses = [
            self._guesses(datapath, address) for datapath in flexible for address in sorted(self._reached | self._hops)
        ]
        # for each address that no port lists, the hosts that can have it
        self.guesses = [some for some in guesses if 0 < len(some) <= _GUESSES]

    def ports(self) -> list[str]:
        """Return the ports of the hosts."""
        ends = [
            end
            for check in self._checks
            for end in (check.request.sender, check.request.to)
            if end and not is_address(end)
        ]
        children = [port for row in self._groups if row["vip"] in self._reached for port in row["child_port"]]
        found = dict.fromkeys([*ends, *children, *(guess.port or "" for some in self.guesses for guess in some)])
        on_path, wanted = {port for check in self._checks for port in check.via}, self._reached | self._hops
        for row in (row for rows in self._switches.values() for row in rows if row["type"] in _WORKLOADS):
            if row["logical_port"] in on_path or not (
                self._reached if row["type"] in ("virtual", "external") else wanted
            ).isdisjoint(self._own(row)):
                found[row["logical_port"]] = None
        return list(found)

    def external(self, checks: Sequence[Check]) -> Iterator[ExternalHost]:
        """Return the hosts that OVN need not know: given senders, and addresses to which packets go."""
        for request in dict.fromkeys(check.request for check in checks):
            mac = request.source_mac and request.source_mac.lower()
            own = self._own(self._network.port(request.sender, "from")) if mac else []
            yield from (
                ExternalHost(_canonical(source), mac, request.sender)
                for source in ([request.source] if request.source else own)
            )
        yield from map(ExternalHost, sorted(self._reached))

    def is_unused(self, router_port: str, address: str) -> bool:
        """Return whether no host behind a router port can have an address."""
        row = self._network.find(router_port)
        row = row and self._network.find(row["options"].get("distributed-port", router_port))
        peer = row and self._network.find(row["options"].get("peer", ""))
        if not peer or peer["datapath"] not in self._switches:
            return bool(row) and not peer
        rows = self._switches[peer["datapath"]]
        is_known = address in self._virtual or any(
            address in self._own(one) or one["type"] in _PHYSICAL for one in rows
        )
        return not is_known and not self._guesses(peer["datapath"], address)

    def _own(self, row: Row) -> list[str]:
        return [
            address
            for address in (row["options"].get("virtual-ip"), *(address.ip for address in self._network.addresses(row)))
            if address
        ]

    def _is_open(self, row: Row) -> bool:
        """Return whether OVN does not know or limit the addresses of the hosts at a port."""
        is_limited = any(entry.ips for entry in self._security.get(row["logical_port"], ()))
        return (
            row["type"] in ("", *FOREIGN)
            and not is_limited
            and ("unknown" in row["mac"] or (bool(row["mac"]) and not self._own(row)))
        )

    def _is_flexible(self, row: Row) -> bool:
        """Return whether the hosts at a port can have other addresses than its own."""
        permitted = [ip for entry in self._security.get(row["logical_port"], ()) for ip in entry.ips]
        return self._is_open(row) or any(ip.is_subnet or ip.address not in self._own(row) for ip in permitted)

    def _guesses(self, switch: str, address: str) -> list[ExternalHost]:
        """Return the hosts of a switch that can have an address which none of its ports lists."""
        rows, routers = self._switches[switch], [one for dummy, own in self._network.routers(switch) for one in own]
        senders = {check.request.sender for check in self._checks} if not routers else ()
        is_near = any(one.network is not None and address in one.network for one in routers) or any(
            row["logical_port"] in senders for row in rows
        )
        entries = [
            (row["logical_port"], entry)
            for row in rows
            if row["type"] == ""
            for entry in self._security.get(row["logical_port"], ())
        ]
        found = [ExternalHost(address, entry.mac, port) for port, entry in entries if _permits(entry, address, is_near)]
        if not found and is_near and not any(row["type"] in _PHYSICAL for row in rows):
            found = [ExternalHost(address, None, row["logical_port"]) for row in rows if self._is_open(row)]
        if not found or address in self._virtual or any(one.ip == address for one in routers):
            return []
        return [] if any(address in self._own(row) for row in rows) else found


def _permits(entry: Entry, address: str, is_near: bool) -> bool:
    """Return whether an element of port security has an address.

    Its subnets also contain what a machine only forwards, so they count within the network.
    """
    return any(
        is_near and ip_address(address) in ip_interface(ip.interface).network if ip.is_subnet else ip.address == address
        for ip in entry.ips
    )


def _canonical(address: str) -> str:
    return str(ip_address(address))
