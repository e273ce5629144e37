# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kinds that the controller reads, and the part of each object that it keeps. Pure."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.endpoint_slices import ENDPOINT
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.service import PORT, SPEC

Object = dict[str, Any]
Objects = Mapping[str, Sequence[Object]]  # by kind
Refusals = list[tuple[Object, str]]  # objects that have no or a reduced effect, with the reasons

# The API version and the resource of each kind. The optional ones have a CustomResourceDefinition, which a cluster can
# lack.
ADMIN = {
    "AdminNetworkPolicy": ("policy.networking.k8s.io/v1alpha1", "adminnetworkpolicies"),
    "BaselineAdminNetworkPolicy": ("policy.networking.k8s.io/v1alpha1", "baselineadminnetworkpolicies"),
    "ClusterNetworkPolicy": ("policy.networking.k8s.io/v1alpha2", "clusternetworkpolicies"),
}
OPTIONAL = {**ADMIN, "EgressIP": ("k8s.ovn.org/v1", "egressips")}
# they apply to a pod at its start
RULES = {"Namespace": ("v1", "namespaces"), "NetworkPolicy": ("networking.k8s.io/v1", "networkpolicies"), **OPTIONAL}
KINDS = {
    "Node": ("v1", "nodes"),
    "Pod": ("v1", "pods"),
    "Service": ("v1", "services"),
    "EndpointSlice": ("discovery.k8s.io/v1", "endpointslices"),
    **RULES,
}

_MIRROR = "kubernetes.io/config.mirror"  # the UID by which kubelet knows a static pod
_ANNOTATIONS = (_MIRROR, "service.beta.kubernetes.io/load-balancer-source-ranges")


def reduced(kind: str, one: Mapping[str, Any]) -> Object:
    """Return what matters of an object. Most updates, such as those of a pod's conditions, then change nothing.

    A field that a newer Kubernetes adds must not refuse all Services. Policies keep theirs, and fail closed.
    """
    metadata = _some(one["metadata"], "name", "namespace", "uid", "labels", "creationTimestamp")
    metadata["annotations"] = _some(one["metadata"].get("annotations") or {}, *_ANNOTATIONS)
    spec, status = one.get("spec") or {}, one.get("status") or {}
    if kind == "Pod":
        containers = [
            *spec["containers"],
            *(sidecar for sidecar in spec.get("initContainers", ()) if sidecar.get("restartPolicy") == "Always"),
        ]
        ports = [port for container in containers for port in container.get("ports", ()) if "name" in port]
        has_port = not spec.get("hostNetwork") and status.get("phase") not in ("Succeeded", "Failed")
        rest = {
            "node": spec.get("nodeName") if has_port else None,
            "ports": ports,
            "address": status.get("podIP"),
            "port": _port(metadata),
        }
    elif kind == "Node":
        rest = {"spec": _some(spec, "podCIDR", "podCIDRs"), "status": _some(status, "addresses")}
    elif kind == "Service":
        rest = {
            "spec": {**_some(spec, *SPEC), "ports": [_some(port, *PORT) for port in spec.get("ports") or ()]},
            "status": _some(status, "loadBalancer"),
        }
    elif kind == "EndpointSlice":
        ports, ends = (
            [_some(port, "name", "port", "protocol") for port in one.get("ports") or ()],
            one.get("endpoints") or (),
        )
        rest = {"addressType": one["addressType"], "ports": ports, "endpoints": [_some(end, *ENDPOINT) for end in ends]}
    elif kind in OPTIONAL:  # the API server hardly checks them, and OVSDB cannot store a null character
        rest = {"spec": json.loads(json.dumps(spec).replace("\\u0000", "\\ufffd"))}
    else:
        rest = _some(one, "spec")
    return {"kind": kind, "metadata": metadata, **rest}


def title(one: Object) -> str:
    """Return an object's kind and name, as the rows have them in `external_ids`."""
    metadata = one["metadata"]
    return (
        f"{one['kind']} {metadata['namespace']}/{metadata['name']}"
        if "namespace" in metadata
        else f"{one['kind']} {metadata['name']}"
    )


def oldest_first(some: Sequence[Object]) -> list[Object]:
    """Return objects in the order in which they get what several claim."""
    return sorted(some, key=lambda one: (one["metadata"].get("creationTimestamp", ""), title(one)))


def _port(metadata: Mapping[str, Any]) -> str:
    """Return the name of a pod's port.

    It has the UID, so that a successor with the same name cannot start on the port of its predecessor.
    """
    static = metadata["annotations"].get(_MIRROR, "")
    return f"{metadata['namespace']}_{metadata['name']}_{static if re.fullmatch('[0-9a-f-]{32,36}', static) else metadata['uid']}"


def _some(mapping: Mapping[str, Any], *keys: str) -> dict[str, Any]:
    return {key: mapping[key] for key in keys if key in mapping}
