# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the senders and receivers of an expectation, by the names of OVN or those of the module `network`."""

from __future__ import annotations

from dataclasses import dataclass
from ipaddress import ip_address
from typing import Optional

from ..._base.errors import InvalidValue, NotFound
from ..._ovn.graph.names import GROUP, INTERNET, LOAD_BALANCER, SUBNET, WORKLOAD, Names
from ..._ovn.graph.ports import Network, Row, is_address
from ..._ovn.name_ranges import names_in_range
from ..._ovn.network.row_marks import workload_marks
from ..._ovn.values import InvalidPolicy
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
        self.network = network
        self.names = Names(network.northbound, preferred)
        self.internet = Internet(network)
        self.left_out: dict[str, None] = {}  # ports without a suitable address, with the reason

    def of(self, given: Optional[Row], where: str, version: Optional[int], sending: bool) -> list[End]:
        """Return the senders or receivers of single packets, each once."""
        lists = chosen(given, where)
        ends = [End(self.network.port(name, f"{where}.ports")["logical_port"]) for name in lists["ports"]]
        wanted_versions = {version} if version else {4, 6}
        for end in self.members(lists, where):
            if self.versions(end) & wanted_versions:
                ends.append(end)
            else:
                family = f"IPv{version}" if version else "IP"
                self.leave_out(f"{end.label} has no {family} address in the Southbound")
        for address in lists["addresses"]:
            if sending:
                ends += self._senders(address, where)
            else:
                ends.append(End(None, address))
        ends += [self._balancer(name, f"{where}.load_balancers") for name in lists["load_balancers"]]
        for name in without_ranges(lists["floating_ips"], f"{where}.floating_ips"):
            ends.append(self._floating(name, f"{where}.floating_ips"))
        if lists[INTERNET]:
            ends.append(THE_INTERNET)
        return list(dict.fromkeys(ends))

    def leave_out(self, reason: str) -> None:
        """Note why a port or a pair of ports is not tested."""
        self.left_out[reason] = None

    def members(self, lists: dict[str, list[str]], where: str) -> list[End]:
        """Return the chosen workloads, and those of the chosen groups, subnets, switches and port groups."""
        return self._members_by_ovn_names(lists) + self._members_by_network_names(lists, where)

    def _members_by_ovn_names(self, lists: dict[str, list[str]]) -> list[End]:
        rows: list[Row] = []
        for switch in lists["switches"]:
            rows += self.network.of_switch(switch)
        for group in lists["port_groups"]:
            rows += filter(None, map(self.network.find, self.network.of_group(group)))
        workloads = sorted(row["logical_port"] for row in rows if row["type"] in _WORKLOADS)
        return [End(name) for name in workloads]

    def _members_by_network_names(self, lists: dict[str, list[str]], where: str) -> list[End]:
        names = self.names
        ports: list[Row] = []
        for name in without_ranges(lists["workloads"], f"{where}.workloads"):
            ports += names.find(WORKLOAD, name, f"{where}.workloads")
        for option, kind in (("groups", GROUP), ("subnets", SUBNET)):
            for name in lists[option]:
                ports += names.members(names.find(kind, name, f"{where}.{option}"))
        if len(ports) > 1:
            self.network.load()  # one query instead of one for each port
        return [End(row["name"], name=names.label(WORKLOAD, row)) for row in ports if self._is_workload(row, where)]

    def versions(self, end: End) -> set[int]:
        """Return the IP versions of an end; both if it has no addresses of its own."""
        if end.service:
            return {endpoint.version for endpoint in end.service}
        if end.address and is_address(end.address):
            return {ip_address(end.address).version}
        if not end.port:
            return {4, 6}
        row = self.network.port(end.port, "to")
        versions = {address.version for address in self.network.addresses(row) if address.version}
        if versions or row["type"] in _WORKLOADS:
            return versions
        return {4, 6}

    def _is_workload(self, port: Row, where: str) -> bool:
        """Return whether a switch port of the Northbound is that of a workload.

        Only these must be in the Southbound.
        """
        if WORKLOAD.mark in port["external_ids"]:
            return self.network.port(port["name"], where)["type"] in _WORKLOADS
        row = self.network.find(port["name"])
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
        vips: list[PublicEndpoint] = []
        for row in rows:
            for vip in row["vips"]:
                vips += endpoints(vip, row["protocol"])
        if not vips:
            raise NotFound(
                f'the load balancer "{name}" has no address',
                option=where,
                remedy="give it a backend",
                table="Load_Balancer",
                object=name,
            )
        return End(None, name=self.names.label(LOAD_BALANCER, rows[0]), service=tuple(vips), balancer=rows[0]["_uuid"])

    def _floating(self, name: str, where: str) -> End:
        row = self.names.find(WORKLOAD, name, where)[0]
        floating_ips: list[PublicEndpoint] = []
        workload = workload_marks(row["external_ids"])
        if workload:
            for address in workload.floating_ips:
                floating_ips += endpoints(address, None)
        if not floating_ips:
            raise NotFound(
                f'the workload "{name}" has no floating IP',
                option=where,
                remedy="set its floating_ip, or name it in workloads",
                object=name,
            )
        return End(row["name"], name=self.names.label(WORKLOAD, row), service=tuple(floating_ips))


def without_ranges(names: list[str], where: str) -> list[str]:
    """Return the names of workloads, with each name of a range such as `web-[1:3]`."""
    single = []
    try:
        for name in names:
            single += names_in_range(name, where)
    except InvalidPolicy as e:
        raise e.for_task() from None
    return single


def chosen(given: Optional[Row], where: str) -> dict[str, list[str]]:
    """Return the names in each list of the senders or receivers. At least one must not be empty."""
    given = given or {}
    lists = {kind: given.get(kind) or [] for kind in (*SENDERS, *SERVICES)}
    lists[INTERNET] = [INTERNET] if given.get(INTERNET) else []
    if not any(lists.values()):
        raise InvalidValue("empty", option=where, remedy=f"set {', '.join(SENDERS)} or {INTERNET}")
    return lists
