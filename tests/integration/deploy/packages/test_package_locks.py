# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The packages action waits for the locks of the real apt and dpkg, which work on a private state."""

from __future__ import annotations

import fcntl
import hashlib
import json
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.process import wait_for

CONTROL = "Package: {}\nVersion: {}\nArchitecture: all\nMaintainer: nobody\nDescription: example\n"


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


def make_repository(directory: Path) -> None:
    """Offer version 2 of the packages "old" and "new"."""
    entries = []
    for name in ("old", "new"):
        control = CONTROL.format(name, 2)
        (directory / name / "DEBIAN").mkdir(parents=True)
        (directory / name / "DEBIAN").chmod(0o755)
        (directory / name / "DEBIAN/control").write_text(control)
        subprocess.run(["dpkg-deb", "--build", directory / name], check=True, capture_output=True)
        package = (directory / f"{name}.deb").read_bytes()
        checksum = hashlib.sha256(package).hexdigest()
        entries.append(f"{control}Filename: ./{name}.deb\nSize: {len(package)}\nSHA256: {checksum}\n")
    (directory / "Packages").write_text("\n".join(entries))


def make_state(root: Path, repository: Path) -> dict[str, str]:
    """Create a state in which version 1 of "old" is installed, and return the environment that selects it."""
    for name in ("state/lists/partial", "cache/archives/partial", "dpkg/updates", "dpkg/info", "var/log", "etc"):
        (root / name).mkdir(parents=True)
    (root / "dpkg/status").write_text(CONTROL.format("old", 1) + "Status: install ok installed\n")
    (root / "dpkg/info/old.list").touch()
    (root / "etc/sources.list").write_text(f"deb [trusted=yes] copy:{repository} ./\n")
    (root / ".dpkg.cfg").write_text(f"log {root}/var/log/dpkg.log\n")
    settings = {
        "Dir::State": root / "state",
        "Dir::State::status": root / "dpkg/status",
        "Dir::Cache": root / "cache",
        "Dir::Log": root / "var/log",
        "Dir::Etc": root / "etc",
        "APT::Sandbox::User": "root",
        "Dpkg::Use-Pty": "false",
    }
    (root / "apt.conf").write_text("".join(f'{key} "{value}";\n' for key, value in settings.items()))
    environment = {
        "APT_CONFIG": f"{root}/apt.conf",
        "DPKG_ADMINDIR": f"{root}/dpkg",
        "DPKG_FORCE": "not-root",
        "HOME": str(root),
        "PATH": "/usr/sbin:/usr/bin:/sbin:/bin",
    }
    subprocess.run(["apt-get", "update"], env=environment, check=True, capture_output=True)
    return environment


def installed(root: Path) -> list[str]:
    command = ["dpkg-query", f"--admindir={root}/dpkg", "--show", "--showformat=${Package}=${Version} "]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout.split()


@pytest.mark.slow
def test_each_step_waits_for_the_lock(directory: Path) -> None:
    make_repository(directory / "repository")
    tasks = []
    for name, case in CASES.items():
        environment = make_state(directory / name, directory / "repository")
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
    assert installed(directory / "install") == ["new=2", "old=1"]
    assert installed(directory / "upgrade") == ["old=2"]
    assert installed(directory / "remove") == []
    assert installed(directory / "too_long") == ["old=1"]
    assert "h1: another program still holds the package manager's lock after 0 seconds. Wait until" in output
