# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the remotes that a user wrote, and find the servers behind them."""

from __future__ import annotations

import re
import socket
import time
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ..errors import ConnectFailed, InvalidValue, NameNotResolved, TlsFailed
from .resolver import Lookup, host_and_port, host_name_in, split_remotes

# The variable that admits a host to each port of the roles' port filter.
ADMITTING_VARIABLES = {
    "6641": "ovn_firewall_clients",
    "16642": "ovn_firewall_clients",
    "6645": "ovn_firewall_sites",
    "6646": "ovn_firewall_sites",
}
_REMOTE = re.compile(r"unix:/.+|(tcp|ssl):(\[[^\[\]\s]+\]|[^\[\]:\s]+)(:[0-9]{1,5})?")
_UUID = re.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_FORMS = "use unix:/PATH, tcp:HOST:PORT or ssl:HOST:PORT, with brackets around an IPv6 address"


class Remotes(NamedTuple):
    """The remotes of one database. With `cluster_id`, only the members of this cluster are suitable."""

    servers: list[str]
    cluster_id: str

    @property
    def suit_programs(self) -> bool:
        """Whether OVN's programs can choose the server.

        They try only one address of a host name, and abort at a cluster ID unless the list is sorted.
        """
        return not self.cluster_id and not any(map(host_name_in, self.servers))


def parse_remotes(entries: Sequence[str]) -> Remotes:
    """Read a list of remotes as ovn-nbctl does. An entry can itself be a comma-separated list.

    :raises InvalidValue: a remote is malformed, or there is none.
    """
    servers, cluster_ids = split_remotes(",".join(entries))
    if not servers:
        raise InvalidValue("must name a server", option="remotes", remedy="set one, such as ssl:192.0.2.1:6641")
    for cluster_id in cluster_ids:
        if not _UUID.fullmatch(cluster_id):
            raise _invalid(f"cid:{cluster_id}", "write the whole cluster ID, which `ovsdb-tool db-cid` prints")
        if cluster_id != cluster_ids[0]:
            raise _invalid(f"cid:{cluster_id}", f"list only one cluster ID; the other one is {cluster_ids[0]}")
    return Remotes([_checked(server) for server in servers], cluster_ids[0] if cluster_ids else "")


def _checked(remote: str) -> str:
    """Return the remote of a server, with the default port if it has none."""
    form = _REMOTE.fullmatch(remote)
    if form is None:
        if remote.startswith(("ptcp:", "pssl:", "punix:")):
            raise _invalid(remote, f"this is the form on which a server listens; {_FORMS}")
        if " " in remote:
            raise _invalid(remote, f"separate several remotes with commas, and {_FORMS}")
        raise _invalid(remote, _FORMS)
    if remote.startswith("unix:"):
        return remote
    host, port = host_and_port(remote)
    if not 0 < port < 65536:
        raise _invalid(remote, "the port must be between 1 and 65535")
    if not host_name_in(remote):
        try:
            socket.inet_pton(socket.AF_INET6 if ":" in host else socket.AF_INET, host.partition("%")[0])
        except (OSError, ValueError):
            raise _invalid(remote, f"{host} is neither an IP address nor a host name") from None
    return remote if form[3] else f"{remote}:{port}"


def _invalid(remote: str, remedy: str) -> InvalidValue:
    return InvalidValue(f"{remote!r} is not valid", option="remotes", remedy=remedy, remote=remote)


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


def check_cluster(server: Server, row: Mapping[str, Any], cluster_id: str) -> None:
    """Check that a database's row in `_Server` has the cluster ID, if the remotes name one."""
    if cluster_id and row.get("cid") != ["uuid", cluster_id]:
        message = f"{server} is not a member of the cluster {cluster_id}"
        error = ConnectFailed(message, remedy="check the cid: entry in remotes", remote=server.remote)
        error.transient = False
        raise error


def combined(database: str, errors: list[ConnectFailed]) -> ConnectFailed:
    """Return one error for the failures of all remotes."""
    if len(errors) == 1:
        return errors[0]
    reasons = "; ".join(dict.fromkeys(e.message for e in errors))
    kind = ConnectFailed
    for specific in (TlsFailed, NameNotResolved):
        if all(isinstance(e, specific) for e in errors):
            kind = specific
    return kind(
        f"no suitable server for {database}: {reasons}",
        option="remotes",
        remote=",".join(dict.fromkeys(str(e.remote) for e in errors)),
        details=reasons,
    )
