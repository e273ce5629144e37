# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs in a guest's network namespace: echoes on port 7000, and answers each line of probes with their outcomes."""

from __future__ import annotations

import json
import socket
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from threading import Thread

PORT = 7000
SECONDS = 1.5
IP_MTU_DISCOVER = 10
NEVER_FRAGMENT = 3

held: dict[tuple[str, int], socket.socket] = {}
streams: dict[tuple[str, int], socket.socket] = {}
listeners: list[socket.socket] = []


def echo(connection: socket.socket) -> None:
    """Return all data."""
    with connection, suppress(OSError):
        while data := connection.recv(99):
            connection.send(data)


def serve_tcp(server: socket.socket) -> None:
    """Accept connections."""
    with server, suppress(OSError):
        while True:
            Thread(target=echo, args=(server.accept()[0],), daemon=True).start()


def listen(is_wanted: bool) -> bool:
    """Start or stop accepting connections. Open ones continue."""
    if is_wanted:
        listeners.append(socket.create_server(("", PORT)))
        Thread(target=serve_tcp, args=listeners[-1:], daemon=True).start()
    else:
        listeners.pop().shutdown(socket.SHUT_RDWR)
    return True


def serve_udp(server: socket.socket) -> None:
    """Answer datagrams with the name of the guest."""
    while True:
        with suppress(OSError):  # no route back
            server.sendto(sys.argv[1].encode(), server.recvfrom(2000)[1])


def is_echoed(connection: socket.socket) -> bool:
    """Whether a connection works."""
    connection.send(b"x")
    return bool(connection.recv(99))


def connect(address: str, port: int) -> bool:
    """Try a new connection."""
    with socket.create_connection((address, port), SECONDS) as connection:
        return is_echoed(connection)


def hold(address: str, port: int) -> bool:
    """Open a connection for `use`."""
    held[address, port] = socket.create_connection((address, port), SECONDS)
    return use(address, port)


def use(address: str, port: int) -> bool:
    """Try the open connection."""
    return is_echoed(held[address, port])


def ask(address: str, port: int, request: bytes) -> bytes:
    """Return the reply to a datagram."""
    with socket.socket(type=socket.SOCK_DGRAM) as client:
        client.settimeout(SECONDS)
        client.setsockopt(socket.IPPROTO_IP, IP_MTU_DISCOVER, NEVER_FRAGMENT)
        client.sendto(request, (address, port))
        return client.recv(2000)


def stream(address: str, port: int, receiver: str) -> bool:
    """Whether a guest answers the next datagram of a socket that stays open."""
    if (address, port) not in streams:
        streams[address, port] = socket.socket(type=socket.SOCK_DGRAM)
    client = streams[address, port]
    client.settimeout(SECONDS)
    client.sendto(b"x", (address, port))
    return client.recv(99).decode() == receiver


def resolve(server: str, name: str) -> bool:
    """Whether a name has an IPv4 address."""
    labels = b"".join(bytes([len(label)]) + label for label in name.encode().split(b"."))
    reply = ask(server, 53, bytes.fromhex("000101000001000000000000") + labels + bytes.fromhex("0000010001"))
    return any(reply[6:8])


def send_large(address: str, size: int) -> bool:
    """Whether a packet of some size arrives."""
    return bool(ask(address, PORT, bytes(size - 28)))


def attempt(probe: list[str]) -> bool:
    """Call one of the functions above."""
    name, *arguments = probe
    with suppress(OSError):
        return bool(globals()[name](*arguments))
    return False


def main() -> None:
    """Serve until the input ends."""
    datagrams = socket.socket(type=socket.SOCK_DGRAM)
    datagrams.bind(("", PORT))
    Thread(target=serve_udp, args=(datagrams,), daemon=True).start()
    listen(True)
    with ThreadPoolExecutor(20) as pool:
        for line in sys.stdin:
            print(json.dumps(list(pool.map(attempt, json.loads(line)))), flush=True)


if __name__ == "__main__":
    main()
