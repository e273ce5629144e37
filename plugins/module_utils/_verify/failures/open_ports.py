# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the requests by which a workload can show that it is reachable."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from functools import cache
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


class OpenPorts:
    """The destination ports that the ACLs of workloads allow."""

    def __init__(self, northbound: Client) -> None:
        acls, ports, *owners = native_rows(northbound, *_ROWS)
        allowing, names = (
            {row["_uuid"]: row["match"] for row in acls if row["action"].startswith("allow")},
            {row["_uuid"]: row["name"] for row in ports},
        )
        # by port: those of its switch and of each of its groups
        self._matches = defaultdict[str, list[list[str]]](list)
        for row in (row for some in owners for row in some):
            matches = sorted(allowing[uuid] for uuid in row["acls"] if uuid in allowing)
            for uuid in row["ports"] if matches else ():
                self._matches[names.get(uuid, "")].append(matches)

    def requests(self, workloads: Iterable[str]) -> tuple[Request, ...]:
        """Return what to send to some workloads, or from them."""
        found = Counter(
            request
            for name in workloads
            for matches in self._matches.get(name, ())
            for match in matches
            for request in _allowed(match)
        )
        return tuple(dict.fromkeys([*_ALWAYS, *(request for request, dummy in found.most_common(_TRIED))]))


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
        own = [one for one in comparisons if one.field.name == f"{protocol}.dst"]
        ports = [
            constant.value + {">": 1, "<": -1, "!=": 1}.get(one.relation, 0)
            for one in own
            for constant in one.constants
            if isinstance(constant, NumberToken)
        ]
        is_named = any(one.field.name.partition(".")[0] == protocol for one in comparisons)
        yield from ((protocol, port) for port in ports or [_ANY_PORT] * is_named if 0 < port < 65536)
