# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Record the version of an owner's directory, and decide whether a checkout contains a recorded version.

A rebase or a squash replaces the applied commit. So the record also says which values the last commits have changed,
and a checkout contains the version if its own history has made these changes.
"""

from __future__ import annotations

import socket
from abc import ABC, abstractmethod
from enum import Enum, auto
from functools import cached_property
from pathlib import Path
from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.source import (
    NO_COMMIT,
    Source,
    Step,
    history_text,
)

from .git import Git
from .versions import Version, Versions, content_of, has_templates, short_hash, untracked_version

_MOST_COMMITS = 100  # to search
_MOST_STEPS = 8  # to record; every task reads the journal
_MOST_CHANGES = 6  # of each step; a checkout that lacks a commit lacks any sample of its changes


class Seen(Enum):
    """Whether a checkout contains a version of a directory."""

    YES = auto()
    NO = auto()
    UNKNOWN = auto()


class OwnerDirectory(ABC):
    """The directory of one owner."""

    def __init__(self, directory: Path) -> None:
        self._directory = directory
        self._checkout = short_hash(socket.gethostname(), str(directory.resolve()))

    @abstractmethod
    def source(self) -> Source:
        """Return the version that the directory has now."""

    @abstractmethod
    def has_seen(self, source: Source) -> Seen:
        """Return whether a version is this one or an earlier one."""

    @abstractmethod
    def is_at(self, source: Source) -> bool:
        """Whether the directory has exactly this version."""

    def keeps(self, source: Source, before: Source) -> bool:
        """Whether the directory is known to have the whole change from one version to another."""
        return self.is_at(source)

    def has_reverted(self, source: Source, before: Optional[Source]) -> bool:
        """Whether a later commit is known to have taken back the change from one version to another."""
        return False


class UntrackedDirectory(OwnerDirectory):
    """A directory without a Git history.

    :param revision: the commit that AWX has copied it from; empty if that is unknown.
    """

    def __init__(self, directory: Path, revision: str) -> None:
        super().__init__(directory)
        self._revision = revision
        version = untracked_version(directory)
        self._content = "" if has_templates(version) else content_of(version)

    def source(self) -> Source:
        """Without a commit, the record still replaces the last one, which an outdated checkout would match."""
        if self._revision:
            return Source(self._revision, self._content, base=self._revision)
        return Source(NO_COMMIT, self._content, checkout=self._checkout)

    def has_seen(self, source: Source) -> Seen:
        """Only the same version and the directory's own are known."""
        is_own = not source.has_commit and not self._revision and source.checkout == self._checkout
        return Seen.YES if is_own or self.is_at(source) else Seen.UNKNOWN

    def is_at(self, source: Source) -> bool:
        """Compare the commit or the content."""
        if source.commit == self._revision and not source.checkout:
            return True
        return bool(self._content) and source.content == self._content


