# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the IP version of each address set that the allow rules name."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from ...._base.ovsdb.client import Client
from ...._ovn.match.set_types import actual_kinds
from ...._ovn.mistakes import Mistakes
from ...._ovn.values import InvalidPolicy, expect
from ...security_groups.rule_acl import version_of_set
from ..definition.model import DesiredNetwork, Rule
from ..definition.raw_rows import raw_address_sets

_VERSIONS = {"IPv4 addresses": 4, "IPv6 addresses": 6}


def with_set_versions(network: DesiredNetwork, client: Client) -> DesiredNetwork:
    """Return the network with `set_versions` in its rules.

    :raises InvalidValue: a set does not fit its rule, or its version is unknown.
    """
    names: set[str] = set()
    for rule in network.all_rules():
        names.update(rule.address_sets)
    if not names:
        return network
    kinds = actual_kinds(client, names, raw_address_sets(network.document))

    mistakes = Mistakes()
    rules = {}
    for group, of_group in network.rules.items():
        rules[group] = [mistakes.attempt(_with_versions, rule, network, kinds) or rule for rule in of_group]
    try:
        mistakes.raise_if_any()
    except InvalidPolicy as e:
        raise e.for_task() from None
    return replace(network, rules=rules)


def _with_versions(rule: Rule, network: DesiredNetwork, kinds: Mapping[str, str]) -> Rule:
    if not rule.address_sets:
        return rule
    place = f"{rule.key}.{rule.remote_key}"
    of_members = network.versions_of(rule.group) or {4}
    only = min(of_members) if len(of_members) == 1 else 0
    versions = {}
    for name in rule.address_sets:
        kind = kinds.get(name, "")
        problem = f"the address set {name} contains {kind}"
        expect(not kind or kind in _VERSIONS, place, problem, "name a set of IPv4 or IPv6 addresses")
        versions[name] = version_of_set(name, rule.record, place, _VERSIONS.get(kind), only)
    return rule._replace(set_versions=versions)
