# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Edits that OVN mishandles in an existing row. Each writer must avoid the harm, or stop."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.project.derived_schemas import schema_of
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_codes

pytestmark = pytest.mark.needs_sid

HAIRPIN = "169.254.0.9"
BALANCER = {"name": "web", "vips": {"10.0.0.10:80": "10.0.0.2:80"}, "ip_port_mappings": {"10.0.0.2": "a:10.0.0.9"}}


@pytest.fixture(name="site")
def _site(directory: Path) -> Iterator[Site]:
    site = Site(directory, list(suites())[-1])
    yield site
    site.stop()


def assert_northd_survives_another_edit(site: Site) -> None:
    site.settle()
    for row in site.nb.rows("Load_Balancer"):
        site.nb.ctl("--wait=sb", "set", "Load_Balancer", row["_uuid"][1], "options:reject=true")
        site.nb.ctl("--wait=sb", "remove", "Load_Balancer", row["_uuid"][1], "options", "reject")
    assert site.northd.is_running, site.northd.log()


def add_balancer(site: Site) -> None:
    """Add a load balancer with a health check, to which a switch, a router and a group refer."""
    balancer = {**BALANCER, "options": {"hairpin_snat_ip": HAIRPIN}, "health_checks": [{"vip": "10.0.0.10:80"}]}
    document = {
        "logical_switches": [{"name": "inside", "ports": [{"name": "a", "addresses": ["02:00:00:00:00:01 10.0.0.2"]}]}],
        "logical_routers": [{"name": "edge"}],
        "load_balancers": [{**balancer, "switches": ["inside"], "routers": ["edge"]}],
        "load_balancer_groups": [{"name": "all", "load_balancer": ["web"]}],
    }
    Networks(site.nb, site.sb).topology(document=document)
    site.settle()


def task_for(module: str, value: str | None) -> dict[str, Any]:
    options = {"options": {"hairpin_snat_ip": value}}
    if module == "row":
        return {"table": "Load_Balancer", "where": {"name": "web"}, "columns": options}
    if module == "topology":
        switch = {"name": "new", "load_balancer": ["web"]}
        return {"document": {"load_balancers": [{"name": "web", **options}], "logical_switches": [switch]}}
    return {"name": "web", **options}


@pytest.mark.parametrize(
    ("module", "value"),
    [("load_balancer", None), ("load_balancer", f"{HAIRPIN} fd00::9"), ("row", None), ("topology", "fd00::9")],
)
def test_copy_has_the_values_and_references_of_the_row(site: Site, module: str, value: str | None) -> None:
    add_balancer(site)
    before = site.nb.row("Load_Balancer")
    task = {"remotes": site.nb.remotes, **task_for(module, value)}

    with site.unchanged():
        assert run_module(module, task, check=True, warnings=True)["changed"]
    result = run_module(module, task, warnings=True)

    after = site.nb.row("Load_Balancer")
    assert result.get("uuid", after["_uuid"][1]) == after["_uuid"][1]
    assert dict(after["options"][1]).get("hairpin_snat_ip") == value
    assert {name for name in after if after[name] != before[name]} - {"_version"} == {"_uuid", "options"}
    for table in ("Logical_Switch", "Logical_Router", "Load_Balancer_Group"):
        assert all(holder["load_balancer"] == after["_uuid"] for holder in site.nb.rows(table))
    with site.unchanged():
        assert not run_module(module, task, warnings=True)["changed"]
    assert_northd_survives_another_edit(site)


def test_task_with_a_uuid_is_refused_only_for_a_harmful_edit(site: Site) -> None:
    add_balancer(site)
    row = {"remotes": site.nb.remotes, "uuid": site.nb.row("Load_Balancer")["_uuid"][1]}

    with site.unchanged():
        run_module("load_balancer", {**row, "options": {"hairpin_snat_ip": None}}, fails="by a unique name")
    result = run_module("load_balancer", {**row, "options": {"hairpin_snat_ip": "169.254.0.10"}})

    assert result["uuid"] == row["uuid"]
    assert_northd_survives_another_edit(site)


def shop(**keys: Any) -> dict[str, Any]:
    return team("shop", workloads={"web": {"groups": ["db"], "forward": {2222: 22}, **keys}})


