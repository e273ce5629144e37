# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the apply, drift and undo playbooks in the test's process, so that a test can act between them."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.undo import undo_host
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.apply import ApplyRun, ApplySettings
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.drift import find_drift
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.site import DocumentSite, RunAnswer
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.undo import UndoSettings, undo
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module, warning_texts

DEFAULTS = ApplySettings(
    check=False,
    diff=False,
    expectations=[],
    digest="",
    prune_limit="100%",
    only_own=True,
    repository="",
    wait="none",
    comment="",
)


class RepositoryRuns:
    """A repository, and the central host of its runs. `warnings` has those of the last run."""

    def __init__(self, nb: Ovsdb, sb: Ovsdb, directory: Path) -> None:
        self.documents: dict[str, Any] = {}
        self.backups = directory / "backups"
        self.options: dict[str, Any] = {
            "remotes": nb.remotes,
            "sb_remotes": sb.remotes,
            "backup_dir": str(self.backups),
        }
        self.test_options: Mapping[str, Any] = {}
        self.before_write: Optional[Callable[[], object]] = None
        self.warnings: list[str] = []
        self.repeated: list[str] = []  # the codes of the warnings in the answer
        self.checkout: Mapping[str, Any] = {}  # further keys of `document_settings`

    def commit(self, *networks: dict[str, Any]) -> None:
        """Add or replace network definitions."""
        self.documents.update({network["name"]: network for network in networks})

    def apply(self, fails: Optional[str] = "", **settings: Any) -> RunAnswer:
        """Run apply, without a chassis that answers probes. With `fails=None`, the test judges the outcome."""
        run = ApplyRun(self.site(sorted(self.documents)), replace(DEFAULTS, **settings))
        answer = run.answer()
        return _expected(run.answer_after_probes(run.pending, []) if run.pending else answer, fails)

    def drift(self, fails: str = "") -> RunAnswer:
        """Run drift."""
        return _expected(find_drift(self.site(sorted(self.documents)), "", []), fails)

    def undo(self, *owners: str, fails: str = "", only_own: bool = True) -> RunAnswer:
        """Run undo."""
        search = run_module("internal_repository_step", {**self.options, "step": "find_backups", "owners": owners})
        changes = undo_host({"central": search})["changes"]
        settings = UndoSettings(
            check=False, diff=False, digest="", wait="none", comment="", changes=changes, only_own=only_own
        )
        return _expected(undo(self.site(list(owners)), settings), fails)

    def site(self, owners: list[str]) -> DocumentSite:
        """Start a run for some owners."""
        self.warnings = []
        self.repeated = []
        run = {
            **self.checkout,
            "owners": owners,
            "existing": owners,
            "is_partial": False,
            "user": self.checkout.get("user", "test"),
        }
        texts = {owner: json.dumps(document) for owner, document in self.documents.items()}
        return DocumentSite(self, run, texts, {"topology": self.options, "reachability": self.test_options})

    def call(self, options: Mapping[str, Any], diff: bool) -> Result:
        """Run the module."""
        if options["step"] == "write" and self.before_write:
            self.before_write()
            self.before_write = None
        result = run_module("internal_repository_step", options, diff=diff, fails=None, warnings=True)
        self.warnings += warning_texts(result)
        return result

    def say(self, line: str) -> None:
        """Print a line."""
        print(line)

    def show(self, diff: Result) -> None:
        """Print a diff."""
        print(diff)

    def add_warning(self, warning: Diagnostic, in_answer: bool = False) -> None:
        """Keep a warning."""
        self.warnings.append(warning.text)
        if in_answer:
            self.repeated.append(warning.code)


def _expected(answer: RunAnswer, fails: Optional[str]) -> RunAnswer:
    text = "\n".join(answer.lines)
    if fails is not None:
        assert bool(answer.failure) is bool(fails), text
        assert fails in text, text
    return answer
