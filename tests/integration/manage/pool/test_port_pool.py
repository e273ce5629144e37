# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pools of switch ports, with chassis whose workloads use the ports."""

from __future__ import annotations

import json
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from tempfile import mkdtemp
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.concurrent_runs import run_concurrently
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT

CHASSIS = ("hv1", "hv2", "hv3")
RELEASES = [*suites()]
POOL = {
    "name": "shop",
    "namespace": "default",
    "switch": "web",
    "addresses": "10.1.0.100-10.1.0.109",
    "chassis": ["hv1", "hv2"],
    "size": 3,
}
KEY = "default_shop"


@pytest.fixture(params=[RELEASES[0], RELEASES[-1]], name="running", scope="module")
def _running(request: pytest.FixtureRequest, session_directory: Path) -> Iterator[Site]:
    directory = Path(mkdtemp(dir=session_directory))  # a worker can set this up more than once
    site = Site(directory, request.param)
    try:
        for name in CHASSIS:
            site.add(name)
        yield site
    finally:
        site.stop()


@pytest.fixture(name="site")
def _site(running: Site) -> Site:
    """Three chassis without workloads, and a switch with a router."""
    for name, chassis in running.chassis.items():
        for port in chassis.ovs.ctl("list-ports", "br-int").split():
            if port.startswith(KEY):
                stop(running, name, port)
    for table in ("Logical_Router", "Logical_Switch", "Port_Group"):
        running.nb.transact({"op": "delete", "table": table, "where": []})
    running.settle()  # ovn-northd 26.03.1 can abort if it deletes a switch and creates another one at once
    for line in (
        "lr-add edge -- lrp-add edge edge-web 02:00:00:00:01:01 10.1.0.1/24 -- ls-add web",
        (
            "lsp-add web web-edge -- lsp-set-type web-edge router -- lsp-set-addresses web-edge router -- "
            "lsp-set-options web-edge router-port=edge-web"
        ),
    ):
        running.nb.ctl(*line.split())
    running.settle()
    return running


def pool(site: Site, check: bool = False, fails: str = "", **changes: Any) -> Result:
    """Run the module once."""
    args = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes, "wait": "sb", **POOL, **changes}
    return run_module("port_pool", args, check=check, fails=fails)


def apply(site: Site, changed: bool = True, **changes: Any) -> Result:
    """Run the module in check mode, for real and a second time."""
    before = state(site)
    predicted = pool(site, check=True, **changes)
    assert state(site) == before
    done = pool(site, **changes)
    assert predicted == done
    assert done["changed"] is changed
    assert (done["diff"]["before"] != done["diff"]["after"]) is changed
    again = pool(site, **changes)
    assert again == {
        **done,
        "changed": False,
        "diff": {"before": done["diff"]["after"], "after": done["diff"]["after"]},
    }
    return done


def names(result: Result, chassis: str) -> list[int]:
    """Return the last number of each address that a chassis has in the pool."""
    holders = {name: port["chassis"] for name, port in result["diff"]["after"].items()}
    return [int(port["addresses"].rpartition(".")[2]) for port in result["ports"] if holders[port["port"]] == chassis]


def offered(site: Site) -> set[str]:
    """Return the ports that a workload can take, as a chassis sees them."""
    return {row["logical_port"] for row in site.sb.rows("Port_Binding") if ["pool", KEY] in row["external_ids"][1]}


def start(site: Site, chassis: str, port: str) -> None:
    """Start a workload, and wait until its chassis has the port."""
    site.plug(chassis, port)
    site.until(port, "chassis", site.uuid(chassis))


def stop(site: Site, chassis: str, port: str) -> None:
    """Stop a workload, and wait until its port is free."""
    site.chassis[chassis].ovs.ctl("del-port", "br-int", port)
    wait_for(
        lambda: all(
            row["chassis"] == ["set", []] for row in site.sb.rows("Port_Binding") if row["logical_port"] == port
        ),
        f"{port} is free",
    )


def state(site: Site) -> list[tuple[Any, ...]]:
    """Return the ports of the Northbound, without what ovn-northd writes."""
    return sorted(
        (row["name"], str(row["options"]), str(row["external_ids"])) for row in site.nb.rows("Logical_Switch_Port")
    )


