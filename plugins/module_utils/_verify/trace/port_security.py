# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Correct how ovn-trace treats `port_security`.

It ignores subnets, further rules for the same MAC address, and the ARP answers of hosts.
"""

from __future__ import annotations

import json
import uuid
from collections.abc import Iterator
from typing import Any

from ..._base.addresses import Entry, parse_entry
from .neighbors import unlisted
from .view import Tables

Row = dict[str, Any]
_CHECKS = {"inport": ("check_in_port_sec()", "src"), "outport": ("check_out_port_sec()", "dst")}


def exceptions(tables: Tables) -> Iterator[tuple[str, str, Row]]:
    """Yield flows that accept the packets which only ovn-trace refuses: the uuid of the flow that each precedes, its
    own uuid, and its row.
    """
    flows = tables.get("Logical_Flow", {})
    checks = {
        (side, flow["match"]): key
        for key, flow in flows.items()
        for side, (check, dummy) in _CHECKS.items()
        if check in flow.get("actions", "")
    }
    for port in tables.get("Port_Binding", {}).values():
        rules = [rule for rule in map(parse_entry, _texts(port.get("port_security"))) if rule.mac and rule.ips]
        if len({rule.mac for rule in rules}) == len(rules) and all(
            ip.length is None for rule in rules for ip in rule.ips
        ):
            continue
        for side, (check, end) in _CHECKS.items():
            own = f"{side} == {json.dumps(port['logical_port'], ensure_ascii=False)}"
            key = checks.get((side, own)) or checks.get((side, "1"))
            if key:
                permitted = " || ".join(term for rule in rules for term in _terms(rule, end))
                flow = {name: value for name, value in flows[key].items() if name != "logical_dp_group"}
                flow.update(logical_datapath=port["datapath"], priority=flow.get("priority", 0) + 1)
                flow.update(match=f"{own} && ({permitted})", actions=flow["actions"].replace(check, "0"))
                yield key, key[:8] + str(uuid.uuid4())[8:], flow


def _terms(rule: Entry, end: str) -> Iterator[str]:
    """Yield the matches for the packets that a rule permits."""
    for ip in rule.ips:
        value, version = ip.interface if ip.is_subnet else ip.address, 6 if ":" in ip.address else 4
        yield f"(eth.{end} == {rule.mac} && ip{version}.{end} == {value})"
        if (end, version) == ("src", 4):
            yield f"(eth.src == {rule.mac} && arp.sha == {rule.mac} && arp.spa == {value})"


def answers_of_hosts(tables: Tables) -> Iterator[Row]:
    """Yield the MAC addresses that routers learn for the addresses that are only in the `port_security` of one port, as
    rows of Static_MAC_Binding.
    """
    ports = {row["logical_port"]: row for row in tables.get("Port_Binding", {}).values()}
    switches: dict[str, dict[str, set[str]]] = {}
    for row in ports.values():
        for ip, mac in unlisted(_texts(row.get("mac")), _texts(row.get("port_security"))).items():
            switches.setdefault(row["datapath"][1], {}).setdefault(ip, set()).add(mac)
    for row in ports.values():
        peer = ports.get(dict(row.get("options", ["map", []])[1]).get("peer", ""))
        if peer:
            for ip, (mac, *others) in switches.get(row["datapath"][1], {}).items():
                if not others:
                    yield {
                        "logical_port": peer["logical_port"],
                        "ip": ip,
                        "mac": mac,
                        "datapath": peer["datapath"],
                        "override_dynamic_mac": False,
                    }


def _texts(value: Any) -> list[str]:
    """Return the elements of a set in wire format."""
    return [value] if isinstance(value, str) else value[1] if value else []
