# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rows that others name in a text: a removal that makes ovn-northd crash is refused, and others have a warning."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.runner import warning_texts
from ansible_collections.northbound.ovn.tests.support.steps import Bench

PORT = {"name": "edge-wan", "mac": "02:00:00:00:00:01", "networks": ["192.0.2.1/24"]}
SESSION = {"logical_port": "edge-wan", "dst_ip": "192.0.2.254"}
OLD = "7.0.0"  # the schema of OVN 23.03, which ignores sessions without a port


def _texts(result: dict[str, Any]) -> list[str]:
    return warning_texts(result)


def test_port_of_a_bfd_session(bench: Bench) -> None:
    if bench.db.schema["version"] == OLD:
        (text,) = _texts(bench.module("bfd", SESSION, warnings=True))
        assert '"edge-wan" does not exist' in text
        return
    bench.refused("bfd", SESSION, "logical_port", "edge-wan", code="not_found")
    bench.refused("topology", {"document": {"bfd": [SESSION]}}, "bfd[0].logical_port", "edge-wan")
    document = {"bfd": [SESSION], "logical_routers": [{"name": "edge", "ports": [PORT]}]}
    bench.module("topology", {"document": document, "owner": "shop"})
    bench.refused(
        "topology", {"document": {"bfd": [SESSION]}, "owner": "shop", "prune": True}, "edge-wan", "remove the BFD first"
    )
    bench.module("bfd", {"logical_port": "edge-wan", "dst_ip": "192.0.2.9"})  # without an owner
    bench.refused("topology", {"document": {}, "owner": "shop", "prune": True}, "edge-wan", "remove the BFD first")
    bench.module("bfd", {"logical_port": "edge-wan", "dst_ip": "192.0.2.9", "state": "absent"})
    assert bench.module("topology", {"document": {}, "owner": "shop", "prune": True})["changed"]


@pytest.mark.parametrize(("module", "name"), [("logical_router_port", "edge-wan"), ("logical_router", "edge")])
def test_rows_that_need_a_router_port(bench: Bench, module: str, name: str) -> None:
    """Their module may come later in a play, so they are removed together with the port."""
    binding = {"logical_port": "edge-wan", "ip": "192.0.2.254", "mac": "02:00:00:00:00:fe"}
    bench.module(
        "topology",
        {
            "document": {
                "bfd": [SESSION],
                "static_mac_bindings": [binding],
                "logical_routers": [{"name": "edge", "ports": [PORT]}],
            }
        },
    )
    old = bench.db.schema["version"] == OLD
    result = bench.module(module, {"name": name, "state": "absent"})
    assert ("Static_MAC_Binding" if old else "BFD") in str(result["diff"]["before"])
    assert (bool(bench.db.rows("BFD")), bool(bench.db.rows("Static_MAC_Binding"))) == (old, not old)
    bench.module("bfd", {**SESSION, "state": "absent"})


def test_bfd_session_of_a_disabled_router(bench: Bench) -> None:
    router = {"name": "edge", "ports": [PORT]}
    document = {"bfd": [SESSION], "logical_routers": [{**router, "enabled": False}]}
    if bench.db.schema["version"] == OLD:
        assert bench.module("topology", {"document": document})["changed"]
        return
    bench.refused("topology", {"document": document}, "bfd[0]", "disabled")
    bench.module("topology", {"document": {"logical_routers": [{**router, "enabled": False}]}})
    bench.refused("bfd", SESSION, "disabled", code="conflict")
    bench.refused("topology", {"document": {"bfd": [SESSION]}}, "bfd[0]", "disabled")
    assert bench.module("topology", {"document": {"bfd": [SESSION], "logical_routers": [{**router, "enabled": True}]}})[
        "changed"
    ]
    bench.refused("logical_router", {"name": "edge", "enabled": False}, "disabled", code="conflict")
    bench.refused(
        "topology",
        {"document": {"logical_routers": [{"name": "edge", "enabled": False}]}},
        "logical_routers[0]",
        "disabled",
    )
    bench.db.ctl("set", "Logical_Router", "edge", "enabled=false")  # existing problems do not prevent other changes
    document = {"bfd": [{**SESSION, "min_tx": 100}], "logical_routers": [{**router, "enabled": False}]}
    assert bench.module("topology", {"document": document})["counts"]["changed"] == {"BFD": 1}


