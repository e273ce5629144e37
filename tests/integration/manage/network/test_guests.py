# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The networks of the manual with ordinary guests: real DHCP clients and resolvers, which have the settings of their
packages.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.guides.network_guides import networks_of
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import warning_texts
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.traffic.guest_lab import (
    OUTSIDE_NAME,
    PRIVATE_ETC,
    SERVE,
    WEB,
    WORLD,
    Lab,
    first_network,
    shop,
)
from ansible_collections.northbound.ovn.tests.support.traffic.guests import SYSTEMS, Guest, System

pytestmark = pytest.mark.parametrize("release", list(suites()))

TUNNEL_MTU = 1442


@pytest.fixture
def lab(release: str, directory: Path) -> Iterator[Lab]:
    with ExitStack() as stack:
        yield Lab(directory, release, stack)


def warns_of_edns(result: dict[str, Any]) -> bool:
    return any("does not answer DNS queries with EDNS" in text for text in warning_texts(result))


def glibc_lookup(guest: Guest, name: str) -> list[str]:
    lines = guest.run("getent", "ahosts", name, check=False).splitlines()
    return [line.split()[0] for line in lines if "STREAM" in line]


def musl_lookup(guest: Guest, name: str) -> list[str]:
    return guest.run("/musl-lookup", name, check=False).split()


def check_name(guest: Guest, name: str, addresses: list[str]) -> None:
    """Both C libraries must find all addresses, and put one of the real ones first."""
    for lookup in (glibc_lookup, musl_lookup):
        answers = guest.until(lambda lookup=lookup: lookup(guest, name), f"resolves {name} with {lookup.__name__}")
        assert answers[0] in addresses, (guest.name, lookup.__name__, answers)
        assert {answer.removeprefix("::ffff:") for answer in answers} == {*addresses}, (guest.name, lookup.__name__)


def check_download(guest: Guest, host: str) -> None:
    url = f"http://[{host}]/" if ":" in host else f"http://{host}/"
    guest.until(
        lambda: guest.run("busybox", "wget", "-qO-", "-T3", url, check=False) == "welcome\n", f"downloads {url}"
    )


def check_route(guest: Guest, destination: str) -> None:
    """The guest must have a default route with the MTU of the tunnels.

    dhcpcd sets the MTU of its routes, and the others that of the interface.
    """
    guest.until(
        lambda: " via " in guest.run("ip", "route", "get", destination, check=False), f"has a route to {destination}"
    )
    route = guest.run("ip", "route", "get", destination)
    assert f"mtu {TUNNEL_MTU}" in route or guest.interface()["mtu"] == TUNNEL_MTU, (guest.name, route)


def lease_left(guest: Guest) -> int:
    return next(address["valid_life_time"] for address in guest.interface()["addr_info"] if address["family"] == "inet")


def udhcpc_renews_by_unicast(guest: Guest) -> bool:
    """Make udhcpc renew its lease. It sends only one request to the server, and broadcasts if it misses the reply."""
    before = guest.log()

    def has_logged(text: str) -> bool:
        return guest.log().count(text) > before.count(text)

    guest.run("sh", "-c", "kill -USR1 $(cat /run/udhcpc.pid)")
    guest.until(lambda: has_logged("lease of"), "renews its lease")
    return not has_logged("broadcasting renew")


def check_renewal(guest: Guest) -> None:
    """The lease must be extended by a request to the server's own address; a client broadcasts it only near the end of
    the hour.
    """
    if guest.name == "udhcpc":  # it ignores T1, and its addresses have no lifetime
        assert any(udhcpc_renews_by_unicast(guest) for dummy in range(5)), guest.log()
        return
    seconds = [lease_left(guest)]

    def is_extended() -> bool:
        seconds.append(lease_left(guest))
        return seconds[-1] > seconds[-2]

    guest.until(is_extended, "renews its lease")


