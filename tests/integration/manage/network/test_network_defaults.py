# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the module network turns on by itself in each release of OVN, and how it corrects a network of an earlier
release of the collection.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.safe_defaults import ALL, OF_ROLES
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.report import HealthReport
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.routers import check_mac_aging
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.site import CheckedSite
from ansible_collections.northbound.ovn.tests.support.health import observed
from ansible_collections.northbound.ovn.tests.support.network_databases import (
    DUAL_UPLINK,
    UPLINK,
    Networks,
    add_site,
    shop,
)
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.project.derived_schemas import schema_of
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.stored_rows import restore
from ansible_collections.northbound.ovn.tests.support.traffic import guest_lab
from ansible_collections.northbound.ovn.tests.support.traffic.guests import SYSTEMS, Guest, System

# what commit 84bb8c02 has written for earlier_shop()
EARLIER_ROWS = ROOT / "tests/support/northbounds/shop-with-aging.json"


@pytest.fixture
def site(nb: Ovsdb, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(nb, sb)


@pytest.fixture
def lab(directory: Path) -> Iterator[guest_lab.Lab]:
    with ExitStack() as stack:
        yield guest_lab.Lab(directory, "25.03", stack)


@pytest.mark.parametrize(
    ("release", "threshold"),
    [("ovn 22.03", None), ("ovn 24.03", None), ("ovn 25.09", None), ("ovn 26.03", "300"), ("ovn 26.09", "300")],
)
@pytest.mark.needs_sid
def test_mac_aging(release: str, threshold: str | None, sb: Ovsdb, directory: Path) -> None:
    add_site(sb)
    nb = Ovsdb(directory, schema_of(release.removeprefix("ovn "), "ovn-nb", directory))
    try:
        (router,) = Networks(nb, sb).apply(shop())["document"]["logical_routers"]
    finally:
        nb.stop()
    assert router["options"].get("mac_binding_age_threshold") == threshold


def test_settings_of_the_roles() -> None:
    """The roles do not read the table, so it must not ask them for a decision, or name what they no longer have."""
    variables = "".join(path.read_text() for path in ROOT.glob("roles/*/[dtv]*/*.yml"))
    for setting, safe in OF_ROLES.items():
        assert safe.since == ALL, setting
        assert setting in variables


@pytest.mark.parametrize(
    ("subnet_mtu", "uplink", "limit"),
    [(8942, {}, "1500"), (8942, {"mtu": 9000}, "8942"), (1442, {"mtu": 1400}, "1400")],
)
def test_packets_fit_the_uplink(site: Networks, subnet_mtu: int, uplink: dict[str, int], limit: str) -> None:
    site.apply(
        {
            "name": "shop",
            "uplink": {**UPLINK, **uplink},
            "subnets": {"web": {"cidr": "10.1.0.0/24", "mtu": subnet_mtu}},
        },
        warns="leave only 1442" if subnet_mtu > 1442 else "",
    )
    assert (
        dict(site.nb.row("Logical_Router_Port", ["name", "==", "shop-to-uplink"])["options"][1])["gateway_mtu"] == limit
    )


def test_interface_of_libvirt_has_the_mtu_of_its_subnet(site: Networks) -> None:
    subnets = {"web": {"cidr": "10.1.0.0/24"}, "lan": {"cidr": "10.2.0.0/24", "physical": "public", "vlan": 200}}
    made = site.apply(
        {
            "name": "shop",
            "subnets": subnets,
            "workloads": {"web-1": {"subnet": "web"}, "lan-1": {"subnet": "lan", "address": "10.2.0.5", "groups": []}},
        }
    )
    for name, mtu in (("web-1", 1442), ("lan-1", 1500)):
        assert f"<mtu size='{mtu}'/>" in made["workloads"][name]["libvirt"]["xml"]
        assert f"mtu.size={mtu}" in made["workloads"][name]["libvirt"]["virt_install"].split(",")


def test_link_local_addresses_by_kind_of_subnet(site: Networks) -> None:
    physical = {"physical": "public", "vlan": 200, "groups": []}
    subnets = {
        "ipv4": {"cidr": "10.1.0.0/24"},
        "ipv6": {"cidr": "fd00:1::/64", "dns": []},
        "strict": {"cidr": "fd00:2::/64", "dns": [], "link_local": "eui64"},
        "physical": {"cidr": "fd00:3::/64", "addresses": "fd00:3::/112", **physical},
        "trusting": {"cidr": "fd00:4::/64", "addresses": "fd00:4::/112", **physical, "vlan": 201, "link_local": "any"},
    }
    site.apply(
        {
            "name": "shop",
            "uplink": DUAL_UPLINK,
            "subnets": subnets,
            "workloads": {name: {"subnet": name} for name in subnets},
        }
    )
    assert {row["name"] for row in site.nb.rows("Logical_Switch_Port") if "fe80::/64" in row["port_security"]} == {
        "ipv6",
        "trusting",
    }


def earlier_shop() -> dict[str, Any]:
    network = guest_lab.shop(2, ["web-1"])
    network["workloads"]["web-2"]["floating_ip"] = "auto"
    network["load_balancers"]["website"]["port"] = 22
    return network


def routers_that_health_names(lab: guest_lab.Lab) -> list[str]:
    results = observed(lab.site, "networks", "chassis")
    report = HealthReport()
    check_mac_aging(report, CheckedSite({"c1": results}, {"ovn_central": ["c1"]}))
    return [str(finding.where) for finding in report.findings]


class Conversation:
    """One TCP connection from a guest to an echo server."""

    def __init__(self, guest: Guest, address: str) -> None:
        self._guest, self._name = guest, f"/run/to-{address}"
        guest.until(
            lambda: guest.run("sh", "-c", f"echo ready | busybox nc -w 2 {address} 22", check=False),
            f"reaches {address}",
        )
        guest.run(
            "sh",
            "-c",
            (
                f"touch {self._name}.in {self._name}.out; (tail -f {self._name}.in | busybox nc {address} 22 "
                f">{self._name}.out) >/dev/null 2>&1 &"
            ),
        )

    def say(self, word: str) -> None:
        self._guest.run("sh", "-c", f"echo {word} >>{self._name}.in")
        self._guest.until(
            lambda: word in self._guest.run("cat", f"{self._name}.out"), f"gets {word} back in {self._name}"
        )


@pytest.mark.slow
def test_next_run_corrects_an_earlier_network(lab: guest_lab.Lab) -> None:
    restore(lab.site.nb, EARLIER_ROWS)
    lab.site.settle("hv")
    ports = {row["name"]: row["addresses"] for row in lab.site.nb.rows("Logical_Switch_Port")}
    outside = {table: lab.site.nb.canonical()[table] for table in ("NAT", "Load_Balancer")}
    (floating_ip,) = [
        row["external_ip"] for row in outside["NAT"] if row["type"] == "dnat_and_snat" and "." in row["external_ip"]
    ]
    (virtual_ip,) = [vip.removesuffix(":22") for vip in outside["Load_Balancer"][0]["vips"] if "." in vip]
    client = SYSTEMS["dhclient"]
    lab.boot("web-2", System(f"busybox nc -ll -p 22 -e cat & {client.command}", {}), ports["web-2"].split()[0])
    web, world = lab.boot("web-1", client, ports["web-1"].split()[0]), lab.boot_world()
    conversations = [Conversation(web, address) for address in (*ports["web-2"].split()[1:], virtual_ip)]
    conversations += [Conversation(world, address) for address in (floating_ip, virtual_ip)]
    for conversation in conversations:
        conversation.say("before")
    assert routers_that_health_names(lab) == ["shop"]

    assert lab.apply(earlier_shop())["changed"]

    for conversation in conversations:
        conversation.say("after")
    assert {row["name"]: row["addresses"] for row in lab.site.nb.rows("Logical_Switch_Port")} == ports
    assert {table: lab.site.nb.canonical()[table] for table in outside} == outside
    assert "mac_binding_age_threshold" not in dict(lab.site.nb.row("Logical_Router")["options"][1])
    assert "domain_search" not in str(lab.site.nb.rows("DHCP_Options"))
    assert not routers_that_health_names(lab)
    assert not lab.apply(earlier_shop())["changed"]


@pytest.mark.slow
@pytest.mark.also_on_sid
def test_chassis_survives_drop_and_reject_rules(directory: Path) -> None:
    """Each rule has several ports and several addresses, so their flows merge."""
    rules = [
        {"direction": "egress", "action": "reject", "to": ["198.51.100.1", "198.51.100.9"]},
        {"direction": "egress", "action": "drop", "to": ["203.0.113.1", "203.0.113.9"]},
    ]
    network = {
        "name": "mixed",
        "subnets": {"main": {"cidr": "10.1.0.0/24", "groups": ["all"]}},
        "workloads": {"one": {}, "two": {}},
        "security_groups": {"all": rules},
    }
    for release, suite in suites().items():
        (directory / suite).mkdir()
        with ExitStack() as stack:
            site = Site(directory / suite, release)
            stack.callback(site.stop)
            chassis = site.add("hv1", suite)
            run_module("network", {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes, **network}, warnings=True)
            for port in network["workloads"]:
                site.plug("hv1", port)
                site.until(port, "up", True)
            site.settle("hv")
            assert chassis.controller.code is None
            assert bool(site.nb.rows("Copp", ["meters", "!=", ["map", []]])) is (release >= "25.03")
