# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time limits: for waiting until something happens, and for the work of a module."""

from __future__ import annotations

import signal
import time
from contextlib import suppress
from types import FrameType
from typing import Callable, Optional, TypeVar

T = TypeVar("T")


def wait_until(read: Callable[[], T], deadline: float, pause: float, is_done: Callable[[T], bool] = bool) -> T:
    """Call `read` until its result is done or the deadline has passed, and return the last result.

    :param deadline: a value of `time.monotonic()`. The last call can begin up to one pause later.
    :param pause: seconds between two calls.
    """
    while True:
        result = read()
        if is_done(result) or time.monotonic() >= deadline:
            return result
        time.sleep(pause)


class WorkTooLong(BaseException):
    """The module has used too much CPU time.

    Libraries, which catch any `Exception`, must not take this for an invalid value.
    """


def limit_work(seconds: float) -> None:
    """Raise WorkTooLong when the module has used this CPU time from now on; 0 removes the limit.

    The deadline of a client ends only its requests.
    """

    def stop(_signal: int, _frame: Optional[FrameType]) -> None:
        raise WorkTooLong(
            f"the task has used {seconds:g} seconds of CPU time, its timeout; increase the timeout, "
            "or divide the task into smaller ones"
        )

    with suppress(ValueError):  # only the main thread can handle signals
        signal.signal(signal.SIGPROF, stop if seconds else signal.SIG_IGN)
        signal.setitimer(signal.ITIMER_PROF, seconds)
