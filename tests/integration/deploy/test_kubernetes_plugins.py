# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role ovn_kubernetes gives both directories of CNI plugins what containerd needs, and removes only its own
files.
"""

from __future__ import annotations

import json
import runpy
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

pytestmark = pytest.mark.nightly
ROLE = {"name": "northbound.ovn.ovn_kubernetes", "tasks_from": "plugins.yml"}


def contents(directories: list[Path]) -> dict[Path, bytes]:
    return {path: path.read_bytes() for directory in directories for path in directory.glob("*")}


@pytest.mark.parametrize("with_loopback", ["usual", "debian"])
def test_both_directories_get_both_plugins(with_loopback: str, tmp_path: Path) -> None:
    directories = [tmp_path / "usual", tmp_path / "debian"]
    for program in (tmp_path / "usual/northbound-ovn", tmp_path / with_loopback / "loopback"):
        program.parent.mkdir(exist_ok=True)
        shutil.copy("/bin/echo", program)
    before = contents(directories)
    paths = [str(directory) for directory in directories]
    variables = {
        "__ovn_kubernetes_cni_directories": paths,
        "ovn_manage_packages": False,
        "ansible_python_interpreter": sys.executable,
    }
    play = {"hosts": "localhost", "gather_facts": False, "tasks": [{"ansible.builtin.import_role": ROLE}]}
    (tmp_path / "play.yml").write_text(json.dumps([play]))

    def changes(*options: str) -> bool:
        ((status, output),) = run_playbooks(tmp_path, [["play.yml", "--extra-vars", json.dumps(variables), *options]])
        assert status == 0, output
        return "changed=0" not in output

    assert changes("--check")
    assert contents(directories) == before
    assert changes()
    for directory in directories:
        for name in ("loopback", "northbound-ovn"):
            assert (
                subprocess.run(
                    [directory / name, "a  b"], capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=True
                ).stdout
                == "a  b\n"
            )
    assert not changes()
    runpy.run_path(str(ROOT / "roles/ovn_kubernetes/files/kubernetes_node.py"))["remove_plugins"](paths)
    assert contents(directories) == before
