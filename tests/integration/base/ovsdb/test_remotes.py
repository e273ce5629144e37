# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The forms of remotes that ovn-nbctl accepts, and the two servers of an active-backup pair."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb import client as _client
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.tests.support.module_server import ModuleServer
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program, schemas
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority

SWITCHES: dict[str, Any] = {"tables": {"Logical_Switch": {}}}
OTHER_CLUSTER = "87c89a2c-e694-4340-b958-c4b90e6f0529"


def add_switch(fails: str = "", **options: Any) -> dict[str, Any]:
    return run_module("logical_switch", {"name": "web", **options}, fails=fails)


def test_spaces_in_the_variable(nb: Ovsdb, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("OVN_NB_DB", f"unix:{directory}/absent.sock , {nb.unix},")
    assert add_switch()["changed"] is True
    assert len(run_module("row_info", SWITCHES)["tables"]["Logical_Switch"]) == 1


def test_relative_socket(nb: Ovsdb, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("OVS_RUNDIR", str(nb.socket.parent))
    assert add_switch(remotes=f"unix:{nb.socket.name}")["changed"] is True


def test_cluster_id(directory: Path, nb: Ovsdb) -> None:
    with ExitStack() as stack:
        cluster = Cluster(directory, schemas("ovn-nb")[0], size=1)
        stack.callback(cluster.stop)
        cluster_id = run(program("ovsdb-tool"), "db-cid", directory / "m0.db").strip()
        add_switch(
            f"is not a member of the cluster {OTHER_CLUSTER}", remotes=[*cluster.remotes, f"cid:{OTHER_CLUSTER}"]
        )
        add_switch("is not a member of the cluster", remotes=[nb.unix, f"cid:{cluster_id}"])
        assert add_switch(remotes=[nb.unix, *cluster.remotes, f"cid:{cluster_id}"])["changed"] is True
        assert (len(cluster.rows("Logical_Switch")), nb.rows("Logical_Switch")) == (1, [])


def test_scope_and_default_port(directory: Path, ca: CertificateAuthority) -> None:
    """The server and the module have their own network namespace, in which the loopback device has the number 1."""
    file = directory / "scoped.db"
    control = directory / "scoped.ctl"
    identity = ca.identity("server")
    run(program("ovsdb-tool"), "create", file, schemas("ovn-nb")[0])
    script = 'ip link set lo up; ip address add fe80::1/64 dev lo nodad; exec "$@"'
    argv = [
        *("unshare", "--user", "--map-root-user", "--net", "sh", "-ec", script, "sh"),
        *(program("ovsdb-server"), f"--unixctl={control}", "--remote=ptcp:6640:[::]", "--remote=pssl:6641:[::]"),
        *(*identity.arguments(), file),
    ]
    files = {"private_key": identity.private_key, "certificate": identity.certificate, "ca_cert": identity.ca_cert}
    with ExitStack() as stack:
        server = Daemon(argv, directory, "scoped", control.exists)
        stack.callback(server.stop)
        run(program("ovs-appctl"), "-t", control, "ovsdb-server/list-remotes")  # it replies once it listens
        modules = ModuleServer(["nsenter", f"--target={server.pid}", "--user", "--net", "--preserve-credentials"])
        stack.callback(modules.stop)

        def add(remote: str, fails: str = "") -> dict[str, Any]:
            args = {"name": remote, "remotes": [remote], **{option: str(path) for option, path in files.items()}}
            return modules.run({"name": "logical_switch", "args": args, "fails": fails}, {})

        for remote in ("tcp:[fe80::1%lo]:6640", "tcp:[fe80::1%1]:6640", "ssl:[fe80::1%lo]:6641", "tcp:[::1]"):
            assert add(remote)["changed"] is True
        add("tcp:[fe80::1%absent]:6640", fails="connect_failed")


# -- active-backup -------------------------------------------------------------------------


def follow(backup: Ovsdb, active: Ovsdb) -> None:
    appctl = (program("ovs-appctl"), "-t", backup.control)
    run(*appctl, "ovsdb-server/set-active-ovsdb-server", active.unix)
    run(*appctl, "ovsdb-server/connect-active-ovsdb-server")
    wait_for(lambda: "replicating" in run(*appctl, "ovsdb-server/sync-status"), "the backup server replicates")


@pytest.fixture(name="pair")
def _pair(directory: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[tuple[Ovsdb, Ovsdb]]:
    """The backup server and the active one. Clients try the remotes in the order of the test."""
    monkeypatch.setattr(_client.random, "shuffle", lambda _remotes: None)
    backup = Ovsdb(directory, schemas("ovn-nb")[0])
    active = Ovsdb(directory, schemas("ovn-nb")[0])
    follow(backup, active)
    yield backup, active
    backup.stop()
    active.stop()


@pytest.mark.parametrize("leader_only", [True, False])
def test_write_goes_to_the_active_server(pair: tuple[Ovsdb, Ovsdb], leader_only: bool) -> None:
    backup, active = pair
    assert add_switch(remotes=[backup.unix, active.unix], leader_only=leader_only)["changed"] is True
    assert len(active.rows("Logical_Switch")) == 1


def test_roles_change_during_a_task(pair: tuple[Ovsdb, Ovsdb]) -> None:
    backup, active = pair
    with closing(Client(active.database, [backup.unix, active.unix])) as client:
        assert client.server().remote == active.unix, "a backup can have old data"
        run(program("ovs-appctl"), "-t", backup.control, "ovsdb-server/disconnect-active-ovsdb-server")
        follow(active, backup)
        client.transact([{"op": "insert", "table": "Logical_Switch", "row": {}}])
        assert client.remote == backup.unix


def test_without_the_active_server(pair: tuple[Ovsdb, Ovsdb], directory: Path) -> None:
    backup, _active = pair
    remotes = [backup.unix, f"unix:{directory}/absent.sock"]
    assert run_module("row_info", {**SWITCHES, "remotes": remotes})["tables"] == {"Logical_Switch": []}
    add_switch("backup of an active-backup pair", remotes=[backup.unix])
    add_switch("backup of an active-backup pair", remotes=[backup.unix, backup.unix])
