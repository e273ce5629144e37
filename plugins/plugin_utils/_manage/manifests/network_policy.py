# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn NetworkPolicies of Kubernetes into port groups with ACLs. Pure.

The workloads that a policy selects are a port group, and so are the peers of its rules. Two more port groups have all
workloads that some policy selects, and drop what no policy allows. A refused policy isolates its workloads, and allows
nothing.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups import text
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row, any_of, one_of
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import (
    InvalidPolicy,
    excerpt,
    expect,
    fields,
    listed,
    needed_field,
    network,
    port,
    protocol,
)

from .groups import PolicyGroups
from .manifest import Manifest
from .refusals import Refusals
from .selectors import Cluster, Selection
from .services import KnownService


class Direction(NamedTuple):
    """What differs between the two directions."""

    key: str  # of the rules in a policy
    peers: str  # of the peers in a rule
    acl: str
    field: str  # of the peers in a packet


INGRESS = Direction("ingress", "from", "to-lport", "src")
EGRESS = Direction("egress", "to", "from-lport", "dst")


class Isolated(NamedTuple):
    """The workloads that a policy isolates."""

    policy: str
    selected: Selection
    directions: Sequence[Direction]


def add(
    policies: Sequence[Manifest], cluster: Cluster, groups: PolicyGroups, notices: Notices, refusals: Refusals
) -> list[Isolated]:
    """Add the ACLs of policies to `groups`. Return the workloads that each one isolates, with the directions."""
    return refusals.each(
        policies, lambda policy: _add(policy, cluster, groups, notices), lambda policy: _closed(policy, cluster)
    )


def _add(policy: Manifest, cluster: Cluster, groups: PolicyGroups, notices: Notices) -> Isolated:
    """Add all ACLs of a policy, or none."""
    spec = fields(policy.spec, ("podSelector", "policyTypes", "ingress", "egress"), policy.place)
    selected = _selected(policy, cluster)
    directions = _directions(policy)
    if not selected.workloads:
        notices.add("input_without_effect", "select no workload", policy.title)
    acls = []
    for direction in (INGRESS, EGRESS):
        applies = direction in directions and bool(selected.workloads)
        rules = PolicyRules(cluster, groups if applies else groups.unused, direction, policy.namespace, selected)
        for number, rule in enumerate(_entries(spec, direction.key, policy.place)):
            of_rule = rules.acls({} if rule is None else rule, f"{policy.place}.{direction.key}[{number}]")
            if applies:  # the other rules are only checked
                acls += of_rule
    for group, acl in acls:
        groups.add(group, acl, policy.title)
    return Isolated(policy.title, selected, directions)


def _entries(content: Mapping[str, Any], key: str, place: str) -> list[Any]:
    """Return the entries of a list. An empty dictionary looks like no entry, but as an entry it matches everything."""
    expect(content.get(key) != {}, f"{place}.{key}", "must be a list, but is {}", "write its entries as a list")
    return listed(content.get(key))


def _closed(policy: Manifest, cluster: Cluster) -> Isolated:
    """Return what a refused policy isolates.

    If that is unreadable too, it is the whole namespace, or both directions.
    """
    selected = cluster.whole(policy.namespace)
    directions = [INGRESS, EGRESS]
    with suppress(InvalidPolicy):
        selected = _selected(policy, cluster)
    with suppress(InvalidPolicy):
        directions = _directions(policy)
    return Isolated(policy.title, selected, directions)


def _selected(policy: Manifest, cluster: Cluster) -> Selection:
    pods = policy.spec.get("podSelector")
    return cluster.select({} if pods is None else pods, policy.namespace, policy.place)


def mark(isolated: Sequence[Isolated], groups: PolicyGroups) -> None:
    """Name the policies that isolate each selection in its port group, where the playbook explain finds them."""
    policies: dict[Direction, dict[str, list[str]]] = {INGRESS: defaultdict(list), EGRESS: defaultdict(list)}
    for policy, selected, directions in isolated:
        if not selected.workloads:
            continue
        for direction in directions:
            policies[direction][groups.name(selected)].append(policy)
    for direction, by_group in policies.items():
        texts = {group: ", ".join(sorted(titles)) for group, titles in by_group.items()}
        groups.mark(f"kubernetes-{direction.key}", texts)


