# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The running workloads that a run of the apply or undo playbook interrupts."""

from __future__ import annotations

import shlex
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history.interruption import (
    Interruption,
    confirmation,
    interruption_lines,
)

from .report import change_lines
from .settings import names_in
from .site import Result, StepFailed

_UNBINDING = ("port", "chassis")


def interruptions_in(planned: Result) -> list[Interruption]:
    """Return the interruptions of all owners."""
    return [Interruption(**entry) for plan in planned["plans"] for entry in plan.get("interruptions", ())]


def check_interruptions(planned: Result, protect_running: Any, allowed: Any) -> None:
    """Fail if the run has not confirmed an interruption that is guarded, or that detaches a tested workload."""
    interruptions = interruptions_in(planned)
    unconfirmed = [entry for entry in interruptions if not entry.is_among(names_in(allowed))]
    needed = planned.get("test", {}).get("ports", ())
    detached = [entry.workload for entry in unconfirmed if entry.code in _UNBINDING and entry.port in needed]
    if not detached and not (unconfirmed and boolean(protect_running)):
        return

    lines = [*change_lines(planned, has_diff=False), *interruption_lines(interruptions)]
    if detached:
        lines.append(f"The expectations need {few(detached)}, which would no longer be bound to a chassis.")
    option = shlex.quote(f"ovn_allow_interruptions={confirmation(interruptions)}")
    raise StepFailed([*lines, f"To accept the interruption, add: -e {option}"])
