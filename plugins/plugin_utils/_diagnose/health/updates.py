# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check for the package updates that `ovn_hold_packages` keeps back."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.manager import TITLES
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import playbook

from .report import About, HealthReport
from .site import CheckedSite


def check_waiting_updates(report: HealthReport, site: CheckedSite) -> None:
    """Warn about updates in the hosts' package lists. The lists can be old, so no host is reported as up to date."""
    for host, versions in site.updates.ok.items():
        if not versions:
            continue
        listing = ", ".join(f"{TITLES[source]} {version}" for source, version in versions.items())
        text = f"updates are available, and only the upgrade playbook installs them: {listing}."
        report.warning("updates_waiting", About.RELEASES, text, host, commands=[playbook("upgrade")])
    if site.updates.failed:
        report.unknown.append(
            f"whether updates are available on {few(site.updates.failed)}, whose package lists could not be read"
        )
