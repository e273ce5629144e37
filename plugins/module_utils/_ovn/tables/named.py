# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names for rows of tables that have no column `name`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Optional

from . import syntax
from .declare import Column, Ref

# In tables whose columns cannot name a row, this key of external_ids does.
NAME_KEY = "northbound.ovn:name"
NAME = Column("external_ids", key=NAME_KEY, option="name", check=syntax.non_empty)

NAMED_BFD = Ref("BFD", "logical_port dst_ip")
NAMED_DHCP_OPTIONS = Ref("DHCP_Options", f"external_ids:{NAME_KEY}")
NAMED_DNS = Ref("DNS", f"external_ids:{NAME_KEY}")

NAMED = {ref.table: ref for ref in (NAMED_BFD, NAMED_DHCP_OPTIONS, NAMED_DNS)}

_NAME_CHECKS = {"Address_Set": syntax.set_name, "Port_Group": syntax.set_name}

# Labels for rows without a name.
_LABELS = {
    "ACL": "{direction} {priority} {match!r} {action}",
    "QoS": "{direction} {priority} {match!r}",
    "Logical_Router_Static_Route": "{ip_prefix} via {nexthop}",
    "Logical_Router_Policy": "{priority} {match!r} {action}",
    "NAT": "{type} {external_ip} {logical_ip}",
    "DHCP_Options": "{cidr}",
}


def can_be_named(table: str, name: str) -> bool:
    """Whether a name is valid for a row of the table."""
    try:
        return bool(_NAME_CHECKS.get(table, syntax.non_empty)(name))
    except ValueError:
        return False


def label_of(table: str, row: Mapping[str, Any]) -> str:
    """Return the name of a Northbound row, or a label made of its values."""
    name: Optional[str] = row.get("name")
    return name or _LABELS.get(table, "{name}").format(**{"name": "", **row})
