# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn EgressFirewalls of OVN-Kubernetes into ACLs. Pure.

OVN judges packets from workloads twice, before and after load balancers. An EgressFirewall decides before them and
policies after them, so both must allow a connection. A refused EgressFirewall denies all addresses outside.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups import text
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row, any_of, one_of
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import (
    excerpt,
    expect,
    fields,
    listed,
    needed_field,
    network,
    port,
    protocol,
)

from .groups import PolicyGroups
from .manifest import Manifest
from .refusals import Refusals
from .selectors import Cluster
from .services import KnownService

_DIRECTION = "from-lport"
_FIRST = 32000  # the priority of the first rule
_ACTIONS = {"Allow": "allow-related", "Deny": "drop"}


def add(
    firewalls: Sequence[Manifest],
    cluster: Cluster,
    groups: PolicyGroups,
    services: Sequence[KnownService],
    notices: Notices,
    refusals: Refusals,
) -> None:
    """Add the ACLs of firewalls to `groups`. They are about addresses that belong to no workload and no Service."""
    if not firewalls:
        return
    fronts: set[Any] = set()
    for service in services:
        fronts.update(service.addresses)
    cluster_ips = {}
    for version in (4, 6):
        cluster_ips[version] = list(map(str, sorted(address for address in fronts if address.version == version)))
    first_of: dict[str, Manifest] = {}  # by namespace
    for firewall in firewalls:
        first = first_of.setdefault(firewall.namespace, firewall)
        selected = cluster.whole(firewall.namespace)
        if not selected.workloads:
            notices.add("input_without_effect", "select no workload", firewall.title)
            continue
        group = groups.name(selected)
        everybody = groups.name(cluster.whole())
        inside = []
        for version, addresses in cluster_ips.items():
            inside.append(one_of(f"ip{version}.dst", [f"${everybody}_ip{version}", *addresses]))
        always = [
            {**text.needed(_DIRECTION, group), "priority": _FIRST + 1},
            {**text.rule(_DIRECTION, group, [any_of(inside)]), "priority": _FIRST + 1},
        ]
        with refusals.of(firewall):
            expect(
                firewall is first,
                firewall.title,
                f"the namespace already has the {first.title}, and their rules have no order",
                "merge the two",
            )
            acls = [*_acls(firewall, group, notices)]
        if firewall.title in refusals.found:
            acls = [{**text.rule(_DIRECTION, group, ["ip"], "drop"), "priority": _FIRST}]
        for acl in (*always, *acls):
            groups.add(group, {**acl, "apply_after_lb": False}, firewall.title)


def _acls(firewall: Manifest, group: str, notices: Notices) -> Iterator[Row]:
    """Return the ACL of each rule."""
    for number, given in enumerate(listed(fields(firewall.spec, ("egress",), firewall.place).get("egress"))):
        at = f"{firewall.place}.egress[{number}]"
        rule = fields(given, ("type", "ports", "to"), at)
        expect(str(rule.get("type")) in _ACTIONS, f"{at}.type", f"{excerpt(rule.get('type'))} must be Allow or Deny")
        destination = _destination(needed_field(rule, "to", at), rule["type"], f"{at}.to")
        if destination is None:
            notices.add(
                "input_not_supported",
                "allow destinations by name or node, which OVN does not know, so these stay closed",
                firewall.title,
            )
            continue
        ports = [_port(entry, f"{at}.ports[{index}]") for index, entry in enumerate(listed(rule.get("ports")))]
        terms = [destination, any_of(ports) if ports else ""]
        yield {**text.rule(_DIRECTION, group, terms, _ACTIONS[rule["type"]]), "priority": _FIRST - number}


def _destination(given: Any, action: str, place: str) -> Optional[str]:
    """Return the part of the match for a destination, or `None` if OVN does not know its addresses."""
    names = ("cidrSelector", "dnsName", "nodeSelector")
    content = fields(given, names, place)
    expect(len(content) == 1, place, f"must have one of {', '.join(names)}")
    ((name, value),) = content.items()
    if name != "cidrSelector":
        expect(action == "Allow", f"{place}.{name}", "OVN does not know these addresses", "deny them with cidrSelector")
        return None
    whole = network(value, f"{place}.cidrSelector")
    return f"ip{whole.version}" if whole.prefixlen == 0 else f"ip{whole.version}.dst == {whole}"


def _port(given: Any, place: str) -> str:
    content = fields(given, ("protocol", "port"), place)
    return f"{protocol(content, place)}.dst == {port(needed_field(content, 'port', place), f'{place}.port')}"
