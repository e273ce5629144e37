# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a network loses by its new options, by name: workloads, subnets, outside addresses and protections. Pure."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping
from dataclasses import dataclass
from enum import Enum
from functools import cached_property

from ..._base.addresses import subnet_of, text_of
from ..._base.errors import few
from ..._ovn import marks
from ..._ovn.values import listed
from ..security_groups.text import Row
from .choices import Choices
from .compile import SiteFacts
from .exposure import Exposure, Reach, reach_of
from .filters import DROPPING_GROUPS
from .guard import removed_workloads
from .model import DesiredNetwork, Subnet, Workload
from .own import Own
from .policies import is_generated
from .raw import SourcedDocument
from .rule_changes import widenings


class Loss(Enum):
    """What a task takes from a network. The value continues the words "the task"."""

    WORKLOADS = "removes workloads"
    SUBNETS = "removes subnets"
    UPLINK = "disconnects the uplink from the switch"
    OUTSIDE_ADDRESSES = "releases outside addresses"
    ADDRESSES = "takes addresses from workloads"
    LISTENERS = "closes ports of load balancers or forwards"
    INSIDE_PORTS = "changes the inside port of load balancers or forwards"
    BACKENDS = "takes all backends from load balancers"
    ROUTED = "takes the outside addresses from routed subnets"
    ROUTES = "removes routes"
    GROUPS = "removes all rules of security groups"
    PORTS = "renames the ports of workloads, which then need a new attachment"
    FILTERING = "takes the last security group from workloads, so that nothing filters them"
    PORT_SECURITY = "turns off the port security of workloads"
    PLACEMENT = "lets any chassis run workloads"
    RULE_LIMITS = "widens rules of security groups"
    DROP_RULES = "removes rules of document that drop"
    INSIDE_ONLY = "moves internal load balancers to the uplink, where outside hosts reach them"
    SEPARATION = "opens subnets"
    SEGMENTS = "moves subnets to another physical network or VLAN"


