# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random networks do what the model says that their definitions mean, also after slips and edits.

The long tests try new definitions each day. To choose them, set SEED to the first one and SEEDS to their number.
A failure is reduced to a small definition, which can take many minutes. To see the whole one at once, set REDUCE=no.
"""

from __future__ import annotations

import os
import time
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.meaning.generator import random_site
from ansible_collections.northbound.ovn.tests.support.meaning.judge import (
    ENGINES,
    judge,
    judge_all_senders,
    smallest_failure,
)
from ansible_collections.northbound.ovn.tests.support.meaning.network import Options
from ansible_collections.northbound.ovn.tests.support.meaning.running import judge_edits
from ansible_collections.northbound.ovn.tests.support.meaning.verdicts import Disagreement
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

pytestmark = pytest.mark.slow
# a dual-stack network, two peers, and an IPv4 network with a preview
FIXED_SEEDS = (4, 8, pytest.param(15, marks=pytest.mark.nightly))
FIXED_EDIT_SEEDS = (22, 23)  # a forward after the loss of a floating IP, and a new address of a peer's router
_COUNT = int(os.environ.get("SEEDS") or 10)
_FIRST = int(os.environ.get("SEED") or time.time() // (24 * 3600) * _COUNT)  # the same in all workers of one day
NEW_SEEDS = range(_FIRST, _FIRST + _COUNT)


def fail(disagreements: list[Disagreement], definitions: list[Options]) -> None:
    lines = [f"{disagreement.engine}: {disagreement.description}" for disagreement in disagreements[:5]]
    pytest.fail("\n".join([*lines, yaml.safe_dump_all(definitions, default_flow_style=None)]), pytrace=False)


def assert_agreement(directory: Path, release: str, seed: int) -> None:
    definitions = random_site(seed)
    verdicts = judge(directory, release, definitions, seed)
    print(f"seed {seed}, OVN {release}: {dict(verdicts.counts)}")
    if verdicts.disagreements:
        first = verdicts.disagreements[0]
        if first.engine in ENGINES and os.environ.get("REDUCE") != "no":
            definitions = smallest_failure(directory, release, definitions, seed, first)
        fail(verdicts.disagreements, definitions)
    assert verdicts.counts["packets known"] > verdicts.counts["packets unknown"]


def assert_agreement_after_edits(directory: Path, release: str, seed: int) -> None:
    definitions = random_site(seed)
    verdicts = judge_edits(directory, release, definitions, seed)
    print(f"seed {seed}, OVN {release}: {dict(verdicts.counts)}")
    if verdicts.disagreements:
        fail(verdicts.disagreements, definitions)
    assert verdicts.counts["guests known"] > verdicts.counts["guests unknown"]


@pytest.mark.parametrize("seed", FIXED_SEEDS)
@pytest.mark.parametrize("release", suites())
def test_fixed_definitions(directory: Path, monkeypatch: pytest.MonkeyPatch, release: str, seed: int) -> None:
    install(release, monkeypatch)
    assert_agreement(directory, release, seed)


@pytest.mark.nightly
@pytest.mark.parametrize("seed", FIXED_EDIT_SEEDS)
@pytest.mark.parametrize("release", suites())
def test_fixed_edits(directory: Path, release: str, seed: int) -> None:
    assert_agreement_after_edits(directory, release, seed)


@pytest.mark.nightly
def test_floating_ip_for_a_backend_that_has_connected_to_itself(directory: Path) -> None:
    assert_agreement_after_edits(directory, list(suites())[-1], 7004)


@pytest.mark.nightly
@pytest.mark.parametrize("seed", NEW_SEEDS)
@pytest.mark.parametrize("release", suites())
def test_new_definitions(directory: Path, monkeypatch: pytest.MonkeyPatch, release: str, seed: int) -> None:
    install(release, monkeypatch)
    assert_agreement(directory, release, seed)


@pytest.mark.nightly
@pytest.mark.parametrize("seed", NEW_SEEDS)
@pytest.mark.parametrize("release", suites())
def test_new_edits(directory: Path, release: str, seed: int) -> None:
    assert_agreement_after_edits(directory, release, seed)


@pytest.mark.nightly
@pytest.mark.parametrize("seed", range(50))
def test_who_can_reach_a_workload(directory: Path, monkeypatch: pytest.MonkeyPatch, seed: int) -> None:
    release = list(suites())[-1]
    install(release, monkeypatch)
    definitions = random_site(seed)
    verdicts = judge_all_senders(directory, release, definitions, seed)
    if verdicts.disagreements:
        fail(verdicts.disagreements, definitions)
    assert verdicts.counts["senders known"]
