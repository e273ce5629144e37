# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Separate the connection changes that the user expects from those that fail the task."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .findings import CompiledNetwork

Row = Mapping[str, Any]


def _is_expected(row: Mapping[str, Any], expected: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether one of the expected connections contains a connection."""

    def has(one: Mapping[str, Any], key: str) -> bool:
        return one[key] is None or (
            one[key] == row.get(key) if key == "protocol" else set(row.get(key) or ()) <= set(one[key])
        )

    return bool(row["from"]) and any(all(has(one, key) for key in one) for one in expected)


def with_labels(expected: Row, networks: Sequence[CompiledNetwork]) -> Row:
    """Return an expected connection with all labels that its names stand for."""
    ends = {end: expected[end] for end in ("from", "to") if expected[end]}
    return {
        **expected,
        **{
            end: [label for name in names for one in networks for label in one.labels.meant_by(name)]
            for end, names in ends.items()
        },
    }


def unexpected(
    rows: Mapping[str, Sequence[Row]], fail_on: Sequence[str], expected: Sequence[Row]
) -> dict[str, list[Row]]:
    """Return the connections that let the task fail. One that may be opened counts as opened."""
    unknown = [row for row in rows["unknown"] if "unknown" in fail_on or not set(fail_on).isdisjoint(row["may_be"])]
    found = {**{kind: rows[kind] for kind in fail_on}, "unknown": unknown}
    return {kind: [row for row in some if not _is_expected(row, expected)] for kind, some in found.items()}
