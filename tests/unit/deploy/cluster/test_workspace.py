# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Directories for unfinished files, which a killed program leaves behind."""

from __future__ import annotations

import os
import signal
from pathlib import Path

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.workspace import (
    remove_abandoned,
    workspace,
)


def test_directories_of_killed_programs_are_removed(tmp_path: Path) -> None:
    child = os.fork()
    if not child:
        with workspace(str(tmp_path), ".replacing-") as work:
            Path(work, "new").write_text("a whole database")
            os.kill(os.getpid(), signal.SIGKILL)
    assert os.waitpid(child, 0)[1] == signal.SIGKILL
    (tmp_path / ".other").mkdir()
    assert len(list(tmp_path.iterdir())) == 2
    with workspace(str(tmp_path), ".making-") as used:
        remove_abandoned(str(tmp_path))
        (own,) = (path for path in tmp_path.iterdir() if path.name != ".other")
        own.rename(tmp_path / "moved")
        own.symlink_to(tmp_path / ".other")
        Path(used, "new").write_text("data")
        assert (tmp_path / "moved/new").read_text() == "data", "a replaced directory is not used"
        own.unlink()
        (tmp_path / "moved").rename(own)
    assert [path.name for path in tmp_path.iterdir()] == [".other"]
    remove_abandoned(str(tmp_path / "missing"))


def test_directory_behind_a_link(tmp_path: Path) -> None:
    """Users keep backups and databases on another disk."""
    disk, link = tmp_path / "disk", tmp_path / "ovn"
    (disk / ".making-killed").mkdir(parents=True)
    link.symlink_to(disk)
    remove_abandoned(str(link))
    assert not list(disk.iterdir())
    with workspace(str(link), ".making-") as work:
        Path(work, "new").write_text("data")
        assert len(list(disk.glob(".making-*/new"))) == 1
