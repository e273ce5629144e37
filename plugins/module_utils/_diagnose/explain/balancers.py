# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out why a load balancer does not forward a packet, and which backends and next hops lose their share of the
connections.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Optional

from ..._base.errors import FEW, few
from ..._ovn.fault import Code, Fault
from .hops import Way
from .receivers import Receiver
from .report import capitalized
from .services import DestinationBalancer

_MODULE = "northbound.ovn.load_balancer"


def without_backend(way: Way) -> Iterator[Fault]:
    """Yield the cause if a load balancer has no backend for a packet."""
    balancer, backends = way.meant.balancer, way.meant.receivers
    if balancer is None or way.traced["load_balancing"] or any(one.online is not False for one in backends):
        return
    text = (
        f"The {balancer.title} has no {'usable endpoint' if balancer.mark else 'healthy backend'} for {balancer.vip}."
    )
    if backends:
        seen = f"Its health checks report no backend as online: {few(str(one.backend) for one in backends)}."
        yield balancer.cause(
            Code.NO_BACKEND, text, seen, f"Check the service on the backends, and ip_port_mappings: {_MODULE}."
        )
    else:
        yield balancer.cause(Code.NO_BACKEND, text, "The address has no backends.", f"Add a backend: {_MODULE}.")


def bypassed(way: Way) -> Iterator[Fault]:
    """Yield the cause if a packet passes the load balancer of a router, which only works on the chassis of the
    gateway.
    """
    balancer, own = way.meant.balancer, way.ports[way.sender]["chassis"]
    if balancer is None or way.traced["load_balancing"] or way.traced["verdict"] in ("dropped", "rejected"):
        return
    yield from without_backend(way)
    gateways = " and ".join(
        f"{port['logical_port']} ({port['chassis']})" for port in way.gateways if port["chassis"] != own
    )
    if gateways and own:
        text = f"The {balancer.title} does not forward packets of {way.sender}."
        seen = f"On a router, it only works on the chassis of the gateway {gateways}, and {way.sender} is on {own}."
        yield balancer.cause(
            Code.BALANCER_BYPASSED, text, seen, f"Add the switch of {way.sender} to its switches: {_MODULE}."
        )


def offers(balancers: Iterable[DestinationBalancer]) -> str:
    """Return what some load balancers serve at the destination address."""
    return " ".join(f"The load balancer {one.name} has this address for {few(one.services)}." for one in balancers)


def unused(way: Way) -> Iterator[Fault]:
    """Yield why the load balancers that have the destination address do not apply to the packet."""
    packet = way.traced["packet"]
    if way.traced["verdict"] == "answered" or way.meant.receivers:
        return
    attached = [one for one in way.meant.others if one.is_attached]
    if attached:
        service = f"{packet['protocol']} {packet['destination_port'] or ''}".strip()
        text = f"No load balancer serves {service} at {packet['destination']}."
        yield Fault(
            Code.NO_SERVICE,
            text,
            offers(attached[:FEW]),
            f"Use one of these services, or add this one to vips: {_MODULE}.",
        )
    for one in way.meant.others:
        if one.vip:
            text = f"The {one.title} has {one.vip}, but no switch or router on the path has this load balancer."
            remedy = f"If the sender should use it, add the sender's switch or router to it: {_MODULE}."
            yield one.cause(Code.BALANCER_BYPASSED, text, way.traced["summary"], remedy)


def taken_address(way: Way, named: Optional[str]) -> Iterator[Fault]:
    """Yield a fault if a load balancer takes the connections to a running workload.

    It is the cause if the question names this workload.

    :param named: the port that the question names.
    """
    balancer, backends, to = way.meant.balancer, way.meant.receivers, way.traced["packet"]["destination"]
    owner = balancer and (way.network.find(named) if named else way.meant.owners.near(to))
    # platforms reserve the address of a load balancer with an unbound port
    if not balancer or not owner or owner["type"] or not owner["chassis"]:
        return
    name = owner["logical_port"]
    if all(one.port != name for one in backends):
        text = (
            f"The load balancer {balancer.name} takes the connections to {balancer.vip}, "
            f"although {name} has this address."
        )
        seen = (
            "It sends them to "
            f"{few(f'{one.backend} ({one.port})' if one.port else str(one.backend) for one in backends) or 'no backend'}."
        )
        remedy = f"If {name} should get them, give the load balancer another address: {_MODULE}."
        yield Fault(Code.WRONG_RECEIVER if named else Code.DUPLICATE_ADDRESS, text, seen, remedy)


def obstacle(way: Way, one: Receiver) -> str:
    """Return why a backend or next hop cannot receive packets; empty if the databases show no reason."""
    if one.owner is None:
        return "no port has this address" if one.is_missing else ""
    name = one.owner["logical_port"]
    if name in way.disabled:
        return f"its port {name} is disabled"
    return f"its port {name} is bound to no chassis" if not one.chassis and one.owner["type"] != "localport" else ""


def partial_faults(way: Way) -> Iterator[Fault]:
    """Yield the backends and equal next hops that are down, while others can work."""
    balancer, backends, hops = way.meant.balancer, way.meant.receivers, way.meant.via
    offline = [str(one.backend) for one in backends if one.online is False]
    if balancer and 0 < len(offline) < len(backends):
        text = f"The load balancer {balancer.name} does not use {few(offline)}."
        yield Fault(
            Code.BACKEND_OFFLINE,
            text,
            "The health check reports the status offline.",
            f"Check the service there, and ip_port_mappings: {_MODULE}.",
        )
    for one in backends if balancer and backends[1:] else ():
        if balancer and one.online is not False and (why := obstacle(way, one)):
            text = f"Connections to the backend {one.backend} of {balancer.mark or balancer.name} fail: {why}."
            seen = "No health check has taken this backend out of use."
            yield balancer.cause(
                Code.BACKEND_DOWN, text, seen, f"Repair or remove the backend, or add a health check: {_MODULE}."
            )
    for one in hops if hops[1:] else ():
        if why := obstacle(way, one):
            text = f"Connections through the next hop {one.address} fail: {why}."
            yield Fault(
                Code.NEXT_HOP_DOWN,
                text,
                f"{capitalized(one.because)} is one of several equal paths.",
                "Repair this next hop, or remove it.",
            )
