# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module topology_preview with real packets: they decide what ovn-trace cannot follow."""

from __future__ import annotations

import json
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.ports import Network
from ansible_collections.northbound.ovn.plugins.module_utils._task import compare_sandboxes
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.fewer_chassis import use_one_chassis
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.placement import (
    keep_active_gateways,
    layout,
)
from ansible_collections.northbound.ovn.tests.integration.verify.preview.test_topology_preview import preview
from ansible_collections.northbound.ovn.tests.support.programs import program_of, suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, warning_texts
from ansible_collections.northbound.ovn.tests.support.sandboxes import site as created

Document = dict[str, Any]

ROUTER = {"type": "router", "addresses": ["router"]}
OUTSIDE = {"type": "localnet", "addresses": ["unknown"], "options": {"network_name": "physical"}}


def acl(priority: int, match: str, action: str) -> Document:
    return {"direction": "to-lport", "priority": priority, "match": f"outport == @closed && {match}", "action": action}


def routed(*acls: Document, external_ip: str = "192.0.2.10") -> Document:
    """A VM whose addresses OVN does not know, and a public network without a default route."""
    return {
        "port_groups": [{"name": "closed", "ports": ["vm"], "acls": [acl(1, "ip", "drop"), *acls]}],
        "logical_switches": [
            {
                "name": "web",
                "ports": [
                    {"name": "web-1", "addresses": ["02:00:00:00:01:11 10.1.0.11 2001:db8:1::11"]},
                    {"name": "web-r", **ROUTER, "options": {"router-port": "r-web"}},
                ],
            },
            {
                "name": "vms",
                "ports": [
                    {"name": "vm", "addresses": ["unknown"]},
                    {"name": "vms-r", **ROUTER, "options": {"router-port": "r-vms"}},
                ],
            },
            {
                "name": "public",
                "ports": [
                    {"name": "outside", **OUTSIDE},
                    {"name": "public-r", **ROUTER, "options": {"router-port": "r-public"}},
                ],
            },
        ],
        "logical_routers": [
            {
                "name": "r",
                "ports": [
                    {"name": "r-web", "mac": "02:00:00:00:01:01", "networks": ["10.1.0.1/24", "2001:db8:1::1/64"]},
                    {"name": "r-vms", "mac": "02:00:00:00:02:01", "networks": ["10.2.0.1/24", "2001:db8:2::1/64"]},
                    {
                        "name": "r-public",
                        "mac": "02:00:00:00:03:01",
                        "networks": ["192.0.2.1/24"],
                        "gateway_chassis": [
                            {"chassis_name": "gw1", "priority": 2},
                            {"chassis_name": "gw2", "priority": 1},
                        ],
                    },
                ],
                "nat": [{"type": "snat", "external_ip": external_ip, "logical_ip": "10.1.0.0/24"}],
            }
        ],
    }


def bridged(*acls: Document) -> Document:
    """Two switches that only a physical network connects."""
    switches = []
    for number, name in enumerate("ab", 1):
        workload = {"name": f"{name}1", "addresses": [f"02:00:00:00:01:1{number} 10.1.0.1{number}"]}
        switches.append({"name": name, "ports": [workload, {"name": f"{name}-net", **OUTSIDE}]})
    return {
        "port_groups": [{"name": "closed", "ports": ["b1"], "acls": [acl(1, "ip", "drop"), *acls]}],
        "logical_switches": switches,
    }


def compare(release: str, before: Document, after: Document, directory: Path, **more: Any) -> Document:
    """Return what differs between two documents."""
    base = directory / "base.json"
    base.write_text(json.dumps(before))
    return preview(release, after, base=str(base), **more)


DNS, DATABASE = acl(2, "ip4 && udp.dst == 53", "allow-related"), acl(2, "ip6 && tcp.dst == 5432", "allow-related")


