# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what the databases and the daemons of this host say about its chassis, and find its faults."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Collection, Mapping
from contextlib import closing
from typing import Any

from ..._base.errors import ConnectFailed, InvalidValue, Timeout, TlsFailed
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.connection import Tls
from ..._base.program.run import PATIENCE, Run
from ..._ovn import mtu as _mtu
from ..._ovn.fault import Code, Fault
from ..ovs import controller_status, finding, liveness, tunnels
from ..ovs.controller_status import Status, number
from ..ovs.host import open_vswitch
from . import conntrack_limits, daemon_findings, interface_findings, openflow_settings, port_moves, uplink_findings

_CERTIFICATE = re.compile(r"\[SSL: \w*(?:CERTIFICATE|UNKNOWN_CA|DECRYPT_ERROR)\w*\] [^(;]*[^(; ]")


def read(run: Run, params: Mapping[str, Any], tls: Tls | None, release: str) -> Status:
    """Return the state of the chassis. A daemon that does not reply is part of the state.

    :param release: the OVN release on this host.
    """
    status: Status = {"external_ids": {}, "bridges": [], "interfaces": [], "ssl": [], "release": release}

    def database(seconds: int) -> liveness.DaemonReply:
        try:
            with open_vswitch({**params, "timeout": seconds}) as client:
                client.select(Select("Open_vSwitch", (), ("cur_cfg",)))  # all interfaces may take longer
                client.deadline = time.monotonic() + params["timeout"]
                status.update(controller_status.local_status(client))
        except (ConnectFailed, Timeout) as e:
            if e.details == "Permission denied":
                raise
            return liveness.DaemonReply(liveness.STOPPED, e.message.partition(";")[0])
        return liveness.DaemonReply("", "")

    ovsdb = liveness.ask(f"{liveness.directory('ovsdb-server')}/ovsdb-server.pid", database)
    vswitchd, controller = (
        liveness.control(run, "ovs-vswitchd", "memory/show"),
        liveness.control(run, "ovn-controller", "connection-status"),
    )
    status["daemons"] = {"ovsdb-server": ovsdb, "ovs-vswitchd": vswitchd, "ovn-controller": controller}
    status["connection"] = (
        f"ovn-controller does not respond: {controller.text}" if controller.fault else controller.text
    )
    status["paused"] = not controller.fault and liveness.control(run, "ovn-controller", "debug/status").text == "paused"
    status.update(controllers=number("ofconns:", vswitchd.text), flows=0, bridge_error="", without_flows=0)
    if not vswitchd.fault:
        status.update(_flows(run, status))
    return {**status, **_southbound(status, params, tls)}


def _flows(run: Run, status: Status) -> Status:
    """Count the flows, and the ports without one in table 0, where all packets begin.

    New ports can lack theirs for a moment.
    """
    bridge = controller_status.integration_bridge(status["external_ids"])
    code, total, error = run(["ovs-ofctl", PATIENCE, "dump-aggregate", bridge])
    if code:
        return {"bridge_error": error.strip().rpartition("\n")[2] or "ovs-ofctl got no reply"}
    own = [one for one in status["interfaces"] if one["bridge"] == bridge and (one["ofport"] or 0) > 0]
    ports = {
        one["ofport"] for one in own if tunnels.peer(one["port"]) or one["external_ids"].get("ovn-installed") == "true"
    }
    flows, missing = number("flow_count=", total), 0
    for pause in (0, 1) if flows and ports else ():
        time.sleep(pause)  # before the second look, so that ovn-controller can install the flows of new ports
        code, first, _err = run(["ovs-ofctl", PATIENCE, "--no-names", "--no-stats", "dump-flows", bridge, "table=0"])
        missing = len(ports - {int(port) for port in re.findall(r"\bin_port=(\d+)\S* actions=(?!drop)", first)})
        if code or 2 * missing <= len(ports):
            return {"flows": flows}
    return {"flows": flows, "without_flows": missing}


def _southbound(status: Status, params: Mapping[str, Any], tls: Tls | None) -> Status:
    """Return the rows of this chassis. If ovn-controller is not connected, a short attempt shows the reason."""
    keys, connected = status["external_ids"], status["connection"] == "connected"
    found: Status = {"encaps_by_ip": [], "southbound_error": "", "refused": False}
    remotes = controller_status.southbound_remotes(keys)
    if not remotes or status["daemons"]["ovn-controller"].fault:
        return found
    try:
        with closing(
            Client(
                "OVN_Southbound",
                remotes,
                tls,
                min(params["timeout"], 10 if connected else liveness.SHORT),
                leader_only=False,
            )
        ) as client:
            rows = controller_status.southbound_status(client, keys)
        return {**found, **rows} if connected else found
    except InvalidValue:
        if connected:
            raise
        return found
    except (ConnectFailed, Timeout) as e:
        alert = _CERTIFICATE.search(e.message)
        bad_file = isinstance(e, TlsFailed) and not e.remote
        return {
            **found,
            "southbound_error": alert[0] if alert else e.message.removeprefix("remotes: "),
            "refused": bool(alert or bad_file),
        }


