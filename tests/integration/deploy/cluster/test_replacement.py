# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The internal_ovsdb_member module replaces or discards the files of lost clusters."""

from __future__ import annotations

import json
import os
import shutil
import socket
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.file_format import read_log
from ansible_collections.northbound.ovn.tests.support.database_host import DB, DatabaseHost, cluster, standalone
from ansible_collections.northbound.ovn.tests.support.process import run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program, schemas
from ansible_collections.northbound.ovn.tests.support.runner import Result

SCHEMA = schemas("ovn-nb")[0]


@pytest.fixture(name="hosts")
def _hosts(directory: Path) -> Iterator[list[DatabaseHost]]:
    hosts = cluster(directory, SCHEMA, 3)
    yield hosts
    for host in hosts:
        host.stop()


@pytest.fixture(name="other")
def _other(directory: Path) -> Iterator[DatabaseHost]:
    """A host without a database."""
    host = DatabaseHost(directory / "other")
    yield host
    host.stop()


def put(host: DatabaseHost, **args: Any) -> Result:
    return host.module("internal_ovsdb_member", state="replaced", data_directory=str(host.directory), **args)


def discard(host: DatabaseHost, **args: Any) -> Result:
    return host.module("internal_ovsdb_member", state="discarded", data_directory=str(host.directory), **args)


def databases(host: DatabaseHost) -> list[str]:
    """Return the database files on a host, with incomplete ones, without the time in their names."""
    return sorted(
        name.partition("-2")[0] for name in os.listdir(host.directory) if name.startswith(("ovnnb_db.db", ".replacing"))
    )


@pytest.mark.slow
def test_data_of_the_last_member_is_kept(hosts: list[DatabaseHost]) -> None:
    last, *lost = hosts
    last.insert("web", "db")
    uuids = last.rows("Logical_Switch")
    for host in lost:
        host.stop()
    last.server.kill()  # type: ignore[union-attr]
    with last.file.open("ab") as file:
        # the incomplete record that a crash leaves
        file.write(b"OVSDB CLUSTER 500 71322bbe51b877c9ee31d284b2d9501bb5d488b8\n{")
    log = read_log(str(last.file))
    for check in (True, False):
        assert put(last, contents=str(last.file), check=check)["action"] == "replaced"
    assert databases(last) == ["ovnnb_db.db", "ovnnb_db.db.replaced"]
    assert put(last, contents=str(last.file))["changed"] is False, "the file no longer belongs to a member"
    last.start()
    assert last.rows("Logical_Switch") == uuids
    # The logs of the other members are not newer, and their files are moved away.
    assert all(
        (there.term, there.index) <= (log.term, log.index) for there in (read_log(str(host.file)) for host in lost)
    )
    for host in lost:
        assert discard(host, check=True)["action"] == "removed"
        assert Path(discard(host)["moved"]).exists()
        assert not host.file.exists()
        assert discard(host)["changed"] is False


@pytest.mark.slow
def test_rolled_back_write_is_not_restored(hosts: list[DatabaseHost], other: DatabaseHost) -> None:
    first, *others = hosts
    first.insert("web")
    write = {"op": "insert", "table": "Logical_Switch", "row": {"name": "alone"}}
    with socket.socket(socket.AF_UNIX) as client:
        client.connect(str(first.socket))
        for host in others:
            host.server.kill()  # type: ignore[union-attr]
        # Only the leader gets this write, which it cannot acknowledge.
        client.sendall(json.dumps({"id": 1, "method": "transact", "params": [DB, write]}).encode())
        wait_for(lambda: b'"alone"' in first.file.read_bytes(), "the leader has stored the write")
        first.server.kill()  # type: ignore[union-attr]
    for host in others:
        host.start()
    wait_for(lambda: any(host.leads for host in others), "the others have elected a leader")
    next(host for host in others if host.leads).insert("db")
    first.start()
    wait_for(lambda: set(first.rows("Logical_Switch")) == {"web", "db"}, "the first member has the data of the others")
    logs = [read_log(str(host.file)) for host in hosts]
    assert len({(log.term, log.index) for log in logs}) == 1
    for host in hosts:
        host.stop()
    assert b'"alone"' in first.file.read_bytes(), "the file still contains the write"
    shutil.copy(first.file, other.file)
    put(other, contents=str(other.file))
    other.start()
    assert set(other.rows("Logical_Switch")) == {"web", "db"}


@pytest.mark.slow
def test_backup_replaces_a_cluster(hosts: list[DatabaseHost]) -> None:
    first = hosts[0]
    first.insert("web")
    backup = first.module("ovsdb_backup", directory=str(first.directory / "kept"))["file"]
    uuids = first.rows("Logical_Switch")
    first.insert("mistake")
    assert "Set the option 'unit' to its systemd unit" in put(first, contents=backup, fails="cluster_error")["msg"]
    first.stop()
    assert put(first, contents=backup)["action"] == "replaced"
    (first.directory / ".replacing-killed").mkdir()
    assert put(first, contents=backup)["changed"] is False
    assert databases(first) == ["ovnnb_db.db", "ovnnb_db.db.replaced"], "the directory of a killed program is removed"
    first.start()
    assert first.rows("Logical_Switch") == uuids
    first.insert("dns")
    first.stop()
    assert put(first, contents=backup, check=True)["changed"] is True, "the content has changed"


def test_server_is_stopped_by_its_unit(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    host = standalone(directory / "c1", SCHEMA)
    systemctl = directory / "systemctl"
    systemctl.write_text(f"#!/bin/sh\nexec {program('ovs-appctl')} -t {host.control} exit\n")
    systemctl.chmod(0o755)
    monkeypatch.setenv("PATH", str(directory), prepend=":")
    assert "Set the option 'unit' to its systemd unit" in discard(host, fails="cluster_error")["msg"]
    # This also works if the file no longer exists.
    host.file.unlink()
    removed = discard(host, unit="server")
    assert (removed["action"], "moved" in removed) == ("removed", False)
    wait_for(lambda: not host.control.exists(), "the server has stopped")
    host.stop()


def test_invalid_files(hosts: list[DatabaseHost], other: DatabaseHost) -> None:
    assert "is not a complete backup" in put(other, contents=str(hosts[0].file), fails="cluster_error")["msg"]
    member = str(shutil.copy(hosts[0].file, other.directory / "ovnsb_db.db"))
    assert (
        "is the file of a member of OVN_Northbound, not of OVN_Southbound"
        in put(other, database="OVN_Southbound", contents=member, fails="cluster_error")["msg"]
    )
    assert "No such file" in put(other, contents="/nowhere", fails="cluster_error")["msg"]
    given = other.directory / "given"
    given.write_text("nothing\n")
    assert "is not a complete backup" in put(other, contents=str(given), fails="cluster_error")["msg"]
    run("gzip", given)
    assert "is not a complete backup" in put(other, contents=f"{given}.gz", fails="cluster_error")["msg"]
    assert databases(other) == []
