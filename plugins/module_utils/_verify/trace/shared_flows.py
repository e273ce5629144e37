# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the row of a logical flow whose `stage-hint` names that of another switch or router, or a removed one.

Equal rules have one flow for all their datapaths, and ovn-northd never updates its hint.
"""

from __future__ import annotations

import re
from typing import NamedTuple, Optional

from ..._base.ovsdb.client import Client
from ..._base.ovsdb.view import Row, View
from .parse import Step

_ACL_OFFSET = 1000  # between the priority of an ACL and that of its flows
_ADDRESS = re.compile(r"[0-9a-f.:]+(?:/\d+)?")
_COLUMNS = {
    "Logical_Switch": ("acls", "qos_rules"),
    "Logical_Router": ("policies", "static_routes", "nat"),
    "Port_Group": ("name",),
    "ACL": ("priority", "match", "direction"),
    "QoS": ("priority", "match", "direction"),
    "Logical_Router_Policy": ("priority", "match"),
    "Logical_Router_Static_Route": ("ip_prefix", "nexthop"),
    "NAT": ("type", "external_ip", "logical_ip"),
}


class _RuleSource(NamedTuple):
    """The rows from which the flows of some stages come, and the column of a datapath that holds them."""

    stages: str
    table: str
    parent: str
    column: str


_SOURCES = (
    _RuleSource(r"ls_(in|out)_acl(_after_lb)?(_eval)?", "ACL", "Logical_Switch", "acls"),
    _RuleSource(r"ls_(in|out)_qos.*", "QoS", "Logical_Switch", "qos_rules"),
    _RuleSource(r"lr_in_policy", "Logical_Router_Policy", "Logical_Router", "policies"),
    _RuleSource(r"lr_in_ip_routing", "Logical_Router_Static_Route", "Logical_Router", "static_routes"),
    _RuleSource(r"lr_(in|out)_(un)?[sd]nat", "NAT", "Logical_Router", "nat"),
)


class OwnRules:
    """The rules of switches and routers, read when first needed."""

    def __init__(self, northbound: Client) -> None:
        self._view = View(northbound, _COLUMNS)

    def of(self, step: Step, hinted: Optional[tuple[str, str]]) -> Optional[tuple[str, str]]:
        """Return the table and uuid of the row that a step has met: the hinted one, unless its datapath has another."""
        source = next((source for source in _SOURCES if re.fullmatch(source.stages, step.stage)), None)
        if source is None:
            return hinted
        hinted_table, hinted_uuid = hinted or (source.table, None)
        is_of_group = hinted is not None and source.table == "ACL" and "port == @" in step.match
        if hinted_table != source.table or is_of_group:
            return hinted
        for datapath in self._view.get(source.parent, [step.datapath]):
            if hinted_uuid in datapath[source.column]:
                return hinted
            fitting = [row.uuid for row in self._rules(datapath, source, step) if _fits(row, step)]
            if fitting and hinted_uuid not in fitting:
                return source.table, fitting[0]
        return hinted

    def _rules(self, datapath: Row, source: _RuleSource, step: Step) -> list[Row]:
        """Return the rules of a datapath, and the fitting ACLs of the port groups with ports in it."""
        rules = self._view.follow([datapath], source.column)
        priority = (step.priority or 0) - _ACL_OFFSET
        if source.table != "ACL" or not 0 <= priority < 1 << 15:
            return rules
        ports = set(datapath["ports"])
        for acl in self._view.find("ACL", "priority", [priority]):
            if _fits(acl, step) and any(
                ports.intersection(group["ports"]) for group in acl.referrers("Port_Group", "acls")
            ):
                rules.append(acl)
        return rules


def _fits(row: Row, step: Step) -> bool:
    """Return whether the flow of a step can come from a row."""
    if row.table == "NAT":
        return _fits_nat(row, step)
    if row.table == "Logical_Router_Static_Route":
        return _fits_route(row, step)
    if row.table in ("ACL", "QoS") and (row.direction == "from-lport") != (step.pipeline == "ingress"):
        return False
    offset = _ACL_OFFSET if row.table == "ACL" else 0
    return row.priority + offset == step.priority and (row.match == step.match or f"({row.match})" in step.match)


def _addresses(step: Step) -> set[str]:
    return set(_ADDRESS.findall(" ".join([step.match, *step.actions])))


def _fits_nat(nat: Row, step: Step) -> bool:
    if step.stage.endswith("unsnat"):
        return nat.type != "dnat" and nat.external_ip in _addresses(step)
    if step.stage.endswith("undnat"):
        return nat.type != "snat" and nat.logical_ip in _addresses(step)
    _prefix, _separator, kind = step.stage.rpartition("_")
    return kind in nat.type and {nat.external_ip, nat.logical_ip} <= _addresses(step)


def _fits_route(route: Row, step: Step) -> bool:
    addresses = _addresses(step)
    if addresses.isdisjoint((route.ip_prefix, f"{route.ip_prefix}/32", f"{route.ip_prefix}/128")):
        return False
    if route.nexthop == "discard":
        return "drop;" in step.actions
    return route.nexthop in addresses
