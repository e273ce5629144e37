# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules for the Interconnection Northbound on real servers, compared with ovn-ic-nbctl."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import late_chassis
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import Daemon, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import oldest_and_newest, program_of
from ansible_collections.northbound.ovn.tests.support.project.derived_schemas import schema_of
from ansible_collections.northbound.ovn.tests.support.steps import Bench, Step
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT

NORTH = {"name": "tr1-north", "mac": "02:00:00:00:06:01", "networks": ["192.0.2.1/30"], "chassis": "north-gw1"}
SOUTH = {"name": "tr1-south", "mac": "02:00:00:00:06:02"}


def test_global_row_lifecycle(ic_bench: Bench) -> None:
    ic_bench.run(
        "ic_nb_global",
        [
            Step({}, changed=False),
            Step(
                {"options": {"ic_probe_interval": 30000}},
                "set IC_NB_Global . options:ic_probe_interval=30000",
                row={"external_ids": {}},
            ),
            Step(
                {"options": {"vxlan_mode": True}, "external_ids": {"owner": "net"}},
                "set IC_NB_Global . options:vxlan_mode=true external_ids:owner=net",
            ),
            Step(
                {"options": {"ic_probe_interval": None}},
                "remove IC_NB_Global . options ic_probe_interval",
                row={"options": {"vxlan_mode": "true"}},
            ),
            Step(
                {"options": {}, "external_ids": {}},
                "clear IC_NB_Global . options external_ids",
                row={"options": {}, "external_ids": {}},
            ),
        ],
    )
    ic_bench.refused(
        "ic_nb_global", {"options": {"vxlan_mode": "perhaps"}}, "vxlan_mode", '"perhaps"', code="invalid_value"
    )


def test_missing_global_row_is_created(ic_bench: Bench) -> None:
    for server in (ic_bench.db, ic_bench.twin):
        server.wipe(init=False)
    ic_bench.run(
        "ic_nb_global", [Step({"options": {"vxlan_mode": False}}, "set IC_NB_Global . options:vxlan_mode=false")]
    )


def test_connections_of_the_global_row_remain(ic_bench: Bench) -> None:
    ic_bench.both("set-connection ptcp:6645", "set-ssl key cert ca")
    ic_bench.run(
        "ic_nb_global", [Step({"options": {"ic_probe_interval": 0}}, "set IC_NB_Global . options:ic_probe_interval=0")]
    )


def test_transit_switch_lifecycle(ic_bench: Bench) -> None:
    ic_bench.both("ts-add other")
    ic_bench.run(
        "transit_switch",
        [
            Step({"name": "ts1", "state": "absent"}, changed=False),
            Step({"name": "ts1"}, "ts-add ts1", row={"name": "ts1", "other_config": {}, "external_ids": {}}),
            Step(
                {"name": "ts1", "external_ids": {"owner": "net"}, "other_config": {"a": 1}},
                "set Transit_Switch ts1 external_ids:owner=net other_config:a=1",
            ),
            Step(
                {"name": "ts1", "external_ids": {"owner": None}},
                "remove Transit_Switch ts1 external_ids owner",
                row={"other_config": {"a": "1"}},
            ),
            Step({"name": "ts1", "other_config": {}}, "clear Transit_Switch ts1 other_config"),
            Step({"name": "ts1", "ports": []}, changed=False),
        ],
    )
    uuid = ic_bench.db.row("Transit_Switch", ["name", "==", "ts1"])["_uuid"][1]
    ic_bench.run(
        "transit_switch",
        [
            Step({"uuid": uuid, "name": "ts2"}, "set Transit_Switch ts1 name=ts2", row={"name": "ts2"}),
            Step({"name": "ts2", "state": "absent"}, "ts-del ts2"),
        ],
    )
    ic_bench.refused("transit_switch", {}, "name", "needed", code="invalid_value")
    ic_bench.refused("transit_switch", {"name": ""}, "name", "must not be empty", code="invalid_value")
    if not ic_bench.has("26.09"):
        ic_bench.refused(
            "transit_switch",
            {"name": "ts1", "ports": [{"name": "p"}]},
            "ports",
            "needs OVN 26.09 or newer",
            code="schema_mismatch",
        )


