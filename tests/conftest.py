# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures for all tests. The database servers of `bench` start once, and are empty at the start of each test."""

from __future__ import annotations

import json
import os
import shutil
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, oldest_and_newest, schemas, suites
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority
from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers

# tools/test takes the profile "same".
# No time limits for generated cases: a busy machine is not a defect.
settings.register_profile("local", deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.register_profile("same", settings.get_profile("local"), derandomize=True)
settings.register_profile("long", settings.get_profile("local"), max_examples=3000)
settings.load_profile(os.environ.get("HYPOTHESIS_PROFILE", "local"))
if settings().derandomize:
    # Hypothesis also draws the constants of imported source files, so the values would depend on the earlier tests of a
    # worker. It has no setting for this.
    providers.is_local_module_file = lambda path: False

# The playbooks of the tests cache compiled code, as tools/env does with other code.
if sys.pycache_prefix:
    os.environ["PYTHONPATH"] = str(ROOT / "tools/startup")
    Path(sys.pycache_prefix, "archives").mkdir(parents=True, exist_ok=True)


def pytest_addoption(parser: pytest.Parser) -> None:
    text = (
        "quick tests on the newest release of OVN that they support (change), the other tests of CI (releases), "
        "broad repetitions (long), these three (all), or the tests that take more than an hour (timers)"
    )
    parser.addoption("--part", choices=["all", "change", "releases", "long", "timers"], default="all", help=text)


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Select the tests of `--part`. Those marked `slow` or `generated` run on the newest release only.

    CI runs a quick test on the oldest and the newest release that it supports, and a test of tests/slow.txt on the
    newest one. It leaves the other releases, and the tests of tests/long.txt, to `make test-long`.
    Tests marked `real_timers` belong to no other part than `timers`.
    """
    part = config.getoption("part")
    hours = {item for item in items if item.get_closest_marker("real_timers")}
    if part == "timers":
        _keep(config, items, hours)
        return
    _keep(config, items, set(items) - hours)
    if part == "all":
        return
    found = {item: _release_and_test(item) for item in items}
    releases: dict[str, list[int]] = {}
    for release, test in found.values():
        releases.setdefault(test, []).append(release)
    on_newest = {item for item, (release, test) in found.items() if release == max(releases[test])}
    on_middle = {item for item, (release, test) in found.items() if release != min(releases[test])} - on_newest
    slow, generated = ({item for item in items if item.get_closest_marker(name)} for name in ("slow", "generated"))
    listed = _listed("slow.txt", items)
    every = on_newest | (set(items) - slow - generated)
    long = _listed("long.txt", items) | on_middle | (listed - on_newest)
    quick = on_newest - slow - listed - long
    _keep(config, items, {"change": quick, "releases": every - quick - long, "long": every & long}[part])


def _keep(config: pytest.Config, items: list[pytest.Item], chosen: set[pytest.Item]) -> None:
    config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
    items[:] = [item for item in items if item in chosen]


def _listed(file: str, items: list[pytest.Item]) -> set[pytest.Item]:
    """Return the tests that a file lists. A line names a test, and may continue with its first parameters."""
    starts = tuple(
        line if "[" in line else f"{line}[" for line in (ROOT / "tests" / file).read_text().splitlines() if line
    )
    return {item for item in items if f"{item.path.stem}::{item.name}[".startswith(starts)}


def _release_and_test(item: pytest.Item) -> tuple[int, str]:
    """Return the position of the test's OVN release, oldest first, and the test with its other parameters."""
    known = list(suites().values())
    release, others = 0, []
    parameters = item.callspec.params if hasattr(item, "callspec") else {}
    for name, value in parameters.items():
        suite = None
        if isinstance(value, Path):
            suite = value.parent.name
        elif isinstance(value, str):
            suite = suites().get(value, value)
        if suite in known:
            release = known.index(suite)
        else:
            others.append((name, value))
    return release, f"{item.nodeid.partition('[')[0]} {others}"


def _short_directory() -> Iterator[Path]:
    # The path of a unix socket can have 107 characters, so pytest's tmp_path is too long.
    path = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    yield path
    shutil.rmtree(path, ignore_errors=True)


session_directory = pytest.fixture(scope="session", name="session_directory")(_short_directory)
directory = pytest.fixture(name="directory")(_short_directory)


def _version(path: Path) -> str:
    return str(json.loads(path.read_text())["version"])


def _start_pair(request: pytest.FixtureRequest, session_directory: Path) -> Iterator[tuple[Ovsdb, Ovsdb]]:
    # Programs of other releases do not know all tables of the schema.
    suite = request.param.parent.name
    pair = (Ovsdb(session_directory, request.param, suite=suite), Ovsdb(session_directory, request.param, suite=suite))
    yield pair
    for server in pair:
        server.stop()


_pair = pytest.fixture(scope="session", params=oldest_and_newest("ovn-nb"), ids=_version, name="_pair")(_start_pair)
_ic_pair = pytest.fixture(scope="session", params=oldest_and_newest("ovn-ic-nb"), ids=_version, name="_ic_pair")(
    _start_pair
)


@pytest.fixture
def bench(_pair: tuple[Ovsdb, Ovsdb]) -> Bench:
    """Return an empty Northbound of each supported schema for the modules, and its twin for ovn-nbctl."""
    for server in _pair:
        server.wipe()
    return Bench(*_pair)


@pytest.fixture
def ic_bench(_ic_pair: tuple[Ovsdb, Ovsdb]) -> Bench:
    """Return an empty Interconnection Northbound for the modules, and its twin for ovn-ic-nbctl."""
    for server in _ic_pair:
        server.wipe()
    return Bench(*_ic_pair)


@pytest.fixture
def nb(directory: Path) -> Iterator[Ovsdb]:
    """Start a Northbound server of the installed release for one test, which may stop or damage it."""
    server = Ovsdb(directory, schemas("ovn-nb")[0])
    yield server
    server.stop()


@pytest.fixture
def sb(directory: Path) -> Iterator[Ovsdb]:
    """Start a Southbound server of the installed release for one test."""
    server = Ovsdb(directory, schemas("ovn-sb")[0])
    yield server
    server.stop()


@pytest.fixture(scope="session")
def ca(session_directory: Path) -> CertificateAuthority:
    """Return the CA that the servers and clients of the tests trust."""
    return CertificateAuthority(session_directory)
