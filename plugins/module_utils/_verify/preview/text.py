# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The findings for people: as lines, and as a comment for those who review a change."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..._ovn.picture.mermaid import arrows, code
from .findings import CLOSED, MOVED, OPENED, UNKNOWN, leaves

Rows = Mapping[str, Sequence[Mapping[str, Any]]]
_TITLES = {OPENED: "opens", CLOSED: "closes", MOVED: "moves", UNKNOWN: "unknown"}
# Red marks the risk in a review: what opens, or may open.
_STYLES = {
    OPENED: "stroke:red,stroke-width:3px",
    CLOSED: "stroke:gray,stroke-dasharray:5",
    MOVED: "stroke:blue",
    UNKNOWN: "stroke:red,stroke-dasharray:5",
}


def _cells(rows: Rows) -> Iterator[list[str]]:
    for kind, some in rows.items():
        for row in some:
            rule = row.get("rule")
            named = (
                f"{rule['table']} {rule['name']}" + (f" of {rule['of']['name']}" if rule["of"] else "") if rule else ""
            )
            yield [
                _TITLES[kind],
                ", ".join(row["from"]),
                ", ".join(row["to"]),
                _packets(row),
                row.get("reason") or named,
            ]


def _packets(row: Mapping[str, Any]) -> str:
    return (
        leaves(row)
        if "after" in row
        else " ".join(filter(None, ["IPv6" * (row["ip_version"] == 6), row["protocol"], ", ".join(row["ports"])]))
    )


def summary(rows: Rows) -> list[str]:
    """Return a line for each connection."""
    return [
        f"{title} {senders} -> {receivers}, {packets}" + (f": {rule}" if rule else "")
        for title, senders, receivers, packets, rule in _cells(rows)
    ]


def markdown(rows: Rows, left_out: int) -> str:
    """Return the connections as a picture and a table in Markdown."""
    lines = [f"| {' | '.join([title, *map(code, cells)])} |" for title, *cells in _cells(rows)]
    if not lines:
        return "No connection opens or closes.\n"
    more = ["", f"And {left_out} more."] if left_out else []
    return "\n".join(
        [*_picture(rows), "", "| | from | to | packets | rule |", "| --- | --- | --- | --- | --- |", *lines, *more, ""]
    )


def _picture(rows: Rows) -> list[str]:
    """Draw the connections as a Mermaid flowchart, which GitHub and GitLab show in Markdown."""
    found: dict[tuple[str, str, str], list[str]] = {}
    for kind, some in rows.items():
        for row in some:
            found.setdefault((kind, ", ".join(row["from"]), ", ".join(row["to"])), []).append(_packets(row))
    names = dict.fromkeys(name for _kind, *ends in found for name in ends)
    labelled = [
        (sender, receiver, f"{_TITLES[kind]} {', '.join(packets)}")
        for (kind, sender, receiver), packets in found.items()
    ]
    styles = [f"    linkStyle {number} {_STYLES[kind]}" for number, (kind, *_ends) in enumerate(found)]
    return ["```mermaid", *arrows(names, labelled), *styles, "```"]
