# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client of one database: finds a suitable server, reads and writes."""

from __future__ import annotations

import errno
import os
import pwd
import random
import time
from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache, partial
from itertools import compress
from typing import Any, NamedTuple

from ..errors import (
    ConnectFailed,
    ConnectionLost,
    ConstraintViolation,
    GuardFailed,
    InvalidValue,
    NameNotResolved,
    NotLeader,
    PermissionDenied,
    ReferentialViolation,
    SchemaMismatch,
    TaskError,
    Timeout,
    TransactionFailed,
    reading_from,
)
from . import known_servers
from .connection import Connection, SilenceCheck, Tls
from .remotes import ADMITTING_VARIABLES, Server, check_cluster, combined, parse_remotes, servers_of
from .resolver import Lookup
from .schema import Schema

RETRY_MIN, RETRY_MAX = 0.05, 1.0  # seconds between two rounds over the remotes
# Seconds for each of several servers or lookups in the first round; doubled in every further round. Unreachable hosts
# cost little time, and busy ones get enough.
PATIENCE = 0.5
SILENT_LEADER = 2.0  # seconds without a reply, after which the other members are asked who leads
MOST_CLOSINGS = 3  # rounds in which an unknown server closes the connection; it then speaks another protocol
_USE_ACTIVE = "add the active server to remotes if this is the backup of an active-backup pair, or use a writable port"


class _ReadOnly(TransactionFailed):
    """The server rejected a write, because it is a backup, or because its listener is read-only."""


class _WriteFailed(TransactionFailed):
    """The server could not write its database file."""


class _NotReady(ConnectFailed):
    """The server is starting, or has not caught up with its cluster."""


class _NotActive(NotLeader):
    """A standalone server does not accept writes."""

    transient = False


_ERRORS = {
    "timed out": GuardFailed,
    "constraint violation": ConstraintViolation,
    "domain error": ConstraintViolation,
    "range error": ConstraintViolation,
    "referential integrity violation": ReferentialViolation,
    "permission error": PermissionDenied,
    "unknown column": SchemaMismatch,
    "unknown table": SchemaMismatch,
    # the cluster may have committed the transaction: the caller reads again
    "cluster error": ConnectionLost,
    "not leader": ConnectionLost,
    "not allowed": _ReadOnly,
    "I/O error": _WriteFailed,
}
_REMEDIES: dict[type[TaskError], str] = {
    ReferentialViolation: "remove the remaining references first",
    _ReadOnly: _USE_ACTIVE,
    _WriteFailed: "free space on the disk of the server's database file, or repair the disk, and run the task again",
}


# With 100,000 ports, a select by name takes 20 ms, by uuid 0.1 ms, of all names 0.3 s, and of the whole table 1.2 s.
MANY = 16  # lookups by name in one table, above which one scan of its names is faster than a select for each
MANY_UUIDS = 5000  # the same for lookups by uuid


class Select(NamedTuple):
    """A `select` operation: the rows of `table` that match all conditions in `where`."""

    table: str
    where: tuple[tuple[str, str, Any], ...]  # (column, function, value in wire format)
    columns: tuple[str, ...]

    def operation(self) -> dict[str, Any]:
        """Return the operation as in RFC 7047 section 5.2.2."""
        return {
            "op": "select",
            "table": self.table,
            "where": [list(c) for c in self.where],
            "columns": list(self.columns),
        }

    def can_match(self, schema: Schema) -> bool:
        """Whether the schema has the table, and the columns in which the conditions require a value."""
        if not schema.has(self.table):
            return False
        for column, function, value in self.where:
            exists = column.startswith("_") or schema.has(self.table, column)
            if not exists and _requires_value(function, value):
                return False
        return True


def _requires_value(function: str, value: Any) -> bool:
    """Whether a condition is false for an empty column."""
    if value in (["set", []], ["map", []]):
        return function == "!="
    return function in ("==", "includes")


