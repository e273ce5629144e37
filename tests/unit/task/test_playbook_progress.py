# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays that run in batches show how far they are."""

from __future__ import annotations

import re
from pathlib import Path

import yaml

from tests.support.playbooks import ROOT, run_playbooks


def test_progress(tmp_path: Path) -> None:
    tasks = [{"ansible.builtin.import_tasks": str(ROOT / "playbooks/tasks/progress.yml")}]
    play = {"hosts": "all", "gather_facts": False, "connection": "local", "serial": [1, 3], "tasks": tasks}
    (tmp_path / "batches.yml").write_text(yaml.safe_dump([play]))
    (tmp_path / "ansible.cfg").write_text((ROOT / "examples/repository/ansible.cfg").read_text())
    [(status, output)] = run_playbooks(tmp_path, [["-i", "a,b,c,d,e", "batches.yml"]])
    assert status == 0, output
    assert "ok: [" not in output, "the progress must not depend on the lines of unchanged tasks"
    assert re.findall(r"(?m)^  (Chassis .*)", output) == ["Chassis 1 of 5", "Chassis 2 to 4 of 5", "Chassis 5 of 5"]
