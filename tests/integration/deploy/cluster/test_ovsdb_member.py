# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules internal_ovsdb_member and internal_ovsdb_member_info, with files and servers of the test."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.file_format import MEMBER, read_records
from ansible_collections.northbound.ovn.tests.support.ovsdb import answers, free_port
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program, schemas
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT

DB = "OVN_Northbound"


class Host:
    """A host with a member: its directory, its addresses, and its server after start()."""

    def __init__(self, directory: Path) -> None:
        directory.mkdir()
        self.directory = directory
        self.file = directory / "ovnnb_db.db"
        self.socket = directory / "ovnnb_db.sock"
        self.raft = f"tcp:127.0.0.1:{free_port()}"
        self.clients = f"ptcp:{free_port()}:127.0.0.1"
        self.server: Daemon | None = None

    def __call__(self, *, check: bool = False, fails: str = "", **args: Any) -> Result:
        directories = {"data_directory": str(self.directory), "run_directory": str(self.directory)}
        listeners = [{"targets": [self.clients], "inactivity_probe": 30000}]
        schema = str(schemas("ovn-nb")[0])
        wanted = {"database": DB, "listeners": listeners, "schema": schema, **args}
        return run_module("internal_ovsdb_member", {**wanted, **directories}, check=check, fails=fails)

    def info(self, **args: Any) -> Result:
        directories = {"data_directory": str(self.directory), "run_directory": str(self.directory)}
        found = run_module("internal_ovsdb_member_info", {"databases": [DB], **directories, **args})
        assert found["changed"] is False
        return dict(found["members"][DB])

    def start(self) -> None:
        argv: list[str | Path] = [
            program("ovsdb-server"),
            f"--unixctl={self.directory / 'ovnnb_db.ctl'}",
            f"--remote=punix:{self.socket}",
            "--remote=db:Local_Config,Config,connections",
            self.file,
            self.directory / "ovnnb_listeners.db",
        ]
        self.server = Daemon(argv, self.directory, "server", lambda: answers(self.socket))

    def stop(self) -> None:
        if self.server:
            self.server.stop()
            self.server = None

    def listeners(self) -> list[str]:
        return run(program("ovs-appctl"), "-t", self.directory / "ovnnb_db.ctl", "ovsdb-server/list-remotes").split()

    def listens(self, target: str) -> bool:
        """Return whether a server accepts connections at a target."""
        method, dummy, rest = target.partition(":")
        port, dummy, address = rest.partition(":")
        remote = f"{method[1:]}:{address}:{port}"
        found = run(program("ovsdb-client"), f"--timeout={EVENT_TIMEOUT}", "list-dbs", remote, check=False)
        return DB in found


@pytest.fixture(name="hosts")
def _hosts(directory: Path) -> Iterator[list[Host]]:
    made = [Host(directory / f"c{number}") for number in (1, 2)]
    yield made
    for host in made:
        host.stop()


def test_host_without_a_member(hosts: list[Host]) -> None:
    found = hosts[0].info()
    assert (found["storage"], found["running"], found["status"]) == ("none", False, None)


def test_addresses_of_the_host(hosts: list[Host]) -> None:
    args = {"addresses": ["127.0.0.1", "192.0.2.99", "2001:db8::99"], "databases": [DB]}
    assert run_module("internal_ovsdb_member_info", args)["foreign_addresses"] == ["192.0.2.99", "2001:db8::99"]


@pytest.mark.slow
def test_files_of_a_running_server(hosts: list[Host]) -> None:
    host = hosts[0]
    host(create=True)
    host.start()
    wait_for(lambda: host.info()["running"], "the control socket responds")
    assert host.info(files=True)["file_state"] == "ok"
    host.file.unlink()
    assert host.info(files=True)["file_state"] == "missing"
    server = {"database": DB, "run_directory": str(host.directory)}
    assert (
        run_module(
            "ovsdb_cluster_info", {**server, "data_directory": str(host.directory), "schema": str(schemas("ovn-nb")[0])}
        )["file"]
        == "missing"
    )
    assert run_module("ovsdb_backup", {**server, "directory": str(host.directory / "backups")})["changed"]


@pytest.mark.slow
def test_standalone(hosts: list[Host]) -> None:
    host = hosts[0]
    assert host(create=True, check=True)["changed"] is True
    assert not host.file.exists()
    made = host(create=True)
    assert (made["action"], made["changed"]) == ("created", True)
    assert host(create=True)["changed"] is False
    assert host()["changed"] is False, "an existing database needs no `create`"
    host.start()
    assert host()["changed"] is False
    found = host.info()
    assert (found["storage"], found["running"], found["content"]) == ("standalone", True, False)
    assert host.listens(host.clients)


