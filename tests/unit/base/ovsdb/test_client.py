# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The OVSDB client with a scripted server: slow, incomplete and missing replies, elections and errors."""

from __future__ import annotations

import json
import socket
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base import errors
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb import connection, known_servers
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import PATIENCE, Client, Select
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.remotes import parse_remotes
from ansible_collections.northbound.ovn.tests.support.fakes.scripted_server import (
    DATABASE,
    ScriptedServer,
    Session,
    reply,
)
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT, TASK_TIMEOUT

NAMES = Select("Logical_Switch", (), ("name",))
# Braces, quotes and backslashes within strings, and characters of several bytes, all need a real decoder.
ROWS = [{"name": 'we{"b}\\'}, {"name": "größe }{ 網路"}, {"name": ""}]


_clients: list[Client] = []


@pytest.fixture(autouse=True)
def _closed() -> Iterator[None]:
    known_servers.forget()
    yield
    while _clients:
        _clients.pop().close()


def client(*remotes: str, timeout: float = 60.0, **options: Any) -> Client:
    ours = Client(DATABASE, list(remotes), timeout=timeout, **options)
    _clients.append(ours)
    return ours


@contextmanager
def promptly() -> Iterator[None]:
    """Check that a client did not wait for its deadline, which is a minute away."""
    started = time.monotonic()
    yield
    assert time.monotonic() - started < 30, "the client waited for its deadline"


def select_names(peer: ScriptedServer, **options: Any) -> list[dict[str, Any]]:
    return client(peer.remote, **options).select(NAMES)[0]


def responding(handle: Callable[[Session, dict[str, Any]], None]) -> Callable[[Session], None]:
    """Return a script that introduces the server, and handles the next request with `handle`."""

    def script(session: Session) -> None:
        session.send_status()
        handle(session, session.receive())
        session.receive()  # until the client hangs up

    return script


def healthy(session: Session) -> None:
    session.send_status()
    while True:
        session.respond(session.receive(), {"rows": ROWS})


def follower(session: Session) -> None:
    session.send_status(leader=False)
    session.receive()


def silent_server(session: Session) -> None:
    while True:
        session.receive()


def test_reply_in_single_bytes() -> None:
    def byte_by_byte(session: Session, request: dict[str, Any]) -> None:
        for byte in reply(request, {"rows": ROWS}):
            session.send(bytes([byte]))

    with ScriptedServer(responding(byte_by_byte)) as peer:
        assert select_names(peer) == ROWS


