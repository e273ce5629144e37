# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the flow and the Northbound row that have decided an outcome."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import cached_property
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import Network
from ..._ovn.southbound.read import native_rows
from ..copy.learned_routes import can_learn
from ..trace import report
from ..trace.parse import Step
from ..trace.rows import hints, rows_of
from ..trace.verdict import DELIVERED, DROPPED, UNKNOWN, DropKind, Verdict, drop_kind, drop_reason
from .outcomes import Outcome
from .rule import STOPPED

Row = dict[str, Any]
_DISABLED = Select("Logical_Switch_Port", (("enabled", "==", False),), ("name",))
_LEARNING = Select("Logical_Router", (), ("_uuid", "options")), Select("Logical_Switch", (), ("_uuid", "other_config"))


class Explanation(NamedTuple):
    """The verdict with its final reason, the deciding flow as a result, the ports that got the packet, and all of this
    in one sentence.
    """

    verdict: Verdict
    by: Optional[Row]
    outputs: list[Row]
    sentence: str


class Explainer:
    """Explains outcomes.

    :param knows_learned: whether the routes that the site has learned are known.
    """

    def __init__(self, southbound: Client, network: Network, knows_learned: bool) -> None:
        self._southbound, self._northbound, self._network, self._knows_learned = (
            southbound,
            network.northbound,
            network,
            knows_learned,
        )
        self.names = network.datapath_names()
        self.rows: dict[str, Row] = {}  # by flow

    def read(self, outcomes: Iterable[Outcome], whole: Iterable[Outcome]) -> None:
        """Read the Northbound rows that have decided some outcomes, and all rows on the paths of others."""
        steps, known = [step for outcome in whole for step in outcome.path], dict[str, str]()
        for outcome in outcomes:
            last = outcome.verdict.step
            steps += outcome.end or (
                [step for step in outcome.path if step is last or "_acl" in step.stage] if last else []
            )
            known |= outcome.hints
        steps = list({(step.datapath, step.flow): step for step in steps}.values())
        if self._northbound and steps:
            self.rows = rows_of(self._northbound, steps, {**hints(self._southbound, steps), **known})

    def allow_for_learning(self, outcome: Outcome) -> Outcome:
        """Return an outcome, or `unknown` if the packet lacks a route or receiver that the real network can learn."""
        last = outcome.verdict.step
        why = self._unknown_to_databases(last) if last and outcome.verdict.verdict in STOPPED else ""
        return replace(outcome, verdict=Verdict(UNKNOWN, [], last, why), seen=None) if why else outcome

    def _unknown_to_databases(self, last: Step) -> str:
        if (
            last.stage == "lr_in_ip_routing"
            and not last.priority
            and not self._knows_learned
            and last.datapath in self._learning
        ):
            return (
                "the router has no static route to the destination, but can learn one; "
                "set placement to a backup of the Southbound, or add a discard route"
            )
        if last.stage == "ls_in_l2_lkup" and "mcast" in last.match:
            return "the switch uses multicast snooping, and forwards the packet as soon as a host joins the group"
        if last.stage.startswith("ls_in_l2_") and last.datapath in self._learning:
            return "no port has the destination, but the switch learns hosts by EVPN, which only its chassis know"
        return ""

    @cached_property
    def _learning(self) -> set[str]:
        """The routers and switches that learn from a routing protocol."""
        routers, switches = native_rows(self._northbound, *_LEARNING) if self._northbound else ([], [])
        return {
            row["_uuid"]
            for row in (
                *filter(can_learn, routers),
                *(row for row in switches if "dynamic-routing-vni" in row["other_config"]),
            )
        }

    @cached_property
    def _disabled(self) -> set[str]:
        """The ports that are disabled. The tables of port security drop their packets."""
        return {row["name"] for row in native_rows(self._northbound, _DISABLED)[0]} if self._northbound else set()

    def explain(
        self, outcome: Outcome, sender: str, to: str, workloads: Optional[Mapping[str, str]] = None
    ) -> Explanation:
        """Explain an outcome whose rows have been read.

        :param workloads: the names that the sentence uses for ports.
        """
        verdict = replace(outcome.verdict)
        last = report.deciding_step(outcome.end or outcome.path, verdict.step, self.rows)
        by = report.to_result(last, self.names, self.rows) if last else None
        # then a later packet has ended
        stopped = verdict
        if last and verdict.verdict == DELIVERED:
            stopped = Verdict(DROPPED, reason=drop_reason(last), drop=drop_kind(last))
        if any("ct.inv" in step.match for step in outcome.end):
            stopped.drop = DropKind.INVALID_CONNECTION
            stopped.reason = (
                "connection tracking finds the packet invalid, for instance since it has not tracked the request"
            )
        else:
            report.explain_acl(stopped, by, self._northbound is not None)
        if (
            last
            and "port_sec" in last.stage
            and (port := last.outport if last.pipeline == "egress" else last.inport) in self._disabled
        ):
            stopped.drop = DropKind.PORT_DISABLED
            stopped.reason = f"the port {port} is disabled"
        if (
            last
            and verdict.verdict != UNKNOWN
            and (routers := disabled_routers(self._network, last.stage, last.inport))
        ):
            stopped.reason = f"{stopped.reason}; the router {' and '.join(routers)} is disabled"
        if stopped is not verdict:
            verdict.drop = stopped.drop
            verdict.reason += f": {report.outcome_text(stopped, [], by)}"
        outputs = report.delivered(self._network, verdict)
        named = [{"port": (workloads or {}).get(output["port"], output["port"])} for output in outputs]
        return Explanation(verdict, by, outputs, report.sentence(sender, to, verdict, named, by))


def disabled_routers(network: Network, stage: str, inport: str) -> list[str]:
    """Return the disabled routers of the switch in which a packet ends, if it finds no receiver there."""
    port = network.find(inport) if stage == "ls_in_l2_unknown" else None
    return [*network.disabled_routers(port["datapath"])] if port else []
