# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn ClusterNetworkPolicies of Kubernetes, and the older AdminNetworkPolicies and BaselineAdminNetworkPolicy, into
port groups with ACLs.

Pure.

Their rules are ordered, and decide before or after all NetworkPolicies. So each of the three has its own tier of ACLs.

A refused rule fails closed as the API defines it: one that allows matches nothing, and any other denies everything.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups import text
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import (
    address,
    excerpt,
    expect,
    fields,
    inner,
    listed,
    mapping,
    needed_field,
    number,
    port,
    protocol,
)

from .groups import PolicyGroups
from .manifests import Manifest
from .network_policy import EGRESS, INGRESS, Direction, PolicyRules, from_addresses
from .refusals import Refusals
from .selectors import Cluster, Selection, matches, selector

_ACTIONS = {"Accept": "allow-related", "Allow": "allow-related", "Deny": "drop", "Pass": "pass"}
_FIRST = 32000  # the priority of the first ACL
_LAST = 1000  # the highest priority of a policy
TIERS = {"Admin": 0, "NetworkPolicy": 1, "Baseline": 2}


class _Form(NamedTuple):
    """What differs between the kinds."""

    actions: tuple[str, ...]
    rules: int  # in each direction, as Kubernetes limits them
    ports: str  # the field of a rule


_FORMS = {
    "AdminNetworkPolicy": _Form(("Allow", "Deny", "Pass"), 100, "ports"),
    "BaselineAdminNetworkPolicy": _Form(("Allow", "Deny"), 100, "ports"),
    "ClusterNetworkPolicy": _Form(("Accept", "Deny", "Pass"), 25, "protocols"),
}


class _Policy(NamedTuple):
    """A policy, without its rules."""

    manifest: Manifest
    form: _Form
    tier: int
    priority: int
    selected: Selection

    def rules(self, direction: Direction) -> list[Any]:
        """Return the rules of one direction as they are given."""
        return listed(self.manifest.spec.get(direction.key))


def add(
    manifests: Sequence[Manifest],
    nodes: Sequence[Manifest],
    cluster: Cluster,
    groups: PolicyGroups,
    probes: Sequence[Any],
    notices: Notices,
    refusals: Refusals,
) -> None:
    """Add the ACLs of policies to `groups`.

    :param probes: addresses that reach every workload.
    """
    policies = []
    for manifest in manifests:
        with refusals.of(manifest):
            policies.append(_policy(manifest, cluster, refusals))
    for policy, first in _ordered(policies):
        if not policy.selected.workloads:
            notices.add("select no workload", policy.manifest.title)
        own = groups if policy.selected.workloads else groups.unused
        for direction in filter(policy.rules, (INGRESS, EGRESS)):
            group, rules = own.name(policy.selected), PolicyRules(cluster, own, direction, "", policy.selected)
            for acl in (
                text.needed(direction.acl, group),
                *(from_addresses(group, probes) if direction is INGRESS else ()),
            ):
                own.add(group, {**acl, "priority": _FIRST + 1, "tier": policy.tier}, policy.manifest.title)
            for index, rule in enumerate(policy.rules(direction)):
                place = f"{policy.manifest.place}.{direction.key}[{index}]"
                action, acls = "drop", [] if _allows(rule) else [(group, text.rule(direction.acl, group, ["ip"]))]
                with refusals.of(policy.manifest):
                    expect(index <= first, place, f"the policies of a tier can have at most {_FIRST} rules together")
                    wanted, plain = _rule(rule, policy.form, direction, nodes, place)
                    action, acls = wanted, rules.acls(plain, place) if plain[direction.peers] else []
                for name, acl in acls:
                    own.add(
                        name,
                        {**acl, "action": action, "priority": max(first - index, 0), "tier": policy.tier},
                        policy.manifest.title,
                    )
                # without an ACL in a later tier, OVN 25.03 does not track the connection, and drops its replies
                if action == "pass":
                    own.add(
                        group, {**text.needed(direction.acl, group), "tier": policy.tier + 1}, policy.manifest.title
                    )


def _allows(rule: Any) -> bool:
    return isinstance(rule, Mapping) and rule.get("action") in ("Accept", "Allow")


def _policy(manifest: Manifest, cluster: Cluster, refusals: Refusals) -> _Policy:
    """Return a policy. If its tier, priority and subject are readable, its rules apply despite other errors."""
    place, spec, form, tiered = (
        manifest.place,
        manifest.spec,
        _FORMS[manifest.kind],
        manifest.kind == "ClusterNetworkPolicy",
    )
    own = ("tier", "priority") if tiered else ("priority",) * (manifest.kind == "AdminNetworkPolicy")
    with refusals.of(manifest):
        fields(spec, ("subject", "ingress", "egress", *own), place)
        for direction in (INGRESS, EGRESS):
            expect(
                len(listed(spec.get(direction.key))) <= form.rules,
                f"{place}.{direction.key}",
                f"must have at most {form.rules} rules",
            )
    tier = needed_field(spec, "tier", place) if tiered else "Admin" if own else "Baseline"
    expect(tier in ("Admin", "Baseline"), f"{place}.tier", f"{excerpt(tier)} must be Admin or Baseline")
    priority = number(needed_field(spec, "priority", place), 0, _LAST, f"{place}.priority") if own else 0
    (peer,) = _peer(needed_field(spec, "subject", place), ("namespaces", "pods"), (), f"{place}.subject")
    return _Policy(
        manifest,
        form,
        TIERS[tier],
        priority,
        cluster.select(peer.get("podSelector", {}), peer["namespaceSelector"], f"{place}.subject"),
    )


