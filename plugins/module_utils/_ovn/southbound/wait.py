# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait until OVN's daemons have applied a change, like `ovn-nbctl --wait` and `ovn-ic-nbctl --wait`."""

from __future__ import annotations

import time
from collections.abc import Mapping
from contextlib import closing, suppress
from functools import partial
from typing import Any, Callable, NamedTuple

from ..._base.errors import ConnectFailed, GuardFailed, InvalidValue, NotFound, SchemaMismatch, TaskError, Timeout
from ..._base.ovsdb.client import Client, Select
from ..._base.text import few
from ..._base.time_limit import wait_until
from ..tables.releases import needs, older
from .read import GLOBAL, native_rows


class Counter(NamedTuple):
    """The columns of a database's global row that count its configurations.

    Clients increment `requested`, and daemons copy the number when they have applied the change.

    :param reached: the columns that daemons write, by the level of `wait`.
    :param since: the first release with these columns.
    """

    table: str
    requested: str
    reached: Mapping[str, str]
    since: str = "23.03"


COUNTERS = {
    "OVN_Northbound": Counter("NB_Global", "nb_cfg", {"sb": "sb_cfg", "hv": "hv_cfg"}),
    "OVN_IC_Northbound": Counter("IC_NB_Global", "nb_ic_cfg", {"sb": "sb_ic_cfg"}, since="24.03"),
}
WHAT = {
    "sb_cfg": "ovn-northd did not write the Southbound",
    "hv_cfg": "some chassis did not install the flows",
    "sb_ic_cfg": "some ovn-ic daemons did not apply the configuration",
}
STATE = Select("NB_Global", (), ("nb_cfg_timestamp", "sb_cfg_timestamp"))
SILENT = Select(
    "NB_Global", (("options", "includes", ["map", [["enable_chassis_nb_cfg_update", "false"]]]),), ("_uuid",)
)
LISTED = 20  # late chassis in a message; failure.details lists all
PAUSE = 0.02  # seconds between two reads of a server that is not up to date
SEARCH = 10  # seconds to find the reason after the timeout


def refuse_wait(database: str, level: str) -> None:
    """Refuse a level of `wait` that the database does not support.

    :raises InvalidValue: `level` is neither `none` nor one of the database's levels.
    """
    levels = COUNTERS[database].reached if database in COUNTERS else {}
    if level == "none" or level in levels:
        return
    if not levels:
        raise InvalidValue(f"is not supported for {database}", option="wait", remedy="omit it")
    raise InvalidValue(f"must be one of none, {', '.join(levels)} for {database}", option="wait")


def increment(client: Client, level: str) -> list[dict[str, Any]]:
    """Return the operations that request a report from the daemons, for the end of a transaction; see `incremented`.

    :raises SchemaMismatch: the server lacks the columns.
    """
    if level == "none":
        return []
    refuse_wait(client.database, level)
    counter = COUNTERS[client.database]
    if not client.schema.has(counter.table, counter.requested):
        raise SchemaMismatch(
            needs(client.database, counter.since, client.schema.version),
            option="wait",
            table=counter.table,
            column=counter.requested,
        )
    return [
        {"op": "mutate", "table": counter.table, "where": [], "mutations": [[counter.requested, "+=", 1]]},
        {"op": "select", "table": counter.table, "where": [], "columns": [counter.requested]},
    ]


def incremented(client: Client, results: list[dict[str, Any]]) -> int:
    """Return the new number from the results of a transaction that ends with the operations of `increment`.

    :raises NotFound: the global row does not exist.
    """
    counter = COUNTERS[client.database]
    rows = results[-1]["rows"]
    if not rows:
        module = f"northbound.ovn.{counter.table.lower()}"
        raise NotFound(
            f"{counter.table} has no row",
            option="wait",
            remedy=f"start OVN's daemons, or create the row with {module}",
            table=counter.table,
        )
    return int(rows[0][counter.requested])


def request_report(client: Client, level: str) -> int:
    """Increment the number in a transaction of its own, and return it. A second increment does no harm."""
    return incremented(client, client.transact_with_retry(increment(client, level)))


def synchronise(client: Client, level: str, southbound: Callable[[], Client]) -> int:
    """Wait until the current content of the database is applied; return the number that was waited for."""
    target = request_report(client, level)
    wait_for(client, level, target, southbound)
    return target


def wait_for(client: Client, level: str, target: int, southbound: Callable[[], Client]) -> None:
    """Wait until the level's column reaches `target`.

    :param southbound: creates a client of the Southbound, to check that it has the change, and to find the late
        chassis.
    :raises InvalidValue: chassis are configured not to report that they have applied a change.
    :raises ConnectFailed: the database was unreachable until the deadline, so the daemons' state is unknown.
    :raises Timeout: lists the late chassis, or the rows for which the Southbound rejects the changes of ovn-northd.
    """
    counter = COUNTERS[client.database]
    column = counter.reached[level]
    state = _follow(client, counter, level, target)
    claimed = state.get(column, 0) >= target
    if claimed and (column == "sb_ic_cfg" or _is_written(southbound, target)):
        return
    if claimed or state.get("sb_cfg", target) < target:
        raise _unwritten(client, target, claimed)
    raise _late(counter, column, target, southbound)


