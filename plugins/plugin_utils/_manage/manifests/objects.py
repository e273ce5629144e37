# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn manifests of Kubernetes into a part of a document. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import chain
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import address, expect

from . import admin_network_policy, egress_firewall, egress_ips, egress_qos, endpoint_slices, network_policy
from .groups import PolicyGroups
from .manifest import Manifest
from .manifests import manifests
from .places import UsableSite
from .refusals import Refusal, Refusals
from .selectors import Cluster, labels, workload
from .services import Services


class Translation(NamedTuple):
    """The part of a document, notices about objects that have no effect, and the objects that were refused."""

    document: Row
    notices: list[Diagnostic]
    refused: list[Refusal]


def translate(
    given: Any,
    workloads: Sequence[Any],
    namespaces: Mapping[Any, Any],
    prefix: str,
    places: UsableSite,
    gateway: Mapping[str, str],
    probes_from: Sequence[str] = (),
    strict: bool = False,
) -> Translation:
    """Translate all objects. A refused policy fails closed, and any other refused object has no rows.

    :param strict: raise `InvalidPolicy` for the first refused object. Wrong arguments always raise it.
    """
    notices = Notices()
    refusals = Refusals(strict)
    by_kind = manifests(given, notices, refusals)
    expect(isinstance(workloads, (list, tuple)), "workloads", "must be a list of workloads, each with its port")
    members = [workload(entry, f"workloads[{number}]") for number, entry in enumerate(workloads)]
    namespace_labels = dict(refusals.each(by_kind["Namespace"], _labels))
    cluster = Cluster(members, {**namespace_labels, **namespaces}, places.aliases)
    groups = PolicyGroups(prefix)
    probes = [address(text, "probes_from") for text in probes_from]

    # Administrators come first: the selectors of all objects share one limit.
    of_admins = by_kind["AdminNetworkPolicy"] + by_kind["BaselineAdminNetworkPolicy"] + by_kind["ClusterNetworkPolicy"]
    admin_network_policy.add(of_admins, by_kind["Node"], cluster, groups, probes, notices, refusals)

    endpoints = endpoint_slices.endpoints(by_kind["EndpointSlice"], cluster, places.ranges, notices, refusals)
    services = Services(cluster, endpoints, places, prefix, notices)
    refusals.each(by_kind["Service"], services.add)
    egress = by_kind["EgressIP"] + by_kind["EgressService"]
    routers = egress_ips.routers(egress, cluster, services.known, gateway, places.ranges, notices, refusals)

    isolated = network_policy.add(by_kind["NetworkPolicy"], cluster, groups, notices, refusals)
    if places.node_switches is not None:
        network_policy.mark(isolated, groups)
    egress_firewall.add(by_kind["EgressFirewall"], cluster, groups, services.known, notices, refusals)

    def qos_rules(manifest: Manifest) -> list[Row]:
        return list(egress_qos.rules(manifest, cluster, groups, bool(places.switches), notices))

    qos = list(chain.from_iterable(refusals.each(by_kind["EgressQoS"], qos_rules)))

    port_groups = groups.rows() + network_policy.isolation(isolated, prefix, services.known, probes)
    _set_defaults(port_groups, has_tiers=bool(of_admins))
    optional = {
        "load_balancers": services.balancers,
        "dns": services.records,
        "logical_routers": routers,
        "logical_switches": _switches(places, services.acls, qos),
    }
    document = {"port_groups": port_groups, **{table: rows for table, rows in optional.items() if rows}}
    return Translation(document, notices.warnings(), list(refusals.found.values()))


def _switches(places: UsableSite, acls: list[Row], qos_rules: list[Row]) -> list[Row]:
    """Return the switches that get rules. All get the ACLs, and those of the workloads the QoS rules."""
    switches = []
    for name in dict.fromkeys([*places.switches, *places.outside]):
        rules = {}
        if acls:
            rules["acls"] = acls
        if qos_rules and name in places.switches:
            rules["qos_rules"] = qos_rules
        if rules:
            switches.append({"name": name, **rules})
    return switches


def _set_defaults(port_groups: list[Row], has_tiers: bool) -> None:
    """Set when OVN evaluates the ACLs that do not say it themselves."""
    for group in port_groups:
        for acl in group["acls"]:
            if has_tiers:
                acl.setdefault("tier", admin_network_policy.TIERS["NetworkPolicy"])
            if acl["direction"] == network_policy.EGRESS.acl:
                # policies select the workloads behind a Service, and not its address
                acl.setdefault("apply_after_lb", True)


def _labels(namespace: Manifest) -> tuple[str, Mapping[str, Any]]:
    given = namespace.whole["metadata"].get("labels") or {}
    return namespace.name, labels(given, f"{namespace.title}: metadata.labels")
