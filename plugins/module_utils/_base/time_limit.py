# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the option `timeout` also end a module's own work.

A client of a database has a deadline for its requests. This limit is the CPU time of the module, which only its own
work uses up.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

import signal
from contextlib import suppress
from types import FrameType
from typing import Optional


class WorkTooLong(BaseException):
    """The module has used too much CPU time.

    Libraries, which catch any `Exception`, must not take this for an invalid value.
    """


def limit_work(seconds: float) -> None:
    """Raise WorkTooLong when the module has used this CPU time from now on; 0 removes the limit."""

    def stop(_signal: int, _frame: Optional[FrameType]) -> None:
        raise WorkTooLong(
            f"the task has used {seconds:g} seconds of CPU time, its timeout; increase the timeout, "
            "or divide the task into smaller ones"
        )

    with suppress(ValueError):  # only the main thread can handle signals
        signal.signal(signal.SIGPROF, stop if seconds else signal.SIG_IGN)
        signal.setitimer(signal.ITIMER_PROF, seconds)
