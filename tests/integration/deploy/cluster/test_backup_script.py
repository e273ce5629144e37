# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backup script of the role ovn_databases. It shares its files with the module ovsdb_backup."""

from __future__ import annotations

import hashlib
import os
import subprocess
from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.backup_copies import surplus_copies
from ansible_collections.northbound.ovn.tests.support.database_host import DB, DatabaseHost, cluster, standalone
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program, schemas
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

SCHEMA = schemas("ovn-nb")[0]
SCRIPT = ROOT / "roles/ovn_databases/files/ovn-backup.sh"


@pytest.fixture(name="host")
def _host(directory: Path) -> Iterator[DatabaseHost]:
    host = standalone(directory / "c1", SCHEMA)
    yield host
    host.stop()


def back_up(host: DatabaseHost, keep: int | None = None) -> subprocess.CompletedProcess[str]:
    """Run the script as its systemd unit does."""
    environment = {**os.environ, "OVN_RUNDIR": str(host.directory)}
    command = ["sh", str(SCRIPT), DB, str(host.directory / "kept")]
    if keep is not None:
        command.append(str(keep))
    return subprocess.run(
        command, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )


def files(host: DatabaseHost) -> list[Path]:
    return sorted((host.directory / "kept").glob("*.gz"))


def test_script_and_module_share_their_backups(host: DatabaseHost) -> None:
    kept = str(host.directory / "kept")
    host.insert("web")
    done = back_up(host)
    assert done.returncode == 0, done.stderr
    (first,) = files(host)
    assert done.stdout == f"{first}\n"
    assert sorted(os.listdir(kept)) == [first.name, f"{first.name}.sha256"]
    assert {path.stat().st_mode & 0o777 for path in first.parent.iterdir()} == {0o600}
    same = host.module("ovsdb_backup", directory=kept)
    assert (same["action"], same["file"]) == ("kept", str(first))
    found = run_module("ovsdb_backup_info", {"directory": kept, "databases": [DB]})["newest"][DB]
    assert (found["file"], found["content"], found["tables"]) == (str(first), same["content"], same["tables"])
    assert found["tables"]["Logical_Switch"]["rows"] == 1

    # Old backups of both are removed. Damaged ones are neither counted nor removed.
    host.insert("db")
    second = Path(host.module("ovsdb_backup", directory=kept)["file"])
    second.write_bytes(second.read_bytes()[:-9])
    Path(kept, ".making-killed").mkdir()  # from a killed program, which is removed as well
    back_up(host)
    back_up(host, keep=2)
    assert [path in files(host) for path in (first, second)] == [False, True]
    assert len(files(host)) == 3
    assert len(os.listdir(kept)) == 6


def write_history(kept: Path, times: list[str]) -> list[Path]:
    """Write files with the names and checksums of backups."""
    kept.mkdir()
    history = [kept / f"{DB}-{time}Z.db.gz" for time in times]
    for file in history:
        file.touch()
        Path(f"{file}.sha256").write_text(f"{hashlib.sha256().hexdigest()}  {file.name}\n")
    return history


@pytest.mark.parametrize("keep", [None, 0, 30])
def test_retention(host: DatabaseHost, keep: int | None) -> None:
    """Seventy daily backups of long ago, twenty manual ones on the last of these days, and one of today."""
    days = [f"{date(2026, 1, 1) + timedelta(days=number):%Y%m%d}" for number in range(70)]
    times = [f"{day}T003000" for day in days] + [f"{days[-1]}T12{minute:02}00" for minute in range(20)]
    kept = host.directory / "kept"
    history = write_history(kept, times)
    history.append(Path(host.module("ovsdb_backup", directory=str(kept))["file"]))
    assert files(host) == history
    on_control_node = set(history) - set(map(Path, surplus_copies(str(kept), keep)))
    history[-1].unlink()  # the next run takes its place

    done = back_up(host, keep)
    assert done.returncode == 0, done.stderr
    expected = {None: history[14:70] + history[-14:-1], 0: history[:-1], 30: history[-30:-1]}[keep]
    assert files(host)[:-1] == expected
    assert on_control_node == {*expected, history[-1]}


def test_owner_of_the_directory_cannot_redirect_a_backup(host: DatabaseHost, monkeypatch: pytest.MonkeyPatch) -> None:
    """The other user acts when the script starts ovsdb-client: a link takes the place of the working directory."""
    (host.directory / "private").mkdir()
    (host.directory / "private" / "file").touch()
    (host.directory / "kept").mkdir()
    (host.directory / "kept" / ".making-killed").symlink_to(host.directory / "private")
    swap = host.directory / "bin" / "ovsdb-client"
    swap.parent.mkdir()
    swap.write_text(
        "#!/bin/sh\n"
        f'case " $* " in *" backup "*) cd {host.directory}/kept; for own in .making-*; do mv "$own" taken; '
        f'ln -s {host.directory}/private "$own"; done;; esac\n'
        f'exec {program("ovsdb-client")} "$@"\n'
    )
    swap.chmod(0o755)
    monkeypatch.setenv("PATH", str(swap.parent), prepend=os.pathsep)
    done = back_up(host)
    assert done.returncode == 0, done.stderr
    assert os.listdir(host.directory / "private") == ["file"]
    assert len(files(host)) == 1


def test_only_the_backup_is_flushed(host: DatabaseHost, monkeypatch: pytest.MonkeyPatch) -> None:
    """The Rust sync of Ubuntu 26.04 ignores its files without --data, and waits for all file systems."""
    flushed = host.directory / "flushed"
    sync = host.directory / "bin" / "sync"
    sync.parent.mkdir()
    sync.write_text(
        f'#!/bin/sh\ncase $1 in -d | --data) shift; echo "$@" ;; *) echo all file systems ;; esac >> {flushed}\n'
    )
    sync.chmod(0o755)
    monkeypatch.setenv("PATH", str(sync.parent), prepend=os.pathsep)
    done = back_up(host)
    assert done.returncode == 0, done.stderr
    (backup,) = files(host)
    assert flushed.read_text() == f"{backup.name} {backup.name}.sha256\n"


def test_the_leader_makes_no_backup(directory: Path) -> None:
    hosts = cluster(directory, SCHEMA, 3)
    try:
        assert "this member is the leader; the other members make one" in back_up(hosts[0]).stdout
        assert files(hosts[0]) == []
        assert back_up(hosts[1]).returncode == 0
        assert len(files(hosts[1])) == 1
    finally:
        for host in hosts:
            host.stop()


def test_a_single_member_makes_a_backup(directory: Path) -> None:
    (host,) = cluster(directory, SCHEMA, 1)
    try:
        assert back_up(host).returncode == 0
        assert len(files(host)) == 1
    finally:
        host.stop()


@pytest.mark.slow
def test_a_failed_backup_leaves_no_file(host: DatabaseHost) -> None:
    host.stop()
    failed = back_up(host)
    assert failed.returncode != 0
    assert "no backup was made" in failed.stderr
    assert files(host) == []
