# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module ovsdb_schema on running servers: from the schema of the oldest release to that of the newest, and back."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.tests.support.database_host import DB, DatabaseHost, cluster, play, standalone
from ansible_collections.northbound.ovn.tests.support.process import run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import oldest_and_newest, program
from ansible_collections.northbound.ovn.tests.support.project.derived_schemas import schema_of
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc
from ansible_collections.northbound.ovn.tests.support.runner import Result
from ansible_collections.northbound.ovn.tests.support.scratch import daemons_in
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT

OLD, NEW = oldest_and_newest("ovn-nb")
# The errors of ovsdb-client while other members convert the database. Only every fourth command for the host's server
# gets through.
INTERRUPTIONS = """
case "$*" in *ovnnb_db.sock*)
    echo >>"$0.calls"
    case $(($(wc -l <"$0.calls") % 4)) in
        1) echo partial output; echo 'ovsdb-client: transaction returned error: "canceled"' >&2; exit 1 ;;
        2) echo 'ovsdb-client: transaction failed (End of file)' >&2; exit 1 ;;
        3) echo 'ovsdb-client: transaction failed (Connection reset by peer)' >&2; exit 1 ;;
    esac
esac
"""
# The server stalls before its first requests, as on a busy host: its log is a pipe that stays full for a while.
STALL = """
mkfifo "$0.log"
(sleep 2; cat) <"$0.log" >/dev/null 2>&1 &
exec 3>"$0.log"
dd if=/dev/zero of="$0.log" oflag=nonblock 2>/dev/null
set -- "$@" --log-file="$0.log" -vovsdb_server:file:info
"""


def version(path: Path) -> str:
    return str(json.loads(path.read_text())["version"])


@pytest.fixture(name="host")
def _host(directory: Path) -> Iterator[DatabaseHost]:
    host = standalone(directory / "c1", OLD)
    yield host
    host.stop()


def convert(host: DatabaseHost, to: Path = NEW, **args: Any) -> Result:
    return host.module("ovsdb_schema", schema=str(to), **args)


def has(host: DatabaseHost) -> str:
    client = [program("ovsdb-client"), f"--timeout={EVENT_TIMEOUT}", "--no-leader-only"]
    return run(*client, "get-schema-version", f"unix:{host.socket}", DB).strip()


