# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the objects of known kinds in manifests, as `kubectl` prints them or a repository has them."""

from __future__ import annotations

import difflib
from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import (
    InvalidPolicy,
    excerpt,
    expect,
    known,
    mapping,
    text,
)

from .foreign_policies import is_network_policy, key_with_policies
from .manifest import Manifest
from .refusals import Refusals

# The API versions of each kind. Other products have kinds of the same name.
_VERSIONS = {
    "AdminNetworkPolicy": ("policy.networking.k8s.io/v1alpha1",),
    "BaselineAdminNetworkPolicy": ("policy.networking.k8s.io/v1alpha1",),
    "ClusterNetworkPolicy": ("policy.networking.k8s.io/v1alpha2",),
    "EgressFirewall": ("k8s.ovn.org/v1",),
    "EgressIP": ("k8s.ovn.org/v1",),
    "EgressQoS": ("k8s.ovn.org/v1",),
    "EgressService": ("k8s.ovn.org/v1",),
    "EndpointSlice": ("discovery.k8s.io/v1", "discovery.k8s.io/v1beta1"),
    "Namespace": ("v1",),
    "NetworkPolicy": ("networking.k8s.io/v1", "extensions/v1beta1"),
    "Node": ("v1",),
    "Service": ("v1",),
}
_NAMESPACED = ("EgressFirewall", "EgressQoS", "EgressService", "EndpointSlice", "NetworkPolicy", "Service")
_METADATA = (
    "annotations",
    "clusterName",
    "creationTimestamp",
    "deletionGracePeriodSeconds",
    "deletionTimestamp",
    "finalizers",
    "generateName",
    "generation",
    "labels",
    "managedFields",
    "name",
    "namespace",
    "ownerReferences",
    "resourceVersion",
    "selfLink",
    "uid",
)
_SIMILAR = 0.85  # NetworkPolicies is this close to a known kind; Endpoints and EgressNetworkPolicy are not
_MOST = 20000  # objects in one call


def manifests(given: Any, notices: Notices, refusals: Refusals) -> dict[str, list[Manifest]]:
    """Return the objects of each known kind. The oldest come first, so they keep what a newer one also claims."""
    expect(given is not None, "manifests", "are empty", "check the file, or write [] to remove all objects")
    expect(not isinstance(given, str), "manifests", "are text", "parse them with from_yaml_all")
    by_kind: dict[str, list[Manifest]] = {kind: [] for kind in _VERSIONS}
    titles: dict[str, Manifest] = {}
    has_documents = False
    has_objects = False
    for place, content in _each(given, "manifests"):
        has_documents = True
        if "kind" not in content and "spec" not in content:
            _skip(content, "document without kind", place, notices, refusals)
            continue
        has_objects = True
        kind = content.get("kind")
        version = content.get("apiVersion")
        if not isinstance(kind, str):
            raise InvalidPolicy(
                f"{excerpt(kind)} must be the kind of an object, such as NetworkPolicy", option=f"{place}.kind"
            )
        kind = str(kind)
        if not _is_known(kind, version, place):
            _skip(content, kind if version is None else f"{kind} of {version}", place, notices, refusals)
            continue
        manifest = _manifest(content, place, refusals)
        expect(
            len(titles) < _MOST or not refusals.strict,
            "manifests",
            f"have more than {_MOST} objects",
            "divide them between documents with another prefix",
        )
        other = titles.setdefault(manifest.title, manifest)
        if other.spec != manifest.spec:
            with refusals.of(manifest):
                raise InvalidPolicy(
                    f"{manifest.title} is given twice, and the contents differ",
                    option=place,
                    remedy="remove one of them",
                )
        if other is manifest:
            by_kind[kind].append(manifest)
    if not has_documents:
        notices.add("input_without_effect", "nothing is applied", "the manifests contain no objects")
    elif not has_objects:  # such as the whole result of a task
        raise InvalidPolicy(
            "contain no object with a kind",
            option="manifests",
            remedy="pass the Kubernetes objects themselves, or write [] to remove all objects",
        )
    return {kind: sorted(of_kind, key=_created) for kind, of_kind in by_kind.items()}


