# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a change opens and closes, confirmed by examples."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from contextlib import closing
from itertools import islice
from typing import Any, NamedTuple, Optional

from ..._base.addresses import ips_of
from ..._base.ovsdb.client import Select
from ..copy.site import CompiledSite
from ..proof.effects import backends
from ..proof.model import OUTSIDE, Model
from ..proof.question import IsolationQuestion, many_frames
from ..proof.source import FlowSource
from ..reachability.every_packet import reason
from ..reachability.rule import SIMULATION
from .affected import affected
from .confirm import PacketPath, Witness, changed, responsible
from .connections import PacketComparison, PortConnection
from .labels import Labels
from .packets import Packets, Sample
from .snat_changes import Move, moves

Row = dict[str, Any]
OPENED, CLOSED, MOVED, UNKNOWN = "opened", "closed", "moved", "unknown"
_TRANSLATED = Select("NAT", (), ("external_ip",))
_BALANCED = Select("Load_Balancer", (), ("vips",))
_NO_PROGRAMS = "ovn-controller or ovs-vswitchd is not installed on the host that runs this task"
_TRIES = 6  # examples of a connection


class CompiledNetwork(NamedTuple):
    """A compiled network."""

    model: Model
    addresses: set[str]
    labels: Labels
    witness: Witness

    def ends(self, one: PortConnection | Move) -> Row:
        """Return the names of the senders and receivers of a connection."""
        known = frozenset(name for name, port in self.model.ports.items() if port.type in ("", "localport"))
        return {"from": self.labels.of(one.senders, known), "to": self.labels.of(one.receivers, known)}


class ChangedConnection(NamedTuple):
    """A connection that is only possible in one network, with its packets of each IP version."""

    kind: str
    connection: PortConnection
    packets: list[tuple[IsolationQuestion, int]]


def _joined(found: Iterable[ChangedConnection]) -> list[ChangedConnection]:
    """Leave out connections of one IP version that are part of others with the same protocol and ports."""
    several: dict[Any, list[ChangedConnection]] = {}
    for entry in sorted(found, key=lambda entry: len(entry.connection.senders) * len(entry.connection.receivers)):
        several.setdefault((entry.kind, entry.connection.protocol, entry.connection.ports), []).append(entry)
    for some in several.values():
        for entry in list(some):
            others = [other for other in some if other is not entry]
            if _is_part(entry.connection, [other.connection for other in others]):
                some.remove(entry)
                for other in others:
                    other.packets.extend(entry.packets)
    return [entry for some in several.values() for entry in some]


def _is_part(one: PortConnection, others: Sequence[PortConnection]) -> bool:
    """Return whether each sender reaches each other receiver by one of the other connections."""
    alike: dict[tuple[int, ...], set[str]] = {}
    for receiver in one.receivers:
        alike.setdefault(
            tuple([place for place, other in enumerate(others) if receiver in other.receivers]), set()
        ).add(receiver)
    missing = [
        (one.senders.difference(*(others[place].senders for place in places)), receivers)
        for places, receivers in alike.items()
    ]
    return all(not senders or (senders == receivers and len(receivers) == 1) for senders, receivers in missing)


