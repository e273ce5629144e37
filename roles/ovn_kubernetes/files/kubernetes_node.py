# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect this node of Kubernetes to its switch, as the controller describes its port in the Southbound.

It runs as root, beside the container drivers.

follow NODE: keep the interface, its routes and the rules for node ports as they should be. clean: remove them, and the
role's CNI scripts.
"""

from __future__ import annotations

import contextlib
import json
import os
import socket
import sys
import time
from collections.abc import Sequence
from ipaddress import IPv4Address, IPv4Interface, IPv4Network
from pathlib import Path
from typing import NamedTuple

from ovn_chassis import chassis, devices, programs
from ovn_chassis.port_settings import Problem, Row, Wanted

# the last one is the number of a routing table, and of its rule
DEVICE, TABLE, ROUTES = ("k8s0", "ovn_kubernetes", "6642")
CNI_FILE = Path("/etc/cni/net.d/05-northbound-ovn-cluster.conflist")
CNI = json.dumps(
    {"cniVersion": "1.0.0", "name": "ovn-cluster", "plugins": [{"type": "northbound-ovn", "cluster": True}]}
)
CNI_DIRECTORIES = ("/opt/cni/bin", "/usr/lib/cni")
# how the role's files in these directories begin
SCRIPT = b"#!/bin/sh\n# Written by the Ansible role northbound.ovn.ovn_kubernetes.\n"
FORWARDING = Path(f"/proc/sys/net/ipv4/conf/{DEVICE}/forwarding")
INTERVAL = 10  # seconds after which what other programs have removed returns
# They forward the node ports at the node's own address to OVN. Clients get another source address than the node's,
# which passes all policies.
RULES = """
table ip {table} {{
    chain prerouting {{ type nat hook prerouting priority -100; {forward}; }}
    chain output {{ type nat hook output priority -100; {forward}; }}
    chain postrouting {{ type nat hook postrouting priority 99; \
oifname "{device}" ip daddr {target} snat to {source}; }}
}}
"""


class Port(NamedTuple):
    """The port of this node. Its values go into commands, so they are parsed."""

    name: str
    bridge: str
    mac: str
    mtu: int
    address: IPv4Interface
    pods: IPv4Network
    services: IPv4Network
    node_address: IPv4Address | None


def read(name: str) -> Port:
    """Read the port."""
    with chassis.connected() as host:
        rows = host.southbound.select("Port_Binding", [["logical_port", "==", name]], "external_ids")
        if not rows:
            raise Problem(
                f"the port {name} does not exist yet; kubectl describe node shows why if the node has joined the "
                "cluster"
            )
        keys = rows[0]["external_ids"]
        plan = host.plan(name, Wanted())
    networks = IPv4Network(keys["pods"]), IPv4Network(keys["services"])
    own = IPv4Address(keys["node-address"]) if keys.get("node-address") else None
    return Port(
        name,
        host.settings["ovn-bridge"],
        plan.mac,
        int(plan.mtu),
        IPv4Interface(plan.subnets[0]["ipnet"]),
        *networks,
        own,
    )


def connect(port: Port, is_new: bool) -> None:
    """Create what is missing. `is_new` also replaces the rules."""
    if is_new or not devices.exists(DEVICE):
        add_interface(port)
    devices.run_batch(["ip", "-4"], [*address_commands(port), *routing_commands(port)])
    if port.node_address and (is_new or not has_rules()):
        forward = (
            f"ip daddr {port.node_address} meta l4proto {{ tcp, udp, sctp }} th dport 30000-32767 "
            f"dnat to {port.services[0]}"
        )
        replace_rules(
            RULES.format(
                table=TABLE, device=DEVICE, forward=forward, target=port.services[0], source=port.address.network[3]
            )
        )


def add_interface(port: Port) -> None:
    """Add the node's interface to the integration bridge."""
    columns = [
        "type=internal",
        f"mac={json.dumps(port.mac)}",
        f"mtu_request={port.mtu}",
        f"external_ids:iface-id={json.dumps(port.name)}",
    ]
    add_port = ["--may-exist", "add-port", port.bridge, DEVICE]
    programs.run("ovs-vsctl", "--timeout=30", "--", *add_port, "--", "set", "Interface", DEVICE, *columns)


def address_commands(port: Port) -> list[list[str]]:
    """Return the commands of ip that set the interface up, with its addresses and no others."""
    # at the second one, the node's own backends get the clients that it forwards
    wanted = [str(port.address), f"{port.address.network[3]}/32"]
    commands = []
    for link in ip("address", "show", "dev", DEVICE):
        for entry in link["addr_info"]:
            address = f"{entry['local']}/{entry['prefixlen']}"
            if address not in wanted:
                commands.append(["address", "delete", address, "dev", DEVICE])
    commands.append(["link", "set", "dev", DEVICE, "up"])
    commands += [["address", "replace", address, "dev", DEVICE] for address in wanted]
    return commands


