# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find why a workload does not send a packet, or does not answer one that has reached it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from ipaddress import ip_address, ip_network
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.cause import Cause
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.probe import SMALL

from .options import interface_port
from .sightings import Observed, Sighting, unanswered

Row = Mapping[str, Any]


class ConnectionEnd(NamedTuple):
    """One end of a connection.

    :param known: what OVN knows about it.
    :param inside: its own configuration; `None` for a virtual machine.
    :param far: the address of the other end, as it sees it.
    :param code: that of a wrong route.
    """

    name: str
    chassis: str
    place: Row
    known: Row
    inside: Optional[Row]
    far: str
    code: str

    def has_sent(self, *roles: str) -> bool:
        """Return whether it has reacted to packets of these roles."""
        return any(
            one["inbound"] and one["role"] in roles and one["kind"] != "request" for one in self.place["packets"]
        )

    def faults(self) -> Iterator[Cause]:
        """Yield what is wrong with its addresses and routes."""
        yield from self._addresses()
        yield from self._routes()
        address = self.known["address"]
        if self.place["neighbors"].get(address, "") is None and not self.has_sent(*SMALL, "far"):
            protocol, remedy = (
                ("neighbor discovery", "allow ICMPv6 in its firewall")
                if ":" in address
                else ("ARP", "check arp_ignore and its ARP filters")
            )
            text = f"{self.name} has the address {address}, but does not take part in {protocol}."
            yield self._cause(
                "no_resolution",
                text,
                f"It does not answer requests for this address on {self.place['interface']}.",
                f"In {self.name}, {remedy}.",
            )

    def _cause(self, code: str, text: str, seen: str, remedy: str) -> Cause:
        return Cause(code, text, seen, remedy, self.chassis)

    def _addresses(self) -> Iterator[Cause]:
        name, address, place, inside = self.name, self.known["address"], self.place, self.inside
        dhcp = (
            "If it uses DHCP, check its client."
            if self.known.get("dhcp")
            else "The port has no DHCP options, so DHCP gives it none."
        )
        remedy = f"Configure the address in {name}, or correct addresses of the port. {dhcp}"
        is_used = self.has_sent(*SMALL, "far", "near") or any(
            one["inbound"] and one["sender"] == address for one in place["resolutions"]
        )
        if inside and not inside["up"]:
            yield self._cause(
                "interface_down",
                f"The interface {inside['device']} is down inside {name}.",
                "",
                f"Set it up in {name}.",
            )
        elif inside and not is_used and address not in [one.partition("/")[0] for one in inside["addresses"]]:
            seen = f"Its interface {inside['device']} has {', '.join(inside['addresses']) or 'no address'}."
            yield self._cause("no_address", f"{name} does not have the address {address}.", seen, remedy)
        elif not inside and not is_used and place["neighbors"].get(address, "") is None:
            text = (
                f"{name} does not answer for its address {address}: it is not running, does not have it, "
                "or drops everything."
            )
            remedy = f"Check that {name} is running, and its addresses and firewall. {dhcp}"
            yield self._cause(
                "no_address",
                text,
                f"It answers neither requests for this address nor pings on {place['interface']}.",
                remedy,
            )
        mac = place["neighbors"].get(address) or (inside or {}).get("mac")
        if mac and self.known["mac"] and mac != self.known["mac"]:
            text = f"{name} has the MAC address {mac}, and its port has {self.known['mac']}."
            yield self._cause(
                "wrong_mac",
                text,
                f"It uses it on {place['interface']}.",
                "Correct addresses of the port, or the interface of the host.",
            )

    def _routes(self) -> Iterator[Cause]:
        name, far, gateway, inside = self.name, self.far, self.known.get("gateway"), self.inside
        code, asked = self.code, unanswered(self.place)
        network = self.known.get("network")
        is_routed = network is not None and ip_address(far) not in ip_network(network, strict=False)
        remedy = (
            f"In {name}, route {far} via {gateway}."
            if is_routed
            else f"In {name}, route {far} directly through its interface."
        )
        if ":" in far and is_routed and not self.known.get("dhcp"):
            remedy += " The router sends no advertisements, so it learns no default route."
        if inside and inside["route"]["error"]:
            remedy = (
                remedy
                if "Network is" in inside["route"]["error"]
                else f"In {name}, remove the route or rule that drops packets: ip route; ip rule"
            )
            yield self._cause(
                code,
                f"{name} has no route to {far}.",
                f"ip route get answers there: {inside['route']['error']}.",
                remedy,
            )
        elif inside and inside["route"]["device"] == "lo":
            yield self._cause(
                code,
                f"{name} has the address {far} itself.",
                "ip route get shows this there.",
                f"Remove the address from {name}.",
            )
        elif inside and inside["route"]["device"] != inside["device"]:
            text = f"{name} sends packets for {far} through {inside['route']['device']}, and not through its port."
            yield self._cause(code, text, f"ip route get shows this there; the port is {inside['device']}.", remedy)
        elif is_routed and far in asked:
            seen = f"It asks for the MAC address of {far}, which is outside {network}" + (
                f", and has {', '.join(inside['addresses'])}." if inside else "."
            )
            yield self._cause(
                code,
                f"{name} takes {far} for a neighbor: its netmask or a route is wrong.",
                seen,
                f"Correct the prefix length. {remedy}",
            )
        elif hop := self._silent_gateway(asked):
            yield self._cause(
                code,
                f"{name} routes {far} via {hop}, which does not answer.",
                f"It asks for the MAC address of {hop} without a reply.",
                remedy,
            )

    def _silent_gateway(self, asked: list[str]) -> Optional[str]:
        if self.inside:
            return self.inside["route"]["gateway"] if self.inside["route"]["gateway"] in asked else None
        return asked[0] if len(asked) == 1 and self.answers_only_nearby else None

    @property
    def answers_only_nearby(self) -> bool:
        """Whether it answers a ping from its gateway, and nothing from the other end."""
        return self.has_sent("near") and not self.has_sent(*SMALL, "far")

    def misdirected(self, packet: Row, macs: tuple[Optional[str], ...]) -> Iterator[Cause]:
        """Yield a cause if it has sent a packet to another MAC address than the expected ones."""
        if packet["destination_mac"] not in macs:
            hop = self.inside and (self.inside["route"]["gateway"] or self.far)
            is_route = bool(hop) and hop not in (self.known.get("gateway"), self.far)
            text = (
                f"{self.name} sends packets for {self.far} to {packet['destination_mac']}"
                + (f" ({hop})" if hop else "")
                + f" instead of {macs[0]}."
            )
            remedy = f"Correct the gateway or the neighbor entry in {self.name}: ip route get {self.far}; ip neighbor"
            yield self._cause(
                self.code if is_route else "stale_mac",
                text,
                f"They pass {self.place['interface']} with this address.",
                remedy,
            )


