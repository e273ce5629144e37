# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide from the tables that a packet met whether it is delivered, dropped, rejected, answered, unresolved, or whether
that is unknown.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any, Optional

from ..proof.actions import FUNCTIONS, GENERATED, TRACKED, WITHOUT_EFFECT, name_of
from .balancers import balanced
from .parse import REPLIES, REQUESTS, Output, Step, is_generated

DELIVERED, DROPPED, REJECTED, ANSWERED, UNRESOLVED, UNKNOWN = (
    "delivered",
    "dropped",
    "rejected",
    "answered",
    "unresolved",
    "unknown",
)

_REJECTIONS = tuple(word for word in REPLIES if word != "nd_na")
_NAT = re.compile(r"ct_([ds])nat(?:in_czone)?\(ip[46]\.(?:src|dst)=([^)]*)\)")
_SOURCE_MAC = re.compile(r"(?:eth\.src|xreg0\[0\.\.47\]) = ((?:[0-9a-f]{2}:){5}[0-9a-f]{2});")
# Types of ports without a host of their own. Packets for the first two arrive through other ports: a parent, or the
# physical network.
NO_HOST = ("virtual", "external", "mirror")
_STATELESS = re.compile(r"ip[46]\.([ds])(?:rc|st) = ([0-9a-f.:]+);")
# Actions and functions that ovn-trace follows, or that have no effect on the path of a packet. It skips some others, as
# if they dropped the packet.
_FOLLOWED = frozenset(
    (
        *(
            *WITHOUT_EFFECT,
            *GENERATED,
            *TRACKED,
            *FUNCTIONS,
            "next",
            "output",
            "clone",
            "mirror",
            "ct_clear",
            "ct_snat_to_vip",
            "pop",
            "select",
        ),
        *("get_arp", "get_nd", "get_fdb", "check_in_port_sec", "check_out_port_sec"),
    )
)
_GOING_ON = (*TRACKED, "select")  # actions after which a packet always meets another table
_PORTS = re.compile(r"(?:tcp|sctp)\.(?:src|dst)")
_LOOPBACK = "omitting output because inport == outport"

_UNTRANSLATED_FLOW = ("lr_in_arp_resolve", r"inport == .* && outport == .* && ip[46]\.dst == .*")
_UNTRANSLATED = (
    "a NAT rule has the destination address, but does not translate this packet: it is of the type snat, "
    "or limited to other packets"
)
# Flows that drop a packet for another reason than the rest of their table: a part of the table's name, the match, and
# the reason.
_SPECIAL_DROPS = (
    (
        "lr_in_ip_input",
        r"ip[46]\.dst == \{[^}]*\}",
        "the destination is an address of the router itself, and no rule of the type snat uses it",
    ),
    (
        "lr_in_arp_resolve",
        r"ip[46]\.dst == \{[^}]*\}",
        "the destination is an address of the router itself, and no NAT rule or load balancer translates it",
    ),
    (*_UNTRANSLATED_FLOW, _UNTRANSLATED),
    (
        "lr_in_gw_redirect",
        r".+ == .+",
        "a NAT rule for the sender does not work on this chassis, or its virtual port is not bound",
    ),
    ("lr_in_ip_", r".*\bip[46]\.mcast.*", "the router does not forward this multicast packet"),
    (
        "ls_in_l2_",
        r'eth\.dst == [0-9a-f:]{17}|outport == "(?!none").*"',
        "the port with the destination MAC address is disabled",
    ),
    ("lr_in_ip_input", r".*\bip\.ttl == .*", "the TTL of the packet has expired"),
    ("ls_in_check_port_sec", r"vlan\.present", "the switch accepts no VLAN tags"),
    ("_nf", r".*", "no network function of the ACL's group is available"),
)
# The reason why a packet ends in a logical flow table, by a part of the table's name.
_DROP_REASONS: tuple[tuple[str, str], ...] = (
    ("apply_port_sec", "port security does not allow the addresses of the packet on this port"),
    ("check_port_sec", "the port is disabled, or the switch does not accept such a packet from it"),
    ("port_sec", "port security does not allow the addresses of the packet on this port"),
    ("acl", "an ACL, or the default action for packets that no ACL matches"),
    ("l2_unknown", "no port of the switch has the destination MAC address"),
    ("l2_lkup", "no port of the switch has the destination MAC address"),
    ("lr_in_admission", "the router port is disabled, or does not accept packets for the destination MAC address"),
    ("lr_in_ip_input", "the router does not accept the packet"),
    ("lr_in_ip_routing", "the router has no route to the destination, or only a discard route"),
    ("lr_in_policy", "a routing policy"),
    ("lr_in_larger_pkts", "the packet exceeds the MTU of the router port"),
    ("lr_in_arp_request", "the router does not know the MAC address of the next hop"),
    ("lr_in_arp_resolve", "the router does not know the MAC address of the next hop"),
    ("lb", "a load balancer without an available backend"),
    ("dnat", "a load balancer without an available backend"),
    ("qos", "a QoS rule"),
)
# How OVN itself answers a packet: the type of the answer, a part of the name of the tables that can do it, and a part
# of their action.
_REPLY_TYPES: tuple[tuple[str, str, str], ...] = (
    ("dhcp", "dhcp", "put_dhcp"),
    ("dns", "dns_response", "output;"),
    ("ra", "nd_ra_response", "output;"),
    ("arp", "", "arp.op = 2"),
    ("nd", "", "nd_na"),
    ("echo", "lr_in_ip_input", "icmp4.type = 0"),
    ("echo", "lr_in_ip_input", "icmp6.type = 129"),
)


