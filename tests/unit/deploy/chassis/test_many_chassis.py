# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings of chassis that depend on the size of the inventory."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.support.playbooks import ROOT, run_playbooks

ROLE = ROOT / "roles/ovn_controller"


@pytest.mark.parametrize(
    ("count", "given", "keys"),
    [
        (249, {}, {}),
        (250, {}, {"ovn-remote-probe-interval": 60000}),
        (250, {"ovn-remote-probe-interval": 9000}, {"ovn-remote-probe-interval": 9000}),
    ],
)
@pytest.mark.slow
def test_probe_interval(tmp_path: Path, count: int, given: dict[str, Any], keys: dict[str, Any]) -> None:
    show = {
        "ansible.builtin.copy": {
            "content": "{{ __ovn_controller_external_ids | to_json }}",
            "dest": str(tmp_path / "keys"),
        },
        "delegate_to": "localhost",
    }
    files = [str(ROLE / "defaults/main.yml"), str(ROLE / "vars/main.yml")]
    play = {"hosts": "h1", "gather_facts": False, "vars_files": files, "connection": "local", "tasks": [show]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    (tmp_path / "hosts.yml").write_text(
        yaml.safe_dump({"ovn_chassis": {"hosts": {f"h{number}": None for number in range(1, count + 1)}}})
    )
    [(status, output)] = run_playbooks(
        tmp_path, [["-i", "hosts.yml", "-e", json.dumps({"ovn_controller_external_ids": given}), "play.yml"]]
    )
    assert status == 0, output
    assert json.loads((tmp_path / "keys").read_text()) == keys
