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
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .._base.errors import TaskError
from .._base.program.run import PATIENCE, Run, run_checked
from .._deploy.ovs.tunnels import peer
from .probe.switch import Bridges

NEIGHBORS = 4  # on each side, in a ring of all chassis by name
ROUNDS = 20  # a round has one packet of each large size, and a burst of small ones
BURST = 5
SIZES = 2  # large ones
_HELLOS = 5  # packets through every tunnel
_ECHOES = 5  # packets that each neighbor returns
# The kind of a packet is the last byte of its source MAC address.
_HELLO = 0
_SMALL = 1
_LARGE = 2  # and the next numbers for the other sizes
_REQUEST = 252
_REPLY = 253
_STAMP = 254
_UNCOUNTED = 255
_ETHERNET_HEADER = 14
_SMALLEST = 60  # bytes of a frame
_GENEVE_OPTION = 8  # bytes that OVN adds, and the test packets lack
_AT_ONCE = 200  # tunnels for one command: the kernel limits the size of a list of actions
_TYPE = "88b5"  # an EtherType for local experiments
_COOKIE = 0x6E6F7274 << 32  # the cookies of OVN have only 32 bits
_STAMPED = re.compile(r"duration=([\d.]+)s,.*\breg0=(\w+),.*\bdl_dst=([\w:]+)")
_COUNTED = re.compile(r"n_packets=(\d+),.*\bin_port=(\d+),dl_src=(?:\w\w:){5}(\w\w)")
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


def _read_database(run: Run, db: str) -> tuple[dict[str, str], list[Tunnel]]:
    """Return the keys that configure ovn-controller, and the tunnels that Open vSwitch can use."""
    command = ["ovs-vsctl", PATIENCE, f"--db={db}", "--format=json"]
    command += ["--", "--columns=external_ids", "list", "Open_vSwitch"]
    command += ["--", "--columns=name,external_ids", "list", "Port"]
    command += ["--", "--columns=name,ofport,type", "list", "Interface"]
    roots, ports, interfaces = (json.loads(line)["data"] for line in run_checked(run, command, TaskError).splitlines())
    keys = {}
    for (external_ids,) in roots:
        keys = _map(external_ids)
    peers = {name: peer(_map(external_ids)) for name, external_ids in ports}
    tunnels = []
    for name, ofport, tunnel_type in interfaces:
        if peers.get(name) and isinstance(ofport, int) and ofport > 0:
            tunnels.append(Tunnel(peers[name], ofport, tunnel_type))
    return keys, tunnels


def _map(value: list[Any]) -> dict[str, str]:
    """Return a map in the notation of OVSDB as a dictionary."""
    _tag, pairs = value
    return dict(pairs)