def test_nothing_is_created_without_request(hosts: list[Host]) -> None:
    assert "would split the database" in hosts[0](address=hosts[0].raft, fails="cluster_error")["msg"]
    assert not hosts[0].file.exists()


@pytest.mark.slow
def test_listeners_change_without_a_restart(hosts: list[Host]) -> None:
    host = hosts[0]
    host(create=True)
    host.start()
    other = f"ptcp:{free_port()}:127.0.0.1"
    wanted = [{"targets": [other], "role": "ovn-controller"}]
    changed = host(listeners=wanted, check=True)
    assert changed["changed"] is True
    assert changed["diff"]["after"]["listeners"] == [
        {"target": other, "role": "ovn-controller", "inactivity_probe": 60000}
    ]
    assert host.listens(host.clients)
    assert host(listeners=wanted)["changed"] is True
    assert host(listeners=wanted)["changed"] is False
    wait_for(
        lambda: host.listens(other) and not host.listens(host.clients), "the server listens at the new address only"
    )
    assert host(listeners=[])["changed"] is True
    wait_for(lambda: not host.listens(other), "the server does not listen")
    assert host(listeners=[])["changed"] is False


def test_listeners_before_the_database_file(hosts: list[Host]) -> None:
    other, host = hosts
    assert host(state="prepared", check=True)["changed"] is True
    assert host(state="prepared")["changed"] is True
    assert host(state="prepared")["changed"] is False
    assert not host.file.exists()
    other(create=True)
    other.file.rename(host.file)
    host.start()
    wait_for(lambda: host.listens(host.clients), "the server listens")


def test_relay(hosts: list[Host]) -> None:
    """A relay has no file of its own, only listeners."""
    source, host = hosts
    source(create=True)
    source.start()
    assert host(relay=True, check=True)["changed"] is True
    assert host(relay=True)["changed"] is True
    assert host(relay=True)["changed"] is False
    assert sorted(path.name for path in host.directory.iterdir() if path.suffix == ".db") == [
        "ovnnb_relay_listeners.db"
    ]
    argv: list[str | Path] = [
        program("ovsdb-server"),
        f"--unixctl={host.directory / 'ovnnb_relay_db.ctl'}",
        f"--remote=punix:{host.directory / 'ovnnb_relay_db.sock'}",
        "--remote=db:Local_Config,Config,connections",
        host.directory / "ovnnb_relay_listeners.db",
        f"relay:{DB}:unix:{source.socket}",
    ]
    host.server = Daemon(argv, host.directory, "relay", lambda: host.listens(host.clients))
    other = f"ptcp:{free_port()}:127.0.0.1"
    assert host(relay=True, listeners=[{"targets": [other]}])["changed"] is True
    wait_for(
        lambda: host.listens(other) and not host.listens(host.clients), "the relay listens at the new address only"
    )


def test_clients_with_a_role_cannot_change_the_listeners(hosts: list[Host]) -> None:
    host = hosts[0]
    host(create=True, listeners=[{"targets": [host.clients], "role": "ovn-controller"}])
    host.start()
    port = host.clients.split(":")[1]
    steal = '["Local_Config",{"op":"update","table":"Config","where":[],"row":{"connections":["set",[]]}}]'
    answer = run(program("ovsdb-client"), f"--timeout={EVENT_TIMEOUT}", "transact", f"tcp:127.0.0.1:{port}", steal)
    assert "permission error" in answer
    assert host.listens(host.clients)


@pytest.mark.slow
def test_cluster(hosts: list[Host]) -> None:
    first, second = hosts
    made = first(create=True, address=first.raft, election_timer=2000)
    assert made["action"] == "created"
    first.start()
    member = first.info(servers=1, timeout=EVENT_TIMEOUT)
    assert (member["storage"], member["address"]) == ("clustered", first.raft)
    assert (member["status"]["role"], member["status"]["election_timer"]) == ("leader", 2000)

    # the timer increases in steps and decreases at once, and only the leader changes it
    assert first(address=first.raft, election_timer=9000, check=True)["changed"] is True
    assert first.info()["status"]["election_timer"] == 2000
    assert first(address=first.raft, election_timer=9000)["changed"] is True
    assert first(address=first.raft, election_timer=9000)["changed"] is False
    assert first.info()["status"]["election_timer"] == 9000
    assert first(address=first.raft, election_timer=1000)["changed"] is True

    joining = {"address": second.raft, "join": [first.raft], "cid": member["cid"]}
    assert second(**joining, check=True)["action"] == "joined"
    assert not second.file.exists()
    assert second(**joining)["action"] == "joined"
    second.start()
    joined = second.info(servers=2, timeout=EVENT_TIMEOUT)
    assert joined["cid"] == member["cid"]
    assert {server["address"] for server in joined["status"]["servers"]} == {first.raft, second.raft}
    assert second(**joining)["changed"] is False
    assert second(address=second.raft, election_timer=5000)["changed"] is False, "only the leader changes the timer"

    # the module does not turn a member into a standalone database
    assert "it stays unchanged" in second(create=True, fails="cluster_error")["msg"]


