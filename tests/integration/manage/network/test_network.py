# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module network: its rows, the addresses that it chooses and keeps, and what it shares with others."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network import apply
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history import record
from ansible_collections.northbound.ovn.tests.support.network_databases import (
    DUAL_UPLINK,
    UPLINK,
    Networks,
    add_gateways,
    add_site,
    shop,
)
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.steps import Bench, ctl

LOCALNET = {"name": "wan", "type": "localnet", "addresses": ["unknown"], "options": {"network_name": "public"}}


@pytest.fixture
def site(bench: Bench, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(bench.db, sb)


def small(name: str, addresses: str = UPLINK["addresses"], **workload: Any) -> dict[str, Any]:
    return {
        "name": name,
        "uplink": {**UPLINK, "addresses": addresses},
        "subnets": {"a": {"cidr": "10.1.0.0/24"}},
        "workloads": {f"{name}-1": {"groups": [], **workload}},
    }


def test_lifecycle(site: Networks, directory: Path) -> None:
    task = shop(backup=True, backup_dir=str(directory / "backups"))
    planned = site.apply(task, check=True)
    assert not site.tables()
    made = site.apply({**task, "digest": planned["digest"]})
    assert all(planned[key] == made[key] for key in ("workloads", "load_balancers", "uplink", "document", "diff"))
    rows = site.nb.canonical()
    assert not site.apply(task)["changed"]
    assert not site.topology(owner="shop", exact=True, document=made["document"])["changed"], (
        "the result is the whole document"
    )
    ctl(site.nb, ["lsp-set-addresses web-1 unknown", "lr-nat-del shop", "lsp-del public-localnet"])
    assert site.apply(task)["addresses"] == made["addresses"]
    assert site.nb.canonical()["NAT"] == rows["NAT"]
    assert site.nb.canonical()["Logical_Switch_Port"] == rows["Logical_Switch_Port"]
    site.apply({**task, "state": "absent"})
    assert not site.tables()
    assert not site.apply({"name": "shop", "state": "absent"})["changed"]
    site.topology(owner="shop", undo=True, backup_dir=task["backup_dir"])
    assert not site.apply(task)["changed"], "a rollback restores the switch of the physical network, too"


def test_rollback_restores_addresses(site: Networks, directory: Path) -> None:
    backup = {"backup": True, "backup_dir": str(directory / "backups")}
    site.apply(shop())
    site.apply(
        shop(
            workloads={
                "web-1": {"subnet": "db", "groups": ["web"]},
                "db-1": {"subnet": "db", "groups": ["db"], "floating_ip": "auto"},
            },
            **backup,
        ),
        warns="does not let web-1 connect to the floating IP",
    )
    site.topology(owner="shop", undo=True, **backup)
    assert not site.apply(shop())["changed"]


def test_renaming_keeps_addresses(site: Networks) -> None:
    before = site.apply(shop())
    web = {"subnet": "front", "groups": ["web"], "floating_ip": "auto"}
    renamed = shop(
        subnets={"web": None, "front": {"cidr": "10.1.0.0/24"}},
        workloads={
            "web-1": None,
            "www": {**web, "was": "web-1"},
            "db-1": None,
            "sql": {"subnet": "db", "groups": ["db"], "port": "db-1"},
        },
        load_balancers={"website": None, "site": {"port": 80, "to": {"group": "web"}, "was": "website"}},
    )
    site.refused(
        {**renamed, "workloads": {**renamed["workloads"], "web-1": web}},
        "workloads.www.was: web-1 is still in workloads",
    )
    site.refused(
        shop(workloads={"web-1": None, "db-1": {"subnet": "db", "was": "web-1"}}),
        "workloads.db-1.was: db-1 or another entry already has addresses",
    )
    site.nb.ctl("set", "Logical_Switch_Port", "shop-web-router", "up=true")
    mac = site.nb.row("Logical_Router_Port", ["name", "==", "shop-to-web"])["mac"]
    after = site.apply(renamed)
    libvirt = {form: text.replace("web-1", "www") for form, text in before["workloads"]["web-1"]["libvirt"].items()}
    assert after["workloads"] == {
        "www": {**before["workloads"]["web-1"], "port": "www", "libvirt": libvirt},
        "sql": before["workloads"]["db-1"],
    }
    assert after["load_balancers"]["site"] == before["load_balancers"]["website"]
    assert site.nb.row("Logical_Router_Port", ["name", "==", "shop-to-front"])["mac"] == mac
    again = site.apply({**renamed, "workloads": {**renamed["workloads"], "www": web, "web-1": web}})["workloads"]
    assert again["www"] == after["workloads"]["www"]
    assert again["web-1"]["mac"] != again["www"]["mac"]


def test_addresses_do_not_move(site: Networks) -> None:
    web = {"subnet": "web", "groups": ["web"]}
    site.apply(
        shop(
            workloads={
                "web-1": {**web, "address": "10.1.0.200/24", "floating_ip": "192.0.2.99", "mac": "52-54-00-AA-00-01"}
            }
        )
    )
    kept = site.apply(shop())
    assert not kept["changed"], "addresses stay without their pins"
    assert "52:54:00:aa:00:01" in kept["workloads"]["web-1"].pop("libvirt")["xml"]
    assert kept["workloads"]["web-1"] == {
        "port": "web-1",
        "mac": "52:54:00:aa:00:01",
        "addresses": ["10.1.0.200"],
        "floating_ip": "192.0.2.99",
        "floating_ips": ["192.0.2.99"],
    }
    site.refused(
        shop(subnets={"web": {"cidr": "10.1.0.0/25"}}),
        "workloads.web-1: its address 10.1.0.200 would change",
        "subnets.web",
    )
    site.refused(
        shop(uplink={"addresses": "192.0.2.10-192.0.2.98"}),
        "workloads.web-1.floating_ip: its address 192.0.2.99 would change",
    )
    site.refused(
        shop(subnets={"web": {"cidr": "10.1.0.0/24", "gateway": "10.1.0.200"}}),
        "workloads.web-1",
        "is the gateway of subnets.web",
    )
    site.refused(
        shop(workloads={"web-2": {**web, "address": "10.1.0.200"}}),
        "workloads.web-2.address: 10.1.0.200 is the address of workloads.web-1",
    )
    site.refused(
        shop(workloads={"web-2": {**web, "mac": "52:54:00:aa:00:01"}}), "workloads.web-2.mac", "workloads.web-1"
    )
    dual = site.apply(shop(uplink=DUAL_UPLINK, subnets={"web": {"cidr": ["fd00:1::/64", "10.1.0.0/23"]}}))["workloads"][
        "web-1"
    ]
    assert [address[:8] for address in (*dual["addresses"], *dual["floating_ips"])] == [
        "10.1.0.2",
        "fd00:1::",
        "192.0.2.",
        "2001:db8",
    ]
    assert (dual["addresses"][0], dual["floating_ip"]) == ("10.1.0.200", "192.0.2.99")


def test_saved_addresses_return(site: Networks) -> None:
    saved = site.apply(shop())
    site.apply(shop(state="absent"))
    assert site.apply(shop(name="store", addresses=saved["addresses"]), check=True)["addresses"] == saved["addresses"]
    site.apply(small("other", floating_ip=saved["workloads"]["web-1"]["floating_ip"]))
    site.refused(
        shop(addresses=saved["addresses"]),
        "workloads.web-1.floating_ip: its address",
        'belongs to the router "other" of other',
    )


def test_full_range(site: Networks) -> None:
    def network(*numbers: int) -> dict[str, Any]:
        return {
            "name": "lab",
            "subnets": {"a": {"cidr": "10.1.0.0/29"}},
            "workloads": {f"w{number}": None for number in numbers},
        }

    given = site.apply(network(1, 2, 3, 4, 5))["workloads"]
    assert sorted(one["addresses"][0] for one in given.values()) == [f"10.1.0.{number}" for number in range(2, 7)]
    site.refused(
        network(1, 2, 3, 4, 5, 6), "workloads.w6: the range 10.1.0.0/29 of subnets.a is full; enlarge subnets.a.cidr"
    )
    site.refused(network(2, 3, 4, 5, 6), "in a later run")
    site.apply(network(2, 3, 4, 5))
    assert site.apply(network(2, 3, 4, 5, 6))["workloads"]["w6"]["addresses"] == given["w1"]["addresses"]
    site.refused(
        small("one", "192.0.2.7", floating_ip="auto"),
        "the range 192.0.2.7 of uplink is full",
        "forward instead of floating_ip",
    )


def test_addresses_of_others_are_skipped(site: Networks) -> None:
    link = {"name": "theirs", "type": "router", "addresses": ["router"], "options": {"router-port": "edge-out"}}
    router = {
        "name": "edge",
        "ports": [{"name": "edge-out", "mac": "02:00:00:00:00:01", "networks": ["192.0.2.10/24"]}],
        "load_balancer_group": ["all"],
    }
    router["ports"][0]["gateway_chassis"] = [{"chassis_name": "gw1", "priority": 1}]
    document = {
        "logical_switches": [
            {"name": "provider", "ports": [LOCALNET, link]},
            {
                "name": "beside",
                "ports": [{**LOCALNET, "name": "wan2"}, {"name": "vm", "addresses": ["02:00:00:00:00:02 192.0.2.11"]}],
            },
            {
                "name": "vlan",
                "ports": [
                    {**LOCALNET, "name": "wan3", "tag_request": 7},
                    {"name": "vm3", "addresses": ["02:00:00:00:00:03 192.0.2.14"]},
                ],
            },
        ],
        "logical_routers": [
            {**router, "nat": [{"type": "snat", "external_ip": "192.0.2.12", "logical_ip": "10.9.0.0/24"}]}
        ],
        "load_balancers": [{"name": "www", "vips": {"192.0.2.13:80": "10.9.0.1:80"}}],
        "load_balancer_groups": [{"name": "all", "load_balancer": ["www"]}],
    }
    site.topology(owner="provider", document=document)
    before = site.nb.canonical()
    site.refused(small("a", "192.0.2.10-192.0.2.13"), "uplink: the range 192.0.2.10-192.0.2.13 of uplink is full")
    site.refused(
        small("a", floating_ip="192.0.2.13"),
        'workloads.a-1.floating_ip: 192.0.2.13 belongs to the load balancer "www" of provider',
    )
    assert site.apply(small("a", "192.0.2.10-192.0.2.14"))["uplink"]["address"] == "192.0.2.14"
    assert len(site.nb.rows("Logical_Switch")) == 4, "the uplink uses an existing switch"
    site.apply({"name": "a", "state": "absent"})
    assert {**site.nb.canonical(), "NB_Global": []} == {**before, "NB_Global": []}


def test_last_network_removes_the_shared_switch(site: Networks) -> None:
    for name in "ab":
        site.apply(small(name))
    overview = str(run_module("network_info", {**site.remotes, "network": "a"}))
    assert ("a_uplink" in overview, "b_uplink" in overview) == (True, False)
    site.apply({"name": "a", "state": "absent"})
    assert not site.apply(small("b"))["changed"]
    moved = site.apply(
        {**small("b"), "uplink": {**UPLINK, "vlan": 100, "gateway": "198.51.100.1/24", "addresses": "198.51.100.8/29"}}
    )
    assert moved["uplink"]["address"].startswith("198.51.100.")
    assert {row["name"] for row in site.nb.rows("Logical_Switch")} == {"public-100", "b-a"}
    assert site.nb.row("Logical_Switch_Port", ["type", "==", "localnet"])["tag_request"] == 100


@pytest.mark.parametrize(
    "hook", [(record.Record, "review"), (apply, "compile_network")], ids=["before writing", "before planning"]
)
@pytest.mark.parametrize("has_switch", [False, True])
def test_address_taken_meanwhile(
    site: Networks, monkeypatch: pytest.MonkeyPatch, hook: tuple[Any, str], has_switch: bool
) -> None:
    if has_switch:
        site.apply(small("other", "192.0.2.5"))
    wanted = site.apply(small("a"), check=True)["uplink"]["address"]
    original = getattr(*hook)

    def interrupted(*arguments: Any) -> Any:
        monkeypatch.undo()
        site.apply(small("other", "192.0.2.5", floating_ip=wanted))
        return original(*arguments)

    monkeypatch.setattr(*hook, interrupted)
    assert site.apply(small("a"))["uplink"]["address"] != wanted


def test_two_runs_of_one_network(site: Networks, monkeypatch: pytest.MonkeyPatch) -> None:
    original = apply.compile_network

    def interrupted(*arguments: Any) -> Any:
        monkeypatch.undo()
        site.apply(small("a", address="10.1.0.7"))
        return original(*arguments)

    monkeypatch.setattr(apply, "compile_network", interrupted)
    assert site.apply(small("a"))["workloads"]["a-1"]["addresses"] == ["10.1.0.7"]


def test_names_of_others(site: Networks) -> None:
    site.apply(shop())
    site.refused(
        shop(name="bank"), 'workloads.db-1: the Logical_Switch_Port "db-1" belongs to shop', "set workloads.db-1.port"
    )
    site.nb.ctl("ls-add", "a-a")
    site.refused(small("a"), 'subnets.a: the Logical_Switch "a-a" exists without an owner')
    site.nb.ctl("ls-add", "lan")
    site.refused(
        {**small("b"), "uplink": {**UPLINK, "network": "lan"}}, 'uplink.network: the switch "lan" has no localnet port'
    )


def test_running_workload_gets_a_new_address(site: Networks) -> None:
    def pinned(cidr: list[str], running: str, stopped: str) -> dict[str, Any]:
        return {
            "name": "a",
            "protect_running": False,
            "subnets": {"a": {"cidr": cidr}},
            "workloads": {"running": {"address": running}, "stopped": {"address": stopped}},
        }

    ipv4, both = ["10.1.0.0/24"], ["10.1.0.0/24", "fd00:1::/64"]
    site.apply(pinned(ipv4, "10.1.0.5", "10.1.0.6"))
    ctl(site.nb, ["set Logical_Switch_Port running up=true"])
    site.apply(pinned(both, "10.1.0.5", "10.1.0.7"))
    for check in (True, False):
        site.apply(pinned(both, "10.1.0.8", "10.1.0.9"), check=check, warns="1 running workload:\n  running: it loses")
    site.apply(pinned(both, "10.1.0.8", "10.1.0.9"))


def test_messages_have_the_keys_of_the_network(site: Networks) -> None:
    site.apply(shop())
    ctl(site.nb, ["set Logical_Switch_Port db-1 up=true"])
    site.apply(
        shop(workloads={"db-1": None}, allow_interruptions="db-1"),
        warns="db-1: it is removed from the network",
    )
    ctl(site.nb, ["lsp-add shop-db by-hand"])
    site.apply(
        shop(), warns="by-hand in Logical_Switch shop-db; remove them, or list their column in managed_elsewhere"
    )
    message = run_module("network", {**site.remotes, "name": "shop", "state": "absent"}, fails="invalid_value")["msg"]
    assert message == "subnets.db still has ports that do not belong to shop (by-hand); remove them first"


def test_rows_of_topology_keep_their_addresses(site: Networks) -> None:
    port = {"name": "a-1", "addresses": ["02:00:00:00:01:11 10.1.0.11"]}
    site.topology(owner="a", document={"logical_switches": [{"name": "old", "ports": [port]}, {"name": "older"}]})
    site.refused(small("a"), "prune_limit: needed")
    workload = site.apply({**small("a"), "prune_limit": "2"})["workloads"]["a-1"]
    assert [workload["mac"], *workload["addresses"]] == port["addresses"][0].split()


def test_losing_most_workloads_needs_a_limit(site: Networks) -> None:
    site.apply({**small("a"), "workloads": {f"w{number}": {} for number in range(30)}})
    site.refused(small("a"), "prune_limit: needed")
    site.refused({**small("a"), "workloads": None}, "workloads: has no value")


def test_gateways(site: Networks) -> None:
    first = {name: site.apply(small(name))["uplink"]["chassis"] for name in "abcdef"}
    assert {tuple(chassis) for chassis in first.values()} == {("gw1", "gw2"), ("gw2", "gw1")}
    add_gateways(site.sb, "gw3")
    assert all(site.apply(small(name))["uplink"]["chassis"] == [*chassis, "gw3"] for name, chassis in first.items())
    drained = {"priority": 0, "external_ids": ["map", [["northbound.ovn:drain", "drained 100 0"]]]}
    site.nb.transact(
        {"op": "update", "table": "Gateway_Chassis", "where": [["chassis_name", "==", "gw1"]], "row": drained}
    )
    site.sb.ctl("chassis-del", "gw2")
    assert not site.apply(small(next(name for name, chassis in first.items() if chassis[0] == "gw1")))["changed"], (
        "nothing moves during a drain"
    )
    assert all(site.apply(small(name), check=True)["uplink"]["chassis"][-1] == "gw1" for name in "ghij")
    site.apply(
        {**small("a"), "uplink": {**UPLINK, "chassis": ["elsewhere"]}}, warns="uplink.chassis: elsewhere does not have"
    )
    site.sb.wipe()
    assert site.apply(small("b"), warns='uplink.network: no chassis has the physical network "public"')["uplink"][
        "chassis"
    ] == [*first["b"], "gw3"]
    assert site.apply(small("z"), warns="uplink.network: no chassis")["uplink"]["chassis"] == []


def test_mtu_of_the_tunnels(site: Networks) -> None:
    def mtu(options: dict[str, Any]) -> str:
        return str(site.apply(options, check=True)["document"]["dhcp_options"][0]["options"]["mtu"])

    assert mtu(small("a")) == "1442"
    site.sb.wipe()
    add_gateways(site.sb, "gw1", encap="vxlan")
    assert mtu(small("a")) == "1450"
    site.sb.ctl("set", "SB_Global", ".", "ipsec=true")
    assert mtu(small("a")) == "1408"
    site.sb.ctl("set", "Chassis", "gw1", 'other_config:ovn-cms-options="northbound.ovn:underlay_mtu=1300"')
    site.refused(
        {"name": "a", "subnets": {"a": {"cidr": "fd00::/64"}}},
        "subnets.a: IPv6 needs an MTU of 1280, and the tunnels leave 1208",
    )
    offline = {**small("a"), "sb_remotes": [f"{site.sb.remotes[0]}.missing"]}
    site.refused(offline, "sb_remotes: the Southbound has the gateways")
    assert (
        mtu({**offline, "uplink": {**UPLINK, "chassis": "gw1"}, "subnets": {"a": {"cidr": "10.1.0.0/24", "mtu": 1300}}})
        == "1300"
    )


def test_workload_as_router_of_an_isolated_subnet(site: Networks) -> None:
    subnet = {"cidr": "10.1.0.0/24", "isolated": True}
    network = {
        "name": "lab",
        "subnets": {"lan": subnet},
        "workloads": {"100": {"address": "10.1.0.1", "port_security": False}, "a_b.example.org": {}},
    }
    site.refused(network, "workloads.100.address: 10.1.0.1 is OVN's DHCP server", "set subnets.lan.gateway")
    document = site.apply({**network, "subnets": {"lan": {**subnet, "gateway": "10.1.0.1"}}})["document"]
    assert {"router": "10.1.0.1", "server_id": "10.1.0.254", "dns_server": "10.1.0.254"}.items() <= document[
        "dhcp_options"
    ][0]["options"].items()
    records = document["dns"][0]["records"]
    assert records["1.0.1.10.in-addr.arpa"] == "100.lab.internal"
    assert sorted(name for name in records if not name.endswith(".arpa")) == [
        "100.lab.internal",
        "a_b.example.org",
        "a_b.example.org.lab.internal",
    ]


def test_raw_rows(site: Networks) -> None:
    def network(port: dict[str, Any]) -> dict[str, Any]:
        document = {
            "logical_switches": [{"name": "a-a", "ports": [port]}],
            "dhcp_options": [{"name": "a-a-ipv4", "options": {"lease_time": 60}}],
        }
        return {
            **small("a"),
            "subnets": {"a": {"cidr": "10.1.0.0/24", "addresses": "10.1.0.8-10.1.0.9"}},
            "document": document,
        }

    for raw, left in (("10.1.0.8", "10.1.0.9"), ("10.1.0.9", "10.1.0.8")):
        assert site.apply(network({"name": "raw", "addresses": [f"02:00:00:00:00:01 {raw}"]}), check=True)["workloads"][
            "a-1"
        ]["addresses"] == [left]
    site.refused(
        network({"name": "raw", "adresses": []}), "document.logical_switches[0].ports[0].adresses: not a column"
    )
    site.refused(
        network({"name": "a-1", "tag_request": 5000}),
        "workloads.a-1 with document.logical_switches[0].ports[0]: tag_request",
    )
    site.apply(network({"name": "a-1", "enabled": False}))
    assert site.nb.row("Logical_Switch_Port", ["name", "==", "a-1"])["enabled"] is False
    assert {"lease_time": "60", "mtu": "1442"}.items() <= dict(site.nb.row("DHCP_Options")["options"][1]).items()


def _workload(**keys: Any) -> dict[str, Any]:
    return shop(workloads={"x": {"subnet": "web", **keys}})


def _subnet(**keys: Any) -> dict[str, Any]:
    return shop(subnets={"x": {"cidr": "10.3.0.0/24", **keys}})


def _balancer(**keys: Any) -> dict[str, Any]:
    return shop(load_balancers={"x": {"port": 80, "to": {"group": "web"}, **keys}})


WRONG = [
    (shop(name="a b"), "name: 'a b' is not a valid name"),
    (
        shop(uplink={"gateway": "192.0.2.254"}),
        "uplink.gateway: '192.0.2.254' is not a valid address with a prefix length",
    ),
    (shop(uplink={"gateway": "192.0.2.0/24"}), "uplink.gateway: 192.0.2.0 must be the address of the physical router"),
    (shop(uplink={"addresses": None}), "uplink.addresses: is required"),
    (
        shop(uplink={"addresses": "192.0.2.99-192.0.2.10"}),
        "uplink.addresses: 192.0.2.99-192.0.2.10 must be a range from a lower",
    ),
    (shop(uplink={"addresses": "192.0.2.10/24"}), "uplink.addresses: 192.0.2.10/24 is an address with a prefix length"),
    (shop(uplink={"addresses": "203.0.113.0/28"}), "uplink: uplink.addresses has no address in 192.0.2.0/24"),
    (shop(uplink={"address": "192.0.2.254"}), "uplink.address: 192.0.2.254 is the gateway of uplink"),
    (shop(uplink={"mtu": 500}), "uplink.mtu: 500 must be between 576 and 65000"),
    (_subnet(link_local="mac"), "subnets.x.link_local: 'mac' must be one of any, eui64"),
    (shop(uplink={"vlan": 4095}), "uplink.vlan: 4095 must be between 1 and 4094"),
    (_subnet(cidr="10.3.0.1/24"), "subnets.x.cidr: 10.3.0.1 is a host of 10.3.0.0/24"),
    (_subnet(cidr="10.3.0.0/31"), "subnets.x.cidr: 10.3.0.0/31 has no room"),
    (_subnet(cidr="224.0.0.0/24"), "subnets.x.cidr: 224.0.0.0/24 has addresses that a host cannot use"),
    (_subnet(cidr=["10.3.0.0/24", "10.4.0.0/24"]), "subnets.x.cidr: must have at most one IPv4"),
    (_subnet(cidr="10.0.0.0/8"), "overlaps 10.0.0.0/8 of subnets.x"),
    (_subnet(cidr="192.0.2.0/25"), "192.0.2.0/24: overlaps 192.0.2.0/25 of subnets.x"),
    (_subnet(gateway="10.4.0.1"), "subnets.x.gateway: 10.4.0.1 must be among the hosts of 10.3.0.0/24"),
    (_subnet(vlan=5), "subnets.x.vlan: needs physical"),
    (_subnet(isolated=True, outside="nat"), "subnets.x.outside: has no effect"),
    (_subnet(outside=False), "subnets.x.outside: False must be one of nat, routed, none"),
    (_workload(grups=["web"]), "workloads.x.grups: unknown key; did you mean groups?"),
    (_workload(subnet="wbe"), "workloads.x.subnet: 'wbe' is not in subnets; did you mean web?"),
    (shop(workloads={"x": {}}), "workloads.x.subnet: is required"),
    (_workload(groups=["admins"]), "workloads.x.groups: 'admins' is not in security_groups"),
    (_workload(address="10.2.0.5"), "workloads.x.address: 10.2.0.5 must be a host of 10.1.0.0/24"),
    (_workload(address="10.1.0.255"), "workloads.x.address: 10.1.0.255 must be a host of"),
    (_workload(address="fd00::5"), "workloads.x.address: fd00::5 needs IPv6 in subnets.web"),
    (_workload(mac=41135085296), "workloads.x.mac: 41135085296 is not a valid unicast MAC address; write it in quotes"),
    (_workload(mac="01:00:5e:00:00:01"), "is not a valid unicast MAC address"),
    (
        _workload(floating_ip="203.0.113.1", groups=[]),
        "workloads.x.floating_ip: 203.0.113.1 must be a host of 192.0.2.0/24",
    ),
    (_workload(port="web-1"), "workloads.x: workloads.web-1 has the port web-1 too"),
    (_workload(forward={"2222": 22, "2222/tcp": 23}), "workloads.x.forward: the port 2222 leads to both 22 and 23"),
    (_workload(forward={"1-2000": 22}), "workloads.x.forward: must have at most 1,000 ports"),
    (
        _balancer(port="80-82", to={"group": "web", "port": [1, 2]}),
        "load_balancers.x.to.port: must be one port, or as many as the 3",
    ),
    (
        shop(uplink={"gateway": ["192.0.2.254/24", "fe80::1"]}),
        "uplink.gateway: fe80::1 must be the only IPv6 gateway, and needs an IPv6 range",
    ),
    (_workload(forward=[22]), "workloads.x.forward: must be a dictionary"),
    (shop(workloads={"WEB-1": {"subnet": "web"}}), "only in case"),
    (
        shop(workloads={name: {"subnet": "web", "forward": {2222: 22}} for name in "xy"}),
        "workloads.y.forward: workloads.x.forward also uses 192.0.2.",
    ),
    ({**shop(), "uplink": {}}, "workloads.web-1.floating_ip: needs an address outside, but the network has no uplink"),
    (
        shop(subnets={"web": {"cidr": "10.1.0.0/24", "isolated": True}}),
        "workloads.web-1.floating_ip: subnets.web is isolated",
    ),
    (_balancer(to={"group": "wbe"}), "load_balancers.x.to.group: 'wbe' is not in security_groups"),
    (_balancer(port=70000), "load_balancers.x.port: 70000 must be between 1 and 65535"),
    (_balancer(protocol="sctp", health_check=True), "load_balancers.x.health_check: OVN has no health checks for SCTP"),
    (shop(security_groups={"db": [{"direction": "in"}]}), "security_groups.db[0].direction: must be ingress or egress"),
    (
        shop(security_groups={"db": [{"direction": "egress", "to": {"subnet": "x"}}]}),
        "security_groups.db[0].to: 'x' is not in subnets",
    ),
    (shop(security_groups={"db": [{"direction": "egress", "severity": "loud"}]}), "security_groups.db.severity"),
    (
        _workload(subnet=["web", "db"]),
        (
            "workloads.x.subnet: must be one subnet, not a list; for a machine with several interfaces, "
            "add a workload for each"
        ),
    ),
    (_workload(port=["a", "b"]), "workloads.x.port: must be a single value"),
    (
        shop(security_groups={"db": [{"direction": "egress", "family": None}]}),
        "security_groups.db[0].family: has no value",
    ),
    (
        shop(addresses={"workloads": {"web-1": ["10.1.0.5"]}}),
        "addresses.workloads.web-1: '10.1.0.5' is not a valid unicast MAC",
    ),
]


def test_all_mistakes_in_one_run(site: Networks) -> None:
    options = shop(
        uplink={"vlan": 5000, "mtu": "large"},
        subnets={"x": {"cidr": "10.3.0.0/24", "mut": 1400, "isolated": "maybe"}},
        workloads={
            "a": {"subnet": "web", "group": ["web"], "address": "10.9.0.1", "mac": "none"},
            "b": {"subnet": "x"},
            "c": {"subnet": ["web", "db"]},
        },
        load_balancers={"x": {"port": "http", "to": {"workloads": ["a", "d"]}}},
        security_groups={
            "db": [
                {"direction": "in", "protocol": "tcp", "ports": "80..90"},
                {"direction": "egress", "stateful": "perhaps"},
            ]
        },
    )
    first, *lines = run_module("network", {**site.remotes, **options}, fails="invalid_value")["msg"].splitlines()
    assert first == "13 errors:"
    assert [line.partition(":")[0] for line in lines] == [
        *("uplink.vlan", "uplink.mtu", "subnets.x.mut", "subnets.x.isolated"),
        *("security_groups.db[0].direction", "security_groups.db[0].ports", "security_groups.db[1].stateful"),
        *(
            "workloads.a.group",
            "workloads.a.address",
            "workloads.a.mac",
            "workloads.c.subnet",
            "load_balancers.x.to.workloads",
            "load_balancers.x.port",
        ),
    ]


def test_values_as_people_type_them(site: Networks) -> None:
    def rows(ports: Any, no: Any) -> Any:
        rule = {"direction": "ingress", "protocol": "udp", "ports": ports, "stateful": no}
        balancer = {"port": ports, "to": {"workloads": "a-1"}, "health_check": no}
        options = {
            **small("a", port_security=no, floating_ip=no),
            "security_groups": {"open": rule},
            "load_balancers": {"www": balancer},
        }
        return site.apply(options, check=True)["document"]

    document = rows([80, "8000-8002"], False)
    assert "(udp.dst == 80 || 8000 <= udp.dst <= 8002)', 'action': 'allow-stateless'" in str(document)
    assert rows("80, 8000 - 8002", "false") == rows(["080", "8000:8002"], "Off") == document


def test_wrong_host(directory: Path) -> None:
    sockets = {"remotes": [f"unix:{directory}/nb.sock"], "sb_remotes": [f"unix:{directory}/sb.sock"]}
    assert run_module("network", {**sockets, **shop()}, fails="connect_failed")["msg"].startswith(
        "run the task on a host of ovn_central"
    )


def test_wrong_options(site: Networks) -> None:
    for options, message in WRONG:
        site.refused(options, message)


def test_unmatched_has_rate_limits_and_leaves_nothing(site: Networks) -> None:
    site.apply(shop())
    rows = site.nb.canonical()
    site.apply(shop(unmatched={"action": "reject", "log": True, "rate": 5}))
    assert [acl["meter"] for acl in site.nb.rows("ACL", ["action", "==", "reject"])] == ["shop-log"] * 2
    assert sorted(band["rate"] for band in site.nb.rows("Meter_Band")) == [5, 1000]
    assert site.nb.row("Meter", ["name", "==", "shop-log"])["fair"] is True, "one flood hides no other rule"
    copp = site.nb.row("Copp", ["meters", "!=", ["map", []]])
    assert site.nb.row("Logical_Switch", ["name", "==", "shop-web"])["copp"] == copp["_uuid"]
    site.apply(shop())
    assert {**site.nb.canonical(), "NB_Global": None} == {**rows, "NB_Global": None}


@pytest.mark.parametrize(("router", "preference"), [(True, None), (False, "LOW")])
def test_ipv6_router_preference(site: Networks, router: bool, preference: str | None) -> None:
    subnet = {"cidr": ["10.1.0.0/24", "fd00:1::/64"], "dhcp": {"router": router}}
    site.apply({"name": "shop", "subnets": {"web": subnet}})
    assert dict(site.nb.row("Logical_Router_Port")["ipv6_ra_configs"][1]).get("router_preference") == preference


def test_backends_on_another_port(site: Networks) -> None:
    result = site.apply(shop(load_balancers={"website": {"port": 80, "to": {"group": "web", "port": 22}}}))
    vip, backend = result["load_balancers"]["website"]["address"], result["workloads"]["web-1"]["addresses"][0]
    assert site.nb.row("Load_Balancer")["vips"][1] == [[f"{vip}:80", f"{backend}:22"]]


def test_address_taken_by_hand_meanwhile(site: Networks, monkeypatch: pytest.MonkeyPatch) -> None:
    network = {"name": "shop", "subnets": {"web": {"cidr": "10.1.0.0/24"}}}
    site.apply(network)
    site.nb.ctl("lsp-add", "shop-web", "manual")
    task = {**site.remotes, **network, "workloads": {"web-1": {}}}
    wanted = run_module("network", task, check=True, warnings=True)["workloads"]["web-1"]["addresses"][0]
    compile_network = apply.compile_network

    def interrupted(*arguments: Any) -> Any:
        monkeypatch.undo()
        site.nb.ctl("lsp-set-addresses", "manual", f"02:00:00:00:00:99 {wanted}")
        return compile_network(*arguments)

    monkeypatch.setattr(apply, "compile_network", interrupted)
    assert run_module("network", task, warnings=True)["workloads"]["web-1"]["addresses"][0] != wanted
