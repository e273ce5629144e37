# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that the next hops of routes and policies exist, and that each gateway reaches them."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import (
    HopPlace,
    HopQuery,
    HopReply,
    RouterHop,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Command, nbctl, playbook, sbctl
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault

from ..glbp import are_of_one_glbp_group
from .hop_queries import query_for
from .query_results import RegisteredChassis
from .report import About, HealthReport, Severity
from .site import CheckedSite


class _GatewayTest(NamedTuple):
    """The outcome for one next hop on one gateway of its router."""

    host: str
    chassis: str
    is_active: bool
    query: HopQuery
    reply: HopReply

    @property
    def network(self) -> str:
        """The physical network with its VLAN, for a sentence."""
        vlan = f"VLAN {self.query.vlan} of " if self.query.vlan else ""
        return f'{vlan}the physical network "{self.query.network}"'


def check_next_hops(report: HealthReport, site: CheckedSite) -> None:
    """Report dead next hops, gateways that are cut off from working ones, and stale MAC bindings."""
    if site.next_hops.failure:
        report.unknown.append(f"next hops were not checked: {site.next_hops.failure.message}")
    if site.next_hops.value and site.registry.value:
        _HopCheck(report, site, site.registry.value.own_chassis).run(site.next_hops.value)


class _HopCheck:
    """Judges one next hop after the other, and then reports each gateway once for all of them."""

    def __init__(self, report: HealthReport, site: CheckedSite, chassis: Sequence[RegisteredChassis]) -> None:
        self._report = report
        self._site = site
        self._gateways: dict[str, list[tuple[RegisteredChassis, bool]]] = {}  # by port, with whether it is active
        for gateway in chassis:
            for role in gateway.gateways:
                self._gateways.setdefault(role.port, []).append((gateway, role.active))
        self._working: set[tuple[str, str]] = set()  # routers, each with a next hop
        self._cut_off: dict[str, list[_GatewayTest]] = {}  # by host
        self._witnesses: dict[str, set[str]] = {}  # for these hosts, the gateways that get replies
        self._untested: dict[str, set[str]] = {}  # the addresses, by the reason

    def run(self, hops: Sequence[RouterHop]) -> None:
        """Add all findings to the report."""
        tests_of_hops = [list(self._tests(hop)) for hop in hops]
        answered: list[_GatewayTest] = []
        for hop, tests in zip(hops, tests_of_hops):
            answered += [test for test in tests if test.reply.macs]
            if hop.place is HopPlace.PRESENT or any(test.reply.macs for test in tests):
                self._working.add((hop.router, hop.address))
        for hop, tests in zip(hops, tests_of_hops):
            if hop.place is HopPlace.PHYSICAL:
                self._judge_replies(hop, tests)
            else:
                self._judge_rows(hop)

        for host in self._cut_off:
            self._report_gateway(host)
        for reason, addresses in self._untested.items():
            self._report.unknown.append(f"the next hop {few(sorted(addresses))} was not tested{reason}")
        if answered and not self._cut_off:
            hosts = few(sorted({test.host for test in answered}))
            reached = few(sorted({test.query.address for test in answered}))
            self._report.state.append(f"next hops answer on the uplinks of {hosts}: {reached}")

    def _unknown(self, hop: RouterHop, reason: str, host: str = "") -> None:
        place = f" from {host}" if host else ""
        self._untested.setdefault(f"{place}: {reason}", set()).add(hop.address)

    def _tests(self, hop: RouterHop) -> Iterator[_GatewayTest]:
        """Yield the tests that count. An earlier step has reported a gateway that lacks the network."""
        for chassis, is_active in self._gateways.get(hop.gateway_port, ()):
            host = self._site.inventory.host_of_chassis.get(chassis.name, chassis.name)
            query = query_for(hop, chassis.networks)
            if query is None:
                continue
            reply = self._reply(host, query)
            if reply.obstacle and not reply.macs:
                self._unknown(hop, reply.obstacle, host)
            else:
                yield _GatewayTest(host, chassis.name, is_active, query, reply)

    def _reply(self, host: str, query: HopQuery) -> HopReply:
        uplinks = self._site.uplinks
        if host in uplinks.failed:
            return HopReply(obstacle=str(uplinks.failed[host].message))
        if query.key not in uplinks.ok.get(host, {}):
            return HopReply(obstacle="the host has sent no test packets")
        reply = uplinks.ok[host][query.key]
        chassis = self._site.chassis.ok[host]
        faults = [fault for fault in chassis.faults if fault.code is not Code.SPARE_DOWN]
        has_fault = any(fault.network == query.network for fault in faults)
        if has_fault or chassis.vlans.faults(query.network, "", query.vlan or None):
            return reply._replace(obstacle="its uplink has another fault")
        return reply

    def _judge_rows(self, hop: RouterHop) -> None:
        if hop.place is HopPlace.UNKNOWN:
            self._unknown(hop, "OVN does not know the hosts behind the router port")
        elif hop.place is HopPlace.NO_NETWORK:
            self._report_dead(hop, "is in no network of the router", "Correct the address, or add a router port.")
        elif hop.place is HopPlace.MISSING:
            self._report_dead(hop, "belongs to no port", "Correct the address, or add its port.")
        elif hop.place is HopPlace.UNBOUND:
            self._report_dead(hop, f"belongs to {hop.owner}, which no chassis has claimed", "Start its workload.")

    def _judge_replies(self, hop: RouterHop, tests: Sequence[_GatewayTest]) -> None:
        if hop.gateway_port not in self._gateways:
            self._unknown(hop, "the router port has no gateway chassis")
        answered = [test for test in tests if test.reply.macs]
        silent = [test for test in tests if not test.reply.macs]
        if not answered:
            self._judge_silence(hop, silent)
            return
        self._check_binding(hop, answered)
        answers_hosts = any(not test.reply.asked_as_router for test in answered)
        for test in silent:
            if answers_hosts or test.reply.asked_as_router:
                self._cut_off.setdefault(test.host, []).append(test)
                self._witnesses.setdefault(test.host, set()).update(other.host for other in answered)
            else:
                self._unknown(hop, "it answers only the router, and a standby must not send as the router", test.host)

    def _judge_silence(self, hop: RouterHop, silent: Sequence[_GatewayTest]) -> None:
        """Judge a next hop that answers no gateway."""
        if not silent:
            return
        if hop.binding and hop.binding.is_static:
            self._unknown(hop, "it does not answer, and need not, since it has a static MAC binding")
        elif any(test.reply.asked_as_router for test in silent):
            symptom = f"does not answer {few(test.host for test in silent)} in {silent[0].network}"
            self._report_dead(hop, symptom, "Check its address, its device, and the VLAN of the switch ports.")
        elif any(test.reply.interfaces for test in silent):
            self._unknown(hop, "it does not answer, but no gateway could ask with the router's address")
        else:
            self._unknown(hop, f"no gateway has an interface in {silent[0].network}")

    def _report_dead(self, hop: RouterHop, symptom: str, remedy: str) -> None:
        text = f"{hop.address}, the next hop of {few((use.title for use in hop.uses), 2)}, {symptom}."
        working = {address for router, address in self._working if router == hop.router}
        if all(use.has_bfd and working.intersection(use.alternatives) for use in hop.uses):
            self._report.warning(
                "next_hop_down",
                About.ROUTERS,
                f"{text} With BFD, the router uses the others.",
                hop.router,
                remedy=remedy,
            )
            return
        commands = tuple(_removals(hop, working))
        if commands:
            remedy += " If it is gone for good, stop using it."
        fault = Fault(Code.NEXT_HOP_DOWN, text, "No packet reaches it.", remedy, commands=commands)
        self._report.fault(Severity.PROBLEM, About.ROUTERS, fault, hop.router)

    def _check_binding(self, hop: RouterHop, answered: Sequence[_GatewayTest]) -> None:
        binding = hop.binding
        active = [test for test in answered if test.is_active]  # a standby can reach another device
        if binding is None or not active or binding.mac in active[0].reply.macs:
            return
        if active[0].reply.asked_as_router and not binding.is_static:  # OVN has learned this reply
            return
        mac = active[0].reply.macs[0]
        if are_of_one_glbp_group(mac, binding.mac):
            return
        if binding.is_static:
            remedy = "Correct the static MAC binding."
            command = nbctl("set", "Static_MAC_Binding", binding.uuid, f'mac="{mac}"')
        else:
            remedy = "Delete the MAC binding, so that the router asks again."
            command = sbctl("--if-exists", "destroy", "MAC_Binding", binding.uuid)
        text = f"the router has a stale MAC address for its next hop {hop.address}."
        seen = f"It sends to {binding.mac}, but the next hop answers with {mac}."
        self._report.fault(
            Severity.PROBLEM, About.ROUTERS, Fault(Code.STALE_MAC, text, seen, remedy, commands=(command,)), hop.router
        )

    def _report_gateway(self, host: str) -> None:
        tests = self._cut_off[host]
        witnesses = self._witnesses[host]
        is_active = any(test.is_active for test in tests)
        interfaces = sorted(set().union(*(test.reply.interfaces for test in tests)))
        role = "active" if is_active else "standby"
        addresses = few(sorted({test.query.address for test in tests}))
        networks = few(sorted({test.network for test in tests}))
        text = (
            f"the {role} gateway does not reach the next hop {addresses} in {networks}, "
            f"unlike {few(sorted(witnesses))}."
        )
        effect = "Its traffic to the outside is lost." if is_active else "A failover to it would lose traffic."
        commands: tuple[Command, ...] = ()
        remedy = remedy_for_silence(interfaces)
        if is_active and witnesses.isdisjoint(self._cut_off):
            remedy += " Until then, move its gateways."
            commands = (playbook("drain_chassis", *extra_vars(ovn_host=host)),)
        choices = self._site.choices.value
        is_out_of_service = not is_active and choices and tests[0].chassis in choices.drained_chassis
        severity = Severity.WARNING if is_out_of_service else Severity.PROBLEM
        fault = Fault(Code.NEXT_HOP_SILENT, text, effect, remedy, commands=commands)
        self._report.fault(severity, About.INTERFACES, fault, host)


def remedy_for_silence(interfaces: Sequence[str]) -> str:
    """Return the remedy for a gateway that gets no reply on these interfaces, while another gateway gets one."""
    if interfaces:
        return f"Check the switch port, the VLANs and the filters of {few(interfaces)}."
    return "Its bridge has no interface: check ovn_controller_bridge_mappings, and deploy the host."


def _removals(hop: RouterHop, working: Collection[str]) -> Iterator[Command]:
    """Yield the commands after which packets take another path. The only route to a destination stays."""
    for use in hop.uses:
        has_alternative = any(address in working for address in use.alternatives)
        if has_alternative and use.is_policy:
            yield nbctl("remove", "Logical_Router_Policy", use.uuid, "nexthops", f'"{hop.address}"')
        elif has_alternative:
            yield nbctl("remove", "Logical_Router", hop.router, "static_routes", use.uuid)
        elif use.is_policy and not use.alternatives and hop.place is HopPlace.MISSING:
            yield nbctl("lr-policy-del", hop.router, use.uuid)
