# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ACLs of port groups and switches as rules, and the ports that no ACL filters."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from itertools import product
from typing import Any, NamedTuple, Optional

from ..._manage.address_conflicts.model import Switch
from ..._manage.address_conflicts.rows import PORT, Row
from ..._ovn.match.acl_terms import STOPS
from ..._ovn.match.check import MatchError, check
from ..._ovn.match.tree import And, Cmp, Constant, Name, Node, Or, required_terms
from ..._ovn.network.generated import auditing_networks, is_audit, is_default_deny
from ..._ovn.network.names import InternalGroup, RowNames, internal_group_of
from ..._ovn.network.row_marks import owner_of, security_group_name
from ..._ovn.network.rule_marks import marked_rule
from ..._ovn.network.rule_records import RuleRecord
from ..._ovn.network.rule_text import end_texts, packets_text, rule_text, service_text
from ..._ovn.network.titles import vocabularies
from .scope import WORKLOADS, OverviewScope, natural, title, unique
from .traffic import UnreadableMatch, traffic

Place = tuple[str, str]  # the uuid of a port, and a direction

DIRECTIONS = ("ingress", "egress")

_NEUTRON_GROUP = "neutron:security_group_id"
_OF_HEALTH_CHECKS = "eth.src == $svc_monitor_mac && "  # each uplink has such a rule, which concerns no workload


class _Side(NamedTuple):
    """What the direction of an ACL means for its port.

    :param direction: `ingress` or `egress`.
    :param field: the field of a match that has the port.
    :param peer: the end of the packet that is the peer, `src` or `dst`.
    """

    direction: str
    field: str
    peer: str


_SIDES = {"to-lport": _Side("ingress", "outport", "src"), "from-lport": _Side("egress", "inport", "dst")}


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
    return security_group_name(group["external_ids"]) is not None or _NEUTRON_GROUP in group["external_ids"]


def _group_title(group: Row) -> str:
    return security_group_name(group["external_ids"]) or title(group, [_NEUTRON_GROUP])


def _written_result(rule: RuleRecord, acls: list[Row]) -> dict[str, Any]:
    return {
        "direction": rule.direction,
        "action": rule.action,
        "service": service_text(rule),
        "peers": end_texts(rule.ends),
        "except": end_texts(rule.excepted),
        "text": packets_text(rule, {}),
        "log": any(acl["log"] for acl in acls if rule.denies or acl["action"] not in STOPS),
        "stateless": any(acl["action"] == "allow-stateless" for acl in acls),
    }


def _written_rules(acls: list[Row]) -> list[dict[str, Any]]:
    """Return each rule once whose ACLs do not show it. In each direction, the deny rules come first, since they win."""
    by_rule: dict[RuleRecord, list[Row]] = {}
    for acl in acls:
        rule = marked_rule(acl)
        if rule:
            by_rule.setdefault(rule, []).append(acl)
    rules = sorted(by_rule, key=lambda rule: (DIRECTIONS.index(rule.direction), not rule.denies, rule_text(rule, {})))
    return [_written_result(rule, by_rule[rule]) for rule in rules]


