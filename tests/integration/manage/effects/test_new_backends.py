# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Since OVN 26.09, the backends of a new load balancer are offline until they have answered their health checks.

The tests also hold on an older release: they give its Southbound the schema of 26.09, and set the status that
ovn-northd 26.09 sets.
"""

from __future__ import annotations

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from threading import Event
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.plugins.module_utils._manage.effects import offline_backends
from ansible_collections.northbound.ovn.plugins.module_utils._manage.effects.offline_backends import wait_for_backends
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.backends import check_balancers
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.report import HealthReport
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.site import CheckedSite
from ansible_collections.northbound.ovn.tests.support.health import observed
from ansible_collections.northbound.ovn.tests.support.network_databases import add_gateways
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program_of, suites
from ansible_collections.northbound.ovn.tests.support.project.derived_schemas import schema_of
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_texts
from ansible_collections.northbound.ovn.tests.support.sandboxes import install
from ansible_collections.northbound.ovn.tests.support.timeouts import TASK_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.traffic.two_gateways import (
    ACTIVE,
    PORT,
    SHOP,
    STANDBY,
    Traffic,
    apply,
    backend_statuses,
    started_guests,
    two_gateways,
)

pytestmark = pytest.mark.needs_sid

NEWEST = list(suites())[-1]
WEBSITE = {
    "expect": "allow",
    "from": "internet",
    "to": {"load_balancers": ["website"]},
    "protocol": "tcp",
    "destination_ports": [PORT],
}
VIP = "198.51.100.200"


def use_schema_of_26_09(site: Site) -> None:
    if NEWEST < "26.09":
        site.sb.stop()
        run(
            program_of(suites()[NEWEST], "ovsdb-tool"),
            "convert",
            site.sb.file,
            schema_of("26.09", "ovn-sb", site.directory),
        )
        site.sb.daemon.start()


def set_offline(site: Site, **columns: str) -> None:
    site.settle()
    (updated,) = site.sb.transact(
        {"op": "update", "table": "Service_Monitor", "where": [], "row": {"status": "offline", **columns}}
    )
    assert updated["count"]
    for dummy in range(2):  # ovn-northd can read the first request before the status
        site.settle()


def is_reachable(site: Site, answer_by: str) -> bool:
    task = {
        "remotes": site.sb.remotes,
        "nb_remotes": site.nb.remotes,
        "expectations": [WEBSITE],
        "answer_by": answer_by,
        "timeout": TASK_TIMEOUT,
    }
    result = run_module("reachability", task, fails=None, warnings=True)
    if result.get("failed"):
        assert "without an available backend" in result["msg"]
    return not result.get("failed")


@pytest.fixture(name="new_site")
def _new_site(directory: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    """Return a site with a new network, whose workloads have not started."""
    install(NEWEST, monkeypatch)
    site = Site(directory, NEWEST)
    use_schema_of_26_09(site)
    add_gateways(site.sb, ACTIVE, STANDBY)
    apply(site, SHOP)
    set_offline(site)
    yield site
    site.stop()


def test_simulation_uses_backends_that_have_never_started(new_site: Site) -> None:
    assert is_reachable(new_site, "simulation")


def test_simulation_of_failed_backends(new_site: Site) -> None:
    set_offline(new_site, chassis_name=STANDBY)
    assert not is_reachable(new_site, "simulation")


def test_simulation_without_a_site(monkeypatch: pytest.MonkeyPatch) -> None:
    install(NEWEST, monkeypatch)
    result = run_module(
        "reachability",
        {"document": SHOP, "expectations": [WEBSITE], "answer_by": "simulation", "timeout": TASK_TIMEOUT},
    )
    assert "web-1" in result["checks"][0]["delivered_to"]


@pytest.mark.slow
def test_backends_that_have_never_started_answer_in_the_copy(new_site: Site) -> None:
    """The playbook apply tests a new network before its workloads can start."""
    assert is_reachable(new_site, "packets")
    set_offline(new_site, chassis_name=STANDBY)
    assert not is_reachable(new_site, "packets")


@pytest.mark.slow
@pytest.mark.parametrize("answer_by", ["simulation", "packets"])
def test_failed_backend_beside_one_that_has_never_started(new_site: Site, answer_by: str) -> None:
    web_1 = [["logical_port", "==", "web-1"]]
    new_site.sb.transact({"op": "update", "table": "Service_Monitor", "where": web_1, "row": {"chassis_name": STANDBY}})
    task = {"remotes": new_site.sb.remotes, "nb_remotes": new_site.nb.remotes, "timeout": TASK_TIMEOUT}
    result = run_module("reachability", {**task, "expectations": [WEBSITE], "answer_by": answer_by}, warnings=True)
    assert {port for check in result["checks"] for port in check["delivered_to"]} == {"web-2"}


@pytest.mark.slow
@pytest.mark.parametrize("answer_by", ["simulation", "packets"])
def test_explanation_is_of_the_site_as_it_is(new_site: Site, answer_by: str) -> None:
    """The backends reply in the sandbox, but the load balancer of the site drops the packet."""
    vip = apply(new_site, SHOP)["load_balancers"]["website"]["addresses"][0]
    new_site.sb.ctl("lsp-bind", "cr-shop-to-uplink", ACTIVE)
    task = {"remotes": new_site.sb.remotes, "nb_remotes": new_site.nb.remotes, "timeout": TASK_TIMEOUT}
    question = {"from": "internet", "to": vip, "protocol": "tcp", "destination_port": PORT, "answer_by": answer_by}
    result = run_module("path_info", {**task, **question}, warnings=True)
    assert result["cause"]["code"] == "no_backend"


def backends_that_health_names(site: Site) -> list[str]:
    results = observed(site, "backends")
    report = HealthReport()
    check_balancers(report, CheckedSite({"c1": results}, {"ovn_central": ["c1"]}))
    return sorted(str(finding.where) for finding in report.findings)


def test_health_names_backends_that_have_never_started(directory: Path) -> None:
    """Before 26.09, a load balancer uses them."""
    with ExitStack() as stack:
        site = Site(directory, "25.03")
        stack.callback(site.stop)
        apply(site, {**SHOP, "wait": "sb"})
        assert backends_that_health_names(site) == ["web-1", "web-2"]
        set_offline(site)
        assert backends_that_health_names(site) == []


@pytest.mark.parametrize(("release", "warns"), [("26.03", False), ("26.09", True)])
def test_southbound_that_cannot_be_read(directory: Path, release: str, warns: bool) -> None:
    with ExitStack() as stack:
        nb = Ovsdb(directory, schema_of(release, "ovn-nb", directory))
        stack.callback(nb.stop)
        row = {"ip_port_mappings": ["map", [["172.29.1.5", "web-1:172.29.1.2"]]]}
        (inserted,) = nb.transact({"op": "insert", "table": "Load_Balancer", "row": row})
        northbound = stack.enter_context(closing(Client(nb.database, nb.remotes, timeout=TASK_TIMEOUT)))
        missing = [f"unix:{directory}/missing.sock"]
        warnings = wait_for_backends(
            northbound, lambda: Client("OVN_Southbound", missing, timeout=TASK_TIMEOUT), [inserted["uuid"][1]]
        )
    assert [warning.code for warning in warnings] == ["backends_unknown"] * warns


def write_balancer(site: Site, backend: str, wait: str, **options: int) -> list[str]:
    """Write a load balancer with these options of its health check, and return the warnings."""
    balancer = {
        "name": "new",
        "vips": {f"{VIP}:{PORT}": f"{backend}:{PORT}"},
        "routers": ["shop"],
        "ip_port_mappings": {backend: "web-1:172.29.1.2"},
        "health_checks": [
            {
                "vip": f"{VIP}:{PORT}",
                "options": {"interval": 1, "timeout": 1, "success_count": 1, "failure_count": 1000, **options},
            }
        ],
    }
    connection = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes, "timeout": TASK_TIMEOUT}
    return warning_texts(run_module("load_balancer", {**connection, **balancer, "wait": wait}, warnings=True))


def watch_for_offline_backends(monkeypatch: pytest.MonkeyPatch) -> Event:
    """Return an event that is set when a task finds an offline backend."""
    found_offline = Event()
    read = offline_backends._offline_backends

    def read_and_report(*arguments: Any) -> list[offline_backends.Backend]:
        backends = read(*arguments)
        if backends:
            found_offline.set()
        return backends

    monkeypatch.setattr(offline_backends, "_offline_backends", read_and_report)
    return found_offline


def answer_late(traffic: Traffic, found_offline: Event, stop: Event) -> None:
    """Let the backend ignore its health checks until the task waits for it."""
    wait_for(lambda: found_offline.is_set() or stop.is_set(), "the task finds the backend offline")
    while not stop.is_set():
        traffic.run_for(0.1)


@pytest.mark.slow
def test_wait_for_the_first_health_checks(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with two_gateways(directory, NEWEST) as (site, lines):
        use_schema_of_26_09(site)
        network = apply(site, {**SHOP, "load_balancers": {}})
        backend = network["workloads"]["web-1"]["addresses"][0]
        write_balancer(site, backend, "none")
        set_offline(site)
        assert write_balancer(site, backend, "hv", success_count=2) == [], "no check reaches a port that is down"
        run_module("load_balancer", {"remotes": site.nb.remotes, "name": "new", "state": "absent"})

        with started_guests(site, lines, network["workloads"]) as traffic, ThreadPoolExecutor(1) as pool:
            write_balancer(site, backend, "none", success_count=2)
            set_offline(site)
            (warning,) = write_balancer(site, backend, "hv")
            assert "have not answered their health checks yet: web-1:80;" in warning

            stop = Event()
            found_offline = watch_for_offline_backends(monkeypatch)
            answering = pool.submit(answer_late, traffic, found_offline, stop)
            try:
                assert write_balancer(site, backend, "hv", timeout=100) == []
                assert found_offline.is_set()
                assert backend_statuses(site) == {"online"}
            finally:
                stop.set()
            answering.result()
            traffic.request([VIP])
            traffic.run_until(lambda: not traffic.outside.unanswered, "the first request is answered")
