# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the ends of a connection by the names that people use.

These are ports, addresses, workloads of networks, hosts of Neutron and Incus, and Kubernetes objects. The name of a
port comes first.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import NamedTuple, Optional

from ...._base.addresses import ips_of
from ...._base.errors import Ambiguous, InvalidValue, NotFound
from ...._base.ovsdb.client import Client, Select
from ...._base.text import few
from ...._ovn.fault import Code, Fault
from ...._ovn.graph.ports import Network, Row, is_address
from ...._ovn.graph.routers import localnet
from ...._ovn.network.row_marks import workload_marks
from ...._ovn.southbound.read import native_rows, where, with_external_id
from ...._ovn.tables.nearest import suggestion
from ...._verify.reachability.internet import Internet
from ...._verify.trace.addressing import Request
from .cluster_names import FORMS, ClusterObject, node_with, port_of_object, receiver_of
from .internet import STAND_INS, contains, version_of
from .network_names import NetworkEnd, find_in_network, networks_with_record

INTERNET = "internet"
_NEUTRON_KEYS = ("neutron:port_name", "neutron:device_id")
_PORTS = Select("Port_Binding", (), ("logical_port",))
_MARKED_PORTS = Select("Port_Binding", (("external_ids", "!=", ["map", []]),), ("logical_port", "external_ids"))
_RECORDS = Select("DNS", (), ("records", "datapaths"))
_NAT = Select("NAT", (), ("type", "logical_ip"))


class Sender(NamedTuple):
    """The host that sends. `port` is `None` if it is outside OVN, and `address` if the question does not tell it."""

    port: Optional[str]
    address: Optional[str] = None


class NamedReceiver(NamedTuple):
    """The port or address that receives.

    :param faults: those of its name.
    :param network: that of a load balancer which is named. Its address alone can mean one of another network.
    """

    to: str
    faults: Sequence[Fault] = ()
    network: Optional[str] = None


class _Record(NamedTuple):
    """The addresses of a name, and the datapaths whose ports can resolve it."""

    addresses: list[str]
    switches: list[str]


def sender(southbound: Client, network: Network, name: str) -> Sender:
    """Return the host that sends.

    :raises NotFound: no port has the name or address.
    :raises Ambiguous: several ports have it.
    """
    if means_internet(network, name):
        return Sender(None)
    in_network = _network_end(network, "from", name)
    if in_network:
        return Sender(in_network.port)
    in_cluster = _cluster_object(network, name)
    if in_cluster:
        return Sender(port_of_object(southbound, "from", in_cluster)["logical_port"])
    if is_address(name):
        return _sender_with_address(southbound, network, name)
    ports = _ports_named(southbound, network, name) or _ports_of_records(network, _records(southbound, name))
    return Sender(_only_port(network, "from", name, ports))


def _sender_with_address(southbound: Client, network: Network, name: str) -> Sender:
    address = _behind_floating_ip(network, ips_of([name])[0])
    ports = network.with_address(address)
    if not ports:
        node = node_with(southbound, address)
        if node:
            return Sender(node["logical_port"])
        routing = _ports_with_route_to(southbound, address)
        if routing:
            return Sender(_only_port(network, "from", name, routing), address)
        if _is_outside(network, address):
            return Sender(None, address)

    virtual = [port for port in ports if port["type"] == "virtual"]  # its parents can list the address as well
    names = [port["logical_port"] for port in virtual or ports]
    return Sender(_only_port(network, "from", name, names), address)


def _ports_with_route_to(southbound: Client, address: str) -> list[str]:
    """Return the ports of the workloads that have an address in `routes`."""
    (rows,) = native_rows(southbound, _MARKED_PORTS)
    ports = []
    for row in rows:
        workload = workload_marks(row["external_ids"])
        if workload and any(contains(cidr, address) for cidr in workload.routes):
            ports.append(row["logical_port"])
    return ports


