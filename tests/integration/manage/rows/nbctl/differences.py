# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The intended differences between modules and ovn-nbctl. In all other cases, both write the same rows."""

from __future__ import annotations

from ansible_collections.northbound.ovn.tests.integration.manage.rows.nbctl.case import Difference, Tables

# The meaning of empty columns.
_DEFAULTS = {
    ("Logical_Switch_Port", "enabled"): True,
    ("Logical_Router_Port", "enabled"): True,
    ("Load_Balancer", "protocol"): "tcp",
}


def _leave_defaults_empty(tables: Tables) -> None:
    for (table, column), default in _DEFAULTS.items():
        for row in tables[table]:
            if row[column] == default:
                row[column] = ["set", []]


def _converge_action(tables: Tables) -> None:
    for row in tables["ACL"]:
        row["action"] = "drop"


def _name_dhcp_options(tables: Tables) -> None:
    for row in tables["DHCP_Options"]:
        row["external_ids"][1].append(["northbound.ovn:name", "v4"])


_SPELLED = {
    "Logical_Switch_Port": ("addresses", "port_security"),
    "Logical_Router_Port": ("mac", "networks"),
    "NAT": ("external_ip", "external_mac"),
    "DHCP_Options": ("cidr",),
    "Forwarding_Group": ("vmac",),
    "Static_MAC_Binding": ("mac",),
    "Mirror": ("sink",),
    "BFD": ("dst_ip",),
}


def _spell(text: str) -> str:
    return " ".join(text.split()).lower().replace(":0::", "::")


def _spell_addresses(tables: Tables) -> None:
    for table, columns in _SPELLED.items():
        for row in tables[table]:
            for column in columns:
                value = row[column]
                row[column] = (
                    _spell(value) if isinstance(value, str) else ["set", [_spell(element) for element in value[1]]]
                )


def _strip_match(tables: Tables) -> None:
    for row in tables["ACL"]:
        row["match"] = row["match"].strip()


DIFFERENCES = {
    "default": Difference(
        "The module leaves the column empty for options that are not given, and for defaults. OVN treats both alike.",
        _leave_defaults_empty,
    ),
    "spelling": Difference(
        "The module writes addresses in one form, and recognizes other spellings in the database.", _spell_addresses
    ),
    "blanks": Difference("The module removes spaces around a match.", _strip_match),
    "may-exist": Difference(
        "`--may-exist` keeps the action of an existing rule. The module sets the action of the task.",
        _converge_action,
        rewrites=True,
    ),
    "dhcp-name": Difference(
        (
            "DHCP options have no name in OVN. The module stores one in `external_ids` to identify its rows. "
            "To adopt an existing row, give its `uuid` once."
        ),
        _name_dhcp_options,
        rewrites=True,
        apart=True,
    ),
}
