# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe the default deny of security groups with the names that the user has given to them.

They are those in the module `network`, or in the input of the filter `security_groups`.
"""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple, Optional

from ..._base.addresses import split_endpoint
from ..._base.errors import few
from ..._base.ovsdb.client import Client, Select
from ..._manage.network.model import group_name
from ..._manage.security_groups.text import port_group_name
from ..._ovn import marks
from ..._ovn.fault import Fault
from ..._ovn.southbound.read import native_rows, where
from ..._ovn.tables.columns import OWNER_KEY
from ..marked_rules import is_default_deny
from .internet import is_internet
from .path import ConnectionPath
from .report import service_name
from .trace import FlowRule, PacketTrace, TraceStep

_PORTS = Select("Logical_Switch_Port", (), ("_uuid", "external_ids"))
_GROUPS = Select("Port_Group", (), ("name", "external_ids"))
_FOR_REQUEST = "If the packet should pass, add a rule to"
_FOR_REPLY = (
    "A reply needs its own rule if the request is not tracked. "
    "Remove `stateful: false` from the rules of the request, or add a stateless rule to"
)


class GroupsOfPort(NamedTuple):
    """The `external_ids` of a switch port, and those of each of its port groups by name."""

    external_ids: dict[str, str]
    groups: dict[str, dict[str, str]]


def groups_of_port(northbound: Client, name: str) -> GroupsOfPort:
    """Return the port groups of a switch port. A port that does not exist has none."""
    (ports,) = native_rows(northbound, where(_PORTS, "name", name))
    if not ports:
        return GroupsOfPort({}, {})
    port = ports[0]
    (groups,) = native_rows(northbound, _GROUPS._replace(where=(("ports", "includes", ["uuid", port["_uuid"]]),)))
    return GroupsOfPort(port["external_ids"], {group["name"]: group["external_ids"] for group in groups})


def in_words_of_security_groups(
    path: ConnectionPath, trace: PacketTrace, last: TraceStep, cause: Fault, is_reply: bool
) -> Fault:
    """Return the cause if no rule of a port's security groups allows the packet.

    If the ACL of the last step is not their default deny, this is the same cause.
    """
    northbound = path.network.northbound
    acl = last.rule
    if northbound is None or acl is None or acl.parent is None or not _is_default_deny(acl):
        return cause

    prefix = acl.parent
    arrives = acl.columns["direction"] == "to-lport"
    name = last.outport if arrives else last.inport
    port = groups_of_port(northbound, name)
    groups = _security_groups(port, prefix)
    if not groups:
        return cause

    workload = port.external_ids.get(marks.WORKLOAD)
    owner = port.groups.get(prefix, {}).get(OWNER_KEY)
    packet = _packet(trace, arrives, is_reply)
    advice = _FOR_REPLY if is_reply else _FOR_REQUEST
    return replace(
        cause,
        text=f"No rule of {workload or name}'s security groups ({few(groups)}) allows {packet}.",
        remedy=f"{advice} {_place(groups, prefix, owner, bool(workload))}.",
    )


def _is_default_deny(rule: FlowRule) -> bool:
    return rule.table == "ACL" and rule.parent is not None and is_default_deny(rule.columns, rule.parent)


def _security_groups(port: GroupsOfPort, prefix: str) -> list[str]:
    """Return the security groups of a port whose port groups have a prefix."""
    groups = []
    for port_group, external_ids in port.groups.items():
        group = external_ids.get(marks.SECURITY_GROUP)
        if group is not None and port_group == f"{prefix}_{port_group_name(group)}":
            groups.append(group)
    return sorted(groups)


def _packet(trace: PacketTrace, arrives: bool, is_reply: bool) -> str:
    """Return the packet as the rules see it, after NAT and load balancing.

    The port of a reply is the client's choice.
    """
    service = trace.packet.protocol if is_reply else service_name(trace.packet.protocol, _last_port(trace))
    address = trace.source if arrives else trace.destination
    peer = "the internet" if is_internet(address) else address
    packet = f"ingress {service} from {peer}" if arrives else f"egress {service} to {peer}"
    return f"the reply: {packet}" if is_reply else packet


def _last_port(trace: PacketTrace) -> int | str | None:
    """Return the destination port after load balancing."""
    for backend in reversed(trace.backends):
        _address, port = split_endpoint(backend)
        if port:
            return port
    return trace.packet.destination_port


def _place(groups: list[str], prefix: str, owner: Optional[str], is_workload: bool) -> str:
    """Return where the user has written the groups."""
    if owner and is_workload and prefix == group_name(owner, "sg"):
        keys = " or ".join(f"security_groups.{group}" for group in groups)
        return f"{keys} of the network {owner}"
    place = f"the group {' or '.join(groups)} in the input of the filter northbound.ovn.security_groups"
    if owner:
        place += f", and apply the document of {owner} again"
    return place
