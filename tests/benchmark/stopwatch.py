# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run command lines one after another, and print their cost.

    python stopwatch.py COMMANDS OUTPUT

Each line of COMMANDS is a command as a JSON list. OUTPUT receives the output of the commands. The program prints the
wall time, the CPU time and the peak memory of the largest process as JSON. It waits for the daemons that a command
leaves behind, and includes them.

It is a separate small program, since Linux includes the memory of the parent process in the peak of a new one.
"""

from __future__ import annotations

import ctypes
import json
import os
import resource
import sys
import time
from contextlib import suppress

PR_SET_CHILD_SUBREAPER = 36  # orphans become children of this process


def main() -> int:
    """Run all commands; stop at the first that fails."""
    commands, output = sys.argv[1:]
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    wall, status = 0.0, 0
    with open(commands, encoding="utf-8") as lines, open(output, "wb") as out:
        for line in lines:
            argv = json.loads(line)
            started = time.perf_counter()
            pid = os.posix_spawnp(argv[0], argv, os.environ, file_actions=[(os.POSIX_SPAWN_DUP2, out.fileno(), 1)])
            dummy, status = os.waitpid(pid, 0)
            wall += time.perf_counter() - started
            if status:
                print(f"{' '.join(argv)[:300]}: exit code {os.waitstatus_to_exitcode(status)}", file=sys.stderr)
                break
    with suppress(ChildProcessError):
        while True:
            os.wait()
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    print(json.dumps({"wall": wall, "cpu": usage.ru_utime + usage.ru_stime, "peak": usage.ru_maxrss * 1024}))
    return int(status != 0)


if __name__ == "__main__":
    sys.exit(main())
