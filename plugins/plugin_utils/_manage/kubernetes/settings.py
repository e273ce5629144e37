# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings of the controller, which the role ovn_kubernetes checks and writes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from ipaddress import IPv4Network
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.marks import CLUSTER_OWNER

OWNER = CLUSTER_OWNER  # of all rows
PREFIX = "ovnk8s"  # of the names of rows, which is reserved for the cluster


class Unusable(Exception):
    """The settings, the site or the API server keep the controller from its work. The text has the remedy."""


class Settings(NamedTuple):
    """The variables of the role, without their prefix.

    :param nodes: the chassis of each node.
    :param addresses: the networks with the addresses of LoadBalancers and egress IPs.
    :param switches: the switches of the site whose workloads reach Services.
    :param workloads: the ports of the site that policies select like pods.
    """

    router: str
    pods: IPv4Network
    services: IPv4Network
    nodes: Mapping[str, str]
    addresses: Sequence[IPv4Network] = ()
    switches: Sequence[str] = ()
    workloads: Sequence[Mapping[str, Any]] = ()

    @classmethod
    def of(cls, given: Mapping[str, Any]) -> Settings:
        """Return the settings, or raise `Unusable` for the first wrong one."""
        if not given.get("router"):
            raise Unusable(
                "ovn_kubernetes_router: is not set for the central hosts; "
                "set it to the logical router that the cluster joins"
            )
        pods = _network("pods", given["pods"])
        services = _network("services", given["services"])
        addresses = [_network("addresses", text) for text in given.get("addresses", ())]
        _refuse_overlaps([("pods", pods), ("services", services), *(("addresses", network) for network in addresses)])

        switches = given.get("switches", ())
        workloads = given.get("workloads", ())
        ports = [str(workload.get("port")) for workload in workloads]
        _refuse_duplicates("node", [node for node, _chassis in given["nodes"]])
        _refuse_duplicates("switches", switches)
        _refuse_duplicates("workloads", ports)
        return cls(given["router"], pods, services, dict(given["nodes"]), addresses, switches, workloads)


def _refuse_overlaps(networks: Sequence[tuple[str, IPv4Network]]) -> None:
    """Refuse networks that overlap. Each has the name of its setting."""
    for index, (name, network) in enumerate(networks):
        for other, earlier in networks[:index]:
            if network.overlaps(earlier):
                raise Unusable(
                    f"ovn_kubernetes_{name}: {network} overlaps {earlier} of ovn_kubernetes_{other}; "
                    "choose separate networks"
                )


def _refuse_duplicates(name: str, texts: Sequence[str]) -> None:
    for text, number in Counter(texts).items():
        if number > 1:
            raise Unusable(f"ovn_kubernetes_{name}: {text} is given twice; remove or rename one of them")


def _network(name: str, text: Any) -> IPv4Network:
    try:
        return IPv4Network(str(text))
    except ValueError:
        raise Unusable(
            f"ovn_kubernetes_{name}: {text!r} is not a valid IPv4 network; write it like 10.244.0.0/16, "
            "without host bits"
        ) from None
