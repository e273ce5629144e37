# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ACLs of port groups and switches as rules, and the ports that no ACL filters."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from typing import Any, Optional

from ..._manage.address_conflicts.rows import PORT, Row
from ..._ovn import marks
from ..._ovn.match.check import MatchError, check
from ..._ovn.match.tree import And, Cmp, Constant, Name, Node, Or
from .scope import WORKLOADS, OverviewScope, natural, owner_of, title, unique
from .traffic import UnreadableMatch, traffic

Place = tuple[str, str]  # the uuid of a port, and a direction

DIRECTIONS = ("ingress", "egress")
# By the direction of an ACL: the direction for the port, the field that has the port, and the end of the packet that is
# the peer.
_SIDES = {"to-lport": ("ingress", "outport", "src"), "from-lport": ("egress", "inport", "dst")}
_OF_HEALTH_CHECKS = "eth.src == $svc_monitor_mac && "  # each uplink has such a rule, which concerns no workload
_MARKS = (marks.SECURITY_GROUP, "neutron:security_group_id")


def _terms(node: Node) -> list[Node]:
    return [term for one in node.nodes for term in _terms(one)] if isinstance(node, And) else [node]


def _order(rule: Row) -> tuple[Any, ...]:
    return (
        DIRECTIONS.index(rule["direction"]),
        rule["after_lb"],
        rule["tier"],
        -rule["priority"],
        rule["match"],
        rule["action"],
    )


def _is_security_group(group: Row) -> bool:
    return any(key in group["external_ids"] for key in _MARKS)


