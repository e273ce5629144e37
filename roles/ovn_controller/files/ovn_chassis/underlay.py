# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Move the addresses and routes of an interface to its Open vSwitch bridge, or back.

python3 ovn-underlay.py up BRIDGE INTERFACE, or down BRIDGE INTERFACE

The userspace datapath sends tunnels only through a bridge that has the tunnel address. This bridge disappears whenever
ovs-vswitchd stops, and the network configuration of the host does not restore it. The service ovn-underlay therefore
runs this program each time after ovs-vswitchd starts. /var/lib/ovn-underlay keeps the addresses and routes, because
they disappear with the bridge.
"""

from __future__ import annotations

import json
import os
import sys
import time

from . import devices, programs
from .port_settings import Problem, Row

STATE = "/var/lib/ovn-underlay"
PATIENCE = 20  # seconds for ovs-vswitchd to create the bridge
# keys of a route, and their words for ip(8)
WORDS = {"dst": "", "gateway": "via", "metric": "metric", "prefsrc": "src", "protocol": "proto"}


def ip(*arguments: str, given: str = "") -> list[Row]:
    """Run ip(8) and return its JSON output."""
    try:
        output = programs.run("ip", "-json", *arguments, given=given)
    except Problem as problem:
        sys.exit(f"ovn-underlay: {problem}{given}")
    return list(json.loads(output or "[]"))


def exists(device: str) -> bool:
    """Whether the kernel has the device. It does not have one that DPDK drives."""
    return os.path.exists(f"/sys/class/net/{device}")


def read(device: str) -> Row:
    """The global addresses of a device, and the routes through it that the kernel does not derive from them."""
    return {"addresses": static_addresses(device), "routes": static_routes(device)}


def static_addresses(device: str) -> list[str]:
    """The global addresses of a device, without those from router advertisements."""
    addresses = []
    for link in ip("address", "show", "dev", device, "scope", "global"):
        for entry in filter(None, link.get("addr_info", [])):  # ip prints {} for filtered entries
            if not entry.get("dynamic"):
                addresses.append(f"{entry['local']}/{entry['prefixlen']}")
            elif entry["family"] == "inet":
                sys.exit(
                    f"ovn-underlay: {device} has {entry['local']} from a DHCP server; "
                    "an underlay needs a static address"
                )
    return addresses


def static_routes(device: str) -> list[Row]:
    """The routes through a device that come neither from its addresses nor from router advertisements."""
    routes = []
    for family in ("-4", "-6"):
        for route in ip(family, "route", "show", "dev", device):
            if route.get("protocol") in ("kernel", "ra") or route["dst"].startswith("fe80:"):
                continue
            if family == "-6" and route["dst"] == "default":
                route["dst"] = "::/0"
            routes.append({key: route[key] for key in WORDS if key in route})
    return routes


def move(content: Row, source: str, target: str) -> None:
    """Move addresses and routes from one device, which may no longer exist, to another."""
    lines = [f"link set dev {target} up"]
    at_source = read(source)["addresses"] if exists(source) else []
    for address in content["addresses"]:
        # duplicate address detection would reject an IPv6 address that both devices have
        if address in at_source:
            lines.append(f"address delete {address} dev {source}")
        lines.append(f"address replace {address} dev {target}{' nodad' if ':' in address else ''}")
    for route in content["routes"]:
        words = [f"{word} {route[key]}" for key, word in WORDS.items() if key in route]
        lines.append(f"route replace {' '.join(words)} dev {target}")
    ip("-batch", "-", given="\n".join(lines) + "\n")


def announce_changes(device: str) -> None:
    """Let the kernel announce a new MAC address of a device.

    Other chassis would use the old one for minutes, and lose the packets of tunnels.
    """
    devices.set_sysctl(f"ipv4/conf/{device}/arp_notify", "1")
    devices.set_sysctl(f"ipv6/conf/{device}/ndisc_notify", "1")


def wait_for(device: str) -> None:
    """Wait until ovs-vswitchd has created the device."""
    deadline = time.monotonic() + PATIENCE
    while not exists(device):
        if time.monotonic() > deadline:
            sys.exit(f"ovn-underlay: Open vSwitch did not create the bridge {device} within {PATIENCE} s")
        time.sleep(0.1)


def main(arguments: list[str]) -> None:
    """Entry point."""
    if len(arguments) != 3 or arguments[0] not in ("up", "down"):
        sys.exit(__doc__)
    action, bridge, interface = arguments
    path = f"{STATE}/{bridge}.json"
    if action == "down":
        if os.path.exists(path) and exists(interface):
            with open(path, encoding="utf-8") as file:
                move(json.load(file), bridge, interface)
        return
    wait_for(bridge)
    announce_changes(bridge)
    content: Row = read(interface) if exists(interface) else {"addresses": []}
    if content["addresses"]:
        os.makedirs(STATE, exist_ok=True)
        with open(f"{path}.new", "w", encoding="utf-8") as file:
            json.dump(content, file, indent=1)
        os.replace(f"{path}.new", path)
    elif os.path.exists(path):
        with open(path, encoding="utf-8") as file:
            content = json.load(file)
    elif not read(bridge)["addresses"]:
        sys.exit(f"ovn-underlay: neither {interface} nor {bridge} has an address; give {interface} a static one")
    move(content, interface, bridge)
