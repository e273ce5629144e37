# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out whether the chassis of a site use VXLAN among themselves."""

from __future__ import annotations

from ..._base.ovsdb.client import Client, Select
from .read import native_rows

_CHASSIS = Select("Chassis", (), ("encaps", "other_config", "vtep_logical_switches"))
_OTHER_TUNNELS = Select("Encap", (("type", "!=", "vxlan"),), ("_uuid",))
_MARK = ["map", [["northbound.ovn:vxlan", "true"]]]
_MARKED = Select("SB_Global", (("external_ids", "includes", _MARK),), ("_uuid",))


def assume_vxlan(southbound: Client) -> None:
    """Mark the Southbound of a sandbox whose site uses VXLAN, since it does not have the chassis of that site."""
    mutation = ["external_ids", "insert", _MARK]
    southbound.transact([{"op": "mutate", "table": "SB_Global", "where": [], "mutations": [mutation]}])


def uses_vxlan(southbound: Client) -> bool:
    """Return whether a chassis has no other tunnel type. Hardware VTEPs and the chassis of other zones do not count."""
    chassis, tunnels, marked = native_rows(southbound, _CHASSIS, _OTHER_TUNNELS, _MARKED)
    if marked:
        return True
    preferred = {row["_uuid"] for row in tunnels}
    for row in chassis:
        settings = row["other_config"]
        if row["vtep_logical_switches"] or "true" in (settings.get("is-vtep"), settings.get("is-remote")):
            continue
        if preferred.isdisjoint(row["encaps"]):
            return True
    return False