@pytest.mark.slow
@pytest.mark.parametrize("versions", [pytest.param(1, marks=pytest.mark.nightly), 2], ids=["ipv4", "both"])
@pytest.mark.parametrize("network", [pytest.param(first_network, marks=pytest.mark.nightly), shop])
def test_guests(network: Any, versions: int, lab: Lab) -> None:
    renew_soon = {"dhcp_options": [{"name": "shop-web-ipv4", "options": {"T1": "5"}}]}
    made = lab.apply({**network(versions, [*SYSTEMS]), "document": renew_soon})
    workloads = made["workloads"]
    lab.boot("web-2", System(f"{SERVE}; {SYSTEMS['dhcpcd'].command}", {}), workloads["web-2"]["mac"])
    if network is shop:
        lab.boot_world()
    guests = [lab.boot(name, system, workloads[name]["mac"]) for name, system in SYSTEMS.items()]
    names = dict.fromkeys(("web-2", "web-2.shop.internal"), workloads["web-2"]["addresses"])
    if network is shop:
        names |= {"db-1": workloads["db-1"]["addresses"], "website": made["load_balancers"]["website"]["addresses"]}

    for guest in guests:
        addresses = {*workloads[guest.name]["addresses"]}
        guest.until(lambda guest=guest, addresses=addresses: guest.addresses() == addresses, f"has {addresses}")
        for destination in WORLD[:versions]:
            check_route(guest, destination)
        for address in workloads["web-2"]["addresses"]:
            check_download(guest, address)
        if network is shop:
            check_name(guest, OUTSIDE_NAME, WORLD[:1])
            for destination in WORLD[:versions]:
                check_download(guest, destination)
        if guest.name == "networkd" and network is shop and warns_of_edns(made):
            assert not glibc_lookup(guest, "web-2"), (
                "the warning is true: systemd-resolved believes the DNS server outside"
            )
            # the remedy of docs/reference/status.md
            guest.run("ln", "-sf", "/run/systemd/resolve/resolv.conf", "/etc/resolv.conf")
        for name, expected in names.items():
            check_name(guest, name, expected)
        check_download(guest, "website" if network is shop else "web-2")
    for guest in guests:
        check_renewal(guest)


def test_quick_start(lab: Lab) -> None:
    """Step 4 of the README, and the same lookup in an Alpine container."""
    made = lab.apply(first_network(1, ["web-1"]))
    (address,) = made["workloads"]["web-2"]["addresses"]
    lab.host.run("sh", "-ec", PRIVATE_ETC)
    for port in ("web-1", "web-2"):
        lab.host.module("vif", {"port": port, "wait_installed": True}, warnings=True)
    inside = ["ip", "netns", "exec", "web-1"]

    wait_for(
        lambda: f"bytes from {address}:" in lab.host.run(*inside, "ping", "-n", "-c", "1", "web-2", check=False),
        "web-2 answers a ping",
        pause=0.3,
    )
    assert lab.host.run(*inside, str(lab.musl_lookup), "web-2").split() == [address, f"::ffff:{address}"]

    with_edns = lab.host.run(*inside, "env", "RES_OPTIONS=edns0", "getent", "ahostsv4", "web-2", check=False)
    assert (address in with_edns) != warns_of_edns(made), "the task warns exactly if the release cannot answer"
    assert not warning_texts(lab.apply(first_network(1, ["web-1"]))), "a run without changes is quiet"


