# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A document for each rule that refuses a combination of values. They extend the network of referenced_rows.py."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._ovn import tables

Document = dict[str, Any]
# These refuse a change, which an unchanged row is not.
OF_CHANGES = (
    "type: ovn-northd can no longer apply changes",
    "health_checks: OVN would no longer check",
    "needed when a next hop changes",
)
# These say nothing about the values that others wrote, or warn about them in other words.
KEPT = (
    "policies[0]: nexthops",
    "policies[0]: output_port",
    "policies[0]: jump_chain",
    "mirrors[0]: ",
    "action, bandwidth: ",
    "bfd[0].logical_port: no ",
)


def _switch(column: str, *rows: Document) -> Document:
    return {"logical_switches": [{"name": "app", column: list(rows)}]}


def _router(column: str, *rows: Document) -> Document:
    return {"logical_routers": [{"name": "core", column: list(rows)}]}


def _acl(**values: Any) -> Document:
    return _switch("acls", {"direction": "to-lport", "priority": 1, "match": "ip4", "action": "drop", **values})


def _port(**values: Any) -> Document:
    return _switch("ports", {"name": "app-1", **values})


def _probe(**values: Any) -> Document:
    probe = {"protocol": "tcp", "port": 80, "address": "10.1.0.1", "src_ip": "10.1.0.2", **values}
    return _port(addresses=["02:00:00:00:00:01 10.1.0.1"], health_checks=[probe])


def _qos(**values: Any) -> Document:
    return _switch("qos_rules", {"direction": "to-lport", "priority": 1, "match": "ip4", **values})


def _route(**values: Any) -> Document:
    return _router("static_routes", {"ip_prefix": "10.9.0.0/24", "nexthop": "192.0.2.9", **values})


def _policy(**values: Any) -> Document:
    return _router(
        "policies", {"priority": 1, "match": "ip4", "action": "reroute", "nexthops": ["192.0.2.9"], **values}
    )


def _nat(**values: Any) -> Document:
    return _router(
        "nat",
        {
            "type": "snat",
            "external_ip": "192.0.2.1",
            "logical_ip": "10.1.0.0/24",
            "options": {"stateless": "false"},
            **values,
        },
    )


def _balancer(**values: Any) -> Document:
    return {"load_balancers": [{"name": "new", **values}]}


def _leases(cidr: str, **options: Any) -> Document:
    return {"dhcp_options": [{"name": "new", "cidr": cidr, "options": options}]}


def _mirror(**values: Any) -> Document:
    return {
        "mirrors": [{"name": "new", "type": "gre", "filter": "to-lport", "sink": "192.0.2.9", "index": 1, **values}]
    }


