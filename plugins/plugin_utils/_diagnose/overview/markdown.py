# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An overview as Markdown, with a Mermaid picture. Each text of a database is code. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import counted
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.graph import NAMED, Graph
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.mermaid import code, mermaid

from .tables import (
    DEFAULTS,
    OTHER_HOSTS,
    PEERS,
    RULES,
    UNFILTERED,
    Cell,
    FixedText,
    Overview,
    Row,
    Table,
    cut,
    one_line,
    states,
)

# Mermaid refuses a larger picture
_LINES = 500
_CHARACTERS = 50000
_LISTED = 20  # texts in a cell


def markdown(overview: Overview) -> str:
    """Return the page."""
    return "\n\n".join(_blocks(overview)) + "\n"


def _blocks(overview: Overview) -> Iterator[str]:
    result = overview.result
    yield f"# {_shown(overview.title)}"
    counts = ", ".join(f"{number:,} {state}" for state, number in states(result["workloads"]))
    sizes = [counted(len(result[f"{noun}s"]), noun) for noun in ("router", "subnet", "workload")]
    yield ", ".join(sizes) + (f": {counts}." if counts else ".")
    for notice in overview.notices:
        yield f"> {_shown(notice)}"
    if result["subnets"] or result["routers"]:
        yield _picture(overview)
    has_other_hosts = any(subnet["other_hosts"] for subnet in result["subnets"])
    yield from _section("## Subnets", overview.subnets, OTHER_HOSTS if has_other_hosts else "")
    if overview.workloads:
        yield "## Workloads"
    for table in overview.workloads.values():
        yield from _section(f"### Subnet {_shown(table.name)}", table)
    yield from _section("## Floating IPs, forwards and load balancers", overview.services)
    yield from _section("## Gateways", overview.gateways)
    yield from _section("## Peers", overview.peers, PEERS)
    yield from _section("## Chassis", overview.chassis)
    yield "## Who may reach whom"
    yield f"{RULES} {DEFAULTS[result['default_drop']]}"
    yield from _section("### Routers", overview.routers)
    for table in overview.rules:
        yield f"### {table.kind} {_shown(table.name)}"
        yield f"Workloads: {_cell(table.members, _shown) or 'none'}."
        yield _table(table) if table.rows else "It has no rules."
    yield from _section("### Workloads that no ACL filters", overview.unfiltered, UNFILTERED)


def _section(heading: str, table: Table, note: str = "") -> list[str]:
    if not table.rows:
        return []
    if note:
        return [heading, note, _table(table)]
    return [heading, _table(table)]


def _table(table: Table) -> str:
    rows = [table.columns, ["---"] * len(table.columns)]
    for cells in table.rows:
        rows.append([_cell(cell, _in_cell) for cell in cells])
    return "\n".join(f"| {' | '.join(row)} |" for row in rows)


def _cell(cell: Cell, show: Callable[[str], str]) -> str:
    return ", ".join(map(show, cut(cell, _LISTED)))


def _in_cell(text: str) -> str:
    return text if isinstance(text, FixedText) else code(text)


def _shown(text: str) -> str:
    """Return a text outside a table, where a pipe needs no backslash."""
    return _in_cell(text).replace("\\|", "|")


def _picture(overview: Overview) -> str:
    for named in (NAMED, 0):
        graph = _graph(overview, named)
        picture = mermaid(graph, "LR")
        if len(graph.lines) < _LINES and len(picture) < _CHARACTERS:
            return f"```mermaid\n{picture}```"
    return "The network is too large for a Mermaid picture. Select one network, or use the HTML page."


def _graph(overview: Overview, named: int) -> Graph:
    """Return the picture, with the workloads of each subnet by name if it has at most `named`."""
    graph = Graph()
    subnets = {}
    networks: dict[str, str] = {}
    for subnet in overview.result["subnets"]:
        cidrs = [cidr["cidr"] for cidr in subnet["cidrs"]]
        part = graph.add("switch", one_line(subnet["name"]), *cut(cidrs))
        subnets[subnet["name"]] = part
        for physical in subnet["physical"]:
            network = physical["network"]
            if network not in networks:
                networks[network] = graph.add("network", "physical network", one_line(network))
            graph.lines.append((networks[network], part, f"VLAN {physical['vlan']}" if physical["vlan"] else ""))
        _add_workloads(graph, part, overview.members[subnet["name"]], named)
    _add_routers(graph, overview, subnets)
    return graph


def _add_workloads(graph: Graph, subnet: str, workloads: list[Row], named: int) -> None:
    if len(workloads) > named:
        graph.lines.append((subnet, graph.add("port", counted(len(workloads), "workload")), ""))
        return
    for workload in workloads:
        part = graph.add("port", one_line(workload["name"]), *cut(workload["addresses"]))
        graph.lines.append((subnet, part, ""))


def _add_routers(graph: Graph, overview: Overview, subnets: dict[str, str]) -> None:
    """Add the routers, and their lines to subnets and to each other.

    :param subnets: the part of each subnet.
    """
    result = overview.result
    routers = {}
    for router in result["routers"]:
        routers[router["name"]] = graph.add("router", one_line(router["name"]), *_state(router))
    outside = {subnet["name"] for subnet in result["subnets"] if subnet["physical"]}
    for router in result["routers"]:
        part = routers[router["name"]]
        for port in router["ports"]:
            label = ", ".join([*port["addresses"], *_state(port)])
            if port["port"] in overview.links:
                _add_link(graph, part, overview.links[port["port"]], routers.get(port["peer"]))
            elif port["subnet"] in outside:
                graph.lines.append((subnets[port["subnet"]], part, label))
            elif port["subnet"] in subnets:
                graph.lines.append((part, subnets[port["subnet"]], label))
            elif port["peer"] in routers and router["name"] < port["peer"]:
                graph.lines.append((part, routers[port["peer"]], label))


def _add_link(graph: Graph, router: str, side: Row, other_router: Optional[str]) -> None:
    """Add the line to a peer, and the peer itself unless the picture has its router."""
    if other_router is None:
        peer = graph.add("missing", f"peer {one_line(side['peer'])}")
        graph.lines.append((router, peer, side["state"]))
    elif side["network"] < side["peer"]:
        graph.lines.append((router, other_router, "peers"))


def _state(row: Row) -> list[str]:
    """Return the words that the label of a router or port has for its state."""
    return [] if row["enabled"] else ["disabled"]
