# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module ovsdb_backup on running servers, and the steps with which the restore playbook opens its backups."""

from __future__ import annotations

import gzip
import json
import os
import resource
import shutil
import stat
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.database_host import DatabaseHost, cluster, standalone
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.support.runner import Result

SCHEMA = schemas("ovn-nb")[0]


@pytest.fixture(name="host")
def _host(directory: Path) -> Iterator[DatabaseHost]:
    host = standalone(directory / "c1", SCHEMA)
    yield host
    host.stop()


@pytest.fixture(name="other")
def _other(directory: Path) -> Iterator[DatabaseHost]:
    """A host without a database."""
    host = DatabaseHost(directory / "other")
    yield host
    host.stop()


def back_up(host: DatabaseHost, **args: Any) -> Result:
    return host.module("ovsdb_backup", directory=str(host.directory / "kept"), **args)


def files(host: DatabaseHost) -> list[str]:
    """Return the names of all files in the backup directory, with hidden ones."""
    return sorted(os.listdir(host.directory / "kept")) if (host.directory / "kept").exists() else []


def restore(host: DatabaseHost, backup: str, **args: Any) -> Result:
    args |= {"state": "replaced", "contents": backup, "data_directory": str(host.directory)}
    return host.module("internal_ovsdb_member", **args)


def mode(path: Path | str) -> int:
    return stat.S_IMODE(os.stat(path).st_mode)


@pytest.mark.slow
def test_backup_is_created_after_changes(host: DatabaseHost) -> None:
    host.insert("web", "db")
    planned = back_up(host, check=True)
    assert (planned["changed"], planned["action"], planned["file"]) == (True, "made", None)
    assert not (host.directory / "kept").exists()

    made = back_up(host)
    assert (made["changed"], made["action"]) == (True, "made")
    assert made["content"] == planned["content"]
    assert made["schema_version"] == json.loads(SCHEMA.read_text())["version"]
    assert files(host) == [Path(made["file"]).name, f"{Path(made['file']).name}.sha256"]
    assert [mode(host.directory / "kept" / name) for name in files(host)] == [0o600, 0o600]
    assert mode(host.directory / "kept") == 0o700
    subprocess.run(
        ["sha256sum", "--check", "--strict", f"{made['file']}.sha256"], cwd=host.directory / "kept", check=True
    )

    for check in (True, False):
        again = back_up(host, check=check)
        assert (again["changed"], again["action"], again["file"], again["checksum"]) == (
            False,
            "kept",
            made["file"],
            made["checksum"],
        )
    host.stop()
    host.start()
    assert back_up(host)["changed"] is False, "a restarted server may return its rows in another order"

    host.insert("dns")
    second = back_up(host)
    assert second["changed"] is True
    assert second["content"] != made["content"]
    assert second["diff"]["before"]["backups"] == [made["file"]]
    assert second["diff"]["after"]["backups"] == [made["file"], second["file"]]
    assert back_up(host, force=True)["action"] == "made"
    assert len(files(host)) == 6


@pytest.mark.slow
def test_old_backups_are_removed(host: DatabaseHost) -> None:
    made = []
    for name in ("a", "b", "c"):
        host.insert(name)
        made.append(back_up(host, keep=0)["file"])
    (host.directory / "kept" / "OVN_Southbound-20200101T000000Z.db.gz").write_text("of another database")
    (host.directory / "kept" / "notes.txt").write_text("of a person")
    planned = back_up(host, keep=2, check=True)
    assert (planned["changed"], planned["removed"]) == (True, [made[0]])
    assert len(files(host)) == 8
    assert back_up(host, keep=2)["removed"] == [made[0]]
    assert back_up(host, keep=2)["changed"] is False
    host.insert("d")
    newest = back_up(host, keep=2)
    assert newest["removed"] == [made[1]]
    here = [Path(file).name for file in (made[2], newest["file"])]
    assert files(host) == sorted(
        [*here, *(f"{name}.sha256" for name in here), "OVN_Southbound-20200101T000000Z.db.gz", "notes.txt"]
    )
    assert "must not be negative" in back_up(host, keep=-1, fails="invalid_value")["msg"]


def test_damaged_backup_is_detected(host: DatabaseHost, other: DatabaseHost) -> None:
    host.insert("a")
    first = back_up(host)["file"]
    content = Path(first).read_bytes()
    Path(first).write_bytes(content[:-20] + b"#" + content[-19:])
    restore(other, first, fails="is damaged: its checksum is")
    assert not other.file.exists()

    found = back_up(host, keep=1, warnings=True)
    assert found["action"] == "made", "a damaged backup does not count"
    assert list(found["damaged"]) == [first]
    assert "is damaged: its checksum is" in str(found["warnings"])
    assert found["removed"] == []
    os.unlink(f"{found['file']}.sha256")
    lost = back_up(host, warnings=True)
    assert "is missing" in lost["damaged"][found["file"]]
    assert Path(first).exists()


