# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Virtual ports, whose address any of their parents can claim. In a new sandbox, none has done so."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import NamedTuple

from ..._base.addresses import ips_of
from ..._base.ovsdb.client import Client, Select
from ..._ovn.southbound.read import items, native_rows
from ..proof.model import Model

_VIRTUAL = Select("Port_Binding", (("type", "==", "virtual"),), ("logical_port", "options"))
_UNCLAIMED = "eth.dst = 00:00:00:00:00:00; next;"


class VirtualPort(NamedTuple):
    """An address that moves between some ports."""

    name: str
    address: str
    parents: list[str]


def read_virtual_ports(southbound: Client) -> list[VirtualPort]:
    """Return the virtual ports that have an address and parents."""
    (rows,) = native_rows(southbound, _VIRTUAL)
    ports = []
    for row in rows:
        addresses = ips_of([row["options"].get("virtual-ip")])
        parents = items(row["options"].get("virtual-parents"))
        if addresses and parents:
            ports.append(VirtualPort(row["logical_port"], addresses[0], parents))
    return ports


def as_claimed(model: Model, ports: Collection[VirtualPort]) -> Model:
    """Return a model whose routers learn the MAC addresses of virtual ports.

    Older releases of OVN, such as 23.03, have flows that hold their packets back until a parent claims them.
    """
    if not ports:
        return model
    flows = {}
    for stage, of_stage in model.flows.items():
        flows[stage] = [flow for flow in of_stage if flow.actions != _UNCLAIMED]
    return replace(model, flows=flows)
