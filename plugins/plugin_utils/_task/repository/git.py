# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run Git on the control node. Every command only reads."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

# Git sets these for its hooks. They would override the directory of a command.
_LOCATION_VARIABLES = ("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_PREFIX")
_NO_REPOSITORY = "not a git repository (or any"  # Git has no exit status for this
_TIMEOUT = 60


class GitFailed(Exception):
    """Git cannot answer. The message has its error."""


class Git:
    """The repository that contains a directory. Paths are relative to that directory."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory.resolve()

    def output(self, *arguments: str, stdin: str = "") -> bytes:
        """Return what a command prints."""
        environment = {name: value for name, value in os.environ.items() if name not in _LOCATION_VARIABLES}
        try:
            done = subprocess.run(
                ["git", "--literal-pathspecs", "-C", str(self.directory), *arguments],
                input=os.fsencode(stdin),
                env={**environment, "LC_ALL": "C"},
                capture_output=True,
                check=True,
                timeout=_TIMEOUT,
            )
        except subprocess.CalledProcessError as e:
            raise GitFailed(" ".join(e.stderr.decode(errors="replace").split())) from e
        except FileNotFoundError as e:
            raise GitFailed("git is not installed on the control node") from e
        except (OSError, subprocess.TimeoutExpired) as e:
            raise GitFailed(str(e)) from e
        return done.stdout

    def lines(self, *arguments: str, stdin: str = "") -> list[str]:
        """Return the lines that a command prints, or with `-z`, its entries."""
        text = os.fsdecode(self.output(*arguments, stdin=stdin))
        return list(filter(None, text.split("\0" if "-z" in arguments else "\n")))

    def find(self, revision: str) -> str:
        """Return the full name of an object; empty if the repository does not have it."""
        (line,) = self.lines("cat-file", "--batch-check=%(objectname)", stdin=f"{revision}\n")
        return "" if " " in line else line

    def is_ancestor(self, commit: str, descendant: str) -> bool:
        """Whether the repository has both commits, and the second one is the first one or contains it."""
        if not self.find(f"{commit}^{{commit}}") or not self.find(f"{descendant}^{{commit}}"):
            return False
        return not self.lines("rev-list", "--max-count=1", f"{descendant}..{commit}", "--")

    def find_common(self, commit: str, other: str) -> str:
        """Return the newest commit that both contain; empty if their histories are unrelated."""
        boundaries = self.lines("rev-parse", f"{commit}...{other}")[2:]
        return boundaries[0].removeprefix("^") if boundaries else ""

    @property
    def is_shallow(self) -> bool:
        """Whether the clone lacks old commits."""
        return self.lines("rev-parse", "--is-shallow-repository") == ["true"]


def head_of(directory: Path) -> str:
    """Return the commit of an owner's directory, which can be a submodule; empty if Git ignores its files."""
    git = Git(directory)
    if not any((parent / ".git").exists() for parent in (git.directory, *git.directory.parents)):
        return ""
    try:
        files = git.lines("ls-files", "-z", "--cached", "--others", "--exclude-standard")
    except GitFailed as e:
        if _NO_REPOSITORY in str(e):
            return ""
        raise
    return git.find("HEAD") if files else ""
