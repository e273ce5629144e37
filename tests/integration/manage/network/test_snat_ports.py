# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Outgoing connections stay away from the ports at which the router's address listens."""

from __future__ import annotations

from contextlib import ExitStack, closing

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import oldest_and_newest, suites
from ansible_collections.northbound.ovn.tests.support.traffic.guest_lab import WEB, WORLD, Lab
from ansible_collections.northbound.ovn.tests.support.traffic.guests import System

NEWEST = list(suites().values())[-1]
FORWARDED = 50000
OFFICE = {
    "name": "office",
    "uplink": {
        "network": "public",
        "gateway": [f"{WORLD[0]}/24", f"{WORLD[1]}/64"],
        "address": ["172.29.99.10", "fd00:99::10"],
        "addresses": ["172.29.99.20", "fd00:99::20"],
        "dns": [],
    },
    "subnets": {"web": {"cidr": WEB}},
    "workloads": {"desk": {"address": ["172.29.1.11", "fd00:1::11"]}, "files": {}},
}
DESK = """ip address add 172.29.1.11/24 dev eth0; ip address add fd00:1::11/64 dev eth0 nodad; ip link set eth0 up
ip route add default via 172.29.1.1; ip route add default via fd00:1::1; sleep infinity"""
DOWNLOAD = "printf 'GET / HTTP/1.0\\n\\n' | busybox nc -w 3 -p $1 $0 80"


@pytest.fixture(name="site")
def _site(directory):
    with ExitStack() as stack:
        nb, sb = (Ovsdb(directory, oldest_and_newest(name)[1], suite=NEWEST) for name in ("ovn-nb", "ovn-sb"))
        stack.callback(nb.stop)
        stack.callback(sb.stop)
        add_site(sb)
        yield Networks(nb, sb)


@pytest.mark.parametrize(
    ("forward", "ports", "warns"),
    [
        ({}, "", ""),
        ({22: 22, 443: 443}, "", ""),
        ({2222: 22}, "2223-65535", ""),
        ({"500/udp": 500}, "1024-65535", ""),
        ({21: 21, "49152-49251": "49152-49251"}, "1024-49151", ""),
        ({"51820/udp": 51820}, "1024-51819", ""),
        ({1024: 22}, "1025-65535", ""),
        (dict.fromkeys(range(5000, 65536, 4000), 22), "", "fewer than 4,096 consecutive ports"),
    ],
)
def test_range_of_source_ports(site, forward, ports, warns):
    site.apply(team("red", workloads={"files": {}}))
    result = site.apply(team("red", workloads={"files": {"forward": forward}}), warns=warns)
    assert site.nb.row("NAT")["external_port_range"] == ports
    assert "NAT" not in result["diff"].get("prepared", "")


@pytest.mark.slow
@pytest.mark.also_on_sid
@pytest.mark.parametrize("release", list(suites()))
def test_client_that_chooses_a_forwarded_port(release, directory):
    with ExitStack() as stack:
        lab = Lab(directory, release, stack)
        world = lab.boot_world()
        desk = lab.boot("desk", System(DESK, {}), lab.apply(OFFICE)["workloads"]["desk"]["mac"])
        stack.enter_context(closing(world.start_agent()))
        agent = stack.enter_context(closing(desk.start_agent()))

        def echoes(verb):
            return agent.probe([verb, WORLD[0], 7000]) == [True]

        desk.run("sh", "-c", "echo 61000 62000 >/proc/sys/net/ipv4/ip_local_port_range")
        wait_for(lambda: echoes("hold"), "a connection from a port outside the later range")
        lab.apply({**OFFICE, "workloads": {**OFFICE["workloads"], "files": {"forward": {FORWARDED: 21}}}})
        wait_for(lambda: echoes("use"), "the connection survives")

        for server in WORLD:
            connect = ("sh", "-c", DOWNLOAD, server, str(FORWARDED))
            desk.until(lambda command=connect: "welcome" in desk.run(*command, check=False), f"connects to {server}")
            ping = ("busybox", "ping", "-c1", "-W1", server)
            desk.until(lambda command=ping: "1 packets received" in desk.run(*command, check=False), f"pings {server}")
