# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait until a daemon has changed the database."""

from __future__ import annotations

from contextlib import suppress
from typing import Callable

from ..errors import TaskError, Timeout
from ..time_limit import wait_until
from .client import Client

POLL = 0.02  # seconds between two reads


def poll(client: Client, reached: Callable[[], bool], timed_out: Callable[[], TaskError]) -> None:
    """Read repeatedly with `reached` until it returns true.

    At the client's deadline, raise the error that `timed_out` returns.
    """
    with suppress(Timeout):  # the deadline can pass during a read
        if wait_until(reached, client.deadline - POLL, POLL):
            return
    raise timed_out()