@dataclass(frozen=True)
class NetworkComparison:
    """A network before a task (`own`, `exposure`), and after it.

    :param keeps_chassis: the task leaves the chassis of existing ports as they are.
    """

    own: Own
    exposure: Exposure
    network: DesiredNetwork
    choices: Choices
    site: SiteFacts
    rows: SourcedDocument
    keeps_chassis: bool

    def losses(self) -> dict[Loss, list[str]]:
        """Return the names of all that the network loses."""
        gone = set(removed_workloads(self.network, self.own))
        closed, redirected = self._changed_listeners()
        reach = [*self._changed_reach()]
        names: dict[Loss, Iterable[str]] = {
            Loss.WORKLOADS: gone,
            Loss.SUBNETS: self._removed_subnets(),
            Loss.UPLINK: self._left_switch(),
            Loss.OUTSIDE_ADDRESSES: [*self._released("uplink"), *self._released("floating_ips")],
            Loss.ADDRESSES: self._released("workloads", except_of=gone),
            Loss.LISTENERS: closed,
            Loss.INSIDE_PORTS: redirected,
            Loss.BACKENDS: self._emptied_balancers(),
            Loss.ROUTED: [name for name, old, _new in reach if old is Reach.ROUTED],
            Loss.ROUTES: self._removed_routes(),
            Loss.GROUPS: self._emptied_groups(),
            Loss.PORTS: self._renamed_ports(),
            Loss.FILTERING: self._unfiltered_workloads(),
            Loss.PORT_SECURITY: self._unsecured_workloads(),
            Loss.PLACEMENT: self._unpinned_workloads(),
            Loss.RULE_LIMITS: self._widened_rules(),
            Loss.DROP_RULES: self._removed_drop_rules(),
            Loss.INSIDE_ONLY: self._published_balancers(),
            Loss.SEPARATION: [
                f"{name} (from {old.name.lower()} to {new.name.lower()})" for name, old, new in reach if new > old
            ],
            Loss.SEGMENTS: self._moved_subnets(),
        }
        losses = {loss: sorted(set(lost)) for loss, lost in names.items()}
        return {loss: lost for loss, lost in losses.items() if lost}

    def _removed_subnets(self) -> Iterator[str]:
        for name, cidrs in self.own.subnets.items():
            if name not in self.network.subnets:
                yield name
                continue
            new = self.network.subnets[name].cidrs.values()
            for cidr in filter(None, map(subnet_of, cidrs)):
                if not any(other.has(cidr.first) and other.has(cidr.last) for other in new):
                    yield f"{cidr.text} of {name}"

    def _left_switch(self) -> Iterator[str]:
        old, physical = self.own.holdings.switch, self.site.physical
        if old and physical is None:
            yield old
        elif old and physical and physical.switch != old:
            yield f"{old} (now {physical.switch})"

    def _released(self, section: str, except_of: Container[str] = ()) -> Iterator[str]:
        """Find the addresses in one section of the result `addresses` that the network gives up."""
        kept = {
            address
            for (kind, _name), addresses in self.choices.addresses.items()
            if kind == section
            for address in addresses
        }
        for (kind, name), held in self.own.holdings.held.items():
            if kind == section and name not in except_of:
                yield from (
                    f"{address} of {name or 'the router'}"
                    for address in map(text_of, held.addresses)
                    if address not in kept
                )

    def _changed_listeners(self) -> tuple[list[str], list[str]]:
        """Return the addresses and ports that no load balancer or forward serves any more, and those that lead to
        another port.

        Names do not count.
        """
        new = {
            (vip, row.get("protocol") or "tcp"): backends
            for row in self._new_rows("load_balancers")
            for vip, backends in (row.get("vips") or {}).items()
        }
        closed, redirected = [], []
        for row in self.exposure.balancers:
            protocol, ids = row["protocol"] or "tcp", row["external_ids"]
            name = ids.get(marks.LOAD_BALANCER) or ids.get(marks.WORKLOAD) or row["name"]
            for vip, backends in row["vips"].items():
                if (vip, protocol) not in new:
                    closed.append(f"{vip}/{protocol} of {name}")
                elif backends and new[vip, protocol] and _last_port(backends) != _last_port(str(new[vip, protocol])):
                    redirected.append(f"{vip}/{protocol} of {name}")
        return closed, redirected

    def _emptied_balancers(self) -> Iterator[str]:
        served = {
            row["external_ids"].get(marks.LOAD_BALANCER) for row in self.exposure.balancers if any(row["vips"].values())
        }
        return (
            balancer.name for balancer in self.network.balancers if not balancer.backends and balancer.name in served
        )

    def _published_balancers(self) -> Iterator[str]:
        inside = {
            row["external_ids"].get(marks.LOAD_BALANCER)
            for row in self.exposure.balancers
            if marks.SUBNET in row["external_ids"]
        }
        for balancer in self.network.balancers:
            if (
                not balancer.is_forward
                and not isinstance(balancer.link, Subnet)
                and not inside.isdisjoint((balancer.name, balancer.was))
            ):
                yield balancer.name

    def _removed_routes(self) -> Iterator[str]:
        routes = [
            route for router in self._new_rows("logical_routers") for route in listed(router.get("static_routes"))
        ]
        kept = {subnet_of(str(route.get("ip_prefix"))) for route in routes}
        return (
            prefix for prefix in self.exposure.routes if subnet_of(prefix) not in kept and not prefix.endswith("/0")
        )

    @cached_property
    def _successors(self) -> dict[str, str]:
        """Return the new port group of each security group that has one.

        A new group with the same workloads is the old one with another name.
        """
        old = self.exposure.security_groups()
        new = {
            row["external_ids"][marks.SECURITY_GROUP]: row
            for row in self._new_rows("port_groups")
            if marks.SECURITY_GROUP in (row.get("external_ids") or ())
        }
        by_members = {
            frozenset(map(str, listed(row.get("ports")))): row["name"] for group, row in new.items() if group not in old
        }
        successors = {}
        for group, port_group in old.items():
            members = frozenset(self.own.ports.get(uuid, "") for uuid in self.exposure.groups[port_group]["ports"])
            if group in new:
                successors[group] = port_group
            elif members in by_members:
                successors[group] = by_members[members]
        return successors

    def _emptied_groups(self) -> Iterator[str]:
        for group, port_group in self.exposure.security_groups().items():
            if self.exposure.rules_of(port_group) and not self._new_acls(self._successors.get(group, port_group)):
                yield group

    def _renamed_ports(self) -> Iterator[str]:
        for port, name in self.own.holdings.ports.items():
            if name in self.network.workloads and self.network.workloads[name].port != port:
                yield name

    def _old_ports(self) -> Iterator[tuple[Workload, str]]:
        """Return each workload that exists already, with the name of its port until now."""
        port_of = {name: port for port, name in self.own.holdings.ports.items()}
        for name, workload in self.network.workloads.items():
            port = port_of.get(name) or port_of.get(workload.was or "") or workload.port
            if port in self.own.holdings.ports:
                yield workload, port

    def _unfiltered_workloads(self) -> Iterator[str]:
        default_deny = self.exposure.groups.get(self.network.group("sg"), {})
        filtered = {self.own.ports.get(uuid) for uuid in default_deny.get("ports", ())}
        return (workload.name for workload, port in self._old_ports() if not workload.groups and port in filtered)

    def _unsecured_workloads(self) -> Iterator[str]:
        return (
            workload.name
            for workload, port in self._old_ports()
            if workload.permitted is None and port not in self.own.unsecured
        )

    def _unpinned_workloads(self) -> Iterator[str]:
        if self.keeps_chassis or not self.exposure.pinned:
            return
        options = {
            port.get("name"): port.get("options") or {}
            for switch in self._new_rows("logical_switches")
            for port in listed(switch.get("ports"))
        }
        for workload, port in self._old_ports():
            if port in self.exposure.pinned and "requested-chassis" not in options[workload.port]:
                yield workload.name

    def _widened_rules(self) -> Iterator[str]:
        old = self.exposure.security_groups()
        for group, port_group in self._successors.items():
            yield from (
                f"{group} ({how})" for how in widenings(self.exposure.rules_of(old[group]), self._new_acls(port_group))
            )

    def _removed_drop_rules(self) -> Iterator[str]:
        generated = {
            acl["_uuid"] for purpose in DROPPING_GROUPS for acl in self.exposure.rules_of(self.network.group(purpose))
        }
        old = [
            acl
            for uuid, acl in self.exposure.acls.items()
            if acl["action"] in ("drop", "reject") and uuid not in generated
        ]
        old += [policy for policy in self.exposure.dropping if not is_generated(self.network, policy["match"])]
        parents = (
            [row for table in ("port_groups", "logical_switches", "logical_routers") for row in self._new_rows(table)]
            if old
            else []
        )
        rules = [rule for parent in parents for option in ("acls", "policies") for rule in listed(parent.get(option))]
        kept = {" ".join(str(rule.get("match")).split()) for rule in rules if rule.get("action") in ("drop", "reject")}
        return (rule["match"] for rule in old if " ".join(rule["match"].split()) not in kept)

    def _changed_reach(self) -> Iterator[tuple[str, Reach, Reach]]:
        """Return each address range whose connection changes, with the old and the new one.

        Without an uplink before and after, only isolation counts.
        """
        keeps_uplink = self.own.holdings.switch is not None and self.network.uplink is not None
        for name, subnet in self.network.subnets.items():
            if subnet.segment or self.network.localnet(name) in self.exposure.segments:
                continue
            for version, cidr in subnet.cidrs.items():
                if cidr.text in self.own.subnets.get(name, ()):
                    old, new = self.exposure.reach(name, cidr.text), reach_of(subnet, version)
                    if old is not new and (keeps_uplink or old is Reach.ISOLATED):
                        yield f"{cidr.text} of {name}", old, new

    def _moved_subnets(self) -> Iterator[str]:
        for name, subnet in self.network.subnets.items():
            if name in self.own.subnets and self.exposure.segments.get(self.network.localnet(name)) != subnet.segment:
                yield name

    def _new_rows(self, table: str) -> list[Row]:
        return listed(self.rows.document.get(table))

    def _new_acls(self, port_group: str) -> list[Row]:
        return [
            acl
            for row in self._new_rows("port_groups")
            if row.get("name") == port_group
            for acl in listed(row.get("acls"))
        ]


def _last_port(backends: str) -> str:
    return backends.rpartition(":")[2]


def loss_warning(network: str, losses: Mapping[Loss, list[str]]) -> str:
    """Return the sentence about what a network loses; empty if there is nothing."""
    clauses = [f"{loss.value}: {few(names)}" for loss, names in losses.items()]
    return f"network {network}: the task {'; it '.join(clauses)}." if clauses else ""
