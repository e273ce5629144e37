# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows through which OVN reports a dead chassis. Pure; ovn-watcher shares this file.

A *sentinel* is an unused external port. Its HA chassis group lists one chassis first, and then the *witnesses*. A
witness claims the port only while its tunnel BFD session to that chassis is down, and while it still reaches another
witness. BFD needs neither the Southbound nor ovn-controller.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from .marks import SENTINEL

SWITCH = "northbound.ovn-sentinels"
MARK = ["map", [[SENTINEL, "true"]]]  # in wire format
IS_SENTINEL = ("external_ids", "includes", MARK)
IS_NO_SENTINEL = ("external_ids", "excludes", MARK)
FEWEST_WITNESSES = 2
_PREFIX = "northbound.ovn-sentinel-"


def sentinel_name(chassis: str) -> str:
    """Return the name of a chassis's port and group."""
    return _PREFIX + chassis


def is_sentinel(name: str) -> bool:
    """Whether a port or an HA chassis group is that of a sentinel."""
    return name.startswith(_PREFIX)


def holders(chassis: Iterable[Mapping[str, Any]], bindings: Iterable[Mapping[str, Any]]) -> dict[str, str]:
    """Return the uuid of the chassis that has claimed each sentinel, by the uuid of the sentinel's own chassis."""
    uuids = {sentinel_name(row["name"]): row["_uuid"] for row in chassis}
    return {
        uuids[row["logical_port"]]: row["chassis"]
        for row in bindings
        if row["chassis"] and row["logical_port"] in uuids
    }
