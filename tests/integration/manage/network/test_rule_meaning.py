# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An address means the same for every action, or a warning names the rule that works. Real packets decide."""

from __future__ import annotations

import re
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks, add_site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_texts
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

Options = dict[str, Any]
SQL = "10.2.0.80"
ROUTER = "192.0.2.10"
FLOATING = "192.0.2.20"
SHARED = "10.2.0.100"


@pytest.fixture(name="site")
def _site(nb: Ovsdb, sb: Ovsdb, monkeypatch: pytest.MonkeyPatch) -> Networks:
    install(list(suites())[-1], monkeypatch)
    add_site(sb)
    return Networks(nb, sb)


def network(rules: dict[str, list[Options]], **db: Any) -> Options:
    """Return a network with a client for each list of egress rules. Those named `wire...` are in a physical subnet."""
    clients = {name: {"subnet": "wire" if name.startswith("wire") else "main", "groups": [name]} for name in rules}
    return {
        "name": "shop",
        "uplink": {**UPLINK, "address": ROUTER},
        "subnets": {
            "main": {"cidr": "10.1.0.0/24"},
            "data": {"cidr": "10.2.0.0/24", "groups": []},
            "wire": {"cidr": "192.0.2.0/24", "physical": "public", "addresses": "192.0.2.100-192.0.2.110"},
        },
        "workloads": {**clients, "db-1": {"subnet": "data", "forward": {"2222": 22}, **db}, "db-2": {"subnet": "data"}},
        "load_balancers": {
            "sql": {"port": 5432, "subnet": "data", "address": SQL, "to": {"workloads": "db-[1:2]", "port": 6432}}
        },
        "security_groups": {
            name: [{"direction": "egress", **rule} for rule in of_client] for name, of_client in rules.items()
        },
    }


def check(definition: Options, *connections: tuple[str, str, str, int]) -> None:
    expectations = []
    for expect, sender, to, port in connections:
        receiver = {"addresses" if to[0].isdigit() else "workloads": [to]}
        service = {"protocol": "tcp", "destination_ports": [port]}
        expectations.append({"expect": expect, "from": {"workloads": [sender]}, "to": receiver, **service})
    run_module(
        "reachability", {"document": definition, "answer_by": "packets", "expectations": expectations}, warnings=True
    )


@pytest.mark.slow
def test_except_closes_listeners_unless_another_rule_allows_them(site: Networks) -> None:
    definition = network(
        {
            "by-address": [{"except": [SQL, ROUTER]}],
            "by-backend": [{"except": {"workload": "db-2"}}],
            "wire": [{"except": {"workload": "db-1"}}],
            "backends": [{"protocol": "tcp", "ports": [6432], "to": {"subnet": "data"}}],
        }
    )
    definition["workloads"]["both"] = {"subnet": "main", "groups": ["by-address", "backends"]}
    assert not any("ACL" in line for line in site.apply(definition)["changes"])
    check(
        definition,
        ("deny", "by-address", SQL, 5432),
        ("deny", "by-address", ROUTER, 2222),
        ("allow", "by-address", "db-1", 6432),
        ("deny", "by-backend", SQL, 5432),
        ("allow", "by-backend", ROUTER, 2222),
        ("deny", "wire", ROUTER, 2222),
        ("allow", "both", SQL, 5432),
        ("deny", "both", ROUTER, 2222),
    )


def test_closing_a_listener_for_an_existing_rule_is_announced(site: Networks) -> None:
    definition = network({"app": [{"except": SQL}]})
    site.apply(definition)
    site.nb.ctl("acl-del", "shop_sg_app", "from-lport", "1000", site.nb.row("ACL", ["priority", "==", 1000])["match"])
    (line,) = site.apply(definition, check=True)["changes"]
    assert line.startswith("+ ACL from-lport 1000")


