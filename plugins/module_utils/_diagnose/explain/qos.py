# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the QoS rules and port options that limit or mark a packet or its reply."""

from __future__ import annotations

from typing import Optional

from ..._base.ovsdb.client import Select
from ..._ovn.southbound.read import rows_of
from .hops import BACKENDS, Row, Way
from .reply import Trace, replies, traced_reply
from .steps import entered

_RULES = Select("Logical_Switch", (), ("qos_rules",))


def qos(way: Way, trace: Trace) -> list[Row]:
    """Return the rules and options. Replies are only traced if a switch on the path has rules."""
    back = [traced_reply(trace, request) for request in replies(way)] if _has_rules(way) else []
    rules = {
        row["uuid"]: _rule(row) for one in (way.resolved, *back) if one for row in one["rows"] if row["table"] == "QoS"
    }
    names = [
        *way.ports,
        *(port["port"] for port, _chassis in way.exits),
        *(crossing.localnet["logical_port"] for crossing in way.crossings),
    ]
    return [
        *rules.values(),
        *filter(None, (_options(port) for name in dict.fromkeys(names) if (port := way.network.find(name)))),
    ]


def _has_rules(way: Way) -> bool:
    network = way.network
    ports = [
        *entered(network, way.resolved, "switch"),
        *(one.owner for one in way.meant.receivers[:BACKENDS] if one.owner),
    ]
    switches = {uuid for port in ports if (uuid := network.datapath(port["datapath"])[2])}
    return bool(network.northbound and any(row["qos_rules"] for row in rows_of(network.northbound, _RULES, switches)))


def _rule(rule: Row) -> Row:
    row = rule["row"]
    rate, burst = row["bandwidth"].get("rate"), row["bandwidth"].get("burst")
    effects = [
        *([f"rate {rate} kbit/s"] if rate else []),
        *(f"{name} {value}" for name, value in sorted(row["action"].items())),
    ]
    switch = f" of {rule['of']['name']}" if rule["of"] else ""
    return {
        "text": f"the QoS rule {row['priority']} {row['match']}{switch} ({', '.join(effects)})",
        "rate": rate,
        "burst": burst,
    }


def _options(port: Row) -> Optional[Row]:
    """Return the limit in the options of a port, which count bits instead of kilobits."""
    values = (port["options"].get(name, "") for name in ("qos_max_rate", "qos_burst"))
    rate, burst = (-(-int(value) // 1000) or None if value.isdecimal() else None for value in values)
    return (
        {
            "text": f"the option qos_max_rate of {port['logical_port']} (rate {rate} kbit/s)",
            "rate": rate,
            "burst": burst,
        }
        if rate
        else None
    )
