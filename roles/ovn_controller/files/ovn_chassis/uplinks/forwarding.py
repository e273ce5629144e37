# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the kernel forward the packets of uplinks through the host, and change nothing else.

The usual switches stay off: net.ipv4.ip_forward, and net.ipv6.conf.default.forwarding. Docker protects the host only if
it finds them off, and they show whether another program wants the host to be a router. Until one does, the rules of
`rules` drop all else that the changed settings would let through.
"""

from __future__ import annotations

import os
import re
from functools import partial

from ..devices import set_sysctl, sysctl
from ..port_settings import Row
from .host import HostUplink
from .pairs import Uplink
from .steps import Step, Steps, read_links, recall, remember, run

ALL6 = "ipv6/conf/all/forwarding"


def devices(uplinks: list[Uplink], version: int) -> list[str]:
    """Return the devices of the uplinks through the host that have an IP version."""
    return [uplink.device for uplink in HostUplink.among(uplinks) if uplink.has_version(version)]


def _needed4(uplinks: list[Uplink], links: dict[str, Row]) -> list[str]:
    """Return the interfaces that must forward IPv4: replies can arrive at each one with an address or a route."""
    names = set(devices(uplinks, 4))
    if not names:
        return []
    routed = set(re.findall(r" dev (\S+)", run("ip", "-4", "route", "show", "table", "all")))
    for name, link in links.items():
        if name in routed or any(address["family"] == "inet" for address in link["addr_info"]):
            names.add(name)
    return sorted(names - {"lo"})


def opened4(uplinks: list[Uplink], links: dict[str, Row]) -> list[str]:
    """Return the interfaces that forward IPv4 only for the uplinks, or are about to."""
    if sysctl("ipv4/ip_forward") == "1":
        return []
    return [
        name
        for name in _needed4(uplinks, links)
        if name in recall("ipv4", []) or sysctl(f"ipv4/conf/{name}/forwarding") != "1"
    ]


def opened6(uplinks: list[Uplink]) -> bool:
    """Return whether the host forwards IPv6 only for the uplinks, or is about to."""
    if not devices(uplinks, 6):
        return False
    if sysctl(ALL6) == "0":
        return True
    return bool(recall("ipv6", False)) and sysctl("ipv6/conf/default/forwarding") == "0"


def start(uplinks: list[Uplink]) -> Steps:
    """Turn forwarding on."""
    for name in _needed4(uplinks, read_links()):
        if sysctl(f"ipv4/conf/{name}/forwarding") == "0":
            is_new = name not in (*devices(uplinks, 4), *recall("ipv4", []))  # no connection has used it yet
            yield Step(f"{name} does not forward IPv4", partial(_forward4, name, True), harmless=is_new)
    if devices(uplinks, 6) and sysctl(ALL6) == "0":
        yield Step("the host does not forward IPv6", partial(_forward6, True))


def stop(uplinks: list[Uplink]) -> Steps:
    """Turn off what this service has turned on, and no longer needs."""
    needed = _needed4(uplinks, read_links())
    for name in recall("ipv4", []):
        if name not in needed:
            yield Step(f"{name} still forwards IPv4", partial(_forward4, name, False), harmless=True)
    if recall("ipv6", False) and not devices(uplinks, 6):
        yield Step("the host still forwards IPv6", partial(_forward6, False), harmless=True)


def _forward4(name: str, on: bool) -> None:
    others = [other for other in recall("ipv4", []) if other != name]
    if on:
        remember("ipv4", [*others, name])
    if on or sysctl("ipv4/ip_forward") == "0":
        set_sysctl(f"ipv4/conf/{name}/forwarding", str(int(on)))
    if not on:
        remember("ipv4", others)


def _forward6(on: bool) -> None:
    if on:
        remember("ipv6", True)
    if on or sysctl("ipv6/conf/default/forwarding") == "0":
        _set_all6(str(int(on)))
    if not on:
        remember("ipv6", False)


def _set_all6(value: str) -> None:
    """Change only the IPv6 switch for all interfaces.

    The kernel copies it to each one, which would then drop the routes of router advertisements.
    """
    directories = [f"ipv6/conf/{name}" for name in os.listdir("/proc/sys/net/ipv6/conf") if name != "all"]
    before = {}
    for key in ("forwarding", "accept_ra"):
        for directory in directories:
            before[f"{directory}/{key}"] = sysctl(f"{directory}/{key}")
    try:
        for directory in directories:
            if before[f"{directory}/accept_ra"] == "1":
                set_sysctl(f"{directory}/accept_ra", "2")
        set_sysctl(ALL6, value)
    finally:
        for path, earlier in before.items():
            set_sysctl(path, earlier)
