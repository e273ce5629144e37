# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the requests by which a workload can show that it is reachable."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from functools import cache
from itertools import chain
from typing import Optional

from ..._base.ovsdb.client import Client, Select
from ..._ovn.match.check import MatchError, check
from ..._ovn.match.lexer import NumberToken
from ..._ovn.match.tree import Cmp
from ..._ovn.southbound.read import native_rows

Request = tuple[str, Optional[int]]  # the protocol and the destination port
_ROWS = (
    Select("ACL", (), ("_uuid", "match", "action")),
    Select("Logical_Switch_Port", (), ("_uuid", "name")),
    Select("Logical_Switch", (), ("ports", "acls")),
    Select("Port_Group", (), ("ports", "acls")),
)
_ALWAYS: tuple[Request, ...] = (("icmp", None), ("tcp", 80))
_TRIED = 20  # of the destination ports that rules allow
_ANY_PORT = 53
_OFFSETS = {">": 1, "<": -1, "!=": 1}  # from the number in a comparison to a port for which it is true


class OpenPorts:
    """The destination ports that the ACLs of workloads allow."""

    def __init__(self, northbound: Client) -> None:
        acls, ports, switches, groups = native_rows(northbound, *_ROWS)
        allowing = {row["_uuid"]: row["match"] for row in acls if row["action"].startswith("allow")}
        names = {row["_uuid"]: row["name"] for row in ports}
        # by port: those of its switch and of each of its groups
        self._matches = defaultdict[str, list[list[str]]](list)
        for row in switches + groups:
            matches = sorted(allowing[uuid] for uuid in row["acls"] if uuid in allowing)
            if not matches:
                continue
            for uuid in row["ports"]:
                self._matches[names.get(uuid, "")].append(matches)

    def requests(self, workloads: Iterable[str]) -> tuple[Request, ...]:
        """Return what to send to some workloads, or from them."""
        counts: Counter[Request] = Counter()
        for name in workloads:
            matches = chain.from_iterable(self._matches.get(name, ()))
            counts.update(chain.from_iterable(map(_allowed, matches)))
        most_common = [request for request, _count in counts.most_common(_TRIED)]
        return tuple(dict.fromkeys([*_ALWAYS, *most_common]))


@cache
def _allowed(match: str) -> list[Request]:
    """Return a request for each port of a match, for each end of its ranges, and for each protocol without a port."""
    try:
        expression = check(match)
    except MatchError:
        return []
    return [*_compared(expression.comparisons)] if expression else []


def _compared(comparisons: list[Cmp]) -> Iterator[Request]:
    for protocol in ("tcp", "udp", "sctp"):
        ports = []
        for comparison in comparisons:
            if comparison.field.name == f"{protocol}.dst":
                offset = _OFFSETS.get(comparison.relation, 0)
                ports += [number.value + offset for number in comparison.constants if isinstance(number, NumberToken)]
        if not ports and any(comparison.field.name.partition(".")[0] == protocol for comparison in comparisons):
            ports = [_ANY_PORT]
        for port in ports:
            if 0 < port < 65536:
                yield protocol, port
