# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The packages action waits for the locks of the real apt and dpkg, which work on a private state."""

from __future__ import annotations

import fcntl
import json
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from ansible_collections.northbound.ovn.tests.support.apt_host import AptHost
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.process import wait_for


class Case(NamedTuple):
    """A task, and the lock that another program holds when it begins."""

    options: dict[str, Any]
    lock: str


CASES = {
    "refresh": Case({"step": "refresh"}, "state/lists/lock"),
    "install": Case({"names": ["new"]}, "dpkg/lock-frontend"),
    "upgrade": Case({"names": ["old=2"], "step": "upgrade"}, "cache/archives/lock"),
    "remove": Case({"names": ["old"], "step": "remove"}, "dpkg/lock-frontend"),
    "too_long": Case({"names": ["old"], "step": "remove", "lock_timeout": 0}, "dpkg/lock"),
}


@pytest.mark.slow
def test_each_step_waits_for_the_lock(directory: Path) -> None:
    hosts = {name: AptHost(directory / name, {"old": 1}) for name in CASES}
    tasks = []
    for name, case in CASES.items():
        hosts[name].offer("old=2", "new=2")
        environment = hosts[name].environment
        tasks.append({"name": name, "northbound.ovn.internal_packages": case.options, "environment": environment})
    (directory / "play.yml").write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
    variables = json.dumps({"ansible_facts": {"pkg_mgr": "apt"}, "ansible_python_interpreter": "/usr/bin/python3"})
    log = directory / "0.log"
    log.touch()

    with ThreadPoolExecutor() as pool, ExitStack() as opened:
        locks = {}
        for name, case in CASES.items():
            locks[name] = opened.enter_context((directory / name / case.lock).open("w"))
            fcntl.lockf(locks[name], fcntl.LOCK_EX)
        run = pool.submit(run_playbooks, directory, [["play.yml", "-ih1,", "-clocal", "-e", variables]])

        def release_when_waiting(name: str) -> None:
            def is_waiting() -> bool:
                return "h1: waiting up to 600 seconds" in log.read_text().partition(f"TASK [{name}]")[2]

            wait_for(lambda: is_waiting() or run.done(), f"{name} waits for the lock")
            assert is_waiting(), log.read_text()
            locks[name].close()

        for name in ("refresh", "install", "upgrade", "remove"):
            release_when_waiting(name)
        [(_status, output)] = run.result()

    assert "ok=4 " in output, output
    assert hosts["install"].installed() == ["new=2", "old=1"]
    assert hosts["upgrade"].installed() == ["old=2"]
    assert hosts["remove"].installed() == []
    assert hosts["too_long"].installed() == ["old=1"]
    assert "h1: another program still holds the package manager's lock after 0 seconds. Wait until" in output
