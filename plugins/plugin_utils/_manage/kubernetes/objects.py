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


def reduced(kind: str, whole: Mapping[str, Any]) -> Object:
    """Return what matters of an object. Most updates, such as those of a pod's conditions, then change nothing.

    A field that a newer Kubernetes adds must not refuse all Services. Policies keep theirs, and fail closed.
    """
    metadata = _only(whole["metadata"], "name", "namespace", "uid", "labels", "creationTimestamp")
    metadata["annotations"] = _only(whole["metadata"].get("annotations") or {}, *_ANNOTATIONS)
    spec = whole.get("spec") or {}
    status = whole.get("status") or {}
    if kind == "Pod":
        rest = _of_pod(metadata, spec, status)
    elif kind == "Node":
        rest = {"spec": _only(spec, "podCIDR", "podCIDRs"), "status": _only(status, "addresses")}
    elif kind == "Service":
        rest = _of_service(spec, status)
    elif kind == "EndpointSlice":
        rest = _of_endpoint_slice(whole)
    elif kind in OPTIONAL:  # the API server hardly checks them, and OVSDB cannot store a null character
        rest = {"spec": json.loads(json.dumps(spec).replace("\\u0000", "\\ufffd"))}
    else:
        rest = _only(whole, "spec")
    return {"kind": kind, "metadata": metadata, **rest}


def _of_pod(metadata: Mapping[str, Any], spec: Mapping[str, Any], status: Mapping[str, Any]) -> Object:
    """Return the node, the named ports, the address and the switch port of a pod. One without a port has no node."""
    sidecars = [container for container in spec.get("initContainers", ()) if container.get("restartPolicy") == "Always"]
    named_ports = []
    for container in (*spec["containers"], *sidecars):
        named_ports += [port for port in container.get("ports", ()) if "name" in port]
    has_port = not spec.get("hostNetwork") and status.get("phase") not in ("Succeeded", "Failed")
    return {
        "node": spec.get("nodeName") if has_port else None,
        "ports": named_ports,
        "address": status.get("podIP"),
        "port": _port(metadata),
    }


def _of_service(spec: Mapping[str, Any], status: Mapping[str, Any]) -> Object:
    ports = [_only(port, *PORT) for port in spec.get("ports") or ()]
    return {"spec": {**_only(spec, *SPEC), "ports": ports}, "status": _only(status, "loadBalancer")}


def _of_endpoint_slice(whole: Mapping[str, Any]) -> Object:
    return {
        "addressType": whole["addressType"],
        "ports": [_only(port, "name", "port", "protocol") for port in whole.get("ports") or ()],
        "endpoints": [_only(endpoint, *ENDPOINT) for endpoint in whole.get("endpoints") or ()],
    }


def title(kept: Object) -> str:
    """Return an object's kind and name, as the rows have them in `external_ids`."""
    metadata = kept["metadata"]
    if "namespace" in metadata:
        return f"{kept['kind']} {metadata['namespace']}/{metadata['name']}"
    return f"{kept['kind']} {metadata['name']}"


def oldest_first(objects: Sequence[Object]) -> list[Object]:
    """Return objects in the order in which they get what several claim."""
    return sorted(objects, key=lambda kept: (kept["metadata"].get("creationTimestamp", ""), title(kept)))


def _port(metadata: Mapping[str, Any]) -> str:
    """Return the name of a pod's port.

    It has the UID, so that a successor with the same name cannot start on the port of its predecessor.
    """
    static = metadata["annotations"].get(_MIRROR, "")
    uid = static if re.fullmatch("[0-9a-f-]{32,36}", static) else metadata["uid"]
    return f"{metadata['namespace']}_{metadata['name']}_{uid}"


def _only(mapping: Mapping[str, Any], *keys: str) -> dict[str, Any]:
    return {key: mapping[key] for key in keys if key in mapping}
