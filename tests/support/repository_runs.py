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
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.plain_data import from_data
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import BackupSearch
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.apply import ApplyRun
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.drift import find_drift
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.settings import RunSettings
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.site import DocumentSite, RunAnswer
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.undo import undo
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository_variables import (
    APPLY,
    Variables,
    variables_of,
)
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module, warning_texts

DEFAULTS = Variables(prune_limit="100%", wait="none")


class RepositoryRuns:
    """A repository, and the central host of its runs. `warnings` has those of the last run."""

    def __init__(self, nb: Ovsdb | Cluster, sb: Ovsdb, directory: Path) -> None:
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
        self.checkout = RunSettings([], "test")  # the documents decide its owners

    def commit(self, *networks: dict[str, Any]) -> None:
        """Add or replace network definitions."""
        self.documents.update({network["name"]: network for network in networks})

    def apply(self, fails: Optional[str] = "", **variables: Any) -> RunAnswer:
        """Run apply, without a chassis that answers probes. With `fails=None`, the test judges the outcome."""
        run = ApplyRun(self.site(sorted(self.documents), **variables))
        answer = run.answer()
        return _expected(run.answer_after_probes(run.pending, []) if run.pending else answer, fails)

    def drift(self, fails: str = "") -> RunAnswer:
        """Run drift."""
        return _expected(find_drift(self.site(sorted(self.documents))), fails)

    def undo(self, *owners: str, fails: str = "", **variables: Any) -> RunAnswer:
        """Run undo."""
        site = self.site(list(owners), **variables)
        search = from_data(BackupSearch, site.find_backups()["outcome"])
        assert not search.errors
        return _expected(undo(site, search.changes), fails)

    def site(self, owners: list[str], **variables: Any) -> DocumentSite:
        """Start a run for some owners, with fields of `Variables` as a user would write them."""
        for key, variable in variables_of(APPLY).items():
            if key in variables:
                variables[key] = variable.parse(variables[key])
        self.warnings = []
        self.repeated = []
        run = replace(self.checkout, owners=owners, existing=owners)
        texts = {owner: json.dumps(document) for owner, document in self.documents.items()}
        return DocumentSite(self, replace(DEFAULTS, **variables), run, texts, self.options, self.test_options)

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