class TrackedDirectory(OwnerDirectory):
    """A directory in a Git checkout. Each method can raise `GitFailed`.

    :param head: the commit at which the documents were read.
    """

    def __init__(self, directory: Path, head: str) -> None:
        super().__init__(directory)
        self._git = Git(directory)
        self._head = head

    @cached_property
    def _versions(self) -> Versions:
        return Versions(self._git, self._head)

    @cached_property
    def _is_committed(self) -> bool:
        return not self._versions.changes(self._versions.at(self._head), self._versions.current)

    def source(self) -> Source:
        """Return the commit, and what identifies the version without it."""
        current = self._versions.current
        commits = self._versions.commits(self._head, _MOST_COMMITS)
        return Source(
            commit=self._head,
            content="" if has_templates(current) else content_of(current),
            base=self._base(commits),
            checkout="" if self._is_committed else self._checkout,
            history=history_text(self._steps(commits)),
        )

    def _base(self, commits: list[str]) -> str:
        """Return an empty base if the content is new, so that any commit with it counts."""
        if self._git.is_shallow or not self._is_committed or not commits:
            return self._head
        trees = self._git.lines("cat-file", "--batch-check", stdin="".join(f"{commit}:./\n" for commit in commits))
        return commits[1] if trees[0] in trees[1:] else ""

    def _steps(self, commits: list[str]) -> list[Step]:
        recorded = commits[:_MOST_STEPS]
        if len(recorded) < _MOST_STEPS:
            before_creation = self._git.find(f"{recorded[-1]}^") if recorded else self._head
            recorded += filter(None, [before_creation])

        steps = []
        sample: set[str] = set()
        newer = self._versions.current
        for commit in recorded:
            version = self._versions.at(commit)
            changes = self._versions.changes(version, newer)
            steps.append(Step(commit, changes))
            sample.update(sorted(changes)[:_MOST_CHANGES])
            newer = version
        return [Step(step.commit, sample.intersection(step.changes)) for step in steps]

    def is_at(self, source: Source) -> bool:
        """Templates have no content that could be compared."""
        if source.commit == self._head and not source.checkout and self._is_committed:
            return True
        return source.content == content_of(self._versions.current)

    def keeps(self, source: Source, before: Source) -> bool:
        """Later commits can have changed other values."""
        if self.is_at(source):
            return True
        change = self._change_between(before, source)
        if source.checkout or not change:
            return False
        return change.isdisjoint(self._versions.changes(self._versions.at(source.commit), self._versions.current))

    def has_reverted(self, source: Source, before: Optional[Source]) -> bool:
        """If the directory has the change nevertheless, someone has committed it again."""
        change = self._change_between(before, source)
        if not change:
            return False
        version = self._versions.at(source.commit)
        for later in self._versions.commits(f"{source.commit}..{self._head}", _MOST_COMMITS):
            is_descendant = self._git.is_ancestor(source.commit, later)
            if is_descendant and change & self._versions.changes(version, self._versions.at(later)):
                return True
        return False

    def _change_between(self, before: Optional[Source], source: Source) -> set[str]:
        """Return the values that differ between two commits; none if this history lacks one of them."""
        if not self._has(source.commit):
            return set()
        if before is None:  # the commit has created the directory
            return self._versions.changes({}, self._versions.at(source.commit))
        if before.checkout or not self._has(before.commit):
            return set()
        return self._versions.changes(self._versions.at(before.commit), self._versions.at(source.commit))

    def has_seen(self, source: Source) -> Seen:
        """It also counts if it has been committed, amended, rebased or squashed since."""
        if not source.has_commit:
            return self._has_seen_untracked(source)
        commit = self._own_commit(source.commit)
        if source.checkout in ("", self._checkout) and (self._has(commit) or self._has(self._amended(commit))):
            return Seen.YES
        if self.is_at(source):
            return Seen.YES

        has_changes = self._has_changes(source.steps)
        if has_changes or (not source.checkout and self._has_later_version(commit)):
            return Seen.YES
        if has_changes is not None:
            return Seen.NO
        if self._has_content(source):
            return Seen.YES
        if self._git.is_shallow and not self._has(commit) and not self._git.is_ancestor(self._head, commit):
            return Seen.UNKNOWN
        return Seen.NO

    def _has_seen_untracked(self, source: Source) -> Seen:
        if source.checkout == self._checkout or self.is_at(source):
            return Seen.YES
        # The same content in an earlier commit proves nothing, since the applied version may have returned to it.
        if not source.content or self._git.is_shallow or self._has_content(source):
            return Seen.UNKNOWN
        return Seen.NO

    def _has(self, commit: str) -> bool:
        return self._git.is_ancestor(commit, self._head)

    def _own_commit(self, commit: str) -> str:
        """For a submodule, translate a commit of the repository around it, which AWX records."""
        for superproject in self._git.lines("rev-parse", "--show-superproject-working-tree"):
            (top,) = self._git.lines("rev-parse", "--show-toplevel")
            return Git(Path(superproject)).find(f"{commit}:{Path(top).relative_to(superproject)}") or commit
        return commit

    def _amended(self, commit: str) -> str:
        """Return the commit that `git commit --amend` has made from this one, in this checkout."""
        previous = ""
        for line in reversed(self._git.lines("log", "--walk-reflogs", "--format=%H %gs", "HEAD", "--")):
            current, _space, action = line.partition(" ")
            if previous == commit and action.startswith("commit (amend)"):
                commit = current
            previous = current
        return commit

    def _has_changes(self, steps: list[Step]) -> Optional[bool]:
        """Whether this history has the changes after the last common commit; `None` if no step is common."""
        changed: set[str] = set()
        touched: set[str] = set()  # also the values that a later step has changed back
        for step in steps:
            changed.symmetric_difference_update(step.changes)
            touched.update(step.changes)
            if self._has(step.commit):
                common = self._versions.at(step.commit)
                own = self._versions.changes(common, self._versions.current)
                if own & (touched - changed):
                    return False
                return self._has_made(changed - own, step.commit, common)
        return None

    def _has_later_version(self, commit: str) -> bool:
        """Whether this history has the changes of a branch that continues a commit, and that was then squashed."""
        if not self._git.find(f"{commit}^{{commit}}") or self._git.is_shallow:
            return False
        options = ("--all", "--reflog", "--ancestry-path", f"--max-count={_MOST_STEPS}")
        for later in self._git.lines("rev-list", *options, f"^{commit}", "--"):
            common = self._git.find_common(later, self._head)
            if not common:
                continue
            version = self._versions.at(common)
            changes = self._versions.changes(version, self._versions.at(later))
            if changes and self._has_made(changes, common, version):
                return True
        return False

    def _has_made(self, changes: set[str], commit: str, version: Version) -> bool:
        """Whether the descendants of a commit have had these changes at some time."""
        later = f"{commit}..{self._head}"
        descendants = set(self._git.lines("rev-list", "--ancestry-path", later, "--"))
        candidates = [other for other in self._versions.commits(later) if other in descendants]
        missing = set(changes)
        for other in reversed(candidates[-_MOST_COMMITS:]):
            if missing:
                missing -= self._versions.changes(version, self._versions.at(other))
        return not missing

    def _has_content(self, source: Source) -> bool:
        if not source.content or (source.base and not self._has(source.base)):
            return False
        commits = self._versions.commits(f"{source.base}..{self._head}" if source.base else self._head, _MOST_COMMITS)
        if self._has(source.commit):
            commits.append(source.commit)
        return any(content_of(self._versions.at(commit)) == source.content for commit in commits)
