# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read port bindings with all rows that they refer to, in one consistent view.

The references of a port are only known when it has been read. So each transaction reads the ports again, together with
the references that the previous one found, until one transaction contains everything: two round trips for most ports,
three or four for gateways. Ports that have been found are then read by uuid, which costs the server nothing. With 1000
chassis and 100,000 ports, reading one port or a switch with 100 ports takes 0.1 s of CPU time, server and client
together, and reading 100 ports by name takes 1 s.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Callable, NamedTuple, Optional

from ..._base.errors import Ambiguous, InvalidValue, NotFound
from ..._base.ovsdb.client import MANY, Client, Select
from ..._base.ovsdb.schema import is_uuid
from ..sentinels import IS_NO_SENTINEL
from .read import (
    GLOBAL,
    HA_CHASSIS,
    HA_GROUPS,
    PRIVATE,
    Progress,
    Row,
    by_uuid,
    candidates,
    items,
    native_rows,
    of_uuid,
    where,
    with_external_id,
)

PORTS = Select(
    "Port_Binding",
    (),
    (
        "_uuid",
        "logical_port",
        "type",
        "datapath",
        "chassis",
        "additional_chassis",
        "up",
        "tunnel_key",
        "mac",
        "nat_addresses",
        "ha_chassis_group",
        "options",
        "parent_port",
        "mirror_port",
        "virtual_parent",
        "tag",
        "external_ids",
    ),
)
PARENTS = PORTS._replace(columns=("_uuid", "logical_port", "type", "chassis", "up", "parent_port"))
NAMES = PORTS._replace(columns=("_uuid", "logical_port"))
CHASSIS = Select("Chassis", (), ("_uuid", "name", "hostname", "vtep_logical_switches"))
DATAPATHS = Select("Datapath_Binding", (), ("_uuid", "external_ids", "type", "nb_uuid"))
SHARED = [GLOBAL, PRIVATE, CHASSIS]

# Types of ports that no chassis ever claims.
NEVER_BOUND = ("patch", "localnet", "localport")
KINDS = {"switch": "logical-switch", "router": "logical-router"}

Key = tuple[str, str]  # a table, and the uuid of a row or the name of a port


class DatapathInfo(NamedTuple):
    """What a datapath is.

    :param kind: `switch` or `router`; empty if unknown.
    :param nb_uuid: the uuid of its row in the Northbound.
    """

    name: str
    kind: str
    nb_uuid: Optional[str]


UNKNOWN_DATAPATH = DatapathInfo("", "", None)


def kind(port: Row) -> str:
    """Return the type of the port. For an empty type, this is `vif` or `container`."""
    return port["type"] or ("container" if port.get("parent_port") else "vif")


def parent_names(port: Row) -> list[str]:
    """Return the names of the ports through which this port is bound."""
    names = [port.get("parent_port"), port.get("mirror_port"), port["virtual_parent"]]
    if port["type"] == "virtual":
        names += items(port["options"].get("virtual-parents"))
    return [name for name in dict.fromkeys(names) if name]


@dataclass(frozen=True)
class BindingRows:
    """The rows that one transaction has returned.

    :param ports: the requested ports.
    :param parents: the ports through which some of them are bound, by name.
    :param chassis: all chassis, by uuid. `datapaths`, `groups` and `members` contain only rows that the ports refer to.
    """

    progress: Progress
    ports: list[Row]
    parents: dict[str, Row]
    chassis: dict[str, Row]
    datapaths: dict[str, Row]
    groups: dict[str, Row]
    members: dict[str, Row]

    @cached_property
    def names(self) -> dict[str, str]:
        """The names of the chassis by uuid."""
        return {uuid: row["name"] for uuid, row in self.chassis.items()}

    @cached_property
    def by_name(self) -> dict[str, Row]:
        """The chassis by name."""
        return {row["name"]: row for row in self.chassis.values()}

    @cached_property
    def by_hostname(self) -> dict[str, Row]:
        """The chassis by hostname."""
        return {row["hostname"]: row for row in self.chassis.values()}

    @cached_property
    def late(self) -> int:
        """The number of chassis that are not up to date."""
        return sum(1 for uuid in self.chassis if self.progress.lag(uuid))

    def name(self, chassis: Optional[str]) -> Optional[str]:
        """Return the name of the chassis with this uuid."""
        return self.names.get(chassis or "")

    def requested(self, text: str) -> Optional[Row]:
        """Return the chassis that `requested-chassis` selects by name or hostname."""
        return self.by_name.get(text) or self.by_hostname.get(text)

    def datapath(self, port: Row) -> DatapathInfo:
        """Return the switch or router of a port."""
        row = self.datapaths.get(port["datapath"])
        return datapath_of(row) if row else UNKNOWN_DATAPATH

    def candidates(self, port: Row) -> list[Row]:
        """Return the chassis of the port's HA chassis group, sorted by descending priority."""
        group = self.groups.get(port["ha_chassis_group"] or "")
        return candidates(group, self.members, self.names) if group else []

    def references(self) -> Iterable[Key]:
        """Return the references of the rows, except to tables that are read completely."""
        known = {port["logical_port"] for port in self.ports}
        for port in self.ports:
            yield DATAPATHS.table, port["datapath"]
            if port["ha_chassis_group"]:
                yield HA_GROUPS.table, port["ha_chassis_group"]
            for name in parent_names(port):
                if name not in known:
                    yield PARENTS.table, name
        for group in self.groups.values():
            for uuid in group["ha_chassis"]:
                yield HA_CHASSIS.table, uuid


