# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn EgressQoS of OVN-Kubernetes into QoS rules of switches. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import (
    expect,
    fields,
    listed,
    needed_field,
    network,
    number,
)

from .groups import PolicyGroups
from .manifest import Manifest
from .selectors import Cluster

_FIRST = 32000  # the priority of the first rule


def rules(
    manifest: Manifest, cluster: Cluster, groups: PolicyGroups, switches: bool, notices: Notices
) -> Iterator[Row]:
    """Return the rules for packets of workloads. The first one that matches decides."""
    if not cluster.whole(manifest.namespace).workloads:
        notices.add("input_without_effect", "select no workload", manifest.title)
        return
    expect(switches, manifest.title, "needs the option switches, which names the switches of the workloads")
    for index, given in enumerate(listed(fields(manifest.spec, ("egress",), manifest.place).get("egress"))):
        place = f"{manifest.place}.egress[{index}]"
        rule = fields(given, ("dscp", "dstCIDR", "podSelector"), place)
        action = {"dscp": number(needed_field(rule, "dscp", place), 0, 63, f"{place}.dscp")}
        match = f"inport == @{groups.name(cluster.select(rule.get('podSelector', {}), manifest.namespace, place))}"
        if "dstCIDR" in rule:
            whole = network(rule["dstCIDR"], f"{place}.dstCIDR")
            match += f" && ip{whole.version}" if whole.prefixlen == 0 else f" && ip{whole.version}.dst == {whole}"
        marks = {"kubernetes": manifest.title}
        yield {
            "direction": "from-lport",
            "priority": _FIRST - index,
            "match": match,
            "action": action,
            "external_ids": marks,
        }
