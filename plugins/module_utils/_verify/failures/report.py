# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test in a sandbox which services of a network a single failure takes down, and report it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Optional

from ..._base.errors import InvalidValue, NotFound
from ..._base.ovsdb.client import Client
from ..._base.program.daemons import Daemons
from ..._base.text import few
from ..._ovn.graph.omitted import read_omitted
from ..._ovn.graph.ports import Network
from ..reachability.explanation import Explainer
from ..reachability.in_sandbox import claim
from ..reachability.observation import observation
from ..reachability.outcomes import Simulation, combine
from ..sandbox.conversation import ConversationResult
from ..sandbox.hosts import Population
from ..sandbox.placement import Layout, SiteBindings, gateway_chassis, layout, witnesses, workload_homes
from ..sandbox.sandbox import Sandbox
from ..sandbox.site import CompiledSite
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

    @property
    def working(self) -> list[ServiceState]:
        """The services that answer before anything fails."""
        return [state for state in self.before if state.answers]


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
        gateways = _gateways(southbound, network, site)
        homes = workload_homes(southbound, network, site)
        _check(scope.chassis, gateways, "chassis", "gateway chassis")
        finder = GatewayServices(northbound, southbound, network, homes, gateways)
        selected = _selected(finder.find(), gateways, scope)
        services = selected[: scope.limit]
        unbound = [service for service in services if service.workloads and homes.keys().isdisjoint(service.workloads)]
        asked = [service for service in services if service not in unbound]
        needed = [*_workloads(asked, homes), *witnesses(network, homes, gateways)]
        places = layout(southbound, network, needed, site, gateways=gateways)

        with closing(Sandbox(daemons, programs, schema, databases, places)) as sandbox:
            if claim(sandbox, network, places):
                network = Network(southbound, northbound)
            test = FailureTest(
                sandbox,
                southbound,
                places,
                hosts=Population(northbound, network, places, []).hosts(),
                homes=homes,
                taken=finder.addresses,
                far=finder.far,
                patience=scope.patience,
                inside=site.inside if site else (),
            )
            judge = partial(_without_answer, Explainer(southbound, network, site is not None), network)
            before = test.begin(asked, judge)
            before += [ServiceState(service, reason="bound to no chassis") for service in unbound]
            report = FailureReport(before, left_out=len(selected) - len(services))
            if not report.working:
                return report
            for failure in _failures(scope.chassis or gateways, places):
                if daemons.left < scope.patience + RETURN:
                    report.untested.append(failure)
                else:
                    report.after[failure] = test.test(failure)
            return report


def _gateways(southbound: Client, network: Network, site: Optional[SiteBindings]) -> list[str]:
    """Return the gateway chassis. Those of the routers outside a slice count too, since workloads can run on them."""
    others = [name for name in read_omitted(network.northbound).gateways if not site or name in site.networks]
    return sorted({*gateway_chassis(southbound, network, site), *others})


def _selected(services: list[GatewayService], gateways: Collection[str], scope: FailureScope) -> list[GatewayService]:
    """Return the services that the option `only` selects."""
    if not services or not gateways:
        raise NotFound(
            "the network has no gateway chassis, or no router with a port in a physical network, "
            "so there is nothing to test"
        )
    if not scope.only:
        return services
    names: set[str] = set()
    for service in services:
        names.update(service.names)
    _check(scope.only, names, "only", "router, address or workload with a service")
    return [service for service in services if not service.names.isdisjoint(scope.only)]


def _workloads(services: Sequence[GatewayService], homes: Collection[str]) -> list[str]:
    """Return the ports that can answer for some services or their substitutes."""
    names = []
    for service in services:
        for candidate in (service, *service.substitutes):
            names += [name for name in candidate.workloads if name in homes]
    return names


def _failures(gateways: Collection[str], places: Layout) -> list[Failure]:
    """Return the failure of each chassis, followed by the loss of each of its physical networks."""
    networks = {place.name: place.networks for place in places.chassis}
    failures = []
    for chassis in gateways:
        failures.append(Failure(chassis))
        failures += [Failure(chassis, network) for network in networks[chassis]]
    return failures


def _without_answer(
    explainer: Explainer, network: Network, service: GatewayService, answer: ConversationResult
) -> ServiceState:
    """Return what stops the packets of a service while nothing has failed, or that this is unknown."""
    seen = observation(network, answer, is_unused=not service.workloads)
    (outcome,) = combine(network, Simulation(), [seen])
    outcome = explainer.allow_for_learning(outcome)
    explainer.read([outcome], [])
    reason = explainer.explain(outcome).plain_text
    return ServiceState(service, reason=reason, is_unknown=outcome.verdict.verdict == UNKNOWN)