def is_reserved(port: Mapping[str, Any]) -> bool:
    """Whether OpenStack has created a port that no server uses yet. Its external_ids have the key, without a value."""
    return bool(port["external_ids"].get("neutron:device_id") == "")


def is_down(port: Row) -> bool:
    """Whether the chassis of a port should have reported it as up. Those of other zones never do."""
    return port["up"] is False and port["type"] != "remote"


def find_ports(
    client: Client,
    ports: Optional[list[str]] = None,
    switch: Optional[str] = None,
    router: Optional[str] = None,
    chassis: Optional[str] = None,
    unbound: bool = False,
    down: bool = False,
) -> tuple[BindingRows, list[str]]:
    """Return the ports that match all given filters, sorted by name, and those of the names `ports` that do not exist.

    :raises NotFound: the switch, router or chassis does not exist.
    :raises Ambiguous: several switches or routers have this name.
    :raises InvalidValue: no filter is given, or these filters cannot be combined.
    """
    broken = ""
    if unbound:
        broken = "unbound"
    elif down:
        broken = "down"
    if broken and (chassis or ports is not None):
        raise InvalidValue("cannot be combined with ports or chassis, only with switch or router", option=broken)

    if ports is not None:
        selects = _by_names(client, list(dict.fromkeys(ports)))
    elif switch or router or chassis or broken:
        selects = _by_filters(client, switch, router, chassis, broken)
    else:
        raise InvalidValue(
            "set at least one of ports, switch, router, chassis, unbound or down; "
            "all port bindings of a large site are too many",
            option="ports",
        )
    view = _read_with_references(client, selects, lambda port: _has_state(port, broken))
    existing = {port["logical_port"] for port in view.ports}
    return view, sorted(set(ports or []) - existing)


def _has_state(port: Row, broken: str) -> bool:
    """Whether a port is `unbound`, or `down`, which includes unbound ports. If `broken` is empty, every port is."""
    if not broken:
        return True
    if port["type"] in NEVER_BOUND:
        return False
    return not port["chassis"] or (broken == "down" and is_down(port))


def _by_names(client: Client, names: list[str]) -> list[Select]:
    """Return the selects for named ports.

    The server scans the table for each name, so the names of many ports are compared here instead.
    """
    if len(names) <= MANY:
        return [where(PORTS, "logical_port", name) for name in names]
    wanted = set(names)
    (rows,) = native_rows(client, NAMES)
    return [of_uuid(PORTS, row["_uuid"]) for row in rows if row["logical_port"] in wanted]


def _by_filters(
    client: Client, switch: Optional[str], router: Optional[str], chassis: Optional[str], broken: str
) -> list[Select]:
    conditions: list[tuple[str, str, Any]] = [] if switch else [IS_NO_SENTINEL]
    if switch:
        conditions.append(("datapath", "==", ["uuid", datapath_uuid(client, "switch", switch)]))
    if router:
        conditions.append(("datapath", "==", ["uuid", datapath_uuid(client, "router", router)]))
    if broken:
        conditions += [("type", "!=", kind) for kind in NEVER_BOUND]
        states: list[tuple[str, str, Any]] = [("chassis", "==", ["set", []])]
        if broken == "down":
            states.append(("up", "==", False))
        return [PORTS._replace(where=(*conditions, state)) for state in states]
    if not chassis:
        return [PORTS._replace(where=tuple(conditions))]
    (rows,) = native_rows(client, where(CHASSIS, "name", chassis))
    if not rows:
        raise NotFound(
            f'no chassis named "{chassis}"',
            option="chassis",
            remedy="start ovn-controller there, or check the spelling",
            table="Chassis",
            object=chassis,
        )
    uuid = ["uuid", rows[0]["_uuid"]]
    columns = [("chassis", "==", uuid), ("additional_chassis", "includes", uuid)]
    return [PORTS._replace(where=(*conditions, column)) for column in columns]


