# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask the gateway chassis whether the old and the new next hop of a changed uplink answer. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import HopQuery, HopReply
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.chassis.settings import chassis_names
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import playbook_command

from .site import Result


class UplinkVerdicts(NamedTuple):
    """The lines about uplinks that have gone dead, and about the others."""

    dead: list[str]
    notes: list[str]


def probes(uplinks: Sequence[Result], hosts: Sequence[str], hostvars: Mapping[str, Any]) -> Iterator[Result]:
    """Return each gateway chassis among some hosts, with its queries."""
    if not uplinks:
        return
    for host, chassis in zip(hosts, chassis_names(hosts, hostvars)):
        queries = {}
        for uplink, age in product(uplinks, ("old", "new")):
            if chassis in uplink["chassis"]:
                queries[HopQuery(**uplink[age]).key] = uplink[age]
        if queries:
            yield {"host": host, "queries": list(queries.values())}


def judge_uplinks(uplinks: Sequence[Result], results: Sequence[Result]) -> UplinkVerdicts:
    """An uplink has gone dead if its old next hop answers, and its new one is certainly silent.

    :param results: those of the `health_info` module on the gateway chassis.
    """
    verdicts = UplinkVerdicts([], [])
    for uplink in uplinks:
        old = HopQuery(**uplink["old"])
        new = HopQuery(**uplink["new"])
        replies = list(_replies(new, results))
        subject = f"{uplink['owner']}: the next hop {_described(new)}"
        is_silent = uplink["is_unmapped"] or any(map(_was_asked, replies))

        if any(reply.macs for reply in replies):
            verdicts.notes.append(f"{subject} answers.")
        elif is_silent and any(reply.macs for reply in _replies(old, results)):
            verdicts.dead.append(f"{subject} does not answer, but {_described(old)} does.")
        else:
            problem = "does not answer, and neither does the old one" if is_silent else "could not be tested"
            verdicts.notes.append(f"{subject} {problem}. Run: {playbook_command('health')}")
    return verdicts


def untested_lines(uplinks: Sequence[Result]) -> list[str]:
    """Name the next hops that a run does not probe."""
    hops = [f"{_described(HopQuery(**uplink['new']))} for {uplink['owner']}" for uplink in uplinks]
    return [f"Not tested in this run: the next hop {', '.join(hops)}."] if hops else []


def _was_asked(reply: HopReply) -> bool:
    return bool(reply.interfaces or reply.asked_as_router) and not reply.obstacle


def _replies(query: HopQuery, results: Sequence[Result]) -> Iterator[HopReply]:
    for result in results:
        replies = result.get("observed", {}).get("uplinks", {}).get("replies", {})
        if query.key in replies:
            yield HopReply(**replies[query.key])


def _described(hop: HopQuery) -> str:
    return f"{hop.address} in VLAN {hop.vlan} of {hop.network}" if hop.vlan else f"{hop.address} in {hop.network}"
