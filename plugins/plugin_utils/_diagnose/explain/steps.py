# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run an ordered list of steps, each of which looks for one fault."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Optional, TypeVar

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Fault

_Subject = TypeVar("_Subject")


def first_fault(steps: Iterable[Callable[[_Subject], Optional[Fault]]], subject: _Subject) -> Optional[Fault]:
    """Return the fault of the first step that finds one. The later steps do not run."""
    for step in steps:
        fault = step(subject)
        if fault:
            return fault
    return None


def first(faults: Iterable[Fault]) -> Optional[Fault]:
    """Return the first fault, if there is one."""
    return next(iter(faults), None)
