# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A router port keeps its MAC address, and routers forget the MAC address of an IP address that moves."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_codes
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import wait_for_flows
from ansible_collections.northbound.ovn.tests.support.traffic.guest_lab import DB, SERVE, WEB, Lab
from ansible_collections.northbound.ovn.tests.support.traffic.guests import Guest, System

UPLINK = {
    "network": "public",
    "gateway": ["172.29.99.254/24", "fd00:99::fe/64"],
    "addresses": ["172.29.99.10-172.29.99.99", "fd00:99::10-fd00:99::99"],
    "dns": [],
}
SERVICE = ["172.29.1.100", "fd00:1::100"]
FLOATING = ["172.29.99.50", "fd00:99::50"]
OPEN: dict[str, Any] = {"groups": []}


@pytest.fixture(name="site")
def _site(directory: Path) -> Iterator[Site]:
    site = Site(directory, list(suites())[-1])
    add_site(site.sb)
    yield site
    site.stop()


def apply(site: Site, network: dict[str, Any], check: bool = False, **options: Any) -> dict[str, Any]:
    task = {**Networks(site.nb, site.sb).remotes, **network, **options}
    return run_module("network", task, check=check, warnings=True)


def router_macs(site: Site) -> dict[str, str]:
    return {port["name"]: port["mac"] for port in site.nb.rows("Logical_Router_Port")}


def learn(site: Site, port: str, address: str, mac: str) -> None:
    site.settle()
    datapath = site.sb.row("Port_Binding", ["logical_port", "==", port])["datapath"]
    site.sb.insert("MAC_Binding", {"logical_port": port, "ip": address, "mac": mac, "datapath": datapath})


def learned(site: Site) -> set[tuple[str, str]]:
    return {(row["logical_port"], row["ip"]) for row in site.sb.rows("MAC_Binding")}


def shop(name: str = "shop", **permitted: Any) -> dict[str, Any]:
    """Return a network in which some workloads have `port_security`."""
    workloads: dict[str, Any] = {f"{name}-client": {"subnet": "clients"}}
    for workload in ("old", "new", "spare"):
        workloads[f"{name}-{workload}"] = {"subnet": "web", "port_security": permitted.get(workload, True)}
    return {"name": name, "subnets": {"web": {"cidr": WEB}, "clients": {"cidr": DB}}, "workloads": workloads}


def public(name: str, **workload: Any) -> dict[str, Any]:
    workloads = {f"{name}-1": {**OPEN, **workload}}
    return {"name": name, "uplink": UPLINK, "subnets": {"web": {"cidr": WEB}}, "workloads": workloads}


def test_router_ports_keep_their_mac_addresses(site: Site) -> None:
    def network(router: str, **subnets: Any) -> dict[str, Any]:
        return team("shop", uplink={**UPLINK, "address": router}, subnets=subnets, workloads={})

    apply(site, network("172.29.99.11", a={"cidr": WEB[1]}, b={"cidr": DB[0]}))
    first = router_macs(site)
    edited = network("172.29.99.12", a={"cidr": WEB}, b={"cidr": "172.29.3.0/24"})
    apply(site, edited)
    assert router_macs(site) == first
    assert not apply(site, edited)["changed"]
    Networks(site.nb, site.sb).undo("shop")
    assert router_macs(site) == first

    apply(site, edited)
    extended = network("172.29.99.12", renamed={"cidr": WEB}, b={"cidr": "172.29.3.0/24"}, c={"cidr": DB[0]})
    apply(site, extended)
    apply(site, team("other", uplink={**UPLINK, "address": "172.29.99.11"}, workloads={}))
    macs = router_macs(site)
    assert (macs["shop-to-renamed"], macs["shop-to-b"]) == (first["shop-to-a"], first["shop-to-b"])
    assert len(set(macs.values())) == len(macs)
    assert not apply(site, extended)["changed"]

    site.nb.ctl("set", "Logical_Router_Port", "shop-to-b", 'mac="02:00:00:00:00:01"')
    apply(site, extended)
    assert router_macs(site) == macs


def test_gateway_keeps_its_mac_address_when_subnets_exchange_names(site: Site) -> None:
    def network(first: str, second: str) -> dict[str, Any]:
        subnets = {first: {"cidr": WEB[0]}, second: {"cidr": DB[0]}}
        return {"name": "shop", "subnets": subnets, "workloads": {"web": {"subnet": first}, "db": {"subnet": second}}}

    apply(site, network("a", "b"))
    before = router_macs(site)
    apply(site, network("b", "a"))
    assert router_macs(site) == {"shop-to-a": before["shop-to-b"], "shop-to-b": before["shop-to-a"]}