def guard(select: Select, rows: list[dict[str, Any]]) -> dict[str, Any]:
    """Return a `wait` operation that fails the transaction unless `select` still returns `rows` (in wire format)."""
    return {
        "op": "wait",
        "timeout": 0,
        "table": select.table,
        "where": [list(c) for c in select.where],
        "columns": list(select.columns),
        "until": "==",
        "rows": rows,
    }


def guard_existence(table: str, uuid: str) -> dict[str, Any]:
    """Return a `wait` operation that fails the transaction unless the row still exists."""
    wire = ["uuid", uuid]
    return guard(Select(table, (("_uuid", "==", wire),), ("_uuid",)), [{"_uuid": wire}])


def invoking_user() -> str:
    """Return the name of the user who runs this process, before sudo."""
    try:
        return os.environ.get("SUDO_USER") or pwd.getpwuid(os.getuid()).pw_name
    except KeyError:  # as in containers
        return str(os.getuid())


def logged(text: str, user: str = "", details: Sequence[str] = ()) -> dict[str, Any]:
    """Return the operation that writes a text and the user to the log of the database.

    :param details: what changes, without values that could be secret.
    """
    return {"op": "comment", "comment": "; ".join([f"{text} (user {user or invoking_user()})", *details])}


def _strings(values: Mapping[str, str]) -> Any:
    return ["map", [[key, value] for key, value in sorted(values.items())]]


def map_mutations(
    column: str,
    actual: Mapping[str, Any],
    changes: Mapping[str, Any],
    to_wire: Callable[[dict[str, Any]], Any] = _strings,
) -> list[list[Any]]:
    """Return the mutations that change single keys of a map column.

    An existing key is deleted first, since inserting does not change its value.

    :param actual: the current map.
    :param changes: the new value of each key; `None` removes it.
    :param to_wire: converts the keys to insert to a map in wire format; by default a map of strings.
    """
    mutations: list[list[Any]] = []
    old = sorted(key for key in changes if key in actual)
    if old:
        _tag, pairs = to_wire({key: actual[key] for key in old})
        mutations.append([column, "delete", ["set", [key for key, _value in pairs]]])
    new = {key: value for key, value in changes.items() if value is not None}
    if new:
        mutations.append([column, "insert", to_wire(new)])
    return mutations