def isolation(
    selections: Sequence[Isolated], prefix: str, services: Sequence[KnownService], probes: Sequence[Any]
) -> list[Row]:
    """Return the port groups that isolate workloads.

    :param services: services through which workloads can reach themselves.
    :param probes: addresses that reach every workload.
    """
    rows: list[Row] = []
    for direction in (INGRESS, EGRESS):
        distinct = {entry.selected.text: entry.selected for entry in selections if direction in entry.directions}
        ports: dict[str, None] = {}
        for selected in distinct.values():
            ports.update(dict.fromkeys(workload.port for workload in selected.workloads))
        if not ports:
            continue
        name = f"{prefix}.{direction.key.upper()}"
        acls = list(text.isolation(direction.acl, name))
        if direction is INGRESS:
            acls += from_addresses(name, [*probes, *_own_services(ports, services)])
        rows.append({"name": name, "ports": list(ports), "acls": acls})
    return rows


def _own_services(isolated: Container[str], services: Sequence[KnownService]) -> set[Any]:
    """Return the addresses through which workloads reach themselves, which no policy can forbid.

    Only such packets have the cluster IP of a service as their source. Since OVN 23.03, rules for egress do not apply
    to them.
    """
    addresses: set[Any] = set()
    for service in services:
        if any(backend.port in isolated for backend in service.backends):
            addresses.update(service.addresses)
    return addresses


def from_addresses(group: str, addresses: Iterable[Any]) -> Iterator[Row]:
    """Return the ACLs that allow all packets from some addresses to the workloads of a port group."""
    known = set(addresses)
    for version in (4, 6):
        of_version = sorted(address for address in known if address.version == version)
        if of_version:
            yield text.rule(INGRESS.acl, group, [one_of(f"ip{version}.src", [str(address) for address in of_version])])


def _directions(policy: Manifest) -> list[Direction]:
    """Return the directions that a policy is about, with the defaults of Kubernetes."""
    types = listed(policy.spec.get("policyTypes"))
    if not types:
        return [INGRESS, EGRESS] if policy.spec.get("egress") else [INGRESS]
    for kind in types:
        expect(
            kind in ("Ingress", "Egress"), f"{policy.place}.policyTypes", f"{excerpt(kind)} must be Ingress or Egress"
        )
    return [INGRESS if kind == "Ingress" else EGRESS for kind in types]


class PolicyRules:
    """The rules of a policy in one direction."""

    def __init__(
        self, cluster: Cluster, groups: PolicyGroups, direction: Direction, namespace: str, selected: Selection
    ) -> None:
        self._cluster = cluster
        self._groups = groups
        self._direction = direction
        self._namespace = namespace
        self._selected = selected

    def acls(self, given: Any, place: str) -> list[tuple[str, Row]]:
        """Return the ACLs of a rule, each with its port group. Peers and ports that are not given mean all."""
        rule = fields(given, (self._direction.peers, "ports"), place)
        blocks: list[str] = []
        peers: Optional[list[Selection]] = None
        if given_peers := _entries(rule, self._direction.peers, place):
            blocks, peers = self._peers(given_peers, f"{place}.{self._direction.peers}")
        numbers, names = _ports(_entries(rule, "ports", place), f"{place}.ports")
        group = self._groups.name(self._selected)
        matches = []
        others = "" if peers is None else self._others([self._groups.name(peer) for peer in peers], blocks)
        if others is not None and (numbers or not names):
            matches.append((group, [any_of(numbers) if numbers else "", others]))
        for known_protocol, port_name in names:
            matches += self._named(known_protocol, port_name, peers, others)
        return [(holder, text.rule(self._direction.acl, holder, terms)) for holder, terms in matches]

    def _peers(self, given: list[Any], place: str) -> tuple[list[str], list[Selection]]:
        """Return the parts of the match for the networks among some peers, and the selections that have workloads."""
        blocks = []
        selections = []
        for index, entry in enumerate(given):
            peer = self._peer(entry, f"{place}[{index}]")
            if isinstance(peer, str):
                blocks.append(peer)
            elif peer.workloads:
                selections.append(peer)
        return blocks, selections

    def _peer(self, given: Any, place: str) -> str | Selection:
        """Return the part of the match about the addresses of a peer, or the workloads that it selects."""
        peer = fields(given, ("ipBlock", "podSelector", "namespaceSelector"), place)
        expect(bool(peer), place, "must have ipBlock, podSelector or namespaceSelector")
        if "ipBlock" in peer:
            expect(len(peer) == 1, place, "ipBlock cannot be combined with selectors")
            return _block(peer["ipBlock"], self._direction.field, self._cluster.aliases, f"{place}.ipBlock")
        return self._cluster.select(peer.get("podSelector", {}), peer.get("namespaceSelector", self._namespace), place)

    def _others(self, names: Sequence[str], blocks: Sequence[str] = ()) -> Optional[str]:
        """Return the part of the match for a peer in one of these port groups or networks; `None` if there are none."""
        terms = list(blocks)
        if names:
            for version in (4, 6):
                address_sets = [f"${name}_ip{version}" for name in dict.fromkeys(names)]
                terms.append(one_of(f"ip{version}.{self._direction.field}", address_sets))
        return any_of(terms) if terms else None

    def _named(
        self, protocol: str, name: str, peers: Optional[Sequence[Selection]], others: Optional[str]
    ) -> Iterator[tuple[str, list[str]]]:
        """Return the port group and the match for each number that workloads at the receiving end give to a port."""
        if self._direction is INGRESS:
            selections: Sequence[Selection] = [self._selected]
        elif peers is None:
            selections = [self._cluster.whole()]
        else:
            selections = peers
        receivers: dict[int, list[str]] = defaultdict(list)
        for selection in selections:
            for number, group in self._groups.by_number(selection, name, protocol).items():
                receivers[number].append(group)
        for number, groups in sorted(receivers.items()):
            match = f"{protocol}.dst == {number}"
            if self._direction is EGRESS:
                yield self._groups.name(self._selected), [match, self._others(groups) or ""]
            elif others is not None:
                yield groups[0], [match, others]


