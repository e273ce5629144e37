# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize network policies among the objects that the filter does not support. Pure.

Skipping such an object would leave its workloads open. Most other objects of a repository, including policies such as
a PodSecurityPolicy, do not filter traffic.
"""

from __future__ import annotations

import difflib
from collections.abc import Mapping
from typing import Any

_KINDS = ("networkpolicy", "egressfirewall")  # to recognize typos
_SIMILAR = 0.85
# Parts of the names of kinds that filter traffic, in any API group.
_FILTERING = (
    "networkpolic",
    "netpol",
    "firewall",
    "securitygroup",
    "authorizationpolic",
    "serverauthorization",
    "serviceintentions",
    "trafficpermission",
)
# Parts of the names of API groups whose policies are about the network.
_NETWORK_GROUPS = ("network", "antrea", "calico", "cilium", "cni.", "istio", "linkerd", "nsx.", "ovn.")
_GATEWAY_API = "gateway.networking."  # its policies configure proxies
_RULES = ("ingress", "egress")


def is_network_policy(content: Mapping[Any, Any]) -> bool:
    """Whether the kind, the API group or the fields of an object show that it filters traffic."""
    kind = str(content.get("kind")).lower()
    group = str(content.get("apiVersion")).rpartition("/")[0]
    spec = content.get("spec")
    if not isinstance(spec, Mapping):
        spec = {}
    has_rules = any(key in spec for key in _RULES)

    if any(part in kind for part in _FILTERING) or difflib.get_close_matches(kind, _KINDS, 1, _SIMILAR):
        return True
    if "policyTypes" in spec or (has_rules and "podSelector" in spec):
        return True
    if "polic" not in kind or group.startswith(_GATEWAY_API):
        return False
    return has_rules or any(part in group for part in _NETWORK_GROUPS)


def key_with_policies(content: Mapping[Any, Any]) -> Any:
    """Return the key under which an object lists network policies, as a Template does; `None` if there is none."""
    for key, value in content.items():
        if not isinstance(value, list):
            continue
        for item in value:
            if isinstance(item, Mapping) and "metadata" in item and is_network_policy(item):
                return key
    return None
