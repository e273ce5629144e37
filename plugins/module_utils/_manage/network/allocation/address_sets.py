# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the IP version of each address set that the allow rules name."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, Optional

from ...._base.addresses import subnet_of, version_of
from ...._base.ovsdb.client import Client, Select
from ...._ovn.mistakes import Mistakes
from ...._ovn.values import InvalidPolicy
from ...security_groups.rule_acl import version_of_set
from ..definition.model import DesiredNetwork, Rule
from ..definition.raw_rows import raw_address_sets


def with_set_versions(network: DesiredNetwork, client: Client) -> DesiredNetwork:
    """Return the network with `set_versions` in its rules.

    :raises InvalidValue: a set does not fit its rule, or its version is unknown.
    """
    names: set[str] = set()
    for rule in network.all_rules():
        names.update(rule.address_sets)
    if not names:
        return network
    contents = {**_stored_sets(client, sorted(names)), **raw_address_sets(network.document)}

    mistakes = Mistakes()
    rules = {}
    for group, of_group in network.rules.items():
        rules[group] = [mistakes.attempt(_with_versions, rule, network, contents) or rule for rule in of_group]
    try:
        mistakes.raise_if_any()
    except InvalidPolicy as e:
        raise e.for_task() from None
    return replace(network, rules=rules)


def _stored_sets(client: Client, names: list[str]) -> dict[str, list[Any]]:
    selects = [Select("Address_Set", (("name", "==", name),), ("addresses",)) for name in names]
    column = client.schema.column("Address_Set", "addresses")
    contents = {}
    for name, rows in zip(names, client.select(*selects)):
        for row in rows:
            contents[name] = column.to_native(row["addresses"])
    return contents


def _with_versions(rule: Rule, network: DesiredNetwork, contents: Mapping[str, Sequence[Any]]) -> Rule:
    place = f"{rule.key}.{rule.remote_key}"
    versions = {}
    for name in rule.address_sets:
        actual = _version_of_addresses(name, contents.get(name, ()), place)
        of_members = network.versions_of(rule.group) or {4}
        only = min(of_members) if len(of_members) == 1 else 0
        versions[name] = version_of_set(name, rule.record, place, actual, only)
    return rule._replace(set_versions=versions)


def _version_of_addresses(name: str, addresses: Sequence[Any], place: str) -> Optional[int]:
    if not addresses:
        return None
    first = str(addresses[0])
    cidr = subnet_of(first.partition("/")[0])
    if cidr is None:
        raise InvalidPolicy(
            f"the address set {name} contains {first}, which is not an IP address",
            option=place,
            remedy="name a set of IPv4 or IPv6 addresses",
        )
    return version_of(cidr.first)
