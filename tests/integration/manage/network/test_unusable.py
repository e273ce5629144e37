# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module warns about what nobody can use, and about values that do not mean what they seem to."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import run_module

EGRESS = {"direction": "egress"}
INGRESS = {"direction": "ingress"}
WORKLOADS = {"app": {"groups": ["app"]}, "db-1": {"groups": ["db"]}, "db-2": {"groups": ["db"]}}
PUBLIC = {"sql": {"port": 5432, "to": {"group": "db"}}}
INTERNAL = {"sql": {**PUBLIC["sql"], "subnet": "main"}}


@pytest.fixture(name="site")
def _site(nb: Ovsdb, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(nb, sb)


def warnings(site: Networks, **keys: Any) -> list[tuple[str, str]]:
    result = run_module("network", {**site.remotes, **team("red", **keys)}, warnings=True)
    records = [record for record in result.get("diagnostics", ()) if record["code"] != "dns_without_edns"]
    return [(record["code"], record["object"]) for record in records]


@pytest.mark.parametrize(
    ("balancers", "app", "db", "expected"),
    [
        (INTERNAL, [EGRESS], [INGRESS], []),
        (PUBLIC, [], [INGRESS], []),
        (INTERNAL, [INGRESS], [INGRESS], [("listener_unusable", "load_balancers.sql")]),
        (PUBLIC, [INGRESS], [{**INGRESS, "from": "10.1.0.0/24"}], [("listener_unusable", "load_balancers.sql")]),
        (
            INTERNAL,
            [{**EGRESS, "to": {"workload": "db-1"}}],
            [INGRESS],
            [("listener_unusable", "load_balancers.sql")],
        ),
        (INTERNAL, [EGRESS, {**EGRESS, "action": "drop", "except": {"group": "db"}}], [INGRESS], []),
        ({}, [EGRESS], [{**INGRESS, "from": {"group": "app"}}], []),
        ({}, [INGRESS], [{**INGRESS, "from": {"group": "app"}}], [("rule_unusable", "security_groups.db[0]")]),
        (INTERNAL, [INGRESS], [{**INGRESS, "from": {"group": "app"}}], [("rule_unusable", "security_groups.db[0]")]),
        (INTERNAL, [INGRESS], [{**INGRESS, "from": {"group": "empty"}}], []),
    ],
    ids=[
        "internal",
        "public",
        "no client may send",
        "no external client is admitted",
        "one of two backends",
        "a deny rule excepts the backends",
        "both rules",
        "no egress rule",
        "one warning for one cause",
        "an empty group may be the user",
    ],
)
def test_what_nobody_can_use(site: Networks, balancers: Any, app: Any, db: Any, expected: Any) -> None:
    groups = {"app": app, "db": db, "empty": []}
    assert warnings(site, workloads=WORKLOADS, load_balancers=balancers, security_groups=groups) == expected


@pytest.mark.parametrize("is_secured", [True, False])
def test_sender_that_can_choose_its_address(site: Networks, is_secured: bool) -> None:
    workloads = {**WORKLOADS, "app": {"groups": ["app"], "port_security": is_secured}}
    groups = {"app": [{**EGRESS, "to": {"group": "db"}}], "db": [{**INGRESS, "except": {"group": "app"}}]}
    found = warnings(site, workloads=workloads, security_groups=groups)
    assert found == [("rule_unusable", "security_groups.app[0]")] * is_secured


@pytest.mark.parametrize(("written", "permitted"), [("10.1.0.100/24", "10.1.0.100"), ("10.1.0.96/28", "10.1.0.96/28")])
def test_prefix_length_in_port_security(site: Networks, written: str, permitted: str) -> None:
    assert not warnings(site, workloads={"web": {"port_security": [written]}})
    (port,) = [port for port in site.nb.rows("Logical_Switch_Port") if port["name"] == "web"]
    assert f" {permitted} " in f"{port['port_security']} "


def test_running_guest_that_had_the_whole_subnet(site: Networks) -> None:
    """An earlier release stored the subnet for an address with a prefix length."""
    site.apply(team("red", workloads={"web": {"port_security": ["10.1.0.0/24"]}}))
    site.nb.transact({"op": "update", "table": "Logical_Switch_Port", "where": [], "row": {"up": True}})
    narrowed = team("red", workloads={"web": {"port_security": ["10.1.0.100/24"]}})
    result = run_module("network", {**site.remotes, **narrowed, "protect_running": False}, check=True, warnings=True)
    assert [entry["code"] for entry in result["interruptions"]] == ["further_addresses"]


def test_shared_address_that_a_workload_has(site: Networks) -> None:
    workloads = {"web": {"port_security": ["10.1.0.100"]}, "db": {"address": "10.1.0.100"}}
    assert warnings(site, workloads=workloads) == [("option_without_effect", "workloads.web.port_security")]


def test_floating_ip_in_a_routed_subnet(site: Networks) -> None:
    subnets = {"main": {"cidr": "10.1.0.0/24", "outside": "routed"}}
    found = warnings(site, subnets=subnets, workloads={"web": {"floating_ip": "auto", "groups": []}})
    assert found == [("floating_ip_hides_routed_address", "workloads.web.floating_ip")]


def test_group_behind_snat_at_a_floating_ip(site: Networks) -> None:
    workloads = {"app": {"groups": ["app"]}, "db": {"groups": ["db"], "floating_ip": "auto"}}
    groups = {"app": [EGRESS], "db": [{**INGRESS, "from": {"group": "app"}}]}
    found = warnings(site, workloads=workloads, security_groups=groups)
    assert found == [("rule_misses_alias", "security_groups.db[0].from")]


def test_version_that_the_uplink_lacks_opens_nothing(site: Networks) -> None:
    subnets = {"main": {"cidr": ["10.1.0.0/24", "fd00:1::/64"]}}
    warnings(site, subnets=subnets, workloads={"web-1": {}})
    assert not warnings(site, subnets=subnets, workloads={"web-1": {}, "web-2": {}})
