# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run every reader of load balancers, gateway ports and port addresses on one site that uses each form of them."""

from __future__ import annotations

import re
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.filter.diagram import diagram
from ansible_collections.northbound.ovn.plugins.filter.overview import overview
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.names import LOAD_BALANCER
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.slice.finder import IslandFinder
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.slice.outline import SiteOutline
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.connections import connections_record
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.rule_usage import rules_used
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.workloads import workloads
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_texts
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

Row = dict[str, Any]

# The router "edge" uses gateway_chassis, "core" an HA chassis group, and "bound" is a gateway router.
DOCUMENT = yaml.safe_load("""
nb_global: {}
address_sets: [{name: admins, addresses: [10.1.0.11]}]
ha_chassis_groups:
  - {name: pair, ha_chassis: [{chassis_name: gw1, priority: 1}, {chassis_name: gw2, priority: 2}]}
load_balancers:
  - {name: own, vips: {"192.0.2.81:80": "10.1.0.11:80"}}
  - {name: listing, vips: {"192.0.2.82:80": "10.1.0.11:80"}, routers: [edge]}
  - name: grouped
    vips: {"192.0.2.83:80": "10.2.0.2:80"}
    external_ids: {"northbound.ovn:load_balancer": grouped}
  - {name: switch-own, vips: {"10.9.0.1:80": "10.1.0.11:80"}}
  - {name: switch-listing, vips: {"10.9.0.2:80": "10.1.0.11:80"}, switches: [web]}
  - {name: switch-grouped, vips: {"10.9.0.3:80": "10.1.0.11:80"}}
load_balancer_groups:
  - {name: outer, load_balancer: [grouped]}
  - {name: inner, load_balancer: [switch-grouped]}
port_groups:
  - name: servers
    ports: [fixed, dynamic]
    acls: [{direction: to-lport, priority: 9, match: outport == @servers && ip4.src == $admins && udp, action: drop}]
  - name: guests
    ports: [open]
    acls:
      - {direction: to-lport, priority: 2, match: outport == @guests && tcp.dst == 80, action: allow-related}
      - {direction: to-lport, priority: 0, match: outport == @guests && ip, action: drop}
logical_switches:
  - name: public
    ports:
      - {name: public-net, type: localnet, addresses: [unknown], options: {network_name: public}}
      - {name: public-edge, type: router, addresses: [router], options: {router-port: edge-public}}
      - {name: public-core, type: router, addresses: [router], options: {router-port: core-public}}
      - {name: public-bound, type: router, addresses: [router], options: {router-port: bound-public}}
  - name: web
    load_balancer: [switch-own]
    load_balancer_group: [inner]
    ports:
      - {name: web-edge, type: router, addresses: [router], options: {router-port: edge-web}}
      - {name: fixed, addresses: ["02:00:00:01:00:11 10.1.0.11"]}
      - {name: client, addresses: ["02:00:00:01:00:12 10.1.0.12"]}
  - name: db
    other_config: {subnet: 10.2.0.0/24}
    ports:
      - {name: db-core, type: router, addresses: [router], options: {router-port: core-db}}
      - {name: dynamic, addresses: ["02:00:00:02:00:02 dynamic"]}
      - {name: open, addresses: ["02:00:00:02:00:12 10.2.0.12", unknown]}
logical_routers:
  - name: edge
    load_balancer: [own]
    ports:
      - {name: edge-web, mac: "02:00:00:01:00:01", networks: [10.1.0.1/24]}
      - name: edge-public
        mac: "02:00:00:03:00:01"
        networks: [192.0.2.1/24]
        gateway_chassis: [{chassis_name: gw1, priority: 2}, {chassis_name: gw2, priority: 1}]
  - name: core
    load_balancer_group: [outer]
    ports:
      - {name: core-db, mac: "02:00:00:02:00:01", networks: [10.2.0.1/24]}
      - {name: core-public, mac: "02:00:00:03:00:02", networks: [192.0.2.2/24], ha_chassis_group: pair}
  - name: bound
    options: {chassis: gw1}
    ports: [{name: bound-public, mac: "02:00:00:03:00:03", networks: [192.0.2.3/24]}]
""")
VIPS = {
    "edge": {"192.0.2.81:80", "192.0.2.82:80"},
    "core": {"192.0.2.83:80"},
    "web": {"10.9.0.1:80", "10.9.0.2:80", "10.9.0.3:80"},
}
ADDRESSES = {"fixed": ["10.1.0.11"], "client": ["10.1.0.12"], "dynamic": ["10.2.0.2"], "open": ["10.2.0.12"]}


