# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real chassis resolves next hops: a namespace in VLAN 7 behind a switch, and an address of the host itself."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import HopQuery, HopReply
from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT

MAC = "02:00:00:00:00:fe"
LINKS = f"""
    ip netns add router
    ip link add eth1 type veth peer name trunk
    ip link add access type veth peer name eth0 netns router address {MAC}
    for device in eth1 trunk access; do ip link set $device up; done
    ip -n router link set eth0 up
    ip -n router address add 192.0.2.254/24 dev eth0
    ip -n router address add 2001:db8::254/64 dev eth0 nodad
"""
BRIDGES = """
    add-br br-ex -- set Bridge br-ex datapath_type=netdev -- add-port br-ex eth1
    -- add-br switch -- set Bridge switch datapath_type=netdev -- add-port switch trunk -- add-port switch access tag=7
    -- set Open_vSwitch . external_ids:ovn-bridge-mappings=public:br-ex
"""


@pytest.fixture(name="host")
def _host(directory: Path, sb: Ovsdb) -> Iterator[IsolatedChassis]:
    host = IsolatedChassis(directory, sb, "h1")
    host.run("sh", "-ec", LINKS)
    yield host
    host.stop()


def configure(host: IsolatedChassis, command: str) -> None:
    host.run("ovs-vsctl", f"--db={host.ovs.unix}", f"--timeout={EVENT_TIMEOUT}", *command.split())


def ask(host: IsolatedChassis, *queries: HopQuery) -> list[HopReply]:
    observation = {"name": "uplinks", "arguments": {"queries": [query._asdict() for query in queries]}}
    result = host.module("internal_host_info", {"observe": [observation]})["observed"]["uplinks"]
    return [HopReply(**result["replies"][query.key]) for query in queries]


@pytest.mark.nightly
def test_vlans(host: IsolatedChassis) -> None:
    configure(host, BRIDGES)
    ipv4, ipv6 = HopQuery("public", 7, "192.0.2.254"), HopQuery("public", 7, "2001:db8::254")
    # The controller takes this chassis for the active gateway, but the Southbound no longer does.
    wrong_vlan = HopQuery("public", 8, "192.0.2.254", "cr-edge", "02:00:00:00:00:01", "192.0.2.1")
    answered = HopReply([MAC], ["eth1"])
    assert ask(host, ipv4, ipv6, wrong_vlan) == [answered, answered, HopReply([], ["eth1"], asked_as_router=False)]

    host.run("sh", "-ec", "ip address add 198.51.100.1/24 dev br-ex; ip link set br-ex up")
    configure(host, "set Port eth1 tag=9 -- set Port trunk tag=7")
    untagged, of_host = ask(host, ipv4._replace(vlan=9), HopQuery("public", 0, "198.51.100.1"))
    assert untagged == answered
    assert of_host.macs == [host.ovs.row("Interface", ["name", "==", "br-ex"])["mac_in_use"]]
