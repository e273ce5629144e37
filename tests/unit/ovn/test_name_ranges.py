# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ranges in names stand for the same names as in an inventory."""

from __future__ import annotations

import pytest
from ansible.plugins.inventory import expand_hostname_range
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.values import expand
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import InvalidPolicy


@pytest.mark.parametrize("name", ["web-[1:3]", "n[08:12]", "db-[a:c]-eth1", "r[1:2]-[0:20:10]", "[9:11]x", "a[5:5]"])
def test_as_in_an_inventory(name: str) -> None:
    assert expand(name, "workloads") == expand_hostname_range(name)


@pytest.mark.parametrize(
    ("name", "problem"),
    [
        ("web-[1-3]", "has no valid range"),
        ("web-[1:3:0]", "has no valid range"),
        ("web-[a:C]", "has no valid range"),
        ("web-[3:1]", "from a lower to a higher value"),
        ("web-[1:3", "is not a valid name"),
        ("web-[1:999999999]", "at most 100,000 names"),
        ("web-[1:1000]-[1:1000]", "at most 100,000 names"),
    ],
)
def test_wrong_ranges(name: str, problem: str) -> None:
    with pytest.raises(InvalidPolicy, match=problem):
        expand(name, "workloads")
