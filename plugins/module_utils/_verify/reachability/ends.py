# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the senders and receivers that an expectation names: by the names of OVN, or by those of the module
`network`.
"""

from __future__ import annotations

from dataclasses import dataclass
from ipaddress import ip_address
from typing import Optional

from ..._base.errors import InvalidValue, NotFound
from ..._ovn import marks
from ..._ovn.graph.names import GROUP, INTERNET, LOAD_BALANCER, SUBNET, WORKLOAD, Names
from ..._ovn.graph.ports import Network, Row, is_address
from .internet import Internet, PublicEndpoint, endpoints

SENDERS = ("workloads", "groups", "subnets", "ports", "switches", "port_groups", "addresses")
SERVICES = ("load_balancers", "floating_ips")  # only receivers
_WORKLOADS = ("", "virtual", "external", "localport")


@dataclass(frozen=True)
class End:
    """A sender or receiver: a port, or an address whose port is unknown or irrelevant.

    :param name: the user's name for it; empty if the expectation has a name of OVN.
    :param service: the addresses of a load balancer with the uuid `balancer`, or the floating IPs of the port.
    """

    port: Optional[str]
    address: Optional[str] = None
    name: str = ""
    service: tuple[PublicEndpoint, ...] = ()
    balancer: Optional[str] = None

    @property
    def label(self) -> str:
        """Its name in reports."""
        return self.name or self.address or self.port or ""


THE_INTERNET = End(None, name=INTERNET)


class Ends:
    """The senders and receivers of a network.

    :param preferred: the network that a name means if several have it.
    """

    def __init__(self, network: Network, preferred: Optional[str] = None) -> None:
        self.network, self.names, self.internet = network, Names(network.northbound, preferred), Internet(network)
        self.left_out: dict[str, None] = {}  # ports without a suitable address, with the reason

    def of(self, given: Optional[Row], where: str, version: Optional[int], sending: bool) -> list[End]:
        """Return the senders or receivers of single packets, each once."""
        lists = chosen(given, where)
        found = [End(self.network.port(name, f"{where}.ports")["logical_port"]) for name in lists["ports"]]
        for end in self.members(lists, where):
            if self.versions(end) & ({version} if version else {4, 6}):
                found.append(end)
            else:
                self.left_out[
                    f"{end.label} has no {f'IPv{version}' if version else 'IP'} address in the Southbound"
                ] = None
        for address in lists["addresses"]:
            found += self._senders(address, where) if sending else [End(None, address)]
        found += [self._balancer(name, f"{where}.load_balancers") for name in lists["load_balancers"]]
        found += [self._floating(name, f"{where}.floating_ips") for name in lists["floating_ips"]]
        return list(dict.fromkeys([*found, *(THE_INTERNET for dummy in lists[INTERNET])]))

    def members(self, lists: dict[str, list[str]], where: str) -> list[End]:
        """Return the chosen workloads, and those of the chosen groups, subnets, switches and port groups."""
        network, names = self.network, self.names
        rows = [row for name in lists["switches"] for row in network.of_switch(name)]
        rows += [row for name in lists["port_groups"] for port in network.of_group(name) if (row := network.find(port))]
        found = [End(name) for name in sorted(row["logical_port"] for row in rows if row["type"] in _WORKLOADS)]
        ports = [row for name in lists["workloads"] for row in names.find(WORKLOAD, name, f"{where}.workloads")]
        for option, kind in (("groups", GROUP), ("subnets", SUBNET)):
            ports += [
                row for name in lists[option] for row in names.members(names.find(kind, name, f"{where}.{option}"))
            ]
        if ports[1:]:
            network.load()  # one query instead of one for each port
        return found + [
            End(row["name"], name=names.label(WORKLOAD, row)) for row in ports if self._is_workload(row, where)
        ]

    def versions(self, end: End) -> set[int]:
        """Return the IP versions of an end; both if it has no addresses of its own."""
        if end.service:
            return {one.version for one in end.service}
        if end.address and is_address(end.address):
            return {ip_address(end.address).version}
        row = self.network.port(end.port, "to") if end.port else None
        own = {address.version for address in self.network.addresses(row) if address.version} if row else set()
        return own if own or (row and row["type"] in _WORKLOADS) else {4, 6}

    def _is_workload(self, port: Row, where: str) -> bool:
        """Return whether a switch port of the Northbound is that of a workload.

        Only these must be in the Southbound.
        """
        row = (
            self.network.port(port["name"], where)
            if WORKLOAD.mark in port["external_ids"]
            else self.network.find(port["name"])
        )
        return row is not None and row["type"] in _WORKLOADS

    def _senders(self, address: str, where: str) -> list[End]:
        """Return the ports that have the address."""
        rows = self.network.with_address(address)
        if not rows:
            raise NotFound(
                f"no port has the address {address}", option=f"{where}.addresses", table="Port_Binding", object=address
            )
        return [End(row["logical_port"], address) for row in rows]

    def _balancer(self, name: str, where: str) -> End:
        rows = self.names.find(LOAD_BALANCER, name, where)
        vips = tuple(one for row in rows for vip in row["vips"] for one in endpoints(vip, row["protocol"]))
        if not vips:
            raise NotFound(
                f'the load balancer "{name}" has no address',
                option=where,
                remedy="give it a backend",
                table="Load_Balancer",
                object=name,
            )
        return End(None, name=self.names.label(LOAD_BALANCER, rows[0]), service=vips, balancer=rows[0]["_uuid"])

    def _floating(self, name: str, where: str) -> End:
        row = self.names.find(WORKLOAD, name, where)[0]
        found = tuple(
            one for word in row["external_ids"].get(marks.FLOATING_IPS, "").split() for one in endpoints(word, None)
        )
        if not found:
            raise NotFound(
                f'the workload "{name}" has no floating IP',
                option=where,
                remedy="set its floating_ip, or name it in workloads",
                object=name,
            )
        return End(row["name"], name=self.names.label(WORKLOAD, row), service=found)


def chosen(given: Optional[Row], where: str) -> dict[str, list[str]]:
    """Return the names in each list of the senders or receivers. At least one must not be empty."""
    lists = {kind: (given or {}).get(kind) or [] for kind in (*SENDERS, *SERVICES)}
    lists[INTERNET] = [INTERNET] if (given or {}).get(INTERNET) else []
    if not any(lists.values()):
        raise InvalidValue("empty", option=where, remedy=f"set {', '.join(SENDERS)} or {INTERNET}")
    return lists
