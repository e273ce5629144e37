# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A module that collects its warnings, and shows and returns them when it ends."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._base.diagnostic import Diagnostic, accepted_line, condensed, split_accepted


class WarningModule(AnsibleModule):
    """A module with the `diagnostics` result."""

    def __init__(self, **kwargs: Any) -> None:
        self.diagnostics: list[Diagnostic] = []
        self.is_accepted: Callable[[Diagnostic], bool] = lambda _warning: False
        self.shows_warnings = True  # false if an action plugin shows them
        super().__init__(**kwargs)

    def exit_json(self, **kwargs: Any) -> None:
        """End with the warnings."""
        super().exit_json(**kwargs, **self._report_warnings())

    def fail_json(self, msg: str, **kwargs: Any) -> None:
        """Fail with the warnings so far, which may contain the reason."""
        super().fail_json(msg=msg, **kwargs, **self._report_warnings())

    def _report_warnings(self) -> dict[str, Any]:
        """Show the warnings, and return their part of the result."""
        warnings, accepted = split_accepted(self.diagnostics, self.is_accepted)
        if self.shows_warnings:
            for warning in condensed(warnings):
                self.warn(warning.line)
        if accepted:
            self.warn(accepted_line(accepted))
        return {"diagnostics": [warning.to_result() for warning in warnings]} if warnings else {}


def warn(module: WarningModule, warnings: Iterable[Diagnostic]) -> None:
    """Add warnings to the result of a module."""
    module.diagnostics += warnings
