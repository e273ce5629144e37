# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A row that no task removes, because no document owns it. Pure."""

from __future__ import annotations

from typing import NamedTuple


class UnownedRow(NamedTuple):
    """A row without an owner inside a row of the owner.

    :param text: names the row and its parent.
    :param command: removes the row.
    """

    text: str
    command: str


def removal_command(parent_table: str, parent_uuid: str, column: str, uuid: str) -> str:
    """Return the command that removes a row from its parent. It has only uuids, so it needs no quotes."""
    return f"ovn-nbctl --no-leader-only remove {parent_table} {parent_uuid} {column} {uuid}"
