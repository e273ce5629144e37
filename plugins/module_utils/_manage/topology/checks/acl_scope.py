# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell from its match whether an ACL applies only to one port or port group. Pure."""

from __future__ import annotations

import re
from typing import NamedTuple, Optional

from ...._ovn.match.lexer import strings_in

_PORT_FIELD = {"from-lport": "inport", "to-lport": "outport"}
# OVN does not mix && and || without parentheses, so nothing after this beginning widens the match.
_BEGINNING = re.compile(
    r'\s*(?P<field>inport|outport)\s*==\s*(?:@(?P<group>[\w.]+)|(?P<port>"(?:[^"\\]|\\.)*"))\s*(?:&&|$)'
)


class AclScope(NamedTuple):
    """The name of a port, or else that of a port group."""

    port: Optional[str]
    group: Optional[str]


def scope_of(direction: str, match: str) -> Optional[AclScope]:
    """Return the only ports whose traffic an ACL filters; `None` if it may be any port of its switches."""
    beginning = _BEGINNING.match(match)
    if beginning is None or beginning["field"] != _PORT_FIELD.get(direction):
        return None
    if beginning["group"]:
        return AclScope(None, beginning["group"])
    names = strings_in(beginning["port"])
    return AclScope(names[0], None) if names else None


def is_guard_of_an_uplink(match: str) -> bool:
    """Whether an ACL is the one with which each network drops forged health checks in the switch of its uplink.

    It can name no port, and harms no neighbor.
    """
    return match.startswith("eth.src == $svc_monitor_mac && ")
