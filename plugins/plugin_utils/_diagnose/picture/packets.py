# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add packets to the picture of a network. Pure: from the results of the modules trace and reachability."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.graph import Graph
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.verdict import DROPPED, REJECTED

REFUSED = (DROPPED, REJECTED)


def show_path(graph: Graph, trace: Mapping[str, Any]) -> None:
    """Mark the path of a packet, and label the router or switch that refuses it with the verdict and the rule."""
    crossed = [graph.datapaths.get(step["datapath"]) for step in trace["steps"] if not step["within"]]
    ends = [graph.ports.get(port["port"]) for port in trace["delivered_to"]]
    for part in [graph.ports.get(trace["packet"]["inport"]), *crossed, *ends]:
        if part and part not in graph.path[-1:]:
            graph.path.append(part)
    if trace["verdict"] in REFUSED:
        _show_verdict(graph, trace, [part for part in crossed if part])


def _show_verdict(graph: Graph, trace: Mapping[str, Any], crossed: list[str]) -> None:
    decided = trace.get("decided_by") or {}
    graph.refusing = graph.datapaths.get(decided.get("datapath", ""))
    if graph.refusing not in graph.path:  # real packets can end before the simulated path does
        graph.refusing = crossed[-1] if crossed else None

    rule = decided.get("row")
    reason = f"{rule['table']} {rule['name']}" if rule else trace.get("reason")
    label = [f"{trace['verdict']}:", reason] if reason else [trace["verdict"]]
    for number, part in enumerate(graph.parts):
        if part.name == graph.refusing:
            graph.parts[number] = replace(part, lines=(*part.lines, *label))


def show_refusals(graph: Graph, reachability: Mapping[str, Any]) -> None:
    """Add a line between two ports for the packets that do not pass between them."""
    refused: dict[tuple[str, str], list[str]] = {}
    for check in reachability["checks"]:
        sender = graph.ports.get(check.get("sent_by") or check["from"])
        receiver = graph.ports.get(check.get("sent_to") or check["to"])
        if check["verdict"] in REFUSED and sender and receiver:
            packet = "/".join(str(word) for word in (check["protocol"], check["destination_port"]) if word)
            packets = refused.setdefault((sender, receiver), [])
            if packet not in packets:
                packets.append(packet)
    graph.refused = [(*ends, f"refused: {', '.join(packets)}") for ends, packets in refused.items()]
