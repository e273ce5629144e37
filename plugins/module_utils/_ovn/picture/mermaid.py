# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draw a picture as a Mermaid flowchart, which GitHub and GitLab show in Markdown. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable

from ..._base.errors import printable
from .graph import Graph

PATH = "stroke:green,stroke-width:3px"
REFUSED = "stroke:red,stroke-width:3px"
# The brackets around the label of a part decide its shape.
_SHAPES = {
    "router": ("{{", "}}"),
    "switch": ("[", "]"),
    "network": ("[(", ")]"),
    "port": ("([", "])"),
    "missing": ("[/", "/]"),
}


def mermaid(graph: Graph, direction: str) -> str:
    """Return the text of the flowchart."""
    parts = [
        f"    {part.name}{_SHAPES[part.kind][0]}{_quoted('<br>'.join(map(escaped, part.lines)))}{_SHAPES[part.kind][1]}"
        for part in graph.parts
    ]
    lines = [
        f"    {one} ---{f'|{_quoted(escaped(label))}|' if label else ''} {other}" for one, other, label in graph.lines
    ]
    refused = [f"    {one} -.->|{_quoted(escaped(label))}| {other}" for one, other, label in graph.refused]
    styles = [f"    style {part} {REFUSED if part == graph.refusing else PATH}" for part in dict.fromkeys(graph.path)]
    styles += [
        f"    linkStyle {number} {PATH}"
        for number, (one, other, _label) in enumerate(graph.lines)
        if graph.on_path(one, other)
    ]
    styles += [f"    linkStyle {number} {REFUSED}" for number in range(len(lines), len(lines) + len(refused))]
    return "\n".join([f"flowchart {direction}", *parts, *lines, *refused, *styles]) + "\n"


def arrows(names: Iterable[str], labelled: Iterable[tuple[str, str, str]]) -> list[str]:
    """Return the lines of a flowchart of these names, with an arrow from one to another for each label."""
    parts = {name: f"n{number}" for number, name in enumerate(names)}
    lines = [f"    {part}[{_quoted(escaped(name))}]" for name, part in parts.items()]
    return [
        "flowchart LR",
        *lines,
        *(f"    {parts[one]} -->|{_quoted(escaped(label))}| {parts[other]}" for one, other, label in labelled),
    ]


def _quoted(label: str) -> str:
    return f'"{label}"'


def code(text: str) -> str:
    """Return a text as code for a cell of a table in Markdown, where it is neither a link nor a mention, nor HTML."""
    shown = " ".join(printable(text).split()).replace("|", "\\|")
    if not shown:
        return ""
    fence = "`" * (1 + max(map(len, re.findall("`+", shown)), default=0))
    space = " " if "`" in (shown[0], shown[-1]) else ""
    return f"{fence}{space}{shown}{space}{fence}"


def escaped(text: str) -> str:
    """Replace every character that could have a meaning in Mermaid, Markdown or HTML by its number."""
    return re.sub(r"[^\w .:/,+-]|_", lambda found: f"#{ord(found[0])};", printable(text))
