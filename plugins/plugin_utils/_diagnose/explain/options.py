# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What each chassis on the path of a packet is asked: the options of its modules."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.internet import OUTSIDE

Row = Mapping[str, Any]


def sending_chassis(path: Row) -> Optional[str]:
    """Return the chassis at which the packet enters OVN; `None` if there is none, or no packet."""
    if not path["trace"] or not path["ports"]:
        return None
    if path["entrances"]:
        return str(path["entrances"][0]["chassis"]) if path["entrances"][0]["bridge"] else None
    chassis: Optional[str] = path["ports"][0]["chassis"] if path["ports"][0]["type"] in ("", "virtual") else None
    return chassis


def interface_port(path: Row, port: str) -> str:
    """Return the logical port whose interface has the packets of a port."""
    is_virtual = port == path["ports"][0]["logical_port"] and path["ports"][0]["type"] == "virtual"
    return str(path["trace"]["packet"]["inport"] if is_virtual else path["hosts"].get(port, {}).get("parent") or port)


def needs(path: Row, chassis: Row) -> dict[str, list[str]]:
    """Return the options of controller_info: what the packet needs on a chassis."""
    # backends need no tunnels to each other
    ends = {one["chassis"] for one in path["receivers"]} if path["balancer"] else set()
    others = [one["name"] for one in path["chassis"] if one is not chassis]
    peers = [
        name
        for name in others
        if sending_chassis(path) in (name, chassis["name"]) or not {name, chassis["name"]} <= ends
    ]
    direct = {
        name
        for one in path["crossings"]
        if chassis["name"] in (one["from"], one["to"])
        for name in (one["from"], one["to"])
    }
    return {
        "ports": chassis["interfaces"],
        "networks": list(chassis["networks"]),
        "peers": [name for name in peers if name not in direct],
    }


def packet_options(path: Row, chassis: Row) -> dict[str, Any]:
    """Return the options of packet_test on a chassis."""
    sender, packet = path["ports"][0], path["trace"]["packet"]
    entrance = next(iter(path["entrances"]), None)
    links = [
        link for link in (*path["exits"], *path["entrances"]) if link["bridge"] and link["chassis"] == chassis["name"]
    ]
    networks: dict[str, list[str]] = {bridge: [] for bridge in chassis["networks"].values()}
    for link in links:  # no other host may have an address that OVN uses there
        own = [link["source"]] if link["source"] != packet["source"] else []
        networks.setdefault(link["bridge"], []).extend(address for address in (link["next_hop"], *own) if address)
    vlan = entrance["vlan"] if entrance else sender["tag"] if sender["parent_port"] else packet["vlan"]
    outside = (
        {"entrance": entrance["bridge"], "call_back": packet["source"] not in OUTSIDE.values()} if entrance else {}
    )
    return {
        "from": interface_port(path, sender["logical_port"]),
        "packet": {**packet, "vlan": vlan},
        "ports": chassis["interfaces"],
        "hosts": path["hosts"],
        "networks": networks,
        "vlans": {link["bridge"]: link["vlan"] for link in links},
        "look_inside": True,
        "bind": path["question"].startswith(f"{packet['source']} "),  # the question names this address
        **(outside if entrance and entrance["chassis"] == chassis["name"] else {}),
    }
