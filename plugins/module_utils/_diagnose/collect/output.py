# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the output of a program within a time and a size.

`run_command` of Ansible has no such limits, and a daemon in trouble can exceed both.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Sequence

from ..._base.errors import TaskError, Timeout
from ..._base.program.run import Run

_REASON = 300  # characters
# The last line of the errors is the exit status.
_LIMITED = (
    'seconds=$1 most=$2; shift 2; { timeout --kill-after=1 "$seconds" "$@"; printf "\\n%s" $? >&2; } | head -c "$most"'
)
_TOO_LATE = ("124", "137")


def output(run: Run, command: Sequence[str], seconds: int, most: int) -> bytes:
    """Return the output of a command. If it has more than `most` bytes, the result is a part that is larger as well.

    :raises TaskError: the command has failed.
    """
    program = shutil.which(command[0], path=f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:/sbin")
    if not program:
        raise TaskError(f"{command[0]} is not installed")
    _code, out, errors = run(
        ["sh", "-c", _LIMITED, "sh", str(seconds), str(most + 1), program, *command[1:]],
        encoding=None,
        expand_user_and_vars=False,
    )
    *lines, status = (line for line in os.fsdecode(errors).splitlines() if line.strip())
    text = os.fsencode(out)
    if status == "0" or len(text) > most:
        return text
    if status in _TOO_LATE:
        raise Timeout(f"{command[0]} got no response in {seconds} seconds")
    last_line = lines[-1] if lines else f"{command[0]} has failed"
    reason = last_line.rpartition("|")[2]  # without the time and the level of a log line
    raise TaskError(reason[:_REASON])
