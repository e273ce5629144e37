# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hashes of what a network's last change wrote: they keep manual edits visible, and are invisible themselves."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.integration.manage.network.test_network_changes import (
    BANK,
    GUARDED,
    HUB,
    ROW_LINE,
    WEB_3,
    edited,
    run,
)
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_site, shop, team
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.runner import run_module

NETWORK = edited(BANK, GUARDED)
UNRELATED_EDITS = [
    {"workloads/x-1": {"subnet": "db", "groups": ["db"], "address": ["10.2.0.6", "fd00:2::6"]}},
    {"security_groups/db/0/ports": [5433]},
    {"subnets/apps": {"cidr": "10.4.0.0/24"}},
]
HASH_ROW = ["name", "==", "northbound.ovn:hashes:shop"]


class Holder(NamedTuple):
    table: str
    option: str
    column: str


HOLDERS = {
    "ACL": Holder("Port_Group", "port_groups", "acls"),
    "Logical_Router_Policy": Holder("Logical_Router", "logical_routers", "policies"),
}


class Rule(NamedTuple):
    table: str
    parent: str
    priority: int
    match: str

    def is_in(self, line: str) -> bool:
        label = f" {self.priority} {self.match} in {self.parent}:"
        return line.startswith(f"+ {self.table} ") and label in line.replace(" apply_after_lb", "")


