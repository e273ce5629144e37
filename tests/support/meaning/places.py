# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Address the values of a definition by their keys and indexes."""

from __future__ import annotations

from collections.abc import Iterator
from copy import deepcopy
from typing import Any

Place = tuple[Any, ...]
_NAMED_ENTRIES = ("subnets", "workloads", "load_balancers", "security_groups", "peers")


def places_in(value: Any) -> Iterator[Place]:
    """Return the place of each value in a dictionary or list, at any depth. Inner values come before outer ones."""
    if isinstance(value, dict):
        keys = list(value)
    elif isinstance(value, list):
        keys = list(range(len(value)))
    else:
        return
    for key in keys:
        for rest in places_in(value[key]):
            yield (key, *rest)
        yield (key,)


def kind_of(place: Place) -> str:
    """Return a place without its names and indexes, as in `workloads.*.groups`."""
    words = []
    for depth, key in enumerate(place):
        is_name = depth == 1 and place[0] in _NAMED_ENTRIES
        is_port = depth == 3 and place[2] == "forward"
        if is_name or is_port or isinstance(key, int):
            words.append("*")
        else:
            words.append(key)
    return ".".join(words)


def value_at(root: Any, place: Place) -> Any:
    for key in place:
        root = root[key]
    return root


def with_value(root: Any, place: Place, value: Any) -> Any:
    """Return a copy in which one value is replaced."""
    copy = deepcopy(root)
    value_at(copy, place[:-1])[place[-1]] = value
    return copy


def without(root: Any, place: Place) -> Any:
    """Return a copy from which one value is deleted."""
    copy = deepcopy(root)
    del value_at(copy, place[:-1])[place[-1]]
    return copy
