# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge a connection whose small packets have got answers: who answers, loss, delay, and large packets."""

from __future__ import annotations

from collections.abc import Iterator
from statistics import median
from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.cause import Cause
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.probe import SMALL

from .findings import PathFindings
from .losses import cause_at
from .options import interface_port
from .sightings import TUNNELS, Observed, Sighting

_SLOW = 50  # milliseconds that no packet should need inside a site


def answering(seen: Observed) -> dict[str, int]:
    """Return how many packets each of the meant receivers has answered; none for one that could not be observed."""
    places = {one["port"]: seen.at_port(one["port"], one["chassis"]) for one in seen.path["receivers"] if one["port"]}
    roles = ("small",) if seen.numbers(("small",)) else SMALL
    return {
        port: len({one.packet["number"] for one in seen.find(roles, ("answered",), True, own)})
        for port, own in places.items()
        if own
    }


def wrong_receiver(seen: Observed) -> Iterator[Cause]:
    """Yield a cause if answers come back, although the packets do not reach the receiver that the question means."""
    meant = seen.path["receivers"]
    places = [seen.at_port(one["port"], one["chassis"]) if one["port"] else [] for one in meant]
    if meant and all(places) and not any(seen.find((*SMALL, "own"), ("request",), False, own) for own in places):
        known = {interface_port(seen.path, one["port"]) for one in (*meant, *seen.path["via"])}
        other = next(
            (
                one
                for one in seen.find(SMALL, ("answered",), True)
                if one.place["kind"] not in TUNNELS and one.place["port"] not in known
            ),
            None,
        )
        name = (
            "Another host"
            if not other
            else other.place["port"] or f"A host behind {other.place['interface']} of {other.chassis}"
        )
        names = " or ".join(one["port"] for one in meant)
        remedy = "Find the port, NAT rule, load balancer or route that has the address with northbound.ovn.trace_info."
        yield Cause(
            "wrong_receiver",
            f"{name} answers instead of {names}.",
            f"No test packet has passed the interface of {names}.",
            remedy,
        )


def is_refused_at_times(seen: Observed) -> bool:
    """Return whether one receiver answers a packet after an earlier one was refused.

    A firewall that limits its refusals lets only a burst pass.
    """
    refused = [one.packet["number"] for one in seen.find(("small",), ("refused",), False, seen.own)]
    return len(seen.path["receivers"]) < 2 and bool(refused) and min(refused) < max(seen.answers(("small",)), default=0)


def losses(seen: Observed, findings: PathFindings) -> Iterator[Cause]:
    """Yield a fault for each place at which some of the packets end."""
    total, backends = (
        len(seen.numbers(("small",))),
        {one["port"] for one in seen.path["receivers"]} if seen.path["balancer"] else set(),
    )
    for end, count in seen.ends(("small",)):
        cause = cause_at(seen, findings, end, False)
        # that is the reason
        if cause and not (cause.code == "lost" and any(one["code"] == "backend_down" for one in seen.path["faults"])):
            is_backend = end.place["port"] in backends and (
                end.packet["kind"] == "refused" or not end.packet["inbound"]
            )
            code = "backend_fails" if is_backend else "qos" if cause.code == "qos" else "loss"
            subject = f", those for the backend {end.place['port']} of {seen.path['balancer']}" if is_backend else ""
            yield cause._replace(code=code, text=f"{count} of {total} packets fail{subject}. {cause.text}")


def delays(seen: Observed) -> list[float]:
    """Return the round-trip times in milliseconds."""
    sent = {one.packet["number"]: one.packet["time"] for one in seen.find(("small",), ("request",), True, seen.own)}
    return sorted(
        1000 * (one.packet["time"] - sent[number]) for number, one in seen.answers(("small",)).items() if number in sent
    )


