# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find rules that drop the reply to a packet that arrives."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Optional

from .._ovsdb._errors import Ambiguous, InvalidValue, NotFound
from .._trace._addressing import Request
from ._cause import Cause
from ._drops import dropped
from ._hops import Row, Way
from ._platforms import in_words_of_owner
from ._steps import destination

_CLIENT = 49152  # any port of a client


def reply_causes(way: Way, trace: Callable[[Request], Row]) -> Iterator[Cause]:
    """Yield the cause if a rule drops the reply. With NAT, its way depends on tracked connections, which a simulation does not know.

    :param trace: traces a packet of an established connection.
    """
    traced, packet, outputs = way.traced, way.traced["packet"], way.traced["delivered_to"]
    is_plain = traced["verdict"] == "delivered" and not traced["nat"] and not traced["load_balancing"]
    if not is_plain or way.entrances or [output["type"] for output in outputs] != [""]:
        return
    port = packet["destination_port"]
    client = packet["source_port"] or _CLIENT
    try:
        reply = trace(
            Request(
                outputs[0]["port"],
                packet["source"],
                packet["protocol"],
                source_port=port,
                destination_port=client if port else None,
                source=packet["destination"],
            )
        )
    except (Ambiguous, InvalidValue, NotFound):  # the receiver can use several routers, or OVN does not know its addresses
        return
    if reply["verdict"] in ("dropped", "rejected") and reply["decided_by"]:
        yield _cause(way, reply)


def seen_reply_cause(way: Way) -> Optional[Cause]:
    """Return the cause if a real request has arrived, and a flow has stopped its reply."""
    answered, sent = way.answered, way.traced["packet"]
    if answered["verdict"] != "delivered" or not answered["decided_by"]:
        return None
    packet = {**sent, "source": destination(way.traced), "destination": sent["source"], "source_mac": "", "destination_port": None}
    return _cause(way, {**answered, "verdict": "dropped", "packet": packet, "nat": [], "load_balancing": []})


def _cause(way: Way, reply: Row) -> Cause:
    back = replace(way, traced=reply)
    cause = in_words_of_owner(back, dropped(back, reply["decided_by"]))
    return cause._replace(text=cause.text.replace("the packet", "the reply"))