class ConnectionChanges:
    """The connections that differ between two networks.

    :param limit: the number of connections that are confirmed. The rest is only counted.
    :param packets: sends the examples through both networks. Without it, only ovn-trace confirms them.
    :raises TooLarge: a network is too large.
    """

    def __init__(
        self,
        before: CompiledNetwork,
        after: CompiledNetwork,
        limit: int,
        deadline: float,
        packets: Optional[Packets] = None,
    ) -> None:
        self._networks = {OPENED: (after, before), CLOSED: (before, after)}  # first the network in which packets arrive
        self.rows: dict[str, list[Row]] = {OPENED: [], CLOSED: [], MOVED: [], UNKNOWN: []}
        self.left_out: Counter[str] = Counter()
        self.simulated_because = ""  # why real packets have not confirmed each connection
        found: list[ChangedConnection] = []
        moved: list[tuple[IsolationQuestion, Move]] = []
        ports = affected(before.model, after.model)
        with many_frames():
            for version in (4, 6):
                comparison = PacketComparison(
                    before.model, after.model, ports, before.addresses | after.addresses, version, deadline
                )
                for kind, question, connections in (
                    (OPENED, comparison.after, comparison.opened()),
                    (CLOSED, comparison.before, comparison.closed()),
                ):
                    found += [ChangedConnection(kind, one, [(question, one.packets)]) for one in connections]
                moved += [(comparison.after, one) for one in moves(comparison)]
                self._note_obstacles([*comparison.before.obstacles, *comparison.after.obstacles])
                comparison.sets.settle()
            ordered = sorted(_joined(found), key=self._importance)
            chosen = [
                (entry, [sample for some in entry.packets for sample in _samples(*some)]) for entry in ordered[:limit]
            ]
            chosen_moves = [
                (one, _samples(question, one.packets)) for question, one in moved[: max(0, limit - len(ordered))]
            ]
            if packets and (chosen or chosen_moves):
                self._send(packets, [sample for _one, samples in (*chosen, *chosen_moves) for sample in samples])
            for entry, samples in chosen:
                self._add(entry.kind, entry.connection, samples)
            for one, samples in chosen_moves:
                self._add_move(one, samples)
            self.left_out.update(entry.kind for entry in ordered[limit:])
            self.left_out[MOVED] = len(moved) - max(0, min(len(moved), limit - len(ordered)))

    def _importance(self, found: ChangedConnection) -> tuple[Any, ...]:
        """Order what concerns other networks first, and then what concerns many ports."""
        kind, one, _packets = found
        ports = self._networks[kind][0].model.ports
        outside = any(ports[name].type in OUTSIDE for name in one.senders | one.receivers)
        return (
            kind != OPENED,
            not outside,
            -len(one.senders) * len(one.receivers),
            sorted(one.senders),
            sorted(one.receivers),
            one.protocol,
            one.ports,
        )

    def _note_obstacles(self, flows: Iterable[Any]) -> None:
        for actions in dict.fromkeys(flow.actions for flow in flows):
            row: Row = {"from": [], "to": [], "protocol": "ip", "ports": [], "ip_version": None}
            self.rows[UNKNOWN].append(
                {
                    **row,
                    "may_be": [OPENED, CLOSED, MOVED],
                    "reason": f"the effect of the action {actions!r} is not known",
                }
            )

    def _send(self, packets: Packets, samples: Sequence[Sample]) -> None:
        """Send the examples through both networks."""
        networks = self._networks[OPENED]
        known = networks[0].addresses | networks[1].addresses
        for network, found in zip(
            networks, packets.send([network.witness.site for network in networks], samples, known)
        ):
            network.witness.seen.update(found)

    def _confirmed_by(self, way: PacketPath) -> str:
        """Return what has shown that a packet arrives, and note why real packets have not."""
        if way.shown_by == SIMULATION:
            self.simulated_because = self.simulated_because or way.simulated_because or _NO_PROGRAMS
        return way.shown_by

    def _add(self, kind: str, one: PortConnection, samples: Sequence[Sample]) -> None:
        here, there = self._networks[kind]
        versions = {sample.question.version for sample in samples}
        row = {
            **here.ends(one),
            "protocol": one.protocol,
            "ports": list(one.ports),
            "ip_version": versions.pop() if len(versions) == 1 else None,
        }
        doubt = None
        for question, example, _receivers in samples:
            way = here.witness.way(example, one.receivers)
            other = (
                there.witness.way(example, one.receivers)
                if example.sender in there.model.ports
                else PacketPath(False, [], None)
            )
            if way and other and way.arrives and not other.arrives:
                rule = responsible((here.witness, way), (there.witness, other), kind == OPENED)
                self.rows[kind].append(
                    {**row, "example": example.match, "rule": rule, "confirmed_by": self._confirmed_by(way)}
                )
                return
            doubt = doubt or reason(here.model, question.doubts(example), example)
        self.rows[UNKNOWN].append({**row, "may_be": [kind], "reason": f"may be {kind}: {doubt}"})

    def _add_move(self, one: Move, samples: Sequence[Sample]) -> None:
        after, before = self._networks[OPENED]
        for _question, example, _receivers in samples:
            new, old = after.witness.way(example, one.receivers), before.witness.way(example, one.receivers)
            if new and old and all(way.arrives and (way.source or not way.waits) for way in (new, old)):
                if new.source != old.source:
                    rule = next(changed((after.witness, new), (before.witness, old)), None)
                    found = {
                        "before": old.source,
                        "after": new.source,
                        "example": example.match,
                        "rule": rule,
                        "confirmed_by": self._confirmed_by(new),
                    }
                    self.rows[MOVED].append({**after.ends(one), **found})
                return
        row: Row = {**after.ends(one), "protocol": "ip", "ports": [], "ip_version": None}
        self.rows[UNKNOWN].append({**row, "may_be": [MOVED], "reason": "may leave with another source address"})


def _samples(question: IsolationQuestion, packets: int) -> list[Sample]:
    return [
        Sample(question, example, question.receivers(example, packets))
        for example in islice(question.examples(packets), _TRIES)
    ]


def leaves(row: Mapping[str, Any]) -> str:
    """Describe a changed source address."""
    new, old = (row[key] or "its own address" for key in ("after", "before"))
    return f"leaves as {new} instead of {old}"


def compiled(site: CompiledSite, witness: Witness) -> CompiledNetwork:
    """Read a compiled network."""
    with closing(site.client("OVN_Southbound")) as southbound, closing(site.client("OVN_Northbound")) as northbound:
        model = FlowSource(southbound).everything()
        entries = [entry for port in model.ports.values() for entry in (*port.addresses, *port.security)]
        translated, balanced = northbound.select(_TRANSLATED, _BALANCED)
        to_native = northbound.schema.column("Load_Balancer", "vips").to_native
        addresses = set(ips_of(entries))
        addresses.update(row["external_ip"] for row in translated)
        addresses.update(
            address for row in balanced for vip in to_native(row["vips"]) for address, _port in backends(vip)
        )
        return CompiledNetwork(model, addresses, Labels(northbound), witness)