def _behind_floating_ip(network: Network, address: str) -> str:
    """Return the address of the host that has a floating IP; other addresses stay as they are."""
    if network.northbound is None:
        return address
    (rules,) = native_rows(network.northbound, where(_NAT, "external_ip", address))
    for nat in rules:
        if nat["type"] == "dnat_and_snat":
            return str(nat["logical_ip"])
    return address


def _is_outside(network: Network, ip: str) -> bool:
    """Return whether an address is in a physical network, or in no network of OVN's routers."""
    is_in_a_subnet = False
    for port in network.load():
        peer = network.find(port["options"].get("peer") or "")
        if peer and any(address.is_neighbor(ip) for address in network.addresses(port)):
            if localnet(network, peer["datapath"]):
                return True
            is_in_a_subnet = True
    return not is_in_a_subnet


def receiver(southbound: Client, network: Network, name: str, start: Sender, request: Request) -> NamedReceiver:
    """Return the port or address that receives.

    Several networks can have an address: the path of the packet decides.

    :param request: its protocol and port choose among the addresses of a Service.
    :raises NotFound: no port has the name.
    :raises Ambiguous: several ports have it.
    :raises InvalidValue: OVN does not know the address of the port.
    """
    if is_address(name):
        return NamedReceiver(ips_of([name])[0])
    sending_port = network.port(start.port, "from") if start.port else None
    version = version_of(start.address) if start.address else _preferred_version(network, sending_port)
    if means_internet(network, name):
        return NamedReceiver(Internet(network, STAND_INS).address(version))
    in_network = _network_end(network, "to", name)
    if in_network and in_network.port:
        return NamedReceiver(_receiving_port(network, name, [in_network.port]))
    if in_network:
        return NamedReceiver(_of_version(in_network.addresses, version), network=in_network.network)
    in_cluster = _cluster_object(network, name)
    if in_cluster:
        return NamedReceiver(receiver_of(southbound, network, in_cluster, request, is_outside=sending_port is None))

    ports = _ports_named(southbound, network, name)
    if not ports:
        records = _records(southbound, name)
        if records:
            return _receiver_in_dns(network, name, records, sending_port, version)
    return NamedReceiver(_receiving_port(network, name, ports))


def _receiver_in_dns(
    network: Network, name: str, records: list[_Record], sending_port: Optional[Row], version: int
) -> NamedReceiver:
    """Return the address that the sender resolves, or else the receiver that the records of other switches mean."""
    faults = []
    owners = []
    if sending_port:
        resolvable = [record for record in records if sending_port["datapath"] in record.switches]
        if resolvable:
            return NamedReceiver(_best_address(resolvable, version))
        owners = networks_with_record(network.northbound, _as_key(name))
        faults.append(_unresolvable(network, name, sending_port, records, owners))

    ports = _ports_of_records(network, records)
    if ports:
        return NamedReceiver(_receiving_port(network, name, ports), faults)
    return NamedReceiver(_best_address(records, version), faults, owners[0] if len(owners) == 1 else None)


def _best_address(records: list[_Record], version: int) -> str:
    """Return the first address of some records, if possible with an IP version."""
    addresses = []
    for record in records:
        addresses += record.addresses
    return _of_version(addresses, version)


def _of_version(addresses: list[str], version: int) -> str:
    return min(addresses, key=lambda address: (version_of(address) != version, address))


def _receiving_port(network: Network, name: str, ports: Collection[str]) -> str:
    """Return the only one of some ports; for a virtual port that no parent holds, its address."""
    port = network.port(_only_port(network, "to", name, ports), "to")
    if port["type"] == "virtual":
        addresses = ips_of([port["options"].get("virtual-ip")])
        if addresses and not port["virtual_parent"]:
            return addresses[0]
    elif not any(address.ip for address in network.addresses(port)):
        raise InvalidValue(
            f"OVN does not know the address of {name}", option="to", remedy="use its IP address instead", object=name
        )
    return str(port["logical_port"])


def means_internet(network: Network, name: str) -> bool:
    """Return whether a name stands for any host of the internet."""
    return name.lower() == INTERNET and not network.find(name)


