# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which scenarios run when: after a change, every night, and before a release."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.scenario_references import OPTIONAL, Tree
from ansible_collections.northbound.ovn.tests.support.project.scenarios import (
    concerned,
    every_scenario,
    nearest_scenarios,
)

SCENARIOS = sorted(path.parent.name for path in ROOT.glob("molecule/*/molecule.yml"))
INDIRECT = [
    ("playbooks/tasks/recreate_databases.yml", "recovery"),  # a playbook by a single word, and its tasks
    ("playbooks/rotate_certificates.yml", "kubernetes"),  # called by a program
    ("playbooks/health.yml", "enterprise_linux"),  # imported by a shared playbook
    ("plugins/plugin_utils/_deploy/upgrade/reports.py", "upgrade"),
    ("plugins/plugin_utils/_manage/kubernetes/controller.py", "kubernetes"),  # packed, and imported by a text
    ("plugins/plugin_utils/_diagnose/overview/page.css", "demo"),
    ("plugins/module_utils/_verify/sandbox/sandbox.py", "kernel"),
    ("roles/ovn_relay/tasks/main.yml", "relay"),
    ("roles/ovn_bgp/tasks/main.yml", "evpn"),
    ("molecule/kernel/image/boot.sh", "ipsec"),
    ("molecule/faults/tasks/report.yml", "evpn"),  # through the tasks of bgp
    ("molecule/resources/verify/dhcp.yml", "sid"),  # in a shared list
    ("docs/integrations/openstack.md", "neutron"),
    ("docs/guides/tutorial.md", "demo"),
    ("examples/one-machine/site.yml", "one_machine"),
]
SHARED = [
    "playbooks/deploy.yml",
    "roles/ovn_pki/tasks/main.yml",
    "plugins/module_utils/_task/module.py",
    "molecule/resources/image/Containerfile",
]
UNEXPLAINED = [
    "tools/images",
    "meta/runtime.yml",
    "tests/requirements/main.txt",
    "plugins/module_utils/_base/removed.py",
    "new/file",
]
TEXTS = [
    "docs/reference/status.md",
    "roles/ovn_pki/README.md",
    "tests/unit/project/test_conventions.py",
    "CHANGELOG.md",
]


NEAREST = {
    "plugins/plugin_utils/_diagnose/explain/answer.py": "explain",
    "plugins/plugin_utils/_manage/kubernetes/controller.py": "kubernetes",
    "roles/ovn_relay/tasks/main.yml": "relay",
    "playbooks/upgrade.yml": "upgrade",
    "molecule/vtep/molecule.yml": "vtep",
    "tools/images": "basic",
}


@pytest.mark.nightly
def test_concerned_scenarios() -> None:
    """One test, since reading all files takes seconds in each worker."""
    tree = Tree(ROOT)
    users = concerned(tree, [*tree.files, *UNEXPLAINED])
    assert [file for file, scenario in INDIRECT if scenario not in users[file] or "dpdk" in users[file]] == []
    assert [file for file in SHARED + UNEXPLAINED if list(users[file]) != SCENARIOS] == []
    assert [file for file in TEXTS if users[file]] == []
    unused = {file for file in users if not users[file]}
    without_scenario = set(filter(re.compile(r"playbooks/\w+\.yml|roles/\w+/tasks/main\.yml").fullmatch, unused))
    assert without_scenario == set()
    for file, scenario in NEAREST.items():
        assert nearest_scenarios({file: users[file]}) == {scenario: [file]}


def test_one_scenario_serves_several_files() -> None:
    changes = {
        "a": {"bgp": 1, "evpn": 1, "basic": 2},
        "b": {"evpn": 3, "sid": 3},
        "c": {"sid": 1, "evpn": 2},
        "unused": {},
    }
    assert nearest_scenarios(changes) == {"evpn": ["a", "b"], "sid": ["c"]}
    assert sorted(every_scenario(changes)) == ["basic", "bgp", "evpn", "sid"]


def test_optional_roles_depend_on_their_word() -> None:
    deciding = "".join(
        (ROOT / file).read_text()
        for file in ("playbooks/deploy.yml", "playbooks/vars/hosts.yml", "plugins/plugin_utils/_deploy/bgp/bird.py")
    )
    assert [
        role
        for role, word in OPTIONAL.items()
        if not re.search(rf"groups\['{word}'\]|when: {word} |get\(\"{word}\"\)", deciding)
    ] == []


def _git(directory: Path, *arguments: str) -> None:
    subprocess.run(
        ["git", "-c", "user.name=test", "-c", "user.email=test@example.org", *arguments],
        cwd=directory,
        check=True,
        capture_output=True,
    )


