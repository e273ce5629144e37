# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the queries of a health check on a site."""

from __future__ import annotations

from typing import Any

from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.runner import run_module


def observed(site: Site, *names: str) -> dict[str, Any]:
    """Return the variables of the central host after these queries."""
    options = {"nb_socket": site.nb.unix, "sb_socket": site.sb.unix, "observe": [{"name": name} for name in names]}
    result = run_module("internal_host_info", options)
    assert [query for query in result["observed"].values() if "msg" in query] == []
    return {"__ovn_health_second": result}