@pytest.fixture(name="temporary")
def _temporary(directory: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return the temporary directory of the test's modules, which tells their servers from those of other tests."""
    temporary = directory / "tmp"
    temporary.mkdir()
    monkeypatch.setattr(AnsibleModule, "tmpdir", str(temporary))
    return temporary


def wait_until_no_server_is_left(temporary: Path) -> None:
    wait_for(lambda: not daemons_in(temporary), "the temporary servers have ended")


def before_each(name: str, script: str, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Run a shell script whenever a module starts the program with this name."""
    wrapper = directory / name
    wrapper.write_text(f'#!/bin/sh\n{script}\nexec {program(name)} "$@"\n')
    wrapper.chmod(0o755)
    monkeypatch.setenv("PATH", f"{directory}:{os.environ['PATH']}")


@pytest.mark.slow
def test_upgrade_from_the_oldest_to_the_newest(host: DatabaseHost, temporary: Path) -> None:
    host.insert("web", "db")
    uuids = host.rows("Logical_Switch")
    assert convert(host, OLD)["changed"] is False
    planned = convert(host, check=True)
    assert (planned["changed"], planned["version"], planned["wanted"], planned["lost"]) == (
        True,
        version(OLD),
        version(NEW),
        [],
    )
    assert planned["diff"] == {"before": {"schema": version(OLD)}, "after": {"schema": version(NEW)}}
    assert "seconds" not in planned
    assert has(host) == version(OLD)
    wait_until_no_server_is_left(temporary)

    done = convert(host)
    assert (done["changed"], done["diff"]) == (True, planned["diff"])
    assert done["seconds"] < 60
    assert has(host) == version(NEW)
    for check in (True, False):
        again = convert(host, check=check)
        assert (again["changed"], again["version"]) == (False, version(NEW))
    assert host.rows("Logical_Switch") == uuids
    host.stop()
    host.start()
    assert (has(host), host.rows("Logical_Switch")) == (version(NEW), uuids)


@pytest.mark.slow
def test_downgrade_only_on_request(host: DatabaseHost) -> None:
    convert(host)
    host.insert("web")
    for check in (True, False):
        msg = convert(host, OLD, check=check, fails="cluster_error")["msg"]
        assert f"the schema {version(OLD)} in {OLD} is older than the schema {version(NEW)} of the database" in msg
        assert "Sample_Collector" in msg
    assert has(host) == version(NEW)
    back = convert(host, OLD, downgrade=True)
    assert (back["changed"], has(host)) == (True, version(OLD))
    assert "Sample_Collector" in back["lost"]
    assert "Logical_Switch" not in back["lost"]
    assert set(host.rows("Logical_Switch")) == {"web"}


@pytest.mark.slow
def test_failed_conversion_of_a_copy(host: DatabaseHost, directory: Path, temporary: Path) -> None:
    """The new schema forbids existing rows.

    The conversion of a copy detects this in check mode, before the real one.
    """
    host.insert("web", "web")
    schema = json.loads(NEW.read_text())
    schema["tables"]["Logical_Switch"]["indexes"] = [["name"]]
    schema.pop("cksum")
    strict = directory / "strict.ovsschema"
    strict.write_text(json.dumps(schema))
    for check in (True, False):
        msg = convert(host, strict, check=check, fails="cluster_error")["msg"]
        assert "the conversion of a copy failed, so the database is unchanged" in msg
        assert "to have identical values (web) for index on column" in msg
        wait_until_no_server_is_left(temporary)
    assert has(host) == version(OLD)
    with Rpc(host.socket) as rpc:
        rpc.transact(DB, {"op": "delete", "table": "Logical_Switch", "where": []})
    assert convert(host, strict)["changed"] is True


@pytest.mark.slow
def test_cluster_through_one_follower_or_all_members(directory: Path) -> None:
    middle = schema_of("24.03", "ovn-nb", directory)
    hosts = cluster(directory, OLD, 3)
    try:
        hosts[0].insert("web")
        uuids = hosts[0].rows("Logical_Switch")
        assert convert(hosts[2], middle, check=True)["changed"] is True
        assert convert(hosts[2], middle)["changed"] is True
        for host in hosts:
            wait_for(lambda host=host: has(host) == version(middle), "all members have the schema")  # type: ignore[misc]
            assert convert(host, middle)["changed"] is False

        play(
            directory,
            hosts,
            {"northbound.ovn.ovsdb_schema": {"database": DB, "run_directory": "{{ directory }}", "schema": str(NEW)}},
        )
        assert [has(host) for host in hosts] == [version(NEW)] * 3
        for host in hosts:
            wait_for(lambda host=host: host.rows("Logical_Switch") == uuids, "all members have the rows")  # type: ignore[misc]

        hosts[0].stop()
        hosts[1].stop()
        wait_for(lambda: "disconnected from the cluster" in hosts[2].status(), "the last member has detected this")
        convert(hosts[2], OLD, downgrade=True, fails="A conversion needs a majority of the members")
    finally:
        for host in hosts:
            host.stop()


@pytest.mark.slow
def test_interrupted_commands_are_repeated(
    host: DatabaseHost, directory: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    host.insert("web")
    before_each("ovsdb-client", INTERRUPTIONS, directory, monkeypatch)
    assert convert(host)["changed"] is True
    assert has(host) == version(NEW)
    assert host.module("ovsdb_backup", directory=str(directory / "backups"))["tables"]["Logical_Switch"]["rows"] == 1


@pytest.mark.slow
def test_temporary_server_stalls(host: DatabaseHost, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    before_each("ovsdb-server", STALL, directory, monkeypatch)
    assert convert(host)["changed"] is True
    assert has(host) == version(NEW)


@pytest.mark.slow
def test_other_member_converts_during_the_test_of_the_copy(
    host: DatabaseHost, directory: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    other = directory / "other.ovsschema"
    before_each(
        "ovsdb-client",
        f'case "$*" in *" backup "*) {program("ovsdb-client")} convert unix:{host.socket} {other} ;; esac',
        directory,
        monkeypatch,
    )
    other.write_text(NEW.read_text())
    assert convert(host)["changed"] is False

    wanted = directory / "wanted.ovsschema"
    for file, number in ((wanted, "98.0.0"), (other, "99.0.0")):
        file.write_text(json.dumps({**json.loads(NEW.read_text()), "version": number}))
    assert "is older than the schema 99.0.0 of the database" in convert(host, wanted, fails="cluster_error")["msg"]
    assert has(host) == "99.0.0"


def test_wrong_input(host: DatabaseHost, directory: Path) -> None:
    assert "schema: the file /nowhere does not exist" in convert(host, Path("/nowhere"), fails="invalid_value")["msg"]
    assert (
        "is the schema of OVN_Southbound, not of OVN_Northbound"
        in convert(host, oldest_and_newest("ovn-sb")[1], fails="invalid_value")["msg"]
    )
    for text in ("nothing", "[]", "{}"):
        (directory / "text").write_text(text)
        assert "is not a valid database schema" in convert(host, directory / "text", fails="invalid_value")["msg"]
    host.stop()
    assert "does not respond" in convert(host, fails="cluster_error")["msg"]
