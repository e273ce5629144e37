# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pipelines in examples/repository test its networks, and fail if they do not meet the expectations."""

from __future__ import annotations

import re
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.guides.pipelines import run
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

EXAMPLE = ROOT / "examples" / "repository"


@pytest.fixture(name="repository")
def _repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A checkout of the example, on a machine with the packages of OVN and without SSH."""
    install(list(suites())[-1], monkeypatch)
    monkeypatch.setenv("ANSIBLE_SSH_EXECUTABLE", "/bin/false")
    repository = Path(shutil.copytree(EXAMPLE, tmp_path / "repository"))
    identity = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
    for command in ("init --initial-branch=main", "add .", "commit --message=start", "remote add origin ."):
        subprocess.run(["git", *identity, *command.split()], cwd=repository, check=True, capture_output=True)
    return repository


@pytest.mark.nightly
def test_gitlab(repository: Path) -> None:
    """The merge request adds a workload."""
    network = repository / "documents/shop/network.yml"
    network.write_text(
        network.read_text().replace("workloads:\n", "workloads:\n  web-2: {subnet: front, groups: [web]}\n")
    )
    job = yaml.safe_load((repository / ".gitlab-ci.yml").read_text())["test"]
    output = run(repository, "\n".join(job["script"]), CI_MERGE_REQUEST_TARGET_BRANCH_NAME="main", **job["variables"])
    changes, page = ((repository / path).read_text() for path in job["artifacts"]["paths"])
    assert [line.split(",")[0] for line in changes.splitlines()] == ["shop: + workload web-2", "crm: no change"]
    assert "Expectations met: 5, with real packets" in output
    assert "web-2" in page


@pytest.mark.nightly
def test_github(repository: Path) -> None:
    """The rule for the database has a wrong port."""
    network = repository / "documents/shop/network.yml"
    network.write_text(network.read_text().replace("5432", "3306"))
    job = yaml.safe_load((repository / ".github/workflows/test.yml").read_text())["jobs"]["test"]
    _checkout, step, _upload = job["steps"]
    with pytest.raises(AssertionError, match=r"(?s)the website reaches its database.*No rule of db-1's") as failure:
        run(repository, f"set -o pipefail\n{step['run']}", GITHUB_BASE_REF="main")
    assert "northbound.ovn.explain" not in str(failure.value), "this command would examine the real site"
    assert "3306" in (repository / "changes.txt").read_text()


@pytest.mark.nightly
def test_quiet_output(repository: Path) -> None:
    """The example's ansible.cfg hides the tasks that change nothing, but no progress, warning or answer."""
    network = repository / "documents/shop/network.yml"
    network.write_text(re.sub(r"(?m)^  dns: .*\n", "", network.read_text()))
    call = ["test.yml", "-e", f"ovn_scratch_dir={repository}/.site", "-e", "{ovn_expectations: []}"]
    for answer in ("  Writing the change", "  The Northbound matches the documents"):
        [(status, output)] = run_playbooks(repository, [call])
        assert status == 0, output
        assert "\nok: " not in output
        assert "\nskipping: [" not in output
        assert answer in output
        assert "[dns_server_not_set]" in output
