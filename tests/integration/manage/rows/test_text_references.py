# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts that name a row which does not exist are a warning, with the most similar name."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.text_references import TEXT_REFERENCES
from ansible_collections.northbound.ovn.tests.support.runner import warning_texts
from ansible_collections.northbound.ovn.tests.support.steps import Bench

NETWORK = (
    "ls-add web",
    "lsp-add web server-1",
    "lsp-add web server-2",
    "lr-add edge",
    "lrp-add edge edge-web 02:00:00:00:00:01 10.1.0.1/24",
    "set Logical_Router_Port edge-web options:route_table=branch",
    "meter-add slow-log drop 1 kbps",
)
_PORT = {"switch": "web", "name": "new"}
_ROUTE = {"router": "edge", "ip_prefix": "10.9.0.0/16", "nexthop": "10.1.0.2"}
_RULE = {"switch": "web", "direction": "to-lport", "priority": 1, "match": "ip4", "action": "drop"}
_GROUP = {"switch": "web", "name": "group", "vip": "10.1.0.9", "vmac": "02:00:00:00:00:09"}
_FLOATING = {
    "router": "edge",
    "type": "dnat_and_snat",
    "external_ip": "192.0.2.1",
    "logical_ip": "10.1.0.2",
    "external_mac": "02:00:00:00:00:02",
}

# (table, column): module, its arguments with a misspelt name, the right name
CASES: dict[tuple[str, str], tuple[str, dict[str, Any], str]] = {
    ("ACL", "meter"): ("acl", {**_RULE, "meter": "slow-lgo"}, "slow-log"),
    ("BFD", "logical_port"): ("bfd", {"logical_port": "edge-wbe", "dst_ip": "10.1.0.2"}, "edge-web"),
    ("Copp", "meters"): ("copp", {"name": "limits", "meters": {"arp": "slow-lgo"}}, "slow-log"),
    ("Forwarding_Group", "child_port"): (
        "forwarding_group",
        {**_GROUP, "child_port": ["server-1", "sever-2"]},
        "server-2",
    ),
    ("Load_Balancer", "ip_port_mappings"): (
        "load_balancer",
        {"name": "www", "ip_port_mappings": {"10.1.0.2": "sever-2:10.1.0.1"}},
        "server-2",
    ),
    ("Logical_Router_Policy", "jump_chain"): (
        "logical_router_policy",
        {"router": "edge", "priority": 1, "match": "ip4", "action": "jump", "jump_chain": "brnch"},
        "branch",
    ),
    ("Logical_Router_Port", "peer"): ("logical_router_port", {"name": "edge-web", "peer": "edge-wbe"}, "edge-web"),
    ("Logical_Router_Port", "options:routing-protocol-redirect"): (
        "logical_router_port",
        {"name": "edge-web", "options": {"routing-protocol-redirect": "sever-2"}},
        "server-2",
    ),
    ("Logical_Router_Static_Route", "output_port"): (
        "logical_router_static_route",
        {**_ROUTE, "output_port": "edge-wbe"},
        "edge-web",
    ),
    ("Logical_Router_Static_Route", "route_table"): (
        "logical_router_static_route",
        {**_ROUTE, "route_table": "brnch"},
        "branch",
    ),
    ("Logical_Switch", "other_config:dhcp_relay_port"): (
        "logical_switch",
        {"name": "web", "other_config": {"dhcp_relay_port": "sever-2"}},
        "server-2",
    ),
    ("Logical_Switch_Port", "options:router-port"): (
        "logical_switch_port",
        {**_PORT, "type": "router", "options": {"router-port": "edge-wbe"}},
        "edge-web",
    ),
    ("Logical_Switch_Port", "options:virtual-parents"): (
        "logical_switch_port",
        {**_PORT, "type": "virtual", "options": {"virtual-ip": "10.1.0.9", "virtual-parents": "server-1,sever-2"}},
        "server-2",
    ),
    ("Logical_Switch_Port", "options:nf-linked-port"): (
        "logical_switch_port",
        {**_PORT, "options": {"nf-linked-port": "sever-2"}},
        "server-2",
    ),
    ("Logical_Switch_Port", "parent_name"): (
        "logical_switch_port",
        {**_PORT, "parent_name": "sever-2", "tag_request": 5},
        "server-2",
    ),
    ("Logical_Switch_Port", "peer"): (
        "logical_switch_port",
        {**_PORT, "type": "switch", "peer": "sever-2"},
        "server-2",
    ),
    ("Mirror", "sink"): ("mirror", {"name": "tap", "type": "lport", "filter": "both", "sink": "sever-2"}, "server-2"),
    ("NAT", "logical_port"): ("nat", {**_FLOATING, "logical_port": "sever-2"}, "server-2"),
    ("Static_MAC_Binding", "logical_port"): (
        "static_mac_binding",
        {"logical_port": "edge-wbe", "ip": "10.1.0.2", "mac": "02:00:00:00:00:03"},
        "edge-web",
    ),
}


