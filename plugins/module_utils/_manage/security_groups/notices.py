# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect warnings about policies, one for each reason. Pure."""

from __future__ import annotations

from collections import Counter, defaultdict

from ..._base.errors import printable

_SHOWN = 5  # objects that a notice names


class Notices:
    """What users should know about objects that have no effect."""

    def __init__(self) -> None:
        self._titles: dict[str, list[str]] = defaultdict(list)
        self._kinds: Counter[str] = Counter()

    def add(self, reason: str, title: str) -> None:
        """Add an object to those with the same reason."""
        self._titles[reason].append(title)

    def unknown(self, kind: str) -> None:
        """Add an object of a kind that the filter does not apply."""
        self._kinds[kind] += 1

    def texts(self) -> list[str]:
        """Return a notice for each reason."""
        kinds = ", ".join(f"{count} {kind}" for kind, count in sorted(self._kinds.items()))
        texts = [f"not applied, since the filter does not support them: {kinds}"] if kinds else []
        for reason, titles in self._titles.items():
            more = f" and {len(titles) - _SHOWN} more" if len(titles) > _SHOWN else ""
            texts.append(f"{reason}: {', '.join(titles[:_SHOWN])}{more}")
        return [*map(printable, texts)]
