# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask some chassis whether a new next hop answers, and the one that it replaces. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import HopQuery, HopReply
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import NextHop
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.chassis.settings import chassis_names

from .site import ModuleResult

_IF_SILENT = "check the address and the VLAN, unless that router does not exist yet"


class HopVerdicts(NamedTuple):
    """The lines about uplinks that would go dead, the warnings about other silent next hops, and the other lines."""

    dead: list[str]
    warnings: list[Diagnostic]
    notes: list[str]


def probes(
    hops: Sequence[NextHop], hosts: Sequence[str], hostvars: Mapping[str, Any], is_check: bool
) -> Iterator[dict[str, Any]]:
    """Return each of the hosts that is to be asked, with its queries."""
    if not hops:
        return
    for host, chassis in zip(hosts, chassis_names(hosts, hostvars)):
        queries = {}
        for hop in hops:
            if chassis in hop.chassis:
                queries.update({query.key: query._asdict() for query in _queries(hop, is_check)})
        if queries:
            yield {"host": host, "queries": list(queries.values())}


def _queries(hop: NextHop, is_check: bool) -> list[HopQuery]:
    """A check must not teach the neighbors an address that the router does not have yet."""
    new = hop.new
    if hop.old is None:
        return [HopQuery(new.network, new.vlan, new.address)]
    old = hop.old
    if is_check and (old.network, old.vlan, old.router_ip) != (new.network, new.vlan, new.router_ip):
        return [old, HopQuery(new.network, new.vlan, new.address)]
    return [old, new]


def judge_next_hops(hops: Sequence[NextHop], results: Sequence[ModuleResult]) -> HopVerdicts:
    """An uplink would go dead if its old next hop answers, and its new one ignores the same requests.

    :param results: those of the `internal_host_info` module on the chassis.
    """
    verdicts = HopVerdicts([], [], [])
    answering = []
    untested = []
    for hop in hops:
        owner = hop.owner
        new = _described(hop.new)
        replies = _replies(hop.new, results)
        old_answers = [reply for reply in _replies(hop.old, results) if reply.macs] if hop.old else []
        if any(reply.macs for reply in replies):
            answering.append(f"{new} for {owner}")
        elif not hop.is_unmapped and not _is_silent(replies, old_answers):
            untested.append(hop)
        elif hop.old and old_answers and hop.is_uplink:
            verdicts.dead.append(f"{owner}: the next hop {new} does not answer, but {_described(hop.old)} does.")
        else:
            verdicts.warnings.append(
                Diagnostic("next_hop_silent", owner, f"the next hop {new} does not answer", _IF_SILENT)
            )
    if answering:
        verdicts.notes.append(f"These next hops answer: {few(answering)}.")
    verdicts.notes.extend(untested_lines(untested))
    return verdicts


def untested_lines(hops: Sequence[NextHop]) -> list[str]:
    """Name the next hops about which a run knows nothing."""
    names = [f"{_described(hop.new)} for {hop.owner}" for hop in hops]
    return [f"Not tested in this run: the next hop {few(names)}."] if names else []


def _is_silent(replies: Sequence[HopReply], old_answers: Sequence[HopReply]) -> bool:
    """Whether a next hop has ignored the kind of request that the old one needed."""
    needs_router = bool(old_answers) and all(reply.asked_as_router for reply in old_answers)
    for reply in replies:
        was_asked = reply.asked_as_router or (reply.interfaces and not needs_router)
        if was_asked and not reply.obstacle:
            return True
    return False


def _replies(query: HopQuery, results: Sequence[ModuleResult]) -> list[HopReply]:
    key = query.key
    found = []
    for result in results:
        replies = result.get("observed", {}).get("uplinks", {}).get("replies", {})
        if key in replies:
            found.append(HopReply(**replies[key]))
    return found


def _described(hop: HopQuery) -> str:
    return f"{hop.address} in VLAN {hop.vlan} of {hop.network}" if hop.vlan else f"{hop.address} in {hop.network}"