def _skip(content: Mapping[Any, Any], what: str, place: str, notices: Notices, refusals: Refusals) -> None:
    """Leave out a document that the filter does not support, unless its workloads would then be open."""
    if refusals.strict:  # a controller only reads the supported kinds
        expect(
            not is_network_policy(content),
            place,
            f"{what} is not supported, and skipping it would allow the traffic that it restricts",
            "correct its kind or apiVersion, write it as a NetworkPolicy of networking.k8s.io/v1, "
            "or remove it from the input",
        )
        key = key_with_policies(content)
        expect(
            key is None,
            f"{place}.{key}",
            f"contains network policies, but the filter does not read a {what}",
            "pass the objects of this list",
        )
    notices.unknown(what)


def _created(manifest: Manifest) -> str:
    return str(manifest.whole["metadata"].get("creationTimestamp") or "")


def _each(given: Any, place: str) -> Iterator[tuple[str, Mapping[Any, Any]]]:
    """Return all objects with their places, also those in lists of Kubernetes."""
    if isinstance(given, Mapping):
        kind = str(given.get("kind", ""))
        if kind == "List" or (kind.endswith("List") and kind.removesuffix("List") in _VERSIONS):
            known(given, ("apiVersion", "kind", "metadata", "items"), place)
        elif not (kind.endswith("List") and "items" in given):
            yield place, given
            return
        defaults = {"kind": kind[: -len("List")], "apiVersion": given.get("apiVersion")} if kind != "List" else {}
        for where, item in _each(given.get("items") or [], f"{place}.items"):
            yield where, {**defaults, **item}
    else:
        try:
            items = iter(given)
        except TypeError:
            raise InvalidPolicy(f"must be a Kubernetes object, but is {excerpt(given)}", option=place) from None
        for number, item in enumerate(items):
            if isinstance(item, str):
                raise InvalidPolicy(f"must be a Kubernetes object, but is {excerpt(item)}", option=f"{place}[{number}]")
            if item is not None:  # an empty document between two separators
                yield from _each(item, f"{place}[{number}]")


def _is_known(kind: str, version: Any, place: str) -> bool:
    """Whether the filter reads this kind. Without an API version, the name of the kind decides."""
    if kind in _VERSIONS and (version is None or version in _VERSIONS[kind]):
        return True
    meant = _meant(kind, version)
    if meant is None:
        return False
    versions = _VERSIONS[meant]
    group = str(version or "").rpartition("/")[0]
    if "." in group and group not in [known_version.rpartition("/")[0] for known_version in versions]:
        return False  # of another product
    expect(kind == meant, f"{place}.kind", f"{excerpt(kind)} must be {meant}")
    expect(
        version is None or version in versions,
        f"{place}.apiVersion",
        f"{excerpt(version)} must be {versions[0]} for {kind}",
    )
    return True


def _meant(kind: str, version: Any) -> str | None:
    """Return the known kind that differs at most in case or by a typo.

    A misspelled policy must not leave workloads open.
    """
    if kind.endswith("List"):
        return None  # without items
    kinds = {
        name.lower(): name
        for name, versions in _VERSIONS.items()
        if name.lower() == kind.lower() or version is None or version in versions
    }
    similar = difflib.get_close_matches(kind.lower(), kinds, 1, _SIMILAR)
    return kinds[similar[0]] if similar else None


def _manifest(content: Mapping[str, Any], place: str, refusals: Refusals) -> Manifest:
    kind = content["kind"]
    metadata = mapping(content.get("metadata") or {}, f"{place}.metadata")
    expect(metadata.get("name") is not None, f"{place}.metadata", f"needs name, the name of the {kind}")
    name = text(metadata["name"], f"{place}.metadata.name")
    namespace = ""
    if kind in _NAMESPACED:
        namespace = text(metadata.get("namespace") or "default", f"{place}.metadata.namespace")
    manifest = Manifest(kind, namespace, name, {}, content)
    with refusals.of(manifest):
        if kind == "EndpointSlice":  # it has no spec
            parts = ["addressType", "endpoints", "ports"]
            manifest = manifest._replace(spec={part: content.get(part) for part in parts})
        else:
            parts = ["spec", "status"]
            manifest = manifest._replace(spec=mapping(content.get("spec") or {}, f"{place}.spec"))
        known(content, ("apiVersion", "kind", "metadata", *parts), f"{place} ({kind} {name})")
        known(metadata, _METADATA, f"{manifest.title}: metadata")
    return manifest
