# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pipelines in examples/repository test its networks, and fail if they do not meet the expectations."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.copies import install
from ansible_collections.northbound.ovn.tests.support.pipelines import run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites

pytestmark = pytest.mark.nightly
EXAMPLE = ROOT / "examples" / "repository"


@pytest.fixture(name="repository")
def _repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A copy of the example on a machine with the packages of OVN."""
    install(list(suites())[-1], monkeypatch)
    return Path(shutil.copytree(EXAMPLE, tmp_path / "repository"))


def test_gitlab(repository: Path) -> None:
    run(repository, "\n".join(yaml.safe_load((repository / ".gitlab-ci.yml").read_text())["test"]["script"]))
    assert 'tests="6" failures="0"' in (repository / "network-test.xml").read_text()


def test_github(repository: Path) -> None:
    """The rule for the database has a wrong port."""
    network = repository / "documents/shop/network.yml"
    network.write_text(network.read_text().replace("5432", "3306"))
    (_checkout, step) = yaml.safe_load((repository / ".github/workflows/test.yml").read_text())["jobs"]["test"]["steps"]
    with pytest.raises(
        AssertionError,
        match=r"the website reaches its database: allow expected, but web-1 to db-1: dropped\. No rule of db-1's",
    ):
        run(repository, step["run"])
