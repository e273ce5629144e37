# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files of an owner's directory, as they are now and at earlier commits."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from functools import cached_property
from pathlib import Path

from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.document_parts import is_ignored

from .git import Git
from .values import changed_values

Version = dict[str, str]  # the name of each file, with Git's hash of its content

_LINK = "120000"  # a file mode
_TOP = "/"  # begins the names that are relative to the top of the repository


def short_hash(*lines: str) -> str:
    """Return a hash for the journal."""
    return hashlib.sha256("\n".join(lines).encode(errors="replace")).hexdigest()[:16]


def content_of(version: Version) -> str:
    """Return `Source.content`."""
    names = sorted(name for name in version if not name.startswith(_TOP))
    return short_hash(*(f"{version[name]}\t{name}" for name in names))


def has_templates(version: Version) -> bool:
    """Whether the document can depend on other files and on variables."""
    return any(name.endswith(".j2") and not name.startswith(_TOP) for name in version)


def untracked_version(directory: Path) -> Version:
    """Return the version of a directory without asking Git."""
    version = {}
    for file in filter(Path.is_file, directory.iterdir()):
        content = file.read_bytes()
        version[file.name] = hashlib.sha1(b"blob %d\0%b" % (len(content), content), usedforsecurity=False).hexdigest()
    return version


class Versions:
    """The versions of a directory that Git tracks. A symbolic link stands for the file behind it.

    If the document has templates or links, any file of the repository can change it, so a version has all of them.
    """

    def __init__(self, git: Git, head: str) -> None:
        self._git = git
        self._head = head
        listed = git.lines("ls-files", "-z", "--cached", "--others", "--exclude-standard")
        names = sorted(name for name in set(listed) if (git.directory / name).is_file())
        self._files = dict(zip(names, git.lines("hash-object", "--", *names)))
        has_links = any((git.directory / name).is_symlink() and not is_ignored(name) for name in names)
        self._reads_other_files = has_links or has_templates(self._files)

    @cached_property
    def current(self) -> Version:
        """The version with the uncommitted edits of the directory."""
        return {**self._other_files(self._head), **self._files}

    def at(self, commit: str) -> Version:
        """Return the version of a commit."""
        version = self._other_files(commit)
        for mode, blob, name in self._tree(commit):
            version[name] = self._target(commit, name) if mode == _LINK else blob
        return version

    def commits(self, revisions: str, most: int = -1) -> list[str]:
        """Return the commits that have changed the version, the newest first."""
        paths = [] if self._reads_other_files else ["."]
        return self._git.lines("rev-list", "--simplify-merges", f"--max-count={most}", revisions, "--", *paths)

    def changes(self, old: Version, new: Version) -> set[str]:
        """Return a hash of each value in which two versions differ."""
        changes: set[str] = set()
        for name in old.keys() | new.keys():
            if old.get(name) == new.get(name):
                continue
            if name.startswith(_TOP) or not is_ignored(name):
                changes |= changed_values(name, self._read(name, old), self._read(name, new))
        return changes

    def _read(self, name: str, version: Version) -> bytes:
        blob = version.get(name)
        if not blob:
            return b""
        if self._files.get(name) == blob:  # Git has not stored it if it is uncommitted
            return (self._git.directory / name).read_bytes()
        if not self._git.find(f"{blob}^{{blob}}"):  # the commit of a submodule
            return blob.encode()
        return self._git.output("cat-file", "blob", blob)

    def _other_files(self, commit: str) -> Version:
        if not self._reads_other_files:
            return {}
        return {_TOP + name: blob for _mode, blob, name in self._tree(commit, "--full-tree")}

    def _tree(self, commit: str, *options: str) -> Iterator[tuple[str, str, str]]:
        for entry in self._git.lines("ls-tree", "-r", "-z", *options, commit):
            description, _tab, name = entry.partition("\t")
            mode, _kind, blob = description.split()
            yield mode, blob, name

    def _target(self, commit: str, link: str) -> str:
        """Return the hash of the file behind a link. Outside the repository, only its present content is known."""
        answer = self._git.lines("cat-file", "--batch-check", "--follow-symlinks", stdin=f"{commit}:./{link}\n")
        blob, kind, *_size = answer[0].split()
        return blob if kind == "blob" else self._files.get(link, "")
