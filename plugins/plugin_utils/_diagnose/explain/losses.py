# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name where a packet ends, and why if an observation shows it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis.uplinks import ends
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.cause import Cause
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.probe import SMALL

from . import physical, workloads
from .findings import PathFindings
from .sightings import TUNNELS, Observed, Sighting

Row = Mapping[str, Any]
_UNKNOWN = "the next chassis"
_PORTS = "6081/udp for Geneve or 4789/udp for VXLAN"


def cause_at(seen: Observed, findings: PathFindings, end: Sighting, is_total: bool) -> Optional[Cause]:
    """Return why a packet was last seen at a place; `None` if nothing is wrong with that, as with UDP.

    :param is_total: whether no packet passes. Otherwise the flows, which are the same for all, explain nothing.
    """
    return next(_causes(seen, findings, end, is_total), None)


def _causes(seen: Observed, findings: PathFindings, end: Sighting, is_total: bool) -> Iterator[Cause]:
    packet, kind = end.packet, end.place["kind"]
    if packet["kind"] == "refused":
        yield _unreachable(seen, end) or workloads.refused(seen, end)
    if packet["kind"] == "expired":
        evidence, remedy = (
            f"{packet['source']} reports that its TTL has expired.",
            "Check for routes in a loop, and the sender's TTL.",
        )
        yield Cause("wrong_route", "The TTL of the packet expires.", evidence, remedy)
    yield from checksums(seen, seen.journey(packet["number"]))
    yield from _other_source(seen.journey(packet["number"]))
    if packet["inbound"]:
        yield from _in_chassis(seen, findings, end, is_total)
    elif kind in TUNNELS:
        yield from _between(seen, findings, end, _peer(seen, end), is_total)
    elif kind == "physical":
        yield from physical.lost_in_crossing(seen, end)
        for link in _links(seen, end.chassis):
            yield from findings.behind(link) if is_total else ()
            yield from physical.link_faults(seen, link)
            yield from [physical.silent_outside(seen, link, end)] if seen.packet["protocol"] != "udp" else []
    else:
        yield from workloads.silent_receiver(seen, end)


def _unreachable(seen: Observed, refusal: Sighting) -> Optional[Cause]:
    """Return the cause if a router on the path reports that it cannot deliver the packet."""
    router, what = refusal.packet["source"], refusal.packet["unreachable"]
    asked = [one.packet["destination"] for one in seen.journey(refusal.packet["number"]) if one.is_request]
    to = [seen.packet["destination"], *asked][-1]
    if not what or router in (seen.packet["destination"], *asked):  # the firewall of the receiver can use such a reply
        return None
    link = next((link for link in seen.path["exits"] if link["inside_host"] and link["next_hop"] == router), None)
    host, sender = (link["chassis"], f" from {link['source']}") if link else (None, "")
    evidence = f"{router} has answered that the {what} is unreachable."
    remedy = f"Check its routes, and rules that reject with this reply: ip route get {to}{sender}" + (
        f" iif {ends(link['bridge'])[1]}" if link else ""
    )
    if what == "network":
        return Cause("no_route", f"{host or router} has no route{sender} to {to}.", evidence, remedy, host)
    return Cause(
        "no_neighbor",
        f"{host or router} does not reach {to}.",
        evidence,
        f"Check whether the destination or the next hop is running. {remedy}",
        host,
    )


def checksums(seen: Observed, sightings: Sequence[Sighting]) -> Iterator[Cause]:
    """Yield a cause if a host has sent a packet whose checksum is wrong, or which the userspace datapath does not
    complete.
    """
    for one in sightings:
        packet, place = one.packet, one.place
        # The userspace datapath learns that a checksum is missing only from its own devices.
        is_missing = (
            packet["checksum"] == "missing" and seen.tests[one.chassis]["userspace"] and place["type"] in ("", "system")
        )
        alike = {
            other["number"]
            for other in place["packets"]
            if all(other[key] == packet[key] for key in ("inbound", "checksum", "protocol"))
        }
        is_harmless = bool(alike & set(seen.answers((*SMALL, "own", "attempt"))))
        if (
            (packet["checksum"] == "wrong" or is_missing)
            and packet["inbound"]
            and place["kind"] not in TUNNELS
            and not is_harmless
        ):
            name = place["port"] or packet["source"]
            text = (
                f"{name} leaves checksums to its network card, and nothing computes them, "
                "so its TCP and UDP packets are dropped."
            )
            evidence = f"They arrive on {place['interface']} of {one.chassis} without a valid checksum."
            yield Cause(
                "checksum", text, evidence, f"Turn this off in {name}: ethtool -K INTERFACE tx off", one.chassis
            )


