# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The deployment plan for database members, and the problems of a running cluster."""

from __future__ import annotations

import gzip
import hashlib
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base import untrusted_files
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.change import election_timer_steps
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.content import read_content
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.listeners import listener_operations
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import (
    ClusterError,
    database,
    patient,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member_state import observe
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.problems import inventory_problems
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import parse_status
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.databases import (
    cluster_plan,
    listeners,
    raft_addresses,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.deploy import plan

DB = "OVN_Northbound"


def addresses(*hosts: str) -> dict[str, str]:
    return {host: f"ssl:10.0.0.{host[1:]}:6643" for host in hosts}


def servers(*hosts: str) -> list[dict[str, Any]]:
    return [
        {"sid": f"000{host[1:]}", "address": address, "self": False, "alive": True}
        for host, address in addresses(*hosts).items()
    ]


def member(storage: str = "none", host: str = "c1", among: tuple[str, ...] = (), **said: Any) -> dict[str, Any]:
    """Return the result of internal_ovsdb_member_info: a host without a database, or a running member of a cluster of
    `among`.
    """
    clustered = storage == "clustered"
    status = {
        "quorate": True,
        "role": "follower",
        "servers": servers(*among),
        "election_timer": 10000,
        "status": "cluster member",
    }
    return {
        "database": DB,
        "file": "/var/lib/ovn/ovnnb_db.db",
        "socket": "/run/nb.sock",
        "control": "/run/nb.ctl",
        "storage": storage,
        "detail": "",
        "cid": "cid-1" if clustered else None,
        "sid": f"sid-{host}" if clustered else None,
        "address": addresses(host)[host] if clustered else None,
        "content": False,
        "running": clustered,
        "status": status if clustered else None,
        **said,
    }


def test_serial_adds_no_member() -> None:
    """The first batch has one host. The usual advice for unreached hosts would be wrong."""
    members = {DB: addresses("c1", "c2", "c3")}
    [refusal] = cluster_plan(members, "raft", {"c1": {DB: member()}}, in_batches=True)["refusals"]
    assert "Remove serial" in refusal
    assert "lost host" not in refusal
    running = {"c1": {DB: member("clustered", among=("c1", "c2", "c3"))}}
    assert cluster_plan(members, "raft", running, in_batches=True)["refusals"] == []


@pytest.mark.parametrize(
    ("found", "creates_empty"),
    [
        (member(), True),
        (member("standalone"), True),  # as the package leaves it
        (member(has_listeners_file=True), True),
        (member("standalone", content=True), False),
        (member("standalone", has_listeners_file=True), False),
        (member("standalone", listeners=[{"targets": ["ptcp:6641"]}]), False),
        (member("clustered", among=("c1",)), False),
    ],
)
def test_when_a_database_would_be_empty(found: dict[str, Any], creates_empty: bool) -> None:
    planned = cluster_plan({DB: addresses("c1")}, "raft", {"c1": {DB: found}})
    assert (DB in planned["creates_empty"]) == creates_empty


def test_first_backup_needs_the_answers_of_all_hosts() -> None:
    def without_backup(found: dict[str, Any]) -> list[str]:
        return cluster_plan({DB: addresses("c1", "c2", "c3")}, "raft", found)["without_backup"]

    found = {host: {DB: one} for host, one in cluster("c1", "c2", "c3").items()}
    assert without_backup(found) == [DB]
    assert without_backup({"c1": found["c1"]}) == []
    assert without_backup({**found, "leaving": {DB: member(has_backup=True)}}) == [DB]
    found["c3"][DB]["has_backup"] = True
    assert without_backup(found) == []


def cluster(*hosts: str) -> dict[str, dict[str, Any]]:
    return {host: member("clustered", host, hosts) for host in hosts}


def actions(result: dict[str, Any]) -> dict[str, str]:
    return {host: action["action"] for host, action in result["actions"].items()}


def test_first_host_creates_the_cluster() -> None:
    result = plan(DB, "raft", addresses("c1", "c2", "c3"), {host: member() for host in ("c3", "c2", "c1")})
    assert not result["refusals"]
    assert actions(result) == {"c1": "create", "c2": "join", "c3": "join"}
    assert result["actions"]["c2"] == {"action": "join", "cid": None, "remotes": ["ssl:10.0.0.1:6643"]}


def test_database_with_content_becomes_the_cluster() -> None:
    seen = {"c1": member("standalone"), "c2": member("standalone", content=True), "c3": member()}
    assert actions(plan(DB, "raft", addresses("c1", "c2", "c3"), seen)) == {"c1": "join", "c2": "create", "c3": "join"}


def test_existing_members_remain() -> None:
    result = plan(DB, "raft", addresses("c1", "c2", "c3"), cluster("c1", "c2", "c3"))
    assert set(actions(result).values()) == {"keep"}
    assert not result["refusals"]
    assert not result["warnings"]


def test_server_without_contact_to_its_leader_is_restarted() -> None:
    seen = cluster("c1", "c2", "c3")
    sids = {host: f"000{host[1:]}" for host in seen}
    for host, one in seen.items():
        one["sid"] = f"{sids[host]}-0000"
    seen["c1"]["status"].update(
        role="leader", servers=[{**server, "alive": server["sid"] != sids["c2"]} for server in servers(*seen)]
    )
    result = plan(DB, "raft", addresses(*seen), seen)
    assert (result["restart"], set(actions(result).values()), result["refusals"]) == (["c2"], {"keep"}, [])
    assert "the server on c2 is running, but does not respond to its leader" in result["warnings"][0].text
    assert (result["restart_first"], result["restart_last"]) == (["c2"], [])
    seen["c2"]["running"] = False
    assert plan(DB, "raft", addresses(*seen), seen)["restart"] == []


def restarts(result: dict[str, Any]) -> tuple[list[str], list[str]]:
    return result["restart_first"], result["restart_last"]


def test_servers_with_outdated_options_are_restarted_leader_last() -> None:
    seen = cluster("c1", "c2", "c3")
    seen["c1"]["status"]["role"] = "leader"
    assert restarts(plan(DB, "raft", addresses(*seen), seen)) == ([], [])
    assert restarts(plan(DB, "raft", addresses(*seen), seen, outdated=["c1", "c3"])) == (["c3"], ["c1"])


def test_failed_server_is_restarted() -> None:
    seen = cluster("c1", "c2", "c3")
    seen["c2"].update(failed=True, status=None)
    assert restarts(plan(DB, "raft", addresses(*seen), seen)) == (["c2"], [])


def test_only_running_servers_with_the_same_database_are_restarted() -> None:
    """Other servers are started with their new database, or stopped."""
    seen = {**cluster("c1", "c2"), "c3": member("standalone", running=True)}
    seen["c2"]["running"] = False
    leaving = cluster("c4")
    result = plan(DB, "raft", addresses("c1", "c2", "c3"), seen, leaving, outdated=["c1", "c2", "c3", "c4"])
    assert actions(result) == {"c1": "keep", "c2": "keep", "c3": "join", "c4": "leave"}
    assert restarts(result) == (["c1"], [])


def test_outdated_standalone_server_is_restarted() -> None:
    seen = {"c1": member("standalone", running=True)}
    assert restarts(plan(DB, "standalone", addresses("c1"), seen, outdated=["c1"])) == (["c1"], [])


def test_addresses_of_the_databases() -> None:
    """Only the last port of a database gives all permissions."""
    servers = [
        {"name": "NB", "ports": [6641], "raft_port": 6643},
        {"name": "SB", "ports": [6642, 16642], "raft_port": 6644},
    ]
    hosts = {"c1": {"ovn_address": "10.0.0.1"}, "c2": {"ovn_address": "fd00::2"}}
    assert raft_addresses(servers, ["c1", "c2"], hosts, tls=True) == {
        "NB": {"c1": "ssl:10.0.0.1:6643", "c2": "ssl:[fd00::2]:6643"},
        "SB": {"c1": "ssl:10.0.0.1:6644", "c2": "ssl:[fd00::2]:6644"},
    }
    for rbac, role in ((True, "ovn-controller"), (False, "")):
        found = listeners(servers, ["10.0.0.1"], tls=False, rbac=rbac, inactivity_probe=5)
        assert found["NB"] == [{"targets": ["ptcp:6641:10.0.0.1"], "role": "", "inactivity_probe": 5}]
        assert [(*one["targets"], one["role"]) for one in found["SB"]] == [
            ("ptcp:6642:10.0.0.1", role),
            ("ptcp:16642:10.0.0.1", ""),
        ]


def test_databases_share_one_plan() -> None:
    seen = cluster("c1", "c2", "c3")
    found = {host: {DB: seen[host], "OVN_Southbound": seen[host]} for host in ("c1", "c2")}
    wanted = {DB: addresses(*seen), "OVN_Southbound": addresses(*seen)}
    result = cluster_plan(
        wanted,
        "raft",
        found,
        outdated={"c1": [], "c2": ["OVN_Southbound"]},
        foreign_addresses={"c1": [], "c2": ["192.0.2.9", "192.0.2.9"]},
    )
    assert result["restart_first"] == {DB: [], "OVN_Southbound": ["c2"]}
    assert result["unreached"] == ["c3"]
    (refused,) = result["refusals"]
    assert refused.startswith("c2: no interface has the address 192.0.2.9. Correct ovn_address, ")


def test_unreachable_member_is_left_alone() -> None:
    seen = cluster("c1", "c2", "c3")
    del seen["c3"]
    result = plan(DB, "raft", addresses("c1", "c2", "c3"), seen)
    assert actions(result) == {"c1": "keep", "c2": "keep"}
    assert not result["refusals"]


def test_new_members_join_the_existing_cluster() -> None:
    seen = {**cluster("c1"), "c2": member(host="c2"), "c3": member("left", host="c3")}
    result = plan(DB, "raft", addresses("c1", "c2", "c3"), seen)
    assert not result["refusals"]
    assert result["actions"]["c2"] == {"action": "join", "cid": "cid-1", "remotes": ["ssl:10.0.0.1:6643"]}
    assert actions(result)["c3"] == "join"


def test_warning_while_the_cluster_has_an_even_size() -> None:
    result = plan(DB, "raft", addresses("c1", "c2"), {**cluster("c1"), "c2": member(host="c2")})
    assert actions(result)["c2"] == "join"
    assert "even number" in result["warnings"][0].text


def refusal(mode: str, hosts: tuple[str, ...], seen: dict[str, Any], leaving: dict[str, Any] | None = None) -> str:
    refusals = plan(DB, mode, addresses(*hosts), seen, leaving)["refusals"]
    assert len(refusals) == 1, refusals
    return str(refusals[0])


@pytest.mark.parametrize("count", [2, 4])
def test_new_cluster_with_an_even_size_is_rejected(count: int) -> None:
    hosts = tuple(f"c{number}" for number in range(1, count + 1))
    said = refusal("raft", hosts, {host: member(host=host) for host in hosts})
    assert f"{count} members ({', '.join(hosts)}) in the group ovn_central" in said
    assert f"Use {count - 1} or {count + 1}." in said


def test_too_many_members_are_rejected() -> None:
    hosts = tuple(f"c{number}" for number in range(1, 8))
    assert "Use 1, 3 or 5" in refusal("raft", hosts, {host: member(host=host) for host in hosts})


@pytest.mark.parametrize("there", [{}, {"c2": member("clustered", "c2", ("c2",))}], ids=["create", "join"])
def test_unreachable_host_prevents_changes_of_the_cluster(there: dict[str, Any]) -> None:
    assert "c3 is not reached by this run" in refusal(
        "raft", ("c1", "c2", "c3"), {"c1": member(), "c2": member(), **there}
    )


def test_two_clusters_are_rejected() -> None:
    seen = {**cluster("c1"), "c2": member("clustered", "c2", ("c2",), cid="cid-2"), "c3": member()}
    said = refusal("raft", ("c1", "c2", "c3"), seen)
    assert "cid-1 on c1" in said
    assert "cid-2 on c2" in said


def test_lost_member_must_be_removed_first() -> None:
    seen = {**cluster("c1", "c2", "c3"), "c3": member(host="c3")}
    assert "still has a server 0003 at ssl:10.0.0.3:6643" in refusal("raft", ("c1", "c2", "c3"), seen)


def test_messages_name_the_group_of_the_interconnection() -> None:
    seen = {**cluster("c1", "c2", "c3"), "c3": member("broken", "c3", detail="record 511")}
    (said,) = plan("OVN_IC_Northbound", "raft", addresses("c1", "c2", "c3"), seen)["refusals"]
    assert "ovsdb_cluster_member" in said
    assert (
        "in the group ovn_interconnect"
        in plan("OVN_IC_Northbound", "raft", addresses("c1", "c2"), {name: member(host=name) for name in ("c1", "c2")})[
            "refusals"
        ][0]
    )


def test_damaged_file_needs_an_operator() -> None:
    seen = {**cluster("c1", "c2", "c3"), "c3": member("broken", "c3", detail="record 511")}
    assert plan(DB, "raft", addresses("c1", "c2", "c3"), seen)["refusals"] == [
        "c3: /var/lib/ovn/ovnnb_db.db is damaged: record 511. Run northbound.ovn.replace_member with ovn_host=c3."
    ]


def test_joining_needs_a_majority() -> None:
    dead = member("clustered", "c1", ("c1",), running=False, status=None)
    assert "no member (c1) has a quorum" in refusal(
        "raft", ("c1", "c2", "c3"), {"c1": dead, "c2": member(), "c3": member()}
    )


@pytest.mark.parametrize(
    ("found", "said"),
    [
        (member("clustered", "c2", ("c2",)), "replace_member with ovn_host=c1"),
        (member("broken", detail="unexpected file format"), "unexpected file format"),
        (member(running=True), "only in memory"),
    ],
    ids=["address", "broken", "deleted"],
)
def test_contradictory_host_state_is_rejected(found: dict[str, Any], said: str) -> None:
    assert said in plan(DB, "raft", addresses("c1"), {"c1": found})["refusals"][0]


def test_database_with_content_is_never_abandoned() -> None:
    seen = {"c1": member("standalone", content=True), "c2": member("standalone", content=True), "c3": member()}
    assert "c2: /var/lib/ovn/ovnnb_db.db is a standalone" in refusal("raft", ("c1", "c2", "c3"), seen)


def test_standalone() -> None:
    assert actions(plan(DB, "standalone", addresses("c1"), {"c1": member()})) == {"c1": "create"}
    assert actions(plan(DB, "standalone", addresses("c1"), {"c1": member("standalone")})) == {"c1": "keep"}
    assert "the group ovn_central has 2 hosts (c1, c2)" in refusal(
        "standalone", ("c1", "c2"), {"c1": member(), "c2": member()}
    )
    assert "is a member of the Raft cluster cid-1" in refusal("standalone", ("c1",), cluster("c1"))


def test_leaving_members() -> None:
    everybody = cluster("c1", "c2", "c3")
    left = {"c3": everybody.pop("c3")}
    assert actions(plan(DB, "raft", addresses("c1", "c2"), everybody, left))["c3"] == "leave"
    gone = {"c3": member(host="c3")}
    assert actions(plan(DB, "raft", addresses("c1", "c2"), cluster("c1", "c2"), gone))["c3"] == "retire", (
        "a host without the database cannot keep it"
    )
    assert "does not reach c2" in refusal("raft", ("c1", "c2"), {"c1": everybody["c1"]}, left)
    assert "every host of the group ovn_central has ovn_databases_state=absent" in refusal("raft", (), {}, left)
    left["c3"]["status"]["quorate"] = False
    assert "its server has no quorum" in refusal("raft", ("c1", "c2"), everybody, left)


def test_healthy_cluster_has_no_problems() -> None:
    seen = cluster("c1", "c2", "c3")
    seen["c2"]["status"]["role"] = "leader"
    assert inventory_problems(DB, addresses("c1", "c2", "c3"), seen, 10000) == []


@pytest.mark.parametrize(
    ("break_it", "said"),
    [
        (lambda seen: seen["c1"].update(status=None), "does not respond"),
        (lambda seen: seen["c1"]["status"].update(quorate=False, leader="unknown"), "c1 has no leader"),
        (
            lambda seen: seen["c1"]["status"]["servers"].append({"sid": "beef", "address": "ssl:10.0.0.9:6643"}),
            "ovn_central",
        ),
        (
            lambda seen: seen["c1"]["status"]["servers"].append({"sid": "beef", "address": "ssl:10.0.0.2:6643"}),
            "2 servers have the address",
        ),
        (lambda seen: seen["c1"]["status"]["servers"].pop(), "c3 not in the cluster of c1"),
        (lambda seen: seen["c1"]["status"].update(election_timer=1000), "1000 ms instead of 10000 ms"),
        (lambda seen: seen["c1"].update(cid="cid-2"), "are in different clusters"),
        (lambda seen: seen["c1"]["status"].update(role="leader"), "both report that they are the leader"),
        (lambda seen: seen["c2"]["status"].update(role="follower"), "no member is the leader"),
    ],
    ids=["dead", "no quorum", "foreign", "ghost", "lacking", "timer", "split", "two leaders", "no leader"],
)
def test_problems_are_reported(break_it: Any, said: str) -> None:
    seen = cluster("c1", "c2", "c3")
    seen["c2"]["status"]["role"] = "leader"
    break_it(seen)
    found = inventory_problems(DB, addresses("c1", "c2", "c3"), seen, 10000)
    assert len(found) == 1, found
    assert said in found[0]


@pytest.mark.parametrize(
    ("current", "wanted", "steps"),
    [(1000, 10000, [2000, 4000, 8000, 10000]), (10000, 1000, [1000]), (10000, 10000, []), (8000, 16000, [16000])],
)
def test_election_timer_steps(current: int, wanted: int, steps: list[int]) -> None:
    assert election_timer_steps(current, wanted) == steps


def test_only_changed_listeners_are_written() -> None:
    wanted = [
        {"target": "pssl:6642:10.0.0.1", "role": "ovn-controller", "inactivity_probe": 60000},
        {"target": "pssl:16642:10.0.0.1", "role": "", "inactivity_probe": 60000},
    ]
    current = {row["target"]: {"_uuid": ["uuid", f"uuid-{row['target']}"], **row} for row in wanted}
    assert listener_operations(current, wanted) == []
    operations = listener_operations({}, wanted)
    assert [operation["op"] for operation in operations] == ["insert", "insert", "delete", "insert"]
    current[wanted[0]["target"]]["inactivity_probe"] = 5000
    assert [operation["op"] for operation in listener_operations(current, wanted)] == ["update", "delete", "insert"]
    # The configuration no longer refers to removed listeners.
    config = listener_operations(current, wanted[1:])[-1]
    assert config["row"] == {"connections": ["set", [["uuid", "uuid-pssl:16642:10.0.0.1"]]]}


STATUS = """\
ac8f
Name: OVN_Northbound
Cluster ID: 87c8 (87c89a2c-e694-4340-b958-c4b90e6f0529)
Server ID: ac8f (ac8f877d-9797-477d-a0e1-f62a9814cb93)
Address: ssl:[fd00::11]:6643
Status: cluster member
Role: leader
Term: 2
Leader: self
Vote: self

Last Election won: 226291 ms ago
Election timer: 10000
Log: [2, 8]
Entries not yet committed: 0
Entries not yet applied: 0
Connections: <-0db3 ->0db3
Disconnections: 0
Servers:
    ac8f (ac8f at ssl:[fd00::11]:6643) (self) next_index=3 match_index=7
    0db3 (0db3 at ssl:[fd00::12]:6643) next_index=8 match_index=7 last msg 1215 ms ago
"""


def test_parse_cluster_status() -> None:
    status = parse_status(STATUS)
    assert status["cid"] == "87c89a2c-e694-4340-b958-c4b90e6f0529"
    assert status["sid"] == "ac8f877d-9797-477d-a0e1-f62a9814cb93"
    assert status["quorate"]
    assert (status["role"], status["election_timer"], status["not_committed"]) == ("leader", 10000, 0)
    assert status["servers"] == [
        {"sid": "ac8f", "address": "ssl:[fd00::11]:6643", "self": True, "silent_ms": None, "alive": True},
        {"sid": "0db3", "address": "ssl:[fd00::12]:6643", "self": False, "silent_ms": 1215, "alive": True},
    ]


@pytest.mark.parametrize(
    ("before", "after"), [("Leader: self", "Leader: unknown"), ("Status: cluster member", "Status: joining cluster")]
)
def test_missing_majority_is_detected(before: str, after: str) -> None:
    assert not parse_status(STATUS.replace(before, after))["quorate"]


def test_failed_leader_is_not_the_leader() -> None:
    """After a disk error, a server still reports that it leads."""
    status = parse_status(STATUS.replace("Status: cluster member", "Status: failed"))
    assert (status["role"], status["quorate"]) == (None, False)


def test_election_timer_during_a_change() -> None:
    status = parse_status("Election timer: 1000 (changing to 2000)\n")
    assert (status["election_timer"], status["election_timer_next"]) == (1000, 2000)
    assert parse_status("Election timer: 1000\n")["election_timer_next"] is None


@pytest.mark.parametrize(
    ("complaint", "calls"),
    [
        ("ovsdb-client: transaction failed (End of file)", 2),
        ("ovsdb-client: unix:/run/nb.sock: error setting db_change_aware (Broken pipe)", 2),
        ('ovsdb-client: transaction returned error: "canceled"', 2),
        ("ovsdb-client: failed to connect to unix:/run/nb.sock (Connection refused)", 1),
    ],
)
def test_interrupted_connection_is_retried(complaint: str, calls: int) -> None:
    """For example, a server closes its connections when another member converts the database."""
    answers = [(1, "", complaint), (0, "done", "")]
    asked: list[list[str]] = []

    def run(command: list[str]) -> tuple[int, str, str]:
        asked.append(command)
        return answers[len(asked) - 1]

    assert patient(run)(["ovsdb-client"]) == answers[calls - 1]
    assert len(asked) == calls


def test_small_file_with_a_large_backup(tmp_path: Path) -> None:
    """It would fill the memory of the host."""
    text = b"{" + b" " * (20 << 20) + b"}"
    (tmp_path / "x.db.gz").write_bytes(
        gzip.compress(b"OVSDB JSON %d %s\n" % (len(text), hashlib.sha1(text).hexdigest().encode()) + text)
    )
    with pytest.raises(ClusterError, match="would unpack to more than 100 times its size"):
        read_content(str(tmp_path / "x.db.gz"))


@pytest.mark.parametrize(
    ("option", "runs_in", "unit"),
    [
        ("--unixctl=/run/ovn/ovnnb_db.ctl", "ovn-ovsdb-server-nb.service", "ovn-ovsdb-server-nb.service"),
        ("--unixctl=/run/ovn/ovnsb_db.ctl", "ovn-ovsdb-server-sb.service", None),
        ("-D", "ssh.service", None),
        ("--unixctl=/run/ovn/ovnnb_db.ctl", "cron.service", None),
    ],
)
def test_pid_file_names_no_other_service(
    option: str, runs_in: str, unit: str | None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The user of the server can write the pid file, and root stops the unit."""
    monkeypatch.setattr(untrusted_files, "unit_of", lambda *dummy: runs_in)
    (tmp_path / "ovnnb_db.ctl").touch()
    with subprocess.Popen(
        [sys.executable, "-c", "input('runs\\n')", option], stdin=subprocess.PIPE, stdout=subprocess.PIPE
    ) as process:
        assert process.stdout
        process.stdout.readline()  # before, its command line can be empty
        (tmp_path / "ovnnb_db.pid").write_text(f"{process.pid}\n")
        found = observe(lambda dummy: (1, "", ""), database(DB, str(tmp_path), str(tmp_path)))
        process.communicate(b"\n")
    assert found["unit"] == unit
