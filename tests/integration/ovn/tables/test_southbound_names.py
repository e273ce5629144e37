# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names that would no longer be unique in the Southbound are refused.

With them, ovn-northd applies no change of any network.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT

SWITCH, ROUTER = "ls-add web", "lr-add edge"
LRP = "lrp-add edge {} 02:00:00:00:00:01 10.1.0.1/24"
GATEWAY = "lrp-set-gateway-chassis {} gw1"
ROUTER_PORT: dict[str, Any] = {"router": "edge", "mac": "02:00:00:00:00:01", "networks": ["10.1.0.1/24"]}

# existing rows, and the task that takes one of their names
CLASHES = {
    "switch port like a router port": ([LRP.format("p")], "logical_switch_port", {"switch": "web", "name": "p"}),
    "router port like a switch port": (["lsp-add web p"], "logical_router_port", {**ROUTER_PORT, "name": "p"}),
    "switch port like a gateway": (
        [LRP.format("p"), GATEWAY.format("p")],
        "logical_switch_port",
        {"switch": "web", "name": "cr-p"},
    ),
    "gateway like a switch port": (
        [LRP.format("p"), "lsp-add web cr-p"],
        "logical_router_port",
        {"name": "p", "gateway_chassis": [{"chassis_name": "gw1", "priority": 1}]},
    ),
    "switch port like the gateway of another one": (
        ["lsp-add web up", "lsp-set-options up router-port=p"],
        "logical_switch_port",
        {"switch": "web", "name": "cr-up"},
    ),
    "gateway of a switch port like another one": (
        ["lsp-add web cr-up"],
        "logical_switch_port",
        {"switch": "web", "name": "up", "type": "router", "options": {"router-port": "p"}},
    ),
    "address set like that of a port group": (
        ["pg-add web"],
        "address_set",
        {"name": "web_ip4", "addresses": ["10.9.0.1"]},
    ),
    "port group with the address set of another row": (
        ["create Address_Set name=web_ip6"],
        "port_group",
        {"name": "web"},
    ),
    "peer of a connected router port": (
        [LRP.format("p"), "lsp-add web up", "lsp-set-type up router", "lsp-set-options up router-port=p"],
        "logical_router_port",
        {"name": "p", "peer": "other"},
    ),
    "switch port of a router port with a peer": (
        [f"{LRP.format('p')} peer=other"],
        "logical_switch_port",
        {"switch": "web", "name": "up", "type": "router", "options": {"router-port": "p"}},
    ),
    "container with the tag of another one": (
        ["lsp-add web vm", "lsp-add web c1 vm 5"],
        "logical_switch_port",
        {"switch": "web", "name": "c2", "parent_name": "vm", "tag_request": 5},
    ),
    "container with a tag that OVN has chosen": (
        ["lsp-add web vm", "lsp-add web c1 vm 0", "set Logical_Switch_Port c1 tag=5"],
        "logical_switch_port",
        {"switch": "web", "name": "c2", "parent_name": "vm", "tag_request": 5},
    ),
    "network with the VNI of another one": (
        ["ls-add app", "set Logical_Switch app other_config:dynamic-routing-vni=10"],
        "logical_switch",
        {"name": "web", "other_config": {"dynamic-routing-vni": "10"}},
    ),
    "chassis group like a gateway": (
        [LRP.format("p"), GATEWAY.format("p")],
        "ha_chassis_group",
        {"name": "p", "ha_chassis": [{"chassis_name": "gw2", "priority": 1}]},
    ),
}


def _document(module: str, args: dict[str, Any]) -> dict[str, Any]:
    row = {option: value for option, value in args.items() if option not in ("switch", "router")}
    if module == "logical_switch_port":
        return {"logical_switches": [{"name": "web", "ports": [row]}]}
    if module == "logical_router_port":
        return {"logical_routers": [{"name": "edge", "ports": [row]}]}
    return {f"{module}{'es' if module.endswith('switch') else 's'}": [row]}


