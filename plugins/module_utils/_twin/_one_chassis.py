# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Put all ports and gateways of a network on one chassis, so that its twin starts fast however many chassis the site has."""

from __future__ import annotations

from typing import Any

from .._ovsdb._client import Client, Select
from .._southbound._read import native_rows
from ._placement import HYPERVISOR, keep_active_gateways

_REQUIRED = (("Logical_Router", (), "chassis"), ("Logical_Switch_Port", (("type", "==", "l2gateway"),), "l2gateway-chassis"))
_OPTIONAL: dict[str, Any] = {"op": "mutate", "table": "Logical_Switch_Port", "where": [], "mutations": [["options", "delete", ["set", ["requested-chassis"]]]]}


def use_one_chassis(northbound: Client) -> None:
    """Change the Northbound of a twin before ovn-northd starts."""
    keep_active_gateways(northbound)
    changes: list[dict[str, Any]] = [
        _OPTIONAL,
        *({"op": "update", "table": table, "where": [], "row": {"chassis_name": HYPERVISOR}} for table in ("Gateway_Chassis", "HA_Chassis")),
    ]
    found = native_rows(northbound, *(Select(table, where, ("_uuid", "options")) for table, where, _option in _REQUIRED))
    for (table, _where, option), rows in zip(_REQUIRED, found):
        mutations = [["options", "delete", ["set", [option]]], ["options", "insert", ["map", [[option, HYPERVISOR]]]]]
        changes += [
            {"op": "mutate", "table": table, "where": [["_uuid", "==", ["uuid", row["_uuid"]]]], "mutations": mutations}
            for row in rows
            if option in row["options"]
        ]
    northbound.transact(changes)
