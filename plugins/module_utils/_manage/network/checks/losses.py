# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare a stored network with its new definition, and name the workloads, addresses and protections it loses."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping
from enum import Enum, IntEnum
from functools import cached_property
from itertools import chain, product

from ...._base.address_ranges import AddressRanges
from ...._base.addresses import subnet_of, text_of, version_of_text
from ...._base.diagnostic import Diagnostic
from ...._base.text import few
from ...._ovn.match.acl_terms import STOPS
from ...._ovn.network.generated import router_filter_of
from ...._ovn.network.names import internal_group_of
from ...._ovn.network.records import OFF, WorkloadRecord
from ...._ovn.network.rows import PORTS
from ...._ovn.network.rule_marks import any_rule_of, mark_of
from ...._ovn.network.rule_records import RuleRecord
from ...._ovn.network.rule_text import rule_text
from ...._ovn.network.stored import listeners_of
from ...._ovn.values import listed
from ...security_groups.text import Row
from ..allocation.renames import group_successors
from ..allocation.subnet_identity import earlier_names
from ..definition.model import Balancer, Subnet, Workload, segment_of
from ..generate.compile import CompiledNetwork
from ..generate.excepted_listeners import closed_listeners
from .narrowed_deny_rules import DenyRuleComparison
from .prune_limit import removed_workloads
from .widened_rules import widenings


class Reach(IntEnum):
    """How far a subnet is connected. Each level is more open than the one before."""

    ISOLATED = 0
    NONE = 1
    NAT = 2
    ROUTED = 3


class Loss(Enum):
    """What a task takes from a network. The value continues the words "the task"."""

    WORKLOADS = "removes workloads"
    SUBNETS = "removes subnets"
    UPLINK = "disconnects the uplink from the switch"
    OUTSIDE_ADDRESSES = "releases external addresses"
    ADDRESSES = "takes addresses from workloads"
    LISTENERS = "closes ports of load balancers or forwards"
    EXCEPTED = "closes load balancers or forwards that an existing rule excepts"
    INSIDE_PORTS = "changes the inside port of load balancers or forwards"
    BACKENDS = "takes all backends from load balancers"
    ROUTED = "takes the external addresses from routed subnets"
    ROUTES = "removes routes"
    PEERS = "disconnects peers"
    DHCP = "turns off DHCP in subnets"
    NAMES = "removes DNS names"
    GROUPS = "removes all rules of security groups"
    PORTS = "renames the ports of workloads, which then need a new attachment"
    FILTERING = "takes the last security group from workloads, so that nothing filters them"
    PORT_SECURITY = "turns off the port security of workloads"
    PLACEMENT = "lets any chassis run workloads"
    RULE_LIMITS = "widens rules of security groups"
    DENY_RULES = "removes or narrows rules that drop or reject"
    DENYING_GROUPS = "takes workloads out of groups that drop or reject"
    DROP_RULES = "removes rules of document that drop"
    INSIDE_ONLY = "moves internal load balancers to the uplink, where outside hosts reach them"
    SEPARATION = "opens subnets"
    PEER_LIMITS = "widens the links to peers"
    SEGMENTS = "moves subnets to another physical network or VLAN"


