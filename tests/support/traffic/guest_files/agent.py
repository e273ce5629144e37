# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs in a guest's network namespace, and echoes on port 7000.

Each line of the input starts some probes, which have no timeout. It also ends the probes of the line before, and is
answered with their outcomes.
"""

from __future__ import annotations

import json
import os
import select
import socket
import sys
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from threading import Thread

PORT = 7000
MAX_PROBES = 100  # of one line
IP_MTU_DISCOVER = 10
NEVER_FRAGMENT = 3

held: dict[tuple[str, int], socket.socket] = {}
streams: dict[tuple[str, int], socket.socket] = {}
listeners: list[socket.socket] = []
give_up = os.eventfd(0)  # readable while the probes must end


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


def wait(connection: socket.socket, event: int) -> None:
    """Wait until a socket is readable or writable, or fail when the probes end."""
    poll = select.poll()
    poll.register(connection, event)
    poll.register(give_up, select.POLLIN)
    if connection.fileno() not in dict(poll.poll()):
        raise OSError("no reply")


def receive(connection: socket.socket) -> bytes:
    """Return the next data."""
    wait(connection, select.POLLIN)
    return connection.recv(2000)


def open_connection(connection: socket.socket, address: str, port: int) -> None:
    """Connect a TCP socket. If that is refused, the next call of `send` fails."""
    connection.setblocking(False)
    connection.connect_ex((address, port))
    wait(connection, select.POLLOUT)


def is_echoed(connection: socket.socket) -> bool:
    """Whether a connection works."""
    connection.send(b"x")
    return bool(receive(connection))


def connect(address: str, port: int) -> bool:
    """Try a new connection."""
    with socket.socket() as connection:
        open_connection(connection, address, port)
        return is_echoed(connection)


def hold(address: str, port: int) -> bool:
    """Open a connection for `use`."""
    held[address, port] = socket.socket()
    open_connection(held[address, port], address, port)
    return use(address, port)


def use(address: str, port: int) -> bool:
    """Try the open connection."""
    return is_echoed(held[address, port])


def ask(address: str, port: int, request: bytes) -> bytes:
    """Return the reply to a datagram."""
    with socket.socket(type=socket.SOCK_DGRAM) as client:
        client.setsockopt(socket.IPPROTO_IP, IP_MTU_DISCOVER, NEVER_FRAGMENT)
        client.sendto(request, (address, port))
        return receive(client)


def stream(address: str, port: int, receiver: str) -> bool:
    """Whether a guest answers the next datagram of a socket that stays open."""
    if (address, port) not in streams:
        streams[address, port] = socket.socket(type=socket.SOCK_DGRAM)
    client = streams[address, port]
    client.sendto(b"x", (address, port))
    return receive(client).decode() == receiver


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
    running: list[Future[bool]] = []
    with ThreadPoolExecutor(MAX_PROBES) as pool:
        for line in sys.stdin:
            os.eventfd_write(give_up, 1)
            outcomes = [probe.result() for probe in running]
            os.eventfd_read(give_up)
            running = [pool.submit(attempt, probe) for probe in json.loads(line)]
            print(json.dumps(outcomes), flush=True)


if __name__ == "__main__":
    main()
