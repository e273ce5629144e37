# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the ACLs and policies that depend on the chassis of ports, by the list in `_ovn/match/locality.py`."""

from __future__ import annotations

import re
from collections.abc import Collection
from functools import cached_property
from typing import NamedTuple, Optional

from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import GROUPS, Network, Row
from ..._ovn.match.locality import MARK, Dependence, resident_ports
from ..._ovn.match.satisfiable import Contents, intersection, ways
from ..._ovn.match.simplify import Term, simplified
from ..._ovn.match.tree import Expression, Name, Node, Resident, Truth
from ..._ovn.southbound.read import all_rows
from ..._ovn.southbound.vxlan import uses_vxlan
from ..proof.chassis import RULE_STAGES, dependences_of, is_egress, refuses
from ..proof.conditions import parsed
from ..proof.model import LogicalFlow
from ..proof.source import ADDRESSES, DATAPATH_GROUPS, FLOWS, address_of
from .packet import EPHEMERAL

_MARKING_STAGES = ("ls_in_qos", "ls_in_qos_mark", "ls_out_qos", "ls_out_qos_mark", "lr_in_policy", "lr_in_policy_ecmp")
_ACTION_STAGES = ("ls_in_acl_action", "ls_in_acl_after_lb_action", "ls_out_acl_action")  # they have default_acl_drop
_ACL_PRIORITIES = range(1000, 33768)
_TIER = re.compile(r"reg8\[30\.\.31\] == (\d)")
_TIERS = 4


class Viewpoint(NamedTuple):
    """What a chassis knows about the ports of a packet.

    :param has_sender: whether its port groups have the sender.
    :param absent: ports for which `is_chassis_resident` is false.
    """

    inport: str
    outport: str
    has_sender: bool = True
    absent: Collection[str] = ()