def test_fill(site: Site) -> None:
    done = apply(site)
    assert [names(done, chassis) for chassis in ("hv1", "hv2")] == [[100, 101, 102], [103, 104, 105]]
    row = site.nb.row("Logical_Switch_Port", ["name", "==", f"{KEY}-10.1.0.100"])
    assert row["addresses"] == row["port_security"] == "0a:00:0a:01:00:64 10.1.0.100"
    assert row["options"] == ["map", [["requested-chassis", "hv1"]]]
    assert offered(site) == {f"{KEY}-10.1.0.{number}" for number in range(100, 106)}
    larger = apply(site, size=4, chassis=["hv2", "hv1"])
    assert [names(larger, chassis) for chassis in ("hv1", "hv2")] == [[100, 101, 102, 107], [103, 104, 105, 106]]


def test_ports_of_other_tasks(site: Site) -> None:
    """Ports that another task has created are in the pool if they have its key."""
    for number in (107, 108):
        port = {
            "switch": "web",
            "name": f"mine-{number}",
            "addresses": [f"02:00:00:00:00:{number:02x} 10.1.0.{number}"],
            "options": {"requested-chassis": "hv1"},
        }
        run_module("logical_switch_port", {**port, "external_ids": {"pool": KEY}, "remotes": site.nb.remotes})
    done = apply(site)
    assert [names(done, chassis) for chassis in ("hv1", "hv2")] == [[100, 107, 108], [101, 102, 103]]
    start(site, "hv1", "mine-107")
    start(site, "hv1", "mine-108")
    assert apply(site, size=1)["draining"] == ["mine-108"]
    site.nb.ctl("set", "Logical_Switch_Port", "mine-108", "external_ids:pool=other")
    site.settle()
    stop(site, "hv1", "mine-108")
    assert apply(site, changed=False, size=1)["draining"] == []
    stop(site, "hv1", "mine-107")


def test_smaller_pool(site: Site) -> None:
    """Free ports leave first. A used one keeps its workload, and returns to the pool if the pool grows again."""
    apply(site)
    start(site, "hv1", f"{KEY}-10.1.0.102")
    start(site, "hv1", f"{KEY}-10.1.0.101")
    done = apply(site, size=1)
    assert done["draining"] == [f"{KEY}-10.1.0.102"]
    assert [names(done, chassis) for chassis in ("hv1", "hv2")] == [[101], [103]]
    assert offered(site) == {f"{KEY}-10.1.0.101", f"{KEY}-10.1.0.103"}
    grown = apply(site, size=2)
    assert [names(grown, chassis) for chassis in ("hv1", "hv2")] == [[101, 102], [100, 103]]
    assert apply(site, size=1)["draining"] == done["draining"]
    stop(site, "hv1", f"{KEY}-10.1.0.102")
    assert apply(site, size=1)["draining"] == []
    assert len(site.nb.rows("Logical_Switch_Port")) == 3


def test_other_chassis(site: Site) -> None:
    """The new ports get the addresses of those that are removed, also if the range has no others."""
    full = {"addresses": "10.1.0.100-10.1.0.105"}
    apply(site, **full)
    moved = apply(site, **full, chassis=["hv1", "hv3"])
    assert [names(moved, chassis) for chassis in CHASSIS] == [[100, 101, 102], [], [103, 104, 105]]
    start(site, "hv3", f"{KEY}-10.1.0.104")
    before = state(site)
    for check in (True, False):
        message = pool(site, check=check, fails="invalid_value", **full)["msg"]
        assert "the pool needs 3 for each of 2 chassis, and 1 more that workloads still use" in message
    assert state(site) == before
    other = apply(site, addresses="10.1.0.105-10.1.0.120")
    assert [names(other, chassis) for chassis in CHASSIS] == [[105, 106, 107], [108, 109, 110], []]
    assert other["draining"] == [f"{KEY}-10.1.0.104"]


def test_other_switch(site: Site) -> None:
    apply(site)
    start(site, "hv1", f"{KEY}-10.1.0.100")
    site.nb.ctl("ls-add", "app")
    moved = apply(site, switch="app")
    assert [names(moved, chassis) for chassis in ("hv1", "hv2")] == [[101, 102, 103], [104, 105, 106]]
    assert moved["draining"] == [f"{KEY}-10.1.0.100"]
    assert len(site.nb.row("Logical_Switch", ["name", "==", "app"])["ports"][1]) == 6


