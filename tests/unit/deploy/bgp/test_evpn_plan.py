# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a chassis connects logical switches to the fabric by EVPN, and what the health report finds."""

from __future__ import annotations

import copy
import json
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.bgp.frr import read
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.bgp.evpn import evpn_plan
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.evpn import (
    check_connections,
    check_duplicate_announcements,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.report import HealthReport
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.site import CheckedSite

FACTS = {"interfaces": ["eth1"], "eth1": {"ipv4": {"address": "172.16.0.11", "netmask": "255.255.255.0"}}}
NEIGHBORS = [{"address": "172.16.0.1", "as": 65000}, {"address": "fd00::1", "as": 65000}]
SETTINGS = {"as": 65101, "neighbors": NEIGHBORS, "routers": {}, "evpn": {"web": 10}, "limit": 0}
RELEASE = "ovn-controller 26.03.1\nOpen vSwitch Library 4.0.0"
DEVICES = {"bridge-ifname": "evpn-br10", "vxlan-ifname": "evpn-vx10", "advertise-ifname": "evpn-lo10"}
CONNECTED = {f"dynamic-routing-{key}": value for key, value in {"vni": "10", "redistribute": "fdb", **DEVICES}.items()}


def plan(
    switches: Sequence[dict[str, Any]] = ({"name": "web", "other_config": {}},),
    release: str = RELEASE,
    services: Sequence[str] = (),
    site: Sequence[Any] = (),
    **settings: Any,
) -> dict[str, Any]:
    given = {**SETTINGS, **settings}
    facts = {**FACTS, "services": {name: {"state": "running"} for name in services}}
    return evpn_plan("h1", facts, release, given, [given["evpn"], *site], switches)


def test_chassis() -> None:
    found = plan()
    assert (found["refusals"], found["notes"], found["vtep"], found["vnis"], found["device_units"]) == (
        [],
        [],
        "172.16.0.11",
        [10],
        ["ovn-evpn@10.service"],
    )
    assert found["sessions"] == [{"neighbor": "172.16.0.1", "as": 65000, "local": "172.16.0.11"}]
    assert found["switches"] == [{"name": "web", "other_config": {**CONNECTED, "dynamic-routing-vni": 10}}]


def test_announced_addresses_stay() -> None:
    """The user can announce IP addresses as well."""
    [switch] = plan([{"name": "web", "other_config": {**CONNECTED, "dynamic-routing-redistribute": "fdb,ip"}}])[
        "switches"
    ]
    assert switch["other_config"]["dynamic-routing-redistribute"] == "fdb,ip"


def test_removed_switch() -> None:
    """A switch that no chassis connects any more loses its VNI. The settings of others stay."""
    other = {
        "name": "db",
        "other_config": {**CONNECTED, "dynamic-routing-vni": "20", "dynamic-routing-bridge-ifname": "br-20"},
    }
    old = {"name": "old", "other_config": {key: value.replace("10", "30") for key, value in CONNECTED.items()}}
    rows = [{"name": "web", "other_config": {}}, other, old]
    found = plan(rows)
    assert [switch["name"] for switch in found["switches"]] == ["web", "old"]
    assert set(found["switches"][1]["other_config"].values()) == {None}
    assert [switch["name"] for switch in plan(rows, site=[{"old": 30}])["switches"]] == ["web", "old"]
    assert plan(rows, site=[{"old": 30}])["switches"][1]["other_config"]["dynamic-routing-vni"] == 30


def test_missing_switch_is_a_note() -> None:
    found = plan([])
    assert found["refusals"] == []
    assert "web is not connected to the fabric yet" in found["notes"][0]


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ({"evpn": ["web"]}, "ovn_bgp_evpn: ['web'] must be a dictionary"),
        ({"evpn": {"web": "ten"}}, "ovn_bgp_evpn: web: 'ten' is not a VNI"),
        ({"evpn": {"web": 2**24}}, "ovn_bgp_evpn: web: 16777216 is not a VNI"),
        ({"evpn": {"web": 10, "db": 10}}, "ovn_bgp_evpn: db: web has the VNI 10, too"),
        ({"site": [{"db": 10}]}, "ovn_bgp_evpn: db: web has the VNI 10, too"),
        (
            {"release": "ovn-controller 25.09.1"},
            "h1 runs OVN 25.09, which cannot connect to the fabric by EVPN. Upgrade to OVN 26.03",
        ),
        ({"routers": {"edge": {}}}, "h1 cannot announce the addresses of routers as well. Set ovn_bgp_routers to {}"),
        ({"services": ["frr.service"]}, "h1 already runs FRR"),
        ({"as": "x"}, "ovn_bgp_as: 'x' is not an AS number"),
        ({"limit": -1}, "ovn_bgp_evpn_limit: -1 must be between 1 and 4294967295, or 0"),
        ({"limit": 2**32}, "ovn_bgp_evpn_limit: 4294967296 must be between"),
        ({"neighbors": []}, "ovn_bgp_neighbors has no IPv4 address"),
        ({"neighbors": [{"address": "tor1", "as": 1}]}, "ovn_bgp_neighbors: address: 'tor1' is not an IP address"),
        (
            {"neighbors": [{"address": "192.0.2.1", "as": 1}]},
            "h1 has no address in a network of 192.0.2.1. Configure one",
        ),
        (
            {"switches": [{"name": "web", "other_config": {}}, {"name": "db", "other_config": CONNECTED}]},
            "the logical switch db already has the VNI 10",
        ),
    ],
)
def test_refused_settings(given: dict[str, Any], message: str) -> None:
    assert message in plan(**given)["refusals"][0]