def test_transit_routers_need_a_newer_release(ic_bench: Bench) -> None:
    if "Transit_Router" in ic_bench.db.schema["tables"]:
        assert ic_bench.module("transit_router", {"name": "tr1"})["changed"] is True
        return
    for options in ({}, {"ports": [NORTH]}, {"state": "absent"}):
        words = (
            "Transit_Router",
            "needs OVN 26.03 or newer (schema 1.3.0)",
            f"this server has {ic_bench.db.schema['version']}",
        )
        ic_bench.refused("transit_router", {"name": "tr1", **options}, *words, code="schema_mismatch")


@pytest.fixture(name="newest")
def _newest(directory: Path) -> Iterator[Bench]:
    """Return the newest packaged release, with a twin."""
    schema = oldest_and_newest("ovn-ic-nb")[-1]
    pair = [Ovsdb(directory, schema, suite=schema.parent.name) for dummy in range(2)]
    yield Bench(*pair)
    for server in pair:
        server.stop()


@pytest.mark.needs_sid
def test_transit_router_lifecycle(newest: Bench) -> None:
    newest.both("tr-add other", "trp-add other other-p1 02:00:00:00:06:09 192.0.2.9/30 chassis=gw9")
    newest.run(
        "transit_router",
        [
            Step({"name": "tr1", "state": "absent"}, changed=False),
            # the port refers to a router that the same transaction creates
            Step(
                {"name": "tr1", "ports": [NORTH]},
                "tr-add tr1 -- trp-add tr1 tr1-north 02:00:00:00:06:01 192.0.2.1/30 chassis=north-gw1",
                row={"ports": [{**NORTH, "other_config": {}}]},
            ),
            Step(
                {
                    "name": "tr1",
                    "ports": [{**NORTH, "mac": "02:00:00:00:06:1", "networks": ["192.0.2.1/30", "192.0.2.1/30"]}],
                },
                changed=False,
            ),
            # a port for an existing router
            Step(
                {"name": "tr1", "ports": [SOUTH, {"name": "tr1-north", "mac": NORTH["mac"]}]},
                "-- --id=@p create Transit_Router_Port name=tr1-south 'mac=\"02:00:00:00:06:02\"' "
                "'tr_uuid={Transit_Router name=tr1}' -- add Transit_Router tr1 ports @p",
                row={
                    "ports": [
                        {**NORTH, "other_config": {}},
                        {**SOUTH, "networks": [], "chassis": "", "other_config": {}},
                    ]
                },
            ),
            Step(
                {
                    "name": "tr1",
                    "ports": [
                        {**NORTH, "chassis": "", "mac": "02:00:00:00:06:0A"},
                        {**SOUTH, "networks": ["2001:DB8::5/64", "192.0.2.5/30"]},
                    ],
                },
                "set Transit_Router_Port tr1-north mac='\"02:00:00:00:06:0a\"' chassis='\"\"'"
                ' -- set Transit_Router_Port tr1-south \'networks="192.0.2.5/30","2001:db8::5/64"\'',
            ),
            Step(
                {"name": "tr1", "external_ids": {"owner": "net"}, "other_config": {"a": "b"}},
                "set Transit_Router tr1 external_ids:owner=net other_config:a=b",
            ),
            Step(
                {"name": "tr1", "ports": [{**SOUTH, "networks": [], "other_config": {"c": "d"}}]},
                (
                    "trp-del tr1-north -- clear Transit_Router_Port tr1-south networks -- set Transit_Router_Port "
                    "tr1-south other_config:c=d"
                ),
            ),
            Step({"name": "tr1", "ports": []}, "trp-del tr1-south", row={"ports": []}),
            Step(
                {"name": "tr1", "external_ids": {}, "other_config": {}},
                "clear Transit_Router tr1 external_ids other_config",
            ),
            Step(
                {"name": "tr1", "ports": [NORTH]},
                "trp-add tr1 tr1-north 02:00:00:00:06:01 192.0.2.1/30 chassis=north-gw1",
            ),
            Step({"name": "tr1", "state": "absent"}, "tr-del tr1"),
        ],
    )
    assert [row["name"] for row in newest.db.rows("Transit_Router_Port")] == ["other-p1"]


