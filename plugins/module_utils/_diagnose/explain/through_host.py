# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow a sender outside through a chassis that forwards ports of its own addresses to a network inside it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple, Optional

from ..._base.errors import InvalidValue, NotFound, few
from ..._base.ovsdb.client import Client
from ..._ovn.fault import Code, Fault
from ..._ovn.inside_host import Forward, forwards, inside
from ..._ovn.southbound.chassis import chassis_info
from ..._verify.trace.addressing import Request
from .hops import Way

_OPTION = "host.forward in ovn_controller_bridge_mappings"


class Forwarded(NamedTuple):
    """The chassis that has the address of a question, and what it does with the port."""

    chassis: str
    forward: Forward


def _service(protocol: str, port: Optional[int]) -> str:
    return f"{protocol} {port}" if port else protocol


def forwarded(southbound: Client, address: str, request: Request) -> Optional[Forwarded]:
    """Return where a host forwards an address that OVN does not have.

    The Southbound knows only the tunnel addresses of hosts.

    :raises InvalidValue: a host can have the address, so the packet may arrive, but not in a way that the databases
        show.
    """
    hosts = [one for one in chassis_info(southbound)["chassis"] if inside(one["cms_options"])]
    asked, service = (
        (request.protocol, request.destination_port, ":" in address),
        _service(request.protocol, request.destination_port),
    )
    found = [
        Forwarded(one["name"], own)
        for one in hosts
        for own in forwards(one["cms_options"])
        if (own.protocol, own.port, ":" in own.to) == asked
    ]
    for name in (one["name"] for one in hosts if any(encap["ip"] == address for encap in one["encaps"])):
        for one in (one for one in found if one.chassis == name):
            return one
        text = (
            f"to: {address} is the host {name} itself, which does not forward {service} to OVN; "
            f"to reach a workload there, add the port to {_OPTION}"
        )
        raise InvalidValue(text, object=address)
    for one in found:
        text = (
            f"to: OVN does not have the address {address}; if it belongs to {few(other.chassis for other in found)}, "
            "ask for its forwarded port instead"
        )
        raise InvalidValue(
            f"{text}: {one.forward.to}, {_service(one.forward.protocol, one.forward.to_port)}", object=address
        )
    return None


def unused_target(asked: Forwarded) -> NotFound:
    """Return the error for a forwarded port that leads to an address which OVN does not have."""
    own = asked.forward
    text = (
        f"to: {asked.chassis} forwards {_service(own.protocol, own.port)} to {own.to}, but no floating IP, "
        "load balancer or router has this address"
    )
    return NotFound(
        text,
        remedy=f"give it to the workload as its floating IP, or correct {_OPTION} and run northbound.ovn.deploy",
        object=asked.chassis,
    )


def causes(way: Way, asked: Optional[Forwarded]) -> Iterator[Fault]:
    """Yield why the packet of a sender outside does not get from the host to the network inside it."""
    packet = way.traced["packet"]
    for port, name in way.entrances:
        options, network = way.chassis.get(name or "", {}).get("cms_options", ()), port["network_name"]
        if network not in inside(options):
            continue
        if asked and asked.chassis != name:
            text = f"{asked.chassis} forwards the port to {asked.forward.to}, which is on {name} at the moment."
            seen = f'The physical network "{network}" exists only inside each host.'
            yield Fault(
                Code.FORWARD_ELSEWHERE,
                text,
                seen,
                f"Connect to the address of {name}, or move the gateway to {asked.chassis}.",
                asked.chassis,
            )
        routers = way.network.routers(way.network.port(port["port"], "from")["datapath"])
        is_host = any(own.is_neighbor(packet["source"]) for _port, some in routers for own in some)
        wanted = (packet["protocol"], packet["destination"], packet["destination_port"])
        if not is_host and not any((own.protocol, own.to, own.to_port) == wanted for own in forwards(options)):
            text = (
                f"{name} forwards no port to {packet['destination']}, "
                f"{_service(packet['protocol'], packet['destination_port'])}."
            )
            seen = (
                f'The physical network "{network}" exists only inside {name}, '
                "so other hosts reach only its forwarded TCP and UDP ports."
            )
            yield Fault(Code.NO_FORWARD, text, seen, f"Add a port to {_OPTION}, and run northbound.ovn.deploy.", name)
