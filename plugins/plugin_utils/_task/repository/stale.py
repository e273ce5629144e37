# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Notice that a run would revert a change which its checkout does not contain."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from pathlib import Path
from typing import NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.journal import time_of
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.source import Source
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import SitePlan

from .checkout import OwnerHistory, Seen
from .settings import RunSettings

_SHORT = 12  # digits of a commit


class Revert(NamedTuple):
    """The last change of an owner, which the checkout lacks."""

    owner: str
    source: Source

    @property
    def commit(self) -> str:
        """The value that confirms it."""
        return self.source.commit[:_SHORT]

    def is_among(self, commits: Collection[str]) -> bool:
        """Whether a list such as `ovn_allow_reverts` has its commit, in any length that Git would print."""
        return any(len(commit) >= 7 and self.source.commit.startswith(commit) for commit in commits)

    @property
    def warning(self) -> Diagnostic:
        """The warning about it."""
        problem = f"this checkout lacks {_change(self.source)}, so its documents revert that change"
        remedy = "ask for these edits to be committed, and pull them" if self.source.checkout else "pull it first"
        return Diagnostic("stale_checkout", self.owner, problem, remedy)


class Checkout:
    """The directories of a run."""

    def __init__(self, run: RunSettings) -> None:
        self._head = run.head
        self._revision = run.revision
        self._directories = run.directories

    def sources(self, owners: Collection[str]) -> dict[str, Source]:
        """Return the version of each owner's directory, as far as it is known."""
        if self._head:
            return {owner: self._history(owner).source() for owner in owners}
        return {owner: Source(self._revision) for owner in owners if self._revision}

    def reverts(self, planned: SitePlan) -> tuple[list[Revert], list[str]]:
        """Return the changes that a plan reverts, and the lines about those of which this is unknown."""
        reverts = []
        unknown = []
        for owner, source in self._last_sources(planned):
            seen = self._has_seen(owner, source)
            if seen is Seen.NO:
                reverts.append(Revert(owner, source))
            elif seen is Seen.UNKNOWN:
                unknown.append(f"{_change(source)} ({owner})")
        if unknown:
            return reverts, [f"The Git history here cannot show whether the documents contain {few(unknown)}."]
        return reverts, []

    def repetitions(self, planned: SitePlan) -> Iterator[Diagnostic]:
        """Warn about the documents that are still those of a change which was rolled back."""
        for owner, undone in planned.undone_sources.items():
            if self._head and self._history(owner).is_at(undone):
                problem = f"this run repeats the change that {undone.user} rolled back at {time_of(undone.change)}"
                yield Diagnostic("undone_change_repeated", owner, problem, "unless that is intended, revert its commit")

    @property
    def has_history(self) -> bool:
        """Whether Git tracks the directories."""
        return bool(self._head)

    def _last_sources(self, planned: SitePlan) -> Iterator[tuple[str, Source]]:
        for owner in planned.changing:
            source = planned.sources.get(owner)
            if source and planned.repositories.get(owner) in (None, planned.repository):
                yield owner, source

    def _has_seen(self, owner: str, source: Source) -> Seen:
        if self._head:
            return self._history(owner).has_seen(source)
        return Seen.YES if source.commit == self._revision and not source.checkout else Seen.UNKNOWN

    def _history(self, owner: str) -> OwnerHistory:
        return OwnerHistory(Path(self._directories[owner]), self._head)


def _change(source: Source) -> str:
    version = "the uncommitted edits of commit" if source.checkout else "commit"
    return f"{version} {source.commit[:_SHORT]}, which {source.user} applied at {time_of(source.change)}"
