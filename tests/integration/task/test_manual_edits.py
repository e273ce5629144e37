# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run of the apply playbook names the manual edits that it undoes, and nothing else."""

from __future__ import annotations

import random
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.generators.network_edits import RUNNING, edits
from ansible_collections.northbound.ovn.tests.support.network_databases import add_gateways, add_site, shop
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns


def undone(runs: RepositoryRuns) -> list[str]:
    return [warning for warning in runs.warnings if "undoes a manual edit" in warning]


@pytest.mark.parametrize(
    ("command", "words"),
    [
        ("lsp-set-enabled web-1 disabled", "enabled of Logical_Switch_Port web-1"),
        ("lsp-set-port-security db-1", "port_security of Logical_Switch_Port db-1"),
        ("acl-del shop_sg_db", "the removal of ACL"),
    ],
)
def test_edit_beside_another_change(nb: Ovsdb, sb: Ovsdb, directory: Path, command: str, words: str) -> None:
    add_site(sb)
    runs = RepositoryRuns(nb, sb, directory)
    runs.commit(shop())
    runs.apply()
    nb.ctl(*command.split())
    runs.commit(shop(workloads={"web-2": {"subnet": "web"}}))
    runs.apply()
    (warning,) = undone(runs)
    assert words in warning
    assert "web-2" not in warning


@pytest.mark.parametrize("count", [8, pytest.param(None, marks=pytest.mark.nightly)])
def test_edit_of_the_document_is_not_manual(nb: Ovsdb, sb: Ovsdb, directory: Path, count: int | None) -> None:
    add_gateways(sb, "h1", "h2")
    runs = RepositoryRuns(nb, sb, directory)
    of_shop = [edit for edit in edits() if edit.definition["name"] == "shop"]
    for edit in random.Random(0).sample(of_shop, count or len(of_shop)):
        for definition in (RUNNING, edit.definition):
            runs.commit(definition)
            runs.apply(fails=None)
            assert not undone(runs), edit.title
