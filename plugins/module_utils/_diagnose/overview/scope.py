# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The switches, routers and workloads that an overview shows, and the names that people know them by."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any, Optional

from ..._base.addresses import number_of
from ..._base.errors import NotFound, few
from ..._manage.address_conflicts.model import RouterAddresses, Switch, numbers
from ..._manage.address_conflicts.rows import Row
from ..._ovn import marks as _marks
from ..._ovn.tables.columns import OWNER_KEY
from .read import Datapath, NorthboundRows

WORKLOADS = ("", "virtual", "external", "remote")  # types of ports
_UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


def owner_of(row: Row) -> Optional[str]:
    """Return the network or document that has created a row."""
    owner: Optional[str] = row["external_ids"].get(OWNER_KEY)
    return owner


def title(row: Row, keys: Iterable[str]) -> str:
    """Return the name that the user has given to a row, which one of some keys of `external_ids` can have."""
    marks = row["external_ids"]
    return str(next((marks[key] for key in keys if marks.get(key)), row["name"] or row["_uuid"]))


def _datapath_title(datapath: Datapath) -> str:
    return title(
        datapath.row,
        (_marks.SUBNET, "neutron:network_name") if isinstance(datapath, Switch) else ("neutron:router_name",),
    )


def natural(name: str) -> list[Any]:
    """Return the key that sorts `web-2` before `web-10`."""
    return [(len(part), part) if number % 2 else part for number, part in enumerate(re.split(r"([0-9]+)", name))]


def unique(titled: Iterable[tuple[Row, str]]) -> dict[str, str]:
    """Return a name for each row by uuid, sorted by name.

    Rows with the same title also get their owner, their name in OVN, or their uuid.
    """
    rows = {row["_uuid"]: (row, text) for row, text in titled}
    names = {uuid: text for uuid, (_row, text) in rows.items()}
    for detail in (owner_of, lambda row: _UUID.sub(lambda found: found[0][:8], row["name"]), lambda row: row["_uuid"]):
        counts = Counter(names.values())
        for uuid, (row, text) in rows.items():
            if counts[names[uuid]] > 1 and detail(row) not in (None, "", text):
                names[uuid] = f"{text} ({detail(row)})"
    return dict(sorted(names.items(), key=lambda entry: natural(entry[1])))


class OverviewScope:
    """What belongs to a network, or everything.

    :param network: an owner; otherwise a router with its switches, or a switch with its routers.
    :ivar names: of the switches and routers; `workloads` has those of the ports, and `switch_of` their switches. All
        are by uuid.
    :raises NotFound: nothing has this name.
    """

    def __init__(self, site: NorthboundRows, network: Optional[str]) -> None:
        self.site, self.network = site, network
        switches, routers = self._select(network) if network else ([*site.switches.values()], [*site.routers.values()])
        switch_names, router_names = (
            unique((one.row, _datapath_title(one)) for one in some) for some in (switches, routers)
        )
        self.names = {**switch_names, **router_names}
        self.switches = [site.switches[uuid] for uuid in switch_names]
        self.routers = [site.routers[uuid] for uuid in router_names]
        self.switch_of = {uuid: switch for switch in switches for uuid in switch.ports}
        self.workloads = unique(entry for switch in switches for entry in self._workloads(switch))

    def _select(self, network: str) -> tuple[list[Switch], list[RouterAddresses]]:
        site = self.site
        switches = [
            one
            for one in site.switches.values()
            if any(owner_of(row) == network for row in (one.row, *one.ports.values()))
        ]
        routers = [one for one in site.routers.values() if owner_of(one.row) == network]
        if switches or routers:
            return [
                *dict.fromkeys([*switches, *(switch for router in routers for switch in site.switches_at(router))])
            ], routers
        self.network = None  # the ports of all owners belong to a switch or router
        switches = [one for one in site.switches.values() if network in (one.name, _datapath_title(one))]
        routers = [one for one in site.routers.values() if network in (one.name, _datapath_title(one))]
        if not switches and not routers:
            datapaths: list[Datapath] = [*site.routers.values(), *site.switches.values()]
            known = dict.fromkeys(owner_of(one.row) or _datapath_title(one) for one in datapaths)
            remedy = (
                f"check the spelling; the Northbound has {few(sorted(known))}"
                if known
                else "the Northbound has no switch and no router"
            )
            raise NotFound(
                f'no network, owner, router or switch is named "{network}"',
                option="network",
                remedy=remedy,
                object=network,
            )
        behind = [switch for router in routers for switch in site.switches_at(router)]
        return [*dict.fromkeys([*switches, *behind])], [
            *dict.fromkeys([*routers, *(router for switch in switches for router in site.routers_at(switch))])
        ]

    def _workloads(self, switch: Switch) -> Iterable[tuple[Row, str]]:
        """Return the ports of workloads with their titles.

        Neutron and Incus name a port by a UUID, and write the host's name into DNS records.
        """
        hosts: Optional[Mapping[Optional[int], str]] = None
        for uuid, port in switch.ports.items():
            if port["type"] in WORKLOADS and (
                not self.network or self.network in (owner_of(port), owner_of(switch.row)) or _is_unowned(port, switch)
            ):
                text = title(port, (_marks.WORKLOAD, "neutron:port_name"))
                if text == port["name"] and _UUID.search(text):
                    hosts = self._hosts(switch) if hosts is None else hosts
                    text = next((hosts[address] for address in numbers(switch.entries(uuid)) if address in hosts), text)
                yield port, text

    def _hosts(self, switch: Switch) -> dict[Optional[int], str]:
        """Return the shortest DNS name of each address."""
        rows = self.site.tables["DNS"]
        records = [
            record for uuid in switch.row["dns_records"] if uuid in rows for record in rows[uuid]["records"].items()
        ]
        return {
            number_of(word): name
            for name, text in sorted(records, key=lambda record: (-len(record[0]), record))
            for word in text.split()
        }


def _is_unowned(port: Row, switch: Switch) -> bool:
    return not owner_of(port) and not owner_of(switch.row)
