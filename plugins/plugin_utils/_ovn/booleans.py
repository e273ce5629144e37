# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Booleans of an inventory. They arrive as strings from INI files and from `-e name=value`."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.forms import BOOLEANS


def is_true(value: object) -> bool:
    """Return whether Ansible takes a value as true."""
    return BOOLEANS.get(str(value).strip().lower(), False)


def is_boolean(value: object) -> bool:
    """Return whether Ansible takes a value as true or as false."""
    return str(value).strip().lower() in BOOLEANS
