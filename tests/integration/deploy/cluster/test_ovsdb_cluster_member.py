# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module ovsdb_cluster_member on clusters of three and five, with members that are stopped, hanging or
disconnected, and with ghosts.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.database_host import DB, DatabaseHost, cluster, play, standalone
from ansible_collections.northbound.ovn.tests.support.process import run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program, schemas, suites
from ansible_collections.northbound.ovn.tests.support.runner import Result
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT

SCHEMA = schemas("ovn-nb")[0]
Make = Callable[..., list[DatabaseHost]]


@pytest.fixture(name="make")
def _make(directory: Path) -> Iterator[Make]:
    """Return a function that creates a cluster with a number of hosts."""
    made: list[DatabaseHost] = []

    def make(size: int, suite: str | None = None) -> list[DatabaseHost]:
        made.extend(cluster(directory, SCHEMA, size, suite))
        return list(made)

    yield make
    for host in made:
        host.stop()


def absent(host: DatabaseHost, **args: Any) -> Result:
    return host.module("ovsdb_cluster_member", **{"data_directory": str(host.directory), **args})


def servers(host: DatabaseHost) -> set[str]:
    """Return the beginning of the ids of all servers in a host's status."""
    return {line.split()[0] for line in host.status().partition("Servers:\n")[2].splitlines()}


def sids(*hosts: DatabaseHost) -> set[str]:
    return {host.sid[:4] for host in hosts}


def check_write(host: DatabaseHost, name: str) -> None:
    """Check that the cluster accepts a row."""
    host.insert(name)
    wait_for(lambda: name in host.rows("Logical_Switch"), "the row exists")


def rejoin_without_file(host: DatabaseHost, through: DatabaseHost) -> str:
    """Delete a member's file and let the host join again. Return the beginning of its old server id."""
    old = host.sid[:4]
    host.stop()
    host.file.unlink()
    run(program("ovsdb-tool"), "join-cluster", host.file, DB, host.raft, through.raft)
    host.start()
    wait_for(lambda: "Status: cluster member" in host.status(), "the host has joined again")
    return old


@pytest.mark.slow
def test_follower_leaves(make: Make) -> None:
    hosts = make(3)
    everybody, gone = sids(*hosts), hosts[2].sid
    planned = absent(hosts[2], leave=True, check=True)
    assert (planned["changed"], planned["action"], planned["sid"]) == (True, "left", gone)
    assert servers(hosts[0]) == everybody
    left = absent(hosts[2], leave=True)
    assert (left["action"], left["servers"], left["diff"]) == ("left", planned["servers"], planned["diff"])
    assert sorted(left["diff"]["before"]["servers"]) == sorted([*left["servers"], f"{gone[:4]} at {hosts[2].raft}"])
    for host in hosts[:2]:
        wait_for(lambda host=host: servers(host) == sids(*hosts[:2]), "two servers remain")
    check_write(hosts[0], "web")
    assert absent(hosts[2], leave=True)["changed"] is False
    hosts[2].stop()
    assert absent(hosts[2], leave=True)["changed"] is False, "the file of the stopped member has the same information"
    hosts[2].file.unlink()
    assert absent(hosts[2], leave=True)["changed"] is False


@pytest.mark.slow
def test_leader_leaves_but_last_member_does_not(make: Make) -> None:
    hosts = make(3)
    hosts[0].insert("web")
    assert absent(hosts[0], leave=True)["action"] == "left"
    wait_for(lambda: any(host.leads for host in hosts[1:]), "another member is the leader")
    leader, other = sorted(hosts[1:], key=lambda host: not host.leads)
    assert servers(leader) == sids(leader, other)
    assert absent(other, leave=True)["action"] == "left"
    wait_for(lambda: leader.leads and servers(leader) == sids(leader), "one server remains")
    assert set(leader.rows("Logical_Switch")) == {"web"}
    for check in (True, False):
        assert "this is the only member" in absent(leader, leave=True, check=check, fails="cluster_error")["msg"]
    check_write(leader, "db")


@pytest.mark.slow
@pytest.mark.parametrize("suite", suites().values())
def test_leader_leaves_immediately(make: Make, suite: str) -> None:
    """A leader that leaves would repeat its request only after the election timer.

    The module does not need that long.
    """
    hosts = make(3, suite)
    hosts[0].module("ovsdb_election_timer", election_timer=32000)
    assert absent(hosts[0], leave=True)["action"] == "left"
    check_write(hosts[1], "web")


