# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn manifests of Kubernetes into a part of a document. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import address, expect

from . import admin_network_policy, egress_firewall, egress_ips, egress_qos, endpoint_slices, network_policy
from .groups import PolicyGroups
from .manifests import Manifest, manifests
from .places import UsableSite
from .refusals import Refusal, Refusals
from .selectors import Cluster, labels, workload
from .services import Services


class Translation(NamedTuple):
    """The part of a document, notices about objects that have no effect, and the objects that were refused."""

    document: Row
    notices: list[str]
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
    notices, refusals = Notices(), Refusals(strict)
    found = manifests(given, notices, refusals)
    expect(isinstance(workloads, (list, tuple)), "workloads", "must be a list of workloads, each with its port")
    members = [workload(one, f"workloads[{number}]") for number, one in enumerate(workloads)]
    cluster = Cluster(members, {**dict(refusals.each(found["Namespace"], _labels)), **namespaces}, places.aliases)
    groups, probes = PolicyGroups(prefix), [address(one, "probes_from") for one in probes_from]
    # Administrators come first: the selectors of all objects share one limit.
    ordered = [*found["AdminNetworkPolicy"], *found["BaselineAdminNetworkPolicy"], *found["ClusterNetworkPolicy"]]
    admin_network_policy.add(ordered, found["Node"], cluster, groups, probes, notices, refusals)
    services = Services(
        cluster,
        endpoint_slices.endpoints(found["EndpointSlice"], cluster, places.ranges, notices, refusals),
        places,
        prefix,
        notices,
    )
    refusals.each(found["Service"], services.add)
    routers = egress_ips.routers(
        [*found["EgressIP"], *found["EgressService"]],
        cluster,
        services.known,
        gateway,
        places.ranges,
        notices,
        refusals,
    )
    others = {"load_balancers": services.balancers, "dns": services.records, "logical_routers": routers}
    isolated = network_policy.add(found["NetworkPolicy"], cluster, groups, notices, refusals)
    if places.node_switches is not None:
        network_policy.mark(isolated, groups)
    egress_firewall.add(found["EgressFirewall"], cluster, groups, services.known, notices, refusals)
    marked = refusals.each(
        found["EgressQoS"], lambda one: [*egress_qos.rules(one, cluster, groups, bool(places.switches), notices)]
    )
    marks, acls = [rule for some in marked for rule in some], services.acls
    switches = {
        name: {"name": name, **({"acls": acls} if acls else {})} for name in (*places.switches, *places.outside)
    }
    for name in places.switches if marks else ():
        switches[name]["qos_rules"] = marks
    others["logical_switches"] = [row for row in switches.values() if len(row) > 1]
    port_groups = [*groups.rows(), *network_policy.isolation(isolated, prefix, services.known, probes)]
    for acl in (acl for row in port_groups for acl in row["acls"]):
        if ordered:
            acl.setdefault("tier", admin_network_policy.TIERS["NetworkPolicy"])
        if acl["direction"] == network_policy.EGRESS.acl:
            # policies select the workloads behind a Service, and not its address
            acl.setdefault("apply_after_lb", True)
    document = {"port_groups": port_groups, **{name: rows for name, rows in others.items() if rows}}
    return Translation(document, notices.texts(), [*refusals.found.values()])


def _labels(namespace: Manifest) -> tuple[str, Mapping[str, Any]]:
    return namespace.name, labels(
        namespace.whole["metadata"].get("labels") or {}, f"{namespace.title}: metadata.labels"
    )
