# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site with two gateways and a hypervisor, whose guests and physical router exchange packets through real daemons.

No packet leaves these daemons.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.frames import Frame
from ansible_collections.northbound.ovn.tests.support.ovn import Chassis, Site
from ansible_collections.northbound.ovn.tests.support.ovsdb import free_port
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import drain, wait_for_flows
from ansible_collections.northbound.ovn.tests.support.traffic.site_hosts import Guest, Outside
from ansible_collections.northbound.ovn.tests.support.traffic.wire import Lines, Wire

# Each chassis has the bridge mapping. A gateway only takes over if BFD reaches another chassis, so there is a third
# one.
ACTIVE, STANDBY, HYPERVISOR = "gw1", "gw2", "hv1"
PLACES = {"web-1": STANDBY, "web-2": HYPERVISOR}
PORT = 80
_BFD_MULTIPLIER = 60  # the seconds after which a silent chassis counts as down
_OUTSIDE = "outside"  # the port of the physical router
_NEXT_HOPS = ["198.51.100.254/24", "2001:db8::1/64"]
_GATEWAYS = ["172.29.1.1", "fd00:1::1"]
_POLL = 0.02  # seconds
_PROBE = 60000  # milliseconds
SHOP: dict[str, Any] = {
    "name": "shop",
    "uplink": {
        "network": "public",
        "gateway": _NEXT_HOPS,
        "addresses": ["198.51.100.10-198.51.100.99", "2001:db8::10-2001:db8::99"],
        "chassis": [ACTIVE, STANDBY],
    },
    "subnets": {"web": {"cidr": ["172.29.1.0/24", "fd00:1::/64"]}},
    "workloads": {"web-1": {"groups": ["web"], "floating_ip": "auto"}, "web-2": {"groups": ["web"]}},
    "load_balancers": {"website": {"port": PORT, "to": {"group": "web"}}},
    "security_groups": {"web": [{"direction": "ingress", "protocol": "tcp", "ports": [PORT]}]},
}


def apply(site: Site, network: dict[str, Any]) -> dict[str, Any]:
    """Run the module network on a site."""
    return run_module("network", {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes, **network}, warnings=True)


@contextmanager
def two_gateways(directory: Path, release: str) -> Iterator[tuple[Site, Lines]]:
    """Run the databases and chassis of a release, and their physical network."""
    with ExitStack() as stack:
        site = Site(directory, release, own_rows=True)
        stack.callback(site.stop)
        lines = Lines(directory)
        stack.callback(lines.stop)
        lines.host(_OUTSIDE)
        # a daemon that stalls on a busy machine must not cause a failover
        site.nb.ctl("set", "NB_Global", ".", f"options:bfd-mult={_BFD_MULTIPLIER}")
        for number, name in enumerate((ACTIVE, STANDBY, HYPERVISOR), 1):
            address = f"172.29.0.{number}"
            site.chassis[name] = Chassis(directory, site.sb, name, address, suites()[release])
            lines.connect(site.chassis[name].ovs, address, "public:br-phys")
        _use_rbac(site)
        wait_for(
            lambda: all("br-phys" in str(row["other_config"]) for row in site.sb.rows("Chassis")),
            "the chassis report their bridge mappings",
        )
        yield site, lines


def _use_rbac(site: Site) -> None:
    """Connect the chassis to the Southbound as the roles do: with TLS, and with only the rights of the role
    ovn-controller.
    """
    ca, port = CertificateAuthority(site.directory), free_port()
    site.sb.ctl("set-ssl", *ca.identity("central").options().values())
    site.sb.ctl(f"--inactivity-probe={_PROBE}", "set-connection", "role=ovn-controller", f"pssl:{port}:127.0.0.1")
    for name, chassis in site.chassis.items():
        chassis.ovs.ctl("set-ssl", *ca.identity(name).options().values())
        chassis.ovs.ctl(
            "set",
            "Open_vSwitch",
            ".",
            f"external_ids:ovn-remote=ssl:127.0.0.1:{port}",
            f"external_ids:ovn-remote-probe-interval={_PROBE}",
        )
    for name, chassis in site.chassis.items():
        wait_for(
            lambda log=chassis.controller.output: f"ssl:127.0.0.1:{port}: connected" in log.read_text(),
            f"{name} is connected with TLS",
        )


