# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two operators apply the same repository from their own clones."""

from __future__ import annotations

import json
import os
import random
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.settings import document_settings
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.site import RunAnswer
from ansible_collections.northbound.ovn.tests.support.network_databases import add_site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import run_module

OWNERS = ("crm", "shop")
STALE = "so its documents revert that change"
UNKNOWN = "The Git history here cannot show"


class Clone:
    def __init__(self, runs: RepositoryRuns, path: Path, *options: str) -> None:
        self.runs = runs
        self.path = path
        subprocess.run(["git", "clone", "-q", *options, f"file://{path.parent}/origin", path], check=True)
        self.git("config", "user.name", path.name)
        self.git("config", "user.email", f"{path.name}@example.org")

    def git(self, *arguments: str) -> str:
        environment = {**os.environ, "GIT_CONFIG_GLOBAL": os.devnull}
        return subprocess.check_output(["git", *arguments], cwd=self.path, env=environment, text=True).strip()

    def edit(self, owner: str, *workloads: str) -> None:
        file = self.path / "documents" / owner / "network.json"
        file.parent.mkdir(parents=True, exist_ok=True)
        names = {f"{owner}-{name}": {} for name in workloads}
        file.write_text(json.dumps({"name": owner, "subnets": {"main": {"cidr": "10.1.0.0/24"}}, "workloads": names}))

    def commit(self, owner: str, *workloads: str) -> str:
        self.edit(owner, *workloads)
        self.git("add", ".")
        self.git("commit", "-q", "--allow-empty", "-m", f"{self.path.name} edits {owner}: {workloads}")
        return self.git("rev-parse", "HEAD")

    def pull(self) -> None:
        self.git("pull", "-q", "--rebase", "-Xtheirs", "origin", "main")

    def push(self) -> None:
        self.git("push", "-q", "origin", "HEAD:main")

    def apply(self, fails: str | None = "", revision: str = "", **settings: Any) -> RunAnswer:
        documents = self.path / "documents"
        self.runs.checkout = document_settings(documents, [], [], self.path.name, {"awx_project_revision": revision})
        self.runs.documents = {owner: json.loads((documents / owner / "network.json").read_text()) for owner in OWNERS}
        return self.runs.apply(fails, **settings)


@pytest.fixture(name="clone")
def _clone(nb: Ovsdb, sb: Ovsdb, directory: Path) -> Callable[..., Clone]:
    add_site(sb)
    subprocess.run(["git", "init", "-q", "--bare", "--initial-branch=main", directory / "origin"], check=True)

    def clone(name: str, *options: str) -> Clone:
        return Clone(RepositoryRuns(nb, sb, directory), directory / name, *options)

    founder = clone("founder")
    for owner in OWNERS:
        founder.commit(owner, "a")
    founder.push()
    founder.apply()
    return clone


def test_stale_clone_is_told_whose_change_it_reverts(clone: Callable[..., Clone], nb: Ovsdb) -> None:
    first, second = clone("first"), clone("second")
    commit = first.commit("shop", "a", "b")
    first.apply()
    assert run_module("topology_history_info", {"remotes": nb.remotes})["changes"][0]["commit"] == commit

    second.commit("crm", "a", "c")
    refusal = "\n".join(second.apply(STALE).lines)
    assert f"shop: this checkout lacks commit {commit[:12]}, which first applied at 20" in refusal
    assert f"-e ovn_allow_reverts={commit[:12]}" in refusal
    assert STALE in second.runs.drift("does not match").lines[-1]
    second.apply(refuse_stale=False, check=True)
    assert STALE in str(second.runs.warnings)

    second.apply(STALE, allow_reverts="0123456789ab")
    second.apply(allow_reverts=commit[:7])


def test_deliberate_revert(clone: Callable[..., Clone]) -> None:
    first, second = clone("first"), clone("second")
    first.commit("shop", "a", "b")
    first.push()
    first.apply()
    second.pull()
    second.git("revert", "--no-edit", "HEAD")
    assert second.apply().changed
    first.apply(STALE)  # although its history has the same content, before its own commit