@pytest.mark.needs_sid
def test_ports_refer_to_their_router(newest: Bench) -> None:
    newest.module("transit_router", {"name": "tr1", "ports": [NORTH]})
    newest.module("transit_router", {"name": "tr1", "ports": [{"name": "tr1-north", "mac": NORTH["mac"]}, SOUTH]})
    router = newest.db.row("Transit_Router")["_uuid"]
    assert [row["tr_uuid"] for row in newest.db.rows("Transit_Router_Port")] == [router, router]


@pytest.mark.parametrize(
    ("ports", "words"),
    [
        ([{"name": "p1"}], ["mac"]),
        ([{"name": "p1", "mac": "02:00"}], ["ports[0].mac", '"02:00"']),
        ([{**SOUTH, "networks": ["192.0.2.1"]}], ["ports[0].networks", "192.0.2.1/24"]),
        ([NORTH, SOUTH, SOUTH], ["ports[2]", "tr1-south", "listed twice"]),
        ([{**SOUTH, "name": ""}], ["ports[0].name", "must not be empty"]),
    ],
)
@pytest.mark.needs_sid
def test_invalid_transit_router_ports(newest: Bench, ports: list[dict[str, Any]], words: list[str]) -> None:
    newest.refused("transit_router", {"name": "tr1", "ports": ports}, *words)


@pytest.mark.needs_sid
def test_a_port_belongs_to_one_router(newest: Bench) -> None:
    newest.module("transit_router", {"name": "tr1", "ports": [NORTH]})
    newest.refused(
        "transit_router",
        {"name": "tr2", "ports": [NORTH]},
        "Transit_Router 'tr2'",
        "tr1-north",
        code="constraint_violation",
        check=False,
    )


@pytest.fixture(name="next_release")
def _next_release(directory: Path) -> Iterator[Bench]:
    """Return a database with the schema of OVN 26.09. It has no twin, since no available tool supports the ports."""
    server = Ovsdb(directory, schema_of("26.09", "ovn-ic-nb", directory))
    yield Bench(server, server)
    server.stop()


@pytest.mark.needs_sid
def test_transit_switch_port_lifecycle(next_release: Bench) -> None:
    blank = {"type": "", "addresses": [], "peer": "", "chassis": "", "other_config": {}, "external_ids": {}}
    web = {"name": "ts1-web", "addresses": ["02:00:00:00:05:01 192.0.2.11/24"], "chassis": "gw1"}
    edge = {"name": "ts1-edge", "type": "router", "addresses": ["router"], "peer": "edge-ts1"}
    next_release.run(
        "transit_switch",
        [
            Step({"name": "ts1"}, row={"ports": []}),
            Step({"name": "ts1", "ports": [web]}, row={"ports": [{**blank, **web}]}),
            Step({"name": "ts1", "ports": [{**web, "addresses": ["02:00:00:00:05:1  192.0.2.11/24"]}]}, changed=False),
            Step(
                {"name": "ts1", "ports": [{"name": "ts1-web"}, edge]},
                row={"ports": [{**blank, **edge}, {**blank, **web}]},
            ),
            Step(
                {
                    "name": "ts1",
                    "ports": [
                        {"name": "ts1-web", "chassis": "", "external_ids": {"owner": "shop"}},
                        {"name": "ts1-edge"},
                    ],
                },
                row={"ports": [{**blank, **edge}, {**blank, **web, "chassis": "", "external_ids": {"owner": "shop"}}]},
            ),
            Step({"name": "ts1", "external_ids": {"a": "b"}}),
            Step(
                {"name": "ts1", "ports": [{"name": "ts1-edge", "peer": ""}]},
                row={"ports": [{**blank, **edge, "peer": ""}]},
            ),
            Step({"name": "ts1", "ports": []}, row={"ports": []}),
            Step({"name": "ts2", "ports": [web, edge]}),
            Step({"name": "ts2", "state": "absent"}),
        ],
    )
    assert next_release.db.rows("Transit_Switch_Port") == []


@pytest.mark.parametrize(
    ("port", "words"),
    [
        ({"addresses": ["192.0.2.1"]}, ["ports[0].addresses", "MAC address"]),
        ({"addresses": ["02:00:00:00:05:01 192.0.2.11/33"]}, ["ports[0].addresses", "192.0.2.11/33"]),
        ({"addresses": ["VRRPv3 02:00:00:00:05:01/40"]}, ["ports[0].addresses", "MAC address"]),
        ({"type": "localnet"}, ["type", "localnet"]),
    ],
)
@pytest.mark.needs_sid
def test_invalid_transit_switch_ports(next_release: Bench, port: dict[str, Any], words: list[str]) -> None:
    next_release.refused("transit_switch", {"name": "ts1", "ports": [{"name": "p1", **port}]}, *words)


