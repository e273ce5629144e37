# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""apply and drift give one verdict about the rules of others, and their command removes the rule."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import add_site, shop
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns

MISMATCH = "The Northbound does not match the documents."
OTHER_GROUP = "pg-add debug db-1 -- acl-add debug to-lport 1500 tcp allow"


@pytest.fixture
def runs(nb: Ovsdb, sb: Ovsdb, directory: Path) -> RepositoryRuns:
    add_site(sb)
    runs = RepositoryRuns(nb, sb, directory)
    runs.commit(shop())
    runs.apply()
    return runs


@pytest.mark.parametrize(
    "command",
    [
        "acl-add shop_sg_db to-lport 1500 tcp.dst==5432 allow-related",
        "lr-policy-add shop 2000 ip6 allow",
        "lr-route-add shop 172.16.0.0/16 192.0.2.1",
        "acl-add public to-lport 1500 tcp drop",
        OTHER_GROUP,
    ],
)
def test_one_verdict(nb: Ovsdb, runs: RepositoryRuns, command: str) -> None:
    nb.ctl(*command.split())
    verdict, heading, row = runs.drift(fails=MISMATCH).lines
    assert runs.apply().lines[:3] == [verdict, heading, row]
    nb.ctl(*row.partition(": ovn-nbctl ")[2].split())
    runs.drift()
    assert runs.apply().lines[0] == "The Northbound matches the documents: no change."


def test_verdict_after_a_change(nb: Ovsdb, runs: RepositoryRuns) -> None:
    nb.ctl(*OTHER_GROUP.split())
    runs.commit(shop(workloads={"web-2": {"subnet": "web", "groups": ["web"]}}))
    assert MISMATCH in runs.apply(check=True).lines
    assert MISMATCH in runs.apply().lines
    assert MISMATCH not in runs.apply(trusted=["debug"]).lines
