# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A match selects the packets that it describes, or the collection warns about it: real packets through ovn-controller
and ovs-vswitchd.
"""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.check import check
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.fields import FIELDS
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.warnings import warnings
from ansible_collections.northbound.ovn.tests.support.judges.match_packets import (
    CASES,
    COMBINATIONS,
    Selection,
    uncovered,
)
from ansible_collections.northbound.ovn.tests.support.programs import suites


def test_each_field_of_packets_has_a_case() -> None:
    assert not uncovered()


@pytest.mark.slow
@pytest.mark.generated
@pytest.mark.parametrize("release", suites())
def test_matches_select_the_packets_that_they_describe(directory: Path, release: str) -> None:
    cases = [*(case for name, case in CASES.items() if not FIELDS[name].lacks(release)), *COMBINATIONS]
    selection = Selection(directory, release, cases)
    try:
        wrong = dict(selection.wrong())
    finally:
        selection.stop()
    told = {
        case.match for case in cases if (expression := check(case.match)) and list(warnings(expression, "to-lport"))
    }
    assert wrong.keys() == told, "\n".join([*wrong.values(), f"warnings: {sorted(told)}"])
