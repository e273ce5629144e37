# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks that change at random: no address is given twice, none moves, and no check of topology finds a fault."""

from __future__ import annotations

import multiprocessing
import os
from concurrent.futures import ProcessPoolExecutor

import pytest
from ansible_collections.northbound.ovn.tests.support.generators.network_changes import flat, live
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import warning_texts
from ansible_collections.northbound.ovn.tests.support.steps import Bench

pytestmark = pytest.mark.generated
SEEDS = range(int(os.environ.get("NETWORK_SEEDS", "1")))


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.nightly
def test_random_changes_from_two_processes(bench: Bench, sb: Ovsdb, seed: int) -> None:
    add_site(sb)
    site = Networks(bench.db, sb)
    with ProcessPoolExecutor(2, multiprocessing.get_context("spawn")) as processes:
        lives = [*processes.map(live, [site.remotes] * 2, "ab", [seed] * 2)]
    shared = [
        word
        for _network, addresses in lives
        for words in addresses.values()
        for word in words
        if word.startswith(("192.", "198.", "2001:"))
    ]
    assert len(shared) == len(set(shared)) > 4
    assert not bench.module("address_conflict_info", {})["conflicts"]
    for network, addresses in lives:
        again = bench.module("network", {**site.remotes, **network}, warnings=True)
        assert (again["changed"], flat(again["addresses"])) == (False, addresses)
        assert not warning_texts(
            bench.module(
                "topology", {"owner": network["name"], "exact": True, "document": again["document"]}, warnings=True
            )
        )
    for network, _addresses in lives:
        site.apply({**network, "state": "absent"})
    assert not site.tables()
