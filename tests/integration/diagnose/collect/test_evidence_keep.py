# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directory in which a host keeps the files of AWX jobs."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.runner import run_module

NAME = "ovn-20260102T030405Z-job{}.zip"


@pytest.mark.parametrize(("count", "mib"), [(10, 0), (2, 1000)])
def test_oldest_file_makes_room(directory: Path, count: int, mib: int) -> None:
    kept = directory / "kept"
    options = {"src": NAME.format(99), "directory": str(kept)}
    run_module("internal_evidence", {"keep": options})
    for age, name in enumerate(["foreign.zip", *map(NAME.format, range(count))]):
        (kept / name).touch()
        os.truncate(kept / name, mib << 20)  # sparse
        os.utime(kept / name, (age, age))
    (directory / "upload").write_text("new")
    result = run_module("internal_evidence", {"keep": {**options, "upload": str(directory / "upload")}})
    assert result["removed"] == [NAME.format(0)]
    assert len(list(kept.iterdir())) == count + 1
    file = Path(result["dest"])
    assert (file.read_text(), file.stat().st_mode & 0o777, kept.stat().st_mode & 0o777) == ("new", 0o600, 0o700)


def test_refusals(directory: Path) -> None:
    options = {"src": NAME.format(1), "directory": str(directory / "kept")}
    assert (
        "MiB free, and needs"
        in run_module("internal_evidence", {"keep": {**options, "size": 1 << 50}}, fails="invalid_value")["msg"]
    )
    (directory / "link").symlink_to("kept")
    linked = run_module(
        "internal_evidence", {"keep": {**options, "directory": str(directory / "link")}}, fails="invalid_value"
    )
    assert "is not a directory of root" in linked["msg"]
