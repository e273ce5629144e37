# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure what many chassis cost the host that runs the playbooks, without SSH and without the work on the chassis.

The databases and two chassis are those of the lab scenario `basic`. The other chassis exist only in the inventory and
as rows of the Southbound, and answer like h2 (see callbacks/simulated_hosts.py). Run it with `tools/env python
tests/benchmark/bench_playbooks.py [--chassis N,N] [--playbooks NAME,NAME]`.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
LAB = [str(ROOT / "tools" / "lab"), "basic"]
MOLECULE = [str(ROOT / "tools" / "testenv"), "molecule"]
MODEL = {"name": "h2", "mgmt": "10.190.0.22", "phy": "10.190.1.22"}


def run(command: list[str], **variables: str) -> str:
    """Run a command with these environment variables, and return its output.

    If it fails, show the output and stop: there is no figure for a failed run.
    """
    done = subprocess.run(command, env={**os.environ, **variables}, capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit(done.stdout + done.stderr)
    return done.stdout


def chassis(count: int) -> Iterator[dict[str, str]]:
    """Return the name and addresses of each simulated chassis."""
    for number in range(count):
        address = f"{number // 250 + 4}.{number % 250 + 1}"
        yield {"name": f"s{number:04}", "mgmt": f"10.190.{address}", "phy": f"10.191.{address}"}


def checksum(name: str) -> str:
    """Return the checksum of the file with the name of a chassis, which the role ovn_controller compares."""
    return hashlib.sha256(f"{name}\n".encode()).hexdigest()


def inventory(count: int) -> dict[str, Any]:
    """Return an inventory of simulated chassis."""
    hosts = {
        one["name"]: {
            "simulated_as": MODEL["name"],
            "simulated_texts": {
                checksum(MODEL["name"]): checksum(one["name"]),
                **{MODEL[key]: one[key] for key in MODEL},
            },
            "lab_mgmt_address": one["mgmt"],
            "lab_phy_address": one["phy"],
            "ansible_connection": "local",
        }
        for one in chassis(count)
    }
    return {"all": {"children": {"ovn_chassis": {"children": {"simulated": {"hosts": hosts}}}}}}


def register(count: int) -> None:
    """Make the Southbound know exactly these simulated chassis.

    Their transport zone is another one, so the real chassis build no tunnels to them.
    """
    sbctl = [*LAB, "shell", "c1", "ovn-sbctl"]
    known = run([*sbctl, "--bare", "--columns=name", "find", "Chassis", "transport_zones=simulated"]).split()
    words = ["init"]  # changes nothing, but ovn-sbctl needs a command even if there is no chassis
    for name in known:
        words += ["--", "chassis-del", name]
    for one in chassis(count):
        words += [
            "--",
            "chassis-add",
            one["name"],
            "geneve",
            one["phy"],
            "--",
            "set",
            "Chassis",
            one["name"],
            "transport_zones=simulated",
        ]
    run([*sbctl, *words])


def prepare(count: int, directory: Path) -> list[str]:
    """Return the options that select the inventories, once the real hosts have the settings for this number of
    chassis.
    """
    (directory / "hosts.json").write_text(json.dumps(inventory(count)))
    paths = [
        ROOT / "molecule" / "resources" / "inventory.yml",
        ROOT / "molecule" / "basic" / "inventory.yml",
        directory / "hosts.json",
    ]
    inventories = [f"--inventory={path}" for path in paths]
    run([*LAB, "ansible-playbook", "northbound.ovn.deploy", "--limit=!simulated", *inventories])
    return inventories


def measure(playbook: str, inventories: list[str], forks: int) -> tuple[float, float, int]:
    """Return the elapsed seconds, the CPU seconds, and the number of tasks for a simulated chassis.

    `ping` stands for Ansible's module of this name.
    """
    with tempfile.TemporaryDirectory() as answers:
        what = (
            ["ansible", "ovn_chassis", "--module-name=ping"]
            if playbook == "ping"
            else ["ansible-playbook", f"northbound.ovn.{playbook}"]
        )
        command = [*LAB, *what, f"--forks={forks}", *inventories]
        callbacks = str(Path(__file__).with_name("callbacks"))
        before, begin = os.times(), time.time()
        output = run(command, ANSIBLE_CALLBACK_PLUGINS=callbacks, SIMULATED_ANSWERS=answers)
        after, end = os.times(), time.time()
    tasks = len(re.findall(r"^\w+: \[s0000\]", output, re.MULTILINE))
    return (
        end - begin,
        after.children_user + after.children_system - before.children_user - before.children_system,
        tasks,
    )


def main() -> None:
    """Measure each playbook with each number of chassis."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--chassis", default="0,100")
    parser.add_argument("--playbooks", default="ping,deploy,health")
    parser.add_argument("--forks", type=int, default=10)
    parser.add_argument("--keep", action="store_true", help="keep the lab")
    options = parser.parse_args()
    run([*MOLECULE, "converge", "--scenario-name=basic"])
    try:
        print(f"{'playbook':>20} {'chassis':>8} {'elapsed s':>10} {'CPU s':>10} {'tasks':>6}", flush=True)
        for count in map(int, options.chassis.split(",")):
            register(count)
            with tempfile.TemporaryDirectory() as directory:
                inventories = prepare(count, Path(directory))
                for playbook in options.playbooks.split(","):
                    elapsed, cpu, tasks = measure(playbook, inventories, options.forks)
                    print(f"{playbook:>20} {count:8} {elapsed:10.1f} {cpu:10.1f} {tasks:6}", flush=True)
    finally:
        if not options.keep:
            run([*MOLECULE, "destroy", "--scenario-name=basic"])


if __name__ == "__main__":
    main()
