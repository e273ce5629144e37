# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn `loadBalancerSourceRanges` of a Service into ACLs of the switches from which clients come. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row, one_of
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import inner, listed, network

from .manifest import Manifest

_ANNOTATION = "service.beta.kubernetes.io/load-balancer-source-ranges"  # what the field replaces
_PRIORITY = 32002  # before all other ACLs of manifests


def ranges(manifest: Manifest) -> list[Any]:
    """Return the networks whose clients may use the load balancer. Without any, all may."""
    given = listed(manifest.spec.get("loadBalancerSourceRanges"))
    if not given:
        annotated = inner(manifest.whole, manifest.title, "metadata", "annotations").get(_ANNOTATION) or ""
        given = [text.strip() for text in str(annotated).split(",") if text.strip()]
    # Kubernetes allows spaces
    return [network(str(entry).strip(), f"{manifest.place}.loadBalancerSourceRanges") for entry in given]


def acls(
    manifest: Manifest, allowed: Sequence[Any], addresses: Iterable[Any], ports: Sequence[tuple[str, int]]
) -> Iterator[Row]:
    """Drop packets of other clients to the addresses of a load balancer, before they reach it."""
    for version in (4, 6):
        fronts = [str(address) for address in addresses if address.version == version]
        clients = [cidr for cidr in allowed if cidr.version == version]
        if not fronts or any(cidr.prefixlen == 0 for cidr in clients):
            continue
        others = [f"ip{version}.src != {{{', '.join(map(str, clients))}}}"] if clients else []
        for protocol in dict.fromkeys(name for name, _number in ports):
            numbers = [str(number) for name, number in ports if name == protocol]
            match = " && ".join([one_of(f"ip{version}.dst", fronts), one_of(f"{protocol}.dst", numbers), *others])
            marks = {"kubernetes": manifest.title}
            yield {
                "direction": "from-lport",
                "priority": _PRIORITY,
                "match": match,
                "action": "drop",
                "external_ids": marks,
            }
