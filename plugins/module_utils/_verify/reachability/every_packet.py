# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Expectations with `packets: any`: prove that no packet arrives, or find one that ovn-trace confirms."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import chain, islice
from typing import NamedTuple, Optional

from ..._base.address_ranges import PUBLIC, AddressRanges
from ..._base.errors import InvalidValue, NotFound
from ..._base.text import few
from ..._ovn.graph.names import INTERNET
from ..._ovn.graph.ports import Network, Row
from ..proof.bdd import NOTHING, TooLarge
from ..proof.chassis import dependent_flows
from ..proof.model import OUTSIDE, LogicalFlow, Model
from ..proof.offline_backends import BACK_ONLINE, OPEN_WHEN_BACK_ONLINE
from ..proof.question import Example, many_frames
from ..proof.source import FlowSource
from ..proof.translated_acls import REASON, TAG
from ..sandbox.hosts import next_hops
from ..trace.packet import Described
from ..trace.parse import Output
from ..trace.program import TraceFailed
from ..trace.tracer import Traced, Tracer
from ..trace.verdict import ANSWERED, DELIVERED, Verdict
from .arrivals import Service, carriers, model_for, questions, to_addresses
from .ends import SERVICES, Ends, chosen
from .expect import Check
from .needed_hosts import FOREIGN

PROVEN = "proven"
FAILED = "failed"
UNKNOWN = "unknown"
_TRIES = 12  # packets that ovn-trace checks
_OWN_RULES = range(30_000, 65_535)  # the priorities of flows that let packets of OVN pass, whatever ACLs say
# options that describe a single packet
_ONE_PACKET = ("protocol", "destination_ports", "gateway", "source", "source_mac")

