# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remotes with host names, in modules and in the programs on a chassis."""

from __future__ import annotations

import socket
import ssl
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import ConnectFailed, NameNotResolved
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb import client as _client
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.members import Poll
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.remotes import Server
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.files import Files
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.handshake import check_peers
from ansible_collections.northbound.ovn.tests.support.fakes.cutting_proxy import Relay
from ansible_collections.northbound.ovn.tests.support.fakes.resolver import Resolver, by_name, port_of, silent_server
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import program, schemas
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority
from ovn_chassis import databases
from ovn_chassis.databases import Database
from ovn_chassis.port_settings import Problem

NORTHBOUND = "OVN_Northbound"
UNKNOWN = "tcp:unknown.test:6641"
SLOW = "tcp:slow.test:6641"


@pytest.fixture(name="plain")
def _plain(directory: Path) -> Iterator[Ovsdb]:
    server = Ovsdb(directory, schemas("ovn-nb")[0], port=free_port())
    yield server
    server.stop()


@pytest.fixture(name="secure")
def _secure(directory: Path, ca: CertificateAuthority) -> Iterator[Ovsdb]:
    server = Ovsdb(directory, schemas("ovn-nb")[0], port=free_port(), identity=ca.identity("server"))
    yield server
    server.stop()


@pytest.fixture(autouse=True)
def _in_order(monkeypatch: pytest.MonkeyPatch) -> None:
    """Try the remotes in the order of the test."""
    monkeypatch.setattr(_client.random, "shuffle", lambda _remotes: None)
    monkeypatch.setattr(databases, "shuffled", list)


def add_switch(*remotes: str, fails: str = "", **options: Any) -> dict[str, Any]:
    return run_module("logical_switch", {"name": "web", "remotes": list(remotes), **options}, fails=fails)


def connected_server(*remotes: str, timeout: float = EVENT_TIMEOUT) -> Server:
    with closing(Client(NORTHBOUND, list(remotes), timeout=timeout)) as client:
        return client.server()


# -- modules -------------------------------------------------------------------------------


def test_system_resolver(plain: Ovsdb) -> None:
    assert add_switch(by_name(plain.remotes[0], "localhost"))["changed"] is True


def test_address_needs_no_resolver(plain: Ovsdb, resolver: Resolver) -> None:
    assert connected_server(plain.remotes[0], UNKNOWN) == Server(plain.remotes[0])
    assert resolver.asked == []


def test_addresses_that_refuse_or_hang(plain: Ovsdb, resolver: Resolver) -> None:
    resolver.hosts["db.test"] = ["::1", "127.0.0.2", "127.0.0.3", "127.0.0.1"]
    remote = by_name(plain.remotes[0], "db.test")
    with silent_server(remote, "127.0.0.2"):
        assert connected_server(remote) == Server(remote, "127.0.0.1")


def test_ipv6_address(nb: Ovsdb, resolver: Resolver) -> None:
    resolver.hosts["db.test"] = ["127.0.0.1", "::1"]
    with Relay(nb.socket, address="::1") as relay:
        assert connected_server(by_name(relay.remote, "db.test")).numeric == relay.remote


def test_busy_server_gets_more_time(plain: Ovsdb, resolver: Resolver, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_client, "PATIENCE", 0.0001)
    resolver.hosts["db.test"] = ["127.0.0.1", "127.0.0.2"]
    assert connected_server(by_name(plain.remotes[0], "db.test")).address == "127.0.0.1"


def test_all_addresses_refuse(resolver: Resolver) -> None:
    """The task fails at once, as with one address."""
    resolver.hosts["db.test"] = ["::1", "127.0.0.1"]
    remote = f"tcp:db.test:{free_port()}"
    result = add_switch(remote, fails="connect_failed")
    assert result["failure"]["remote"] == remote
    for address in resolver.hosts["db.test"]:
        assert f"cannot connect to {remote} ({address}): Connection refused" in result["msg"]


