# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a health check finds in real databases."""

from __future__ import annotations

import json
import os
import shlex
import zipfile
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health import next_hops, routers, rules, subnets
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.report import (
    HealthFinding,
    HealthReport,
    Severity,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.site import CheckedSite
from ansible_collections.northbound.ovn.tests.support.health import observed
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.traffic.two_gateways import apply

NETWORK = """
    lr-add edge -- ls-add web -- ls-add public
    -- lrp-add edge edge-web 02:00:00:00:01:01 10.0.0.1/24 fd00::1/64
    -- lrp-add edge edge-public 02:00:00:00:02:01 192.0.2.10/24
    -- lsp-add web web-edge -- lsp-add public public-edge -- lsp-add public outside "" 7
    -- set Logical_Switch_Port web-edge type=router addresses=router options:router-port=edge-web
    -- set Logical_Switch_Port public-edge type=router addresses=router options:router-port=edge-public
    -- set Logical_Switch_Port outside type=localnet addresses=unknown options:network_name=public
    -- lsp-add web vpn -- lsp-set-addresses vpn "02:00:00:00:01:05 10.0.0.5 fd00::5"
"""


@pytest.fixture(name="site")
def _site(directory: Path) -> Iterator[Site]:
    site = Site(directory, max(suites()))
    change(site, NETWORK)
    for number in (1, 2):
        site.sb.ctl("chassis-add", f"gw{number}", "geneve", f"127.0.0.{number}")
        site.sb.ctl("set", "Chassis", f"gw{number}", "other_config:ovn-bridge-mappings=public:br-ex")
    yield site
    site.stop()


def change(site: Site, command: str) -> None:
    site.nb.ctl("--wait=sb", *shlex.split(command))


def findings(site: Site) -> list[HealthFinding]:
    hostvars = {
        "c1": observed(site, "chassis", "disabled", "networks", "hops", "rules", "subnets"),
        "gw1": {},
        "gw2": {},
    }
    checked = CheckedSite(hostvars, {"ovn_central": ["c1"], "ovn_chassis": ["gw1", "gw2"]})
    report = HealthReport()
    for step in (
        next_hops.check_next_hops,
        rules.check_rules_can_be_parsed,
        rules.check_port_groups,
        routers.check_standby_gateways,
        subnets.check_disabled_links,
        subnets.check_routers_on_uplinks,
    ):
        step(report, checked)
    return report.findings


def repair(site: Site, words: str) -> None:
    """Expect one finding, which its command removes."""
    (finding,) = findings(site)
    assert words in finding.diagnostic.text
    (command,) = finding.commands
    site.nb.ctl("--wait=sb", *command.words[1:])
    assert findings(site) == []


def test_next_hops_inside_ovn(site: Site) -> None:
    change(site, "lr-route-add edge 10.9.0.0/16 10.0.0.5 -- lr-route-add edge 10.8.0.0/16 discard")
    (finding,) = findings(site)
    assert "belongs to vpn, which no chassis has claimed" in finding.diagnostic.text
    site.sb.ctl("lsp-bind", "vpn", "gw1")
    change(site, "--ecmp lr-route-add edge 10.9.0.0/16 10.0.0.6")
    repair(site, "10.0.0.6, the next hop of the route 10.9.0.0/16, belongs to no port")
    change(site, "lr-policy-add edge 100 ip4 reroute 10.0.0.6")
    repair(site, "the policy 100 (ip4)")
    change(site, "lr-policy-add edge 100 ip6 reroute fd00::5,fd00::6")
    repair(site, "fd00::6, the next hop")

    change(site, "lr-route-add edge 10.7.0.0/16 10.0.0.6")
    (finding,) = findings(site)
    assert not finding.commands, "the only route stays"
    change(site, "lsp-add web bridge -- lsp-set-addresses bridge unknown")
    assert findings(site) == []


def test_next_hop_in_a_physical_network(site: Site) -> None:
    change(site, "lr-route-add edge 0.0.0.0/0 192.0.2.254 -- lrp-set-gateway-chassis edge-public gw1 5")
    change(site, "static-mac-binding-add edge-public 192.0.2.254 02:00:00:00:02:fe")
    (hop,) = observed(site, "hops")["__ovn_health_second"]["observed"]["hops"]["hops"]
    assert (hop["vlans"], hop["gateway_port"], hop["router_ip"]) == ({"public": 7}, "cr-edge-public", "192.0.2.10")
    assert hop["binding"]["is_static"]


def test_rule_that_ovn_cannot_parse(site: Site) -> None:
    change(site, "pg-add empty -- acl-add web to-lport 1 'outport == @empty && ip4.src == $empty_ip4' drop")
    change(site, "--name=postgres acl-add web to-lport 2 'ip4.src == $web_server' allow")
    (finding,) = findings(site)
    assert (finding.severity, finding.where) == (Severity.PROBLEM, "web")
    assert finding.diagnostic.message.startswith("OVN ignores the ACL postgres: there is no address set web_server.")
    change(site, "create Address_Set name=web_server")
    assert findings(site) == []


def test_port_group_that_the_southbound_lacks(site: Site) -> None:
    change(site, "pg-add empty -- pg-add my_servers vpn")
    assert findings(site) == []
    site.northd.pause()
    site.sb.ctl("--all", "destroy", "Port_Group")
    (finding,) = findings(site)
    site.northd.resume()
    assert (finding.severity, finding.where) == (Severity.PROBLEM, "port group my_servers")
    assert "inc-engine/recompute" in finding.diagnostic.text


@pytest.mark.also_on_sid
def test_uplink_with_many_routers(site: Site) -> None:
    ports = [f"lsp-add public r{number} -- lsp-set-type r{number} router" for number in range(118)]
    change(site, " -- ".join(ports))
    assert findings(site) == []

    uplink = {"network": "public", "vlan": 7, "gateway": "192.0.2.254/24", "addresses": "192.0.2.20-192.0.2.29"}
    network = {"name": "shop", "uplink": uplink, "subnets": {"main": {"cidr": "10.1.0.0/24"}}}
    task = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes, **network}
    expected = ["switch public"]
    for warned in (expected, []):
        diagnostics = run_module("network", task, warnings=True).get("diagnostics", [])
        assert [found["object"] for found in diagnostics if found["code"] == "uplink_crowded"] == warned
    assert [finding.where for finding in findings(site) if finding.diagnostic.code == "uplink_crowded"] == expected


