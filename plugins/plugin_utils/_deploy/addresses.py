# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses in the facts of a host."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping
from typing import Any


def default_address(variables: Mapping[str, Any]) -> str:
    """Return the address of the default route, or an empty string.

    Facts come from the host itself: a network or a template there would reach others.
    """
    facts = variables.get("ansible_facts") or {}
    for family in ("default_ipv4", "default_ipv6"):
        try:
            return str(ipaddress.ip_address(str((facts.get(family) or {}).get("address"))))
        except ValueError:
            continue
    return ""
