# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The archive for Galaxy."""

from __future__ import annotations

import json
import re
import subprocess
import tarfile
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.programs import ROOT


@pytest.mark.slow
def test_links_of_the_readme(tmp_path: Path) -> None:
    """Galaxy shows only this file. Each link leads to the file of the same release in the repository."""
    subprocess.run([ROOT / "tools/archive", tmp_path], check=True, capture_output=True)
    with tarfile.open(next(tmp_path.glob("*.tar.gz"))) as archive:
        member = archive.extractfile("README.md")
        assert member
        text = member.read().decode()
        manifest = archive.extractfile("MANIFEST.json")
        assert manifest
        information = json.load(manifest)["collection_info"]
    galaxy = yaml.safe_load((ROOT / "galaxy.yml").read_text())
    place = f"{galaxy['repository']}/blob/{galaxy['version']}/"
    assert information["issues"] == f"{galaxy['repository']}/issues"
    links = re.findall(r"\]\(([^)]+)\)", text)
    assert all(link.startswith(("https://", "#")) for link in links)
    assert f"{galaxy['repository']}/raw/{galaxy['version']}/docs/images/overview.png" in links
    paths = [link.removeprefix(place).partition("#")[0] for link in links if link.startswith(place)]
    assert len(paths) > 20
    assert not [path for path in paths if not (ROOT / path).exists()]
