# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The test of the uplinks before a drain: its hosts, and its answer."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Terminal, run_lines
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.chassis.settings import chassis_names
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.query_results import (
    ChassisRegistry,
    parse_next_hops,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.takeover import (
    GatewayUplinks,
    Takeover,
    takeovers,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.task_results import observations_in
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import playbook_command, run_options

Groups = Mapping[str, Sequence[str]]


def takeover_hosts(drained: Sequence[str], hostvars: Mapping[str, Any], groups: Groups) -> list[str]:
    """Return the hosts between which a drain of these chassis moves gateways."""
    hosts: set[str] = set()
    for move in _moves(drained, hostvars, groups):
        hosts.update((move.present.host, move.successor.host))
    return sorted(hosts.intersection(groups.get("ovn_chassis", ())))


def takeover_answer(
    drained: Sequence[str], hostvars: Mapping[str, Any], groups: Groups, pattern: str
) -> dict[str, Any]:
    """Return the refusal of a drain, with a `failure`, or else the lines about what is unknown.

    :param pattern: the value of ovn_host.
    """
    moves = _moves(drained, hostvars, groups)
    stale = {gateway.host for move in moves for gateway in (move.present, move.successor) if gateway.keeps_old_flows}
    if stale:
        failure = f"{few(sorted(stale))} has no connection to the Southbound, and would keep using the old gateway."
        return _refusal(pattern, failure, [f"Find the cause: {playbook_command('health')}"])

    terminal = Terminal(run_options=run_options())
    routers = set()
    reasons = []
    for move in moves:
        if fault := move.fault():
            host = move.successor.host
            routers.add(move.hops[0].router)
            reasons.append(f"PROBLEM  {host}: {fault.text} {fault.seen} {fault.remedy}")
            reasons += run_lines([command.at(host) for command in fault.commands], terminal)
    if not reasons:
        unknown = sorted({move.successor.host for move in moves if not move.works})
        return {"lines": [f"It is unknown whether the uplink of {host} works." for host in unknown]}

    failure = f"{few(sorted(routers))} would move to a gateway without a working uplink."
    return _refusal(pattern, failure, reasons)


def _refusal(pattern: str, failure: str, reasons: Sequence[str]) -> dict[str, Any]:
    forced = playbook_command("drain_chassis", *extra_vars(ovn_host=pattern, ovn_drain_chassis_unchecked="true"))
    verdict = f"{pattern}: not drained, and nothing was changed. {failure}"
    return {"failure": failure, "lines": [verdict, *dict.fromkeys(reasons), f"To drain it anyway: {forced}"]}


def _moves(drained: Sequence[str], hostvars: Mapping[str, Any], groups: Groups) -> list[Takeover]:
    """Return the moves; none if the databases were not read."""
    databases = {}
    for central in groups.get("ovn_central", ()):
        databases.update(observations_in(hostvars[central], ["gateways"]))
    if "hops" not in databases.get("hops", {}):
        return []
    hosts = groups.get("ovn_chassis", ())
    host_of_chassis = dict(zip(chassis_names(hosts, hostvars), hosts))
    gateways = []
    for chassis in ChassisRegistry.parse(databases["chassis"]).own_chassis:
        if not chassis.gateways:
            continue
        host = host_of_chassis.get(chassis.name)
        observed = observations_in(hostvars[host], ["takeover"]) if host else {}
        gateways.append(GatewayUplinks(chassis, host or chassis.name, observed))
    return list(takeovers(gateways, parse_next_hops(databases["hops"]), drained))
