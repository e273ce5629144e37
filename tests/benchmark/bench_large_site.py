# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build a large site with `apply`, send packets through some of its teams, change one rule, and undo the change.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_large_site.py [--teams 300]`. A gateway and a
hypervisor run Open vSwitch and ovn-controller on the same machine. The program fails if a packet does not behave.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from contextlib import ExitStack, closing
from itertools import count
from pathlib import Path
from typing import NamedTuple, Optional

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.formats import tcp
from ansible_collections.northbound.ovn.plugins.module_utils._base.packets.frames import TCP, IpPacket
from ansible_collections.northbound.ovn.tests.benchmark.payload import Figure
from ansible_collections.northbound.ovn.tests.benchmark.teams import (
    RELEASE,
    TeamRepository,
    definition,
    team_name,
    uplink_of,
)
from ansible_collections.northbound.ovn.tests.support.ovn import Chassis, Site
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import drain
from ansible_collections.northbound.ovn.tests.support.traffic.wire import Lines, Wire

SAMPLE = 10  # teams
_OUTSIDE = "outside"
_WORKLOADS = ("web-1", "app-1", "db-1")
_SYN = 2
_PATIENCE = 900  # seconds


class Route(NamedTuple):
    """The ports between which a packet travels, and its addresses as it is sent."""

    sender: str
    receiver: str
    macs: tuple[str, str]  # the destination and the source
    ips: tuple[str, str]  # the source and the destination
    vlan: Optional[int] = None


class Traffic:
    """Sends TCP requests through some teams."""

    def __init__(self, site: Site, lines: Lines, teams: list[int]) -> None:
        self._site = site
        self._numbers = count(20000)
        ports = [f"{team_name(team)}-{workload}" for team in teams for workload in _WORKLOADS]
        for port in ports:
            site.plug("hv1", port)
        self._wire = Wire({_OUTSIDE: lines.ovs, **dict.fromkeys(ports, site.chassis["hv1"].ovs)})

    def close(self) -> None:
        """Close the connections to the switches."""
        self._wire.close()

    def from_internet(self, team: int) -> Route:
        """Return the route to the floating IP of a team's first web server."""
        web = f"{team_name(team)}-web-1"
        _mac, address = self._addresses(web)
        owned = ["external_ids", "includes", ["map", [["northbound.ovn:owner", team_name(team)]]]]
        floating = self._site.nb.row("NAT", ["logical_ip", "==", address], owned)["external_ip"]
        macs = (self._router_mac(team, "uplink"), "02:00:00:00:fe:01")
        return Route(_OUTSIDE, web, macs, ("203.0.113.9", floating), uplink_of(team)["vlan"])

    def to_database(self, team: int) -> Route:
        """Return the route from a team's first application server to its database."""
        app, database = f"{team_name(team)}-app-1", f"{team_name(team)}-db-1"
        mac, source = self._addresses(app)
        return Route(app, database, (self._router_mac(team, "app"), mac), (source, self._addresses(database)[1]))

    def is_open(self, route: Route, port: int, open_port: int) -> bool:
        """Whether a request arrives before one that was sent after it, to a port that must be open."""
        wait_for(lambda: self._arrived(route, self._send(route, open_port)), str(route), _PATIENCE, pause=1)
        request, witness = self._send(route, port), self._send(route, open_port)
        wait_for(lambda: self._arrived(route, witness), str(route), _PATIENCE)
        return self._arrived(route, request)

    def _send(self, route: Route, port: int) -> bytes:
        number = next(self._numbers)
        mark = b"request %d" % number
        packet = IpPacket(*route.ips, TCP, tcp((number, port), number, 0, _SYN, mark))
        self._wire.send(route.sender, packet.frame(*route.macs, route.vlan).pack())
        drain()
        return mark

    def _arrived(self, route: Route, mark: bytes) -> bool:
        return any(mark in frame for frame in self._wire.seen(route.receiver))

    def _addresses(self, port: str) -> list[str]:
        return str(self._site.nb.row("Logical_Switch_Port", ["name", "==", port])["addresses"]).split()

    def _router_mac(self, team: int, subnet: str) -> str:
        return str(self._site.nb.row("Logical_Router_Port", ["name", "==", f"{team_name(team)}-to-{subnet}"])["mac"])


def start_chassis(site: Site, lines: Lines) -> None:
    """Start the gateway gw1 and the hypervisor hv1, and connect them to the physical network."""
    for number, name in enumerate(("gw1", "hv1"), 1):
        address = f"172.29.0.{number}"
        site.chassis[name] = Chassis(site.directory, site.sb, name, address, suites()[RELEASE])
        lines.connect(site.chassis[name].ovs, address, "public:br-phys")
    site.chassis["gw1"].ovs.ctl("set", "Open_vSwitch", ".", "external_ids:ovn-cms-options=enable-chassis-as-gw")
    wait_for(lambda: "enable-chassis-as-gw" in str(site.sb.rows("Chassis")), "the gateway has registered")


def report(step: str, figure: Figure) -> None:
    """Print the cost of a playbook."""
    times = f"{figure.wall:5.0f} s elapsed, {figure.cpu:5.0f} CPU seconds and {figure.server:4.0f} in the servers"
    print(f"{step:18}{times}, {figure.peak / 1e6:5.0f} MB", flush=True)


def peak_megabytes(pid: int) -> int:
    """Return the most memory that a running process has used."""
    return int(Path(f"/proc/{pid}/status").read_text().partition("VmHWM:")[2].split()[0]) // 1000


def run(site: Site, lines: Lines, teams: int) -> None:
    """Do and measure all steps."""
    repository = TeamRepository(site)
    report("create", repository.create(teams))
    sample = sorted({index * (teams - 1) // (SAMPLE - 1) for index in range(SAMPLE)})
    with closing(Traffic(site, lines, sample)) as traffic:
        for team in sample:
            assert not traffic.is_open(traffic.from_internet(team), 22, open_port=80)
            assert not traffic.is_open(traffic.to_database(team), 22, open_port=5432)
        print(f"The rules of {len(sample)} teams admit and stop the right packets.", flush=True)
        report("drift", repository.play("northbound.ovn.drift")[0])

        last = sample[-1]
        repository.write(definition(last, ports=(22, 80, 443)))
        figure, output = repository.play("northbound.ovn.apply", ovn_apply_wait="hv")
        report("change one rule", figure)
        print(*(line.strip() for line in output.splitlines() if "Expectations met" in line))
        assert traffic.is_open(traffic.from_internet(last), 22, open_port=80)

        owner = team_name(last)
        report("undo", repository.play("northbound.ovn.undo", "-e", f"ovn_owner={owner}", ovn_undo_wait="hv")[0])
        assert not traffic.is_open(traffic.from_internet(last), 22, open_port=80)

    gateway = site.chassis["gw1"]
    daemons = {"Northbound": site.nb.daemon, "Southbound": site.sb.daemon, "ovn-northd": site.northd}
    daemons |= {"the gateway's ovn-controller": gateway.controller, "its ovs-vswitchd": gateway.vswitchd}
    print(", ".join(f"{name} {peak_megabytes(daemon.pid)} MB" for name, daemon in daemons.items()))


def main() -> None:
    """Start the daemons, and print the figures."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--teams", type=int, default=300)
    teams = parser.parse_args().teams
    with ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/tmp")))
        site = Site(directory, RELEASE)
        stack.callback(site.stop)
        lines = Lines(directory)
        stack.callback(lines.stop)
        lines.host(_OUTSIDE)
        start_chassis(site, lines)
        run(site, lines, teams)


if __name__ == "__main__":
    main()