class ChassisRules:
    """The rules of a Southbound. Each part is read when it is first needed."""

    def __init__(self, southbound: Client, network: Network) -> None:
        self._southbound = southbound
        self._network = network
        self._dependent: dict[str, dict[LogicalFlow, list[Dependence]]] = {}
        self._acls: dict[str, list[LogicalFlow]] = {}

    def dependent(self, datapath: str) -> dict[LogicalFlow, list[Dependence]]:
        """Return the rules of a datapath whose matches depend on the chassis."""
        if datapath not in self._dependent:
            flows = [flow for flow in self._rules.get(datapath, ()) if dependences_of(flow, loses_inport=True)]
            reasons = {flow: self._dependences(datapath, flow) for flow in flows}
            self._dependent[datapath] = {flow: of_flow for flow, of_flow in reasons.items() if of_flow}
        return self._dependent[datapath]

    def _dependences(self, datapath: str, flow: LogicalFlow) -> list[Dependence]:
        reasons = dependences_of(flow, self.has_vxlan or bool(self.localnets(datapath)))
        if Dependence.PACKET_MARK in reasons and not self.marking:
            reasons.remove(Dependence.PACKET_MARK)
        return reasons

    def reasons(self, datapath: str) -> list[Dependence]:
        """Return why a datapath can treat the connections of workloads differently on other chassis."""
        reasons = []
        for of_flow in self.dependent(datapath).values():
            reasons += of_flow
        if self._filters_localnet(datapath):
            reasons.append(Dependence.LOCALNET)
        return list(dict.fromkeys(reasons))

    def residents(self, datapath: str) -> list[str]:
        """Return the existing ports that the rules of a datapath name in `is_chassis_resident`."""
        names: set[str] = set()
        for flow in self.dependent(datapath):
            names.update(resident_ports(_tree(flow.match)))
        return sorted(name for name in names if self._network.find(name))

    def localnets(self, datapath: str) -> list[str]:
        """Return the ports through which a switch sends packets to other chassis, instead of through tunnels."""
        return [row["logical_port"] for row in self._localnet_ports if row["datapath"] == datapath]

    def acls(self, datapath: str) -> list[LogicalFlow]:
        """Return the flows of a switch's ACLs and of its default drop, in the order in which each table tries them."""
        if datapath not in self._acls:
            flows = [flow for flow in self._rules.get(datapath, ()) if flow.priority in _ACL_PRIORITIES]
            for flow in (*self._rules.get(datapath, ()), *self._actions.get(datapath, ())):
                if flow.priority == 0 and refuses(flow):
                    flows.append(flow._replace(stage=flow.stage.replace("_action", "_eval")))
            self._acls[datapath] = sorted(flows, key=rank)
        return self._acls[datapath]

    def _filters_localnet(self, datapath: str) -> bool:
        """Return whether an ACL can stop ordinary packets of a switch's workloads at its localnet port."""
        localnets = self.localnets(datapath)
        if not localnets:
            return False
        workloads = [row for row in self._network.members(datapath) if row["type"] == ""]
        if not workloads:
            return False
        packets = f"(tcp || icmp || udp.src == {EPHEMERAL})"
        macs = {address.mac for row in workloads for address in self._network.addresses(row)}
        if macs:
            packets += f" && eth.src == {{{', '.join(macs)}}}"
        for flow in filter(refuses, self.acls(datapath)):
            for localnet in localnets:
                viewpoint = at_localnet(flow, workloads[0]["logical_port"], localnet)
                if self.can_match(self.rest(flow, viewpoint), packets):
                    return True
        return False

    def rest(self, flow: LogicalFlow, viewpoint: Viewpoint) -> Node:
        """Return what a rule requires of a packet besides its ports and its chassis."""
        return simplified(_tree(flow.match), lambda term: self._truth(term, viewpoint))

    def _truth(self, term: Term, viewpoint: Viewpoint) -> Optional[bool]:
        if isinstance(term, Resident):
            return term.port not in viewpoint.absent
        if term.field.name in ("reg0", "reg8") and term.bits <= 2:  # ovn-northd adds the state and the tier to ACLs
            return True
        if term.field.width:
            return None
        is_sender = term.field.name == "inport"
        port = viewpoint.inport if is_sender else viewpoint.outport
        is_among = port in term.constants
        if not is_among and (viewpoint.has_sender or not is_sender):
            groups = [constant.name for constant in term.constants if isinstance(constant, Name)]
            is_among = any(port in self._groups.get(group, ()) for group in groups)
        return is_among == (term.relation == "==")

    def can_match(self, rest: Node, packets: str, opposite: bool = False) -> bool:
        """Return whether one of the packets can match; with `opposite`, whether one can fail to."""
        if isinstance(rest, Truth):
            return rest.value != opposite
        of_rule = ways(Expression(rest, []), self._contents, opposite)
        return bool(intersection(of_rule, ways(Expression(_tree(packets), []))))

    @cached_property
    def has_vxlan(self) -> bool:
        """Whether some chassis use VXLAN among themselves."""
        return uses_vxlan(self._southbound)

    @cached_property
    def marking(self) -> set[str]:
        """The keys of the flows that set `pkt.mark`."""
        return {row["_uuid"][:8] for row in self._rows(_MARKING_STAGES) if MARK in row["actions"]}

    @cached_property
    def tables(self) -> dict[str, int]:
        """The numbers of the tables with rules, by name."""
        return {row["external_ids"]["stage-name"]: row["table_id"] for row in self._rule_rows}

    @cached_property
    def _rule_rows(self) -> list[Row]:
        return self._rows(RULE_STAGES)

    @cached_property
    def _localnet_ports(self) -> list[Row]:
        select = Select("Port_Binding", (("type", "==", "localnet"),), ("logical_port", "datapath"))
        return all_rows(self._southbound, select)

    @cached_property
    def _groups(self) -> dict[str, set[str]]:
        groups: dict[str, set[str]] = {}
        for row in all_rows(self._southbound, GROUPS):
            _tunnel_key, _underscore, name = row["name"].partition("_")
            groups.setdefault(name, set()).update(row["ports"])
        return groups

    @cached_property
    def _contents(self) -> Contents:
        rows = all_rows(self._southbound, ADDRESSES)
        return Contents(sets={row["name"]: [*map(address_of, row["addresses"])] for row in rows})

    @cached_property
    def _rules(self) -> dict[str, list[LogicalFlow]]:
        return self._by_datapath(self._rule_rows)

    @cached_property
    def _actions(self) -> dict[str, list[LogicalFlow]]:
        return self._by_datapath(self._rows(_ACTION_STAGES))

    def _rows(self, stages: Collection[str]) -> list[Row]:
        conditions = [("external_ids", "includes", ["map", [["stage-name", stage]]]) for stage in stages]
        return all_rows(self._southbound, *(FLOWS._replace(where=(condition,)) for condition in conditions))

    def _by_datapath(self, rows: list[Row]) -> dict[str, list[LogicalFlow]]:
        members = {row["_uuid"]: row["datapaths"] for row in all_rows(self._southbound, DATAPATH_GROUPS)}
        flows: dict[str, list[LogicalFlow]] = {}
        for row in rows:
            stage = row["external_ids"]["stage-name"]
            flow = LogicalFlow(row["priority"], row["match"], row["actions"], stage, row["_uuid"][:8])
            for datapath in members.get(row["logical_dp_group"], [row["logical_datapath"]]):
                flows.setdefault(datapath, []).append(flow)
        return flows


def at_localnet(flow: LogicalFlow, sender: str, localnet: str) -> Viewpoint:
    """Return the ports with which a packet meets a flow when it leaves or enters a switch at a localnet port."""
    if is_egress(flow):
        return Viewpoint(sender, localnet)
    return Viewpoint(localnet, "")


def rank(flow: LogicalFlow) -> tuple[int, int]:
    """Order the flows of ACLs by tier and priority, and the default drop last."""
    if flow.priority == 0:
        return _TIERS, 0
    tier = _TIER.match(flow.match)
    return int(tier[1]) if tier else 0, -flow.priority


def _tree(match: str) -> Node:
    expression = parsed(match)
    return expression.tree if expression else Truth(False)
