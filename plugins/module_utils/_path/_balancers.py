# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out why a load balancer does not forward a packet."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Optional

from .._addresses import split_endpoint
from .._ovsdb._client import Client, Select
from .._ovsdb._errors import few
from .._southbound._read import native_rows
from ._cause import Cause
from ._hops import Row, Way

_OFFLINE = Select("Service_Monitor", (("status", "==", "offline"),), ("ip", "port"))


def without_backend(row: Row, packet: Row) -> Cause:
    """Return the cause if a load balancer has no backend for a packet."""
    vip = _vip(row, packet) or packet["destination"]
    backends = row["row"]["vips"].get(vip, "")
    text = f"The load balancer {row['name']} has no living backend for {vip}."
    seen = f"Its health checks report no backend as online: {few(backends.split(','))}." if backends else "The address has no backends."
    return Cause("no_backend", text, seen, "Start the service on a backend, or correct the backends: northbound.ovn.load_balancer.")


def bypassed(southbound: Client, way: Way) -> Iterator[Cause]:
    """Yield the cause if a packet passes the load balancer of a router, which only works on the chassis of the gateway."""
    packet = way.traced["packet"]
    row = next((row for row in way.traced["rows"] if row["table"] == "Load_Balancer" and _vip(row, packet)), None)
    if row is None or way.traced["load_balancing"] or way.traced["verdict"] in ("dropped", "rejected"):
        return
    (monitors,) = native_rows(southbound, _OFFLINE)
    offline = {(monitor["ip"], str(monitor["port"])) for monitor in monitors}
    backends = row["row"]["vips"][_vip(row, packet)].split(",")
    if all(split_endpoint(backend) in offline for backend in backends if backend):
        yield without_backend(row, packet)
        return
    gateways = " and ".join(f"{port['logical_port']} ({port['chassis']})" for port in way.gateways)
    text = f"The load balancer {row['name']} does not forward packets of {way.sender}."
    seen = f"On a router, it only works on the chassis of the gateway {gateways}, and {way.sender} is on {way.ports[way.sender]['chassis']}."
    yield Cause("balancer_bypassed", text, seen, f"Add the switch of {way.sender} to its switches: northbound.ovn.load_balancer.")


def _vip(row: Row, packet: Row) -> Optional[str]:
    """Return the virtual address of a load balancer that a packet has as its destination."""
    port = str(packet["destination_port"]) if (row["row"]["protocol"] or "tcp") == packet["protocol"] else ""
    wanted = (packet["destination"], port), (packet["destination"], "")
    return next((vip for vip in row["row"]["vips"] if split_endpoint(vip) in wanted), None)
