# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands and reasons that answers share."""

from __future__ import annotations

from ansible import context
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import failure_lines, playbook_command


def test_command_has_the_inventory_of_the_run(monkeypatch, tmp_path):
    monkeypatch.setattr(context, "CLIARGS", {"inventory": (f"{tmp_path}/my hosts",)})
    monkeypatch.chdir(tmp_path)
    assert playbook_command("health") == "ansible-playbook -i 'my hosts' northbound.ovn.health"
    monkeypatch.setenv("AWX_PRIVATE_DATA_DIR", "/runner")
    assert playbook_command("health") == "ansible-playbook northbound.ovn.health"


def test_loop_gives_each_reason_once():
    failed = {"failed": True, "msg": "non-zero return code", "stderr": "disk full\n"}
    result = {"msg": "One or more items failed", "results": [{"msg": "fine"}, failed, failed]}
    assert failure_lines(result) == ["non-zero return code", "disk full"]
