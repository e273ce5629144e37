# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the module packages that write and remove the systemd preset."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages import preset
from ansible_collections.northbound.ovn.plugins.modules.internal_packages import run_step


@pytest.mark.parametrize(
    ("step", "without_daemons", "stays"),
    [("remove_preset", False, False), ("install", True, False), ("install", False, True)],
)
def test_preset(step: str, without_daemons: bool, stays: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = tmp_path / "system-preset/ovn.preset"
    monkeypatch.setattr(preset, "PATH", path)

    def run(name: str, check_mode: bool = False) -> None:
        params = {"step": name, "names": [], "hold": None, "without_daemons": without_daemons}
        run_step(SimpleNamespace(params=params, check_mode=check_mode, run_command=None))

    run("add_preset", check_mode=True)
    assert not path.exists()
    run("add_preset")
    run(step, check_mode=True)
    assert "disable ovn-controller.service" in path.read_text()
    run(step)
    assert path.exists() == stays
