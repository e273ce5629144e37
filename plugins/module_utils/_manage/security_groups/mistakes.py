# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect the mistakes in a user's values, so that one run names them all. Pure."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Optional, TypeVar

from ..._ovn.values import InvalidPolicy

T = TypeVar("T")
SHOWN = 50  # mistakes in a message


class AlreadyReported(Exception):
    """A value cannot be checked, because it depends on one with a mistake."""


class Mistakes:
    """The mistakes so far. Each begins with its place."""

    def __init__(self) -> None:
        self.messages: list[str] = []

    def add(self, message: str) -> None:
        """Record a mistake."""
        self.messages.append(message)

    def attempt(self, read: Callable[..., T], *arguments: Any) -> Optional[T]:
        """Return the result of a reader, or record its mistake and return `None`."""
        try:
            return read(*arguments)
        except InvalidPolicy as e:
            self.add(str(e))
        except AlreadyReported:
            pass
        return None

    def raise_if_any(self) -> None:
        """Raise an InvalidPolicy with a line for each mistake."""
        messages = [*dict.fromkeys(self.messages)]
        if len(messages) == 1:
            raise InvalidPolicy(messages[0])
        if messages:
            lines = [f"{len(messages):,} errors:", *messages[:SHOWN]]
            if len(messages) > SHOWN:
                lines.append(f"and {len(messages) - SHOWN:,} more")
            raise InvalidPolicy("\n".join(lines))
