# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decode the rows of a network into records. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import Any, Optional

from ..._base.addresses import ips_of, macs_of, split_endpoint, without_host_prefix
from .. import marks
from .generated import is_audit, is_default_deny
from .links import ANY_LINK_LOCAL, decode_subnets, decode_uplink, hidden_cidrs, in_order
from .peer_consents import PeerConsent, consents_of
from .records import (
    OFF,
    BalancerRecord,
    GroupRecord,
    NetworkRecords,
    PeerRecord,
    PortForward,
    StoredListener,
    SubnetRecord,
    Texts,
    UnmatchedRecord,
    UplinkRecord,
    WorkloadRecord,
)
from .row_marks import BalancerMarks, balancer_marks, security_group_name, workload_name
from .rows import PORTS, ROUTER_PORTS, NetworkRow, NetworkRows
from .rule_marks import any_rule_of
from .rule_records import RuleRecord


class StoredNetwork:
    """A network as the Northbound stores it. Each part is decoded when it is first needed.

    The records follow the columns that have an effect rather than the marks, so they show manual changes.
    """

    def __init__(self, rows: NetworkRows) -> None:
        self.rows = rows
        self.name = rows.network
        self.names = rows.names

    @property
    def exists(self) -> bool:
        """Whether the `network` module has created the owner's rows, and not the `topology` module."""
        return bool(self.subnets or (self.uplink and self.uplink.switch))

    @cached_property
    def records(self) -> NetworkRecords:
        """All records, except `unmatched` if it has its defaults."""
        return NetworkRecords(
            uplinks={"": self.uplink} if self.uplink else {},
            subnets=self.subnets,
            peers=self.peers,
            workloads=self.workloads,
            balancers=self.balancers,
            groups=self.groups,
            unmatched={} if self.unmatched == UnmatchedRecord() else {"": self.unmatched},
        )

    # -- links -------------------------------------------------------------------------

    @cached_property
    def uplink(self) -> Optional[UplinkRecord]:
        """The uplink, if the network has one."""
        return decode_uplink(self.rows, self.subnets)

    @cached_property
    def subnets(self) -> dict[str, SubnetRecord]:
        """The subnets by name."""
        return decode_subnets(self.rows, self._hidden_cidrs)

    @cached_property
    def _hidden_cidrs(self) -> dict[str, str]:
        return hidden_cidrs(self.rows)

    def outside(self, cidr: str) -> str:
        """Return the `outside` key for one CIDR of a subnet, in a network with an uplink."""
        return self._hidden_cidrs.get(cidr, "routed")

    @cached_property
    def routed_cidrs(self) -> dict[str, str]:
        """The CIDRs that the uplink routes without NAT, each with the name of its subnet."""
        routed = {}
        for name, subnet in self.subnets.items():
            if self.uplink and subnet.at_router:
                routed.update({cidr: name for cidr in subnet.cidr if self.outside(cidr) == "routed"})
        return routed

    @cached_property
    def consents(self) -> dict[str, PeerConsent]:
        """This network's side of each link, by peer."""
        consents = consents_of(port.values for port in self.rows.own(ROUTER_PORTS))
        return {consent.peer: consent for consent in consents.values()}

    @cached_property
    def peers(self) -> dict[str, PeerRecord]:
        """The peers by name."""
        return {
            name: PeerRecord(tuple(consent.cidrs), tuple(consent.subnets), tuple(consent.wanted))
            for name, consent in self.consents.items()
        }

    # -- workloads ---------------------------------------------------------------------

    @cached_property
    def workloads(self) -> dict[str, WorkloadRecord]:
        """The workloads by name."""
        return {name: self.workload_of(port) for name, port in self._workload_ports.items()}

    def workload_of(self, port: NetworkRow) -> WorkloadRecord:
        """Decode one port. If the `topology` module has created it, the workload has the port's name."""
        name = workload_name(port.ids) or port.name
        return WorkloadRecord(
            name=name,
            subnet=_subnet_of(port),
            address=in_order(ips_of(port.values["addresses"])),
            mac=" ".join(macs_of(port.values["addresses"])),
            port=port.name,
            groups=tuple(sorted(self._groups_by_port.get(port.uuid, ()))),
            port_security=_port_security(port),
            routes=_marked(port, marks.ROUTES),
            names=_marked(port, marks.NAMES),
            chassis=port.values["options"].get("requested-chassis", ""),
            on_demand=marks.ON_DEMAND in port.ids,
            floating_ip=in_order(self._floating_ips_by_workload.get(name, ())),
            forward=tuple(sorted(self._forwards.get(name, ()))),
            backend_of=tuple(sorted(self._balancers_by_backend.get(name, ()))),
        )

    def workload_at(self, address: str, subnet: str = "") -> Optional[str]:
        """Return the workload that has an address, as seen from a subnet or else from the router."""
        return self._holders.get((self._scope(subnet), address))

    @cached_property
    def floating_ips(self) -> dict[str, str]:
        """The inside address of each floating IP."""
        rules = [rule.values for rule in self.rows.own("NAT")]
        return {rule["external_ip"]: rule["logical_ip"] for rule in rules if rule["type"] == "dnat_and_snat"}

    @cached_property
    def _workload_ports(self) -> dict[str, NetworkRow]:
        return {name: port for port in self.rows.own(PORTS) if (name := workload_name(port.ids))}

    @cached_property
    def _holders(self) -> dict[tuple[str, str], str]:
        holders = {}
        for name, port in self._workload_ports.items():
            for address in ips_of(port.values["addresses"]):
                holders[self._scope(_subnet_of(port)), address] = name
        return holders

    def _scope(self, subnet: str) -> str:
        """Return where a subnet's addresses are unique. An isolated subnet can have the addresses of another one."""
        return subnet if subnet in self.subnets and self.subnets[subnet].isolated else ""

    @cached_property
    def _groups_by_port(self) -> dict[str, list[str]]:
        groups = defaultdict(list)
        for row in self.rows.own("Port_Group"):
            if group := security_group_name(row.ids):
                for uuid in row.values["ports"]:
                    groups[uuid].append(group)
        return groups

    @cached_property
    def _floating_ips_by_workload(self) -> dict[Optional[str], list[str]]:
        addresses = defaultdict(list)
        for floating_ip, inside in self.floating_ips.items():
            addresses[self.workload_at(inside)].append(floating_ip)
        return addresses

    # -- load balancers ----------------------------------------------------------------

    @cached_property
    def listeners(self) -> list[StoredListener]:
        """The listeners of all load balancers and forwards, including those of `document`."""
        listeners: list[StoredListener] = []
        for row in self.rows.own("Load_Balancer"):
            listeners += listeners_of(row.values)
        return listeners

    @cached_property
    def balancers(self) -> dict[str, BalancerRecord]:
        """The load balancers by name."""
        balancers = {}
        for row in self.rows.own("Load_Balancer"):
            marked = balancer_marks(row.ids)
            if marked and not marked.is_forward:
                balancers[marked.name] = self._balancer(row, marked)
        return balancers

    def _balancer(self, row: NetworkRow, marked: BalancerMarks) -> BalancerRecord:
        listeners = list(listeners_of(row.values))
        addresses: set[str] = set()
        backend_ports: set[int] = set()
        for listener in listeners:
            addresses.update(listener.backends)
            backend_ports.update(listener.backend_ports)
        if all(listener.backend_ports == {listener.port} for listener in listeners):
            backend_ports = set()
        return BalancerRecord(
            name=marked.name,
            address=in_order(listener.address for listener in listeners),
            subnet=marked.subnet,
            protocol=row.values["protocol"] or "tcp",
            port=tuple(sorted({listener.port for listener in listeners})),
            backends=tuple(sorted({self.workload_at(address, marked.subnet) or address for address in addresses})),
            backend_port=tuple(sorted(backend_ports)) if addresses else None,
            health_check=bool(row.values["health_check"]) if addresses else None,
            names=tuple(marked.names),
        )

    @cached_property
    def _balancers_by_backend(self) -> dict[str, list[str]]:
        balancers = defaultdict(list)
        for name, balancer in self.balancers.items():
            for backend in balancer.backends:
                balancers[backend].append(name)
        return balancers

    @cached_property
    def _forwards(self) -> dict[str, set[PortForward]]:
        forwards: dict[str, set[PortForward]] = defaultdict(set)
        for row in self.rows.own("Load_Balancer"):
            marked = balancer_marks(row.ids)
            if marked and marked.is_forward:
                forwards[marked.name].update(_forwards_of(row))
        return forwards

    # -- rules -------------------------------------------------------------------------

    @cached_property
    def security_groups(self) -> dict[str, str]:
        """The names of the security groups, by port group."""
        return {row.name: group for row in self.rows.own("Port_Group") if (group := security_group_name(row.ids))}

    @cached_property
    def rule_of_acl(self) -> dict[str, RuleRecord]:
        """The rules, by the uuids of their ACLs."""
        groups = set(self.security_groups.values())
        rules = {}
        for row in self.rows.own("Port_Group"):
            for acl in filter(self.rows.is_own, row.below("ACL")):
                rule = any_rule_of(acl.values, row.name, self.security_groups)
                if rule and rule.group in groups:
                    rules[acl.uuid] = rule
        return rules

    @cached_property
    def groups(self) -> dict[str, GroupRecord]:
        """The security groups by name."""
        rules = defaultdict(set)
        for rule in self.rule_of_acl.values():
            rules[rule.group].add(rule)
        return {group: GroupRecord(frozenset(rules[group])) for group in self.security_groups.values()}

    @cached_property
    def unmatched(self) -> UnmatchedRecord:
        """The handling of packets that no rule allows."""
        unmatched = UnmatchedRecord()
        acls = [acl.values for acl in self.rows.own("ACL") if is_default_deny(self.names, acl.values)]
        settings = {(acl["action"], acl["log"]) for acl in acls}
        if len(settings) == 1:
            ((action, log),) = settings
            unmatched = unmatched._replace(action=action, log=log)
        if audits := [acl.values for acl in self.rows.own("ACL") if is_audit(self.names, acl.values)]:
            unmatched = unmatched._replace(action="allow", log=any(acl["log"] for acl in audits))
        meter = self.rows.named("Meter", self.names.log_meter)
        if meter and meter.children:
            unmatched = unmatched._replace(rate=meter.children[0].values["rate"])
        return unmatched


