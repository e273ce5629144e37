# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect containers of Podman to logical switch ports.

This is the network driver "ovn" of Podman, a plugin of netavark. It runs as root, with a network or a container as JSON
on standard input: ovn create, ovn setup NETNS, ovn teardown NETNS, or ovn info.

A container gets the port that has its name, or the one of its option "port".
"""

from __future__ import annotations

import json
import sys

from .. import chassis
from ..port_settings import MTU, Problem, Row, Wanted
from . import attachments

WORDS = {
    "port": "{}. Create it, or select another one: podman run --network NETWORK:port=NAME",
    "mac": "--mac-address: {}; omit the option",
    "ip": "--ip: {}; omit the option",
    "gateway": "{}; select the gateway: podman network create --driver ovn --subnet NETWORK --gateway ADDRESS",
}


def owner_of(container: Row) -> dict[str, str]:
    """What identifies the interface of a container in the external_ids of its Open vSwitch interface."""
    return {
        "container_id": container["container_id"],
        "container_iface": container["network_options"]["interface_name"],
    }


def port_of(container: Row) -> str:
    """The logical switch port of a container."""
    return str((container["network_options"].get("options") or {}).get("port") or container["container_name"])


def wanted_by(container: Row) -> Wanted:
    """The settings of a container and its network."""
    network = container["network"]
    options = container["network_options"]
    return Wanted(
        mac=options.get("static_mac") or "",
        ips=options.get("static_ips") or [],
        subnets=[(subnet["subnet"], subnet.get("gateway")) for subnet in network.get("subnets") or []],
        internal=network["internal"],
        mtu=(network.get("options") or {}).get("mtu", ""),
    )


def create(network: Row) -> Row:
    """The configuration of a network, which podman network create stores."""
    options = network.get("options") or {}
    unknown = sorted(set(options) - {"mtu"})
    if unknown:
        raise Problem(f"--opt {unknown[0]}: unknown option; the driver ovn has the option mtu")
    if not MTU.fullmatch(options.get("mtu", "1500")):
        raise Problem(f"--opt mtu={options['mtu']}: must be a number of bytes")
    for route in network.get("routes") or []:
        if not route.get("gateway"):  # since Podman 6
            raise Problem(f"--route {route['destination']}: must have a gateway")
    return {**network, "dns_enabled": False, "ipam_options": {"driver": "none"}}


def setup(container: Row, netns: str) -> Row:
    """Connect a container, and return the addresses for podman inspect."""
    name = container["network_options"]["interface_name"]
    with chassis.connected() as host, attachments.reserved(host, port_of(container), owner_of(container)) as port:
        made = host.plan(port.port, wanted_by(container))
        routes = [*attachments.default_routes(made.subnets), *(container["network"].get("routes") or [])]
        port.connect(made, {}, attachments.Inside(netns, name, routes))
    return {
        "dns_search_domains": made.domains,
        "dns_server_ips": made.dns,
        "interfaces": {name: {"mac_address": made.mac, "subnets": made.subnets}},
    }


def answer(action: str = "", netns: str = "") -> Row | None:
    """Do what netavark asks for, and return the answer."""
    if action == "info":
        return {"version": "0.1.0", "api_version": "1.0.0"}
    if action not in ("create", "setup", "teardown"):
        raise Problem("usage: ovn create|setup|teardown|info, as netavark runs it")
    given = json.load(sys.stdin)
    if action == "create":
        return create(given)
    if action == "setup":
        return setup(given, netns)
    attachments.disconnect(owner_of(given))
    return None


def main(arguments: list[str]) -> None:
    """Print the answer or the error."""
    try:
        result = answer(*arguments[:2])
    except (Problem, OSError, ValueError, LookupError) as problem:
        print(json.dumps({"error": WORDS.get(getattr(problem, "about", ""), "{}").format(problem)}))
        sys.exit(1)
    if result is not None:
        print(json.dumps(result))
