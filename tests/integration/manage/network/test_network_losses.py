# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A mistake in a task of the module network is refused, or the task names what the network loses, and the change can be
undone.
"""

from __future__ import annotations

import copy
import errno
import json
import os
import random
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import ConnectionLost
from ansible_collections.northbound.ovn.plugins.module_utils._manage.effects import ineffective
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history import backup_files
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership import journal
from ansible_collections.northbound.ovn.tests.support.network_databases import (
    UNUSABLE,
    UPLINK,
    Networks,
    add_site,
    shop,
    team,
)
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import run_module, texts_of, warning_codes, warning_texts
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from ansible_collections.northbound.ovn.tests.support.stored_rows import restore

STORED = Path(__file__).parent / "stored"
DROP = {"direction": "to-lport", "priority": 1003, "match": "tcp.dst == 23", "action": "drop"}
BANK = shop(
    uplink={"vlan": 100},
    subnets={
        "db": {"cidr": ["10.2.0.0/24", "fd00:2::/64"], "outside": "none"},
        "open": {"cidr": "203.0.113.0/24", "outside": "routed"},
        "heartbeat": {"cidr": "10.3.0.0/24", "isolated": True},
        "printers": {"cidr": "198.51.100.0/24", "physical": "public", "vlan": 7, "addresses": "198.51.100.16/28"},
    },
    workloads={
        "ssh": {"subnet": "web", "port": "vm-7", "forward": {2222: 22, 8443: 443}, "chassis": "gw1", "groups": []}
    },
    load_balancers={"cache": {"port": 6379, "subnet": "web", "to": {"group": "web"}}},
    security_groups={"admin": [{"direction": "ingress", "protocol": "tcp", "ports": [22], "from": "10.9.0.0/24"}]},
    document={
        "logical_switches": [{"name": "shop-db", "acls": [DROP]}],
        "logical_routers": [
            {"name": "shop", "static_routes": [{"ip_prefix": "172.16.0.0/16", "nexthop": "192.0.2.1"}]}
        ],
    },
)
DROPPED = object()


@pytest.fixture
def site(bench: Bench, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(bench.db, sb)


def changed(options: dict[str, Any], path: tuple[Any, ...], value: Any) -> dict[str, Any]:
    """Return options with another value of one key, or without this key."""
    options = entry = copy.deepcopy(options)
    for key in path[:-1]:
        entry = entry[key]
    if value is DROPPED:
        del entry[path[-1]]
    else:
        entry[path[-1]] = value
    return options


def losses(result: dict[str, Any]) -> str:
    return "".join([*texts_of(result, "network_loss"), *texts_of(result, "backup_written")])


@pytest.mark.nightly
def test_losses_are_named_and_undone(site: Networks) -> None:
    site.apply(BANK)
    before = site.export()
    for path, value, words in (
        (("workloads", "db-1"), DROPPED, "- workload db-1"),
        (("subnets", "heartbeat"), DROPPED, "- subnet heartbeat"),
        (("subnets", "db", "cidr"), "10.2.0.0/24", "cidr 10.2.0.0/24 (was 10.2.0.0/24, fd00:2::/64)"),
        (("uplink", "address"), "192.0.2.5", "~ uplink: address 192.0.2.5/24"),
        (("uplink", "vlan"), DROPPED, "~ uplink: switch public (was public-100)"),
        (("workloads", "web-1", "floating_ip"), DROPPED, "- floating IP 192.0.2."),
        (("load_balancers",), {}, "- load balancer website"),
        (("workloads", "ssh", "forward", 2222), DROPPED, "- forward tcp 2222 to port 22 of ssh"),
        (("load_balancers", "cache", "subnet"), DROPPED, "subnet none (was web)"),
        (("workloads", "ssh", "forward", 2222), 2222, "- forward tcp 2222 to port 22 of ssh"),
        (("load_balancers", "cache", "to", "group"), [], "backends none (was web-1)"),
        (("subnets", "open", "outside"), DROPPED, "~ subnet open: outside nat (was routed)"),
        (("workloads", "ssh", "chassis"), DROPPED, "~ workload ssh: chassis none (was gw1)"),
        (("document", "logical_routers"), DROPPED, "- Logical_Router_Static_Route 172.16.0.0/16"),
        (("security_groups", "db"), [], "- group db: allows tcp 5432"),
        (("workloads", "db-1", "groups"), [], "~ workload db-1: groups none (was db)"),
        (("workloads", "db-1", "port_security"), False, "~ workload db-1: port_security false"),
        (("security_groups", "db", 0, "from"), DROPPED, "(was: allows tcp 5432 from group web)"),
        (("security_groups", "db", 0, "from"), "internet", "(was: allows tcp 5432 from group web)"),
        (("security_groups", "db", 0, "from"), "10.0.0.0/8", "(was: allows tcp 5432 from group web)"),
        (("security_groups", "db", 0, "ports"), DROPPED, "(was: allows tcp 5432 from group web)"),
        (("security_groups", "web", 1, "direction"), "ingress", "~ group web: allows any protocol from"),
        (("document",), DROPPED, "- ACL to-lport 1003 tcp.dst == 23 in shop-db"),
        (("subnets", "db", "outside"), DROPPED, "~ subnet db: outside nat (was none)"),
        (("subnets", "web", "outside"), "routed", "~ subnet web: outside routed (was nat)"),
        (("subnets", "heartbeat", "isolated"), False, "isolated false (was true)"),
        (("subnets", "printers", "vlan"), DROPPED, "vlan none (was 7)"),
        (("state",), "absent", "- workload ssh"),
    ):
        options = changed(BANK, path, value)
        warns = "the routed address" if value == "routed" else ""
        assert words in losses(site.apply(options, check=True, warns=warns)), path
        result = site.apply(options, warns=warns)
        assert words in losses(result), path
        assert (
            "ansible-playbook -i INVENTORY northbound.ovn.undo -e ovn_owner=shop -e ovn_documents_backup_dir="
            in result["msg"]
        )
        assert result["msg"] in losses(result)
        assert "network_loss" not in warning_codes(site.apply(options, warns=warns)), "only the change has the warning"
        assert "afterwards" not in str(warning_texts(site.undo("shop"))), path
        assert site.export() == before, path


def test_changes_that_lose_nothing(site: Networks) -> None:
    site.apply(BANK)
    added = site.apply(changed(BANK, ("workloads", "db-2"), {"subnet": "db", "groups": ["db"]}))
    assert "backup_file" in added
    renamed = changed(
        changed(BANK, ("workloads", "web-1"), DROPPED),
        ("workloads", "www"),
        {**BANK["workloads"]["web-1"], "was": "web-1"},
    )
    site.apply(BANK)
    with_one_more = {**BANK["load_balancers"], "more": {"port": 81, "to": {"group": "web"}}}
    for options in (
        changed(BANK, ("security_groups", "db", 0, "ports"), [5433]),
        changed(BANK, ("subnets", "web", "cidr"), ["10.1.0.0/23", "fd00:1::/64"]),
        changed(BANK, ("subnets", "apps"), {"cidr": "10.4.0.0/24"}),
        changed(BANK, ("workloads", "ssh", "groups"), ["web"]),
        changed(BANK, ("security_groups", "admin", 0, "from"), ["10.9.0.0/24", "10.8.0.0/24"]),
        {
            **changed(BANK, ("workloads", "ssh", "chassis"), DROPPED),
            "managed_elsewhere": ["options:requested-chassis"],
            "load_balancers": with_one_more,
        },
        renamed,
        changed(
            changed(BANK, ("workloads", "ssh"), DROPPED),
            ("workloads", "bastion"),
            {**BANK["workloads"]["ssh"], "was": "ssh"},
        ),
        json.loads(json.dumps(BANK).replace('["db"]', '["pg"]').replace('"db": [', '"pg": [')),
    ):
        result = site.apply(options, check=True)
        assert (result["changed"], warning_texts(result, without=UNUSABLE)) == (True, [])
    assert "backup_file" in site.apply(changed(BANK, ("subnets", "web", "mtu"), 1300)), "it replaces a value"


def test_rule_and_its_open_copy(site: Networks) -> None:
    rule = {"direction": "ingress", "protocol": "tcp", "ports": [22]}
    site.apply(
        team("pay", security_groups={"db": [{**rule, "from": "10.9.0.0/24"}, rule]}),
        warns="security_groups.db[0].from: has no effect",
    )


def test_loss_is_named_without_a_diff(site: Networks) -> None:
    site.apply(shop())
    task = {**site.remotes, **shop(workloads={"db-1": None, "web-2": {"subnet": "web", "groups": ["web"]}})}
    (warning,) = texts_of(run_module("network", task, diff=False, warnings=True), "network_loss")
    assert [line.split(",")[0] for line in warning.splitlines()] == [
        "network shop: the task removes or replaces the following:",
        "  - workload db-1",
    ]


def test_task_without_subnets(site: Networks) -> None:
    edge = {"name": "edge", "uplink": UPLINK}
    site.apply(shop())
    site.apply(edge)
    assert not site.apply(edge)["changed"], "a network needs no subnet"
    for options in ({"name": "shop"}, {"name": "shop", "uplink": UPLINK, "prune_limit": 99}, {"name": "edge"}):
        site.refused(options, "subnets: missing", "set state to absent")
    assert "- subnet web" in losses(site.apply({"name": "shop", "prune_limit": "100%"}))


def test_guard_counts_the_workloads_that_go(site: Networks) -> None:
    def network(prefix: str, count: int) -> dict[str, Any]:
        return team("pay", workloads={f"{prefix}-{number}": {} for number in range(count)})

    site.apply(network("pay", 40))
    for count in (1, 40, 80):
        site.refused(network("web", count), "prune_limit: needed")
    renamed = {f"web-{number}": {"was": f"pay-{number}"} for number in range(40)}
    assert not losses(site.apply(team("pay", workloads=renamed), check=True))
    assert "pay-39" not in site.apply(network("pay", 25))["workloads"], "most workloads stay"


def test_absent_keeps_the_rows_of_topology(site: Networks) -> None:
    site.topology(owner="provider", document={"logical_switches": [{"name": "lan", "ports": [{"name": "vm"}]}]})
    site.refused({"name": "provider", "state": "absent"}, "prune_limit: needed")
    site.apply({"name": "provider", "state": "absent", "prune_limit": "100%"})
    assert not site.tables()


@pytest.mark.parametrize("value", ["", None])
def test_empty_guards(site: Networks, value: str | None) -> None:
    for option in ("digest", "site", "prune_limit"):
        site.refused(shop(**{option: value}), f"{option}: has no value")


def test_backup_that_cannot_be_written(site: Networks, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def full(_path: str) -> None:
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    where = {"backup_dir": str(directory / "backups")}
    smaller = shop(workloads={"db-1": None}, **where)
    site.apply(shop())
    before = site.export()
    site.apply(smaller)
    monkeypatch.setattr(backup_files, "create_private", full)
    assert "No space left on device; the rollback itself has no backup" in str(
        warning_texts(site.undo("shop", **where))
    )
    assert site.export() == before
    assert "nothing was changed" in run_module("network", {**site.remotes, **smaller}, fails="invalid_value")["msg"]
    assert site.export() == before
    site.apply(shop(state="absent", backup=False, **where))
    assert len([*directory.glob("backups/*/*")]) == 1


def test_undo_after_the_history_has_forgotten_a_removal(site: Networks, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(journal, "MOST", 2)
    site.apply(shop())
    site.apply(shop(state="absent"))
    for number in range(3):
        site.topology(owner=f"team{number}", document={"address_sets": [{"name": f"set{number}"}]})
    assert not run_module("topology_history_info", {"remotes": site.nb.remotes, "owner": "shop"})["changes"]
    site.undo("shop")
    assert not site.apply(shop())["changed"]


def test_sites_keep_their_own_backups(bench: Bench, site: Networks, directory: Path) -> None:
    task = {"backup_dir": str(directory / "backups"), "backup_keep": 2}
    staging = Networks(bench.twin, site.sb)
    site.apply(shop())
    site.apply(shop(workloads={"db-1": None}, **task))
    files = [
        staging.apply(shop(subnets={"web": {"cidr": "10.1.0.0/24", "mtu": mtu}}, backup=True, **task))["backup_file"]
        for mtu in (1300, 1301, 1302)
    ]
    assert [Path(file).exists() for file in files] == [False, True, True]
    site.undo("shop", **task)
    assert not site.apply(shop())["changed"]
    assert "the backup is of a site without a name" in str(
        warning_texts(site.topology(owner="shop", exact=True, src=files[-1]))
    )
    assert not warning_texts(staging.topology(owner="shop", exact=True, src=files[-1]))


def test_undo_names_later_changes(site: Networks) -> None:
    site.apply(shop())
    site.apply(shop(workloads={"db-1": None}))
    site.nb.ctl("set", "Logical_Switch_Port", "web-1", "tag_request=7", "--", "lr-nat-del", "shop", "dnat_and_snat")
    (warning,) = warning_texts(site.undo("shop"))
    assert "tag_request of Logical_Switch_Port web-1" in warning
    assert "the removal of NAT dnat_and_snat" in warning
    assert "db-1" not in warning


def test_earlier_backup_and_journal(site: Networks, directory: Path) -> None:
    """Commit 84bb8c02 has created team("pay") with two workloads, and has removed one with a backup."""
    site.nb.wipe(init=False)
    restore(site.nb, STORED / "pay-with-journal.json")
    (stored,) = STORED.glob("pay-backup/*.json")
    (directory / "backups/pay").mkdir(parents=True, mode=0o700)
    (directory / "backups/pay" / stored.name).write_bytes(stored.read_bytes())
    assert len(run_module("topology_history_info", {"remotes": site.nb.remotes, "owner": "pay"})["changes"]) == 2
    (warning,) = warning_texts(site.undo("pay", backup_dir=str(directory / "backups")))
    assert "inport == @pay_names does not match" in warning, "the backup has a rule that only works within one chassis"
    assert "workload" not in losses(site.apply(team("pay", workloads={"pay-1": {"groups": ["db"]}, "pay-2": {}})))
    assert "pay-2" in json.dumps(site.export())


def test_failure_after_the_change(site: Networks, monkeypatch: pytest.MonkeyPatch) -> None:
    def lost(*_arguments: Any) -> None:
        raise ConnectionLost("the connection broke")

    site.apply(shop())
    monkeypatch.setattr(ineffective, "wait_for_effect", lost)
    task = {**site.remotes, **shop(workloads={"db-1": None}), "wait": "sb"}
    result = run_module("network", task, fails="connection_lost", warnings=True)
    assert (result["changed"], result["msg"]) == (
        True,
        "the change was written, but then the task failed: the connection broke",
    )
    assert Path(result["backup_file"]).exists()
    assert "- workload db-1" in losses(result)


def test_large_diff_has_every_rule(site: Networks) -> None:
    rules = [{"direction": "ingress", "protocol": "tcp", "ports": [port]} for port in range(8000, 8010)]
    workloads = {f"vm-{number}": {"groups": ["db"], "floating_ip": number < 10} for number in range(201)}
    diff = site.apply(team("pay", workloads=workloads, security_groups={"db": rules}), check=True)["diff"]["after"]
    assert len(diff["port_groups"]["pay_sg_db"]["acls"]) == 10
    assert len(diff["logical_routers"]["pay"]["nat"]) == 11
    assert len(diff["logical_switches"]["pay-main"]["ports"]) == 3


def random_team(name: str, number: int, chance: random.Random) -> dict[str, Any]:
    """Return a network in which each key is needed for a workload, an address or a protection."""
    kinds: list[dict[str, Any]] = [
        {},
        {"outside": "none"},
        {"isolated": True},
        {"physical": "public", "vlan": 10 + number},
    ]
    subnets = {f"s{n}": {"cidr": f"10.{n}.0.0/24", **kind} for n, kind in enumerate([{}, *chance.sample(kinds[1:], 2)])}
    for subnet in subnets.values():
        if "physical" in subnet:
            subnet["addresses"] = subnet["cidr"]
    rule = {
        "direction": "ingress",
        "protocol": "tcp",
        "ports": [chance.choice([22, "8000-8010"])],
        "from": chance.choice([{"group": "web"}, "192.0.2.7"]),
    }
    workloads = {
        f"{name}-{n}": {"subnet": chance.choice([*subnets]), "groups": [chance.choice(["web", "db"])]}
        for n in range(chance.choice([2, 14]))
    }
    workloads[f"{name}-www"] = {"subnet": "s0", "groups": ["web"], "floating_ip": "auto", "forward": {"2222": 22}}
    return {
        "name": name,
        "uplink": {
            "dns": [],
            "network": "public",
            "gateway": "192.0.2.254/24",
            "addresses": "192.0.2.10-192.0.2.99",
            **chance.choice([{}, {"vlan": 100}]),
        },
        "subnets": subnets,
        "workloads": workloads,
        "load_balancers": {"site": {"port": 80, "to": {"workloads": [f"{name}-www"]}}},
        "security_groups": {"web": [{"direction": "egress"}], "db": [rule]},
    }


def paths(value: Any, above: tuple[Any, ...] = ()) -> Iterator[tuple[Any, ...]]:
    """Return the path of each key."""
    for key, inner in value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ():
        if isinstance(value, dict):
            yield (*above, key)
        yield from paths(inner, (*above, key))


def with_a_slip(options: dict[str, Any], other: str, chance: random.Random) -> dict[str, Any]:
    """Return options in which one key is dropped, emptied or misspelt, or which have a name of another team."""
    path = chance.choice([path for path in paths(options) if path[0] != "workloads" or chance.random() < 0.3])
    slip = chance.choice(["drop", "drop", "empty", "empty", "misspell", "name"])
    if slip == "drop":
        return changed(options, path, DROPPED)
    if slip == "empty":
        return changed(options, path, chance.choice([None, None, "", [], {}]))
    if slip == "misspell":
        value = options
        for key in path:
            value = value[key]
        return changed(changed(options, path, DROPPED), (*path[:-1], f"{path[-1]}x"), value)
    theirs = [
        (("name",), other),
        (("workloads", f"{other}-www"), {"subnet": "s0"}),
        (("document",), {"port_groups": [{"name": f"{other}_sg", "ports": []}]}),
        (("document",), {"port_groups": [{"name": f"{other}_sg_db", "acls": [{**DROP, "action": "allow"}]}]}),
    ]
    return changed(options, *chance.choice(theirs))


@pytest.mark.generated
@pytest.mark.parametrize("seed", range(int(os.environ.get("NETWORK_SEEDS", "1"))))
@pytest.mark.slow
def test_random_slips(site: Networks, seed: int) -> None:
    chance = random.Random(seed)
    teams = {name: random_team(name, number, chance) for number, name in enumerate(("pay", "web", "lab"))}
    for options in teams.values():
        site.apply(options)
    before = site.export()
    seen: Counter[str] = Counter()
    for _step in range(40):
        name, other = chance.sample([*teams], 2)
        options = with_a_slip(teams[name], other, chance)
        result = run_module("network", {**site.remotes, **options}, fails=None, warnings=True)
        seen["refused" if result.get("failed") else "changed" if result["changed"] else "harmless"] += 1
        if not result.get("failed") and result["changed"]:
            assert warning_texts(result), (options, result["diff"])
            site.undo(options["name"])
        assert site.export() == before, options
    assert min(seen["refused"], seen["changed"]) >= 2, seen


def test_few_workloads_go_without_a_limit(site: Networks) -> None:
    network = {"name": "pay", "subnets": {"main": {"cidr": "10.1.0.0/24"}}}
    site.apply({**network, "workloads": {f"pay-{number}": {} for number in range(10)}})
    assert site.apply({**network, "workloads": {}})["workloads"] == {}