@pytest.mark.parametrize("case", CLASHES)
@pytest.mark.slow
def test_name_of_another_row(bench: Bench, case: str) -> None:
    existing, module, args = CLASHES[case]
    bench.both(SWITCH, ROUTER, *existing)
    bench.refused(module, args, code="conflict")
    bench.refused("topology", {"document": _document(module, args)}, "of the database")


def test_names_within_a_document(bench: Bench) -> None:
    document = {
        "logical_switches": [{"name": "web", "ports": [{"name": "up"}]}],
        "logical_routers": [
            {"name": "edge", "ports": [{"name": "up", "mac": "02:00:00:00:00:01", "networks": ["10.1.0.1/24"]}]}
        ],
    }
    bench.refused(
        "topology", {"document": document}, "logical_routers[0].ports[0]", "logical_switches[0].ports[0]", '"up"'
    )
    document["logical_switches"][0]["ports"] = []
    assert bench.module("topology", {"document": document, "owner": "shop"})["changed"]
    moved = {"logical_switches": [{"name": "web", "ports": [{"name": "up"}]}]}
    bench.refused("topology", {"document": moved}, '"up"')
    assert bench.module("topology", {"document": moved, "owner": "shop", "prune": True})["changed"], (
        "prune frees the name in the same transaction"
    )


def test_tags_of_containers(bench: Bench) -> None:
    """Other machines can have the same tags, and two containers can exchange theirs in one task."""

    def document(**tags: int) -> dict[str, Any]:
        containers = [
            {"name": name, "parent_name": name.partition("_")[0], "tag_request": tag} for name, tag in tags.items()
        ]
        return {
            "document": {"logical_switches": [{"name": "web", "ports": [{"name": "vm"}, {"name": "db"}, *containers]}]}
        }

    assert bench.module("topology", document(vm_1=5, vm_2=6, db_1=5))["changed"]
    bench.db.ctl(*shlex.split("set Logical_Switch_Port vm_1 tag=5 -- set Logical_Switch_Port vm_2 tag=6"))
    assert bench.module("topology", document(vm_1=6, vm_2=5, db_1=5))["changed"]
    bench.refused("topology", document(vm_3=7, vm_4=7), "vm 7", "logical_switches[0].ports[2]")
    bench.refused("logical_switch_port", {"name": "vm_1", "tag_request": 5}, "vm 5", "vm_2")
    assert not bench.module("logical_switch_port", {"name": "vm_1", "tag_request": 6})["changed"]
    bench.db.ctl("set", "Logical_Switch_Port", "vm_1", "tag_request=5")  # by somebody else
    assert bench.module("logical_switch_port", {"name": "vm_1", "tag_request": 5, "addresses": ["unknown"]})["changed"]


def test_names_that_a_gateway_leaves(bench: Bench) -> None:
    """ovn-northd would keep the chassis group of the earlier port, and could no longer remove it."""
    bench.both(SWITCH, ROUTER)
    bench.module("ha_chassis_group", {"name": "group", "ha_chassis": [{"chassis_name": "gw1", "priority": 1}]})
    bench.module(
        "logical_switch_port", {"switch": "web", "name": "served", "type": "external", "ha_chassis_group": "group"}
    )
    bench.refused("logical_switch_port", {"name": "served", "type": "router"}, "type", "wait: sb")
    bench.refused(
        "topology",
        {"document": {"logical_switches": [{"name": "web", "ports": [{"name": "served", "type": "router"}]}]}},
        "type",
        "wait: sb",
    )

    def document(*ports: str, **columns: Any) -> dict[str, Any]:
        rows = [{"name": port, "mac": "02:00:00:00:00:01", "networks": ["10.1.0.1/24"], **columns} for port in ports]
        return {"owner": "shop", "prune": True, "document": {"logical_routers": [{"name": "shop", "ports": rows}]}}

    gateway = {"gateway_chassis": [{"chassis_name": "gw1", "priority": 1}]}
    assert bench.module("topology", document("p", **gateway))["changed"]
    bench.refused("topology", document("cr-p"), '"cr-p"', "wait: sb")
    assert bench.module("topology", document())["changed"]
    assert bench.module("topology", document("cr-p"))["changed"]


