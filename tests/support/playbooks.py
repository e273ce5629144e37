# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run many ansible-playbook commands in parallel.

Loading Ansible takes longer than a playbook that fails early. This file is also a program that loads Ansible once, and
forks for each command.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def ansible(directory: Path) -> dict[str, str]:
    """Return the environment of Ansible's programs.

    This tree is a collection, and their own files are in `directory`.
    """
    return {
        **os.environ,
        "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".cache"),
        "ANSIBLE_HOME": str(directory / "ansible"),
        "ANSIBLE_NOCOLOR": "true",
        "ANSIBLE_PIPELINING": "true",
    }


def run_playbooks(directory: Path, calls: Sequence[Sequence[str]]) -> list[tuple[int, str]]:
    """Call ansible-playbook with each list of arguments in `directory`; return the exit status and the output of
    each.
    """
    command = [sys.executable, "-P", __file__]
    done = subprocess.run(
        command,
        cwd=directory,
        env=ansible(directory),
        input=json.dumps(calls),
        capture_output=True,
        text=True,
        timeout=600,
        check=True,
    )
    statuses = json.loads(done.stdout)
    return [(status, (directory / f"{number}.log").read_text()) for number, status in enumerate(statuses)]


def _serve() -> None:
    from ansible import constants
    from ansible.cli.playbook import main
    from ansible.plugins import loader

    loader.init_plugin_loader()
    for kind in ("become", "cache", "callback", "connection", "inventory", "shell", "strategy", "vars"):
        list(getattr(loader, f"{kind}_loader").all(class_only=True))
    calls = json.load(sys.stdin)
    running: dict[int, int] = {}
    statuses = [0] * len(calls)
    for number, arguments in enumerate(calls):
        if len(running) > (os.cpu_count() or 1):
            _reap(running, statuses)
        child = os.fork()
        if child == 0:
            log = os.open(f"{number}.log", os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
            os.dup2(log, 1)
            os.dup2(log, 2)
            # The first command that ends removes the directory that all have inherited.
            constants.DEFAULT_LOCAL_TMP = tempfile.mkdtemp(dir=os.path.dirname(constants.DEFAULT_LOCAL_TMP))
            main(["ansible-playbook", *arguments])
        running[child] = number
    while running:
        _reap(running, statuses)
    print(json.dumps(statuses))


def _reap(running: dict[int, int], statuses: list[int]) -> None:
    child, status = os.wait()
    statuses[running.pop(child)] = os.waitstatus_to_exitcode(status)


if __name__ == "__main__":
    _serve()
