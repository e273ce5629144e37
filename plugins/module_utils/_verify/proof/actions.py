# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The actions of logical flows: their syntax and names."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import NamedTuple, Optional

_PIECE = re.compile(r'"(?:[^"\\]|\\.)*"|/\*.*?\*/|//[^\n]*|[;{}()]|[^;{}()"/]+|/', re.DOTALL)
_NAME = re.compile(r'[^"({]* = (\w+)\(.*|(\w+) ?[({;].*', re.DOTALL)

# newer releases store that an ACL drops or rejects a packet, and do so in a later table
REFUSES = re.compile(r"reg8\[1[78]\] = 1")
# Actions after which a packet continues unchanged in the next action.
WITHOUT_EFFECT = frozenset(
    {
        "ct_commit",
        "log",
        "sample",
        "set_meter",
        "set_queue",
        "put_arp",
        "put_nd",
        "put_fdb",
        "mac_cache_use",
        "bind_vport",
        "trigger_event",
        "commit_lb_aff",
        "commit_ecmp_nh",
        "igmp",
        "drop",
        "push",
        "handle_svc_check",
        "handle_dhcpv6_reply",
        "handle_bfd_msg",
    }
)
# Actions that create another packet, which is not counted.
GENERATED = frozenset(
    (
        "arp",
        "nd_ns",
        "nd_na",
        "nd_na_router",
        "icmp4",
        "icmp4_error",
        "icmp6",
        "icmp6_error",
        "tcp_reset",
        "sctp_abort",
        "reject",
    ),
)
# Connection tracking actions, after which a packet continues in the next table.
TRACKED = frozenset(
    (
        "ct_next",
        "ct_commit_nat",
        "ct_commit_to_zone",
        "ct_dnat",
        "ct_snat",
        "ct_dnat_in_czone",
        "ct_snat_in_czone",
        "ct_lb",
        "ct_lb_mark",
        "ct_lb_mark_local",
    ),
)
# Functions that only return a value, or turn the packet into an answer to its sender.
FUNCTIONS = frozenset(
    {
        "check_pkt_larger",
        "chk_ecmp_nh",
        "chk_ecmp_nh_mac",
        "chk_lb_aff",
        "chk_lb_hairpin",
        "chk_lb_hairpin_reply",
        "ct_ip6_dst",
        "ct_nw_dst",
        "ct_proto",
        "ct_state_save",
        "ct_tp_dst",
        "dhcp_relay_req_chk",
        "dhcp_relay_resp_chk",
        "dns_lookup",
        "lookup_arp",
        "lookup_arp_ip",
        "lookup_fdb",
        "lookup_nd",
        "lookup_nd_ip",
        "put_dhcp_opts",
        "put_dhcpv6_opts",
        "put_nd_ra_opts",
        "chk_evpn_arp",
    }
)


class Action(NamedTuple):
    """An action, and those within its braces."""

    text: str
    nested: Optional[list[Action]] = None


@lru_cache(maxsize=100_000)
def actions_of(text: str) -> list[Action]:
    """Return the actions of a logical flow."""
    return _read(iter([piece for piece in _PIECE.findall(text) if not piece.startswith(("/*", "//"))]))


def _read(pieces: Iterator[str]) -> list[Action]:
    actions = []
    words = ""
    depth = 0
    for piece in pieces:
        depth += (piece == "(") - (piece == ")")
        if depth:  # arguments can have braces and semicolons
            words += piece
        elif piece == "{":
            actions.append(Action(words.strip(), _read(pieces)))
            words = ""
        elif piece in (";", "}"):
            if words.strip():
                actions.append(Action(words.strip()))
            words = ""
            if piece == "}":
                return actions
        else:
            words += piece
    return [*actions, Action(words.strip())] if words.strip() else actions


def name_of(text: str) -> Optional[str]:
    """Return the name of an action, or of the function whose result it assigns; `None` for other assignments."""
    match = _NAME.fullmatch(text)
    if not match:
        return None
    return match[1] or match[2]


def is_rule(stage: str) -> bool:
    """Return whether a table drops packets by ACLs, port security or policies.

    Others drop them since something is missing, or another chassis has them.
    """
    return any(piece in stage for piece in ("_acl", "port_sec", "_policy"))
