# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Many chassis in one process.

Each follows the Southbound over a connection of its own, and reports the newest configuration, but installs no flows.

The standard input is a JSON list: the hosts and ports of the servers; for each network the uuids of its datapaths and
groups of datapaths; and the number of chassis. The chassis use the networks in turn, or read everything if there are
none. The program prints a line of JSON when all chassis have read their part of the database, and when all have
reported a new configuration.
"""

from __future__ import annotations

import asyncio
import json
import re
import sys
import time
from collections import Counter
from typing import Any

# What ovn-controller reads of the networks that it needs, with the columns that select it, and what it reads always.
PARTS = {
    "Port_Binding": ["datapath"],
    "Logical_Flow": ["logical_datapath", "logical_dp_group"],
    "Multicast_Group": ["datapath"],
    "MAC_Binding": ["datapath"],
}
WHOLE = (
    "Datapath_Binding",
    "Chassis",
    "Encap",
    "Port_Group",
    "Address_Set",
    "DHCP_Options",
    "DHCPv6_Options",
    "DNS",
    "Meter",
    "Logical_DP_Group",
    "Load_Balancer",
    "BFD",
)
PROBE, READ, WRITTEN = b'"method":"echo"', b'"result":["read"]', b'"count":1'
EVENT = re.compile(rb'"nb_cfg":(\d+)[,}]|' + b"|".join(map(re.escape, (PROBE, READ, WRITTEN))))


class Chassis(asyncio.Protocol):
    """A chassis, which connects again if it loses its server."""

    def __init__(self, site: Site, number: int) -> None:
        self.site, self.name = site, f"light{number}"
        self.remote = number
        self.state: int | None = None
        self.number = -1

    async def connect(self) -> None:
        """Connect to the next server that accepts."""
        while True:
            host, port = self.site.remotes[self.remote % len(self.site.remotes)]
            try:
                await asyncio.get_running_loop().create_connection(lambda: self, host, port)
                return
            except OSError:
                self.remote += 1
                await asyncio.sleep(1)

    def connection_made(self, transport: Any) -> None:
        """Ask for the own part of the database."""
        self.transport = transport
        self.ready, self.writing, self.rest, self.sent, self.reported = False, False, b"", 0, -1
        networks = self.site.networks
        own = networks[int(self.name[5:]) % len(networks)] if networks else {}
        tables: dict[str, Any] = {name: [{"where": [True]}] for name in WHOLE}
        for table, columns in PARTS.items():
            tables[table] = [
                {
                    "where": [
                        [column, "==", ["uuid", one]] for column in columns for one in own.get(column, own["datapath"])
                    ]
                    if own
                    else [True]
                }
            ]
        self.send("monitor_cond", ["OVN_Southbound", "parts", tables])
        self.send("monitor_cond", ["OVN_Southbound", "global", {"SB_Global": [{"columns": ["nb_cfg"]}]}])
        self.send("echo", ["read"])

    def send(self, method: str, parameters: list[Any]) -> None:
        """Send a request."""
        self.sent += 1
        self.transport.write(json.dumps({"id": self.sent, "method": method, "params": parameters}).encode())

    def data_received(self, data: bytes) -> None:
        """Find what a chassis must react to, also where it is spread over two reads, and skip everything else."""
        text, end = self.rest + data, 0
        for event in EVENT.finditer(text):
            end = event.end()
            if event[0] == PROBE:
                self.transport.write(b'{"id":"echo","result":[],"error":null}')
            elif event[0] == READ:
                self.ready = True
            elif event[0] == WRITTEN:
                self.writing = False
            else:
                self.number = int(event[1])
        self.rest = text[max(end, len(text) - 100) :]
        # One write at a time, like ovn-controller: a cluster may carry out two of them in another order.
        if self.number > self.reported and not self.writing:
            self.writing, self.reported = True, self.number
            where, row = [["name", "==", self.name]], {"nb_cfg": self.number}
            self.send(
                "transact", ["OVN_Southbound", {"op": "update", "table": "Chassis_Private", "where": where, "row": row}]
            )
        self.site.note(self, self.number if self.ready else None)

    def connection_lost(self, exc: Exception | None) -> None:
        """Connect to another server."""
        self.remote += 1
        self.site.note(self, None)
        self.site.tasks.append(asyncio.ensure_future(self.connect()))


class Site:
    """All chassis of this process."""

    def __init__(self, remotes: list[tuple[str, int]], networks: list[dict[str, list[str]]], count: int) -> None:
        self.remotes, self.networks = remotes, networks
        self.chassis = [Chassis(self, number) for number in range(count)]
        self.tasks: list[asyncio.Future[None]] = []
        self.states = Counter({None: count})

    def note(self, chassis: Chassis, state: int | None) -> None:
        """Record the configuration of a chassis, or that it has not read its part yet.

        When the last one has the same as all others, print it.
        """
        if state == chassis.state:
            return
        self.states[chassis.state] -= 1
        self.states[state] += 1
        chassis.state = state
        if state is not None and self.states[state] == len(self.chassis):
            print(json.dumps({"number": state, "at": time.time()}), flush=True)


async def main() -> None:
    """Run until the process is stopped."""
    site = Site(*json.load(sys.stdin))
    await asyncio.gather(*(one.connect() for one in site.chassis))
    await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(main())
