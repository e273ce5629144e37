# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Open and use connections between guests. Each server replies with the name of its guest."""

from __future__ import annotations

import socket
import struct
from collections.abc import Collection, Iterable
from contextlib import suppress
from itertools import count

from ansible_collections.northbound.ovn.tests.support.meaning.connections import name_of
from ansible_collections.northbound.ovn.tests.support.meaning.guests import Guest, Guests
from ansible_collections.northbound.ovn.tests.support.meaning.model import Connection
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import drain

_FIRST_PORT = 40000
_RETRANSMISSIONS = 3  # a single lost packet is no interruption
_TCP_INFO = struct.Struct("BxB21xI")  # the state, the retransmissions without a reply, and the unacknowledged packets
_ESTABLISHED = 1


class Client:
    """A socket that has started to connect. `server` is the name in the last reply, or empty."""

    def __init__(self, guest: Guest, connection: Connection, port: int) -> None:
        self.connection = connection
        self.server = ""
        self.socket = guest.bound_socket(connection.source, connection.service.protocol, port)
        self.socket.connect_ex((str(connection.destination), connection.service.port))

    def send(self) -> None:
        self.server = ""
        with suppress(OSError):
            self.socket.send(b"?")

    def receive(self) -> None:
        with suppress(OSError):
            self.server = self.socket.recv(999).decode().partition(" ")[0] or self.server


class Clients:
    """Drives the sockets of all guests. `drain` decides when a packet counts as dropped."""

    def __init__(self, guests: Guests) -> None:
        self._guests = guests.by_name
        self._ports = count(_FIRST_PORT)  # a new connection never meets the state of an earlier one

    def connect(self, connections: Iterable[Connection]) -> list[Client]:
        """Open connections, and send one request on each. The caller closes their sockets."""
        clients = []
        for connection in connections:
            guest = self._guests[name_of(connection.sender)]
            clients.append(Client(guest, connection, next(self._ports)))
        drain()
        self._request(clients)
        return clients

    def broken(self, clients: Collection[Client]) -> list[Client]:
        """Return the TCP clients whose open connection no longer works in both directions.

        The servers send first. A client's packet could make OVN track a forgotten connection again.
        """
        for client in clients:
            client.server = ""
        for guest in self._guests.values():
            for accepted in guest.accepted:
                with suppress(OSError):
                    accepted.send(f"{guest.name} ".encode())
        self._receive(clients)
        self._wait_for_retransmissions(clients)

        working = [client for client in clients if client.server]
        self._request(working)
        self._wait_for_retransmissions(working)
        return [client for client in clients if not client.server]

    def _request(self, clients: Collection[Client]) -> None:
        for client in clients:
            client.send()
        drain()
        self._serve()
        self._receive(clients)

    def _receive(self, clients: Collection[Client]) -> None:
        drain()
        for client in clients:
            client.receive()

    def _wait_for_retransmissions(self, clients: Collection[Client]) -> None:
        """If a reply is missing, let TCP repeat the request, and then the reply."""
        for _direction in range(2):
            if all(client.server for client in clients):
                return
            wait_for(lambda: not self._are_retransmitting(clients), "TCP succeeds or gives up", pause=0.1)
            drain()
            self._serve()
            self._receive(clients)

    def _are_retransmitting(self, clients: Collection[Client]) -> bool:
        sockets = [client.socket for client in clients]
        for guest in self._guests.values():
            sockets += guest.accepted
        return any(map(_is_retransmitting, sockets))

    def _serve(self) -> None:
        for guest in self._guests.values():
            reply = f"{guest.name} ".encode()
            for listeners in guest.listeners.values():
                for listener in listeners:
                    _serve_listener(guest, listener, reply)
            guest.accepted[:] = [accepted for accepted in guest.accepted if _serve_connection(accepted, reply)]


def _serve_listener(guest: Guest, listener: socket.socket, reply: bytes) -> None:
    with suppress(BlockingIOError):
        while listener.type == socket.SOCK_STREAM:
            accepted, _client = listener.accept()
            accepted.setblocking(False)
            guest.accepted.append(accepted)
        while True:
            request, client = listener.recvfrom(999)
            if request:  # health checks are empty
                listener.sendto(reply, client)


def _serve_connection(accepted: socket.socket, reply: bytes) -> bool:
    """Answer a request, if there is one. Return whether the connection is still open."""
    try:
        if accepted.recv(999):
            accepted.send(reply)
            return True
    except BlockingIOError:
        return True
    except OSError:
        pass
    accepted.close()
    return False


def _is_retransmitting(stream: socket.socket) -> bool:
    info = stream.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, _TCP_INFO.size)
    state, retransmissions, unacknowledged = _TCP_INFO.unpack(info)
    return bool(state == _ESTABLISHED and unacknowledged and retransmissions < _RETRANSMISSIONS)
