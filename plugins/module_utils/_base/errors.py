# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The errors of tasks, OVSDB servers and clients.

An error is a record. Programs read its fields, and never its message, which is made from them last:

    CONTEXT: OPTION: PROBLEM; REMEDY; NOTE
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any

FEW = 5
INSTALL_LIBRARIES = "apt-get install -y python3-openvswitch python3-netaddr"
# All control characters except tabs and line breaks, and those that change the direction of a text.
_CONTROL = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]")


def few(names: Iterable[str], limit: int = FEW) -> str:
    """Join the first names of a long list."""
    listed = list(names)
    shown = ", ".join(listed[:limit])
    if len(listed) > limit:
        return f"{shown} and {len(listed) - limit} more"
    return shown


def counted(number: int, noun: str) -> str:
    """Return a number with its noun."""
    return f"1 {noun}" if number == 1 else f"{number:,} {noun}s"


def printable(text: str) -> str:
    """Replace the characters with which a text of a database or host could hide or imitate lines of a terminal."""
    return _CONTROL.sub("\N{REPLACEMENT CHARACTER}", text)


class OvsdbError(Exception):
    """Base of all errors; `code` never changes and is in snake case.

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


class ConnectFailed(OvsdbError):
    """No suitable server was found; `transient` is false if a retry cannot help."""

    code = "connect_failed"
    transient = True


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


class Timeout(OvsdbError):
    """The deadline passed."""

    code = "timeout"


class SchemaMismatch(OvsdbError):
    """The server lacks a database, table or column, or its type differs."""

    code = "schema_mismatch"


class InvalidValue(OvsdbError):
    """A value is not valid; nothing was sent."""

    code = "invalid_value"


class NotFound(OvsdbError):
    """A referenced row does not exist."""

    code = "not_found"


class Ambiguous(OvsdbError):
    """Several rows have the given name."""

    code = "ambiguous"


class Conflict(OvsdbError):
    """The state of an existing row does not allow the change."""

    code = "conflict"


class GuardFailed(OvsdbError):
    """The condition of a `wait` was not met: rows have changed since they were read."""

    code = "guard_failed"


class ConstraintViolation(OvsdbError):
    """The server rejected a value, a duplicate in an index, or a number of rows."""

    code = "constraint_violation"


class ReferentialViolation(OvsdbError):
    """A row is still referenced, or a reference is dangling."""

    code = "referential_violation"


class PermissionDenied(OvsdbError):
    """The server's role-based access control denied the operation."""

    code = "permission_denied"


class TransactionFailed(OvsdbError):
    """The server rejected the transaction for another reason."""

    code = "transaction_failed"


@contextmanager
def reading_from(remote: str) -> Iterator[None]:
    """Name the server if its message has another format than an OVSDB server's."""
    try:
        yield
    except (AttributeError, LookupError, RecursionError, TypeError, ValueError) as e:
        problem = f"{type(e).__name__}: {e}" if isinstance(e, (AttributeError, LookupError, TypeError)) else str(e)
        raise OvsdbError(
            f"{remote} does not respond like an OVSDB server",
            remedy=f"check the address and port: {problem}",
            remote=remote,
            details=problem,
        ) from e
