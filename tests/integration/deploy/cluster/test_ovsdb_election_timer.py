# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module ovsdb_election_timer on the members of a cluster."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.database_host import DB, DatabaseHost, cluster, play, standalone
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.support.runner import Result
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT

SCHEMA = schemas("ovn-nb")[0]


@pytest.fixture(name="hosts")
def _hosts(directory: Path) -> Iterator[list[DatabaseHost]]:
    hosts = cluster(directory, SCHEMA, 3)
    yield hosts
    for host in hosts:
        host.stop()


def timer(host: DatabaseHost, value: int, **args: Any) -> Result:
    return host.module("ovsdb_election_timer", election_timer=value, **args)


def has(host: DatabaseHost) -> int:
    (line,) = [line for line in host.status().splitlines() if line.startswith("Election timer: ")]
    return int(line.split()[2])


@pytest.mark.slow
def test_timer_increases_in_steps_and_decreases_at_once(hosts: list[DatabaseHost]) -> None:
    leader = hosts[0]
    planned = timer(leader, 9000, check=True)
    assert (planned["changed"], planned["steps"], planned["election_timer"]) == (True, [2000, 4000, 8000, 9000], 1000)
    assert planned["diff"] == {"before": {"election_timer": 1000}, "after": {"election_timer": 9000}}
    assert has(leader) == 1000
    done = timer(leader, 9000)
    assert (done["changed"], done["steps"], done["diff"]) == (True, planned["steps"], planned["diff"])
    for host in hosts:
        assert timer(host, 9000)["changed"] is False
        assert has(host) == 9000
        assert timer(host, 9000, check=True)["changed"] is False
    assert timer(leader, 1000, check=True)["steps"] == [1000]
    assert timer(leader, 1000)["steps"] == [1000]
    assert has(leader) == 1000


def test_follower_waits_and_names_the_leader(hosts: list[DatabaseHost]) -> None:
    assert timer(hosts[1], 4000, check=True)["changed"] is False
    failed = timer(hosts[1], 4000, timeout=EXPIRING_TIMEOUT, fails="cluster_error")
    assert f"still 1000 ms instead of 4000 ms after {EXPIRING_TIMEOUT} s" in failed["msg"]
    assert f"on the host of {hosts[0].raft}" in failed["msg"]


@pytest.mark.slow
def test_all_members_in_one_task(hosts: list[DatabaseHost], directory: Path) -> None:
    options = {"database": DB, "run_directory": "{{ directory }}", "election_timer": 6000}
    done = play(directory, hosts, {"northbound.ovn.ovsdb_election_timer": options})
    assert done.count("changed=1") == 1, done
    assert [has(host) for host in hosts] == [6000] * 3


@pytest.mark.slow
def test_no_majority(hosts: list[DatabaseHost]) -> None:
    for host in hosts[1:]:
        host.stop()
    wait_for(lambda: not hosts[0].leads, "the leader has stepped down")
    assert (
        "The cluster has no leader: a majority of its 3 servers must be running"
        in timer(hosts[0], 4000, timeout=EXPIRING_TIMEOUT, fails="cluster_error")["msg"]
    )


def test_wrong_input(directory: Path) -> None:
    host = standalone(directory / "c1", SCHEMA)
    assert "is not a member of a cluster" in timer(host, 4000, fails="cluster_error")["msg"]
    for value in (99, 600001):
        assert "must be between 100 and 600000 milliseconds" in timer(host, value, fails="invalid_value")["msg"]
    host.stop()
    assert "does not respond at" in timer(host, 4000, fails="cluster_error")["msg"]