class Client:
    """A client of a database. It connects when first needed, and reconnects after a failure.

    Once a server has responded, the client waits for it until the deadline. It never continues on a member of a cluster
    that is behind the previous one, so a new connection changes nothing for the caller: as always, other clients can
    write between two reads.

    :param database: name of the database, such as `OVN_Northbound`.
    :param remotes: the servers, tried in random order to distribute the load. A host name stands for all of its
        addresses, and is resolved again for each new connection.
    :param tls: the files for `ssl:` remotes.
    :param timeout: seconds from creation until all operations of the client must be finished.
    :param leader_only: only use the leader of a cluster, and prefer the active server of an active-backup pair.
    """

    def __init__(
        self, database: str, remotes: list[str], tls: Tls | None = None, timeout: float = 30, leader_only: bool = True
    ) -> None:
        self.database = database
        self.deadline = time.monotonic() + timeout
        self._remotes, self._cluster_id = parse_remotes(remotes)
        self._tls = tls
        self._leader_only = leader_only
        self._connection: Connection | None = None
        self._schema: Schema  # set by _inspect
        self._is_standalone = False  # set by _inspect
        self._needs_active = False  # whether a server has rejected a write
        self._cluster: Any = None  # the `cid` of the last server, in wire format
        self._index = 0  # the last change of this cluster that the client has seen
        self._silence = SILENT_LEADER
        secure = [remote for remote in self._remotes if remote.startswith("ssl:")]
        if secure:
            if tls is None:
                raise InvalidValue(
                    f"{secure[0]} needs private_key, certificate and ca_cert", option="remotes", remote=secure[0]
                )
            tls.install()
        random.shuffle(self._remotes)

    @property
    def remote(self) -> str | None:
        """The current server."""
        return self._connection.remote if self._connection else None

    @property
    def schema(self) -> Schema:
        """The schema of the current server."""
        self._connected()
        return self._schema

    @property
    def unstaged(self) -> Client:
        """The client that sees only committed rows; see `StagedClient`."""
        return self

    def server(self) -> Server:
        """Return a suitable server, and connect to it if necessary."""
        return self._connected().server

    def expect_servers(self) -> None:
        """Wait for servers that are down, because an earlier task has reached them."""
        for remote in self._remotes:
            known_servers.note_reached(remote)

    def close(self) -> None:
        """Close the connection; the next call reconnects."""
        if self._connection:
            self._index = self._connection.index
            self._connection.close()
            self._connection = None

    def select(self, *selects: Select) -> list[list[dict[str, Any]]]:
        """Run selects in one transaction, which gives a consistent view; return the rows of each, in wire format.

        A table that the server's release lacks has no rows, and no row has a value in a column that it lacks.
        """
        possible = [select.can_match(self.schema) for select in selects]
        if not any(possible):
            return [[] for _select in selects]
        results = self.transact_with_retry([select.operation() for select in compress(selects, possible)])
        with reading_from(str(self.remote)):
            rows = iter([list(result["rows"]) for result in results])
        return [next(rows) if asked else [] for asked in possible]

    def transact_with_retry(self, operations: list[dict[str, Any]]) -> list[dict[str, Any]]:
        """Run a transaction that may safely run twice, such as a read or a wait. Repeat it if the connection breaks."""
        pause = 0.0
        while True:
            try:
                return self.transact(operations)
            except ConnectionLost:
                if time.monotonic() + pause + RETRY_MIN > self.deadline:
                    raise
            time.sleep(pause)  # a server that keeps closing connections must not be flooded
            pause = min(2 * pause + RETRY_MIN, RETRY_MAX)

    def transact(self, operations: list[dict[str, Any]]) -> list[dict[str, Any]]:
        """Run one transaction and return the result of each operation.

        :raises GuardFailed: the condition of a `wait` was not met.
        :raises ConnectionLost: there was no reply; the transaction may have been committed.
        :raises TaskError: the server rejected the transaction; nothing was written.
        """
        try:
            return self._transact_once(operations)
        except _ReadOnly:  # the active server was slow to respond, or the servers have changed their roles
            self.close()
            self._needs_active = True
        return self._transact_once(operations)

    def _transact_once(self, operations: list[dict[str, Any]]) -> list[dict[str, Any]]:
        try:
            if self._connection and not self._connection.is_usable(self.deadline):  # as after a long plan
                self.close()
            connection = self._connected()
            results = connection.call("transact", [self.database, *operations], self.deadline)
        except (ConnectFailed, Timeout):
            self.close()
            raise
        with reading_from(connection.remote):
            for index, result in enumerate(results):
                if result and result.get("error"):
                    operation = operations[index] if index < len(operations) else {}
                    if _ERRORS.get(result["error"]) is ConnectionLost:
                        self.close()
                    raise _error(result, operation, connection.remote)
            if len(results) < len(operations):
                raise ValueError(f"it sent {len(results)} results for {len(operations)} operations")
            return [result for result in results if result is not None]

    def _connected(self) -> Connection:
        if self._connection is None:
            self._connection = self._connect()
        return self._connection

    def _connect(self) -> Connection:
        """Try all remotes in rounds until one is suitable, or no retry can help."""
        pause = RETRY_MIN
        patience = PATIENCE
        closings = 0
        lookups: dict[str, Lookup] = {}  # a slow lookup continues while other remotes are tried
        while True:
            errors: list[ConnectFailed] = []
            is_cut_short = False  # whether a server might have responded with more patience
            backup: Server | None = None
            for remote in self._remotes:
                try:
                    servers = servers_of(remote, self._attempt_deadline(patience, len(self._remotes)), lookups)
                except NameNotResolved as e:
                    errors.append(e)
                    continue
                candidates = len(self._remotes) * len(servers)
                only_active = candidates > 1 and (self._leader_only or self._needs_active)
                for server in servers:
                    deadline = self._attempt_deadline(patience, candidates)
                    try:
                        return self._try(server, deadline, only_active)
                    except _NotActive as e:
                        errors.append(e)
                        backup = server
                    except ConnectFailed as e:
                        errors.append(e)
                        is_cut_short |= time.monotonic() >= deadline
            if backup and not self._needs_active:  # it can still answer queries
                return self._try(backup, self.deadline, only_active=False)
            closings += any(error.was_closed for error in errors)
            retry = is_cut_short or any(self._is_worth_a_retry(error, closings) for error in errors)
            if not retry or time.monotonic() + pause > self.deadline:
                raise self._no_server(errors)
            time.sleep(pause)
            pause = min(2 * pause, RETRY_MAX)
            patience *= 2

    def _attempt_deadline(self, patience: float, candidates: int) -> float:
        if candidates == 1:
            return self.deadline
        return min(self.deadline, time.monotonic() + patience)

    def _is_worth_a_retry(self, error: ConnectFailed, closings: int) -> bool:
        """Whether a server may be suitable later. A single remote that has never shown a server fails at once.

        :param closings: the rounds in which a server has accepted the connection and closed it.
        """
        remote = str(error.remote)
        if known_servers.is_private(remote):
            return isinstance(error, _NotReady)
        may_be_restarting = known_servers.was_reached(remote) or 0 < closings < MOST_CLOSINGS
        if may_be_restarting and error.was_closed:
            return True
        if not error.transient:
            return False
        return may_be_restarting or len(self._remotes) > 1 or isinstance(error, (NotLeader, _NotReady))

    def _no_server(self, errors: list[ConnectFailed]) -> ConnectFailed:
        error = combined(self.database, errors)
        variables = [_admitting_variable(attempt) for attempt in errors]
        if all(variables):
            error.remedy = f"if the server is running, add this host's address to {variables[0]}, and run deploy"
        if error.details != os.strerror(errno.ENOENT):
            return error
        if known_servers.was_reached(str(error.remote)):
            error.remedy = "the server has stopped during the task; start it"
        elif self.database == "OVN_Northbound":
            error.add_context("run the task on a host of ovn_central, as with `hosts: ovn_central[0]`, or set remotes")
        return error

    def _try(self, server: Server, deadline: float, only_active: bool) -> Connection:
        remote = server.remote
        connection = Connection(remote, deadline, server.address)
        try:
            self._inspect(connection, deadline)
            if only_active and self._is_standalone:
                self._check_active(connection, deadline)
        except TaskError as e:
            connection.close()
            if not isinstance(e, (ConnectionLost, Timeout)):
                raise
            raise _no_reply(server, e) from e
        return connection

    def _inspect(self, connection: Connection, deadline: float) -> None:
        """Check in `_Server` that this server has the database, is connected to its cluster, and leads if necessary."""
        row = connection.monitor_database(self.database, ("model", "leader", "schema", "cid", "sid"), deadline)
        remote = connection.remote
        server = connection.server
        if not row:
            raise self._no_database(connection, deadline)
        known_servers.note_reached(remote)
        if not row.get("connected") or not isinstance(row.get("schema"), str):
            raise NotLeader(f"{server} is not connected to its cluster", remote=remote)
        check_cluster(server, row, self._cluster_id)
        if self._leader_only and row.get("model") == "clustered" and not row.get("leader"):
            raise NotLeader(
                f"{server} is not the leader of its cluster",
                remedy="list all members in remotes, or set leader_only to false",
                remote=remote,
            )
        if self._leader_only and row.get("model") == "relay":
            raise _permanent(NotLeader(f"{server} is a relay", remedy="set leader_only to false", remote=remote))
        if row.get("cid") == self._cluster and connection.index < self._index:
            raise _NotReady(f"{server} is behind its cluster", remedy="check the server", remote=remote)
        with reading_from(remote):
            self._schema = _parsed(row["schema"])
        self._is_standalone = row.get("model") == "standalone"
        self._cluster = row.get("cid")
        has_others = len(self._remotes) > 1 or bool(server.address)
        if has_others and row.get("model") == "clustered" and row.get("leader"):
            connection.silence_check = SilenceCheck(self._silence, partial(self._is_replaced, row.get("sid")))

    def _no_database(self, connection: Connection, deadline: float) -> ConnectFailed:
        """A starting server answers its first request before it lists any database, including `_Server` itself."""
        server = connection.server
        results = connection.call("transact", ["_Server", Select("Database", (), ("name",)).operation()], deadline)
        with reading_from(server.remote):
            names = [row["name"] for row in results[0]["rows"]]
        if not names or self.database in names:
            return _NotReady(f"{server} is still starting", remedy="check the server", remote=server.remote)
        message = f"{server} has no database {self.database}"
        return _permanent(ConnectFailed(message, remedy="check the port", remote=server.remote))

    def _is_replaced(self, leader_id: Any) -> bool:
        """Whether a silent leader has lost its cluster. Otherwise, it is only busy, or is running a `wait`."""
        from .members import has_other_leader

        remotes = list(self._remotes)
        if self._cluster:
            remotes.append(f"cid:{self._cluster[1]}")
        if not has_other_leader(self.database, remotes, leader_id, self.deadline):
            return False
        self._silence *= 2  # the request itself may have blocked the leader, and would then block the next one too
        return True

    def _check_active(self, connection: Connection, deadline: float) -> None:
        """Check that a server accepts writes. `_Server` does not show this, but a backup rejects an empty commit."""
        results = connection.call("transact", [self.database, {"op": "commit", "durable": False}], deadline)
        with reading_from(connection.remote):
            is_read_only = _ERRORS.get(results[0].get("error")) is _ReadOnly
        if is_read_only:
            message = f"{connection.server} is read-only, like the backup server of an active-backup pair"
            raise _NotActive(message, remedy=_USE_ACTIVE, remote=connection.remote)