def _ordered(policies: Sequence[_Policy]) -> Iterator[tuple[_Policy, int]]:
    """Return each policy with the priority of its first ACL.

    If possible, it only depends on the policy, so that others do not change it. If OVN has too few priorities for that,
    the rules get consecutive ones.
    """
    fixed = len({policy.form.rules for policy in policies}) == 1 and all(
        (policy.priority + 1) * policy.form.rules <= _FIRST for policy in policies
    )
    first = dict.fromkeys(TIERS.values(), _FIRST)
    for policy in sorted(policies, key=lambda one: (one.priority, one.manifest.title)):
        yield policy, _FIRST - policy.priority * policy.form.rules if fixed else first[policy.tier]
        first[policy.tier] -= max(len(policy.rules(INGRESS)), len(policy.rules(EGRESS)))


def _rule(given: Any, form: _Form, direction: Direction, nodes: Sequence[Manifest], place: str) -> tuple[str, Row]:
    """Return the action of a rule, and its other fields in the form of a NetworkPolicy.

    It has no peers if it selects no node.
    """
    rule = fields(given, ("name", "action", form.ports, direction.peers), place)
    expect(
        rule.get("action") in form.actions,
        f"{place}.action",
        f"{excerpt(rule.get('action'))} must be one of {', '.join(form.actions)}",
    )
    kinds = ("namespaces", "pods", *["networks", "nodes"] * (direction is EGRESS))
    others = listed(rule.get(direction.peers))
    expect(bool(others), f"{place}.{direction.peers}", "must not be empty")
    peers = [
        one
        for index, peer in enumerate(others)
        for one in _peer(peer, kinds, nodes, f"{place}.{direction.peers}[{index}]")
    ]
    convert = _protocol if form.ports == "protocols" else _port
    ports = [
        one
        for index, content in enumerate(listed(rule.get(form.ports)))
        for one in convert(content, f"{place}.{form.ports}[{index}]")
    ]
    expect(
        bool(ports) or form.ports not in rule, f"{place}.{form.ports}", "must not be empty; omit it to match all ports"
    )
    named = any(isinstance(one.get("port"), str) for one in ports)
    expect(
        not (named and any("ipBlock" in peer for peer in peers)),
        f"{place}.{form.ports}",
        "nodes and networks have no named ports; use a number",
    )
    return _ACTIONS[rule["action"]], {direction.peers: peers, "ports": ports}


def _only(given: Any, names: Sequence[str], place: str) -> tuple[str, Any]:
    """Return the field of an object that must have exactly one."""
    content = fields(given, names, place)
    expect(len(content) == 1, place, f"must have one of {', '.join(names)}")
    return next(iter(content.items()))


def _peer(peer: Any, kinds: Sequence[str], nodes: Sequence[Manifest], place: str) -> list[Row]:
    kind, value = _only(peer, kinds, place)
    if kind == "networks":
        expect(bool(listed(value)), f"{place}.networks", "must not be empty")
        return [{"ipBlock": {"cidr": network}} for network in listed(value)]
    if kind == "nodes":
        return [{"ipBlock": {"cidr": ip}} for ip in _node_addresses(value, nodes, f"{place}.nodes")]
    if kind == "namespaces":
        return [{"namespaceSelector": value}]
    return [{"namespaceSelector": {}, **fields(value, ("namespaceSelector", "podSelector"), f"{place}.pods")}]


def _node_addresses(given: Any, nodes: Sequence[Manifest], place: str) -> Iterator[Any]:
    """Return all IP addresses of the nodes that a selector chooses."""
    expect(bool(nodes), place, "needs the manifests of the nodes, which kubectl get nodes -o yaml prints")
    conditions = selector(given, place)
    for node in nodes:
        if matches(conditions, inner(node.whole, node.title, "metadata", "labels"), "node", node.name):
            at = f"{node.title}: status.addresses"
            for one in listed(inner(node.whole, node.title, "status").get("addresses")):
                if mapping(one, at).get("type") in ("InternalIP", "ExternalIP"):
                    yield address(one.get("address"), at)


def _port(given: Any, place: str) -> list[Row]:
    """Return a port of an AdminNetworkPolicy."""
    kind, value = _only(given, ("namedPort", "portNumber", "portRange"), place)
    if kind == "namedPort":
        return _named(value)
    names = ("port",) if kind == "portNumber" else ("start", "end")
    content = fields(value, ("protocol", *names), f"{place}.{kind}")
    return [{"protocol": protocol(content, f"{place}.{kind}").upper(), **_numbers(content, names, f"{place}.{kind}")}]


def _protocol(given: Any, place: str) -> list[Row]:
    """Return a port of a ClusterNetworkPolicy."""
    kind, value = _only(given, ("tcp", "udp", "sctp", "destinationNamedPort"), place)
    if kind == "destinationNamedPort":
        return _named(value)
    content = fields(value, ("destinationPort",), f"{place}.{kind}")
    if not content:
        return [{"protocol": kind.upper()}]
    at = f"{place}.{kind}.destinationPort"
    form, numbers = _only(content["destinationPort"], ("number", "range"), at)
    names = ("number",) if form == "number" else ("start", "end")
    found = {"number": numbers} if form == "number" else fields(numbers, names, f"{at}.range")
    return [{"protocol": kind.upper(), **_numbers(found, names, at)}]


def _named(name: Any) -> list[Row]:
    return [{"protocol": one, "port": str(name)} for one in ("TCP", "UDP", "SCTP")]


def _numbers(content: Mapping[str, Any], names: Sequence[str], place: str) -> Row:
    """Return a port, or the two ends of a range, as a NetworkPolicy has them."""
    return dict(
        zip(("port", "endPort"), (port(needed_field(content, name, place), f"{place}.{name}") for name in names))
    )
