# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure what many chassis cost the Southbound, with and without relays.

The Southbound is a real cluster of three servers, and ovn-northd fills it. The chassis are connections that read and
report like ovn-controller (see light_chassis.py). Everything shares the CPUs of this machine, so CPU seconds say more
than elapsed ones. Run it with `tools/env python tests/benchmark/bench_chassis.py [--chassis N,N] [--relays N,N]
[--everything]`.
"""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.tests.benchmark.payload import cpu_seconds
from ansible_collections.northbound.ovn.tests.support.ovn import northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, answers, free_port
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run
from ansible_collections.northbound.ovn.tests.support.programs import program, schemas
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc
from ansible_collections.northbound.ovn.tests.support.runner import run_module

PER_NETWORK = 10  # chassis that share a network, each with two ports on it
HEAD = (
    "chassis",
    "relays",
    "step",
    "elapsed s",
    "leader CPU s",
    "members CPU s",
    "relays CPU s",
    "leader MB",
    "relay MB",
)


def networks(count: int, size: int = PER_NETWORK) -> dict[str, Any]:
    """Return the document of this many separate networks: a router, and two switches with this many workloads each."""
    switches, routers = [], []
    for number in range(count):
        mac = f"02:{number >> 8:02x}:{number & 255:02x}:00"
        ports = []
        for half in range(2):
            net = f"10.{half}.0"
            ports.append({"name": f"r{number}-{half}", "mac": f"{mac}:{half:02x}:ff", "networks": [f"{net}.1/24"]})
            own = [
                {"name": f"p{number}-{half}-{one}", "addresses": [f"{mac}:{half:02x}:{one:02x} {net}.{one + 10}"]}
                for one in range(size)
            ]
            up = {
                "name": f"s{number}-{half}-up",
                "type": "router",
                "addresses": ["router"],
                "options": {"router-port": f"r{number}-{half}"},
            }
            switches.append({"name": f"s{number}-{half}", "ports": [*own, up]})
        routers.append({"name": f"r{number}", "ports": ports})
    return {"logical_switches": switches, "logical_routers": routers}


def chassis_rows(count: int) -> list[dict[str, Any]]:
    """Return the operations that register this many chassis."""
    rows: list[dict[str, Any]] = [
        {"op": "insert", "table": "Chassis_Private", "row": {"name": f"light{number}"}} for number in range(count)
    ]
    for number in range(count):
        encap = {"type": "geneve", "ip": f"10.255.{number >> 8}.{number & 255}", "chassis_name": f"light{number}"}
        rows.append({"op": "insert", "table": "Encap", "uuid-name": f"e{number}", "row": encap})
        rows.append(
            {
                "op": "insert",
                "table": "Chassis",
                "row": {"name": f"light{number}", "encaps": ["named-uuid", f"e{number}"]},
            }
        )
    return rows


def megabytes(daemon: Daemon) -> float:
    """Return the memory that a server uses now."""
    return int(Path(f"/proc/{daemon.pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE") / 1e6


def relay(directory: Path, number: int, sources: list[str]) -> tuple[Daemon, int]:
    """Start a relay and return its port."""
    socket, port = directory / f"relay{number}.sock", free_port()
    argv = [
        program("ovsdb-server"),
        f"--unixctl={directory / f'relay{number}.ctl'}",
        f"--remote=punix:{socket}",
        f"--remote=ptcp:{port}:127.0.0.1",
    ]
    daemon = Daemon(
        [*argv, f"relay:OVN_Southbound:{','.join(sources)}"], directory, f"relay{number}", lambda: answers(socket)
    )
    run(program("ovsdb-client"), "--timeout=60", "wait", f"unix:{socket}", "OVN_Southbound", "connected")
    return daemon, port


def datapaths(sb: Cluster, count: int) -> list[dict[str, list[str]]]:
    """Return for each network what ovn-controller selects by."""
    own: list[set[str]] = [set() for dummy in range(count)]
    for row in sb.rows("Datapath_Binding"):
        name = dict(row["external_ids"][1])["name"]
        own[int(name[1:].partition("-")[0])].add(row["_uuid"][1])
    found = [{"datapath": sorted(one), "logical_dp_group": []} for one in own]
    for row in sb.rows("Logical_DP_Group"):
        members = {one[1] for one in row["datapaths"][1]} if row["datapaths"][0] == "set" else {row["datapaths"][1]}
        for network, one in zip(own, found):
            if network & members:
                one["logical_dp_group"].append(row["_uuid"][1])
    return found


def measure(count: int, relays: int, everything: bool) -> Iterator[tuple[Any, ...]]:
    """Build a site with this many chassis, and return a line of figures for each step."""
    with tempfile.TemporaryDirectory() as name, ExitStack() as stack:
        directory = Path(name)
        nb = Ovsdb(directory, schemas("ovn-nb")[0])
        stack.callback(nb.stop)
        sb = Cluster(directory, schemas("ovn-sb")[0])
        stack.callback(sb.stop)
        stack.callback(northd(directory, nb, sb).stop)
        tenants = -(-count // PER_NETWORK)
        run_module(
            "topology",
            {
                "remotes": nb.remotes,
                "document": networks(tenants),
                "wait": "sb",
                "sb_remotes": sb.remotes,
                "timeout": 600,
            },
        )
        leader = sb.leader()
        with Rpc(leader.socket) as rpc:
            rpc.transact("OVN_Southbound", *chassis_rows(count))

        started = [relay(directory, number, sb.remotes) for number in range(relays)]
        for daemon, dummy in started:
            stack.callback(daemon.stop)
        ports = [port for dummy, port in started] or [member.port for member in sb.members]
        chosen = [] if everything else datapaths(sb, tenants)
        members, copies = [member.daemon for member in sb.members], [daemon for daemon, dummy in started]

        def costs() -> list[float]:
            return [
                sum(cpu_seconds(server.pid) for server in servers) for servers in ([leader.daemon], members, copies)
            ]

        def line(step: str, begin: float, end: float, before: list[float], repetitions: int = 1) -> tuple[Any, ...]:
            spent = [(after - earlier) / repetitions for after, earlier in zip(costs(), before)]
            return (
                count,
                relays,
                step,
                (end - begin) / repetitions,
                *spent,
                megabytes(leader.daemon),
                max(map(megabytes, copies), default=0.0),
            )

        before, begin = costs(), time.time()
        light = subprocess.Popen(
            [sys.executable, str(Path(__file__).with_name("light_chassis.py"))],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )
        stack.callback(light.kill)
        assert light.stdin is not None
        assert light.stdout is not None
        json.dump([[("127.0.0.1", port) for port in ports], chosen, count], light.stdin)
        light.stdin.close()
        yield line("connect", begin, json.loads(light.stdout.readline())["at"], before)

        before, begin = costs(), time.time()
        for number in range(2):
            arguments = {
                "remotes": nb.remotes,
                "sb_remotes": sb.remotes,
                "switch": "s0-0",
                "name": f"new{number}",
                "wait": "hv",
                "timeout": 600,
            }
            run_module("logical_switch_port", arguments)
        end = time.time()
        yield line("change", begin, end, before, repetitions=2)
        while json.loads(light.stdout.readline())["number"] < nb.row("NB_Global")["nb_cfg"]:
            pass

        followers = [server for server in members if server is not leader.daemon]
        victim = copies.pop() if copies else followers[0]
        members[:] = [server for server in members if server is not victim]
        victim.kill()
        before, begin = costs(), time.time()
        yield line("lose a server", begin, json.loads(light.stdout.readline())["at"], before)


def main() -> None:
    """Measure all combinations."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--chassis", default="100,300,1000")
    parser.add_argument("--relays", default="0,3")
    parser.add_argument("--everything", action="store_true", help="chassis read the whole Southbound (ovn-monitor-all)")
    options = parser.parse_args()
    print(" ".join(f"{name:>14}" for name in HEAD), flush=True)
    for count in map(int, options.chassis.split(",")):
        for relays in map(int, options.relays.split(",")):
            for figures in measure(count, relays, options.everything):
                print(
                    " ".join(f"{figure:14.2f}" if isinstance(figure, float) else f"{figure:>14}" for figure in figures),
                    flush=True,
                )


if __name__ == "__main__":
    main()
