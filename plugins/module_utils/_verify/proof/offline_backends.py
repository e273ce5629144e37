# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add the backends that ovn-northd has left out of the logical flows because they are offline or drained.

A backend comes back without any change to the network, so a proof must cover it.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import NamedTuple, Optional

from ..._base.addresses import ips_of, split_endpoint
from ..._base.ovsdb.client import Client, Select
from ..._ovn.pools import POOL_COLUMNS, pools_of
from ..._ovn.southbound.read import items, native_rows
from .model import LogicalFlow, Model

BACK_ONLINE = "^backend_is_back_online"  # a match with a variable can have any result
OPEN_WHEN_BACK_ONLINE = "a load balancer leads there as soon as an offline backend is back online"
_MONITORS = Select("Service_Monitor", (("status", "!=", "online"),), ("ip", "port", "status"))
_BALANCERS = Select("Load_Balancer", (), ("vips",))
_CHECKED = Select("Load_Balancer", (("health_check", "!=", ["set", []]),), POOL_COLUMNS)
_STAGES = ("ls_in_lb", "lr_in_dnat")
_SNAT_FLAGS = re.compile(r"flags\.\w+_snat_for_lb = 1; ")
_NEW = re.compile(r"(?<!!)ct\.new")
_WORDS = re.compile(r"[\w.:]+")


class _Endpoint(NamedTuple):
    """An address in canonical form, and a port."""

    address: str
    port: str

    def __str__(self) -> str:
        return f"[{self.address}]:{self.port}" if ":" in self.address else f"{self.address}:{self.port}"


class OfflineBackend(NamedTuple):
    """A backend, and the virtual IP that leads to it; `None` if that is unknown."""

    backend: _Endpoint
    vip: Optional[_Endpoint]


def read_offline_backends(southbound: Client, northbound: Optional[Client]) -> list[OfflineBackend]:
    """Return the backends that health checks or drains have taken out of use."""
    (monitors,) = native_rows(southbound, _MONITORS)
    offline = {_endpoint(row["ip"], str(row["port"])) for row in monitors if row["status"]}
    if northbound:
        for pool in pools_of(native_rows(northbound, _CHECKED)[0]):
            offline.update(_endpoint(backend.ip, str(backend.port)) for backend in pool.drained)
    if not offline:
        return []
    backends = []
    for row in native_rows(northbound or southbound, _BALANCERS)[0]:
        for vip, members in row["vips"].items():
            for member in offline.intersection(_endpoints(members)):
                backends.append(OfflineBackend(member, _endpoint(*split_endpoint(vip))))
    if northbound is None:  # an older Southbound lacks the load balancers of routers
        backends += [OfflineBackend(member, None) for member in offline - {entry.backend for entry in backends}]
    return backends


def with_offline_backends(model: Model, offline: list[OfflineBackend]) -> Model:
    """Return a model in which load balancers may also choose these backends."""
    if not offline:
        return model
    flows = {}
    for stage, of_stage in model.flows.items():
        flows[stage] = sorted([*of_stage, *_flows_to(offline, of_stage)], key=lambda flow: -flow.priority)
    return replace(model, flows=flows)


def _flows_to(offline: list[OfflineBackend], flows: Iterable[LogicalFlow]) -> Iterator[LogicalFlow]:
    """Yield a flow to the offline backends for each flow that handles new connections to their virtual IP."""
    for flow in flows:
        if flow.stage not in _STAGES or not _NEW.search(flow.match):
            continue
        words = set(_WORDS.findall(flow.match))
        backends = sorted({str(backend) for backend, vip in offline if vip is None or words.issuperset(vip)})
        if backends:
            flags = "".join(_SNAT_FLAGS.findall(flow.actions))
            yield flow._replace(
                priority=flow.priority + 1,
                match=f"({flow.match}) && {BACK_ONLINE}",
                actions=f"{flags}ct_lb_mark(backends={','.join(backends)});",
            )


def _endpoints(text: str) -> list[_Endpoint]:
    return [_endpoint(*split_endpoint(entry.strip())) for entry in items(text)]


def _endpoint(address: str, port: str) -> _Endpoint:
    canonical = ips_of([address])
    return _Endpoint(canonical[0] if canonical else address, port)
