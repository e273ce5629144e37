# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The workloads that operators have disabled or drained. They must not block other changes to their network."""

from __future__ import annotations

from typing import NamedTuple

from ..._base.ovsdb.changes import Operation
from ..._base.ovsdb.client import Client, Select, map_mutations
from ..._base.ovsdb.query import by_uuid
from ..._ovn.pools import PortMapping
from ..._ovn.southbound.read import native_rows

_MAPPINGS = "ip_port_mappings"
_DISABLED = Select("Logical_Switch_Port", (("enabled", "==", False), ("type", "==", "")), ("_uuid", "name"))
_BALANCERS = Select("Load_Balancer", (("health_check", "!=", ["set", []]),), (_MAPPINGS,))


class OutOfService(NamedTuple):
    """Their ports, and the operations that put them back into service in a sandbox, also after a planned change."""

    ports: set[str]
    operations: list[Operation]


def out_of_service(northbound: Client) -> OutOfService:
    """Return those of the site."""
    ports, balancers = native_rows(northbound, _DISABLED, _BALANCERS)
    found = OutOfService({port["name"] for port in ports}, [])
    for port in ports:
        where = by_uuid(port["_uuid"])
        found.operations.append({"op": "update", "table": _DISABLED.table, "where": where, "row": {"enabled": True}})
    for balancer in balancers:
        for address, text in balancer[_MAPPINGS].items():
            mapping = PortMapping.parse(text)
            if mapping.drain is None:
                continue
            found.ports.add(mapping.port)
            where = ((_MAPPINGS, "includes", ["map", [[address, text]]]),)
            mutations = map_mutations(_MAPPINGS, {address: text}, {address: mapping.with_drain(None)})
            found.operations.append({"op": "mutate", "table": _BALANCERS.table, "where": where, "mutations": mutations})
    return found
