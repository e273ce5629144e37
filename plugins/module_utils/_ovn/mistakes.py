# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect the mistakes in a user's values, so that one run names them all. Pure."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Optional, TypeVar

from .._base.text import few_lines
from .values import InvalidPolicy

T = TypeVar("T")
SHOWN = 50  # mistakes in a message


class AlreadyReported(Exception):
    """A value cannot be checked, because it depends on one with a mistake."""


class Mistakes:
    """The mistakes so far, each with its option, problem and remedy."""

    def __init__(self) -> None:
        self.errors: list[InvalidPolicy] = []

    def add(self, place: str, problem: str, remedy: Optional[str] = None) -> None:
        """Record a mistake."""
        self.errors.append(InvalidPolicy(problem, option=place, remedy=remedy))

    def attempt(self, read: Callable[..., T], *arguments: Any) -> Optional[T]:
        """Return the result of a reader, or record its mistake and return `None`."""
        try:
            return read(*arguments)
        except InvalidPolicy as e:
            self.errors.append(e.with_traceback(None))  # there can be one for each of 100,000 workloads
        except AlreadyReported:
            pass
        return None

    def raise_if_any(self) -> None:
        """Raise the only mistake, or an InvalidPolicy with a line for each."""
        messages = list(dict.fromkeys(map(str, self.errors)))
        if not messages:
            return
        if len(messages) == 1:
            raise self.errors[0]
        lines = [f"{len(messages):,} errors:", *few_lines(messages, SHOWN)]
        raise InvalidPolicy("\n".join(lines))