# Why it is not certain whether a flow lets a packet pass, by a part of its match and actions. The first one counts.
_REASONS = (
    (re.compile(re.escape(BACK_ONLINE)), OPEN_WHEN_BACK_ONLINE),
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


class _Side(NamedTuple):
    """The senders or the receivers of an expectation.

    :param lists: the names that the user has given, as `chosen` returns them.
    :param ports: their ports, without those of the internet.
    """

    lists: dict[str, list[str]]
    ports: set[str]

    @property
    def has_internet(self) -> bool:
        return bool(self.lists[INTERNET])

    @property
    def members(self) -> set[str]:
        """The ports, and the word for the internet if it is among them."""
        return {*self.ports, *self.lists[INTERNET]}

    @property
    def has_network_names(self) -> bool:
        """Whether the user has given names of the module `network`."""
        return any(self.lists[kind] for kind in ("workloads", "groups", "subnets", INTERNET))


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
    for name in _ONE_PACKET:
        if entry.get(name):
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
    sending, receiving = _sides(ends, entry, where)
    senders = _with_internet(ends, sending, receiving)
    receivers = _with_internet(ends, receiving, sending)
    proof = Proof(number, entry.get("name") or f"{where}: deny", (_label(sending.lists), _label(receiving.lists)))
    if sending.has_network_names or receiving.has_network_names:
        internet_ports = (senders | receivers) - sending.ports - receiving.ports
        proof.names = {**ends.names.of_ports, **dict.fromkeys(internet_ports, INTERNET)}
    versions = [entry["ip_version"]] if entry.get("ip_version") else [4, 6]
    mirrors = {port: sink for port, sink in ends.network.mirrors.items() if sink in receivers}
    receivers |= mirrors.keys()
    model = _placed(model_for(source, ends.network, senders, receivers), tracer)

    try:
        for question in questions(model, senders, receivers, versions, deadline):
            unconfirmed = []
            for example in islice(question.examples(), _TRIES):
                traced = _arrives(tracer, example, receivers, mirrors)
                if traced:
                    secured = _is_secured(source, model, example.sender)
                    return replace(proof, result=FAILED, example=example, traced=traced, secured=secured)
                unconfirmed.append(example)
            if question.obstacles:
                proof.result = UNKNOWN
                proof.reason = f"the effect of the action {question.obstacles[0].actions!r} is not known"
            elif unconfirmed and proof.result == PROVEN:
                proof.result = UNKNOWN
                first = unconfirmed[0]
                proof.reason = _chassis_reason(tracer, first) or reason(model, question.doubts(first), first)
        if receiving.has_internet and proof.result == PROVEN:
            next_hop = _next_hop_to_internet(source, ends, sending.ports, receivers, versions, deadline)
            if next_hop:
                name = proof.names.get(next_hop, next_hop)
                return replace(
                    proof, result=UNKNOWN, reason=f"{name} gets packets for the internet, and can forward them"
                )
    except TooLarge as e:
        return replace(proof, result=UNKNOWN, reason=str(e))
    return proof


def _next_hop_to_internet(
    source: FlowSource, ends: Ends, senders: set[str], uplinks: set[str], versions: list[int], deadline: float
) -> Optional[str]:
    """Return a workload that routes name, or a port to another zone, at which packets to public addresses arrive."""
    network = ends.network
    hops = next_hops(network.northbound, network) if network.northbound else {}
    own = []
    names: set[str] = set()
    for port in network.load():
        addresses = [address.ip for address in network.addresses(port) if address.ip]
        is_next_hop = port["type"] in ("", "virtual") and any(address in hops for address in addresses)
        if is_next_hop or port["type"] in FOREIGN:
            names.update(carriers(network, port))
            own += addresses
    receivers = names - uplinks
    if not receivers:
        return None
    model = model_for(source, network, senders, receivers)
    packets = to_addresses(PUBLIC - AddressRanges.of_texts(own))
    for question in questions(model, senders, receivers, versions, deadline, packets):
        if question.arrivals != NOTHING:
            return question.receiver
    return None


def is_isolated(source: FlowSource, network: Network, check: Check, deadline: float) -> bool:
    """Return whether it is proven that no packet like that of a check reaches its target, by any address."""
    request = check.request
    senders = set(carriers(network, network.port(request.sender, "from")))
    receivers = set(carriers(network, network.port(check.target or "", "to")))
    service = Service(request.protocol, [request.destination_port] if request.destination_port else [])
    versions = [request.ip_version] if request.ip_version else [4, 6]
    model = model_for(source, network, senders, receivers)
    with many_frames(), suppress(TooLarge):
        asked = questions(model, senders, receivers, versions, deadline, service.packets)
        return all(question.arrivals == NOTHING and not question.obstacles for question in asked)
    return False


def _chassis_reason(tracer: Tracer, example: Example) -> str:
    """Return why ovn-trace cannot confirm a packet between two chassis; empty if they do not matter."""
    for traced in traces(tracer, example):
        doubt = traced.chassis_doubt
        if doubt:
            return f"{doubt.reason} ({example.sender} sends {example})"
    return ""


def _placed(model: Model, tracer: Tracer) -> Model:
    """Return the model with the known chassis of its ports, if a rule depends on them."""
    if not dependent_flows(model):
        return model
    planned = {name: tracer.places.planned(name) for name in model.ports}
    return replace(model, chassis={name: chassis for name, chassis in planned.items() if chassis})


def _sides(ends: Ends, entry: Row, where: str) -> tuple[_Side, _Side]:
    """Return the senders and the receivers of an expectation."""
    from_lists = chosen(entry["from"], f"{where}.from")
    to_lists = chosen(entry["to"], f"{where}.to")
    sending = _Side(from_lists, _ports(ends, from_lists, f"{where}.from"))
    receiving = _Side(to_lists, _ports(ends, to_lists, f"{where}.to"))
    if not sending.members or not receiving.members or len(sending.members | receiving.members) < 2:
        raise InvalidValue("there is nothing to check, since from and to contain no two different ports", option=where)
    return sending, receiving


def _is_secured(source: FlowSource, model: Model, sender: str) -> bool:
    """Return false if a workload is known to have no port security."""
    port = model.ports[sender]
    return not source.has_security or bool(port.security) or port.type in OUTSIDE


def _with_internet(ends: Ends, side: _Side, other: _Side) -> set[str]:
    """Return the ports of a side. The internet stands for the ports that lead there from the other side.

    If that has no uplink, all ports to other networks count.
    """
    if not side.has_internet:
        return set(side.ports)
    uplinks = ends.internet.localnets(other.ports)
    if not uplinks:
        uplinks = {row["logical_port"] for row in ends.network.load() if row["type"] in OUTSIDE}
    return side.ports | uplinks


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
    members = [end.port for end in ends.members(lists, where) if end.port]
    rows = [network.port(name, f"{where}.ports") for name in (*lists["ports"], *members)]
    for address in lists["addresses"]:
        owners = network.with_address(address)
        if not owners:
            raise NotFound(
                f"no port has the address {address}",
                option=f"{where}.addresses",
                remedy="for external networks, set internet, or ports to a port of type localnet",
                object=address,
            )
        rows += owners
    names: set[str] = set()
    for row in rows:
        names.update(carriers(network, row))
    return names


def _label(lists: Mapping[str, list[str]]) -> str:
    return few(chain.from_iterable(lists.values()), 3)


def traces(tracer: Tracer, example: Example) -> list[Traced]:
    """Return the trace of a packet: one for each backend and ECMP route, and none if ovn-trace cannot trace it."""
    packet = Described(
        inport=example.sender,
        version=example.version,
        source_mac=example.text("eth.src"),
        destination_mac=example.text("eth.dst"),
        source=example.source,
        destination=example.destination,
        protocol="ip",
        match=example.match,
    )
    try:
        return tracer.paths(packet)
    except TraceFailed:  # unusual packets can terminate ovn-trace
        return []


def _arrives(tracer: Tracer, example: Example, receivers: set[str], mirrors: Mapping[str, str]) -> Optional[Traced]:
    """Return the trace of a packet if it arrives at one of the ports, or a mirror copies it there."""
    for traced in traces(tracer, example):
        verdict = traced.on_one_chassis or traced.verdict
        if verdict.verdict in (DELIVERED, ANSWERED) and any(output.port in receivers for output in verdict.outputs):
            return replace(traced, verdict=verdict)
        for output in _outputs(traced):
            if output.port in mirrors:
                at_sink = replace(output, port=mirrors[output.port], type="")
                return replace(traced, verdict=Verdict(DELIVERED, [at_sink]))
    return None


def _outputs(traced: Traced) -> Iterator[Output]:
    for step in traced.path:
        yield from step.outputs


def reason(model: Model, flows: Optional[list[LogicalFlow]], example: Example) -> str:
    """Return why it is not certain whether a packet arrives."""
    sent = f"{example.sender} sends {example}"
    if flows is None:
        outside = sorted(port.name for port in model.ports.values() if port.type in OUTSIDE)
        if model.evpn:
            outside.append("EVPN")
        return f"the networks behind {', '.join(outside[:3])} can return packets ({sent})"
    dependent = dependent_flows(model)
    for flow in flows:
        if flow in dependent:
            return f"{dependent[flow][0].value} ({sent})"
    for pattern, words in _REASONS:
        for flow in flows:
            if pattern.search(f"{flow.match} {flow.actions}"):
                return f"{words} ({sent})"
    return f"packets seem to arrive, but those that were tested do not ({sent})"


def summary(proof: Proof, rule: Optional[str]) -> str:
    """Return the result in one sentence.

    :param rule: the one that allows the example.
    """
    who = f"{proof.ends[0]} to {proof.ends[1]}"
    if proof.result == PROVEN:
        return f"{who}: proven, {proof.reason}"
    if proof.result == UNKNOWN or proof.example is None or proof.traced is None:
        return f"{who}: not proven, since {proof.reason}"
    receivers = [proof.names.get(output.port, output.port) for output in proof.traced.verdict.outputs]
    ports = ", ".join(dict.fromkeys(receivers))
    sender = proof.names.get(proof.example.sender, proof.example.sender)
    because = _why_it_arrives(proof.traced, rule)
    if proof.traced.chassis_doubt:
        because += f" if {' and '.join(proof.traced.chassis_doubt.ports)} share a chassis"
    spoofing = "" if proof.secured else f"; {sender} has no port_security, so it can send from any address"
    return f"{who}: deny expected, but {ports} receives {proof.example}, which {sender} sends; {because}{spoofing}"


def _why_it_arrives(traced: Traced, rule: Optional[str]) -> str:
    if not any(output in traced.verdict.outputs for output in _outputs(traced)):
        return "a mirror copies it there"
    if rule:
        return f"the {rule} allows it"
    built_in = [step.match for step in traced.path if "_acl" in step.stage and (step.priority or 0) in _OWN_RULES]
    if built_in:
        return f"OVN itself allows it ({built_in[-1]})"
    return "no ACL stops it"
