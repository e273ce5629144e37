# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that remove and replace cluster members, and the changes that are rejected."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.databases import (
    member_steps,
    restart_check,
    restart_steps,
)

DB = "OVN_Northbound"


def at(host: str) -> str:
    return f"ssl:10.0.0.{host[1:]}:6643"


def member(host: str, servers: list[dict[str, Any]], **said: Any) -> dict[str, Any]:
    """Return the result of internal_ovsdb_member_info for a host whose member sees these servers.

    The first host is the leader.
    """
    sid = f"000{host[1:]}"
    status = {"quorate": True, "role": "leader" if host == "c1" else "follower", "sid": sid, "servers": servers}
    found = {
        "storage": "clustered",
        "file": "nb.db",
        "content": False,
        "running": True,
        "cid": "cid-1",
        "sid": sid,
        "address": at(host),
        "status": status,
    }
    found["stranded"] = False
    found["unit"] = "nb.service"
    return {**found, **said}


def without_member(storage: str = "none") -> dict[str, Any]:
    nothing = dict.fromkeys(("cid", "sid", "address", "status"))
    return {"storage": storage, "file": "nb.db", "content": False, "running": False, "stranded": False, **nothing}


def steps(
    operation: str,
    host: str,
    members: str,
    dead: Iterable[str] = (),
    also: Iterable[str] = (),
    found: dict[str, Any] | None = None,
    **addresses: str,
) -> dict[str, Any]:
    """Return the steps for a cluster of the hosts `members`.

    Those in `dead` are not running; `also` lists further hosts of the inventory.
    """
    everybody = members.split()
    servers = [{"sid": f"000{name[1:]}", "address": at(name), "alive": name not in dead} for name in everybody]
    seen = {name: {DB: member(name, servers)} for name in everybody if name not in dead} | {
        name: {DB: without_member()} for name in also
    }
    seen |= {name: {DB: there} if there else {} for name, there in (found or {}).items()}
    known = {name: addresses.get(name, at(name)) for name in [*everybody, *also]}
    return member_steps({DB: known}, operation, host.split(), seen)


def test_a_running_member_leaves() -> None:
    result = steps("remove", "c3", "c1 c2 c3")
    assert (result["leave"], result["remove"], result["refusals"]) == ({DB: ["c3"]}, {DB: []}, [])
    assert (result["going"], result["lost"], result["again"]) == (["c3"], [], False)
    assert result["notes"][0] == f"{DB}: c3 leaves the cluster."
    assert "even number" in result["notes"][1]


def test_a_dead_member_is_removed() -> None:
    result = steps("remove", "c3", "c1 c2 c3", dead=["c3"])
    assert (result["leave"], result["remove"], result["refusals"]) == ({DB: []}, {DB: ["0003"]}, [])
    assert (result["going"], result["lost"]) == (["c3"], ["c3"])


def test_dead_and_running_members_of_five() -> None:
    result = steps("remove", "c4 c5", "c1 c2 c3 c4 c5", dead=["c5"])
    assert (result["leave"], result["remove"], result["refusals"]) == ({DB: ["c4"]}, {DB: ["0005"]}, [])


def test_nothing_to_do() -> None:
    for operation, hosts, also in (("remove", "c4", ["c4"]), ("replace", "c3", []), ("add", "c3", [])):
        result = steps(operation, hosts, "c1 c2 c3", also=also)
        assert (result["leave"], result["remove"], result["refusals"]) == ({DB: []}, {DB: []}, [])
        assert result["notes"] == ["The members already have the wanted state."]


def test_advice_is_no_change() -> None:
    """A change locks out the certificates of the hosts."""
    for operation, host, also in (("remove", "c3", ["c3"]), ("replace", "c2", [])):
        result = steps(operation, host, "c1 c2", also=also)
        assert not result["changes"]
        assert result["notes"][0] == "The members already have the wanted state."
        assert "even number" in result["notes"][1]


