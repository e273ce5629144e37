# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run of the apply playbook names the manual edits that it undoes, and nothing else."""

from __future__ import annotations

import random
import shutil
from pathlib import Path
from typing import Any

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
        ("set Logical_Switch_Port web-1 tag_request=7", "tag_request of Logical_Switch_Port web-1"),
        ("lsp-set-port-security db-1", "port_security of Logical_Switch_Port db-1"),
        ("acl-del shop_sg_db", "the removal of ACL"),
        ("ls-lb-del shop-db shop-website", "load_balancer of Logical_Switch shop-db"),
        ("remove DNS {dns} records db-1", "records of DNS shop"),
    ],
)
def test_edit_beside_another_change(nb: Ovsdb, sb: Ovsdb, directory: Path, command: str, words: str) -> None:
    add_site(sb)
    runs = RepositoryRuns(nb, sb, directory)
    runs.commit(shop())
    runs.apply()
    nb.ctl(*command.format(dns=nb.row("DNS")["_uuid"][1]).split())
    shutil.rmtree(runs.backups)  # as on another central host
    runs.commit(shop(workloads={"web-2": {"subnet": "web"}}))
    runs.apply()
    (warning,) = undone(runs)
    assert words in warning
    assert "web-2" not in warning


def test_edits_in_a_topology_document(nb: Ovsdb, sb: Ovsdb, directory: Path) -> None:
    def document(mtu: str) -> dict[str, Any]:
        acl = {"direction": "to-lport", "priority": 1000, "match": "tcp.dst == 23", "action": "drop"}
        switch = {"name": "lab", "ports": [{"name": "lab-1"}], "acls": [acl], "external_ids": {"mtu": mtu}}
        return {"logical_switches": [switch], "address_sets": [{"name": "unowned", "addresses": ["10.0.0.1"]}]}

    nb.ctl("create", "Address_Set", "name=unowned")
    runs = RepositoryRuns(nb, sb, directory)
    for mtu in ("1400", "1500"):
        runs.documents["lab"] = document(mtu)
        runs.apply(only_own=False)
        assert not undone(runs)
    for command in (
        "acl-del lab",
        "set Logical_Switch_Port lab-1 tag_request=7",
        "clear Address_Set unowned addresses",
    ):
        nb.ctl(*command.split())
    runs.documents["lab"] = document("9000")
    runs.apply(only_own=False)
    (warning,) = undone(runs)
    assert (
        "addresses of Address_Set unowned, tag_request of Logical_Switch_Port lab-1, "
        "the removal of ACL to-lport 1000 tcp.dst == 23;"
    ) in warning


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
