# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge a connection whose small packets have got answers: who answers, loss, delay, and large packets."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import (
    ANY_SMALL,
    PacketKind,
    PacketRole,
    PlaceKind,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault

from .clues import Clues
from .losses import cause_of
from .packet_tests import ObservedPlace
from .resolution import silent_equal_next_hops
from .sightings import Observed, Sighting

_SLOW = 50  # milliseconds that no packet should need inside a site
_ENOUGH = 5  # answers that show a delay


def answers_by_receiver(observed: Observed) -> dict[str, int]:
    """Return how many packets each receiver has answered, without the receivers that could not be observed."""
    roles = (PacketRole.SMALL,) if observed.numbers(PacketRole.SMALL) else ANY_SMALL
    counts = {}
    for receiver in observed.path.receivers:
        places = observed.at_port(receiver.port, receiver.chassis)
        if receiver.port and places:
            answers = observed.entering(roles, PacketKind.ANSWERED, at=places)
            counts[receiver.port] = len({answer.packet.number for answer in answers})
    return counts


def wrong_receiver(observed: Observed) -> Optional[Fault]:
    """Return the fault if answers come back, although the packets do not reach the receiver of the question."""
    receivers = observed.path.receivers
    if not receivers:
        return None
    for receiver in receivers:
        places = observed.at_port(receiver.port, receiver.chassis)
        if not places or observed.leaving((*ANY_SMALL, PacketRole.OWN), PacketKind.REQUEST, at=places):
            return None
    ports = [str(receiver.port) for receiver in receivers]
    names = " or ".join(ports)
    return Fault(
        Code.WRONG_RECEIVER,
        f"{_other_host(observed, ports)} answers instead of {names}.",
        f"No test packet has passed the interface of {names}.",
        "Find the port, NAT rule, load balancer or route that has the address with northbound.ovn.trace_info.",
    )


def _other_host(observed: Observed, receivers: list[str]) -> str:
    """Return the name of the host that answers, although it is neither a receiver nor a next hop."""
    path = observed.path
    next_hops = [detour.port for detour in path.via]
    expected = {path.interface_port(port) for port in receivers + next_hops}
    for answer in observed.entering(ANY_SMALL, PacketKind.ANSWERED):
        if not answer.place.kind.is_tunnel and answer.place.port not in expected:
            return answer.place.port or f"A host behind {answer.place.interface} of {answer.chassis}"
    return "Another host"


def is_refused_at_times(observed: Observed) -> bool:
    """Return whether one receiver answers a packet after an earlier one was refused.

    A firewall that limits its refusals lets only a burst pass.
    """
    if len(observed.path.receivers) > 1:
        return False
    refusals = observed.leaving([PacketRole.SMALL], PacketKind.REFUSED, at=observed.at_sender)
    last_answered = max(observed.answers(PacketRole.SMALL), default=0)
    return any(refusal.packet.number < last_answered for refusal in refusals)


class PartialLoss(NamedTuple):
    """Some packets end at one place. The text of `fault` has their number, and that of its `reason`."""

    fault: Fault
    reason: Fault


def partial_losses(clues: Clues) -> list[PartialLoss]:
    """Return a loss for each place at which some of the small packets end."""
    observed = clues.observed
    total = len(observed.numbers(PacketRole.SMALL))
    has_dead_backend = any(fault.code is Code.BACKEND_DOWN for fault in observed.path.faults)
    has_dead_next_hop = bool(silent_equal_next_hops(observed))
    losses = []
    for end in observed.dead_ends(PacketRole.SMALL):
        reason = cause_of(clues.loss_at(end.sighting, is_total=False))
        if not reason:
            continue
        if reason.code is Code.LOST and has_dead_backend:  # the fault of the backend says more
            continue
        if reason.code in (Code.LOST, Code.NEXT_HOP_SILENT, Code.OUTSIDE_SILENT) and has_dead_next_hop:  # likewise
            continue
        text = f"{end.packets} of {total} packets fail"
        if _is_at_backend(observed, end.sighting):
            code = Code.BACKEND_FAILS
            text += f", those for the backend {end.sighting.place.port} of {observed.path.balancer}"
        elif reason.code is Code.QOS:
            code = Code.QOS
        else:
            code = Code.LOSS
        losses.append(PartialLoss(replace(reason, code=code, text=f"{text}. {reason.text}"), reason))
    return losses


def _is_at_backend(observed: Observed, end: Sighting) -> bool:
    """Return whether a backend has refused a packet, or has received it without an answer."""
    path = observed.path
    backends = {receiver.port for receiver in path.receivers if receiver.port}
    if not path.balancer or end.place.port not in backends:
        return False
    return end.packet.kind is PacketKind.REFUSED or not end.packet.inbound


def round_trip_times(observed: Observed) -> list[float]:
    """Return the round-trip times of the small packets in milliseconds, the shortest first."""
    sent_at = {request.packet.number: request.packet.time for request in observed.requests(PacketRole.SMALL)}
    times = []
    for number, answer in observed.answers(PacketRole.SMALL).items():
        if number in sent_at:
            times.append(1000 * (answer.packet.time - sent_at[number]))
    return sorted(times)


