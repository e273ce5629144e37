# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Say which rule is missing when a default drop stops a packet. The default drop itself is never to blame."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import Optional

from ..._base.text import few
from ..._ovn.command import Command, nbctl
from ..._ovn.match.acl_terms import RULE_PRIORITY, STOPS
from ..._ovn.match.contents import fields_in, parsed
from ..._ovn.match.parser import excerpt
from ..._ovn.network.row_marks import security_group_name, workload_name
from ..._ovn.network.rule_marks import mark_of
from ..._ovn.tables.columns import OWNER_KEY
from .nearest import Miss, MissKind, NearestAcl, nearest_acl
from .stored import StoredAcl, StoredAcls
from .terms import FilteredPacket

_ANY_IP = frozenset({"ip", "ip4", "ip6"})
_ADDRESS_FIELDS = frozenset({"ip4.src", "ip4.dst", "ip6.src", "ip6.dst"})
_MISSES = {
    MissKind.SYNTAX: "OVN ignores it, since it cannot parse the match: {subject}",
    MissKind.NO_ADDRESS_SET: "OVN ignores it, since the address set ${subject} does not exist",
    MissKind.NO_PORT_GROUP: "OVN ignores it, since the port group @{subject} does not exist",
    MissKind.NOT_A_MEMBER: "{workload} is not in the port group {subject}",
    MissKind.OTHER_PORT: "its term '{subject}' is false",
    MissKind.TERM: "its term '{subject}' is false",
    MissKind.PRECEDENCE: "its priority or tier puts it after the drop",
}
_IF_WANTED = "If the packet should pass,"
_FOR_REPLY = (
    "A reply needs its own rule if the request is not tracked. "
    "Remove `stateful: false` from the rules of the request, or add a stateless rule to"
)


def is_default_drop(acl: StoredAcl) -> bool:
    """Return whether an ACL stops all IP packets of its ports, and is not a rule of a security group."""
    if acl.columns["action"] not in STOPS or mark_of(acl.columns) or parsed(acl.match) is None:
        return False
    port_field = "outport" if acl.columns["direction"] == "to-lport" else "inport"
    return fields_in(acl.match) <= {port_field, *_ANY_IP}