@contextmanager
def running(site: Site, **changes: Any) -> Iterator[Future[list[list[Result]]]]:
    """Run the module while the test continues, once ports have left the pool in the Northbound."""
    args = {**POOL, **changes, "remotes": site.nb.remotes, "sb_remotes": site.sb.remotes}
    pooled = str(state(site)).count("'pool'")
    with ThreadPoolExecutor(1) as executor:
        result = executor.submit(run_concurrently, [[("port_pool", args)]])
        wait_for(lambda: str(state(site)).count("'pool'") < pooled, "ports leave the pool")
        yield result


def test_workload_starts_while_its_port_is_drained(site: Site) -> None:
    """Until the Southbound shows that a port has left the pool, a workload can take it, and then keeps it."""
    apply(site)
    port = f"{KEY}-10.1.0.102"
    site.northd.pause()
    try:
        with running(site, size=2) as result:
            assert port in offered(site)
            start(site, "hv1", port)
            site.northd.resume()
            ((done,),) = result.result()
    finally:
        site.northd.resume()
    assert done["draining"] == [port]
    site.settle()
    assert site.sb.row("Port_Binding", ["logical_port", "==", port])["chassis"] == site.uuid("hv1")


def test_wait_for_workloads(site: Site) -> None:
    apply(site)
    ports = [f"{KEY}-10.1.0.101", f"{KEY}-10.1.0.104"]
    for chassis, port in zip(("hv1", "hv2"), ports):
        start(site, chassis, port)
    with running(site, state="absent", wait_for_workloads=True) as result:
        for chassis, port in zip(("hv1", "hv2"), ports):
            stop(site, chassis, port)
        ((done,),) = result.result()
    assert (done["changed"], done["ports"], done["draining"]) == (True, [], [])
    assert len(site.nb.rows("Logical_Switch_Port")) == 1
    apply(site, changed=False, state="absent")


def test_workloads_that_do_not_stop(site: Site) -> None:
    apply(site)
    start(site, "hv2", f"{KEY}-10.1.0.104")
    message = pool(site, state="absent", wait_for_workloads=True, timeout=EXPIRING_TIMEOUT, fails="timeout")["msg"]
    assert f"workloads still use {KEY}-10.1.0.104; stop them, or increase the timeout" in message
    assert apply(site, changed=False, state="absent")["draining"] == [f"{KEY}-10.1.0.104"]


def test_lost_chassis(site: Site) -> None:
    """Its ports are free when the chassis is removed from the Southbound."""
    apply(site)
    port = f"{KEY}-10.1.0.104"
    start(site, "hv2", port)
    site.until(port, "up", True)
    site.chassis["hv2"].controller.kill()
    try:
        assert apply(site, chassis=["hv1"])["draining"] == [port]
        site.sb.ctl("chassis-del", "hv2")
        assert apply(site, chassis=["hv1"])["draining"] == []
    finally:
        site.chassis["hv2"].controller.start()


def test_concurrent_runs(site: Site) -> None:
    args = {**POOL, "remotes": site.nb.remotes, "sb_remotes": site.sb.remotes}
    results = run_concurrently([[("port_pool", args)]] * 5)
    assert [run[0]["changed"] for run in results].count(True) == 1
    assert len(site.nb.rows("Logical_Switch_Port")) == 1 + 6
    run_concurrently([[("port_pool", {**args, "size": size})] for size in (1, 1, 1)])
    assert len(site.nb.rows("Logical_Switch_Port")) == 1 + 2


def test_refused(bench: Bench) -> None:
    """Wrong options, and addresses and names of other ports."""
    bench.both(
        "ls-add web -- lr-add edge -- lrp-add edge edge-web 02:00:00:00:01:01 10.1.0.1/24 2001:db8::1/64",
        (
            "lsp-add web web-edge -- lsp-set-type web-edge router -- lsp-set-addresses web-edge router -- "
            "lsp-set-options web-edge router-port=edge-web"
        ),
        "lsp-add web vm-1 -- lsp-set-addresses vm-1 '02:00:00:00:00:11 10.1.0.11'",
        "ls-add app -- lsp-add app default_shop-10.1.0.99",
    )
    for changes, words in (
        (
            {"addresses": "10.1.0.8-10.1.0.20"},
            "addresses: 10.1.0.8-10.1.0.20 contains addresses of other ports: 10.1.0.11 (vm-1)",
        ),
        ({"addresses": "10.1.0.0/24"}, "10.1.0.1 (edge-web), 10.1.0.11 (vm-1)"),
        ({"addresses": "2001:db8::/64"}, "2001:db8::1 (edge-web)"),
        ({"addresses": "10.1.0.100-10.1.0.104"}, "too few addresses; the pool needs 3 for each of 2 chassis. Choose"),
        ({"addresses": "10.1.0.99-10.1.0.110"}, "name: other ports are already named default_shop-10.1.0.99"),
        ({"addresses": "10.1.0.100-10.1.0.90"}, "must be a range such as"),
        ({"addresses": "10.1.0.300/24"}, "must be a range such as"),
        ({"name": "web_shop"}, 'name: "web_shop" must not be empty or contain "_"'),
        ({"namespace": ""}, 'namespace: "" must not be empty'),
        ({"chassis": []}, "use state: absent"),
        ({"chassis": ["hv1", ""]}, "chassis: must contain names"),
        ({"size": 0}, "size: 0 must be at least 1"),
        ({"switch": "wbe"}, "no Logical_Switch named 'wbe'"),
    ):
        bench.refused("port_pool", {**POOL, **changes}, words)


