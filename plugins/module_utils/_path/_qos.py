# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the QoS rules and port options that limit or mark a packet or its reply."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from typing import Optional

from .._ovsdb._client import Select
from .._ovsdb._errors import Ambiguous, InvalidValue, NotFound
from .._southbound._read import rows_of
from .._trace._addressing import Request
from .._trace._neighbors import STRANGER
from .._trace._packet import EPHEMERAL
from ._hops import BACKENDS, Row, Way
from ._steps import destination, entered, source

_RULES = Select("Logical_Switch", (), ("qos_rules",))


def qos(way: Way, traced: Row, exits: Sequence[Row], trace: Callable[[Request], Row]) -> list[Row]:
    """Return the rules and options. Replies are only traced if a switch on the path has rules.

    :param traced: the resolved trace of the packet.
    :param trace: traces a packet of an established connection.
    """
    traces = [traced]
    for request in _replies(way, traced, exits) if _has_rules(way, traced) else ():
        with suppress(Ambiguous, InvalidValue, NotFound):  # the receiver can use several routers, or OVN does not know its addresses
            traces.append(trace(request))
    rules = {row["uuid"]: _rule(row) for one in traces for row in one["rows"] if row["table"] == "QoS"}
    names = [*way.ports, *(port["port"] for port, _chassis in way.exits), *(crossing.localnet["logical_port"] for crossing in way.crossings)]
    return [*rules.values(), *filter(None, (_options(port) for name in dict.fromkeys(names) if (port := way.network.find(name))))]


def _has_rules(way: Way, traced: Row) -> bool:
    network = way.network
    ports = [*entered(network, traced, "switch"), *(one.owner for one in way.meant.receivers[:BACKENDS] if one.owner)]
    switches = {uuid for port in ports if (uuid := network.datapath(port["datapath"])[2])}
    return bool(network.northbound and any(row["qos_rules"] for row in rows_of(network.northbound, _RULES, switches)))


def _replies(way: Way, traced: Row, exits: Sequence[Row]) -> Iterator[Request]:
    """Yield the reply where it starts. A simulation cannot undo SNAT, so it also starts the reply again in the switch of the sender."""
    packet = traced["packet"]

    def reply(port: str, address: str, number: Optional[int], to: str, mac: Optional[str] = None, to_mac: Optional[str] = None) -> Request:
        return Request(port, to, packet["protocol"], number, EPHEMERAL if number else None, source=address, source_mac=mac, destination_mac=to_mac)

    for one in way.meant.receivers:
        if one.port and one.address == destination(traced):
            yield reply(one.port, one.address, one.destination_port, source(traced))
    for out in exits:
        yield reply(out["port"], destination(traced), packet["destination_port"], out["source"], STRANGER, out["mac"])
    for router in entered(way.network, traced, "router")[:1] if traced["nat"] else ():
        if peer := router["options"].get("peer"):
            yield reply(peer, packet["destination"], packet["destination_port"], packet["source"], packet["destination_mac"], packet["source_mac"])


def _rule(rule: Row) -> Row:
    row = rule["row"]
    rate, burst = row["bandwidth"].get("rate"), row["bandwidth"].get("burst")
    effects = [*([f"rate {rate} kbit/s"] if rate else []), *(f"{name} {value}" for name, value in sorted(row["action"].items()))]
    switch = f" of {rule['of']['name']}" if rule["of"] else ""
    return {"text": f"the QoS rule {row['priority']} {row['match']}{switch} ({', '.join(effects)})", "rate": rate, "burst": burst}


def _options(port: Row) -> Optional[Row]:
    """Return the limit in the options of a port, which count bits instead of kilobits."""
    values = (port["options"].get(name, "") for name in ("qos_max_rate", "qos_burst"))
    rate, burst = (-(-int(value) // 1000) or None if value.isdecimal() else None for value in values)
    return {"text": f"the option qos_max_rate of {port['logical_port']} (rate {rate} kbit/s)", "rate": rate, "burst": burst} if rate else None
