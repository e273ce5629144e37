# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Collect findings, and group them: a thousand chassis with the same problem are one finding."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few, printable

PROBLEM, WARNING = "problem", "warning"
NAME = "\0"  # in a text: the host or port of the finding, or the word NAME if it has several
_EXPLAIN = "ansible-playbook -i INVENTORY northbound.ovn.explain -e ovn_explain_from=A -e ovn_explain_to=B"
_NEXT = f"next     Connections of workloads were not tested. To test one: {_EXPLAIN}"


@dataclass
class HealthReport:
    """The state of the deployment, its problems and warnings, and what could not be checked.

    :param limits: by name, the limits of a warning and of a problem.
    """

    limits: dict[str, tuple[float, float]]
    state: list[str] = field(default_factory=list)
    unknown: list[str] = field(default_factory=list)
    causes: set[tuple[str, str, str]] = field(default_factory=set)
    found: dict[tuple[str, str, str], list[str]] = field(default_factory=dict)

    def add(self, severity: str, about: str, text: str, where: Optional[str] = None, *, cause: bool = False) -> None:
        """Add a finding, with the host, chassis or port that has it.

        :param cause: whether other findings can follow from it, so that it comes first.
        """
        self.causes.update([(severity, about, text)] if cause else [])
        places = self.found.setdefault((severity, about, text), [])
        if where is not None and where not in places:
            places.append(where)

    def compare(self, limit: str, value: float) -> Optional[str]:
        """The severity of a value, or None. A limit is a minimum if that of the warning is the larger one."""
        warning, problem = self.limits[limit]
        if warning > problem:
            warning, problem, value = -warning, -problem, -value
        return PROBLEM if value > problem else WARNING if value > warning else None

    def findings(self, severity: str) -> list[dict[str, Any]]:
        """The findings of one severity."""
        return [
            {
                "about": about,
                "where": places,
                "text": printable(text.replace(NAME, places[0] if len(places) == 1 else "NAME")),
            }
            for (kind, about, text), places in sorted(self.found.items(), key=lambda item: item[0] not in self.causes)
            if kind == severity
        ]

    def result(self) -> dict[str, Any]:
        """The report as data, and in `lines` as text."""
        problems, warnings = self.findings(PROBLEM), self.findings(WARNING)
        lines = [
            f"{word}{few(one['where'])}{': ' if one['where'] else ''}{one['text']}"
            for word, kind in (("PROBLEM  ", problems), ("warning  ", warnings))
            for one in kind
        ]
        return {
            "healthy": not problems,
            "problems": problems,
            "warnings": warnings,
            "state": self.state,
            "unknown": self.unknown,
            "lines": [f"ok       {line}" for line in self.state]
            + [f"unknown  {line}" for line in self.unknown]
            + [*lines, _NEXT],
        }
