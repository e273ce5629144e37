# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run command lines one after another, and print their cost.

    python stopwatch.py COMMANDS OUTPUT

Each line of COMMANDS is a command as a JSON list. OUTPUT receives the output of the commands. The program prints the
wall time, the CPU time and the peak memory of the largest process as JSON.

It is a separate small program, since Linux includes the memory of the parent process in the peak of a new one.
"""

from __future__ import annotations

import json
import os
import sys
import time


def main() -> int:
    """Run all commands; stop at the first that fails."""
    commands, output = sys.argv[1:]
    wall = cpu = 0.0
    peak = 0
    with open(commands, encoding="utf-8") as lines, open(output, "wb") as out:
        for line in lines:
            argv = json.loads(line)
            started = time.perf_counter()
            pid = os.posix_spawnp(argv[0], argv, os.environ, file_actions=[(os.POSIX_SPAWN_DUP2, out.fileno(), 1)])
            dummy, status, usage = os.wait4(pid, 0)
            wall += time.perf_counter() - started
            cpu += usage.ru_utime + usage.ru_stime
            peak = max(peak, usage.ru_maxrss)
            if status:
                print(f"{' '.join(argv)[:300]}: exit code {os.waitstatus_to_exitcode(status)}", file=sys.stderr)
                return 1
    print(json.dumps({"wall": wall, "cpu": cpu, "peak": peak * 1024}))
    return 0


if __name__ == "__main__":
    sys.exit(main())