@dataclass
class Verdict:
    """The result for a packet.

    :param outputs: the ports to which the packet was delivered.
    :param step: the table where the packet ended; `None` if it was delivered.
    :param reason: why the packet ended there.
    :param answer: the type of OVN's answer, such as `dhcp` or `arp`.
    """

    verdict: str
    outputs: list[Output] = field(default_factory=list)
    step: Optional[Step] = None
    reason: str = ""
    answer: Optional[str] = None


def judge(steps: list[Step], inport: str) -> Verdict:
    """Return the verdict for the packet that `inport` sent."""
    reached = [
        (step, output)
        for step in steps
        for output in step.outputs
        if not output.handed_on and output.type not in NO_HOST
    ]
    own = [
        output
        for step, output in reached
        if not is_generated(output.within) and not _without_mac(step) and not _answer(step)
    ]
    back = [step for step, output in reached if output.port == inport] + [
        step for step in steps if _is_tracked(step, inport, steps)
    ]
    answer = next((found for step in back if (found := _answer(step))), None)
    if answer:
        deciding, kind = answer
        return Verdict(ANSWERED, _unique_ports(own), deciding, f"OVN itself answers the packet ({kind})", kind)
    if own:
        return Verdict(DELIVERED, _unique_ports(own))
    astray = next((found for step, dummy in reached if (found := _answer(step))), None)
    if astray:
        return Verdict(
            DROPPED,
            [],
            astray[0],
            f"OVN itself answers the packet ({astray[1]}), but the answer does not reach the sender",
        )
    requesting = _step_that_generates(steps, REQUESTS)
    if requesting and not any(_returns(step) and requesting in step.history() for step in steps):
        requests = [output for dummy, output in reached if any(word in REQUESTS for word in output.within)]
        if not requests and any(step.generated and _answer(step) for step in steps):
            return Verdict(
                UNRESOLVED,
                [],
                requesting,
                "the router does not know the MAC address of the next hop, and OVN answers its request",
            )
        if not requests:
            return Verdict(
                DROPPED,
                [],
                requesting,
                "the router does not know the MAC address of the next hop, and its request reaches no port",
            )
        reason = "the router does not know the MAC address of the next hop and requests it"
        return Verdict(UNRESOLVED, _unique_ports(requests), requesting, reason)
    rejecting = _step_that_generates(steps, _REJECTIONS)
    if rejecting:
        if any(
            word in _REJECTIONS
            for step in [*back, *(step for step in steps if _is_misjudged(step, steps))]
            for word in step.within
        ):
            return Verdict(REJECTED, [], rejecting, drop_reason(rejecting) + "; OVN notifies the sender")
        return Verdict(
            DROPPED, [], rejecting, drop_reason(rejecting) + "; OVN's notification does not reach the sender"
        )
    path = [step for step in steps if not step.generated]
    for step in path:
        for action in step.actions:
            if (name_of(action) or "next") not in _FOLLOWED:
                return Verdict(UNKNOWN, [], step, f"ovn-trace does not simulate the action {action}")
    if path[-1].actions and name_of(path[-1].actions[-1]) in _GOING_ON:
        return Verdict(
            UNKNOWN, [], path[-1], f"ovn-trace does not follow the packet after the action {path[-1].actions[-1]}"
        )
    return Verdict(DROPPED, [], path[-1], drop_reason(path[-1]))


