# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that a document or a backup is meant for this Northbound. Pure."""

from __future__ import annotations

from ...._base.diagnostic import Diagnostic
from ...._base.errors import Conflict
from ..ownership.journal import Journal, SiteId


def check_site(journal: Journal, site: str) -> None:
    """Fail unless the Northbound is that of this site."""
    if site in (journal.site.name, journal.site.uuid):
        return
    remedy = "check the inventory and remotes"
    if journal.site.name:
        problem = f'the document is for "{site}", but this Northbound is that of "{journal.site.name}"'
    else:
        problem = f'the document is for "{site}", but this Northbound has no name'
        remedy += "; if they are right, name the site with the option name of northbound.ovn.nb_global"
    raise Conflict(problem, option="site", remedy=remedy, table="NB_Global", object=site)


def other_site_warnings(of_backup: SiteId, site: SiteId) -> list[Diagnostic]:
    """Return a warning if a backup comes from another site."""
    if not _is_another_site(of_backup, site):
        return []
    problem = f"the backup is of {_described(of_backup)}, but this Northbound is {_described(site)}"
    return [Diagnostic("backup_of_other_site", "", problem, "check the file and the inventory")]


def _is_another_site(site: SiteId, other: SiteId) -> bool:
    """Whether two Northbounds differ. A name decides, since it survives the loss of a database."""
    if site.name and other.name:
        return site.name != other.name
    return bool(site.uuid) and site.uuid != other.uuid


def _described(site: SiteId) -> str:
    return f'the site "{site.name}"' if site.name else f"a site without a name (NB_Global {site.uuid})"
