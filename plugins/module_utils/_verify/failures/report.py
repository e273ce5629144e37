# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test in a twin which services of a network a single failure takes down, and report it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Optional

from ..._base.errors import InvalidValue, NotFound, few
from ..._base.program.daemons import Daemons
from ..._ovn.graph.ports import Network
from ..copy.conversation import ConversationResult
from ..copy.hosts import Population
from ..copy.network_copy import NetworkCopy
from ..copy.placement import SiteBindings, gateway_chassis, layout, witnesses, workload_homes
from ..copy.site import CompiledSite
from ..reachability.explanation import Explainer
from ..reachability.in_copy import claim
from ..reachability.observation import observation
from ..reachability.outcomes import Simulation, combine
from ..trace.verdict import UNKNOWN
from .failure_test import RETURN, Failure, FailureTest, ServiceState
from .gateway_services import GatewayService, GatewayServices

_LISTED = 20  # names in an error


@dataclass(frozen=True)
class FailureScope:
    """What to test.

    :param only: routers, addresses and workloads whose services to test; all if it is empty.
    :param chassis: those that fail; all gateways if it is empty.
    :param limit: the greatest number of services.
    :param patience: the seconds after which a service that does not answer has ended.
    """

    only: Collection[str]
    chassis: Collection[str]
    limit: int
    patience: float


@dataclass
class FailureReport:
    """The results.

    :param before: what answers, and what does not, before anything fails.
    :param left_out: the number of services above the limit.
    :param untested: failures for which there was no time.
    """

    before: list[ServiceState]
    left_out: int = 0
    after: dict[Failure, list[ServiceState]] = field(default_factory=dict)
    untested: list[Failure] = field(default_factory=list)


def run_failure_test(
    daemons: Daemons,
    programs: Mapping[str, str],
    schema: str,
    databases: CompiledSite,
    site: Optional[SiteBindings],
    scope: FailureScope,
) -> FailureReport:
    """Let the gateways of a network fail, one at a time.

    :param databases: those of the network, which ovn-northd has compiled.
    :param site: where ports are in the running site, if there is one.
    """
    with (
        closing(databases.client("OVN_Northbound")) as northbound,
        closing(databases.client("OVN_Southbound")) as southbound,
    ):
        network = Network(southbound, northbound)
        gateways, homes = gateway_chassis(southbound, network, site), workload_homes(southbound, network, site)
        _check(scope.chassis, gateways, "chassis", "gateway chassis")
        finder = GatewayServices(northbound, southbound, network, homes, gateways)
        found = finder.find()
        if not found or not gateways:
            raise NotFound(
                "the network has no gateway chassis, or no router with a port in a physical network, "
                "so there is nothing to test"
            )
        _check(
            scope.only,
            {name for service in found for name in service.names},
            "only",
            "router, address or workload with a service",
        )
        found = [service for service in found if not scope.only or service.names & {*scope.only}]
        services = found[: scope.limit]
        silent = [service for service in services if service.workloads and not homes.keys() & service.workloads]
        asked = [service for service in services if service not in silent]
        needed = [
            name
            for service in asked
            for one in (service, *service.substitutes)
            for name in one.workloads
            if name in homes
        ]
        places = layout(southbound, network, [*needed, *witnesses(network, homes, gateways)], site, gateways=gateways)
        with closing(NetworkCopy(daemons, programs, schema, databases, places)) as twin:
            if claim(twin, network, places):
                network = Network(southbound, northbound)
            hosts = Population(northbound, network, places, []).hosts()
            test = FailureTest(
                twin,
                southbound,
                places,
                hosts,
                homes,
                finder.addresses,
                finder.far,
                scope.patience,
                site.inside if site else (),
            )
            off = [ServiceState(service, reason="bound to no chassis") for service in silent]
            judge = partial(_without_answer, Explainer(southbound, network, site is not None), network)
            report = FailureReport([*test.begin(asked, judge), *off], len(found) - len(services))
            networks = {place.name: place.networks for place in places.chassis}
            for chassis in (scope.chassis or gateways) if any(outcome.answers for outcome in report.before) else ():
                for failure in (Failure(chassis), *(Failure(chassis, name) for name in networks[chassis])):
                    if daemons.left < scope.patience + RETURN:
                        report.untested.append(failure)
                    else:
                        report.after[failure] = test.test(failure)
            return report


def _without_answer(
    explainer: Explainer, network: Network, service: GatewayService, answer: ConversationResult
) -> ServiceState:
    """Return what stops the packets of a service while nothing has failed, or that this is unknown."""
    seen = observation(network, answer, is_unused=not service.workloads)
    (outcome,) = combine(network, Simulation(), [seen])
    outcome = explainer.allow_for_learning(outcome)
    explainer.read([outcome], [])
    reason = explainer.explain(outcome).text
    return ServiceState(service, reason=reason, is_unknown=outcome.verdict.verdict == UNKNOWN)


