# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The sandbox: real daemons forward the frames of hosts, and end with the task."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Select
from ansible_collections.northbound.ovn.plugins.module_utils._base.program.daemons import DaemonFailed, Daemons
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.ports import Network
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.placement import (
    SiteBindings,
    keep_active_gateways,
    layout,
)
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.sandbox import Sandbox
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.sandboxes import running_sandbox, site
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT, TASK_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.traffic.frames import ends, packet

ROUTER = {"type": "router", "addresses": ["router"]}
NETWORK = {
    "logical_switches": [
        {
            "name": "web",
            "ports": [
                {"name": "web-1", "addresses": ["02:00:00:00:01:11 10.1.0.11"]},
                {"name": "web-2", "addresses": ["02:00:00:00:01:12 10.1.0.12"], "options": {"requested-chassis": "h2"}},
                {"name": "box", "parent_name": "web-2", "tag_request": 7, "addresses": ["02:00:00:00:01:13 10.1.0.13"]},
                {"name": "web-r", **ROUTER, "options": {"router-port": "r-web"}},
            ],
        },
        {
            "name": "public",
            "ports": [
                {
                    "name": "outside",
                    "type": "localnet",
                    "addresses": ["unknown"],
                    "tag_request": 20,
                    "options": {"network_name": "physical"},
                },
                {"name": "public-r", **ROUTER, "options": {"router-port": "r-public"}},
            ],
        },
    ],
    "logical_routers": [
        {
            "name": "r",
            "ports": [
                {"name": "r-web", "mac": "02:00:00:00:01:01", "networks": ["10.1.0.1/24"]},
                {
                    "name": "r-public",
                    "mac": "02:00:00:00:02:01",
                    "networks": ["192.0.2.1/24"],
                    "gateway_chassis": [{"chassis_name": "gw", "priority": 1}],
                },
            ],
            "nat": [{"type": "snat", "external_ip": "192.0.2.10", "logical_ip": "10.1.0.0/24"}],
        }
    ],
}
CHASSIS = {"hypervisor": (["web-1"], ["physical"]), "h2": (["web-2"], ["physical"]), "gw": ([], ["physical"])}
OUTSIDE = bytes.fromhex("020000000299"), bytes((192, 0, 2, 99))


def frame(payload: bytes, **fields: Any) -> bytes:
    """Return a packet from web-1, unless the fields tell otherwise."""
    given = {
        "source": "10.1.0.11",
        "source_mac": "02:00:00:00:01:11",
        "protocol": "udp",
        "source_port": 5,
        "destination_port": 6,
        "ttl": 64,
        **fields,
    }
    return packet(given, payload)


def arrives(running: Sandbox, sender: str, data: bytes, mark: bytes) -> tuple[str, str]:
    """Send a frame, and return the port at which it arrives, and its addresses.

    The host outside answers a request for its address.
    """
    running.wire.send(sender, data)
    for port, found in running.wire.receive(time.monotonic() + EVENT_TIMEOUT):
        if mark in found:
            return port, ends(found)
        kind, request = found[12:18], found[18:]  # after the tag of the VLAN
        if port == "outside" and request[7] == 1 and request[24:28] == OUTSIDE[1]:
            answer = request[:7] + b"\2" + b"".join(OUTSIDE) + request[8:18]
            running.wire.send("outside", found[6:12] + OUTSIDE[0] + kind + answer)
    raise AssertionError("nothing arrives")


@pytest.mark.parametrize("release", suites())
def test_frames(release: str) -> None:
    with running_sandbox(release, NETWORK, ["web-1", "web-2", "box"]) as (running, dummy, places):
        assert {place.name: (place.ports, place.networks) for place in places.chassis} == CHASSIS
        near = frame(b"tunnel", destination="10.1.0.12", destination_mac="02:00:00:00:01:12")
        assert arrives(running, "web-1", near, b"tunnel") == ("web-2", "10.1.0.11 > 10.1.0.12:6")
        container = frame(b"container", destination="10.1.0.13", destination_mac="02:00:00:00:01:13")
        assert arrives(running, "web-1", container, b"container") == ("box", "10.1.0.11 > 10.1.0.13:6")
        far = frame(b"gateway", destination="192.0.2.99", destination_mac="02:00:00:00:01:01")
        assert arrives(running, "web-1", far, b"gateway") == ("outside", "192.0.2.10 > 192.0.2.99:6")
        running.stop_chassis("gw")
        assert arrives(running, "web-1", near, b"tunnel") == ("web-2", "10.1.0.11 > 10.1.0.12:6")


