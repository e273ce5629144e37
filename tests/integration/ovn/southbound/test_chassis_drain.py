# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""chassis_drain with running gateway chassis, which monitor each other with BFD."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from tempfile import mkdtemp
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.traffic.underlay import Underlay

GATEWAYS = ("gw1", "gw2", "gw3")
RELEASES = [*suites()]
PATIENCE = 90  # seconds
WITH_A_PAUSED_DAEMON = 15  # seconds; the module waits for a third of them, or for all


@pytest.fixture(params=[RELEASES[0], RELEASES[-1]], name="running", scope="module")
def _running(request: pytest.FixtureRequest, session_directory: Path) -> Iterator[Site]:
    """Three gateway chassis with a connected underlay."""
    directory = Path(mkdtemp(dir=session_directory))  # a worker can set this up more than once
    site = Site(directory, request.param)
    try:
        # a daemon that stalls on a busy machine must not cause a failover
        nbctl(site, f"set NB_Global . options:bfd-mult={PATIENCE}")
        for name in GATEWAYS:
            site.add(name)
        underlay = Underlay(site)
        yield site
        underlay.stop()
    finally:
        site.stop()


@pytest.fixture(name="site")
def _site(running: Site) -> Site:
    """The same, with a router port and an HA chassis group that all three can carry."""
    for table in ("Logical_Router", "Logical_Switch", "HA_Chassis_Group"):
        running.nb.transact({"op": "delete", "table": table, "where": []})
    nbctl(
        running,
        "lr-add edge -- lrp-add edge edge-public 02:00:00:00:00:01 192.0.2.1/24",
        "ha-chassis-group-add outside",
    )
    nbctl(running, "ls-add public -- lsp-add public printer")
    for name, priority in zip(GATEWAYS, (20, 10, 0)):
        nbctl(
            running,
            f"lrp-set-gateway-chassis edge-public {name} {priority}",
            f"ha-chassis-group-add-chassis outside {name} {priority + 5}",
        )
    group = running.nb.row("HA_Chassis_Group")["_uuid"][1]
    nbctl(running, f"lsp-set-type printer external -- set Logical_Switch_Port printer ha_chassis_group={group}")
    running.settle("hv")
    wait_for(lambda: is_bfd_up(running), "BFD is up")  # until then, a standby may rightly claim the ports
    running.settle("hv")
    wait_for_carrier(running, "gw1")
    return running


def is_bfd_up(site: Site) -> bool:
    """Whether all chassis see each other."""
    tunnels = []
    for chassis in site.chassis.values():
        tunnels += chassis.ovs.rows("Interface", ["type", "==", "geneve"])
    return all(["state", "up"] in row["bfd_status"][1] for row in tunnels)


def wait_for_carrier(site: Site, name: str) -> None:
    """Wait until a chassis carries both ports. A late release by the earlier one clears its claim for a moment."""
    wait_for(lambda: active_chassis(site) == [name, name], f"{name} carries both")


def nbctl(site: Site, *lines: str) -> None:
    """Run command lines of ovn-nbctl."""
    for line in lines:
        site.nb.ctl(*line.split())


def drain(site: Site, *names: str, state: str = "present", timeout: int = PATIENCE, **how: Any) -> Result:
    """Run the module."""
    args = {"names": list(names), "state": state, "timeout": timeout}
    return run_module("chassis_drain", {**args, "remotes": site.nb.remotes, "sb_remotes": site.sb.remotes}, **how)


def refused(site: Site, *names: str, timeout: int = PATIENCE) -> str:
    """The error message of a drain that must fail and change nothing."""
    before = gateways(site)
    for check in (True, False):
        result = drain(site, *names, check=check, timeout=timeout, fails="conflict")
        assert gateways(site) == before
    return str(result["msg"])


def gateways(site: Site) -> list[Any]:
    """All rows of gateways, without their versions, which every write changes."""
    tables = site.nb.tables()
    return [
        sorted(({k: v for k, v in row.items() if k != "_version"} for row in tables[name]), key=str)
        for name in ("Gateway_Chassis", "HA_Chassis")
    ]


def active_chassis(site: Site) -> list[str]:
    """Return the chassis that carry the router port and the external port."""
    names = {tuple(row["_uuid"]): row["name"] for row in site.sb.rows("Chassis")}
    bindings = {row["logical_port"]: row["chassis"] for row in site.sb.rows("Port_Binding")}
    return [
        names[tuple(bindings[port])] if bindings.get(port, ["set"])[0] == "uuid" else ""
        for port in ("cr-edge-public", "printer")
    ]


