# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The columns and options that name a row of another table in plain text.

The database does not check such names, and OVN ignores unknown ones.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Callable

from .. import marks
from ..pools import PortMapping
from .declare import Ref


def _whole(text: str) -> list[str]:
    return [text]


def _list(text: str) -> list[str]:
    return [name.strip() for name in text.split(",")]


def _mapped_port(text: str) -> list[str]:
    return [PortMapping.parse(text).port]


@dataclass(frozen=True)
class TextReference:
    """A column whose text names rows.

    :param column: the column, or `column:key` for a key of a map. In a map without a key, all values name rows.
    :param target: the rows that are named.
    :param names: returns the names in a text.
    :param only: the reference has a meaning only if this column has this value.
    :param unless_marked: a row with this key in `external_ids` waits for the named row, which need not exist.
    :param vital_since: the first release whose `ovn-northd` crashes, also after each restart, if the row does not
        exist.
    :param vital_until: the first release whose `ovn-northd` still applies changes after the row was removed.
    """

    column: str
    target: Ref
    names: Callable[[str], list[str]] = _whole
    only: tuple[str, str] = ("", "")
    unless_marked: str = ""
    vital_since: str = ""
    vital_until: str = ""

    @property
    def name(self) -> str:
        """The name of the column."""
        return self.column.partition(":")[0]

    @property
    def further_columns(self) -> list[str]:
        """The other columns that `found` needs."""
        columns = [self.only[0]] if self.only[0] else []
        if self.unless_marked:
            columns.append("external_ids")
        return columns

    def found(self, columns: Mapping[str, Any]) -> Iterator[str]:
        """Return the names in the columns of a row."""
        value = columns.get(self.name)
        if not value or not self._applies_to(columns):
            return
        for text in self._texts(value):
            if not text:
                continue
            for name in self.names(text):
                if name and not name.startswith("^"):  # a template variable
                    yield name

    def _applies_to(self, columns: Mapping[str, Any]) -> bool:
        if self.unless_marked in (columns.get("external_ids") or ()):
            return False
        column, needed = self.only
        return not column or columns.get(column, needed) == needed

    def _texts(self, value: Any) -> Any:
        """Return the texts in the value of the column."""
        if isinstance(value, str):
            return [value]
        if not isinstance(value, dict):
            return value
        key = self.column.partition(":")[2]
        return [value.get(key)] if key else value.values()


_SWITCH_PORT = Ref("Logical_Switch_Port")
_ROUTER_PORT = Ref("Logical_Router_Port")
_METER = Ref("Meter")

TEXT_REFERENCES: Mapping[str, tuple[TextReference, ...]] = {
    "ACL": (TextReference("meter", _METER),),
    "BFD": (TextReference("logical_port", _ROUTER_PORT, vital_since="24.09"),),
    "Copp": (TextReference("meters", _METER),),
    "Forwarding_Group": (TextReference("child_port", _SWITCH_PORT),),
    "Load_Balancer": (TextReference("ip_port_mappings", _SWITCH_PORT, _mapped_port),),
    "Logical_Router_Policy": (TextReference("jump_chain", Ref("Logical_Router_Policy", "chain")),),
    "Logical_Router_Port": (
        TextReference("peer", _ROUTER_PORT, unless_marked=marks.PEER),
        TextReference("options:routing-protocol-redirect", _SWITCH_PORT),
    ),
    "Logical_Router_Static_Route": (
        TextReference("output_port", _ROUTER_PORT),
        TextReference("route_table", Ref("Logical_Router_Port", "options:route_table")),
    ),
    "Logical_Switch": (TextReference("other_config:dhcp_relay_port", _SWITCH_PORT),),
    "Logical_Switch_Port": (
        TextReference("options:router-port", _ROUTER_PORT),
        TextReference("options:virtual-parents", _SWITCH_PORT, _list),
        TextReference("options:nf-linked-port", _SWITCH_PORT),
        TextReference("parent_name", _SWITCH_PORT),
        TextReference("peer", _SWITCH_PORT),
    ),
    "Mirror": (TextReference("sink", _SWITCH_PORT, only=("type", "lport")),),
    "NAT": (TextReference("logical_port", _SWITCH_PORT),),
    "Static_MAC_Binding": (TextReference("logical_port", _ROUTER_PORT, vital_until="24.09"),),
}