@pytest.mark.slow
def test_two_members_leave_at_the_same_time(make: Make, directory: Path) -> None:
    hosts = make(5)
    options = {"database": DB, "leave": True, "run_directory": "{{ directory }}", "data_directory": "{{ directory }}"}
    for leaving, staying in ((hosts[3:], hosts[:3]), (hosts[1:3], hosts[:1])):
        assert play(directory, leaving, {"northbound.ovn.ovsdb_cluster_member": options}).count("changed=1") == 2
        for host in staying:
            wait_for(
                lambda host=host, staying=staying: servers(host) == sids(*staying), "only the other members remain"
            )
        check_write(hosts[0], f"row{len(staying)}")


@pytest.mark.slow
def test_no_member_leaves_without_a_remaining_majority(make: Make) -> None:
    hosts = make(3)
    gone = hosts[2].sid[:4]
    hosts[2].stop()
    wait_for(
        lambda: f"(->{gone})" in hosts[0].status() and f"(->{gone})" in hosts[1].status(),
        "the others have detected this",
    )
    for host in hosts[:2]:
        for check in (True, False):
            msg = absent(host, leave=True, check=check, fails="cluster_error")["msg"]
            assert "only 1 of the 2 remaining members are running" in msg
            assert f"Start or remove these first: {gone} at {hosts[2].raft}" in msg
    assert len(servers(hosts[0])) == 3
    check_write(hosts[0], "web")
    # without the dead server, there are two members, and one of them can leave
    assert absent(hosts[0], sid=gone)["action"] == "removed"
    assert absent(hosts[1], leave=True)["action"] == "left"
    check_write(hosts[0], "db")


@pytest.mark.slow
def test_no_member_leaves_while_another_one_hangs(make: Make) -> None:
    hosts = make(3)
    assert hosts[2].server
    hosts[2].server.pause()

    def silent() -> int:
        (said,) = re.findall(rf"at {hosts[2].raft}\) .* last msg (\d+) ms ago", hosts[0].status())
        return int(said)

    wait_for(lambda: silent() > 1000, "the member has been silent for longer than the election timer")
    assert (
        "only 1 of the 2 remaining members are running"
        in absent(hosts[0], leave=True, check=True, fails="cluster_error")["msg"]
    )
    hosts[2].server.resume()
    wait_for(lambda: silent() < 1000, "the member responds again")
    assert absent(hosts[0], leave=True, check=True)["changed"] is True


@pytest.mark.slow
def test_two_of_five_dead_servers_are_removed(make: Make) -> None:
    hosts = make(5)
    first, second = hosts[3].sid, hosts[4].sid[:4]
    for host in hosts[3:]:
        host.stop()
    everybody = servers(hosts[0])
    planned = absent(hosts[0], sid=first, check=True)
    assert (planned["changed"], planned["action"], planned["sid"]) == (True, "removed", first[:4])
    assert servers(hosts[0]) == everybody
    done = absent(hosts[0], sid=first)
    assert (done["action"], done["servers"], done["diff"]) == ("removed", planned["servers"], planned["diff"])
    assert servers(hosts[0]) == everybody - {first[:4]}
    for check in (True, False):
        assert absent(hosts[0], sid=first, check=check)["changed"] is False
    assert absent(hosts[0], address=hosts[4].raft)["sid"] == second
    assert absent(hosts[0], address=hosts[4].raft)["changed"] is False
    for host in hosts[:3]:
        wait_for(lambda host=host: servers(host) == sids(*hosts[:3]), "three servers remain")
    assert absent(hosts[1], address=hosts[4].raft)["changed"] is False
    check_write(hosts[0], "web")


def test_running_members_are_not_removed(make: Make) -> None:
    hosts = make(3)
    for given in ({"sid": hosts[1].sid}, {"sid": hosts[1].sid[:4].upper()}, {"address": hosts[1].raft}):
        for check in (True, False):
            assert (
                "is running: it was last heard from"
                in absent(hosts[0], check=check, fails="cluster_error", **given)["msg"]
            )
    assert "is the member on this host" in absent(hosts[0], sid=hosts[0].sid, fails="cluster_error")["msg"]
    assert "is the member on this host" in absent(hosts[1], address=hosts[1].raft, fails="cluster_error")["msg"]
    assert servers(hosts[0]) == sids(*hosts)


