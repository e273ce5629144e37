# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the connections that are worth testing in a site."""

from __future__ import annotations

import random
from collections.abc import Collection, Iterable
from contextlib import suppress
from typing import NamedTuple

from ansible_collections.northbound.ovn.tests.support.meaning.connections import SAMPLE_SERVICES, all_connections
from ansible_collections.northbound.ovn.tests.support.meaning.model import Connection, NotStated, Outcome, Site, View


class Case(NamedTuple):
    """A connection for which the model has an outcome."""

    connection: Connection
    outcome: Outcome


def stated_cases(site: Site, on_gateway: Collection[str]) -> list[Case]:
    """Return all cases of a site.

    :param on_gateway: the workloads that run on the gateway chassis.
    """
    cases = []
    for connection in all_connections(site, SAMPLE_SERVICES):
        with suppress(NotStated):
            outcome = site.outcome(connection)
            if not _has_known_problem(site, connection, on_gateway):
                cases.append(Case(connection, outcome))
    return cases


def sample(site: Site, cases: Iterable[Case], chance: random.Random, count: int) -> list[Case]:
    """Choose as many cases of each kind as of any other, so that rare kinds are tested too."""
    kinds: dict[tuple[object, ...], list[Case]] = {}
    for case in cases:
        kinds.setdefault(_kind_of(site, *case), []).append(case)
    ranked = []
    for alike in kinds.values():
        chance.shuffle(alike)
        ranked += [(position + chance.random(), case) for position, case in enumerate(alike[:count])]
    return [case for _rank, case in sorted(ranked, key=lambda pair: pair[0])[:count]]


def _has_known_problem(site: Site, connection: Connection, on_gateway: Collection[str]) -> bool:
    """Whether one floating IP connects to another on the gateway chassis, which the userspace datapath drops."""
    sender, source, destination, _service = connection
    if site.release < "25.03" or not sender or source.version not in sender.floating:
        return False
    return any(destination in workload.floating.values() for workload in site.workloads if workload.name in on_gateway)


def _kind_of(site: Site, connection: Connection, outcome: Outcome) -> tuple[object, ...]:
    """Rules decide whether a connection is closed. An open one also depends on NAT, and on the chassis."""
    sender, source, destination, service = connection
    if sender and not sender.may_use(source):
        return ("forged",)
    networks = site.networks.values()
    is_balanced = any((destination, service) in network.listeners for network in networks)
    is_public = any(destination in network.public_addresses for network in networks)
    receivers = [*filter(None, site.outcomes(connection))]
    is_within_network = bool(sender and receivers) and sender.network is receivers[0].network
    kind = (outcome, sender and source in sender.own.values(), is_within_network, is_balanced, is_public)
    if outcome is Outcome.CLOSED:
        return (*kind, bool(receivers), _why_closed(site, connection))
    if is_within_network and not is_public and not is_balanced:
        return (*kind, destination in receivers[0].own.values())
    ends = [end for end in (sender, *receivers[:1]) if end]
    return (*kind, *((end.subnet.outside[source.version], source.version in end.floating) for end in ends))


def _why_closed(site: Site, connection: Connection) -> tuple[bool, ...]:
    """Return for each end whether its rules stop the request, whether a deny rule does, and an exception."""
    reasons: list[bool] = []
    for route in site.routes(connection)[:1]:
        for end, is_ingress, view in (
            (connection.sender, False, route.at_sender),
            (route.receiver, True, route.at_receiver),
        ):
            reasons.append(bool(end) and site.passes(end, is_ingress, view) is Outcome.CLOSED)
            reasons.append(bool(end) and site.is_denied(end, is_ingress, view))
            reasons.append(bool(end) and bool(site.allow_rules(end, is_ingress, View(view.seen))))
    return tuple(reasons)