def _follow(client: Client, counter: Counter, level: str, target: int) -> dict[str, int]:
    """Return the numbers that the daemons report, as soon as that of `level` reaches `target`, or at the deadline.

    The server waits: its `wait` operation returns as soon as a number changes.
    """
    columns = tuple(counter.reached.values())
    selects = [Select(counter.table, (), columns)]
    # earlier releases ignore the option
    if level == "hv" and not older(client.database, "25.09", client.schema.version):
        selects.append(SILENT)
    state: dict[str, int] = dict.fromkeys(columns, 0)
    while state[counter.reached[level]] < target:
        try:
            rows, *silent = client.select(*selects)
            if any(silent):
                raise InvalidValue(
                    (
                        "chassis do not report whether they have applied the change, which is written: "
                        "options:enable_chassis_nb_cfg_update of NB_Global is false"
                    ),
                    option="wait",
                    remedy="use wait: sb, or remove this option",
                    table="NB_Global",
                    column="options",
                )
            state.update(*rows)
            left = client.deadline - time.monotonic()
            if left <= 0:
                break
            if state[counter.reached[level]] < target:
                until = {"timeout": int(left * 1000), "until": "!=", "rows": rows}
                client.transact_with_retry(
                    [{"op": "wait", "table": counter.table, "where": [], "columns": list(columns), **until}]
                )
        except (GuardFailed, Timeout):
            break
    return state


def _is_written(southbound: Callable[[], Client], target: int) -> bool:
    """Whether the Southbound has the change.

    If it rejects a transaction, ovn-northd can nevertheless report it as written.

    :return: also true if the Southbound is unreachable.
    """
    written = True

    def has_target(client: Client) -> bool:
        nonlocal written
        written = native_rows(client, GLOBAL)[0][0]["nb_cfg"] >= target
        return bool(written)

    # this member of the cluster can be behind the one that ovn-northd writes to
    with suppress(TaskError), closing(southbound()) as client:
        try:
            wait_until(lambda: has_target(client), client.deadline, PAUSE)
        except ConnectFailed:  # an earlier read may have been too early
            return True
    return written


def _unwritten(client: Client, target: int, claimed: bool) -> Timeout:
    """Return the error for a change that is not in the Southbound, with the rows that prevent it.

    :param claimed: ovn-northd reports that it has written the change. Otherwise, it has at least tried if it has noted
        a later time for the Northbound's change than for its last one to the Southbound.
    """
    from .rejected import rejected

    rows: list[str] = []
    with suppress(TaskError):
        client.deadline = time.monotonic() + SEARCH
        state = native_rows(client, STATE)[0][0]
        claimed = claimed or state["nb_cfg_timestamp"] > state["sb_cfg_timestamp"]
        rows = list(rejected(client)) if claimed else []
    if not claimed:
        return Timeout(
            f"{WHAT['sb_cfg']} in time (nb_cfg {target})",
            option="wait",
            remedy="check that an ovn-northd is active (ovn-appctl -t ovn-northd status)",
            table="NB_Global",
            column="sb_cfg",
        )
    reasons = "; ".join(rows[:LISTED])
    if not reasons:
        reasons = 'the log of the active ovn-northd names the row: search it for "transaction error"'
    return Timeout(
        "the Southbound rejects the changes of ovn-northd, "
        f"so none takes effect in any network (nb_cfg {target}): {reasons}",
        option="wait",
        table="SB_Global",
        details="\n".join(rows),
    )


def _late(counter: Counter, column: str, target: int, southbound: Callable[[], Client]) -> Timeout:
    problem = f"{WHAT[column]} in time ({counter.requested} {target})"
    timeout = partial(Timeout, option="wait", table=counter.table, column=column)
    if column == "sb_ic_cfg":
        remedy = (
            "check that one is active in each zone (ovn-appctl -t ovn-ic status); "
            "ovn-ic-sbctl --no-leader-only list Availability_Zone shows their state"
        )
        return timeout(problem, remedy=remedy)
    try:
        with closing(southbound()) as client:
            late = sorted(f"{name} (nb_cfg {number})" for name, number in late_chassis(client, target).items())
    except TaskError as e:
        return timeout(f"{problem}; cannot read which ones: {e.message}")
    if not late:
        return timeout(f"{problem}, but all have done so since", remedy="check that an ovn-northd is active")
    return timeout(
        f"{problem}: {few(late, LISTED)}. Check ovn-controller there, or remove chassis that no longer exist",
        details=", ".join(late),
    )


def late_chassis(southbound: Client, target: int) -> dict[str, int]:
    """Return the chassis that have not reached `target`, each with its number."""
    (rows,) = southbound.select(Select("Chassis_Private", (("nb_cfg", "<", target),), ("name", "nb_cfg")))
    return {row["name"]: row["nb_cfg"] for row in rows}
