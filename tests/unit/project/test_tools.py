# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scripts in tools/ on a machine without their requirements, and the lock files."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterator
from itertools import product
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT
from packaging.requirements import Requirement

SCRIPTS = sorted(path.name for path in (ROOT / "tools").iterdir() if path.is_file())


def _run(cache: Path, *command: str) -> subprocess.CompletedProcess[str]:
    environment = {"PATH": "/usr/bin:/bin", "HOME": str(cache), "OVN_CACHE": str(cache)}
    return subprocess.run(
        command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )


@pytest.mark.parametrize("name", SCRIPTS)
def test_help(name: str, tmp_path: Path) -> None:
    """It explains the script, and does nothing else."""
    done = _run(tmp_path, f"tools/{name}", "--help")
    assert (done.returncode, done.stderr) == (0, "")
    assert len(done.stdout) > 50
    assert "set -" not in done.stdout
    assert not [*tmp_path.iterdir()]


@pytest.mark.parametrize("name", ["archive", "lint", "nbctl-table", "sanity", "site", "lock"])
def test_missing_requirements(name: str, tmp_path: Path) -> None:
    done = _run(tmp_path, f"tools/{name}")
    assert done.returncode != 0
    assert "run tools/bootstrap first" in done.stderr
    assert "Traceback" not in done.stderr


def test_obstacles_are_named_before_anything_is_installed(tmp_path: Path) -> None:
    """The machine has all packages, but neither namespaces nor cgroup v2."""
    programs = tmp_path / "bin"
    programs.mkdir()
    for name, script in {
        "id": "echo 1000",
        "unshare": "false",
        "stat": "echo tmpfs",
        "dpkg-query": "echo installed",
    }.items():
        (programs / name).write_text(f"#!/bin/sh\n{script}\n")
        (programs / name).chmod(0o755)
    # No directory can be created there, so even a broken check starts no tests.
    done = _run(Path("/dev/null"), "env", f"PATH={programs}:/usr/bin:/bin", "tools/test")
    assert (done.returncode, done.stdout) == (2, ""), done.stderr
    assert "basic cannot run: rootless containers need cgroup v2" in done.stderr
    assert "integration cannot run: this user cannot create user namespaces" in done.stderr
    assert done.stderr.endswith("make test LAYERS='unit lint'\n")


def _requirements(path: Path) -> Iterator[Requirement]:
    for line in path.read_text().splitlines():
        text = line.partition("#")[0].strip()
        if text.startswith("-r "):
            yield from _requirements(path.parent / text.removeprefix("-r "))
        elif text:
            yield Requirement(text)


@pytest.mark.parametrize(
    ("name", "python"),
    [
        *product(["main", "collections"], [(ROOT / ".python-version").read_text().strip()]),
        *product(["oldest", "libraries", "analyzer", "rulebook"], ["3.11", "3.12", "3.13"]),
    ],
)
def test_lock_meets_the_requirements(name: str, python: str) -> None:
    lock = ROOT / f"tests/requirements/{name}.txt"
    assert "://" not in lock.read_text()
    locked = {}
    for entry in _requirements(lock):
        if not entry.marker or entry.marker.evaluate({"python_full_version": f"{python}.0"}):
            locked[entry.name] = str(entry.specifier).removeprefix("==")
    for wanted in _requirements(lock.with_suffix(".in")):
        assert wanted.name in locked, "run make lock"
        assert locked[wanted.name] in wanted.specifier, "run make lock"


def test_oldest_environment_has_the_oldest_supported_ansible() -> None:
    (oldest,) = re.findall(r'requires_ansible: ">=(\d+\.\d+)', (ROOT / "meta/runtime.yml").read_text())
    assert f"ansible-core=={oldest}." in (ROOT / "tests/requirements/oldest.txt").read_text()
