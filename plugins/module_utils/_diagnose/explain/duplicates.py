# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find ports that have an address which a packet needs, besides its owner.

OVN creates equal flows for both ports, and each chassis uses one of them. Neither ovn-trace nor a copy of the network
tells which.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Optional

from ..._base.addresses import ips_of
from ..._base.errors import few
from ..._ovn.fault import Code, Fault
from ..._ovn.southbound.read import items
from .hops import BACKENDS, Row, Way
from .owners import WORKLOADS, has_address
from .steps import entered

_VRRP = ("00:00:5e:00:01:", "00:00:5e:00:02:")  # MAC addresses that several routers share on purpose
_REMEDY = "Give each port its own addresses, or remove the port that is not in use: northbound.ovn.logical_switch_port."


def of_ends(way: Way) -> Iterator[Fault]:
    """Yield the duplicates of the sender and the receivers. Another port can get their packets."""
    packet = way.traced["packet"]
    ends = [(one.owner, one.address, one.mac) for one in (*way.meant.via, *way.meant.receivers[:BACKENDS]) if one.owner]
    for port, ip, mac in [*ends, (way.network.port(way.sender, "from"), packet["source"], packet["source_mac"])]:
        if port["type"] in WORKLOADS:
            yield from _duplicates(
                way, port, port["logical_port"], ip if has_address(way.network, port, ip) else None, mac
            )


def of_routers(way: Way) -> Iterator[Fault]:
    """Yield the duplicates of the router ports and NAT addresses on the path."""
    network, packet = way.network, way.traced["packet"]
    translated = [change["address"] for change in way.traced["nat"] if change["type"] == "snat"]
    is_balanced = any(
        step["datapath_type"] == "router" and step["row"] and step["row"]["table"] == "Load_Balancer"
        for step in way.traced["steps"]
    )
    translated += [packet["destination"]] if way.meant.floating or is_balanced else []
    for switch in dict.fromkeys(way.meant.owners.switches):
        for router, own in network.routers(switch):
            peer = network.find(router["options"].get("peer", ""))
            if peer and router["datapath"] in (port["datapath"] for port in entered(network, way.traced, "router")):
                for address in (
                    one
                    for one in own
                    if one.ip and not one.is_link_local and (":" in one.ip) == (":" in packet["source"])
                ):
                    yield from _duplicates(
                        way, peer, f"the router port {router['logical_port']}", address.ip, address.mac
                    )
                    for ip in filter(address.is_neighbor, translated):
                        yield from _duplicates(
                            way, peer, f"the router {network.datapath(router['datapath'])[0]}", ip, None
                        )
    targets = [*dict.fromkeys(row["logical_ip"] for row in way.meant.floating)]
    if targets[1:]:
        text = f"Several NAT rules have the floating IP {packet['destination']}."
        yield Fault(
            Code.DUPLICATE_ADDRESS,
            text,
            f"They translate it to {few(targets)}.",
            "Give each rule its own external_ip: northbound.ovn.nat.",
        )


def _duplicates(way: Way, port: Row, name: str, ip: Optional[str], mac: Optional[str]) -> Iterator[Fault]:
    network = way.network
    others = [
        other
        for other in network.members(port["datapath"])
        if other["logical_port"] not in way.disabled and not _may_share(port, other)
    ]
    routers = {router["options"].get("peer"): own for router, own in network.routers(port["datapath"])}
    addresses = {
        other["logical_port"]: [*network.addresses(other), *routers.get(other["logical_port"], ())] for other in others
    }
    listed = {
        other["logical_port"] for other in others if "unknown" not in other["mac"] or "unknown" not in port["mac"]
    }
    same_ip = [
        other
        for other, own in addresses.items()
        if ip and other in listed and any(one.ip == ip and not one.mac.startswith(_VRRP) for one in own)
    ]
    same_mac = [
        other for other, own in addresses.items() if any(one.mac == mac and (one.ip or len(own) == 1) for one in own)
    ]
    same_mac = [
        other
        for other in same_mac
        if not str(mac).startswith(_VRRP) and _machine(network.port(other, "to")) != _machine(port)
    ]
    for kind, address, rivals in (("IP", ip, sorted(same_ip)), ("MAC", mac, sorted(same_mac))):
        if rivals:
            text = f"The {kind} address {address} of {name} also belongs to {few(rivals)}, which can get its packets."
            seen = (
                f"These ports of the switch {network.datapath(port['datapath'])[0]} have it in their addresses, "
                "and OVN delivers to only one of them."
            )
            yield Fault(Code.DUPLICATE_ADDRESS, text, seen, _REMEDY)


def _may_share(port: Row, other: Row) -> bool:
    """Return whether two ports are the same, or are meant to have the same addresses."""
    if (
        port["logical_port"] == other["logical_port"]
        or other["type"] == "chassisredirect"
        or port["type"] == other["type"] == "localport"
    ):
        return True
    pairs = ((port, other), (other, port))
    if any(
        one["type"] == "virtual" and two["logical_port"] in map(str.strip, items(one["options"].get("virtual-parents")))
        for one, two in pairs
    ):
        return True
    return port["type"] == other["type"] == "virtual" and ips_of([port["options"].get("virtual-ip")]) != ips_of(
        [other["options"].get("virtual-ip")]
    )


def _machine(port: Row) -> str:
    """Return the port of the machine that has a port. Nested containers can have its MAC address."""
    return str(port["parent_port"] or port["logical_port"])
