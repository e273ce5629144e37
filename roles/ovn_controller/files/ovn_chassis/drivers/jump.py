# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect standard input and output to a TCP port in a logical network, as a ProxyCommand of ssh: jump.py SWITCH-PORT
ADDRESS TCP-PORT.

It runs as root.

The connection comes from a switch port like any other, so ACLs apply. The port is in a network namespace of its own,
which keeps the host out of the logical network. Both exist from the first connection until the last one ends.
"""

from __future__ import annotations

import contextlib
import ctypes
import fcntl
import hashlib
import ipaddress
import os
import select
import signal
import socket
import struct
import sys
import threading
from collections.abc import Iterator
from typing import IO

from .. import chassis, programs
from ..port_settings import Problem, Wanted
from . import attachments

LOCKS = "/run/ovn-jump"
TIMEOUT = 5  # seconds to connect; Ansible gives up after 10, without a reason
CLONE_NEWNET = 0x40000000


def is_alone(users: IO[str]) -> bool:
    """Return whether no other process has a connection through the port."""
    try:
        fcntl.flock(users, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


@contextlib.contextmanager
def turn(name: str) -> Iterator[None]:
    """Let one process at a time create or remove a namespace."""
    with open(f"{LOCKS}/{name}.turn", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def create(name: str, port: str) -> None:
    """Create a namespace with an interface for the port."""
    with chassis.connected() as host:
        plan = host.plan(port, Wanted())
        programs.run("ip", "netns", "add", name)
        inside = attachments.Inside(f"/run/netns/{name}", "eth0", attachments.default_routes(plan.subnets))
        with attachments.reserved(host, plan.port, {"jump": name}) as reservation:
            reservation.connect(plan, {}, inside)


def remove(name: str) -> None:
    """Remove a namespace and its interface."""
    attachments.disconnect({"jump": name})
    if os.path.exists(f"/run/netns/{name}"):
        programs.run("ip", "netns", "delete", name)


@contextlib.contextmanager
def namespace(port: str) -> Iterator[str]:
    """Return the path of a network namespace that has the port."""
    name = "ovn-jump-" + hashlib.sha256(port.encode()).hexdigest()[:12]
    os.makedirs(LOCKS, mode=0o700, exist_ok=True)
    with open(f"{LOCKS}/{name}.users", "w", encoding="utf-8") as users, contextlib.ExitStack() as stack:

        def leave() -> None:
            with turn(name):
                if is_alone(users):
                    remove(name)
                fcntl.flock(users, fcntl.LOCK_UN)

        stack.callback(leave)
        with turn(name):
            if is_alone(users):
                try:
                    remove(name)  # of a process that was killed
                    for row in attachments.interfaces({"iface-id": port})[:1]:  # its device can be in another namespace
                        raise Problem(
                            f"the port {port} is in use by the interface {row['name']}; "
                            "set jump to a workload that no machine uses"
                        )
                    create(name, port)
                except BaseException:
                    fcntl.flock(users, fcntl.LOCK_UN)  # otherwise the next process would take the port for connected
                    raise
            fcntl.flock(users, fcntl.LOCK_SH)
        yield f"/run/netns/{name}"


def enter(netns: IO[str]) -> None:
    """Move this thread into a network namespace."""
    if ctypes.CDLL(None, use_errno=True).setns(netns.fileno(), CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def connect(netns: str, address: str, number: int) -> socket.socket:
    """Open a connection from a network namespace."""
    with open("/proc/self/ns/net", encoding="utf-8") as own, open(netns, encoding="utf-8") as other:
        enter(other)
        try:
            connection = socket.create_connection((address, number), TIMEOUT)
        except socket.timeout:
            raise Problem(
                f"no answer from {address} port {number}; check that the workload runs, "
                "and that its security groups allow this port"
            ) from None
        except OSError as error:
            raise Problem(f"{address} port {number}: {error.strerror}") from None
        finally:
            enter(own)
    connection.settimeout(None)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return connection


def relay(connection: socket.socket) -> None:
    """Copy in both directions, until the workload closes the connection, or does not within the timeout after the end
    of the input.
    """

    def receive() -> None:
        with contextlib.suppress(OSError):
            while data := connection.recv(1 << 16):
                while data:
                    data = data[os.write(1, data) :]
        ended.set()

    def send() -> None:
        with contextlib.suppress(OSError):
            while data := os.read(0, 1 << 16):
                connection.sendall(data)
            connection.shutdown(socket.SHUT_WR)
        ended.wait(TIMEOUT)
        ended.set()

    ended = threading.Event()
    for direction in (receive, send):
        threading.Thread(target=direction, daemon=True).start()
    ended.wait()


def refuse(reason: str) -> None:
    """Tell ssh the reason as a server would (RFC 4253, 11.1).

    With ControlPersist, as in Ansible, ssh discards the errors of a ProxyCommand.
    """
    text = reason.encode()
    message = struct.pack(f"!BII{len(text)}sI", 1, 7, len(text), text, 0)  # disconnect: service not available
    padding = 4 + -(len(message) + 9) % 8
    with contextlib.suppress(OSError):
        os.write(
            1, b"SSH-2.0-jump\r\n" + struct.pack("!IB", 1 + len(message) + padding, padding) + message + bytes(padding)
        )
        while select.select([0], [], [], TIMEOUT)[0] and os.read(0, 1 << 16):  # ssh sends before it reads
            pass


def main(arguments: list[str]) -> None:
    """Run the program."""
    try:
        port = arguments[0]
        address = str(ipaddress.ip_address(arguments[1]))
        number = int(arguments[2])
        if len(arguments) > 3 or not 0 < number < 65536:
            raise ValueError(number)
    except (IndexError, ValueError):
        sys.exit(f"jump: the arguments must be a switch port, an IP address and a TCP port, but are {arguments}")
    for ending in (signal.SIGHUP, signal.SIGTERM):
        signal.signal(ending, lambda *_: sys.exit(1))
    try:
        with namespace(port) as netns, connect(netns, address, number) as connection:
            relay(connection)
    except (Problem, OSError) as failure:
        reason = f"jump from {port}: {failure}"
        refuse(reason)
        sys.exit(reason)
