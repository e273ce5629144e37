# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give the old records the new names of subnets and security groups, so that a rename takes only one line. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from ...._base.address_ranges import AddressRanges
from ...._ovn.network.records import GroupRecord, NetworkRecords, Topic
from ...._ovn.network.rule_records import EndKind, RuleEnd, RuleRecord
from ...._ovn.network.stored import StoredNetwork
from ..allocation.renames import group_ports, group_successors, subnet_successors


class NewNames:
    """The renames of one change."""

    def __init__(self, before: StoredNetwork, after: StoredNetwork) -> None:
        addresses = {name: AddressRanges.of_texts(subnet.cidr) for name, subnet in after.subnets.items()}
        self._subnets = _changed(subnet_successors(before, addresses))
        self._groups = _changed(group_successors(before, group_ports(after)))

    def lines(self) -> Iterator[str]:
        """Return a line for each rename."""
        for topic, names in ((Topic.SUBNET, self._subnets), (Topic.GROUP, self._groups)):
            for old, new in sorted(names.items()):
                yield f"~ {topic.value} {new}: renamed from {old}"

    def applied_to(self, records: NetworkRecords) -> NetworkRecords:
        """Return the records as they would be if only the names had changed."""
        if not self._subnets and not self._groups:
            return records
        workloads = {}
        for name, workload in records.workloads.items():
            groups = tuple(sorted(set(map(self._group, workload.groups))))
            workloads[name] = workload._replace(subnet=self._subnet(workload.subnet), groups=groups)
        rules: dict[str, set[RuleRecord]] = {}
        for name, group in records.groups.items():  # several groups can become one
            rules.setdefault(self._group(name), set()).update(map(self._rule, group.rules))
        return records._replace(
            subnets={self._subnet(name): subnet for name, subnet in records.subnets.items()},
            peers={
                name: peer._replace(subnets=tuple(sorted(map(self._subnet, peer.subnets))))
                for name, peer in records.peers.items()
            },
            workloads=workloads,
            balancers={
                name: balancer._replace(subnet=self._subnet(balancer.subnet))
                for name, balancer in records.balancers.items()
            },
            groups={name: GroupRecord(frozenset(renamed)) for name, renamed in rules.items()},
        )

    def _subnet(self, name: str) -> str:
        return self._subnets.get(name, name)

    def _group(self, name: str) -> str:
        return self._groups.get(name, name)

    def _rule(self, rule: RuleRecord) -> RuleRecord:
        ends = frozenset(map(self._end, rule.ends))
        excepted = frozenset(map(self._end, rule.excepted))
        return rule._replace(group=self._group(rule.group), ends=ends, excepted=excepted)

    def _end(self, end: RuleEnd) -> RuleEnd:
        if end.kind is EndKind.SUBNET:
            return end._replace(name=self._subnet(end.name))
        if end.kind is EndKind.GROUP:
            return end._replace(name=self._group(end.name))
        return end


def _changed(successors: dict[str, str]) -> dict[str, str]:
    return {old: new for old, new in successors.items() if old != new}