@pytest.mark.slow
def test_drain_and_restore(site: Site) -> None:
    others = {
        "op": "update",
        "table": "Gateway_Chassis",
        "where": [],
        "row": {"external_ids": ["map", [["rack", "7"]]]},
    }
    site.nb.transact(others)
    assert drain(site, "gw1", state="absent")["changed"] is False
    wait_for_carrier(site, "gw1")
    before = gateways(site)

    predicted = drain(site, "gw1", check=True)
    assert gateways(site) == before
    done = drain(site, "gw1")
    assert done["changed"] is predicted["changed"] is True
    assert done["diff"] == predicted["diff"]
    assert done["diff"]["before"] == {
        "edge-public": {"gw1": 20, "gw2": 10, "gw3": 0},
        "outside": {"gw1": 25, "gw2": 15, "gw3": 5},
    }
    # 0 is the lowest priority; the chassis that had it gets a higher one
    assert (
        done["gateways"]
        == done["diff"]["after"]
        == {"edge-public": {"gw2": 10, "gw3": 1, "gw1": 0}, "outside": {"gw2": 15, "gw3": 5, "gw1": 0}}
    )
    assert done["carriers"] == {"cr-edge-public": "gw2", "printer": "gw2"}
    wait_for_carrier(site, "gw2")

    drained = gateways(site)
    for check in (True, False):
        assert drain(site, "gw1", check=check)["changed"] is False
    assert gateways(site) == drained

    assert drain(site, "gw1", state="absent", check=True)["changed"] is True
    assert gateways(site) == drained
    back = drain(site, "gw1", state="absent")
    assert back["changed"] is True
    assert back["carriers"] == {"cr-edge-public": "gw1", "printer": "gw1"}
    assert back["diff"] == {"before": done["diff"]["after"], "after": done["diff"]["before"]}
    wait_for_carrier(site, "gw1")
    assert gateways(site) == before


@pytest.mark.slow
def test_several_drained_chassis(site: Site) -> None:
    before = gateways(site)
    assert drain(site, "gw1", "gw2")["gateways"]["edge-public"] == {"gw3": 2, "gw1": 1, "gw2": 0}
    wait_for_carrier(site, "gw3")
    assert "gw1 is drained, gw2 is drained); first return gw1 or gw2 to service" in refused(site, "gw3")
    drain(site, "gw2", state="absent")
    wait_for_carrier(site, "gw2")
    drain(site, "gw1", state="absent")
    assert gateways(site) == before


@pytest.mark.slow
def test_no_other_running_chassis(site: Site) -> None:
    nbctl(site, "lrp-del-gateway-chassis edge-public gw3", "ha-chassis-group-remove-chassis outside gw3")
    site.chassis["gw2"].controller.pause()
    try:
        site.settle()
        message = refused(site, "gw1", timeout=WITH_A_PAUSED_DAEMON)
    finally:
        site.chassis["gw2"].controller.resume()
    assert "edge-public (gw2 does not respond), outside (gw2 does not respond)" in message
    nbctl(site, "lrp-del-gateway-chassis edge-public gw2")
    assert "edge-public (it has no other chassis)" in refused(site, "gw1")


def test_gateways_that_cannot_move(site: Site) -> None:
    nbctl(site, "lr-add old -- set Logical_Router old options:chassis=gw1")
    nbctl(
        site,
        (
            "lrp-add edge older 02:00:00:00:00:02 198.51.100.1/24 -- set Logical_Router_Port older "
            "options:redirect-chassis=gw1"
        ),
    )
    assert "old (options:chassis=gw1), older (options:redirect-chassis=gw1) cannot move to another chassis" in refused(
        site, "gw1"
    )
    assert drain(site, "gw2")["changed"] is True


def test_unknown_chassis(site: Site) -> None:
    for state in ("present", "absent"):
        message = drain(site, "gw4", state=state, fails="not_found")["msg"]
        assert 'no chassis named "gw4"' in message
        assert "Existing chassis: gw1, gw2, gw3" in message


def test_priorities_set_by_other_tasks(site: Site) -> None:
    """After a task that sets the old priority, the chassis is still drained. Another priority takes effect."""

    def port(priority: int) -> Result:
        chassis = [
            {"chassis_name": "gw1", "priority": priority, "external_ids": {}},
            {"chassis_name": "gw2"},
            {"chassis_name": "gw3", "priority": 0},
        ]
        return run_module(
            "logical_router_port", {"name": "edge-public", "gateway_chassis": chassis, "remotes": site.nb.remotes}
        )

    drain(site, "gw1")
    drained = gateways(site)
    assert port(20)["changed"] is False
    group = {
        "name": "outside",
        "ha_chassis": [{"chassis_name": name, "priority": priority} for name, priority in zip(GATEWAYS, (25, 15, 5))],
    }
    assert run_module("ha_chassis_group", {**group, "remotes": site.nb.remotes})["changed"] is False
    document = {"ha_chassis_groups": [group]}
    assert run_module("topology", {"document": document, "remotes": site.nb.remotes})["changed"] is False
    assert gateways(site) == drained

    assert port(30)["changed"] is True
    assert drain(site, "gw1", state="absent")["gateways"]["edge-public"] == {"gw1": 30, "gw2": 10, "gw3": 0}
    assert "northbound.ovn:drain" not in str(gateways(site))


