# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Routers that are to learn routes, in releases whose access control does not let chassis write them."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module


@pytest.mark.also_on_sid
@pytest.mark.parametrize("release", suites())
def test_learned_routes(directory: Path, release: str) -> None:
    permitted = {"23.03": None, "25.03": False}.get(release, True)
    site = Site(directory, release)
    try:
        site.settle()
        assert run_module("chassis_info", {"remotes": site.sb.remotes})["learned_routes"] is permitted
        if permitted is not None:
            args = {
                "remotes": site.nb.remotes,
                "sb_remotes": site.sb.remotes,
                "name": "edge",
                "options": {"dynamic-routing": True},
                "wait": "sb",
            }
            warnings = run_module("logical_router", args, warnings=True).get("warnings", [])
            assert [
                "does not let chassis write the routes that they learn; upgrade ovn-northd" in str(text)
                for text in warnings
            ] == [True] * (not permitted)
    finally:
        site.stop()
