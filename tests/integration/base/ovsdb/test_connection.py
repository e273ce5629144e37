# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Modules and their connection to the server: clusters, TLS, lost replies, unreachable servers."""

from __future__ import annotations

import resource
import socket
import threading
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb import client as _client
from ansible_collections.northbound.ovn.tests.support.fakes.cutting_proxy import Relay
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT, TASK_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority

SWITCH = {"name": "web"}


@pytest.fixture
def cluster(directory: Path) -> Iterator[Cluster]:
    """A cluster with three members."""
    members = Cluster(directory, schemas("ovn-nb")[0])
    yield members
    members.stop()


@pytest.fixture
def tls(directory: Path, ca: CertificateAuthority) -> Iterator[Ovsdb]:
    """A server that only accepts TLS."""
    server = Ovsdb(directory, schemas("ovn-nb")[0], port=free_port(), identity=ca.identity("server"))
    yield server
    server.stop()


def fails(args: dict[str, Any], code: str, *words: str) -> str:
    result = run_module("logical_switch", {**SWITCH, **args}, fails=code)
    assert result["failure"]["code"] == code, result
    assert sorted(result["failure"]) == ["code", "column", "details", "object", "remote", "table"]
    for word in words:
        assert word in result["msg"], result["msg"]
    return str(result["msg"])


# -- clusters ------------------------------------------------------------------------------


def test_leader_is_found(cluster: Cluster) -> None:
    for number in range(4):
        assert run_module("logical_switch", {"remotes": cluster.remotes, "name": f"ls{number}"})["changed"] is True
    assert len(cluster.rows("Logical_Switch")) == 4


def test_follower_alone(cluster: Cluster) -> None:
    leader = cluster.leader()
    follower = next(member for member in cluster.members if member is not leader)
    fails({"remotes": [follower.remote], "timeout": EXPIRING_TIMEOUT}, "not_leader", follower.remote, "leader_only")
    assert (
        run_module("logical_switch", {**SWITCH, "remotes": [follower.remote], "leader_only": False})["changed"] is True
    )
    # Its local socket needs no option, so a task works on every central host.
    assert run_module("logical_switch", {"name": "db", "remotes": [f"unix:{follower.socket}"]})["changed"] is True
    assert len(cluster.rows("Logical_Switch")) == 2


def test_leader_killed_between_two_tasks(cluster: Cluster) -> None:
    args = {"remotes": cluster.remotes}
    run_module("logical_switch", {**args, **SWITCH})
    cluster.leader().daemon.kill()
    assert run_module("logical_switch_port", {**args, "switch": "web", "name": "web-1"})["changed"] is True
    assert run_module("logical_switch", {**args, **SWITCH})["changed"] is False
    assert len(cluster.rows("Logical_Switch_Port")) == 1


@pytest.mark.slow
def test_leader_killed_while_modules_run(cluster: Cluster) -> None:
    args = {"remotes": cluster.remotes}
    run_module("logical_switch", {**args, **SWITCH})
    leader = cluster.leader()

    def kill_after_the_first_ports() -> None:
        wait_for(lambda: len(cluster.rows("Logical_Switch_Port")) >= 5, "the first ports exist")
        leader.daemon.kill()

    killer = threading.Thread(target=kill_after_the_first_ports)
    killer.start()
    names = [f"p{number}" for number in range(60)]
    for name in names:
        result = run_module("logical_switch_port", {**args, "switch": "web", "name": name})
        assert result["changed"] is True
        assert result["row"]["name"] == name
    killer.join()
    assert sorted(row["name"] for row in cluster.rows("Logical_Switch_Port")) == sorted(names)


def test_leader_whose_disk_is_full(cluster: Cluster) -> None:
    """The leader keeps its connections, but never replies to a write."""
    args = {"remotes": cluster.remotes}
    run_module("logical_switch", {**args, **SWITCH})
    cluster.leader().fill_disk()
    assert run_module("logical_switch_port", {**args, "switch": "web", "name": "web-1"})["changed"] is True
    assert len(cluster.rows("Logical_Switch_Port")) == 1


def test_hung_leader_is_left(cluster: Cluster) -> None:
    with closing(_client.Client(cluster.database, cluster.remotes, timeout=TASK_TIMEOUT)) as client:
        leader = next(member for member in cluster.members if member.remote == client.server().remote)
        leader.daemon.pause()
        try:
            assert client.select(_client.Select("Logical_Switch", (), ("name",))) == [[]]
            assert client.remote != leader.remote
        finally:
            leader.daemon.resume()