@pytest.mark.slow
def test_link_local_addresses_can_be_restricted(lab: Lab) -> None:
    chosen = "fe80::8d2c:51aa:3e07:9b41"
    network = first_network(2, ["vm"])
    mac = lab.apply(network)["workloads"]["vm"]["mac"]
    guest = lab.boot(
        "vm", System(f"ip link set eth0 up; ip address add {chosen}/64 dev eth0 nodad; sleep infinity", {}), mac
    )
    guest.until(lambda: guest.run("ip", "-6", "route", "show", "default"), "has a router")
    router = guest.run("ip", "-6", "route", "show", "default").split()[2]

    def is_answered() -> bool:
        return "bytes from" in guest.attempt(
            "ping", "-nc1", f"-W{EVENT_TIMEOUT}", "-I", f"{chosen}%eth0", f"{router}%eth0"
        )

    guest.until(is_answered, "can use the address of its choice")
    network["subnets"]["web"]["link_local"] = "eui64"
    neighbor = lab.apply({**network, "allow_interruptions": "vm"})["workloads"]["web-2"]
    conforming = lab.boot("web-2", SYSTEMS["dhclient"], neighbor["mac"])
    conforming.until(
        lambda: conforming.addresses() == {*neighbor["addresses"]},
        "gets IPv6 with the address that follows from its MAC address",
    )
    assert not is_answered()


@pytest.mark.slow
def test_nothing_stops_the_router_advertisements_of_a_guest(lab: Lab) -> None:
    """The manual says so. If this fails on a new OVN release, correct the security model."""
    subnet = {"cidr": WEB, "link_local": "eui64", "groups": ["closed"]}
    rules = [{"direction": "ingress", "action": "drop"}, {"direction": "egress", "action": "drop"}]
    made = lab.apply({**first_network(2, ["vm"]), "subnets": {"web": subnet}, "security_groups": {"closed": rules}})
    neighbor = lab.boot("web-2", System("ip link set eth0 up; sleep infinity", {}), made["workloads"]["web-2"]["mac"])
    advertise = (
        "ip link set eth0 up; ip address add fd00:bad::1/64 dev eth0 nodad; "
        "dnsmasq --no-daemon --port=0 --leasefile-ro --enable-ra --ra-param=eth0,4 --dhcp-range=fd00:bad::,ra-only"
    )
    guest = lab.boot("vm", System(advertise, {}), made["workloads"]["vm"]["mac"])
    neighbor.until(lambda: "fd00:bad::/64" in neighbor.run("ip", "-6", "route"), "has the prefix of the guest")
    (link_local,) = [entry["local"] for entry in guest.interface()["addr_info"] if entry["scope"] == "link"]
    assert f"via {link_local} " in neighbor.run("ip", "-6", "route", "show", "default")


@pytest.mark.slow
def test_ipv6_only_guest_gets_its_domain(lab: Lab) -> None:
    """OVN's DHCPv6 would send shop.internal as one label, so router advertisements have it."""
    made = lab.apply({**first_network(1, ["vm"]), "subnets": {"web": {"cidr": WEB[1]}}})
    guest = lab.boot("vm", SYSTEMS["dhcpcd"], made["workloads"]["vm"]["mac"])
    guest.until(
        lambda: guest.addresses() and "nameserver fd00:1::1" in guest.run("cat", "/etc/resolv.conf"),
        "has an address and a DNS server",
    )
    guest.until(
        lambda: "search shop.internal" in guest.run("cat", "/etc/resolv.conf").splitlines(), "has only the right domain"
    )
    (address,) = made["workloads"]["web-2"]["addresses"]
    guest.until(lambda: address in guest.run("getent", "ahostsv6", "web-2", check=False), "resolves web-2")


def lease(lab: Lab, name: str, mac: str) -> dict[str, str]:
    """Return what the DHCP client of a new guest is told; nothing without a server."""
    guest = lab.boot(name, System("ip link set eth0 up; sleep infinity", {"etc/show": "#!/bin/sh\nenv\n"}), mac)
    guest.until(lambda: guest.interface()["operstate"] == "UP", "has a link")
    client = f"chmod +x /etc/show; busybox udhcpc -f -n -q -t 1 -T {EVENT_TIMEOUT} -O bootfile -s /etc/show"
    lines = guest.attempt("sh", "-c", client).splitlines()
    told = dict(line.split("=", 1) for line in lines if "=" in line)
    return told if "ip" in told else {}


