# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show the warnings of roles and playbooks, except for those in `ovn_accept_warnings`."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, NamedTuple

from ansible.errors import AnsibleActionFail
from ansible_collections.northbound.ovn.plugins.module_utils._base.acceptance import Acceptance
from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import (
    Diagnostic,
    accepted_line,
    condensed,
    split_accepted,
)
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue

from .play import TaskSettings

VARIABLE = "ovn_accept_warnings"


class ShownWarnings(NamedTuple):
    """The warnings of one task.

    :param accepted: the line that counts the accepted warnings, if there are any.
    """

    lines: list[str]
    records: list[dict[str, str]]
    accepted: list[str]

    @classmethod
    def of(cls, warnings: Iterable[Diagnostic], acceptance: Acceptance) -> ShownWarnings:
        """Leave out the accepted warnings."""
        remaining, accepted = split_accepted(warnings, acceptance.covers)
        return cls(
            lines=[warning.line for warning in condensed(remaining)],
            records=[warning.to_result() for warning in remaining],
            accepted=[accepted_line(accepted)] if accepted else [],
        )


def read_acceptance(variables: dict[str, Any], templar: Any) -> Acceptance:
    """Return the warnings that a task's variables accept. A malformed entry fails the task."""
    try:
        return Acceptance(TaskSettings(variables, templar.template).get(VARIABLE), VARIABLE)
    except InvalidValue as e:
        raise AnsibleActionFail(e.message) from None
