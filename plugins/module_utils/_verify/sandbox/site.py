# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compile a Northbound as a site does, with a database server and an ovn-northd that only this task can reach."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping
from contextlib import closing, suppress
from ipaddress import ip_address, ip_interface
from typing import Any

from ..._base.errors import GuardFailed, SchemaMismatch
from ..._base.ovsdb.changes import Operation
from ..._base.ovsdb.client import Client, Select, guard
from ..._base.program.daemons import PATIENCE, Daemons
from ..._ovn.sentinels import IS_SENTINEL
from ..._ovn.southbound.read import native_rows
from ..._ovn.southbound.vxlan import assume_vxlan
from ..._ovn.southbound.wait import synchronise

SITE_PROGRAMS = ("ovsdb-tool", "ovsdb-server", "ovn-northd")
_ROUTING = (
    Select("Logical_Router_Port", (), ("name", "networks")),
    Select("Logical_Router_Static_Route", (), ("nexthop",)),
)
_WITHOUT_SENTINELS: list[Operation] = [  # they carry no packets, but would need their chassis
    {"op": "update", "table": "Logical_Switch_Port", "where": [IS_SENTINEL], "row": {"ha_chassis_group": ["set", []]}},
    {"op": "delete", "table": "Logical_Switch", "where": [IS_SENTINEL]},
    {"op": "delete", "table": "HA_Chassis_Group", "where": [IS_SENTINEL]},
]
_BINDINGS = Select("Port_Binding", (), ("logical_port", "datapath"))
_NEXT_HOP = "0e:ff:ff:ff:ff:fe"
# options of large sites, with which the daemons report later or not at all
_SLOW = ("enable_chassis_nb_cfg_update", "northd-backoff-interval-ms")
QUIET = ("-vsyslog:off", "-vfile:off", "-vconsole:warn")


def wait_for_rows(client: Client, select: Select, rows: list[dict[str, Any]]) -> None:
    """Wait until a select returns these rows (in wire format)."""
    left = {"timeout": int((client.deadline - time.monotonic()) * 1000)}
    client.transact([{**guard(select, rows), **left}])


def serve_files(daemons: Daemons, server: str, files: Iterable[str]) -> str:
    """Start a server with the files of a Northbound and a Southbound, and return its remote.

    :param server: the path of ovsdb-server.
    :raises SchemaMismatch: a database is empty.
    """
    socket = f"{daemons.folder}/db"
    pid = daemons.start(daemons.folder, [server, *QUIET, f"--remote=punix:{socket}", *files])
    daemons.connect(pid, socket).close()
    for name, table in (("OVN_Northbound", "NB_Global"), ("OVN_Southbound", "SB_Global")):
        with closing(Client(name, [f"unix:{socket}"], timeout=daemons.left)) as client:
            check_loaded(client, table)
    return f"unix:{socket}"


def check_loaded(client: Client, global_table: str) -> None:
    """Check that a server has read its file. It skips all rows if it refuses one."""
    if not client.select(Select(global_table, (), ("_uuid",)))[0]:
        raise SchemaMismatch(f"{client.database} has no row in {global_table}")


class _Watching(Client):
    """A client of the sandbox, whose waits end as soon as a daemon has ended or the directory is full."""

    def __init__(self, daemons: Daemons, database: str, remote: str) -> None:
        super().__init__(database, [remote], timeout=daemons.left)
        self._daemons = daemons

    def transact(self, operations: list[dict[str, Any]]) -> list[dict[str, Any]]:
        """Run a transaction. A long `wait` becomes many short ones."""
        if len(operations) == 1 and operations[0].get("timeout"):
            end = time.monotonic() + operations[0]["timeout"] / 1000
            operations = [{**operations[0], "timeout": int(PATIENCE * 1000)}]
            while time.monotonic() + PATIENCE < end:
                with suppress(GuardFailed):
                    return self._transact(operations)
        return self._transact(operations)

    def _transact(self, operations: list[dict[str, Any]]) -> list[dict[str, Any]]:
        self._daemons.watch()
        with self._daemons.explained():
            return super().transact(operations)


