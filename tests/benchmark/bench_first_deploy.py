# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the first deployment of the scenario `basic`, and a run without changes, with those of an earlier commit.

tools/env python tests/benchmark/bench_first_deploy.py [COMMIT]

The CPU time is that of ansible-playbook and its child processes. Each commit gets new hosts.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
MOST_TASKS = 133
MOST_CPU = 0.8  # relative to the default commit, with a margin for variation between runs


class Cost(NamedTuple):
    """What one run of the playbook needs."""

    tasks: int
    lines: int
    seconds: float


def molecule(action: str) -> None:
    """Create or destroy the hosts."""
    subprocess.run(["tools/testenv", "molecule", action, "-s", "basic"], cwd=ROOT, capture_output=True, check=True)


def deploy(collections: Path) -> Cost:
    """Run the playbook of the collection in this directory."""
    path = f"ANSIBLE_COLLECTIONS_PATH={collections}:{os.environ['OVN_CACHE']}/collections"
    command = ["tools/lab", "basic", "env", path, "ansible-playbook", "northbound.ovn.deploy"]
    before = os.times()
    output = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True).stdout
    after = os.times()
    seconds = after.children_user + after.children_system - before.children_user - before.children_system
    return Cost(output.count("\nTASK [") + output.count("\nRUNNING HANDLER ["), output.count("\n"), seconds)


def measure(name: str, collections: Path) -> Cost:
    """Print the costs of both runs, and return that of the first."""
    molecule("create")
    try:
        costs = {"first run": deploy(collections), "without changes": deploy(collections)}
    finally:
        molecule("destroy")
    for run, cost in costs.items():
        print(f"{name}, {run}: {cost.tasks} tasks, {cost.lines} lines, {cost.seconds:.1f} CPU seconds", flush=True)
    return costs["first run"]


def main() -> int:
    """Return 1 if the checkout exceeds a limit."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit", nargs="?", default="84bb8c02")
    commit = parser.parse_args().commit
    molecule("destroy")
    with tempfile.TemporaryDirectory() as directory:
        archive = ["git", "archive", "--prefix=ansible_collections/northbound/ovn/", commit]
        subprocess.run(["tar", "-x", "-C", directory], input=subprocess.check_output(archive, cwd=ROOT), check=True)
        earlier = measure(commit, Path(directory))
    now = measure("this checkout", ROOT / ".cache")
    print(f"the first run needs {now.seconds / earlier.seconds:.0%} of the CPU time")
    return int(now.tasks > MOST_TASKS or now.seconds > MOST_CPU * earlier.seconds)


if __name__ == "__main__":
    sys.exit(main())