@pytest.mark.slow
def test_suggested_rules_work(site: Networks) -> None:
    definition = network(
        {
            "by-address": [{"protocol": "tcp", "ports": [5432], "to": SQL}],
            "by-port": [{"protocol": "tcp", "ports": [2222]}],
            "wire": [{"protocol": "tcp", "ports": [22], "to": {"workload": "db-1"}}],
        }
    )
    connections = [("by-address", SQL, 5432), ("by-port", ROUTER, 2222), ("wire", ROUTER, 2222)]
    check(definition, *(("deny", *connection) for connection in connections))
    for warning in warning_texts(run_module("network", {**site.remotes, **definition}, warnings=True)):
        group, rule = re.match(r"security_groups\.([\w-]+).*; add (\{.*\}),", warning).groups()
        definition["security_groups"][group].append(yaml.safe_load(rule))
    site.apply(definition)
    check(definition, *(("allow", *connection) for connection in connections))


@pytest.mark.parametrize(
    ("rules", "warning"),
    [
        ([{"to": SQL, "stateful": False}], "stateless connections cannot use load_balancers.sql"),
        ([{"except": [SQL, ROUTER], "stateful": False}], ""),
        ([{"protocol": "tcp", "ports": [5432], "except": SQL}], ""),
        ([{"to": SQL}, {"action": "drop", "to": {"workload": "db-2"}}], ""),
        ([{}, {"action": "drop", "to": "10.2.0.0/24", "except": [SQL, {"workload": "db-[1:2]"}]}], ""),
        ([{"to": [{"workload": "db-1"}, FLOATING]}], ""),
    ],
)
def test_warnings_of_each_run(site: Networks, rules: list[Options], warning: str) -> None:
    for _run in range(2):
        site.apply(network({"app": rules}, floating_ip=FLOATING), warns=warning)


@pytest.mark.parametrize(
    ("excepted", "backends"), [(SQL, "[db-1, db-2]"), (ROUTER, "[db-1]"), (FLOATING, "db-1")], ids=str
)
def test_exception_for_an_address_whose_workloads_stay_denied(site: Networks, excepted: str, backends: str) -> None:
    definition = network(
        {"app": [{}, {"action": "drop", "to": "10.2.0.0/24", "except": excepted}]}, floating_ip=FLOATING
    )
    site.refused(definition, "exception_without_effect", f"add {{workload: {backends}}} to except")


def test_load_balancer_as_a_source(site: Networks) -> None:
    definition = network({"app": [{"direction": "ingress", "from": SQL}]})
    site.refused(definition, "rule_names_load_balancer_as_source", "keeps the client's address")


@pytest.mark.parametrize(
    ("rules", "alias"),
    [
        ([{"to": {"workload": "db-1"}}], {"floating_ip": FLOATING}),
        ([{"to": {"workload": "db-1"}}], {"port_security": SHARED}),
        ([{"direction": "ingress", "from": {"workload": "db-1"}}], {"port_security": SHARED}),
        ([{}, {"action": "drop", "to": "10.2.0.0/24", "except": {"workload": "db-1"}}], {"port_security": SHARED}),
    ],
)
def test_new_aliases_warn_once(site: Networks, rules: list[Options], alias: Options) -> None:
    (address,) = alias.values()
    site.apply(network({"app": rules}))
    site.apply(network({"app": rules}, **alias), warns=f"shared address {address} of db-1")
    assert site.apply(network({"app": rules, "other": []}, **alias))["changed"]


@pytest.mark.parametrize(
    ("rule", "warning"),
    [({"to": SQL}, "ports: [6432], to: {addresses: "), ({"except": SQL}, "does not close load_balancers.sql of shop")],
)
def test_load_balancer_of_a_peer(site: Networks, rule: Options, warning: str) -> None:
    site.apply({**network({}), "peers": {"crm": {"cidr": "10.9.0.0/16"}}}, warns="waits for")
    crm = {
        "name": "crm",
        "subnets": {"main": {"cidr": "10.9.0.0/24"}},
        "workloads": {"app": {"groups": ["app"]}},
        "security_groups": {"app": [{"direction": "egress", **rule}]},
        "peers": {"shop": {"cidr": "10.2.0.0/16", "load_balancers": "sql"}},
    }
    if "except" in rule:
        site.refused(crm, "exception_without_effect", warning)
    else:
        assert warning in warning_texts(run_module("network", {**site.remotes, **crm}, warnings=True))[0]
