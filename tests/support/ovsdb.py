# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A standalone ovsdb-server with one database."""

from __future__ import annotations

import contextlib
import itertools
import json
import random
import socket
import tempfile
from collections.abc import Iterator
from functools import cache, partial
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.tests.support.dump import canonical
from ansible_collections.northbound.ovn.tests.support.process import Daemon, MissingRow, run
from ansible_collections.northbound.ovn.tests.support.programs import program, program_of
from ansible_collections.northbound.ovn.tests.support.rpc import Row, Rpc
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import Identity

WHOLE_TEST = 3600  # seconds; the time limit of a client counts from its creation
_numbers: Iterator[int] = itertools.count()
_dice = random.SystemRandom()  # independent of the seeds of tests
_given: set[int] = set()
# The tables with one row, which exists from the first start on (`ovn-nbctl init`, `ovs-vsctl init`).
GLOBAL = {
    "OVN_Northbound": "NB_Global",
    "OVN_Southbound": "SB_Global",
    "OVN_IC_Northbound": "IC_NB_Global",
    "OVN_IC_Southbound": "IC_SB_Global",
    "Open_vSwitch": "Open_vSwitch",
    "hardware_vtep": "Global",
}
_TOOLS = {
    "OVN_Northbound": "ovn-nbctl",
    "OVN_Southbound": "ovn-sbctl",
    "OVN_IC_Northbound": "ovn-ic-nbctl",
    "OVN_IC_Southbound": "ovn-ic-sbctl",
    "Open_vSwitch": "ovs-vsctl",
    "hardware_vtep": "vtep-ctl",
}


def free_port() -> int:
    """Return an unused TCP port of the loopback address.

    Each call returns another port. All are below 32768, where the kernel takes no ports for outgoing connections, so
    that a server can start later or restart on its port.
    """
    while True:
        port = _dice.randrange(10000, 32768)
        if port in _given:
            continue
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(("127.0.0.1", port))
            _given.add(port)
            return port


def answers(path: Path) -> bool:
    """Return whether a server listens on a unix socket."""
    with socket.socket(socket.AF_UNIX) as probe:
        return probe.connect_ex(str(path)) == 0


@cache
def _empty_database(tool: str, schema: str) -> bytes:
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "schema").write_text(schema)
        run(tool, "create", f"{directory}/db", f"{directory}/schema")
        return Path(directory, "db").read_bytes()


class Ovsdb:
    """An ovsdb-server. It listens on a unix socket, and with `port` also on TCP, or on TLS if it has an identity.

    With `suite`, the server and the tools are those of a Debian suite, otherwise the installed ones. With `own_rows`,
    the server also uses the remotes in its table Connection and the files in its table SSL, as if ovn-ctl had started
    it.
    """

    def __init__(
        self,
        directory: Path,
        schema: Path,
        *,
        port: int | None = None,
        identity: Identity | None = None,
        suite: str | None = None,
        own_rows: bool = False,
    ) -> None:
        number = next(_numbers)
        self._program = partial(program_of, suite) if suite else program
        self.directory = directory
        schema_text = schema.read_text()
        self.schema: dict[str, Any] = json.loads(schema_text)
        self.database: str = self.schema["name"]
        self.file = directory / f"{number}.db"
        self.socket = directory / f"{number}.sock"
        self.control = directory / f"{number}.ctl"
        self.file.write_bytes(_empty_database(self._program("ovsdb-tool"), schema_text))
        argv: list[str | Path] = [
            *("sh", "-c", "trap '' XFSZ; exec \"$@\"", "sh"),  # a test can limit the size of its file
            self._program("ovsdb-server"),
            f"--unixctl={self.control}",
            f"--remote=punix:{self.socket}",
        ]
        self.remotes = [f"unix:{self.socket}"]
        if identity is not None:
            argv += identity.arguments()
        if port is not None:
            argv.append(f"--remote={'ptcp' if identity is None else 'pssl'}:{port}:127.0.0.1")
            self.remotes = [f"{'tcp' if identity is None else 'ssl'}:127.0.0.1:{port}"]
        if own_rows:
            argv.append(f"--remote=db:{self.database},{GLOBAL[self.database]},connections")
            argv += [
                f"--{column.replace('_', '-')}=db:{self.database},SSL,{column}"
                for column in ("private_key", "certificate", "ca_cert")
            ]
        self.daemon = Daemon([*argv, self.file], directory, f"ovsdb{number}", lambda: answers(self.socket))
        self._rpc: Rpc | None = None
        self.init()

    @property
    def unix(self) -> str:
        """The remote of its unix socket."""
        return f"unix:{self.socket}"

    @property
    def rpc(self) -> Rpc:
        """An open connection to the server."""
        if self._rpc is None:
            self._rpc = Rpc(self.socket)
        return self._rpc

    def client(self) -> Client:
        """Return a client of the collection. Its time limit covers a whole test on a busy machine."""
        return Client(self.database, [self.unix], timeout=WHOLE_TEST)

    def stop(self) -> None:
        """Stop the server."""
        if self._rpc is not None:
            self._rpc.close()
            self._rpc = None
        self.daemon.stop()

    def transact(self, *operations: Row) -> list[Any]:
        """Run one raw transaction."""
        return self.rpc.transact(self.database, *operations)

    def insert(self, table: str, row: Row) -> str:
        """Insert one row of a root table and return its uuid."""
        return str(self.transact({"op": "insert", "table": table, "row": row})[0]["uuid"][1])

    def rows(self, table: str, *where: Any) -> list[Row]:
        """Return rows of a table in the form of the protocol."""
        return self.rpc.select(self.database, table, *where)

    def row(self, table: str, *where: Any) -> Row:
        """Return the only matching row of a table."""
        rows = self.rows(table, *where)
        if not rows:
            raise MissingRow(table, *where)
        (row,) = rows
        return row

    def init(self) -> None:
        """Create the row of the global table if it is missing."""
        table = GLOBAL.get(self.database)
        if table and not self.rows(table):
            self.insert(table, {})

    def wipe(self, init: bool = True) -> None:
        """Delete every row, which is faster than a new database."""
        self.transact(*({"op": "delete", "table": table, "where": []} for table in self.schema["tables"]))
        if self.file.stat().st_size > 5_000_000:
            # the server compacts files above 10 MB itself, which could happen during a test
            run(program("ovs-appctl"), "-t", self.control, "ovsdb-server/compact")
        if init:
            self.init()

    def tables(self) -> dict[str, list[Row]]:
        """Return every row of every table, with uuids and versions."""
        names = list(self.schema["tables"])
        results = self.transact(*({"op": "select", "table": name, "where": []} for name in names))
        return {name: result["rows"] for name, result in zip(names, results, strict=True)}

    def canonical(self) -> dict[str, list[Row]]:
        """Return the content without uuids, to compare it with other databases."""
        return canonical(self.schema, self.tables())

    def stamp(self) -> tuple[int, int]:
        """Return a value that changes with every write: the file is a log that only grows."""
        status = self.file.stat()
        return status.st_size, status.st_mtime_ns

    def ctl(self, *arguments: str) -> str:
        """Run the command line tool of this database (ovn-nbctl, ovn-sbctl, ovs-vsctl)."""
        options = ["--no-wait"] if self.database == "Open_vSwitch" else []
        return run(
            self._program(_TOOLS[self.database]),
            f"--db={self.unix}",
            *options,
            f"--timeout={EVENT_TIMEOUT}",
            *arguments,
        )
