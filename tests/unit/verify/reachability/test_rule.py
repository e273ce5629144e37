# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule that decides between real packets and ovn-trace, and the search for all paths of a packet."""

from __future__ import annotations

from typing import Optional

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._verify.reachability.expect import Check
from ansible_collections.northbound.ovn.plugins.module_utils._verify.reachability.outcomes import Outcome
from ansible_collections.northbound.ovn.plugins.module_utils._verify.reachability.reachability import meets
from ansible_collections.northbound.ovn.plugins.module_utils._verify.reachability.rule import (
    PACKETS,
    SIMULATION,
    Observation,
    Stop,
    who_is_right,
)
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.conversation import ConversationResult
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.flow_reports import (
    Event,
    FlowReport,
    end_of,
)
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.paths import MOST, Choices, explore
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.addressing import Request
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.parse import Step
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.verdict import Verdict

P, S = PACKETS, SIMULATION


def ended(stage: str, is_rule: bool = False, **more: str) -> Observation:
    return Observation(stop=Stop([Step("", "ingress", "vm", "", (), 0, stage)], {}, is_rule), **more)


# Who is right if ovn-trace says dropped, delivered, unresolved, unknown, or nothing.
@pytest.mark.parametrize(
    ("seen", "right"),
    [
        (Observation(connects=True), [P, P, P, P, P]),
        (Observation(arrived=["db"]), [P, P, P, P, P]),
        (ended("ls_out_acl", is_rule=True), [P, P, P, P, P]),
        (Observation(obstacle="gw1 has failed"), [P, P, P, P, P]),
        (ended("lr_in_ip_routing"), [P, None, None, P, P]),
        (ended("lr_in_arp_request"), [P, None, P, P, P]),
        (Observation(), [S, None, None, None, None]),
        (Observation(was_sent=False), [None, None, None, None, None]),
        (Observation(doubt="no programs"), [S, S, S, S, None]),
        (ended("ls_out_acl", is_rule=True, doubt="another zone"), [S, S, S, S, None]),
    ],
)
def test_who_is_right(seen: Observation, right: list[Optional[str]]) -> None:
    simulated = [*([Verdict(verdict)] for verdict in ("dropped", "delivered", "unresolved", "unknown")), []]
    assert [who_is_right(seen, verdicts)[0] for verdicts in simulated] == right


@pytest.mark.parametrize(
    "outcome",
    [Outcome(Verdict("unknown")), Outcome(Verdict("delivered"), seen=Observation(arrived=["db"]))],
    ids=["unknown", "no reply"],
)
@pytest.mark.parametrize("expect", ["allow", "deny"])
def test_outcomes_that_meet_no_expectation(outcome: Outcome, expect: str) -> None:
    assert not meets(Check(0, "", Request("web", "10.0.0.2"), expect, None), outcome)


def _sighting(event: Event, stage: str, datapath: str) -> FlowReport:
    return FlowReport(
        event,
        bytes(14),
        {"pipeline": "egress" if "_out_" in stage else "ingress", "external_ids": {"stage-name": stage}},
        datapath,
        "vm",
        "other",
    )


def test_one_copy_of_a_flood_decides_nothing() -> None:
    flood, copy = (
        _sighting(Event.FLOODS, "ls_in_l2_unknown", "vlan"),
        _sighting(Event.DROPS, "ls_out_apply_port_sec", "vlan"),
    )
    assert [end_of(seen)[-1].is_decisive for seen in ([copy], [flood, copy])] == [True, False]
    for later in (_sighting(Event.DROPS, "ls_out_acl", "db"), _sighting(Event.DROPS, "lr_in_ip_routing", "router")):
        assert end_of([flood, copy, later]) == [later]


def test_each_path_is_tried_once() -> None:
    """Two questions share a router with two routes.

    Only its second route leads to a load balancer with three backends.
    """
    router, balancer = ("h1", 1), ("h2", 1)

    def ask(choices: Choices, numbers: list[int]) -> list[ConversationResult]:
        met = {router: 2, **({balancer: 3} if choices.get(router) else {})}
        return [
            ConversationResult(reason="".join(str(choices.get(group, 0)) for group in met), choices=met)
            if number
            else ConversationResult()
            for number in numbers
        ]

    assert [sorted(answer.reason for answer in some) for some in explore(3, ask)] == [
        [""],
        *[["0", "10", "11", "12"]] * 2,
    ]


def test_too_many_paths() -> None:
    ((first, last),) = explore(
        1, lambda choices, numbers: [ConversationResult(connects=True, choices={("h1", 1): MOST + 1})]
    )
    assert first.connects
    assert last.doubt


def test_silence_is_no_drop_if_one_simulated_path_passes() -> None:
    assert who_is_right(Observation(), [Verdict("dropped"), Verdict("delivered")]).right is None


@pytest.mark.parametrize(("replier", "is_met"), [("db", True), ("impostor", False), (None, False)])
def test_allow_needs_the_reply_of_the_named_port(replier: Optional[str], is_met: bool) -> None:
    outcome = Outcome(Verdict("delivered"), seen=Observation(connects=True, answered_by=replier))
    assert meets(Check(0, "", Request("web", "db"), "allow", "db"), outcome) is is_met
