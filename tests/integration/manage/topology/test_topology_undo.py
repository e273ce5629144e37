# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backups and rollbacks of documents, reviewed changes, sites, and the history."""

from __future__ import annotations

import json
import stat
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history import record
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership import journal
from ansible_collections.northbound.ovn.tests.support.generators.documents import Document
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.steps import Bench, ctl
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT


def switch(*ports: Any, name: str = "web", **options: Any) -> Document:
    return {
        "logical_switches": [
            {"name": name, "ports": [{"name": port} if isinstance(port, str) else port for port in ports], **options}
        ]
    }


@pytest.fixture
def shop(directory: Path) -> dict[str, Any]:
    return {"owner": "shop", "backup": True, "backup_dir": str(directory / "backups")}


def apply(
    bench: Bench, task: dict[str, Any], document: Document | None = None, check: bool = False, **options: Any
) -> dict[str, Any]:
    given = {} if document is None else {"document": document}
    return bench.module("topology", {**task, **given, **options}, check=check, warnings=True)


def names(bench: Bench, table: str = "Logical_Switch_Port") -> list[str]:
    return sorted(row["name"] for row in bench.db.rows(table))


def test_undo_only_goes_back(bench: Bench, shop: dict[str, Any]) -> None:
    bench.refused("topology", {**shop, "undo": True}, 'no change of "shop" is recorded')
    apply(bench, shop, switch("a", "b"), exact=True)
    bench.refused("topology", {**shop, "owner": "shpo", "undo": True}, "Owners with a change: shop")
    ctl(
        bench.db,
        [
            "set Logical_Switch_Port a external_ids:vm=1 enabled=true",
            "set Logical_Switch_Port b external_ids:vm=2 addresses=nonsense",
        ],
    )
    before = bench.export()
    later = switch({"name": "a", "enabled": False, "external_ids": {"ticket": "1"}}, "c")
    assert "backup_file" not in apply(bench, shop, later, check=True, exact=True)
    file = Path(apply(bench, shop, later, exact=True)["backup_file"])
    assert [stat.S_IMODE(path.stat().st_mode) for path in (file, file.parent)] == [0o600, 0o700]
    after = bench.export()
    assert "backup_file" not in apply(bench, shop, later, exact=True)
    predicted = apply(bench, shop, check=True, undo=True)
    assert bench.export() == after
    undone = apply(bench, shop, undo=True, digest=predicted["digest"])
    assert undone["diff"] == predicted["diff"]
    assert bench.export() == before
    for check in (True, False):
        repeated = apply(bench, shop, check=check, undo=True)
        assert (repeated["changed"], repeated["already_undone"]) == (False, True)
    assert bench.export() == before
    apply(bench, shop, src=undone["backup_file"], exact=True)
    assert bench.export() == after
    ctl(bench.db, ["set Logical_Switch_Port a external_ids:vm=3"])
    apply(bench, shop, src=str(file), exact=True)
    apply(bench, shop, switch("a", "b"), exact=True)
    assert [bench.db.ctl("get", "Logical_Switch_Port", port, "external_ids:vm").strip() for port in "ab"] == [
        '"3"',
        '"2"',
    ], "these keys are not the owner's"
    bench.refused("topology", {"owner": "bank", "exact": True, "src": str(file)}, 'a backup of "shop"')


def test_undo_restores_rows_of_others(bench: Bench, shop: dict[str, Any]) -> None:
    port = {
        "name": "wan",
        "mac": "02:00:00:00:00:01",
        "networks": ["192.0.2.1/24"],
        "gateway_chassis": [{"chassis_name": "h1", "priority": 1}],
    }
    apply(
        bench,
        {"owner": "provider"},
        {**switch("uplink", name="public"), "logical_routers": [{"name": "core", "ports": [port]}]},
    )
    apply(
        bench,
        shop,
        {"load_balancers": [{"name": "www", "routers": ["core"]}], "port_groups": [{"name": "g", "ports": ["uplink"]}]},
        exact=True,
        only_own=False,
    )
    before = bench.export()
    later = {
        **switch("mine", name="public", other_config={"mcast_snoop": "true"}),
        "nb_global": {"name": "other", "options": {"a": "b"}},
        "logical_routers": [{"name": "core", "ports": [{"name": "wan", "peer": "x", "gateway_chassis": []}]}],
    }
    apply(bench, shop, later, exact=True, prune_limit="100%", only_own=False)
    apply(bench, shop, undo=True)
    assert bench.export() == before


