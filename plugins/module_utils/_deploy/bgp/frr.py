# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the sessions of FRR, and the network devices through which it exchanges addresses with ovn-controller."""

from __future__ import annotations

import json
import re
from collections.abc import Container, Iterable
from datetime import datetime
from pathlib import Path
from typing import Any

from ..._base.program.run import Run
from .ask import ask

CONFIGURATION = "/etc/ovn-frr.conf"  # exists if FRR runs instead of BIRD
_SOCKETS = "/run/frr/ovn"
_ENABLED = "/etc/systemd/system/ovn-controller.service.wants"
_BROADCAST = "00:00:00:00:00:00"


def read(run: Run, enabled: str = _ENABLED) -> dict[str, Any]:
    """Return the sessions, and the state of each VNI.

    :param enabled: the directory with the enabled units of the network devices.
    """
    sessions = []
    tunnels = {}
    error = ""
    units = (re.fullmatch(r"ovn-evpn@(\d+)\.service", path.name) for path in Path(enabled).glob("*"))
    vnis = sorted(int(unit[1]) for unit in units if unit)
    up = {link.get("ifname") for link in json.loads(run(["ip", "-json", "link", "show", "up"])[1] or "[]")}
    try:
        summary = _show(run, "bgp l2vpn evpn summary")
        sessions = [_session(address, peer) for address, peer in summary.get("peers", {}).items()]
        tunnels = {vni: _remote_vteps(run, vni) for vni in vnis}
    except _NoAnswer as e:
        error = str(e)
    except (ValueError, KeyError, TypeError, AttributeError):
        error = "FRR has answered something unknown"
    return {
        "running": not error,
        "message": error,
        "sessions": sessions,
        "tables": {},
        "vnis": [{"vni": vni, **_devices(run, vni, up, tunnels.get(vni, []))} for vni in vnis],
    }


class _NoAnswer(ValueError):
    """FRR has not responded."""


def _show(run: Run, what: str) -> dict[str, Any]:
    text, error = ask(run, "FRR", "vtysh", "--vty_socket", _SOCKETS, "-c", f"show {what} json")
    if error or not text.strip():
        raise _NoAnswer(error.strip() or "FRR has not answered")
    answer = json.loads(text)
    if not isinstance(answer, dict):
        raise TypeError
    return answer


def _remote_vteps(run: Run, vni: int) -> list[str]:
    return [str(vtep["ip"]) for vtep in _show(run, f"evpn vni {vni}").get("remoteVteps", [])]


def _session(address: str, peer: dict[str, Any]) -> dict[str, Any]:
    established = peer["state"] == "Established"
    since = peer.get("peerUptimeEstablishedEpoch")
    return {
        "name": address,
        "neighbor": address,
        "as": int(peer["remoteAs"]),
        "established": established,
        "since": str(datetime.fromtimestamp(int(since))) if since else "",
        "reason": "" if established else str(peer["state"]),
        "learned": int(peer.get("pfxRcd", 0)),
        "announced": [],
    }


def _devices(run: Run, vni: int, up: Container[str], tunnels: Iterable[str]) -> dict[str, Any]:
    """Return the devices of a VNI that are missing or down, its switches, those that get broadcasts, and the MAC
    addresses that are announced.

    :param up: the network devices of the host that are up.
    :param tunnels: the switches that FRR knows. After a restart, it can lack one that has announced MAC addresses.
    """
    remote = [entry for entry in _entries(run, f"evpn-vx{vni}") if "dst" in entry]
    announced = [entry["mac"] for entry in _entries(run, f"evpn-lo{vni}") if entry.get("state") == "static"]
    return {
        "down": [name for name in (f"evpn-{kind}{vni}" for kind in ("br", "vx", "lo")) if name not in up],
        "tunnels": sorted({*tunnels, *(entry["dst"] for entry in remote)}),
        "flooded": sorted(entry["dst"] for entry in remote if entry.get("mac") == _BROADCAST),
        "announced": announced,
    }


def _entries(run: Run, device: str) -> list[dict[str, Any]]:
    """Return the forwarding entries of a device, or none if it is missing."""
    return list(json.loads(run(["bridge", "-json", "fdb", "show", "dev", device])[1] or "[]"))
