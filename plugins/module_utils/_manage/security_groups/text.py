# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parts of match expressions, and the priorities of ACLs, that all policies share."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from ..._ovn.match.acl_terms import DEFAULT_DENY_PRIORITY, RULE_PRIORITY

Row = dict[str, Any]

ALLOW = RULE_PRIORITY
DROP = DEFAULT_DENY_PRIORITY
# Without these packets, a port could not get an address and find its neighbors. They are never part of a connection.
_NEEDED = {
    "from-lport": "(nd || nd_rs || (udp.src == 68 && udp.dst == 67) || (udp.src == 546 && udp.dst == 547))",
    "to-lport": "(nd || nd_ra)",
}
_PORT = {"from-lport": "inport", "to-lport": "outport"}


def one_of(field: str, values: list[str]) -> str:
    """Compare a field with one value or with a set."""
    return f"{field} == {values[0]}" if len(values) == 1 else f"{field} == {{{', '.join(values)}}}"


def any_of(terms: list[str]) -> str:
    """Combine terms of which one is enough."""
    return terms[0] if len(terms) == 1 else f"({' || '.join(terms)})"


def port_range(field: str, first: int, last: int) -> str:
    """Compare a field with a range."""
    return f"{first} <= {field} <= {last}"


def rule(direction: str, group: str, terms: Iterable[str], action: str = "allow-related") -> Row:
    """Return the ACL that allows packets of a port group."""
    match = " && ".join([f"{_PORT[direction]} == @{group}", *filter(None, terms)])
    return {"direction": direction, "priority": ALLOW, "match": match, "action": action}


def needed(direction: str, group: str, tracked: bool = True) -> Row:
    """Return the ACL that allows the packets without which a port of a port group has no network.

    :param tracked: make the switches of the group track connections. A switch without any `allow-related` does not, and
        then drops replies as well.
    """
    return rule(direction, group, [_NEEDED[direction]], "allow-related" if tracked else "allow")


def isolation(direction: str, group: str, tracked: bool = True) -> list[Row]:
    """Return the ACLs that drop all other packets of a port group in one direction."""
    drop = {
        "direction": direction,
        "priority": DROP,
        "match": f"{_PORT[direction]} == @{group} && ip",
        "action": "drop",
    }
    return [needed(direction, group, tracked), drop]
