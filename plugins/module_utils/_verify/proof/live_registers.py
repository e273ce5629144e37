# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which bits of registers each table and the later ones read.

Packets that differ only in other bits are followed together.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache

from .actions import Action, actions_of
from .conditions import compared_fields
from .effects import copied_fields, jump
from .model import LogicalFlow, Stage

Masks = dict[str, int]  # the bits by root
INGRESS = "ingress"
EGRESS = "egress"
_CLEARED = ("reg", "xreg", "xxreg")  # registers that are 0 at the beginning of the egress pipeline
_READ_BY_OUTPUT = {"flags": 1}  # flags.loopback lets a packet leave through the port at which it has arrived


def read_from(flows: Mapping[Stage, list[LogicalFlow]]) -> dict[Stage, Masks]:
    """Return the bits that each table or a later one reads."""
    by_stage: dict[Stage, Masks] = {}
    tables: dict[tuple[str, str], list[int]] = {}
    for datapath, pipeline, table in flows:
        tables.setdefault((datapath, pipeline), []).append(table)
    changed = True
    while changed:  # packets can return to earlier tables
        changed = False
        for datapath, pipeline in sorted(tables, key=lambda key: key[1]):  # egress first
            later = _kept(by_stage.get((datapath, EGRESS, 0), {})) if pipeline == INGRESS else {}
            for table in range(max(tables[datapath, pipeline]), -1, -1):
                stage = (datapath, pipeline, table)
                later = dict(later)
                if (pipeline, table) == (EGRESS, 0):
                    _add(later, _READ_BY_OUTPUT)
                for flow in flows.get(stage, ()):
                    _add(later, _read(flow.match, flow.actions))
                    for target in _jumps(flow.actions):
                        _add(later, by_stage.get((datapath, *target), {}))
                changed = changed or by_stage.get(stage) != later
                by_stage[stage] = later
    return by_stage


def _kept(masks: Masks) -> Masks:
    return {root: mask for root, mask in masks.items() if not root.startswith(_CLEARED)}


def _add(masks: Masks, more: Mapping[str, int]) -> None:
    for root, mask in more.items():
        masks[root] = masks.get(root, 0) | mask


@lru_cache(maxsize=100_000)
def _read(match: str, actions: str) -> Masks:
    masks: Masks = {}
    for root, low, bits in (*compared_fields(match), *copied_fields(actions_of(actions))):
        _add(masks, {root: ((1 << bits) - 1) << low})
    return masks


@lru_cache(maxsize=100_000)
def _jumps(actions: str) -> tuple[tuple[str, int], ...]:
    return tuple(_targets(actions_of(actions))) if "next(" in actions else ()


def _targets(actions: Iterable[Action]) -> Iterator[tuple[str, int]]:
    for action in actions:
        pipeline, table = jump(action.text) or (None, None)
        if pipeline and table is not None:
            yield pipeline, table
        if action.text == "clone":
            yield from _targets(action.nested or ())
