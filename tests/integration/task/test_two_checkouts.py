# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two operators apply the same repository from their own clones."""

from __future__ import annotations

import json
import os
import random
import re
import shutil
import subprocess
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import Timeout
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.change import SiteChange
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.settings import document_settings
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.site import RunAnswer
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.versions import short_hash
from ansible_collections.northbound.ovn.tests.support.network_databases import add_site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import run_module

OWNERS = ("crm", "shop")
STALE = "so its documents revert that change"
REPEATS = "this run repeats the change that first rolled back"
UNKNOWN = "The Git history here cannot show"


class Clone:
    def __init__(self, runs: RepositoryRuns, path: Path, *options: str) -> None:
        self.runs = runs
        self.path = path
        subprocess.run(
            ["git", "-c", "protocol.file.allow=always", "clone", "-q", *options, f"file://{path.parent}/origin", path],
            check=True,
        )

    def git(self, *arguments: str) -> str:
        settings = [
            "protocol.file.allow=always",
            f"user.name={self.path.name}",
            f"user.email={self.path.name}@example.org",
        ]
        command = ["git", *(word for setting in settings for word in ("-c", setting)), *arguments]
        environment = {**os.environ, "GIT_CONFIG_GLOBAL": os.devnull, "GIT_EDITOR": "true"}
        return subprocess.check_output(command, cwd=self.path, env=environment, text=True).strip()

    def edit(self, owner: str, *workloads: str) -> None:
        file = self.path / "documents" / owner / "network.json"
        file.parent.mkdir(parents=True, exist_ok=True)
        names = {f"{owner}-{name}": {} for name in workloads}
        file.write_text(json.dumps({"name": owner, "subnets": {"main": {"cidr": "10.1.0.0/24"}}, "workloads": names}))

    def commit(self, owner: str, *workloads: str) -> str:
        self.edit(owner, *workloads)
        return self.commit_all()

    def commit_all(self) -> str:
        self.git("submodule", "-q", "foreach", "git add . && git commit -q --allow-empty -m Edit")
        self.git("add", ".")
        self.git("commit", "-q", "--allow-empty", "-m", f"Edit by {self.path.name}")
        return self.git("rev-parse", "HEAD")

    def squash(self, base: str) -> None:
        self.git("reset", "-q", "--soft", base)
        self.git("commit", "-q", "--allow-empty", "-m", "Squashed")

    def workloads(self, owner: str) -> set[str]:
        names = json.loads((self.path / "documents" / owner / "network.json").read_text())["workloads"]
        return {name.partition("-")[2] for name in names}

    def pull(self) -> None:
        self.git("pull", "-q", "--rebase", "-Xtheirs", "origin", "main")

    def push(self) -> None:
        self.git("push", "-q", "origin", "HEAD:main")

    def apply(self, fails: str | None = "", job: dict[str, str] | None = None, **settings: Any) -> RunAnswer:
        documents = self.path / "documents"
        self.runs.checkout = document_settings(documents, [], [], self.path.name, job or {})
        files = documents.glob("*/network.json")
        self.runs.documents = {file.parent.name: json.loads(file.read_text()) for file in files}
        return self.runs.apply(fails, **settings)


def link_shop(operator: Clone) -> None:
    """Move the shop's file out of its directory."""
    operator.git("mv", "documents/shop/network.json", "shop.json")
    (operator.path / "documents/shop").mkdir(exist_ok=True)
    (operator.path / "documents/shop/network.json").symlink_to("../../shop.json")
    operator.commit_all()
    operator.push()


def split_shop(operator: Clone) -> None:
    """Move the shop's directory to a repository of its own."""
    origin = operator.path.parent / "shop.git"
    operator.git("init", "-q", "--bare", "--initial-branch=main", str(origin))
    root = operator.git("commit-tree", "-m", "Start", "HEAD:documents/shop")
    operator.git("push", "-q", str(origin), f"{root}:refs/heads/main")
    operator.git("rm", "-qr", "documents/shop")
    operator.git("submodule", "-q", "add", f"file://{origin}", "documents/shop")
    operator.git("commit", "-qm", "Split the repository")
    operator.push()