def datapath_of(row: Row) -> DatapathInfo:
    """Return a datapath's name, `switch` or `router`, and its uuid in the Northbound.

    Newer releases have columns for values that older releases store in external_ids.
    """
    ids = row["external_ids"]
    name = ids.get("name", "")
    for word, key in KINDS.items():
        if row.get("type") == key or key in ids:
            return DatapathInfo(name, word, row.get("nb_uuid") or ids.get(key))
    return DatapathInfo(name, "", None)


def datapath_uuid(client: Client, word: str, name: str) -> str:
    """Return the uuid of the datapath of a switch or router.

    :param word: `switch` or `router`, which is also the option that has the name.
    :param name: its name, or its uuid in the Northbound.
    """
    if is_uuid(name):
        (rows,) = native_rows(client, DATAPATHS)
        rows = [row for row in rows if datapath_of(row).nb_uuid == name]
    else:
        (rows,) = native_rows(client, with_external_id(DATAPATHS, "name", name))
    rows = [row for row in rows if datapath_of(row).kind == word]
    if not rows:
        raise NotFound(
            f'the Southbound has no {KINDS[word].replace("-", " ")} "{name}"',
            option=word,
            remedy="create it first, or wait until ovn-northd has processed it",
            table="Datapath_Binding",
            object=name,
        )
    if len(rows) > 1:
        uuids = ", ".join(sorted(str(datapath_of(row).nb_uuid) for row in rows))
        raise Ambiguous(
            f'{len(rows)} rows are named "{name}" ({uuids})',
            option=word,
            remedy="use the uuid instead",
            table="Datapath_Binding",
            object=name,
            details=uuids,
        )
    return str(rows[0]["_uuid"])


def _read_with_references(client: Client, selects: list[Select], keep: Callable[[Row], bool]) -> BindingRows:
    """Read the ports that `selects` return and `keep` accepts, with all rows that they refer to."""
    keys: set[Key] = set()
    first = selects
    while True:
        view, ports = _read_once(client, selects, keep, keys)
        missing = set(view.references()) - keys
        keys |= missing
        if selects is not first and len(ports) < len(selects):  # a port was deleted or recreated in the meantime
            selects = first
        elif not missing:
            return view
        elif len(ports) <= MANY:
            selects = [of_uuid(PORTS, uuid) for uuid in ports]


def _read_once(
    client: Client, selects: list[Select], keep: Callable[[Row], bool], references: set[Key]
) -> tuple[BindingRows, dict[str, Row]]:
    """Read the ports and the known references in one transaction. Return all rows, and the ports by uuid."""
    related = [*SHARED, *_selects(references)]
    results = native_rows(client, *related, *selects)
    tables: dict[str, dict[str, Row]] = {}
    for select, rows in zip(related, results):
        tables.setdefault(select.table, {}).update(by_uuid(rows))
    ports: dict[str, Row] = {}
    for rows in results[len(related) :]:
        ports.update(by_uuid(filter(keep, rows)))

    parents = [*tables.get(PARENTS.table, {}).values(), *ports.values()]
    view = BindingRows(
        progress=Progress.of(list(tables[GLOBAL.table].values()), tables[PRIVATE.table].values()),
        ports=sorted(ports.values(), key=lambda port: str(port["logical_port"])),
        parents={row["logical_port"]: row for row in parents},
        chassis=tables[CHASSIS.table],
        datapaths=tables.get(DATAPATHS.table, {}),
        groups=tables.get(HA_GROUPS.table, {}),
        members=tables.get(HA_CHASSIS.table, {}),
    )
    return view, ports


def _selects(keys: set[Key]) -> list[Select]:
    """Return one select for each row, or for the whole table if there are many."""
    selects = []
    for select in (DATAPATHS, HA_GROUPS, HA_CHASSIS, PARENTS):
        values = sorted(value for table, value in keys if table == select.table)
        if len(values) > MANY:
            selects.append(select)
        elif select is PARENTS:
            selects += [where(PARENTS, "logical_port", name) for name in values]
        else:
            selects += [of_uuid(select, uuid) for uuid in values]
    return selects
