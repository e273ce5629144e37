# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the ends of a connection by the names that people use: ports, addresses, and hosts of Neutron and Incus."""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple, Optional

from .._network._ports import Network, is_address
from .._network._routers import localnet
from .._ovsdb._client import Client, Select
from .._ovsdb._errors import Ambiguous, InvalidValue, NotFound, few
from .._southbound._read import native_rows, where
from .._tables._nearest import hint

INTERNET = "internet"
OUTSIDE = {4: "203.0.113.1", 6: "2001:db8:ffff::1"}  # stand for any host of the internet
_KEYS = ("neutron:port_name", "neutron:device_id")
_PORTS = Select("Port_Binding", (), ("logical_port",))
_RECORDS = Select("DNS", (), ("records", "datapaths"))
_NAT = Select("NAT", (), ("type", "logical_ip"))


class Sender(NamedTuple):
    """The host that sends. C<port> is C<None> if it is outside OVN, and C<address> if the question does not tell it."""

    port: Optional[str]
    address: Optional[str] = None


def sender(client: Client, network: Network, name: str) -> Sender:
    """Return the host that sends.

    :raises NotFound: no port has the name or address.
    :raises Ambiguous: several ports have it.
    """
    if name.lower() == INTERNET and not network.find(name):
        return Sender(None)
    if not is_address(name):
        return Sender(_named(client, network, "from", name))
    address = _behind_floating_ip(network, name)
    found = [row["logical_port"] for row in network.with_address(address)]
    return Sender(None if not found and _is_outside(network, address) else _only(network, "from", name, found), address)


def _behind_floating_ip(network: Network, address: str) -> str:
    """Return the address of the host that has a floating IP; other addresses stay as they are."""
    rows = native_rows(network.northbound, where(_NAT, "external_ip", address))[0] if network.northbound else []
    return next((str(row["logical_ip"]) for row in rows if row["type"] == "dnat_and_snat"), address)


def _is_outside(network: Network, address: str) -> bool:
    """Return whether an address is in a physical network, or in no network of OVN's routers."""
    inside = False
    for row in network.load():
        peer = network.find(row["options"].get("peer") or "")
        if peer and any(own.is_neighbor(address) for own in network.addresses(row)):
            if localnet(network, peer["datapath"]):
                return True
            inside = True
    return not inside


def receiver(client: Client, network: Network, name: str) -> str:
    """Return the port or address that receives. Several networks can have an address: the way of the packet decides.

    :raises NotFound: no port has the name.
    :raises Ambiguous: several ports have it.
    :raises InvalidValue: OVN does not know the address of the port.
    """
    if is_address(name):
        return name
    if name.lower() == INTERNET and not network.find(name):
        return OUTSIDE[4]
    port = network.port(_named(client, network, "to", name), "to")
    if port["type"] != "virtual" and not any(address.ip for address in network.addresses(port)):
        raise InvalidValue(f"to: OVN does not know the address of {name}; use its IP address instead", object=name)
    return str(port["logical_port"])


def _named(client: Client, network: Network, option: str, name: str) -> str:
    """Return the port of this name, or that of the host with this name in Neutron or in the DNS records, which Incus writes as well."""
    if network.find(name):
        return name
    selects = [_PORTS._replace(where=(("external_ids", "includes", ["map", [[key, name]]]),)) for key in _KEYS]
    *found, records = native_rows(client, *selects, _RECORDS)
    ports = {row["logical_port"] for rows in found for row in rows}
    for row in [] if ports else records:
        addresses = {address for record, text in row["records"].items() if record.lower() == name.lower() for address in text.split()}
        members = [port for datapath in row["datapaths"] for port in network.members(datapath)] if addresses else []
        ports |= {port["logical_port"] for port in members if any(address.ip in addresses for address in network.addresses(port))}
    return _only(network, option, name, ports)


def _only(network: Network, option: str, name: str, ports: Collection[str]) -> str:
    if len(ports) > 1:
        names = sorted(ports)
        raise Ambiguous(f"{option}: {len(names)} ports belong to {name}: {few(names)}; use the name of one of them", object=name, details=", ".join(names))
    if not ports:
        known = [row["logical_port"] for row in network.load()]
        remedy = "; containers are named HOST:CONTAINER, with a host of the inventory" if name.count(":") == 1 else hint(name, known)
        raise NotFound(f"{option}: no port has the name or address {name}{remedy}", table="Port_Binding", object=name)
    return next(iter(ports))