def test_names_that_ovn_northd_uses(bench: Bench) -> None:
    for name in ("svc_monitor_mac", "_rtr_lb_3_ip4"):
        bench.refused("address_set", {"name": name, "addresses": ["10.9.0.1"]}, name, "ovn-northd creates")


def test_names_that_do_not_clash(bench: Bench) -> None:
    """A router port without gateway chassis claims only its own name, and existing rows can still be managed."""
    bench.both(SWITCH, ROUTER, LRP.format("p"), "lsp-add web q")
    assert bench.module("logical_switch_port", {"switch": "web", "name": "cr-p"})["changed"]
    assert bench.module("ha_chassis_group", {"name": "p", "ha_chassis": []})["changed"]
    bench.both("lsp-add web p")  # by somebody else
    assert bench.module("logical_switch_port", {"switch": "web", "name": "p", "addresses": ["unknown"]})["changed"]


@pytest.fixture(params=suites(), name="site")
def _site(request: pytest.FixtureRequest, directory: Path) -> Iterator[Site]:
    site = Site(directory, request.param)
    yield site
    site.stop()


# What stops ovn-northd, the command that undoes it, the first release in which it always does so, and the words that
# name the reason.
_GATEWAY = "lr-add r -- lrp-add r p 02:00:00:00:00:01 10.1.0.1/24 -- lrp-set-gateway-chassis p gw1 -- ls-add a"
STOPS = [
    ("pg-add web -- create Address_Set name=web_ip4", "pg-del web", "", 'Port_Group "web"'),
    (f"{_GATEWAY} -- lsp-add a cr-p", "lsp-del cr-p", "24.09", 'Logical_Switch_Port "cr-p"'),
    (
        (
            f"{_GATEWAY} -- lsp-add a up -- lsp-set-type up router -- lsp-set-options up router-port=p -- ls-add b -- "
            "lsp-add b cr-up"
        ),
        "ls-del b",
        "24.09",
        'Logical_Switch_Port "cr-up"',
    ),
]


@pytest.mark.slow
def test_stopped_ovn_northd(site: Site) -> None:
    """The reason for the rules: afterwards, changes of other networks do not reach the Southbound.

    A task that waits for them names the rows.
    """
    where = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes}
    for commands, undo, since, reason in STOPS:
        if site.release >= since:
            site.nb.ctl(*shlex.split(commands))
            failed = run_module(
                "logical_switch", {**where, "name": "later", "wait": "sb", "timeout": EXPIRING_TIMEOUT}, fails="timeout"
            )
            assert failed["failure"]["table"] == "SB_Global", failed
            assert reason in failed["msg"]
            assert "later" not in str(site.sb.rows("Datapath_Binding"))
            site.nb.ctl(*shlex.split(undo))
        run_module("sync", {**where, "wait": "sb"})
        site.nb.ctl(*shlex.split("--if-exists ls-del later -- --if-exists ls-del a -- --if-exists lr-del r"))
        site.settle()  # ovn-northd 26.03.1 can abort if it deletes a switch and creates another one at once


def test_report_without_a_change(nb: Ovsdb, sb: Ovsdb) -> None:
    """While the Southbound rejects its transactions, ovn-northd can report that it has written them."""
    nb.ctl("set", "NB_Global", ".", "nb_cfg=1000", "sb_cfg=2000", "hv_cfg=2000")
    for wait in ("sb", "hv"):
        failed = run_module(
            "sync",
            {"remotes": nb.remotes, "sb_remotes": sb.remotes, "wait": wait, "timeout": EXPIRING_TIMEOUT},
            fails="timeout",
        )
        assert "transaction error" in failed["msg"]
