# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Separate the connection changes that the user expects from those that fail the task."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any, Optional

from ..._ovn.graph.names import INTERNET
from .findings import CompiledNetwork
from .neighbors import split_neighbors

Row = Mapping[str, Any]


def _is_expected(row: Row, expected: Sequence[Row], neighbors: Collection[str]) -> bool:
    """Return whether one of the expected connections contains a connection.

    Neighbors are among the hosts behind a port to a physical network, so only this port must be expected.
    """
    without_neighbors = dict(row)
    for end in ("from", "to"):
        labels, _outside_the_slice = split_neighbors(row, end)
        if INTERNET in labels:
            labels = [label for label in labels if label not in neighbors]
        without_neighbors[end] = labels
    return bool(row["from"]) and any(_contains(entry, without_neighbors) for entry in expected)


def neighbor_labels(networks: Sequence[CompiledNetwork], changed: Optional[str]) -> set[str]:
    """Return the labels in the networks that are no peers of the changed one, before or after the change."""
    if not changed:
        return set()
    return set.intersection(*(network.labels.of_neighbors(changed) for network in networks))


def _contains(expected: Row, row: Row) -> bool:
    for key, allowed in expected.items():
        if allowed is None:
            continue
        if key == "protocol":
            if allowed != row.get(key):
                return False
        elif not set(row.get(key) or ()) <= set(allowed):
            return False
    return True


def with_labels(expected: Row, networks: Sequence[CompiledNetwork], changed: Optional[str]) -> Row:
    """Return an expected connection with all labels that its names stand for.

    :param changed: the name of the short form in the task.
    """
    labeled = dict(expected)
    for end in ("from", "to"):
        if not expected[end]:
            continue
        labeled[end] = []
        for network in networks:
            labels: set[str] = set()
            for name in expected[end]:
                labels |= network.labels.meant_by(name, changed)
            labeled[end] += labels | network.labels.covered_with_internal_groups(labels, network.workload_ports)
    return labeled


def unexpected(
    rows: Mapping[str, Sequence[Row]], fail_on: Sequence[str], expected: Sequence[Row], neighbors: Collection[str]
) -> dict[str, list[Row]]:
    """Return the connections that let the task fail. One that may be opened counts as opened."""
    unknown = [row for row in rows["unknown"] if "unknown" in fail_on or not set(fail_on).isdisjoint(row["may_be"])]
    counted = {kind: rows[kind] for kind in fail_on}
    counted["unknown"] = unknown
    return {
        kind: [row for row in of_kind if not _is_expected(row, expected, neighbors)]
        for kind, of_kind in counted.items()
    }
