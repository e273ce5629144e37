# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resolve the host names in remotes with the system's resolver, within a time limit.

The `ovs` library resolves names only with the optional `unbound` package, and then uses only one address.
"""

from __future__ import annotations

import socket
import threading
import time

from ..errors import NameNotResolved
from .remotes import Server, host_name_in


class Lookup:
    """The lookup of one remote's host name. It runs in a thread, because `getaddrinfo` has no timeout."""

    def __init__(self, remote: str) -> None:
        self._remote = remote
        self._name = host_name_in(remote)
        self._addresses: list[str] = []
        self._reason = ""
        self._is_temporary = False
        self._thread: threading.Thread | None = None

    def servers(self, deadline: float) -> list[Server]:
        """Return a server for each address, in the resolver's order.

        After a timeout, the next call waits for the same lookup. After a temporary failure, it starts a new one.

        :raises NameNotResolved: the lookup failed, or did not finish until `deadline` (`time.monotonic()`).
        """
        if self._thread is None:
            self._thread = threading.Thread(target=self._resolve, daemon=True)
            self._thread.start()
        self._thread.join(max(deadline - time.monotonic(), 0))
        if self._thread.is_alive():
            raise self._failure("no response from the resolver in time", transient=True)
        if self._addresses:
            return [Server(self._remote, address) for address in self._addresses]
        if self._is_temporary:
            self._thread = None
        raise self._failure(self._reason, self._is_temporary)

    def _resolve(self) -> None:
        try:
            entries = socket.getaddrinfo(self._name, None, type=socket.SOCK_STREAM)
        except OSError as e:
            self._reason = e.strerror or str(e)
            self._is_temporary = e.errno == socket.EAI_AGAIN
        except ValueError:  # such as an empty label
            self._reason = "not a valid host name"
        else:
            self._addresses = list(dict.fromkeys(str(endpoint[0]) for *_kind, endpoint in entries))

    def _failure(self, reason: str, transient: bool) -> NameNotResolved:
        error = NameNotResolved(
            f"cannot resolve the host name in {self._remote}: {reason}",
            remedy=f"check the spelling, and run `getent ahosts {self._name}` on {socket.gethostname()}",
            remote=self._remote,
            details=reason,
        )
        error.transient = transient
        return error


def servers_of(remote: str, deadline: float) -> list[Server]:
    """Return the servers of any remote. Only a host name can have more than one.

    :raises NameNotResolved: the lookup failed, or did not finish until `deadline` (`time.monotonic()`).
    """
    if not host_name_in(remote):
        return [Server(remote)]
    return Lookup(remote).servers(deadline)
