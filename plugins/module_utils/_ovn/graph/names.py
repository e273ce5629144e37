# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of workloads, security groups, subnets and load balancers, which the module `network` records."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from functools import cached_property
from typing import NamedTuple, Optional

from ..._base.errors import Ambiguous, InvalidValue, NotFound
from ..._base.ovsdb.client import Client, Select
from ..._base.text import few
from .. import marks
from ..southbound.read import native_rows
from ..tables.columns import OWNER_KEY
from ..tables.nearest import suggestion
from .omitted import Omitted, read_omitted
from .ports import Row


class NameKind(NamedTuple):
    """A kind of thing with a name, and the key of `external_ids` that has this name."""

    noun: str
    mark: str
    table: str
    columns: tuple[str, ...] = ()


WORKLOAD = NameKind("workload", marks.WORKLOAD, "Logical_Switch_Port")
GROUP = NameKind("security group", marks.SECURITY_GROUP, "Port_Group", ("ports",))
SUBNET = NameKind("subnet", marks.SUBNET, "Logical_Switch", ("ports",))
LOAD_BALANCER = NameKind("load balancer", marks.LOAD_BALANCER, "Load_Balancer", ("vips", "protocol"))
INTERNET = "internet"


class Names:
    """Finds rows by the user's names. Each table is read once, when it is first needed.

    :param preferred: the network that a name means if several have it.
    """

    def __init__(self, northbound: Optional[Client], preferred: Optional[str] = None) -> None:
        self._northbound = northbound
        self._preferred = preferred
        self._rows: dict[NameKind, list[Row]] = {}
        self._named: dict[NameKind, dict[str, list[Row]]] = {}

    def find(self, kind: NameKind, name: str, where: str) -> list[Row]:
        """Return the rows that `NAME` or `NETWORK/NAME` means. They belong to one network.

        :param where: the option that has the name, for messages.
        """
        if self._northbound is None:
            raise InvalidValue(
                f"the names of {kind.noun}s are in the Northbound", option=where, remedy="set nb_remotes"
            )
        named = self.named(kind)
        network, _slash, short_name = name.rpartition("/")
        rows = self._meant(named.get(name, ()))
        if not rows:
            rows = [row for row in named.get(short_name, ()) if network_of(row) == network]
        if not rows:
            known = self._qualified(kind) if network else list(named)
            raise NotFound(
                f'no {kind.noun} named "{name}"',
                option=where,
                remedy=suggestion(name, known) if known else "the network module creates them",
                table=kind.table,
                object=name,
            )
        networks = sorted({network_of(row) for row in rows})
        if len(networks) > 1:
            choices = few(f"{network}/{name}" for network in networks)
            raise Ambiguous(
                f'several networks have a {kind.noun} named "{name}"',
                option=where,
                remedy=f"write NETWORK/NAME: {choices}",
                table=kind.table,
                object=name,
            )
        return rows

    def _qualified(self, kind: NameKind) -> list[str]:
        """Return all names in the form `NETWORK/NAME`."""
        names = []
        for name, rows in self.named(kind).items():
            names += [f"{network_of(row)}/{name}" for row in rows]
        return names

    def label(self, kind: NameKind, row: Row) -> str:
        """Return the shortest name that means a row. One without a mark has its own name."""
        name = row["external_ids"].get(kind.mark)
        if name is None:
            return str(row["name"])
        meant_networks = {network_of(other) for other in self._meant(self.named(kind)[name])}
        is_ambiguous = network_of(row) != self._preferred and name in self.omitted.names.get(kind.mark, ())
        if meant_networks == {network_of(row)} and not is_ambiguous:
            return str(name)
        return f"{network_of(row)}/{name}"

    @cached_property
    def omitted(self) -> Omitted:
        """What the Northbound lacks of its site, if it is a slice."""
        return read_omitted(self._northbound)

    def members(self, rows: Iterable[Row]) -> list[Row]:
        """Return the switch ports of groups or subnets."""
        ports = []
        for row in rows:
            ports += [self._ports[uuid] for uuid in row["ports"] if uuid in self._ports]
        return sorted(ports, key=lambda port: str(port["name"]))

    def named(self, kind: NameKind) -> dict[str, list[Row]]:
        """Return the rows that have each name."""
        if kind not in self._named:
            by_name = defaultdict[str, list[Row]](list)
            for row in self.rows(kind):
                if kind.mark in row["external_ids"]:
                    by_name[row["external_ids"][kind.mark]].append(row)
            self._named[kind] = dict(by_name)
        return self._named[kind]

    @cached_property
    def of_ports(self) -> dict[str, str]:
        """The name of each workload, by its port."""
        labels = {}
        for rows in self.named(WORKLOAD).values():
            for row in rows:
                labels[row["name"]] = self.label(WORKLOAD, row)
        return labels

    def network_of_port(self, name: str) -> str:
        """Return the network of a switch port; empty if it has none."""
        return self._networks.get(name, "")

    @cached_property
    def _networks(self) -> dict[str, str]:
        return {row["name"]: network_of(row) for row in self.rows(WORKLOAD)}

    @cached_property
    def _ports(self) -> dict[str, Row]:
        return {row["_uuid"]: row for row in self.rows(WORKLOAD)}

    def rows(self, kind: NameKind) -> list[Row]:
        """Return all rows of a table, also those without a mark."""
        if kind not in self._rows:
            select = Select(kind.table, (), ("_uuid", "name", "external_ids", *kind.columns))
            self._rows[kind] = native_rows(self._northbound, select)[0] if self._northbound else []
        return self._rows[kind]

    def _meant(self, rows: Iterable[Row]) -> list[Row]:
        """Return the rows of the preferred network, or all if it has none of them."""
        preferred = [row for row in rows if self._preferred and network_of(row) == self._preferred]
        return preferred or list(rows)


def network_of(row: Row) -> str:
    """Return the network of a row, which is its owner."""
    return str(row["external_ids"].get(OWNER_KEY, ""))
