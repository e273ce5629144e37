# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Show the table of the playbook overview."""

from __future__ import annotations


def overview_table(text: str) -> dict[str, list[str]]:
    """Return a text as notes, which Ansible shows without the quotation marks of `debug`."""
    return {"notes": text.splitlines()}