def sender(seen: Observed) -> ConnectionEnd:
    """Return the workload that sends."""
    known = {
        **seen.path["hosts"].get(seen.sender, {}),
        "address": seen.packet["source"],
        "mac": seen.packet["source_mac"],
    }
    place = seen.own[0]
    return ConnectionEnd(
        seen.sender,
        seen.chassis,
        place,
        known,
        seen.sent["workloads"].get(place["port"]),
        seen.packet["destination"],
        "sender_route",
    )


def receiver(seen: Observed, arrived: Sighting) -> ConnectionEnd:
    """Return the workload that a request has reached."""
    packet, hosts = arrived.packet, seen.path["hosts"]
    same = [name for name in hosts if interface_port(seen.path, name) == arrived.place["port"]]
    name = next((name for name in same if hosts[name]["address"] == packet["destination"]), arrived.place["port"])
    known = {**hosts.get(name, {}), "address": packet["destination"], "mac": packet["destination_mac"]}
    return ConnectionEnd(
        name, arrived.chassis, arrived.place, known, seen.inside(arrived), packet["source"], "receiver_route"
    )


def blocked_sender(seen: Observed) -> Iterator[Cause]:
    """Yield why the sender's own connections end in it, or leave it with a wrong address."""
    host, results = sender(seen), seen.sent["own"]
    left = seen.find(("own",), ("request",), True, seen.own)
    remedy = f"Check the firewall and the routing rules in {host.name}: nft list ruleset; ip rule."
    if results and not left:
        errors = sorted(set(results) - {"silent"})
        evidence = f"It has its address and a route, but nothing passes its interface {host.place['interface']}"
        evidence += f"; its socket reports: {errors[0]}." if errors else "."
        yield Cause("sender_blocked", f"The packets of {host.name} do not leave it.", evidence, remedy, host.chassis)
    for one in left[:1]:
        yield from host.misdirected(one.packet, (seen.packet["destination_mac"],))
        if one.packet["source"] != seen.packet["source"] and not seen.answers(("own",)):
            text = (
                f"{host.name} sends from {one.packet['source']}, which gets no answers, "
                f"instead of {seen.packet['source']}, which does."
            )
            remedy = (
                f"Let {host.name} prefer {seen.packet['source']}, "
                f"or add {one.packet['source']} to addresses and port_security of the port, and to ACLs."
            )
            yield Cause(
                "sender_route",
                text,
                f"Its routes choose this address, and its packets pass {host.place['interface']} with it.",
                remedy,
                host.chassis,
            )
    if set(results) == {"stalled"}:
        yield stalls(f"The handshakes of {host.name} succeed, and its next packets are not acknowledged.")
    elif seen.answers(("own",)) and "stalled" not in results:
        evidence = f"They pass its interface {host.place['interface']}, but its socket gets none."
        yield Cause(
            "sender_blocked",
            f"The answers reach {host.name}, which drops them.",
            evidence,
            f"{remedy} Check rp_filter, too.",
            host.chassis,
        )


