# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the servers that answer a question, also if their clusters have no quorum."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import ExitStack, closing
from typing import Optional

from ..._base.errors import few
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.connection import Tls
from ..._base.ovsdb.members import Poll
from ..._base.program.run import Run
from ..._base.program.shell import Shell
from ..._ovn.fault import Code, Fault
from ..._verify.trace.view import CorrectingProxy

Remotes = Mapping[str, list[str]]  # by database


def readable(
    stack: ExitStack, run: Run, remotes: Remotes, tls: Optional[Tls], timeout: int, leader_only: bool
) -> tuple[Remotes, list[Fault]]:
    """Return the remotes to use, and the fault if a database has no quorum.

    Members that do not respond are left out, since ovn-trace would wait long for each. It also refuses a member without
    a quorum, and gets a view of it.
    """
    # a client checks the options
    deadlines = {name: Client(name, some, tls, timeout).deadline for name, some in remotes.items() if some}
    polls = {name: Poll(name, remotes[name], deadline) for name, deadline in deadlines.items()}
    members = {name: poll.best(leader_only) for name, poll in polls.items()}
    chosen = {
        name: [member.remote] if member.is_leader or not leader_only else remotes[name]
        for name, member in members.items()
    }
    lost = {name: member.remote for name, member in members.items() if not member.has_quorum}
    for name, remote in lost.items():
        folder = stack.enter_context(closing(Shell(run, "ovn-view"))).folder
        chosen[name] = [stack.enter_context(CorrectingProxy(remote, folder, None, deadlines[name])).remote]
    return {**remotes, **chosen}, [_fault(lost, remotes)] if lost else []


def _fault(lost: Mapping[str, str], remotes: Remotes) -> Fault:
    names = " and the ".join(name.removeprefix("OVN_") for name in lost)
    text = (
        f"The {names} {'have' if len(lost) > 1 else 'has'} no quorum, so no change reaches the chassis. "
        "They keep forwarding with their flows."
    )
    asked = few(remote for name in lost for remote in remotes[name])
    seen = (
        f"No member at {asked} has answered that it is connected to its cluster. "
        f"This answer uses the last state of {' and '.join(lost.values())}."
    )
    remedy = (
        "Start the other members, and check the network between them. If they are lost for good, "
        "run northbound.ovn.recover_quorum."
    )
    return Fault(Code.NO_QUORUM, text, seen, remedy)
