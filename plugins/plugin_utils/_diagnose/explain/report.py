# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn a conclusion into the result of the playbook explain, with its sentences."""

from __future__ import annotations

from statistics import median
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.report.summary import (
    Summary,
    for_platform,
)
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import (
    ANY_SMALL,
    PacketKind,
    PacketRole,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Terminal
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Fault, Stops, Trait

from . import quality, workloads
from .conclusion import Conclusion, Gap, Hint, PathVerdict, Untested
from .findings import PathFindings
from .path import PathInfo
from .sightings import Observed

_VERDICTS = {
    PathVerdict.CONNECTS: "connects",
    PathVerdict.NETWORK_DELIVERS: "the network delivers",
    PathVerdict.SERVICE_DOES_NOT_ACCEPT: "the network delivers, but the service does not accept connections",
    PathVerdict.SOME_CONNECTIONS_FAIL: "some connections fail",
    PathVerdict.LOSES_PACKETS: "some packets get lost",
    PathVerdict.DOES_NOT_CONNECT: "does not connect",
    PathVerdict.NO_CAUSE_FOUND: "no cause found",
}
_WITHOUT_A_FAULT = (PathVerdict.CONNECTS, PathVerdict.NETWORK_DELIVERS, PathVerdict.NO_CAUSE_FOUND)
_MOST_FINE = 4  # steps in the summary; the result `fine` has all
# The gaps whose sentences need no details of the test.
_GAPS = {
    Gap.LARGE_PACKETS: "large packets",
    Gap.LARGE_REPLIES: "whether large replies pass, since pings get no reply",
    Gap.UNOBSERVED_RECEIVER: "whether {receiver} has answered, since it could not be observed",
    Gap.UNREACHED_BACKEND: "the backend {receiver}, which no test packet has reached",
    Gap.APPLICATION_DATA: "whether the application works, since only the handshake was seen",
    Gap.REAL_DESTINATION: (
        "whether replies come back: the packets leave OVN, but {receiver} only stands for the internet; "
        "to test this, name a real host with -e ovn_explain_to=ADDRESS"
    ),
    Gap.SINGLE_CONNECTIONS: (
        "whether single connections pass: a firewall rule that rejects with a rate limit lets a burst of test "
        "packets through"
    ),
}


class PathReport(NamedTuple):
    """The explanation for people and programs.

    :param observed: `None` if no packets were sent; `why_no_packets` has the reason, if it is known.
    """

    path: PathInfo
    findings: PathFindings
    observed: Optional[Observed]
    conclusion: Conclusion
    why_no_packets: Optional[str]

    def to_result(self, terminal: Terminal) -> dict[str, Any]:
        """Return the result of path_info, with the conclusion in place of its own."""
        ports = self.path.result["ports"]
        cause = for_platform(self.conclusion.cause, ports) if self.conclusion.cause else None
        faults = [for_platform(fault, ports) for fault in self._distinct_faults()]
        untested = self._untested()
        notes = self._notes()

        summary = Summary(self._headline(len(faults)), ports, terminal)
        if cause:
            summary.add_cause(cause)
        for fault in faults:
            summary.add_fault(fault)
        summary.add("Test", self._measurements())
        if not faults and (not cause or cause.code.has(Trait.ONLY_A_PLACE)):  # the reader still has to search
            summary.add("Fine", "; ".join(self.path.fine[:_MOST_FINE]))
        summary.add("Unknown", "; ".join(untested))
        summary.add("Note", "; ".join(notes))
        return {
            **self.path.result,
            "verdict": self.conclusion.verdict.value,
            "connects": False if cause else self.conclusion.connects or None,
            "cause": cause.to_result() if cause else None,
            "faults": [fault.to_result() for fault in faults],
            "fine": self._fine(),
            "untested": untested,
            "notes": notes,
            "summary": summary.lines,
        }

    def _headline(self, faults: int) -> str:
        verdict = self.conclusion.verdict
        text = _VERDICTS[verdict]
        if faults and verdict in _WITHOUT_A_FAULT:
            text += ", but with a fault" if faults == 1 else ", but with faults"
        left = self._left_to_check() if verdict is PathVerdict.NETWORK_DELIVERS else []
        if left:
            text += f". Left to check: {', and '.join(left)}"
        return f"{self.path.question}: {text}."

    def _left_to_check(self) -> list[str]:
        """Return what can stop a connection whose test packets get answers."""
        gaps = {part.gap for part in self.conclusion.untested}
        left = []
        if Gap.INSIDE_SENDER in gaps:
            left.append(f"a firewall inside {self.path.sender.logical_port}")
        if Gap.OUTSIDE_OVN in gaps:
            left.append(f"the firewalls between the sender and {self.path.sending_chassis}")
        if Gap.MTU_OF_SENDER in gaps:
            left.append("its MTU")
        if Gap.UNOBSERVED_RECEIVER in gaps:
            left.append("whether the right host answers")
        if self.path.packet.protocol in ("tcp", "sctp") and not self.conclusion.has_reply:
            left.append("whether the service replies")
        return left

    def _distinct_faults(self) -> list[Fault]:
        """Return the faults without those that would repeat a sentence of the report."""
        cause = self.conclusion.cause
        told = {cause.text} if cause else set()
        faults = []
        for fault in self.conclusion.faults:
            if fault.text not in told:
                faults.append(fault)
                told.add(fault.text)
            if fault in self.conclusion.reasons:
                told.add(self.conclusion.reasons[fault].text)
        return faults

    def _measurements(self) -> str:
        text = _measurements(self.observed) if self.observed else ""
        if text and (self.conclusion.cause or self.conclusion.is_partial):
            return f"inside OVN, {text}"
        return text

    def _fine(self) -> list[str]:
        fine = list(self.path.fine)
        for chassis, check in self.findings.checks.items():
            if check.checked:
                fine.append(f"checked on {chassis}: {', '.join(check.checked)}")
        return fine

    def _untested(self) -> list[str]:
        untested = []
        if self.observed:
            untested += [_gap(self.observed, part) for part in self.conclusion.untested]
        elif not self.conclusion.cause:
            reason = self.why_no_packets or "no interface of the sender could be observed"
            untested.append(f"whether packets arrive, since none was sent: {reason}")
        unchecked = [chassis.name for chassis in self.path.chassis if chassis.name not in self.findings.checks]
        if unchecked:
            untested.append(f"the state of {few(unchecked)}, which this run does not include")
        return untested

    def _notes(self) -> list[str]:
        notes = []
        if self.observed:
            for hint in self.conclusion.hints:
                notes += _HINTS[hint](self.observed)
        elif self.path.connects and not self.conclusion.cause:
            notes.append("packets get a reply in the sandbox")
        notes += [f"the path has {rule.text}" for rule in self.path.qos]
        elsewhere = self._faults_elsewhere()
        if elsewhere:
            notes.append(f"northbound.ovn.health shows faults outside this path: {few(elsewhere)}")
        return notes

    def _faults_elsewhere(self) -> list[str]:
        """Return the ports, networks and tunnels with faults that the packet does not need."""
        places = []
        for chassis, finding in self.findings.elsewhere.items():
            if not self.findings.stopping(Stops.PACKETS, on=chassis):
                subject = finding.port or finding.network or f"the tunnel to {finding.peer}"
                places.append(f"{subject} on {chassis}")
        return places


def _measurements(observed: Observed) -> str:
    """Return loss, delay, the receivers and the size of the large packets."""
    times = quality.round_trip_times(observed)
    if not times:
        return ""
    total = len(observed.numbers(PacketRole.SMALL))
    text = (
        f"{len(times)} of {total} packets were answered, in {median(times):.1f} ms ({times[0]:.1f} to {times[-1]:.1f})"
    )
    counts = quality.answers_by_receiver(observed)
    if any(counts.values()):
        receivers = [f"{port} ({count})" if len(counts) > 1 else port for port, count in counts.items()]
        text += f", by {', '.join(receivers)}"
    if observed.answers(PacketRole.LARGE) and not quality.end_of_large_packets(observed):
        text += f"; {observed.sent.size} bytes pass"
    return text


def _gap(observed: Observed, untested: Untested) -> str:
    sender = observed.path.sender.logical_port
    if untested.gap is Gap.MTU_OF_SENDER:
        return f"the MTU inside {sender}, which must be below {observed.sent.size}, since packets of this size get lost"
    if untested.gap is Gap.INSIDE_SENDER:
        parts = "the firewall" if workloads.sender(observed).reacts_to_far_end else "the firewall and the routes"
        return _only_the_sender_can_test(observed, f"{parts} inside {sender}", sender)
    if untested.gap is Gap.OUTSIDE_OVN:
        parts = "the firewalls" if observed.call_backs() else "the way"
        parts += f" between the sender and {observed.chassis}, the host's own rules before Open vSwitch"
        return _only_the_sender_can_test(observed, parts, "the sender")
    return _GAPS[untested.gap].format(receiver=untested.receiver)


def _only_the_sender_can_test(observed: Observed, parts: str, sender: str) -> str:
    """Return the parts of the path that only the sender's own packets pass, and how to test them."""
    if observed.packet.protocol == "tcp":
        parts += ", and the data and large packets after the handshake"
    seconds = observed.sent.watched
    if seconds:
        return f"{parts}; no packet of {sender} for this service has reached Open vSwitch in {seconds} seconds"
    return f"{parts}; to test this, add -e ovn_explain_watch=30, and connect from {sender} meanwhile"


def _datagrams_arrive(observed: Observed) -> list[str]:
    requests = observed.leaving(ANY_SMALL, PacketKind.REQUEST)
    by_spot = {request.spot: request for request in requests if not request.place.kind.is_tunnel}
    notes = []
    for request in by_spot.values():
        inside = observed.inside(request)
        if not inside or inside.listens is None:
            service = "a UDP service need not answer them"
        elif inside.listens:
            service = "a service listens there, but need not answer"
        else:
            service = "nothing listens"
        notes.append(f"the datagrams have passed {request.where} on {request.chassis}; {service}")
    return notes


def _sender_is_told_the_mtu(observed: Observed) -> list[str]:
    warning = quality.size_warnings(observed)[0].packet
    return [f"{warning.source} tells the sender to use packets of at most {warning.mtu} bytes"]


def _sender_answers_only_nearby(observed: Observed) -> list[str]:
    host = workloads.sender(observed)
    return [f"{host.name} answers pings from its gateway, but nothing from {host.far}: check its route to {host.far}"]


def _works_from_the_entrance(observed: Observed) -> list[str]:
    return [f"OVN and the receiver answer packets that arrive at Open vSwitch on {observed.chassis}"]


def _userspace_needs_checksums(observed: Observed) -> list[str]:
    return [
        f"the userspace datapath of {observed.chassis} has dropped packets with wrong checksums in the last minute; "
        "if the sender has a virtual network card, turn its checksum offload off"
    ]


_HINTS = {
    Hint.DATAGRAMS_ARRIVE: _datagrams_arrive,
    Hint.SENDER_IS_TOLD_THE_MTU: _sender_is_told_the_mtu,
    Hint.SENDER_ANSWERS_ONLY_NEARBY: _sender_answers_only_nearby,
    Hint.WORKS_FROM_THE_ENTRANCE: _works_from_the_entrance,
    Hint.USERSPACE_NEEDS_CHECKSUMS: _userspace_needs_checksums,
}