def _other_source(journey: Sequence[Sighting]) -> Iterator[Cause]:
    """Yield a cause if an answer comes from another address than the one that was asked at the same place."""
    for answer in sorted(
        (one for one in journey if one.packet["kind"] == "answered"), key=lambda one: not one.packet["inbound"]
    ):
        asked = {one.packet["destination"] for one in journey if one.is_request and one.place is answer.place}
        if asked and answer.packet["source"] not in asked and answer.place["kind"] not in TUNNELS:
            text = (
                f"The answer comes from {answer.packet['source']} instead of {' or '.join(sorted(asked))}, "
                "so it does not belong to the connection."
            )
            remedy = (
                "Let the service listen on this address."
                if answer.packet["inbound"]
                else "Let the answer pass the same NAT rule or load balancer."
            )
            yield Cause(
                "wrong_source",
                text,
                f"It passes {answer.where} on {answer.chassis} with this address.",
                remedy,
                answer.chassis,
            )


def _links(seen: Observed, chassis: str) -> list[Row]:
    return [link for link in (*seen.path["exits"], *seen.path["entrances"]) if link["chassis"] == chassis]


def _peer(seen: Observed, end: Sighting) -> str:
    """Return the chassis to which a packet was sent, or its address."""
    address = (end.packet["tunnel"] or {}).get("destination")
    known = (one["name"] for one in seen.path["chassis"] if any(encap["ip"] == address for encap in one["encaps"]))
    traces = (
        _trace(seen, one)
        for one in seen.journey(end.packet["number"])
        if one.chassis == end.chassis and one.is_request is end.is_request
    )
    return str(
        next(chain(known, (trace["tunnel"] for trace in traces if trace and trace["tunnel"])), address or _UNKNOWN)
    )


def _trace(seen: Observed, entered: Sighting) -> Optional[Row]:
    """Return what Open vSwitch does with a packet that has entered it."""
    places = seen.tests[entered.chassis]["tunnels"] if entered.place["kind"] in TUNNELS else [entered.place]
    return (
        next(filter(None, (place["traces"].get(entered.packet["kind"]) for place in places)), None)
        if entered.packet["inbound"]
        else None
    )


