# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module ovsdb_cluster_info on clusters. Each test causes one of the problems that the module reports."""

from __future__ import annotations

import hashlib
import re
import socket
from collections.abc import Iterator
from pathlib import Path
from uuid import uuid4

import pytest
from ansible_collections.northbound.ovn.tests.support.database_host import DB, DatabaseHost, cluster, standalone
from ansible_collections.northbound.ovn.tests.support.fakes.resolver import Resolver, by_name
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.process import run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import oldest_and_newest, program, schemas
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority

SCHEMA = schemas("ovn-nb")[0]
NO_RESERVE = "only 2 of 3 servers are running. If one more stops"


@pytest.fixture(name="hosts")
def _hosts(directory: Path) -> Iterator[list[DatabaseHost]]:
    hosts = cluster(directory, SCHEMA, 3)
    yield hosts
    for host in hosts:
        host.stop()


def read(host: DatabaseHost, **args: object) -> Result:
    found = host.module("ovsdb_cluster_info", **{"schema": str(SCHEMA), **args})
    assert found["changed"] is False
    assert found.get("msg", "") == " ".join(found["problems"])
    return found


def wait_for_problems(host: DatabaseHost, *patterns: str) -> None:
    """Wait until a host reports these problems and no others. Others come and go while members reconnect."""

    def are_reported() -> bool:
        problems = read(host)["problems"]
        return len(problems) == len(patterns) and all(map(re.search, patterns, problems))

    wait_for(are_reported, f"{host.raft} reports exactly {patterns}")


@pytest.mark.slow
def test_healthy_cluster(hosts: list[DatabaseHost]) -> None:
    wait_for(
        lambda: all(server["alive"] for server in read(hosts[0])["cluster"]["status"]["servers"]),
        "the leader has contact to all members",
    )
    remotes = [host.remote for host in hosts]
    leader, follower, dummy = (read(host, remotes=remotes) for host in hosts)
    for found, host in ((leader, hosts[0]), (follower, hosts[1])):
        assert found["problems"] == []
        said = found["cluster"]
        assert (said["running"], said["model"], said["connected"], said["storage"], said["ghosts"]) == (
            True,
            "clustered",
            True,
            "ok",
            [],
        )
        assert said["sid"] == host.sid
        assert said["status"]["address"] == host.raft
        assert said["schema"] == {
            "version": said["schema"]["wanted"],
            "file": str(SCHEMA),
            "wanted": said["schema"]["wanted"],
            "needs_conversion": False,
        }
        assert {(server["sid"], server["address"], server["self"]) for server in said["status"]["servers"]} == {
            (other.sid[:4], other.raft, other is host) for other in hosts
        }
        assert all(server["alive"] for server in said["status"]["servers"])
    assert (leader["cluster"]["role"], follower["cluster"]["role"]) == ("leader", "follower")
    assert follower["cluster"]["status"]["leader"] == hosts[0].sid[:4]
    assert leader["cluster"]["status"]["term"] == follower["cluster"]["status"]["term"] == 1
    assert (leader["cluster"]["status"]["election_timer"], leader["cluster"]["status"]["not_committed"]) == (1000, 0)
    members = leader["members"]
    assert [members[host.remote]["sid"] for host in hosts] == [host.sid for host in hosts]
    assert [members[host.remote]["leader"] for host in hosts] == [True, False, False]
    assert {member["cid"] for member in members.values()} == {leader["cluster"]["cid"]}


@pytest.mark.slow
def test_number_of_clients(hosts: list[DatabaseHost]) -> None:
    before = read(hosts[1])["cluster"]["clients"]
    with socket.create_connection(("127.0.0.1", hosts[1].port)):
        wait_for(lambda: read(hosts[1])["cluster"]["clients"] == before + 1, "the new client is counted")


@pytest.mark.slow
def test_dead_servers(hosts: list[DatabaseHost]) -> None:
    dead = hosts[2].sid[:4]
    hosts[2].stop()
    for host in hosts[:2]:
        wait_for_problems(
            host, rf"{dead} at {hosts[2].raft} (was last heard from \d+ ms ago|does not respond)\. ", NO_RESERVE
        )
    (gone,) = [
        text
        for text in read(hosts[0], remotes=[host.remote for host in hosts])["problems"]
        if "does not respond" in text
    ]
    assert hosts[2].remote in gone
    hosts[1].stop()
    wait_for(lambda: not read(hosts[0])["cluster"]["connected"], "the majority is lost")
    found = read(hosts[0], remotes=[hosts[0].remote])
    assert found["cluster"]["status"]["quorate"] is False
    assert f"A leader needs 2 of 3 servers; known to be running: {hosts[0].raft}." in found["problems"][0]
    assert f"{hosts[0].remote} is disconnected from its cluster" in found["msg"]


@pytest.mark.slow
def test_leader_reports_a_hanging_server(hosts: list[DatabaseHost]) -> None:
    assert hosts[2].server
    hosts[2].server.pause()
    wait_for_problems(hosts[0], "was last heard from ", NO_RESERVE)
    hosts[2].server.resume()
    wait_for_problems(hosts[0])


@pytest.mark.slow
def test_ghost(hosts: list[DatabaseHost]) -> None:
    old = hosts[2].sid[:4]
    hosts[2].stop()
    hosts[2].file.unlink()
    run(program("ovsdb-tool"), "join-cluster", hosts[2].file, DB, hosts[2].raft, hosts[0].raft)
    hosts[2].start()
    wait_for(lambda: "Status: cluster member" in hosts[2].status(), "the host has joined again")
    for host in hosts[:2]:
        wait_for(lambda host=host: read(host)["cluster"]["ghosts"] == [old], f"{host.raft} reports the ghost")  # type: ignore[misc]
        found = read(host)
        assert f"{old} at {hosts[2].raft} is lost: another server runs at this address" in found["msg"]
        alive = {server["sid"]: server["alive"] for server in found["cluster"]["status"]["servers"]}
        assert alive[hosts[2].sid[:4]] is True