class SwitchRules:
    """The ACLs that apply in the switches of an overview.

    Those of a port group apply in each switch that has one of its ports.
    """

    def __init__(self, scope: OverviewScope) -> None:
        self._scope = scope
        tables = scope.site.tables
        self._acls = tables["ACL"]
        self._groups = {row["name"]: row for row in tables["Port_Group"].values()}
        self._networks = vocabularies(tables["Logical_Switch"].values(), self._groups.values())
        self._sets = {row["name"] for row in tables["Address_Set"].values()}
        self._uuids = {row["name"]: uuid for uuid, row in tables[PORT].items()}
        self._trees: dict[str, Optional[Node]] = {}
        self.default_drop = any(
            row["options"].get("default_acl_drop", "").lower() == "true" for row in tables["NB_Global"].values()
        )
        self._present = [row for row in self._groups.values() if not scope.switch_of.keys().isdisjoint(row["ports"])]
        shown = [row for row in self._groups.values() if scope.network and owner_of(row) == scope.network]
        shown += filter(self._concerns_network, self._present)
        self._names = unique((row, _group_title(row)) for row in shown)
        self._shown = [tables["Port_Group"][uuid] for uuid in self._names]

    def _concerns_network(self, group: Row) -> bool:
        """Whether a group is relevant.

        In a shared switch, other owners have groups whose ACLs concern only their own ports.
        """
        network = self._scope.network
        if not network or owner_of(group) in (None, network):
            return True
        ports = set(group["ports"])
        known = self._scope.site.tables[PORT]
        for uuid in ports.intersection(known):
            if uuid in self._scope.workloads or owner_of(known[uuid]) == network:
                return True
        return any(self._reaches_beyond(self._acls[uuid], ports) for uuid in group["acls"])

    def _reaches_beyond(self, acl: Row, ports: set[str]) -> bool:
        """Whether an ACL can concern other ports than these."""
        if acl["match"].startswith(_OF_HEALTH_CHECKS):
            return False
        places = self._places(acl)
        return places is None or any(uuid not in ports for uuid, _direction in places)

    def not_enforcing(self) -> list[str]:
        """Return the networks that only audit their security groups."""
        return auditing_networks(self._acls[uuid] for group in self._shown for uuid in group["acls"])

    def results(self) -> list[dict[str, Any]]:
        """Return the security groups, the other port groups with ACLs, and the switches with ACLs."""
        results = []
        for row in self._shown:
            if _is_security_group(row):
                results.append(self._result(self._names[row["_uuid"]], "security_group", row))
        for row in self._shown:
            if row["acls"] and not _is_security_group(row):
                results.append(self._result(self._names[row["_uuid"]], "port_group", row))
        for switch in self._scope.switches:
            if switch.row["acls"]:
                results.append(self._result(self._scope.names[switch.uuid], "switch", switch.row))
        return results

    def _result(self, name: str, kind: str, row: Row) -> dict[str, Any]:
        group = None if kind == "switch" else row["name"]
        acls = [self._acls[uuid] for uuid in row["acls"]]
        rules = [self._rule(acl, group) for acl in acls]
        for acl, rule in zip(acls, rules):
            rule["origin"] = self._origin(acl, row) if group else None
            rule["text"] = self._text(acl, row) if group else None
        internal = self._internal_group(row) if group else None
        workloads = [self._scope.workloads[uuid] for uuid in row["ports"] if uuid in self._scope.workloads]
        return {
            "name": name,
            "kind": kind,
            "purpose": internal.title(owner_of(row) or "") if internal else None,
            "workloads": sorted(workloads, key=natural),
            "rules": sorted(rules, key=_order),
            "written_rules": _written_rules(acls) if kind == "security_group" else [],
        }

    def _internal_group(self, group: Row) -> Optional[InternalGroup]:
        owner = owner_of(group)
        return internal_group_of(owner, group["name"]) if owner in self._networks else None

    def _origin(self, acl: Row, group: Row) -> Optional[str]:
        """Return the part of a network definition that an ACL stands for, if its match does not show that."""
        internal = self._internal_group(group)
        only_tracks_connections = internal is InternalGroup.SENDERS and acl["priority"] == 0
        if marked_rule(acl) or only_tracks_connections:
            return "rule"
        names = RowNames(owner_of(group) or "")
        if internal and (is_default_deny(names, acl) or is_audit(names, acl)):
            return "unmatched"
        return None

    def _text(self, acl: Row, group: Row) -> Optional[str]:
        """Return the packets of the rule from which a network has made an ACL."""
        network = self._networks.get(owner_of(group) or "")
        if network is None:
            return None
        rule = network.rule_of(acl, group["name"])
        return packets_text(rule, network.subnets) if rule else None

    def _rule(self, acl: Row, group: Optional[str]) -> dict[str, Any]:
        """Return an ACL of a port group, or of a switch if `group` is `None`."""
        direction = _SIDES[acl["direction"]].direction
        after_lb = direction == "egress" and acl["options"].get("apply-after-lb", "").lower() == "true"
        return {
            "direction": direction,
            "after_lb": after_lb,
            "tier": acl.get("tier", 0),
            "priority": acl["priority"],
            "action": acl["action"],
            "log": acl["log"],
            "match": acl["match"],
            "traffic": self._traffic(acl, group),
        }

    def _traffic(self, acl: Row, group: Optional[str]) -> list[dict[str, list[str]]]:
        """Return the services and peers of an ACL; empty unless it concerns exactly the ports of its holder."""
        tree = self._tree(acl)
        if not tree:
            return []
        side = _SIDES[acl["direction"]]
        terms = required_terms(tree)
        if group:
            others = [term for term in terms if _selects(term, side.field) != (Name("@", group),)]
            if len(others) == len(terms):  # no term selects the group
                return []
            terms = others
        try:
            return traffic(terms, side.peer, self._name_of)
        except UnreadableMatch:
            return []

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
        if name in self._sets:
            return f"address set {name}"
        suffix = f"_ip{version}"
        group = self._groups.get(name.removesuffix(suffix))
        if group is None or not name.endswith(suffix):
            raise UnreadableMatch  # ovn-controller ignores the whole ACL
        return f"group {self._names.get(group['_uuid']) or group['name']}"

    def groups(self) -> dict[str, list[str]]:
        """Return the security groups of each port by uuid. For a port without any, these are its other port groups."""
        security_groups: dict[str, list[str]] = {}
        port_groups: dict[str, list[str]] = {}
        for row in self._shown:
            if self._internal_group(row):
                continue
            by_port = security_groups if _is_security_group(row) else port_groups
            for uuid in row["ports"]:
                by_port.setdefault(uuid, []).append(self._names[row["_uuid"]])
        return {**port_groups, **security_groups}

    def filtered(self) -> set[Place]:
        """Return where an ACL may drop or reject packets.

        In doubt, it concerns both directions of all ports of its switches.
        """
        scope = self._scope
        filtered: set[Place] = set()
        whole_switches = set(scope.switches) if self.default_drop else set()
        for acl, switches in self._dropping_acls():
            places = self._places(acl)
            if places is None:
                whole_switches |= switches
                continue
            for uuid, direction in places:
                switch = scope.switch_of.get(uuid)
                if switch is None or switch not in switches:
                    continue
                filtered.add((uuid, direction))
                # All workloads of a switch use its port to a router or physical network.
                if switch.ports[uuid]["type"] not in WORKLOADS:
                    whole_switches.add(switch)
        for switch in whole_switches:
            filtered.update(product(switch.ports, DIRECTIONS))
        return filtered

    def _dropping_acls(self) -> Iterator[tuple[Row, set[Switch]]]:
        """Return the ACLs that drop or reject packets, each with the switches in which it applies.

        A deny rule of a network filters only the members of its group, which the default deny concerns anyway. So does
        its rule for DNS queries.
        """
        scope = self._scope
        holders = [(switch.row, {switch}) for switch in scope.switches]
        for group in self._present:
            if self._internal_group(group) is InternalGroup.NAME_LOOKUPS:
                continue
            holders.append((group, {scope.switch_of[uuid] for uuid in group["ports"] if uuid in scope.switch_of}))
        for holder, switches in holders:
            for uuid in holder["acls"]:
                if self._acls[uuid]["action"] in ("drop", "reject") and not marked_rule(self._acls[uuid]):
                    yield self._acls[uuid], switches

    def _places(self, acl: Row) -> Optional[set[Place]]:
        """Return the ports to which an ACL is limited; `None` if it is not.

        An ACL for `to-lport` can also select the senders.
        """
        side = _SIDES[acl["direction"]]
        places = self._limits(self._tree(acl), {side.field: side.direction})
        if places is None:
            return self._limits(self._tree(acl), {side.field: side.direction, "inport": "egress"})
        return places

    def _limits(self, node: Optional[Node], directions: Mapping[str, str]) -> Optional[set[Place]]:
        """Return the ports to which a match limits some fields, each with the direction of its field."""
        places: set[Place] = set()
        if isinstance(node, And):
            limits = [self._limits(term, directions) for term in node.nodes]
            return min((limit for limit in limits if limit is not None), key=len, default=None)
        if isinstance(node, Or):
            for alternative in node.nodes:
                limit = self._limits(alternative, directions)
                if limit is None:
                    return None
                places |= limit
            return places
        for field, direction in directions.items():
            constants = _selects(node, field)
            if constants:
                for constant in constants:
                    places.update((uuid, direction) for uuid in self._ports(constant))
                return places
        return None

    def _ports(self, constant: Constant) -> list[str]:
        if isinstance(constant, Name):
            return list(self._groups[constant.name]["ports"]) if constant.name in self._groups else []
        return [self._uuids[constant]] if constant in self._uuids else []


def _selects(node: Optional[Node], field: str) -> tuple[Constant, ...]:
    """Return the ports and port groups that a term compares with a field."""
    if isinstance(node, Cmp) and node.field.name == field and node.relation == "==":
        return node.constants
    return ()
