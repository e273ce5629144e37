# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the tunnels that no packet crosses.

Each chassis adds flows that count and drop only the packets of this test, so other traffic does not change the result.
Then all chassis send, and then each one reads its flows.
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ..._base.errors import TaskError
from ..._base.program.run import Run, run_checked

# The kind of a packet is the last byte of its source MAC address.
_HELLO = 0
_UNCOUNTED = 255
_HELLOS = 5  # packets through every tunnel
_SMALLEST = 60  # bytes of a frame
_AT_ONCE = 200  # tunnels for one command: the kernel limits the size of a list of actions
_TYPE = "88b5"  # an EtherType for local experiments
_COOKIE = 0x6E6F7274 << 32  # the cookies of OVN have only 32 bits
_COUNTED = re.compile(r"n_packets=(\d+),.*\bidle_age=(\d+),.*\bin_port=(\d+),dl_src=(?:\w\w:){5}(\w\w)")
_OFCTL = ["ovs-ofctl", "--timeout=20", "--no-names"]


class Tunnel(NamedTuple):
    """A tunnel port of the integration bridge."""

    peer: str
    ofport: int
    type: str


class Count(NamedTuple):
    """The packets of one kind that have arrived through a tunnel.

    :param idle: seconds since the last one.
    """

    peer: str
    kind: int
    packets: int
    idle: int


def silent(counts: Sequence[Count], seconds: float = math.inf) -> list[str]:
    """Return the chassis from which no packet has arrived in the last seconds, through any tunnel."""
    heard = {count.peer for count in counts if count.packets and count.idle <= seconds}
    return sorted({count.peer for count in counts} - heard)


class TunnelProbes:
    """The part of this chassis in one test.

    :param number: the same on all chassis. Tests with different numbers do not affect each other.
    """

    def __init__(self, run: Run, bridge: str, tunnels: Sequence[Tunnel], number: int) -> None:
        self._run = run
        self._bridge = bridge
        self._tunnels = tunnels
        self._number = number
        self._cookie = f"cookie={_COOKIE + number:#x}"

    def listen(self, seconds: int) -> None:
        """Add the flows, with their counters at zero. Open vSwitch removes them after these seconds."""
        flows = "\n".join(self._flows(seconds))
        if flows:
            run_checked(
                lambda command: self._run(command, data=flows), [*_OFCTL, "add-flows", self._bridge, "-"], TaskError
            )
        # the userspace datapath drops the first packet to a host, and sends an ARP request instead
        self._send(self._tunnels, _UNCOUNTED)

    def send_hellos(self) -> None:
        """Send a few packets through every tunnel."""
        for turn in range(_HELLOS):
            self._send(self._tunnels, _HELLO, turn)

    def dump_flows(self) -> str:
        """Return the flows of this test, with current counters."""
        # the first pass over the counters of the datapath may have begun before the last packet
        for dummy in range(2):
            run_checked(self._run, ["ovs-appctl", "--timeout=20", "revalidator/wait"], TaskError)
        return self._ofctl("dump-flows", f"table=0,{self._cookie}/-1")

    def counts(self, flows: str) -> list[Count]:
        """Return the counters in the result of `dump_flows`."""
        peers = {tunnel.ofport: tunnel.peer for tunnel in self._tunnels}
        counts = []
        for packets, idle, port, kind in _COUNTED.findall(flows):
            if int(port) in peers:
                counts.append(Count(peers[int(port)], int(kind, 16), int(packets), int(idle)))
        return counts

    def _flows(self, seconds: int) -> Iterator[str]:
        for tunnel in self._tunnels:
            yield self._flow(tunnel, _HELLO, "drop", seconds)

    def _flow(self, tunnel: Tunnel, kind: int, action: str, seconds: int) -> str:
        # no logical network has the key 0
        match = f"tun_id=0,dl_type=0x{_TYPE},in_port={tunnel.ofport},dl_src={self._source(kind)}"
        return f"{self._cookie},hard_timeout={seconds},priority=65535,{match},actions={action}"

    def _ofctl(self, command: str, argument: str) -> str:
        return run_checked(self._run, [*_OFCTL, command, self._bridge, argument], TaskError)

    def _source(self, kind: int) -> str:
        return (b"\x02" + self._number.to_bytes(4, "big") + bytes([kind])).hex(":")

    def _frame(self, kind: int, turn: int, size: int = _SMALLEST) -> bytes:
        # the destination varies the path in the underlay
        return bytes.fromhex(f"0200000000{turn:02x}{self._source(kind).replace(':', '')}{_TYPE}").ljust(size, b"\0")

    def _send(self, tunnels: Sequence[Tunnel], kind: int, turn: int = 0, before: Sequence[str] = ()) -> None:
        frame = self._frame(kind, turn).hex()
        for start in range(0, len(tunnels), _AT_ONCE):
            outputs = [f"output:{tunnel.ofport}" for tunnel in tunnels[start : start + _AT_ONCE]]
            self._ofctl("packet-out", f"in_port=LOCAL,packet={frame},actions={','.join([*before, *outputs])}")