def slowness(seen: Observed) -> Iterator[Cause]:
    """Yield a fault if even the fastest packet is slow inside the site."""
    times = delays(seen)
    if len(times) > 4 and times[0] > _SLOW and not seen.path["exits"]:
        journey, spans = seen.journey(max(seen.answers(("small",)))), {}
        for end in (one for one in journey if one.place["port"] and one.packet["inbound"] and not one.is_request):
            spans[end.place["port"]] = end.packet["time"] - min(
                one.packet["time"] for one in journey if one.place is end.place
            )
        evidence = " ".join(f"{port} itself takes {1000 * span:.0f} ms of it." for port, span in spans.items())
        yield Cause(
            "delay",
            f"Each packet needs {times[0]:.0f} ms or more.",
            evidence,
            "Check the queues and the load of the links and hosts on the path.",
        )


def measured(seen: Observed) -> str:
    """Return loss, delay and the receivers as a sentence."""
    times, total = delays(seen), len(seen.numbers(("small",)))
    if not times:
        return ""
    text = (
        f"{len(times)} of {total} packets were answered, in {median(times):.1f} ms ({times[0]:.1f} to {times[-1]:.1f})"
    )
    counts = answering(seen)
    text += (
        f", by {', '.join(f'{port} ({count})' if len(counts) > 1 else port for port, count in counts.items())}"
        if any(counts.values())
        else ""
    )
    return text + (f"; {seen.sent['size']} bytes pass" if seen.answers(("large",)) and not lost_large(seen) else "")


def lost_large(seen: Observed) -> Optional[Sighting]:
    """Return where large packets or their large replies end, if all do and no small one does."""
    if len(seen.answers(("small",))) < len(seen.numbers(("small",))):
        return None
    sizes = [
        place["mtu"]
        for one in seen.path["receivers"]
        if one["port"]
        for place in seen.at_port(one["port"], one["chassis"])
    ]
    if any(size < seen.sent["size"] for size in sizes):  # only TCP tells the sender this
        return None
    for role in ("large", "large_ping"):
        numbers = seen.numbers((role,))
        if numbers and not seen.find((role,), ("answered", "refused", "too_big"), False, seen.own):
            end = seen.end(max(numbers))
            # A host need not accept data in the first packet of a connection, but it answers large pings as it does
            # small ones.
            if (
                role == "large_ping"
                or seen.packet["protocol"] == "icmp"
                or end.packet["inbound"]
                or end.place["kind"] in TUNNELS
            ):
                return end
    return None


def large_packets(seen: Observed, findings: PathFindings, end: Sighting) -> Cause:
    """Return the cause if only small packets pass."""
    size, chassis = seen.sent["size"], end.chassis
    if seen.tests[chassis]["limited"] and (cause := cause_at(seen, findings, end, False)) and cause.code == "qos":
        return cause
    evidence = (
        f"The large {end.noun} is last seen {'entering' if end.packet['inbound'] else 'leaving'} {chassis} through "
        f"{end.where}."
    )
    for name, test in seen.tests.items():
        narrow = [
            place
            for place in test["places"]
            if place["kind"] == "physical" and not place["standby"] and 0 < (place["mtu"] or 0) < size
        ]
        evidence += "".join(f" {place['interface']} of {name} has the MTU {place['mtu']}." for place in narrow)
    remedy = (
        "Set the MTU of the workloads to what the links can carry, "
        "which northbound.ovn.health tells for the tunnels, or raise that of the links."
    )
    remedy += (
        " A traffic shaper with a small burst has the same effect: tc -s qdisc"
        if end.place["kind"] == "physical"
        else ""
    )
    return Cause(
        "large_packets", f"Only small packets pass: those of {size} bytes get lost.", evidence, remedy, chassis
    )


def uses_size(seen: Observed, end: Sighting) -> bool:
    """Return whether real connections have packets of the lost size.

    A virtual machine can have a smaller MTU than its interface on the chassis.
    """
    if seen.packet["protocol"] != "tcp" or (not end.packet["inbound"] and end.place["kind"] not in TUNNELS):
        return False
    told = min(one.packet["mtu"] for one in seen.answers(SMALL).values())
    return bool(
        seen.sent["workloads"].get(seen.own[0]["port"])
        or seen.entrance
        or (not seen.path["exits"] and told >= seen.own[0]["mtu"])
    )