def _wait_for_gateway(site: Site) -> None:
    """Wait until all chassis agree on the active gateway. Before that, the standby may rightly send as the router."""

    def is_bfd_up() -> bool:
        tunnels = [
            row for chassis in site.chassis.values() for row in chassis.ovs.rows("Interface", ["type", "==", "geneve"])
        ]
        return all(["state", "up"] in row["bfd_status"][1] for row in tunnels)

    site.settle("hv")
    wait_for(is_bfd_up, "BFD is up")
    site.settle("hv")
    site.until("cr-shop-to-uplink", "chassis", site.uuid(ACTIVE))
    site.settle("hv")


class Traffic:
    """The hosts of the network `SHOP`. They only send and answer while a method of this class runs.

    :param workloads: as the module network returns them.
    """

    def __init__(self, site: Site, wire: Wire, workloads: dict[str, Any]) -> None:
        self.outside = Outside("02:00:00:00:fe:01", _NEXT_HOPS)
        self.guests: dict[str, Guest] = {}
        for name, workload in workloads.items():
            ipv4, ipv6 = workload["addresses"]
            self.guests[name] = Guest(workload["mac"], [f"{ipv4}/24", f"{ipv6}/64"], _GATEWAYS)
        # the chassis, other than the active gateway, that have sent a frame with the router's MAC address
        self.impostors: set[str] = set()
        self._wire = wire
        self._router_mac = site.nb.row("Logical_Router_Port", ["name", "==", "shop-to-uplink"])["mac"]
        for name, guest in self.guests.items():
            self._send(name, guest.discover())

    def request(self, addresses: Iterable[str]) -> None:
        """Let the client send a request to each address."""
        for address in addresses:
            self._send(_OUTSIDE, self.outside.request(address, PORT))

    def run_until(self, is_done: Callable[[], object], what: str) -> None:
        """Let the hosts answer until a condition holds."""
        self._run(is_done, what, EVENT_TIMEOUT)

    def run_for(self, seconds: float) -> None:
        """Let the hosts answer for some time."""
        end = time.monotonic() + seconds
        self._run(lambda: time.monotonic() >= end, "the time has passed", seconds + EVENT_TIMEOUT)

    def drain(self) -> None:
        """Let the hosts receive all frames that are in transit, so that `impostors` is complete."""
        drain()
        self._step()

    def _run(self, is_done: Callable[[], object], what: str, seconds: float) -> None:
        def step() -> object:
            self._step()
            return is_done()

        wait_for(step, what, seconds, _POLL)

    def _step(self) -> None:
        for frame in self._wire.take(_OUTSIDE):
            self._send(_OUTSIDE, self.outside.receive(frame))
        for name, guest in self.guests.items():
            self._send(name, guest.renew())
            for frame in self._wire.take(name):
                self._send(name, guest.receive(frame))
        for chassis in (STANDBY, HYPERVISOR):
            if any(Frame.parse(frame).source == self._router_mac for frame in self._wire.take(f"{chassis}-net")):
                self.impostors.add(chassis)

    def _send(self, port: str, frames: Iterable[bytes]) -> None:
        for frame in frames:
            self._wire.send(port, frame)


@contextmanager
def started_guests(site: Site, lines: Lines, workloads: dict[str, Any]) -> Iterator[Traffic]:
    """Plug the workloads of `SHOP` into their chassis, and wait until they have their leases."""
    ports = {_OUTSIDE: lines.ovs}
    for name, chassis in PLACES.items():
        site.plug(chassis, name)
        ports[name] = ports[f"{chassis}-net"] = site.chassis[chassis].ovs
    for name in PLACES:
        site.until(name, "up", True)
    _wait_for_gateway(site)
    with closing(Wire(ports)) as wire:
        wait_for_flows()
        traffic = Traffic(site, wire, workloads)
        traffic.run_until(lambda: all(guest.leases for guest in traffic.guests.values()), "each guest has a lease")
        yield traffic


def backend_statuses(site: Site) -> set[str]:
    """Return the results of the health checks. A backend without one has the empty string."""
    return {row["status"] if isinstance(row["status"], str) else "" for row in site.sb.rows("Service_Monitor")}
