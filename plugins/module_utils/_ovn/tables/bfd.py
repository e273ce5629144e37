# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""BFD: sessions that check whether a next hop is reachable."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS, OPTIONS
from .declare import Children, Column, Entity, InvalidRow, Ref


def _session(text: str) -> str:
    words = text.split()
    return f"{words[0]} {syntax.ip(words[1])}" if len(words) == 2 else text


# Routes and policies name a session by its port and its peer.
BFD_SESSION = Ref("BFD", "logical_port dst_ip", check=_session)


def check_sessions(option: str, sessions: Iterable[str], nexthops: Iterable[str]) -> None:
    """Refuse sessions whose peer is not a next hop: ovn-northd would ignore them."""
    for session in sessions:
        _port, _blank, peer = session.partition(" ")
        if peer and peer not in nexthops:  # a session given by uuid has no peer here
            raise InvalidRow(
                (
                    f"{session}: the peer of the session must be a next hop ({', '.join(nexthops)}), "
                    "otherwise OVN ignores it"
                ),
                option=option,
            )


def refuse_stale_sessions(option: str, desired: dict[str, Any], current: dict[str, Any], empty: str) -> None:
    """Refuse a task that removes a next hop, unless it also says which sessions the row has afterward."""
    if current.get(option) and option not in desired:
        raise InvalidRow(
            "needed when a next hop changes, because a session monitors one next hop",
            option=option,
            remedy=f"set it for the new next hops, or to {empty} to stop monitoring",
        )


def _check_bfd(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    if (desired.get("min_rx") or 0) < 0:
        raise InvalidRow(
            f"{desired['min_rx']} is negative",
            option="min_rx",
            remedy="set it to milliseconds, or to 0 if the peer must not send anything",
        )


BFD = Entity(
    table="BFD",
    identity=("logical_port", "dst_ip"),
    unique=True,
    columns=(
        Column("logical_port", check=syntax.non_empty),
        Column("dst_ip", check=syntax.ip, spellings=True, required=True),
        Column("min_tx", "int", empty=1000),
        Column("min_rx", "int", empty=1000),
        Column("detect_mult", "int", empty=5),
        OPTIONS,
        EXTERNAL_IDS,
    ),
    prepare=_check_bfd,
    edits_that_add=("logical_port", "dst_ip"),
)
