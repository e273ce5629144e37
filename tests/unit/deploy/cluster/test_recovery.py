# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The source from which a lost cluster is recreated, and the reasons to refuse this."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.databases import (
    conversion_plan,
    recovery_plan,
    restore_plan,
    serving_hosts,
)

NB, SB = "OVN_Northbound", "OVN_Southbound"
HOSTS = ["c1", "c2", "c3"]
FILE = "/var/lib/ovn/ovnnb_db.db"


def member(storage: str = "none", term: int = 0, index: int = 0, **said: Any) -> dict[str, Any]:
    """Return the result of internal_ovsdb_member_info for a host without a member, or without a majority of three."""
    clustered = storage == "clustered"
    servers = [{"sid": f"000{number}", "address": f"ssl:10.0.0.{number}:6643", "alive": None} for number in (1, 2, 3)]
    return {
        "file": FILE,
        "storage": storage,
        "detail": "",
        "cid": "cid-1" if clustered else None,
        "address": None,
        "content": False,
        "running": clustered,
        "status": {"quorate": False, "role": "candidate", "servers": servers} if clustered else None,
        "log": {"term": term, "index": index} if clustered else None,
        **said,
    }


def leader(*dead: int) -> dict[str, Any]:
    servers = [
        {"sid": f"000{number}", "address": f"ssl:10.0.0.{number}:6643", "alive": number not in dead}
        for number in (1, 2, 3)
    ]
    return member("clustered", 1, 1, status={"quorate": True, "role": "leader", "servers": servers})


def recovery(*members: dict[str, Any], hosts: Sequence[str] = tuple(HOSTS), **given: Any) -> dict[str, Any]:
    return recovery_plan(list(hosts), {host: {NB: found} for host, found in zip(HOSTS, members)}, **given)


def test_hosts_serve_different_databases() -> None:
    found = {"c1": {NB: leader()}, "c2": {NB: member()}, "c3": {SB: leader(), NB: leader()}}
    assert serving_hosts(found) == {NB: ["c1", "c3"], SB: ["c3"]}


def test_most_recent_log_is_used() -> None:
    five = [*HOSTS, "c4", "c5"]
    servers = [{"sid": host, "address": host, "alive": None} for host in five]
    status = {"quorate": False, "role": "candidate", "servers": servers}
    found = {host: {NB: member()} for host in five}
    found["c2"] = {NB: member("clustered", 3, 9, status=status)}
    found["c4"] = {NB: member("clustered", 4, 8, status=status)}
    plan = recovery_plan(five, found)
    assert plan["refusals"] == []
    assert plan["source"] == {NB: {"host": "c4", "contents": FILE}}
    assert "c2 up to entry 9 of term 3, c4 up to entry 8 of term 4" in plan["notes"][0]


def test_running_majority_remains() -> None:
    plan = recovery(leader(), leader(), leader())
    assert (plan["source"], plan["refusals"]) == ({}, [])
    assert "running on c1, c2, c3, and stays unchanged" in plan["notes"][0]
    assert recovery(member(), member("standalone", content=True), member())["refusals"] == [], (
        "an interrupted run continues"
    )
    assert recovery(leader(), member(), member())["source"][NB]["host"] == "c1", (
        "the leader has not detected yet that it is the only member"
    )


@pytest.mark.parametrize(
    ("members", "given", "said"),
    [
        ([leader(3), leader(3), member()], {}, "a majority is running .c1, c2., .* dead server 0003"),
        ([member("clustered"), member("clustered"), member()], {}, "c1, c2 are running, a majority of 3"),
        (
            [member("clustered"), member("clustered", running=False, status=None), member()],
            {},
            "c2 has a member's file, but its server is not running",
        ),
        ([member("clustered"), member()], {}, "does not reach c3.*ovn_host=c3"),
        ([member("clustered")], {"hosts": ["c1"]}, "has 3 servers, and the group ovn_central 1 hosts"),
        ([member(), member(), member()], {}, "northbound.ovn.restore"),
        (
            [member("clustered"), member("broken", detail="x"), member()],
            {"mode": "standalone"},
            "the group ovn_central has 3 hosts",
        ),
    ],
    ids=["running", "elects", "stopped", "unreachable", "unknown servers", "nothing left", "role refuses"],
)
def test_refusals(members: list[dict[str, Any]], given: dict[str, Any], said: str) -> None:
    plan = recovery(*members, **given)
    assert plan["source"] == {}
    (refusal,) = plan["refusals"]
    assert re.search(said, refusal), refusal


def test_lost_hosts_are_left_out() -> None:
    plan = recovery(member("clustered"), member(), hosts=["c1", "c2"], lost=["c3"])
    assert plan["refusals"] == [], "two remaining hosts are enough"
    assert plan["source"][NB]["host"] == "c1"


def test_members_of_a_running_cluster_are_not_locked_out() -> None:
    found = {"c1": {NB: leader()}, "c2": {NB: leader()}}
    for plan in recovery_plan(["c1", "c2"], found, ["c3"]), restore_plan(["c1", "c2"], found, {}, lost=["c3"]):
        (refusal,) = plan["refusals"]
        assert "declares c3 lost, but OVN_Northbound is running and has 3 members" in refusal


def test_hosts_outside_the_recreated_cluster_can_be_locked_out_again() -> None:
    found = {host: {NB: leader()} for host in HOSTS}
    assert recovery_plan(HOSTS, found, ["c4"])["refusals"] == []
    assert restore_plan(HOSTS, found, {}, lost=["c4"])["refusals"] == []


def backup(time: str, content: str = "then", **tables: int) -> dict[str, Any]:
    found = {name: {"rows": rows, "digest": str(rows)} for name, rows in tables.items()}
    return {"file": f"/var/backups/ovn/{time}", "time": time, "age": 7300, "content": content, "tables": found}


