# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A controller with ansible-core alone."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plan import FILES
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT


@pytest.mark.slow
def test_issuing_without_community_crypto(tmp_path: Path) -> None:
    """The host fails before it changes, and the message has the command that installs the collection."""
    play = {"hosts": "c1", "gather_facts": False, "roles": ["northbound.ovn.ovn_pki"]}
    variables = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ovn_address": "127.0.0.1",
        "ovn_pki_ca_directory": str(tmp_path / "ca"),
        "ovn_tls_private_key": str(tmp_path / "key.pem"),
        "ovn_tls_certificate": str(tmp_path / "cert.pem"),
        "ovn_tls_ca_cert": str(tmp_path / "ca.pem"),
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"ovn_central": {"hosts": {"c1": variables}}}))
    command = [program("ansible-playbook"), "-i", "hosts.yml", "play.yml", "--check"]
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".cache")}
    output = subprocess.run(
        command, cwd=tmp_path, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    ).stdout
    assert "ansible-galaxy collection install community.crypto" in output
    assert "PLAY RECAP" in output


def test_plans_without_the_libraries_of_modules() -> None:
    """The playbooks need no Python library on the controller that ansible-core does not have."""
    block = "import importlib, sys; sys.modules.update(dict.fromkeys(('netaddr', 'ovs'))); sys.path.insert(0, '.cache')"
    load = (
        "[importlib.import_module('ansible_collections.northbound.ovn.plugins.plugin_utils.' + name) for "
        f"name in {sorted({*FILES.values()})}]"
    )
    done = subprocess.run(
        [sys.executable, "-c", f"{block}; {load}"],
        cwd=ROOT,
        capture_output=True,
        text=True,
        timeout=COMMAND_TIMEOUT,
        check=False,
    )
    assert done.returncode == 0, done.stderr
