# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Strings that create a file if Ansible evaluates them as a template, and playbooks on each supported ansible-core."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.playbooks import ansible
from ansible_collections.northbound.ovn.tests.support.programs import CACHE
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

NEWEST_CORE = Path(sys.prefix)
# The oldest ansible-core is missing if no Python here can run it.
OLDEST_CORE = CACHE / "venv-oldest" if (CACHE / "venv-oldest").is_dir() else NEWEST_CORE
CORES = [pytest.param(NEWEST_CORE, id="newest")]
if OLDEST_CORE != NEWEST_CORE:
    CORES.append(pytest.param(OLDEST_CORE, id="oldest", marks=pytest.mark.slow))
_OUTPUT_SETTINGS = ("ANSIBLE_CONFIG", "ANSIBLE_CALLBACK", "ANSIBLE_STDOUT_CALLBACK", "ANSIBLE_DISPLAY_")


class Trap:
    """A template that leaves a trace in a directory."""

    def __init__(self, directory: Path) -> None:
        self._trace = directory / "evaluated"
        self.text = "{{ lookup('pipe', 'touch " + str(self._trace) + "') }}"

    def check(self, output: str) -> None:
        """Fail if Ansible has evaluated the text."""
        assert not self._trace.exists(), output


def play(core: Path, directory: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run ansible-playbook of an ansible-core in `directory`, with its default output."""
    environment = {
        **{name: value for name, value in ansible(directory).items() if not name.startswith(_OUTPUT_SETTINGS)},
        "ANSIBLE_INVENTORY_UNPARSED_FAILED": "true",
        "ANSIBLE_LOCALHOST_WARNING": "false",
    }
    command = [str(core / "bin/ansible-playbook"), *arguments]
    return subprocess.run(
        command, cwd=directory, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
