# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What one central host reads from the Northbound and the Southbound for the whole site."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection
from typing import Any, NamedTuple

from ..._base.diagnostic import condensed
from ..._base.ovsdb.client import Client, Select
from ..._base.time_limit import wait_until
from ..._manage.address_conflicts.check import all_contradictions
from ..._manage.any_table.query import query
from ..._ovn.crowded_uplinks import crowded_uplinks
from ..._ovn.network.generated import AUDIT_PRIORITY, auditing_networks
from ..._ovn.southbound.chassis import chassis_info
from ..._ovn.southbound.lost_groups import lost_port_groups
from ..._ovn.southbound.port_reasons import port_results
from ..._ovn.southbound.ports import find_ports
from ..._ovn.southbound.read import native_rows
from ..._ovn.southbound.single_gateways import single_gateways
from ..._ovn.southbound.unconnected import unconnected
from .backends import read_backends
from .next_hops import HopFinder
from .rules import unparsable_rules
from .subnets import SiteSubnets

Result = dict[str, Any]
_CATCH_UP = 10  # seconds in which a chassis must install a change


def _chassis(_northbound: Client, southbound: Client) -> Result:
    def is_up_to_date(result: Result) -> bool:
        return not any(chassis["late"] for chassis in result["chassis"])

    # the server cannot wait for a condition on all rows of Chassis_Private
    result = wait_until(lambda: chassis_info(southbound), time.monotonic() + _CATCH_UP, 1, is_up_to_date)
    singles = [single._asdict() for single in single_gateways(southbound)]
    return {**result, "single_gateways": singles, "chassis_behind": _chassis_behind(southbound)}


def _chassis_behind(southbound: Client) -> dict[str, list[str]]:
    """Return the chassis with workloads behind each gateway port that has some."""
    chassis, groups, ports = native_rows(
        southbound,
        Select("Chassis", (), ("_uuid", "name")),
        Select("HA_Chassis_Group", (("ref_chassis", "!=", ["set", []]),), ("_uuid", "ref_chassis")),
        Select("Port_Binding", (("type", "==", "chassisredirect"),), ("logical_port", "ha_chassis_group")),
    )
    names = {row["_uuid"]: row["name"] for row in chassis}
    behind = {group["_uuid"]: sorted(names[uuid] for uuid in group["ref_chassis"]) for group in groups}
    return {
        port["logical_port"]: behind[port["ha_chassis_group"]] for port in ports if port["ha_chassis_group"] in behind
    }


def _down_ports(_northbound: Client, southbound: Client) -> Result:
    view, missing = find_ports(southbound, down=True)
    return {"ports": port_results(view, missing, unconnected(southbound, view))}


def _missing_ports(northbound: Client, _southbound: Client, ports: Collection[str]) -> Result:
    (rows,) = northbound.select(Select("Logical_Switch_Port", (), ("name",)))
    return {"ports": sorted(set(ports).difference(row["name"] for row in rows))}


def _choices(northbound: Client, _southbound: Client) -> Result:
    priorities = {"columns": ["chassis_name", "priority", "external_ids"]}
    tables: Result = {
        "Logical_Switch_Port": {"conditions": [["enabled", "==", False]], "columns": ["name"]},
        "Logical_Router": {"conditions": [["options", "includes", {"dynamic-routing": "true"}]], "columns": ["name"]},
        "Gateway_Chassis": priorities,
        "HA_Chassis": priorities,
    }
    (policies,) = northbound.select(Select("Logical_Router_Policy", (), ("match",)))
    columns = ("priority", "action", "match", "external_ids")
    (acls,) = native_rows(northbound, Select("ACL", (("priority", "==", AUDIT_PRIORITY),), columns))
    return {
        "tables": query(northbound, tables),
        "matches_dnat": any("ct.dnat" in row["match"] for row in policies),
        "not_enforcing": auditing_networks(acls),
    }


def _provider_networks(northbound: Client, _southbound: Client) -> Result:
    tables: Result = {
        "Logical_Switch_Port": {"conditions": [["type", "==", "localnet"]], "columns": ["name", "options", "tag"]},
        "Logical_Router": {"columns": ["name", "options", "ports", "external_ids"]},
        "Logical_Router_Port": {"conditions": [["gateway_chassis", "!=", []]], "columns": ["name"]},
    }
    return {"tables": query(northbound, tables, resolve_references=True)}


def _address_conflicts(northbound: Client, _southbound: Client) -> Result:
    conflicts = all_contradictions(northbound)
    shown = condensed(conflict.diagnostic for conflict in conflicts)
    return {"conflicts": len(conflicts), "summary": [diagnostic.to_result() for diagnostic in shown]}


def _advertised_routes(_northbound: Client, southbound: Client) -> Result:
    tables: Result = {
        "Datapath_Binding": {"columns": ["external_ids", "tunnel_key"]},
        "Advertised_Route": {"columns": ["datapath", "ip_prefix"]},
    }
    return {"tables": query(southbound, tables)}


def _next_hops(northbound: Client, southbound: Client) -> Result:
    return {"hops": [hop.to_result() for hop in HopFinder(northbound, southbound).find()]}


def _rules(northbound: Client, southbound: Client) -> Result:
    return {
        "rules": [rule._asdict() for rule in sorted(unparsable_rules(northbound))],
        "lost_groups": lost_port_groups(northbound, southbound),
    }


def _subnets(northbound: Client, _southbound: Client) -> Result:
    subnets = SiteSubnets(northbound)
    return {
        "mtus": [mtu._asdict() for mtu in sorted(subnets.mtus())],
        "disabled": [link._asdict() for link in sorted(subnets.disabled_links())],
        "crowded": [warning.to_result() for warning in sorted(crowded_uplinks(northbound))],
    }


class SiteQuery(NamedTuple):
    """A function of the Northbound, the Southbound and the observation's arguments, and its time limit."""

    read: Callable[..., Result]
    seconds: int = 10


QUERIES = {
    "chassis": SiteQuery(_chassis, _CATCH_UP + 10),
    "ports": SiteQuery(_down_ports),
    "disabled": SiteQuery(_choices),
    "networks": SiteQuery(_provider_networks),
    "advertised": SiteQuery(_advertised_routes),
    # These read all ports or all rules.
    "addresses": SiteQuery(_address_conflicts, 60),
    "backends": SiteQuery(read_backends, 60),
    "missing": SiteQuery(_missing_ports, 60),
    "hops": SiteQuery(_next_hops, 60),
    "rules": SiteQuery(_rules, 60),
    "subnets": SiteQuery(_subnets, 60),
}
