# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect the warnings of a filter about policies, one for each reason. Pure."""

from __future__ import annotations

from collections import Counter, defaultdict

from ..._base.diagnostic import Diagnostic
from ..._base.text import few


class Notices:
    """What users should know about objects that have no effect."""

    def __init__(self) -> None:
        self._titles: dict[tuple[str, str], list[str]] = defaultdict(list)
        self._kinds: Counter[str] = Counter()

    def add(self, code: str, reason: str, title: str) -> None:
        """Add an object to those with the same reason."""
        self._titles[code, reason].append(title)

    def unknown(self, kind: str) -> None:
        """Add an object of a kind that the filter does not apply."""
        self._kinds[kind] += 1

    def warnings(self) -> list[Diagnostic]:
        """Return a warning for each reason."""
        warnings = []
        if self._kinds:
            kinds = ", ".join(f"{count} {kind}" for kind, count in sorted(self._kinds.items()))
            message = f"not applied, since the filter does not support them: {kinds}."
            warnings.append(Diagnostic("input_not_supported", "", message))
        for (code, reason), titles in self._titles.items():
            warnings.append(Diagnostic(code, "", f"{reason}: {few(titles)}."))
        return warnings
