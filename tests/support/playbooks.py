# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run ansible-playbook with this tree as the collection."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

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
        "PYTHONUNBUFFERED": "1",  # a test can read the log while the playbook runs
    }


def run_playbooks(directory: Path, calls: Sequence[Sequence[str]]) -> list[tuple[int, str]]:
    """Call ansible-playbook with each list of arguments in `directory`; return the exit status and the output of
    each.
    """
    command = [sys.executable, "-P", ROOT / "tests/support/fork_playbooks.py"]
    done = subprocess.run(
        command,
        cwd=directory,
        env=ansible(directory),
        input=json.dumps(calls),
        capture_output=True,
        text=True,
        timeout=COMMAND_TIMEOUT,
        check=True,
    )
    statuses = json.loads(done.stdout)
    return [(status, (directory / f"{number}.log").read_text()) for number, status in enumerate(statuses)]
