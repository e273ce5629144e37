# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Change a member: create its file, join and leave a cluster, move its file aside, change the election timer."""

from __future__ import annotations

import os
import time
from typing import Any

from ..._base.program.run import Run
from ..._base.time_limit import wait_until
from .member import ClusterError, Database, run_tool
from .removal import refuse_to_leave
from .server import member_status

# Seconds that a server may take to commit one step of the timer, and to leave. A lost election takes several election
# timers.
_PATIENCE = 30
_LEAVING = 180
# Seconds to wait until enough servers are running: a new leader does not know them yet, and other members may be
# leaving.
_SETTLING = 3


def stop_server(run: Run, db: Database, unit: str | None) -> None:
    """Stop the server that has the database file open."""
    if not unit:
        raise ClusterError(f"{db.file} is in use by a running server. Set the option 'unit' to its systemd unit.")
    run_tool(run, ["systemctl", "stop", unit])


def move_aside(db: Database, why: str, successor: str | None = None) -> str:
    """Rename the database file, or replace it by another file. The old file is kept, and a replacement is atomic."""
    target = f"{db.file}.{why}-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}"
    if successor:
        os.link(db.file, target)
        os.replace(successor, db.file)
    else:
        os.rename(db.file, target)
    return target


def create(run: Run, db: Database, address: str | None, election_timer: int | None, contents: str) -> None:
    """Create a standalone database, or the first member of a new cluster, from a schema or another database."""
    os.makedirs(db.data_directory, exist_ok=True)
    if address is None:
        run_tool(run, ["ovsdb-tool", "create", db.file, contents])
        return
    timer = [f"--election-timer={election_timer}"] if election_timer else []
    run_tool(run, ["ovsdb-tool", *timer, "create-cluster", db.file, contents, address])


def join(run: Run, db: Database, address: str, remotes: list[str], cid: str | None) -> None:
    """Create the file of a member that joins the cluster of these servers when its server starts."""
    os.makedirs(db.data_directory, exist_ok=True)
    known = [f"--cid={cid}"] if cid else []
    run_tool(run, ["ovsdb-tool", *known, "join-cluster", db.file, db.name, address, *remotes])


def leave(run: Run, db: Database, patience: int = _LEAVING, check_mode: bool = False) -> None:
    """Leave the cluster and wait until a majority has agreed. Fails if too few of the remaining servers are running."""
    deadline = time.monotonic() + min(patience, _SETTLING)

    def is_decided(status: dict[str, Any]) -> bool:
        return len(status["servers"]) == 1 or not refuse_to_leave(db.name, status)

    status = wait_until(lambda: member_status(run, db), deadline, 0.2, is_decided)
    refusal = refuse_to_leave(db.name, status)
    if refusal:
        raise ClusterError(refusal)
    if not check_mode:
        hand_over(run, db, status["election_timer"] / 1000)
        run_tool(run, ["ovs-appctl", "-T", "10", "-t", db.control, "cluster/leave", db.name])
        run_tool(run, ["ovsdb-client", "-t", str(patience), "wait", f"unix:{db.socket}", db.name, "removed"])


def hand_over(run: Run, db: Database, patience: float) -> None:
    """Transfer the leadership to another member, and wait until this member knows the new leader.

    A leader that leaves transfers the leadership as well, but asks to leave before there is a new leader. That fails,
    and up to Open vSwitch 3.5 it tries again only after a whole election timer. A follower leaves at once. The command
    has the name of a test, but does the same as the server before each snapshot. If it has no effect, leaving only
    takes longer.
    """

    def follows_a_leader() -> bool:
        status = member_status(run, db)
        if status.get("role") == "leader":
            run(["ovs-appctl", "-T", "10", "-t", db.control, "cluster/failure-test", "transfer-leadership"])
            return False
        return bool(status["quorate"])

    wait_until(follows_a_leader, time.monotonic() + patience, 0.05)


def election_timer_steps(current: int, wanted: int) -> list[int]:
    """The values to set in sequence. A server accepts at most twice the current value, and any lower value."""
    steps = []
    while current < wanted:
        current = min(current * 2, wanted)
        steps.append(current)
    return steps or ([wanted] if current > wanted else [])


def set_election_timer(run: Run, db: Database, member: dict[str, Any], wanted: int, check_mode: bool) -> bool:
    """Set the election timer of the cluster. Only the leader can do this; on other members nothing happens."""
    status = member["status"]
    if not status or not _leads(status):
        return False
    if check_mode:
        return bool(election_timer_steps(status["election_timer"], wanted))
    return bool(reach_election_timer(run, db, wanted, _PATIENCE, check_mode))


def reach_election_timer(run: Run, db: Database, wanted: int, patience: float, check_mode: bool) -> list[int]:
    """Wait until the cluster has the wanted election timer, and return the steps that this member made.

    The leader makes the steps, and the other members wait. The leader may change between two steps.
    """
    if check_mode:
        status = member_status(run, db)
        return election_timer_steps(status["election_timer"], wanted) if _leads(status) else []
    deadline = time.monotonic() + patience
    made: list[int] = []

    def is_reached(status: dict[str, Any]) -> bool:
        return not election_timer_steps(status["election_timer"], wanted)

    def read_and_step() -> dict[str, Any]:
        status = member_status(run, db)
        steps = election_timer_steps(status["election_timer"], wanted)
        # The next step must wait until the cluster has agreed on this one.
        is_ready = _leads(status) and status["election_timer_next"] is None
        if steps and is_ready and time.monotonic() < deadline and _change_election_timer(run, db, steps[0]):
            made.append(steps[0])
        return status

    status = wait_until(read_and_step, deadline, 0.1, is_reached)
    if not is_reached(status):
        raise ClusterError(
            f"{db.name}: the election timer is still {status['election_timer']} ms instead of {wanted} ms after "
            f"{patience:g} s. {find_leader(status)}"
        )
    return made


def _leads(status: dict[str, Any]) -> bool:
    return bool(status.get("role") == "leader" and status["quorate"])


def _change_election_timer(run: Run, db: Database, value: int) -> bool:
    """Propose a new value. Return false if this member has lost the leadership."""
    command = ["ovs-appctl", "-T", "10", "-t", db.control, "cluster/change-election-timer", db.name, str(value)]
    code, out, error = run(command)
    if code and member_status(run, db).get("role") == "leader":
        raise ClusterError(f"'{' '.join(command)}' failed: {(error or out).strip()}")
    return code == 0


def find_leader(status: dict[str, Any]) -> str:
    """A sentence that says where to run a command that only the leader accepts."""
    if status.get("leader") == "self":
        return "This member is the leader, but too few other members respond."
    for server in status["servers"]:
        if server["sid"] == status.get("leader"):
            return f"Only the leader can do this: run the task on all members, or on the host of {server['address']}."
    return f"The cluster has no leader: a majority of its {len(status['servers'])} servers must be running."