def test_floating_ip_beside_a_forward_is_removed_and_rolled_back(site: Site) -> None:
    add_site(site.sb)
    networks = Networks(site.nb, site.sb)
    networks.apply(shop(floating_ip="auto"))
    site.settle()

    networks.apply(shop())
    assert_northd_survives_another_edit(site)
    assert "undo_reverts_later_changes" not in warning_codes(networks.undo("shop"))
    assert not networks.apply(shop(floating_ip="auto"))["changed"]

    networks.apply(shop())
    networks.apply({**shop(floating_ip="auto"), "backup": True})
    site.settle()
    assert "undo_reverts_later_changes" not in warning_codes(networks.undo("shop"))
    assert not networks.apply(shop())["changed"]
    assert_northd_survives_another_edit(site)


def test_apply_and_undo_playbooks(site: Site) -> None:
    add_site(site.sb)
    runs = RepositoryRuns(site.nb, site.sb, site.directory)
    for network in (shop(floating_ip="auto"), shop(), shop(floating_ip="auto")):
        runs.commit(network)
        runs.apply()
        assert_northd_survives_another_edit(site)

    runs.undo("shop")

    assert_northd_survives_another_edit(site)
    runs.commit(shop())
    runs.drift()


def test_periodic_advertisements_outlast_edits_of_translations(site: Site) -> None:
    def network(port: int) -> dict[str, Any]:
        return {**shop(forward={port: 22}), "subnets": {"main": {"cidr": ["10.1.0.0/24", "fd00:1::/64"]}}}

    def assert_advertises() -> None:
        site.settle()
        assert "ipv6_ra_send_periodic" in str(site.sb.row("Port_Binding", ["logical_port", "==", "shop-to-main"]))
        assert "max_tunid" in str(site.nb.row("NB_Global")["options"])

    add_site(site.sb)
    runs = RepositoryRuns(site.nb, site.sb, site.directory)
    for port in (2222, 2223):
        Networks(site.nb, site.sb).apply(network(port))
        assert_advertises()
    runs.commit(network(2224))
    runs.apply()
    assert_advertises()
    runs.undo("shop")
    assert_advertises()
    rule = {"router": "shop", "type": "dnat_and_snat", "external_ip": "192.0.2.200", "logical_ip": "10.1.0.200"}
    run_module("nat", {"remotes": site.nb.remotes, **rule}, warnings=True)
    assert_advertises()


@pytest.mark.parametrize(("release", "is_replaced"), [("23.03", False), ("24.03", True), ("25.03", False)])
def test_neighbor_responder_needs_a_new_row(directory: Path, release: str, is_replaced: bool) -> None:
    with ExitStack() as stack:
        nb = Ovsdb(directory, schema_of(release, "ovn-nb", directory))
        stack.callback(nb.stop)
        task = {"remotes": nb.remotes, "name": "web"}
        uuid = run_module("load_balancer", task)["uuid"]
        result = run_module("load_balancer", {**task, "options": {"neighbor_responder": "all"}})
        assert (result["uuid"] != uuid) == is_replaced


@pytest.mark.parametrize(
    ("release", "is_up", "is_stopped"), [("25.03", True, True), ("25.03", False, False), ("26.03", True, False)]
)
def test_new_source_of_health_checks(directory: Path, sb: Ovsdb, release: str, is_up: bool, is_stopped: bool) -> None:
    def network(addresses: str, health_check: bool = True) -> dict[str, Any]:
        balancer = {"port": 80, "subnet": "a", "address": "10.1.0.6", "to": {"workloads": ["web"]}}
        return {
            "name": "shop",
            "subnets": {"a": {"cidr": "10.1.0.0/24", "addresses": addresses}},
            "workloads": {"web": {"address": "10.1.0.5"}},
            "load_balancers": {"website": {**balancer, "health_check": health_check}},
        }

    with ExitStack() as stack:
        nb = Ovsdb(directory, schema_of(release, "ovn-nb", directory))
        stack.callback(nb.stop)
        networks = Networks(nb, sb)
        networks.apply(network("10.1.0.10-10.1.0.19"))
        nb.transact({"op": "update", "table": "Logical_Switch_Port", "where": [], "row": {"up": is_up}})
        if is_stopped:
            networks.refused(network("10.1.0.20-10.1.0.29"), "health_check_source_changes", "web offline")
            networks.apply(network("10.1.0.10-10.1.0.19", health_check=False))
        assert networks.apply(network("10.1.0.20-10.1.0.29"))["changed"]
