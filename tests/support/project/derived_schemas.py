# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The schemas of each OVN release, derived from those that Debian packages and a list of the differences."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.tests.support.programs import CACHE, suites

NAMES = ("ovn-nb", "ovn-sb", "ovn-ic-nb")
# The versions of these schemas in the last update of each release.
RELEASES = {
    "22.03": ("6.1.0", "20.21.0", "1.0.0"),
    "22.06": ("6.3.0", "20.23.0", "1.0.0"),
    "22.09": ("6.3.0", "20.25.0", "1.0.0"),
    "22.12": ("7.0.0", "20.27.0", "1.0.0"),
    "23.03": ("7.0.0", "20.27.0", "1.0.0"),
    "23.06": ("7.0.4", "20.31.0", "1.0.0"),
    "23.09": ("7.1.0", "20.32.0", "1.0.0"),
    "24.03": ("7.3.0", "20.33.0", "1.1.0"),
    "24.09": ("7.6.0", "20.37.0", "1.1.0"),
    "25.03": ("7.11.0", "20.41.0", "1.2.0"),
    "25.09": ("7.12.0", "21.5.0", "1.2.0"),
    "26.03": ("7.18.0", "21.8.0", "1.3.0"),
    "26.09": ("7.19.0", "21.13.0", "1.4.0"),
}
# What each release has added: TABLE, TABLE.COLUMN, or TABLE.COLUMN=VALUE of an enumeration. Releases that follow a
# packaged one need no entry.
_ADDED = {
    "ovn-nb": {
        "22.06": "NAT.gateway_port Static_MAC_Binding",
        "22.12": "Chassis_Template_Var Logical_Switch_Port.mirror_rules Mirror",
        "23.09": "Logical_Router_Port.status",
        "24.03": "DNS.options Logical_Router_Policy.bfd_sessions QoS.action=mark",
        "24.09": (
            "ACL.sample_est ACL.sample_new DHCP_Relay Logical_Router_Port.dhcp_relay NAT.match NAT.priority Sample "
            "Sample_Collector Sampling_App"
        ),
        "25.03": (
            "Load_Balancer.selection_fields=ipv6_src Load_Balancer.selection_fields=ipv6_dst "
            "Logical_Router_Policy.action=jump Logical_Router_Policy.chain Logical_Router_Policy.jump_chain "
            "Logical_Router_Static_Route.selection_fields Logical_Switch_Port.peer SSL.ssl_ciphersuites"
        ),
        "26.03": (
            "ACL.network_function_group Logical_Router_Policy.output_port Logical_Switch_Port.health_checks "
            "Logical_Switch_Port_Health_Check Network_Function Network_Function_Group Network_Function_Health_Check"
        ),
        "26.09": "Address_Set.options Network_Function_Group.mode=vtap",
    },
    "ovn-sb": {
        "22.06": (
            "Port_Binding.additional_chassis Port_Binding.additional_encap Port_Binding.port_security "
            "Port_Binding.requested_additional_chassis Static_MAC_Binding"
        ),
        "22.09": "Load_Balancer.datapath_group MAC_Binding.timestamp",
        "22.12": "Chassis_Template_Var Mirror Port_Binding.mirror_rules",
        "23.09": (
            "DHCPv6_Options.type=domain FDB.timestamp Load_Balancer.lr_datapath_group Load_Balancer.ls_datapath_group"
        ),
        "24.03": "DNS.options",
        "24.09": "IGMP_Group.protocol Logical_Flow.flow_desc",
        "25.03": "ACL_ID Advertised_Route ECMP_Nexthop Learned_Route SSL.ssl_ciphersuites",
        "26.03": (
            "Advertised_MAC_Binding Service_Monitor.logical_input_port Service_Monitor.mac "
            "Service_Monitor.protocol=icmp Service_Monitor.type"
        ),
        "26.09": "Address_Set.options SB_Global.nb_cfg_timestamp",
    },
    "ovn-ic-nb": {
        "24.03": "IC_NB_Global.nb_ic_cfg IC_NB_Global.sb_ic_cfg",
        "25.03": "SSL.ssl_ciphersuites",
        "26.03": "Transit_Router Transit_Router_Port",
        "26.09": "Transit_Switch.ports Transit_Switch_Port",
    },
}
# Limits that a release has changed: the release, the column, the keys within its type, and the values before and since.
_LIMITS = {
    "ovn-nb": (
        ("24.03", "QoS.action", "value.maxInteger", 63, 2**32 - 1),
        ("25.03", "Logical_Router_Port.networks", "min", 1, 0),
        ("26.09", "Network_Function.outport", "min", 1, 0),
    ),
    "ovn-sb": (
        ("26.03", "Logical_Flow.table_id", "key.maxInteger", 32, 33),
        ("26.09", "Logical_Flow.table_id", "key.maxInteger", 33, 34),
    ),
}
_TEXT = {"type": "string"}
_MANY = {"min": 0, "max": "unlimited"}
_MAP = {"type": {"key": "string", "value": "string", **_MANY}}
# The definitions of what no packaged release has.
_DEFINITIONS: dict[str, Any] = {
    "Address_Set.options": _MAP,
    "SB_Global.nb_cfg_timestamp": {"type": {"key": "integer"}},
    "Transit_Switch.ports": {
        "type": {"key": {"type": "uuid", "refTable": "Transit_Switch_Port", "refType": "strong"}, **_MANY}
    },
    "Transit_Switch_Port": {
        "columns": {
            **dict.fromkeys(("name", "type", "chassis", "peer"), _TEXT),
            **dict.fromkeys(("other_config", "external_ids"), _MAP),
            "addresses": {"type": {"key": "string", **_MANY}},
        },
        "indexes": [["name"]],
        "isRoot": False,
    },
}


def schema_of(release: str, name: str, directory: Path) -> Path:
    """Write a schema of a release, one of `NAMES`, and return its path."""
    base = next((one for one in suites() if one >= release), list(suites())[-1])
    schema = json.loads((CACHE / "schemas" / suites()[base] / f"{name}.ovsschema").read_text())
    tables, newer = schema["tables"], release > base
    for since, added in sorted(_ADDED[name].items(), reverse=not newer):
        if min(release, base) < since <= max(release, base):
            for item in added.split():
                _change(tables, item, newer)
    for since, place, keys, before, after in _LIMITS.get(name, ()):
        if min(release, base) < since <= max(release, base):
            table, column = place.split(".")
            part, _dot, key = keys.rpartition(".")
            type_ = tables[table]["columns"][column]["type"]
            (type_[part] if part else type_)[key] = after if newer else before
    path = directory / f"{name}-{release}.ovsschema"
    path.write_text(
        json.dumps({"name": schema["name"], "version": RELEASES[release][NAMES.index(name)], "tables": tables})
    )
    return path


def _change(tables: dict[str, Any], item: str, add: bool) -> None:
    """Add or remove an item of `_ADDED`."""
    place, _equals, value = item.partition("=")
    table, _dot, column = place.partition(".")
    holder, key = (tables[table]["columns"], column) if column else (tables, table)
    if value:
        values = holder[key]["type"]["key"]["enum"][1]
        (values.append if add else values.remove)(value)
    elif add:
        holder[key] = _DEFINITIONS[place]
    else:
        del holder[key]
