# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The supported package managers."""

from __future__ import annotations

from .apt import Apt
from .dnf import Dnf
from .manager import PackageError, PackageManager

# The first one that manages a host counts. Dnf is last, because it accepts each host with rpm.
MANAGERS: dict[str, PackageManager] = {manager.name: manager for manager in (Apt(), Dnf())}


def host_manager() -> PackageManager:
    """Return the package manager of this host."""
    for manager in MANAGERS.values():
        if manager.manages_host():
            return manager
    raise PackageError(
        f"the package manager must be one of {', '.join(MANAGERS)}",
        remedy="install the packages yourself and set ovn_manage_packages: false",
    )