@pytest.mark.parametrize("cut", [1, 30, 60, -10, -1])
def test_reply_in_two_parts(cut: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """The client reads the first part before the server sends the second."""
    received = bytearray()
    feed = connection.Framer.feed

    def record_and_feed(framer: connection.Framer, chunk: bytes) -> list[Any]:
        received.extend(chunk)
        return feed(framer, chunk)

    def in_two_parts(session: Session, request: dict[str, Any]) -> None:
        data = reply(request, {"rows": ROWS})
        received.clear()
        session.send(data[:cut])
        wait_for(lambda: received == data[:cut], "the client has read the first part")
        session.send(data[cut:])

    monkeypatch.setattr(connection.Framer, "feed", record_and_feed)
    with ScriptedServer(responding(in_two_parts)) as peer:
        assert select_names(peer) == ROWS


@pytest.mark.parametrize("name", ["{", "}", "{{{", "}}}", '"{', "\\}", "{" * 1000])
def test_braces_in_strings(name: str) -> None:
    """Counting braces does not always find the end of a message."""
    with (
        ScriptedServer(
            responding(lambda session, request: session.respond(request, {"rows": [{"name": name}]}))
        ) as peer,
        promptly(),
    ):
        assert select_names(peer) == [{"name": name}]


def test_several_messages_at_once() -> None:
    def echo(number: int) -> bytes:
        return json.dumps({"method": "echo", "params": ["are you", number], "id": f"e{number}"}).encode()

    def script(session: Session) -> None:
        session.send_status()
        # the client ignores a notification and a reply to another request, and answers echo requests before and after
        # its own reply
        strangers = b'{"method": "update", "params": [], "id": null}\n {"id": 99, "result": [], "error": null}'
        session.send(strangers + echo(1) + reply(session.receive(), {"rows": ROWS}) + echo(2))
        answers = [session.receive() for dummy in range(3)]
        echoes = [message for message in answers if message.get("id") in ("e1", "e2")]
        assert [message["result"] for message in echoes] == [["are you", 1], ["are you", 2]]
        (request,) = [message for message in answers if message not in echoes]
        session.respond(request, {"rows": []})

    with ScriptedServer(script) as peer:
        ours = client(peer.remote)
        assert ours.select(NAMES) == [ROWS]
        assert ours.select(NAMES) == [[]]


def test_broken_reply_and_reconnection() -> None:
    def cut(session: Session) -> None:
        session.send_status()
        session.send(reply(session.receive(), {"rows": ROWS})[:40])
        session.close_connection()

    with ScriptedServer(cut, healthy) as peer:
        ours = client(peer.remote)
        assert ours.select(NAMES) == [ROWS]
        assert peer.connections == 2

    with ScriptedServer(cut, healthy) as peer:
        with pytest.raises(errors.ConnectionLost) as caught:
            client(peer.remote).transact([{"op": "comment", "comment": "a write is not repeated"}])
        assert caught.value.remote == peer.remote
        assert peer.connections == 1


def test_read_that_always_breaks_ends_at_the_deadline() -> None:
    with ScriptedServer(responding(lambda session, request: session.close_connection())) as peer, promptly():
        with pytest.raises(errors.ConnectFailed):
            select_names(peer, timeout=EXPIRING_TIMEOUT)
        assert peer.connections < 20 * EXPIRING_TIMEOUT


def test_write_after_the_server_has_closed_the_idle_connection() -> None:
    """A server does so if its probe gets no answer during a long plan. The write is sent once, and is not in doubt."""
    has_closed = threading.Event()

    def impatient(session: Session) -> None:
        session.send_status()
        session.send(b'{"method":"echo","params":[],"id":"echo"}')
        session.close_connection()
        has_closed.set()

    with ScriptedServer(impatient, healthy) as peer:
        ours = client(peer.remote)
        assert ours.schema
        wait_for(has_closed.is_set, "the server has closed the connection")
        assert ours.transact([{"op": "comment", "comment": "x"}]) == [{"rows": ROWS}]


def test_member_that_is_behind_is_not_read() -> None:
    def ahead(session: Session) -> None:
        session.send_status(index=5)
        request = session.receive()
        session.report_change(index=7)
        session.respond(request, {"rows": ROWS})
        session.receive()

    def with_index(index: int, rows: list[dict[str, str]]) -> Callable[[Session], None]:
        def script(session: Session) -> None:
            session.send_status(index=index)
            session.respond(session.receive(), {"rows": rows})

        return script

    with ScriptedServer(ahead, with_index(6, []), with_index(7, ROWS)) as peer:
        ours = client(peer.remote)
        assert ours.select(NAMES) == [ROWS]
        assert ours.select(NAMES) == [ROWS]
        assert peer.connections == 3


def test_large_write_to_a_server_that_first_sends_many_updates() -> None:
    def busy(session: Session) -> None:
        session.send_status()
        session.wait_for_data()
        for index in range(200):
            session.report_change(index=index, padding="x" * 100_000)
        session.respond(session.receive(), {})

    with ScriptedServer(busy) as peer, promptly():
        assert client(peer.remote).transact([{"op": "comment", "comment": "x" * 10_000_000}]) == [{}]


def test_busy_leader_is_not_left(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(f"{Client.__module__}.SILENT_LEADER", 0.01)
    questions = threading.Semaphore(0)

    def asked(session: Session) -> None:
        questions.release()
        follower(session)

    def busy(session: Session) -> None:
        session.send_status(sid=["uuid", CLUSTER])
        request = session.receive()
        for dummy in range(3):
            assert questions.acquire(timeout=TASK_TIMEOUT)
        session.respond(request, {"rows": ROWS})

    with ScriptedServer(asked) as other, ScriptedServer(busy) as leader:
        assert client(other.remote, leader.remote).transact([NAMES.operation()]) == [{"rows": ROWS}]


def test_follower_is_skipped() -> None:
    for dummy in range(5):  # the order is random
        with ScriptedServer(follower) as first, ScriptedServer(follower) as second, ScriptedServer(healthy) as leader:
            ours = client(first.remote, second.remote, leader.remote)
            assert ours.select(NAMES) == [ROWS]
            assert ours.remote == leader.remote


def test_follower_without_leader_only() -> None:
    def script(session: Session) -> None:
        session.send_status(leader=False)
        session.respond(session.receive(), {"rows": ROWS})

    with ScriptedServer(script) as peer:
        assert select_names(peer, leader_only=False) == ROWS


def test_wait_for_an_election() -> None:
    with ScriptedServer(follower, follower, healthy) as peer:
        assert select_names(peer) == ROWS
        assert peer.connections == 3


def test_change_of_the_leader() -> None:
    def former_leader(session: Session) -> None:
        session.send_status()
        session.respond(session.receive(), None, {"error": "not leader", "details": ""})
        session.receive()

    with ScriptedServer(former_leader, follower) as old, ScriptedServer(follower, healthy) as new:
        ours = client(old.remote, new.remote)
        with pytest.raises(errors.ConnectionLost):
            ours.transact([{"op": "comment", "comment": "x"}])
        assert ours.select(NAMES) == [ROWS]
        assert ours.remote == new.remote


def test_disconnected_leader() -> None:
    """A leader with a full disk keeps its connections, but replies to no request."""

    def disconnected(session: Session) -> None:
        session.send_status()
        session.receive()
        session.report_change(connected=False)
        session.receive()

    with ScriptedServer(disconnected, follower) as old, ScriptedServer(follower, healthy) as new, promptly():
        ours = client(old.remote, new.remote)
        with pytest.raises(errors.ConnectionLost, match="was disconnected from its cluster"):
            ours.transact([{"op": "comment", "comment": "x"}])
        assert ours.select(NAMES) == [ROWS]
        assert ours.remote == new.remote


@pytest.mark.parametrize(
    ("status", "words"),
    [
        ({"leader": False}, "not the leader"),
        ({"connected": False}, "is not connected to its cluster"),
        ({"model": "relay"}, "relay"),
    ],
)
def test_no_suitable_member(status: dict[str, Any], words: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(f"{Client.__module__}.RETRY_MIN", 3600)  # a second attempt would start after the deadline
    with ScriptedServer(lambda session: session.send_status(**status)) as peer:
        with pytest.raises(errors.NotLeader, match=words) as caught:
            select_names(peer)
        assert caught.value.code == "not_leader"


def without_the_database(*names: str) -> Callable[[Session], None]:
    """Return a script for a server whose `_Server` lacks the database at first, and then lists `names`."""

    def script(session: Session) -> None:
        session.send_tables(session.receive(), {})
        session.respond(session.receive(), {"rows": [{"name": name} for name in names]})

    return script


def test_wrong_database_name() -> None:
    """Waiting does not help with a wrong port."""
    with (
        ScriptedServer(without_the_database("_Server", "OVN_Southbound")) as peer,
        promptly(),
        pytest.raises(errors.ConnectFailed, match=f"{peer.remote} has no database {DATABASE}"),
    ):
        select_names(peer)


@pytest.mark.parametrize("names", [(), ("_Server", DATABASE)])
def test_starting_server(names: tuple[str, ...]) -> None:
    with ScriptedServer(without_the_database(*names), healthy) as peer:
        assert select_names(peer) == ROWS


def test_first_connection_is_closed() -> None:
    with ScriptedServer(Session.close_connection, healthy) as peer:
        assert select_names(peer) == ROWS
    with ScriptedServer(Session.close_connection) as peer, promptly():
        known_servers.forget()  # the port may be the same
        with pytest.raises(errors.ConnectFailed):
            select_names(peer)


@pytest.fixture(name="refusing")
def _refusing() -> Iterator[list[str]]:
    """Return two remotes whose ports belong to this test and refuse connections."""
    with socket.socket() as one, socket.socket() as other:
        for sock in (one, other):
            sock.bind(("127.0.0.1", 0))
        yield [f"tcp:127.0.0.1:{sock.getsockname()[1]}" for sock in (one, other)]


def test_connection_refused(refusing: list[str]) -> None:
    remote = refusing[0]
    with pytest.raises(errors.ConnectFailed, match="refused") as caught:
        client(remote).select(NAMES)
    assert caught.value.remote == remote
    assert not caught.value.remedy


@pytest.mark.parametrize(("port", "variable"), [(16642, "ovn_firewall_clients"), (6645, "ovn_firewall_sites")])
def test_refusal_at_a_filtered_port_names_the_variable(port: int, variable: str) -> None:
    with socket.socket() as bound:
        bound.bind(("127.0.0.1", port))
        with pytest.raises(errors.ConnectFailed) as caught:
            client(f"tcp:127.0.0.1:{port}").select(NAMES)
    assert variable in caught.value.message


def test_one_of_two_servers_is_running(refusing: list[str]) -> None:
    with ScriptedServer(healthy) as peer:
        assert client(refusing[0], peer.remote).select(NAMES) == [ROWS]


def test_neither_server_is_running(refusing: list[str]) -> None:
    with pytest.raises(errors.ConnectFailed) as caught:
        client(*refusing, timeout=0.5).select(NAMES)
    for remote in refusing:
        assert remote in caught.value.message


def test_silent_server() -> None:
    with ScriptedServer(silent_server) as peer:
        started = time.monotonic()
        with pytest.raises(errors.ConnectFailed, match="does not respond"):
            select_names(peer, timeout=EXPIRING_TIMEOUT)
        assert time.monotonic() - started > EXPIRING_TIMEOUT - 0.1


def test_hanging_servers_are_skipped() -> None:
    with (
        ScriptedServer(silent_server) as one,
        ScriptedServer(silent_server) as other,
        ScriptedServer(silent_server) as third,
        ScriptedServer(healthy) as peer,
    ):
        for dummy in range(2):  # the order is random
            assert client(one.remote, other.remote, third.remote, peer.remote).select(NAMES) == [ROWS]


def test_slow_server() -> None:
    def slow(session: Session) -> None:
        time.sleep(2.5 * PATIENCE)  # too long for the first two rounds, and not for the third
        healthy(session)

    with ScriptedServer(silent_server) as silent, ScriptedServer(slow) as peer:
        assert client(silent.remote, peer.remote).select(NAMES) == [ROWS]


def test_server_stops_responding() -> None:
    with ScriptedServer(responding(lambda session, request: None)) as peer:
        ours = client(peer.remote)
        assert ours.schema  # connect first, however long that takes
        started = time.monotonic()
        ours.deadline = started + 0.5
        with pytest.raises(errors.Timeout) as caught:
            ours.select(NAMES)
        assert caught.value.code == "timeout"
        assert time.monotonic() - started > 0.4


@pytest.mark.parametrize(
    ("garbage", "reason", "timeout"),
    [
        (b"HTTP/1.1 400 Bad Request\r\n\r\n", "it sent b'HTTP", TASK_TIMEOUT),
        (b"\xff\xfe\x00{}", "it sent b'", TASK_TIMEOUT),
        (b"{{{{", "does not respond", EXPIRING_TIMEOUT),  # the message may still continue
        (b'[1] "x" 7 null {}', r"it sent b'\[1\]", TASK_TIMEOUT),
    ],
)
def test_invalid_replies(garbage: bytes, reason: str, timeout: int) -> None:
    def script(session: Session) -> None:
        session.receive()
        session.send(garbage)
        session.receive()

    with ScriptedServer(script) as peer, pytest.raises(errors.TaskError, match=reason):
        select_names(peer, timeout=timeout)


@pytest.mark.parametrize(
    ("error", "kind"),
    [
        ("constraint violation", errors.ConstraintViolation),
        ("referential integrity violation", errors.ReferentialViolation),
        ("timed out", errors.GuardFailed),
        ("permission error", errors.PermissionDenied),
        ("unknown column", errors.SchemaMismatch),
        ("cluster error", errors.ConnectionLost),
        ("something new", errors.TransactionFailed),
    ],
)
def test_error_classes(error: str, kind: type[errors.TaskError]) -> None:
    def refuse(session: Session, request: dict[str, Any]) -> None:
        session.respond(request, {"error": error, "details": "because"}, None)

    with ScriptedServer(responding(refuse)) as peer, pytest.raises(kind) as caught:
        client(peer.remote).transact([{"op": "delete", "table": "Logical_Switch", "where": []}, {"op": "assert"}])
    assert caught.type is kind
    assert caught.value.table == "Logical_Switch"
    assert caught.value.remote == peer.remote
    assert "because" in caught.value.message


def test_schema_of_the_server() -> None:
    with ScriptedServer(healthy) as peer:
        schema = client(peer.remote).schema
        assert schema.version == "7.0.0"
        with pytest.raises(errors.SchemaMismatch, match="no column copp"):
            schema.column("Logical_Switch", "copp")
        with pytest.raises(errors.SchemaMismatch, match="no table Copp"):
            schema.column("Copp", "name")


@pytest.mark.parametrize("text", ["\0", "a\0b", "\ud800", "\udc00\ud800"])
def test_invalid_text_is_not_sent(text: str) -> None:
    with ScriptedServer(healthy) as peer, pytest.raises(errors.InvalidValue, match="is not valid in OVSDB"):
        client(peer.remote).select(NAMES._replace(where=(("name", "==", text),)))
    with ScriptedServer(healthy) as peer:
        assert client(peer.remote).select(NAMES._replace(where=(("name", "==", "\\u0000 \U0001f600"),)))[0] == ROWS


CLUSTER = "87c89a2c-e694-4340-b958-c4b90e6f0529"


@pytest.mark.parametrize(
    ("remote", "reason"),
    [
        ("", "must name a server"),
        (f"cid:{CLUSTER}", "must name a server"),
        ("6641", "use unix:/PATH"),
        ("unix:", "use unix:/PATH"),
        ("udp:127.0.0.1:1", "use unix:/PATH"),
        ("tcp:127.0.0.1:", "use unix:/PATH"),
        ("unix:/nb.sock,127.0.0.1:6641", "'127.0.0.1:6641' is not valid"),
        ("tcp:::1:6641", "brackets around an IPv6 address"),
        ("tcp:127.0.0.1:1 tcp:127.0.0.1:2", "separate several remotes with commas"),
        ("ptcp:6641", "the form on which a server listens"),
        ("tcp:127.0.0.1:72177", "between 1 and 65535"),
        ("tcp:127.1:6641", "neither an IP address nor a host name"),
        ("tcp:[::g]:6641", "neither an IP address nor a host name"),
        ("unix:/nb.sock,cid:87c8", "write the whole cluster ID"),
        (f"unix:/nb.sock,cid:{CLUSTER},cid:9{CLUSTER[1:]}", "only one cluster ID"),
    ],
)
def test_malformed_remote(remote: str, reason: str) -> None:
    with pytest.raises(errors.InvalidValue, match=f"remotes: .*{reason}"):
        client(remote)


@pytest.mark.parametrize(
    ("entries", "servers", "cluster_id"),
    [
        (["tcp:a:1 ", " ssl:[::1]:2", ""], ["tcp:a:1", "ssl:[::1]:2"], ""),
        (["tcp:a:1,\ttcp:b:2,\n"], ["tcp:a:1", "tcp:b:2"], ""),
        (["tcp:a", "ssl:[fe80::1%eth-0.5]"], ["tcp:a:6640", "ssl:[fe80::1%eth-0.5]:6640"], ""),
        (["unix:/a", "b c.sock", "unix:db.sock"], ["unix:/a,b c.sock", "unix:/run/ovs/db.sock"], ""),
        ([f"cid:{CLUSTER.upper()}", "tcp:a:1"], ["tcp:a:1"], CLUSTER),
    ],
)
def test_forms_of_remotes(
    entries: list[str], servers: list[str], cluster_id: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("OVS_RUNDIR", "/run/ovs")
    assert parse_remotes(entries) == (servers, cluster_id)


def nested(depth: int) -> bytes:
    return b'{"id":1,"error":null,"result":' + b'{"a":' * depth + b"0" + b"}" * (depth + 1)


@pytest.mark.parametrize(
    ("first", "said"),
    [
        (b"HTTP/1.1 400 Bad Request\r\n\r\n", "it sent b'HTTP/1.1 400"),
        (b"[" * 200000, "it sent b'["),
        (nested(200000), "while decoding a JSON"),
        (b'{"id":1,"error":null,"result":null}', "NoneType"),
        (b'{"id":1,"error":null,"result":[1]}', "list"),
        (b'{"method":"echo"}', "KeyError"),
        (b'{"method":"update2","params":[]}', "IndexError"),
        (
            json.dumps(
                {
                    "id": 1,
                    "error": None,
                    "result": {"Database": {"1": {"initial": {"connected": True, "schema": "{}"}}}},
                }
            ).encode(),
            "schema",
        ),
    ],
)
def test_server_that_is_no_database_server(first: bytes, said: str) -> None:
    def speak(session: Session) -> None:
        session.receive()
        session.send(first)
        session.receive()

    with (
        ScriptedServer(speak) as peer,
        promptly(),
        pytest.raises(errors.TaskError, match="does not respond like an OVSDB server") as caught,
    ):
        client(peer.remote).select(NAMES)
    assert said in caught.value.message
    assert caught.value.remote == peer.remote


@pytest.mark.parametrize("results", [[], [5], [{"rows": 5}], [{}], 5])
def test_results_that_are_no_rows(results: Any) -> None:
    def speak(session: Session, request: dict[str, Any]) -> None:
        session.send(json.dumps({"id": request["id"], "error": None, "result": results}).encode())

    with (
        ScriptedServer(responding(speak)) as peer,
        pytest.raises(errors.TaskError, match="does not respond like an OVSDB server"),
    ):
        select_names(peer)


def test_endless_message(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(connection, "LONGEST", 1 << 20)

    def speak(session: Session) -> None:
        session.send(b'{"id":1,"result":"')
        while True:
            session.send(b"y" * 65536)

    with ScriptedServer(speak) as peer, promptly(), pytest.raises(errors.TaskError, match="more than 1 MiB"):
        select_names(peer)


def test_endless_messages_end_at_the_deadline() -> None:
    def speak(session: Session) -> None:
        while True:
            session.send(b'{"method":"echo","params":[],"id":"echo"}' * 100)

    with (
        ScriptedServer(speak) as peer,
        promptly(),
        pytest.raises(errors.ConnectFailed, match="accepts connections but"),
    ):
        select_names(peer, timeout=EXPIRING_TIMEOUT)
