# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The list of what makes a rule depend on the chassis of ports. Warnings, proofs, simulations and sandboxes share it.

The ingress pipeline of a switch runs on the sender's chassis, and its egress pipeline on the receiver's. Geneve carries
the datapath and the two ports between them, and nothing else (controller/physical.c of OVN).

Not in the list:

- Registers, which ovn-controller also clears within one chassis.
- Flags. A tunnel loses them, but those of a switch mark packets that stay on their chassis, such as hairpin packets.
- Connection tracking, for which each port has its own zone on any chassis.
- Gateways, template variables and ports of the type localport, whose purpose is to differ between chassis.
"""

from __future__ import annotations

from collections.abc import Iterator
from enum import Enum

from .tree import And, Expression, Name, Node, Not, Or, Resident

# Types of ports that one chassis has. All chassis count the others as their own (controller/binding.c).
BOUND = ("", "l3gateway", "l2gateway")
# Types of ports whose packets enter OVN on the chassis of their receiver.
AT_RECEIVER = ("localnet", "localport", "vtep")
MARK = "pkt.mark"


class Dependence(Enum):
    """Why a rule can treat a packet differently within one chassis and between two. The values are for people."""

    SENDER_GROUP = "in a to-lport rule, a port group has only the senders on the receiver's chassis"
    SENDER_PORT = "inport does not reach another chassis through VXLAN or a physical network"
    PACKET_MARK = "pkt.mark does not reach another chassis"
    RESIDENT = "is_chassis_resident is true on one chassis only"
    LOCALNET = "between two chassis, packets leave and enter the switch at its localnet port, and meet its ACLs"


def dependences(expression: Expression, is_egress: bool, loses_inport: bool) -> list[Dependence]:
    """Return why a match depends on the chassis. `LOCALNET` is never among them, since it needs all rules of a switch.

    :param loses_inport: whether packets go to other chassis through VXLAN or a localnet port.
    """
    fields = {cmp.field.name for cmp in expression.comparisons}
    reasons = []
    if is_egress and sender_groups(expression):
        reasons.append(Dependence.SENDER_GROUP)
    if is_egress and loses_inport and "inport" in fields:
        reasons.append(Dependence.SENDER_PORT)
    if MARK in fields:
        reasons.append(Dependence.PACKET_MARK)
    if any(resident_ports(expression.tree)):
        reasons.append(Dependence.RESIDENT)
    return reasons


def can_depend(match: str, is_egress: bool) -> bool:
    """Return false for most matches without `dependences`, much faster than they are parsed."""
    return (is_egress and "inport" in match) or MARK in match or "is_chassis_resident" in match


def sender_groups(expression: Expression) -> list[str]:
    """Return the port groups with which a match compares `inport`."""
    groups = []
    for cmp in expression.comparisons:
        if cmp.field.name == "inport":
            groups += [constant.name for constant in cmp.constants if isinstance(constant, Name)]
    return list(dict.fromkeys(groups))


def resident_ports(node: Node) -> Iterator[str]:
    """Return the ports in `is_chassis_resident`."""
    if isinstance(node, Resident):
        yield node.port
    elif isinstance(node, Not):
        yield from resident_ports(node.node)
    elif isinstance(node, (And, Or)):
        for part in node.nodes:
            yield from resident_ports(part)
