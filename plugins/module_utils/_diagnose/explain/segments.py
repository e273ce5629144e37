# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find rules that let a TCP handshake pass, and drop the data.

Test packets cannot show them, since they send no data to applications.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial

from ..._base.ovsdb.client import Select
from ..._ovn.fault import Code, Fault
from ..._ovn.southbound.read import native_rows, where
from ..._verify.trace.addressing import Request
from .drops import dropped
from .hops import Row, Way
from .reply import replies, traced_reply

_FIELD = "tcp.flags"
_DROPPING = (("ACL", "drop"), ("ACL", "reject"), ("Logical_Router_Policy", "drop"))


def dropped_data(way: Way, request: Request, trace: Callable[..., Row]) -> Iterator[Fault]:
    """Yield the cause if a rule drops segments with data in one direction.

    :param trace: traces a packet in a `state` of connection tracking.
    """
    if request.protocol != "tcp" or not _has_rules(way):
        return
    for packet, state, end in ((request, "est", "client"), *((reply, "est,rpl", "server") for reply in replies(way))):
        traced = traced_reply(partial(trace, state=state), replace(packet, has_data=True))
        last = traced["decided_by"] if traced and traced["verdict"] in ("dropped", "rejected") else None
        if traced and last and _FIELD in last["match"]:
            cause = dropped(replace(way, traced=traced), last)
            yield replace(
                cause,
                code=Code.DATA_DROPPED,
                text=cause.text.replace("the packet", f"the data of the {end}, after the handshake"),
            )


def _has_rules(way: Way) -> bool:
    selects = [where(Select(table, (), ("match",)), "action", action) for table, action in _DROPPING]
    return bool(
        way.network.northbound
        and any(_FIELD in row["match"] for rows in native_rows(way.network.northbound, *selects) for row in rows)
    )
