# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the lists of roles in tasks."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.role_list import is_wanted


def packages_of(role_list: Mapping[str, Any]) -> list[str]:
    """Return the packages of the wanted parts."""
    packages: list[str] = []
    for part in role_list["parts"]:
        if "packages" in part and is_wanted(part):
            packages += part["packages"]
    return list(dict.fromkeys(packages))
