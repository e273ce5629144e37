# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the module `network` as the user has written them, read from the marks of their ACLs. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple, Optional

from .._manage.security_groups.text import ALLOW, isolation
from .._ovn.rule_marks import ADDRESS, INTERNET, WrittenRule, mark_of, rule_in
from .._ovn.values import listed

_FAMILIES = {"ipv4": "IPv4", "ipv6": "IPv6"}


class MarkedRule(NamedTuple):
    """A rule of a security group. Its ACLs can also be in other port groups, and have the other direction.

    :param service: such as `tcp 22, 80`.
    :param ends: its `from` or `to`, such as `workload db`; none for all addresses.
    """

    group: str
    direction: str
    action: str
    service: str
    ends: tuple[str, ...]
    excepted: tuple[str, ...]

    @property
    def is_refusal(self) -> bool:
        """Whether it drops or rejects."""
        return self.action != "allow"

    @property
    def packets(self) -> str:
        """A description of its packets, such as `tcp 22 to 10.0.0.0/8, except workload mirror`."""
        preposition = "from" if self.direction == "ingress" else "to"
        text = f"{self.service} {preposition} {', '.join(self.ends) or 'anywhere'}"
        if self.excepted:
            text += f", except {', '.join(self.excepted)}"
        return text


def marked_rule(acl: Mapping[str, Any]) -> Optional[MarkedRule]:
    """Return the rule of an ACL; `None` if it has no mark, or one that is not a rule."""
    written = rule_in(mark_of(acl))
    if written is None:
        return None
    direction = written.keys.get("direction")
    action = written.keys.get("action", "allow")
    if direction not in ("ingress", "egress") or action not in ("allow", "drop", "reject"):
        return None
    ends = _ends(written, "from" if direction == "ingress" else "to")
    return MarkedRule(written.group, direction, action, _service(written.keys), ends, _ends(written, "except"))


def is_default_deny(acl: Mapping[str, Any], port_group: str) -> bool:
    """Return whether an ACL stops what no security group allows. With `unmatched`, it can also reject."""
    deny = isolation(acl["direction"], port_group)[-1]
    return acl["match"] == deny["match"] and acl["action"] in ("drop", "reject") and acl["priority"] < ALLOW


def _service(written: Mapping[str, Any]) -> str:
    protocol = str(written.get("protocol", "any")).lower()
    if protocol == "any":
        service = "any protocol"
    elif protocol.isdigit():
        service = f"protocol {protocol}"
    else:
        service = protocol
    if "ports" in written:
        service += " " + ", ".join(map(str, listed(written["ports"])))
    for key in ("type", "code"):
        if key in written:
            service += f" {key} {written[key]}"
    family = _FAMILIES.get(str(written.get("family")))
    return f"{service} ({family})" if family else service


def _ends(written: WrittenRule, key: str) -> tuple[str, ...]:
    return tuple(name if kind in (ADDRESS, INTERNET) else f"{kind} {name}" for kind, name in written.ends(key))
