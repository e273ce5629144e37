# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pause random daemons of this process, as a busy machine does, so that races appear on demand."""

from __future__ import annotations

import random
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from threading import Event, Lock

from ansible_collections.northbound.ovn.tests.support.process import running_daemons

LONGEST_PAUSE = 0.5  # seconds; also the longest time between two pauses
_SHARE = 0.25  # the chance that a pause includes a daemon
_dice = random.SystemRandom()  # independent of the seeds of tests
_pausing = Lock()


@contextmanager
def random_pauses() -> Iterator[None]:
    """Pause and resume daemons until the block ends."""
    done = Event()
    with ThreadPoolExecutor(1) as pool:
        pausing = pool.submit(_pause_until, done)
        try:
            yield
        finally:
            done.set()
    pausing.result()


@contextmanager
def without_pauses() -> Iterator[None]:
    """Pause no daemon during a block. A module that examines a chassis rightly reports a paused daemon as frozen."""
    with _pausing:
        yield


def _pause_until(done: Event) -> None:
    while not done.wait(_dice.uniform(0, LONGEST_PAUSE)):
        with _pausing, ExitStack() as stalls:
            for daemon in running_daemons():
                if _dice.random() < _SHARE:
                    stalls.enter_context(daemon.stalled())
            done.wait(_dice.uniform(0, LONGEST_PAUSE))
