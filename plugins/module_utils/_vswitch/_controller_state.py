# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what the databases and the daemons of this host say about its chassis."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import closing
from typing import Any

from .._ovsdb._client import Client
from .._ovsdb._connection import Tls
from .._program._run import Run
from . import _controller_status, _mtu, _tunnels
from ._host import open_vswitch

TIMEOUT = "--timeout=5"  # for each command


def read(run: Run, params: Mapping[str, Any], tls: Tls | None, release: str) -> _controller_status.Status:
    """Return the state of the chassis, from which C<_controller_status> finds its problems.

    :param release: the OVN release on this host.
    """
    with open_vswitch(params) as client:
        status = _controller_status.local_status(client)
    keys = status["external_ids"]
    status.update(_daemons(run, keys.get("ovn-bridge", "br-int")), release=release)
    remotes = _controller_status.southbound_remotes(keys)
    status["encaps_by_ip"] = []
    if remotes and status["connection"] == "connected":
        with closing(Client("OVN_Southbound", remotes, tls, min(params["timeout"], 10), leader_only=False)) as client:
            status.update(_controller_status.southbound_status(client, keys))
    return status


def _daemons(run: Run, bridge: str) -> dict[str, Any]:
    """Return what ovn-controller and ovs-vswitchd report."""
    _rc, connection, silence = run(["ovn-appctl", TIMEOUT, "-t", "ovn-controller", "connection-status"])
    _rc, memory, _err = run(["ovs-appctl", TIMEOUT, "memory/show"])
    _rc, flows, _err = run(["ovs-ofctl", TIMEOUT, "dump-aggregate", bridge])
    return {
        "connection": connection.strip() or f"ovn-controller does not respond: {silence.strip()}",
        "controllers": _controller_status.number("ofconns:", memory),
        "flows": _controller_status.number("flow_count=", flows),
    }


def mtu(run: Run, status: Mapping[str, Any]) -> dict[str, Any] | None:
    """Return the MTU of the underlay and of workloads."""
    encaps = _controller_status.configured_encaps(status["external_ids"])
    _rc, addresses, _err = run(["ip", "-json", "address", "show"])
    ips = {encap["ip"] for encap in encaps}
    found = _mtu.limits(addresses, [encap["type"] for encap in encaps], ips, _tunnels.encrypted(status["interfaces"]))
    workloads = [one for one in status["interfaces"] if "iface-id" in one["external_ids"] and one["mtu"]]
    return found and {**found, "too_large": sorted(one["name"] for one in workloads if one["mtu"] > found["workloads"])}
