# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remotes with host names, and the servers behind them."""

from __future__ import annotations

import socket
import time
from typing import NamedTuple

from ..errors import NameNotResolved
from .resolver import Lookup, host_and_port, host_name_in


class Server(NamedTuple):
    """A remote as the user wrote it. If it has a host name, `address` is one of the name's IP addresses."""

    remote: str
    address: str = ""

    def __str__(self) -> str:
        return f"{self.remote} ({self.address})" if self.address else self.remote

    @property
    def numeric(self) -> str:
        """The remote with the address instead of the host name."""
        if not self.address:
            return self.remote
        protocol = self.remote.partition(":")[0]
        _name, port = host_and_port(self.remote)
        host = f"[{self.address}]" if ":" in self.address else self.address
        return f"{protocol}:{host}:{port}"


def servers_of(remote: str, deadline: float, lookups: dict[str, Lookup] | None = None) -> list[Server]:
    """Return the servers of any remote. Only a host name can have more than one.

    :param lookups: keeps the lookups for further calls, so that a slow one continues.
    :raises NameNotResolved: the lookup failed, or did not finish until `deadline` (`time.monotonic()`).
    """
    name = host_name_in(remote)
    if not name:
        return [Server(remote)]
    if lookups is None:
        lookups = {}
    if name not in lookups:
        lookups[name] = Lookup(name)
    try:
        return [Server(remote, address) for address in lookups[name].addresses(deadline - time.monotonic())]
    except OSError as e:
        is_temporary = e.errno == socket.EAI_AGAIN
        if is_temporary:
            del lookups[name]
        reason = e.strerror or str(e)
        error = NameNotResolved(
            f"cannot resolve the host name in {remote}: {reason}",
            remedy=f"check the spelling, and run `getent ahosts {name}` on {socket.gethostname()}",
            remote=remote,
            details=reason,
        )
        error.transient = is_temporary or isinstance(e, TimeoutError)
        raise error from e