LAYOUTS: dict[str, Callable[[Clone], None]] = {"plain": Clone.push, "link": link_shop, "submodule": split_shop}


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
    second.commit("shop", "a", "c")
    second.apply()


def test_undo_only_goes_back(clone: Callable[..., Clone], nb: Ovsdb) -> None:
    first = clone("first")
    for owner in OWNERS:
        first.commit(owner, "a", "b")
    first.apply()
    first.runs.before_write = lambda: run_module("topology", {**first.runs.options, "owner": "crm", "undo": True})
    first.runs.undo(*OWNERS, fails="another run has just rolled back the change of crm")

    lines = first.runs.undo(*OWNERS).lines
    assert lines[0] == "The change of shop is rolled back."
    assert lines[1].startswith("The last change of crm is already rolled back")
    stamp = nb.stamp()
    assert first.runs.undo(*OWNERS).lines[0] == "Nothing was changed."
    assert nb.stamp() == stamp

    digest = first.runs.undo("shop", check=True).artifacts["ovn_undo_digest"]
    first.commit("shop", "a", "c")
    first.commit("crm", "a")
    first.apply()
    first.runs.undo("shop", digests=digest, fails="not the reviewed one")


def test_undone_change_needs_a_confirmation(clone: Callable[..., Clone]) -> None:
    first = clone("first")
    commit = first.commit("shop", "a", "b")
    first.push()
    first.apply()
    first.runs.undo("shop")
    assert f"-e ovn_allow_reverts={commit[:12]}" in str(first.apply(REPEATS).lines)
    first.apply(allow_reverts=commit[:12], check=True)

    second = clone("second")
    second.commit("shop", "a", "b", "unrelated")
    second.apply(REPEATS)
    second.commit("shop", "a", "unrelated")
    second.apply(check=True)
    first.commit("shop", "a", "b", "own-edit")
    first.apply(REPEATS)


@pytest.mark.parametrize("owner", ["shop", "new"])
def test_undone_change_that_is_reverted_and_committed_again(clone: Callable[..., Clone], owner: str) -> None:
    first = clone("first")
    first.commit(owner, "a", "b")
    first.apply()
    first.runs.undo(owner)
    first.apply(REPEATS)
    for _step in ("revert", "revert the revert"):
        first.git("revert", "--no-edit", "HEAD")
    assert first.apply().changed


def test_summary_of_a_document_names_its_rules(clone: Callable[..., Clone]) -> None:
    first = clone("first")
    file = first.path / "documents/lab/network.json"
    file.parent.mkdir()
    for match in ("ip4.src == 10.9.0.0/24 && tcp.dst == 22", "tcp.dst == 22"):
        acl = {"direction": "to-lport", "priority": 1000, "action": "allow-related", "match": match}
        file.write_text(json.dumps({"port_groups": [{"name": "admins", "acls": [acl]}]}))
        first.commit_all()
        lines = first.apply().lines
    assert "lab: created port_groups admins acls to-lport 1000 tcp.dst == 22" in [line.strip() for line in lines]


def test_branch_that_is_corrected_and_squashed(clone: Callable[..., Clone]) -> None:
    first = clone("first")
    first.git("switch", "-qc", "feature")
    first.commit("shop", "a", "tpyo")
    first.apply()
    first.commit("shop", "a", "typo")
    first.git("switch", "-q", "main")
    first.commit("shop", "a", "other")
    first.apply(STALE)
    first.commit("shop", "a", "other", "typo")
    first.apply()


def test_rule_with_the_ports_of_two_commits(clone: Callable[..., Clone]) -> None:
    def allow(operator: Clone, *ports: int) -> None:
        file = operator.path / "documents/shop/network.json"
        groups = {"web": [{"direction": "ingress", "protocol": "tcp", "ports": ports}]}
        file.write_text(json.dumps({**json.loads(file.read_text()), "security_groups": groups}))
        operator.commit_all()

    first, second = clone("first"), clone("second")
    allow(first, 80, 443)
    first.apply()
    allow(second, 80, 8080)
    second.apply(STALE)
    allow(second, 80, 443, 8080)
    second.apply()


