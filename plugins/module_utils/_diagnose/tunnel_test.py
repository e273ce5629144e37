# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Count the test packets that cross the tunnels between chassis.

Each chassis adds flows that count and drop only the packets of this test, so other traffic does not change the result.
Then all chassis send, and then each one reads and removes its flows. Every tunnel gets a few packets. Only the tunnels
to a few neighbors get enough to measure loss, and large ones, so that the cost of a chassis hardly grows with the site.

These neighbors also return some packets. Open vSwitch learns a flow, a stamp, when such a packet leaves, and another
when it returns. Their ages differ by the round-trip time.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from .._base.errors import OvsdbError
from .._base.program.run import PATIENCE, Run, run_checked
from .._deploy.ovs.tunnels import peer

NEIGHBORS = 4  # on each side, in a ring of all chassis by name
ROUNDS, BURST = 20, 5  # a round has one packet of each large size, and a burst of small ones
SIZES = 2  # large ones
_HELLOS = 5  # packets through every tunnel
_ECHOES = 5  # packets that each neighbor returns
# the last byte of the source MAC address
_HELLO, _SMALL, _LARGE, _REQUEST, _REPLY, _STAMP, _UNCOUNTED = (0, 1, 2, 252, 253, 254, 255)
_AT_ONCE = 200  # tunnels for one command: the kernel limits the size of a list of actions
_TYPE = "88b5"  # an EtherType for local experiments
_COOKIE = 0x6E6F7274 << 32  # the cookies of OVN have only 32 bits
_STAMPED = re.compile(r"duration=([\d.]+)s,.*\breg0=(\w+),.*\bdl_dst=([\w:]+)")
_OFCTL = ["ovs-ofctl", "--timeout=20", "--no-names"]


class Tunnel(NamedTuple):
    """A tunnel port of the integration bridge."""

    peer: str
    ofport: int
    type: str


def neighbors(own: str, peers: Iterable[str]) -> set[str]:
    """Return the chassis to which loss is measured. Two chassis with the same peers choose each other."""
    ring = sorted({own, *peers})
    place = ring.index(own)
    return {ring[(place + step) % len(ring)] for step in range(-NEIGHBORS, NEIGHBORS + 1)} - {own}


