# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replace a verdict by `unknown` where it depends on something that the simulation cannot know."""

from __future__ import annotations

import re
from typing import Optional

from .balancers import list_of
from .parse import Step
from .verdict import DELIVERED, DROPPED, REJECTED, UNKNOWN, Verdict, translated

PORT_RANGE = re.compile(r"ct_dnat(?:_in_czone)?\([^,)]+, ?(\d+)(?:-(\d+))?\)")  # external_port_range
_STATELESS = "reg0[16] = 1;"
_NEW_PORT = re.compile(r"(?:tcp|udp|sctp)\.dst = \d+;")


def port_range(step: Step) -> Optional[str]:
    """Return the port or the range to which a NAT rule has changed the destination port; `None` for other steps."""
    ports = PORT_RANGE.search(" ".join(step.actions))
    if not ports or step.generated or not any(map(_NEW_PORT.fullmatch, step.actions)):
        return None
    first, last = ports.groups()
    return first if last in (None, first) else f"{first}-{last}"


def doubted(verdict: Verdict, path: list[Step], states: list[str]) -> Verdict:
    """Return the verdict, or `unknown` if it rests on an address or port that only connection tracking knows.

    :param states: the connection tracking states of the packet.
    """
    steps = [step for step in path if not step.generated]
    if any(_is_reply(state) for state in states):
        unsnat = _unresolved_unsnat(steps)
        if unsnat:
            reason = "only connection tracking knows to which host the reply to a connection with SNAT returns"
            return Verdict(UNKNOWN, [], unsnat, reason)
    if verdict.verdict == DELIVERED and (balancing := _balanced_while_stateless(steps)):
        reason = "a stateless rule keeps the packet from connection tracking, which the load balancer needs"
        return Verdict(UNKNOWN, [], balancing, reason)
    if verdict.verdict in (DROPPED, REJECTED):
        for step in steps:
            ports = port_range(step)
            if ports and "-" in ports:
                reason = (
                    f"connection tracking chooses a destination port in {ports}, and only the first one is simulated"
                )
                return Verdict(UNKNOWN, [], step, reason)
    return verdict


def _balanced_while_stateless(steps: list[Step]) -> Optional[Step]:
    """Return the step that balances a packet with connection tracking, after a stateless ACL has matched it."""
    is_stateless = False
    for step in steps:
        is_stateless |= step.stage == "ls_in_pre_acl" and _STATELESS in step.actions
        if is_stateless and any(map(list_of, step.actions)):
            return step
    return None


def _is_reply(state: str) -> bool:
    flags = state.split(",")
    return "rpl" in flags or "rel" in flags


def _unresolved_unsnat(steps: list[Step]) -> Optional[Step]:
    """Return the first step that undoes SNAT, if no rule of its router gives the packet a new destination."""
    for index, step in enumerate(steps):
        if "unsnat" not in step.stage or not step.changes:
            continue
        if not any(_has_new_destination(later, step) for later in steps[index:]):
            return step
    return None


def _has_new_destination(step: Step, unsnat: Step) -> bool:
    return step.datapath == unsnat.datapath and any(change["type"] == "dnat" for change in translated(step))