def test_follower_waits_and_names_the_leader(make: Make) -> None:
    hosts = make(3)
    gone = hosts[2].sid[:4]
    hosts[2].stop()
    assert absent(hosts[1], sid=gone, check=True)["changed"] is False
    msg = absent(hosts[1], sid=gone, timeout=EXPIRING_TIMEOUT, fails="cluster_error")["msg"]
    assert (
        f"is still in the cluster after {EXPIRING_TIMEOUT} s. Only the leader can do this: "
        f"run the task on all members, or on the host of {hosts[0].raft}"
    ) in msg
    assert len(servers(hosts[0])) == 3


def test_only_the_ghost_is_removed(make: Make) -> None:
    hosts = make(3)
    ghost = rejoin_without_file(hosts[2], hosts[0])
    living = sids(*hosts)
    wait_for(lambda: servers(hosts[0]) == living | {ghost}, "the ghost is listed")
    wait_for(
        lambda: (
            f"{ghost} at {hosts[2].raft} (dead)"
            in absent(hosts[0], address=hosts[2].raft, fails="cluster_error")["msg"]
        ),
        "the ghost is reported as dead",
    )
    msg = absent(hosts[0], address=hosts[2].raft, fails="cluster_error")["msg"]
    assert f"2 servers have the address {hosts[2].raft}" in msg
    assert f"{hosts[2].sid[:4]} at {hosts[2].raft} (running)" in msg
    assert "Set sid to the id of the server to remove" in msg
    assert "2 servers have the address" in absent(hosts[1], address=hosts[2].raft, fails="cluster_error")["msg"]
    assert "is running: it was last heard from" in absent(hosts[0], sid=hosts[2].sid, fails="cluster_error")["msg"]
    assert absent(hosts[0], sid=ghost)["action"] == "removed"
    for host in hosts:
        wait_for(lambda host=host: servers(host) == living, "no member lists the ghost")
    check_write(hosts[0], "web")
    wait_for(lambda: "web" in hosts[2].rows("Logical_Switch"), "the new member has the row")
    assert absent(hosts[0], sid=ghost)["changed"] is False


@pytest.mark.slow
def test_ghost_is_detected_immediately(make: Make) -> None:
    """A newer server at the same address is enough; the election timer does not need to pass."""
    hosts = make(3)
    hosts[0].module("ovsdb_election_timer", election_timer=32000)
    ghost = rejoin_without_file(hosts[2], hosts[0])
    assert absent(hosts[0], sid=ghost)["action"] == "removed"
    assert "is running: it was last heard from" in absent(hosts[0], address=hosts[2].raft, fails="cluster_error")["msg"]


@pytest.mark.slow
def test_no_removal_without_a_majority(make: Make) -> None:
    hosts = make(3)
    gone = hosts[2].sid[:4]
    for host in hosts[1:]:
        host.stop()
    wait_for(lambda: not hosts[0].leads, "the leader has stepped down")
    assert (
        "The cluster has no leader: a majority of its 3 servers must be running"
        in absent(hosts[0], sid=gone, timeout=EXPIRING_TIMEOUT, fails="cluster_error")["msg"]
    )
    assert "this member has no leader" in absent(hosts[0], leave=True, fails="cluster_error")["msg"]
    assert len(servers(hosts[0])) == 3


def test_host_without_a_member(directory: Path) -> None:
    host = standalone(directory / "c1", SCHEMA)
    assert absent(host, leave=True)["changed"] is False
    assert "is not a member of a cluster" in absent(host, sid="abcd", fails="cluster_error")["msg"]
    for wrong in ("abc", "abcde", "xyz1", "192.0.2.1"):
        assert "is not a valid server id" in absent(host, sid=wrong, fails="invalid_value")["msg"]
    assert "sid: must not be empty" in absent(host, sid="", fails="invalid_value")["msg"]
    host.stop()


def test_stopped_member_cannot_leave(make: Make) -> None:
    hosts = make(3)
    hosts[2].stop()
    assert "does not respond at" in absent(hosts[2], leave=True, fails="cluster_error")["msg"]


def test_member_leaves_only_on_request(make: Make) -> None:
    """If `sid` is undefined and omitted, no member leaves."""
    hosts = make(3)
    for given, said in (
        ({}, "sid, address, leave: one of them is required"),
        ({"leave": False}, "sid, address, leave: one of them is required"),
        ({"leave": True, "sid": hosts[1].sid}, "sid and leave: only one of them can be given"),
    ):
        for check in (True, False):
            failed = absent(hosts[0], check=check, fails="invalid_value", **given)
            assert failed["msg"].startswith(said)
            assert failed["failure"]["code"] == "invalid_value"
    assert servers(hosts[0]) == sids(*hosts)
