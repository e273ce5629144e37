# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An upgrade past OVN 26.03.2 names the ports that would lose their VLAN tag, and can keep the tags."""

from __future__ import annotations

import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.playbooks import ROOT, run_playbooks


@pytest.mark.slow
def test_vlan_tags(directory: Path, nb: Ovsdb) -> None:
    nb.ctl(
        "ls-add",
        "public",
        "--",
        "lsp-add",
        "public",
        "provnet",
        "--",
        "set",
        "Logical_Switch_Port",
        "provnet",
        "tag=1806",
    )
    nb.ctl(
        "lsp-add",
        "public",
        "vm",
        "--",
        "lsp-add",
        "public",
        "asked",
        "--",
        "set",
        "Logical_Switch_Port",
        "asked",
        "tag_request=7",
        "tag=7",
    )
    tasks = [{"ansible.builtin.include_tasks": str(ROOT / "playbooks" / "tasks" / "upgrade_tags.yml")}]
    play = {
        "hosts": "localhost",
        "gather_facts": False,
        "module_defaults": {"group/northbound.ovn.nb": {"remotes": nb.remotes}},
        "tasks": tasks,
    }
    (directory / "play.yml").write_text(yaml.safe_dump([play]))
    call = ["play.yml", "-ilocalhost,", "-clocal", f"-eansible_python_interpreter={sys.executable}"]
    ((status, output),) = run_playbooks(directory, [call])
    assert status != 0
    assert 'as on "provnet".' in " ".join(output.split()), output
    assert nb.row("Logical_Switch_Port", ["name", "==", "provnet"])["tag_request"] == ["set", []]
    ((status, output),) = run_playbooks(directory, [[*call, "-eovn_upgrade_request_tags=true"]])
    assert status == 0, output
    assert nb.row("Logical_Switch_Port", ["name", "==", "provnet"])["tag_request"] == 1806
    ((status, output),) = run_playbooks(directory, [call])
    assert status == 0, output