def _in_chassis(seen: Observed, findings: PathFindings, end: Sighting, is_total: bool) -> Iterator[Cause]:
    """Yield why a packet that has reached a chassis does not leave it."""
    chassis, test, trace = end.chassis, seen.tests[end.chassis], _trace(seen, end)
    entered = f"It has reached {chassis} through {end.where}, and has left through no observed interface."
    if (
        end.place["kind"] == "underlay"
        and not test["userspace"]
        and any(place["kind"] == "tunnel" and place["observed"] for place in test["tunnels"])
    ):
        text = (
            f"The {end.noun} arrives at {chassis} through {end.where}, but the kernel does not pass it to Open vSwitch."
        )
        yield Cause(
            "lost_between",
            text,
            "The tunnel device does not receive it.",
            f"Check whether the firewall of {chassis} allows {_PORTS}.",
            chassis,
        )
    yield from _misdirected(seen, end)
    limits = [rule["text"] for rule in seen.path["qos"] if rule["rate"]]
    if limits and test["limited"]:
        evidence = f"{entered} Rate limits have dropped {test['limited']} packets there meanwhile."
        yield Cause(
            "qos",
            f"Packets exceed {' or '.join(limits)}.",
            evidence,
            "Raise its rate or burst: northbound.ovn.qos.",
            chassis,
        )
    yield from findings.inside(chassis)
    if trace and trace["untracked"] is not None:
        text = f"Connection tracking on {chassis} has not recorded the request, so a stateful rule drops the answer."
        evidence = (
            f"{entered} Zone {trace['untracked']} has no entry for the connection, "
            "and ofproto/trace drops such a packet."
        )
        remedy = (
            "Check the ACLs of this switch: one with allow-stateless needs another for the answers. "
            "Check also that both directions take the same path."
        )
        yield Cause("untracked", text, evidence, remedy, chassis)
    # a router keeps a packet where it is, until the next hop has told its MAC address
    for link in seen.path["exits" if end.is_request else "entrances"]:
        yield from (
            (*findings.behind(link), *physical.link_faults(seen, link))
            if link["chassis"] == chassis or not link["next_hop_mac"]
            else ()
        )
    if trace and trace["tunnel"] and any(one["name"] == trace["tunnel"] for one in seen.path["chassis"]):
        yield from _between(seen, findings, end, trace["tunnel"], is_total)
    yield from findings.of(chassis, "changes") if is_total else ()
    # OVN has no flow for a tunnel that is missing, and skips one whose BFD is down
    if trace and trace["drops"] and is_total:
        yield from (one for one in findings.of(chassis, "some") if one.code in ("no_tunnel", "tunnel_down"))
    # The trace does not know which backend a connection has, nor the addresses that the reply of a translated one gets
    # back.
    is_translated = not end.is_request and (seen.path["balancer"] or seen.path["trace"]["nat"])
    is_exact = (
        is_total and trace is not None and not {"group", "ct" if is_translated else ""}.intersection(trace["passes"])
    )
    if trace and trace["drops"] and is_exact and not trace["workloads"]:
        yield _dropped(end, trace, entered)
    for port, interface in trace["workloads"].items() if trace and is_exact else ():
        yield _not_delivered(seen, end, port, interface)
    is_blind = not all(place["observed"] for place in test["places"])
    if not is_blind or seen.packet["protocol"] != "udp":
        evidence = entered + (
            f" ofproto/trace does not drop it; its last flow is in {trace['bridge']}." if trace and is_exact else ""
        )
        evidence += " Some interfaces cannot be observed." if is_blind else ""
        remedy = (
            f"On {chassis}, check the logs of ovs-vswitchd and ovn-controller, the counters of flows that drop, "
            "and the queues of the interfaces."
        )
        yield Cause(
            "lost" if end.is_request else "answer_lost",
            f"The {end.noun} is last seen on {chassis}.",
            evidence,
            remedy,
            chassis,
        )


def _dropped(end: Sighting, trace: Row, entered: str) -> Cause:
    """Return the flow that drops a packet, or only the place if no flow matches."""
    chassis, table = end.chassis, f"table {trace['table']} of {trace['bridge']}"
    if trace["flow"] == "priority 0" and trace["table"] and not trace["remark"]:
        remedy = (
            "Check the options of the ports on the path, "
            f"and the bridge mappings and the log of ovn-controller on {chassis}, which makes these flows."
        )
        evidence = f"{entered} ofproto/trace finds no flow for it in {table}."
        return Cause(
            "lost" if end.is_request else "answer_lost",
            f"The {end.noun} ends in Open vSwitch on {chassis}.",
            evidence,
            remedy,
            chassis,
        )
    flow = f"its last flow is in {table}: {trace['flow']}" if trace["flow"] else ""
    evidence = f"{entered} ofproto/trace drops it; {'; '.join(filter(None, (flow, trace['remark'])))}."
    remedy = (
        "Remove the flow or port setting if OVN has not made it. "
        "A restart of ovn-controller installs the flows of br-int again."
    )
    remedy = (
        f"If OVN has made the flow, ovn-sbctl lflow-list COOKIE shows its rule. {remedy}"
        if ", cookie " in flow
        else remedy
    )
    return Cause("flow_drops", f"Open vSwitch on {chassis} drops the {end.noun}.", evidence, remedy, chassis)


