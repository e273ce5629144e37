# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell what the uplinks of a chassis need on its host."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis import uplinks


def uplink_needs(mappings: Any) -> dict[str, Any]:
    """Return whether bridge mappings need the `service` ovn-uplinks, and their `packages` and `interfaces`.

    Malformed mappings are left to the plan of the chassis, which refuses them with a remedy.
    """
    if not isinstance(mappings, Sequence):
        mappings = []
    needs_service = False
    packages: set[str] = set()
    interfaces = []
    for mapping in mappings:
        if not isinstance(mapping, Mapping):
            continue
        kind = uplinks.kind_of(mapping)
        if isinstance(kind, uplinks.PairedKind):
            needs_service = True
        packages.update(kind.packages)
        interfaces += uplinks.INTERFACES.names(mapping)
    return {"service": needs_service, "packages": sorted(packages), "interfaces": interfaces}