@pytest.mark.slow
def test_leaving(hosts: list[Host], monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    first, second = hosts
    first(create=True, address=first.raft)
    first.start()
    second(address=second.raft, join=[first.raft])
    second.start()
    second.info(servers=2, timeout=EVENT_TIMEOUT)
    # On real hosts, systemd stops the server.
    systemctl = tmp_path / "systemctl"
    systemctl.write_text(f"#!/bin/sh\nexec {program('ovs-appctl')} -t {second.directory / 'ovnnb_db.ctl'} exit\n")
    systemctl.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    assert second(state="absent", unit="server", check=True)["changed"] is True
    left = second(state="absent", unit="server")
    assert left["action"] == "left"
    assert Path(left["moved"]).exists()
    assert not second.file.exists()
    assert second(state="absent")["changed"] is False
    assert [server["address"] for server in first.info(servers=1, timeout=EVENT_TIMEOUT)["status"]["servers"]] == [
        first.raft
    ]

    # the file of a former member is recognized
    Path(left["moved"]).rename(second.file)
    second.stop()
    assert second.info()["storage"] == "left"
    second(address=second.raft, join=[first.raft])
    second.start()
    assert second.info(servers=2, timeout=EVENT_TIMEOUT)["status"]["quorate"]


@pytest.mark.slow
def test_standalone_database_becomes_a_cluster(hosts: list[Host]) -> None:
    host = hosts[0]
    host(create=True)
    host.start()
    with Rpc(host.socket) as rpc:
        rpc.transact(DB, {"op": "insert", "table": "Logical_Switch", "row": {"name": "web"}})
    assert host.info()["content"] is True
    assert (
        "Set the option 'unit' to its systemd unit"
        in host(create=True, address=host.raft, fails="cluster_error")["msg"]
    )
    host.stop()
    made = host(create=True, address=host.raft)
    assert made["action"] == "created"
    assert ".standalone-" in made["moved"]
    assert Path(made["moved"]).exists()
    host.start()
    host.info(servers=1, timeout=EVENT_TIMEOUT)
    with Rpc(host.socket) as rpc:
        assert [row["name"] for row in rpc.select(DB, "Logical_Switch")] == ["web"]


def test_damaged_file_is_not_changed(hosts: list[Host]) -> None:
    hosts[0].file.write_text("nothing\n")
    found = hosts[0].info()
    assert found["storage"] == "broken"
    assert "unexpected file format" in found["detail"]
    assert "it stays unchanged" in hosts[0](create=True, fails="cluster_error")["msg"]
    assert hosts[0].file.read_text() == "nothing\n"


def log_of(records: Iterable[bytes]) -> bytes:
    """Return the content of a member's file with these records."""
    return b"".join(
        b"OVSDB CLUSTER %d %s\n%s" % (len(record), hashlib.sha1(record).hexdigest().encode(), record)
        for record in records
    )


@pytest.mark.slow
def test_log_with_a_gap_is_damaged(hosts: list[Host]) -> None:
    """After a full disk, the log can lack an entry, while the shorter record that commits it exists."""
    host = hosts[0]
    host(create=True, address=host.raft)
    host.start()
    host.info(servers=1, timeout=EVENT_TIMEOUT)
    with Rpc(host.socket) as rpc:
        rpc.transact(DB, {"op": "insert", "table": "Logical_Switch", "row": {"name": "web"}})
    assert (host.info()["storage"], host.info()["failed"]) == ("clustered", False)
    host.stop()
    with host.file.open("rb") as file:
        records = list(read_records(file, MEMBER))
    entry = max(number for number, record in enumerate(records) if b'"data"' in record)
    assert b'"commit_index"' in records[entry + 1]
    host.file.write_bytes(log_of(records[:entry] + records[entry + 1 :]))
    found = host.info()
    assert (found["storage"], found["running"], found["sid"] is None) == ("broken", False, False)
    assert "advances commit index" in found["detail"]

    # the server was killed during a write, which is not damage
    host.file.write_bytes(log_of(records) + b"OVSDB CLUSTER 500 ")
    assert host.info()["storage"] == "clustered"
    host.start()
    assert host.info(servers=1, timeout=EVENT_TIMEOUT)["status"]["quorate"]
