# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names that ovn-northd derives from Northbound rows, and that only one row can have.

Two rows of different tables can lead to the same name. ovn-northd then ignores one of them, or the Southbound rejects
its transaction, so that no change of any network takes effect any more. Other values are not names, but OVN also uses
them for only one row, such as the tag of a container. The Northbound does not prevent this.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

_NAMES = (
    'in the Southbound, {other} also has the name "{name}", which must be unique, '
    "or ovn-northd can no longer apply changes; choose another name"
)
_ENDS = (
    'the router port "{name}" is already connected by {other}, '
    "and ovn-northd can stop if a router port has both a switch port and a peer; remove one"
)
LEFT = (
    'in the Southbound, {other} has the name "{name}" until this task removes it, '
    "and ovn-northd would keep its chassis group, with which it can no longer "
    "apply changes; remove it in an earlier task with wait: sb, or choose another name"
)
# These are no tables: what a router port is connected to, the containers of a machine, and the networks of EVPN.
PEER, TAG, VNI = "peer of a router port", "tag of a container", "VNI of a switch"
PROBLEMS = {
    "Port_Binding": _NAMES,
    "Address_Set": _NAMES,
    "HA_Chassis_Group": _NAMES,
    PEER: _ENDS,
    TAG: (
        'tag_request: {other} already has the parent and tag "{name}", and only one of them receives packets; '
        "choose another tag, or 0 for any free one"
    ),
    VNI: (
        "other_config: dynamic-routing-vni: {other} already has the VNI {name}, and chassis ignore one of the two; "
        "choose another VNI"
    ),
}


class UniqueName(NamedTuple):
    """A unique name. Its kind is a table of the Southbound, or one of the other keys of `PROBLEMS`."""

    kind: str
    name: str


def _value(row: Mapping[str, Any], source: str) -> Any:
    column, _colon, key = source.partition(":")
    return (row.get(column) or {}).get(key) if key else row.get(column)


@dataclass(frozen=True, eq=False)
class NameSource:
    """The rows of a Northbound table that lead to a name.

    The name is the text of `source` between `prefix` and `suffix`, followed by the number in `number`.

    :param source: the column, or `column:key` for a key of a map.
    :param number: a column that must not be empty or 0.
    :param unless: a column that must be empty or 0.
    :param unique: the Northbound ensures that only one row of the table has the name.
    :param used_by: the same, of which at least one must have a value; without any, every row claims the name.
    :param group: columns with the chassis of the port.
    """

    kind: str
    table: str
    source: str = "name"
    prefix: str = ""
    suffix: str = ""
    used_by: tuple[str, ...] = ()
    group: tuple[str, ...] = ()
    number: str = ""
    unless: str = ""
    unique: bool = True

    @property
    def columns(self) -> tuple[str, ...]:
        """The columns that a claim depends on."""
        sources = ("name", self.source, *self.used_by, *self.group, self.number, self.unless)
        return tuple(dict.fromkeys(source.partition(":")[0] for source in sources if source))

    def name(self, row: Mapping[str, Any]) -> str:
        """Return the name that a row claims; empty if it claims none."""
        text = _value(row, self.source)
        if not text or (self.used_by and not any(_value(row, other) for other in self.used_by)):
            return ""
        if (self.number and not row.get(self.number)) or (self.unless and row.get(self.unless)):
            return ""
        name = f"{self.prefix}{text}{self.suffix}"
        return f"{name} {row[self.number]}" if self.number else name

    def has_group(self, row: Mapping[str, Any]) -> bool:
        """Whether the port has a chassis group.

        ovn-northd keeps the group if another port takes over the name in the same transaction.
        """
        return any(row.get(column) for column in self.group)

    def origin(self, name: str) -> tuple[tuple[str, str, Any], ...]:
        """Return the conditions for the rows that can have a name; empty if there cannot be one."""
        conditions: list[tuple[str, str, Any]] = []
        if self.number:
            name, number = name.rsplit(" ", 1)
        if not name.startswith(self.prefix) or not name.endswith(self.suffix):
            return ()
        text = name[len(self.prefix) : len(name) - len(self.suffix)]
        if not text:
            return ()
        column, _colon, key = self.source.partition(":")
        if key:
            conditions.append((column, "includes", ["map", [[key, text]]]))
        else:
            conditions.append((column, "==", text))
        if self.number:
            conditions.append((self.number, "==", int(number)))
        return tuple(conditions)


_GATEWAY = ("gateway_chassis", "ha_chassis_group")
CLAIMS = (
    NameSource("Port_Binding", "Logical_Switch_Port", group=("ha_chassis_group",)),
    NameSource("Port_Binding", "Logical_Router_Port"),
    NameSource("Port_Binding", "Logical_Router_Port", prefix="cr-", used_by=_GATEWAY, group=_GATEWAY),
    # Since OVN 24.09, if the router port has gateway chassis. It can get them later, and the site can be upgraded.
    NameSource("Port_Binding", "Logical_Switch_Port", prefix="cr-", used_by=("options:router-port",)),
    NameSource("Address_Set", "Address_Set"),
    NameSource("Address_Set", "Port_Group", suffix="_ip4"),
    NameSource("Address_Set", "Port_Group", suffix="_ip6"),
    NameSource("HA_Chassis_Group", "HA_Chassis_Group"),
    NameSource("HA_Chassis_Group", "Logical_Router_Port", used_by=("gateway_chassis",)),
    NameSource(PEER, "Logical_Router_Port", used_by=("peer",)),
    NameSource(PEER, "Logical_Switch_Port", source="options:router-port"),
    NameSource(TAG, "Logical_Switch_Port", source="parent_name", number="tag_request", unique=False),
    NameSource(TAG, "Logical_Switch_Port", source="parent_name", number="tag", unless="tag_request", unique=False),
    NameSource(VNI, "Logical_Switch", source="other_config:dynamic-routing-vni", unique=False),
)
_OF_TABLE = {
    table: [claim for claim in CLAIMS if claim.table == table] for table in sorted({claim.table for claim in CLAIMS})
}
_OF_KIND = {kind: [claim for claim in CLAIMS if claim.kind == kind] for kind in PROBLEMS}
TABLES = frozenset(_OF_TABLE)

# Names that ovn-northd uses for address sets of its own.
_RESERVED = re.compile(r"svc_monitor_mac|_rtr_lb_[0-9]+_ip[46]")


def names(table: str, row: Mapping[str, Any]) -> dict[UniqueName, NameSource]:
    """Return the names that a Northbound row leads to."""
    return {UniqueName(claim.kind, name): claim for claim in _OF_TABLE.get(table, ()) if (name := claim.name(row))}


def rivals(name: UniqueName, own: NameSource) -> Iterator[tuple[NameSource, tuple[tuple[str, str, Any], ...]]]:
    """Return the claims through which another row could have a name, each with the conditions for such rows."""
    for claim in _OF_KIND[name.kind]:
        if (claim is not own or not claim.unique) and (origin := claim.origin(name.name)):
            yield claim, origin


def is_reserved(name: UniqueName) -> bool:
    """Whether ovn-northd creates a row with this name itself."""
    return name.kind == "Address_Set" and bool(_RESERVED.fullmatch(name.name))
