# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the cost and the output of playbooks on an existing lab, and compare them with their limits.

    tools/lab explain python tests/benchmark/bench_answers.py health 'explain -e ovn_explain_from=web-1 ...'

Each argument is a playbook with its options. It really runs, so `apply` and `restore` change the lab. Each run follows
one of `ansible -m ping` on the same hosts, and the table has the medians of these pairs. The CPU time is that of the
controller. The exit status is 1 if a limit is exceeded.
"""

from __future__ import annotations

import argparse
import os
import resource
import shlex
import subprocess
import sys
import time
from statistics import median
from typing import NamedTuple

LINES = {"health": 80, "explain": 50, "apply": 60, "restore": 200}  # on five hosts, without --diff
TIMES_PING = {"health": 4}
PING = ["ansible", "ovn_central:ovn_chassis", "-m", "ansible.builtin.ping"]


class Cost(NamedTuple):
    """One run of a command."""

    cpu: float
    wall: float
    lines: int
    status: int


def cpu_of_children() -> float:
    """Return the CPU seconds of all commands so far."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def measure(command: list[str]) -> Cost:
    """Run a command without the faster start of the tests."""
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"}
    cpu, began = cpu_of_children(), time.monotonic()
    done = subprocess.run(
        command,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    if done.returncode and "TASK [Show the answer]" not in done.stdout:
        sys.exit(done.stdout)
    return Cost(cpu_of_children() - cpu, time.monotonic() - began, len(done.stdout.splitlines()), done.returncode)


def compare(call: str, count: int) -> bool:
    """Print the row of a playbook, and return whether it keeps its limits."""
    name, *options = shlex.split(call)
    pairs = [
        (measure(PING), measure(["ansible-playbook", f"northbound.ovn.{name}", *options])) for _run in range(count)
    ]
    runs = [run for _ping, run in pairs]
    lines = max(run.lines for run in runs)
    cpu_ratio = median(run.cpu / ping.cpu for ping, run in pairs)
    wall_ratio = median(run.wall / ping.wall for ping, run in pairs)
    print(
        f"| `{name}` | {max(run.status for run in runs)} | {lines} | {LINES.get(name, '')} "
        f"| {median(run.cpu for run in runs):.1f} s | {cpu_ratio:.1f} "
        f"| {median(run.wall for run in runs):.1f} s | {wall_ratio:.1f} | {TIMES_PING.get(name, '')} |",
        flush=True,
    )
    return lines <= LINES.get(name, lines) and max(cpu_ratio, wall_ratio) <= TIMES_PING.get(name, float("inf"))


def main() -> int:
    """Measure each playbook."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("calls", nargs="*", default=["health"], metavar="'PLAYBOOK [OPTION...]'")
    parser.add_argument("--pairs", type=int, default=3)
    options = parser.parse_args()
    measure(PING)  # opens the SSH connections
    print("| playbook | exit status | lines | limit | CPU | times `ping` | wall | times `ping` | limit |")
    print("| --- " * 9 + "|")
    results = [compare(call, options.pairs) for call in options.calls]
    return int(not all(results))


if __name__ == "__main__":
    sys.exit(main())