@pytest.mark.slow
def test_members_of_two_clusters(hosts: list[DatabaseHost], directory: Path) -> None:
    stranger = DatabaseHost(directory / "stranger")
    run(program("ovsdb-tool"), "create-cluster", stranger.file, SCHEMA, stranger.raft)
    stranger.start()
    try:
        wait_for(lambda: stranger.leads, "the other cluster has a leader")
        msg = read(hosts[0], remotes=[hosts[0].remote, stranger.remote])["msg"]
        assert "the members are in different clusters" in msg
        assert f"{hosts[0].remote} and {stranger.remote} both report that they are the leader" in msg
        assert f"{stranger.remote} is the server {stranger.sid}, which is not in the cluster of this host" in msg
    finally:
        stranger.stop()


@pytest.mark.slow
def test_standalone_and_schema(directory: Path) -> None:
    old, new = oldest_and_newest("ovn-nb")
    host = standalone(directory / "c1", old)
    try:
        found = read(host, schema=str(old))
        assert found["problems"] == []
        said = found["cluster"]
        assert (said["model"], said["role"], said["status"], said["cid"], said["storage"]) == (
            "standalone",
            None,
            None,
            None,
            "ok",
        )
        other = read(host, schema=str(new))
        assert other["cluster"]["schema"]["needs_conversion"] is True
        assert (
            f"the database has schema {said['schema']['version']}, but {new} has {other['cluster']['schema']['wanted']}"
            in other["msg"]
        )
        assert (
            "schema: the file /nowhere does not exist"
            in host.module("ovsdb_cluster_info", schema="/nowhere", fails="invalid_value")["msg"]
        )
    finally:
        host.stop()
    silent = read(host, schema=str(old))
    assert silent["cluster"] == {"running": False, "status": None}
    assert "does not respond" in silent["msg"]


def test_members_over_tls(directory: Path, ca: CertificateAuthority) -> None:
    identity = ca.identity("member")
    server = Ovsdb(directory, SCHEMA, port=free_port(), identity=identity)
    args = {"database": DB, "run_directory": str(directory), "remotes": server.remotes}
    try:
        assert (
            run_module("ovsdb_cluster_info", {**args, **identity.options()})["members"][server.remotes[0]]["connected"]
            is True
        )
        assert run_module("ovsdb_cluster_info", args)["members"][server.remotes[0]]["error"]
    finally:
        server.stop()


def test_members_with_host_names(directory: Path, resolver: Resolver) -> None:
    server = Ovsdb(directory, SCHEMA, port=free_port())
    resolver.hosts["localhost"] = ["127.0.0.2", "::1", "127.0.0.1"]
    named, unknown = by_name(server.remotes[0], "localhost"), "tcp:unknown.test:6641"
    args = {"database": DB, "run_directory": str(directory), "remotes": [unknown, named]}
    try:
        members = run_module("ovsdb_cluster_info", args)["members"]
    finally:
        server.stop()
    assert members[named]["connected"] is True
    assert f"cannot resolve the host name in {unknown}" in members[unknown]["error"]


@pytest.mark.slow
def test_member_with_inconsistent_data(hosts: list[DatabaseHost]) -> None:
    leader, follower = hosts[0], hosts[2]
    leader.insert("web")
    wait_for(lambda: follower.rows("Logical_Switch"), "the follower has the row")
    follower.stop()
    change_records(follower.file, leader.rows("Logical_Switch")["web"], str(uuid4()))
    follower.start()
    with Rpc(leader.socket) as rpc:
        rpc.transact(DB, {"op": "delete", "table": "Logical_Switch", "where": []})
    wait_for_problems(follower, r"\(ovsdb error: inconsistent data\)\. Remove it with northbound.ovn.remove_member")
    follower.appctl("cluster/leave", DB)
    wait_for(lambda: leader.status().count(" at tcp:") == 2, "the member has left")


def change_records(file: Path, old: str, new: str) -> None:
    """Replace a text in a database file, and correct the checksums."""

    def record(match: re.Match[bytes]) -> bytes:
        data = match[1].replace(old.encode(), new.encode())
        return b"OVSDB CLUSTER %d %s\n%s" % (len(data), hashlib.sha1(data).hexdigest().encode(), data)

    file.write_bytes(re.sub(rb"OVSDB CLUSTER \d+ [0-9a-f]{40}\n(.*\n)", record, file.read_bytes()))


def test_damaged_file(directory: Path) -> None:
    """After a full disk, a record commits an entry that was not written. The server keeps running."""
    (host,) = cluster(directory, SCHEMA, 1)
    files = {"data_directory": str(host.directory)}
    try:
        assert read(host, **files, check_file=True)["file"] == "ok"
        record = b'{"commit_index":99999}\n'
        with host.file.open("ab") as file:
            file.write(f"OVSDB CLUSTER {len(record)} {hashlib.sha1(record).hexdigest()}\n".encode() + record)
        assert read(host, **files)["file"] is None
        assert "northbound.ovn.replace_member" in read(host, **files, check_file=True)["msg"]
    finally:
        host.stop()
    found = read(host, **files)
    assert (found["fault"], found["file"]) == ("stopped", "damaged")
    host.file.unlink()
    assert read(host, **files)["file"] == "missing"
