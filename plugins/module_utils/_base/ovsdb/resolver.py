# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Split remotes, and resolve their host names with the system's resolver, within a time limit.

The `ovs` library resolves names only with the optional `unbound` package, and then uses only one address. The
ovn_controller role installs this file in the ovn_chassis package, so it imports only the standard library.
"""

from __future__ import annotations

import os
import socket


def split_remotes(text: str) -> tuple[list[str], list[str]]:
    """Return the servers and the cluster IDs in a comma-separated list of remotes, without checking them.

    As in ovsdb(7), the path of a socket can contain commas, and can be relative to the run directory of Open vSwitch.
    """
    entries: list[str] = []
    for piece in text.split(","):
        if not piece.strip():
            continue
        if entries and entries[-1].startswith("unix:") and ":" not in piece:
            entries[-1] += f",{piece}"
        else:
            entries.append(piece.lstrip())
    servers = []
    cluster_ids = []
    for entry in map(str.rstrip, entries):
        method, _colon, rest = entry.partition(":")
        if method == "cid":
            cluster_ids.append(rest.lower())
        elif method == "unix" and rest:
            servers.append(f"unix:{os.path.join(os.environ.get('OVS_RUNDIR') or '/var/run/openvswitch', rest)}")
        else:
            servers.append(entry)
    return servers, cluster_ids


def host_and_port(remote: str) -> tuple[str, int]:
    """Return the host, without brackets, and the port of a TCP or TLS remote."""
    endpoint = remote.partition(":")[2]
    host, _colon, port = endpoint.rpartition(":")
    if not host or not port.isdecimal():
        host, port = endpoint, "6640"  # as in Open vSwitch
    return host.strip("[]"), int(port)


def host_name_in(remote: str) -> str:
    """Return the host name in a remote; empty for an IP address or a Unix socket."""
    host, _port = host_and_port(remote)
    if not remote.startswith(("tcp:", "ssl:")) or ":" in host or not host.strip("0123456789."):
        return ""
    return host


class Lookup:
    """The lookup of a host name, which starts at once. It runs in a thread, because `getaddrinfo` has no timeout."""

    def __init__(self, name: str | bytes) -> None:
        import threading  # only host names need it

        self._addresses: list[str] = []
        self._error: OSError | None = None
        self._thread = threading.Thread(target=self._resolve, args=(name,), daemon=True)
        self._thread.start()

    def addresses(self, seconds: float) -> list[str]:
        """Wait for the addresses, and return them in the resolver's order.

        :raises TimeoutError: the lookup is still running, and the next call waits for it again.
        :raises OSError: the lookup has failed.
        """
        self._thread.join(max(seconds, 0))
        if self._thread.is_alive():
            raise TimeoutError("no response from the resolver in time")
        if self._error:
            raise self._error
        return self._addresses

    def _resolve(self, name: str | bytes) -> None:
        try:
            entries = socket.getaddrinfo(name, None, type=socket.SOCK_STREAM)
        except OSError as error:
            self._error = error
        except ValueError:  # such as an empty label
            self._error = OSError("not a valid host name")
        else:
            self._addresses = list(dict.fromkeys(str(endpoint[0]) for *_kind, endpoint in entries))
