# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the programs of a chassis start, and how they run other programs."""

from __future__ import annotations

import os
import subprocess

import pytest
from ansible_collections.northbound.ovn.tests.support.container_host import chassis_program
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT
from ovn_chassis import programs
from ovn_chassis.port_settings import Problem

LARGE = "line\n" * 100_000


def test_texts_that_exceed_a_pipe() -> None:
    assert programs.run("tee", "/dev/stderr", given=LARGE) == LARGE


@pytest.mark.parametrize(
    ("command", "message"),
    [
        (["sh", "-c", "echo wrong >&2; exit 1"], ": wrong$"),
        (["false"], "^false: exit status 1$"),
        (["no-such-program"], "not found"),
        (["/"], "Permission denied"),
    ],
)
def test_failure(command: list[str], message: str) -> None:
    with pytest.raises(Problem, match=message):
        programs.run(*command, given=LARGE)


def test_time_limit() -> None:
    with pytest.raises(Problem, match="timed out"):
        programs.run("sleep", "600", seconds=0.1)


def test_environment() -> None:
    assert programs.run("env", environment={"PATH": "/usr/bin"}) == "PATH=/usr/bin\n"


def test_followed_program_ends_with_the_block() -> None:
    with programs.following("sh", "-c", "echo warning >&2; echo $$; exec sleep 600") as output:
        pid = int(output.readline())
    with pytest.raises(ChildProcessError):
        os.waitpid(pid, os.WNOHANG)


@pytest.mark.parametrize(
    ("name", "usage"), [("uplinks.py", "apply:"), ("ingress_filter.py", "apply:"), ("ovn-underlay.py", "up BRIDGE")]
)
def test_usage(name: str, usage: str) -> None:
    done = subprocess.run(chassis_program(name), capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False)
    assert done.returncode == 1
    assert usage in done.stderr