class SwitchRules:
    """The ACLs that apply in the switches of an overview.

    Those of a port group apply in each switch that has one of its ports.
    """

    def __init__(self, scope: OverviewScope) -> None:
        self._scope, tables = scope, scope.site.tables
        self._acls = tables["ACL"]
        self._groups = {row["name"]: row for row in tables["Port_Group"].values()}
        self._sets = {row["name"] for row in tables["Address_Set"].values()}
        self._uuids = {row["name"]: uuid for uuid, row in tables[PORT].items()}
        self._trees: dict[str, Optional[Node]] = {}
        self.default_drop = any(
            row["options"].get("default_acl_drop", "").lower() == "true" for row in tables["NB_Global"].values()
        )
        self._present = [row for row in self._groups.values() if not scope.switch_of.keys().isdisjoint(row["ports"])]
        shown = [row for row in self._groups.values() if scope.network and owner_of(row) == scope.network]
        self._names = unique(
            (row, title(row, _MARKS)) for row in (*shown, *filter(self._concerns_network, self._present))
        )
        self._shown = [tables["Port_Group"][uuid] for uuid in self._names]

    def _concerns_network(self, group: Row) -> bool:
        """Whether a group is relevant.

        In a shared switch, other owners have groups whose ACLs concern only their own ports.
        """
        network, ports = self._scope.network, set(group["ports"])
        if not network or owner_of(group) in (None, network):
            return True
        if any(
            uuid in self._scope.workloads or owner_of(self._scope.site.tables[PORT][uuid]) == network for uuid in ports
        ):
            return True
        limits = (
            self._places(self._acls[uuid])
            for uuid in group["acls"]
            if not self._acls[uuid]["match"].startswith(_OF_HEALTH_CHECKS)
        )
        return any(places is None or any(uuid not in ports for uuid, _direction in places) for places in limits)

    def results(self) -> list[dict[str, Any]]:
        """Return the security groups, the other port groups with ACLs, and the switches with ACLs."""
        groups = [
            self._result(self._names[row["_uuid"]], "security_group" if _is_security_group(row) else "port_group", row)
            for row in sorted(self._shown, key=lambda row: not _is_security_group(row))
            if row["acls"] or _is_security_group(row)
        ]
        return groups + [
            self._result(self._scope.names[switch.uuid], "switch", switch.row)
            for switch in self._scope.switches
            if switch.row["acls"]
        ]

    def _result(self, name: str, kind: str, row: Row) -> dict[str, Any]:
        rules = [self._rule(self._acls[uuid], None if kind == "switch" else row["name"]) for uuid in row["acls"]]
        return {
            "name": name,
            "kind": kind,
            "workloads": sorted(
                (self._scope.workloads[uuid] for uuid in row["ports"] if uuid in self._scope.workloads), key=natural
            ),
            "rules": sorted(rules, key=_order),
        }

    def _rule(self, acl: Row, group: Optional[str]) -> dict[str, Any]:
        """Return an ACL, as plain text if it concerns exactly the ports of its group or switch."""
        direction, field, end = _SIDES[acl["direction"]]
        tree, words = self._tree(acl), []
        terms = _terms(tree) if tree else []
        others = [term for term in terms if not (group and _selects(term, field) == (Name("@", group),))]
        if tree and (not group or len(others) < len(terms)):
            with suppress(UnreadableMatch):
                words = traffic(others, end, self._name_of)
        after_lb = direction == "egress" and acl["options"].get("apply-after-lb", "").lower() == "true"
        return {
            "direction": direction,
            "after_lb": after_lb,
            "tier": acl.get("tier", 0),
            **{key: acl[key] for key in ("priority", "action", "match")},
            "traffic": words,
        }

    def _tree(self, acl: Row) -> Optional[Node]:
        match = acl["match"]
        if match not in self._trees:
            self._trees[match] = None
            with suppress(MatchError):
                expression = check(match)
                self._trees[match] = expression.tree if expression else None
        return self._trees[match]

    def _name_of(self, name: str, version: int) -> str:
        """Return the words for an address set. ovn-northd creates two for each port group."""
        group = (
            self._groups.get(name[: -len("_ip4")])
            if name.endswith(f"_ip{version}") and name not in self._sets
            else None
        )
        if group is None:
            if name not in self._sets:  # ovn-controller ignores the whole ACL
                raise UnreadableMatch
            return f"address set {name}"
        return f"group {self._names.get(group['_uuid']) or group['name']}"

    def groups(self) -> dict[str, list[str]]:
        """Return the security groups of each port by uuid. For a port without any, these are its other port groups."""
        found: dict[bool, dict[str, list[str]]] = {True: {}, False: {}}
        for row in self._shown:
            for uuid in row["ports"]:
                found[_is_security_group(row)].setdefault(uuid, []).append(self._names[row["_uuid"]])
        return {**found[False], **found[True]}

    def filtered(self) -> set[Place]:
        """Return where an ACL may drop or reject packets.

        In doubt, it concerns both directions of all ports of its switches.
        """
        scope = self._scope
        found: set[Place] = set()
        whole = set(scope.switches if self.default_drop else ())
        holders = [(switch.row, {switch}) for switch in scope.switches]
        holders += [
            (row, {scope.switch_of[uuid] for uuid in row["ports"] if uuid in scope.switch_of}) for row in self._present
        ]
        for row, switches in holders:
            for acl in (self._acls[uuid] for uuid in row["acls"] if self._acls[uuid]["action"] in ("drop", "reject")):
                places = self._places(acl)
                here = {(uuid, direction) for uuid, direction in places or () if scope.switch_of.get(uuid) in switches}
                found |= here
                # All workloads of a switch use its port to a router or physical network.
                shared = {
                    scope.switch_of[uuid]
                    for uuid, _direction in here
                    if scope.switch_of[uuid].ports[uuid]["type"] not in WORKLOADS
                }
                whole |= switches if places is None else shared
        return found | {(uuid, direction) for switch in whole for uuid in switch.ports for direction in DIRECTIONS}

    def _places(self, acl: Row) -> Optional[set[Place]]:
        """Return the ports to which an ACL is limited; `None` if it is not.

        An ACL for `to-lport` can also select the senders.
        """
        direction, field, _end = _SIDES[acl["direction"]]
        own = self._limits(self._tree(acl), {field: direction})
        return self._limits(self._tree(acl), {field: direction, "inport": "egress"}) if own is None else own

    def _limits(self, node: Optional[Node], directions: Mapping[str, str]) -> Optional[set[Place]]:
        """Return the ports to which a match limits some fields, each with the direction of its field."""
        if isinstance(node, (And, Or)):
            parts = [self._limits(one, directions) for one in node.nodes]
            limits = [part for part in parts if part is not None]
            if isinstance(node, And):
                return min(limits, key=len, default=None)
            return {place for part in limits for place in part} if len(limits) == len(parts) else None
        selected = [
            (constant, direction) for field, direction in directions.items() for constant in _selects(node, field)
        ]
        return (
            {(uuid, direction) for constant, direction in selected for uuid in self._ports(constant)}
            if selected
            else None
        )

    def _ports(self, constant: Constant) -> list[str]:
        if isinstance(constant, Name):
            return list(self._groups[constant.name]["ports"]) if constant.name in self._groups else []
        return [self._uuids[constant]] if constant in self._uuids else []


def _selects(node: Optional[Node], field: str) -> tuple[Constant, ...]:
    """Return the ports and port groups that a term compares with a field."""
    return node.constants if isinstance(node, Cmp) and node.field.name == field and node.relation == "==" else ()