class NetworkComparison:
    """Finds the losses of one task.

    :param keeps_chassis: the task leaves the chassis of existing ports as they are.
    """

    def __init__(self, compiled: CompiledNetwork, keeps_chassis: bool) -> None:
        self.stored = compiled.stored
        self.assigned = compiled.assigned
        self.network = compiled.network
        self.allocation = compiled.allocation
        self.site = compiled.site
        self.rows = compiled.rows
        self.keeps_chassis = keeps_chassis
        self._earlier_names = earlier_names(self.network, self.stored)

    def losses(self) -> dict[Loss, list[str]]:
        """Return the names of all that the network loses."""
        gone = set(removed_workloads(self.network, self.assigned))
        closed, redirected = self._changed_listeners()
        reach = [*self._changed_reach()]
        opened = [f"{name} (from {old.name.lower()} to {new.name.lower()})" for name, old, new in reach if new > old]
        names: dict[Loss, Iterable[str]] = {
            Loss.WORKLOADS: gone,
            Loss.SUBNETS: self._removed_subnets(),
            Loss.UPLINK: self._left_switch(),
            Loss.OUTSIDE_ADDRESSES: [*self._released("uplink"), *self._released("floating_ips")],
            Loss.ADDRESSES: self._released("workloads", except_of=gone),
            Loss.LISTENERS: closed,
            Loss.EXCEPTED: self._newly_excepted_listeners(),
            Loss.INSIDE_PORTS: redirected,
            Loss.BACKENDS: self._emptied_balancers(),
            Loss.ROUTED: [name for name, old, _new in reach if old is Reach.ROUTED],
            Loss.ROUTES: self._removed_routes(),
            Loss.PEERS: self.stored.peers.keys() - self.network.peers.keys(),
            Loss.DHCP: self._subnets_without_dhcp(),
            Loss.NAMES: self._removed_names(),
            Loss.GROUPS: self._emptied_groups(),
            Loss.PORTS: self._renamed_ports(),
            Loss.FILTERING: self._unfiltered_workloads(),
            Loss.PORT_SECURITY: self._unsecured_workloads(),
            Loss.PLACEMENT: self._unpinned_workloads(),
            Loss.RULE_LIMITS: self._widened_rules(),
            Loss.DENY_RULES: self._lost_deny_rules(),
            Loss.DENYING_GROUPS: self._workloads_without_deny_rules(),
            Loss.DROP_RULES: self._removed_drop_rules(),
            Loss.INSIDE_ONLY: self._published_balancers(),
            Loss.SEPARATION: opened,
            Loss.PEER_LIMITS: self._widened_links(),
            Loss.SEGMENTS: self._moved_subnets(),
        }
        losses = {loss: sorted(set(lost)) for loss, lost in names.items()}
        return {loss: lost for loss, lost in losses.items() if lost}

    def _removed_subnets(self) -> Iterator[str]:
        new_names = {old: name for name, old in self._earlier_names.items()}
        for name, old in self.stored.subnets.items():
            if name not in new_names:
                yield name
                continue
            new = self.network.subnets[new_names[name]].cidrs.values()
            for cidr in filter(None, map(subnet_of, old.cidr)):
                if not any(other.has(cidr.first) and other.has(cidr.last) for other in new):
                    yield f"{cidr.text} of {name}"

    def _left_switch(self) -> Iterator[str]:
        old = self.assigned.switch
        physical = self.site.physical
        if old and physical is None:
            yield old
        elif old and physical and physical.switch != old:
            yield f"{old} (now {physical.switch})"

    def _released(self, section: str, except_of: Container[str] = ()) -> Iterator[str]:
        """Find the addresses in one section of the result `addresses` that the network gives up."""
        kept = set()
        for (kind, _name), addresses in self.allocation.addresses.items():
            if kind == section:
                kept.update(addresses)
        for (kind, name), held in self.assigned.held.items():
            if kind != section or name in except_of:
                continue
            for address in map(text_of, held.addresses):
                if address not in kept:
                    yield f"{address} of {name or 'the router'}"

    def _changed_listeners(self) -> tuple[list[str], list[str]]:
        """Return the listeners that nothing serves any more, and those that lead to another port.

        A listener is an address with a port. Names of load balancers and forwards do not count.
        """
        new_ports = {}
        for row in self._new_rows("load_balancers"):
            new_ports.update({listener.endpoint: listener.backend_ports for listener in listeners_of(row)})
        closed = []
        redirected = []
        for old in self.stored.listeners:
            ports = new_ports.get(old.endpoint)
            if ports is None:
                closed.append(f"{old.endpoint} of {old.name}")
            elif ports and old.backend_ports and ports != old.backend_ports:
                redirected.append(f"{old.endpoint} of {old.name}")
        return closed, redirected

    def _newly_excepted_listeners(self) -> Iterator[str]:
        """Find existing listeners that an unchanged rule has let through until now."""
        existing = {listener.address for listener in self.stored.listeners}
        known_rules = set(self.stored.rule_of_acl.values())
        matches = [acl.values["match"] for acl in self.stored.rows.own("ACL") if acl.values["action"] in STOPS]
        for rule, listener, ports, _workloads in closed_listeners(self.network, self.allocation):
            was_closed = any(listener.term(ports) in match for match in matches)
            if not was_closed and listener.address in existing and rule.record in known_rules:
                yield f"{listener.key} for group {rule.group}"

    def _emptied_balancers(self) -> Iterator[str]:
        served = {name for name, old in self.stored.balancers.items() if old.backends}
        for balancer in self.network.balancers:
            if not balancer.backends and balancer.name in served:
                yield balancer.name

    def _published_balancers(self) -> Iterator[str]:
        internal = {name for name, old in self.stored.balancers.items() if old.subnet}
        for balancer in self.network.balancers:
            is_public = not balancer.is_forward and not isinstance(balancer.link, Subnet)
            if is_public and (balancer.name in internal or balancer.was in internal):
                yield balancer.name

    def _removed_routes(self) -> Iterator[str]:
        kept = {subnet_of(str(route.get("ip_prefix"))) for route in self._new_below("logical_routers", "static_routes")}
        to_peers = set(chain.from_iterable(peer.cidr for peer in self.stored.peers.values()))
        for prefix in self.stored.route_prefixes - to_peers:
            if subnet_of(prefix) not in kept and not prefix.endswith("/0"):
                yield prefix

    def _subnets_without_dhcp(self) -> Iterator[str]:
        for name, subnet in self.network.subnets.items():
            old = self.stored.subnets.get(self._earlier_names.get(name, ""))
            if subnet.dhcp is None and not subnet.dhcp_servers and old and old.dhcp != OFF:
                yield name

    def _removed_names(self) -> set[str]:
        removed: set[str] = set()
        for workload in self.stored.workloads.values():
            removed.update(workload.names)
        for balancer in self.stored.balancers.values():
            removed.update(balancer.names)
        hosts: list[Workload | Balancer] = [*self.network.workloads.values(), *self.network.balancers]
        for host in hosts:
            removed -= {host.name.lower(), *host.names}
        return removed

    def _widened_links(self) -> Iterator[str]:
        for name, old in self.stored.peers.items():
            if name not in self.network.peers:
                continue
            new = self.network.peers[name]
            addresses = AddressRanges.of_texts(old.cidr)
            added = [f"its addresses {cidr.text}" for cidr in new.cidrs if not addresses.has(cidr.text)]
            for subnet in new.subnets:
                if self._earlier_names.get(subnet.name) not in old.subnets:
                    added.append(f"subnet {subnet.name}")
            if added:
                yield f"{name} (now also {', '.join(added)})"

    @cached_property
    def _successors(self) -> dict[str, str]:
        """The new name of each security group that remains."""
        ports = {}
        for group in self.network.rules:
            ports[group] = frozenset(workload.port for workload in self.network.members(group))
        return group_successors(self.stored, ports)

    def _emptied_groups(self) -> Iterator[str]:
        for group, old in self.stored.groups.items():
            successor = self._successors.get(group, group)
            if old.rules and not self.network.rules.get(successor) and not self._new_rules.get(group):
                yield group

    def _renamed_ports(self) -> Iterator[str]:
        for port, name in self.assigned.ports.items():
            if name in self.network.workloads and self.network.workloads[name].port != port:
                yield name

    @cached_property
    def _existing_workloads(self) -> list[tuple[Workload, WorkloadRecord]]:
        """Each workload that exists already, with its stored record."""
        port_of = {name: port for port, name in self.assigned.ports.items()}
        by_port = {old.port: old for old in self.stored.workloads.values()}
        pairs = []
        for name, workload in self.network.workloads.items():
            port = self.stored.rows.named(PORTS, port_of.get(name) or port_of.get(workload.was or "") or workload.port)
            if port and port.name in self.assigned.ports:
                pairs.append((workload, by_port.get(port.name) or self.stored.workload_of(port)))
        return pairs

    def _unfiltered_workloads(self) -> Iterator[str]:
        return (workload.name for workload, old in self._existing_workloads if old.groups and not workload.groups)

    def _unsecured_workloads(self) -> Iterator[str]:
        for workload, old in self._existing_workloads:
            if workload.permitted is None and old.port_security != OFF:
                yield workload.name

    def _unpinned_workloads(self) -> Iterator[str]:
        if self.keeps_chassis:
            return
        options = {port.get("name"): port.get("options") or {} for port in self._new_below("logical_switches", "ports")}
        for workload, old in self._existing_workloads:
            if old.chassis and "requested-chassis" not in options[workload.port]:
                yield workload.name

    @cached_property
    def _new_rules(self) -> dict[str, set[RuleRecord]]:
        """The rules in the new rows. Renamed groups have their old names here, so that rules can be compared."""
        groups = {self.network.names.security_group(new): old for old, new in self._successors.items()}
        groups.update(self.stored.security_groups)
        rules = {}
        for row in self._new_rows("port_groups"):
            if row.get("name") in groups:
                decoded = [any_rule_of(acl, row["name"], groups) for acl in listed(row.get("acls"))]
                rules[groups[row["name"]]] = set(filter(None, decoded))
        return rules

    def _widened_rules(self) -> Iterator[str]:
        resolve = DenyRuleComparison(self.network, self.allocation).addresses_of
        for group, rules in self._new_rules.items():
            for how in widenings(self.stored.groups[group].rules, rules, resolve):
                yield f"{group} ({how})"

    @cached_property
    def _old_deny_rules(self) -> set[RuleRecord]:
        return {rule for rule in self.stored.rule_of_acl.values() if rule.denies}

    def _lost_deny_rules(self) -> Iterator[str]:
        comparison = DenyRuleComparison(self.network, self.allocation)
        for rule in self._old_deny_rules:
            if not comparison.is_kept(rule, [self._successors.get(rule.group, rule.group)]):
                yield f"{rule.group} ({rule_text(rule.without_remarks(), {})})"

    def _workloads_without_deny_rules(self) -> Iterator[str]:
        """Find the workloads that leave a group with a deny rule, and have no other group with this deny rule."""
        comparison = DenyRuleComparison(self.network, self.allocation)
        for rule in self._old_deny_rules:
            if rule.group not in self.network.rules:
                continue
            for workload, old in self._existing_workloads:
                leaves = rule.group in old.groups and rule.group not in workload.groups
                if leaves and not comparison.is_kept(rule, workload.groups):
                    yield f"{workload.name} ({rule.group})"

    def _removed_drop_rules(self) -> list[str]:
        old_matches = self._raw_drop_matches()
        if not old_matches:
            return []
        rules = [
            *self._new_below("port_groups", "acls"),
            *self._new_below("logical_switches", "acls"),
            *self._new_below("logical_routers", "policies"),
        ]
        kept = {_single_spaced(str(rule.get("match"))) for rule in rules if rule.get("action") in STOPS}
        return [match for match in old_matches if _single_spaced(match) not in kept]

    def _raw_drop_matches(self) -> list[str]:
        """Return the matches of the existing ACLs and policies that drop, and that come from `document`."""
        rules = []
        for acl in self.stored.rows.own("ACL"):
            is_internal = acl.parent and internal_group_of(self.stored.name, acl.parent.name)
            if not is_internal and not mark_of(acl.values):
                rules.append(acl.values)
        for policy in self.stored.rows.own("Logical_Router_Policy"):
            if not router_filter_of(self.stored.names, policy.values):
                rules.append(policy.values)
        return [rule["match"] for rule in rules if rule["action"] in STOPS]

    def _changed_reach(self) -> Iterator[tuple[str, Reach, Reach]]:
        """Return each address range whose connection changes, with the old and the new one.

        Without an uplink before and after, only isolation counts.
        """
        keeps_uplink = self.assigned.switch is not None and self.network.uplink is not None
        for name, subnet in self.network.subnets.items():
            stored = self.stored.subnets.get(self._earlier_names.get(name, ""))
            if stored is None or stored.physical or subnet.segment:
                continue
            for (version, cidr), earlier in product(subnet.cidrs.items(), stored.cidr):
                if version_of_text(earlier) == version:
                    old = _reach(stored.isolated, self.stored.outside(earlier))
                    new = _reach(subnet.isolated, self._outside(subnet, version))
                    if old is not new and (keeps_uplink or old is Reach.ISOLATED):
                        yield f"{cidr.text} of {name}", old, new

    def _outside(self, subnet: Subnet, version: int) -> str:
        """Return a subnet's way to the outside, which needs an uplink with this IP version."""
        uplink = self.network.uplink
        return "none" if uplink and version not in uplink.cidrs else subnet.outside[version]

    def _moved_subnets(self) -> Iterator[str]:
        for name, old in self._earlier_names.items():
            if segment_of(self.stored.subnets[old]) != self.network.subnets[name].segment:
                yield name

    def _new_rows(self, table: str) -> list[Row]:
        return listed(self.rows.document.get(table))

    def _new_below(self, table: str, option: str) -> Iterator[Row]:
        for parent in self._new_rows(table):
            yield from listed(parent.get(option))


def _reach(is_isolated: bool, outside: str) -> Reach:
    return Reach.ISOLATED if is_isolated else Reach[outside.upper()]


def _single_spaced(match: str) -> str:
    return " ".join(match.split())


def loss_warnings(network: str, losses: Mapping[Loss, list[str]]) -> list[Diagnostic]:
    """Return one warning about all that a network loses, if there is anything."""
    if not losses:
        return []
    clauses = [f"{loss.value}: {few(names)}" for loss, names in losses.items()]
    return [Diagnostic("network_loss", f"network {network}", f"the task {'; it '.join(clauses)}.")]
