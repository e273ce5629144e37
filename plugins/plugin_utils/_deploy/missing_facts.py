# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the facts that the roles need and that the play has not gathered."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import (
    SERVER_GROUPS,
    default_address,
    host_addresses,
    stated_address,
)

_FACTS = ("os_family", "distribution", "interfaces", "all_ipv4_addresses", "default_ipv4")
_WILDCARDS = {"*", "0.0.0.0", "::"}


def missing_facts(
    facts: Mapping[str, Any], groups: Mapping[str, Sequence[str]], hostvars: Mapping[str, Any]
) -> dict[str, Any]:
    """Return whether this host lacks its `own` facts, and the `servers` whose address only a fact can provide."""
    servers = []
    for group in SERVER_GROUPS:
        for host in groups.get(group, ()):
            if host in servers or host in groups.get("ovn_unreachable", ()):
                continue
            variables = hostvars[host]
            if not stated_address(variables, "ovn_address") and not default_address(variables):
                servers.append(host)
    return {"own": any(name not in facts for name in _FACTS), "servers": servers}


def servers_elsewhere(results: Iterable[Mapping[str, Any]], hostvars: Mapping[str, Any]) -> list[str]:
    """Return a message for each running server that clients would not find at the address of its default route.

    :param results: a loop of `ss` over the servers whose facts were gathered.
    """
    messages = []
    for result in results:
        host = result["item"]
        listening = {line.split()[3].rpartition(":")[0].strip("[]") for line in result.get("stdout_lines", ())}
        if "ovn_address" in hostvars[host] or not listening or listening & _WILDCARDS:
            continue
        for address in host_addresses([host], hostvars, serving=True):
            if address not in listening:
                messages.append(
                    f"ovn_address: not set for {host}, whose servers listen at {', '.join(sorted(listening))}, but not "
                    f"at the address of its default route, {address}. Set ovn_address for {host} in the inventory."
                )
    return messages