class SandboxServer:
    """An ovsdb-server.

    :param programs: the paths of the programs, by name.
    :param folder: the directory for its files.
    :param schema: the schema file of a new, empty database.
    :param files: other databases to serve.
    """

    def __init__(self, daemons: Daemons, programs: Mapping[str, str], folder: str, schema: str, *files: str) -> None:
        self._daemons = daemons
        self._path = f"{folder}/db"
        self.remote = f"unix:{self._path}"
        new = f"{folder}/new.db"
        serve = [programs["ovsdb-server"], *QUIET, f"--remote=p{self.remote}", new, *files]
        self.pid = daemons.start(folder, [programs["ovsdb-tool"], "create", new, schema], serve)

    def client(self, database: str) -> Client:
        """Return a client of one of the databases."""
        self._daemons.connect(self.pid, self._path).close()
        return _Watching(self._daemons, database, self.remote)


class CompiledSite(SandboxServer):
    """The databases of a network, and its ovn-northd.

    :param northbound: the file of the Northbound, which the site changes.
    :param schema: the schema file of the Southbound.
    :ivar has_vxlan: the chassis of the original use VXLAN. Set it before the start.
    """

    def __init__(
        self, daemons: Daemons, programs: Mapping[str, str], folder: str, schema: str, northbound: str
    ) -> None:
        super().__init__(daemons, programs, folder, schema, northbound)
        self._northd = [programs["ovn-northd"], *QUIET, f"--ovnnb-db={self.remote}", f"--ovnsb-db={self.remote}"]
        self._folder = folder
        self.has_vxlan = False

    def start(self) -> None:
        """Start ovn-northd, and wait until it has compiled the Northbound."""
        with self._daemons.explained(), closing(self.client("OVN_Northbound")) as northbound:
            mutation = ["options", "delete", ["set", list(_SLOW)]]
            northbound.transact([{"op": "mutate", "table": "NB_Global", "where": [], "mutations": [mutation]}])
            northbound.transact(_WITHOUT_SENTINELS)
            self._daemons.start(self._folder, self._northd)
            # first, ovn-northd only writes the VLANs and addresses that it chooses into the Northbound
            for dummy in range(2):
                synchronise(northbound, "sb", lambda: self.client("OVN_Southbound"))
        if self.has_vxlan:
            with closing(self.client("OVN_Southbound")) as southbound:
                assume_vxlan(southbound)

    def compile(self) -> None:
        """Compile the network for ovn-trace.

        Afterwards, ovn-northd never sees a change, since some releases crash for some of them.
        """
        self.start()
        with closing(self.client("OVN_Northbound")) as northbound, closing(self.client("OVN_Southbound")) as southbound:
            _resolve_next_hops(northbound, southbound)


def _resolve_next_hops(northbound: Client, southbound: Client) -> None:
    """Write a MAC address for the next hop of each static route.

    A running network learns it before the first packet leaves.
    """
    ports, routes = native_rows(northbound, *_ROUTING)
    (bindings,) = native_rows(southbound, _BINDINGS)
    datapaths = {row["logical_port"]: row["datapath"] for row in bindings}
    hops = _parsed(ip_address, {row["nexthop"] for row in routes})
    rows = []
    for port in ports:
        name = port["name"]
        if name not in datapaths:
            continue
        binding = {"logical_port": name, "mac": _NEXT_HOP, "datapath": ["uuid", datapaths[name]]}
        for interface in _parsed(ip_interface, port["networks"]):
            rows += [{**binding, "ip": str(hop)} for hop in hops if hop in interface.network]
    if rows:
        southbound.transact([{"op": "insert", "table": "MAC_Binding", "row": row} for row in rows])


def _parsed(parse: Callable[[str], Any], texts: Iterable[str]) -> list[Any]:
    """Return the addresses among some texts, without others such as `discard`."""
    addresses = []
    for text in texts:
        with suppress(ValueError):
            addresses.append(parse(text))
    return addresses
