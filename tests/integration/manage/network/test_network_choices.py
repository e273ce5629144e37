# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gateways and DNS names that the `network` module chooses, and the warnings that stop a definition."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks, add_gateways, team
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_codes

Definition = dict[str, Any]


@pytest.fixture(name="site")
def _site(nb: Ovsdb, sb: Ovsdb) -> Networks:
    add_gateways(sb, "gw1", "gw2")
    return Networks(nb, sb)


def test_standby_comes_with_the_third_chassis(site: Networks) -> None:
    first = {name: site.apply(team(name))["uplink"]["chassis"] for name in "abcd"}
    assert {tuple(chassis) for chassis in first.values()} == {("gw1",), ("gw2",)}
    assert not site.apply(team("a"))["changed"]

    add_gateways(site.sb, "hypervisor", network="storage")
    for name, (active,) in first.items():
        (standby,) = {"gw1", "gw2"} - {active}
        assert site.apply(team(name))["uplink"]["chassis"] == [active, standby]


def test_network_keeps_its_two_gateways(site: Networks) -> None:
    """Earlier releases chose both, and a third chassis can be restarting."""
    site.apply(team("a", uplink={**UPLINK, "chassis": ["gw2", "gw1"]}))
    assert not site.apply(team("a"), warns="are the only chassis, so the uplink stops if either")["changed"]


def test_site_that_shrinks_to_two_chassis(site: Networks) -> None:
    add_gateways(site.sb, "gw3")
    active, _standby, last = site.apply(team("a"))["uplink"]["chassis"]
    site.sb.ctl("chassis-del", last)
    assert site.apply(team("a"))["uplink"]["chassis"] == [active]


@pytest.mark.parametrize(
    ("name", "full_name"),
    [
        ("vm", "vm.corp.example"),
        ("vm.corp.example", "vm.corp.example"),
        ("VM.Corp.Example", "vm.corp.example"),
        ("corp.example", "corp.example"),
        ("vm.mycorp.example", "vm.mycorp.example.corp.example"),
    ],
)
def test_names_do_not_repeat_the_domain(site: Networks, name: str, full_name: str) -> None:
    network = {
        "name": "office",
        "subnets": {"main": {"cidr": "10.1.0.0/24", "domain": "corp.example."}},
        "workloads": {name: {"address": "10.1.0.5"}},
        "load_balancers": {"www.corp.example": {"port": 80, "subnet": "main", "to": {"workloads": [name]}}},
    }
    records = site.apply(network, check=True)["document"]["dns"][0]["records"]
    assert records.pop("5.0.1.10.in-addr.arpa") == full_name
    assert set(records) == {name.lower(), full_name, "www.corp.example"}


def red(workloads: Definition, **changes: Any) -> Definition:
    return team("red", workloads={"vpn": {"address": "10.1.0.9"}, **workloads}, **changes)


def with_route(prefix: str, **changes: Any) -> Definition:
    route = {"ip_prefix": prefix, "nexthop": "10.1.0.9"}
    return red({}, document={"logical_routers": [{"name": "red", "static_routes": [route]}]}, **changes)


def with_balancer(name: str) -> Definition:
    return red({}, load_balancers={name: {"port": 80, "to": {"workloads": ["vpn"]}}})


def with_targets(count: int) -> Definition:
    return red({f"target-[1:{count}]": {"names": "targets"}})


WITHOUT_UPLINK = {key: value for key, value in with_route("172.16.0.0/16").items() if key != "uplink"}
# The code, the network before the change, and the network after it.
STOPPED = {
    "new route": ("raw_route_open", red({}), with_route("172.16.0.0/16")),
    "new uplink": ("raw_route_open", WITHOUT_UPLINK, with_route("172.16.0.0/16")),
    "route that leaves the filter": (
        "raw_route_open",
        red({"vpn": {"address": "10.1.0.9", "routes": ["172.16.0.0/16"]}}),
        with_route("172.16.0.0/16"),
    ),
    "name of a workload": ("name_or_vip_taken", red({}), with_balancer("VPN")),
    "full name of a workload": ("name_or_vip_taken", red({}), with_balancer("vpn.red.internal")),
    "too many addresses": ("dns_reply_too_large", with_targets(10), with_targets(40)),
}


@pytest.mark.parametrize("case", STOPPED)
def test_stopped(site: Networks, case: str) -> None:
    code, before, after = STOPPED[case]
    site.apply(before)
    site.refused(after, f"[{code}]", "accept_warnings")
    run_module("network", {**site.remotes, **after, "accept_warnings": [code]}, warnings=True)

    unrelated = {**after, "workloads": {**after["workloads"], "other": {"names": "another"}}}
    result = run_module("network", {**site.remotes, **unrelated}, warnings=True)
    assert result["changed"]
    assert set(warning_codes(result)) <= {code}


@pytest.mark.parametrize("prefix", ["10.1.0.200/32", "203.0.113.0/24"])
def test_route_that_opens_no_private_address(site: Networks, prefix: str) -> None:
    site.apply(with_route(prefix))


def test_apply_stops_too(site: Networks, tmp_path: Path) -> None:
    runs = RepositoryRuns(site.nb, site.sb, tmp_path)
    runs.commit(with_route("172.16.0.0/16"))
    runs.apply(fails="raw_route_open")
    assert not site.nb.rows("Logical_Router")
    runs.options["accepted"] = ["raw_route_open"]
    runs.apply()
    assert site.nb.rows("Logical_Router")
