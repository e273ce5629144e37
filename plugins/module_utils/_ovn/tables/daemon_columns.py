# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Databases and columns that daemons write, for backups and for modules that work with any table.

Daemons also write all columns that a schema marks as ephemeral. These are not listed.
"""

from __future__ import annotations

from collections.abc import Mapping

# Databases that only daemons write, with the names of these daemons.
OWNERS = {
    "OVN_Southbound": "ovn-northd and ovn-controller",
    "OVN_IC_Southbound": "ovn-ic",
}

# database to table to columns: ovn-nb(5), ovn-ic-nb(5), ovs-vswitchd.conf.db(5)
_COLUMNS: Mapping[str, Mapping[str, frozenset[str]]] = {
    "OVN_Northbound": {
        "NB_Global": frozenset(
            {"nb_cfg", "nb_cfg_timestamp", "sb_cfg", "sb_cfg_timestamp", "hv_cfg", "hv_cfg_timestamp"}
        ),
        "BFD": frozenset({"status"}),
        "Logical_Router_Port": frozenset({"status"}),
        "Logical_Switch_Port": frozenset({"up", "dynamic_addresses", "tag"}),
        "Logical_Switch_Port_Health_Check": frozenset({"status"}),
        "Network_Function_Group": frozenset({"network_function_active"}),
    },
    "OVN_IC_Northbound": {
        "IC_NB_Global": frozenset({"nb_ic_cfg", "sb_ic_cfg"}),
    },
    "Open_vSwitch": {
        "Open_vSwitch": frozenset(
            {"cur_cfg", "next_cfg", "datapath_types", "iface_types", "dpdk_initialized", "dpdk_version", "ovs_version"}
        ),
        "Bridge": frozenset({"datapath_version"}),
        "Port": frozenset({"bond_active_slave"}),
        "Interface": frozenset({"ofport", "error", "cfm_flap_count"}),
        "Datapath": frozenset({"datapath_version", "capabilities"}),
    },
}


def columns_of_daemons(database: str, table: str) -> frozenset[str]:
    """Return the stored columns of a table that only daemons write."""
    return _COLUMNS.get(database, {}).get(table, frozenset())
