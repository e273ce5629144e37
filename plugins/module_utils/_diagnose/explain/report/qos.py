# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the QoS rules and port options that limit or mark a packet or its reply."""

from __future__ import annotations

from typing import Optional

from ...._base.ovsdb.client import Select
from ...._ovn.graph.ports import Row
from ...._ovn.southbound.read import rows_of
from ..causes.reply import replies
from ..path.connection import ConnectionPath
from ..path.services import northbound_uuids
from ..path.trace import FlowRule

_SWITCHES = Select("Logical_Switch", (), ("qos_rules",))


def qos_results(path: ConnectionPath) -> list[Row]:
    """Return the result `qos`: the rules, and then the options."""
    results = [_of_rule(rule) for rule in _rules(path)]
    for port in _ports(path):
        rate = _kilobits(port, "qos_max_rate")
        if rate:
            text = f"the option qos_max_rate of {port['logical_port']} (rate {rate} kbit/s)"
            results.append({"text": text, "rate": rate, "burst": _kilobits(port, "qos_burst")})
    return results


def _rules(path: ConnectionPath) -> list[FlowRule]:
    """Return each rule once. Replies are only traced if a switch on the path has rules."""
    rules = list(path.trace_to_exit.rules)
    if _has_rules(path):
        for request in replies(path):
            reply = path.tracer.later_packet(request)
            if reply:
                rules += reply.rules
    return list({rule.uuid: rule for rule in rules if rule.table == "QoS"}.values())


def _has_rules(path: ConnectionPath) -> bool:
    network = path.network
    if network.northbound is None:
        return False
    ports = path.trace_to_exit.entered(network, "switch")
    ports += [receiver.owner for receiver in path.targets.first_receivers if receiver.owner]
    switches = northbound_uuids(network, [port["datapath"] for port in ports])
    return any(switch["qos_rules"] for switch in rows_of(network.northbound, _SWITCHES, switches))


def _of_rule(rule: FlowRule) -> Row:
    columns = rule.columns
    rate = columns["bandwidth"].get("rate")
    effects = [f"{name} {value}" for name, value in sorted(columns["action"].items())]
    if rate:
        effects.insert(0, f"rate {rate} kbit/s")

    title = f"the QoS rule {columns['priority']} {columns['match']}"
    if rule.parent is not None:
        title += f" of {rule.parent}"
    return {"text": f"{title} ({', '.join(effects)})", "rate": rate, "burst": columns["bandwidth"].get("burst")}


def _ports(path: ConnectionPath) -> list[Row]:
    """Return the ports on the path, with those of its physical networks."""
    names = list(path.ports)
    names += [border.port for border in path.exits]
    names += [hop.localnet["logical_port"] for hop in path.crossings]
    ports = [path.network.find(name) for name in dict.fromkeys(names)]
    return [port for port in ports if port]


def _kilobits(port: Row, option: str) -> Optional[int]:
    """Return an option of a port, which counts bits, rounded up; `None` if it sets no limit."""
    bits = port["options"].get(option, "")
    if not bits.isdecimal() or int(bits) == 0:
        return None
    return (int(bits) + 999) // 1000
