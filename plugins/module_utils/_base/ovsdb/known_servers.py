# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The servers that this process has reached.

If such a server refuses connections, it is probably restarting, and a client waits for it. Any other remote is probably
wrong, and a client fails at once. A task uses several clients, so they share this knowledge.
"""

from __future__ import annotations

_reached: set[str] = set()
_private: set[str] = set()


def note_reached(remote: str) -> None:
    """Note that the server of a remote has responded."""
    _reached.add(remote)


def note_private(remote: str) -> None:
    """Note that this process has started the server of a remote, so that nothing will restart it."""
    _private.add(remote)


def is_private(remote: str) -> bool:
    """Whether this process has started the server of a remote."""
    return remote in _private


def was_reached(remote: str) -> bool:
    """Whether the server of a remote has responded."""
    return remote in _reached


def forget() -> None:
    """Forget all servers, as a new process would."""
    _reached.clear()
    _private.clear()