def _not_delivered(seen: Observed, end: Sighting, port: str, interface: str) -> Cause:
    """Return where a packet ends that the flows send to a workload at which it was not seen."""
    chassis, evidence = end.chassis, f"ofproto/trace on {end.chassis} sends it to the interface {interface}"
    if not any(place["port"] == port for place in seen.tests[chassis]["places"]):
        return _detour(end, port, f"{evidence}.")
    evidence += ", where it does not pass." if seen.at_port(port, chassis) else ", which cannot be observed."
    remedy = (
        f"Check the queue, the filters and the drop counters of {interface}, and whether {port} reads it: "
        f"tc -s qdisc show dev {interface}"
    )
    return Cause(
        "lost" if end.is_request else "answer_lost",
        f"The {end.noun} ends at the interface of {port} on {chassis}.",
        evidence,
        remedy,
        chassis,
    )


def _detour(end: Sighting, name: str, evidence: str) -> Cause:
    remedy = (
        f"Check the routing policies, routes and NAT rules for {end.packet['source']} to {end.packet['destination']}. "
        f"If this is intended, check {name}."
    )
    return Cause(
        "not_forwarded",
        f"The {end.noun} is sent to {name}, which is off its expected path, and does not come back.",
        evidence,
        remedy,
        end.chassis,
    )


def _misdirected(seen: Observed, end: Sighting) -> Iterator[Cause]:
    """Yield a cause if the receiver has sent its answer to a MAC address that OVN does not expect."""
    for link in _links(seen, end.chassis) if not end.is_request and end.place["kind"] == "physical" else ():
        yield from physical.misaddressed(link, end)
    for request in (
        seen.find(SMALL, ("request",), False, [end.place])[-1:] if not end.is_request and end.place["port"] else ()
    ):
        host = workloads.receiver(seen, request)
        yield from host.misdirected(end.packet, (request.packet["source_mac"], host.known.get("gateway_mac")))


def _between(seen: Observed, findings: PathFindings, end: Sighting, peer: str, is_total: bool) -> Iterator[Cause]:
    """Yield why a packet that is sent to another chassis does not arrive there."""
    chassis, has_left = end.chassis, end.place["kind"] == "underlay" and not end.packet["inbound"]
    yield from findings.of(peer, "packets")
    yield from findings.between(chassis, peer) if is_total else ()
    trace = _trace(seen, end) or {}
    addresses = (
        " or ".join(encap["ip"] for one in seen.path["chassis"] if one["name"] == peer for encap in one["encaps"])
        or peer
    )
    condition = " if connection tracking accepts it" if "ct" in trace.get("passes", ()) and not trace["remark"] else ""
    if has_left:
        evidence = f"It has left {chassis} through {end.where}"
    else:
        evidence = (
            f"The flows of {chassis} send it into the tunnel to {addresses}{condition}, "
            f"but it is not seen on a device of {chassis}"
        )
        evidence += f" ({trace['remark']})" if trace.get("remark") else ""
    if "routing failed" in (trace.get("remark") or ""):
        text, remedy = (
            f"{chassis} has no route to {addresses}, the tunnel address of {peer}.",
            f"Correct this address, or the routes of {chassis}.",
        )
        yield Cause(
            "tunnel_address",
            text,
            f"{evidence}.",
            f"{remedy} The userspace datapath only uses routes through its bridges.",
            chassis,
        )
    if " drops it with the flow " in (trace.get("remark") or "") and is_total:
        yield Cause(
            "flow_drops",
            f"A bridge of the underlay on {chassis} drops the {end.noun}.",
            f"{evidence}.",
            "Remove or correct this flow.",
            chassis,
        )
    if peer != _UNKNOWN and all(one["name"] != peer for one in seen.path["chassis"]):
        yield _detour(end, f"the chassis {peer}", f"{evidence}.")
    if peer in seen.tests:
        evidence += f", and no device of {peer} has received it."
    else:
        evidence += f". {peer} could not be observed."
        yield from findings.unreachable(peer, evidence)
    checks = (
        f"the firewalls ({_PORTS}), links and routes"
        if is_total
        else "the error counters, load and filters of the links"
    )
    remedy = (
        f"Check {checks} between the tunnel addresses of both, "
        f"starting at {f'the network and {peer}' if has_left else chassis}."
    )
    remedy += " If other packets cross this tunnel, check stateful ACLs and NAT rules." if condition else ""
    place = f"between {chassis} and {peer}" if has_left else f"on its path from Open vSwitch on {chassis} to {peer}"
    yield Cause("lost_between", f"The {end.noun} gets lost {place}.", evidence, remedy, chassis)
