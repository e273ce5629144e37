# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the port groups whose members are missing in the Southbound, so that their ACLs have no effect.

Some releases of ovn-northd lose a group if it is deleted and created again within one of their rounds.
"""

from __future__ import annotations

import time
from collections.abc import Collection, Iterable
from contextlib import suppress
from typing import NamedTuple, Optional

from ..._base.errors import Timeout
from ..._base.ovsdb.client import Client, Select
from ..._base.time_limit import wait_until
from .read import all_rows, by_uuid, rows_of, where

RECOMPUTE = "on the host of the active ovn-northd, run ovn-appctl -t ovn-northd inc-engine/recompute"
LOSS = "its ACLs, including those that drop, have no effect, since the Southbound lacks members of the group"

_GROUPS = Select("Port_Group", (), ("name", "ports"))
_GROUP_NAMES = Select("Port_Group", (), ("name",))
_PORT_NAMES = Select("Logical_Switch_Port", (), ("name",))
_CATCH_UP = 10  # seconds in which ovn-northd must copy a new member
_PAUSE = 0.5


class _Member(NamedTuple):
    group: str
    port: str


def lost_port_groups(northbound: Client, southbound: Client, uuids: Optional[Collection[str]] = None) -> list[str]:
    """Return the names of the lost groups, among those with these uuids or among all."""
    deadline = min(time.monotonic() + _CATCH_UP, southbound.deadline - 2 * _PAUSE)
    missing = _missing_members(northbound, southbound, uuids)

    def has_caught_up() -> bool:
        missing.intersection_update(_missing_members(northbound, southbound, uuids))
        return not missing

    # without nb_cfg, which only a write can raise, nothing tells when ovn-northd has caught up
    if missing and time.monotonic() < deadline:
        with suppress(Timeout):  # the last read can be too slow, but the earlier ones still count
            wait_until(has_caught_up, deadline, _PAUSE)
    return sorted({member.group for member in missing})


def _missing_members(northbound: Client, southbound: Client, uuids: Optional[Collection[str]]) -> set[_Member]:
    groups = all_rows(northbound, _GROUPS) if uuids is None else rows_of(northbound, _GROUPS, uuids)
    port_uuids = {uuid for group in groups for uuid in group["ports"]}
    if not port_uuids:
        return set()
    ports = by_uuid(rows_of(northbound, _PORT_NAMES, port_uuids))
    members = {
        _Member(group["name"], ports[uuid]["name"]) for group in groups for uuid in group["ports"] if uuid in ports
    }
    if uuids is None:
        return members - _members_in(southbound, [_GROUPS])

    names = {group["name"] for group in groups}
    parts = [row["name"] for row in all_rows(southbound, _GROUP_NAMES) if _group_of(row["name"]) in names]
    return members - _members_in(southbound, [where(_GROUPS, "name", part) for part in parts])


def _members_in(southbound: Client, selects: Iterable[Select]) -> set[_Member]:
    parts = all_rows(southbound, *selects)
    return {_Member(_group_of(part["name"]), port) for part in parts for port in part["ports"]}


def _group_of(part: str) -> str:
    """The Southbound has one part of a group for each switch, named `TUNNELKEY_GROUP`."""
    return part.partition("_")[2]
