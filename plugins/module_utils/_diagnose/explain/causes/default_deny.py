# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe a packet that no rule allows, in the words that failed expectations have too."""

from __future__ import annotations

from typing import Optional

from ...._base.addresses import split_endpoint
from ...._ovn.network.row_marks import workload_name
from ...._verify.acls.default_drop import DefaultDrop, is_default_drop
from ...._verify.acls.stored import StoredAcl, StoredAcls
from ...._verify.acls.terms import FilteredPacket
from ...._verify.trace.verdict import DropKind
from ..ends.internet import is_internet
from ..path.connection import ConnectionPath
from ..path.trace import PacketTrace, TraceStep


def default_drop(
    path: ConnectionPath, trace: PacketTrace, step: TraceStep, is_reply: bool = False
) -> Optional[DefaultDrop]:
    """Return what is missing if a step is a default drop; `None` for another step."""
    northbound = path.network.northbound
    if northbound is None:
        return None
    acl = None
    if step.rule and step.rule.table == "ACL":
        acl = StoredAcl(step.rule.parent or "", step.rule.columns)
        if not is_default_drop(acl):
            return None
    elif trace.drop is not DropKind.DEFAULT_ACL:
        return None

    packet = FilteredPacket(
        inport=step.inport,
        outport=step.outport if step.is_egress else "",
        protocol=trace.packet.protocol,
        source=trace.source,
        destination=trace.destination,
        destination_port=_last_port(trace),
        is_reply=is_reply,
    )
    acls = StoredAcls(northbound, path.network.southbound)
    return DefaultDrop(acls, packet, acl, step.is_in("after_lb"), _name_of(path, packet.peer))


def _last_port(trace: PacketTrace) -> Optional[int]:
    """Return the destination port after load balancing."""
    for backend in reversed(trace.backends):
        _address, port = split_endpoint(backend)
        if port:
            return int(port)
    return trace.packet.destination_port


def _name_of(path: ConnectionPath, address: str) -> str:
    """Return the workload of the path that has an address, or else the address."""
    if is_internet(address):
        return "the internet"
    for port in path.ports.values():
        if port.type == "" and any(address in entry.split() for entry in port.addresses):
            return workload_name(port.external_ids) or port.name
    return address
