"""Make real connections to serve.py from the network namespaces of this host, and fail if one is not as expected.

usage: connect.py < JSON          a list of objects with the fields of `Connection`; `to` and `seen_as` are lists, with
an address for each IP version
"""

from __future__ import annotations

import errno
import ipaddress
import json
import os
import socket
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

PATIENCE = 120  # seconds for an expected reply
SILENCE = 15  # seconds without a reply that count as a drop
ATTEMPTS = 40  # to meet each backend of a load balancer
IP_MTU, IPV6_MTU = 14, 24


@dataclass(frozen=True)
class Connection:
    """A connection, and what is expected of it."""

    client: str  # a network namespace
    to: str
    protocol: str = "tcp"
    port: int = 80
    size: int = 100  # bytes in each direction
    dropped: bool = False
    servers: Sequence[str] = ()  # all of these must reply, and no other
    seen_as: str | None = None  # the address of the client at the server
    path_mtu: int | None = None  # what the client knows afterwards
    replaced_port: int | None = None  # the client sends from this port, and the server must see another one

    @property
    def version(self) -> int:
        return ipaddress.ip_address(self.to).version

    @property
    def timeout(self) -> int:
        return SILENCE if self.dropped else PATIENCE

    def __str__(self) -> str:
        return f"{self.client} to {self.to} {self.protocol}/{self.port}, {self.size} bytes"


@dataclass(frozen=True)
class Reply:
    server: str | None = None
    seen_as: str | None = None
    seen_port: int | None = None
    path_mtu: int | None = None


class UnexpectedResult(Exception):
    """A connection is not as expected."""


def exchange_stream(client: socket.socket, request: bytes) -> bytes:
    """Time out only if the stream stalls. With sendall(), the timeout would limit the whole transfer."""
    unsent = memoryview(request)
    while unsent:
        sent = client.send(unsent)
        unsent = unsent[sent:]
    client.shutdown(socket.SHUT_WR)
    with client.makefile("rb") as stream:
        return stream.read()


def exchange_datagram(client: socket.socket, request: bytes, timeout: int) -> bytes:
    """Repeat a datagram until it gets a reply: the first one may be too large for the path, or wait for a MAC
    address.
    """
    deadline = time.monotonic() + timeout
    client.settimeout(2)
    while time.monotonic() < deadline:
        try:
            client.send(request)
            return client.recv(65535)
        except TimeoutError:
            continue
        except OSError as error:
            if error.errno != errno.EMSGSIZE:
                raise
    raise TimeoutError


def path_mtu(client: socket.socket) -> int:
    if client.family == socket.AF_INET6:
        return client.getsockopt(socket.IPPROTO_IPV6, IPV6_MTU)
    return client.getsockopt(socket.IPPROTO_IP, IP_MTU)


def echo(connection: Connection) -> Reply:
    family = {4: socket.AF_INET, 6: socket.AF_INET6}[connection.version]
    kind = {"tcp": socket.SOCK_STREAM, "udp": socket.SOCK_DGRAM}[connection.protocol]
    request = os.urandom(connection.size)
    with socket.socket(family, kind) as client:
        client.settimeout(connection.timeout)
        if connection.replaced_port:
            client.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # both IP versions use the port at once
            client.bind(("", connection.replaced_port))
        try:
            client.connect((connection.to, connection.port))
        except TimeoutError as error:
            raise TimeoutError(f"the SYN from port {client.getsockname()[1]} got no reply") from error
        if connection.protocol == "tcp":
            answer = exchange_stream(client, request)
        else:
            answer = exchange_datagram(client, request, connection.timeout)
        head, _newline, echoed = answer.partition(b"\n")
        if echoed != request:
            raise UnexpectedResult(f"the echo differs, and has {len(echoed)} bytes")
        server, seen_as, seen_port = head.decode().split()
        return Reply(server, seen_as, int(seen_port), path_mtu(client))


def ping(connection: Connection) -> Reply:
    command = ["ping", "-n", "-c", "1", "-w", str(connection.timeout), "-s", str(connection.size), connection.to]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode == 0:
        return Reply()
    if done.stderr or "errors" in done.stdout:
        raise UnexpectedResult(done.stdout + done.stderr)
    raise TimeoutError


def request_reply(connection: Connection) -> Reply:
    if connection.protocol == "icmp":
        return ping(connection)
    return echo(connection)


def check_dropped(connection: Connection) -> None:
    try:
        request_reply(connection)
    except TimeoutError:
        return
    raise UnexpectedResult("it got a reply")


def check_reply(connection: Connection, reply: Reply) -> None:
    if connection.servers and reply.server not in connection.servers:
        raise UnexpectedResult(f"{reply.server} replied")
    if connection.seen_as not in (None, reply.seen_as):
        raise UnexpectedResult(f"the server saw {reply.seen_as}, not {connection.seen_as}")
    if connection.replaced_port and reply.seen_port == connection.replaced_port:
        raise UnexpectedResult(f"the server saw the source port {reply.seen_port}")
    if connection.path_mtu not in (None, reply.path_mtu):
        raise UnexpectedResult(f"the path MTU is {reply.path_mtu}, not {connection.path_mtu}")


def check_answered(connection: Connection) -> None:
    missing = set(connection.servers)
    for _attempt in range(ATTEMPTS):
        reply = request_reply(connection)
        check_reply(connection, reply)
        missing.discard(reply.server)
        if not missing:
            return
    raise UnexpectedResult(f"no connection reached {', '.join(missing)}")


def prolong_address_resolution() -> None:
    """Linux gives up after three seconds, but an emulated chassis on a busy machine can answer later."""
    for setting in Path("/proc/sys/net").glob("ipv[46]/neigh/*/mcast_solicit"):
        setting.write_text(str(PATIENCE))


def check(connection: Connection) -> bool:
    """Test a connection in its network namespace, which only this thread enters, and print the result."""
    try:
        with open(f"/run/netns/{connection.client}", "rb") as namespace:
            os.setns(namespace, os.CLONE_NEWNET)
        prolong_address_resolution()
        if connection.dropped:
            check_dropped(connection)
        else:
            check_answered(connection)
    except (OSError, UnexpectedResult) as error:
        sys.stderr.write(f"{connection}: {error!r}\n")
        return False
    sys.stdout.write(f"{connection}: {'dropped' if connection.dropped else 'answered'}\n")
    return True


def check_all(connections: Sequence[Connection]) -> bool:
    """Test connections at the same time. The clients first forget the path MTUs of earlier tests."""
    if not connections:
        sys.exit("no connection to test")
    for client in {connection.client for connection in connections}:
        # ip cannot delete the path MTUs of an advertised route. They go with that route, and the client also has a
        # static one.
        subprocess.run(["ip", "-netns", client, "-6", "route", "flush", "proto", "ra"], check=True)
        for version in ("-4", "-6"):
            subprocess.run(["ip", "-netns", client, version, "route", "flush", "cache"], check=True)
    with ThreadPoolExecutor(max_workers=8) as pool:
        results = list(pool.map(check, connections))
    return all(results)


def for_each_address(entry: dict[str, Any]) -> Iterator[Connection]:
    sources = entry.get("seen_as", [None] * len(entry["to"]))
    for to, seen_as in zip(entry["to"], sources, strict=True):
        yield Connection(**{**entry, "to": to, "seen_as": seen_as})


def main() -> None:
    connections: list[Connection] = []
    for entry in json.load(sys.stdin):
        connections += for_each_address(entry)
    if not check_all(connections):
        sys.exit(1)


if __name__ == "__main__":
    main()
