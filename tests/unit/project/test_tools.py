# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scripts in tools/ on a machine without their requirements."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

SCRIPTS = sorted(path.name for path in (ROOT / "tools").iterdir() if path.is_file())


def _run(cache: Path, *command: str) -> subprocess.CompletedProcess[str]:
    environment = {"PATH": "/usr/bin:/bin", "HOME": str(cache), "OVN_CACHE": str(cache)}
    return subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=20, check=False)


@pytest.mark.parametrize("name", SCRIPTS)
def test_help(name: str, tmp_path: Path) -> None:
    """It explains the script, and does nothing else."""
    done = _run(tmp_path, f"tools/{name}", "--help")
    assert (done.returncode, done.stderr) == (0, "")
    assert len(done.stdout) > 50
    assert "set -" not in done.stdout
    assert not [*tmp_path.iterdir()]


@pytest.mark.parametrize("name", ["archive", "lint", "nbctl-table", "sanity", "site", "test"])
def test_missing_requirements(name: str, tmp_path: Path) -> None:
    done = _run(tmp_path, f"tools/{name}")
    assert done.returncode != 0
    assert "run tools/bootstrap first" in done.stderr
    assert "Traceback" not in done.stderr