@pytest.mark.parametrize(
    ("before", "after", "is_stale"),
    [
        pytest.param({"old": SERVICE}, {"new": SERVICE}, True, id="moved"),
        pytest.param({"old": SERVICE}, {}, True, id="released"),
        pytest.param({"old": False}, {"old": False, "new": SERVICE}, True, id="unlisted before"),
        pytest.param({"old": ["172.29.1.96/28", "fd00:1::100/120"]}, {}, True, id="subnet"),
        pytest.param({"old": SERVICE, "new": SERVICE}, {"old": SERVICE}, False, id="standby leaves"),
        pytest.param({"old": SERVICE}, {"old": ["172.29.1.96/28", "fd00:1::100/120"]}, False, id="widened"),
    ],
)
def test_only_stale_bindings_are_deleted(
    site: Site, before: dict[str, Any], after: dict[str, Any], is_stale: bool
) -> None:
    for name in ("shop", "twin"):
        mac = apply(site, shop(name, **before))["workloads"][f"{name}-old"]["mac"]
        for address in SERVICE:
            learn(site, f"{name}-to-web", address, mac)
    everything = learned(site)

    with site.unchanged():
        apply(site, shop(**after), check=True)
        apply(site, shop(**before))
    apply(site, shop(**after))

    assert everything - learned(site) == {("shop-to-web", address) for address in SERVICE if is_stale}


def test_floating_ip_moves_through_apply_and_undo(site: Site) -> None:
    runs = RepositoryRuns(site.nb, site.sb, site.directory)
    runs.commit(public("a", floating_ip=FLOATING), public("b"), public("neighbor"))
    runs.apply()

    def neighbor_learns(holder: str) -> None:
        for address in FLOATING:
            learn(site, "neighbor-to-uplink", address, router_macs(site)[f"{holder}-to-uplink"])

    learn(site, "neighbor-to-uplink", "172.29.99.254", "02:00:00:00:99:01")
    unaffected = learned(site)
    neighbor_learns("a")
    runs.commit(public("a"), public("b", floating_ip=FLOATING))
    runs.apply()
    assert learned(site) == unaffected

    neighbor_learns("b")
    runs.undo("a", "b")
    assert learned(site) == unaffected

    neighbor_learns("a")
    runs.commit({"name": "a", "state": "absent"})
    runs.apply()
    assert learned(site) == unaffected


def test_move_without_the_southbound_warns(site: Site) -> None:
    apply(site, shop(old=SERVICE))
    apply(site, shop(new=SERVICE))
    result = Networks(site.nb, site.sb).undo("shop", sb_remotes=[f"unix:{site.directory}/missing.sock"])
    assert "mac_bindings_not_deleted" in warning_codes(result)


def boot(lab: Lab, result: dict[str, Any], name: str, extra: list[str]) -> Guest:
    """Start a guest with a web server that returns its name. It announces none of its addresses."""
    workload = result["workloads"][name]
    commands = ["ip link set eth0 up"]
    for ipv4, ipv6 in filter(None, [workload["addresses"], extra]):
        commands += [f"ip address add {ipv4}/24 dev eth0", f"ip address add {ipv6}/64 dev eth0 nodad"]
    subnet = workload["addresses"][0].split(".")[2]
    commands += [f"ip route add default via 172.29.{subnet}.1", f"ip -6 route add default via fd00:{subnet}::1"]
    commands += [SERVE.replace("welcome", name), "sleep infinity"]
    guest = lab.boot(name, System("; ".join(commands), {}), workload["mac"])
    guest.until(lambda: download(guest, "127.0.0.1") == name, "serves its page")
    return guest


def download(guest: Guest, address: str) -> str:
    host = f"[{address}]" if ":" in address else address
    return guest.run("busybox", "wget", "-qO-", "-T3", f"http://{host}/", check=False).strip()


def assert_reaches(client: Guest, addresses: list[str], server: str) -> None:
    wait_for_flows()
    for address in addresses:
        client.until(lambda address=address: download(client, address) == server, f"reaches {server} at {address}")


@pytest.mark.slow
@pytest.mark.parametrize("release", list(suites()))
def test_guests_reach_moved_addresses(release: str, directory: Path) -> None:
    with ExitStack() as stack:
        lab = Lab(directory, release, stack)
        result = lab.apply(shop(old=SERVICE))
        client = boot(lab, result, "shop-client", [])
        for name in ("shop-old", "shop-new"):
            boot(lab, result, name, SERVICE)
        assert_reaches(client, SERVICE, "shop-old")
        lab.apply({**shop(new=SERVICE), "wait": "none"})
        assert_reaches(client, SERVICE, "shop-new")
        Networks(lab.site.nb, lab.site.sb).undo("shop")
        assert_reaches(client, SERVICE, "shop-old")

        boot(lab, lab.apply(public("a", floating_ip=FLOATING)), "a-1", [])
        boot(lab, lab.apply(public("b")), "b-1", [])
        neighbor = boot(lab, lab.apply(public("neighbor")), "neighbor-1", [])
        assert_reaches(neighbor, FLOATING, "a-1")
        lab.apply({**public("a"), "allow_interruptions": ["a/a-1"]})
        lab.apply(public("b", floating_ip=FLOATING))
        assert_reaches(neighbor, FLOATING, "b-1")
