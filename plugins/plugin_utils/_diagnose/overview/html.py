# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An overview as one HTML file that loads nothing else. Pure, except that it reads its template."""

from __future__ import annotations

import hashlib
from base64 import b64encode
from collections import deque
from dataclasses import dataclass, field
from itertools import chain
from pathlib import Path
from typing import Any

import jinja2
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import counted
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.graph import NAMED

from . import tables
from .tables import Overview, Row, one_line

_DEPTH = 5  # a deeper part of the picture starts a new tree


@dataclass(eq=False)
class PictureNode:
    """A subnet or router in the picture, which is a forest.

    :param ports: the ports that lead to its parent; of a subnet, those of the parent.
    :param others: its neighbors other than parent and children.
    """

    kind: str
    row: Row
    number: int
    ports: list[Row] = field(default_factory=list)
    children: list[PictureNode] = field(default_factory=list)
    others: list[PictureNode] = field(default_factory=list)


Links = dict[PictureNode, dict[PictureNode, list[Row]]]  # the neighbors of each node, with the ports between the two


def forest(result: Row) -> list[PictureNode]:
    """Return the roots of the picture: first the subnets to which default routes lead out of OVN, then the rest."""
    links = _links(result)

    def rank(node: PictureNode) -> int:
        if node.row.get("physical"):
            ports = chain.from_iterable(links[node].values())
            return 0 if any(port["default_via"] for port in ports) else 1
        return 2 if node.kind == "router" else 3

    roots = []
    placed: set[PictureNode] = set()
    for root in sorted(links, key=rank):
        if root not in placed:
            roots += _trees(root, links, placed)
    return roots


def _links(result: Row) -> Links:
    subnets = {row["name"]: PictureNode("subnet", row, number) for number, row in enumerate(result["subnets"])}
    routers = {row["name"]: PictureNode("router", row, number) for number, row in enumerate(result["routers"])}
    links: Links = {node: {} for node in (*routers.values(), *subnets.values())}
    to_peers = {side["port"] for side in result.get("peers", ())}
    for router in routers.values():
        for port in router.row["ports"]:
            other = subnets.get(port["subnet"]) or routers.get(port["peer"])
            if not other or port["port"] in to_peers:  # each network has its own tree
                continue
            links[other].setdefault(router, []).append(port)
            ports_to_other = links[router].setdefault(other, [])
            if other.kind == "subnet":  # a subnet has no ports of its own
                ports_to_other.append(port)
    return links


def _trees(root: PictureNode, links: Links, placed: set[PictureNode]) -> list[PictureNode]:
    """Place all that a node is connected to, the nearest ones first."""
    roots = [root]
    placed.add(root)
    waiting = deque([(root, root, 1)])
    while waiting:
        node, parent, depth = waiting.popleft()
        for other in sorted(links[node].keys() - {parent}, key=lambda neighbor: (neighbor.kind, neighbor.number)):
            if other in placed:
                node.others.append(other)
            elif depth < _DEPTH:
                other.ports = links[node][other]
                node.children.append(other)
                waiting.append((other, node, depth + 1))
            else:
                node.others.append(other)
                roots.append(other)
                waiting.append((other, other, 1))
            placed.add(other)
    return roots


def _finalize(value: Any) -> Any:
    return one_line(value) if isinstance(value, str) and not hasattr(value, "__html__") else value


def _read(name: str) -> str:
    return Path(__file__).with_name(name).read_text(encoding="utf-8")


def html(overview: Overview) -> str:
    """Return the page. Its policy lets a browser run only the search, and load nothing."""
    style = _read("page.css")
    script = _read("page.js")
    template = _read("page.html.j2")
    environment = jinja2.Environment(
        autoescape=True, undefined=jinja2.StrictUndefined, trim_blocks=True, lstrip_blocks=True, finalize=_finalize
    )
    gateways: dict[str, list[Row]] = {}
    for gateway in overview.result["gateways"]:
        gateways.setdefault(gateway["router"], []).append(gateway)
    return environment.from_string(template).render(
        page=overview,
        result=overview.result,
        roots=forest(overview.result),
        gateways=gateways,
        named=NAMED,
        shared=tables,
        counted=counted,
        style=style,
        script=script,
        digest=b64encode(hashlib.sha256(script.encode()).digest()).decode(),
    )