def test_a_host_without_a_member_is_added() -> None:
    result = steps("add", "c2 c3", "c1", also=["c2", "c3"])
    assert result["refusals"] == []
    assert [note.partition(": ")[2] for note in result["notes"]] == [
        f"c2 joins the cluster at {at('c2')}.",
        f"c3 joins the cluster at {at('c3')}.",
    ]


def test_a_wiped_disk() -> None:
    """The dead server at the host's address is removed, and the host joins."""
    result = steps("replace", "c3", "c1 c2 c3", dead=["c3"], found={"c3": without_member()})
    assert (result["remove"], result["refusals"], result["going"], result["again"]) == ({DB: ["0003"]}, [], [], True)
    assert f"{DB}: c3 joins the cluster at {at('c3')}." in result["notes"]


def test_a_ghost_is_removed_and_the_running_member_stays() -> None:
    servers = [{"sid": f"000{number}", "address": at(f"c{number}"), "alive": True} for number in (1, 2, 3)]
    servers.append({"sid": "beef", "address": at("c3"), "alive": False})
    found = {host: member(host, servers) for host in ("c1", "c2", "c3")}
    result = steps("replace", "c3", "c1 c2 c3", found=found)
    assert (result["leave"], result["remove"], result["refusals"]) == ({DB: []}, {DB: ["beef"]}, [])


def test_a_changed_address() -> None:
    result = steps("replace", "c3", "c1 c2 c3", c3="ssl:10.0.0.99:6643")
    assert (result["leave"], result["remove"], result["refusals"]) == ({DB: ["c3"]}, {DB: []}, [])
    assert f"{DB}: c3 joins the cluster at ssl:10.0.0.99:6643." in result["notes"]


def test_an_old_address_that_is_unreachable() -> None:
    """The member still has its cluster's data, but the others cannot reach it at its old address."""
    servers = [{"sid": f"000{number}", "address": at(f"c{number}"), "alive": True} for number in (1, 2, 3)]
    for said in ({}, {"status": None, "running": False}):
        result = steps(
            "replace",
            "c3",
            "c1 c2 c3",
            c3="ssl:10.0.0.99:6643",
            found={"c3": member("c3", servers, stranded=True, **said)},
        )
        assert (result["leave"], result["aside"], result["remove"], result["refusals"]) == (
            {DB: []},
            {DB: ["c3"]},
            {DB: ["0003"]},
            [],
        )
        assert result["notes"][-1] == f"{DB}: c3 joins the cluster at ssl:10.0.0.99:6643."


def test_a_damaged_file() -> None:
    """No server can open it; a server that was running has stopped."""
    servers = [{"sid": f"000{number}", "address": at(f"c{number}"), "alive": True} for number in (1, 2, 3)]
    for operation, joins in (("replace", True), ("remove", False)):
        result = steps(operation, "c3", "c1 c2 c3", found={"c3": member("c3", servers, storage="broken", status=None)})
        assert (result["leave"], result["aside"], result["remove"], result["refusals"]) == (
            {DB: []},
            {DB: ["c3"]},
            {DB: ["0003"]},
            [],
        )
        assert (
            result["notes"][0]
            == f"{DB}: the member on c3 stops and its file is moved aside, because the file is damaged."
        )
        assert (f"{DB}: c3 joins the cluster at {at('c3')}." in result["notes"]) is joins


def test_another_host_replaces_a_lost_one() -> None:
    result = steps("replace", "c3", "c1 c2 c3", dead=["c3"], also=["c4"])
    assert (result["remove"], result["refusals"], result["going"]) == ({DB: ["0003"]}, [], ["c3"])
    assert f"{DB}: c4 joins the cluster at {at('c4')}." in result["notes"]


