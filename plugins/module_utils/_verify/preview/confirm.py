# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Confirm what a comparison has found, and find the rule that is responsible."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from contextlib import ExitStack, closing
from functools import cached_property
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.client import Client
from ..._base.program.run import Run
from ..._ovn.graph.ports import Network
from ..copy.site import CompiledSite
from ..proof.model import OUTSIDE
from ..proof.question import Example
from ..reachability.every_packet import traces
from ..reachability.rule import PACKETS, SIMULATION, Observation, who_is_right
from ..trace.program import Program, TracedServer
from ..trace.reader import Reader
from ..trace.report import deciding_step
from ..trace.rows import hints, read_rows, rows_of
from ..trace.tracer import Traced, Tracer
from ..trace.verdict import ANSWERED, DELIVERED, DROPPED, UNKNOWN, UNRESOLVED, Verdict, translated

Row = dict[str, Any]
_RULES = ("ACL", "Load_Balancer", "NAT", "Logical_Router_Policy", "Logical_Router_Static_Route")


class PacketPath(NamedTuple):
    """The path of a packet.

    :param arrives: whether it arrives, or only waits for the MAC address of a host in another network.
    :param rules: the rows that it has met, the last one first.
    :param end: the rule that has stopped it, if there is one.
    :param source: its translated source address, if there is one.
    :param waits: whether it waits for a MAC address. Some releases of ovn-trace end there, before its source is
        translated.
    :param shown_by: what has shown whether it arrives, and `simulated_because` why real packets have not.
    """

    arrives: bool
    rules: list[Row]
    end: Optional[Row]
    source: Optional[str] = None
    waits: bool = False
    shown_by: str = SIMULATION
    simulated_because: str = ""


class Witness:
    """Tells the paths of packets through a compiled network: ovn-trace knows the rules, and real packets whether they
    arrive.

    :param timeout: returns the seconds that are left.
    """

    def __init__(
        self, stack: ExitStack, site: CompiledSite, run: Run, executable: Optional[str], timeout: Callable[[], float]
    ) -> None:
        self.site, self.seen = site, dict[str, list[Observation]]()  # by the matches of the examples
        self._stack, self._run, self._executable, self._timeout = stack, run, executable, timeout

    @cached_property
    def _southbound(self) -> Reader:
        return self._stack.enter_context(closing(Reader("OVN_Southbound", [self.site.remote], timeout=self._timeout())))

    @cached_property
    def _northbound(self) -> Client:
        return self._stack.enter_context(closing(self.site.client("OVN_Northbound")))

    @cached_property
    def _tracer(self) -> Tracer:
        """An ovn-trace that starts when it is first needed, and so knows all MAC addresses that real packets have
        resolved.
        """
        program = Program(self._run, self._executable, TracedServer((self.site.remote,)), self._southbound)
        daemon = self._stack.enter_context(closing(program.daemon(["new"])))
        network = Network(self._southbound, self._northbound)
        return self._stack.enter_context(closing(Tracer(self._southbound, network, program, ["new"], 1, daemon.trace)))

    def way(self, example: Example, receivers: Collection[str]) -> Optional[PacketPath]:
        """Return the path of a packet to one of the ports; `None` if nothing can tell it."""
        found = traces(self._tracer, example)
        way, observed = self._traced(found, receivers), self.seen.get(example.match)
        if not observed:
            return way
        rules, end = (way.rules, way.end) if way else ([], None)
        for seen in (seen for seen in observed if not set(seen.arrived).isdisjoint(receivers)):
            return PacketPath(
                True,
                rules,
                end,
                None if seen.source == example.text(f"ip{example.version}.src") else seen.source,
                False,
                PACKETS,
            )
        # Here, a packet only passes if it reaches the receivers.
        verdicts = [
            one.verdict if _arrives(one, receivers) or one.verdict.verdict == UNKNOWN else Verdict(DROPPED)
            for one in found
        ]
        judged = [who_is_right(seen, verdicts) for seen in observed]
        right, why = next((one for one in judged if not one[0]), None) or next(
            (one for one in judged if one[0] == SIMULATION), (PACKETS, "")
        )
        if right == SIMULATION:
            return way and way._replace(simulated_because=why)
        return PacketPath(False, rules, end, shown_by=PACKETS) if right else None

    def _traced(self, found: list[Traced], receivers: Collection[str]) -> Optional[PacketPath]:
        arrived = next((traced for traced in found if _arrives(traced, receivers)), None)
        traced = arrived or next(iter(found), None)
        if traced is None or (not arrived and any(one.verdict.verdict == UNKNOWN for one in found)):
            return None
        steps = [step for step in traced.path if not step.generated and step.flow]
        rows = rows_of(self._northbound, steps, hints(self._southbound, steps)) if steps else {}
        last = deciding_step(traced.path, traced.verdict.step, rows)
        met = {
            row["uuid"]: row
            for step in reversed(steps)
            if (row := rows.get(step.flow or "")) and row["table"] in _RULES
        }
        sources = [change["address"] for step in steps for change in translated(step) if change["type"] == "snat"]
        return PacketPath(
            arrived is not None,
            list(met.values()),
            rows.get(last.flow or "") if last else None,
            next(reversed(sources), None),
            traced.verdict.verdict == UNRESOLVED,
        )

    def has(self, row: Row) -> bool:
        """Return whether this network has the same row."""
        key = (row["table"], row["uuid"])
        found = read_rows(self._northbound, [key]).get(key)
        return found is not None and found["row"] == row["row"]


def _arrives(traced: Traced, receivers: Collection[str]) -> bool:
    verdict = traced.verdict
    # OVN has the MAC addresses of its own ports. It only has to ask other networks.
    waits = verdict.verdict == UNRESOLVED
    return (waits or verdict.verdict in (DELIVERED, ANSWERED)) and any(
        output.port in receivers and (output.type in OUTSIDE or not waits) for output in verdict.outputs
    )


def changed(one: tuple[Witness, PacketPath], other: tuple[Witness, PacketPath]) -> Iterator[Row]:
    """Return the rules that a packet meets in one of two networks, and that the other does not have."""
    for (_witness, way), (elsewhere, _way) in ((one, other), (other, one)):
        yield from (row for row in way.rules if not elsewhere.has(row))


def responsible(here: tuple[Witness, PacketPath], there: tuple[Witness, PacketPath], opened: bool) -> Optional[Row]:
    """Return the rule that lets a packet arrive in one network only.

    :param here: the network in which the packet arrives.
    """
    passing, stopping = here[1], there[1]
    first = next(changed(here, there), None)
    if first or not stopping.end:
        return first
    met = {row["uuid"] for row in stopping.rules}
    return next((row for row in passing.rules if opened and row["uuid"] not in met), stopping.end)