def test_router_with_one_gateway(site: Site) -> None:
    change(site, "lrp-set-gateway-chassis edge-public gw1 5")
    assert findings(site) == []
    site.sb.ctl("set", "Chassis", "gw2", "other_config:ovn-cms-options=enable-chassis-as-gw")
    assert findings(site) == [], "without a third chassis, the two would fail together"
    site.sb.ctl("chassis-add", "third", "geneve", "127.0.0.3")
    assert run_module("chassis_info", {"remotes": site.sb.remotes})["single_gateways"] == [
        {"router": "edge", "port": "edge-public", "chassis": "gw1", "available": ["gw2"]}
    ]
    repair(site, "only the gateway gw1, although gw2")


@pytest.mark.nightly
def test_frozen_host_is_waited_for_once(directory: Path) -> None:
    """Its Python starts, and then waits for a pipe."""
    os.mkfifo(directory / "thaw")
    (directory / "calls").touch()
    python = directory / "python"
    python.write_text(f"#!/bin/sh\necho started >> {directory}/calls\nread line < {directory}/thaw\n")
    python.chmod(0o755)
    settings = f"ansible_connection=local ansible_become=false ansible_python_interpreter={python}"
    (directory / "hosts").write_text(f"[ovn_central]\nh1 {settings}\n[ovn_chassis]\nh1\n")
    with open(directory / "thaw", "r+b", buffering=0):
        [(status, output)] = run_playbooks(directory, [["northbound.ovn.health", "-ihosts", "-eovn_health_timeout=5"]])
    assert status == 2
    assert "DEPRECATION" not in output, output
    assert "PROBLEM  h1: unreachable: no response within 5 seconds" in "\n".join(output.splitlines()[-10:]), output
    assert (directory / "calls").read_text().count("started") <= 1  # a busy machine reaches the limit before the start