_DHCP = {"server_id": "10.1.0.1", "server_mac": "02:00:00:00:01:01", "lease_time": "3600"}
_TWO = ["192.0.2.8", "192.0.2.9"]
DOCUMENTS: list[Document] = [
    _acl(name="x" * 64),
    _acl(label=5),
    _acl(network_function_group="firewalls"),
    _acl(apply_after_lb=True),
    {"address_sets": [{"name": "mixed", "addresses": ["10.0.0.1", "2001:db8::1"]}]},
    {"bfd": [{"logical_port": "edge-wan", "dst_ip": "192.0.2.7", "min_rx": -1}]},
    {"bfd": [{"logical_port": "gone", "dst_ip": "192.0.2.7"}]},
    _leases("10.1.0.0/24", **_DHCP, domain_search='"example.org"'),
    _leases("10.1.0.0/24", lease_time="60"),
    _leases("2001:db8::/64", server_id="10.1.0.1"),
    _leases("10.1.0.0/24", **_DHCP, dns_server="2001:db8::1"),
    {"dns": [{"name": "new", "records": {"www.example.org": "web"}}]},
    _switch("forwarding_groups", {"name": "new", "vip": "10.1.0.9", "vmac": "02:00:00:00:00:09", "child_port": [""]}),
    _balancer(options={"template": "true", "affinity_timeout": "5"}),
    _balancer(ip_port_mappings={"10.1.0.1": "web-1"}),
    _balancer(vips={"192.0.2.1:80": "10.1.0.1"}),
    _balancer(vips={"192.0.2.1:80": "[2001:db8::1]:80"}),
    _balancer(vips={"192.0.2.1:80": "10.1.0.1:80"}, health_checks=[{"vip": "192.0.2.2:80"}]),
    _policy(action="drop"),
    _policy(nexthops=[]),
    _policy(nexthops=["192.0.2.9", "2001:db8::9"]),
    _policy(nexthops=_TWO, output_port="edge-wan"),
    _policy(nexthops=_TWO, chain="a"),
    _policy(bfd_sessions=["edge-wan 192.0.2.254"]),
    _policy(action="jump", nexthops=[]),
    _policy(action="jump", nexthops=[], chain="a", jump_chain="a"),
    _router(
        "ports",
        {
            "name": "core-1",
            "mac": "02:00:00:00:01:09",
            "networks": ["10.1.0.9/24"],
            "ha_chassis_group": "gateways",
            "gateway_chassis": [{"chassis_name": "h1", "priority": 1}],
        },
    ),
    _route(ip_prefix="::ffff:10.9.0.0/120"),
    _route(nexthop="discard", output_port="edge-wan"),
    _route(nexthop="discard", options={"ecmp_symmetric_reply": "true"}),
    _route(nexthop=""),
    _route(nexthop="discard", bfd="edge-wan 192.0.2.254"),
    _route(bfd="edge-wan 192.0.2.254"),
    _router(
        "static_routes", *({"ip_prefix": "10.9.0.0/24", "nexthop": nexthop} for nexthop in ("discard", "192.0.2.9"))
    ),
    _port(addresses=["router"]),
    _port(addresses=["dynamic", "02:00:00:00:00:01 dynamic"]),
    _port(tag=1, tag_request=2),
    _probe(protocol="icmp"),
    _probe(port=0),
    _probe(src_ip="2001:db8::2"),
    _probe(address="10.1.0.3"),
    _port(
        type="localport", health_checks=[{"protocol": "tcp", "port": 80, "address": "10.1.0.1", "src_ip": "10.1.0.2"}]
    ),
    _mirror(mirror_rules=[{"priority": 1, "match": "ip4", "action": "mirror"}]),
    _mirror(type="local", sink="port"),
    _mirror(sink="port"),
    _mirror(type="erspan", index=2**20),
    _nat(external_mac="02:00:00:00:00:01"),
    _nat(logical_port="web-1"),
    _nat(type="dnat"),
    _nat(allowed_ext_ips="admins", exempted_ext_ips="admins"),
    _nat(external_ip="2001:db8::1"),
    _nat(priority=5),
    _nat(options={"stateless": "true"}),
    _nat(options={"stateless": "false", "add_route": "true"}),
    {
        "network_functions": [
            {"name": "new", "id": 9, "inport": "web-1", "outport": "web-2", "health_check": {"name": ""}}
        ]
    },
    _qos(action={"dscp": 64}),
    _qos(bandwidth={"burst": 5}),
    _qos(),
    {"sample_collectors": [{"name": "new", "id": 9, "set_id": 1, "probability": 0}]},
    {"sampling_apps": [{"type": "drop", "id": 255}]},
]


def _pattern_of_text(text: ast.expr) -> str:
    parts = text.values if isinstance(text, ast.JoinedStr) else [text]
    return "".join(re.escape(str(part.value)) if isinstance(part, ast.Constant) else ".*" for part in parts)


def _pattern_of_error(call: ast.Call) -> str:
    """Return a pattern for the option and the problem of an error."""
    (problem,) = call.args
    for keyword in call.keywords:
        if keyword.arg == "option":
            return _pattern_of_text(keyword.value) + re.escape(": ") + _pattern_of_text(problem)
    return _pattern_of_text(problem)


def rules() -> Iterator[tuple[str, re.Pattern[str]]]:
    """Return the place of each rule about several values of a row, with a pattern for its message.

    Those about a single value begin with that value.
    """
    for path in sorted(Path(str(tables.__path__[0])).glob("*.py")):
        for function in (node for node in ast.walk(ast.parse(path.read_text())) if isinstance(node, ast.FunctionDef)):
            arguments = [argument.arg for argument in function.args.args]
            if not arguments or arguments[0] in ("text", "self", "value"):
                continue
            for node in ast.walk(function):
                if isinstance(node, ast.Raise) and isinstance(node.exc, ast.Call):
                    pattern = _pattern_of_error(node.exc)
                    if not pattern.startswith('"'):
                        yield f"{path.name}:{node.lineno}", re.compile(pattern)