def as_data(report: FailureReport) -> dict[str, Any]:
    """Return the result of the module."""
    failures = [_failure_entry(failure, states) for failure, states in report.after.items()]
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
    if fail_on and not report.working:
        return ["no service answers, even without a failure, so nothing was tested"]
    lines = []
    if report.untested:
        lines.append("the time ran out before all failures were tested; raise timeout, or select some with chassis")
    unknown = [state.service.title for state in _not_allowed(report.before, allowed) if state.is_unknown]
    if fail_on and unknown:
        lines.append(f"not tested, since it is unknown why they do not answer in the sandbox: {few(unknown)}")
    for title, states in _counted(report, fail_on).items():
        down = _down(_not_allowed(states, allowed))
        if down:
            lines.append(f"{title}: {len(down)} services are down and not listed in allowed")
    return lines


def _counted(report: FailureReport, fail_on: Collection[str]) -> dict[str, list[ServiceState]]:
    """Return the states of the services after each failure that `fail_on` selects, by its title."""
    counted = {}
    for failure, states in report.after.items():
        kind = "network" if failure.network else "chassis"
        if kind in fail_on:
            counted[_title(failure)] = states
    if "silent" in fail_on:
        counted["no failure"] = report.before
    return counted


def _not_allowed(states: Sequence[ServiceState], allowed: Collection[str]) -> list[ServiceState]:
    return [state for state in states if state.service.names.isdisjoint(allowed)]


def _down(states: Sequence[ServiceState]) -> list[ServiceState]:
    return [state for state in states if not state.answers]


def _failure_entry(failure: Failure, states: Sequence[ServiceState]) -> dict[str, Any]:
    return {
        "name": _title(failure),
        "chassis": failure.chassis,
        "network": failure.network,
        "ended": [state.service.title for state in _down(states)],
        "services": [_entry(state) for state in states],
    }


def _entry(state: ServiceState) -> dict[str, Any]:
    """Return the state of a service as data."""
    service = state.service
    return {
        "name": service.title,
        "kind": service.kind,
        "router": service.router,
        "address": service.address,
        "workloads": [*service.workloads],
        "answers": state.answers,
        "seconds": state.seconds if state.answers else None,
        "gateway": state.gateway,
        "reason": state.reason,
    }


def _title(failure: Failure) -> str:
    """Return the name of a failure."""
    return f"{failure.chassis} loses {failure.network}" if failure.network else f"{failure.chassis} fails"


def _lines(report: FailureReport) -> list[str]:
    """Return the results for people."""
    ending = sum(1 for states in report.after.values() if _down(states))
    lines = [f"{len(report.working)} services answer. {ending} of {len(report.after)} failures take some of them down."]
    harmless = []
    for failure, states in report.after.items():
        effects = _effects(states)
        if effects:
            lines.append(f"{_title(failure)}: {', '.join(effects)}")
            lines += _reasons([state for state in states if state.reason or not state.answers])
        else:
            harmless.append(_title(failure))
    if harmless:
        lines.append(f"no interruption: {', '.join(harmless)}")
    silent = _down(report.before)
    if silent:
        lines.append(f"never answer: {len(silent)}")
        lines += _reasons(silent)
    if report.left_out:
        lines.append(f"{report.left_out} more services were not tested; raise limit, or select some with only")
    if report.untested:
        lines.append(f"not tested for lack of time: {', '.join(map(_title, report.untested))}; raise timeout")
    return lines


def _effects(states: Sequence[ServiceState]) -> list[str]:
    """Return how many services a failure takes down, and how many it moves to each other gateway."""
    effects = []
    down = _down(states)
    if down:
        effects.append(f"{len(down)} down")
    interruptions = defaultdict[Optional[str], list[float]](list)
    for state in states:
        if state.answers and state.seconds:
            interruptions[state.gateway].append(state.seconds)
    for gateway, seconds in interruptions.items():
        effects.append(f"{len(seconds)} continue through {gateway} after {max(seconds)} seconds")
    return effects


def _reasons(states: Sequence[ServiceState]) -> list[str]:
    """Return a line for each reason, with the services."""
    names = defaultdict[str, list[str]](list)
    for state in states:
        names[state.reason].append(state.service.title)
    return [f"  {few(titles)}: {reason}" for reason, titles in names.items()]


def _check(names: Collection[str], known: Collection[str], option: str, what: str) -> None:
    for name in names:
        if name not in known:
            raise InvalidValue(
                f"{name} is not a {what}",
                option=option,
                remedy=f"use one of {few(sorted(known), _LISTED)}",
                object=name,
            )
