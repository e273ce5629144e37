# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create and configure the network devices of workloads.

Each process costs CPU time, so one runs as many commands as possible.
"""

from __future__ import annotations

import array
import contextlib
import fcntl
import re
import socket
import struct
from collections.abc import Sequence

from . import links
from .port_settings import Problem, Row
from .programs import run

GENEVE = {4: 58, 6: 78}  # bytes that a tunnel adds to a packet, by IP version
SIOCETHTOOL, ETHTOOL_STXCSUM = 0x8946, 0x17
FILTER = 6642  # the preference that marks the ingress filter, also that of the module vif
# The sysctls with which the host ignores most packets of a device.
DEAF = {"ipv4/conf/{}/rp_filter": "1", "ipv4/conf/{}/arp_ignore": "8", "ipv6/conf/{}/disable_ipv6": "1"}


def run_batch(program: Sequence[str], commands: Sequence[Sequence[str]]) -> None:
    """Run commands of ip in one process, until one fails. No word can begin another command."""
    script = ""
    for command in commands:
        for word in command:
            if re.search(r'["#\\\x00-\x1f]', word):
                raise Problem(f"{word!r} is not a valid name or address")
        script += " ".join(f'"{word}"' for word in command) + "\n"
    run(*program, "-batch", "-", given=script)


def exists(device: str) -> bool:
    """Whether the host has a device. After a power failure, Open vSwitch has interfaces without one."""
    try:
        return bool(socket.if_nametoindex(device))
    except OSError:
        return False


def sysctl(name: str) -> str:
    """Return a setting below /proc/sys/net; empty if the kernel does not have it."""
    with contextlib.suppress(FileNotFoundError), open(f"/proc/sys/net/{name}", encoding="ascii") as file:
        return file.read().strip()
    return ""


def set_sysctl(name: str, value: str) -> None:
    """Change a setting below /proc/sys/net. Its interface may be gone."""
    with contextlib.suppress(FileNotFoundError), open(f"/proc/sys/net/{name}", "w", encoding="ascii") as file:
        file.write(value)


def largest_mtu(tunnel_ips: Sequence[str]) -> int:
    """The MTU that leaves room for the headers of Geneve, and at most that of an ordinary network, which other
    workloads of the switch can have.
    """
    mtus: list[int] = []
    for ip in filter(None, tunnel_ips):
        mtus += links.mtus(ip)
    underlay = min(mtus, default=1500)
    return min(1500, underlay - GENEVE[6 if ":" in tunnel_ips[0] else 4])


def disable_checksum_offload(device: str) -> None:
    """Let the kernel compute checksums, which the userspace datapath leaves as they are."""
    off = array.array("B", struct.pack("II", ETHTOOL_STXCSUM, 0))
    with socket.socket() as any_socket:
        fcntl.ioctl(any_socket, SIOCETHTOOL, struct.pack("16sP24x", device.encode(), off.buffer_info()[0]))


def protect_host(device: str) -> str:
    """Keep the packets of a workload from the host, which receives them beside the userspace datapath, past all ACLs.

    Open vSwitch reads a packet before the ingress filter drops it. If the host cannot filter, this sets sysctls
    instead, and returns the reason.
    """
    try:
        links.drop_ingress(device, FILTER)
    except (Problem, OSError) as error:
        for pattern, value in DEAF.items():
            set_sysctl(pattern.format(device), value)
        return str(error)
    return ""


def is_host_protected(index: int, device: str) -> bool:
    """Whether a device has the ingress filter, or the sysctls that replace it."""
    if links.drops_ingress(index, FILTER):
        return True
    return all(sysctl(pattern.format(device)) in ("", value) for pattern, value in DEAF.items())


def add_pair(device: str, peer: str, mac: str, mtu: str, userspace: bool) -> None:
    """Create a veth pair. It passes no packets until the workload's end, `peer`, is up."""
    links.add_veth(device, peer, mac, int(mtu))
    if userspace:
        disable_checksum_offload(peer)
        reason = protect_host(device)
        if reason:
            raise Problem(
                f"this host cannot add an ingress filter ({reason}), so the workload would reach the host, bypassing "
                "all ACLs; install the kernel modules sch_ingress and cls_bpf"
            )


def delete_pair(device: str) -> None:
    """Delete a veth pair, if it exists."""
    try:
        if exists(device):
            run("ip", "link", "delete", device)
    except Problem:
        if exists(device):  # otherwise it has gone with its network namespace
            raise


def move(peer: str, netns: str, name: str, subnets: Sequence[Row], routes: Sequence[Row]) -> None:
    """Move a device into the network namespace of a workload, and configure it there."""
    run("ip", "link", "set", peer, "netns", netns, "name", name)
    commands = [["link", "set", "lo", "up"], ["link", "set", "dev", name, "up"]]
    for subnet in subnets:
        flags = ["nodad"] if ":" in subnet["ipnet"] else []
        commands.append(["address", "add", subnet["ipnet"], "dev", name, *flags])
    for route in routes:
        metric = ["metric", str(route["metric"])] if route.get("metric") else []
        # a workload that has several networks can have several default routes, of which the first is used
        commands.append(["route", "append", route["destination"], "via", route["gateway"], "dev", name, *metric])
    run_batch(["nsenter", f"--net={netns}", "ip"], commands)
