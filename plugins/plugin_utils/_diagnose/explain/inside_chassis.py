# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find why a packet that has reached a chassis does not leave it."""

from __future__ import annotations

from dataclasses import replace
from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import (
    ANY_SMALL,
    FlowTrace,
    PacketKind,
    PlaceKind,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import playbook
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault, Stops

from .clues import PacketLoss
from .path import PhysicalLink
from .physical import misaddressed
from .resolution import link_fault
from .steps import first, first_fault
from .tunnels import TUNNEL_PORTS, cause_in_tunnel, off_the_path
from .workloads import misdirected, receiver


def cause_inside_chassis(loss: PacketLoss) -> Optional[Fault]:
    """Return why a packet does not leave a chassis, or at least that it ends there."""
    return first_fault(CHASSIS_STEPS, loss)


def _kernel_drops_tunnel_packet(loss: PacketLoss) -> Optional[Fault]:
    end = loss.end
    if end.place.kind is not PlaceKind.UNDERLAY or loss.test.userspace:
        return None
    if not any(place.kind is PlaceKind.TUNNEL and place.observed for place in loss.test.tunnels):
        return None
    return Fault(
        Code.LOST_BETWEEN,
        (
            f"The {end.noun} arrives at {loss.chassis} through {end.where}, "
            "but the kernel does not pass it to Open vSwitch."
        ),
        "The tunnel device does not receive it.",
        f"Check whether the firewall of {loss.chassis} allows {TUNNEL_PORTS}.",
        loss.chassis,
    )


def _answer_from_outside_is_misaddressed(loss: PacketLoss) -> Optional[Fault]:
    if loss.end.is_request or loss.end.place.kind is not PlaceKind.PHYSICAL:
        return None
    for link in loss.observed.path.links_on(loss.chassis):
        fault = misaddressed(link, loss.end)
        if fault:
            return fault
    return None


def _answer_of_workload_is_misdirected(loss: PacketLoss) -> Optional[Fault]:
    if loss.end.is_request or not loss.end.place.port:
        return None
    requests = loss.observed.leaving(ANY_SMALL, PacketKind.REQUEST, at=[loss.end.place])
    if not requests:
        return None
    host = receiver(loss.observed, requests[-1])
    return misdirected(host, loss.end.packet, requests[-1].packet.source_mac, allowed=[host.known.gateway_mac])


def _rate_limit_drops(loss: PacketLoss) -> Optional[Fault]:
    limits = [rule.text for rule in loss.observed.path.qos if rule.rate]
    if not limits or not loss.test.limited:
        return None
    return Fault(
        Code.QOS,
        f"Packets exceed {' or '.join(limits)}.",
        f"{_has_entered(loss)} Rate limits have dropped {loss.test.limited} packets there meanwhile.",
        "Raise its rate or burst: northbound.ovn.qos.",
        loss.chassis,
    )


def _chassis_has_a_finding(loss: PacketLoss) -> Optional[Fault]:
    return first(loss.findings.inside(loss.chassis))


def _request_is_untracked(loss: PacketLoss) -> Optional[Fault]:
    if not loss.trace or loss.trace.untracked is None:
        return None
    return Fault(
        Code.UNTRACKED,
        f"Connection tracking on {loss.chassis} has not recorded the request, so a stateful rule drops the answer.",
        f"{_has_entered(loss)} Zone {loss.trace.untracked} has no entry for the connection, "
        "and ofproto/trace drops such a packet.",
        "Check the ACLs of this switch: one with allow-stateless needs another for the answers. "
        "Check also that both directions take the same path.",
        loss.chassis,
    )


def _router_waits_for_next_hop(loss: PacketLoss) -> Optional[Fault]:
    """A router keeps a packet where it is, until the next hop has told its MAC address."""
    path = loss.observed.path
    links = path.exits if loss.end.is_request else path.entrances
    for link in links:
        if link.chassis == loss.chassis or not link.next_hop_mac:
            fault = first(loss.findings.behind(link)) or link_fault(loss.observed, link)
            if fault:
                return fault
    return None


def _flows_send_it_into_a_tunnel(loss: PacketLoss) -> Optional[Fault]:
    if not loss.trace or not loss.observed.path.chassis_named(loss.trace.tunnel):
        return None
    return cause_in_tunnel(loss, loss.trace.tunnel)


def _flows_are_outdated(loss: PacketLoss) -> Optional[Fault]:
    if not loss.is_total:
        return None
    return first(loss.findings.stopping(Stops.CHANGES, on=loss.chassis))


def _flows_lack_a_tunnel(loss: PacketLoss) -> Optional[Fault]:
    """OVN has no flow for a tunnel that is missing, and skips one whose BFD is down."""
    if not loss.is_total or not loss.trace or not loss.trace.drops:
        return None
    findings = loss.findings.stopping(Stops.SOME, on=loss.chassis)
    return first(finding for finding in findings if finding.code in (Code.NO_TUNNEL, Code.TUNNEL_DOWN))


def _arrives_through_a_dead_tunnel(loss: PacketLoss) -> Optional[Fault]:
    """A trace assumes that Open vSwitch has decapsulated the packet. A fault of the tunnel says otherwise."""
    if not loss.is_total or loss.end.place.kind is not PlaceKind.UNDERLAY:
        return None
    senders = [sighting.chassis for sighting in loss.journey if sighting.chassis != loss.chassis]
    return first(loss.findings.between(loss.chassis, senders[-1])) if senders else None


def _no_flow_matches(loss: PacketLoss) -> Optional[Fault]:
    trace = _exact_trace(loss)
    if not trace or not trace.drops or trace.workloads:
        return None
    if trace.flow != "priority 0" or not trace.table or trace.remark:
        return None
    return _only_the_place(
        loss,
        f"The {loss.end.noun} ends in Open vSwitch on {loss.chassis}.",
        f"{_has_entered(loss)} ofproto/trace finds no flow for it in table {trace.table} of {trace.bridge}.",
        "Check the options of the ports on the path, "
        f"and the bridge mappings and the log of ovn-controller on {loss.chassis}, which makes these flows.",
    )


def _flow_drops(loss: PacketLoss) -> Optional[Fault]:
    trace = _exact_trace(loss)
    if not trace or not trace.drops or trace.workloads:
        return None
    details = []
    if trace.flow:
        details.append(f"its last flow is in table {trace.table} of {trace.bridge}: {trace.flow}")
    if trace.remark:
        details.append(trace.remark)
    remedy = (
        "Remove the flow or port setting if OVN has not made it. "
        "A restart of ovn-controller installs the flows of br-int again."
    )
    if trace.flow and ", cookie " in trace.flow:
        remedy = f"If OVN has made the flow, ovn-sbctl lflow-list COOKIE shows its rule. {remedy}"
    return Fault(
        Code.FLOW_DROPS,
        f"Open vSwitch on {loss.chassis} drops the {loss.end.noun}.",
        f"{_has_entered(loss)} ofproto/trace drops it; {'; '.join(details)}.",
        remedy,
        loss.chassis,
    )


def _flows_send_it_to_a_workload(loss: PacketLoss) -> Optional[Fault]:
    trace = _exact_trace(loss)
    if not trace or not trace.workloads:
        return None
    port, interface = next(iter(trace.workloads.items()))
    evidence = f"ofproto/trace on {loss.chassis} sends it to the interface {interface}"
    if not any(place.port == port for place in loss.test.places):
        return off_the_path(loss.end, port, f"{evidence}.")
    if loss.observed.at_port(port, loss.chassis):
        evidence += ", where it does not pass."
    else:
        evidence += ", which cannot be observed."
    return _only_the_place(
        loss,
        f"The {loss.end.noun} ends at the interface of {port} on {loss.chassis}.",
        evidence,
        f"Check the queue, the filters and the drop counters of {interface}, and whether {port} reads it: "
        f"tc -s qdisc show dev {interface}",
    )


def _flows_send_it_to_an_uplink(loss: PacketLoss) -> Optional[Fault]:
    trace = _exact_trace(loss)
    if not trace:
        return None
    for link in loss.observed.path.links_on(loss.chassis):
        if link.bridge == trace.bridge and loss.observed.at_link(link):
            return _ends_at_uplink(loss, link)
    return None


def _ends_at_uplink(loss: PacketLoss, link: PhysicalLink) -> Fault:
    interfaces = " and ".join(place.interface for place in loss.observed.at_link(link))
    fault = _only_the_place(
        loss,
        f'The {loss.end.noun} ends at the uplink of {loss.chassis} to the physical network "{link.network}".',
        f"ofproto/trace forwards it in {link.bridge}, but it does not pass {interfaces}.",
        f"Check the queue, the filters and the drop counters of {interfaces} on {loss.chassis}.",
    )
    standby = loss.observed.path.standby_gateways(link)
    check = loss.findings.checks.get(loss.chassis)
    if not standby or not check:
        return fault
    return replace(
        fault,
        remedy=f"{fault.remedy} Until then, move the gateway to {' or '.join(standby)}.",
        commands=(playbook("drain_chassis", *extra_vars(ovn_host=check.host)),),
    )


def _is_last_seen_here(loss: PacketLoss) -> Optional[Fault]:
    sees_all = all(place.observed for place in loss.test.places)
    if not sees_all and loss.observed.packet.protocol == "udp":  # it can have reached a service that does not answer
        return None
    evidence = _has_entered(loss)
    trace = _exact_trace(loss)
    if trace:
        evidence += f" ofproto/trace does not drop it; its last flow is in {trace.bridge}."
    if not sees_all:
        evidence += " Some interfaces cannot be observed."
    return _only_the_place(
        loss,
        f"The {loss.end.noun} is last seen on {loss.chassis}.",
        evidence,
        f"On {loss.chassis}, check the logs of ovs-vswitchd and ovn-controller, the counters of flows that drop, "
        "and the queues of the interfaces.",
    )


CHASSIS_STEPS = (
    _kernel_drops_tunnel_packet,
    _answer_from_outside_is_misaddressed,
    _answer_of_workload_is_misdirected,
    _rate_limit_drops,
    _chassis_has_a_finding,
    _request_is_untracked,
    _router_waits_for_next_hop,
    _flows_send_it_into_a_tunnel,
    _flows_are_outdated,
    _flows_lack_a_tunnel,
    _arrives_through_a_dead_tunnel,
    _no_flow_matches,
    _flow_drops,
    _flows_send_it_to_a_workload,
    _flows_send_it_to_an_uplink,
    _is_last_seen_here,
)


def _exact_trace(loss: PacketLoss) -> Optional[FlowTrace]:
    """Return the trace if it shows what has happened to the lost packet."""
    trace = loss.trace
    if not trace or not loss.is_total:
        return None
    if "group" in trace.passes:  # it does not know which backend a connection has
        return None
    # nor the addresses that the reply of a translated connection gets back
    if "ct" in trace.passes and not loss.end.is_request and loss.observed.path.is_translated:
        return None
    return trace


def _has_entered(loss: PacketLoss) -> str:
    return f"It has reached {loss.chassis} through {loss.end.where}, and has left through no observed interface."


def _only_the_place(loss: PacketLoss, text: str, evidence: str, remedy: str) -> Fault:
    code = Code.LOST if loss.end.is_request else Code.ANSWER_LOST
    return Fault(code, text, evidence, remedy, loss.chassis)
