# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a port's stored `port_security` if it permits the same addresses in another order or spelling. Pure."""

from __future__ import annotations

from ...._base.addresses import without_host_prefix
from ...._ovn.network.rows import PORTS
from ...._ovn.network.stored import StoredNetwork
from .document import SourcedDocument


def keep_port_security(rows: SourcedDocument, stored: StoredNetwork) -> None:
    """Replace each generated value with the stored one that means the same."""
    for switch in rows.generated(rows.document.get("logical_switches")):
        for port in rows.generated(switch["ports"]):
            old = stored.rows.named(PORTS, port["name"])
            if old is None or rows.additions_to(port):
                continue
            if _is_respelled(old.values["port_security"], port.get("port_security", [])):
                port["port_security"] = list(old.values["port_security"])


def _is_respelled(old: list[str], new: list[str]) -> bool:
    if len(old) != 1 or len(new) != 1 or old == new:
        return False
    return _meaning(old[0]) == _meaning(new[0])


def _meaning(entry: str) -> set[str]:
    """Return the words of an entry, with bare addresses instead of /32 and /128."""
    return set(map(without_host_prefix, entry.split()))
