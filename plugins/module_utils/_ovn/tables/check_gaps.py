# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the health checks of a load balancer lack."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Optional

from .backends import canonical_vip, mapping_keys


class CheckGap(NamedTuple):
    """A backend of a checked virtual address that `ip_port_mappings` lacks. OVN sends it no connections.

    :param backend: the missing key; `None` if `vips` lacks the virtual address itself.
    """

    vip: str
    backend: Optional[str]


def check_gaps(balancer: Mapping[str, Any], checked: Iterable[str]) -> list[CheckGap]:
    """Return the gaps of a load balancer, from its native values and the virtual addresses of its health checks."""
    checked_vips = sorted(set(map(canonical_vip, checked)))
    if not checked_vips:
        return []
    vips = {canonical_vip(vip): backends for vip, backends in balancer["vips"].items()}
    ignores_checks = balancer["protocol"] == "sctp" or balancer["options"].get("template") == "true"
    gaps = []
    for vip in checked_vips:
        if vip not in vips:
            gaps.append(CheckGap(vip, None))
        elif not ignores_checks:
            gaps += [CheckGap(vip, key) for key in mapping_keys(vips[vip]) if key not in balancer["ip_port_mappings"]]
    return gaps
