# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Teams stay apart: one owner does not change the rows of another, or take its names and outside addresses, in
silence.
"""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network import apply
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history import record
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import run_module, texts_of, warning_texts
from ansible_collections.northbound.ovn.tests.support.steps import Bench, ctl

OPEN = {"direction": "to-lport", "priority": 2000, "match": "ip", "action": "allow-related"}
TAKEN = "192.0.2.50"
PAY = team("pay", workloads={"pay-1": {"groups": ["db"], "floating_ip": TAKEN}})
LAN = {"cidr": "192.0.2.0/24", "physical": "public", "gateway": "192.0.2.254", "addresses": "192.0.2.100-192.0.2.110"}
CROSSINGS = [
    ({"port_groups": [{"name": "pay_sg", "ports": []}]}, 'Port_Group "pay_sg" of pay'),
    (
        {"port_groups": [{"name": "pay_sg_db", "acls": [OPEN]}]},
        'web adds the ACL to-lport 2000 ip to the Port_Group "pay_sg_db" of pay',
    ),
    (
        {"port_groups": [{"name": "mine", "ports": ["pay-1"], "acls": [OPEN]}]},
        'web applies the rules of the Port_Group "mine" to the port pay-1 of pay',
    ),
    (
        {"logical_switches": [{"name": "pay-main", "ports": [{"name": "pay-1", "enabled": False}]}]},
        'Logical_Switch_Port "pay-1" of pay',
    ),
    (
        {"logical_switches": [{"name": "pay-main", "ports": [{"name": "spy"}]}]},
        'adds the Logical_Switch_Port spy to the Logical_Switch "pay-main" of pay',
    ),
    (
        {"logical_routers": [{"name": "pay", "policies": [{"priority": 2000, "match": "ip4", "action": "allow"}]}]},
        'to the Logical_Router "pay" of pay',
    ),
    (
        {"dns": [{"name": "mine", "records": {"pay-1": "10.1.0.9"}, "switches": ["pay-main"]}]},
        'adds to dns_records of the Logical_Switch "pay-main" of pay',
    ),
    ({"logical_switches": [{"name": "public", "acls": [OPEN]}]}, 'Logical_Switch "public" that networks share'),
    (
        {"logical_switches": [{"name": "public", "ports": [{"name": "public-localnet", "enabled": False}]}]},
        '"public-localnet" that networks share',
    ),
    (
        {"port_groups": [{"name": "web_uplink", "acls": [OPEN]}]},
        'applies the ACL to-lport 2000 ip to all ports of the Logical_Switch "public"',
    ),
    ({"nb_global": {"options": {"default_acl_drop": "true"}}}, "NB_Global of the whole site"),
]


@pytest.fixture
def site(bench: Bench, sb: Ovsdb) -> Networks:
    add_site(sb)
    site = Networks(bench.db, sb)
    site.apply(PAY)
    return site


@pytest.mark.slow
def test_rows_of_another_owner(site: Networks) -> None:
    site.apply(team("web", only_own=True))
    before = site.export()
    for document, words in CROSSINGS:
        site.refused(team("web", document=document, only_own=True), "only_own", words)
        task = team("web", document=document, only_own=False, accept_warnings=["name_or_vip_taken"])
        result = run_module("network", {**site.remotes, **task}, warnings=True)
        assert words in " ".join(texts_of(result, "changes_other_owner")), warning_texts(result)
        site.undo("web")
        assert site.export() == before, words


def test_only_own_permits_what_networks_share(site: Networks) -> None:
    ctl(site.nb, ["lsp-set-addresses public-localnet"])
    site.apply(team("web", only_own=True, document={"port_groups": [{"name": "clients", "ports": ["pay-1"]}]}))
    assert site.nb.row("Logical_Switch_Port", ["name", "==", "public-localnet"])["addresses"] == "unknown"
    for name in ("web", "pay"):
        site.apply({"name": name, "state": "absent", "only_own": True})
    assert not site.tables()


def test_owners_share_a_switch(bench: Bench, site: Networks) -> None:
    def task(match: str) -> dict[str, Any]:
        switch = {"name": "lan", "ports": [{"name": "vm"}], "acls": [{**OPEN, "match": match}]}
        return {
            "owner": "web",
            "only_own": True,
            "prune": False,
            "document": {"logical_switches": [switch], "port_groups": [{"name": "mine", "ports": ["vm"]}]},
        }

    site.topology(owner="provider", document={"logical_switches": [{"name": "lan", "ports": [{"name": "theirs"}]}]})
    for match in ('outport == "theirs"', 'inport == "vm" && ip', 'outport == "vm" || ip'):
        bench.refused("topology", task(match), "web adds the ACL", "set only_own to false")
    for match in ('outport == "vm" && ip', "outport == @mine"):
        assert bench.module("topology", task(match))["changed"]


def test_document_adds_a_rule(bench: Bench, site: Networks) -> None:
    task = {"owner": "web", "document": {"port_groups": [{"name": "pay_sg_db", "acls": [OPEN]}]}}
    bench.refused("topology", task, "web adds the ACL", "set only_own to false")
    assert "of pay" in str(warning_texts(site.topology(**task, only_own=False)))
    assert not warning_texts(site.topology(**task)), "an unchanged row is never refused"


@pytest.mark.parametrize(
    "hook", [(record.Record, "review"), (apply, "compile_network")], ids=["before writing", "before planning"]
)
def test_name_taken_meanwhile(site: Networks, monkeypatch: pytest.MonkeyPatch, hook: tuple[Any, str]) -> None:
    original = getattr(*hook)

    def interrupted(*arguments: Any) -> Any:
        monkeypatch.undo()
        site.apply(team("a_b", uplink={}))
        return original(*arguments)

    monkeypatch.setattr(*hook, interrupted)
    message = run_module("network", {**site.remotes, **team("a-b", uplink={})}, fails="conflict")["msg"]
    assert 'the Port_Group "a_b_sg_db" belongs to a_b, and names are global' in message


def test_undo_takes_no_name(bench: Bench, site: Networks) -> None:
    site.apply(team("a-b"))
    site.apply({"name": "a-b", "state": "absent"})
    site.apply(team("a_b"))
    bench.refused("topology", {"owner": "a-b", "undo": True}, "belongs to a_b, and names are global")


def test_outside_address_through_a_load_balancer_group(bench: Bench, site: Networks) -> None:
    site.apply(team("web"))
    bench.db.ctl("lb-add", "www", "192.0.2.99:80", "10.1.0.9:80")
    bench.module("load_balancer_group", {"name": "all", "load_balancer": ["www"]})
    bench.module("logical_router", {"name": "web", "load_balancer_group": ["all"]}, warnings=True)
    vips = {f"{TAKEN}:80": "10.1.0.9:80"}
    changed = {"load_balancers": [{"name": "www", "vips": vips}]}
    added = {
        "load_balancers": [{"name": "new", "vips": vips}],
        "load_balancer_groups": [{"name": "all", "load_balancer": ["www", "new"]}],
    }
    for document in (changed, added):
        options = {"owner": "web", "adopt": True, "prune": False, "document": document}
        bench.refused("topology", options, TAKEN, "of pay", code="conflict")


def test_outside_address_of_another_owner(bench: Bench, site: Networks) -> None:
    floating = {"type": "dnat_and_snat", "external_ip": TAKEN, "logical_ip": "10.1.0.9"}
    balancer = {"name": "www", "vips": {f"{TAKEN}:80": "10.1.0.9:80"}, "routers": ["web"]}
    port = {"name": "vm", "addresses": [f"02:00:00:00:00:01 {TAKEN}"]}
    site.apply(team("web"))
    for document in (
        {"logical_routers": [{"name": "web", "nat": [floating]}]},
        {"load_balancers": [balancer]},
        {"logical_switches": [{"name": "public", "ports": [port]}]},
    ):
        site.refused(team("web", document=document), TAKEN, 'on router "pay" of pay in the physical network "public"')
        bench.refused(
            "topology", {"owner": "web", "prune": False, "document": document}, TAKEN, "of pay", code="conflict"
        )
    ctl(
        site.nb,
        [
            (
                f"lsp-add public vm -- lsp-set-addresses vm '{port['addresses'][0]}' -- set Logical_Switch_Port vm "
                'external_ids:\\"northbound.ovn:owner\\"=web'
            )
        ],
    )
    with_more = {"logical_switches": [{"name": "public", "ports": [port, {"name": "other"}]}]}
    assert site.topology(owner="web", prune=False, document=with_more)["changed"], (
        "an existing duplicate stops no other change"
    )


def test_physical_subnet_beside_an_uplink(site: Networks) -> None:
    def lab(**workload: Any) -> dict[str, Any]:
        return {"name": "lab", "subnets": {"lan": LAN}, "workloads": {"lab-1": {"groups": [], **workload}}}

    site.refused(
        lab(mac=site.nb.row("Logical_Router_Port", ["name", "==", "pay-to-uplink"])["mac"]),
        'belongs to the router port "pay-to-uplink" of pay',
    )
    site.refused(
        {**lab(port_security=TAKEN), "only_own": True},
        f'the port "lab-1" may use, by its port security, {TAKEN}, which belongs to',
    )
    site.refused({**lab(port_security=False), "only_own": True}, f"{TAKEN}, which belongs to")
    site.apply({**lab(port_security="192.0.2.48/30"), "only_own": False}, warns="unless they share it on purpose")
    # the port security of others refuses nothing
    site.apply(team("crm", only_own=True, workloads={"crm-1": {"floating_ip": "192.0.2.49", "groups": []}}))
    second = {"name": "web", "subnets": {"lan": LAN}}
    site.apply(
        second,
        warns=(
            "subnets.lan: shares its physical network with lab, "
            "and security groups do not stop IPv6 router advertisements"
        ),
    )
    site.apply(second)


@pytest.mark.parametrize("is_concurrent", [False, True])
def test_undo_takes_no_outside_address(site: Networks, monkeypatch: pytest.MonkeyPatch, is_concurrent: bool) -> None:
    def take_it() -> None:
        site.apply(team("web", workloads={"web-1": {"floating_ip": TAKEN, "groups": []}}))

    def interrupted(*arguments: Any) -> None:
        monkeypatch.undo()
        take_it()
        record.Record.review(*arguments)

    site.apply(team("web"))
    site.apply(team("pay"))
    if is_concurrent:
        monkeypatch.setattr(record.Record, "review", interrupted)
    else:
        take_it()
    message = run_module("topology", {**site.remotes, "owner": "pay", "undo": True}, fails="conflict")["msg"]
    assert 'on router "web" of web in the physical network "public"; apply the earlier version' in message
    assert len(site.nb.rows("NAT", ["external_ip", "==", TAKEN])) == 1


def test_routed_subnet_of_another_network(site: Networks) -> None:
    def routed(name: str, cidr: str, **uplink: Any) -> dict[str, Any]:
        return team(name, uplink={**UPLINK, **uplink}, subnets={"main": {"cidr": cidr, "outside": "routed"}})

    site.apply(routed("web", "10.1.0.0/24"))  # pay has this subnet behind NAT
    site.apply(routed("far", "10.1.0.0/24", vlan=7))
    site.apply(
        {**routed("lab", "10.1.0.128/25"), "only_own": False},
        warns="belongs to the routed subnet 10.1.0.0/24 of web",
    )


def test_port_name_of_a_running_machine(site: Networks) -> None:
    ctl(site.nb, ["set Logical_Switch_Port pay-1 up=true"])
    site.apply({"name": "pay", "state": "absent"}, warns="pay-1: it is removed")
    site.apply(PAY, check=True)
    web = team("web", workloads={"pay-1": {}})
    site.refused(web, "port_names_reused", "pay removed ports with the same names while they were up")
    assert site.apply({**web, "accept_warnings": ["port_names_reused"]}, warns="accepted")["changed"]


def test_foreign_rules(bench: Bench, site: Networks) -> None:
    def rules(**options: Any) -> list[tuple[str, str, str | None]]:
        found = bench.module("topology_owner_info", {"owners": ["pay"], **options})["foreign_rules"]
        return sorted((rule["parent"], rule["table"], rule["author"]) for rule in found)

    site.apply(team("web"))
    guest = {"name": "guest", "ports": ["guest"], "acls": [{**OPEN, "match": "outport == @guest && ip"}]}
    for_the_guest = {**OPEN, "match": 'outport == "guest"'}
    site.topology(
        owner="web",
        prune=False,
        only_own=False,
        document={
            "logical_switches": [{"name": "pay-main", "ports": [{"name": "guest"}], "acls": [for_the_guest]}],
            "port_groups": [guest],
        },
    )
    assert rules() == [], "rules for the ports of others"
    ctl(
        site.nb,
        [
            "pg-add debug pay-1",
            "acl-add debug to-lport 2000 'outport == @debug' allow",
            "lr-nat-add pay dnat 192.0.2.7 10.1.0.7",
        ],
    )
    ctl(site.nb, ["acl-add public to-lport 3003 ip4 drop"])
    site.topology(
        owner="web",
        prune=False,
        only_own=False,
        document={"port_groups": [{"name": "pay_sg_db", "acls": [OPEN]}, {**guest, "acls": [OPEN]}]},
    )
    assert rules() == [
        ("debug", "ACL", None),
        ("guest", "ACL", "web"),
        ("pay", "NAT", None),
        ("pay_sg_db", "ACL", "web"),
        ("public", "ACL", None),
    ]
    assert rules(managed_elsewhere=["Logical_Router.nat", "Port_Group.acls"]) == [
        ("debug", "ACL", None),
        ("guest", "ACL", "web"),
        ("public", "ACL", None),
    ]


def test_repository_of_an_owner(bench: Bench, site: Networks) -> None:
    def repositories() -> dict[str, str]:
        return dict(bench.module("topology_owner_info", {})["repositories"])

    assert not site.apply({**PAY, "repository": "networks"})["changed"]
    removal = {"name": "pay", "state": "absent"}
    for change in (team("pay"), {**removal, "repository": "other"}):
        site.refused(change, 'belongs to the repository "networks"', "set only_own to false")
    site.apply(removal, check=True, warns="the next apply reverts this change")
    site.apply(team("pay", only_own=False), warns="the next apply reverts this change")
    site.apply(team("web", repository="networks"))
    assert repositories() == {"pay": "networks", "web": "networks"}
    site.refused(
        {**PAY, "repository": "other", "only_own": True},
        'the owner pay belongs to the repository "networks", not to "other"',
    )
    site.apply(team("pay", repository="other", only_own=True), warns="this task takes it over")
    site.apply(team("pay", repository=""))
    site.apply({"name": "web", "state": "absent", "repository": "networks"})
    assert repositories() == {}
    site.undo("web")
    assert repositories() == {"web": "networks"}
