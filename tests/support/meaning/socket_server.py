# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs on a chassis, and creates sockets in the network namespaces of its guests. They are passed on standard input."""

from __future__ import annotations

import ctypes
import json
import socket


def main() -> None:
    """Serve until the channel is closed."""
    libc = ctypes.CDLL(None, use_errno=True)
    channel = socket.socket(fileno=0)
    while request := channel.recv(999):
        guest, family, kind = json.loads(request)
        with open(f"/run/netns/{guest}", "rb") as namespace:
            if libc.setns(namespace.fileno(), 0):
                raise OSError(ctypes.get_errno(), f"cannot enter {guest}")
        with socket.socket(family, kind) as created:
            socket.send_fds(channel, [b"."], [created.fileno()])


if __name__ == "__main__":
    main()
