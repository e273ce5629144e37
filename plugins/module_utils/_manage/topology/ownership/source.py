# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where in a Git repository the document of an owner's last change has come from. Pure."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from typing import Any, NamedTuple, Optional

NO_COMMIT = "0" * 40  # as in Git's own protocols
_HASH = re.compile("([0-9a-f]{40}|[0-9a-f]{64})?")
_STEPS = re.compile("([0-9a-f]{12}:[0-9a-f,]*( |$))*")


class Step(NamedTuple):
    """An earlier commit of a directory.

    :param changes: short hashes of the values in which it differs from the next newer version.
    """

    commit: str
    changes: Collection[str]


class Source(NamedTuple):
    """A version of an owner's directory.

    :param commit: `NO_COMMIT` if Git did not track the directory.
    :param content: a hash of its files. It is empty if templates make the files mean more.
    :param base: a commit with that content only counts after this one, since the content may have been there before.
    :param checkout: a hash of the host and the path of the checkout, if the directory had uncommitted edits.
    :param change: the id of the change in the journal.
    :param history: its `steps` as one short text. They survive a rebase or a squash.
    """

    commit: str
    content: str = ""
    base: str = ""
    checkout: str = ""
    user: str = ""
    change: str = ""
    history: str = ""

    @classmethod
    def parse(cls, fields: Mapping[str, Any]) -> Optional[Source]:
        """Return a source; `None` if it is not valid. Its commits become arguments of Git."""
        source = cls(*(str(fields.get(name, "")) for name in cls._fields))
        has_commits = source.commit and _HASH.fullmatch(source.commit) and _HASH.fullmatch(source.base)
        return source if has_commits and _STEPS.fullmatch(source.history) else None

    @property
    def has_commit(self) -> bool:
        """Whether the commit is known."""
        return self.commit != NO_COMMIT

    @property
    def steps(self) -> list[Step]:
        """The last commits that have changed the directory, the newest first."""
        steps = []
        for word in self.history.split():
            commit, _colon, changes = word.partition(":")
            steps.append(Step(commit, changes.replace(",", " ").split()))
        return steps


def history_text(steps: Iterable[Step]) -> str:
    """Return `Source.history`."""
    return " ".join(f"{step.commit[:12]}:{','.join(sorted(step.changes))}" for step in steps)
