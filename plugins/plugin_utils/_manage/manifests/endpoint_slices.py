# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the backends of Services, and whether they are ready, from EndpointSlices. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import (
    expect,
    fields,
    inner,
    listed,
    port,
    protocol,
)

from .manifest import Manifest
from .ranges import Ranges
from .refusals import Refusals
from .selectors import Cluster, LabeledPort

_LABEL = "kubernetes.io/service-name"
ENDPOINT = ("addresses", "conditions", "deprecatedTopology", "hints", "hostname", "nodeName", "targetRef", "zone")


class Endpoint(NamedTuple):
    """One address of a backend.

    :param draining: it terminates, but still serves. It gets connections only while no other is ready.
    """

    ip: Any
    workload: LabeledPort
    node: str = ""
    ready: bool = True
    draining: bool = False


def endpoints(
    slices: Iterable[Manifest], cluster: Cluster, ranges: Ranges, notices: Notices, refusals: Refusals
) -> Mapping[str, list[Endpoint]]:
    """Return the endpoints of each Service, by its namespace and name.

    The ports of their workloads have the names of those of the Service.
    """
    by_service: dict[str, list[Endpoint]] = defaultdict(list)
    owners = {}
    for workload in cluster.workloads:
        for ip in workload.addresses:
            owners[ip] = workload.port

    def read(manifest: Manifest) -> None:
        service = inner(manifest.whole, manifest.title, "metadata", "labels").get(_LABEL)
        if service and manifest.spec.get("addressType") in ("IPv4", "IPv6"):
            by_service[f"{manifest.namespace}/{service}"] += [*_endpoints(manifest, owners, ranges)]
        else:
            notices.add("input_without_effect", "have no address of a Service", manifest.title)

    refusals.each(slices, read)
    return by_service


def _endpoints(manifest: Manifest, owners: Mapping[Any, str], ranges: Ranges) -> Iterator[Endpoint]:
    ports: dict[tuple[str, str], int] = {}
    for number, given in enumerate(listed(manifest.spec.get("ports"))):
        at = f"{manifest.title}.ports[{number}]"
        content = fields(given, ("appProtocol", "name", "port", "protocol"), at)
        if "port" in content:
            port_number = port(content["port"], f"{at}.port")
            port_protocol = protocol(content, at) if "protocol" in content else ""
            ports[str(content.get("name", "")), port_protocol] = port_number
    for number, given in enumerate(listed(manifest.spec.get("endpoints"))):
        at = f"{manifest.title}.endpoints[{number}]"
        content = fields(given, ENDPOINT, at)
        expect(bool(content.get("addresses")), at, "needs addresses")
        # Kubernetes uses no others
        ip = ranges.address("endpoints", listed(content["addresses"])[0], f"{at}.addresses")
        state = inner(content, at, "conditions")
        draining = state.get("terminating") is True and state.get("serving") is not False
        workload = LabeledPort(owners.get(ip, ""), manifest.namespace, {}, ports, [ip])
        yield Endpoint(ip, workload, str(content.get("nodeName", "")), state.get("ready") is not False, draining)
