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
from ..._ovn.graph.walk import walk
from ..._ovn.network.peer_consents import consent_of
from ..._ovn.network.row_marks import balancer_marks, owner_of
from ..._ovn.pools import Pool, pools_of
from ..._ovn.southbound.backend_states import BackendState, BackendStates
from .read import Datapath
from .scope import OverviewScope, natural, title


def _nat_order(row: Row) -> tuple[Any, ...]:
    return row["type"], number_of(row["external_ip"]) or 0, row["logical_ip"]


def _balancer_order(result: dict[str, Any]) -> tuple[Any, ...]:
    return natural(result["name"]), natural(result["vip"]), result["protocol"] or "", result["load_balancer"]


def _is_subnet(address: str) -> bool:
    """Whether a text has a prefix length other than that of a single address."""
    if "/" not in address or address.endswith("/128"):
        return False
    return not ("." in address and address.endswith("/32"))


def checked_pools(scope: OverviewScope) -> list[Pool]:
    """Return the pools with health checks that a switch or router uses."""
    uuids: set[str] = set()
    datapaths: list[Datapath] = [*scope.routers, *scope.switches]
    for datapath in datapaths:
        uuids.update(balancers_of(scope.site.rows, datapath.row))
    return [pool for pool in pools_of(scope.site.rows.get(BALANCER, uuids).values()) if pool.is_checked]


def _checked_states(pool: Pool, states: Optional[BackendStates]) -> dict[tuple[str, str], str]:
    """Return the state of each backend with a health check, by its address and port."""
    found = {(backend.ip, str(backend.port)): BackendState.DRAINED.value for backend in pool.drained}
    for backend in pool.members:
        if backend.logical_port:
            found[backend.ip, str(backend.port)] = states.of(backend).value if states else "unknown"
    return found


class TranslatedAddresses:
    """The addresses that routers and switches translate.

    :ivar floating_ips: by the uuid of the workload's port.
    """

    def __init__(self, scope: OverviewScope) -> None:
        self._scope = scope
        self._site = scope.site
        self._holders: dict[Optional[int], list[str]] = {}
        for uuid in scope.workloads:
            for address in set(numbers(scope.switch_of[uuid].entries(uuid))):
                self._holders.setdefault(address, []).append(uuid)
        self._near = {switch: {switch, *scope.site.routers_at(switch)} for switch in scope.switches}
        self._parts: dict[Datapath, set[Datapath]] = {}
        self.floating_ips: dict[str, list[str]] = {}
        self.nat: list[dict[str, Any]] = []
        for router in scope.routers:
            self.nat += self._nat(router)

    def _nat(self, router: RouterAddresses) -> Iterator[dict[str, Any]]:
        for row in sorted(router.nat.values(), key=_nat_order):
            port = self._port(row["logical_ip"], {router})
            if port and row["type"] != "snat":
                self.floating_ips.setdefault(port, []).append(row["external_ip"])
            limited = bool(row.get("match") or row["allowed_ext_ips"] or row["exempted_ext_ips"])
            yield {
                "router": self._scope.names[router.uuid],
                "type": row["type"],
                "external_ip": row["external_ip"],
                "logical_ip": row["logical_ip"],
                "workload": self._scope.workloads.get(port or ""),
                "conditional": limited,
            }

    def balancers(self, states: Optional[BackendStates]) -> list[dict[str, Any]]:
        """Return each virtual address of the load balancers that a switch or router uses."""
        places: dict[str, set[Datapath]] = {}
        datapaths: list[Datapath] = [*self._scope.routers, *self._scope.switches]
        for datapath in datapaths:
            for uuid in balancers_of(self._site.rows, datapath.row):
                if not self._is_of_peer(uuid, datapath):
                    places.setdefault(uuid, set()).add(datapath)
        results = []
        for uuid, row in self._site.rows.get(BALANCER, places).items():
            results += [self._balancer(row, pool, places[uuid], states) for pool in pools_of([row])]
        return sorted(results, key=_balancer_order)

    def _is_of_peer(self, balancer: str, datapath: Datapath) -> bool:
        """Whether a switch only uses a load balancer, which belongs to a peer of its network."""
        row = self._site.tables[BALANCER].get(balancer)
        return row is not None and (owner_of(datapath.row), owner_of(row)) in self._site.consents

    def _balancer(self, row: Row, pool: Pool, places: set[Datapath], states: Optional[BackendStates]) -> dict[str, Any]:
        vip = pool.vip
        state_of = _checked_states(pool, states)
        backends = []
        for backend in filter(None, map(str.strip, row["vips"][vip].split(","))):
            address, port = split_endpoint(backend)
            workload = self._scope.workloads.get(self._port(address, places) or "")
            state = state_of.get((address, port), BackendState.UNCHECKED.value)
            backends.append({"address": backend, "workload": workload, "state": state})
        ids = row["external_ids"]
        marked = balancer_marks(ids)
        is_forward = marked.is_forward if marked else ids.get("neutron:device_owner") == "port_forwarding_plugin"
        _address, port = split_endpoint(vip)
        return {
            "name": marked.name if marked and not is_forward else title(row, ()),
            "load_balancer": row["name"],
            "owner": owner_of(row),
            "forward": is_forward,
            "names": marked.names if marked else [],
            "vip": vip,
            "protocol": (row["protocol"] or "tcp") if port else None,
            "backends": backends,
        }

    def _port(self, address: str, places: set[Datapath]) -> Optional[str]:
        """Return the only workload with an address near some datapaths. Other tenants can have the same address."""
        if _is_subnet(address):
            return None
        switches = {port: self._scope.switch_of[port] for port in self._holders.get(number_of(address), [])}
        ports = [port for port, switch in switches.items() if not places.isdisjoint(self._near[switch])]
        if not ports:
            ports = [port for port, switch in switches.items() if not places.isdisjoint(self._part(switch))]
        return ports[0] if len(ports) == 1 else None

    def _part(self, switch: Switch) -> set[Datapath]:
        """Return the datapaths that are connected to a switch without a physical network between them."""
        if switch not in self._parts:
            start: list[Datapath] = [] if switch.physical else [switch]
            part = set(walk(start, self._neighbors))
            self._parts.update((datapath, part) for datapath in [switch, *part])
        return self._parts[switch]

    def _neighbors(self, datapath: Datapath) -> list[Datapath]:
        if isinstance(datapath, Switch):
            return list(self._site.routers_at(datapath))
        neighbors: list[Datapath] = [switch for switch in self._site.switches_at(datapath) if not switch.physical]
        for link in datapath.links.values():
            peer = self._site.peer(link)
            if peer and not consent_of(link.row):  # each network translates only to its own workloads
                neighbors.append(peer)
        return neighbors
