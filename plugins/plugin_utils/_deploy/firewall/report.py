# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Report the ports that the role ovn_firewall has found closed, has guarded, or has left open."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.remotes import ADMITTING_VARIABLES
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.firewall.guard import Peer

_SHOWN = 10  # addresses


def firewall_report(
    hosts: Iterable[str],
    guards: Mapping[str, Mapping[str, Any]],
    listed: Mapping[str, Sequence[str]],
    *,
    firewalls: Optional[Mapping[str, Mapping[str, Any]]] = None,
    unknown: Sequence[str] = (),
) -> dict[str, list[Any]]:
    """Return notes about the results of the firewall and port guard tasks. Each can have been skipped.

    :param listed: the values of `ovn_firewall_clients` and `ovn_firewall_sites`, by their last word.
    :param unknown: the hosts for which no port could be opened.
    """
    notes: list[str] = []
    warnings: list[Diagnostic] = []
    spared: set[Peer] = set()
    for host in hosts:
        guard = guards[host]
        if guard.get("changed") and guard["ports"]:
            notes.append(" ".join(_guard_change(host, guard)))
        warnings += _kept_warnings(host, guard)
        spared.update(Peer(**peer) for peer in guard.get("spared", ()))
        if firewalls:
            notes += _firewall_notes(host, firewalls[host])
    if unknown:
        notes.append(
            f"The firewalls were not opened for {', '.join(unknown)}, whose addresses this run does not know. "
            "Run it on all hosts, without --limit or serial, or set ovn_firewall_chassis to the chassis networks."
        )
    warnings += _spared_warnings(spared, listed)
    return {"notes": notes, "warnings": warnings, "refusals": []}


def filter_extension_report(results: Sequence[Mapping[str, Any]], tolerates_errors: bool) -> dict[str, list[Any]]:
    """Warn about the database hosts whose filter lacks the hosts of this run.

    :param results: a loop of the internal_port_guard module over these hosts.
    :param tolerates_errors: whether a failed module is only a warning. The play may have no rights on these hosts.
    """
    warnings: list[Diagnostic] = []
    refusals = []
    for result in results:
        if result.get("unreachable"):
            reason = "it is unreachable"
        elif result.get("failed") and not tolerates_errors:
            refusals.append(f"{result['item']}: {result.get('msg', '')}")
            continue
        elif result.get("failed"):
            reason = result.get("msg", "").rstrip(".")
        else:
            continue
        host = result["item"]
        warnings.append(
            Diagnostic(
                "filter_not_extended",
                host,
                f"its database port filter lacks the hosts of this run: {reason}.",
                f"Correct this, and run the playbook again, including {host}.",
            )
        )
    return {"warnings": warnings, "refusals": refusals}


def _spared_warnings(spared: Iterable[Peer], listed: Mapping[str, Sequence[str]]) -> Iterator[Diagnostic]:
    by_list: dict[str, set[str]] = {}
    for peer in spared:
        by_list.setdefault(ADMITTING_VARIABLES.get(str(peer.port), ""), set()).add(peer.address)
    for name, addresses in sorted(by_list.items()):
        problem = f"The database port filter admits {', '.join(sorted(addresses))} only because of an open connection."
        if name:
            line = f"{name}: {json.dumps([*listed[name.removeprefix('ovn_firewall_')], *sorted(addresses)])}"
            remedy = f"If these hosts need the databases, set this in the inventory: {line}"
        else:
            remedy = "They use the Raft ports, so add them to the inventory or remove them from the cluster."
        yield Diagnostic("filter_admits_more", "", problem, remedy)


def _kept_warnings(host: str, guard: Mapping[str, Any]) -> Iterator[Diagnostic]:
    if guard.get("kept"):
        yield Diagnostic(
            "filter_admits_more",
            host,
            f"still admits {few(guard['kept'], _SHOWN)} to its databases, although the settings of this play do not.",
            "Run the ovn_firewall role to remove the rules. If the access is intended, set ovn_firewall_clients "
            "in the inventory.",
        )


def _firewall_notes(host: str, firewall: Mapping[str, Any]) -> Iterator[str]:
    if firewall.get("closed") and not firewall["changed"]:
        yield (
            f"{firewall['firewall']} is active on {host} and blocks {'; '.join(firewall['closed'])}. "
            "Open these ports, or set ovn_manage_firewall: true."
        )


def _guard_change(host: str, guard: Mapping[str, Any]) -> Iterator[str]:
    closed = guard["closed"]
    others = [port for port in guard["ports"] if port not in closed]
    if closed:
        yield f"{host} admits only listed hosts to the ports {', '.join(map(str, closed))}."
    if others:
        yield f"{host} refuses only the chassis at the ports {', '.join(map(str, others))}."
    if others and guard["added"]:
        yield f"New addresses: {few(guard['added'], _SHOWN)}."
    if others and guard["removed"]:
        yield f"No longer refused: {few(guard['removed'], _SHOWN)}."
    if guard["refused"]:
        yield f"This ends the connections of {', '.join(guard['refused'])}."
    yield "If another host needs the databases, for instance for Incus, add it to the ovn_clients group."
