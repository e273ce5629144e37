# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The switches, routers and workloads that an overview shows, and the names that people know them by."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from operator import itemgetter
from typing import Any, Optional

from ..._base.addresses import number_of
from ..._base.errors import NotFound
from ..._base.text import few
from ..._manage.address_conflicts.model import RouterAddresses, Switch, numbers
from ..._manage.address_conflicts.rows import Row
from ..._ovn.network.row_marks import owner_of, subnet_marks, workload_name
from .read import Datapath, NorthboundRows

WORKLOADS = ("", "virtual", "external", "remote")  # types of ports
_UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


def title(row: Row, keys: Iterable[str]) -> str:
    """Return the name that the user has given to a row, which one of some keys of `external_ids` can have."""
    for key in keys:
        if row["external_ids"].get(key):
            return str(row["external_ids"][key])
    return str(row["name"] or row["_uuid"])


def _datapath_title(datapath: Datapath) -> str:
    if isinstance(datapath, Switch):
        subnet = subnet_marks(datapath.row["external_ids"])
        return subnet.name if subnet else title(datapath.row, ("neutron:network_name",))
    return title(datapath.row, ("neutron:router_name",))


def _is_named(datapath: Datapath, name: str) -> bool:
    return name in (datapath.name, _datapath_title(datapath))


def _short_name(row: Row) -> str:
    """Return the name of a row in OVN, with only the first 8 digits of each UUID."""
    return _UUID.sub(lambda uuid: uuid[0][:8], row["name"])


def natural(name: str) -> list[Any]:
    """Return the key that sorts `web-2` before `web-10`."""
    return [(len(part), part) if number % 2 else part for number, part in enumerate(re.split(r"([0-9]+)", name))]


def unique(titled: Iterable[tuple[Row, str]]) -> dict[str, str]:
    """Return a name for each row by uuid, sorted by name.

    Rows with the same title also get their owner, their name in OVN, or their uuid.
    """
    rows = {row["_uuid"]: (row, text) for row, text in titled}
    names = {uuid: text for uuid, (_row, text) in rows.items()}
    for detail in (owner_of, _short_name, itemgetter("_uuid")):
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
        self.site = site
        self.network = network
        if not network:
            switches = list(site.switches.values())
            routers = list(site.routers.values())
        else:
            switches, routers = self._of_owner(network)
            if not switches and not routers:
                self.network = None  # the ports of all owners belong to a switch or router
                switches, routers = self._around(network)

        switch_names = unique((switch.row, _datapath_title(switch)) for switch in switches)
        router_names = unique((router.row, _datapath_title(router)) for router in routers)
        self.names = {**switch_names, **router_names}
        self.switches = [site.switches[uuid] for uuid in switch_names]
        self.routers = [site.routers[uuid] for uuid in router_names]
        self.switch_of: dict[str, Switch] = {}
        workloads: list[tuple[Row, str]] = []
        for switch in switches:
            self.switch_of.update(dict.fromkeys(switch.ports, switch))
            workloads += self._workloads(switch)
        self.workloads = unique(workloads)

    def _of_owner(self, owner: str) -> tuple[list[Switch], list[RouterAddresses]]:
        """Return the switches that an owner has or uses, and its routers."""
        switches = []
        for switch in self.site.switches.values():
            if any(owner_of(row) == owner for row in (switch.row, *switch.ports.values())):
                switches.append(switch)
        routers = [router for router in self.site.routers.values() if owner_of(router.row) == owner]
        for router in routers:
            switches += self.site.switches_at(router)
        return list(dict.fromkeys(switches)), routers

    def _around(self, name: str) -> tuple[list[Switch], list[RouterAddresses]]:
        """Return the switches and routers with a name, and those that are directly connected to them."""
        named_switches = [switch for switch in self.site.switches.values() if _is_named(switch, name)]
        named_routers = [router for router in self.site.routers.values() if _is_named(router, name)]
        if not named_switches and not named_routers:
            raise self._not_found(name)
        switches = list(named_switches)
        for router in named_routers:
            switches += self.site.switches_at(router)
        routers = list(named_routers)
        for switch in named_switches:
            routers += self.site.routers_at(switch)
        return list(dict.fromkeys(switches)), list(dict.fromkeys(routers))

    def _not_found(self, name: str) -> NotFound:
        datapaths: list[Datapath] = [*self.site.routers.values(), *self.site.switches.values()]
        known = {owner_of(datapath.row) or _datapath_title(datapath) for datapath in datapaths}
        if known:
            remedy = f"check the spelling; the Northbound has {few(sorted(known))}"
        else:
            remedy = "the Northbound has no switch and no router"
        return NotFound(
            f'no network, owner, router or switch is named "{name}"', option="network", remedy=remedy, object=name
        )

    def _workloads(self, switch: Switch) -> Iterable[tuple[Row, str]]:
        """Return the ports of workloads with their titles.

        Neutron and Incus name a port by a UUID, and write the host's name into DNS records.
        """
        hosts: Optional[Mapping[Optional[int], str]] = None
        for uuid, port in switch.ports.items():
            if port["type"] not in WORKLOADS or not self._includes(port, switch):
                continue
            name = workload_name(port["external_ids"]) or title(port, ("neutron:port_name",))
            if name == port["name"] and _UUID.search(name):
                if hosts is None:
                    hosts = self._hosts(switch)
                for address in numbers(switch.entries(uuid)):
                    if address in hosts:
                        name = hosts[address]
                        break
            yield port, name

    def _includes(self, port: Row, switch: Switch) -> bool:
        """Whether a port belongs to the network. A port without any owner belongs to each network in its switch."""
        if not self.network:
            return True
        owners = (owner_of(port), owner_of(switch.row))
        return self.network in owners or not any(owners)

    def _hosts(self, switch: Switch) -> dict[Optional[int], str]:
        """Return the shortest DNS name of each address."""
        rows = self.site.tables["DNS"]
        records: list[tuple[str, str]] = []
        for uuid in switch.row["dns_records"]:
            if uuid in rows:
                records += rows[uuid]["records"].items()
        hosts = {}
        for name, addresses in sorted(records, key=lambda record: (-len(record[0]), record)):  # the last one remains
            for address in addresses.split():
                hosts[number_of(address)] = name
        return hosts