def _underlay(run: Run, status: Status) -> Status:
    """Return the tunnel addresses if the host has none of them, and the interfaces of the underlay if none works."""
    ips = {encap["ip"] for encap in controller_status.configured_encaps(status["external_ids"])}
    links = json.loads(run(["ip", "-json", "address", "show"])[1] or "[]")
    own = [link for link in links if link and any(entry.get("local") in ips for entry in link.get("addr_info", []))]
    down = []
    for link in own:  # with the userspace datapath, a bridge has the address
        wires = [
            one
            for one in status["interfaces"]
            if one["bridge"] == link["ifname"] and one["type"] not in ("internal", "patch")
        ]
        if "UP" not in link["flags"] or "NO-CARRIER" in link["flags"]:
            down.append(link["ifname"])
        elif wires and all("down" in (one["admin_state"], one["link_state"]) for one in wires):
            down.append(wires[0]["name"])
    return {
        "missing_addresses": sorted(ips) if links and not own else [],
        "underlay_down": down if len(down) == len(own) else [],
    }


def _connected(status: Status) -> dict[str, bool]:
    """Return the logical ports that have an interface here, and whether ovn-controller has connected one of them."""
    ids = [one["external_ids"] for one in status["interfaces"] if "iface-id" in one["external_ids"]]
    connected = {one["iface-id"] for one in ids if one.get("ovn-installed") == "true"}
    return {one["iface-id"]: one["iface-id"] in connected for one in ids}


def _forwards(status: Status) -> bool:
    """Return whether the state of the interfaces is known: ovs-vswitchd writes it to the database."""
    return not (status["daemons"]["ovs-vswitchd"].fault or status["daemons"]["ovsdb-server"].fault)


def problems(status: Status) -> list[str]:
    """Return the faults of the daemons and of the configuration as texts."""
    results = [*daemon_findings.check(status), *(interface_findings.networks(status, ()) if _forwards(status) else ())]
    return finding.problems(one for one in results if isinstance(one, Fault))


def examine(
    run: Run, status: Status, needed: Mapping[str, Collection[str]], silent: Collection[str]
) -> tuple[list[Fault], list[str]]:
    """Return all faults, and what was checked and is fine.

    Adds the state of the underlay and the physical bridges to `status`.

    :param needed: the `ports`, `peers` and `networks` that a packet needs.
    :param silent: the chassis whose test packets did not arrive.
    """
    status.update(_underlay(run, status))
    results = list(daemon_findings.check(status))
    if _forwards(status):
        updated = "Southbound connection" in results  # otherwise a missing tunnel only follows from that
        results += [
            one
            for one in interface_findings.tunnels(status, needed["peers"], silent)
            if updated or getattr(one, "code", None) is not Code.NO_TUNNEL
        ]
        results += interface_findings.networks(status, needed["networks"])
        results += uplink_findings.check(run, status, needed["networks"])
        results += interface_findings.workloads(status, needed["ports"])
        results += openflow_settings.blocked_ports(run, status)
        results += openflow_settings.physical_flows(run, status)
        results += port_moves.check(_connected(status))
        results += conntrack_limits.check(run, status)
    return [one for one in results if isinstance(one, Fault)], list(
        dict.fromkeys(one for one in results if isinstance(one, str))
    )


def mtu(run: Run, status: Mapping[str, Any]) -> dict[str, Any] | None:
    """Return the MTU of the underlay and of workloads."""
    encaps = controller_status.configured_encaps(status["external_ids"])
    _rc, addresses, _err = run(["ip", "-json", "address", "show"])
    ips = {encap["ip"] for encap in encaps}
    found = _mtu.limits(addresses, [encap["type"] for encap in encaps], ips, tunnels.encrypted(status["interfaces"]))
    workloads = [one for one in status["interfaces"] if "iface-id" in one["external_ids"] and one["mtu"]]
    largest = max((one["mtu"] for one in workloads), default=None)
    return found and {
        **found,
        "largest": largest,
        "too_large": sorted(one["name"] for one in workloads if one["mtu"] > found["workloads"]),
    }
