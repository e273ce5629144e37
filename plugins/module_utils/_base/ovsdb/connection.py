# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One JSON-RPC connection to one OVSDB server (RFC 7047 section 4)."""

from __future__ import annotations

import contextlib
import errno
import json
import os
import socket
import ssl
import time
from typing import Any, Callable, ClassVar, NamedTuple, Optional

# the module reports a missing library when it runs; its documentation does not need one
with contextlib.suppress(ImportError):
    from ovs import poller, socket_util
    from ovs.stream import SSLStream, Stream, TCPStream

from ..errors import ConnectFailed, ConnectionLost, TaskError, Timeout, TlsFailed, reading_from
from .remotes import Server
from .resolver import host_and_port, host_name_in
from .schema import check_text

CHUNK = 1 << 18  # bytes per read; larger reads are not faster
SILENCE = 0.02  # seconds without data after which an apparently incomplete reply is decoded anyway
LONGEST = 1 << 29  # bytes of a message: several times the whole Northbound of a site with 100,000 ports


class Tls(NamedTuple):
    """Paths of the PEM files for mutual authentication."""

    private_key: str
    certificate: str
    ca_cert: str

    def install(self) -> None:
        """Use these files for all connections of the process."""
        self.context()
        Connection.tls = self

    def context(self) -> ssl.SSLContext:
        """Read the files.

        :raises TlsFailed: a file cannot be used.
        """
        for option, path in self._asdict().items():
            if not os.access(path, os.R_OK):
                raise TlsFailed(
                    f"cannot read {path!r}",
                    option=option,
                    remedy="set the path of a PEM file that the user who runs the module can read",
                )
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False  # OVN only checks the CA
        context.minimum_version = ssl.TLSVersion.TLSv1_2
        try:
            context.load_verify_locations(self.ca_cert)
        except ssl.SSLError as e:
            raise TlsFailed(
                f"{self.ca_cert} contains no certificate in PEM format: {e}", option="ca_cert", details=str(e)
            ) from e
        try:
            context.load_cert_chain(self.certificate, self.private_key)
        except ssl.SSLError as e:
            files = f"certificate {self.certificate} and private_key {self.private_key}"
            raise TlsFailed(f"{files} do not belong together, or are not in PEM format: {e}", details=str(e)) from e
        return context


class Framer:
    """Splits a byte stream into JSON values, in time linear in its length.

    JSON-RPC has no length prefix. Counting braces, which is fast, shows when a value may be complete. The decoder of
    the standard library then decides, since strings can contain braces too.
    """

    def __init__(self) -> None:
        self._chunks: list[bytes] = []
        self._length = 0
        self._depth = 0
        self._decoder = json.JSONDecoder()

    def feed(self, chunk: bytes) -> list[Any]:
        """Add bytes; return the values that are now complete, usually none or one.

        :raises ValueError: this is not JSON-RPC, whose messages are JSON objects, or a message is too long.
        """
        if not self._chunks:
            chunk = chunk.lstrip()
            if not chunk:
                return []
            if not chunk.startswith(b"{"):
                raise ValueError(f"it sent {chunk[:40]!r}")
        self._chunks.append(chunk)
        self._length += len(chunk)
        if self._length > LONGEST:
            raise ValueError(f"it sent a message of more than {LONGEST >> 20} MiB; read fewer rows or columns at once")
        self._depth += chunk.count(b"{") - chunk.count(b"}")
        if self._depth or not chunk.rstrip().endswith(b"}"):
            return []
        return self.flush()

    def flush(self) -> list[Any]:
        """Decode the data received so far; an incomplete rest is kept."""
        data = b"".join(self._chunks)
        try:
            text = data.decode()
        except UnicodeDecodeError:  # cut inside a character
            self._chunks = [data]
            return []
        self._chunks = []
        del data  # saves memory, since a reply may be large
        values = []
        start = 0
        while True:
            while start < len(text) and text[start].isspace():
                start += 1
            try:
                value, start = self._decoder.raw_decode(text, start)
            except json.JSONDecodeError:
                break
            values.append(value)
        rest = text[start:].encode()
        self._chunks = [rest] if rest else []
        self._length = len(rest)
        self._depth = rest.count(b"{") - rest.count(b"}")
        return values

    @property
    def pending(self) -> bool:
        """Whether there is an incomplete value."""
        return bool(self._chunks)