def stalls(evidence: str) -> Cause:
    """Return where a connection ends whose first packets pass."""
    remedy = (
        "Check whether both directions pass the same routers, rules that match TCP flags or sizes, the MTU, "
        "and whether the service accepts connections."
    )
    return Cause("stalls", "Connections stall after the handshake.", evidence, remedy)


def silent_receiver(seen: Observed, arrived: Sighting) -> Iterator[Cause]:
    """Yield why a workload does not answer a packet that has reached it."""
    host = receiver(seen, arrived)
    passed = f"It has passed {arrived.where} on {host.chassis}"
    for detour in (one for one in seen.path["via"] if one["port"] == host.name):
        text = f"The packet ends in {host.name}, to which {detour['because']} sends it."
        remedy = f"Check forwarding, routes and the firewall in {host.name}, or correct this rule."
        yield Cause("not_forwarded", text, f"{passed}, and does not come back.", remedy, host.chassis)
    yield from host.faults()
    if seen.packet["protocol"] == "udp":  # services need not answer datagrams
        return
    right = [
        "its address",
        "its MAC address",
        *([f"a route to {host.far}"] if host.inside or host.has_sent("far") else []),
    ]
    evidence = f"{passed}. {host.name} has {', '.join(right[:-1])} and {right[-1]}."
    if len(right) > 2:
        remedy = f"Check the firewall and the routing rules of {host.name}, and whether its service is overloaded."
    else:
        evidence += f" It answers pings from its gateway, but not from {host.far}." if host.answers_only_nearby else ""
        checks = [f"its route to {host.far}", "its firewall"]
        remedy = f"In {host.name}, check {' and '.join(checks if host.answers_only_nearby else checks[::-1])}."
    yield Cause("no_answer", f"The packet reaches {host.name}, which does not answer.", evidence, remedy, host.chassis)


def refused(seen: Observed, refusal: Sighting) -> Cause:
    """Return the cause if a host has refused a packet."""
    packet, place = refusal.packet, refusal.place
    asked = seen.find(SMALL, ("request",), False, [place])
    port = (asked[-1].packet["ports"] or (0, 0))[1] if asked else seen.packet["destination_port"]
    service = seen.packet["protocol"] + (f" {port}" if port else "")
    is_workload = packet["inbound"] and place["port"] and asked
    name = receiver(seen, asked[-1]).name if is_workload else packet["source"]
    evidence, remedy = (
        f"{packet['source']} has answered that it does not accept {service}.",
        f"Check the service and the firewall of {name}.",
    )
    # after NAT, its refusal has this source too
    for host in (link["chassis"] for link in seen.path["exits"] if link["inside_host"] and not is_workload):
        remedy += (
            f" Check also the forward chains of {host}, and whether its NAT rules lead the packet elsewhere, "
            "or to a service that this uplink blocks."
        )
        text = f"{name} refuses the packet, or the host {host} or a target of its NAT rules does."
        return Cause("refused", text, f"A refusal of {service} has come back from the address {name}.", remedy)
    of_balancer = f" of this backend in {seen.path['balancer']}" if seen.path["balancer"] else ""
    listens = (seen.inside(refusal) or {}).get("listens") if is_workload else None
    if listens == []:
        evidence, remedy = (
            f"Nothing listens on {service} there.",
            f"Start the service in {name}, or correct the port{of_balancer}.",
        )
    elif listens and not {"*", "::", "0.0.0.0", asked[-1].packet["destination"]} & {
        one.partition("%")[0] for one in listens
    }:
        evidence, remedy = (
            f"The service listens on {service} only at {', '.join(listens)}.",
            f"Let it listen on {asked[-1].packet['destination']}.",
        )
    elif listens:
        evidence += f" A service listens at {', '.join(listens)}."
        remedy = f"Check whether the firewall of {name} rejects it, and whether the service uses this IP version."
    return Cause(
        "refused",
        f"The packet reaches {name}, which refuses it.",
        evidence,
        remedy,
        refusal.chassis if is_workload else None,
    )
