# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An overview as Markdown, with a Mermaid picture. Each text of a database is code. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.graph import NAMED, Graph
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.mermaid import code, mermaid

from .tables import (
    DEFAULTS,
    NO_SOUTHBOUND,
    OTHER_HOSTS,
    RULES,
    UNFILTERED,
    Cell,
    FixedText,
    Overview,
    Table,
    counted,
    cut,
    one_line,
    states,
)

_LINES, _CHARACTERS = 500, 50000  # Mermaid refuses a larger picture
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
    if not result["southbound"]:
        yield f"> {NO_SOUTHBOUND}"
    if result["subnets"] or result["routers"]:
        yield _picture(overview)
    yield from _section(
        "## Subnets", overview.subnets, OTHER_HOSTS * any(subnet["other_hosts"] for subnet in result["subnets"])
    )
    if overview.workloads:
        yield "## Workloads"
    for table in overview.workloads.values():
        yield from _section(f"### Subnet {_shown(table.name)}", table)
    yield from _section("## Floating IPs, forwards and load balancers", overview.services)
    yield from _section("## Gateways", overview.gateways)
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
    return [*filter(None, (heading, note, _table(table)))] if table.rows else []


def _table(table: Table) -> str:
    rows = [
        table.columns,
        ["---"] * len(table.columns),
        *([_cell(cell, _in_cell) for cell in row] for row in table.rows),
    ]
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
    graph, subnets = Graph(), {}
    networks: dict[str, str] = {}
    for subnet in overview.result["subnets"]:
        part = subnets[subnet["name"]] = graph.add(
            "switch", one_line(subnet["name"]), *cut([cidr["cidr"] for cidr in subnet["cidrs"]])
        )
        for one in subnet["physical"]:
            if one["network"] not in networks:
                networks[one["network"]] = graph.add("network", "physical network", one_line(one["network"]))
            graph.lines.append((networks[one["network"]], part, f"VLAN {one['vlan']}" if one["vlan"] else ""))
        members = overview.members[subnet["name"]]
        labels = (
            [(one_line(row["name"]), *cut(row["addresses"])) for row in members]
            if len(members) <= named
            else [(counted(len(members), "workload"),)]
        )
        graph.lines += [(part, graph.add("port", *label), "") for label in labels]
    routers = {
        row["name"]: graph.add("router", one_line(row["name"]), *["disabled"] * (not row["enabled"]))
        for row in overview.result["routers"]
    }
    outside = {subnet["name"] for subnet in overview.result["subnets"] if subnet["physical"]}
    for router in overview.result["routers"]:
        for port in router["ports"]:
            own, label = routers[router["name"]], ", ".join([*port["addresses"], *["disabled"] * (not port["enabled"])])
            if port["subnet"] in subnets:
                other = subnets[port["subnet"]]
                graph.lines.append((other, own, label) if port["subnet"] in outside else (own, other, label))
            elif port["peer"] in routers and router["name"] < port["peer"]:
                graph.lines.append((own, routers[port["peer"]], label))
    return graph
