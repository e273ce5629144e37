# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The walk over connected switches and routers."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable, Iterable
from typing import TypeVar

Node = TypeVar("Node", bound=Hashable)


def walk(starts: Iterable[Node], neighbors: Callable[[Node], Iterable[Node]]) -> dict[Node, int]:
    """Return the starts and all nodes that they lead to, the nearest ones first, each with its distance."""
    distances = dict.fromkeys(starts, 0)
    waiting = deque(distances)
    while waiting:
        node = waiting.popleft()
        for other in neighbors(node):
            if other not in distances:
                distances[other] = distances[node] + 1
                waiting.append(other)
    return distances
