# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Report the ports that the role ovn_firewall has found closed, has guarded, or has left open."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few

_SHOWN = 10  # addresses


def firewall_report(
    hosts: Iterable[str],
    guards: Mapping[str, Mapping[str, Any]],
    packages: Mapping[str, Mapping[str, Any]],
    check_mode: bool,
    *,
    firewalls: Optional[Mapping[str, Mapping[str, Any]]] = None,
    unknown: Sequence[str] = (),
    unfiltered: Sequence[str] = (),
) -> dict[str, list[Any]]:
    """Return notes about the results of the firewall, port guard and package tasks. Each can have been skipped.

    :param unknown: the hosts for which no port could be opened.
    :param unfiltered: the hosts whose databases were running without a filter, and still are.
    """
    notes: list[str] = []
    warnings: list[Diagnostic] = []
    for host in hosts:
        would_install = check_mode and packages[host].get("changed", False)
        notes += _guard_notes(host, guards[host], would_install)
        warnings += _kept_warnings(host, guards[host])
        if firewalls:
            notes += _firewall_notes(host, firewalls[host])
    if unknown:
        notes.append(
            f"The firewalls were not opened for {', '.join(unknown)}, whose addresses this run does not know. "
            "Run it on all hosts, without --limit or serial, or set ovn_firewall_chassis to the chassis networks."
        )
    warnings += _unfiltered_warnings(unfiltered)
    return {"notes": notes, "warnings": warnings, "refusals": []}


def filter_extension_report(
    results: Sequence[Mapping[str, Any]], tolerates_errors: bool, expects_filters: bool = False
) -> dict[str, list[Any]]:
    """Warn about the database hosts that could not block the chassis of this run.

    :param results: a loop of the internal_port_guard module over these hosts.
    :param tolerates_errors: whether a failed module is only a warning. The play may have no rights on these hosts.
    :param expects_filters: whether the databases must be running by now, so that a missing filter is a risk.
    """
    warnings: list[Diagnostic] = []
    if expects_filters:
        warnings += _unfiltered_warnings([result["item"] for result in results if result.get("had_rules") is False])
    refusals = []
    for result in results:
        if result.get("unreachable"):
            reason = "it is unreachable"
        elif result.get("failed") and not tolerates_errors:
            refusals.append(f"{result['item']}: {result.get('msg', '')}")
            continue
        elif result.get("failed"):
            reason = result.get("msg", "").rstrip(".")
        elif result.get("unsupported"):
            reason = result["unsupported"]
        else:
            continue
        host = result["item"]
        warnings.append(
            Diagnostic(
                "filter_not_extended",
                host,
                f"may not refuse the chassis of this run at its databases: {reason}.",
                f"Correct this, and run the playbook again, including {host}.",
            )
        )
    return {"warnings": warnings, "refusals": refusals}


def _unfiltered_warnings(hosts: Sequence[str]) -> Iterator[Diagnostic]:
    if hosts:
        yield Diagnostic(
            "database_ports_unfiltered",
            "",
            f"Any chassis can write the whole Southbound, because the database ports of {few(sorted(hosts))} "
            "have no filter.",
            "Add chassis that need these ports, such as Incus hosts, to the ovn_clients group. Then run the "
            "ovn_firewall role once on all hosts. To do without a filter, set ovn_firewall_refuse: nobody.",
        )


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


def _guard_notes(host: str, guard: Mapping[str, Any], would_install: bool) -> Iterator[str]:
    if guard.get("changed") and guard["ports"]:
        yield " ".join(_guard_change(host, guard))
    if guard.get("spared"):
        yield (
            f"{host} is still open to everybody for {', '.join(guard['spared'])}: this host is connected, but not "
            "listed. Add it to ovn_firewall_clients, or end its connection, and run this playbook again."
        )
    if guard.get("unsupported") and not would_install:
        yield (
            f"Any chassis can write the databases of {host}, because this host cannot refuse it: "
            f"{guard['unsupported']}. Install nftables, or admit only the hosts that need the databases in another "
            "firewall: docs/guides/deploy.md in the directory of the collection lists them."
        )


def _guard_change(host: str, guard: Mapping[str, Any]) -> Iterator[str]:
    ports = ", ".join(map(str, guard["ports"]))
    closed = ", ".join(map(str, guard["closed"]))
    if closed:
        yield f"{host} refuses chassis at the ports {ports}, and at {closed} everybody who is not listed."
    else:
        yield f"{host} refuses chassis at the ports {ports}."
    if guard["added"]:
        yield f"New addresses: {few(guard['added'], _SHOWN)}."
    if guard["removed"]:
        yield f"No longer refused: {few(guard['removed'], _SHOWN)}."
    if guard["refused"]:
        yield f"This ends the connections of {', '.join(guard['refused'])}."
    yield "If one of these hosts has to reach the databases, for instance for Incus, add it to the group ovn_clients."
