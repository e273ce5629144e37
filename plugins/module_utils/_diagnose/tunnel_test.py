# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the loss, the MTU and the round-trip time of tunnels, in addition to the probes of `tunnel_probes.py`.

Every tunnel gets a few packets. Only the tunnels to a few neighbors get enough to measure loss, and large ones, so that
the cost of a chassis hardly grows with the site.

These neighbors also return some packets. Open vSwitch learns a flow, a stamp, when such a packet leaves, and another
when it returns. Their ages differ by the round-trip time.
"""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from .._base.errors import TaskError
from .._base.program.run import PATIENCE, Run, run_checked
from .._deploy.ovs.tunnel_probes import Tunnel, TunnelProbes, silent
from .._deploy.ovs.tunnels import peer
from .probe.switch import Bridges

NEIGHBORS = 4  # on each side, in a ring of all chassis by name
ROUNDS = 20  # a round has one packet of each large size, and a burst of small ones
BURST = 5
SIZES = 2  # large ones
_ECHOES = 5  # packets that each neighbor returns
# Further kinds of packets.
_SMALL = 1
_LARGE = 2  # and the next numbers for the other sizes
_REQUEST = 252
_REPLY = 253
_STAMP = 254
_ETHERNET_HEADER = 14
_GENEVE_OPTION = 8  # bytes that OVN adds, and the test packets lack
_STAMPED = re.compile(r"duration=([\d.]+)s,.*\breg0=(\w+),.*\bdl_dst=([\w:]+)")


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


class TunnelTest(TunnelProbes):
    """The part of this chassis in the test of the `health` playbook."""

    def __init__(self, run: Run, db: str, number: int) -> None:
        keys, tunnels = _read_database(run, db)
        super().__init__(run, keys.get("ovn-bridge", "br-int"), tunnels, number)
        chosen = neighbors(keys.get("system-id", ""), (tunnel.peer for tunnel in self._tunnels))
        self._measured = [tunnel for tunnel in self._tunnels if tunnel.peer in chosen]

    def _stamp(self, ofport: int, seconds: int) -> str:
        """Return the action that records when a packet has come from a tunnel; with the port 0, when it has left."""
        return (
            f"learn(table=0,priority=1,{self._cookie},hard_timeout={seconds},"
            f"reg0={ofport},dl_src={self._source(_STAMP)},NXM_OF_ETH_DST[])"
        )

    def _flows(self, seconds: int) -> Iterator[str]:
        """Yield the flows that count, return and stamp the packets of this test."""
        yield from super()._flows(seconds)
        for tunnel in self._measured:
            for kind in range(_SMALL, _LARGE + SIZES):
                yield self._flow(tunnel, kind, "drop", seconds)
            yield self._flow(tunnel, _REQUEST, f"mod_dl_src:{self._source(_REPLY)},in_port", seconds)
            yield self._flow(tunnel, _REPLY, self._stamp(tunnel.ofport, seconds), seconds)

    def send(self, mtus: Sequence[int], seconds: int) -> dict[str, Any]:
        """Send the packets, the large ones as workloads with these MTUs do. The stamps expire after these seconds."""
        for turn in range(_ECHOES):
            self._send(self._measured, _REQUEST, turn, before=[self._stamp(0, seconds)])
        self.send_hellos()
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
            flows = self.dump_flows()
        finally:
            self._ofctl("del-flows", f"table=0,{self._cookie}/-1")
        counts = self.counts(flows)
        packets: dict[str, Counter[int]] = {}
        for count in counts:
            packets.setdefault(count.peer, Counter())[count.kind] += count.packets
        arrived = {}
        for name, by_kind in packets.items():
            if _SMALL in by_kind:  # only neighbors have this flow
                arrived[name] = {"small": by_kind[_SMALL], "large": [by_kind[_LARGE + size] for size in range(SIZES)]}
        return {
            "counted": len(packets),
            "silent": silent(counts),
            "arrived": arrived,
            "round_trip_ms": _round_trips(flows, {tunnel.ofport: tunnel.peer for tunnel in self._tunnels}),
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
    return {name: max(round(1000 * min(seconds)), 0) for name, seconds in times.items()}