def routing_commands(port: Port) -> list[list[str]]:
    """Return the commands of ip that route pods and services through OVN."""
    node = str(port.address.ip)
    router = str(port.address.network[1])
    commands = []
    for network in (port.pods, port.services):
        commands.append(["route", "replace", str(network), "via", router, "dev", DEVICE, "src", node])
    # Backends in the node's own network answer through OVN, whoever their client is.
    commands.append(["route", "replace", str(port.address.network), "dev", DEVICE, "table", ROUTES])
    commands.append(["route", "replace", "default", "via", router, "dev", DEVICE, "table", ROUTES])
    sources = [rule["src"] for rule in ip("rule", "show") if rule.get("table") == ROUTES]
    commands += [["rule", "delete", "from", source, "table", ROUTES] for source in sources if source != node]
    if node not in sources:
        commands.append(["rule", "add", "from", node, "table", ROUTES, "priority", ROUTES])
    return commands


def announce() -> None:
    """Tell the container runtime that pods can start.

    containerd does not notice a file that is moved into its directory, as Ansible would do.
    """
    if not CNI_FILE.exists() or CNI_FILE.read_text(encoding="utf-8") != CNI:
        CNI_FILE.parent.mkdir(parents=True, exist_ok=True)
        CNI_FILE.write_text(CNI, encoding="utf-8")


def ip(*words: str) -> list[Row]:
    """Return what the command ip shows of IPv4."""
    return list(json.loads(programs.run("ip", "-4", "-json", *words) or "[]"))


def has_rules() -> bool:
    """Return whether no rule of the table is missing."""
    with contextlib.suppress(Problem):  # no such table
        return programs.run("nft", "list", "table", "ip", TABLE).count("nat to ") == RULES.count(" hook ")
    return False


def replace_rules(rules: str) -> None:
    """Replace the table of nftables in one transaction."""
    programs.run("nft", "-f", "-", given=f"add table ip {TABLE}\ndelete table ip {TABLE}\n{rules}")


def follow(node: str) -> None:
    """Keep the node connected. Without the Southbound, it keeps its last settings."""
    port = None
    connected = None
    said = ""
    while True:
        state = ""
        try:
            port = read(f"ovnk8s-{node}_node")
        except (Problem, OSError, ValueError, LookupError) as problem:
            state = f"waiting: {problem}"
        try:
            if port:
                connect(port, port != connected)
                announce()
                connected = port
                state = state or f"connected: {DEVICE} has {port.address}"
                if FORWARDING.read_text(encoding="ascii") == "0\n":
                    state = (
                        "failing: the host does not forward packets, so its node ports are closed; "
                        "set the sysctl net.ipv4.ip_forward=1"
                    )
        except (Problem, OSError) as problem:
            state = f"failing: {problem}"
        if state != said:
            report(said := state)
        time.sleep(INTERVAL if connected else 1)  # no event tells that a route is gone


def report(state: str) -> None:
    """Write the state to the journal, and tell it to systemd."""
    print(state, flush=True)
    with contextlib.suppress(KeyError, OSError), socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.sendto(f"STATUS={' '.join(state.split())}".encode(), os.environ["NOTIFY_SOCKET"])


def is_own_script(path: Path) -> bool:
    """Whether the role has written a file.

    Another user may own its directory, so this follows no link and waits for no pipe.
    """
    try:
        with open(os.open(path, os.O_RDONLY | os.O_NONBLOCK | os.O_NOFOLLOW), "rb", buffering=0) as file:
            return file.read(len(SCRIPT)) == SCRIPT
    except OSError:
        return False


def remove_plugins(directories: Sequence[str]) -> None:
    """Remove the scripts by which the role has added CNI plugins to these directories. Plugins of others stay."""
    for directory in directories:
        for name in ("loopback", "northbound-ovn"):
            path = Path(directory, name)
            if is_own_script(path):
                path.unlink()


def clean() -> None:
    """Remove the network of the container runtime, the rules, and the interface with its routes."""
    CNI_FILE.unlink(missing_ok=True)
    remove_plugins(CNI_DIRECTORIES)
    replace_rules("")
    for command in (
        ["ip", "-4", "rule", "delete", "table", ROUTES],
        ["ovs-vsctl", "--timeout=30", "--if-exists", "del-port", DEVICE],
    ):
        with contextlib.suppress(Problem):  # the node was never connected, or Open vSwitch is already gone
            programs.run(*command)


if __name__ == "__main__":
    if sys.argv[1] == "clean":
        clean()
    else:
        follow(sys.argv[2])
