# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The running workloads that a run of the apply or undo playbook interrupts."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars_text
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history.interruption import (
    confirmation,
    interruption_lines,
    unconfirmed,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import SitePlan
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository_variables import Variables

from .report import change_lines
from .site import StepFailed

_UNBINDING = ("port", "chassis")


def check_interruptions(planned: SitePlan, variables: Variables) -> None:
    """Fail if the run has not confirmed an interruption that is guarded, or that detaches a tested workload."""
    if lines := unconfirmed_lines(planned, variables):
        raise StepFailed([*change_lines(planned, has_diff=False), *lines])


def unconfirmed_lines(planned: SitePlan, variables: Variables) -> list[str]:
    """Return the interruptions and their confirmation; nothing if the run needs none."""
    interruptions = planned.interruptions
    open_entries = unconfirmed(interruptions, variables.allow_interruptions)
    needed = planned.tested_ports
    detached = [entry.workload for entry in open_entries if entry.code in _UNBINDING and entry.port in needed]
    if not detached and not (open_entries and variables.protect_running):
        return []

    lines = interruption_lines(interruptions)
    if detached:
        lines.append(f"The expectations need {few(detached)}, which would no longer be bound to a chassis.")
    option = extra_vars_text(ovn_allow_interruptions=confirmation(interruptions))
    return [*lines, f"To accept the interruption, add: {option}"]
