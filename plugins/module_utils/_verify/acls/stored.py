# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ACLs of a Northbound, with their port groups and address sets. Each is read when it is first needed."""

from __future__ import annotations

from functools import cached_property
from typing import NamedTuple, Optional

from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import Row
from ..._ovn.match.lexer import GROUP, NUMBER, NumberToken, tokens
from ..._ovn.match.parser import excerpt
from ..._ovn.match.tree import Name
from ..._ovn.network.row_marks import security_group_name, workload_name
from ..._ovn.network.rule_marks import any_rule_of
from ..._ovn.network.rule_records import RuleRecord
from ..._ovn.network.rule_text import rule_title
from ..._ovn.network.titles import RowTitles
from ..._ovn.southbound.read import all_rows, by_uuid, native_rows, rows_of, where
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.named import label_of
from .terms import Value, covers

_PORTS = Select("Logical_Switch_Port", (), ("_uuid", "external_ids"))
_GROUPS = Select("Port_Group", (), ("name", "acls", "external_ids"))
_SWITCHES = Select("Logical_Switch", (), ("name", "acls"))
_ACLS = Select("ACL", (), ("name", "direction", "tier", "priority", "match", "action", "options", "external_ids"))
_SETS = Select("Address_Set", (), ("addresses",))


class StoredAcl(NamedTuple):
    """An ACL, and the name of the switch or port group that has it."""

    parent: str
    columns: Row

    @property
    def match(self) -> str:
        """Its match."""
        return str(self.columns["match"])

    @property
    def precedence(self) -> tuple[int, int]:
        """Of two ACLs that match, the one with the greater value decides."""
        return -self.columns.get("tier", 0), self.columns["priority"]

    @property
    def is_after_balancers(self) -> bool:
        """Whether it is in the second stage of a sender's ACLs."""
        is_set = self.columns.get("options", {}).get("apply-after-lb", "").lower() == "true"
        return bool(is_set and self.columns["direction"] == "from-lport")


class GroupsOfPort(NamedTuple):
    """The `external_ids` of a switch port, those of each of its port groups by name, and the row of its switch."""

    external_ids: dict[str, str]
    groups: dict[str, dict[str, str]]
    switch: Optional[Row] = None


def groups_of_port(northbound: Client, name: str) -> GroupsOfPort:
    """Return the port groups of a switch port. A port that does not exist has none."""
    (ports,) = native_rows(northbound, where(_PORTS, "name", name))
    if not ports:
        return GroupsOfPort({}, {})
    port = ports[0]
    has_port = (("ports", "includes", ["uuid", port["_uuid"]]),)
    groups, switches = native_rows(northbound, _GROUPS._replace(where=has_port), _SWITCHES._replace(where=has_port))
    ids_of_groups = {group["name"]: group["external_ids"] for group in groups}
    return GroupsOfPort(port["external_ids"], ids_of_groups, next(iter(switches), None))


class StoredAcls:
    """The ACLs of a network."""

    def __init__(self, northbound: Client, southbound: Client) -> None:
        self._northbound = northbound
        self._southbound = southbound
        self._titles = RowTitles(northbound)
        self._ports: dict[str, GroupsOfPort] = {}
        self._acls: dict[str, Row] = {}
        self._sets: dict[str, Optional[list[NumberToken]]] = {}

    @cached_property
    def _groups(self) -> dict[str, Row]:
        return {group["name"]: group for group in all_rows(self._northbound, _GROUPS)}

    @cached_property
    def security_groups(self) -> dict[str, str]:
        """The security group of each port group that stands for one."""
        names = {name: security_group_name(group["external_ids"]) for name, group in self._groups.items()}
        return {port_group: name for port_group, name in names.items() if name}

    def port(self, name: str) -> GroupsOfPort:
        """Return a switch port."""
        if name not in self._ports:
            self._ports[name] = groups_of_port(self._northbound, name)
        return self._ports[name]

    def workload(self, port: str) -> str:
        """Return the name that the user has given to a port."""
        return workload_name(self.port(port).external_ids) or port

    def allowing_near(self, port_name: str) -> list[StoredAcl]:
        """Return the allowing ACLs of a port's switch and groups, and of the other groups of their owners."""
        port = self.port(port_name)
        owners = {ids.get(OWNER_KEY) for ids in (port.external_ids, *port.groups.values())}
        parents = [group for group in self._groups.values() if group["external_ids"].get(OWNER_KEY) in owners]
        if port.switch:
            parents.append(port.switch)
        parent_of: dict[str, str] = {}
        for parent in parents:
            parent_of.update(dict.fromkeys(parent["acls"], parent["name"]))
        self._acls.update(by_uuid(rows_of(self._northbound, _ACLS, parent_of.keys() - self._acls.keys())))
        acls = [StoredAcl(parent, self._acls[uuid]) for uuid, parent in parent_of.items() if uuid in self._acls]
        return [acl for acl in acls if acl.columns["action"].startswith("allow")]

    def is_made_by_hand(self, port_group: str) -> bool:
        """Return whether a port group has no mark of an owner or platform."""
        return not self._groups[port_group]["external_ids"]

    def exists(self, name: Name) -> bool:
        """Return whether there is such a port group or address set."""
        if name.kind == GROUP:
            return name.name in self._groups
        return self._addresses(name.name) is not None

    def contains(self, name: Name, value: Value) -> bool:
        """Return whether a port group has a port, or an address set an address."""
        if name.kind == GROUP:
            return name.name in self.port(str(value)).groups
        return any(covers(address, int(value)) for address in self._addresses(name.name) or ())

    def _addresses(self, name: str) -> Optional[list[NumberToken]]:
        if name not in self._sets:
            select = where(_SETS, "name", name)
            # only the Southbound has the sets with the addresses of port groups
            rows = all_rows(self._northbound, select) or all_rows(self._southbound, select)
            self._sets[name] = _numbers(rows[0]["addresses"]) if rows else None
        return self._sets[name]

    def title(self, acl: StoredAcl) -> str:
        """Return an ACL in the words in which the user has written it, without an article."""
        if title := self._titles.of_acl(acl.columns, acl.parent):
            return title
        if rule := self.rule(acl):  # of the security_groups filter
            return rule_title(rule, {})
        return f"ACL {excerpt(label_of('ACL', acl.columns))} of {acl.parent}"

    def rule(self, acl: StoredAcl) -> Optional[RuleRecord]:
        """Return the security group rule that an ACL stands for; `None` for another ACL."""
        return any_rule_of(acl.columns, acl.parent, self.security_groups)


def _numbers(addresses: list[str]) -> list[NumberToken]:
    first_tokens = [tokens(address)[0] for address in addresses]
    return [token.value for token in first_tokens if token.kind == NUMBER]