@pytest.mark.nightly
def test_peers_are_no_problem(site: Site) -> None:
    """Neither while one waits for the other, nor afterwards."""
    groups = {"db": [{"direction": "ingress", "from": [{"group": "crm/app"}]}]}
    subnets = {"a": {"cidr": ["10.1.0.0/24", "fd00:1::/64"]}}
    apply(
        site,
        {
            "name": "shop",
            "subnets": subnets,
            "peers": {"crm": {"cidr": ["10.2.0.0/24", "fd00:2::/64"]}},
            "security_groups": groups,
        },
    )
    site.settle()
    assert [finding.severity for finding in findings(site)] == [Severity.WARNING]
    subnets = {"a": {"cidr": ["10.2.0.0/24", "fd00:2::/64"]}}
    apply(
        site,
        {
            "name": "crm",
            "subnets": subnets,
            "peers": {"shop": {"cidr": ["10.1.0.0/24", "fd00:1::/64"]}},
            "security_groups": {"app": []},
        },
    )
    site.settle()
    assert findings(site) == []


@pytest.mark.nightly
def test_archive_needs_no_inventory(directory: Path) -> None:
    problem = {"about": "hosts", "where": ["h1"], "text": "{{ 6 * 7 }}"}
    report = {"healthy": False, "problems": [problem], "warnings": [], "state": [], "unknown": [], "lines": []}
    contents = {"format": 1, "time": "2026-01-02T03:04:05Z", "missing": [], "files": []}
    with zipfile.ZipFile(directory / "ovn.zip", "w") as archive:
        archive.writestr("contents.json", json.dumps(contents))
        archive.writestr("health.json", json.dumps(report))
    calls = [["northbound.ovn.health", f"-eovn_archive={name}"] for name in ("ovn.zip", "missing.zip")]
    (status, output), (refusal_status, refusal) = run_playbooks(directory, calls)
    assert (status, refusal_status) == (2, 2)
    assert "PROBLEM  h1: {{ 6 * 7 }}\n  This is the state at 2026-01-02" in output, output
    assert "Nothing was checked.\n  ovn_archive: " in refusal, refusal


def test_disabled_links(site: Site) -> None:
    for row, words in (
        ("Logical_Router edge", "the router is disabled"),
        ("Logical_Router_Port edge-web", "the switch web is cut off from the router edge"),
        ("Logical_Switch_Port public-edge", "the physical network public is cut off from the router edge"),
        ("Logical_Switch_Port outside", "the switch public is cut off from its physical network"),
    ):
        change(site, f"set {row} enabled=false")
        repair(site, words)
    change(site, "lrp-add edge near 02:00:00:00:03:01 10.3.0.1/30 peer=far -- lrp-set-enabled near disabled")
    assert findings(site) == [], "the link waits for its peer"
    change(site, "lr-add other -- lrp-add other far 02:00:00:00:03:02 10.3.0.2/30 peer=near")
    repair(site, "the router edge is cut off from the router other")


def test_mtus_that_workloads_get(site: Site) -> None:
    dhcp = "--id=@dhcp create DHCP_Options cidr=10.0.0.0/24 options:mtu=1400 -- set Logical_Switch_Port"
    for command, sizes in (
        (f"lsp-add public desk -- {dhcp} desk dhcpv4_options=@dhcp", []),
        (f"-- {dhcp} vpn dhcpv4_options=@dhcp", [1400]),
        ("set Logical_Router_Port edge-web ipv6_ra_configs:address_mode=slaac ipv6_ra_configs:mtu=1450", [1450]),
    ):
        change(site, command)
        settings = CheckedSite({"c1": observed(site, "subnets")}, {"ovn_central": ["c1"]}).subnets.value
        assert settings
        assert [subnet.mtu for subnet in settings.mtus] == sizes
