# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the preview of random edits with what the model says has changed."""

from __future__ import annotations

import random
from collections.abc import Iterator
from itertools import product
from typing import NamedTuple

from ansible_collections.northbound.ovn.tests.support.meaning.connections import (
    PORT_SERVICES,
    Arrival,
    arrivals,
    is_fully_modeled,
)
from ansible_collections.northbound.ovn.tests.support.meaning.generator import random_edit
from ansible_collections.northbound.ovn.tests.support.meaning.model import Site
from ansible_collections.northbound.ovn.tests.support.meaning.network import Network, Options, Service
from ansible_collections.northbound.ovn.tests.support.meaning.verdicts import Verdicts
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module

_EDITS = 2  # with an effect. They share one preview, whose cost hardly depends on their number.
_ATTEMPTS = 6  # most edits change nothing


class _Entry(NamedTuple):
    """What the preview tells about a connection. It does not tell the addresses of one workload apart."""

    sender: str
    receiver: str
    version: int
    service: Service

    @property
    def in_other_version(self) -> _Entry:
        return self._replace(version={4: 6, 6: 4}[self.version])


def judge_preview(verdicts: Verdicts, definition: Options, chosen: Options, chance: random.Random) -> None:
    """Edit the rules of one network. A change may be listed as unknown, but never omitted or invented."""
    before = Network(definition, chosen)
    old = arrivals(Site([before]), PORT_SERVICES)
    edited, new, effective = definition, old, 0
    for _attempt in range(_ATTEMPTS):
        edited = random_edit(edited, chance)
        after = Network(edited, chosen)
        previous, new = new, arrivals(Site([after]), PORT_SERVICES)
        effective += any(_is_modeled(arrival, after) for arrival in previous ^ new)
        if effective == _EDITS:
            break
    edit = _difference(definition, edited)
    documents = {"base_document": {**definition, "addresses": chosen}, "document": {**edited, "addresses": chosen}}
    result = run_module("topology_preview", {**documents, "limit": 10000}, warnings=True)

    unknown = {entry for row in result["unknown"] for network in (before, after) for entry in _listed(row, network)}
    for kind, network, arrived in (("opened", after, new - old), ("closed", before, old - new)):
        changed = {_Entry(one.sender, one.receiver, one.source.version, one.service) for one in arrived}
        listed = {entry for row in result[kind] for entry in _listed(row, network)}
        for row in result[kind]:
            if row["ip_version"] is None:  # it stands for one version or both
                listed -= {entry for entry in _listed(row, network) if entry.in_other_version in changed} - changed
        if _routes_link_local_sources(before) is not _routes_link_local_sources(after):  # the model has no such source
            listed = {entry for entry in listed if entry.version == 4 or entry in changed}
        for entry in sorted(entry for entry in changed | listed if _is_modeled(entry, network)):
            agrees = entry in changed and entry in listed
            should = "is missing" if entry in changed else "has not changed"
            verdicts.add(
                "preview",
                None if not agrees and entry in unknown else agrees,
                f"{kind}: {entry} {should}, after {edit}",
            )


def _routes_link_local_sources(network: Network) -> bool:
    return not any(rule.denies for rules in network.rules.values() for rule in rules)


def _difference(old: Options, new: Options) -> Options:
    """Return the new version of the groups and workloads that differ."""
    return {
        name: entry
        for key in ("security_groups", "workloads")
        for name, entry in new[key].items()
        if entry != old[key][name]
    }


def _is_modeled(arrival: Arrival | _Entry, network: Network) -> bool:
    """The preview also names the workloads of a physical subnet for packets that leave towards them."""
    ends = network.workloads[arrival.sender], network.workloads[arrival.receiver]
    return is_fully_modeled(*ends) and not any(end.subnet.is_physical for end in ends)


def _listed(row: Result, network: Network) -> Iterator[_Entry]:
    protocols = _protocols(row["protocol"])
    ranges = [[int(end) for end in word.split("-")] for word in row["ports"]]
    versions = [row["ip_version"]] if row["ip_version"] else [4, 6]
    senders, receivers = _workloads(row["from"], network), _workloads(row["to"], network)
    for sender, receiver, version, service in product(senders, receivers, versions, PORT_SERVICES):
        if version not in network.workloads[sender].own or version not in network.workloads[receiver].own:
            continue
        has_port = not ranges or any(ends[0] <= service.port <= ends[-1] for ends in ranges)
        if has_port and service.protocol in protocols:
            yield _Entry(sender, receiver, version, service)


def _protocols(text: str) -> set[str]:
    """Return TCP and UDP if they are among names, or among numbers as in `ip 0-5, 7-255`."""
    words = text.replace(",", " ").split()
    if words[0] != "ip":
        return set(words)
    ranges = [[int(end) for end in word.split("-")] for word in words[1:] or ["0-255"]]
    return {name for name, number in (("tcp", 6), ("udp", 17)) if any(ends[0] <= number <= ends[-1] for ends in ranges)}


def _workloads(labels: list[str], network: Network) -> list[str]:
    names = []
    for name, workload in network.workloads.items():
        if {name, f"subnet {workload.subnet.name}", *(f"group {group}" for group in workload.groups)} & set(labels):
            names.append(name)
    return names