class TunnelTest:
    """The part of this chassis in one test.

    :param number: the same on all chassis, and another one for each test.
    """

    def __init__(self, run: Run, db: str, number: int) -> None:
        keys, self._tunnels = _read_database(run, db)
        self._run = run
        self._number = number
        self._bridge = keys.get("ovn-bridge", "br-int")
        self._cookie = f"cookie={_COOKIE + number:#x}"
        chosen = neighbors(keys.get("system-id", ""), (tunnel.peer for tunnel in self._tunnels))
        self._measured = [tunnel for tunnel in self._tunnels if tunnel.peer in chosen]

    def _ofctl(self, command: str, argument: str) -> str:
        return run_checked(self._run, [*_OFCTL, command, self._bridge, argument], TaskError)

    def _source(self, kind: int) -> str:
        return (b"\x02" + self._number.to_bytes(4, "big") + bytes([kind])).hex(":")

    def _stamp(self, ofport: int, seconds: int) -> str:
        """Return the action that records when a packet has come from a tunnel; with the port 0, when it has left."""
        return (
            f"learn(table=0,priority=1,{self._cookie},hard_timeout={seconds},"
            f"reg0={ofport},dl_src={self._source(_STAMP)},NXM_OF_ETH_DST[])"
        )

    def _frame(self, kind: int, turn: int, size: int = _SMALLEST) -> bytes:
        # the destination varies the path in the underlay
        return bytes.fromhex(f"0200000000{turn:02x}{self._source(kind).replace(':', '')}{_TYPE}").ljust(size, b"\0")

    def _send(self, tunnels: Sequence[Tunnel], kind: int, turn: int = 0, before: Sequence[str] = ()) -> None:
        frame = self._frame(kind, turn).hex()
        for start in range(0, len(tunnels), _AT_ONCE):
            outputs = [f"output:{tunnel.ofport}" for tunnel in tunnels[start : start + _AT_ONCE]]
            self._ofctl("packet-out", f"in_port=LOCAL,packet={frame},actions={','.join([*before, *outputs])}")

    def _flows(self, seconds: int) -> Iterator[str]:
        """Yield the flows that count, return and stamp the packets of this test."""
        # no logical network has the key 0
        common = f"{self._cookie},hard_timeout={seconds},priority=65535,tun_id=0,dl_type=0x{_TYPE}"

        def flow(tunnel: Tunnel, kind: int, action: str) -> str:
            return f"{common},in_port={tunnel.ofport},dl_src={self._source(kind)},actions={action}"

        for tunnel in self._tunnels:
            yield flow(tunnel, _HELLO, "drop")
        for tunnel in self._measured:
            for kind in range(_SMALL, _LARGE + SIZES):
                yield flow(tunnel, kind, "drop")
            yield flow(tunnel, _REQUEST, f"mod_dl_src:{self._source(_REPLY)},in_port")
            yield flow(tunnel, _REPLY, self._stamp(tunnel.ofport, seconds))

    def listen(self, seconds: int) -> dict[str, Any]:
        """Add the flows. Open vSwitch removes them after these seconds, if the test is interrupted."""
        flows = "\n".join(self._flows(seconds))
        if flows:
            run_checked(
                lambda command: self._run(command, data=flows), [*_OFCTL, "add-flows", self._bridge, "-"], TaskError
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
        # One by one: the userspace datapath loses the rest of a batch if its own host refuses one packet.
        with Bridges() as bridges:
            for tunnel in self._measured:
                for frame in self._measuring_frames(tunnel, mtus):
                    bridges.transmit({"bridge": self._bridge, "ofport": tunnel.ofport}, frame)
        sent = {}
        for name, tunnels in Counter(tunnel.peer for tunnel in self._measured).items():
            sent[name] = {"small": tunnels * ROUNDS * BURST, "large": tunnels * ROUNDS}
        return {"sent": sent, "mtus": list(mtus)}

    def _measuring_frames(self, tunnel: Tunnel, mtus: Sequence[int]) -> Iterator[bytes]:
        headers = _ETHERNET_HEADER
        if tunnel.type == "geneve":
            headers += _GENEVE_OPTION
        for turn in range(ROUNDS):
            yield from [self._frame(_SMALL, turn)] * BURST
            for kind, mtu in enumerate(mtus, _LARGE):
                yield self._frame(kind, turn, headers + mtu)

    def read(self) -> dict[str, Any]:
        """Return what has arrived, and remove the flows."""
        try:
            # the first pass over the counters of the datapath may have begun before the last packet
            for dummy in range(2):
                run_checked(self._run, ["ovs-appctl", "--timeout=20", "revalidator/wait"], TaskError)
            flows = self._ofctl("dump-flows", f"table=0,{self._cookie}/-1")
        finally:
            self._ofctl("del-flows", f"table=0,{self._cookie}/-1")
        peers = {tunnel.ofport: tunnel.peer for tunnel in self._tunnels}
        counts = _count_packets(flows, peers)
        arrived = {}
        for name, by_kind in counts.items():
            if _SMALL in by_kind:  # only neighbors have this flow
                arrived[name] = {"small": by_kind[_SMALL], "large": [by_kind[_LARGE + size] for size in range(SIZES)]}
        return {
            "counted": len(counts),
            "silent": sorted(name for name, by_kind in counts.items() if not any(by_kind.values())),
            "arrived": arrived,
            "round_trip_ms": _round_trips(flows, peers),
        }


def _count_packets(flows: str, peers: Mapping[int, str]) -> dict[str, Counter[int]]:
    """Return how many packets of each kind have arrived from each peer.

    :param peers: by OpenFlow port.
    """
    counts: dict[str, Counter[int]] = {}
    for packets, port, kind in _COUNTED.findall(flows):
        if int(port) in peers:
            by_kind = counts.setdefault(peers[int(port)], Counter())
            by_kind[int(kind, 16)] += int(packets)
    return counts


def _round_trips(flows: str, peers: Mapping[int, str]) -> dict[str, int]:
    """Return the shortest round-trip time to each peer that has returned a packet.

    Longer ones can be due to the load of the hosts.
    """
    ages = {(int(port, 16), packet): float(age) for age, port, packet in _STAMPED.findall(flows)}
    times: dict[str, list[float]] = {}
    for (port, packet), age in ages.items():
        if port in peers and (0, packet) in ages:
            times.setdefault(peers[port], []).append(ages[0, packet] - age)
    return {name: max(round(1000 * min(seconds)), 0) for name, seconds in times.items()}
