# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refer to the ACLs and router policies of networks by the names that the user wrote."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.client import Client, Select
from ..southbound.read import native_rows
from ..tables.columns import OWNER_KEY
from .generated import router_filter_of
from .names import RowNames, internal_group_of
from .row_marks import security_group_name, subnet_marks
from .rows import SWITCHES, marked_by
from .rule_marks import any_rule_of
from .rule_records import RuleRecord
from .rule_text import rule_title


class Vocabulary(NamedTuple):
    """The names that one network's rules can refer to.

    :param groups: the names of its security groups, by port group.
    """

    owner: str
    subnets: dict[str, list[str]]
    groups: dict[str, str]

    def rule_of(self, acl: Mapping[str, Any], port_group: str) -> Optional[RuleRecord]:
        """Return the rule from which the network has made an ACL."""
        if not self._owns(acl):
            return None
        return any_rule_of(acl, port_group, self.groups)

    def title(self, acl: Mapping[str, Any], port_group: str) -> Optional[str]:
        """Return the rule or filter that an ACL belongs to, without an article; `None` if the user wrote the ACL."""
        if rule := self.rule_of(acl, port_group):
            return rule_title(rule, self.subnets, self.owner)
        group = internal_group_of(self.owner, port_group)
        return group.title(self.owner) if group and self._owns(acl) else None

    def _owns(self, acl: Mapping[str, Any]) -> bool:
        return bool(acl["external_ids"].get(OWNER_KEY) == self.owner)


def vocabularies(
    switches: Iterable[Mapping[str, Any]], port_groups: Iterable[Mapping[str, Any]]
) -> dict[str, Vocabulary]:
    """Return the vocabulary of each network among some rows."""
    networks: dict[str, Vocabulary] = {}
    for switch in switches:
        if subnet := subnet_marks(switch["external_ids"]):
            network = networks.setdefault(subnet.network, Vocabulary(subnet.network, {}, {}))
            network.subnets[subnet.name] = subnet.cidrs
    for row in port_groups:
        owner = row["external_ids"].get(OWNER_KEY)
        group = security_group_name(row["external_ids"])
        if group and owner in networks:
            networks[owner].groups[row["name"]] = group
    return networks


class RowTitles:
    """Reads the vocabulary of each network once, when one of its rows needs a title."""

    def __init__(self, northbound: Client) -> None:
        self._northbound = northbound
        self._networks: dict[str, Optional[Vocabulary]] = {"": None}

    def of_acl(self, acl: Mapping[str, Any], port_group: str) -> Optional[str]:
        """Return the title of an ACL; `None` unless a network has generated it."""
        network = self._network_of(acl)
        return network.title(acl, port_group) if network else None

    def of_policy(self, policy: Mapping[str, Any]) -> Optional[str]:
        """Return the title of a router policy; `None` unless it belongs to a network's filters."""
        network = self._network_of(policy)
        if network is None:
            return None
        router_filter = router_filter_of(RowNames(network.owner), policy)
        return router_filter.title(network.owner) if router_filter else None

    def _network_of(self, row: Mapping[str, Any]) -> Optional[Vocabulary]:
        owner = row["external_ids"].get(OWNER_KEY, "")
        if owner not in self._networks:
            selects = [Select(table, marked_by(owner), ("name", "external_ids")) for table in (SWITCHES, "Port_Group")]
            self._networks[owner] = vocabularies(*native_rows(self._northbound, *selects)).get(owner)
        return self._networks[owner]
