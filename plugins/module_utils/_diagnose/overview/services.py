# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NAT rules and load balancers, with the workloads behind their addresses."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Optional

from ..._base.addresses import number_of, split_endpoint
from ..._manage.address_conflicts.model import RouterAddresses, Switch, balancers_of, numbers
from ..._manage.address_conflicts.rows import BALANCER, Row
from ..._ovn import marks as _marks
from ..._ovn.graph.walk import walk
from .read import Datapath
from .scope import OverviewScope, natural, owner_of, title


class TranslatedAddresses:
    """The addresses that routers and switches translate.

    :ivar floating_ips: by the uuid of the workload's port.
    """

    def __init__(self, scope: OverviewScope) -> None:
        self._scope, self._site = scope, scope.site
        self._holders: dict[Optional[int], list[str]] = {}
        for uuid in scope.workloads:
            for address in set(numbers(scope.switch_of[uuid].entries(uuid))):
                self._holders.setdefault(address, []).append(uuid)
        self._near = {switch: {switch, *scope.site.routers_at(switch)} for switch in scope.switches}
        self._parts: dict[Datapath, set[Datapath]] = {}
        self.floating_ips: dict[str, list[str]] = {}
        self.nat = [found for router in scope.routers for found in self._nat(router)]

    def _nat(self, router: RouterAddresses) -> Iterator[dict[str, Any]]:
        for row in sorted(
            router.nat.values(), key=lambda row: (row["type"], number_of(row["external_ip"]) or 0, row["logical_ip"])
        ):
            port = self._port(row["logical_ip"], {router})
            if port and row["type"] != "snat":
                self.floating_ips.setdefault(port, []).append(row["external_ip"])
            found = {key: row[key] for key in ("type", "external_ip", "logical_ip")}
            limited = bool(row.get("match") or row["allowed_ext_ips"] or row["exempted_ext_ips"])
            yield {
                "router": self._scope.names[router.uuid],
                **found,
                "workload": self._scope.workloads.get(port or ""),
                "conditional": limited,
            }

    def balancers(self) -> list[dict[str, Any]]:
        """Return each virtual address of the load balancers that a switch or router uses."""
        places: dict[str, set[Datapath]] = {}
        datapaths: list[Datapath] = [*self._scope.routers, *self._scope.switches]
        for datapath in datapaths:
            for uuid in balancers_of(self._site.rows, datapath.row):
                places.setdefault(uuid, set()).add(datapath)
        rows = self._site.rows.get(BALANCER, places)
        found = [self._balancer(row, vip, places[uuid]) for uuid, row in rows.items() for vip in row["vips"]]
        return sorted(
            found,
            key=lambda entry: (
                natural(entry["name"]),
                natural(entry["vip"]),
                entry["protocol"] or "",
                entry["load_balancer"],
            ),
        )

    def _balancer(self, row: Row, vip: str, places: set[Datapath]) -> dict[str, Any]:
        backends = [backend.strip() for backend in row["vips"][vip].split(",") if backend.strip()]
        ports = [self._port(split_endpoint(backend)[0], places) for backend in backends]
        marks = row["external_ids"]
        return {
            "name": title(row, [_marks.LOAD_BALANCER]),
            "load_balancer": row["name"],
            "owner": owner_of(row),
            "forward": _marks.WORKLOAD in marks or marks.get("neutron:device_owner") == "port_forwarding_plugin",
            "vip": vip,
            "protocol": (row["protocol"] or "tcp") if split_endpoint(vip)[1] else None,
            "backends": [
                {"address": backend, "workload": self._scope.workloads.get(port or "")}
                for backend, port in zip(backends, ports)
            ],
        }

    def _port(self, address: str, places: set[Datapath]) -> Optional[str]:
        """Return the only workload with an address near some datapaths. Other tenants can have the same address."""
        subnet = "/" in address and not address.endswith(("/32", "/128") if "." in address else "/128")
        ports = [] if subnet else self._holders.get(number_of(address), [])
        switches = {port: self._scope.switch_of[port] for port in ports}
        near = [port for port, switch in switches.items() if not places.isdisjoint(self._near[switch])]
        found = near or [port for port, switch in switches.items() if not places.isdisjoint(self._part(switch))]
        return found[0] if len(found) == 1 else None

    def _part(self, switch: Switch) -> set[Datapath]:
        """Return the datapaths that are connected to a switch without a physical network between them."""
        if switch not in self._parts:
            start: list[Datapath] = [] if switch.physical else [switch]
            part = set(walk(start, self._neighbors))
            self._parts.update((datapath, part) for datapath in [switch, *part])
        return self._parts[switch]

    def _neighbors(self, datapath: Datapath) -> list[Datapath]:
        if isinstance(datapath, Switch):
            return [*self._site.routers_at(datapath)]
        return [
            *(switch for switch in self._site.switches_at(datapath) if not switch.physical),
            *filter(None, map(self._site.peer, datapath.links.values())),
        ]