def test_no_majority(cluster: Cluster) -> None:
    leader = cluster.leader()
    for member in cluster.members:
        if member is not leader:
            member.daemon.kill()
    # the remaining member may still consider itself the leader, but no change must be reported as done
    result = run_module(
        "logical_switch", {**SWITCH, "remotes": cluster.remotes, "timeout": EXPIRING_TIMEOUT}, fails="timeout"
    )
    assert result["failure"]["code"] in ("timeout", "connect_failed", "not_leader", "connection_lost")


# -- replies that get lost -----------------------------------------------------------------


@pytest.mark.parametrize("reached", [True, False], ids=["committed", "not committed"])
def test_lost_reply(nb: Ovsdb, reached: bool) -> None:
    with Relay(nb.socket, cut_at=b'"op":"insert"', forward=reached) as relay:
        result = run_module("logical_switch", {**SWITCH, "remotes": [relay.remote], "external_ids": {"a": "b"}})
        assert relay.cuts == 1
    assert result["changed"] is True
    assert result["diff"]["after"] == {"name": "web", "external_ids": {"a": "b"}}
    assert result["diff"]["before"] == {}
    (row,) = nb.rows("Logical_Switch")
    assert result["uuid"] == row["_uuid"][1]


def test_reply_lost_again_and_again(nb: Ovsdb) -> None:
    with Relay(nb.socket, cut_at=b'"op":"insert"', forward=False, times=1000) as relay:
        fails({"remotes": [relay.remote], "timeout": EXPIRING_TIMEOUT}, "timeout", "web", "may have been made")
        assert relay.cuts > 1
    assert nb.rows("Logical_Switch") == []


def test_server_hangs_during_a_request(nb: Ovsdb) -> None:
    with Relay(nb.socket, cut_at=b'"op":"insert"', hang=True) as relay:
        fails({"remotes": [relay.remote], "timeout": EXPIRING_TIMEOUT}, "timeout", "web", "may have been made")
    assert len(nb.rows("Logical_Switch")) == 1


def test_server_returns_after_a_lost_reply(nb: Ovsdb) -> None:
    """The only remote refuses the next connection."""
    with Relay(nb.socket, cut_at=b'"op":"insert"', refuse=True) as relay:
        assert run_module("logical_switch", {**SWITCH, "remotes": [relay.remote]})["changed"] is True
    assert len(nb.rows("Logical_Switch")) == 1


@pytest.mark.parametrize("request_text", [b'"monitor_cond"', b'"op":"select"'])
def test_server_returns_after_a_broken_read(nb: Ovsdb, request_text: bytes) -> None:
    with Relay(nb.socket, cut_at=request_text, refuse=True) as relay:
        run_module("topology_info", {"remotes": [relay.remote]})
        assert relay.cuts == 1


def test_full_database_disk(directory: Path, sb: Ovsdb) -> None:
    server = Ovsdb(directory, schemas("ovn-nb")[0])
    try:
        resource.prlimit(server.daemon.pid, resource.RLIMIT_FSIZE, (0, 0))
        options = {"remotes": server.remotes, "sb_remotes": sb.remotes, "name": "shop"}
        options["subnets"] = {"web": {"cidr": "10.0.0.0/24"}}
        result = run_module("network", options, fails="transaction_failed", warnings=True)
    finally:
        server.stop()
    assert result["msg"].startswith("network shop: ")
    assert "free space on the disk" in result["msg"]


# -- servers that cannot be reached --------------------------------------------------------


def test_connection_refused(directory: Path) -> None:
    with socket.socket() as deaf:
        deaf.bind(("127.0.0.1", 0))
        remote = f"tcp:127.0.0.1:{deaf.getsockname()[1]}"
        fails({"remotes": [remote]}, "connect_failed", remote, "refused")
    absent = f"unix:{directory}/absent.sock"
    fails({"remotes": [absent]}, "connect_failed", absent, "No such file")


def test_server_that_hangs(nb: Ovsdb) -> None:
    nb.daemon.pause()
    try:
        fails({"remotes": nb.remotes, "timeout": EXPIRING_TIMEOUT}, "connect_failed", nb.remotes[0], "does not respond")
    finally:
        nb.daemon.resume()


