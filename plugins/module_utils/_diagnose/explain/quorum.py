# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the servers that answer a question, also if their clusters have no quorum."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import ExitStack, closing
from typing import Optional

from ..._base.ovsdb.client import Client
from ..._base.ovsdb.connection import Tls
from ..._base.ovsdb.members import Poll
from ..._base.ovsdb.remotes import Server
from ..._base.program.run import Run
from ..._base.program.shell import Shell
from ..._base.text import few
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
    deadlines = {name: Client(name, servers, tls, timeout).deadline for name, servers in remotes.items() if servers}
    polls = {name: Poll(name, remotes[name], deadline) for name, deadline in deadlines.items()}
    members = {name: poll.best(leader_only) for name, poll in polls.items()}

    chosen = dict(remotes)
    without_quorum = {}
    for name, member in members.items():
        if not member.has_quorum:
            without_quorum[name] = str(member.server)
            folder = stack.enter_context(closing(Shell(run, "ovn-view"))).folder
            view = stack.enter_context(_view_of(member.server, folder, deadlines[name]))
            chosen[name] = [view.remote]
        elif member.is_leader or not leader_only:
            chosen[name] = polls[name].responding()

    if without_quorum:
        return chosen, [_no_quorum(without_quorum, remotes)]
    return chosen, []


def _view_of(server: Server, folder: str, deadline: float) -> CorrectingProxy:
    return CorrectingProxy(lambda: server, folder, None, deadline)


def _no_quorum(members: Mapping[str, str], remotes: Remotes) -> Fault:
    """Return the fault of some databases.

    :param members: the remote that is read instead, by database.
    """
    names = " and the ".join(name.removeprefix("OVN_") for name in members)
    verb = "have" if len(members) > 1 else "has"
    asked = []
    for name in members:
        asked += remotes[name]
    return Fault(
        Code.NO_QUORUM,
        f"The {names} {verb} no quorum, so no change reaches the chassis. They keep forwarding with their flows.",
        f"No member at {few(asked)} has answered that it is connected to its cluster. "
        f"This answer uses the last state of {' and '.join(members.values())}.",
        "Start the other members, and check the network between them. If they are lost for good, "
        "run northbound.ovn.recover_quorum.",
    )
