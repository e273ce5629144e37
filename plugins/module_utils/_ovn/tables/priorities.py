# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The priorities of gateway chassis while some of them are drained.

Drained chassis get the lowest priorities, and the others keep their order. A note in external_ids contains the original
priority and the changed one. The note is ignored if the row has another priority than the changed one, because a user
has then set it again.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Optional

from .columns import DRAIN_KEY
from .declare import Column

DRAINED, RAISED = "drained", "raised"  # notes: "drained 20 0", or "raised 0 1" for a chassis that moved up to make room

# Setting the original priority again leaves a drained chassis drained.
PRIORITY = Column("priority", "int", lasting=lambda row: undrained(row["priority"], row["external_ids"]))


@dataclass(frozen=True)
class GatewayMember:
    """A row of Gateway_Chassis or HA_Chassis."""

    uuid: str
    chassis: str
    priority: int
    external_ids: Mapping[str, str]

    @property
    def drained(self) -> bool:
        """Whether its chassis is drained."""
        note = _note(self.priority, self.external_ids)
        return note is not None and note[0] == DRAINED

    @property
    def original(self) -> int:
        """Its priority while no chassis is drained."""
        return undrained(self.priority, self.external_ids)


def _note(priority: int, external_ids: Mapping[str, str]) -> Optional[tuple[str, int]]:
    """Return the kind of a valid note, and the original priority."""
    words = external_ids.get(DRAIN_KEY, "").split()
    if len(words) != 3 or not words[1].isdigit() or words[2] != str(priority):
        return None
    return words[0], int(words[1])


def undrained(priority: int, external_ids: Mapping[str, str]) -> int:
    """Return the priority of a row while no chassis is drained."""
    note = _note(priority, external_ids)
    return note[1] if note else priority


def arrange(members: Iterable[GatewayMember], drained: Iterable[str]) -> dict[str, tuple[int, Optional[str]]]:
    """Return the priority and the note of each row, by uuid, if exactly these chassis are drained."""
    drained = set(drained)
    ordered = sorted(members, key=lambda member: (member.original, member.chassis))
    lowest = [member for member in ordered if member.chassis in drained]
    others = [member for member in ordered if member.chassis not in drained]
    arranged: dict[str, tuple[int, Optional[str]]] = {}
    for priority, member in enumerate(lowest):
        arranged[member.uuid] = priority, f"{DRAINED} {member.original} {priority}"

    priority = len(lowest) - 1
    previous = -1
    for member in others:
        if member.original != previous:  # equal priorities stay equal
            previous = member.original
            priority = max(member.original, priority + 1)
        note = None if priority == member.original else f"{RAISED} {member.original} {priority}"
        arranged[member.uuid] = priority, note
    return arranged
