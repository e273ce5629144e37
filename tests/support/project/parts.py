# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which tests `pytest --part` runs, from their markers and OVN releases. pyproject.toml describes the markers.

The parts `sid`, `long` and `timers` run with Debian sid among OVN_SUITES. In the others, the newest release is
Debian 13's.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.project.packet_tests import sends_packets


@dataclass(frozen=True)
class Case:
    """A test with its parameters.

    :param is_newest: no other case repeats it on a newer OVN release.
    :param needs_sid: it has this marker, or no case repeats it on a stable release.
    """

    item: pytest.Item
    markers: frozenset[str]
    is_newest: bool
    needs_sid: bool

    def has(self, *markers: str) -> bool:
        """Return whether the test has one of these markers."""
        return not self.markers.isdisjoint(markers)


def _all(case: Case) -> bool:
    """Everything that takes less than an hour."""
    return not case.has("real_timers")


def _in_ci(case: Case) -> bool:
    return not case.has("nightly", "real_timers")


def _change(case: Case) -> bool:
    """`make test`: the quick tests, on one release."""
    return _in_ci(case) and case.is_newest and not case.has("slow")


def _releases(case: Case) -> bool:
    """CI: the slow tests on one release, and the quick tests on the oldest one."""
    if not _in_ci(case):
        return False
    if case.is_newest:
        return case.has("slow")
    return not case.has("slow", "generated")


def _sid(case: Case) -> bool:
    """CI: the tests of features that Debian 13 lacks."""
    return _in_ci(case) and case.is_newest and (case.needs_sid or case.has("also_on_sid"))


def _long(case: Case) -> bool:
    """Every night: all tests on all releases, but generated ones only on the newest."""
    return _all(case) and (case.is_newest or not case.has("generated"))


def _timers(case: Case) -> bool:
    """Every night: the tests that take more than an hour."""
    return case.has("real_timers")


def _packets(case: Case) -> bool:
    """Every night, with `--pause-daemons`: the tests that send packets, on one release."""
    return _all(case) and case.is_newest and sends_packets(case.item)


PARTS: dict[str, Callable[[Case], bool]] = {
    "all": _all,
    "change": _change,
    "releases": _releases,
    "sid": _sid,
    "long": _long,
    "timers": _timers,
    "packets": _packets,
}


def select(part: str, items: Sequence[pytest.Item]) -> set[pytest.Item]:
    """Return the tests of a part that can run with the releases of this run."""
    has_sid = "sid" in suites().values()
    chosen = set()
    for item, case in _cases(items).items():
        if PARTS[part](case) and (has_sid or not case.needs_sid):
            chosen.add(item)
    return chosen


def _cases(items: Sequence[pytest.Item]) -> dict[pytest.Item, Case]:
    repetitions: dict[str, dict[pytest.Item, str]] = defaultdict(dict)
    for item in items:
        release, test = _release_and_test(item)
        repetitions[test][item] = release
    cases = {}
    for releases in repetitions.values():
        is_only_on_sid = suites().get(min(releases.values())) == "sid"
        newest = max(releases.values())
        for item, release in releases.items():
            markers = frozenset(marker.name for marker in item.iter_markers())
            cases[item] = Case(item, markers, release == newest, is_only_on_sid or "needs_sid" in markers)
    return cases


def _release_and_test(item: pytest.Item) -> tuple[str, str]:
    """Return the OVN release among the parameters of a test, or an empty string, and the test with the others."""
    if item.nodeid.startswith("tests/unit/"):  # they start no daemon, so a release is a value like any other
        return "", item.nodeid
    release, others = "", []
    parameters = item.callspec.params if hasattr(item, "callspec") else {}
    for name, value in parameters.items():
        if named := _release_of(value):
            release = named
        else:
            others.append((name, value))
    return release, f"{item.nodeid.partition('[')[0]} {others}"


def _release_of(parameter: object) -> str:
    """Return the release that a parameter names as a number, a Debian suite or a schema file."""
    name = parameter.parent.name if isinstance(parameter, Path) else parameter
    for release, suite in suites().items():
        if name in (release, suite):
            return release
    return ""