@dataclass(frozen=True)
class DefaultDrop:
    """No rule allows a packet.

    :param drop: the ACL that stops it; `None` for the option default_acl_drop.
    :param is_after_balancers: whether that happens in the second stage of a sender's ACLs.
    :param peer: the name of the other end for people.
    """

    acls: StoredAcls
    packet: FilteredPacket
    drop: Optional[StoredAcl]
    is_after_balancers: bool
    peer: str

    @cached_property
    def nearest(self) -> Optional[NearestAcl]:
        """The ACL that comes nearest to allowing a request."""
        if self.packet.is_reply:
            return None
        allowing = [acl for acl in self.acls.allowing_near(self.packet.port) if self._is_in_same_stage(acl)]
        if self._security_groups:  # without the ACLs that a network adds by itself
            allowing = [acl for acl in allowing if acl.parent in self.acls.security_groups]
        return nearest_acl(self.acls, allowing, self.packet, self.drop)

    @property
    def text(self) -> str:
        """The sentence that names the packet."""
        if self._security_groups:
            traffic = f"{self._service} {'from' if self.packet.arrives else 'to'} {self.peer}"
            if self.packet.is_reply:
                traffic = f"the reply: {traffic}"
            return f"No rule of {self._workload}'s security groups ({few(self._security_groups)}) allows {traffic}."
        sender, receiver = (self.peer, self._workload) if self.packet.arrives else (self._workload, self.peer)
        traffic = f"{self._service} from {sender} to {receiver}"
        noun = "the reply" if self.packet.is_reply else "the packet"
        if self.drop is None:
            return f"No {self._direction} ACL allows {traffic}, so the option default_acl_drop drops {noun}."
        return f"No ACL allows {traffic} before the {self.acls.title(self.drop)} {self.drop.columns['action']}s {noun}."

    @property
    def nearest_text(self) -> str:
        """The sentence that names the nearest rule and its misses; empty if there is none."""
        if self.nearest is None:
            return ""
        acl = self.nearest.acl
        misses = dict.fromkeys(self._miss_text(acl, miss) for miss in self.nearest.misses)
        return f"The {self.acls.title(acl)} comes nearest, but {', and '.join(misses)}."

    @property
    def remedy(self) -> str:
        """The sentence that says where to allow the packet."""
        if self.drop and self._security_groups:
            advice = _FOR_REPLY if self.packet.is_reply else f"{_IF_WANTED} add a rule to"
            return f"{advice} {self._place_of_groups(self.drop.parent)}."
        if self.packet.is_reply:
            return f"Use allow-related for the request, or add {self._new_acl} for the reply: northbound.ovn.acl."
        if self.nearest is None:
            return f"{_IF_WANTED} allow it with {self._new_acl}: northbound.ovn.acl."
        title = self.acls.title(self.nearest.acl)
        miss = self.nearest.misses[0]
        if miss.kind is MissKind.NOT_A_MEMBER:
            return f"{_IF_WANTED} add {self.packet.port} to the port group {miss.subject}: northbound.ovn.port_group."
        if self.nearest.is_ignored:
            return f"Correct the match of the {title}: northbound.ovn.acl."
        return f"{_IF_WANTED} correct the {title}, or allow it with {self._new_acl}: northbound.ovn.acl."

    @property
    def commands(self) -> tuple[Command, ...]:
        """The command that adds a missing member to a port group, unless a task or platform would remove it again."""
        if self.nearest is None or self.nearest.misses[0].kind is not MissKind.NOT_A_MEMBER:
            return ()
        group = self.nearest.misses[0].subject
        if not self.acls.is_made_by_hand(group):
            return ()
        find_port = ("--id=@port", "get", "Logical_Switch_Port", self.packet.port)
        return (nbctl("--", *find_port, "--", "add", "Port_Group", group, "ports", "@port"),)

    @property
    def _workload(self) -> str:
        return self.acls.workload(self.packet.port)

    @property
    def _direction(self) -> str:
        return "to-lport" if self.packet.arrives else "from-lport"

    @property
    def _service(self) -> str:
        """The port of a reply is the client's choice."""
        if self.packet.is_reply or not self.packet.destination_port:
            return self.packet.protocol
        return f"{self.packet.protocol} {self.packet.destination_port}"

    @property
    def _new_acl(self) -> str:
        text = f"a {self._direction} ACL"
        if self.drop:
            text += f" above priority {self.drop.columns['priority']}"
        if self.is_after_balancers:
            text += " that has apply_after_lb"
        return text

    @cached_property
    def _security_groups(self) -> list[str]:
        """The security groups of the port whose default drop this is. Their port groups begin with its name."""
        if self.drop is None or self.drop.columns["priority"] >= RULE_PRIORITY:
            return []
        groups = []
        for port_group, external_ids in self.acls.port(self.packet.port).groups.items():
            group = security_group_name(external_ids)
            if group and port_group.startswith(f"{self.drop.parent}_"):
                groups.append(group)
        return sorted(groups)

    def _is_in_same_stage(self, acl: StoredAcl) -> bool:
        return acl.columns["direction"] == self._direction and acl.is_after_balancers == self.is_after_balancers

    def _miss_text(self, acl: StoredAcl, miss: Miss) -> str:
        if miss.kind is MissKind.NOT_A_MEMBER and miss.subject in self.acls.security_groups:
            return f"{self._workload} is not in the group {self.acls.security_groups[miss.subject]}"
        if miss.kind is MissKind.TERM and self.acls.rule(acl):
            fields = fields_in(miss.subject)
            if fields & _ADDRESS_FIELDS:
                return f"{self.peer} is not among its {'sources' if self.packet.arrives else 'destinations'}"
            if fields <= _ANY_IP:
                return "it is for the other IP version"
            return f"it is not for {self._service}"
        return _MISSES[miss.kind].format(subject=excerpt(miss.subject), workload=self._workload)

    def _place_of_groups(self, prefix: str) -> str:
        """Return where the user has written the security groups."""
        port = self.acls.port(self.packet.port)
        owner = port.groups.get(prefix, {}).get(OWNER_KEY)
        if workload_name(port.external_ids) and owner == port.external_ids.get(OWNER_KEY):
            keys = " or ".join(f"security_groups.{group}" for group in self._security_groups)
            return f"{keys} in the {owner} network"
        groups = " or ".join(self._security_groups)
        place = f"the group {groups} in the input of the northbound.ovn.security_groups filter"
        if owner:
            place += f", and apply the document of {owner} again"
        return place
