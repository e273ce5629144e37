# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Expand reachability expectations into single packets."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import Any, Optional

from .._network._ports import Network, Row, is_address
from .._ovsdb._errors import InvalidValue, NotFound, OvsdbError
from .._trace._addressing import Request, destination_of
from .._trace._packet import PORTED
from .._trace._verdict import NO_HOST

ENDS = ("ports", "switches", "port_groups", "addresses")
ALLOW, DENY = "allow", "deny"
ANY = "any"  # the value of packets for expectations about all packets


@dataclass(frozen=True)
class End:
    """A sender or receiver: a port, or an address whose port is unknown or irrelevant."""

    port: Optional[str]
    address: Optional[str] = None

    @property
    def name(self) -> str:
        """The address if there is one, otherwise the port."""
        return self.address or self.port or ""


@dataclass(frozen=True)
class Check:
    """One packet and its expected result.

    :param number: the index of the expectation.
    :param target: the port that must receive the packet.
    :param via: the ports that it meets in a simulation, and `mac` the MAC address to which it is sent there.
    """

    number: int
    name: str
    request: Request
    expect: str
    target: Optional[str]
    via: tuple[str, ...] = ()
    mac: Optional[str] = None

    @property
    def title(self) -> str:
        """A short description of the packet."""
        port = f"/{self.request.destination_port}" if self.request.destination_port else ""
        return f"{self.request.sender} to {self.request.to} {self.request.protocol}{port}"


@contextmanager
def named(check: Check) -> Iterator[None]:
    """Put the name of the expectation before an error about its packet."""
    try:
        yield
    except OvsdbError as e:
        e.message = f"{check.name}: {e.message}"
        raise


def expand(network: Network, expectations: list[Row]) -> tuple[list[Check], list[str]]:
    """Return the packets of all expectations, and the ports without a suitable address, which are left out, with the reason.

    :raises InvalidValue: an expectation has no packets, or contradicts itself.
    :raises NotFound: a port, switch, port group or address does not exist.
    """
    checks: list[Check] = []
    skipped: dict[str, None] = {}
    for number, entry in enumerate(expectations):
        if entry.get("packets") == ANY:
            continue  # _every_packet handles it
        where = f"expectations[{number}]"
        version = entry.get("ip_version")
        senders, without = _ends(network, entry["from"], f"{where}.from", version, sending=True)
        receivers, also = _ends(network, entry["to"], f"{where}.to", version, sending=False)
        skipped.update(dict.fromkeys([*without, *also]))
        name = entry.get("name") or f"{where}: {entry['expect']}"
        protocol, ports = entry["protocol"], entry.get("destination_ports") or [None]
        if protocol in PORTED and ports == [None]:
            raise InvalidValue(f"{where}.destination_ports: missing; {protocol} needs at least one")
        found = [
            Check(
                number,
                name,
                Request(
                    sender.port or "",
                    receiver.address or receiver.port,
                    protocol,
                    destination_port=port,
                    ip_version=version,
                    source=entry.get("source") or sender.address,
                    source_mac=entry.get("source_mac"),
                    gateway=entry.get("gateway"),
                ),
                entry["expect"],
                None if receiver.address or network.port(receiver.port or "", "to")["type"] in NO_HOST else receiver.port,
            )
            for sender in senders
            for receiver in receivers
            if sender.port != receiver.port
            for port in ports
        ]
        if not found:
            raise InvalidValue(f"{where}: there is nothing to check, since from and to contain no two different ports with addresses")
        for check in found:
            with named(check):
                check.request.check()
        checks += found
    return checks, list(skipped)


def with_each_address(network: Network, check: Check) -> list[Check]:
    """Return a check, and for `deny` also one for each further address of its ports, with the same IP version."""
    request = check.request
    if check.expect != DENY:
        return [check]
    own = network.addresses(network.port(request.sender, "from"))
    try:
        first, version = destination_of(network, request, own)
    except (InvalidValue, NotFound):  # the first packet reports this
        return [check]
    target = [] if is_address(request.to or "") else network.addresses(network.port(request.to or "", "to"))
    sources = [] if request.source or request.source_mac else [address for address in own if address.version == version and not address.is_link_local][1:]
    requests = [request, *(replace(request, source=address.ip, source_mac=address.mac) for address in sources)]
    further = [address.ip for address in target if address.version == version and address.ip != first and not address.is_link_local]
    return [replace(check, request=replace(one, to=to)) for one in requests for to in (request.to, *further)]


def chosen(given: Optional[Row], where: str) -> dict[str, list[str]]:
    """Return the names in each list of the senders or receivers. At least one must not be empty."""
    lists = {kind: (given or {}).get(kind) or [] for kind in ENDS}
    if not any(lists.values()):
        raise InvalidValue(f"{where}: empty; set {', '.join(ENDS[:-1])} or {ENDS[-1]}")
    return lists


def workloads(network: Network, lists: dict[str, list[str]]) -> list[Row]:
    """Return the ports of the chosen switches and port groups that belong to workloads."""
    rows = [row for name in lists["switches"] for row in network.of_switch(name)]
    rows += [row for name in lists["port_groups"] for port in network.of_group(name) if (row := network.find(port))]
    return [row for row in rows if row["type"] in ("", "virtual", "external", "localport")]


def _ends(network: Network, given: Optional[dict[str, Any]], where: str, version: Optional[int], sending: bool) -> tuple[list[End], list[str]]:
    """Return the senders or receivers of an expectation, each once, and the ports that are left out."""
    lists = chosen(given, where)
    found = [End(network.port(name, f"{where}.ports")["logical_port"]) for name in lists["ports"]]
    skipped = []
    for row in sorted(workloads(network, lists), key=lambda row: str(row["logical_port"])):
        if any(address.ip and version in (None, address.version) for address in network.addresses(row)):
            found.append(End(row["logical_port"]))
        else:
            skipped.append(f"{row['logical_port']} has no {f'IPv{version}' if version else 'IP'} address in the Southbound")
    for address in lists["addresses"]:
        found += _senders(network, address, where) if sending else [End(None, address)]
    return list(dict.fromkeys(found)), skipped


def _senders(network: Network, address: str, where: str) -> list[End]:
    """Return the ports that have the address."""
    rows = network.with_address(address)
    if not rows:
        raise NotFound(f"{where}.addresses: no port has the address {address}", table="Port_Binding", object=address)
    return [End(row["logical_port"], address) for row in rows]