def _is_tracked(step: Step, sender: str, steps: list[Step]) -> bool:
    """Return whether a packet to the sender ends here only in ovn-trace: ACLs let the replies to its connections pass,
    and ovn-trace takes them for new.
    """
    if not step.stage.startswith("ls_out_acl") or step.outport != sender or not _ends(step, steps):
        return False
    return commits(step.history(), sender)


def commits(steps: Iterable[Step], sender: str) -> bool:
    """Return whether connection tracking knows the connection of a packet when it leaves its sender."""
    return any(
        step.inport == sender and (balanced(step) or any("ct_commit" in action for action in step.actions))
        for step in steps
    )


def _is_misjudged(step: Step, steps: list[Step]) -> bool:
    """Return whether a rule about ports drops a notification on its path back to the sender.

    ovn-trace does not exchange the ports.
    """
    if not _ends(step, steps) or not _PORTS.search(f"{step.match} {step.before.match if step.before else ''}"):
        return False
    return step.stage.startswith("lr_") or step.outport in {
        earlier.inport for earlier in step.history() if not earlier.generated
    }


def _ends(step: Step, steps: list[Step]) -> bool:
    """Return whether the packet meets no further table."""
    return not any(later.before is step and later.within == step.within for later in steps)


def _unique_ports(outputs: list[Output]) -> list[Output]:
    return list({output.port: output for output in outputs}.values())


def _returns(step: Step) -> bool:
    """Return whether the router sends the packet back to itself, since one of its NAT rules has the destination
    address.
    """
    return "egr_loop" in step.stage and "clone" in step.forks


def _without_mac(step: Step) -> bool:
    """Return whether a router has sent the packet on without the MAC address of the next hop, as newer releases do
    while they request it.
    """
    for earlier in step.history():
        if _returns(earlier):
            return False
        if not earlier.generated and any(word in REQUESTS for word in earlier.forks):
            return True
    return False


def _answer(last: Step) -> Optional[tuple[Step, str]]:
    """Return the step that has turned a packet into an answer before it reached `last`, and the type of the answer."""
    for step in reversed(list(last.history())):
        actions = " ".join(step.actions)
        for kind, stage, action in _REPLY_TYPES:
            if stage in step.stage and action in actions:
                return step, kind
    return None


def source_mac(answering: Step) -> Optional[str]:
    """Return the MAC address from which a step answers an ARP request or neighbor solicitation."""
    for step in answering.history():  # routers have stored the address of the port in a register
        for action in step.actions:
            found = _SOURCE_MAC.search(action)
            if found:
                return found[1]
    return None


def _step_that_generates(steps: list[Step], kinds: tuple[str, ...]) -> Optional[Step]:
    """Return the first step of the packet whose actions generate a request or reply of these types."""
    return next((step for step in steps if not step.generated and any(word in kinds for word in step.forks)), None)


def drop_reason(step: Step) -> str:
    """Return why a packet ends in this table."""
    if any(_LOOPBACK in note for note in step.notes):
        return f"the packet would leave through the port that sent it, {step.inport}"
    for note in step.notes:
        if note.startswith("*** "):
            return note[4:]
    for stage, match, words in _SPECIAL_DROPS if "drop;" in step.actions or "ip.ttl" in step.match else ():
        if stage in step.stage and re.fullmatch(match, step.match):
            return words
    if step.stage == "lr_out_delivery":
        return f"the router port {step.outport} is disabled"
    words = next((text for piece, text in _DROP_REASONS if piece in step.stage), "a flow of this table")
    return words if step.flow else f"{words}; no flow matches, so the packet is dropped"


def drops_untranslated(stage: str, match: str, actions: Iterable[str]) -> bool:
    """Return whether a flow drops the packets to the address of a NAT rule that the rule has not translated."""
    table, pattern = _UNTRANSLATED_FLOW
    return table in stage and "drop;" in actions and bool(re.fullmatch(pattern, match))


def translated(step: Step) -> list[dict[str, Any]]:
    """Return the address translations of a step, by connection tracking or, with the option `stateless`, by a new
    address.
    """
    found = [_NAT.match(change) for change in step.changes]
    if "nat" in step.stage and not balanced(step):
        found += [_STATELESS.fullmatch(action) for action in step.actions]
    return [{"type": f"{match[1]}nat", "address": match[2]} for match in found if match]


def selected(step: Step) -> Optional[int]:
    """Return the number of the route or policy that a step has selected among equal ones."""
    for change in step.changes:
        found = re.match(r"select: \S+ = (\d+)", change)
        if found:
            return int(found[1])
    return None
