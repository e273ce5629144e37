# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Say why an expectation is not met, with the rules as the user has written them, and without flow tables."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Optional

from ..._base.addresses import split_endpoint
from ..._ovn.graph.names import INTERNET
from ..._ovn.graph.ports import Network, Row
from ..acls.default_drop import DefaultDrop, is_default_drop
from ..acls.stored import StoredAcl, StoredAcls
from ..acls.terms import FilteredPacket
from ..trace.balancers import balanced
from ..trace.packet import Packet
from ..trace.verdict import DELIVERED, UNKNOWN, DropKind, translated
from .expect import DENY, Check
from .explanation import Explanation
from .outcomes import Outcome

_MOST_SEARCHES = 100  # for the nearest rule; each compares a packet with all rules of an owner


class UnmetWords:
    """Describes the packets that fail their expectations."""

    def __init__(self, network: Network) -> None:
        self._acls = StoredAcls(network.northbound, network.southbound) if network.northbound else None
        self._searches = 0

    def summary(
        self, check: Check, sent: Optional[Packet], outcome: Outcome, explanation: Explanation, rows: list[Row]
    ) -> str:
        """Return what was expected, what has happened, and which rule has decided.

        :param rows: the Northbound rows that the packet has met.
        """
        start = f"{check.expect} expected, but {check.connection.sender} to {check.destination}"
        verdict = outcome.verdict
        if check.expect == DENY and verdict.verdict != UNKNOWN:
            rule = self.allowing_rule(rows)
            if rule:
                return f"{start}: {explanation.plain_text}. The {rule} allows it."
            if self._acls and outcome.path:
                return f"{start}: {explanation.plain_text}. No rule stops it."
        cause = self._stopping_rule(check, sent, outcome, explanation)
        if cause:
            return f"{start}: {verdict.reason if verdict.verdict == DELIVERED else verdict.verdict}. {cause}"
        return f"{start}: {explanation.plain_text}"

    def allowing_rule(self, rows: Iterable[Row]) -> Optional[str]:
        """Return the last rule that has allowed a packet."""
        allowing = [acl for acl in map(_acl_of, rows) if acl and acl.columns["action"].startswith("allow")]
        if not self._acls or not allowing:
            return None
        of_groups = list(filter(self._acls.rule, allowing))
        if of_groups and not allowing[-1].columns["priority"]:  # with this, a network only turns tracking on
            allowing = of_groups
        return self._acls.title(allowing[-1])

    def _stopping_rule(
        self, check: Check, sent: Optional[Packet], outcome: Outcome, explanation: Explanation
    ) -> Optional[str]:
        """Return the sentences about the ACL that stops a packet, or about the rule that is missing."""
        step = explanation.by
        if not self._acls or not step or explanation.verdict.drop not in (DropKind.ACL, DropKind.DEFAULT_ACL):
            return None
        acl = _acl_of(step["row"])
        packet = _filtered_packet(sent, outcome, step) if sent else None
        if sent and packet and (acl is None or is_default_drop(acl)):
            peer = _name_of(packet.peer, check, sent)
            drop = DefaultDrop(self._acls, packet, acl, "after_lb" in step["stage"], peer)
            self._searches += 1
            if self._searches > _MOST_SEARCHES:
                return drop.text
            return f"{drop.text} {drop.nearest_text}".rstrip()
        if acl:
            return f"The {self._acls.title(acl)} {acl.columns['action']}s it."
        return None


def _name_of(address: str, check: Check, sent: Packet) -> str:
    """Return the name of the sender or receiver with an address. An address that NAT has set stays as it is."""
    names = {sent.source: check.connection.sender, sent.destination: check.connection.to}
    name = names.get(address, address)
    return "the internet" if name == INTERNET else name


def _acl_of(row: Optional[Row]) -> Optional[StoredAcl]:
    if not row or row["table"] != "ACL":
        return None
    return StoredAcl(row["of"]["name"] if row["of"] else "", row["row"])


def _filtered_packet(sent: Packet, outcome: Outcome, step: Row) -> Optional[FilteredPacket]:
    """Return the packet that a step has stopped; `None` if its addresses are not known."""
    outport = step["outport"] if step["pipeline"] == "egress" else ""
    packet = FilteredPacket(step["inport"], outport, sent.protocol, sent.source, sent.destination, None)
    if outcome.verdict.verdict == DELIVERED:
        repliers = [output.port for output in outcome.verdict.outputs]
        if outport != sent.inport and packet.inport not in repliers:
            return None
        return packet._replace(source=sent.destination, destination=sent.source, is_reply=True)
    if not outcome.path:
        return None
    return _translated(packet._replace(destination_port=sent.destination_port), outcome)


def _translated(packet: FilteredPacket, outcome: Outcome) -> Optional[FilteredPacket]:
    """Return a packet after the NAT rules and load balancers of its path; `None` if a backend is not known."""
    for step in outcome.path:
        if step.generated:
            continue
        backends = balanced(step)
        if backends:
            if not outcome.backend or outcome.backend not in backends:
                return None
            address, port = split_endpoint(outcome.backend)
            packet = packet._replace(destination=address, destination_port=int(port or packet.destination_port or 0))
        for change in translated(step):
            if change["type"] == "snat":
                packet = packet._replace(source=change["address"])
            else:
                packet = packet._replace(destination=change["address"])
    return packet
