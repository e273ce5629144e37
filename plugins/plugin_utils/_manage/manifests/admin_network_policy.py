# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn the policies of administrators into port groups with ACLs. Pure.

These are ClusterNetworkPolicies, and the older AdminNetworkPolicies and BaselineAdminNetworkPolicy.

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
from .manifest import Manifest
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
    order: tuple[str, ...]  # the fields that tell when a policy decides


_FORMS = {
    "AdminNetworkPolicy": _Form(("Allow", "Deny", "Pass"), 100, "ports", ("priority",)),
    "BaselineAdminNetworkPolicy": _Form(("Allow", "Deny"), 100, "ports", ()),
    "ClusterNetworkPolicy": _Form(("Accept", "Deny", "Pass"), 25, "protocols", ("tier", "priority")),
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
            notices.add("input_without_effect", "select no workload", policy.manifest.title)
        used_groups = groups if policy.selected.workloads else groups.unused
        for direction in (INGRESS, EGRESS):
            if not policy.rules(direction):
                continue
            group = used_groups.name(policy.selected)
            acls = [text.needed(direction.acl, group)]
            if direction is INGRESS:
                acls += from_addresses(group, probes)
            for acl in acls:
                used_groups.add(group, {**acl, "priority": _FIRST + 1, "tier": policy.tier}, policy.manifest.title)
            _add_rules(policy, first, direction, nodes, cluster, used_groups, refusals)


def _add_rules(
    policy: _Policy,
    first: int,
    direction: Direction,
    nodes: Sequence[Manifest],
    cluster: Cluster,
    groups: PolicyGroups,
    refusals: Refusals,
) -> None:
    """Add the ACLs for the rules of one direction. `first` is the priority of the first one."""
    title = policy.manifest.title
    group = groups.name(policy.selected)
    rules = PolicyRules(cluster, groups, direction, "", policy.selected)
    for index, rule in enumerate(policy.rules(direction)):
        place = f"{policy.manifest.place}.{direction.key}[{index}]"
        # these remain if the rule is refused
        action = "drop"
        acls = [] if _allows(rule) else [(group, text.rule(direction.acl, group, ["ip"]))]
        with refusals.of(policy.manifest):
            expect(index <= first, place, f"the policies of a tier can have at most {_FIRST} rules together")
            wanted, plain = _rule(rule, policy.form, direction, nodes, place)
            acls = rules.acls(plain, place) if plain[direction.peers] else []
            action = wanted
        for name, acl in acls:
            groups.add(name, {**acl, "action": action, "priority": max(first - index, 0), "tier": policy.tier}, title)
        # without an ACL in a later tier, OVN 25.03 does not track the connection, and drops its replies
        if action == "pass":
            groups.add(group, {**text.needed(direction.acl, group), "tier": policy.tier + 1}, title)


def _allows(rule: Any) -> bool:
    return isinstance(rule, Mapping) and rule.get("action") in ("Accept", "Allow")


def _policy(manifest: Manifest, cluster: Cluster, refusals: Refusals) -> _Policy:
    """Return a policy. If its tier, priority and subject are readable, its rules apply despite other errors."""
    place = manifest.place
    spec = manifest.spec
    form = _FORMS[manifest.kind]
    with refusals.of(manifest):
        fields(spec, ("subject", "ingress", "egress", *form.order), place)
        for direction in (INGRESS, EGRESS):
            expect(
                len(listed(spec.get(direction.key))) <= form.rules,
                f"{place}.{direction.key}",
                f"must have at most {form.rules} rules",
            )
    if "tier" in form.order:
        tier = needed_field(spec, "tier", place)
        expect(tier in ("Admin", "Baseline"), f"{place}.tier", f"{excerpt(tier)} must be Admin or Baseline")
    else:
        tier = "Admin" if manifest.kind == "AdminNetworkPolicy" else "Baseline"
    priority = 0
    if "priority" in form.order:
        priority = number(needed_field(spec, "priority", place), 0, _LAST, f"{place}.priority")
    (peer,) = _peer(needed_field(spec, "subject", place), ("namespaces", "pods"), (), f"{place}.subject")
    selected = cluster.select(peer.get("podSelector", {}), peer["namespaceSelector"], f"{place}.subject")
    return _Policy(manifest, form, TIERS[tier], priority, selected)


def _ordered(policies: Sequence[_Policy]) -> Iterator[tuple[_Policy, int]]:
    """Return each policy with the priority of its first ACL.

    If possible, it only depends on the policy, so that others do not change it. If OVN has too few priorities for that,
    the rules get consecutive ones.
    """
    has_one_limit = len({policy.form.rules for policy in policies}) == 1
    fixed = has_one_limit and all((policy.priority + 1) * policy.form.rules <= _FIRST for policy in policies)
    first = dict.fromkeys(TIERS.values(), _FIRST)
    for policy in sorted(policies, key=lambda policy: (policy.priority, policy.manifest.title)):
        if fixed:
            yield policy, _FIRST - policy.priority * policy.form.rules
        else:
            yield policy, first[policy.tier]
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
    kinds = ["namespaces", "pods"]
    if direction is EGRESS:
        kinds += ["networks", "nodes"]
    given_peers = listed(rule.get(direction.peers))
    expect(bool(given_peers), f"{place}.{direction.peers}", "must not be empty")
    peers = []
    for index, peer in enumerate(given_peers):
        peers += _peer(peer, kinds, nodes, f"{place}.{direction.peers}[{index}]")

    of_ports = f"{place}.{form.ports}"
    convert = _protocol if form.ports == "protocols" else _port
    ports = []
    for index, content in enumerate(listed(rule.get(form.ports))):
        ports += convert(content, f"{of_ports}[{index}]")
    expect(bool(ports) or form.ports not in rule, of_ports, "must not be empty", "omit it to match all ports")
    if any("ipBlock" in peer for peer in peers):
        has_names = any(isinstance(converted.get("port"), str) for converted in ports)
        expect(not has_names, of_ports, "nodes and networks have no named ports", "use a number")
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
            for entry in listed(inner(node.whole, node.title, "status").get("addresses")):
                if mapping(entry, at).get("type") in ("InternalIP", "ExternalIP"):
                    yield address(entry.get("address"), at)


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
    if form == "number":
        return [{"protocol": kind.upper(), **_numbers({"number": numbers}, ("number",), at)}]
    ends = fields(numbers, ("start", "end"), f"{at}.range")
    return [{"protocol": kind.upper(), **_numbers(ends, ("start", "end"), at)}]


def _named(name: Any) -> list[Row]:
    return [{"protocol": kind, "port": str(name)} for kind in ("TCP", "UDP", "SCTP")]


def _numbers(content: Mapping[str, Any], names: Sequence[str], place: str) -> Row:
    """Return a port, or the two ends of a range, as a NetworkPolicy has them."""
    numbers = [port(needed_field(content, name, place), f"{place}.{name}") for name in names]
    return dict(zip(("port", "endPort"), numbers))
