# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The notice of internal plugins. Private to the northbound.ovn collection."""

from __future__ import annotations


class ModuleDocFragment:
    """For every module and filter whose name begins with `internal_`."""

    DOCUMENTATION = r"""
options: {}
notes:
  - Only the roles and playbooks of this collection use this plugin. It can change or disappear in any release.
"""
