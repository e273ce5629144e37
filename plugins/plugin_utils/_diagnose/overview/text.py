# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An overview as tables for a terminal. Pure."""

from __future__ import annotations

import unicodedata
from collections.abc import Iterator, Sequence

from .tables import NO_SOUTHBOUND, Cell, Overview, Table, cut, one_line

_WIDEST = 60  # a longer cell does not widen its column


def text(overview: Overview) -> str:
    """Return what is where: subnets, workloads, translated addresses and gateways."""
    subnets = Table(
        ("Subnet", "CIDR", "Used", "Free", "Largest free range"),
        [(row[0][:1], *row[1:4], row[5][:1]) for row in overview.subnets.rows],
    )
    blocks = [
        "\n".join(_lines(table))
        for table in (subnets, _workloads(overview), overview.services, overview.gateways)
        if table.rows
    ]
    notes = [] if overview.result["southbound"] else [NO_SOUTHBOUND]
    return "\n\n".join([*(blocks or ["The Northbound has no switch."]), *notes]) + "\n"


def _workloads(overview: Overview) -> Table:
    """Return the workloads of all subnets, with their owners if these differ."""
    columns = ("Workload", "Subnet", "State", "Chassis", "Addresses", "Floating IPs")
    rows: list[Sequence[Cell]] = [
        (row[0][:1], [table.name], *row[1:5]) for table in overview.workloads.values() for row in table.rows
    ]
    owners = [workload["owner"] or "" for members in overview.members.values() for workload in members]
    if len(set(owners)) < 2:
        return Table(columns, rows)
    return Table((*columns, "Owner"), [(*row, [owner]) for row, owner in zip(rows, owners)])


def _lines(table: Table) -> Iterator[str]:
    rows = [
        [column.upper() for column in table.columns],
        *([one_line(", ".join(cut(cell))) or "-" for cell in row] for row in table.rows),
    ]
    widths = [max(width for width in map(_width, column) if width <= _WIDEST) for column in zip(*rows)]
    for row in rows:
        yield "  ".join(cell + " " * (width - _width(cell)) for cell, width in zip(row, widths)).rstrip()


def _width(cell: str) -> int:
    """Return the number of columns that a text fills."""
    if cell.isascii():
        return len(cell)
    return sum(
        0 if unicodedata.combining(one) else 2 if unicodedata.east_asian_width(one) in "WF" else 1 for one in cell
    )
