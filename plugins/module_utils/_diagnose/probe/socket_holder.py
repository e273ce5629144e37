# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep sockets open from one task to a later one.

So all chassis listen before the first test packet, whatever their clocks and speeds are.
"""

from __future__ import annotations

import json
import os
import socket
import struct
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from ..._base.errors import NotFound

_PATIENCE = 900  # seconds; longer than any test
_MOST = 250  # sockets that one message can have


def keep(number: int, sockets: Sequence[socket.socket], state: Any) -> None:
    """Start a process that gives the sockets and a state to `take`, and ends then. It leaves no file."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as server:
        server.bind(_address(number))
        server.listen()
        if os.fork():
            return
        try:
            os.setsid()
            os.closerange(0, 3)  # Ansible waits until the output is closed
            server.settimeout(_PATIENCE)
            caller, _caller_address = server.accept()
            if _is_own(caller):
                socket.send_fds(caller, [json.dumps(state).encode()], [held.fileno() for held in sockets])
        finally:
            os._exit(0)


def take(number: int) -> tuple[list[socket.socket], Any]:
    """Return what `keep` got.

    :raises NotFound: no process keeps it.
    """
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as holder, suppress(OSError, ValueError):
        holder.settimeout(30)
        holder.connect(_address(number))
        if _is_own(holder):
            state, descriptors, _flags, _holder_address = socket.recv_fds(holder, 1 << 18, _MOST)
            return [socket.socket(fileno=descriptor) for descriptor in descriptors], json.loads(state)
    raise NotFound(
        f"this host does not observe the test {number}", option="number", remedy="run the module with step=listen first"
    )


def _address(number: int) -> str:
    return f"\0northbound.ovn.packet_test.{number}"


def _is_own(connection: socket.socket) -> bool:
    """Return whether the other end belongs to this user. Any user can use such an address."""
    _process, user, _group = struct.unpack("iII", connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))
    return bool(user == os.geteuid())
