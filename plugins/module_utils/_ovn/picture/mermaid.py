# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draw a picture as a Mermaid flowchart, which GitHub and GitLab show in Markdown. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable

from ..._base.text import printable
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
    statements = []
    for part in graph.parts:
        opening, closing = _SHAPES[part.kind]
        label = "<br>".join(map(escaped, part.lines))
        statements.append(f"{part.name}{opening}{_quoted(label)}{closing}")
    for start, end, label in graph.lines:
        if label:
            statements.append(f"{start} ---|{_quoted(escaped(label))}| {end}")
        else:
            statements.append(f"{start} --- {end}")
    for start, end, label in graph.refused:
        statements.append(f"{start} -.->|{_quoted(escaped(label))}| {end}")
    statements += _styles(graph)
    return f"flowchart {direction}\n" + "".join(f"    {statement}\n" for statement in statements)


def _styles(graph: Graph) -> list[str]:
    """Return the statements that color the path of a packet, and what refuses it."""
    styles = []
    for part in dict.fromkeys(graph.path):
        style = REFUSED if part == graph.refusing else PATH
        styles.append(f"style {part} {style}")
    for number, (start, end, _label) in enumerate(graph.lines):
        if graph.on_path(start, end):
            styles.append(f"linkStyle {number} {PATH}")
    for number in range(len(graph.refused)):
        styles.append(f"linkStyle {len(graph.lines) + number} {REFUSED}")
    return styles


def arrows(names: Iterable[str], labelled: Iterable[tuple[str, str, str]]) -> list[str]:
    """Return the lines of a flowchart of these names, with an arrow from one to another for each label."""
    parts = {name: f"n{number}" for number, name in enumerate(names)}
    lines = ["flowchart LR"]
    for name, part in parts.items():
        lines.append(f"    {part}[{_quoted(escaped(name))}]")
    for start, end, label in labelled:
        lines.append(f"    {parts[start]} -->|{_quoted(escaped(label))}| {parts[end]}")
    return lines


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
    return re.sub(r"[^\w .:/,+-]|_", lambda character: f"#{ord(character[0])};", printable(text))