def test_owner_that_a_task_has_taken_out(clone: Callable[..., Clone], nb: Ovsdb) -> None:
    first = clone("first")
    task = {"remotes": nb.remotes, "name": "shop", "subnets": {"main": {"cidr": "10.1.0.0/24", "mtu": 1400}}}
    run_module("network", {**task, "repository": ""}, warnings=True)
    first.apply("a task has taken this owner out of the repository")


def test_one_refusal_has_all_confirmations(clone: Callable[..., Clone], nb: Ovsdb) -> None:
    first, second = clone("first"), clone("second")
    commit = first.commit("shop", "a", "b")
    first.apply()
    nb.ctl("set", "Logical_Switch_Port", "shop-b", "up=true")
    refusal = "\n".join(second.apply(STALE, protect_running=True).lines)
    assert re.findall(r"-e (\S+)", refusal) == [
        f"ovn_allow_reverts={commit[:12]}",
        "ovn_allow_interruptions=shop/shop-b",
    ]


def test_automatic_rollback_can_be_retried(clone: Callable[..., Clone], monkeypatch: pytest.MonkeyPatch) -> None:
    first = clone("first")
    first.commit("shop", "a", "b")
    with monkeypatch.context() as patch:
        patch.setattr(SiteChange, "_wait_for_effect", Mock(side_effect=Timeout("ovn-northd is down")))
        first.apply("shop: the change was rolled back")
    answer = first.runs.undo("shop")
    assert not answer.changed
    assert "already rolled back" in str(answer.lines)
    assert first.apply().changed
    assert "undone_change_repeated" in first.runs.repeated


@pytest.mark.parametrize("count", [2, 10])
def test_squashed_branch(clone: Callable[..., Clone], count: int) -> None:
    """The record of a long branch has no common commit."""
    first, second = clone("first"), clone("second")
    for number in range(count):
        first.commit("shop", "a", f"b{number}")
    first.apply()
    second.commit("shop", "a", "b0")
    second.apply(STALE)

    first.squash("origin/main")
    first.push()
    third = clone("third")
    third.commit("shop", "c")
    assert third.apply().changed


def test_revocation_on_a_branch_that_was_squashed_before(clone: Callable[..., Clone]) -> None:
    first, second = clone("first"), clone("second")
    first.commit("shop", "a", "b")
    first.apply()
    second.commit("shop", "a", "b")  # the squashed commit
    first.commit("shop", "a")
    first.apply()
    second.apply(STALE)

    third = clone("third")  # it has never had the workload
    third.commit("shop", "a", "c")
    third.apply()


def test_amended_commit(clone: Callable[..., Clone]) -> None:
    first = clone("first")
    first.commit("shop", "a", "tpyo")
    first.apply()
    first.edit("shop", "a", "typo")
    first.git("commit", "-qa", "--amend", "--no-edit")
    first.apply()
    first.git("reset", "-q", "--hard", "HEAD^")
    first.apply(STALE)


def test_file_behind_a_link_counts(clone: Callable[..., Clone]) -> None:
    first = clone("first")
    link_shop(first)
    second = clone("second")
    first.edit("shop", "a", "b")
    first.apply()
    second.apply("the uncommitted edits of commit")
    first.commit_all()
    first.push()
    second.pull()
    second.commit("shop", "a", "c")
    second.apply()
    first.apply(STALE)


def test_data_of_a_template_counts(clone: Callable[..., Clone]) -> None:
    first = clone("first")
    (first.path / "documents/shop/more.yml.j2").write_text("{}")
    first.commit_all()
    first.push()
    second = clone("second")
    (first.path / "hosts.csv").write_text("b")
    first.commit_all()
    first.apply(check=True)
    first.runs.documents["shop"]["workloads"]["shop-b"] = {}  # as the template would
    first.runs.apply()
    second.apply(STALE)
    (second.path / "hosts.csv").write_text("b")
    second.commit_all()
    second.apply()


