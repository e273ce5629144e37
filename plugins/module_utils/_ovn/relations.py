# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Northbound relations that have several forms: load balancers, gateway ports and port addresses. Pure.

Callers read the rows themselves, and include the columns that are listed here. In a document, a load balancer can also
list its switches and routers; `picture/balancers.py` adds those.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Optional, Protocol

BALANCER_COLUMNS = ("load_balancer", "load_balancer_group")  # of a switch or router
GATEWAY_COLUMNS = ("gateway_chassis", "ha_chassis_group")  # of a router port
ADDRESS_COLUMNS = ("addresses", "dynamic_addresses")  # of a switch port


class AnyRow(Protocol):
    """A row of a select, a view or a document. Empty columns can be missing."""

    def __getitem__(self, column: str, /) -> Any: ...


def _column(row: AnyRow, name: str) -> Any:
    try:
        return row[name]
    except KeyError:
        return None


def load_balancers_of(holder: AnyRow, groups: Mapping[str, AnyRow]) -> list[str]:
    """Return the load balancers of a switch or router: its own, and then those of its groups, each once.

    :param groups: load balancer groups, by the uuid or name with which the holder refers to them.
    """
    balancers = list(_column(holder, "load_balancer") or ())
    for group in _column(holder, "load_balancer_group") or ():
        if group in groups:
            balancers += _column(groups[group], "load_balancer") or ()
    return list(dict.fromkeys(balancers))


def bound_chassis(router: AnyRow) -> str:
    """Return the chassis of a gateway router; empty for a distributed router."""
    return str((_column(router, "options") or {}).get("chassis") or "")


def is_gateway_port(port: AnyRow, router: Optional[AnyRow] = None) -> bool:
    """Whether a router port is a distributed gateway port.

    :param router: the port's router. A gateway router has no such ports. Without it, only the port's columns count.
    """
    if router is not None and bound_chassis(router):
        return False
    return any(_column(port, column) for column in GATEWAY_COLUMNS)


def gateway_chassis_of(port: AnyRow, own: Iterable[AnyRow], of_group: Iterable[AnyRow]) -> list[str]:
    """Return the chassis of a gateway port, the preferred one first. A group overrides `gateway_chassis`.

    :param own: the port's Gateway_Chassis rows.
    :param of_group: the HA_Chassis rows of the port's group.
    """
    rows = of_group if _column(port, "ha_chassis_group") else own
    ranked = sorted((-int(_column(row, "priority") or 0), str(row["chassis_name"])) for row in rows)
    return [name for _rank, name in ranked]


def address_entries(port: AnyRow, router_port: Optional[AnyRow] = None) -> list[str]:
    """Return the address entries of a switch port, including the one that ovn-northd has assigned.

    The assigned entry repeats the fixed part of a `dynamic` entry. Keywords stay, and `parse_entry` ignores them.

    :param router_port: the router port that the switch port attaches, whose addresses `router` stands for.
    """
    entries = list(_column(port, "addresses") or ())
    if router_port is not None:
        entries.append(" ".join([_column(router_port, "mac") or "", *(_column(router_port, "networks") or ())]))
    elif (assigned := _column(port, "dynamic_addresses")) and has_dynamic_addresses(port):
        entries.append(assigned)
    return entries


def has_dynamic_addresses(port: AnyRow) -> bool:
    """Whether a switch port asks ovn-northd to choose an address."""
    return any("dynamic" in entry for entry in _column(port, "addresses") or ())


def has_unknown_addresses(port: AnyRow) -> bool:
    """Whether a switch port also receives the packets for MAC addresses that no port lists."""
    return "unknown" in (_column(port, "addresses") or ()) or _column(port, "type") == "switch"


def is_workload_port(table: str, values: Mapping[str, Any]) -> bool:
    """Whether a row is the switch port of a virtual machine or container."""
    return table == "Logical_Switch_Port" and values["type"] == ""
