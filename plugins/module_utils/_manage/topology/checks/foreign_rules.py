# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rules of others that apply to the ports of an owner. Its own documents do not show them."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import NamedTuple, Optional

from ...._base.ovsdb.client import Client, Select
from ...._ovn.network.row_marks import has_shared_mark, owner_of
from ...._ovn.southbound.read import Row, native_rows, rows_of, with_external_id
from ...._ovn.tables.columns import OWNER_KEY
from ..ownership.managed_elsewhere import ColumnKey
from ..planner.owners import describe
from ..planner.unowned_row import removal_command
from .acl_scope import is_guard_of_an_uplink, scope_of

# The columns that hold rules, each with the table of these rules.
_RULES = {
    ("Logical_Switch", "acls"): "ACL",
    ("Port_Group", "acls"): "ACL",
    ("Logical_Router", "policies"): "Logical_Router_Policy",
    ("Logical_Router", "nat"): "NAT",
}
_COLUMNS = {table: column for (_parent_table, column), table in _RULES.items()}
_ACL = Select("ACL", (), ("direction", "match"))


class ForeignRule(NamedTuple):
    """A rule that applies to ports of `owner`.

    :param parent: the name of the switch, router or port group that has it.
    :param author: its owner, if it has one.
    :param command: removes it.
    """

    owner: str
    table: str
    rule: str
    parent_table: str
    parent: str
    author: Optional[str]
    command: str = ""

    def to_result(self) -> dict[str, Optional[str]]:
        """Return the rule as `topology_owner_info` lists it."""
        return {field: value for field, value in self._asdict().items() if field != "command"}


class _HeldRules(NamedTuple):
    """Some rules, and the row that has them.

    :param hosts: the owners of the switches in which the rules apply. Whoever puts a port there accepts their rules.
    """

    table: str
    uuids: Collection[str]
    parent_table: str
    parent: Row
    hosts: Collection[str] = ()


def foreign_rules(client: Client, owners: Collection[str], elsewhere: frozenset[ColumnKey]) -> list[ForeignRule]:
    """Return the foreign rules of some owners.

    :param elsewhere: columns of the owners' rows into which others may add rules.
    """
    if not owners:
        return []
    columns = ("_uuid", "name", "ports", "acls", "external_ids")
    switches, groups = native_rows(client, Select("Logical_Switch", (), columns), Select("Port_Group", (), columns))
    acls: dict[str, Row] = {}
    rules: list[ForeignRule] = []
    for owner in owners:
        view = _OwnerView(client, owner, switches, groups, acls)
        for held in (*view.in_own_rows(elsewhere), *view.in_other_switches(), *view.in_other_groups()):
            rules += _rules_of_others(client, owner, held)
    return sorted(rules, key=str)


def _rules_of_others(client: Client, owner: str, held: _HeldRules) -> Iterator[ForeignRule]:
    for uuid, rule in describe(client, held.table, held.uuids).items():
        if rule.owner != owner and rule.owner not in held.hosts:
            command = removal_command(held.parent_table, held.parent["_uuid"], _COLUMNS[held.table], uuid)
            parent = held.parent["name"]
            yield ForeignRule(owner, held.table, rule.label, held.parent_table, parent, rule.owner, command)


class _OwnerView:
    """The ports and rules of one owner, among all switches and port groups.

    :param acls: the ACLs that were read so far, by uuid. The owners on an uplink all need each other's.
    """

    def __init__(
        self, client: Client, owner: str, switches: list[Row], groups: list[Row], acls: dict[str, Row]
    ) -> None:
        self._client = client
        self._owner = owner
        self._acls = acls
        self._groups = {group["name"]: group for group in groups}
        ports = self._own_rows("Logical_Switch_Port", "_uuid", "name")
        self._ports = {port["_uuid"] for port in ports}
        self._port_names = {port["name"] for port in ports}
        # A switch that neither an owner nor the networks have is another program's, and its rules cannot be told from
        # foreign ones.
        known = (switch for switch in switches if owner_of(switch) or has_shared_mark(switch["external_ids"]))
        self._switches = [switch for switch in known if not self._ports.isdisjoint(switch["ports"])]

    def _own_rows(self, table: str, *columns: str) -> list[Row]:
        return native_rows(self._client, with_external_id(Select(table, (), columns), OWNER_KEY, self._owner))[0]

    def in_own_rows(self, elsewhere: frozenset[ColumnKey]) -> Iterator[_HeldRules]:
        """Return the rules of others in the owner's switches, port groups and routers."""
        for (parent_table, column), table in _RULES.items():
            if ColumnKey(parent_table, column) in elsewhere:
                continue
            own_rules = {rule["_uuid"] for rule in self._own_rows(table, "_uuid")}
            for parent in self._own_rows(parent_table, "_uuid", "name", column):
                uuids: Collection[str] = set(parent[column]) - own_rules
                if table == "ACL":
                    uuids = self._matching_own_ports(uuids)
                yield _HeldRules(table, uuids, parent_table, parent)

    def in_other_switches(self) -> Iterator[_HeldRules]:
        """Return the ACLs of the switches of others in which the owner has ports, such as that of its uplink."""
        for switch in self._switches:
            host = owner_of(switch)
            if host != self._owner:
                acls = self._matching_own_ports(switch["acls"])
                yield _HeldRules("ACL", acls, "Logical_Switch", switch, hosts=[host] if host else [])

    def in_other_groups(self) -> Iterator[_HeldRules]:
        """Return the ACLs of the port groups of others.

        OVN applies them to each switch in which the group has a port, not only to its ports.
        """
        owner_of_switch: dict[str, Optional[str]] = {}  # by the uuid of each port
        for switch in self._switches:
            owner_of_switch.update(dict.fromkeys(switch["ports"], owner_of(switch)))
        for group in self._groups.values():
            in_common = owner_of_switch.keys() & group["ports"]
            if owner_of(group) != self._owner and (in_common or not self._ports.isdisjoint(group["ports"])):
                hosts = {host for uuid in in_common if (host := owner_of_switch[uuid])}
                yield _HeldRules("ACL", self._matching_own_ports(group["acls"]), "Port_Group", group, hosts)

    def _matching_own_ports(self, uuids: Collection[str]) -> list[str]:
        if unread := set(uuids).difference(self._acls):
            self._acls.update({acl["_uuid"]: acl for acl in rows_of(self._client, _ACL, unread)})
        return [uuid for uuid in uuids if uuid in self._acls and self._can_match_own_ports(self._acls[uuid])]

    def _can_match_own_ports(self, acl: Row) -> bool:
        scope = scope_of(acl["direction"], acl["match"])
        if scope is None:
            return not is_guard_of_an_uplink(acl["match"])
        if scope.group is None:
            return scope.port in self._port_names
        return not self._ports.isdisjoint(self._groups.get(scope.group, {}).get("ports", ()))