@pytest.mark.nightly
@pytest.mark.parametrize("release", suites())
@pytest.mark.parametrize(
    ("before", "after", "line"),
    [
        (routed(), routed(DNS), "opens outside, web-1 -> vm, udp 53: ACL to-lport 2"),
        (routed(DATABASE), routed(), "closes outside, web-1 -> vm, IPv6 tcp 5432: ACL to-lport 2"),
        (bridged(), bridged(DNS), "opens a1, b-net -> b1, udp 53"),
        (
            routed(),
            routed(external_ip="192.0.2.13"),
            "moves vm, web-1 -> outside, leaves as 192.0.2.13 instead of 192.0.2.10: NAT",
        ),
    ],
    ids=["IPv4", "IPv6", "physical network", "source address"],
)
def test_decided(
    release: str, before: Document, after: Document, line: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    found = compare(release, before, after, tmp_path)
    assert [shown.startswith(line) for shown in found["summary"]] == [True], found["summary"]
    assert [row["confirmed_by"] for kind in ("opened", "closed", "moved") for row in found[kind]] == ["packets"]
    monkeypatch.setattr(compare_sandboxes, "CHASSIS_PROGRAMS", ("missing-program",))
    simulated = compare(release, before, after, tmp_path)
    if line.startswith("moves") and release > "23.03":  # newer releases of ovn-trace can follow this packet
        assert [row["confirmed_by"] for row in simulated["moved"]] == ["simulation"]
    else:
        assert [shown.startswith("unknown") for shown in simulated["summary"]] == [True], simulated["summary"]


def test_one_chassis() -> None:
    """The copy of a network has one chassis, whatever chassis its ports and gateways request."""
    document = routed()
    ports = document["logical_switches"][0]["ports"]
    ports[0]["options"] = {"requested-chassis": "h1"}
    ports.append(
        {"name": "wire", "type": "l2gateway", "options": {"network_name": "physical", "l2gateway-chassis": "h2"}}
    )
    ports.append({"name": "web-g", **ROUTER, "options": {"router-port": "g-web"}})
    gateway = {"name": "g-web", "mac": "02:00:00:00:01:02", "networks": ["10.1.0.2/24"]}
    document["logical_routers"].append({"name": "g", "options": {"chassis": "h3"}, "ports": [gateway]})
    found = []
    for prepare in (keep_active_gateways, use_one_chassis):
        with created(list(suites())[-1], document) as (dummy, databases):
            with closing(databases.client("OVN_Northbound")) as northbound:
                prepare(northbound)
            databases.start()
            with closing(databases.client("OVN_Southbound")) as southbound:
                found.append({place.name for place in layout(southbound, Network(southbound), ["web-1", "vm"]).chassis})
    assert found == [{"h1", "h2", "h3", "gw1", "hypervisor"}, {"hypervisor"}]


@pytest.mark.slow
def test_copy_without_chassis(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """If the host cannot have a chassis, ovn-trace answers with a warning. A chassis that breaks is an error."""
    release = list(suites())[-1]
    for name in ("ovn-northd", "ovs-vswitchd"):
        (tmp_path / name).symlink_to(program_of(suites()[release], name))
    monkeypatch.setenv("OVS_PKGDATADIR", str(tmp_path))  # without the schema of Open vSwitch
    change = release, routed(), routed(external_ip="192.0.2.13"), tmp_path
    found = compare(*change, northd=str(tmp_path / "ovn-northd"))
    (warning,) = warning_texts(found)
    assert warning.startswith("ovn-trace has confirmed connections instead of real packets"), warning
    assert [row["confirmed_by"] for row in found["moved"]] == ["simulation"]
    (tmp_path / "vswitch.ovsschema").write_text("{}")
    assert (
        compare(*change, northd=str(tmp_path / "ovn-northd"), fails="daemon_failed")["failure"]["code"]
        == "daemon_failed"
    )


@pytest.mark.nightly
def test_what_may_be_opened_counts_as_opened(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    release, change = list(suites())[-1], (routed(), routed(DNS))
    for document in change:
        document["logical_switches"][0]["ports"][0]["options"] = {"iface-id-ver": "pod"}
    assert [
        row["confirmed_by"] for row in compare(release, *change, tmp_path, fail_on=["opened"], fails=UNMET)["opened"]
    ] == ["packets"]
    monkeypatch.setattr(compare_sandboxes, "CHASSIS_PROGRAMS", ("missing-program",))
    found = compare(release, *change, tmp_path, fail_on=["opened"], fails=UNMET)
    assert (found["opened"], [row["may_be"] for row in found["unknown"]]) == ([], [["opened"]])
    compare(release, *change, tmp_path, fail_on=["closed"])
