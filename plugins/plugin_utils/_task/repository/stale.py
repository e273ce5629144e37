# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Notice that a run would revert a change which its checkout does not contain, or a rollback."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.journal import time_of
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.source import Source
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import SitePlan, UndoneChange

from .checkout import OwnerDirectory, Seen, TrackedDirectory, UntrackedDirectory
from .git import GitFailed
from .settings import RunSettings
from .versions import short_hash

_SHORT = 12  # digits of a commit
_SHORTEST = 7


class Revert(NamedTuple):
    """Something that a run would revert, although its documents do not ask for that."""

    source: Source
    warning: Diagnostic

    @property
    def confirmation(self) -> str:
        """The entry of `ovn_allow_reverts` that confirms it."""
        return self._name[:_SHORT]

    def is_among(self, commits: Collection[str]) -> bool:
        """Whether a list such as `ovn_allow_reverts` has its commit, in any length that Git would print."""
        return any(len(commit) >= _SHORTEST and self._name.startswith(commit) for commit in commits)

    @property
    def _name(self) -> str:
        return self.source.commit if self.source.has_commit else short_hash(self.source.change)


@dataclass
class HistoryCheck:
    """How the checkout relates to the last changes of the owners that a plan changes.

    :param missing: the changes that the checkout lacks.
    :param undone: the changes that a user has rolled back, and that the documents still have.
    :param retried: likewise for automatic rollbacks. The run tests these changes again.
    :param unknown: the changes about which the history says nothing.
    :param errors: why Git could not read a history.
    """

    missing: list[Revert] = field(default_factory=list)
    undone: list[Revert] = field(default_factory=list)
    retried: list[Diagnostic] = field(default_factory=list)
    unknown: list[str] = field(default_factory=list)
    errors: list[str] = field(default_factory=list)


def sources_of(run: RunSettings, owners: Collection[str]) -> dict[str, Source]:
    """Return the version of each owner's directory."""
    sources = {}
    for owner in owners:
        if owner not in run.directories:
            continue
        try:
            sources[owner] = _directory(run, owner).source()
        except GitFailed:
            sources[owner] = UntrackedDirectory(Path(run.directories[owner]), run.revision).source()
    return sources


def check_history(run: RunSettings, planned: SitePlan) -> HistoryCheck:
    """Compare the checkout with the last changes."""
    check = HistoryCheck()
    for owner in _own_changing(run, planned):
        try:
            _check_owner(check, run, planned, owner)
        except GitFailed as e:
            check.errors.append(str(e))
    return check


def _own_changing(run: RunSettings, planned: SitePlan) -> Iterator[str]:
    """The commits of another repository mean nothing here."""
    for owner in planned.changing:
        if owner in run.directories and planned.repositories.get(owner) in (None, planned.repository):
            yield owner


def _check_owner(check: HistoryCheck, run: RunSettings, planned: SitePlan, owner: str) -> None:
    if owner in run.git_errors:
        raise GitFailed(run.git_errors[owner])
    directory = _directory(run, owner)
    source = planned.sources.get(owner)
    if source and _was_taken_out(planned, owner):
        check.missing.append(Revert(source, _taken_out_warning(owner)))
    elif source:
        seen = directory.has_seen(source)
        if seen is Seen.NO:
            check.missing.append(Revert(source, _missing_warning(owner, source)))
        elif seen is Seen.UNKNOWN and not run.heads.get(owner) and not run.revision:
            check.missing.append(Revert(source, _unrelated_warning(owner, source)))
        elif seen is Seen.UNKNOWN:
            check.unknown.append(f"{_change(source)} ({owner})")

    undone = planned.undone.get(owner)
    if not undone:
        return
    if source and not undone.is_automatic:
        is_repeated = directory.keeps(undone.source, source)
    else:
        is_repeated = directory.is_at(undone.source)
    if not is_repeated or directory.has_reverted(undone.source, source):
        return
    if undone.is_automatic:
        check.retried.append(_repeated_warning(owner, undone))
    else:
        check.undone.append(Revert(undone.source, _repeated_warning(owner, undone)))


def _was_taken_out(planned: SitePlan, owner: str) -> bool:
    """Whether a task has ended an owner's membership in a repository, and the run would replace some of its rows."""
    counts = next(plan.counts for plan in planned.plans if plan.owner == owner)
    return owner not in planned.repositories and bool(counts["changed"] or counts["removed"])


def _directory(run: RunSettings, owner: str) -> OwnerDirectory:
    path = Path(run.directories[owner])
    if run.heads.get(owner):
        return TrackedDirectory(path, run.heads[owner])
    return UntrackedDirectory(path, run.revision)


def _missing_warning(owner: str, source: Source) -> Diagnostic:
    problem = f"this checkout lacks {_change(source)}, so its documents revert that change"
    if source.has_commit and source.checkout:
        return Diagnostic("stale_checkout", owner, problem, "ask for these edits to be committed, and pull them")
    return Diagnostic("stale_checkout", owner, problem, "pull it first")


def _taken_out_warning(owner: str) -> Diagnostic:
    problem = "a task has taken this owner out of the repository, and the documents would revert its changes"
    return Diagnostic("stale_checkout", owner, problem, "delete its directory, or add these changes to it")


def _unrelated_warning(owner: str, source: Source) -> Diagnostic:
    """Nothing shows that documents without a commit even belong to the same repository."""
    problem = f"these documents have no Git commit, and would replace {_change(source)} from another directory"
    return Diagnostic("stale_checkout", owner, problem, "apply them from a Git checkout that has this change")


def _repeated_warning(owner: str, undone: UndoneChange) -> Diagnostic:
    if undone.is_automatic:
        problem = f"this run repeats the change that was rolled back automatically at {undone.time}"
        return Diagnostic("undone_change_repeated", owner, problem, "unless that is intended, revert its commit")
    problem = f"this run repeats the change that {undone.user} rolled back at {undone.time}"
    return Diagnostic("undone_change_repeated", owner, problem, "revert it in the documents too")


def _change(source: Source) -> str:
    if not source.has_commit:
        version = "the version without a known commit"
    elif source.checkout:
        version = f"the uncommitted edits of commit {source.commit[:_SHORT]}"
    else:
        version = f"commit {source.commit[:_SHORT]}"
    return f"{version}, which {source.user} applied at {time_of(source.change)}"