@pytest.fixture
def site(nb: Ovsdb, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(nb, sb)


def rules_in(result: dict[str, Any]) -> Iterator[Rule]:
    for table, holder in HOLDERS.items():
        for parent in result["document"][holder.option]:
            for row in parent.get(holder.column, ()):
                yield Rule(table, parent["name"], row["priority"], row["match"])


def delete(nb: Ovsdb, rule: Rule) -> None:
    holder = HOLDERS[rule.table]
    rows = nb.rows(rule.table, ["priority", "==", rule.priority], ["match", "==", rule.match])
    mutation = [holder.column, "delete", ["set", [row["_uuid"] for row in rows]]]
    nb.transact(
        {"op": "mutate", "table": holder.table, "where": [["name", "==", rule.parent]], "mutations": [mutation]}
    )


def hidden_rules(site: Networks, deleted: set[Rule]) -> Iterator[Rule]:
    """Return the rules that an unrelated edit would restore without a line."""
    for edits in UNRELATED_EDITS:
        result = run(site, edited(NETWORK, edits), check=True)
        for rule in deleted.intersection(rules_in(result)):
            if not any(map(rule.is_in, result["changes"])):
                yield rule


def row_lines(result: dict[str, Any]) -> list[str]:
    return list(filter(ROW_LINE.match, result["changes"]))


def hashes(nb: Ovsdb) -> dict[str, str]:
    return dict(nb.row("Copp", HASH_ROW)["external_ids"][1])


def test_all_restored_rules_are_listed(site: Networks) -> None:
    run(site, HUB)
    rules = set(rules_in(run(site, NETWORK)))
    assert len(rules) > 30
    for rule in rules:
        delete(site.nb, rule)
    assert list(hidden_rules(site, rules)) == []


@pytest.mark.nightly
def test_each_restored_rule_is_listed(site: Networks) -> None:
    run(site, HUB)
    hidden: list[Rule] = []
    for rule in set(rules_in(run(site, NETWORK))):
        delete(site.nb, rule)
        hidden += hidden_rules(site, {rule})
        run(site, NETWORK)
    assert hidden == []


def test_references_that_a_peer_has_written(site: Networks) -> None:
    """The peer consents last, so the network's own hashes lack these references."""
    run(site, NETWORK)
    assert row_lines(run(site, HUB)) == []
    assert row_lines(run(site, edited(NETWORK, {"peers": None}), check=True)) == []
    site.nb.ctl("ls-lb-del", "shop-web", "hub-dir", "--", "ls-lb-del", "hub-main", "shop-cache")
    assert row_lines(run(site, edited(NETWORK, {"workloads/web-3": WEB_3}))) == [
        "~ Logical_Switch hub-main: load_balancer with shop-cache",
        "~ Logical_Switch shop-web: load_balancer with hub-dir",
    ]


def test_value_that_is_no_longer_managed_elsewhere(site: Networks) -> None:
    elsewhere = {"managed_elsewhere": ["Logical_Switch_Port.tag_request"]}
    run(site, BANK)
    site.nb.ctl("set", "Logical_Switch_Port", "db-1", "tag_request=7")
    assert row_lines(run(site, {**edited(BANK, {"workloads/web-3": WEB_3}), **elsewhere})) == []
    assert row_lines(run(site, BANK)) == ["~ Logical_Switch_Port db-1 in shop-db: tag_request unset (was 7)"]


def test_hashes_are_invisible(site: Networks) -> None:
    results = [run(site, shop()), run(site, shop(workloads={"db-1": None})), site.undo("shop"), site.export()]
    results.append(run_module("topology_info", {"remotes": site.nb.remotes, "owner": "shop"}))
    for result in results:
        shown = [result.get(key) for key in ("diff", "changes", "counts", "document", "copps")]
        assert "copp" not in json.dumps(shown).lower()
    assert "hashes" not in json.dumps(site.nb.row("NB_Global")["external_ids"]).replace(str(site.nb.directory), "")
    run(site, {"name": "shop", "state": "absent"})
    assert not site.tables()


def test_rollback_restores_the_hashes(site: Networks) -> None:
    run(site, shop())
    before = hashes(site.nb)
    run(site, shop(workloads={"db-1": None}))
    assert hashes(site.nb) != before
    assert row_lines(site.undo("shop")) == []
    assert hashes(site.nb) == before


def test_network_and_backup_without_hashes(site: Networks) -> None:
    """This is what an earlier release has stored. The first change lists all rows, and so does its rollback."""
    run(site, BANK)
    site.nb.transact({"op": "delete", "table": "Copp", "where": [HASH_ROW]})
    stamp = site.nb.stamp()
    assert not run(site, BANK)["changed"]
    assert site.nb.stamp() == stamp

    larger = edited(BANK, {"workloads/web-3": WEB_3})
    first = run(site, larger)
    assert "+ Logical_Switch_Port web-3 in shop-web" in "".join(row_lines(first))
    assert row_lines(run(site, BANK, check=True)) == []

    backup = json.loads(Path(first["backup_file"]).read_text())
    del backup["backup"]["hashes"]
    backup["backup"]["wanted"] = ["5c1f09ab7be2"]
    Path(first["backup_file"]).write_text(json.dumps(backup))
    assert "- Logical_Switch_Port web-3 in shop-web" in "".join(row_lines(site.undo("shop")))
    assert not site.nb.rows("Copp", HASH_ROW)
    assert not run(site, BANK)["changed"]


def test_first_change_after_an_upgrade_lists_all_rows(site: Networks) -> None:
    run(site, BANK)
    version = yaml.safe_load((ROOT / "galaxy.yml").read_text())["version"]
    assert hashes(site.nb)["releases"].split()[0] == version, "update COLLECTION_VERSION in ownership/hashes.py"
    site.nb.ctl("set", "Copp", site.nb.row("Copp", HASH_ROW)["_uuid"][1], "external_ids:releases=older")
    assert row_lines(run(site, edited(BANK, {"workloads/web-3": WEB_3})))
    assert not row_lines(run(site, BANK))


def test_small_change_rewrites_few_hashes(site: Networks) -> None:
    def network(count: int) -> dict[str, Any]:
        return team("shop", workloads={f"vm-{number}": {"groups": ["db"]} for number in range(count)})

    run(site, network(100))
    before = hashes(site.nb)
    run(site, network(101))
    assert len(hashes(site.nb).items() - before.items()) < 30 < len(before) / 30
