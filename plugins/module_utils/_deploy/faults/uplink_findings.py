# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the faults of the uplinks that the service ovn-uplinks connects. Its own program compares the host with them."""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Collection
from typing import Any

from ..._base.program.run import Run
from ..._ovn.fault import Code, Fault, Stops
from ..chassis.uplinks import DIRECTORY
from ..ovs import host_ports, vlans
from ..ovs.controller_status import mappings
from ..ovs.finding import DEPLOY, Results

_PROGRAM = f"{DIRECTORY}/uplinks.py"
_LOG = "journalctl -u ovn-uplinks"


def read(run: Run) -> dict[str, Any]:
    """Return the `uplinks` of this host, their `differences`, and an `error` if these are unknown."""
    nothing: dict[str, Any] = {"uplinks": [], "differences": [], "error": ""}
    if not os.path.exists(_PROGRAM) or os.geteuid():
        return nothing
    code, output, error = run([sys.executable, "-B", _PROGRAM, "check"])
    return (
        {**nothing, "error": error.strip().rpartition("\n")[2] or f"exit code {code}"}
        if code
        else {**nothing, **json.loads(output)}
    )


def forwarded(uplinks: list[dict[str, Any]]) -> dict[str, list[str]]:
    """Return the forwarded ports of each uplink through the host, such as 2222/tcp."""
    return {
        one["network"]: sorted({f"{entry['port']}/{entry['protocol']}" for entry in one["host"]["forward"]})
        for one in uplinks
        if "host" in one
    }


def vlan_devices(run: Run, uplinks: list[dict[str, Any]]) -> list[vlans.VlanDevice]:
    """Return the VLAN devices that take a VLAN away from the uplinks into a Linux bridge."""
    bridged = [uplink for uplink in uplinks if "linux_bridge" in uplink]
    if not bridged:
        return []
    links = json.loads(run(["ip", "-details", "-json", "link", "show"])[1] or "[]")
    devices: list[vlans.VlanDevice] = []
    for uplink in bridged:
        devices += vlans.devices(links, uplink["network"], uplink["linux_bridge"])
    return devices


def check(run: Run, status: dict[str, Any], needed: Collection[str]) -> Results:
    """Check the uplinks, and add their forwarded ports, VLAN devices and the service's state to `status`.

    Harmless differences are left to the service.
    """
    found = read(run)
    status["forwarded"] = forwarded(found["uplinks"])
    ports = set().union(*status["forwarded"].values())
    used, rules = (host_ports.listening(run), host_ports.translated(run)) if ports else (set(), [])
    status["shadowed"] = sorted(port for port in ports if port in used or host_ports.rule_for(rules, port))
    status["vlan_devices"] = [device._asdict() for device in vlan_devices(run, found["uplinks"])]
    status["uplinks_stopped"] = (
        bool(found["uplinks"]) and run(["systemctl", "is-active", "--quiet", "ovn-uplinks"])[0] != 0
    )
    if found["error"]:
        yield Fault(
            Code.UPLINK_UNKNOWN,
            "The uplinks of ovn-uplinks cannot be checked.",
            f"{found['error']}.",
            f"Run {DEPLOY}.",
            stops=Stops.SOME,
        )
    for uplink in found["uplinks"]:
        network = uplink["network"]
        own = [
            one
            for one in found["differences"]
            if not one["harmless"] and one["network"] in (network, "" if "host" in uplink else network)
        ]
        way = "this host" if "host" in uplink else f"the Linux bridge {uplink['linux_bridge']}"
        bridge = mappings(status["external_ids"]).get(network)
        if bridge and not any((one["name"], one["bridge"]) == (uplink["port"], bridge) for one in status["interfaces"]):
            own.append(
                {"text": f"{uplink['port']} is not a port of {bridge}", "action": True, "remedy": f"Run {DEPLOY}."}
            )
        if own:
            *first, last = dict.fromkeys(
                one["remedy"] or f"Run: systemctl restart ovn-uplinks. If the fault stays, read: {_LOG}" for one in own
            )
            remedy = ". ".join([*(one.removesuffix(".") for one in first), last])
            text = f'The uplink of the physical network "{network}" through {way} does not work.'
            seen = f"Found: {'; '.join(dict.fromkeys(one['text'] for one in own))}."
            yield Fault(
                Code.UPLINK_DOWN if own[0]["action"] else Code.NO_LINK,
                text,
                seen,
                remedy,
                stops=Stops.SOME,
                network=network,
            )
        elif network in needed or not needed:
            yield f"settings of the uplink through {way}"
