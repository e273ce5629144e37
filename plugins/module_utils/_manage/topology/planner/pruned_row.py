# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is known about a row that `prune` removes."""

from __future__ import annotations

from dataclasses import dataclass

from ...rows.current import StoredRow
from ..document.kinds import Kind


@dataclass
class PrunedRow:
    """A row that the plan removes."""

    kind: Kind
    row: StoredRow  # with the columns that identify it
    label: str