def test_disabled_router_with_a_static_mac_binding(bench: Bench) -> None:
    binding = {"logical_port": "edge-wan", "ip": "192.0.2.254", "mac": "02:00:00:00:00:fe"}
    document: dict[str, Any] = {
        "static_mac_bindings": [binding],
        "logical_routers": [{"name": "edge", "ports": [PORT]}],
    }
    bench.module("topology", {"document": document})
    document["logical_routers"][0]["enabled"] = False
    if bench.db.schema["version"] == OLD:
        bench.refused(
            "logical_router", {"name": "edge", "enabled": False}, "edge-wan", "static MAC binding", code="conflict"
        )
        bench.refused("topology", {"document": document}, "logical_routers[0]", "static MAC binding")
        bench.module("static_mac_binding", {"logical_port": "edge-wan", "ip": "192.0.2.254", "state": "absent"})
        bench.module("logical_router", {"name": "edge", "enabled": False})
    assert bench.module("topology", {"document": document})["changed"]
    assert not bench.module("topology", {"document": document})["changed"]


@pytest.mark.parametrize(
    ("module", "args", "match"),
    [
        ("address_set", {"name": "admins", "addresses": ["10.9.0.1"]}, "ip4.src == $admins"),
        ("port_group", {"name": "web"}, "ip4.src == $web_ip4"),
    ],
)
def test_set_in_a_match(bench: Bench, module: str, args: dict[str, Any], match: str) -> None:
    uuid = bench.module(module, args)["uuid"]
    bench.module("logical_switch", {"name": "lan"})
    rule = {"direction": "to-lport", "priority": 1, "match": match, "action": "allow"}
    bench.module("acl", {"switch": "lan", **rule})
    (text,) = _texts(bench.module(module, {"uuid": uuid, "name": "renamed"}, warnings=True))
    assert f'"{args["name"]}": is still used by 1 matches' in text
    bench.module(module, {"uuid": uuid, "name": args["name"]})
    (text,) = _texts(bench.module(module, {"name": args["name"], "state": "absent"}, warnings=True))
    assert f'"{args["name"]}": is still used by 1 matches' in text
    assert match in text
    bench.module("acl", {"switch": "lan", **rule, "state": "absent"})
    document = {f"{module}s": [args], "logical_switches": [{"name": "lan", "acls": [rule]}]}
    bench.module("topology", {"document": document, "owner": "shop"})
    del document[f"{module}s"]
    bench.refused(
        "topology",
        {"document": document, "owner": "shop", "prune": True},
        "logical_switches[0].acls[0].match",
        args["name"],
        "prune would remove it",
    )


def test_meter_of_an_acl(bench: Bench) -> None:
    bench.module("meter", {"name": "slow", "unit": "pktps", "bands": [{"rate": 10}]})
    bench.module("logical_switch", {"name": "lan"})
    bench.module(
        "acl",
        {
            "switch": "lan",
            "direction": "to-lport",
            "priority": 1,
            "match": "ip4",
            "action": "drop",
            "log": True,
            "meter": "slow",
        },
    )
    (text,) = _texts(bench.module("meter", {"name": "slow", "state": "absent"}, warnings=True))
    assert 'Meter "slow": is still used by ACL' in text


def test_template_variables(bench: Bench) -> None:
    bench.module("chassis_template_var", {"chassis": "hv1", "variables": {"vip": "10.9.0.9"}})
    (text,) = _texts(bench.module("chassis_template_var", {"chassis": "hv1", "state": "absent"}, warnings=True))
    assert "ovn-controller crashes" in text
    bench.module("chassis_template_var", {"chassis": "hv1", "variables": {}})
    assert bench.module("chassis_template_var", {"chassis": "hv1", "state": "absent"})["changed"]


def test_port_group_with_its_own_acls(bench: Bench) -> None:
    bench.both("pg-add web", "acl-add web to-lport 1 outport==@web drop")
    assert _texts(bench.module("port_group", {"name": "web", "state": "absent"}, warnings=True)) == []
