# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A replacement for the system's resolver in the test's process. It sends no DNS query."""

from __future__ import annotations

import ipaddress
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from unittest import mock

from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT


class Resolver:
    """Resolves the names in `hosts`. The names in `slow` wait for `release`, and those in `failing` fail once."""

    def __init__(self) -> None:
        self.hosts: dict[str, list[str]] = {}
        self.slow: set[str] = set()
        self.failing: set[str] = set()
        self.release = threading.Event()
        self.asked: list[str] = []
        self._system = socket.getaddrinfo

    def getaddrinfo(self, host: str | bytes, port: int | None, *arguments: Any, **options: Any) -> list[Any]:
        """Replace the function of the standard library."""
        name = host.decode() if isinstance(host, bytes) else host.encode("idna").decode()
        entries = []
        for address in self._addresses(name):
            entries += self._system(address, port, *arguments, **options)
        return entries

    def _addresses(self, name: str) -> list[str]:
        try:
            return [str(ipaddress.ip_address(name))]
        except ValueError:
            self.asked.append(name)
        if name in self.slow:
            self.release.wait(EVENT_TIMEOUT)
        if name in self.failing:
            self.failing.remove(name)
            raise socket.gaierror(socket.EAI_AGAIN, "Temporary failure in name resolution")
        if name not in self.hosts:
            raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
        return self.hosts[name]


@contextmanager
def replaced_resolver() -> Iterator[Resolver]:
    """Use a `Resolver` in this process."""
    resolver = Resolver()
    with mock.patch.object(socket, "getaddrinfo", resolver.getaddrinfo):
        try:
            yield resolver
        finally:
            resolver.release.set()


def by_name(remote: str, name: str) -> str:
    """Return a remote with a host name instead of its address."""
    return f"{remote.partition(':')[0]}:{name}:{port_of(remote)}"


def port_of(remote: str) -> int:
    """Return the port of a remote."""
    return int(remote.rpartition(":")[2])


def silent_server(remote: str, address: str) -> socket.socket:
    """Return a socket at another address and the port of a remote. It accepts connections, but never responds."""
    return socket.create_server((address, port_of(remote)))
