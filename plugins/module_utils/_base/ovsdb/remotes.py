# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remotes with host names, and the servers behind them."""

from __future__ import annotations

from typing import NamedTuple


def host_name_in(remote: str) -> str:
    """Return the host name in a remote; empty for an IP address or a Unix socket."""
    protocol, _colon, endpoint = remote.partition(":")
    host = endpoint.rpartition(":")[0].strip("[]")
    if protocol not in ("tcp", "ssl") or ":" in host or not host.strip("0123456789."):
        return ""
    return host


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
        port = self.remote.rpartition(":")[2]
        host = f"[{self.address}]" if ":" in self.address else self.address
        return f"{protocol}:{host}:{port}"