class TunnelTest:
    """The part of this chassis in one test.

    :param number: the same on all chassis, and another one for each test.
    """

    def __init__(self, run: Run, db: str, number: int) -> None:
        self._run, self._number = run, number
        tables = {"Open_vSwitch": "external_ids", "Port": "name,external_ids", "Interface": "name,ofport,type"}
        command = ["ovs-vsctl", PATIENCE, f"--db={db}", "--format=json"]
        command += [word for table, columns in tables.items() for word in ("--", f"--columns={columns}", "list", table)]
        root, ports, interfaces = (
            json.loads(line)["data"] for line in run_checked(run, command, OvsdbError).splitlines()
        )
        keys = {key: value for row in root for key, value in row[0][1]}
        peers = {name: peer(dict(ids[1])) for name, ids in ports}
        self._bridge = keys.get("ovn-bridge", "br-int")
        self._cookie = f"cookie={_COOKIE + number:#x}"
        self._tunnels = [
            Tunnel(peers[name], port, kind)
            for name, port, kind in interfaces
            if peers.get(name) and isinstance(port, int) and port > 0
        ]
        chosen = neighbors(keys.get("system-id", ""), (one.peer for one in self._tunnels))
        self._measured = [one for one in self._tunnels if one.peer in chosen]

    def _source(self, kind: int) -> str:
        return (b"\x02" + self._number.to_bytes(4, "big") + bytes([kind])).hex(":")

    def _stamp(self, ofport: int, seconds: int) -> str:
        """Return the action that records when a packet has come from a tunnel; with the port 0, when it has left."""
        return f"learn(table=0,priority=1,{self._cookie},hard_timeout={seconds},reg0={ofport},dl_src={self._source(_STAMP)},NXM_OF_ETH_DST[])"

    def _send(
        self, tunnels: Sequence[Tunnel], kind: int, turn: int = 0, size: int = 60, before: Sequence[str] = ()
    ) -> None:
        # the destination varies the path in the underlay
        frame = f"0200000000{turn:02x}{self._source(kind).replace(':', '')}{_TYPE}".ljust(2 * size, "0")
        for start in range(0, len(tunnels), _AT_ONCE):
            actions = ",".join([*before, *(f"output:{one.ofport}" for one in tunnels[start : start + _AT_ONCE])])
            run_checked(
                self._run,
                [*_OFCTL, "packet-out", self._bridge, f"in_port=LOCAL,packet={frame},actions={actions}"],
                OvsdbError,
            )

    def listen(self, seconds: int) -> dict[str, Any]:
        """Add the flows. Open vSwitch removes them after these seconds, if the test is interrupted."""
        actions = {(one, _HELLO): "drop" for one in self._tunnels}
        for one in self._measured:
            actions |= {(one, kind): "drop" for kind in range(_SMALL, _LARGE + SIZES)}
            actions |= {
                (one, _REQUEST): f"mod_dl_src:{self._source(_REPLY)},in_port",
                (one, _REPLY): self._stamp(one.ofport, seconds),
            }
        # no logical network has the key 0
        common = f"{self._cookie},hard_timeout={seconds},priority=65535,tun_id=0,dl_type=0x{_TYPE}"
        flows = "\n".join(
            f"{common},in_port={one.ofport},dl_src={self._source(kind)},actions={action}"
            for (one, kind), action in actions.items()
        )
        if flows:
            run_checked(
                lambda command: self._run(command, data=flows), [*_OFCTL, "add-flows", self._bridge, "-"], OvsdbError
            )
        # the userspace datapath drops the first packet to a host, and sends an ARP request instead
        self._send(self._tunnels, _UNCOUNTED)
        return {}

    def send(self, mtus: Sequence[int], seconds: int) -> dict[str, Any]:
        """Send the packets, the large ones as workloads with these MTUs do. The stamps expire after these seconds."""
        for turn in range(_ECHOES):
            self._send(self._measured, _REQUEST, turn, before=[self._stamp(0, seconds)])
        for turn in range(_HELLOS):
            self._send(self._tunnels, _HELLO, turn)
        for turn in range(ROUNDS):
            self._send(self._measured * BURST, _SMALL, turn)
        for kind, mtu in enumerate(mtus, _LARGE):
            for turn in range(ROUNDS):
                for geneve in (True, False):  # the test packets lack OVN's Geneve option of 8 bytes
                    self._send(
                        [one for one in self._measured if (one.type == "geneve") == geneve],
                        kind,
                        turn,
                        14 + mtu + 8 * geneve,
                    )
        peers = [one.peer for one in self._measured]
        return {
            "sent": {
                name: {"small": peers.count(name) * ROUNDS * BURST, "large": peers.count(name) * ROUNDS}
                for name in peers
            },
            "mtus": list(mtus),
        }

    def read(self) -> dict[str, Any]:
        """Return what has arrived, and remove the flows."""
        try:
            # the first pass over the counters of the datapath may have begun before the last packet
            for dummy in range(2):
                run_checked(self._run, ["ovs-appctl", "--timeout=20", "revalidator/wait"], OvsdbError)
            flows = run_checked(
                self._run, [*_OFCTL, "dump-flows", self._bridge, f"table=0,{self._cookie}/-1"], OvsdbError
            )
        finally:
            run_checked(self._run, [*_OFCTL, "del-flows", self._bridge, f"table=0,{self._cookie}/-1"], OvsdbError)
        peers = {one.ofport: one.peer for one in self._tunnels}
        counts: dict[str, dict[int, int]] = {}
        for packets, port, kind in re.findall(r"n_packets=(\d+),.*\bin_port=(\d+),dl_src=(?:\w\w:){5}(\w\w)", flows):
            if int(port) in peers:
                own = counts.setdefault(peers[int(port)], {})
                own[int(kind, 16)] = own.get(int(kind, 16), 0) + int(packets)
        return {
            "counted": len(counts),
            "silent": sorted(name for name, own in counts.items() if not any(own.values())),
            "arrived": {
                name: {"small": own[_SMALL], "large": [own.get(_LARGE + size, 0) for size in range(SIZES)]}
                for name, own in counts.items()
                if _SMALL in own
            },
            "round_trip_ms": _round_trips(flows, peers),
        }


def _round_trips(flows: str, peers: Mapping[int, str]) -> dict[str, int]:
    """Return the shortest round-trip time to each peer that has returned a packet.

    Longer ones can be due to the load of the hosts.
    """
    ages = {(int(port, 16), packet): float(age) for age, port, packet in _STAMPED.findall(flows)}
    times: dict[str, list[float]] = {}
    for (port, packet), age in ages.items():
        if port in peers and (0, packet) in ages:
            times.setdefault(peers[port], []).append(ages[0, packet] - age)
    return {name: max(round(1000 * min(own)), 0) for name, own in times.items()}