SUMMARY = {
    "peers": {
        "172.16.0.1": {"remoteAs": 65000, "state": "Established", "pfxRcd": 2, "peerUptimeEstablishedEpoch": 1798000000}
    }
}
ANSWERS = {
    "summary": SUMMARY,
    "evpn vni": {"vni": 10, "remoteVteps": [{"ip": "172.16.0.1", "flood": "HER"}]},
    "link": [{"ifname": name} for name in DEVICES.values()],
    "evpn-vx10": [{"mac": "00:00:00:00:00:00", "dst": "172.16.0.1"}, {"mac": "02:00:00:00:00:99", "dst": "172.16.0.1"}],
    "evpn-lo10": [{"mac": "02:00:00:00:01:11", "state": "static"}, {"mac": "02:00:00:00:01:99", "state": "permanent"}],
}


def answers(tmp_path: Path, change: Callable[[dict[str, Any]], object] = lambda given: None) -> dict[str, Any]:
    """What bgp_info returns if the programs of the host answer with changed texts."""
    (tmp_path / "ovn-evpn@10.service").touch()
    given = copy.deepcopy(ANSWERS)
    change(given)

    def run(command: Sequence[str]) -> tuple[int, str, str]:
        text = next(answer for words, answer in given.items() if words in " ".join(command))
        return 0, text if isinstance(text, str) else json.dumps(text), ""

    return read(run, str(tmp_path))


def test_output_of_frr(tmp_path: Path) -> None:
    found = answers(tmp_path)
    assert found["running"]
    assert [(one["neighbor"], one["as"], one["established"], one["learned"]) for one in found["sessions"]] == [
        ("172.16.0.1", 65000, True, 2)
    ]
    assert found["vnis"] == [
        {
            "vni": 10,
            "tunnels": ["172.16.0.1"],
            "down": [],
            "flooded": ["172.16.0.1"],
            "announced": ["02:00:00:00:01:11"],
        }
    ]


@pytest.mark.parametrize("text", ["", "% Unknown command", "[]", '{"peers": {"172.16.0.1": {}}}', '{"peers": []}'])
def test_unreadable_answer(text: str, tmp_path: Path) -> None:
    found = answers(tmp_path, lambda given: given.update(summary=text))
    assert not found["running"]
    assert found["message"]


def lines(found: dict[str, Any], *others: str) -> list[str]:
    chassis = {host: {"__ovn_health_first": {"observed": {"bgp": found}}} for host in ("h1", *others)}
    site = CheckedSite({"c1": {}, **chassis}, {"ovn_central": ["c1"], "ovn_chassis": list(chassis)})
    report = HealthReport()
    check_connections(report, site)
    check_duplicate_announcements(report, site)
    return [line for line in report.result()["lines"][:-1] if not line.startswith("ok")]


def test_health_without_findings(tmp_path: Path) -> None:
    assert lines(answers(tmp_path)) == []


@pytest.mark.parametrize(
    ("change", "line"),
    [
        (lambda given: given.update(summary=""), "PROBLEM  h1: FRR does not respond"),
        (
            lambda given: given["summary"]["peers"]["172.16.0.1"].update(state="Connect"),
            "PROBLEM  h1: no BGP session with 172.16.0.1 (Connect).",
        ),
        (
            lambda given: given["summary"]["peers"]["172.16.0.1"].update(state="Idle (PfxCt)"),
            (
                "PROBLEM  h1: no BGP session with 172.16.0.1 (Idle (PfxCt)). "
                "It has announced more routes than ovn_bgp_evpn_limit"
            ),
        ),
        (lambda given: given["link"].pop(), "PROBLEM  h1: VNI 10: evpn-lo10 missing or down"),
        (lambda given: given["evpn-vx10"].pop(0), "PROBLEM  h1: VNI 10: broadcasts do not reach 172.16.0.1"),
        (
            lambda given: given.update({"evpn vni": {}, "evpn-vx10": []}),
            "warning  h1: VNI 10: no switch of the fabric has announced it",
        ),
    ],
)
def test_health_findings(change: Callable[[dict[str, Any]], object], line: str, tmp_path: Path) -> None:
    assert [found[: len(line)] for found in lines(answers(tmp_path, change))] == [line]


def test_workload_on_two_hosts(tmp_path: Path) -> None:
    assert "h1 and h2 announce 02:00:00:00:01:11" in lines(answers(tmp_path), "h2")[0]
