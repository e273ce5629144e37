# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variable ovn_archive. The files are spelled out here, because stored archives must stay readable."""

from __future__ import annotations

import json
import zipfile
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.archived import (
    archived_databases,
    archived_health,
)

CONTENTS = {"format": 1, "time": "2026-01-02T03:04:05Z", "missing": [], "files": []}
REPORT = {
    "healthy": False,
    "problems": [{"about": "hosts", "where": ["h1"], "text": "The host is unreachable."}],
    "warnings": [],
    "state": [],
    "unknown": [],
    "lines": ["PROBLEM  h1: The host is unreachable."],
}
# As in older archives, the stored problem has no code.
OPENED_REPORT = {
    **REPORT,
    "problems": [{"code": "", "about": "hosts", "where": ["h1"], "text": "The host is unreachable."}],
}


def write_archive(directory: Path, members: dict[str, object]) -> Path:
    """Write an archive in which these members replace the intact ones."""
    with zipfile.ZipFile(directory / "ovn.zip", "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in {"contents.json": CONTENTS, "health.json": REPORT, **members}.items():
            archive.writestr(name, json.dumps(content))
    return directory / "ovn.zip"


def test_relative_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = write_archive(tmp_path, {"other": ""})
    monkeypatch.chdir(tmp_path)
    opened = archived_health("ovn.zip")
    assert opened["report"] == OPENED_REPORT
    assert f"2026-01-02T03:04:05Z, from the archive {file}." in opened["origin"]
    assert archived_databases("ovn.zip")["path"] == str(file)
    assert list(tmp_path.iterdir()) == [file]


@pytest.mark.parametrize(
    ("members", "words"),
    [
        ({"contents.json": []}, "is not an archive of northbound.ovn.collect"),
        ({"contents.json": {"format": 2}}, "has the format 2"),
        ({"contents.json": {**CONTENTS, "missing": [{"name": "health.txt", "why": "no report"}]}}, "was: no report"),
        ({"health.json": {**REPORT, "problems": None}}, "is not a health report"),
        ({"health.json": {**REPORT, "lines": [1]}}, "is not a health report"),
        ({"health.json": {}}, "is damaged"),
    ],
)
def test_foreign_content(tmp_path: Path, members: dict[str, object], words: str) -> None:
    (refusal,) = archived_health(write_archive(tmp_path, members))["refusals"]
    assert refusal.startswith("ovn_archive: ")
    assert words in refusal


def test_unusable_files(tmp_path: Path) -> None:
    file = write_archive(tmp_path, {"health.json": " " * (33 << 20)})
    assert "would unpack to" in archived_health(file)["refusals"][0]
    file.write_bytes(file.read_bytes()[:100])
    assert "copy it again" in archived_databases(file)["refusals"][0]
    assert "No such file" in archived_health(tmp_path / "absent.zip")["refusals"][0]
    assert "not a regular file" in archived_databases(tmp_path)["refusals"][0]


def test_report_needs_no_database(tmp_path: Path) -> None:
    missing = [{"name": "databases/OVN_Southbound.db", "why": "too large"}]
    file = write_archive(tmp_path, {"contents.json": {**CONTENTS, "missing": missing}})
    assert archived_health(file)["report"] == OPENED_REPORT
    assert "The reason was: too large" in archived_databases(file)["refusals"][0]
