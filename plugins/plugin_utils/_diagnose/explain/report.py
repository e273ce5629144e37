# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn a conclusion into the result of the playbook explain, with its sentences."""

from __future__ import annotations

from statistics import median
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.cluster_names import with_names
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.report import labeled, parts_of
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import (
    ANY_SMALL,
    PacketKind,
    PacketRole,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Fault, Stops

from . import quality, workloads
from .conclusion import Conclusion, Gap, Hint, PathVerdict, Untested
from .findings import PathFindings
from .path import PathInfo
from .sightings import Observed

_VERDICTS = {
    PathVerdict.CONNECTS: "connects",
    PathVerdict.CONNECTS_AS_FAR_AS_TESTED: "connects as far as tested",
    PathVerdict.DOES_NOT_CONNECT: "does not connect",
    PathVerdict.NO_CAUSE_FOUND: "no cause found",
}
# The gaps whose sentences need no details of the test.
_GAPS = {
    Gap.LARGE_PACKETS: "large packets",
    Gap.LARGE_REPLIES: "whether large replies pass, since pings get no reply",
    Gap.UNOBSERVED_RECEIVER: "whether {receiver} has answered, since it could not be observed",
    Gap.UNREACHED_BACKEND: "the backend {receiver}, which no test packet has reached",
    Gap.APPLICATION_DATA: "the data of the application, since the connections had none",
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

    def to_result(self) -> dict[str, Any]:
        """Return the result of path_info, with the conclusion in place of its own."""
        cause = self.conclusion.cause
        faults = self._distinct_faults()
        fine = self._fine()
        untested = self._untested()
        notes = self._notes()
        parts = parts_of(cause)
        parts += [("Fault", _sentences(fault)) for fault in faults]
        parts += [
            ("Test", self._measurements()),
            ("Fine", "; ".join(fine)),
            ("Unknown", "; ".join(untested)),
            ("Note", "; ".join(notes)),
        ]
        return {
            **self.path.result,
            "connects": None if self.conclusion.verdict is PathVerdict.NO_CAUSE_FOUND else cause is None,
            "cause": cause.to_result() if cause else None,
            "faults": [fault.to_result() for fault in faults],
            "fine": fine,
            "untested": untested,
            "notes": notes,
            "summary": with_names(labeled(self._headline(len(faults)), parts), self.path.result["ports"]),
        }

    def _headline(self, faults: int) -> str:
        verdict = _VERDICTS[self.conclusion.verdict]
        if faults and not self.conclusion.cause:
            verdict += ", but with a fault" if faults == 1 else ", but with faults"
        return f"{self.path.question}: {verdict}."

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
        for chassis in self.path.chassis:
            if chassis.name not in self.findings.checks:
                untested.append(f"the state of {chassis.name}, which is not in the inventory or in this run")
        return untested

    def _notes(self) -> list[str]:
        notes = []
        if self.observed:
            for hint in self.conclusion.hints:
                notes += _HINTS[hint](self.observed)
        elif self.path.connects and not self.conclusion.cause:
            notes.append("packets get a reply in a copy of the network")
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


def _sentences(fault: Fault) -> str:
    evidence = f"{fault.seen.rstrip('.')}." if fault.seen else ""
    return " ".join(filter(None, (fault.text, evidence, fault.remedy)))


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
    note = (
        f"{observed.chassis} has the userspace datapath, "
        "which fails if a sender leaves checksums to a virtual network card"
    )
    if observed.sent.wrong_checksums:
        note += ", and has dropped such packets in the last minute"
    return [f"{note} (turn this off there: ethtool -K INTERFACE tx off)"]


_HINTS = {
    Hint.DATAGRAMS_ARRIVE: _datagrams_arrive,
    Hint.SENDER_IS_TOLD_THE_MTU: _sender_is_told_the_mtu,
    Hint.SENDER_ANSWERS_ONLY_NEARBY: _sender_answers_only_nearby,
    Hint.WORKS_FROM_THE_ENTRANCE: _works_from_the_entrance,
    Hint.USERSPACE_NEEDS_CHECKSUMS: _userspace_needs_checksums,
}