def listeners_of(balancer: Mapping[str, Any]) -> Iterator[StoredListener]:
    """Decode the `vips` of a stored load balancer, or of one in a document."""
    marked = balancer_marks(balancer.get("external_ids") or {})
    for vip, backends in (balancer.get("vips") or {}).items():
        address, port = split_endpoint(str(vip))
        if isinstance(backends, str):
            backends = backends.split(",")
        endpoints = [split_endpoint(str(backend)) for backend in backends or () if backend]
        yield StoredListener(
            name=marked.name if marked else str(balancer.get("name")),
            protocol=balancer.get("protocol") or "tcp",
            address=address,
            port=_port(port),
            backends=tuple(backend for backend, _backend_port in endpoints),
            backend_ports=frozenset(_port(backend_port) for _backend, backend_port in endpoints),
        )


def _marked(row: NetworkRow, mark: str) -> Texts:
    return tuple(row.ids.get(mark, "").split())


def _subnet_of(port: NetworkRow) -> str:
    return port.parent.ids.get(marks.SUBNET, port.parent.name) if port.parent else ""


def _port_security(port: NetworkRow) -> Texts:
    if not port.values["port_security"]:
        return OFF
    if port.values["port_security"] == port.values["addresses"]:
        return ()
    derived = {*" ".join(port.values["addresses"]).split(), *_marked(port, marks.ROUTES), ANY_LINK_LOCAL}
    derived.update(word.partition("/")[0] for word in _marked(port, marks.ADDRESSES))
    words = " ".join(port.values["port_security"]).split()
    return in_order(without_host_prefix(word) for word in words if word not in derived)


def _forwards_of(balancer: NetworkRow) -> Iterator[PortForward]:
    for listener in listeners_of(balancer.values):
        for inner in listener.backend_ports:
            yield PortForward(listener.protocol, listener.port, inner)


def _port(text: str) -> int:
    return int(text) if text.isdecimal() else 0
