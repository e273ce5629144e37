# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reduce definitions for which the judge fails to small ones that still fail."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from copy import deepcopy
from typing import Any

from ansible_collections.northbound.ovn.tests.support.meaning.network import Options

Path = tuple[Any, ...]
_DEEPEST = 5  # a key of a rule: network, security_groups, group, rule, key


def reduced(definitions: list[Options], still_fails: Callable[[list[Options]], bool]) -> list[Options]:
    """Remove entries one at a time, the largest first, as long as the failure remains.

    :param still_fails: must return false for definitions that are not valid.
    """
    for depth in range(1, _DEEPEST + 1):
        for path in reversed(list(_paths(definitions, depth))):  # from the end, so that the indexes stay valid
            smaller = _without(definitions, path)
            if still_fails(smaller):
                definitions = smaller
    return definitions


def _paths(value: Any, depth: int) -> Iterator[Path]:
    if depth == 0:
        yield ()
    elif isinstance(value, (dict, list)):
        for key in value if isinstance(value, dict) else range(len(value)):
            yield from ((key, *rest) for rest in _paths(value[key], depth - 1))


def _without(definitions: list[Options], path: Path) -> list[Options]:
    entry = smaller = deepcopy(definitions)
    for key in path[:-1]:
        entry = entry[key]
    del entry[path[-1]]
    return smaller