@lru_cache(maxsize=8)
def _parsed(text: str) -> Schema:
    """Return a schema. All clients share it, because parsing takes longer than most transactions."""
    return Schema(text)


def _permanent(error: ConnectFailed) -> ConnectFailed:
    error.transient = False
    return error


def _admitting_variable(error: ConnectFailed) -> str:
    """Return the variable to set if the roles' port filter, rather than a stopped server, caused an error."""
    remote = str(error.remote)
    if error.details != os.strerror(errno.ECONNREFUSED) or known_servers.was_reached(remote):
        return ""
    return ADMITTING_VARIABLES.get(remote.rpartition(":")[2], "")


def _no_reply(server: Server, cause: TaskError) -> ConnectFailed:
    """Return the error for a server that has accepted the connection, but has not answered its first requests."""
    was_closed = isinstance(cause, ConnectionLost)
    problem = "closes them" if was_closed else "does not respond"
    remedy = "check the server"
    if server.remote.startswith("tcp:"):
        remedy += ", or use ssl: if it expects TLS"
    error = ConnectFailed(f"{server} accepts connections but {problem}", remedy=remedy, remote=server.remote)
    error.was_closed = was_closed
    return error


def _error(result: dict[str, Any], operation: dict[str, Any], remote: str) -> TaskError:
    error = result["error"]
    details = result.get("details", "")
    kind = _ERRORS.get(error, TransactionFailed)
    table = operation.get("table")
    where = f"{operation['op']} on {table}" if table else "commit"
    return kind(
        f"{remote} rejected the transaction at {where}: {error}: {details}",
        remedy=_REMEDIES.get(kind),
        table=table,
        remote=remote,
        details=details or error,
    )
