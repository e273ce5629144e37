# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The errors of tasks, OVSDB servers and clients.

An error is a record. Programs read its fields, and never its message, which is made from them last:

    CONTEXT: OPTION: PROBLEM; REMEDY; NOTE
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from .text import printable

INSTALL_LIBRARIES = "apt-get install -y python3-openvswitch python3-netaddr"


class TaskError(Exception):
    """Base of all errors that fail a task; `code` never changes and is in snake case.

    :param problem: what is wrong.
    :param option: where the user has written the wrong value, such as `switch` or `subnets.web.cidr`.
    :param remedy: what the user can do.
    """

    code = "ovsdb_error"

    def __init__(
        self,
        problem: str,
        *,
        option: str | None = None,
        remedy: str | None = None,
        table: str | None = None,
        column: str | None = None,
        object: str | None = None,
        remote: str | None = None,
        details: str | None = None,
    ) -> None:
        super().__init__(problem)
        self.contexts: list[str] = []  # what callers know about the place, the outermost first
        self.option = option
        self.problem = problem
        self.remedy = remedy
        self.notes: list[str] = []  # what callers know about the consequences
        self.table = table
        self.column = column
        self.object = object
        self.remote = remote
        self.details = details
        self.warnings: list[Any] = []  # the diagnostics that the task has found before the error
        self.results: dict[str, str | bool] = {}  # what the task returns in spite of the error
        self.written = False  # whether the task has changed the database before the error

    def __str__(self) -> str:
        return self.message

    @property
    def explanation(self) -> str:
        """The problem with its remedy, for a caller that names the place in its own words."""
        return printable("; ".join(filter(None, [self.problem, self.remedy, *self.notes])))

    @property
    def message(self) -> str:
        """The whole text for people."""
        return printable(": ".join(filter(None, [*self.contexts, self.option, self.explanation])))

    def add_context(self, context: str) -> None:
        """Begin the message with something that the caller knows, such as the row that it was writing."""
        self.contexts.insert(0, context)

    def failure(self) -> dict[str, str | None]:
        """Return the fields for programs: `failure` in a module's result."""
        return {
            "code": self.code,
            "table": self.table,
            "column": self.column,
            "object": self.object,
            "remote": self.remote,
            "details": self.details,
        }


class ConnectFailed(TaskError):
    """No suitable server was found."""

    code = "connect_failed"
    transient = True  # whether a retry can help
    was_closed = False  # whether the server accepted the connection, and closed it before its first reply


class NameNotResolved(ConnectFailed):
    """The host name in a remote has no address, or the resolver does not respond."""

    code = "name_not_resolved"


class TlsFailed(ConnectFailed):
    """The TLS handshake failed, or a TLS file cannot be used."""

    code = "tls_failed"
    transient = False


class NotLeader(ConnectFailed):
    """The server is not the leader of its cluster."""

    code = "not_leader"


class ConnectionLost(ConnectFailed):
    """The connection broke before the reply; the request may have been executed."""

    code = "connection_lost"


class Timeout(TaskError):
    """The deadline passed."""

    code = "timeout"


class SchemaMismatch(TaskError):
    """The server lacks a database, table or column, or its type differs."""

    code = "schema_mismatch"


class InvalidValue(TaskError):
    """A value is not valid; nothing was sent."""

    code = "invalid_value"


class NotFound(TaskError):
    """A referenced row does not exist."""

    code = "not_found"


class Ambiguous(TaskError):
    """Several rows have the given name."""

    code = "ambiguous"


class Conflict(TaskError):
    """The state of an existing row does not allow the change."""

    code = "conflict"


class Stopped(TaskError):
    """A change has a warning whose level is `error`, or `stop` without being accepted; nothing was written."""

    code = "stopped"


class GuardFailed(TaskError):
    """The condition of a `wait` was not met: rows have changed since they were read."""

    code = "guard_failed"


class ConstraintViolation(TaskError):
    """The server rejected a value, a duplicate in an index, or a number of rows."""

    code = "constraint_violation"


class ReferentialViolation(TaskError):
    """A row is still referenced, or a reference is dangling."""

    code = "referential_violation"


class PermissionDenied(TaskError):
    """The server's role-based access control denied the operation."""

    code = "permission_denied"


class TransactionFailed(TaskError):
    """The server rejected the transaction for another reason."""

    code = "transaction_failed"


@contextmanager
def reading_from(remote: str) -> Iterator[None]:
    """Name the server if its message has another format than an OVSDB server's."""
    try:
        yield
    except (AttributeError, LookupError, RecursionError, TypeError, ValueError) as e:
        problem = f"{type(e).__name__}: {e}" if isinstance(e, (AttributeError, LookupError, TypeError)) else str(e)
        raise TaskError(
            f"{remote} does not respond like an OVSDB server",
            remedy=f"check the address and port: {problem}",
            remote=remote,
            details=problem,
        ) from e
