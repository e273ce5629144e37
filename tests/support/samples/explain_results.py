# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Constructors for the results of modules that the playbook explain reads.

The workloads a and b are on the chassis h1 and h2. Packets, places and findings are written by the code of the modules.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.finding import to_finding
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.places import ListenPoint
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import (
    Checksum,
    PacketKind,
    PacketRole,
    PlaceKind,
    SeenPacket,
    SeenResolution,
    TunnelHeader,
    Unreachable,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Fault

Result = dict[str, Any]
ADDRESSES = {"a": "10.1.0.11", "b": "10.1.0.12", "h1": "192.0.2.1", "h2": "192.0.2.2"}
MACS = {"a": "02:00:00:00:00:01", "b": "02:00:00:00:00:02"}
PORTS = {"h1": "a", "h2": "b"}
FIRST_NUMBER = 16


def path_info(**changes: Any) -> Result:
    """Return the result of path_info for a TCP connection from a to b."""
    packet = {
        "inport": "a",
        "protocol": "tcp",
        "source": ADDRESSES["a"],
        "destination": ADDRESSES["b"],
        "source_mac": MACS["a"],
        "destination_mac": MACS["b"],
        "destination_port": 80,
        "vlan": None,
    }
    sender = {
        "logical_port": "a",
        "type": "",
        "chassis": "h1",
        "parent_port": None,
        "tag": None,
        "external_ids": {},
        "requested_chassis": [],
        "ha_chassis": [],
    }
    chassis = [
        {"name": name, "interfaces": [port], "networks": {}, "encaps": [{"ip": ADDRESSES[name]}]}
        for name, port in PORTS.items()
    ]
    return {
        **{key: [] for key in ("exits", "entrances", "crossings", "via", "qos", "faults", "fine")},
        **dict.fromkeys(("cause", "connects", "balancer")),
        "question": "a -> b",
        "trace": {"packet": packet, "nat": []},
        "ports": [sender],
        "receivers": [{"port": "b", "chassis": "h2", "address": ADDRESSES["b"], "online": None}],
        "hosts": {port: {"address": ADDRESSES[port], "mac": mac} for port, mac in MACS.items()},
        "chassis": chassis,
        **changes,
    }


def link(**changes: Any) -> Result:
    """Return an element of `exits` or `entrances`."""
    return {
        **dict.fromkeys(("vlan", "router_port", "next_hop", "next_hop_mac")),
        "network": "public",
        "chassis": "h1",
        "bridge": "br-ex",
        "port": "net",
        "source": "192.0.2.20",
        "mac": MACS["a"],
        "static": False,
        "inside_host": False,
        **changes,
    }


def controller_info(*findings: Fault, **more: Any) -> Result:
    """Return the result of controller_info."""
    return {"findings": [to_finding(finding) for finding in findings], **more}


def seen_packet(kind: PacketKind, inbound: bool, **changes: Any) -> SeenPacket:
    """Return a small request from a to b, or a reply."""
    source, destination = ("a", "b") if kind is PacketKind.REQUEST else ("b", "a")
    packet = SeenPacket(
        role=PacketRole.SMALL,
        number=FIRST_NUMBER,
        kind=kind,
        mtu=0,
        unreachable=Unreachable.NOTHING,
        inbound=inbound,
        time=0,
        source=ADDRESSES[source],
        destination=ADDRESSES[destination],
        source_mac=MACS[source],
        destination_mac=MACS[destination],
        protocol=6,
        ports=None,
        vlan=None,
        checksum=Checksum.RIGHT,
        tunnel=None,
    )
    return replace(packet, **changes)


def place(
    kind: PlaceKind,
    name: str,
    packets: Sequence[SeenPacket] = (),
    resolutions: Sequence[SeenResolution] = (),
    **changes: Any,
) -> Result:
    """Return an element of `places` or `tunnels`. The interface of a workload has the name of its port."""
    bridge = "br-ex" if kind is PlaceKind.PHYSICAL else "br-int"
    interface = {"name": name, "type": "", "bridge": bridge, "mtu": 1400, "external_ids": {"iface-id": name}}
    point = ListenPoint(kind, interface, None, packets=dict(enumerate(packets)), resolutions=list(resolutions))
    return {**point.to_result(), "observed": True, "traces": {}, **changes}


class Hop(NamedTuple):
    """A packet passes the workload or the underlay of a chassis, to Open vSwitch or from it."""

    chassis: str
    place: PlaceKind
    kind: PacketKind
    inbound: bool


def packet_tests(*journeys: Sequence[Hop], clock: float = 0) -> dict[str, Result]:
    """Return the results of internal_packet_test by chassis, with one small packet for each journey.

    :param clock: the error of the clock of h2.
    """
    tests = {}
    for chassis, port in PORTS.items():
        start = clock if chassis == "h2" else 0
        tests[chassis] = {
            "answered": False if chassis == "h1" else None,
            "places": [place(PlaceKind.WORKLOAD, port, _packets_at(chassis, PlaceKind.WORKLOAD, journeys, start))],
            "tunnels": [place(PlaceKind.UNDERLAY, "", _packets_at(chassis, PlaceKind.UNDERLAY, journeys, start))],
            "workloads": {},
            "own": [],
            "replied": False,
            "size": 0,
            "watched": 0,
            "limited": 0,
            "userspace": False,
            "wrong_checksums": False,
            "ended": 5,
        }
    return tests


def _packets_at(chassis: str, kind: PlaceKind, journeys: Sequence[Sequence[Hop]], start: float) -> list[SeenPacket]:
    packets = []
    for number, journey in enumerate(journeys, FIRST_NUMBER):
        for step, hop in enumerate(journey):
            if hop.chassis == chassis and hop.place is kind:
                time = start + step / 1000
                packets.append(seen_packet(hop.kind, hop.inbound, number=number, time=time, tunnel=_tunnel(hop)))
    return packets


def _tunnel(hop: Hop) -> TunnelHeader | None:
    if hop.place is not PlaceKind.UNDERLAY:
        return None
    source, destination = ("h1", "h2") if hop.kind is PacketKind.REQUEST else ("h2", "h1")
    return TunnelHeader(ADDRESSES[source], ADDRESSES[destination], port=6081, key=1, option="")