@pytest.fixture(name="deployment")
def _deployment(directory: Path) -> Iterator[tuple[Bench, Ovsdb]]:
    """Start the Interconnection Northbound, the Northbound of a deployment, and the newest ovn-ic between them."""
    servers = {}
    for name in ("ovn-nb", "ovn-sb", "ovn-ic-nb", "ovn-ic-sb"):
        schema = oldest_and_newest(name)[-1]
        servers[name] = Ovsdb(directory, schema, suite=schema.parent.name)
    nb, sb, ic = servers["ovn-nb"], servers["ovn-sb"], servers["ovn-ic-nb"]
    nb.ctl("set", "NB_Global", ".", "name=north")
    late_chassis(sb, "north-gw1")
    argv = [
        f"--{option}={server.unix}"
        for option, server in zip(("ovnnb-db", "ovnsb-db", "ic-nb-db", "ic-sb-db"), servers.values(), strict=True)
    ]
    suite = oldest_and_newest("ovn-ic-nb")[-1].parent.name
    known = servers["ovn-ic-sb"]
    daemon = Daemon(
        [program_of(suite, "ovn-ic"), *argv, f"--unixctl={directory / 'ic.ctl'}"],
        directory,
        "ovn-ic",
        lambda: known.rows("Availability_Zone"),
    )
    yield Bench(ic, ic), nb
    daemon.stop()
    for server in servers.values():
        server.stop()


@pytest.mark.needs_sid
def test_ovn_ic_creates_the_requested_ports(deployment: tuple[Bench, Ovsdb]) -> None:
    here, nb = deployment
    here.module("transit_switch", {"name": "ts1", "wait": "sb"})
    assert nb.row("Logical_Switch")["name"] == "ts1"
    here.module("transit_router", {"name": "tr1", "ports": [NORTH], "wait": "sb"})
    assert nb.row("Logical_Router")["name"] == "tr1"
    wait_for(lambda: nb.rows("Logical_Router_Port", ["mac", "==", NORTH["mac"]]), "the router has the port")
    asked = here.db.row("IC_NB_Global")["nb_ic_cfg"]
    here.module("transit_switch", {"name": "ts1", "wait": "sb"})
    assert here.db.row("IC_NB_Global")["nb_ic_cfg"] == asked, "a task without changes does not wait"
    here.module("transit_router", {"name": "tr1", "ports": [{"name": "tr1-north", "mac": "02:00:00:00:06:07"}]})
    wait_for(lambda: nb.row("Logical_Router_Port")["mac"] == "02:00:00:00:06:07", "the port has its new address")
    here.module("transit_router", {"name": "tr1", "ports": []})
    wait_for(lambda: not nb.rows("Logical_Router_Port"), "the port has been removed")
    here.module("transit_router", {"name": "tr1", "state": "absent"})
    here.module("transit_switch", {"name": "ts1", "state": "absent"})
    wait_for(lambda: not nb.rows("Logical_Router") and not nb.rows("Logical_Switch"), "both have been removed")


def test_wait_without_ovn_ic(ic_bench: Bench) -> None:
    options = {"name": "ts1", "wait": "sb", "timeout": EXPIRING_TIMEOUT}
    if "nb_ic_cfg" not in ic_bench.db.schema["tables"]["IC_NB_Global"]["columns"]:
        ic_bench.refused(
            "transit_switch", options, "wait: needs OVN 24.03 or newer (schema 1.1.0)", code="schema_mismatch"
        )
        return
    result = ic_bench.module("transit_switch", options, fails="timeout")
    assert "some ovn-ic daemons did not apply the configuration in time (nb_ic_cfg 1)" in result["msg"]
    assert (result["failure"]["code"], result["failure"]["column"]) == ("timeout", "sb_ic_cfg")
    assert ic_bench.db.row("Transit_Switch")["name"] == "ts1"
    assert ic_bench.module("transit_switch", options)["changed"] is False
