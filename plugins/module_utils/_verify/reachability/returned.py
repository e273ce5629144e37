# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize a packet from the internet that was offered to a router which does not lead to its destination.

Such a router sends it back unchanged. That tells nothing: the packets through the other uplinks decide.
"""

from __future__ import annotations

from collections.abc import Sequence

from ..._ovn.graph.ports import Network
from ..trace.balancers import balanced
from ..trace.verdict import DELIVERED, UNRESOLVED, translated
from .expect import Check
from .outcomes import Outcome
from .rule import STOPPED


def is_returned(network: Network, check: Check, outcomes: Sequence[Outcome]) -> bool:
    """Return whether a packet from the internet leaves where it has entered OVN, on each path that does not stop it."""
    request = check.request
    passing = [outcome for outcome in outcomes if outcome.verdict.verdict not in STOPPED]
    if not passing or not check.words or network.port(request.sender, "from")["type"] != "localnet":
        return False
    return all(_leaves_unchanged(outcome, request.sender) for outcome in passing)


def _leaves_unchanged(outcome: Outcome, port: str) -> bool:
    verdict = outcome.verdict
    if verdict.verdict not in (DELIVERED, UNRESOLVED) or [output.port for output in verdict.outputs] != [port]:
        return False
    return bool(outcome.path) and not any(translated(step) or balanced(step) for step in outcome.path)
