# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The findings for people: as lines, and as a comment for those who review a change."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ..._base.text import and_more, few
from ..._ovn.picture.mermaid import arrows, code
from ..trace.rows import title_of
from .findings import CLOSED, MOVED, OPENED, UNKNOWN, leaves
from .neighbors import split_neighbors

Rows = Mapping[str, Sequence[Mapping[str, Any]]]
_TITLES = {OPENED: "opens", CLOSED: "closes", MOVED: "moves", UNKNOWN: "unknown"}
# Red marks the risk in a review: what opens, or may open.
_STYLES = {
    OPENED: "stroke:red,stroke-width:3px",
    CLOSED: "stroke:gray,stroke-dasharray:5",
    MOVED: "stroke:blue",
    UNKNOWN: "stroke:red,stroke-dasharray:5",
}


class _Line(NamedTuple):
    """The texts of one connection. `rule` is the responsible rule, or the reason why it is unknown."""

    kind: str
    senders: str
    receivers: str
    packets: str
    rule: str


def _lines(rows: Rows) -> Iterator[_Line]:
    for kind, of_kind in rows.items():
        for row in of_kind:
            rule = title_of(row["rule"]) if row.get("rule") else ""
            yield _Line(kind, _end(row, "from"), _end(row, "to"), _packets(row), row.get("reason") or rule)


def _end(row: Mapping[str, Any], end: str) -> str:
    labels, neighbors = split_neighbors(row, end)
    if neighbors:
        labels.append(few(neighbors))
    return ", ".join(labels)


def _packets(row: Mapping[str, Any]) -> str:
    if "after" in row:
        return leaves(row)
    version = "IPv6" if row["ip_version"] == 6 else ""
    return " ".join(filter(None, [version, row["protocol"], ", ".join(row["ports"])]))


def summary(rows: Rows) -> list[str]:
    """Return a line for each connection."""
    texts = []
    for line in _lines(rows):
        text = f"{_TITLES[line.kind]} {line.senders} -> {line.receivers}, {line.packets}"
        texts.append(f"{text}: {line.rule}" if line.rule else text)
    return texts


def markdown(rows: Rows, left_out: int) -> str:
    """Return the connections as a picture and a table in Markdown."""
    lines = list(_lines(rows))
    if not lines:
        return "No connection opens or closes.\n"
    texts = [*_picture(lines), "", "| | from | to | packets | rule |", "| --- | --- | --- | --- | --- |"]
    for line in lines:
        cells = [_TITLES[line.kind], code(line.senders), code(line.receivers), code(line.packets), code(line.rule)]
        texts.append(f"| {' | '.join(cells)} |")
    if left_out:
        texts += ["", f"{and_more(left_out).capitalize()}."]
    return "\n".join(texts) + "\n"


def _picture(lines: Sequence[_Line]) -> list[str]:
    """Draw the connections as a Mermaid flowchart, which GitHub and GitLab show in Markdown."""
    packets_by_arrow: dict[tuple[str, str, str], list[str]] = {}
    for line in lines:
        packets_by_arrow.setdefault((line.kind, line.senders, line.receivers), []).append(line.packets)
    nodes = []
    labeled = []
    styles = []
    for number, ((kind, senders, receivers), packets) in enumerate(packets_by_arrow.items()):
        nodes += [senders, receivers]
        labeled.append((senders, receivers, f"{_TITLES[kind]} {', '.join(packets)}"))
        styles.append(f"    linkStyle {number} {_STYLES[kind]}")
    return ["```mermaid", *arrows(dict.fromkeys(nodes), labeled), *styles, "```"]
