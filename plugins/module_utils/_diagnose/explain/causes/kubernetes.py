# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe a cause in the words of Kubernetes if the rows are those of a cluster.

Its controller undoes changes that are made in OVN.
"""

from __future__ import annotations

from dataclasses import replace

from ...._base.ovsdb.client import Client
from ...._base.text import few
from ...._ovn.fault import Code, Fault
from ...._ovn.marks import CLOSED_NODE, CLOSED_UPLINK, NO_POD, NO_SERVICE
from ...._verify.acls.stored import groups_of_port
from ..ends.cluster_names import MARK, NODE, POD, PUBLISH, SERVICE, ClusterObject
from ..ends.internet import is_internet
from ..ends.phrases import capitalized, service_name
from ..path.connection import ConnectionPath, PathPort
from ..path.trace import PacketTrace, TraceStep
from .load_balancers import offers


def in_words_of_cluster(path: ConnectionPath, trace: PacketTrace, cause: Fault) -> Fault:
    """Return a cause with the objects and the remedy of Kubernetes; the same cause if it is about other rows."""
    if cause.code is Code.PORT_UNBOUND and cause.port:
        return _unbound(path.ports[cause.port], cause)

    last = trace.decided_by
    if last is None or last.rule is None:
        return cause
    if cause.code in (Code.ACL, Code.NO_ROUTE) and last.rule.mark:
        return _marked(path, trace, cause, last.rule.mark)
    if cause.code is Code.ACL:
        return _isolated(path, trace, cause, last)
    return cause


def _unbound(port: PathPort, cause: Fault) -> Fault:
    owner = ClusterObject.from_mark(port.mark)
    if owner.kind == POD:
        remedy = (
            "Check that the pod has started, and that its node is up: "
            f"kubectl describe shows the Events of {owner.reference}."
        )
        return replace(cause, remedy=remedy)
    if owner.kind == NODE:
        return replace(cause, remedy="Check that the node is up, and the unit ovn-kubernetes-node there.")
    return cause


def _marked(path: ConnectionPath, trace: PacketTrace, cause: Fault, mark: str) -> Fault:
    """Return the cause if the rule that stops the packet tells where it comes from."""
    if mark == NO_SERVICE:
        return Fault(
            Code.NO_SERVICE,
            f"No Service has {_service(path, trace)} at {trace.destination} for this sender.",
            offers(path.targets.other_balancers) or cause.seen,
            "Compare address, protocol and port with: kubectl get services --all-namespaces. "
            "Services do not answer ping.",
        )
    if mark == NO_POD:
        return Fault(
            Code.NO_ROUTE,
            f"No pod or node has the address {trace.destination}.",
            cause.seen,
            "Compare it with: kubectl get pods --all-namespaces --output wide",
        )

    if mark == CLOSED_UPLINK:
        text = "Hosts outside reach neither pods nor cluster IPs."
        remedy = f"{capitalized(PUBLISH)}."
    elif mark == CLOSED_NODE:
        text = "A node only admits the packets of pods to its own addresses, and those for its backends of Services."
        remedy = "Use a Service, or the address that the node has outside OVN."
    elif ClusterObject.from_mark(mark).kind == SERVICE:
        text = f"The {mark} does not admit {trace.packet.source}."
        remedy = "If this client should pass, add its network to loadBalancerSourceRanges."
    else:
        text = f"The {mark} denies {_service(path, trace)} to {_peer(path, trace.destination)}."
        remedy = "If it should pass, correct this object; kubectl describe shows its Events."
    return replace(cause, text=text, remedy=remedy)


def _isolated(path: ConnectionPath, trace: PacketTrace, cause: Fault, last: TraceStep) -> Fault:
    """Return the cause if NetworkPolicies isolate a workload, and none of their rules matches."""
    northbound = path.network.northbound
    direction = "ingress" if last.is_egress else "egress"  # what leaves a switch arrives at a workload
    group = last.rule.parent if last.rule else None
    if northbound is None or group is None or not group.endswith(f".{direction.upper()}"):
        return cause
    policies = _isolating_policies(northbound, last.port, direction)
    if not policies:
        return cause

    if last.is_egress:
        action = f"receive {_service(path, trace)} from {_peer(path, trace.packet.source)}"
    else:
        action = f"send {_service(path, trace)} to {_peer(path, trace.destination)}"
    remedy = f"If the packet should pass, add an {direction} rule for it."
    if trace.balancing:
        remedy += " Policies see the pod and the targetPort behind a Service."
    return replace(
        cause,
        text=f"No NetworkPolicy lets {last.port} {action}.",
        seen=f"These isolate it: {few(policies)}.",
        remedy=remedy,
    )


def _isolating_policies(northbound: Client, port: str, direction: str) -> list[str]:
    """Return the names of the NetworkPolicies that select a port in one direction."""
    policies: set[str] = set()
    for external_ids in groups_of_port(northbound, port).groups.values():
        marks = external_ids.get(f"{MARK}-{direction}")
        if marks:
            policies.update(ClusterObject.from_mark(mark).name for mark in marks.split(", "))
    return sorted(policies)


def _service(path: ConnectionPath, trace: PacketTrace) -> str:
    """Return the protocol and port as policies see them: behind a Service, the port of the backend."""
    for receiver in path.targets.receivers:
        if receiver.backend and receiver.address == trace.destination:
            return service_name(trace.packet.protocol, receiver.destination_port)
    return service_name(trace.packet.protocol, trace.packet.destination_port)


def _peer(path: ConnectionPath, address: str) -> str:
    """Return an address with its port, if that is on the path."""
    if is_internet(address):
        return "the internet"
    for port in path.ports.values():
        if any(address in entry.split() for entry in port.addresses):
            return f"{port.name} ({address})"
    return address
