# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A reader who follows the start guides and recipes sees what they promise."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.filter.overview import overview
from ansible_collections.northbound.ovn.tests.support import sandboxes
from ansible_collections.northbound.ovn.tests.support.guides.network_guides import (
    INTERNET,
    check,
    networks_of,
    rule,
    tasks_of,
)
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_gateways
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.traffic.guest_lab import PRIVATE_ETC, Lab
from ansible_collections.northbound.ovn.tests.support.traffic.guests import SYSTEMS, Guest, System

pytestmark = pytest.mark.nightly

RELEASE = list(suites())[-1]
TWO_INTERFACES = "docs/guides/virtual-machines.md"


@pytest.fixture
def site(directory: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Networks]:
    started = Site(directory, RELEASE)
    sandboxes.install(RELEASE, monkeypatch)
    add_gateways(started.sb, "gw1")
    yield Networks(started.nb, started.sb)
    started.stop()


@pytest.fixture
def lab(directory: Path) -> Iterator[Lab]:
    with ExitStack() as stack:
        yield Lab(directory, RELEASE, stack)


def first_output(page: str, after: str = "") -> str:
    """Return the first text block of a page, or the first one after a phrase."""
    text = (ROOT / page).read_text()
    return str(re.findall(r"^```text\n(.*?)^```", text[text.index(after) :], re.MULTILINE | re.DOTALL)[0])


def test_third_web_server(site: Networks) -> None:
    shop = networks_of("docs/guides/define-a-network.md")["shop"]
    site.apply(shop)
    shop["workloads"]["web-3"] = {"subnet": "web", "groups": ["web"]}
    assert site.apply(shop, check=True)["changes"] == first_output("docs/guides/define-a-network.md").splitlines()[1:]


def test_first_network_without_an_uplink(site: Networks) -> None:
    shop = networks_of("docs/guides/define-a-network.md")["shop"]
    del shop["uplink"], shop["workloads"]["web-1"]["floating_ip"], shop["load_balancers"]
    site.apply({**shop, "wait": "sb"})
    check(site, rule("allow", "web-1", "db-1", 5432), rule("deny", "web-1", "db-1", 22), answer_by="simulation")


def test_outside(site: Networks) -> None:
    blog = site.apply({**networks_of("docs/guides/external-access.md")["blog"], "wait": "sb"})
    check(
        site,
        rule("allow", {"workloads": ["www", "login", "worker"]}, INTERNET, 443),
        rule("allow", INTERNET, {"addresses": ["192.0.2.20"]}),
        rule("allow", INTERNET, {"addresses": blog["uplink"]["addresses"]}, 2222),
        rule("deny", INTERNET, "worker", 22),
    )
    tables = overview(run_module("network_info", site.remotes), "text")
    assert first_output("docs/guides/external-access.md") in tables, tables


def test_team_ends_a_peering(site: Networks) -> None:
    networks = networks_of("docs/guides/add-a-second-team.md")
    site.apply(networks["crm"], warns="waits for store")
    site.apply({**networks["store"], "wait": "sb"})
    check(site, rule("allow", "front-1", "pg-1", 5432))
    del networks["crm"]["peers"]
    site.apply({**networks["crm"], "security_groups": {"pg": []}, "wait": "sb"})
    check(site, rule("deny", "front-1", "pg-1", 5432))


def test_two_interfaces_in_a_namespace(lab: Lab) -> None:
    interfaces = [task for task in tasks_of(TWO_INTERFACES) if "northbound.ovn.vif" in task]
    lab.apply(networks_of(TWO_INTERFACES)["media"])
    lab.host.run("sh", "-ec", PRIVATE_ETC)
    for task in interfaces:
        lab.host.module("vif", task["northbound.ovn.vif"])
    lab.host.module("vif", {"port": "files"})
    routes = first_output(TWO_INTERFACES, after="`ip -n app-1 route`")
    assert lab.host.run("ip", "-n", "app-1", "route").split() == routes.split()

    ping = ["ip", "netns", "exec", "app-1", "ping", "-n", "-c", "1", "files"]
    wait_for(lambda: "bytes from 10.3.2." in lab.host.run(*ping, check=False), "files answers a ping", pause=0.3)


def test_two_interfaces_with_dhcp(lab: Lab, request: pytest.FixtureRequest) -> None:
    workloads = lab.apply(networks_of(TWO_INTERFACES)["media"])["workloads"]
    lab.boot("files", SYSTEMS["dhcpcd"], workloads["files"]["mac"])
    guest = Guest(lab.host, "app-1", System("dhcpcd --nobackground --nodev eth0 eth1", {}))  # it has no udev
    request.addfinalizer(guest.stop)
    guest.plug("br-int", workloads["app-1"]["mac"])
    guest.plug("br-int", workloads["app-1-data"]["mac"], interface="eth1", port="app-1-data")
    guest.start()

    guest.until(lambda: "10.3.2.0/24 dev eth1" in guest.run("ip", "route"), "has its second lease")
    guest.until(lambda: "default via 10.3.1.1 dev eth0" in guest.run("ip", "route"), "has its default route")
    guest.until(lambda: "bytes from 10.3.2." in guest.run("ping", "-nc1", "files", check=False), "reaches files")
    assert guest.run("ip", "route").count("default") == 1
