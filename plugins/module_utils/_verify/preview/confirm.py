# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Confirm what a comparison has found, and find the rule that is responsible."""

from __future__ import annotations

from collections.abc import Callable, Collection
from contextlib import ExitStack, closing
from functools import cached_property
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.client import Client
from ..._base.program.run import Run
from ..._ovn.graph.ports import Network
from ..proof.model import OUTSIDE
from ..proof.question import Example
from ..reachability.every_packet import traces
from ..reachability.rule import PACKETS, SIMULATION, Observation, Ruling, who_is_right
from ..sandbox.site import CompiledSite
from ..trace.program import Program, TracedServer
from ..trace.report import deciding_step
from ..trace.rows import hints, read_rows, rows_met, rows_of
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
    """Tells the paths of packets through a compiled network.

    ovn-trace knows the rules, and real packets show whether they arrive.

    :param timeout: returns the seconds that are left.
    """

    def __init__(
        self, stack: ExitStack, site: CompiledSite, run: Run, executable: Optional[str], timeout: Callable[[], float]
    ) -> None:
        self.site = site
        self.seen: dict[str, list[Observation]] = {}  # by the matches of the examples
        self._stack = stack
        self._run = run
        self._executable = executable
        self._timeout = timeout

    @cached_property
    def _southbound(self) -> Client:
        return self._stack.enter_context(closing(Client("OVN_Southbound", [self.site.remote], timeout=self._timeout())))

    @cached_property
    def _northbound(self) -> Client:
        return self._stack.enter_context(closing(self.site.client("OVN_Northbound")))

    @cached_property
    def _tracer(self) -> Tracer:
        """An ovn-trace that starts when first needed, so that it knows what real packets have taught the routers."""
        program = Program(self._run, self._executable, TracedServer((self.site.remote,)), self._southbound)
        daemon = self._stack.enter_context(closing(program.daemon(["new"])))
        network = Network(self._southbound, self._northbound)
        return self._stack.enter_context(closing(Tracer(self._southbound, network, program, ["new"], 1, daemon.trace)))

    def path(self, example: Example, receivers: Collection[str]) -> Optional[PacketPath]:
        """Return the path of a packet to one of the ports; `None` if nothing can tell it."""
        all_traces = traces(self._tracer, example)
        simulated = self._traced(all_traces, receivers)
        observed = self.seen.get(example.match)
        if not observed:
            return simulated
        rules = simulated.rules if simulated else []
        end = simulated.end if simulated else None
        for seen in observed:
            if not set(seen.arrived).isdisjoint(receivers):
                translated_source = None if seen.source == example.source else seen.source
                return PacketPath(True, rules, end, translated_source, shown_by=PACKETS)

        ruling = _weakest_ruling(observed, all_traces, receivers)
        if ruling.right == PACKETS:
            return PacketPath(False, rules, end, shown_by=PACKETS)
        if ruling.right == SIMULATION and simulated:
            return simulated._replace(simulated_because=ruling.why)
        return None

    def _traced(self, all_traces: list[Traced], receivers: Collection[str]) -> Optional[PacketPath]:
        """Return the path of the first trace that arrives, or else of the first one if it is certain that none does."""
        for traced in all_traces:
            if _arrives(traced, receivers):
                return self._path_of(traced, arrives=True)
        if not all_traces or any(traced.verdict.verdict == UNKNOWN for traced in all_traces):
            return None
        return self._path_of(all_traces[0], arrives=False)

    def _path_of(self, traced: Traced, arrives: bool) -> PacketPath:
        steps = [step for step in traced.path if not step.generated and step.flow]
        rows = rows_of(self._northbound, steps, hints(self._southbound, steps)) if steps else {}
        last = deciding_step(traced.path, traced.verdict.step, rows)
        source = None
        for step in steps:
            for change in translated(step):
                if change["type"] == "snat":
                    source = change["address"]
        return PacketPath(
            arrives=arrives,
            rules=[row for row in rows_met(reversed(steps), rows) if row["table"] in _RULES],
            end=rows.get(last.key) if last else None,
            source=source,
            waits=traced.verdict.verdict == UNRESOLVED,
        )

    def has(self, row: Row) -> bool:
        """Return whether this network has the same row."""
        key = (row["table"], row["uuid"])
        here = read_rows(self._northbound, [key]).get(key)
        return here is not None and here["row"] == row["row"]


def _weakest_ruling(observed: list[Observation], all_traces: list[Traced], receivers: Collection[str]) -> Ruling:
    """Return who is right about packets that have reached no receiver: real packets only if they are on all paths."""
    verdicts = []
    for traced in all_traces:
        # Here, a packet only passes if it reaches the receivers.
        counts = _arrives(traced, receivers) or traced.verdict.verdict == UNKNOWN
        verdicts.append(traced.verdict if counts else Verdict(DROPPED))
    rulings = [who_is_right(seen, verdicts) for seen in observed]
    for right in (None, SIMULATION):
        for ruling in rulings:
            if ruling.right == right:
                return ruling
    return Ruling(PACKETS)


def _arrives(traced: Traced, receivers: Collection[str]) -> bool:
    verdict = traced.verdict
    outputs = [output for output in verdict.outputs if output.port in receivers]
    if verdict.verdict == UNRESOLVED:
        # OVN has the MAC addresses of its own ports. It only has to ask other networks.
        return any(output.type in OUTSIDE for output in outputs)
    return verdict.verdict in (DELIVERED, ANSWERED) and bool(outputs)


class WitnessedPath(NamedTuple):
    """The path of a packet in one of the two networks."""

    witness: Witness
    path: PacketPath


def changed_rule(first: WitnessedPath, second: WitnessedPath) -> Optional[Row]:
    """Return the first rule that a packet meets in one of two networks, and that the other does not have."""
    for here, there in ((first, second), (second, first)):
        for row in here.path.rules:
            if not there.witness.has(row):
                return row
    return None


def responsible(passing: WitnessedPath, stopping: WitnessedPath, opened: bool) -> Optional[Row]:
    """Return the rule that lets a packet arrive in one network only."""
    changed = changed_rule(passing, stopping)
    if changed or not stopping.path.end:
        return changed
    if opened:
        met = {row["uuid"] for row in stopping.path.rules}
        for row in passing.path.rules:
            if row["uuid"] not in met:
                return row
    return stopping.path.end