def test_all_kinds_of_changes_count(tmp_path: Path) -> None:
    for file in ("plugins/plugin_utils/_task/plan.py", "meta/runtime.yml", "molecule/resources/inventory.yml"):
        (tmp_path / file).parent.mkdir(parents=True)
        (tmp_path / file).write_text((ROOT / file).read_text())
    for name in ("edited", "old name"):
        (tmp_path / name).write_text(name)
    for command in (
        ["init"],
        ["add", "."],
        ["commit", "-m", "1"],
        ["mv", "old name", "new name"],
        ["commit", "-m", "2"],
    ):
        _git(tmp_path, *command)
    for name in ("edited", "untracked"):
        (tmp_path / name).write_text("")
    assert Tree(tmp_path).changed_since("HEAD~") == ["edited", "new name", "old name", "untracked"]

    new = "molecule/new/molecule.yml"  # it has no inventory yet
    for file, text in ((new, ""), (".config/molecule/config.yml", "ansible: {playbooks: {}}")):
        (tmp_path / file).parent.mkdir(parents=True)
        (tmp_path / file).write_text(text)
    assert concerned(Tree(tmp_path), [new]) == {new: {"new": 0}}


def _list(*arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([ROOT / "tools/test", "--list", *arguments], capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    "arguments", [[], ["--all"], ["HEAD", "HEAD"], ["no-such-commit"], ["--all", "no-such-commit"]]
)
def test_wrong_commit(arguments: list[str]) -> None:
    done = _list("since", *arguments)
    assert (done.returncode, done.stdout) == (2, "")
    assert "commit" in done.stderr.splitlines()[-1]


def test_each_scenario_runs_in_ci_or_every_night() -> None:
    layers = _list("ci").stdout.split() + _list("long").stdout.split()
    assert sorted({layer for layer in layers if layer in SCENARIOS}) == SCENARIOS


@pytest.mark.parametrize("name", ["lab_prefix", "lab_net"])
def test_any_two_scenarios_can_run_at_once(name: str) -> None:
    files = [
        path
        for scenario in SCENARIOS
        for pattern in ("inventory.yml", "group_vars/all.yml")
        for path in (ROOT / "molecule" / scenario).glob(pattern)
    ]
    assert len(
        {value for path in files for value in re.findall(rf"^ *{name}: (\S+)", path.read_text(), re.MULTILINE)}
    ) == len(SCENARIOS)


def _workflow(name: str) -> Any:
    return yaml.load((ROOT / f".github/workflows/{name}.yml").read_text(), yaml.BaseLoader)


def test_release_needs_all_tests_and_keeps_its_key() -> None:
    nightly, release = _workflow("nightly"), _workflow("release")
    assert release["on"] == {
        "workflow_run": {"workflows": [nightly["name"]], "types": ["completed"], "branches": ["main"]}
    }
    assert not re.search(r"continue-on-error|secrets", str([nightly, _workflow("ci")]))
    publish = release["jobs"].pop("publish")
    assert "conclusion == 'success' &&" in release["jobs"][publish["needs"]]["if"]
    assert "secrets" not in str(release)
    assert not re.search(r"checkout|tools/|install", str(publish))


@pytest.mark.parametrize(
    ("version", "output"),
    [("1.1.0", "new=1.1.0\n"), ("1.0.0", ""), ("1.2.0", "")],
    ids=["new", "tagged", "not in the changelog"],
)
def test_version_of_a_release(version: str, output: str, tmp_path: Path) -> None:
    (step,) = (step for step in _workflow("release")["jobs"]["build"]["steps"] if step.get("id") == "version")
    (tmp_path / "changelogs").mkdir()
    (tmp_path / "changelogs/changelog.yaml").write_text(
        "releases:\n  1.0.0:\n    changes: {}\n  1.1.0:\n    changes: {}\n"
    )
    (tmp_path / "galaxy.yml").write_text(f"version: {version}\n")
    (tmp_path / "output").touch()
    for command in (["init"], ["commit", "--allow-empty", "-m", "1"], ["tag", "1.0.0"]):
        _git(tmp_path, *command)
    subprocess.run(
        ["bash", "-ec", step["run"]], cwd=tmp_path, env={"PATH": "/usr/bin:/bin", "GITHUB_OUTPUT": "output"}, check=True
    )
    assert (tmp_path / "output").read_text() == output


def test_runners_are_current_and_prepared() -> None:
    """GitHub retires Ubuntu 22.04.

    Without prepare-runner, root finds another Podman, and no Python for the newest ansible-core.
    """
    for name in ("ci", "nightly"):
        workflow = _workflow(name)
        assert "22.04" not in str(workflow)
        for job in workflow["jobs"].values():
            commands = [step["run"] for step in job.get("steps", ()) if "run" in step]
            if any(command.startswith(("sudo .ci/run", "sudo make")) for command in commands):
                assert commands[0] == "sudo .github/prepare-runner"


def test_actions_are_pinned() -> None:
    actions = [
        action
        for path in ROOT.glob(".github/workflows/*.yml")
        for action in re.findall(r"uses: (\w.*)", path.read_text())
    ]
    assert actions
    assert [action for action in actions if not re.fullmatch(r"\S+@[0-9a-f]{40} # v[\d.]+", action)] == []


def test_readme_gives_the_minutes_of_each_scenario() -> None:
    listed = re.findall(r"(?m)^\| `(\w+)` \| \d+ \|", (ROOT / "molecule/README.md").read_text())
    assert sorted(listed) == sorted(path.parent.name for path in ROOT.glob("molecule/*/molecule.yml"))