# Of the local socket, which only root can open, and only where the server runs.
_TLS_CLOSED = (ssl.SSLEOFError, ssl.SSLZeroReturnError)  # which one depends on the release of Python
_REMEDIES = {
    errno.EACCES: "run the task as root (become: true)",
    errno.ENOENT: "run the task on a host with a running server",
}


def _socket_address(remote: str) -> tuple[int, tuple[Any, ...]]:
    """Return the family and the socket address of a remote with an IP address.

    :raises OSError: the scope of an IPv6 address is not a network device.
    """
    host, port = host_and_port(remote)
    if ":" not in host:
        return socket.AF_INET, (host, port)
    address, _percent, scope = host.partition("%")
    if not scope or scope.isdecimal():
        return socket.AF_INET6, (address, port, 0, int(scope or 0))
    return socket.AF_INET6, (address, port, 0, socket.if_nametoindex(scope))


class SilenceCheck(NamedTuple):
    """Whenever a server has been silent for `seconds` during a request, `is_replaced` decides whether to leave it."""

    seconds: float
    is_replaced: Callable[[], bool]


class Connection:
    """A connection that handles one request at a time.

    :param remote: `unix:PATH`, `tcp:HOST:PORT` or `ssl:HOST:PORT`.
    :param deadline: `time.monotonic()` until which the connection must be established.
    :param address: the IP address to use if the remote has a host name; see `resolver.py`.
    :raises ConnectFailed: the server refuses connections or is unreachable.
    :raises TlsFailed: the handshake failed.
    """

    tls: ClassVar[Optional[Tls]] = None  # see Tls.install

    def __init__(self, remote: str, deadline: float, address: str = "") -> None:
        self.remote = remote
        self.server = Server(remote, address)
        self._framer = Framer()
        self._inbox: list[Any] = []  # messages received after the last reply
        self._serial = 0
        self._in_cluster = True  # whether the server is connected to its cluster, as it reports
        self.index = 0  # the number of the last change that a member of a cluster has reported
        self.silence_check: Optional[SilenceCheck] = None
        self._silent_since = time.monotonic()
        error, self._stream = self._open()
        try:
            while not error and (error := self._connect()) == errno.EAGAIN:
                error = 0
                # recv_wait also suits a TCP connection in progress, and a TLS handshake waits for the server's reply
                self._block(deadline, self._stream.recv_wait)
        except Timeout as e:
            self.close()
            raise ConnectFailed(f"cannot connect to {self.server}: no response in time", remote=remote) from e
        except TaskError:
            self.close()
            raise
        if error:
            self.close()
            reason = os.strerror(error)
            raise ConnectFailed(
                f"cannot connect to {self.server}: {reason}", remedy=_REMEDIES.get(error), remote=remote, details=reason
            )

    def _open(self) -> tuple[int, Any]:
        try:
            if self.remote.startswith("unix:"):
                error, stream = Stream.open(self.remote)
            else:
                error, stream = self._open_tcp()
        except ssl.SSLError as e:
            raise self._tls_failed(e) from e
        except (OSError, OverflowError, ValueError) as e:
            raise ConnectFailed(f"cannot connect to {self.server}: {e}", remote=self.remote, details=str(e)) from e
        return error, stream

    def _open_tcp(self) -> tuple[int, Any]:
        """Begin to connect. `Stream.open` would drop the scope of an IPv6 address, and the host name for TLS (SNI)."""
        family, address = _socket_address(self.server.numeric)
        context = None
        if self.remote.startswith("ssl:"):
            if self.tls is None:
                raise TlsFailed(f"{self.remote} needs private_key, certificate and ca_cert", remote=self.remote)
            context = self.tls.context()  # the files may have been renewed
        sock = socket.socket(family)
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if context:
            name = host_name_in(self.remote) or None
            sock = context.wrap_socket(sock, server_hostname=name, do_handshake_on_connect=False)
        error = socket_util.inet_connect_active(sock, address, family, Stream.DSCP_DEFAULT)
        if error:
            return error, None
        stream_class = SSLStream if context else TCPStream
        return 0, stream_class(sock, self.remote, errno.EAGAIN)

    # The TLS stream of the ovs library reports failures as an errno with another meaning. Where the reason matters,
    # these methods use the socket directly.

    def _connect(self) -> int:
        try:
            error = int(Stream.connect(self._stream))
            if not error and isinstance(self._stream.socket, ssl.SSLSocket):
                self._stream.socket.do_handshake()
        except ssl.SSLWantReadError:
            return errno.EAGAIN
        except ssl.SSLError as e:
            raise self._tls_failed(e) from e
        except OSError as e:
            failure = ConnectFailed(f"cannot connect to {self.server}: {e}", remote=self.remote, details=str(e))
            failure.was_closed = isinstance(e, (ConnectionResetError, BrokenPipeError))
            raise failure from e
        return error

    def _read(self) -> Optional[bytes]:
        """Return the data that has arrived, if any."""
        try:
            if isinstance(self._stream.socket, ssl.SSLSocket):
                error, chunk = 0, self._stream.socket.recv(CHUNK)
            else:
                error, chunk = self._stream.recv(CHUNK)
        except ssl.SSLWantReadError:
            return None
        except _TLS_CLOSED:
            error, chunk = 0, b""
        except ssl.SSLError as e:  # with TLS 1.3, a client only learns here that the server rejects its certificate
            raise self._tls_failed(e) from e
        except OSError as e:
            raise self._lost(e) from e
        if error == errno.EAGAIN:
            return None
        if error:
            raise self._lost(OSError(error, os.strerror(error)))
        if not chunk:
            raise self._lost(EOFError("connection closed by the server"))
        self._silent_since = time.monotonic()
        return bytes(chunk)

    def _tls_failed(self, error: Exception) -> TlsFailed:
        if isinstance(error, _TLS_CLOSED):  # a server with TLS reports why it rejects a client
            remedy = "use tcp: if the server does not use TLS"
        else:
            remedy = (
                "check that private_key, certificate and ca_cert belong together and that ca_cert signed the "
                "server's certificate"
            )
        failure = TlsFailed(
            f"TLS with {self.server} failed: {error}", remedy=remedy, remote=self.remote, details=str(error)
        )
        failure.was_closed = isinstance(error, _TLS_CLOSED)
        return failure

    def close(self) -> None:
        """Close the stream. The object cannot be used afterwards."""
        if self._stream is not None:
            self._stream.close()

    def monitor_database(self, database: str, columns: tuple[str, ...], deadline: float) -> dict[str, Any]:
        """Return the row of a database in `_Server`, without columns that have their defaults; empty if there is none.

        The server continues to report changes of this row, in particular when it is disconnected from its cluster. It
        would then never reply to a request: a leader whose disk is full does not close the connections of its clients.
        """
        monitor = {"columns": ["connected", "index", *columns], "where": [["name", "==", database]]}
        reply = self.call("monitor_cond", ["_Server", None, {"Database": [monitor]}], deadline)
        with reading_from(self.remote):
            rows = list(reply.get("Database", {}).values())
            row = dict(rows[0]["initial"]) if rows else {}
        self._note_index(row)
        return row

    def _note_index(self, row: dict[str, Any]) -> None:
        if isinstance(row.get("index"), int):
            self.index = row["index"]

    def is_usable(self, deadline: float) -> bool:
        """Whether the server still accepts requests. It closes a connection that has not answered its probes."""
        try:
            self._collect(deadline)
            self._handle_inbox(deadline)
        except ConnectionLost:
            return False
        return self._in_cluster

    def call(self, method: str, params: list[Any], deadline: float) -> Any:
        """Send one request and return its result.

        :raises ConnectionLost: the connection broke, or the server was disconnected from its cluster; the request may
            have been executed.
        :raises Timeout: there was no reply until `deadline` (`time.monotonic()`).
        """
        self._serial += 1
        self._send({"method": method, "params": params, "id": self._serial}, deadline)
        while True:
            reply = self._handle_inbox(deadline)
            if reply:
                break
            if not self._in_cluster:
                raise self._lost(EOFError("the server was disconnected from its cluster"))
            self._inbox = self._receive(deadline)
        if reply.get("error"):
            raise TaskError(
                f"{self.remote}: {method} failed: {reply['error']}", remote=self.remote, details=str(reply["error"])
            )
        return reply["result"]

    def _handle_inbox(self, deadline: float) -> Optional[dict[str, Any]]:
        """Handle the messages up to the reply to the last request, and return that reply if it has arrived."""
        with reading_from(self.remote):
            while self._inbox:
                message = self._inbox.pop(0)
                if message.get("method") == "echo":
                    self._left(deadline)  # a server can send them without a pause
                    self._send({"result": message["params"], "error": None, "id": message["id"]}, deadline)
                elif message.get("method") == "update2":
                    for row in message["params"][1]["Database"].values():
                        changes = row.get("modify", {})
                        self._in_cluster = changes.get("connected", self._in_cluster)
                        self._note_index(changes)
                elif message.get("id") == self._serial and "result" in message:
                    return dict(message)
        return None

    def _collect(self, deadline: float) -> None:
        """Add the messages that have arrived to the inbox, without waiting."""
        while chunk := self._read():
            with reading_from(self.remote):
                self._inbox += self._framer.feed(chunk)
            self._left(deadline)  # a server can send without a pause

    def _send(self, message: dict[str, Any], deadline: float) -> None:
        text = json.dumps(message, separators=(",", ":"))
        if "\\u0000" in text or "\\ud" in text:
            check_text(message)
        view = memoryview(text.encode())
        self._silent_since = time.monotonic()
        while view:
            try:
                sent = self._stream.send(view)
            except OSError as e:
                raise self._send_failed(e) from e
            if sent > 0:
                view = view[sent:]
                self._silent_since = time.monotonic()
            elif -sent == errno.EAGAIN:
                self._collect(deadline)  # a server reads nothing while its own messages are waiting
                self._block(deadline, self._stream.send_wait, SILENCE)
            else:
                raise self._send_failed(OSError(-sent, os.strerror(-sent)))

    def _send_failed(self, error: OSError) -> ConnectFailed:
        """Prefer the TLS alert that the server may have sent before it closed the connection."""
        try:
            self._read()
        except ConnectFailed as e:
            return e
        return self._lost(error)

    def _receive(self, deadline: float) -> list[Any]:
        quiet = time.monotonic() + SILENCE
        tried = False
        while True:
            chunk = self._read()
            if chunk is None:
                if tried or not self._framer.pending:
                    self._block(deadline, self._stream.recv_wait)
                elif time.monotonic() < quiet:
                    self._block(deadline, self._stream.recv_wait, SILENCE)
                else:  # the reply may be complete, with braces in its strings
                    tried = True
                    with reading_from(self.remote):
                        messages = self._framer.flush()
                    if messages:
                        return messages
            else:
                quiet = time.monotonic() + SILENCE
                tried = False
                with reading_from(self.remote):
                    messages = self._framer.feed(chunk)
                if messages:
                    return messages
                self._left(deadline)  # a server can send without a pause

    def _lost(self, error: Exception) -> ConnectionLost:
        return ConnectionLost(f"the connection to {self.remote} broke: {error}", remote=self.remote, details=str(error))

    def _block(self, deadline: float, wait: Any, most: float = float("inf")) -> None:
        """Wait for the event of `wait`, at most `most` seconds.

        :raises Timeout: the deadline has passed.
        """
        if self.silence_check:
            self._check_silence(self.silence_check)
            most = min(most, self._silent_since + self.silence_check.seconds - time.monotonic())
        left = self._left(deadline)
        events = poller.Poller()
        wait(events)
        events.timer_wait(max(1, int(min(left, most) * 1000)))
        events.block()

    def _check_silence(self, check: SilenceCheck) -> None:
        if time.monotonic() < self._silent_since + check.seconds:
            return
        if check.is_replaced():
            raise self._lost(EOFError("the server does not respond, and its cluster has elected another leader"))
        self._silent_since = time.monotonic()

    def _left(self, deadline: float) -> float:
        """Return the seconds until the deadline.

        :raises Timeout: the deadline has passed.
        """
        left = deadline - time.monotonic()
        if left <= 0:
            raise Timeout(
                f"no response from {self.remote} in time",
                remedy="increase the timeout if the server is busy",
                remote=self.remote,
            )
        return left
