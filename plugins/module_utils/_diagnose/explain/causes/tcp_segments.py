# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find rules that let a TCP handshake pass, and drop the data.

Test packets cannot show them, since they send no data to applications.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Optional

from ...._base.ovsdb.client import Client, Select
from ...._ovn.fault import Code, Fault
from ...._ovn.southbound.read import native_rows, where
from ...._verify.trace.addressing import Request
from ..path.connection import ConnectionPath
from .drops import cause_of_drop
from .reply import replies

_FLAGS = "tcp.flags"
_DROPPING_RULES = (
    where(Select("ACL", (), ("match",)), "action", "drop"),
    where(Select("ACL", (), ("match",)), "action", "reject"),
    where(Select("Logical_Router_Policy", (), ("match",)), "action", "drop"),
)


def data_is_dropped(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if a rule drops segments with data in one direction."""
    request = path.question.packet
    if request.protocol != "tcp" or not _has_rules_about_flags(path.network.northbound):
        return
    yield from _dropped(path, request, "est", "client")
    for reply in replies(path):
        yield from _dropped(path, reply, "est,rpl", "server")


def _dropped(path: ConnectionPath, packet: Request, state: str, sender: str) -> Iterator[Fault]:
    trace = path.tracer.later_packet(replace(packet, has_data=True), state)
    if trace and trace.stopped_by and _FLAGS in trace.stopped_by.match:
        cause = cause_of_drop(path, trace, trace.stopped_by, f"the data of the {sender}, after the handshake")
        yield replace(cause, code=Code.DATA_DROPPED)


def _has_rules_about_flags(northbound: Optional[Client]) -> bool:
    if northbound is None:
        return False
    dropping, rejecting, policies = native_rows(northbound, *_DROPPING_RULES)
    return any(_FLAGS in rule["match"] for rule in dropping + rejecting + policies)
