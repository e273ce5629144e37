# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and write the databases of Open vSwitch and OVN, over one connection to a server that responds.

A driver starts for each container. The library ovs or a process for each query would cost more CPU time than all its
other work.
"""

from __future__ import annotations

import contextlib
import functools
import json
import os
import socket
import struct
import time
from collections.abc import Iterator, Mapping, Sequence

from .port_settings import Problem, Row, Value, plain
from .resolver import Lookup, host_and_port, host_name_in

TIMEOUT = 30  # seconds for each step; while a host boots, its daemons may still be starting
GREETING = 1  # seconds in which a server must respond before the next one is tried; it grows with each round
ANSWER = 5  # further seconds for each query


@functools.cache
def tls_context(private_key: str, certificate: str, ca_cert: str, _changed: tuple[int, ...]) -> Value:
    """Return the TLS settings, which cost more than a connection.

    They are kept until the files have other times of change.
    """
    import ssl  # it takes a tenth of the time of a driver

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False  # OVN only checks the CA
    context.load_cert_chain(certificate, private_key)
    context.load_verify_locations(ca_cert)
    return context


def open_socket(remote: str, seconds: float, tls: Sequence[str], address: str = "") -> socket.socket:
    """Connect to a remote, at `address` if it has a host name.

    `tls` has the files of the private key, the certificate and the CA.
    """
    kind, _colon, path = remote.partition(":")
    with contextlib.ExitStack() as opened:
        if kind == "unix":
            stream = opened.enter_context(socket.socket(socket.AF_UNIX))
            stream.settimeout(seconds)
            stream.connect(path)
        else:
            host, port = host_and_port(remote)
            # A server ignores connections when too many arrive at once, and the kernel would repeat them ever more
            # slowly. Bytes save the import of a codec.
            stream = opened.enter_context(socket.create_connection(((address or host).encode(), port), GREETING))  # type: ignore[arg-type]
            stream.settimeout(seconds)
            stream.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if kind == "ssl":
            context = tls_context(*tls, tuple(os.stat(file).st_ctime_ns for file in tls))
            stream = context.wrap_socket(stream, server_hostname=host.encode() if address else None)
        opened.pop_all()
    return stream


class Connection:
    """A JSON-RPC connection.

    Its methods raise OSError if the server fails or stays silent. `updates` collects what a monitor sends.
    """

    def __init__(self, remote: str, seconds: float, tls: Sequence[str] = (), address: str = "") -> None:
        self.updates: list[Row] = []
        self._stream = open_socket(remote, seconds, tls, address)
        self._received = b""

    def close(self) -> None:
        """Close the connection."""
        self._stream.close()

    def fileno(self) -> int:
        """Return the file descriptor, for select."""
        return self._stream.fileno()

    def discard(self) -> None:
        """Drop what has arrived, if only its arrival matters. No request can follow."""
        self._read()

    def peer(self) -> tuple[int, ...]:
        """Return the IDs of the process and the user behind a unix socket."""
        return struct.unpack("iI", self._stream.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 8))

    def call(self, method: str, params: Sequence[Value], seconds: float) -> Value:
        """Send a request, and return its result."""
        self._stream.settimeout(seconds)
        self._stream.sendall(json.dumps({"id": 0, "method": method, "params": params}).encode())
        while "method" in (message := self.receive(seconds)):
            pass
        if message.get("error"):
            # such as a member that has not joined its cluster yet
            raise ConnectionError(f"{method}: {message['error']}")
        return message["result"]

    def receive(self, seconds: float) -> Row:
        """Return the next message."""
        self._stream.settimeout(seconds)
        while (message := self._decode()) is None:
            self._received += self._read()
        if message.get("method") == "echo":
            self._stream.sendall(json.dumps({"id": message["id"], "result": message["params"], "error": None}).encode())
        elif message.get("method") == "update2":
            self.updates.append(message["params"][1])
        return message

    def _read(self) -> bytes:
        chunk = self._stream.recv(1 << 16)
        if not chunk:
            raise ConnectionError("the server has closed the connection")
        return chunk

    def _decode(self) -> Row | None:
        if self._received.endswith(b"}"):
            with contextlib.suppress(ValueError):  # the rest is still to come
                text = self._received.decode().lstrip()
                message, end = json.JSONDecoder().raw_decode(text)
                self._received = text[end:].encode()
                return dict(message)
        return None


class Database:
    """A database with one or more servers.

    If one fails, the next one gets the request. `seconds` limits further rounds over all of them.
    """

    def __init__(self, name: str, remotes: Sequence[str], tls: Sequence[str] = (), seconds: float = 0) -> None:
        self.name = name
        self.connection: Connection | None = None
        self._remotes = shuffled(remotes)
        self._tls = tls
        self._seconds = seconds
        self._lookups: dict[str, Lookup] = {}  # a slow lookup continues while other servers are tried

    def close(self) -> None:
        """Close the connection. The next request opens another one."""
        if self.connection:
            self.connection.close()
        self.connection = None

    def call(self, method: str, params: Sequence[Value], waits: float = 0) -> Value:
        """Send a request, and return its result. `waits` is the time for which the server may hold it back."""
        deadline = time.monotonic() + self._seconds
        reasons = {}
        # an overrun server can also lose a connection that it has confirmed
        patience = GREETING if self._seconds or len(self._remotes) > 1 else TIMEOUT
        while True:
            for _attempt in range(len(self._remotes) + bool(self.connection)):
                try:
                    self.connection = self.connection or self._connect(self._remotes[0], patience)
                    return self.connection.call(method, params, waits + patience + ANSWER)
                except OSError as error:
                    self.close()
                    reasons[self._remotes[0]] = error.strerror or str(error)
                    self._remotes.append(self._remotes.pop(0))
                if self._seconds and time.monotonic() > deadline:
                    break
            if time.monotonic() >= deadline:
                found = "; ".join(f"{remote}: {reason}" for remote, reason in sorted(reasons.items()))
                raise Problem(f"no server of the database {self.name} responds ({found})", "controller")
            patience += GREETING
            time.sleep(os.urandom(1)[0] / 512)  # up to 0.5 s; no event tells when a server accepts connections again

    def _connect(self, remote: str, seconds: float) -> Connection:
        """Connect to a remote. Each address of a host name gets `seconds`."""
        name = host_name_in(remote)
        if not name:
            return self._connect_to_server(remote, seconds)
        reasons = []
        for address in self._resolve(name, seconds):
            try:
                return self._connect_to_server(remote, seconds, address)
            except OSError as error:
                reasons.append(f"{error.strerror or error} at {address}")
        raise ConnectionError(", ".join(reasons))

    def _resolve(self, name: str, seconds: float) -> list[str]:
        lookup = self._lookups.pop(name, None) or Lookup(name.encode())  # bytes save the import of a codec
        try:
            return lookup.addresses(seconds)
        except OSError as error:
            if isinstance(error, TimeoutError):
                self._lookups[name] = lookup
            raise OSError(f"cannot resolve {name}: {error.strerror or error}") from error

    def _connect_to_server(self, remote: str, seconds: float, address: str = "") -> Connection:
        """Connect to a server. One that has lost its cluster still responds, with old data."""
        with contextlib.ExitStack() as opened:
            connection = opened.enter_context(contextlib.closing(Connection(remote, seconds, self._tls, address)))
            question = {
                "op": "select",
                "table": "Database",
                "where": [["name", "==", self.name]],
                "columns": ["connected"],
            }
            if connection.call("transact", ["_Server", question], seconds)[0].get("rows") != [{"connected": True}]:
                raise ConnectionError("the server is not connected to its cluster")
            opened.pop_all()
        return connection

    def transact(self, *operations: Row) -> list[Row]:
        """Run operations in one transaction, and return their results."""
        results: list[Row] = self.call("transact", [self.name, *operations])
        for result in results:
            if result and "error" in result:
                raise Problem(f"{self.name}: {result['error']}: {result.get('details', '')}")
        return results

    def select(self, table: str, where: Sequence[Value], *columns: str) -> list[Row]:
        """Return the rows that fulfill all conditions."""
        (result,) = self.transact({"op": "select", "table": table, "where": where, "columns": columns})
        return [{name: plain(content) for name, content in row.items()} for row in result["rows"]]

    def wait(self, table: str, where: Sequence[Value], seconds: int = TIMEOUT) -> bool:
        """Wait until a row fulfills all conditions, and return whether one does."""
        operation = {
            "op": "wait",
            "table": table,
            "where": where,
            "columns": ["_uuid"],
            "until": "!=",
            "rows": [],
            "timeout": seconds * 1000,
        }
        return "error" not in self.call("transact", [self.name, operation], seconds)[0]


def shuffled(items: Sequence[str]) -> list[str]:
    """Return the items in a random order, so that drivers which start at once do not all try the same one."""
    return sorted(items, key=lambda _item: os.urandom(4))


def includes(column: str, keys: Mapping[str, str]) -> list[Value]:
    """Return the condition that a map has these keys and values."""
    return [column, "includes", ["map", [*keys.items()]]]


def local_remote() -> str:
    """Return the remote of Open vSwitch on this host."""
    return f"unix:{os.environ.get('OVS_RUNDIR') or '/var/run/openvswitch'}/db.sock"


def open_vswitch() -> contextlib.closing[Database]:
    """Return the database of Open vSwitch on this host."""
    return contextlib.closing(Database("Open_vSwitch", [local_remote()]))


@contextlib.contextmanager
def monitor(columns: Mapping[str, Sequence[str]]) -> Iterator[Connection]:
    """Return a connection that becomes readable when these columns of Open vSwitch change. The keys are tables."""
    request = {table: [{"columns": names, "select": {"initial": False}}] for table, names in columns.items()}
    with contextlib.closing(Connection(local_remote(), TIMEOUT)) as connection:
        connection.call("monitor_cond", ["Open_vSwitch", None, request], TIMEOUT)
        yield connection


def settings_of(switch: Database) -> dict[str, str]:
    """Return the settings of this chassis.

    As in ovn-controller, a key that ends with the name of the chassis takes precedence.
    """
    ids: dict[str, str] = switch.select("Open_vSwitch", [], "external_ids")[0]["external_ids"]
    own = f"-{ids.get('system-id')}"
    return {
        "ovn-bridge": "br-int",
        **ids,
        **{key.removesuffix(own): value for key, value in ids.items() if key.endswith(own)},
    }
