# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cases of the lab scenario explain are complete.

That scenario is long, so a mistake in them would be found late.
"""

from __future__ import annotations

import runpy

from ansible_collections.northbound.ovn.tests.support.playbooks import ROOT

RUNNER = runpy.run_path(str(ROOT / "molecule/explain/run.py"))
CASES = list(RUNNER["cases"]())


def test_each_report_has_one_case() -> None:
    reports = [case.report for case in CASES if case.file == "reports"]
    assert all(reports)
    assert len(reports) == len(set(reports)) >= 37


def test_names_are_unique() -> None:
    assert len(CASES) == len({case.name for case in CASES})


def test_cases_are_complete() -> None:
    for case in CASES:
        assert case.path in RUNNER["PATHS"], case.name
        assert case.traffic in (None, "fails", "flows", "unsteady"), case.name
        assert bool(case.damage) == bool(case.repair), case.name
        assert case.evidence or case.traffic != "unsteady", f"{case.name}: nothing shows that the fault has an effect"
