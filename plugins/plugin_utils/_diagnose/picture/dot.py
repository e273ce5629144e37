# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draw a picture in the language of Graphviz. Pure."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.graph import Graph

PATH = ", color=green, penwidth=3"
REFUSED = ", color=red, penwidth=3"
_SHAPES = {"router": "hexagon", "switch": "box", "network": "cylinder", "port": "ellipse", "missing": "parallelogram"}


def dot(graph: Graph, direction: str) -> str:
    """Return the text of the graph."""
    lines = ["graph network {", f"    rankdir={direction}"]
    for part in graph.parts:
        color = _color(graph, part.name)
        lines.append(f"    {part.name} [shape={_SHAPES[part.kind]}, label={_quoted(*part.lines)}{color}]")
    for start, end, label in graph.lines:
        color = PATH if graph.on_path(start, end) else ""
        lines.append(f"    {start} -- {end} [label={_quoted(label)}{color}]")
    for start, end, label in graph.refused:
        lines.append(f"    {start} -- {end} [label={_quoted(label)}, dir=forward, constraint=false{REFUSED}]")
    lines.append("}")
    return "\n".join(lines) + "\n"


def _color(graph: Graph, part: str) -> str:
    if part == graph.refusing:
        return REFUSED
    return PATH if part in graph.path else ""


def _quoted(*lines: str) -> str:
    return '"' + "\\n".join(map(_escaped, lines)) + '"'


def _escaped(line: str) -> str:
    shown = "".join(character if character.isprintable() else "\N{REPLACEMENT CHARACTER}" for character in line)
    return shown.replace("\\", "\\\\").replace('"', '\\"')