def add_physical_network(site: Site, *names: str) -> None:
    """Connect the switch to a physical network that only these chassis have."""

    def connected() -> tuple[str, ...]:
        chassis = run_module("chassis_info", {"remotes": site.sb.remotes})["chassis"]
        return tuple(row["name"] for row in chassis if "public" in row["bridge_mappings"])

    nbctl(site, "lsp-add public uplink -- lsp-set-type uplink localnet -- lsp-set-options uplink network_name=public")
    for name in GATEWAYS:
        network = "public" if name in names else "other"
        site.chassis[name].ovs.ctl("set", "open_vswitch", ".", f"external_ids:ovn-bridge-mappings={network}:br-ex")
    wait_for(lambda: connected() == names, "the mappings are registered")
    site.settle("hv")


@pytest.mark.parametrize("port", ["cr-edge-public", "printer"])
@pytest.mark.slow
def test_chassis_without_the_physical_network(site: Site, port: str) -> None:
    if port != "printer":
        nbctl(
            site,
            (
                "lsp-add public public-edge -- lsp-set-type public-edge router -- lsp-set-options public-edge "
                "router-port=edge-public"
            ),
        )
    add_physical_network(site, "gw1", "gw3")
    info = run_module("chassis_info", {"remotes": site.sb.remotes})
    assert info["gateway_networks"] == ({} if port == "printer" else {port: ["public"]})
    assert f"{port} would move from gw1 to gw2, which lacks the physical network public" in refused(site, "gw1")
    assert drain(site, "gw1", "gw2")["changed"]
    assert f"{port} would move from gw3 to gw2" in drain(site, "gw2", state="absent", fails="conflict")["msg"]
    assert drain(site, "gw1", "gw2", state="absent")["changed"]


@pytest.mark.nightly
def test_remedy_names_an_available_standby(site: Site) -> None:
    nbctl(site, "lsp-add public public-edge", "lsp-set-type public-edge router")
    nbctl(site, "lsp-set-options public-edge router-port=edge-public")
    nbctl(site, "lrp-del-gateway-chassis edge-public gw2", "lrp-del-gateway-chassis edge-public gw3")
    site.chassis["gw2"].ovs.ctl("set", "open_vswitch", ".", "external_ids:ovn-cms-options=enable-chassis-as-gw")
    try:
        add_physical_network(site, "gw1", "gw2")
        assert "standby" not in refused(site, "gw1", "gw2")
        message = refused(site, "gw1")
    finally:
        site.chassis["gw2"].ovs.ctl("remove", "open_vswitch", ".", "external_ids", "ovn-cms-options")
    assert "gw2 can be the standby of edge. Apply each of these networks again" in message
    nbctl(site, message.partition("ovn-nbctl --no-leader-only ")[2])
    site.settle("hv")
    assert drain(site, "gw1")["changed"]


def test_physical_network_during_a_failover(site: Site) -> None:
    """The refusal is the same whichever chassis has claimed the port at the moment."""
    add_physical_network(site, "gw1", "gw3")
    update = {"op": "update", "table": "Port_Binding", "where": [["logical_port", "==", "printer"]]}
    for chassis in site.chassis.values():
        chassis.controller.pause()  # in check mode, it still counts as running
    try:
        for claim in (["set", []], site.uuid("gw2"), site.uuid("gw3"), site.uuid("gw1")):
            site.sb.transact({**update, "row": {"chassis": claim}})
            assert "printer would move from gw1 to gw2" in drain(site, "gw1", check=True, fails="conflict")["msg"]
    finally:
        for chassis in site.chassis.values():
            chassis.controller.resume()


@pytest.mark.nightly
def test_daemons_that_stop_after_the_drain(site: Site) -> None:
    nbctl(site, "lrp-del-gateway-chassis edge-public gw3")
    drain(site, "gw1")
    before = gateways(site)
    for daemon, state, said in (
        (site.chassis["gw1"].controller, "absent", "gw1 does not respond, so it cannot carry gateways"),
        (site.chassis["gw2"].controller, "present", "edge-public (gw2 does not respond)"),
        (site.northd, "present", "ovn-northd did not update the Southbound"),
    ):
        daemon.pause()
        try:
            drain(site, "gw1", state=state, timeout=WITH_A_PAUSED_DAEMON, fails=said)
        finally:
            daemon.resume()
        site.settle("hv")
    assert gateways(site) == before