def as_data(report: FailureReport) -> dict[str, Any]:
    """Return the result of the module."""
    failures = [
        {
            "name": _title(failure),
            **failure._asdict(),
            "ended": [outcome.service.title for outcome in outcomes if not outcome.answers],
            "services": [*map(_entry, outcomes)],
        }
        for failure, outcomes in report.after.items()
    ]
    return {
        "summary": _lines(report),
        "services": [*map(_entry, report.before)],
        "failures": failures,
        "left_out": report.left_out,
        "untested": [*map(_title, report.untested)],
    }


def problems(report: FailureReport, fail_on: Collection[str], allowed: Collection[str]) -> list[str]:
    """Return why the test has failed.

    :param fail_on: `chassis` and `network` for failures that take a service down, and `silent` for services that never
        answer.
    :param allowed: routers, addresses and workloads whose services may go down.
    """
    found = {
        _title(failure): outcomes
        for failure, outcomes in report.after.items()
        if ("network" if failure.network else "chassis") in fail_on
    }
    found |= {"no failure": report.before} if "silent" in fail_on else {}
    ended = {
        name: [one.service.title for one in outcomes if not one.answers and not one.service.names & {*allowed}]
        for name, outcomes in found.items()
    }
    if fail_on and not any(outcome.answers for outcome in report.before):
        return ["no service answers, even without a failure, so nothing was tested"]
    untested = (
        ["the time ran out before all failures were tested; raise timeout, or select some with chassis"]
        if report.untested
        else []
    )
    unknown = (
        [one.service.title for one in report.before if one.is_unknown and not one.service.names & {*allowed}]
        if fail_on
        else []
    )
    untested += (
        [f"not tested, since it is unknown why they do not answer in the copy: {few(unknown)}"] if unknown else []
    )
    return untested + [
        f"{name}: {len(services)} services are down and not listed in allowed"
        for name, services in ended.items()
        if services
    ]


def _entry(outcome: ServiceState) -> dict[str, Any]:
    """Return an outcome as data."""
    service = outcome.service
    return {
        "name": service.title,
        "kind": service.kind,
        "router": service.router,
        "address": service.address,
        "workloads": [*service.workloads],
        "answers": outcome.answers,
        "seconds": outcome.seconds if outcome.answers else None,
        "gateway": outcome.gateway,
        "reason": outcome.reason,
    }


def _title(failure: Failure) -> str:
    """Return the name of a failure."""
    return f"{failure.chassis} loses {failure.network}" if failure.network else f"{failure.chassis} fails"


def _lines(report: FailureReport) -> list[str]:
    """Return the results for people."""
    working = [outcome for outcome in report.before if outcome.answers]
    ending = [failure for failure, outcomes in report.after.items() if not all(outcome.answers for outcome in outcomes)]
    found = [f"{len(working)} services answer. {len(ending)} of {len(report.after)} failures take some of them down."]
    harmless = list[str]()
    for failure, outcomes in report.after.items():
        ended, moved = [one for one in outcomes if not one.answers], defaultdict[Optional[str], list[float]](list)
        for one in outcomes:
            if one.answers and one.seconds:
                moved[one.gateway].append(one.seconds)
        parts = [f"{len(ended)} down"] if ended else []
        parts += [
            f"{len(seconds)} continue through {gateway} after {max(seconds)} seconds"
            for gateway, seconds in moved.items()
        ]
        found += (
            [
                f"{_title(failure)}: {', '.join(parts)}",
                *_reasons([one for one in outcomes if one.reason or not one.answers]),
            ]
            if parts
            else []
        )
        harmless += [] if parts else [_title(failure)]
    found += [f"no interruption: {', '.join(harmless)}"] if harmless else []
    silent = [outcome for outcome in report.before if not outcome.answers]
    found += [f"never answer: {len(silent)}", *_reasons(silent)] if silent else []
    found += (
        [f"{report.left_out} more services were not tested; raise limit, or select some with only"]
        if report.left_out
        else []
    )
    return (
        [*found, f"not tested for lack of time: {', '.join(map(_title, report.untested))}; raise timeout"]
        if report.untested
        else found
    )


def _reasons(outcomes: Sequence[ServiceState]) -> list[str]:
    """Return a line for each reason, with the services."""
    names = defaultdict[str, list[str]](list)
    for outcome in outcomes:
        names[outcome.reason].append(outcome.service.title)
    return [f"  {few(some)}: {reason}" for reason, some in names.items()]


def _check(names: Collection[str], known: Collection[str], option: str, what: str) -> None:
    for name in names:
        if name not in known:
            more = ", ..." if len(known) > _LISTED else ""
            raise InvalidValue(
                f"{name} is not a {what}",
                option=option,
                remedy=f"use one of {', '.join(sorted(known)[:_LISTED])}{more}",
                object=name,
            )
