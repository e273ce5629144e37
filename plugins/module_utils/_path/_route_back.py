# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out whether replies have a route to a sender outside OVN."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

from .._trace._addressing import Request
from ._cause import Cause
from ._ends import OUTSIDE
from ._hops import Row, Way
from ._reply import reply_causes
from ._steps import destination

_ROUTING = ("no_route", "bfd_down", "policy")


def route_back_causes(way: Way, trace: Callable[[Request], Row]) -> Iterator[Cause]:
    """Yield the cause if routers do not send replies to a sender outside OVN. Unlike other rules, routes do not depend on tracked connections.

    :param trace: traces a packet of an established connection.
    """
    if way.entrances:
        packet = {**way.traced["packet"], "destination": destination(way.traced)}
        plain = replace(way, entrances=[], traced={**way.traced, "packet": packet, "nat": [], "load_balancing": []})
        for cause in reply_causes(plain, trace):
            if cause.code == "no_route" and packet["source"] in OUTSIDE.values():
                yield cause._replace(remedy=f"{cause.remedy} If no host of the internet must connect, ask with from=ADDRESS of one that must.")
            elif cause.code in _ROUTING:
                yield cause
