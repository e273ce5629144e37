# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the rules for a plan report."""

from __future__ import annotations

from typing import NamedTuple


class PlanProblem(NamedTuple):
    """A problem that operations cause.

    :param table: the table of the row that leads to it, of which `column` has the `value`; empty if several rows do.
    """

    text: str
    table: str = ""
    column: str = ""
    value: str = ""
