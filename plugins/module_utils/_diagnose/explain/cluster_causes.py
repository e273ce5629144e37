# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe a cause in the words of Kubernetes if the rows are those of a cluster.

Its controller undoes changes that are made in OVN.
"""

from __future__ import annotations

from dataclasses import replace

from ..._base.errors import few
from ..._base.ovsdb.client import Select
from ..._ovn.fault import Code, Fault
from ..._ovn.marks import CLOSED_NODE, CLOSED_UPLINK, NO_POD, NO_SERVICE
from ..._ovn.southbound.read import native_rows, where
from .balancers import offers
from .cluster_names import MARK, PUBLISH, name_of
from .hops import Row, Way
from .internet import OUTSIDE
from .report import capitalized
from .steps import destination

_PORTS = Select("Logical_Switch_Port", (), ("_uuid",))
_GROUPS = Select("Port_Group", (), ("external_ids",))


def in_words_of_cluster(way: Way, cause: Fault) -> Fault:
    """Return a cause with the objects and the remedy of Kubernetes; the same cause if it is about other rows."""
    last = way.traced["decided_by"]
    mark = last["row"]["row"].get("external_ids", {}).get(MARK, "") if last and last["row"] else ""
    if cause.code in (Code.ACL, Code.NO_ROUTE) and mark:
        return _marked(way, cause, mark)
    if cause.code == Code.ACL and last and last["row"]:
        return _isolated(way, cause, last)
    return _unbound(way, cause) if cause.code == Code.PORT_UNBOUND else cause


def _asked(way: Way) -> str:
    """Return the protocol and port as policies see them: behind a Service, the port of the backend."""
    packet = way.traced["packet"]
    ports = [
        one.destination_port for one in way.meant.receivers if one.backend and one.address == destination(way.traced)
    ]
    return f"{packet['protocol']} {[*ports, packet['destination_port']][0] or ''}".strip()


def _marked(way: Way, cause: Fault, mark: str) -> Fault:
    """Return the cause if the rule that stops the packet tells where it comes from."""
    to, asked = destination(way.traced), _asked(way)
    if mark == NO_SERVICE:
        seen = offers(way.meant.others) or cause.seen
        remedy = (
            "Compare address, protocol and port with: kubectl get services --all-namespaces. "
            "Services do not answer ping."
        )
        return Fault(Code.NO_SERVICE, f"No Service has {asked} at {to} for this sender.", seen, remedy)
    if mark == NO_POD:
        return Fault(
            Code.NO_ROUTE,
            f"No pod or node has the address {to}.",
            cause.seen,
            "Compare it with: kubectl get pods --all-namespaces --output wide",
        )
    if mark == CLOSED_UPLINK:
        return replace(
            cause, text="Hosts outside reach neither pods nor cluster IPs.", remedy=f"{capitalized(PUBLISH)}."
        )
    if mark == CLOSED_NODE:
        text = "A node only admits the packets of pods to its own addresses, and those for its backends of Services."
        return replace(cause, text=text, remedy="Use a Service, or the address that the node has outside OVN.")
    if mark.startswith("Service "):
        text = f"The {mark} does not admit {way.traced['packet']['source']}."
        return replace(
            cause, text=text, remedy="If this client should pass, add its network to loadBalancerSourceRanges."
        )
    return replace(
        cause,
        text=f"The {mark} denies {asked} to {_peer(way, to)}.",
        remedy="If it should pass, correct this object; kubectl describe shows its Events.",
    )


def _isolated(way: Way, cause: Fault, last: Row) -> Fault:
    """Return the cause if NetworkPolicies isolate a workload, and none of their rules matches."""
    arrives, northbound = last["pipeline"] == "egress", way.network.northbound
    direction, port = ("ingress", last["outport"]) if arrives else ("egress", last["inport"])
    if northbound is None or not (last["row"]["of"] or {}).get("name", "").endswith(f".{direction.upper()}"):
        return cause
    selects = [
        _GROUPS._replace(where=(("ports", "includes", ["uuid", row["_uuid"]]),))
        for row in native_rows(northbound, where(_PORTS, "name", port))[0]
    ]
    marks = (
        row["external_ids"].get(f"{MARK}-{direction}") for rows in native_rows(northbound, *selects) for row in rows
    )
    policies = sorted({title.partition(" ")[2] for mark in marks if mark for title in mark.split(", ")})
    if not policies:
        return cause
    peer = _peer(way, way.traced["packet"]["source"] if arrives else destination(way.traced))
    text = (
        f"No NetworkPolicy lets {port} {f'receive {_asked(way)} from' if arrives else f'send {_asked(way)} to'} {peer}."
    )
    hint = " Policies see the pod and the targetPort behind a Service." if way.traced["load_balancing"] else ""
    return replace(
        cause,
        text=text,
        seen=f"These isolate it: {few(policies)}.",
        remedy=f"If the packet should pass, add an {direction} rule for it.{hint}",
    )


def _peer(way: Way, address: str) -> str:
    """Return an address with its port, if that is on the path."""
    names = [name for name, one in way.ports.items() if any(address in entry.split() for entry in one["mac"])]
    return "the internet" if address in OUTSIDE.values() else f"{names[0]} ({address})" if names else address


def _unbound(way: Way, cause: Fault) -> Fault:
    for name, port in way.ports.items():
        title = port["external_ids"].get(MARK, "")
        if f" {name} " in cause.text and title.startswith("Pod "):
            return replace(
                cause,
                remedy=(
                    "Check that the pod has started, and that its node is up: "
                    f"kubectl describe shows the Events of {name_of(title)}."
                ),
            )
        if f" {name} " in cause.text and title.startswith("Node "):
            return replace(cause, remedy="Check that the node is up, and the unit ovn-kubernetes-node there.")
    return cause
