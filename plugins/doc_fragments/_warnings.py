# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option that accepts warnings. Private to the northbound.ovn collection."""

from __future__ import annotations


class ModuleDocFragment:
    """For the modules with connection options, and for others that have warnings."""

    DOCUMENTATION = r"""
options:
  accept_warnings:
    description:
      - Warnings that you have read and accept. They shrink to one line that counts them, and do not stop the task.
      - Each entry is the code at the end of a warning, or a dictionary with C(code) and C(object) for one object.
      - See C(docs/reference/warnings.md) for the codes. Errors and interruptions cannot be accepted.
    type: list
    elements: raw
"""
