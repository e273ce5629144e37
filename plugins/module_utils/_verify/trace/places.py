# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""On which chassis a packet meets a logical flow.

Many flows of routers with gateways apply only on the chassis of a certain port (`is_chassis_resident`). ovn-trace takes
this condition for true everywhere.
"""

from __future__ import annotations

import json
import re
from functools import cached_property
from typing import Any, Optional

from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import Network
from ..._ovn.southbound.read import HA_CHASSIS, HA_GROUPS, candidates, items, native_rows, where
from .parse import Step

Row = dict[str, Any]
CHASSIS = Select("Chassis", (), ("_uuid", "name", "hostname"))
TEMPLATES = Select("Chassis_Template_Var", (), ("_uuid", "chassis", "variables"))
_FLOWS = Select("Logical_Flow", (), ("match", "actions"))
_WORD = re.compile(r"[\w^.:]+")
NAME = r'"(?:[^"\\]|\\.)*"'
RESIDENT = re.compile(rf"(?<!!)is_chassis_resident\(({NAME})\)")
GROUP = 'outport = "_MC_'
REQUESTS_CHASSIS = ("requested-chassis", "l3gateway-chassis", "l2gateway-chassis")  # options of port bindings


def moves(stage: str) -> bool:
    """Return whether a packet reaches the chassis that a flow of this table requires.

    The ports of a switch are on many chassis, and a packet to a NAT address of a router returns to it, if necessary
    through the physical network.
    """
    return stage.startswith("ls_") or returns(stage)


def returns(stage: str) -> bool:
    """Return whether the flows of this table send packets back to the router, on any chassis."""
    return "egr_loop" in stage


class PortLocations:
    """The chassis of ports, read when first needed."""

    def __init__(self, southbound: Client, network: Network) -> None:
        self._southbound = southbound
        self._network = network
        self._variables: dict[Optional[str], dict[str, str]] = {}
        (chassis,) = native_rows(southbound, CHASSIS)
        self.names: dict[str, str] = {row["_uuid"]: row["name"] for row in chassis}
        self._by_hostname: dict[str, str] = {row["hostname"]: row["name"] for row in chassis}

    def variables(self, chassis: Optional[str]) -> dict[str, str]:
        """Return the template variables of a chassis."""
        if chassis not in self._variables:
            rows = native_rows(self._southbound, where(TEMPLATES, "chassis", chassis))[0] if chassis else []
            self._variables[chassis] = rows[0]["variables"] if rows else {}
        return self._variables[chassis]

    def has_variable(self, chassis: Optional[str], address: str) -> bool:
        """Return whether a template variable of the chassis has this address."""
        return any(address in value for value in self.variables(chassis).values())

    @cached_property
    def _templates(self) -> list[Row]:
        (rows,) = native_rows(self._southbound, TEMPLATES)
        self._variables.update((row["chassis"], row["variables"]) for row in rows)
        return rows

    @cached_property
    def _templated(self) -> set[str]:
        """The words in the matches of the flows whose backends are template variables."""
        if not self._templates:
            return set()
        (flows,) = self._southbound.select(_FLOWS)
        words: set[str] = set()
        for flow in flows:
            if "^" in flow["actions"] and "backends=" in flow["actions"]:
                words.update(_WORD.findall(flow["match"]))
        return words

    def has_variable_backends(self, address: str) -> bool:
        """Return whether an address is that of a load balancer whose backends are template variables."""
        return address in self._templated

    def is_virtual_elsewhere(self, chassis: Optional[str], address: str) -> bool:
        """Return whether an address can be that of a load balancer template whose variables the chassis lacks."""
        if self.has_variable_backends(address):
            return not self.variables(chassis)
        owners = set()
        for row in self._templates:
            for name, value in row["variables"].items():
                if value == address and f"^{name}" in self._templated:
                    owners.add(row["chassis"])
        return bool(owners) and chassis not in owners

    def with_variable(self, address: str) -> Optional[str]:
        """Return the only chassis with a template variable that has this address, or `None`."""
        owners = [row["chassis"] for row in self._templates if self.has_variable(row["chassis"], address)]
        return owners[0] if len(owners) == 1 else None

    @cached_property
    def _preferred(self) -> dict[str, str]:
        """The name of the chassis with the highest priority in each HA chassis group."""
        groups, rows = native_rows(self._southbound, HA_GROUPS, HA_CHASSIS)
        members = {row["_uuid"]: row for row in rows}
        by_group = {group["_uuid"]: candidates(group, members, self.names) for group in groups}
        return {group: entries[0]["name"] for group, entries in by_group.items() if entries}

    def of(self, port: str) -> Optional[str]:
        """Return the name of the port's chassis; for an unbound gateway, the one with the highest priority."""
        row = self._network.find(port)
        if row is None:
            return None
        bound = self.names.get(row["chassis"] or "")
        if bound:
            return bound
        return self._preferred.get(row["ha_chassis_group"]) if row["ha_chassis_group"] else None

    def planned(self, port: str) -> Optional[str]:
        """Return the chassis that a port has, or else the only one that it requests; `None` if it can be on any."""
        row = self._network.find(port)
        if row and row["parent_port"]:
            row = self._network.find(row["parent_port"])
        if row is None:
            return None
        bound = self.of(row["logical_port"])
        if bound:
            return bound
        for option in REQUESTS_CHASSIS:
            requested = items(row["options"].get(option))
            if len(requested) == 1:
                return self._by_hostname.get(requested[0], requested[0])
        return None

    def port_type(self, port: str) -> str:
        """Return the type of a port."""
        row = self._network.find(port)
        return str(row["type"]) if row else ""

    def gateways(self) -> dict[str, str]:
        """Return the names of the chassis to which a packet goes if a flow sends it to one of these ports.

        This reads all ports at once.
        """
        names = [row["logical_port"] for row in self._network.load() if row["type"] in ("chassisredirect", "l3gateway")]
        return {name: place for name in names if (place := self.of(name))}

    def contradict(self, path: list[Step], sender: str) -> bool:
        """Return whether the packet meets a flow that does not apply on the chassis where the packet is."""
        start = self.of(sender)
        chassis_after: dict[int, Optional[str]] = {}  # by the id of a step
        for step in path:
            current = chassis_after.get(id(step.before), start)
            for name in RESIDENT.findall(step.match):
                required = self.of(json.loads(name))
                if not required:
                    continue
                if moves(step.stage):
                    current = required
                elif current and current != required:
                    return True
            chassis_after[id(step)] = self._chassis_after(step, current)
        return False

    def _chassis_after(self, step: Step, current: Optional[str]) -> Optional[str]:
        """Return the chassis to which the actions of a step send the packet; `None` if it can be any."""
        if returns(step.stage) or any(GROUP in action for action in step.actions):
            return None
        gateways = [redirect_port for redirect_port, _router_port in step.redirects]
        gateways += [output.port for output in step.outputs if output.type == "l3gateway"]
        for port in gateways:
            current = self.of(port) or current
        return current
