# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures for all tests. The database servers of `bench` start once, and are empty at the start of each test."""

from __future__ import annotations

import gc
import json
import os
import shutil
import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.fakes.resolver import Resolver, replaced_resolver
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.pauses import random_pauses
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, oldest_and_newest, schemas
from ansible_collections.northbound.ovn.tests.support.project.parts import PARTS, select
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority
from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers

# tools/test takes the profile "few", and "same" at night.
# No time limits for generated cases: a busy machine is not a defect.
settings.register_profile("local", deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.register_profile("same", settings.get_profile("local"), derandomize=True)
settings.register_profile("few", settings.get_profile("same"), max_examples=30)
settings.register_profile("long", settings.get_profile("local"), max_examples=3000)
settings.load_profile(os.environ.get("HYPOTHESIS_PROFILE", "local"))
if settings().derandomize:
    # Hypothesis also draws the constants of imported source files, so the values would depend on the earlier tests of a
    # worker. It has no setting for this.
    providers.is_local_module_file = lambda path: False

# The releases must not depend on what an earlier run has downloaded.
os.environ.setdefault("OVN_SUITES", "bookworm trixie")
gc.set_threshold(50_000)

# The playbooks of the tests cache compiled code, as tools/env does with other code.
if sys.pycache_prefix:
    os.environ["PYTHONPATH"] = str(ROOT / "tools/startup")
    Path(sys.pycache_prefix, "archives").mkdir(parents=True, exist_ok=True)


def pytest_addoption(parser: pytest.Parser) -> None:
    text = "the part of the tests to run; tests/support/project/parts.py describes each"
    parser.addoption("--part", choices=list(PARTS), default="all", help=text)
    text = "pause random daemons of the tests for up to half a second, so that races appear"
    parser.addoption("--pause-daemons", action="store_true", help=text)


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Select the tests of `--part`."""
    chosen = select(config.getoption("part"), items)
    config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
    items[:] = [item for item in items if item in chosen]


def pytest_collection_finish() -> None:
    """Keep the garbage collector from searching all collected tests again and again."""
    gc.freeze()


@pytest.fixture(scope="session", autouse=True)
def _pause_daemons(request: pytest.FixtureRequest) -> Iterator[None]:
    """Run the pauses of `--pause-daemons`."""
    with ExitStack() as stack:
        if request.config.getoption("pause_daemons"):
            stack.enter_context(random_pauses())
        yield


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


@pytest.fixture
def resolver() -> Iterator[Resolver]:
    """The host names that the test's process can resolve."""
    with replaced_resolver() as replacement:
        yield replacement
