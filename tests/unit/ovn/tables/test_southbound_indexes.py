# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The unique indexes of the Southbound.

ovn-northd writes it in one transaction, so two equal rows in any of them stop the changes of all networks.

If a new release brings an index, find out in the source of ovn-northd which Northbound rows can lead to two equal rows,
try it, and add the index here.
"""

from __future__ import annotations

import json

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.southbound_names import CLAIMS
from ansible_collections.northbound.ovn.tests.support.programs import schemas

NAMES = "_ovn/tables/southbound_names.py has the rows that lead to each name; others are refused"
ROUTES = "_ovn/southbound/equal_routes.py finds the routes that ovn-northd would write twice; they are refused"
NORTHBOUND = "the Northbound has the same index, and ovn-northd copies the row"
CHOSEN = "ovn-northd chooses the values, and gives a requested tunnel key only to one row"
REUSED = "ovn-northd looks for an equal row before it writes one"
CHASSIS = "only chassis or operators write the table"

INDEXES = {
    "Address_Set name": NAMES,
    "Advertised_MAC_Binding datapath logical_port ip mac": REUSED,
    "Advertised_Route datapath logical_port ip_prefix tracked_port": ROUTES,
    "BFD logical_port dst_ip src_port disc": CHOSEN,
    "Chassis name": CHASSIS,
    "Chassis_Private name": CHASSIS,
    "Chassis_Template_Var chassis": NORTHBOUND,
    "Connection target": CHASSIS,
    "Datapath_Binding tunnel_key": CHOSEN,
    "ECMP_Nexthop nexthop port": ROUTES,
    "Encap type ip": CHASSIS,
    "FDB mac dp_key": CHASSIS,
    "Gateway_Chassis name": "ovn-northd no longer writes the table",
    "HA_Chassis_Group name": NAMES,
    "IGMP_Group address datapath chassis": CHASSIS,
    "IP_Multicast datapath": REUSED,
    "Learned_Route datapath logical_port ip_prefix nexthop": CHASSIS,
    "MAC_Binding logical_port ip": CHASSIS,
    "Meter name": "the Northbound has the same index; the meter of one ACL has the uuid of the ACL in its name",
    "Mirror name": NORTHBOUND,
    "Multicast_Group datapath name": REUSED,
    "Multicast_Group datapath tunnel_key": CHOSEN,
    "Port_Binding datapath tunnel_key": CHOSEN,
    "Port_Binding logical_port": NAMES,
    "Port_Group name": (
        "the name consists of the tunnel key of a switch and the name in the Northbound, which has the same index"
    ),
    "Service_Monitor logical_port ip port protocol": REUSED,
    "Static_MAC_Binding logical_port ip": NORTHBOUND,
}


@pytest.mark.needs_sid
def test_every_index_is_known() -> None:
    found: set[str] = set()
    for path in schemas("ovn-sb"):
        for table, definition in json.loads(path.read_text())["tables"].items():
            found.update(" ".join((table, *index)) for index in definition.get("indexes", ()))
    assert found == INDEXES.keys()


def test_names_and_copies() -> None:
    """Each index with this reason has claims, or an equal index in the Northbound."""
    claimed = {claim.kind for claim in CLAIMS}
    northbound = json.loads(schemas("ovn-nb")[0].read_text())["tables"]
    for index, reason in INDEXES.items():
        table, *columns = index.split()
        assert (reason == NAMES) == (table in claimed and len(columns) == 1), index
        assert reason != NORTHBOUND or columns in northbound[table]["indexes"], index