@pytest.mark.parametrize(
    ("damage", "said"),
    [
        (lambda text: text[: len(text) // 2], "cut short or was changed"),
        (lambda text: text.replace(b'"web"', b'"wob"'), "cut short or was changed"),
        (lambda text: text[: text.index(b"OVSDB JSON", 20)], "it has 1 records"),
        (lambda text: b"", "it has 0 records"),
        (lambda text: b"OVSDB CLUSTER" + text[10:], '" is not the header of a record'),
        (lambda text: gzip.compress(text)[:-9], "is not a complete backup"),
    ],
    ids=["cut", "changed", "schema alone", "empty", "file of a member", "cut when compressed"],
)
def test_invalid_backup_is_not_restored(host: DatabaseHost, other: DatabaseHost, damage: Any, said: str) -> None:
    """Without a checksum file, the checksums of the records are used."""
    host.insert("web")
    given = other.directory / "given"
    given.write_bytes(damage(gzip.decompress(Path(back_up(host)["file"]).read_bytes())))
    for check in (True, False):
        assert said in restore(other, str(given), fails="cluster_error", check=check)["msg"]
    assert os.listdir(other.directory) == ["given"]
    assert said in restore(host, str(given), fails="cluster_error", unit="server")["msg"]
    assert set(host.rows("Logical_Switch")) == {"web"}, "the server has not stopped"


def test_restore_as_a_standalone_database(host: DatabaseHost, other: DatabaseHost) -> None:
    host.insert("web", "db")
    backup = back_up(host)
    assert restore(other, backup["file"], check=True)["action"] == "replaced"
    assert os.listdir(other.directory) == []
    assert restore(other, backup["file"])["action"] == "replaced"
    assert mode(other.file) == 0o600
    assert os.listdir(other.directory) == [other.file.name]
    assert restore(other, backup["file"])["changed"] is False
    other.start()
    assert other.rows("Logical_Switch") == host.rows("Logical_Switch")
    assert back_up(other)["content"] == backup["content"]
    # the database accepts new rows
    other.insert("dns")
    assert set(other.rows("Logical_Switch")) == {"web", "db", "dns"}


@pytest.mark.slow
def test_restore_from_a_member_to_a_new_cluster(directory: Path, other: DatabaseHost) -> None:
    hosts = cluster(directory, SCHEMA, 3)
    try:
        hosts[0].insert("web", "db")
        wait_for(lambda: len(hosts[2].rows("Logical_Switch")) == 2, "the last member has the rows")
        backup = back_up(hosts[2])
        assert back_up(hosts[0])["content"] == backup["content"], "all members have the same content"
        uuids = hosts[0].rows("Logical_Switch")
        # a member without contact to the others may have old data, so it creates no backup
        hosts[0].stop()
        hosts[1].stop()
        wait_for(lambda: "disconnected from the cluster" in hosts[2].status(), "the last member has detected this")
        assert "Make the backup on another member" in back_up(hosts[2], fails="cluster_error")["msg"]
        assert len(files(hosts[2])) == 2
    finally:
        for host in hosts:
            host.stop()
    assert restore(other, backup["file"])["action"] == "replaced"
    first_member = {"create": True, "address": other.raft, "data_directory": str(other.directory)}
    assert other.module("internal_ovsdb_member", election_timer=2000, **first_member)["action"] == "created"
    assert other.module("internal_ovsdb_member", **first_member)["changed"] is False
    other.start()
    wait_for(lambda: other.leads, "the new cluster has a leader")
    wait_for(lambda: "Election timer: 2000" in other.status(), "the leader has committed the election timer")
    assert other.rows("Logical_Switch") == uuids
    assert back_up(other)["content"] == backup["content"]


def test_existing_database_remains(host: DatabaseHost, other: DatabaseHost) -> None:
    host.insert("web")
    backup = back_up(host)["file"]
    other.file.write_bytes(host.file.read_bytes())
    assert restore(other, backup)["changed"] is False
    host.insert("db")
    newer = host.file.read_bytes()
    other.file.write_bytes(newer)
    assert Path(restore(other, backup)["moved"]).read_bytes() == newer
    southbound = host.directory / "OVN_Southbound.gz"
    shutil.copy(backup, southbound)
    assert (
        "is a backup of OVN_Northbound, not of OVN_Southbound"
        in restore(other, str(southbound), database="OVN_Southbound", fails="cluster_error")["msg"]
    )


def test_no_server(host: DatabaseHost) -> None:
    host.socket.with_name("ovnsb_db.sock").symlink_to(host.socket)
    assert "does not have this database" in back_up(host, database="OVN_Southbound", fails="cluster_error")["msg"]
    host.stop()
    assert "does not respond" in back_up(host, fails="cluster_error")["msg"]
    assert files(host) == []


@pytest.mark.parametrize("room", [8192, 24], ids=["while the server writes", "at once"])
def test_failed_backup_leaves_no_files(host: DatabaseHost, room: int) -> None:
    soft, hard = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (room, hard))
    try:
        failed = back_up(host, fails="cluster_error")
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, (soft, hard))
    assert "failed" in failed["msg"]
    assert files(host) == []
    assert back_up(host)["changed"] is True