def _network_end(network: Network, option: str, name: str) -> Optional[NetworkEnd]:
    if network.find(name) or ClusterObject.from_question(name):
        return None
    return find_in_network(network.northbound, option, name)


def _cluster_object(network: Network, name: str) -> Optional[ClusterObject]:
    in_cluster = ClusterObject.from_question(name)
    return in_cluster if in_cluster and not network.find(name) else None


def _preferred_version(network: Network, port: Optional[Row]) -> int:
    """Return the IP version of a sender: 4, unless it has only IPv6 addresses."""
    if port is None:
        return 4
    return min((address.version for address in network.addresses(port) if address.version), default=4)


def _ports_named(southbound: Client, network: Network, name: str) -> set[str]:
    """Return the port of this name, or those of the host with this name in Neutron."""
    if network.find(name):
        return {name}
    ports: set[str] = set()
    for rows in native_rows(southbound, *(with_external_id(_PORTS, key, name) for key in _NEUTRON_KEYS)):
        ports.update(row["logical_port"] for row in rows)
    return ports


def _records(southbound: Client, name: str) -> list[_Record]:
    """Return the DNS records of a name, which Neutron and Incus write as well."""
    wanted = _as_key(name)
    records = []
    (rows,) = native_rows(southbound, _RECORDS)
    for row in rows:
        for key, answer in row["records"].items():
            if key.lower() == wanted:
                records.append(_Record(_addresses(answer), row["datapaths"]))
    return [record for record in records if record.addresses]


def _as_key(name: str) -> str:
    return name.lower().removesuffix(".")


def _addresses(answer: str) -> list[str]:
    """Return the addresses in a DNS record. For an IPv4-mapped one, programs connect over IPv4."""
    addresses = ips_of([answer.replace(",", " ")])
    unmapped = [address.removeprefix("::ffff:") if "." in address else address for address in addresses]
    return list(dict.fromkeys(unmapped))


def _ports_of_records(network: Network, records: list[_Record]) -> set[str]:
    """Return the ports with the addresses of some records, in the switches that have the records."""
    ports = set()
    for record in records:
        for switch in record.switches:
            for port in network.members(switch):
                if any(address.ip in record.addresses for address in network.addresses(port)):
                    ports.add(port["logical_port"])
    return ports


def _unresolvable(network: Network, name: str, port: Row, records: list[_Record], owners: list[str]) -> Fault:
    """Return the fault of a name that the sender cannot resolve.

    :param owners: the networks that have the name.
    """
    switch = network.datapath(port["datapath"]).name
    others: set[str] = set()
    for record in records:
        others.update(network.datapath(other).name for other in record.switches)
    remedy = f"Unless another DNS server has the name, add the record to dns_records of {switch}: northbound.ovn.dns."
    if owners:
        remedy = (
            f"The name belongs to {few(owners)}. A peer resolves only full names, and only of what the link carries."
        )
    return Fault(
        Code.NAME_UNKNOWN,
        f"The DNS of OVN does not resolve {name} for {port['logical_port']}, "
        f"since the switch {switch} does not have the record.",
        f"Only these switches have it: {few(sorted(others))}.",
        remedy,
    )


def _only_port(network: Network, option: str, name: str, ports: Collection[str]) -> str:
    names = sorted(ports)
    if not names:
        raise NotFound(
            f"no port has the name or address {name}",
            option=option,
            remedy=_how_to_name(network, name),
            table="Port_Binding",
            object=name,
        )
    if len(names) > 1:
        raise Ambiguous(
            f"{len(names)} ports belong to {name}: {few(names)}",
            option=option,
            remedy="use the name of one of them",
            object=name,
            details=", ".join(names),
        )
    return names[0]


def _how_to_name(network: Network, name: str) -> str:
    """Return the remedy for a name that nothing has, by what it looks like."""
    if "/" in name and not is_address(name.partition("/")[0]):
        return f"for a workload of a network, write NETWORK/NAME; {FORMS}"
    if name.count(":") == 1:
        return "containers are named HOST:CONTAINER, with a host of the inventory"
    return suggestion(name, [port["logical_port"] for port in network.load()])
