# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sort the registered results of a task into skipped, failed and successful ones."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Generic, NamedTuple, Optional, TypeVar

Result = Mapping[str, Any]  # what a task has registered, or a part of it
Parsed = TypeVar("Parsed")
ROUNDS = ("first", "second", "third")


def observations_in(variables: Mapping[str, Any], rounds: Iterable[str] = ROUNDS) -> dict[str, Result]:
    """Return a host's observations by name. If the host has failed, `daemons` has the reason."""
    observed: dict[str, Result] = {}
    for name in rounds:
        observed.update(variables.get(f"__ovn_health_{name}", {}).get("observed", {}))
    return observed


class TaskFailure(NamedTuple):
    """Why a task has no result on a host.

    :param code: that of `failure` in the result of a module of this collection; likewise `table`.
    """

    message: Optional[str]
    is_unreachable: bool
    is_disk_full: bool
    lacks_library: bool
    code: Optional[str]
    table: Optional[str]

    @classmethod
    def parse(cls, result: Result) -> TaskFailure:
        """Read a failed result."""
        output = f"{result.get('msg')} {result.get('module_stderr')} {result.get('module_stdout')}"
        failure = result.get("failure") or {}
        return cls(
            message=result.get("msg"),
            is_unreachable=bool(result.get("unreachable")),
            is_disk_full="No space left on device" in output,
            lacks_library="required Python library (ovs)" in output and "ansible_python_interpreter to" not in output,
            code=failure.get("code"),
            table=failure.get("table"),
        )


@dataclass(frozen=True)
class TaskResults(Generic[Parsed]):
    """The results of one task by host. A host that has skipped it, or is not in the run, is in neither part."""

    ok: dict[str, Parsed]
    failed: dict[str, TaskFailure]


@dataclass(frozen=True)
class QueryResult(Generic[Parsed]):
    """The result of a query that a central host has sent to its own server.

    :param failure: that of the first host, if none has succeeded.
    """

    value: Optional[Parsed]
    failure: Optional[TaskFailure]


def parse_results(
    results: Mapping[str, Optional[Result]], key: str, parse: Callable[[Result], Parsed]
) -> TaskResults[Parsed]:
    """Parse the result of each host.

    :param key: one that only successful results have.
    """
    parsed: TaskResults[Parsed] = TaskResults({}, {})
    for host, result in results.items():
        if not result or result.get("skipped"):
            continue
        if key in result:
            parsed.ok[host] = parse(result)
        else:
            parsed.failed[host] = TaskFailure.parse(result)
    return parsed


def parse_query(
    results: Iterable[Optional[Result]], key: str, parse: Callable[[Result], Parsed]
) -> QueryResult[Parsed]:
    """Parse only the first successful result, since a query can return very many rows."""
    failure = None
    for result in results:
        if not result or result.get("skipped"):
            continue
        if key in result:
            return QueryResult(parse(result), None)
        if failure is None:
            failure = TaskFailure.parse(result)
    return QueryResult(None, failure)