@pytest.mark.slow
def test_dhcp_settings(lab: Lab) -> None:
    metal = networks_of("docs/guides/define-a-network.md")["metal"]
    made = lab.apply({**metal, "workloads": {**metal["workloads"], "static": {"subnet": "cluster"}}})
    told = {}
    for name in ("node-1", "node-1-storage", "static"):
        told[name] = lease(lab, name, made["workloads"][name]["mac"])
    boot = {"bootfile": "undionly.kpxe", "siaddr": "10.7.0.5", "lease": "86400", "router": "10.7.0.1"}
    assert told["node-1"].items() >= boot.items()
    assert told["node-1-storage"]["lease"] == "3600"
    assert "router" not in told["node-1-storage"]
    assert told["static"] == {}


@pytest.mark.slow
def test_guest_that_may_reach_no_private_address(lab: Lab) -> None:
    """Its lease, the names of the network, and the health checks of its load balancer keep working."""
    network = shop(2, ["vm"])
    network["workloads"]["web-2"]["names"] = ["mirror"]
    network["document"] = {"dhcp_options": [{"name": "shop-web-ipv4", "options": {"T1": "5"}}]}
    workloads = lab.apply(network)["workloads"]
    lab.boot_world()
    guest = lab.boot("vm", SYSTEMS["dhcpcd"], workloads["vm"]["mac"])
    guest.until(lambda: guest.addresses() == {*workloads["vm"]["addresses"]}, "has its addresses")
    guest.run("sh", "-c", f"ping -n -w 600 {WORLD[0]} >/run/ping 2>&1 &")
    guest.until(lambda: "bytes from" in guest.run("cat", "/run/ping"), "has an open connection")

    private = {"action": "reject", "to": ["172.16.0.0/12", "fc00::/7", "fe80::/10"], "except": {"workload": "web-2"}}
    network["security_groups"]["web"].append({"direction": "egress", **private})
    assert any("also refuses the DNS server" in text for text in warning_texts(lab.apply(network)))
    guest.until(lambda: "From " in guest.run("cat", "/run/ping"), "gets an ICMP error for it")
    lab.boot("web-2", System(f"{SERVE}; {SYSTEMS['dhcpcd'].command}", {}), workloads["web-2"]["mac"])
    check_name(guest, "mirror", workloads["web-2"]["addresses"])
    check_download(guest, "website")
    wait_for(
        lambda: [row["status"] for row in lab.site.sb.rows("Service_Monitor")] == ["online"] * 2, "the checks pass"
    )
    assert not guest.attempt("getent", "ahosts", OUTSIDE_NAME)
    for address in WORLD:
        assert "Connection refused" in guest.run("sh", "-c", f"busybox nc -w 60 {address} 80 2>&1", check=False)
    check_renewal(guest)


@pytest.mark.slow
def test_log_of_unmatched_packets_has_a_rate_limit(lab: Lab) -> None:
    rate = 5
    network = shop(1, ["vm"])
    network["security_groups"]["web"] = []
    mac = lab.apply({**network, "unmatched": {"log": True, "rate": rate}})["workloads"]["vm"]["mac"]
    guest = lab.boot("vm", SYSTEMS["dhcpcd"], mac)
    check_route(guest, WORLD[0])

    def logged(destination: str) -> int:
        lines = lab.host.controller.output.read_text().splitlines()
        return sum('name="shop-unmatched"' in line and f"nw_dst={destination}," in line for line in lines)

    def later_packet_is_logged() -> bool:
        guest.run("ping", "-c", "1", "-W", "1", "172.29.99.1", check=False)
        return logged("172.29.99.1") > 0

    start = time.monotonic()
    guest.run("ping", "-q", "-i", "0.01", "-w", "3", WORLD[0], check=False)
    guest.until(later_packet_is_logged, "has a packet in the log")
    assert 0 < logged(WORLD[0]) <= rate * (time.monotonic() - start + 2)