def test_checkout_that_git_refuses(clone: Callable[..., Clone], monkeypatch: pytest.MonkeyPatch) -> None:
    job, first = clone("job"), clone("first")
    job.commit("shop", "a", "b")
    job.push()
    with monkeypatch.context() as patch:
        patch.setenv("GIT_TEST_ASSUME_DIFFERENT_OWNER", "1")
        refusal = str(job.apply("safe.directory").lines)
        assert "-e ovn_apply_refuse_stale=false" in refusal
        job.apply(refuse_stale=False)

    refusal = "\n".join(first.apply("lacks the version without a known commit").lines)
    first.apply(allow_reverts=re.findall(r"ovn_allow_reverts=(\w+)", refusal), check=True)
    first.pull()
    first.commit("shop", "a", "b", "c")
    first.apply()


def test_run_from_a_hook(clone: Callable[..., Clone], monkeypatch: pytest.MonkeyPatch) -> None:
    first, second = clone("first"), clone("second")
    first.commit("shop", "a", "b")
    first.apply()
    monkeypatch.setenv("GIT_DIR", ".git")
    second.apply(STALE)


def test_awx_job_on_another_branch(clone: Callable[..., Clone], nb: Ovsdb) -> None:
    awx, first = clone("awx"), clone("first")
    project = {"awx_project_revision": awx.git("rev-parse", "HEAD"), "awx_project_scm_branch": "main"}
    shutil.rmtree(awx.path / ".git")
    awx.edit("shop", "a", "b")
    on_branch = {**project, "awx_job_scm_branch": "feature"}
    awx.apply("have no Git commit", job=on_branch)
    awx.apply(job=on_branch, allow_reverts=[project["awx_project_revision"]])
    assert not run_module("topology_history_info", {"remotes": nb.remotes})["changes"][0]["commit"]
    first.apply(STALE)
    awx.edit("shop", "a")
    assert UNKNOWN in str(awx.apply(job={**project, "awx_job_scm_branch": "main"}).lines)


def test_directory_without_git_replaces_only_its_own_changes(clone: Callable[..., Clone]) -> None:
    ours, theirs = clone("ours"), clone("theirs")
    commit = ours.git("rev-parse", "HEAD")
    for operator in (ours, theirs):
        shutil.rmtree(operator.path / ".git")
    ours.edit("shop", "b")
    ours.apply(allow_reverts=[commit])
    ours.edit("shop", "c")
    ours.apply()
    theirs.edit("shop", "d")
    theirs.apply("would replace the version without a known commit")


def test_revert_by_a_shallow_clone(clone: Callable[..., Clone]) -> None:
    first = clone("first")
    first.commit("shop", "a", "b")
    first.push()
    first.apply()
    second = clone("second")
    first.commit("shop", "a")
    first.push()
    clone("pipeline", "--depth=1").apply()
    second.apply(STALE)


@pytest.mark.parametrize("layout", ["plain", "link", "submodule"])
def test_record_of_the_first_release(clone: Callable[..., Clone], nb: Ovsdb, layout: str) -> None:
    """It has no history. With a link or a submodule, it wrongly has uncommitted edits."""
    first = clone("first")
    LAYOUTS[layout](first)
    second = clone("second", "--recurse-submodules")
    base = first.git("rev-parse", "HEAD")
    commit = first.commit("shop", "a", "b")
    first.apply()
    record = {
        "commit": commit,
        "content": short_hash(first.git("hash-object", "documents/shop/network.json") + "\tnetwork.json"),
        "base": "" if layout == "submodule" else base,
        "checkout": "" if layout == "plain" else "0123456789abcdef",
    }
    (key,) = [key for key, _value in nb.row("NB_Global")["external_ids"][1] if key.endswith(":source:shop")]
    nb.ctl("set", "NB_Global", ".", f"external_ids:{json.dumps(key)}={json.dumps(json.dumps(record))}")

    second.apply(STALE)
    first.commit("shop", "a", "b", "c")
    first.apply()


