# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the objects of known kinds in manifests, as `kubectl` prints them or a repository has them."""

from __future__ import annotations

import difflib
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import (
    InvalidPolicy,
    excerpt,
    expect,
    known,
    mapping,
    text,
)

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
_SIMILAR = 0.85  # NetworkPolicies is this close to a known kind; Endpoints and EgressNetworkPolicy are not
_MOST = 20000  # objects in one call


class Manifest(NamedTuple):
    """One object. `place` is the beginning of messages about its `spec`."""

    kind: str
    namespace: str
    name: str
    spec: Mapping[str, Any]
    whole: Mapping[str, Any]

    @property
    def title(self) -> str:
        """The object as `kubectl` names it."""
        return f"{self.kind} {self.namespace}/{self.name}" if self.namespace else f"{self.kind} {self.name}"

    @property
    def place(self) -> str:
        """The beginning of messages about the object."""
        return f"{self.title}: spec"


def manifests(given: Any, notices: Notices, refusals: Refusals) -> dict[str, list[Manifest]]:
    """Return the objects of each known kind. The oldest come first, so they keep what a newer one also claims."""
    expect(given is not None, "manifests", "are empty; check the file, or write [] to remove all objects")
    expect(not isinstance(given, str), "manifests", "are text; parse them with from_yaml_all")
    found: dict[str, list[Manifest]] = {kind: [] for kind in _VERSIONS}
    titles: dict[str, Manifest] = {}
    number = 0
    for place, content in _each(given, "manifests"):
        number += 1
        if "kind" not in content and "spec" not in content:
            notices.unknown("document without kind")
            continue
        kind, version = str(content.get("kind")), content.get("apiVersion")
        if not isinstance(content.get("kind"), str):
            raise InvalidPolicy(
                f"{place}.kind: {excerpt(content.get('kind'))} must be the kind of an object, such as NetworkPolicy"
            )
        if not _is_known(kind, version, place):
            notices.unknown(kind if version is None else f"{kind} of {version}")
            continue
        manifest = _manifest(content, place, refusals)
        expect(
            len(titles) < _MOST or not refusals.strict,
            "manifests",
            f"have more than {_MOST} objects; divide them between documents with another prefix",
        )
        other = titles.setdefault(manifest.title, manifest)
        if other.spec != manifest.spec:
            with refusals.of(manifest):
                raise InvalidPolicy(
                    f"{place}: {manifest.title} is given twice, and the contents differ; remove one of them"
                )
        if other is manifest:
            found[kind].append(manifest)
    if not number:
        notices.add("nothing is applied", "the manifests contain no objects")
    return {
        kind: sorted(some, key=lambda one: str(one.whole["metadata"].get("creationTimestamp") or ""))
        for kind, some in found.items()
    }


def _each(given: Any, place: str) -> Iterator[tuple[str, Mapping[Any, Any]]]:
    """Return all objects with their places, also those in lists of Kubernetes."""
    if isinstance(given, Mapping):
        kind = str(given.get("kind", ""))
        if not (kind.endswith("List") and "items" in given):
            yield place, given
            return
        defaults = {"kind": kind[: -len("List")], "apiVersion": given.get("apiVersion")} if kind != "List" else {}
        for where, item in _each(given["items"] or [], f"{place}.items"):
            yield where, {**defaults, **item}
    else:
        try:
            items = iter(given)
        except TypeError:
            raise InvalidPolicy(f"{place}: must be a Kubernetes object, but is {excerpt(given)}") from None
        for number, item in enumerate(items):
            if isinstance(item, str):
                raise InvalidPolicy(f"{place}[{number}]: must be a Kubernetes object, but is {excerpt(item)}")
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
    return next((kinds[name] for name in difflib.get_close_matches(kind.lower(), kinds, 1, _SIMILAR)), None)


def _manifest(content: Mapping[str, Any], place: str, refusals: Refusals) -> Manifest:
    kind = content["kind"]
    metadata = mapping(content.get("metadata") or {}, f"{place}.metadata")
    expect(metadata.get("name") is not None, f"{place}.metadata", f"needs name, the name of the {kind}")
    name = text(metadata["name"], f"{place}.metadata.name")
    namespace = (
        text(metadata.get("namespace") or "default", f"{place}.metadata.namespace") if kind in _NAMESPACED else ""
    )
    own = ("addressType", "endpoints", "ports") if kind == "EndpointSlice" else ("spec", "status")
    manifest = Manifest(kind, namespace, name, {}, content)
    with refusals.of(manifest):
        spec = (
            {field: content.get(field) for field in own}
            if kind == "EndpointSlice"
            else mapping(content.get("spec") or {}, f"{place}.spec")
        )
        manifest = manifest._replace(spec=spec)
        known(content, ("apiVersion", "kind", "metadata", *own), f"{place} ({kind} {name})")
    return manifest
