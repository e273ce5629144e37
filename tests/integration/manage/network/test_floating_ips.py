# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Workloads behind SNAT share the router's address with its listeners. They must still reach floating IPs."""

from __future__ import annotations

from contextlib import ExitStack

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.traffic.guest_lab import SERVE, WEB, WORLD, Lab
from ansible_collections.northbound.ovn.tests.support.traffic.guests import System

ROUTER = "172.29.99.10"
FLOATING_IP = "172.29.99.20"
NETWORK = {
    "name": "shop",
    "uplink": {
        "network": "public",
        "gateway": f"{WORLD[0]}/24",
        "addresses": FLOATING_IP,
        "address": ROUTER,
        "dns": [],
    },
    "subnets": {"web": {"cidr": WEB[0]}},
    "workloads": {"www": {"floating_ip": FLOATING_IP, "forward": {8080: 80}, "groups": ["web"]}, "client": {}},
    "security_groups": {"web": [{"direction": "ingress", "from": ROUTER}, {"direction": "egress"}]},
}
DHCP = "ip link set eth0 up; busybox udhcpc -f -q"


@pytest.mark.slow
@pytest.mark.parametrize("release", list(suites()))
def test_floating_ip_on_the_gateway_beside_a_forward(release, directory):
    with ExitStack() as stack:
        lab = Lab(directory, release, stack)
        workloads = lab.apply(NETWORK)["workloads"]
        www = lab.boot("www", System(f"{DHCP}; {SERVE}; sleep infinity", {}), workloads["www"]["mac"])
        client = lab.boot("client", System(f"{DHCP}; sleep infinity", {}), workloads["client"]["mac"])

        def downloads(guest, server):
            return guest.run("busybox", "wget", "-qO-", "-T3", f"http://{server}/", check=False).strip() == "welcome"

        client.until(lambda: downloads(client, FLOATING_IP), "reaches the floating IP")
        www.until(lambda: downloads(www, f"{ROUTER}:8080"), "reaches itself through its forward")
        client.until(lambda: downloads(client, FLOATING_IP), "still reaches the floating IP")