def delay(observed: Observed) -> Optional[Fault]:
    """Return the fault if even the fastest packet is slow inside the site."""
    times = round_trip_times(observed)
    if len(times) < _ENOUGH or times[0] <= _SLOW or observed.path.exits:
        return None
    shares = [
        f"{port} itself takes {1000 * span:.0f} ms of it." for port, span in _seconds_in_workloads(observed).items()
    ]
    return Fault(
        Code.DELAY,
        f"Each packet needs {times[0]:.0f} ms or more.",
        " ".join(shares),
        "Check the queues and the load of the links and hosts on the path.",
    )


def _seconds_in_workloads(observed: Observed) -> dict[str, float]:
    """Return how long the workloads have needed to answer the last small packet, by port."""
    journey = observed.journey(max(observed.answers(PacketRole.SMALL)))
    seconds = {}
    for answer in journey:
        if answer.place.port and answer.packet.inbound and not answer.is_request:
            arrival = min(sighting.packet.time for sighting in journey if sighting.place is answer.place)
            seconds[answer.place.port] = answer.packet.time - arrival
    return seconds


def end_of_large_packets(observed: Observed) -> Optional[Sighting]:
    """Return where large packets or their large replies end, if all do and no small one does."""
    if len(observed.answers(PacketRole.SMALL)) < len(observed.numbers(PacketRole.SMALL)):
        return None
    if _receiver_has_smaller_mtu(observed):  # only TCP tells the sender this
        return None
    end = _end_of_all(observed, PacketRole.LARGE)
    # A host need not accept data in the first packet of a connection, but it answers large pings as it does small ones.
    if end and (observed.packet.protocol == "icmp" or _is_inside_ovn(end)):
        return end
    return _end_of_all(observed, PacketRole.LARGE_PING)


def _receiver_has_smaller_mtu(observed: Observed) -> bool:
    places: list[ObservedPlace] = []
    for receiver in observed.path.receivers:
        places += observed.at_port(receiver.port, receiver.chassis)
    return any(place.mtu < observed.sent.size for place in places)


def _end_of_all(observed: Observed, role: PacketRole) -> Optional[Sighting]:
    """Return where the last packet of a role ends, if none has got any reply."""
    numbers = observed.numbers(role)
    replies = observed.leaving(
        [role], PacketKind.ANSWERED, PacketKind.REFUSED, PacketKind.TOO_BIG, at=observed.at_sender
    )
    if not numbers or replies:
        return None
    return observed.last_sighting(max(numbers))


def _is_inside_ovn(end: Sighting) -> bool:
    """Return whether a packet ends in a chassis or tunnel, and not in a workload or physical network."""
    return end.packet.inbound or end.place.kind.is_tunnel


def only_small_packets_pass(clues: Clues, end: Sighting) -> Fault:
    """Return the fault if the large packets end at a place."""
    observed = clues.observed
    if observed.tests[end.chassis].limited:
        cause = cause_of(clues.loss_at(end, is_total=False))
        if cause and cause.code is Code.QOS:
            return cause
    direction = "entering" if end.packet.inbound else "leaving"
    evidence = [f"The large {end.noun} is last seen {direction} {end.chassis} through {end.where}."]
    evidence += _narrow_uplinks(observed)
    text = f"Only small packets pass: those of {observed.sent.size} bytes get lost."
    return Fault(Code.LARGE_PACKETS, text, " ".join(evidence), _how_to_fit_packets(clues, end), end.chassis)


def _how_to_fit_packets(clues: Clues, end: Sighting) -> str:
    size = clues.observed.sent.size
    if end.place.kind is PlaceKind.PHYSICAL:
        return (
            f"Find the link at or behind {end.place.interface} of {end.chassis} whose MTU is below {size}. Raise it, "
            "or lower the MTU of the workloads. A traffic shaper with a small burst has the same effect."
        )
    limits = [check.workload_mtu for check in clues.findings.checks.values() if check.workload_mtu]
    if len(limits) > 1 and min(limits) < size:
        workloads = few(list(clues.observed.path.hosts))
        return f"The tunnels carry {min(limits)} bytes. Set this MTU inside {workloads}, and on their interfaces."
    return "Raise the MTU of the links and switches on the path, or lower that of the workloads."


def _narrow_uplinks(observed: Observed) -> list[str]:
    """Return a sentence for each interface of a physical network that the large packets do not fit into."""
    sentences = []
    for chassis, test in observed.tests.items():
        for place in test.places:
            if place.kind is PlaceKind.PHYSICAL and not place.standby and 0 < place.mtu < observed.sent.size:
                sentences.append(f"{place.interface} of {chassis} has the MTU {place.mtu}.")
    return sentences


def connections_use_size(observed: Observed, end: Sighting) -> bool:
    """Return whether real connections have packets of the size that gets lost."""
    if observed.packet.protocol != "tcp" or not _is_inside_ovn(end):
        return False
    if observed.inside_sender or observed.path.entrance:
        return True
    if observed.path.exits:
        return False
    # A virtual machine can have a smaller MTU than its interface on the chassis.
    mtus_of_receiver = [answer.packet.mtu for answer in observed.answers(*ANY_SMALL).values()]
    if not mtus_of_receiver:
        return False
    return min(mtus_of_receiver) >= observed.at_sender[0].mtu


def size_warnings(observed: Observed) -> list[Sighting]:
    """Return the ICMP errors that tell the sender to use smaller packets."""
    return observed.leaving((PacketRole.LARGE, PacketRole.LARGE_PING), PacketKind.TOO_BIG, at=observed.at_sender)