def restoration(
    members: list[dict[str, Any]], backups: dict[str, Any], database: str = NB, **now: Any
) -> dict[str, Any]:
    found = {host: {database: there} for host, there in zip(HOSTS, members)}
    return restore_plan(HOSTS, found, {host: {database: there} for host, there in backups.items()}, now=now)


def test_most_recent_backup_is_used() -> None:
    plan = restoration([member()] * 3, {"c1": backup("20260101"), "c2": backup("20260103"), "c3": backup("20260103")})
    assert plan["refusals"] == []
    assert plan["source"] == {NB: {"host": "c2", "contents": "/var/backups/ovn/20260103"}}
    assert "It returns to its state of 2 hours ago: c2:/var/backups/ovn/20260103" in plan["losses"][0]


def test_empty_backup_is_named() -> None:
    assert "has no switches" in restoration([member()] * 3, {"c1": backup("20260101")})["losses"][0]
    assert (
        "has no switches" not in restoration([member()] * 3, {"c1": backup("20260101", Logical_Switch=1)})["losses"][0]
    )


def test_backup_on_another_host() -> None:
    plan = restoration([member()] * 3, {"c2": backup("20260101"), "localhost": backup("20260103")})
    assert plan["source"] == {
        NB: {"host": "c1", "contents": "/var/backups/ovn/20260103", "brought": "/var/backups/ovn/20260103"}
    }


def test_a_running_database_is_restored_only_on_request() -> None:
    backups = {"c1": backup("20260101", Logical_Switch=2, ACL=1)}
    plan = restoration([leader()] * 3, backups)
    assert (plan["source"], plan["refusals"], plan["losses"]) == ({}, [], [])
    assert "ovn_restore_time" in plan["notes"][0]

    plan = restoration([leader()] * 3, backups, OVN_Northbound=backup("", "now", Logical_Switch=3, ACL=1))
    assert plan["source"][NB]["host"] == "c1"
    assert "Changed since then: Logical_Switch (3 rows, 2 then). It returns" in plan["losses"][0]

    plan = restoration([leader()] * 3, backups, OVN_Northbound=backup("", "then"))
    assert plan["source"] == {}, "the database already exists"
    assert "with the same content as c1:" in plan["notes"][0]


def test_a_remaining_member_has_newer_data() -> None:
    plan = restoration([member("clustered"), member(), member()], {"c2": backup("20260101")})
    assert "c1 still has all changes since the backup; northbound.ovn.recover_quorum keeps them" in plan["losses"][0]


def test_a_standalone_server_has_newer_data() -> None:
    backups = {"c1": backup("20260101")}
    assert (
        "c1 still has its file; start the server"
        in restoration([{**member("standalone"), "content": True}, member(), member()], backups)["losses"][0]
    )
    assert (
        "OVN_Northbound" not in restoration([{**member(), "running": True}, member(), member()], backups)["source"]
    ), "its data is only in memory"


def test_without_a_backup() -> None:
    (refusal,) = restoration([member()] * 3, {})["refusals"]
    assert "no intact backup" in refusal
    assert "run deploy with -e ovn_databases_start_empty=true" in refusal
    plan = restoration([member()] * 3, {"c1": None}, SB)
    assert plan["source"] == {SB: {"host": None, "contents": None}}
    assert "ovn-northd and ovn-controller fill it" in plan["losses"][0]


def test_no_restore_while_a_host_is_unreachable() -> None:
    assert "does not reach c3" in restoration([member(), member()], {"c1": backup("20260101")})["refusals"][0]


def conversion(*members: dict[str, Any]) -> dict[str, Any]:
    wanted = {host: f"ssl:10.0.0.{number}:6643" for number, host in enumerate(HOSTS, 1)}
    return conversion_plan({NB: wanted}, {host: {NB: found} for host, found in zip(HOSTS, members)})


def at(address: str, quorate: bool = True) -> dict[str, Any]:
    return member("clustered", address=address, status={"quorate": quorate, "servers": []})


def test_members_change_the_protocol() -> None:
    plain = [at(f"tcp:10.0.0.{number}:6643") for number in (1, 2, 3)]
    assert conversion(*plain) == {
        "moves": {NB: HOSTS},
        "client_protocols": [],
        "refusals": [],
        "notes": [f"{NB}: to TLS, one host at a time: c1, c2, c3"],
    }
    again = conversion(at("ssl:10.0.0.1:6643"), member(), plain[2])
    assert (again["moves"], again["refusals"]) == ({NB: ["c3", "c2"]}, []), "an interrupted run continues"
    assert conversion(*[at(f"ssl:10.0.0.{number}:6643") for number in (1, 2, 3)])["moves"] == {NB: []}
    assert conversion(member("standalone"), member(), member())["moves"] == {NB: []}, (
        "the role creates a cluster from it"
    )


@pytest.mark.parametrize(
    ("members", "said"),
    [
        ([at("tcp:10.0.0.9:6643"), at("ssl:10.0.0.2:6643"), at("ssl:10.0.0.3:6643")], "changes only the protocol"),
        (
            [at("tcp:10.0.0.1:6643"), at("tcp:10.0.0.2:6643", quorate=False), at("tcp:10.0.0.3:6643")],
            "no member in contact with the others found on c2",
        ),
        ([at("tcp:10.0.0.1:6643"), at("tcp:10.0.0.2:6643")], "found on c3"),
    ],
    ids=["address", "disconnected", "unreachable"],
)
def test_members_that_cannot_change_the_protocol(members: list[dict[str, Any]], said: str) -> None:
    assert said in " ".join(conversion(*members)["refusals"])
