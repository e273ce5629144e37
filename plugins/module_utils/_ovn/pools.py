# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backends of load balancers, and their drains. Pure; ovn-watcher shares this file.

OVN sends no new connections to a checked backend that is mapped to a missing port, but keeps the open ones. A drain
therefore puts a prefix before the port's name in `ip_port_mappings`, and needs no other record.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any, NamedTuple, Optional
from urllib.parse import quote, unquote

from . import marks

BY_TASK = ""  # the cause of a drain by the backend module; that of any other drain is the name of a chassis
_DRAINED = "northbound.ovn-drained"


class PortMapping(NamedTuple):
    """A value of `ip_port_mappings`.

    :param source: the source address of the health checks, with the colon before it.
    :param drain: its cause; `None` if the backend is not drained.
    """

    port: str
    source: str
    drain: Optional[str] = None

    @classmethod
    def parse(cls, text: str) -> PortMapping:
        """Read a stored value."""
        port, colon, source = text.partition(":")
        if not port.startswith((f"{_DRAINED}/", f"{_DRAINED}@")):
            return cls(port, colon + source)
        prefix, _slash, port = port.partition("/")
        return cls(port, colon + source, unquote(prefix.partition("@")[2]))

    def with_drain(self, drain: Optional[str]) -> str:
        """Return the value to store."""
        if drain is None:
            return self.port + self.source
        if drain == BY_TASK:
            return f"{_DRAINED}/{self.port}{self.source}"
        return f"{_DRAINED}@{quote(drain, safe='')}/{self.port}{self.source}"


def undrained_mappings(balancer: Mapping[str, Any]) -> dict[str, str]:
    """Return the `ip_port_mappings` that a load balancer has while no backend is drained."""
    return {key: PortMapping.parse(text).with_drain(None) for key, text in balancer["ip_port_mappings"].items()}


def drains_in(balancers: Iterable[Mapping[str, Any]]) -> dict[str, Optional[str]]:
    """Return the cause of each mapped port's drain, or `None`."""
    drains: dict[str, Optional[str]] = {}
    for balancer in balancers:
        for mapping in map(PortMapping.parse, balancer["ip_port_mappings"].values()):
            if drains.get(mapping.port) is None:
                drains[mapping.port] = mapping.drain
    return drains


class Backend(NamedTuple):
    """A backend, with the columns that identify its Service_Monitor. Load balancers share equal ones.

    :param logical_port: empty if the backend has no health check.
    """

    logical_port: str
    ip: str
    port: int
    protocol: str

    @classmethod
    def of_monitor(cls, monitor: Mapping[str, Any]) -> Backend:
        """Return the backend that a Service_Monitor checks."""
        return cls(monitor["logical_port"], monitor["ip"], monitor["port"], monitor["protocol"] or "tcp")


class Pool(NamedTuple):
    """The backends of one virtual address.

    :param balancer: the name of the row.
    :param is_of_network: whether it is from the `load_balancers` of a network definition.
    :param members: the backends that are not drained.
    """

    balancer: str
    vip: str
    is_of_network: bool
    members: list[Backend]
    drained: list[Backend]

    @property
    def is_checked(self) -> bool:
        """Whether health checks decide which backends get connections."""
        return any(backend.logical_port for backend in self.members + self.drained)


POOL_COLUMNS = ("name", "vips", "protocol", "ip_port_mappings", "health_check", "external_ids")


def pools_of(balancers: Iterable[Mapping[str, Any]]) -> list[Pool]:
    """Return the pools of load balancers. Only those with ports can have health checks."""
    pools = []
    for balancer in balancers:
        mappings = balancer["ip_port_mappings"] if balancer["health_check"] else {}
        is_of_network = marks.LOAD_BALANCER in balancer["external_ids"]
        for vip, endpoints in balancer["vips"].items():
            pool = Pool(balancer["name"], vip, is_of_network, [], [])
            pools.append(pool)
            for endpoint in endpoints.split(","):
                address, _colon, port = endpoint.strip().rpartition(":")
                if not port.isdecimal():
                    continue
                mapping = PortMapping.parse(mappings.get(address, ""))
                backend = Backend(mapping.port, address.strip("[]"), int(port), balancer["protocol"] or "tcp")
                if mapping.drain is None:
                    pool.members.append(backend)
                else:
                    pool.drained.append(backend)
    return pools


def dispensable(pools: Iterable[Pool], healthy: Collection[Backend]) -> set[Backend]:
    """Return the backends of networks that may go offline, because each of their pools has a healthy one."""
    covered: set[Backend] = set()
    needed: set[Backend] = set()
    for pool in pools:
        if not any(backend in healthy for backend in pool.members):
            needed.update(pool.members)
        elif pool.is_of_network and pool.is_checked:
            covered.update(pool.members)
    return covered - needed