def test_requested_host() -> None:
    """OpenStack requests a chassis by the name of its host."""
    running_site = SimpleNamespace(
        chassis={"web-2": "5a1d"},
        parents={},
        networks={},
        hostnames={"5a1d": "h2"},
        closed=(),
        offline=(),
        with_router_macs=(),
    )
    with running_sandbox(list(suites())[-1], NETWORK, ["web-1", "web-2"], cast(SiteBindings, running_site)) as (
        running,
        dummy,
        places,
    ):
        assert [place.name for place in places.chassis] == ["hypervisor", "5a1d", "gw"]
        near = frame(b"tunnel", destination="10.1.0.12", destination_mac="02:00:00:00:01:12")
        assert arrives(running, "web-1", near, b"tunnel") == ("web-2", "10.1.0.11 > 10.1.0.12:6")


def test_without_namespaces(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Some containers allow no network namespace, or lack unshare."""
    (tmp_path / "unshare").symlink_to("/bin/false")
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    with running_sandbox(list(suites())[-1], NETWORK, ["web-1", "web-2"]) as (running, dummy, _layout):
        near = frame(b"tunnel", destination="10.1.0.12", destination_mac="02:00:00:00:01:12")
        assert arrives(running, "web-1", near, b"tunnel") == ("web-2", "10.1.0.11 > 10.1.0.12:6")


def test_broadcast() -> None:
    """No host misses a packet that all receive at once."""
    names = [f"vm{number}" for number in range(150)]  # from about 200 on, Open vSwitch drops a part
    document = {
        "logical_switches": [{"name": "lan", "ports": [{"name": name, "addresses": ["unknown"]} for name in names]}]
    }
    with running_sandbox(list(suites())[-1], document, names) as (running, dummy, _layout):
        running.wire.send("vm0", frame(b"everybody", destination="10.1.0.255", destination_mac="ff:ff:ff:ff:ff:ff"))
        waiting = set(names[1:])
        for port, found in running.wire.receive(time.monotonic() + EVENT_TIMEOUT):
            if b"everybody" in found:
                waiting.remove(port)
            if not waiting:
                break
        assert not waiting


PORTS = {
    "logical_switches": [
        {
            "name": "lan",
            "ports": [
                {"name": "here", "addresses": ["02:00:00:00:01:11 10.1.0.11"]},
                {"name": "off", "addresses": ["02:00:00:00:01:12 10.1.0.12"]},
                {"name": "idle"},
                {"name": "everywhere", "type": "localport"},
                {
                    "name": "shared",
                    "type": "virtual",
                    "options": {"virtual-ip": "10.1.0.50", "virtual-parents": "off,here"},
                },
                {"name": "lan-r", **ROUTER, "options": {"router-port": "r-lan"}},
            ],
        },
        *(
            {
                "name": name,
                "ports": [
                    {
                        "name": f"{name}-net",
                        "type": "localnet",
                        "tag_request": vlan,
                        "options": {"network_name": network},
                    }
                ],
            }
            for name, network, vlan in (("first", "blue", 7), ("second", "blue", 7), ("third", "red", None))
        ),
    ],
    "logical_routers": [
        {
            "name": "r",
            "ports": [
                {
                    "name": "r-lan",
                    "mac": "02:00:00:00:01:01",
                    "networks": ["10.1.0.1/24"],
                    "gateway_chassis": [{"chassis_name": "a", "priority": 2}, {"chassis_name": "b", "priority": 1}],
                }
            ],
        }
    ],
}


def test_layout() -> None:
    """Ports are where the Northbound wants them, or where they are in a running site. Those of others are left out."""
    needed = ["here", "off", "everywhere", "shared", "second-net"]
    with site(list(suites())[-1], PORTS) as created, closing(created[1].client("OVN_Southbound")) as southbound:
        databases = created[1]
        databases.start()
        planned = layout(southbound, Network(southbound), needed)
        for name, ip, mappings, column, value in (
            ("b", "192.0.2.1", "blue:br-1,green:br-2", "type", "chassisredirect"),
            ("c", "192.0.2.2", "", "logical_port", "here"),
        ):
            encap = {"type": "geneve", "ip": ip, "chassis_name": name}
            chassis = {
                "name": name,
                "encaps": ["named-uuid", "encap"],
                "other_config": ["map", [["ovn-bridge-mappings", mappings]]],
            }
            bound = {
                "op": "update",
                "table": "Port_Binding",
                "where": [[column, "==", value]],
                "row": {"chassis": ["named-uuid", "chassis"]},
            }
            inserts = [("Encap", "encap", encap), ("Chassis", "chassis", chassis)]
            southbound.transact(
                [
                    *(
                        {"op": "insert", "table": table, "uuid-name": symbol, "row": row}
                        for table, symbol, row in inserts
                    ),
                    bound,
                ]
            )
        found = layout(southbound, Network(southbound), needed, SiteBindings(southbound))
        with closing(databases.client("OVN_Northbound")) as northbound:
            keep_active_gateways(northbound, SiteBindings(southbound))
            assert northbound.select(Select("Gateway_Chassis", (), ("chassis_name",))) == [[{"chassis_name": "b"}]]
    everything = {"hypervisor": ["here", "off", "everywhere"], "a": ["everywhere"]}
    assert {place.name: list(place.ports) for place in planned.chassis} == everything
    assert {tuple(place.networks) for place in planned.chassis} == {("blue", "red")}
    assert planned.networks == {"second-net": ("blue", 7), "third-net": ("red", None)}
    assert planned.others == {"shared": "off", "first-net": "second-net"}
    assert {place.name: (list(place.ports), place.networks) for place in found.chassis} == {
        "c": (["here", "everywhere"], []),
        "hypervisor": (["off", "everywhere"], ["blue", "red"]),
        "b": (["everywhere"], ["blue"]),
    }


START = """
import subprocess, sys, time
from ansible_collections.northbound.ovn.plugins.module_utils._base.program.daemons import Daemons
daemons = Daemons(subprocess.run, time.monotonic() + 60)
print(daemons.folder, *(daemons.start(daemons.folder, ["sleep", "1000"]) for _ in range(2)), flush=True)
sys.stdin.readline()
{end}
"""


@pytest.mark.parametrize(
    ("end", "stop"),
    [
        ("daemons.close()", None),
        ("pass", None),
        ("raise ValueError", None),
        ("pass", signal.SIGTERM),
        ("pass", signal.SIGKILL),
    ],
    ids=["closed", "finished", "failed", "terminated", "killed"],
)
def test_nothing_is_left(end: str, stop: signal.Signals | None, directory: Path) -> None:
    environment = {**os.environ, "PYTHONPATH": str(ROOT / ".cache"), "TMPDIR": str(directory)}
    command = [sys.executable, "-c", START.format(end=end)]
    with subprocess.Popen(
        command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True
    ) as task:
        assert task.stdin
        assert task.stdout
        folder, *pids = task.stdout.readline().split()
        assert all(Path(f"/proc/{pid}").exists() for pid in pids)
        if stop:
            task.send_signal(stop)
        else:
            print(file=task.stdin, flush=True)
        task.wait()
    wait_for(
        lambda: not Path(folder).exists() and not any(Path(f"/proc/{pid}").exists() for pid in pids),
        "the daemons end",
    )
    assert list(directory.iterdir()) == []


def test_long_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    long = tmp_path / ("a" * 80)
    long.mkdir()
    monkeypatch.setenv("TMPDIR", str(long))
    with pytest.raises(DaemonFailed, match="too long for sockets; set the environment variable TMPDIR"):
        Daemons(subprocess.run, time.monotonic() + TASK_TIMEOUT)
    assert list(long.iterdir()) == []


def test_failed_daemon() -> None:
    daemons = Daemons(subprocess.run, time.monotonic() + TASK_TIMEOUT)
    pid = daemons.start(daemons.folder, ["sh", "-c", "echo wrong schema >&2; exit 1"])
    with pytest.raises(DaemonFailed, match=r"^in the sandbox: sh has ended: wrong schema$"):
        daemons.connect(pid, f"{daemons.folder}/socket")
    daemons.close()
    assert not Path(daemons.folder).exists()


def test_switch_that_ends() -> None:
    with running_sandbox(list(suites())[-1], NETWORK, ["web-1", "web-2"]) as (running, dummy, places):
        os.kill(running._chassis[places.chassis[0].name]._switch, signal.SIGKILL)
        with pytest.raises(DaemonFailed, match="ended"):
            list(running.wire.receive(time.monotonic() + 60))
