# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the ends of a connection by the names that people use: ports, addresses, hosts of Neutron and Incus, and
Kubernetes objects.
"""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple, Optional

from ..._base.addresses import ips_of
from ..._base.errors import Ambiguous, InvalidValue, NotFound, few
from ..._base.ovsdb.client import Client, Select
from ..._ovn.fault import Code, Fault
from ..._ovn.graph.ports import Network, Row, is_address
from ..._ovn.graph.routers import localnet
from ..._ovn.southbound.read import native_rows, where, with_external_id
from ..._ovn.tables.nearest import hint
from ..._verify.trace.addressing import Request
from .cluster_names import FORMS, node_with, port_of_object, receiver_of, title_of
from .internet import OUTSIDE

INTERNET = "internet"
_KEYS = ("neutron:port_name", "neutron:device_id")
_PORTS = Select("Port_Binding", (), ("logical_port",))
_RECORDS = Select("DNS", (), ("records", "datapaths"))
_NAT = Select("NAT", (), ("type", "logical_ip"))


class Sender(NamedTuple):
    """The host that sends. `port` is `None` if it is outside OVN, and `address` if the question does not tell it."""

    port: Optional[str]
    address: Optional[str] = None


class _Record(NamedTuple):
    """The addresses of a name, and the datapaths whose ports can resolve it."""

    addresses: list[str]
    switches: list[str]


def sender(client: Client, network: Network, name: str) -> Sender:
    """Return the host that sends.

    :raises NotFound: no port has the name or address.
    :raises Ambiguous: several ports have it.
    """
    if name.lower() == INTERNET and not network.find(name):
        return Sender(None)
    if (title := title_of(name)) and not network.find(name):
        return Sender(port_of_object(client, "from", title)["logical_port"])
    if not is_address(name):
        return Sender(
            _only(network, "from", name, _ports(client, network, name) or _owners(network, _records(client, name)))
        )
    address = _behind_floating_ip(network, ips_of([name])[0])
    rows = network.with_address(address)
    found = [row["logical_port"] for row in [row for row in rows if row["type"] == "virtual"] or rows]
    if not found and (node := node_with(client, address)):
        return Sender(node["logical_port"])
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


def receiver(client: Client, network: Network, name: str, start: Sender, request: Request) -> tuple[str, list[Fault]]:
    """Return the port or address that receives, and the faults of its name.

    Several networks can have an address: the path of the packet decides.

    :param request: its protocol and port choose among the addresses of a Service.
    :raises NotFound: no port has the name.
    :raises Ambiguous: several ports have it.
    :raises InvalidValue: OVN does not know the address of the port.
    """
    if is_address(name):
        return ips_of([name])[0], []
    own = network.port(start.port, "from") if start.port else None
    versions = [6 if ":" in start.address else 4] if start.address else _versions(network, own)
    if name.lower() == INTERNET and not network.find(name):
        return OUTSIDE[versions[0]], []
    if (title := title_of(name)) and not network.find(name):
        return receiver_of(client, network, title, request, not start.port), []
    ports, faults = _ports(client, network, name), []
    if not ports and (records := _records(client, name)):
        known = [record for record in records if own and own["datapath"] in record.switches]
        faults = [_unknown(network, name, own, records)] if own and not known else []
        ports = set() if known else _owners(network, records)
        addresses = [address for record in known or records for address in record.addresses]
        if not ports:
            return min(addresses, key=lambda address: ((6 if ":" in address else 4) != versions[0], address)), faults
    port = network.port(_only(network, "to", name, ports), "to")
    if (
        port["type"] == "virtual"
        and not port["virtual_parent"]
        and (addresses := ips_of([port["options"].get("virtual-ip")]))
    ):
        return addresses[0], faults
    if port["type"] != "virtual" and not any(address.ip for address in network.addresses(port)):
        raise InvalidValue(
            f"OVN does not know the address of {name}", option="to", remedy="use its IP address instead", object=name
        )
    return str(port["logical_port"]), faults


def _versions(network: Network, port: Optional[Row]) -> list[int]:
    """Return the IP versions of a sender, IPv4 first."""
    return sorted({address.version for address in network.addresses(port) if address.version} if port else ()) or [4]


def _ports(client: Client, network: Network, name: str) -> set[str]:
    """Return the port of this name, or those of the host with this name in Neutron."""
    if network.find(name):
        return {name}
    selects = [with_external_id(_PORTS, key, name) for key in _KEYS]
    return {row["logical_port"] for rows in native_rows(client, *selects) for row in rows}


def _records(client: Client, name: str) -> list[_Record]:
    """Return the DNS records of a name, which Neutron and Incus write as well."""
    rows, wanted = native_rows(client, _RECORDS)[0], name.lower().removesuffix(".")
    found = [
        _Record(_addresses(text), row["datapaths"])
        for row in rows
        for key, text in row["records"].items()
        if key.lower() == wanted
    ]
    return [record for record in found if record.addresses]


def _addresses(answer: str) -> list[str]:
    """Return the addresses in a DNS record. For an IPv4-mapped one, programs connect over IPv4."""
    addresses = ips_of([answer.replace(",", " ")])
    return [*dict.fromkeys(address.removeprefix("::ffff:") if "." in address else address for address in addresses)]


def _owners(network: Network, records: list[_Record]) -> set[str]:
    """Return the ports with the addresses of some records, in the switches that have the records."""
    ports = ((port, record) for record in records for switch in record.switches for port in network.members(switch))
    return {
        port["logical_port"]
        for port, record in ports
        if any(address.ip in record.addresses for address in network.addresses(port))
    }


def _unknown(network: Network, name: str, port: Row, records: list[_Record]) -> Fault:
    own, others = (
        network.datapath(port["datapath"])[0],
        sorted({network.datapath(switch)[0] for record in records for switch in record.switches}),
    )
    text = (
        f"The DNS of OVN does not resolve {name} for {port['logical_port']}, "
        f"since the switch {own} does not have the record."
    )
    remedy = f"Unless another DNS server has the name, add the record to dns_records of {own}: northbound.ovn.dns."
    return Fault(Code.NAME_UNKNOWN, text, f"Only these switches have it: {few(others)}.", remedy)


def _only(network: Network, option: str, name: str, ports: Collection[str]) -> str:
    if len(ports) > 1:
        names = sorted(ports)
        raise Ambiguous(
            f"{len(names)} ports belong to {name}: {few(names)}",
            option=option,
            remedy="use the name of one of them",
            object=name,
            details=", ".join(names),
        )
    if not ports:
        known = [row["logical_port"] for row in network.load()]
        remedy = (
            "; containers are named HOST:CONTAINER, with a host of the inventory"
            if name.count(":") == 1
            else hint(name, known)
        )
        remedy = f"; {FORMS}" if "/" in name and not is_address(name.partition("/")[0]) else remedy
        raise NotFound(
            f"no port has the name or address {name}{remedy}", option=option, table="Port_Binding", object=name
        )
    return next(iter(ports))