@pytest.mark.parametrize(
    ("given", "said"),
    [
        (
            ("remove", "c2", "c1 c2 c3", ["c3"], [], {"c3": without_member()}),
            "only 1 of the 2 remaining servers are running, but 2 are needed",
        ),
        (("remove", "c2", "c1 c2 c3", ["c3"]), "this run does not reach c3"),
        (("remove", "c1", "c1"), "no member would be left"),
        (("remove", "c3", "c1 c2 c3", [], [], {"c3": None}), "is unreachable for Ansible, but the server 0003"),
        (("remove", "c3", "c1 c2 c3", [], [], {"c3": without_member()}), "has no member's file, but the server 0003"),
        (("remove", "c3", "c1 c2 c3", [], ["c4"]), "c4 would join as well"),
        (
            ("remove", "c3", "c1 c2 c3", ["c3"], [], {"c3": {**without_member("clustered")}}),
            "c3 has the database file nb.db, but its server is not in contact",
        ),
        (("replace", "c3", "c1 c2 c3", ["c3"]), "there is no other host to replace it"),
        (("add", "c4", "c1 c2 c3", ["c3"], ["c4"]), "this run does not reach c3"),
        (("add", "c2", "", [], ["c1", "c2"]), "To create a new cluster, run northbound.ovn.deploy"),
        (
            ("add", "c3", "c1 c2 c3", ["c3"], [], {"c3": without_member()}),
            "northbound.ovn.replace_member with ovn_host=c3",
        ),
        (("add", "c4", "c1 c2 c3", [], ["c4", "c5"]), "c5 would join as well"),
    ],
    ids=[
        "quorum",
        "another one is lost",
        "the last",
        "lives",
        "unknown",
        "others join",
        "stopped",
        "no successor",
        "add",
        "no cluster",
        "ghost",
        "unnamed",
    ],
)
def test_rejected_changes(given: tuple[Any, ...], said: str) -> None:
    (refusal,) = steps(*given)["refusals"]
    assert said in refusal


def restarts(hosts: str, dead: Iterable[str] = (), **found: Any) -> dict[str, Any]:
    servers = [{"sid": f"000{name[1:]}", "address": at(name), "alive": name not in dead} for name in ("c1", "c2", "c3")]
    seen = {name: {DB: member(name, servers)} for name in ("c1", "c2", "c3")}
    return restart_steps(hosts.split(), {**seen, **found})


def test_the_leader_is_restarted_last() -> None:
    result = restarts("c1 c2 c3")
    assert result["refusals"] == []
    assert [step["host"] for step in result["order"]] == ["c2", "c3", "c1"]
    assert result["order"][0] == {"host": "c2", "name": DB, "unit": "nb.service"}
    assert [step["host"] for step in restarts("c3")["order"]] == ["c3"]


def test_a_standalone_server_is_restarted() -> None:
    alone = {**without_member("standalone"), "running": True, "unit": "nb.service"}
    result = restart_steps(["c1"], {"c1": {DB: alone}})
    assert ([step["host"] for step in result["order"]], result["refusals"]) == (["c1"], [])


def test_no_restart_with_unusable_files() -> None:
    for files, said in (
        ({"tls_problem": "it has expired"}, "the server on c1 would refuse all clients: it has expired"),
        ({"file_state": "missing"}, "nb.db on c1 is missing"),
        ({"file_state": "damaged"}, "nb.db on c1 is damaged"),
    ):
        found = {"c1": {DB: member("c1", [], **files)}}
        (refusal,) = restart_steps(["c1"], found)["refusals"]
        assert said in refusal
        assert restart_check(found) == {"refusals": [refusal]}
    assert restart_check({"c1": {DB: member("c1", [])}, "c2": {DB: without_member()}, "h1": {}}) == {"refusals": []}


def test_no_restart_if_all_hosts_are_unreachable() -> None:
    assert restart_steps(["c1"], {"c1": {}}) == {
        "order": [],
        "refusals": ["All hosts of the group ovn_central are unreachable."],
    }


def test_no_restart_if_a_member_is_missing() -> None:
    for given, said in (
        ({"c3": {}}, "no running server found on c3"),
        ({"c3": {DB: without_member()}}, "no running server found on c3"),
        ({"dead": ["c3"]}, f"0003 at {at('c3')} does not respond to the leader"),
        ({"c1": {DB: member("c2", [])}}, "none of c1, c2, c3 is a leader"),
    ):
        (refusal,) = restarts("c1 c2 c3", **given)["refusals"]
        assert said in refusal
