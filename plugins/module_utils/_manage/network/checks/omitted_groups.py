# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stop a change that opens a workload only because its `groups` key is gone. Pure."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from ...._base.diagnostic import Diagnostic
from ...._base.text import few
from ...._ovn.network.records import WorkloadRecord
from ...._ovn.network.rule_records import EndKind
from ...._ovn.network.stored import StoredNetwork
from ..definition.model import DesiredNetwork, Workload


class _Opened(NamedTuple):
    """A workload that loses groups which have restricted its traffic."""

    workload: Workload
    before: WorkloadRecord
    lost: frozenset[str]


def omitted_groups(network: DesiredNetwork, stored: StoredNetwork) -> Iterator[Diagnostic]:
    """Return a warning for each entry that would be opened."""
    by_subnet: dict[str, dict[str, _Opened]] = {}
    for opened in _opened_workloads(network, stored):
        by_subnet.setdefault(opened.workload.subnet.name, {})[opened.workload.key] = opened
    for name, entries in by_subnet.items():
        if network.subnets[name].has_groups_key and _is_edit_of_subnet(list(entries.values()), stored):
            continue
        for key, opened in entries.items():
            yield Diagnostic(
                "groups_omitted",
                key,
                f"has no groups key, so it would leave {few(sorted(opened.lost))} and be less restricted",
                "restore its groups, or write groups: [] on the workload to remove them",
            )


def _opened_workloads(network: DesiredNetwork, stored: StoredNetwork) -> Iterator[_Opened]:
    candidates = [workload for workload in network.workloads.values() if not workload.has_groups_key]
    if not candidates:
        return
    by_port = {record.port: record for record in stored.workloads.values()}
    denying = _groups_of_deny_rules(network)
    for workload in candidates:
        before = stored.workloads.get(workload.name) or stored.workloads.get(workload.was or "")
        before = before or by_port.get(workload.port)
        if before is None:
            continue
        lost = frozenset(before.groups).difference(workload.groups)
        if workload.groups:  # it stays filtered, so only the loss of a deny rule opens it
            lost &= denying
        if lost:
            yield _Opened(workload, before, lost)


def _groups_of_deny_rules(network: DesiredNetwork) -> set[str]:
    """Return the groups that have a deny rule, or that one names as the other end."""
    groups = set()
    for rule in network.all_rules():
        if rule.denies:
            groups.add(rule.group)
            groups.update(end.name for end in rule.record.ends if end.kind is EndKind.GROUP)
    return groups


def _is_edit_of_subnet(entries: list[_Opened], stored: StoredNetwork) -> bool:
    """Whether several entries lose groups that their whole subnet had. The rows do not show which key named a group."""
    if len(entries) == 1:
        return False
    lost: set[str] = set()
    for opened in entries:
        lost |= opened.lost
    subnets = {opened.before.subnet for opened in entries}
    return all(lost.issubset(record.groups) for record in stored.workloads.values() if record.subnet in subnets)
