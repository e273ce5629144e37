# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The addresses for which the words of a rule stand, once those of the workloads are chosen. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import cached_property
from typing import Optional

from ..security_groups.security_groups import traffic_of
from .address_ranges import PRIVATE, AddressRanges
from .choices import Choices
from .destinations import behind_router
from .model import DesiredNetwork, Remote, Rule, Workload

_UNICAST = ("0.0.0.0/1", "128.0.0.0/2", "192.0.0.0/3", "2000::/3")
_LOCAL = ("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16")


class RuleAddresses:
    """Resolves the rules of one network."""

    def __init__(self, network: DesiredNetwork, choices: Choices) -> None:
        self._network = network
        self._choices = choices

    def named_by(self, rule: Rule) -> AddressRanges:
        """Return the addresses at the other end of a rule's connections, without its exceptions.

        Groups of peers are missing, since this network does not know their members.
        """
        addresses = self.possible_for(rule)
        if rule.remote:
            addresses &= self.of_remote(rule.remote, with_shared=rule.is_refusal)
        return addresses

    def possible_for(self, rule: Rule) -> AddressRanges:
        """Return all addresses in the IP versions of a rule, without its exceptions."""
        return AddressRanges.of_versions(traffic_of(rule.options, rule.group).versions) - self.excepted_by(rule)

    def excepted_by(self, rule: Rule) -> AddressRanges:
        """Return the addresses of `except`. An exception for a workload is also one for its floating IPs."""
        if rule.excepted is None:
            return AddressRanges()
        floating = self.floating_ips(self._workloads_in(rule.excepted))
        return self.of_remote(rule.excepted, with_shared=not rule.is_refusal) | floating

    def of_remote(self, remote: Remote, with_shared: bool) -> AddressRanges:
        """Return the addresses of `from`, `to` or `except`.

        :param with_shared: a workload stands also for the single addresses in its `port_security`, as for VRRP. That is
            the safe choice where a word closes something, and the unsafe one where it opens.
        """
        workloads = self._workloads_in(remote)
        addresses = AddressRanges.of_texts(word for word in remote.plain if isinstance(word, str))
        addresses |= self.of_workloads(workloads)
        if with_shared:
            addresses |= _shared_addresses(workloads)
        if remote.internet:
            addresses |= self.internet
        return addresses

    def _workloads_in(self, remote: Remote) -> list[Workload]:
        workloads = [self._network.workloads[name] for name in remote.workloads]
        for word in remote.plain:
            if isinstance(word, Mapping) and "group" in word:
                workloads += self._network.members(word["group"])
        return workloads

    def of_workloads(self, workloads: Iterable[Workload]) -> AddressRanges:
        """Return the addresses that some workloads have in their subnets."""
        return self._chosen("workloads", workloads)

    def floating_ips(self, workloads: Iterable[Workload]) -> AddressRanges:
        """Return the floating IPs of some workloads."""
        return self._chosen("floating_ips", workloads)

    def _chosen(self, section: str, workloads: Iterable[Workload]) -> AddressRanges:
        texts: list[str] = []
        for workload in workloads:
            texts += self._choices.addresses.get((section, workload.name), ())
        return AddressRanges.of_texts(texts)

    def address_of(self, workload: Workload, version: int) -> Optional[str]:
        """Return the address of a workload in one IP version."""
        return dict(zip(workload.subnet.cidrs, self._choices.addresses["workloads", workload.name])).get(version)

    @cached_property
    def internet(self) -> AddressRanges:
        """The public addresses, except those of the network's own subnets, routes and peers."""
        own = behind_router(self._network)
        for subnet in self._network.subnets.values():
            own |= AddressRanges.of_cidrs(subnet.cidrs.values())
        return AddressRanges.of_texts(_UNICAST) - AddressRanges.of_texts(_LOCAL) - PRIVATE - own


def _shared_addresses(workloads: Iterable[Workload]) -> AddressRanges:
    permitted: list[str] = []
    for workload in workloads:
        permitted += workload.permitted or ()
    return AddressRanges.of_texts(word for word in permitted if "/" not in word)
