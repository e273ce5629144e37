# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Expectations with `packets: any`: prove that no packet arrives, or find one that does and let ovn-trace confirm
it.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from itertools import islice
from typing import Any, Optional

from ..._base.errors import InvalidValue, NotFound
from ..._ovn.graph.names import INTERNET
from ..._ovn.graph.ports import Network, Row
from ..._ovn.southbound.read import items
from ..proof.bdd import TooLarge
from ..proof.model import OUTSIDE, LogicalFlow, Model
from ..proof.question import Example, IsolationQuestion, many_frames, text
from ..proof.source import FlowSource
from ..proof.translated_acls import REASON, TAG
from ..trace.packet import Described
from ..trace.program import TraceFailed
from ..trace.tracer import Traced, Tracer
from ..trace.verdict import ANSWERED, DELIVERED, Verdict
from .ends import SERVICES, Ends, chosen

PROVEN, FAILED, UNKNOWN = "proven", "failed", "unknown"
_TRIES = 12  # packets that ovn-trace checks
_OWN_RULES = range(30_000, 65_535)  # the priorities of flows that let packets of OVN pass, whatever ACLs say
# options that describe a single packet
_ONE_PACKET = {"protocol": "icmp", "destination_ports": None, "gateway": None, "source": None, "source_mac": None}

# Why it is not certain whether a flow lets a packet pass, by a part of its match and actions. The first one counts.
_REASONS = (
    (re.compile(rf"\^{TAG}"), REASON),
    (
        re.compile(r"get_(?:arp|nd)\("),
        "a router learns MAC addresses from hosts, so the proof must assume any MAC address for the next hop",
    ),
    (re.compile(r"\^[A-Za-z_]"), "template variables have different values on each chassis"),
    (re.compile(r"get_fdb\("), "a switch learns MAC addresses from hosts"),
    (re.compile("is_chassis_resident"), "it depends on the chassis on which a gateway is"),
)


@dataclass
class Proof:
    """The result of an expectation. `example` is a packet that arrives, with its trace."""

    number: int
    name: str
    ends: tuple[str, str]
    result: str = PROVEN
    reason: str = "no packet can open a connection"
    example: Optional[Example] = None
    traced: Optional[Traced] = None
    secured: bool = True  # whether its sender has port security
    names: Mapping[str, str] = field(default_factory=dict)  # of ports, in the summary


def check_options(entry: Row, where: str, state: str) -> None:
    """Check an expectation about all packets.

    :raises InvalidValue: it has options for a single packet, or expects that packets arrive.
    """
    if entry["expect"] != "deny":
        raise InvalidValue(
            "must be deny with packets=any",
            option=f"{where}.expect",
            remedy="test a single packet to prove that packets arrive",
        )
    for name, default in _ONE_PACKET.items():
        if entry.get(name, default) not in (default, []):
            raise InvalidValue(
                "describes a single packet", option=f"{where}.{name}", remedy="remove it, or remove packets=any"
            )
    if state != "new":
        raise InvalidValue(
            f"{where} has packets=any, which tests first packets of connections only",
            option="ct_state",
            remedy="remove ct_state, or test a single packet",
        )


def prove(
    source: FlowSource, ends: Ends, tracer: Tracer, expectations: Iterable[tuple[int, Row]], deadline: float
) -> list[Proof]:
    """Return for each expectation whether no packet can go from its senders to its receivers."""
    with many_frames():
        return [_prove(source, ends, tracer, entry, number, deadline) for number, entry in expectations]


def _prove(source: FlowSource, ends: Ends, tracer: Tracer, entry: Row, number: int, deadline: float) -> Proof:
    where = f"expectations[{number}]"
    network, lists = ends.network, {end: chosen(entry[end], f"{where}.{end}") for end in ("from", "to")}
    own = {end: _ports(ends, lists[end], f"{where}.{end}") for end in lists}
    senders, receivers = (
        own[end] | (_internet(ends, own[other]) if lists[end][INTERNET] else set())
        for end, other in (("from", "to"), ("to", "from"))
    )
    if (
        not all(own[end] or lists[end][INTERNET] for end in lists)
        or len({*own["from"], *own["to"], *lists["from"][INTERNET], *lists["to"][INTERNET]}) < 2
    ):
        raise InvalidValue("there is nothing to check, since from and to contain no two different ports", option=where)
    found = Proof(number, entry.get("name") or f"{where}: deny", (_label(lists["from"]), _label(lists["to"])))
    if any(some[kind] for some in lists.values() for kind in ("workloads", "groups", "subnets", INTERNET)):
        found.names = {
            **ends.names.of_ports,
            **dict.fromkeys((senders | receivers) - own["from"] - own["to"], INTERNET),
        }
    mirrors = {port: sink for port, sink in network.mirrors.items() if sink in receivers}
    receivers |= mirrors.keys()
    model = source.model(senders, receivers)
    for version in (entry["ip_version"],) if entry.get("ip_version") else (4, 6):
        try:
            question = IsolationQuestion(model, sorted(senders), sorted(receivers), version, deadline)
        except TooLarge as e:
            found.result, found.reason = UNKNOWN, str(e)
            return found
        first = None
        for example in islice(question.examples(), _TRIES):
            first = first or example
            traced = _arrives(tracer, example, receivers, mirrors)
            if traced:
                found.result, found.example, found.traced = FAILED, example, traced
                found.secured = (
                    not source.has_security
                    or bool(model.ports[example.sender].security)
                    or model.ports[example.sender].type in OUTSIDE
                )
                return found
        if question.obstacles:
            found.result, found.reason = (
                UNKNOWN,
                f"the effect of the action {question.obstacles[0].actions!r} is not known",
            )
        elif first and found.result == PROVEN:
            found.result, found.reason = UNKNOWN, reason(model, question.doubts(first), first)
    return found


