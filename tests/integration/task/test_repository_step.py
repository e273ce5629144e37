# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs of apply and undo that concern several teams."""

from __future__ import annotations

import json
import os
import random
import re
from contextlib import closing
from copy import deepcopy
from itertools import permutations
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.apply import Guards, apply_network
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.parse import read_network
from ansible_collections.northbound.ovn.tests.support.fakes.cutting_proxy import Relay
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.steps import ctl
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

SEEDS = [
    pytest.param(seed, marks=() if seed == 0 else pytest.mark.nightly)
    for seed in range(int(os.environ.get("REPOSITORY_SEEDS", "2")))
]
CIDRS = {"blue": "10.1.0.0/24", "green": "198.18.0.0/24", "red": "10.3.0.0/24"}  # green is routed


@pytest.fixture(name="site")
def _site(nb: Ovsdb, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(nb, sb)


@pytest.fixture(name="runs")
def _runs(site: Networks, directory: Path) -> RepositoryRuns:
    return RepositoryRuns(site.nb, site.sb, directory)


def network(name: str, *peers: str, subnet: str = "main", **workloads: Any) -> dict[str, Any]:
    outside = "routed" if name == "green" else "nat"
    return team(
        name,
        uplink={**UPLINK, "addresses": "192.0.2.10-192.0.2.39"},
        subnets={subnet: {"cidr": CIDRS[name], "outside": outside, "groups": ["db"]}},
        workloads={f"{name}-1": {}, **workloads},
        load_balancers={"api": {"port": 80, "subnet": subnet, "to": {"workloads": [f"{name}-1"]}}},
        peers={peer: {"cidr": CIDRS[peer], "load_balancers": ["api"]} for peer in peers},
    )


def rows(site: Networks) -> dict[str, Any]:
    return {table: content for table, content in site.export().items() if table != "nb_global"}


def apply_and_undo(runs: RepositoryRuns, site: Networks, *networks: dict[str, Any]) -> None:
    runs.apply()
    before = rows(site)
    runs.commit(*networks)
    runs.apply(digests=runs.apply(check=True).artifacts["ovn_apply_digest"])
    runs.drift()
    runs.undo(*(definition["name"] for definition in networks))
    assert rows(site) == before
    assert runs.warnings == []


@pytest.mark.parametrize(("source", "target"), list(permutations(["blue", "red"])))
def test_workload_moves_with_its_address(runs: RepositoryRuns, site: Networks, source: str, target: str) -> None:
    cache = {"floating_ip": "192.0.2.20"}
    runs.commit(network(source, cache=cache), network(target))
    apply_and_undo(runs, site, network(source), network(target, cache=cache))


@pytest.mark.parametrize(("source", "target"), list(permutations(["blue", "red"])))
def test_running_workload_moves_in_one_run(runs: RepositoryRuns, site: Networks, source: str, target: str) -> None:
    runs.commit(network(source, cache={}), network(target))
    runs.apply()
    ctl(site.nb, ["set Logical_Switch_Port cache up=true"])
    runs.commit(network(source), network(target, cache={}))
    runs.apply(allow_interruptions=[f"{source}/cache"])
    assert not any("port_names_reused" in str(warning) for warning in runs.warnings)


def test_teams_exchange_workloads(runs: RepositoryRuns, site: Networks) -> None:
    cache = {"floating_ip": "192.0.2.20"}
    queue = {"floating_ip": "192.0.2.21"}
    runs.commit(network("blue", cache=cache), network("red", queue=queue))
    apply_and_undo(runs, site, network("blue", queue=queue), network("red", cache=cache))


@pytest.mark.parametrize("check", [True, False])
def test_two_teams_want_one_name(runs: RepositoryRuns, site: Networks, check: bool) -> None:
    runs.commit(network("blue", cache={}), network("red", cache={}))
    runs.apply('"cache" belongs to blue', check=check)
    assert not site.tables()


def test_teams_do_not_choose_each_others_pins(runs: RepositoryRuns, site: Networks) -> None:
    chosen = {name: site.apply(network(name), check=True)["uplink"]["address"] for name in ("blue", "red")}
    runs.commit(
        network("blue", www={"floating_ip": chosen["red"]}), network("red", mail={"floating_ip": chosen["blue"]})
    )
    runs.apply()
    runs.drift()


@pytest.mark.parametrize(("provider", "user"), list(permutations("ab")))
def test_document_needs_the_row_of_another(runs: RepositoryRuns, provider: str, user: str) -> None:
    runs.documents[provider] = {"load_balancers": [{"name": "shared"}]}
    runs.documents[user] = {"logical_switches": [{"name": "new", "load_balancer": ["shared"]}]}
    runs.apply()
    runs.documents[provider] = {}
    runs.apply('no Load_Balancer named "shared"', check=True, only_own=False)


def test_new_peers_get_no_warning(runs: RepositoryRuns, site: Networks) -> None:
    runs.commit(network("blue", "red"), network("red", "blue"))
    runs.apply()
    assert runs.warnings == []
    apply_and_undo(runs, site, network("blue"), network("red"))


@pytest.mark.parametrize("peer", [network("green"), network("green", "blue", subnet="apps")], ids=["left", "renamed"])
def test_undo_follows_the_peers_consent(runs: RepositoryRuns, peer: dict[str, Any]) -> None:
    original = network("blue", "green", www={"floating_ip": "auto"})
    for commit in ([original, network("green", "blue")], [network("blue", "green")], [peer]):
        runs.commit(*commit)
        runs.apply()
    runs.undo("blue", "green", fails="different runs")
    runs.undo("blue")
    assert runs.warnings == []
    runs.commit(original)
    runs.drift()


def test_undo_removes_a_new_peer_of_a_routed_network(runs: RepositoryRuns, site: Networks) -> None:
    runs.commit(network("green", "red"))
    apply_and_undo(runs, site, network("red", "green"))
    del runs.documents["red"]
    runs.drift()


def test_check_mode_writes_nothing(runs: RepositoryRuns, site: Networks) -> None:
    options = {"step": "write", "owners": ["blue"], "documents": {"blue": json.dumps(network("blue"))}}
    assert run_module("internal_repository_step", {**runs.options, **options}, check=True)["outcome"]["plans"][0][
        "changed"
    ]
    assert not site.tables()


def test_renamed_subnet_leaves_its_peer(runs: RepositoryRuns, site: Networks) -> None:
    runs.commit(network("blue", "red"), network("red", "blue"))
    apply_and_undo(runs, site, network("blue", subnet="apps"))


def test_part_of_a_reviewed_change(runs: RepositoryRuns) -> None:
    runs.commit(network("blue"), network("red"))
    runs.apply()
    runs.commit(network("blue", www={}), network("red", mail={}))
    digest = runs.apply(check=True).artifacts["ovn_apply_digest"]
    runs.commit(network("red"))
    runs.apply("only a part of the reviewed change", digests=digest)


def test_part_of_a_change_that_was_undone(runs: RepositoryRuns) -> None:
    runs.commit(network("blue"), network("red"))
    runs.apply()
    runs.commit(network("blue", www={}), network("red", mail={}))
    digest = runs.apply(check=True).artifacts["ovn_apply_digest"]
    runs.apply(digests=digest)
    runs.undo("blue", "red")
    runs.commit(network("red"))
    runs.apply("only a part of the reviewed change", digests=digest)


def test_only_directory_is_renamed(runs: RepositoryRuns) -> None:
    runs.commit(network("blue"))
    runs.apply()
    runs.documents = {"red": network("red")}
    runs.apply()
    assert "it is unknown whether they are left over" in runs.drift().lines[-1]


def test_check_finds_an_unusable_backup_directory(runs: RepositoryRuns) -> None:
    runs.commit(network("blue"))
    runs.backups.write_text("")
    runs.apply("backup_dir: cannot write", check=True)


@pytest.mark.parametrize("is_committed", [True, False])
def test_lost_reply(runs: RepositoryRuns, site: Networks, is_committed: bool) -> None:
    runs.documents = {owner: {"logical_switches": [{"name": owner}]} for owner in "ab"}
    socket = Path(site.nb.remotes[0].removeprefix("unix:"))
    with Relay(socket, cut_at=b'"insert"', forward=is_committed) as relay:
        runs.options["remotes"] = [relay.remote]
        assert runs.apply().lines[0] == "Applied the change of a, b."
        assert relay.cuts == 1
        assert len(list(runs.backups.glob("*/*"))) == 2
        runs.undo("a", "b")
    assert not site.tables()


@pytest.mark.parametrize("others", ["a", "ab"])
def test_another_run_makes_the_same_change(runs: RepositoryRuns, site: Networks, directory: Path, others: str) -> None:
    runs.documents = {owner: {"logical_switches": [{"name": owner}]} for owner in "ab"}
    other = RepositoryRuns(site.nb, site.sb, directory)
    other.documents = {owner: runs.documents[owner] for owner in others}
    runs.before_write = other.apply
    answer = runs.apply()
    assert f"Another run has just applied the same change of {', '.join(others)}." in answer.lines
    assert answer.changed is (others == "a")
    assert len(list(runs.backups.glob("*/*"))) == 2
    runs.drift()


def random_commit(chance: random.Random) -> list[dict[str, Any]]:
    """Distribute six workloads over the teams, and choose their peers and subnet names."""
    workloads: dict[str, dict[str, Any]] = {name: {} for name in CIDRS}
    for number in chance.sample(range(8), 6):
        name = chance.choice(list(CIDRS))
        workloads[name][f"vm-{number}"] = {"floating_ip": "auto"} if chance.random() < 0.7 else {}
    networks = []
    for name, own in workloads.items():
        peers = [peer for peer in CIDRS if peer != name and chance.random() < 0.7]
        networks.append(network(name, *peers, subnet=chance.choice(["main", "main", "apps"]), **own))
    return networks


def change_lines(lines: list[str]) -> list[str]:
    return [line for line in lines if re.match(r"\w+: [-+~] ", line)]


@pytest.mark.generated
@pytest.mark.nightly
@pytest.mark.parametrize("seed", SEEDS)
def test_review_answer_and_database_agree(runs: RepositoryRuns, site: Networks, seed: int) -> None:
    chance = random.Random(seed)
    for _commit in range(4):
        before = rows(site)
        runs.commit(*random_commit(chance))
        review = runs.apply(check=True)
        lines = change_lines(runs.apply(digests=review.artifacts["ovn_apply_digest"]).lines)
        assert lines == change_lines(review.lines)

        for name, definition in runs.documents.items():
            stored = run_module("network", {**site.remotes, **definition}, check=True, warnings=True)
            assert not stored["changed"], stored["changes"]
            for line in lines:
                if line.startswith((f"{name}: + workload", f"{name}: + floating IP")):
                    workload = stored["workloads"][re.findall(r"\w+-\d", line)[0]]
                    assert all(f'"{ip}"' in json.dumps(workload) for ip in re.findall(r"\d+\.[\d.]+", line)), line

        owners = sorted({line.partition(":")[0] for line in lines})
        for _undo in range(2):
            runs.undo(*owners)
            assert rows(site) == before
            assert not runs.warnings, "\n".join(runs.warnings)
        runs.apply()


@pytest.mark.generated
@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_competing_writer(runs: RepositoryRuns, site: Networks, seed: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Before a random transaction of the run, a team adds a workload. Every other time, that is the write."""
    chance = random.Random(seed)
    runs.commit(*random_commit(chance))
    runs.apply()
    transact = Client.transact
    rivals: list[dict[str, Any]] = []

    def compete(client: Client, operations: list[dict[str, Any]]) -> list[dict[str, Any]]:
        is_write = any(operation["op"] == "comment" for operation in operations)
        if rivals and (is_write or chance.random() < 0.002):
            with closing(Client(client.database, site.nb.remotes, timeout=COMMAND_TIMEOUT)) as other:
                apply_network(other, read_network(rivals.pop()), None, Guards())
        return transact(client, operations)

    monkeypatch.setattr(Client, "transact", compete)
    for number, rival in enumerate(CIDRS):
        old = deepcopy(runs.documents)
        for name in ("blue", "green"):
            runs.documents[name]["workloads"][f"{name}-new{number}"] = {"floating_ip": "auto"}
        review = runs.apply(check=True)

        added = {f"rival-{number}": {"floating_ip": "auto"}}
        old[rival]["workloads"].update(added)
        rivals.append(old[rival])
        answer = runs.apply(None, digests=review.artifacts["ovn_apply_digest"])
        assert not rivals

        if answer.failure:
            runs.documents = old
        else:
            assert change_lines(answer.lines) == change_lines(review.lines)
            runs.documents[rival]["workloads"].update(added)
        runs.drift()
