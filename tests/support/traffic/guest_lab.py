# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site for ordinary guests, and the networks of the manual for it.

Its chassis has no interface to the machine, so no packet leaves the test.
"""

from __future__ import annotations

from contextlib import ExitStack
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import wait_for_flows
from ansible_collections.northbound.ovn.tests.support.traffic.guests import Guest, System, build_musl_lookup

WEB = ["172.29.1.0/24", "fd00:1::/64"]
DB = ["172.29.2.0/24", "fd00:2::/64"]
WORLD = ["172.29.99.254", "fd00:99::fe"]  # the physical router, which is also the DNS server
OUTSIDE_NAME = "world.example.org"
TUNNEL_MTU = 1442
SERVE = "mkdir /srv; echo welcome >/srv/index.html; busybox httpd -h /srv"
# vif writes /etc/netns
PRIVATE_ETC = (
    "mkdir /run/etc /run/work; mount -t overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/work overlay /etc"
)


class Lab:
    """A site with one chassis, which has the physical network `public`."""

    def __init__(self, directory: Path, release: str, stack: ExitStack) -> None:
        self._stack = stack
        self.site = Site(directory, release)
        stack.callback(self.site.stop)
        self.host = IsolatedChassis(directory, self.site.sb, "h1", suites()[release])
        stack.callback(self.host.stop)
        self.musl_lookup = build_musl_lookup(directory)
        self.host.ovs.ctl("add-br", "br-ex", "--", "set", "Bridge", "br-ex", "datapath_type=netdev")
        self.host.ovs.ctl("set", "Open_vSwitch", ".", "external_ids:ovn-bridge-mappings=public:br-ex")
        wait_for(lambda: "br-ex" in str(self.site.sb.row("Chassis")["other_config"]), "the Southbound has the mapping")

    def apply(self, network: dict[str, Any]) -> dict[str, Any]:
        """Run the module network, which may warn, and wait until packets meet its flows."""
        result = run_module(
            "network",
            {"remotes": self.site.nb.remotes, "sb_remotes": self.site.sb.remotes, "wait": "hv", **network},
            warnings=True,
        )
        wait_for_flows()
        return result

    def boot(self, name: str, system: System, mac: str, bridge: str = "br-int") -> Guest:
        """Start a guest as soon as its port works."""
        guest = Guest(self.host, name, system)
        self._stack.callback(guest.stop)
        guest.install(self.musl_lookup)
        guest.plug(bridge, mac)
        if bridge == "br-int":
            self.site.until(name, "up", True)
        wait_for_flows()
        guest.start()
        return guest

    def boot_world(self) -> Guest:
        """Start the host outside: the physical router, with a DNS server and a web server."""
        addresses = (
            f"ip address add {WORLD[0]}/24 dev eth0; ip address add {WORLD[1]}/64 dev eth0 nodad; ip link set eth0 up"
        )
        dns = f"dnsmasq --no-daemon --no-resolv --no-hosts --local=/#/ --host-record={OUTSIDE_NAME},{WORLD[0]}"
        return self.boot("world", System(f"{addresses}; {SERVE}; {dns}", {}), "02:00:00:00:99:01", "br-ex")


def first_network(versions: int, clients: list[str]) -> dict[str, Any]:
    """Return the network of the README."""
    workloads = {name: {"subnet": "web"} for name in ("web-2", *clients)}
    return {"name": "shop", "subnets": {"web": {"cidr": WEB[:versions]}}, "workloads": workloads}


def shop(versions: int, clients: list[str]) -> dict[str, Any]:
    """Return the network of docs/guides/define-a-network.md."""
    gateways = [f"{WORLD[0]}/24", f"{WORLD[1]}/64"]
    addresses = ["172.29.99.10-172.29.99.99", "fd00:99::10-fd00:99::99"]
    workloads = {name: {"subnet": "web", "groups": ["web"]} for name in ("web-2", *clients)}
    return {
        "name": "shop",
        "uplink": {
            "network": "public",
            "gateway": gateways[:versions],
            "addresses": addresses[:versions],
            "dns": WORLD[:1],
        },
        "subnets": {"web": {"cidr": WEB[:versions]}, "db": {"cidr": DB[:versions]}},
        "workloads": {**workloads, "db-1": {"subnet": "db", "groups": ["db"]}},
        "load_balancers": {"website": {"port": 80, "to": {"workloads": ["web-2"]}}},
        "security_groups": {
            "web": [{"direction": "ingress", "protocol": "tcp", "ports": [22, 80]}, {"direction": "egress"}],
            "db": [{"direction": "ingress", "protocol": "tcp", "ports": [5432], "from": {"group": "web"}}],
        },
    }