@pytest.mark.parametrize(
    ("remotes", "reason"),
    [
        ([UNKNOWN], "Name or service not known"),
        ([UNKNOWN, "tcp:other.test:6641"], "Name or service not known"),
        (["tcp:db..test:6641"], "not a valid host name"),
    ],
)
def test_unknown_name(resolver: Resolver, remotes: list[str], reason: str) -> None:
    result = add_switch(*remotes, fails="name_not_resolved")
    assert result["failure"]["remote"] == ",".join(remotes)
    assert f"cannot resolve the host name in {remotes[0]}: {reason}" in result["msg"]


def test_other_remotes_are_tried(plain: Ovsdb, resolver: Resolver) -> None:
    resolver.slow.add("slow.test")
    assert add_switch(UNKNOWN, SLOW, plain.remotes[0])["changed"] is True


def test_resolver_that_hangs(resolver: Resolver) -> None:
    resolver.slow.add("slow.test")
    with pytest.raises(NameNotResolved, match=f"{SLOW}: no response from the resolver in time"):
        connected_server(SLOW, timeout=0.1)


def test_slow_lookup_continues(plain: Ovsdb, resolver: Resolver, monkeypatch: pytest.MonkeyPatch) -> None:
    """The resolver responds in the pause after the first round."""
    monkeypatch.setattr(_client, "PATIENCE", 0.01)
    monkeypatch.setattr(_client.time, "sleep", lambda _seconds: resolver.release.set())
    resolver.hosts["slow.test"] = ["127.0.0.1"]
    resolver.slow.add("slow.test")
    assert connected_server(by_name(plain.remotes[0], "slow.test"), UNKNOWN).address == "127.0.0.1"
    assert resolver.asked.count("slow.test") == 1


def test_temporary_failure(plain: Ovsdb, resolver: Resolver) -> None:
    resolver.hosts["db.test"] = ["127.0.0.1"]
    resolver.failing.add("db.test")
    assert connected_server(by_name(plain.remotes[0], "db.test"), UNKNOWN).address == "127.0.0.1"


def test_new_connection_resolves_again(plain: Ovsdb, resolver: Resolver) -> None:
    resolver.hosts["db.test"] = ["127.0.0.2"]
    with closing(Client(NORTHBOUND, [by_name(plain.remotes[0], "db.test")], timeout=EVENT_TIMEOUT)) as client:
        with pytest.raises(ConnectFailed, match="refused"):
            client.server()
        resolver.hosts["db.test"] = ["127.0.0.1"]
        assert client.server().address == "127.0.0.1"


def test_one_name_for_a_cluster(directory: Path, resolver: Resolver) -> None:
    with closing(socket.socket()) as reserved:
        reserved.bind(("127.0.0.1", 0))
        remote = f"tcp:db.test:{reserved.getsockname()[1]}"
        cluster = Cluster(directory, schemas("ovn-nb")[0], size=2)
        try:
            leader = cluster.leader()
            for member in cluster.members:
                listener = f"ptcp:{port_of(remote)}:{'127.0.0.3' if member is leader else '127.0.0.2'}"
                control = member.socket.with_suffix(".ctl")
                run(program("ovs-appctl"), "-t", control, "ovsdb-server/add-remote", listener)
            resolver.hosts["db.test"] = ["127.0.0.4", "127.0.0.2", "127.0.0.3"]
            assert connected_server(remote).address == "127.0.0.3"
            poll = Poll(NORTHBOUND, [UNKNOWN, remote], time.monotonic() + EVENT_TIMEOUT)
            assert poll.best(leader_only=True).server == Server(remote, "127.0.0.3")
        finally:
            cluster.stop()


# -- TLS -----------------------------------------------------------------------------------