@pytest.fixture(name="site", scope="module")
def _site() -> Iterator[Site]:
    """Start the site. No test changes it."""
    site = Site(Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp")), list(suites())[-1])
    try:
        _run(site, "topology", document=DOCUMENT, wait="sb", sb_remotes=site.sb.remotes)
        site.nb.ctl("--wait=sb", "lrp-set-gateway-chassis", "core-public", "ignored", "9")  # the group overrides it
        site.add("hv1")
        for port in ("dynamic", "open"):
            site.plug("hv1", port)
            site.until(port, "up", True)
        site.settle("hv")
        yield site
    finally:
        site.stop()
        shutil.rmtree(site.directory)


def _run(site: Site, module: str, check: bool = False, **options: Any) -> Row:
    return run_module(module, {"remotes": site.nb.remotes, **options}, check=check, warnings=True)


def _read_as_playbook(site: Site, playbook: str) -> Row:
    """Run the nb_info task of a playbook."""
    tasks = yaml.safe_load((ROOT / f"playbooks/{playbook}.yml").read_text())[-1]["tasks"][0]["block"]
    (options,) = (task["northbound.ovn.nb_info"] for task in tasks if "northbound.ovn.nb_info" in task)
    return _run(site, "nb_info", **options)


def _labels(document: Row) -> dict[str, list[str]]:
    """Return the further lines of each label in the diagram, by its first line."""
    labels = [label.split("<br>") for label in re.findall('"(.*)"', diagram(document))]
    return {label[0]: label[1:] for label in labels}


def test_diagram(site: Site) -> None:
    exported = _labels(_run(site, "topology_info")["document"])
    for labels in (_labels(DOCUMENT), exported):
        balanced = {name: set(re.findall(r"balances (\S+)", " ".join(lines))) for name, lines in labels.items()}
        assert {name: vips for name, vips in balanced.items() if vips} == VIPS
        assert "192.0.2.1/24, gateway gw1 or gw2" in labels
        assert "192.0.2.2/24, gateway gw2 or gw1" in labels
        assert labels["bound"] == ["gateway gw1"]
    assert {name: exported[name] for name in ADDRESSES} == ADDRESSES


def test_diagram_of_a_planned_network(site: Site) -> None:
    definition = {
        "name": "shop",
        "subnets": {"main": {"cidr": "10.5.0.0/24"}},
        "workloads": {"shop-1": {}},
        "load_balancers": {
            "site": {"subnet": "main", "address": "10.5.0.80", "port": 80, "to": {"workloads": ["shop-1"]}}
        },
    }
    labels = _labels(_run(site, "network", check=True, sb_remotes=site.sb.remotes, **definition)["document"])
    assert "balances 10.5.0.80:80" in labels["shop-main"]


def test_network_info_and_overview(site: Site) -> None:
    result = _run(site, "network_info", sb_remotes=site.sb.remotes)
    vips = set.union(*VIPS.values())
    assert {row["vip"] for row in result["load_balancers"]} == vips
    gateways = {row["router"]: row["chassis"] for row in result["gateways"]}
    assert gateways == {"edge": ["gw1", "gw2"], "core": ["gw2", "gw1"], "bound": ["gw1"]}
    assert {row["name"]: row["addresses"] for row in result["workloads"]} == ADDRESSES
    text = overview(result, "markdown")
    assert [address for address in (*vips, "10.2.0.2") if address not in text] == []


def test_rule_usage(site: Site) -> None:
    rules = rules_used({}, _read_as_playbook(site, "rule_usage"), 0)["usage"]["rules"].values()
    assert {rule["name"]: rule["of"] for rule in rules if rule["table"] == "Load_Balancer"} == {
        "own": "edge",
        "listing": "edge",
        "grouped": "core",
        **dict.fromkeys(["switch-own", "switch-listing", "switch-grouped"], "web"),
    }


def test_inventory(site: Site) -> None:
    with closing(site.nb.client()) as client:
        assert {port["name"]: port["ips"] for port in workloads(client)} == ADDRESSES


def test_recorded_connections(site: Site) -> None:
    record = connections_record({}, _read_as_playbook(site, "record_connections"))["record"]
    assert {*record["silent"], *record["untracked"]} == set(ADDRESSES)


def test_slice(site: Site) -> None:
    with closing(site.nb.client()) as client:
        finder = IslandFinder(SiteOutline(client))
        core = finder.datapath("core")
        assert len(core) == 1
        assert finder.named(LOAD_BALANCER, "grouped") == core
        assert finder.address("192.0.2.83") == finder.address("10.2.0.2") == core


def _explain(site: Site, sender: str, receiver: str, port: int = 80) -> Row:
    databases = {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, "executable": ovn_trace(site.release)}
    question = {"from": sender, "to": receiver, "destination_port": port, "answer_by": "simulation"}
    return run_module("path_info", {**databases, **question}, warnings=True)


@pytest.mark.parametrize(
    ("sender", "vip", "balancer", "backend"),
    [
        ("client", "192.0.2.82", "listing", "fixed"),
        ("client", "10.9.0.3", "switch-grouped", "fixed"),
        ("open", "192.0.2.83", "grouped", "dynamic"),
    ],
)
def test_explain(site: Site, sender: str, vip: str, balancer: str, backend: str) -> None:
    result = _explain(site, sender, vip)
    assert result["balancer"] == balancer
    assert [receiver["port"] for receiver in result["receivers"]] == [backend]


def test_explain_names_a_sender_with_a_dynamic_address(site: Site) -> None:
    assert "from dynamic" in _explain(site, "dynamic", "open", port=81)["cause"]["text"]


@pytest.mark.slow
def test_failure_test(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    install(site.release, monkeypatch)
    options = {"document": DOCUMENT, "chassis": ["gw2"], "only": ["192.0.2.82", "192.0.2.83"]}
    result = run_module("failure_test", options, warnings=True)
    assert {service["name"]: service["gateway"] for service in result["services"] if service["answers"]} == {
        "load balancer 192.0.2.82:80 (fixed)": "gw1",
        "load balancer grouped 192.0.2.83:80 (dynamic)": "gw2",
    }


@pytest.mark.parametrize(
    ("switch", "address", "holder"),
    [
        ("public", "192.0.2.81", '"own"'),
        ("public", "192.0.2.83", '"grouped"'),
        ("public", "192.0.2.2", '"core-public"'),
        ("db", "10.2.0.2", '"dynamic"'),
    ],
)
def test_address_conflicts(site: Site, switch: str, address: str, holder: str) -> None:
    port = {"name": "rival", "addresses": [f"02:00:00:09:00:01 {address}"]}
    document = {"logical_switches": [{"name": switch, "ports": [port]}]}
    arguments = {"remotes": site.nb.remotes, "document": document}
    (warning,) = warning_texts(run_module("topology", arguments, check=True, warnings=True, fails="stopped"))
    assert address in warning
    assert holder in warning


def test_no_false_address_conflict(site: Site) -> None:
    assert _run(site, "address_conflict_info")["conflicts"] == []


def test_export_names_what_roots_omit(site: Site) -> None:
    def omitted(**roots: list[str]) -> dict[str, str]:
        warnings = warning_texts(_run(site, "topology_info", roots=roots))
        return dict(re.findall(r"omits these (\w+), [^:]+: (.*?)\. ", "\n".join(warnings)))

    assert omitted(logical_switches=["web"]) == {
        "port_groups": "servers (1 ACL)",
        "load_balancers": "switch-listing, switch-own",
        "load_balancer_groups": "inner",
    }
    assert omitted(logical_switches=["db"], port_groups=[]) == {
        "address_sets": "admins",
        "logical_switch_ports": "fixed",
    }
    assert omitted(logical_routers=["core"], load_balancer_groups=["outer"]) == {
        "ha_chassis_groups": "pair",
        "load_balancers": "grouped",
    }
    assert omitted(logical_switches=["public"]) == {}
    assert omitted(**{table: [] for table in DOCUMENT}) == {}


def test_exported_port_group_keeps_members_outside_the_roots(site: Site) -> None:
    document = _run(site, "topology_info", roots={"logical_switches": ["db"], "port_groups": ["servers"]})["document"]
    assert document["port_groups"] == [{**DOCUMENT["port_groups"][0], "ports": ["dynamic", "fixed"]}]
    assert not _run(site, "topology", check=True, document=document)["changed"]
