# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backends join and drain. The logical flows of a real ovn-northd tell which of them get connections."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.backends.drain import BackendDrains
from ansible_collections.northbound.ovn.tests.support.pools import BACKENDS, pool_network
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.runner import warning_codes


def test_new_backend_gets_connections_after_its_health_check(site):
    site.task("network", **pool_network(*BACKENDS, "web-4"))
    assert site.used() == list(BACKENDS)
    assert site.states()["web-4"] == "offline"
    site.start("web-4")
    assert site.used() == [*BACKENDS, "web-4"]


def test_wait_covers_the_status_of_a_new_backend(site):
    """The flows of the change itself still use the backend, so the chassis must confirm a later request."""
    (before,) = site.nb.rows("NB_Global")
    site.task("network", **pool_network(*BACKENDS, "web-4"), wait="hv")
    (after,) = site.nb.rows("NB_Global")
    assert after["hv_cfg"] > before["nb_cfg"] + 1


def test_drain_covers_all_load_balancers_and_ends(site):
    with site.unchanged():
        predicted = site.backend("web-1", "drained", check=True)
    drained = site.backend("web-1", "drained")
    assert predicted["diff"] == drained["diff"] == {"before": {"web-1": "serving"}, "after": {"web-1": "drained"}}
    assert drained["load_balancers"] == ["shop-admin", "shop-website"]
    assert site.used() == ["web-2", "web-3"]
    assert site.sb.rows("Service_Monitor", ["logical_port", "==", "web-1"]) == []
    assert site.states() == {"web-1": "drained", "web-2": "online", "web-3": "online"}
    assert not site.backend("web-1", "drained")["changed"]

    assert site.backend("web-1", "serving", wait=False)["changed"]
    assert site.used() == ["web-2", "web-3"], "it has not passed its health checks"
    site.report("online", "web-1")
    assert not site.backend("web-1", "serving")["changed"]
    assert site.used() == list(BACKENDS)


def test_wait_until_it_serves(site):
    site.backend("web-1", "drained")
    failure = site.backend("web-1", "serving", timeout=4, fails="10.1.0.11 tcp port 80 is offline")
    assert failure["changed"]

    site.backend("web-1", "drained")
    with ThreadPoolExecutor(1) as pool:
        checked = pool.submit(answer_when_checked, site)
        site.backend("web-1", "serving")
        assert site.used() == list(BACKENDS)
        checked.result()


def answer_when_checked(site):
    offline = (["logical_port", "==", "web-1"], ["status", "==", "offline"])
    wait_for(
        lambda: len(site.sb.ctl("find", "Service_Monitor", "logical_port=web-1", "status=offline").split("_uuid")) == 3,
        str(offline),
    )
    for uuid in site.sb.ctl("--bare", "--columns=_uuid", "find", "Service_Monitor", "logical_port=web-1").split():
        site.sb.ctl("set", "Service_Monitor", uuid, "status=online")


def test_last_healthy_backend(site):
    site.backend("web-1", "drained")
    site.report("offline", "web-2")
    with site.unchanged():
        refusal = site.backend("web-3", "drained", fails="stopped")
    assert "web-2 is offline" in refusal["msg"]
    assert "web-1 is drained" in refusal["msg"]
    assert site.backend("web-2", "drained")["changed"], "it serves nobody"
    assert site.backend("web-3", "drained", accept_warnings=["last_backend"])["changed"]


def test_two_drains_at_once(site, monkeypatch):
    site.backend("web-1", "drained")
    judge = BackendDrains._last_backends

    def drain_the_other_meanwhile(*arguments):
        found = list(judge(*arguments))
        for balancer in ("shop-website", "shop-admin"):
            source = dict(site.nb.row("Load_Balancer", ["name", "==", balancer])["ip_port_mappings"][1])["10.1.0.12"]
            if source.startswith("web-2"):
                site.nb.ctl(
                    "set", "Load_Balancer", balancer, f'ip_port_mappings:10.1.0.12="northbound.ovn-drained/{source}"'
                )
        return found

    monkeypatch.setattr(BackendDrains, "_last_backends", drain_the_other_meanwhile)
    site.backend("web-3", "drained", fails="stopped")
    assert site.used() == ["web-3"]


@pytest.mark.parametrize(
    ("options", "words"),
    [
        ({"workload": "web1"}, "web-1"),
        ({"workload": "client"}, "is not a backend"),
        ({"network": "shp"}, 'no network named "shp"'),
    ],
)
def test_wrong_names(site, options, words):
    with site.unchanged():
        site.task("backend", **{"network": "shop", "workload": "web-1", "state": "drained", **options}, fails=words)


def test_load_balancer_without_a_health_check(site):
    network = pool_network()
    network["load_balancers"]["admin"]["health_check"] = False
    site.task("network", **network)
    assert "shop-admin" in site.backend("web-1", "drained", fails="stopped")["msg"]
    assert site.backend("web-1", "drained", accept_warnings=["backend_not_drained"])["changed"]


def test_network_and_undo_keep_a_drain(site, directory):
    backups = {"backup_dir": str(directory / "backups")}
    site.task("network", **pool_network(*BACKENDS, "web-4"), **backups)
    site.backend("web-1", "drained")
    unchanged = site.task("network", **pool_network(*BACKENDS, "web-4"), **backups)
    assert not unchanged["changed"]
    assert "backend_drained" in warning_codes(unchanged)

    assert site.task("topology", owner="shop", undo=True, **backups)["changed"]
    assert site.states() == {"web-1": "drained", "web-2": "online", "web-3": "online"}

    site.task("network", **pool_network(*BACKENDS, "web-4"), **backups)
    site.backend("web-1", "serving", wait=False)
    site.task("topology", owner="shop", undo=True, **backups)
    assert site.states()["web-1"] != "drained", "the backup is from the time of the drain"


def test_new_and_renamed_load_balancers_keep_a_drain(site):
    site.backend("web-1", "drained")
    network = pool_network()
    network["load_balancers"] = {"shopfront": network["load_balancers"]["website"]}
    site.task("network", **network, allow_interruptions=["all"])
    assert site.used() == ["web-2", "web-3"]


def test_only_a_drained_backend_is_removed_without_confirmation(site):
    site.task("network", **pool_network("web-2", "web-3"), fails="web-1")
    site.backend("web-1", "drained")
    assert site.task("network", **pool_network("web-2", "web-3"))["changed"]


def test_drain_of_a_chassis(site):
    assert site.task("chassis_drain", names=["hv1"])["backends"] == {"web-1": "serving"}
    site.backend("web-2", "drained")
    with site.unchanged():
        site.task("chassis_drain", names=["hv1", "hv3"], backends=True, fails="stopped")
    drained = site.task("chassis_drain", names=["hv1", "hv2"], backends=True)
    assert drained["backends"] == {"web-1": "drained", "web-2": "drained"}
    assert site.used() == ["web-3"]

    site.sb.ctl("lsp-unbind", "web-1")
    assert site.task("chassis_drain", names=["hv1", "hv2"], state="absent")["backends"] == {"web-1": "serving"}
    assert site.states() == {"web-1": "offline", "web-2": "drained", "web-3": "online"}
