# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random networks do what the model says that their definitions mean.

The long tests try new definitions each day. To choose them, set SEED to the first one and SEEDS to their number.
"""

from __future__ import annotations

import os
import time
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.meaning.generator import random_site
from ansible_collections.northbound.ovn.tests.support.meaning.judge import judge, smallest_failure
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

pytestmark = pytest.mark.slow
FIXED_SEEDS = (7, 1159)
_COUNT = int(os.environ.get("SEEDS") or 10)
_FIRST = int(os.environ.get("SEED") or time.time() // (24 * 3600) * _COUNT)  # the same in all workers of one day


def assert_agreement(directory: Path, release: str, seed: int) -> None:
    definitions = random_site(seed)
    verdicts = judge(directory, release, definitions, seed)
    print(f"seed {seed}, OVN {release}: {dict(verdicts.counts)}")
    if verdicts.disagreements:
        first = verdicts.disagreements[0]
        smallest = smallest_failure(directory, release, definitions, seed, first)
        pytest.fail(f"{first.engine}: {first.description}\n{yaml.safe_dump_all(smallest, default_flow_style=None)}")
    assert verdicts.counts["packets known"] > verdicts.counts["packets unknown"]


@pytest.mark.parametrize("seed", FIXED_SEEDS)
@pytest.mark.parametrize("release", suites())
def test_fixed_definitions(directory: Path, monkeypatch: pytest.MonkeyPatch, release: str, seed: int) -> None:
    install(release, monkeypatch)
    assert_agreement(directory, release, seed)


@pytest.mark.nightly
@pytest.mark.parametrize("seed", range(_FIRST, _FIRST + _COUNT))
@pytest.mark.parametrize("release", suites())
def test_new_definitions(directory: Path, monkeypatch: pytest.MonkeyPatch, release: str, seed: int) -> None:
    install(release, monkeypatch)
    assert_agreement(directory, release, seed)
