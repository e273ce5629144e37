# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the ends of a connection that are named `NETWORK/NAME`: workloads and load balancers of the module `network`."""

from __future__ import annotations

from typing import NamedTuple, Optional

from ...._base.addresses import host, ips_of
from ...._base.errors import NotFound
from ...._base.ovsdb.client import Client, Select
from ...._ovn.graph.ports import Row
from ...._ovn.network.row_marks import balancer_marks, subnet_marks, workload_name
from ...._ovn.southbound.read import native_rows, where, with_external_id
from ...._ovn.tables.columns import OWNER_KEY
from ...._ovn.tables.nearest import suggestion

_PORTS = Select("Logical_Switch_Port", (), ("name", "external_ids"))
_BALANCERS = Select("Load_Balancer", (), ("vips", "external_ids"))
_SWITCHES = Select("Logical_Switch", (), ("external_ids",))
_RECORDS = Select("DNS", (), ("records", "external_ids"))


class NetworkEnd(NamedTuple):
    """A workload with its `port`, or a load balancer with its `addresses`."""

    network: str
    port: Optional[str]
    addresses: list[str]


def find_in_network(northbound: Optional[Client], option: str, name: str) -> Optional[NetworkEnd]:
    """Return what `NETWORK/NAME` means; `None` if the name has another form, or there is no such network.

    :param option: `from` or `to`. A load balancer only receives.
    :raises NotFound: the network has nothing with this name.
    """
    network, slash, short_name = name.partition("/")
    if northbound is None or not slash:
        return None
    selects = [with_external_id(select, OWNER_KEY, network) for select in (_PORTS, _BALANCERS)]
    ports, balancers = native_rows(northbound, *selects)
    workloads = {workload: port for port in ports if (workload := workload_name(port["external_ids"]))}
    if not workloads:
        return None
    if short_name in workloads:
        return NetworkEnd(network, workloads[short_name]["name"], [])

    services = _balancers_by_name(balancers) if option == "to" else {}
    if short_name in services:
        return NetworkEnd(network, None, ips_of(map(host, services[short_name]["vips"])))
    raise NotFound(
        f"the network {network} has no {'workload or load balancer' if services else 'workload'} {short_name}",
        option=option,
        remedy=suggestion(short_name, [*workloads, *services]),
        object=name,
    )


def _balancers_by_name(rows: list[Row]) -> dict[str, Row]:
    balancers = {}
    for row in rows:
        marked = balancer_marks(row["external_ids"])
        if marked and not marked.is_forward and row["vips"]:
            balancers[marked.name] = row
    return balancers


def are_of_two_networks(northbound: Optional[Client], port: str, other: Optional[str]) -> bool:
    """Return whether two ports are workloads of different networks."""
    if northbound is None or other is None:
        return False
    networks: set[Optional[str]] = set()
    for rows in native_rows(northbound, where(_PORTS, "name", port), where(_PORTS, "name", other)):
        networks.update(row["external_ids"].get(OWNER_KEY) for row in rows if workload_name(row["external_ids"]))
    return len(networks) == 2


def networks_with_record(northbound: Optional[Client], name: str) -> list[str]:
    """Return the networks whose DNS rows have a name."""
    if northbound is None:
        return []
    (rows,) = native_rows(northbound, _RECORDS)
    owners = {row["external_ids"].get(OWNER_KEY) for row in rows if name in row["records"]}
    networks = []
    for owner in sorted(filter(None, owners)):
        (switches,) = native_rows(northbound, with_external_id(_SWITCHES, OWNER_KEY, owner))
        if any(subnet_marks(switch["external_ids"]) for switch in switches):
            networks.append(owner)
    return networks
