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
    parts = [
        f"    {part.name} [shape={_SHAPES[part.kind]}, label={_quoted(*part.lines)}{_colour(graph, part.name)}]"
        for part in graph.parts
    ]
    lines = [
        f"    {one} -- {other} [label={_quoted(label)}{PATH if graph.on_path(one, other) else ''}]"
        for one, other, label in graph.lines
    ]
    refused = [
        f"    {one} -- {other} [label={_quoted(label)}, dir=forward, constraint=false{REFUSED}]"
        for one, other, label in graph.refused
    ]
    return "\n".join(["graph network {", f"    rankdir={direction}", *parts, *lines, *refused, "}"]) + "\n"


def _colour(graph: Graph, part: str) -> str:
    return REFUSED if part == graph.refusing else PATH if part in graph.path else ""


def _quoted(*lines: str) -> str:
    shown = [
        "".join(character if character.isprintable() else "\N{REPLACEMENT CHARACTER}" for character in line)
        for line in lines
    ]
    return '"' + "\\n".join(line.replace("\\", "\\\\").replace('"', '\\"') for line in shown) + '"'
