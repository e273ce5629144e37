# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Git checkout that has the documents, and whether its history contains what was applied before."""

from __future__ import annotations

import hashlib
import socket
import subprocess
from enum import Enum, auto
from functools import cached_property
from pathlib import Path
from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.source import Source

_MOST_COMMITS = 100  # to search for the content of a commit that was rebased


class Seen(Enum):
    """Whether a checkout contains a version of a directory."""

    YES = auto()
    NO = auto()
    UNKNOWN = auto()


def head_of(directory: Path) -> str:
    """Return the commit of a directory; empty if Git does not track it."""
    if not _git(directory, "ls-files", "--", "."):
        return ""
    return "".join(_git(directory, "rev-parse", "--verify", "HEAD") or ())


def _git(directory: Path, *arguments: str) -> Optional[list[str]]:
    """Return the lines that Git prints; `None` if it fails or is not installed."""
    command = ["git", "--literal-pathspecs", "-c", "core.quotePath=false", "-C", str(directory), *arguments]
    try:
        done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, check=True, timeout=60)
    except (OSError, subprocess.SubprocessError):
        return None
    return done.stdout.decode(errors="replace").splitlines()


def _hash(*lines: str) -> str:
    return hashlib.sha256("\n".join(lines).encode()).hexdigest()[:16]


class OwnerHistory:
    """The versions of one owner's directory.

    :param head: the commit at which the documents were read.
    """

    def __init__(self, directory: Path, head: str) -> None:
        self._directory = directory
        self._head = head

    def source(self) -> Source:
        """Return the version that the directory has now."""
        commits = self._commits(self._head, most=2)
        is_committed = self._content == self._content_at(self._head)
        earlier = commits[1:] if is_committed else commits
        has_templates = any(name.endswith(".j2") for name in self._files)
        return Source(
            commit=self._head,
            content="" if has_templates else self._content,
            base=earlier[0] if earlier else "",
            checkout="" if is_committed else self._checkout,
        )

    def is_at(self, source: Source) -> bool:
        """Whether the directory has exactly this version."""
        return source.content == self._content

    def has_seen(self, source: Source) -> Seen:
        """Return whether a version is this one or an earlier one, also if it has been rebased or committed since."""
        has_commit = self._is_ancestor(source.commit)
        if has_commit and source.checkout in ("", self._checkout):
            return Seen.YES
        if self.is_at(source) or source.content in map(self._content_at, self._commits_after(source.base)):
            return Seen.YES
        if has_commit:  # another checkout had uncommitted edits, which a colleague may have committed among others
            return Seen.UNKNOWN if self._has_pulled_since(source.commit) else Seen.NO
        is_shallow = _git(self._directory, "rev-parse", "--is-shallow-repository") != ["false"]
        return Seen.UNKNOWN if is_shallow and not self._is_behind(source.commit) else Seen.NO

    def _is_ancestor(self, commit: str) -> bool:
        return _git(self._directory, "merge-base", "--is-ancestor", commit, self._head) is not None

    def _is_behind(self, commit: str) -> bool:
        return _git(self._directory, "merge-base", "--is-ancestor", self._head, commit) is not None

    def _has_pulled_since(self, commit: str) -> bool:
        """Whether another author than this checkout's user has changed the directory after a commit."""
        authors = _git(self._directory, "log", "--format=%ae", f"{commit}..{self._head}", "--", ".") or []
        return not set(authors) <= set(_git(self._directory, "config", "user.email") or ())

    def _commits_after(self, commit: str) -> list[str]:
        if commit and not self._is_ancestor(commit):
            return []
        return self._commits(f"{commit}..{self._head}" if commit else self._head, _MOST_COMMITS)

    def _commits(self, revisions: str, most: int) -> list[str]:
        """Return the commits that have changed the directory, the newest first."""
        return _git(self._directory, "rev-list", f"--max-count={most}", revisions, "--", ".") or []

    @cached_property
    def _files(self) -> list[str]:
        listed = _git(self._directory, "ls-files", "--cached", "--others", "--exclude-standard") or []
        return sorted(name for name in set(listed) if (self._directory / name).is_file())

    @cached_property
    def _content(self) -> str:
        blobs = _git(self._directory, "hash-object", "--", *self._files) or []
        return _hash(*(f"{blob}\t{name}" for blob, name in zip(blobs, self._files)))

    def _content_at(self, commit: str) -> str:
        entries = [line.split(maxsplit=2)[2] for line in _git(self._directory, "ls-tree", "-r", commit) or ()]
        return _hash(*sorted(entries, key=lambda entry: entry.partition("\t")[2]))

    @property
    def _checkout(self) -> str:
        return _hash(socket.gethostname(), str(self._directory.resolve()))
