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
from typing import Any, NamedTuple

from ..._base.addresses import Entry, parse_entry
from .neighbors import unlisted
from .view import Tables

Row = dict[str, Any]
_CHECKS = {"inport": ("check_in_port_sec()", "src"), "outport": ("check_out_port_sec()", "dst")}


class PermittingFlow(NamedTuple):
    """A new row of Logical_Flow, and the uuid of the port security check that it `precedes`."""

    precedes: str
    uuid: str
    row: Row


def exceptions(tables: Tables) -> Iterator[PermittingFlow]:
    """Yield flows that accept the packets which only ovn-trace refuses."""
    flows = tables.get("Logical_Flow", {})
    checks = _checks(flows)
    for port in tables.get("Port_Binding", {}).values():
        rules = [rule for rule in map(parse_entry, _texts(port.get("port_security"))) if rule.mac and rule.ips]
        if _is_simulated(rules):
            continue
        for side, (check, end) in _CHECKS.items():
            of_port = f"{side} == {json.dumps(port['logical_port'], ensure_ascii=False)}"
            key = checks.get((side, of_port)) or checks.get((side, "1"))
            if not key:
                continue
            flow = dict(flows[key])
            flow.pop("logical_dp_group", None)
            flow["logical_datapath"] = port["datapath"]
            flow["priority"] = flow.get("priority", 0) + 1
            flow["match"] = f"{of_port} && ({' || '.join(_terms(rules, end))})"
            flow["actions"] = flow["actions"].replace(check, "0")
            yield PermittingFlow(key, key[:8] + str(uuid.uuid4())[8:], flow)


def _checks(flows: dict[str, Row]) -> dict[tuple[str, str], str]:
    """Return the uuids of the flows that check port security, by `inport` or `outport`, and their match."""
    checks = {}
    for key, flow in flows.items():
        for side, (check, _end) in _CHECKS.items():
            if check in flow.get("actions", ""):
                checks[side, flow["match"]] = key
    return checks


def _is_simulated(rules: list[Entry]) -> bool:
    """Return whether ovn-trace applies the rules correctly: one for each MAC address, without prefix lengths."""
    if len({rule.mac for rule in rules}) != len(rules):
        return False
    return all(ip.length is None for rule in rules for ip in rule.ips)


def _terms(rules: list[Entry], end: str) -> Iterator[str]:
    """Yield the matches for the packets that the rules permit."""
    for rule in rules:
        for ip in rule.ips:
            version = 6 if ":" in ip.address else 4
            yield f"(eth.{end} == {rule.mac} && ip{version}.{end} == {ip.permitted})"
            if end == "src" and version == 4:
                yield f"(eth.src == {rule.mac} && arp.sha == {rule.mac} && arp.spa == {ip.permitted})"


def answers_of_hosts(tables: Tables) -> Iterator[Row]:
    """Yield rows of Static_MAC_Binding for the addresses that are only in the `port_security` of one port.

    A running router learns them from the host.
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
    if isinstance(value, str):
        return [value]
    return value[1] if value else []
