# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse YAML that would exhaust the stack or the memory.

This reads the parser's events, because PyYAML builds nodes recursively in C, where a deep document is a crash.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any, Optional

with contextlib.suppress(ImportError):  # the module reports a missing library when it needs it
    import yaml

from ...._base.errors import InvalidValue

_DEEPEST = 100  # lists and dictionaries inside each other
_MOST = 1_000_000  # values that the aliases of a document stand for
_RATIO = 100  # or values for each list and dictionary that is written
_CHARACTERS = 32  # of a string, which count as one value


@dataclass
class _Extent:
    """The number of values in a node, and its levels of nesting, with all aliases expanded."""

    size: int
    depth: int
    is_complete: bool = True


def check_limits(events: Iterable[Any]) -> None:
    """Check the events of a YAML stream.

    :raises InvalidValue: it is nested too deeply, or its aliases expand too much.
    """
    anchors: dict[Optional[str], _Extent] = {}
    parents = [_Extent(0, 0)]
    collections = 0
    expanded = 0
    for event in events:
        if isinstance(event, yaml.ScalarEvent):
            node = anchors[event.anchor] = _Extent(1 + len(event.value) // _CHARACTERS, 0)
        elif isinstance(event, yaml.CollectionStartEvent):
            collections += 1
            anchors[event.anchor] = _Extent(1, 1, is_complete=False)
            parents.append(anchors[event.anchor])
            _check_depth(len(parents) - 1, event)
            continue
        elif isinstance(event, yaml.CollectionEndEvent):
            node = parents.pop()
            node.is_complete = True
        elif isinstance(event, yaml.AliasEvent) and event.anchor in anchors:
            node = anchors[event.anchor]
            if not node.is_complete:
                raise _too_many_values()
            _check_depth(len(parents) - 1 + node.depth, event)
            expanded += node.size
        else:
            continue
        parent = parents[-1]
        parent.size += node.size
        parent.depth = max(parent.depth, node.depth + 1)
    if expanded > max(_MOST, _RATIO * collections):
        raise _too_many_values()


def _check_depth(depth: int, event: Any) -> None:
    if depth > _DEEPEST:
        raise InvalidValue(
            f"line {event.start_mark.line + 1} has more than {_DEEPEST} dictionaries or lists inside each other",
            remedy="check the indentation and the brackets",
        )


def _too_many_values() -> InvalidValue:
    return InvalidValue(
        "its aliases expand to too many values or too much text", remedy="write the values, or use fewer aliases"
    )
