# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let packets with `pkt.mark` enter the tunnels of a sandbox.

Unlike the kernel, Open vSwitch in user space has no route for a marked packet. No tunnel carries the mark anyway.
"""

from __future__ import annotations

import struct
from collections.abc import Iterator, Sequence

from ..._base.packets.openflow import Flow, parts

_MARK = bytes.fromhex("00014204")  # NXM_NX_PKT_MARK
# NXM_NX_TUN_ID, and OXM_OF_TUNNEL_ID without and with a mask
_TUNNEL_IDS = tuple(map(bytes.fromhex, ("00012008", "80004c08", "80004d10")))
_OUTPUT = struct.pack("!HH", 0, 16)  # how this action begins
_STACK = struct.Struct("!HHIH2x4sH6x")
_PUSH_MARK = _STACK.pack(0xFFFF, _STACK.size, 0x2320, 27, _MARK, 32)
_POP_MARK = _STACK.pack(0xFFFF, _STACK.size, 0x2320, 28, _MARK, 32)
_CLEAR_MARK = struct.pack("!HH4s8x", 25, 16, _MARK)


def unmark_at_tunnels(flows: Sequence[Flow]) -> Iterator[bytes]:
    """Return the messages after which flows send packets to tunnels without their marks; none if no flow sets one."""
    if not any(_MARK in flow.actions for flow in flows):
        return
    for flow in flows:
        if _PUSH_MARK not in flow.actions and any(field in flow.actions for field in _TUNNEL_IDS):
            actions = b"".join(map(_unmarked, parts(flow.actions, 2)))
            if actions != flow.actions:
                yield flow.with_actions(actions)


def _unmarked(action: bytes) -> bytes:
    if action.startswith(_OUTPUT):
        return _PUSH_MARK + _CLEAR_MARK + action + _POP_MARK  # local receivers of a flood keep the mark
    return action
