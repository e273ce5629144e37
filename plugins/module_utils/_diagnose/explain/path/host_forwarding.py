# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the chassis that forwards a port of its own addresses to a physical network inside it."""

from __future__ import annotations

from typing import NamedTuple, Optional

from ...._base.errors import InvalidValue, NotFound
from ...._base.ovsdb.client import Client
from ...._base.text import few
from ...._ovn.graph.ports import Row
from ...._ovn.inside_host import Forward, forwards, inside
from ...._ovn.southbound.chassis import chassis_info
from ...._verify.trace.addressing import Request
from ..ends.internet import version_of
from ..ends.phrases import service_name

FORWARD_OPTION = "host.forward in ovn_controller_bridge_mappings"


class Forwarded(NamedTuple):
    """The chassis that has the address of a question, and what it does with the port."""

    chassis: str
    forward: Forward


def find_forwarded(southbound: Client, address: str, request: Request) -> Optional[Forwarded]:
    """Return where a host forwards an address that OVN does not have.

    The Southbound knows only the tunnel addresses of hosts.

    :raises InvalidValue: a host can have the address, so the packet may arrive, but not in a way that the databases
        show.
    """
    hosts = [chassis for chassis in chassis_info(southbound)["chassis"] if inside(chassis["cms_options"])]
    candidates: list[Forwarded] = []
    for host in hosts:
        of_host = _forwards_of(host, address, request)
        if not any(encap["ip"] == address for encap in host["encaps"]):
            candidates += of_host
        elif of_host:
            return of_host[0]
        else:
            service = service_name(request.protocol, request.destination_port)
            raise InvalidValue(
                f"{address} is the host {host['name']} itself, which does not forward {service} to OVN",
                option="to",
                remedy=f"to reach a workload there, add the port to {FORWARD_OPTION}",
                object=address,
            )

    if not candidates:
        return None
    names = few(candidate.chassis for candidate in candidates)
    forward = candidates[0].forward
    raise InvalidValue(
        f"OVN does not have the address {address}",
        option="to",
        remedy=(
            f"if it belongs to {names}, ask for its forwarded port instead: "
            f"{forward.to}, {service_name(forward.protocol, forward.to_port)}"
        ),
        object=address,
    )


def _forwards_of(host: Row, address: str, request: Request) -> list[Forwarded]:
    """Return where a host forwards the protocol, port and IP version of a request."""
    asked = (request.protocol, request.destination_port, version_of(address))
    matching = []
    for forward in forwards(host["cms_options"]):
        if (forward.protocol, forward.port, version_of(forward.to)) == asked:
            matching.append(Forwarded(host["name"], forward))
    return matching


def unused_target(forwarded: Forwarded) -> NotFound:
    """Return the error for a forwarded port that leads to an address which OVN does not have."""
    forward = forwarded.forward
    return NotFound(
        f"{forwarded.chassis} forwards {service_name(forward.protocol, forward.port)} to {forward.to}, "
        "but no floating IP, load balancer or router has this address",
        option="to",
        remedy=f"give it to the workload as its floating IP, or correct {FORWARD_OPTION} and run northbound.ovn.deploy",
        object=forwarded.chassis,
    )