def test_ipv6_before_the_switch_exists(bench: Bench) -> None:
    """In check mode, an earlier task may create the switch."""
    args = {**POOL, "namespace": None, "addresses": "2001:db8::100-2001:db8::1ff"}
    predicted = bench.module("port_pool", args, check=True, warnings=True)
    assert "no Logical_Switch named 'web'; check mode assumes that an earlier task creates it" in str(
        predicted["warnings"]
    )
    bench.both("ls-add web")
    done = bench.module("port_pool", args)
    assert (done["ports"], done["diff"]) == (predicted["ports"], predicted["diff"])
    assert (
        bench.db.row("Logical_Switch_Port", ["name", "==", "shop-2001:db8::100"])["port_security"]
        == "0e:00:00:00:01:00 2001:db8::100"
    )


def test_port_groups(bench: Bench) -> None:
    """A port is never in the pool without its groups.

    It only leaves those that the pool has put it in, and documents leave it there.
    """
    bench.both("ls-add web -- lsp-add web vm-1", "pg-add open vm-1", "pg-add other")
    network = {
        "name": "shop",
        "subnets": {"app": {"cidr": "10.2.0.0/24", "mtu": 1400}},
        "workloads": {"vm-2": {"subnet": "app", "groups": ["web"]}},
    }
    network["security_groups"] = {"web": [{"direction": "egress"}]}
    bench.module("network", network)

    def sizes(changed: bool = True, **changes: Any) -> list[int]:
        predicted, done = (bench.module("port_pool", {**POOL, **changes}, check=check) for check in (True, False))
        assert (predicted["changed"], done["changed"], predicted["diff"]) == (changed, changed, done["diff"])
        assert (done["diff"]["before"] != done["diff"]["after"]) is changed
        return [
            len(bench.db.ctl("--bare", "--columns=ports", "list", "Port_Group", name).split())
            for name in ("open", "shop_sg_web", "shop_sg", "other")
        ]

    bench.refused("port_pool", {**POOL, "port_groups": ["opne"]}, "port_groups: no Port_Group named 'opne'")
    assert "no Port_Group named 'later'" in str(
        bench.module("port_pool", {**POOL, "port_groups": ["later"]}, check=True, warnings=True)["warnings"]
    )
    assert sizes(port_groups=["open"]) == [7, 1, 1, 0]
    # one transaction
    assert {"Port_Group", "Logical_Switch_Port"} <= set(json.loads(bench.db.file.read_text().splitlines()[-1]))
    assert sizes(changed=False, port_groups=[bench.db.row("Port_Group", ["name", "==", "open"])["_uuid"][1]]) == [
        7,
        1,
        1,
        0,
    ]
    bench.db.ctl("pg-set-ports", "other", f"{KEY}-10.1.0.100")
    assert sizes(port_groups=["shop_sg_web"], size=4) == [1, 9, 9, 1]
    assert not bench.module("network", network)["changed"]
    bench.module("network", {**network, "workloads": {"vm-2": {"subnet": "app", "groups": []}}}, warnings=True)
    assert sizes(changed=False, size=4) == [1, 8, 8, 1]
    bench.module(
        "topology", {"document": {"port_groups": [{"name": name, "ports": ["vm-1"]} for name in ("shop_sg", "other")]}}
    )
    bench.db.ctl("clear", "Port_Group", "shop_sg_web", "ports")
    assert sizes(port_groups=["shop_sg_web"], size=4) == [1, 8, 9, 1]
    assert sizes(port_groups=[], size=4) == [1, 0, 1, 1]
