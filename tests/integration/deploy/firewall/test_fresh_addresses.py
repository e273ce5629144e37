# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Playbooks that admit hosts to ports use no addresses of earlier runs, also if the site's Ansible keeps facts."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

PLAY = """
- hosts: h1
  gather_facts: {gathers}
  tasks:
    - ansible.builtin.include_tasks: {file}
      when: {reads}
    - ansible.builtin.debug:
        msg: "addresses {{{{ ansible_facts['all_ipv4_addresses'] }}}}"
"""


def _addresses(directory: Path, gathers: bool) -> str:
    """Return the addresses that a play finds. It gathers facts as Ansible does, or with the tasks of the playbooks."""
    (directory / "play.yml").write_text(
        PLAY.format(gathers=gathers, reads=not gathers, file=ROOT / "playbooks/tasks/addresses.yml")
    )
    facts = {
        "ANSIBLE_GATHERING": "smart",
        "ANSIBLE_CACHE_PLUGIN": "jsonfile",
        "ANSIBLE_CACHE_PLUGIN_CONNECTION": str(directory / "facts"),
    }
    command = [
        program("ansible-playbook"),
        "-ih1,",
        "play.yml",
        "-eansible_connection=local",
        f"-eansible_python_interpreter={sys.executable}",
    ]
    done = subprocess.run(
        command,
        cwd=directory,
        env={**os.environ, **facts},
        capture_output=True,
        text=True,
        timeout=COMMAND_TIMEOUT,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.slow
def test_old_facts_are_replaced(directory: Path) -> None:
    _addresses(directory, gathers=True)
    for path in (directory / "facts").iterdir():
        path.write_text(re.sub(r"(all_ipv4_addresses\W+)[\d.]+", r"\g<1>192.0.2.99", path.read_text()))
    assert "192.0.2.99" in _addresses(directory, gathers=True), (
        "Ansible keeps no facts any more, so the playbooks can gather them as usual"
    )
    assert "192.0.2.99" not in _addresses(directory, gathers=False)
