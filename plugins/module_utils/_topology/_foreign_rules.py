# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rules of others that apply to the ports of an owner. Its own documents do not show them."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import NamedTuple, Optional

from .._ovsdb._client import Client, Select
from .._southbound._read import Row, native_rows, rows_of, with_external_id
from .._tables._columns import OWNER_KEY
from ._acl_scope import scope_of
from ._elsewhere import ColumnKey
from ._owners import describe

# The columns that hold rules, each with the table of these rules.
_RULES = {
    ("Logical_Switch", "acls"): "ACL",
    ("Port_Group", "acls"): "ACL",
    ("Logical_Router", "policies"): "Logical_Router_Policy",
    ("Logical_Router", "nat"): "NAT",
}
_ACL = Select("ACL", (), ("direction", "match", "action"))


class ForeignRule(NamedTuple):
    """A rule that applies to ports of `owner`.

    :param parent: the name of the switch, router or port group that has it.
    :param author: its owner, if it has one.
    """

    owner: str
    table: str
    rule: str
    parent_table: str
    parent: str
    author: Optional[str]


class _Held(NamedTuple):
    """Some rules, and the row that has them."""

    table: str
    uuids: Collection[str]
    parent_table: str
    parent: str


def foreign_rules(client: Client, owners: Collection[str], elsewhere: frozenset[ColumnKey]) -> list[ForeignRule]:
    """Return the foreign rules of some owners.

    :param elsewhere: columns of the owners' rows into which others may add rules.
    """
    (groups,) = native_rows(client, Select("Port_Group", (), ("name", "ports", "acls", "external_ids"))) if owners else ([],)
    rules = []
    for owner in owners:
        view = _View(client, owner, groups)
        for held in (*view.in_own_rows(elsewhere), *view.in_other_groups()):
            for rule in describe(client, held.table, held.uuids).values():
                if rule.owner != owner:
                    rules.append(ForeignRule(owner, held.table, rule.label, held.parent_table, held.parent, rule.owner))
    return sorted(rules, key=str)


class _View:
    """The ports and rules of one owner, and all port groups."""

    def __init__(self, client: Client, owner: str, groups: list[Row]) -> None:
        self._client, self._owner = client, owner
        self._groups = {group["name"]: group for group in groups}
        ports = self._own("Logical_Switch_Port", "_uuid", "name")
        self._ports = {port["_uuid"] for port in ports}
        self._port_names = {port["name"] for port in ports}

    def _own(self, table: str, *columns: str) -> list[Row]:
        return native_rows(self._client, with_external_id(Select(table, (), columns), OWNER_KEY, self._owner))[0]

    def in_own_rows(self, elsewhere: frozenset[ColumnKey]) -> Iterator[_Held]:
        """Return the rules of others in the owner's switches, port groups and routers."""
        for (parent_table, column), table in _RULES.items():
            if ColumnKey(parent_table, column) in elsewhere:
                continue
            own = {rule["_uuid"] for rule in self._own(table, "_uuid")}
            for parent in self._own(parent_table, "name", column):
                uuids = set(parent[column]) - own
                if table == "ACL":
                    uuids = {acl["_uuid"] for acl in rows_of(self._client, _ACL, uuids) if self._can_match_own_ports(acl)}
                yield _Held(table, uuids, parent_table, parent["name"])

    def in_other_groups(self) -> Iterator[_Held]:
        """Return the ACLs of the port groups of others. OVN applies them to each switch in which the group has a port, not only to its ports."""
        in_own_switches = {uuid for switch in self._own("Logical_Switch", "ports") for uuid in switch["ports"]}
        for name, group in self._groups.items():
            is_member = not self._ports.isdisjoint(group["ports"])
            if group["external_ids"].get(OWNER_KEY) == self._owner or (not is_member and in_own_switches.isdisjoint(group["ports"])):
                continue
            acls = [acl for acl in rows_of(self._client, _ACL, set(group["acls"])) if self._can_match_own_ports(acl)]
            # A neighbor in the owner's switch, such as the uplink of a network, drops packets for its own protection.
            yield _Held("ACL", [acl["_uuid"] for acl in acls if is_member or acl["action"] != "drop"], "Port_Group", name)

    def _can_match_own_ports(self, acl: Row) -> bool:
        scope = scope_of(acl["direction"], acl["match"])
        if scope is None:
            return True
        if scope.group is None:
            return scope.port in self._port_names
        return not self._ports.isdisjoint(self._groups.get(scope.group, {}).get("ports", ()))
