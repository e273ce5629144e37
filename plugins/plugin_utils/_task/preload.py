# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compile the filters of the roles once for a whole run.

Ansible keeps no compiled code of a collection, and starts a new process for each task on each host. These processes
inherit what an action has imported when the playbook was loaded.
"""

from __future__ import annotations

from importlib import import_module
from pathlib import Path

from .plan import FILES

_PLUGINS = "ansible_collections.northbound.ovn.plugins"
# The plans that several tasks of each deployment use.
_PLANS = (
    "missing_facts",
    "role_checks",
    "pki_requirements",
    "pki_problems",
    "cluster_plan",
    "guarded_ports",
    "packages_of",
    "database_servers",
    "uplink_needs",
)


def preload_filters() -> None:
    """Import all filters, as Ansible does to find one, and the common plans."""
    for path in (Path(__file__).parents[2] / "filter").glob("*.py"):
        import_module(f"{_PLUGINS}.filter.{path.stem}")
    for name in _PLANS:
        import_module(f"{_PLUGINS}.plugin_utils.{FILES[name]}")
