# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Options of the modules that compare a host with its roles. Private to the northbound.ovn collection."""

from __future__ import annotations


class ModuleDocFragment:
    """The lists and fingerprints of roles."""

    DOCUMENTATION = r"""
options:
  lists:
    description: The roles' lists, each in the format of O(northbound.ovn.internal_installation#module:list).
    type: list
    elements: dict
    default: []
  manage_packages:
    description: Whether the packages in O(lists) must be installed.
    type: bool
    default: true
  roles:
    description: Roles that must have completed on the host, with their current files and variables.
    type: list
    elements: str
    default: []
  fingerprints:
    description: A checksum of the files and variables of each role in O(roles). The control node sets this option.
    type: dict
    default: {}
"""