def test_removed_network(clone: Callable[..., Clone], nb: Ovsdb) -> None:
    """Only a removal by `apply` has a commit."""
    first, second = clone("first"), clone("second")
    (first.path / "documents/shop/network.json").write_text('{"name": "shop", "state": "absent"}')
    first.git("commit", "-qam", "Remove the shop")
    first.apply()
    second.apply(STALE)

    first.commit("shop", "b")
    first.apply()
    run_module("network", {"remotes": nb.remotes, "name": "shop", "state": "absent", "repository": ""}, warnings=True)
    second.apply()


def test_history_that_cannot_be_checked(clone: Callable[..., Clone]) -> None:
    first = clone("first")
    first.commit("shop", "a", "b")
    commit = first.commit("shop", "a", "c")
    first.push()
    assert UNKNOWN in str(clone("shallow", "--depth=1").apply(check=True).lines)

    shutil.rmtree(first.path / ".git")
    assert UNKNOWN in str(first.apply(job={"awx_project_revision": commit}).lines)
    first.edit("shop", "a")
    assert UNKNOWN not in str(first.apply(job={"awx_project_revision": commit}).lines)


@pytest.mark.parametrize(
    "layout", ["plain", *(pytest.param(name, marks=pytest.mark.slow) for name in ("link", "submodule"))]
)
@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.nightly) for seed in range(1, 20))])
def test_random_order(
    clone: Callable[..., Clone], nb: Ovsdb, monkeypatch: pytest.MonkeyPatch, layout: str, seed: int
) -> None:
    """Each edit adds a workload of its own, so the ports show which applied edits a run has undone."""
    chance = random.Random(f"{layout} {seed}")
    founder = clone("second founder")
    LAYOUTS[layout](founder)
    founder.commit("shop", "a", "first")
    founder.apply(refuse_stale=False)
    synchronize(founder, "merge")
    clones = [clone(name, "--recurse-submodules") for name in ("first", "second")]

    def applied() -> set[str]:
        return {port["name"] for port in nb.rows("Logical_Switch_Port") if not port["type"]}

    for step in range(40):
        operator = chance.choice(clones)
        action = chance.choice(["commit", "commit", "edit", "synchronize", "apply", "apply", "refused"])
        print(step, operator.path.name, action)
        if action in ("commit", "edit"):
            owner = chance.choice(OWNERS)
            operator.edit(owner, *sorted(operator.workloads(owner)), str(step))
            if action == "commit":
                operator.commit_all()
        elif action == "synchronize":
            synchronize(operator, chance.choice(["merge", "rebase", "squash"]))
        elif action == "refused":
            before = applied()
            with monkeypatch.context() as patch:
                patch.setenv("GIT_TEST_ASSUME_DIFFERENT_OWNER", "1")
                operator.apply(fails=None)
            assert before == applied()
        else:
            before = applied()
            known = {f"{owner}-{name}" for owner in OWNERS for name in operator.workloads(owner)}
            answer = operator.apply(fails=None)
            assert before <= applied(), answer.lines
            assert bool(answer.failure) is not (before <= known), answer.lines


def synchronize(operator: Clone, method: str) -> None:
    """Pull and push, and resolve conflicts by keeping the workloads of both sides."""
    operator.commit_all()
    names = {owner: operator.workloads(owner) for owner in OWNERS}
    submodules = ["documents/shop"] if (operator.path / ".gitmodules").exists() else []
    for repository in [*submodules, "."]:
        git = partial(operator.git, "-C", repository)
        git("fetch", "-q", "--no-recurse-submodules")
        if repository == "." and submodules:
            git("reset", "-q", "--hard", "origin/main")  # Git cannot merge the commits of a submodule
        elif method == "rebase":
            git("rebase", "-q", "-Xours", "origin/main")
        else:
            git("merge", "-q", "--no-edit", "-Xtheirs", "origin/main")
        if method == "squash":
            git("reset", "-q", "--soft", "origin/main")
    for owner in OWNERS:
        operator.edit(owner, *sorted(names[owner] | operator.workloads(owner)))
    operator.commit_all()
    operator.git("submodule", "-q", "foreach", "git push -q origin HEAD:main")
    operator.push()
