# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the networks outside a slice whose outside addresses a connection includes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..proof.bdd import NOTHING
from ..proof.model import OUTSIDE, Model
from ..proof.question import IsolationQuestion
from .connections import PortConnection

PacketSets = Sequence[tuple[IsolationQuestion, int]]  # of each IP version
Neighbors = Mapping[str, Sequence[str]]  # the outside addresses, by label


def with_neighbors(
    ends: Mapping[str, list[str]], neighbors: Neighbors, model: Model, connection: PortConnection, packets: PacketSets
) -> dict[str, list[str]]:
    """Return `from` and `to` of a connection with these networks, which `neighbors` lists again."""
    senders = []
    receivers = []
    if any(model.ports[name].type in OUTSIDE for name in connection.senders):
        from_outside = [(question, question.from_outside(among)) for question, among in packets]
        senders = _at_end("src", neighbors, from_outside)
    if any(model.ports[name].type in OUTSIDE for name in connection.receivers):
        receivers = _at_end("dst", neighbors, packets)
    return {"from": ends["from"] + senders, "to": ends["to"] + receivers, "neighbors": sorted({*senders, *receivers})}


def _at_end(end: str, neighbors: Neighbors, packets: PacketSets) -> list[str]:
    labels = []
    for label, addresses in sorted(neighbors.items()):
        if any(question.with_address(end, addresses, among) != NOTHING for question, among in packets):
            labels.append(label)
    return labels


def split_neighbors(row: Mapping[str, Any], end: str) -> tuple[list[str], list[str]]:
    """Return the labels in `from` or `to` of a result: those of ports, and those of neighbors."""
    neighbors = row.get("neighbors", ())
    return [label for label in row[end] if label not in neighbors], [label for label in row[end] if label in neighbors]