def test_rebased_commit(clone: Callable[..., Clone]) -> None:
    first, second = clone("first"), clone("second")
    first.commit("shop", "a", "b")
    first.apply()
    second.commit("crm", "a", "c")
    second.push()
    first.pull()
    first.commit("shop", "a", "b", "c")
    assert first.apply().changed


def test_uncommitted_edits(clone: Callable[..., Clone]) -> None:
    first, second = clone("first"), clone("second")
    for workloads in ("ab", "abc"):
        first.edit("shop", *workloads)
        assert first.apply().changed
    assert "the uncommitted edits of commit" in str(second.apply(STALE).lines)
    third = clone("third")
    third.commit("shop", "a", "x")
    third.apply(STALE)

    first.commit("shop", *"abc")
    first.push()
    second.pull()
    second.edit("shop", *"abcd")
    assert UNKNOWN not in str(second.apply().lines)


def test_undone_commit_is_forgotten(clone: Callable[..., Clone]) -> None:
    first, second = clone("first"), clone("second")
    first.commit("shop", "a", "b")
    first.apply()
    first.runs.undo("shop")
    first.apply(check=True)
    assert "this run repeats the change that first rolled back" in str(first.runs.warnings)
    second.commit("shop", "a", "c")
    second.apply(check=True)
    first.runs.undo("shop")  # restores the change
    second.apply(STALE)


def test_removed_network(clone: Callable[..., Clone], nb: Ovsdb) -> None:
    """Only a removal by `apply` has a commit."""
    first, second = clone("first"), clone("second")
    (first.path / "documents/shop/network.json").write_text('{"name": "shop", "state": "absent"}')
    first.git("commit", "-qam", "Remove the shop")
    first.apply()
    second.apply(STALE)

    first.commit("shop", "b")
    first.apply()
    run_module("network", {"remotes": nb.remotes, "name": "shop", "state": "absent"}, warnings=True)
    second.apply()


def test_history_that_cannot_be_checked(clone: Callable[..., Clone]) -> None:
    first = clone("first")
    first.commit("shop", "a", "b")
    commit = first.commit("shop", "a", "c")
    first.push()
    assert UNKNOWN in str(clone("shallow", "--depth=1").apply(check=True).lines)

    shutil.rmtree(first.path / ".git")
    assert UNKNOWN in str(first.apply(revision=commit).lines)
    first.edit("shop", "a")
    assert UNKNOWN not in str(first.apply(revision=commit).lines)


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.nightly) for seed in range(1, 20))])
def test_random_order(clone: Callable[..., Clone], nb: Ovsdb, seed: int) -> None:
    """Each commit adds a workload of its own, so the ports show which applied commits a run has undone."""
    chance = random.Random(seed)
    clones = [clone("first"), clone("second")]

    def workloads(operator: Clone, owner: str) -> set[str]:
        return set(json.loads((operator.path / "documents" / owner / "network.json").read_text())["workloads"])

    def applied() -> set[str]:
        return {port["name"] for port in nb.rows("Logical_Switch_Port") if not port["type"]}

    refusals = 0
    for step in range(40):
        operator = chance.choice(clones)
        action = chance.choice(["commit", "synchronize", "apply", "apply"])
        if action == "commit":
            owner = chance.choice(OWNERS)
            operator.commit(owner, *(name.partition("-")[2] for name in sorted(workloads(operator, owner))), str(step))
        elif action == "synchronize":
            merge(operator, workloads)
        else:
            before = applied()
            is_up_to_date = before <= workloads(operator, "crm") | workloads(operator, "shop")
            answer = operator.apply(fails=None)
            assert before <= applied(), answer.lines
            assert bool(answer.failure) is not is_up_to_date, answer.lines
            refusals += bool(answer.failure)
    print(f"{refusals} runs were refused")


def merge(operator: Clone, workloads: Callable[[Clone, str], set[str]]) -> None:
    """Pull and push, and resolve conflicts by keeping the workloads of both sides."""
    operator.git("fetch", "-q")
    names = {owner: workloads(operator, owner) for owner in OWNERS}
    operator.git("merge", "-q", "--no-edit", "-Xtheirs", "origin/main")
    for owner in OWNERS:
        operator.commit(owner, *(name.partition("-")[2] for name in sorted(names[owner] | workloads(operator, owner))))
    operator.push()