def test_journal_remembers_a_rollback(bench: Bench, shop: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(journal, "MOST", 3)
    apply(bench, shop, switch("a"), exact=True)
    apply(bench, shop, undo=True)
    for number in range(4):
        apply(bench, {"owner": f"other-{number}"}, switch(name=f"other-{number}"))
    assert apply(bench, shop, undo=True)["already_undone"]


def test_undo_keeps_adopted_rows_and_later_states(bench: Bench, shop: dict[str, Any]) -> None:
    ctl(
        bench.db,
        ["ls-add web", "lsp-add web a", "lsp-set-addresses a unknown", "lsp-set-options a requested-chassis=h1"],
    )
    group = {"ha_chassis_groups": [{"name": "g", "ha_chassis": [{"chassis_name": "h1", "priority": 20}]}]}
    apply(bench, shop, group)
    ctl(bench.db, ['set HA_Chassis {HA_Chassis} priority=0 external_ids:\\"northbound.ovn:drain\\"="drained 20 0"'])
    apply(
        bench, shop, {**group, **switch("a")}, exact=True, adopt=True, managed_elsewhere=["options:requested-chassis"]
    )
    ctl(bench.db, ["set HA_Chassis {HA_Chassis} priority=20 external_ids={}", "lsp-set-options a requested-chassis=h2"])
    apply(bench, shop, undo=True)
    port = bench.db.row("Logical_Switch_Port")
    assert (port["addresses"], port["options"][1], bench.db.row("HA_Chassis")["priority"]) == (
        "unknown",
        [["requested-chassis", "h2"]],
        20,
    )


def test_undo_leaves_rows_that_have_a_new_owner(bench: Bench, shop: dict[str, Any]) -> None:
    given = {"name": "b", "addresses": ["unknown"]}
    apply(bench, shop, switch("a", given), exact=True)
    apply(bench, shop, switch({"name": "a", "enabled": False}, given), exact=True)
    bench.module(
        "logical_switch_port", {"name": "b", "addresses": [], "external_ids": {"northbound.ovn:owner": "bank"}}
    )
    undone = apply(bench, shop, undo=True)
    assert list(undone["diff"]["after"]["logical_switches"]["web"]["ports"]) == ["a"]
    assert "Logical_Switch_Port b of bank" in str(undone["warnings"])


def test_undo_of_new_names(bench: Bench, shop: dict[str, Any]) -> None:
    rules = [{"direction": "to-lport", "priority": 1, "match": "ip4", "action": "drop"}]
    apply(bench, shop, switch("a", acls=rules), exact=True)
    assert "warnings" not in apply(bench, shop, switch("a", name="app", acls=rules), exact=True, prune_limit=2), (
        "the ACL is created again"
    )
    apply(bench, {"owner": "bank"}, switch("theirs", name="app"))
    before = bench.export()
    apply(bench, shop, switch("a", name="new", uuid=bench.db.row("Logical_Switch")["_uuid"][1], acls=rules), exact=True)
    apply(bench, shop, undo=True)
    assert bench.export() == before


def test_backup_files(bench: Bench, shop: dict[str, Any], directory: Path) -> None:
    task = {**shop, "owner": "../a/b", "backup_keep": 2}
    files = [Path(apply(bench, task, switch(*"abc"[:number]), batch=1)["backup_file"]) for number in (1, 2, 3)]
    assert sorted((directory / "backups").glob("*/*")) == files[1:]
    bench.refused(
        "topology", {**task, "undo": True, "backup_dir": str(directory / "elsewhere")}, "no backup in", str(files[2])
    )
    apply(bench, {"owner": "../a/b"}, switch("d"), user="eve", prune=False)
    bench.refused("topology", {**task, "undo": True}, "by eve, was made without backup", "`backup: true`")
    (directory / "backups").chmod(0o777)
    bench.refused("topology", {**task, "document": switch("e")}, "backup_dir: other users can write")
    (directory / "file").touch()
    bench.refused(
        "topology", {**task, "document": switch("e"), "backup_dir": str(directory / "file")}, "backup_dir: cannot write"
    )


def test_failed_wait_returns_the_backup(bench: Bench, shop: dict[str, Any]) -> None:
    failed = bench.module(
        "topology", {**shop, "document": switch("a"), "wait": "sb", "timeout": EXPIRING_TIMEOUT}, fails="timeout"
    )
    assert json.loads(Path(failed["backup_file"]).read_text())["backup"]["owner"] == "shop"


def test_digest_refuses_another_change(bench: Bench, shop: dict[str, Any]) -> None:
    apply(bench, shop, switch("a", "b"), exact=True)
    later = switch({"name": "a", "addresses": ["unknown"], "external_ids": {"ticket": "1"}}, "b", "c")
    task = {**shop, "exact": True, "digest": apply(bench, shop, later, check=True, exact=True)["digest"]}
    bench.refused(
        "topology", {**task, "document": switch("a", "b", "c")}, "digest", "nothing was written", code="conflict"
    )
    bench.refused("topology", {**task, "document": later, "digest": ""}, "digest: has no value")
    bench.refused("topology", {**task, "document": later, "digest": "1234"}, 'digest: "1234" is not valid')
    ctl(bench.db, ["set Logical_Switch_Port b tag_request=7"])
    bench.refused("topology", {**task, "document": later, "batch": 1}, "1 created, 2 changed, 0 removed")
    ctl(bench.db, ["clear Logical_Switch_Port b tag_request", "set Logical_Switch_Port a up=true external_ids:vm=1"])
    later["logical_switches"][0]["ports"].reverse()
    assert [apply(bench, task, later)["changed"] for dummy in range(2)] == [True, False]
    assert len(list(Path(shop["backup_dir"]).glob("*/*"))) == 2


def test_site(bench: Bench) -> None:
    task = {"site": "paris", "document": switch("a")}
    bench.refused("topology", task, 'is for "paris", but this Northbound has no name', "nb_global")
    bench.module("nb_global", {"name": "oslo"})
    bench.refused("topology", task, 'is that of "oslo"')
    assert bench.module("topology", {**task, "site": "oslo"})["changed"]


def test_history(bench: Bench, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(journal, "MOST", 3)
    monkeypatch.setattr(journal, "MOST_OF_OWNER", 2)
    monkeypatch.setenv("SUDO_USER", "ada")
    for document in (switch(name="old"), {}):
        apply(bench, {"owner": "gone", "prune": True, "backup": False}, document)
    apply(bench, {"owner": "bank"}, switch(name="bank"), user="bob")
    done = [apply(bench, {"owner": "shop", "prune": False}, switch(port), comment=f"commit {port}") for port in "abcc"]
    changes = bench.module("topology_history_info", {})["changes"]
    assert [(one["owner"], one["user"], one["comment"]) for one in changes] == [
        ("shop", "ada", "commit c"),
        ("shop", "ada", "commit b"),
        ("bank", "bob", ""),
    ]
    assert (changes[0]["digest"], changes[0]["counts"]) == (done[2]["digest"], done[2]["counts"])
    assert bench.module("topology_history_info", {"owner": "bank", "limit": 1})["changes"] == changes[2:]
    assert "ansible" in bench.db.file.read_text().partition("of shop: commit c (user ada)")[0][-50:]
    assert "gone" not in str(bench.db.row("NB_Global"))
    assert bench.module("nb_global", {"external_ids": {}})["changed"] is False


@pytest.mark.parametrize("has_earlier_change", [False, True])
def test_run_plans_again_after_another_of_its_owner(
    bench: Bench, monkeypatch: pytest.MonkeyPatch, has_earlier_change: bool
) -> None:
    task = {"owner": "shop", "prune": True}
    bench.db.wipe(init=has_earlier_change)
    apply(bench, task, switch(name="old") if has_earlier_change else {})
    review = record.Record.review

    def interrupted(*arguments: Any) -> None:
        monkeypatch.undo()
        bench.module("topology", {"owner": "shop", "prune": False, "document": switch(name="other")})
        review(*arguments)

    monkeypatch.setattr(record.Record, "review", interrupted)
    apply(bench, task, switch(name="last"))
    assert names(bench, "Logical_Switch") == ["last"]


@pytest.fixture(params=list(suites()))
def site(request: pytest.FixtureRequest, directory: Path) -> Iterator[Site]:
    running = Site(directory, request.param)
    yield running
    running.stop()


def test_moved_ports_keep_their_rows(site: Site, shop: dict[str, Any]) -> None:
    def run(**options: Any) -> dict[str, Any]:
        return run_module(
            "topology",
            {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes, "wait": "sb", **shop, **options},
            warnings=True,
        )

    def network(name: str, others: list[Document]) -> Document:
        link = {
            "name": "wan",
            "mac": "02:00:00:00:00:01",
            "networks": ["192.0.2.1/24"],
            "gateway_chassis": [{"chassis_name": "h1"}],
        }
        return {
            "logical_switches": [{"name": name, "ports": [{"name": "vm"}]}, *others],
            "logical_routers": [{"name": name, "ports": [link]}, *others],
        }

    def datapaths() -> list[str]:
        names = {row["_uuid"][1]: dict(row["external_ids"][1])["name"] for row in site.sb.rows("Datapath_Binding")}
        return [
            names[site.sb.row("Port_Binding", ["logical_port", "==", port])["datapath"][1]] for port in ("vm", "wan")
        ]

    run(document=network("a", [{"name": "b"}]), exact=True)
    site.nb.ctl("pg-add", "theirs", "vm", "--", "set", "Logical_Switch_Port", "vm", "external_ids:vm=1")
    before = run_module("topology_info", {"remotes": site.nb.remotes})["document"]
    for others in ([{"name": "a"}], []):
        moved = run(document=network("b", others), exact=True)
        assert [moved["diff"][side]["logical_switches"]["b"]["ports"]["vm"] for side in ("before", "after")] == [
            {"switch": "a"},
            {"switch": "b"},
        ]
        assert datapaths() == ["b", "b"]
        run(undo=True)
        assert datapaths() == ["a", "a"]
        assert run_module("topology_info", {"remotes": site.nb.remotes})["document"] == before


def test_dynamic_addresses_and_vlans_are_kept(site: Site, shop: dict[str, Any]) -> None:
    def run(*ports: str, **options: Any) -> dict[str, Any]:
        rows = [{"name": name, "addresses": ["dynamic"], "parent_name": "vm", "tag_request": 0} for name in ports]
        document = {"document": switch("vm", *rows, other_config={"subnet": "10.1.0.0/24"})} if ports else {}
        connection = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes, "wait": "sb"}
        return run_module(
            "topology",
            {**connection, **shop, "exact": True, "prune_limit": "100%", **document, **options},
            warnings=True,
        )

    def assigned() -> dict[str, Any]:
        site.settle()
        return {
            row["name"]: (row["dynamic_addresses"], row["tag"])
            for row in site.nb.rows("Logical_Switch_Port")
            if row["name"] != "vm"
        }

    for ports in (["old"], ["old", "a"], ["old", "a", "b"], ["a", "b"]):
        run(*ports)
    before = assigned()
    exported = run_module("topology_info", {"remotes": site.nb.remotes, "owner": "shop"})["document"]
    assert not run(document=exported)["changed"]
    run(document={})
    run(undo=True)
    assert assigned() == before
    run("a")
    for name in "cd":
        site.nb.ctl("--wait=sb", "lsp-add", "web", name, "vm", "0", "--", "lsp-set-addresses", name, "dynamic")
    taken = assigned()
    assert "which d has" in str(run(undo=True)["warnings"])
    after = assigned()
    assert after.items() >= taken.items()
    assert len({tag for _addresses, tag in after.values()}) == 4


def test_backups_that_another_group_can_replace(
    bench: Bench, shop: dict[str, Any], directory: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    backups = directory / "backups"
    backups.mkdir()
    backups.chmod(0o770)
    apply(bench, shop, switch("a"))
    monkeypatch.setattr("os.getegid", lambda: backups.stat().st_gid + 1)
    bench.refused("topology", {**shop, "document": switch("a", "b")}, "backup_dir: other users can write")