def _texts(result: dict[str, Any]) -> list[str]:
    texts = warning_texts(result)
    return [text for text in texts if "does not exist" in text]


def _respelt(value: Any, wrong: str, right: str) -> Any:
    if isinstance(value, dict):
        return {key: _respelt(inner, wrong, right) for key, inner in value.items()}
    if isinstance(value, list):
        return [_respelt(inner, wrong, right) for inner in value]
    return value.replace(wrong, right) if isinstance(value, str) else value


def test_every_text_reference_has_a_case() -> None:
    assert set(CASES) == {
        (table, reference.column) for table, references in TEXT_REFERENCES.items() for reference in references
    }


@pytest.mark.parametrize(("table", "column"), CASES)
def test_missing_row(bench: Bench, table: str, column: str) -> None:
    module, args, right = CASES[table, column]
    bench.both(*NETWORK)
    tables = bench.db.schema["tables"]
    if column == "jump_chain" and column in tables[table]["columns"]:
        bench.both("--chain=branch lr-policy-add edge 1 ip6 drop")
    if column.partition(":")[0] not in tables[table]["columns"] or (module == "mirror" and "Mirror_Rule" not in tables):
        bench.refused(module, args, "needs OVN")
        return
    if table == "BFD" and bench.db.schema["version"] != "7.0.0":  # ovn-northd would crash
        bench.refused(module, args, "logical_port", "edge-wbe", code="not_found")
        return
    wrong = {"server-2": "sever-2", "edge-web": "edge-wbe", "slow-log": "slow-lgo", "branch": "brnch"}[right]
    result = bench.module(module, args, warnings=True)
    (text,) = _texts(result)
    assert result["changed"]
    assert text.startswith(column.replace(":", ": ") + ": ")
    assert f'"{wrong}" does not exist' in text
    assert f'did you mean "{right}"?' in text
    assert _texts(bench.module(module, args, warnings=True)) == [text], "a task without changes tells it too"
    assert _texts(bench.module(module, _respelt(args, wrong, right), warnings=True)) == []


def test_template_variables(bench: Bench) -> None:
    balancer = {
        "name": "each",
        "vips": {"^NODE_PI:80": "10.1.0.11:80"},
        "options": {"template": True, "address-family": "ipv4"},
    }
    bench.module("chassis_template_var", {"chassis": "hv1", "variables": {"NODE_IP": "192.0.2.11"}})
    for module, args in (("load_balancer", balancer), ("topology", {"document": {"load_balancers": [balancer]}})):
        (warning,) = bench.module(module, args, warnings=True)["warnings"]
        assert 'no chassis has the template variable "NODE_PI"' in str(warning)
        assert 'did you mean "NODE_IP"?' in str(warning)
    document = {
        "load_balancers": [balancer],
        "chassis_template_vars": [{"chassis": "hv2", "variables": {"NODE_PI": "192.0.2.12"}}],
    }
    assert "warnings" not in bench.module("topology", {"document": document}, warnings=True)


def test_documents(bench: Bench) -> None:
    """Names of rows in the document itself are known."""
    up = {"name": "up", "type": "router", "options": {"router-port": "edge-web"}}
    port = {"name": "edge-web", "mac": "02:00:00:00:00:01", "networks": ["10.1.0.1/24"]}
    document: dict[str, Any] = {
        "logical_switches": [{"name": "web", "ports": [up]}],
        "logical_routers": [{"name": "edge", "ports": [port]}],
    }
    assert _texts(bench.module("topology", {"document": document}, warnings=True)) == []
    document["logical_switches"][0]["ports"] += [
        {"name": "other", "type": "router", "options": {"router-port": "edge-wbe"}}
    ]
    (text,) = _texts(bench.module("topology", {"document": document}, warnings=True))
    assert text.startswith("logical_switches[0].ports[1].options: router-port: ")
    assert 'did you mean "edge-web"?' in text
