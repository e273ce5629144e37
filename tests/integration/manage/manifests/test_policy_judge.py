# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Under random NetworkPolicies, real packets pass exactly where network-config-analyzer says so.

It shares no code with the translation.

`make judge` runs for longer. RELEASE selects the release, MINUTES the time, and SEED the first seed.
"""

from __future__ import annotations

import os
import time
from itertools import count
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups import text
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests import network_policy, selectors
from ansible_collections.northbound.ovn.tests.support.judges.policies import Generator
from ansible_collections.northbound.ovn.tests.support.sandboxes import install
from ansible_collections.northbound.ovn.tests.support.traffic.pod_packets import differences

RELEASE = os.environ.get("RELEASE") or "25.03"
MINUTES = float(os.environ.get("MINUTES") or 0)
SEED = int(os.environ.get("SEED") or 1)
SEEDS, SAMPLE = (3, 4), 150  # without MINUTES: a set of each IP version, and the connections of each


@pytest.mark.nightly
def test_packets_agree_with_the_analyzer(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    install(RELEASE, monkeypatch)
    begin = time.monotonic()
    answers: list[bool] = []
    for seed in count(SEED) if MINUTES else SEEDS:
        if MINUTES and time.monotonic() - begin > MINUTES * 60:
            break
        generator = Generator(seed)
        case = generator.case(directory, None if MINUTES else SAMPLE)
        found = differences([case])
        assert not found, "\n".join(
            [*found[:20], yaml.safe_dump_all(generator.policies, default_flow_style=None, width=160)]
        )
        answers += case.allowed.values()
    print(
        f"OVN {RELEASE}: {len(answers)} connections, {sum(answers)} of them allowed, as the analyzer says", flush=True
    )
    assert {*answers} == {True, False}


_BLOCK, _ISOLATION = network_policy._block, text.isolation
# What is replaced, and a seed that shows it.
FAULTS: dict[str, tuple[Any, str, Any, int]] = {
    "protocol": (
        selectors.LabeledPort,
        "number",
        lambda self, name, protocol: next((n for key, n in self.ports.items() if key[0] == name), None),
        3,
    ),
    "except": (network_policy, "_block", lambda given, *more: _BLOCK({"cidr": given["cidr"]}, *more), 8),
    "range": (text, "port_range", lambda field, first, last: f"{field} == {first}", 3),
    "isolation": (text, "isolation", lambda *given: _ISOLATION(*given)[:1], 3),
}


@pytest.mark.slow
@pytest.mark.parametrize(
    "fault", [pytest.param(fault, marks=() if fault == "protocol" else pytest.mark.nightly) for fault in FAULTS]
)
def test_judge_finds_a_broken_translation(fault: str, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    install(RELEASE, monkeypatch)
    owner, name, broken, seed = FAULTS[fault]
    monkeypatch.setattr(owner, name, broken)
    most = SAMPLE if fault == "protocol" else None  # the short run must find this one
    assert differences([Generator(seed).case(directory, most)])
