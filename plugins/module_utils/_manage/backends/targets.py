# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the workloads that a task drains."""

from __future__ import annotations

from collections.abc import Iterable

from ..._base.errors import NotFound
from ..._base.ovsdb.client import Client, Select
from ..._ovn import marks
from ..._ovn.network.rows import PORTS, marked_by
from ..._ovn.southbound.read import all_rows, where
from ..._ovn.tables.nearest import suggestion
from .drain import Workload

_PORTS = Select(PORTS, (), ("name", "external_ids"))
_CHASSIS = Select("Chassis", (), ("_uuid",))
_BINDINGS = Select("Port_Binding", (), ("logical_port", "external_ids"))


def find_workload(northbound: Client, network: str, name: str) -> Workload:
    """Return a workload by its name in the definition, or by the name of its port, as the inventory plugin has it."""
    is_named = ("external_ids", "includes", ["map", [[marks.WORKLOAD, name]]])
    selects = [
        _PORTS._replace(where=(condition, *marked_by(network))) for condition in (is_named, ("name", "==", name))
    ]
    for port in all_rows(northbound, *selects):
        if workload := Workload.of_port(port["name"], port["external_ids"]):
            return workload

    ports = all_rows(northbound, _PORTS._replace(where=marked_by(network)))
    names = [port["external_ids"][marks.WORKLOAD] for port in ports if marks.WORKLOAD in port["external_ids"]]
    if not names:
        raise NotFound(f'no network named "{network}" has workloads', option="network", remedy="check the spelling")
    remedy = suggestion(name, names, "add it to the definition")
    raise NotFound(f'the network {network} has no workload "{name}"', option="workload", remedy=remedy, object=name)


def workloads_on(southbound: Client, names: Iterable[str]) -> dict[str, list[Workload]]:
    """Return the workloads of networks that are bound to each chassis."""
    workloads: dict[str, list[Workload]] = {}
    for name in names:
        workloads[name] = []
        for chassis in all_rows(southbound, where(_CHASSIS, "name", name)):
            for port in all_rows(southbound, where(_BINDINGS, "chassis", ["uuid", chassis["_uuid"]])):
                if workload := Workload.of_port(port["logical_port"], port["external_ids"]):
                    workloads[name].append(workload)
    return workloads
