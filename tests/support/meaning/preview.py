# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the preview of a random edit with what the model says has changed."""

from __future__ import annotations

import random
from collections.abc import Iterator
from itertools import product

from ansible_collections.northbound.ovn.tests.support.meaning.connections import PORT_SERVICES, Arrival, arrivals
from ansible_collections.northbound.ovn.tests.support.meaning.generator import random_edit
from ansible_collections.northbound.ovn.tests.support.meaning.model import Site
from ansible_collections.northbound.ovn.tests.support.meaning.network import Network, Options
from ansible_collections.northbound.ovn.tests.support.meaning.verdicts import Verdicts
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module


def judge_preview(verdicts: Verdicts, definition: Options, chosen: Options, chance: random.Random) -> None:
    """Edit the rules of one network. A change may be listed as unknown, but never omitted or invented."""
    edited = random_edit(definition, chance)
    edit = _difference(definition, edited)
    before, after = Network(definition, chosen), Network(edited, chosen)
    old, new = (arrivals(Site([network]), PORT_SERVICES) for network in (before, after))
    documents = {"base_document": {**definition, "addresses": chosen}, "document": {**edited, "addresses": chosen}}
    result = run_module("topology_preview", {**documents, "limit": 10000}, warnings=True)

    unknown = {arrival for row in result["unknown"] for network in (before, after) for arrival in _listed(row, network)}
    for kind, network, changed in (("opened", after, new - old), ("closed", before, old - new)):
        listed = {arrival for row in result[kind] for arrival in _listed(row, network)}
        for arrival in sorted(filter(lambda arrival: _is_modeled(arrival, network), changed | listed)):
            agrees = arrival in changed and arrival in listed
            should = "is missing" if arrival in changed else "has not changed"
            verdicts.add(
                "preview",
                None if not agrees and arrival in unknown else agrees,
                f"{kind}: {arrival} {should}, after {edit}",
            )


def _difference(old: Options, new: Options) -> Options:
    """Return the new version of the groups and workloads that differ."""
    return {
        name: entry
        for key in ("security_groups", "workloads")
        for name, entry in new[key].items()
        if entry != old[key][name]
    }


def _is_modeled(arrival: Arrival, network: Network) -> bool:
    """Within a subnet, broadcasts and link-local addresses arrive too."""
    sender, receiver = network.workloads[arrival.sender], network.workloads[arrival.receiver]
    return sender.subnet is not receiver.subnet


def _listed(row: Result, network: Network) -> Iterator[Arrival]:
    protocols = row["protocol"].replace(",", " ").split()
    ranges = [[int(end) for end in word.split("-")] for word in row["ports"]]
    versions = [row["ip_version"]] if row["ip_version"] else [4, 6]
    senders, receivers = _workloads(row["from"], network), _workloads(row["to"], network)
    for sender, receiver, version, service in product(senders, receivers, versions, PORT_SERVICES):
        if version not in network.workloads[sender].own or version not in network.workloads[receiver].own:
            continue
        has_port = not ranges or any(ends[0] <= service.port <= ends[-1] for ends in ranges)
        if has_port and (service.protocol in protocols or protocols == ["ip"]):
            yield Arrival(sender, receiver, version, service)


def _workloads(labels: list[str], network: Network) -> list[str]:
    names = []
    for name, workload in network.workloads.items():
        if {name, f"subnet {workload.subnet.name}", *(f"group {group}" for group in workload.groups)} & set(labels):
            names.append(name)
    return names