def _internet(ends: Ends, ports: set[str]) -> set[str]:
    """Return the ports that lead from some ports to the internet.

    If they have no uplink, all ports to other networks count.
    """
    return ends.internet.localnets(ports) or {
        row["logical_port"] for row in ends.network.load() if row["type"] in OUTSIDE
    }


def _ports(ends: Ends, lists: dict[str, list[str]], where: str) -> set[str]:
    """Return the names of the ports of one end, without those of the internet."""
    for kind in SERVICES:
        if lists[kind]:
            raise InvalidValue(
                "packets=any tests all addresses that lead to a workload",
                option=f"{where}.{kind}",
                remedy="name it in workloads or groups instead",
            )
    network = ends.network
    rows = [
        network.port(name, f"{where}.ports")
        for name in (*lists["ports"], *(end.port for end in ends.members(lists, where) if end.port))
    ]
    for address in lists["addresses"]:
        found = network.with_address(address)
        if not found:
            raise NotFound(
                (
                    f"no port has the address {address}; for external networks, set internet, "
                    "or ports to a port of type localnet"
                ),
                option=f"{where}.addresses",
                object=address,
            )
        rows += found
    return {name for row in rows for name in _carriers(network, row)}


def _carriers(network: Network, row: Row) -> Iterable[str]:
    """Return the ports that send and receive the packets of a port."""
    if row["type"] == "virtual":
        return [name for name in items(row["options"].get("virtual-parents")) if network.find(name)]
    if row["type"] == "external":
        return [other["logical_port"] for other in network.members(row["datapath"]) if other["type"] == "localnet"]
    return [row["logical_port"]]


def _label(lists: Mapping[str, list[str]]) -> str:
    names = [name for some in lists.values() for name in some]
    return ", ".join(names[:3]) + (f" and {len(names) - 3} more" if len(names) > 3 else "")


def traces(tracer: Tracer, example: Example) -> list[Traced]:
    """Return the trace of a packet: one for each backend and ECMP route, and none if ovn-trace cannot trace it."""
    ip = f"ip{example.version}"
    macs = [text(root, example.values[root]) for root in ("eth.src", "eth.dst")]
    source, destination = (text(root, example.values[root]) for root in (f"{ip}.src", f"{ip}.dst"))
    packet = Described(
        example.sender, example.version, macs[0], macs[1], source, destination, "ip", match=example.match
    )
    try:
        return tracer.ways(packet)
    except TraceFailed:  # unusual packets can terminate ovn-trace
        return []


def _arrives(tracer: Tracer, example: Example, receivers: set[str], mirrors: Mapping[str, str]) -> Optional[Traced]:
    """Return the trace of a packet if it arrives at one of the ports, or a mirror copies it there."""
    for one in traces(tracer, example):
        if one.verdict.verdict in (DELIVERED, ANSWERED) and any(
            output.port in receivers for output in one.verdict.outputs
        ):
            return one
        for output in (output for step in one.path for output in step.outputs if output.port in mirrors):
            return replace(one, verdict=Verdict(DELIVERED, [replace(output, port=mirrors[output.port], type="")]))
    return None


def reason(model: Model, flows: Optional[list[LogicalFlow]], example: Example) -> str:
    """Return why it is not certain whether a packet arrives."""
    sent = f"{example.sender} sends {example}"
    if flows is None:
        outside = sorted(port.name for port in model.ports.values() if port.type in OUTSIDE) + (
            ["EVPN"] if model.evpn else []
        )
        return f"the networks behind {', '.join(outside[:3])} can return packets ({sent})"
    for pattern, words in _REASONS:
        for flow in flows:
            if pattern.search(f"{flow.match} {flow.actions}"):
                return f"{words} (table {flow.stage}; {sent})"
    return f"packets seem to arrive, but those that were tested do not ({sent})"


def summary(proof: Proof, rows: Iterable[Row]) -> str:
    """Return the result in one sentence.

    :param rows: the Northbound rows that the example met.
    """
    who = f"{proof.ends[0]} to {proof.ends[1]}"
    if proof.result == PROVEN:
        return f"{who}: proven, {proof.reason}"
    if proof.result == UNKNOWN or proof.example is None or proof.traced is None:
        return f"{who}: not proven, since {proof.reason}"
    rules: list[Any] = [row for row in rows if row["table"] == "ACL" and row["row"]["action"].startswith("allow")]
    own = [step.match for step in proof.traced.path if "_acl" in step.stage and (step.priority or 0) in _OWN_RULES]
    if not any(output in proof.traced.verdict.outputs for step in proof.traced.path for output in step.outputs):
        because = "a mirror copies it there"
    elif rules:
        because = (
            f"ACL {rules[-1]['name']}" + (f" of {rules[-1]['of']['name']}" if rules[-1]["of"] else "") + " allows it"
        )
    else:
        because = f"OVN itself allows it ({own[-1]})" if own else "no ACL stops it"
    ports = ", ".join(
        dict.fromkeys(proof.names.get(output.port, output.port) for output in proof.traced.verdict.outputs)
    )
    sender = proof.names.get(proof.example.sender, proof.example.sender)
    spoofing = "" if proof.secured else f"; {sender} has no port_security, so it can send from any address"
    return f"{who}: deny expected, but {ports} receives {proof.example}, which {sender} sends; {because}{spoofing}"
