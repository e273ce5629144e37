# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan which members change between plain TCP and TLS. Pure.

A Raft address contains the protocol, and a member cannot change its address. So each member leaves and joins again, one
at a time.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.addresses import split_remote

from .recovery import serves


def convert(database: str, addresses: Mapping[str, str], seen: Mapping[str, Mapping[str, Any]]) -> dict[str, list[str]]:
    """Compare the Raft addresses of the members with the inventory.

    addresses: the wanted Raft address of every host.
    seen: what internal_ovsdb_member_info found on each of them that this run reaches.
    """
    result: dict[str, list[str]] = {"moves": [], "refusals": []}
    members = {host: member for host, member in seen.items() if member["storage"] == "clustered"}
    for host, member in members.items():
        if member["address"] == addresses[host]:
            continue
        result["moves"].append(host)
        if split_remote(member["address"]) != split_remote(addresses[host]):
            result["refusals"].append(
                f"{database}: the member on {host} has the address {member['address']}, but the inventory has "
                f"{addresses[host]}. A conversion changes only the protocol. Correct ovn_address, "
                f"or run northbound.ovn.replace_member with ovn_host={host}."
            )
    if not result["moves"]:
        return result
    # A host whose member left in an interrupted run joins again in its turn.
    result["moves"] += [host for host in addresses if host not in members]
    away = [host for host in addresses if host not in seen or (host in members and not serves(members[host]))]
    if away:
        result["refusals"].append(
            f"{database}: no member in contact with the others found on {', '.join(away)}. "
            "Members leave only if all others are running."
        )
    return result


def client_protocols(member: Mapping[str, Any]) -> set[str]:
    """Return `ssl`, `tcp` or both, if a server accepts them from its clients."""
    return {target[1:4] for listener in member.get("listeners") or () for target in listener["targets"]}