def _ports(ports: Iterable[Any], place: str) -> tuple[list[str], list[tuple[str, str]]]:
    """The parts of the match for numbers and protocols, and the names of ports with their protocols."""
    numbers = []
    names = []
    for index, given in enumerate(ports):
        at = f"{place}[{index}]"
        content = fields(given, ("protocol", "port", "endPort"), at)
        transport = protocol(content, at)
        first = content.get("port")
        last = content.get("endPort")
        if isinstance(first, str) and not first.isdigit():
            expect(last is None, f"{at}.endPort", "needs a number as port")
            names.append((transport, first))
        elif last is not None:
            least = port(needed_field(content, "port", at), f"{at}.port")
            expect(least <= port(last, f"{at}.endPort"), f"{at}.endPort", f"must not be less than {least}")
            numbers.append(text.port_range(f"{transport}.dst", least, int(last)))
        elif first is None:
            numbers.append(transport)
        else:
            numbers.append(f"{transport}.dst == {port(first, f'{at}.port')}")
    return numbers, [*dict.fromkeys(names)]


def _block(given: Any, field: str, aliases: Mapping[Any, Any], place: str) -> str:
    """The part of the match for a network without its exceptions.

    What it says about a node also applies to the node's alias.
    """
    block = fields(given, ("cidr", "except"), place)
    whole = network(needed_field(block, "cidr", place), f"{place}.cidr")
    exceptions = [network(entry, f"{place}.except") for entry in listed(block.get("except"))]
    for exception in exceptions:
        is_part = exception.version == whole.version and exception.subnet_of(whole)
        expect(is_part, f"{place}.except", f"{exception} must be a part of {whole}")
    added, removed = _differing_aliases(whole, exceptions, aliases)

    name = f"ip{whole.version}"
    match = name if whole.prefixlen == 0 else f"{name}.{field} == {whole}"
    if exceptions:
        terms = [f"{name}.{field} != {excepted}" for excepted in (*exceptions, *removed)]
        match = f"({match} && {' && '.join(terms)})"
    if added:
        return any_of([match, one_of(f"{name}.{field}", added)])
    return match


def _differing_aliases(whole: Any, exceptions: list[Any], aliases: Mapping[Any, Any]) -> tuple[list[str], list[str]]:
    """Return the aliases to add to a network, since it has their node, and those to remove, since it excepts it."""

    def is_excepted(ip: Any) -> bool:
        return any(ip in exception for exception in exceptions)

    added = []
    removed = []
    for node, alias in aliases.items():
        has_alias = alias in whole and not is_excepted(alias)
        if is_excepted(node):
            if has_alias:
                removed.append(str(alias))
        elif node in whole and not has_alias:
            added.append(str(alias))
    return added, removed