def test_tls_checks_the_ca_and_not_the_name(
    secure: Ovsdb, ca: CertificateAuthority, directory: Path, resolver: Resolver
) -> None:
    resolver.hosts.update({"db.test": ["::1", "127.0.0.1"], "one.test": ["127.0.0.1"]})
    ours = ca.identity("operator").options()
    assert add_switch(by_name(secure.remotes[0], "db.test"), **ours)["changed"] is True

    remote = by_name(secure.remotes[0], "one.test")
    stranger = CertificateAuthority(directory, "stranger")
    untrusted_server = {**ours, "ca_cert": str(stranger.certificate)}
    assert "CERTIFICATE_VERIFY_FAILED" in add_switch(remote, fails="tls_failed", **untrusted_server)["msg"]
    untrusted_client = {**stranger.identity("operator").options(), "ca_cert": ours["ca_cert"]}
    assert remote in add_switch(remote, fails="tls_failed", **untrusted_client)["msg"]


@pytest.mark.parametrize("client", ["module", "tls_info", "chassis"])
def test_handshake_has_the_name(ca: CertificateAuthority, resolver: Resolver, client: str) -> None:
    """A proxy can select the server by this name (SNI)."""
    resolver.hosts["db.test"] = ["127.0.0.1"]
    files = ca.identity("operator").options()
    names = []
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.sni_callback = lambda _socket, name, _context: names.append(name)

    def serve() -> None:
        with listener.accept()[0] as connection, suppress(OSError):
            context.wrap_socket(connection, server_side=True).close()  # fails, since the server has no certificate

    with socket.create_server(("127.0.0.1", 0)) as listener, ThreadPoolExecutor() as pool:
        listener.settimeout(EVENT_TIMEOUT)
        pool.submit(serve)
        remote = f"ssl:db.test:{listener.getsockname()[1]}"
        if client == "module":
            add_switch(remote, fails="tls_failed", **files)
        elif client == "tls_info":
            check_peers(Files(**files), [remote], EVENT_TIMEOUT)
        else:
            with pytest.raises(Problem):
                Database(NORTHBOUND, [remote], list(files.values())).transact()
    assert names == ["db.test"]


def test_certificate_check(secure: Ovsdb, ca: CertificateAuthority, resolver: Resolver) -> None:
    resolver.hosts["db.test"] = ["::1", "127.0.0.1"]
    files = Files(**ca.identity("operator").options())
    assert check_peers(files, [by_name(secure.remotes[0], "db.test")], EVENT_TIMEOUT) == []
    (problem,) = check_peers(files, ["ssl:unknown.test:6641"], EVENT_TIMEOUT)
    assert "cannot resolve the host name in ssl:unknown.test:6641" in problem


def test_silent_server_is_not_reported_as_untrusted(ca: CertificateAuthority) -> None:
    files = Files(**ca.identity("operator").options())
    with socket.create_server(("127.0.0.1", 0)) as listener:
        (problem,) = check_peers(files, [f"ssl:127.0.0.1:{listener.getsockname()[1]}"], 1)
    assert problem.startswith("The certificate was not tested, because no server is reachable")


# -- programs on a chassis -----------------------------------------------------------------


def test_chassis_tries_every_address(
    secure: Ovsdb, ca: CertificateAuthority, resolver: Resolver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(databases, "GREETING", 0.2)
    resolver.hosts["db.test"] = ["::1", "127.0.0.2", "127.0.0.1"]
    resolver.slow.add("slow.test")
    remote = by_name(secure.remotes[0], "db.test")
    files = list(ca.identity("chassis").options().values())
    database = Database(NORTHBOUND, [UNKNOWN, SLOW, remote], files, EVENT_TIMEOUT)
    with silent_server(remote, "127.0.0.2"), closing(database):
        assert database.select("NB_Global", [], "nb_cfg") == [{"nb_cfg": 0}]


def test_chassis_reports_names(resolver: Resolver) -> None:
    resolver.slow.add("slow.test")
    with pytest.raises(Problem) as caught:
        Database(NORTHBOUND, [UNKNOWN, SLOW]).transact()
    assert f"{UNKNOWN}: cannot resolve unknown.test: Name or service not known" in str(caught.value)
    assert f"{SLOW}: cannot resolve slow.test: no response from the resolver in time" in str(caught.value)
