# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The roles name the command that resumes a paused daemon."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.process import Daemon
from ansible_collections.northbound.ovn.tests.support.programs import program

PLAY = {
    "hosts": "localhost",
    "gather_facts": False,
    "vars": {"ovn_daemon": {"name": "ovn-northd"}},
    "tasks": [{"ansible.builtin.include_role": {"name": "northbound.ovn.ovn_daemon", "tasks_from": "verify"}}],
}


@pytest.mark.slow
def test_paused_northd(directory: Path, nb: Ovsdb, sb: Ovsdb, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("OVN_RUNDIR", str(directory))
    (directory / "play.yml").write_text(yaml.safe_dump([PLAY]))
    argv = [program("ovn-northd"), f"--ovnnb-db={nb.unix}", f"--ovnsb-db={sb.unix}", "--pidfile"]
    northd = Daemon(argv, directory, "northd", lambda: list(directory.glob("ovn-northd.*.ctl")))
    try:
        subprocess.run(["ovn-appctl", "-t", "ovn-northd", "pause"], check=True)
        ((status, output),) = run_playbooks(directory, [["play.yml"]])
        remedy = "ovn-appctl -t ovn-northd resume"
        assert (status, remedy in output, "RETRYING" in output) == (2, True, False), output
        subprocess.run(remedy.split(), check=True)
        ((status, output),) = run_playbooks(directory, [["play.yml"]])
        assert not status, output
    finally:
        northd.stop()
