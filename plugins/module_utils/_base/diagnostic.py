# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of a warning or a health finding, and the lines that show many of them. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from .text import counted, few, printable

SHOWN = 10  # the most lines for one code


class Diagnostic(NamedTuple):
    """Something that the user should know. Programs read its code, never its message.

    :param code: docs/reference/warnings.yml declares the codes, and which of them stop a task.
    :param object: the row, option or host that it concerns, from the outside in and separated by ": ". It is empty
        for the whole task or site.
    :param remedy: what the user can do; empty if there is nothing to add.
    :param existing: the database had this problem before the task, so it does not stop the task.
    """

    code: str
    object: str
    message: str
    remedy: str = ""
    existing: bool = False

    @property
    def text(self) -> str:
        """`OBJECT: MESSAGE; REMEDY`. After a whole sentence, the remedy is a sentence too."""
        separator = " " if self.message.endswith(".") else "; "
        explanation = separator.join(filter(None, [self.message, self.remedy]))
        return printable(f"{self.object}: {explanation}" if self.object else explanation)

    @property
    def line(self) -> str:
        """The text with the code, as Ansible prints it."""
        return f"{self.text} [{self.code}]"

    def within(self, outer: str) -> Diagnostic:
        """Return the same diagnostic for a part of a larger object, which only the caller knows."""
        return self._replace(object=": ".join(filter(None, [outer, self.object])))

    def of_owner(self, owner: str) -> Diagnostic:
        """Start the object with its owner, which a network then need not repeat."""
        if self.object == f"network {owner}":
            return self._replace(object=owner)
        return self.within(owner)

    def to_result(self) -> dict[str, str]:
        """Return an element of the `diagnostics` result."""
        return {field: printable(getattr(self, field)) for field in ("code", "object", "message", "remedy")}


Gate = Callable[[Sequence[Diagnostic]], None]  # takes the warnings about a change, and fails if one of them stops it


def condensed(diagnostics: Iterable[Diagnostic]) -> list[Diagnostic]:
    """Join the diagnostics that differ only in their object, and count those beyond the limit for their code."""
    objects: dict[Diagnostic, dict[str, None]] = {}
    for diagnostic in diagnostics:
        objects.setdefault(diagnostic._replace(object="", existing=False), {})[diagnostic.object] = None

    by_code: dict[str, list[Diagnostic]] = {}
    for diagnostic, names in objects.items():
        by_code.setdefault(diagnostic.code, []).append(diagnostic.within(few(filter(None, names))))

    shown = []
    for code, alike in by_code.items():
        shown += alike[:SHOWN]
        if len(alike) > SHOWN:
            shown.append(Diagnostic(code, "", f"{len(alike) - SHOWN:,} more warnings of this kind"))
    return shown


def accepted_line(accepted: Sequence[Diagnostic]) -> str:
    """Return the one line that replaces the accepted warnings."""
    distinct = set(accepted)  # several hosts can report the same warning
    return f"{counted(len(distinct), 'accepted warning')}: {few(sorted({warning.code for warning in distinct}))}"


def split_accepted(
    warnings: Iterable[Diagnostic], is_accepted: Callable[[Diagnostic], bool]
) -> tuple[list[Diagnostic], list[Diagnostic]]:
    """Return the warnings that remain, and the accepted ones, without repetitions."""
    remaining = []
    accepted = []
    for warning in dict.fromkeys(warnings):
        if is_accepted(warning):
            accepted.append(warning)
        else:
            remaining.append(warning)
    return remaining, accepted