def test_no_route(monkeypatch: pytest.MonkeyPatch) -> None:
    """The host drops packets, so there is no reply to the first one."""
    with socket.socket() as full:
        full.bind(("127.0.0.1", 0))
        full.listen(0)
        remote = f"tcp:127.0.0.1:{full.getsockname()[1]}"
        waiting = [socket.socket() for dummy in range(4)]
        for client in waiting:
            client.setblocking(False)
            client.connect_ex(full.getsockname())
        fails({"remotes": [remote], "timeout": EXPIRING_TIMEOUT}, "connect_failed", remote, "in time")
        for client in waiting:
            client.close()


def test_malformed_remote(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_client, "Connection", None)  # nothing is contacted
    for remote in ("127.0.0.1:6641", "tcp:127.0.0.1:0", "ssl:2001:db8::1:6641", "punix:/nb.sock"):
        fails({"remotes": [remote]}, "invalid_value", "remotes", repr(remote))
    fails({"remotes": []}, "invalid_value", "remotes")


def test_wrong_database(sb: Ovsdb) -> None:
    fails({"remotes": sb.remotes}, "connect_failed", sb.remotes[0], "OVN_Northbound")


def test_ipv6(nb: Ovsdb) -> None:
    """Remotes in brackets, through a relay on ::1."""
    with Relay(nb.socket, address="::1") as relay:
        assert relay.remote.startswith("tcp:[::1]:")
        assert run_module("logical_switch", {**SWITCH, "remotes": [relay.remote]})["changed"] is True


def test_environment(nb: Ovsdb, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("OVN_NB_DB", f"unix:{directory}/absent.sock,{nb.unix}")
    assert run_module("logical_switch", SWITCH)["changed"] is True


# -- TLS -----------------------------------------------------------------------------------


def test_tls(tls: Ovsdb, ca: CertificateAuthority) -> None:
    args = {"remotes": tls.remotes, **ca.identity("operator").options()}
    assert run_module("logical_switch", {**SWITCH, **args})["changed"] is True
    assert run_module("logical_switch", {**SWITCH, **args})["changed"] is False


def test_wrong_authority(tls: Ovsdb, ca: CertificateAuthority, directory: Path) -> None:
    stranger = CertificateAuthority(directory, "stranger")
    ours = ca.identity("operator").options()
    # the module does not trust the server's certificate
    fails(
        {"remotes": tls.remotes, **ours, "ca_cert": str(stranger.certificate)}, "tls_failed", tls.remotes[0], "ca_cert"
    )
    # the server does not trust the module's certificate
    theirs = stranger.identity("operator").options()
    fails(
        {"remotes": tls.remotes, **theirs, "ca_cert": ours["ca_cert"]},
        "tls_failed",
        tls.remotes[0],
        "certificate",
    )
    assert tls.rows("Logical_Switch") == []


def test_missing_or_wrong_files(tls: Ovsdb, ca: CertificateAuthority) -> None:
    ours = ca.identity("operator").options()
    remote = {"remotes": tls.remotes}
    fails({**remote}, "invalid_value", "private_key", "certificate", "ca_cert")
    for option in ours:
        fails({**remote, **ours, option: "/nonexistent.pem"}, "tls_failed", option, "/nonexistent.pem")
    fails({**remote, **ours, "private_key": ours["ca_cert"]}, "tls_failed", "private_key")
    fails({**remote, **ours, "ca_cert": ours["private_key"]}, "tls_failed", "ca_cert", ours["private_key"])
    other = ca.identity("other").options()["private_key"]
    fails({**remote, **ours, "private_key": other}, "tls_failed", "belong together")


def test_plain_client_of_a_tls_server(tls: Ovsdb, ca: CertificateAuthority) -> None:
    plain = tls.remotes[0].replace("ssl:", "tcp:")
    fails({"remotes": [plain]}, "connect_failed", plain, "ssl:")


def test_tls_client_of_a_plain_server(directory: Path, ca: CertificateAuthority) -> None:
    server = Ovsdb(directory, schemas("ovn-nb")[0], port=free_port())
    try:
        remote = server.remotes[0].replace("tcp:", "ssl:")
        fails({"remotes": [remote], **ca.identity("operator").options()}, "tls_failed", remote, "tcp:")
    finally:
        server.stop()
