# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the model with real packets, the simulation and the proof."""

from __future__ import annotations

import random
from collections.abc import Iterator
from contextlib import suppress
from itertools import permutations
from pathlib import Path
from tempfile import TemporaryDirectory

from ansible_collections.northbound.ovn.tests.support import ovn
from ansible_collections.northbound.ovn.tests.support.judges.site import register_chassis
from ansible_collections.northbound.ovn.tests.support.meaning.connections import (
    ALL_SERVICES,
    SAMPLE_SERVICES,
    all_connections,
    arrivals,
)
from ansible_collections.northbound.ovn.tests.support.meaning.generator import GATEWAY, HYPERVISOR
from ansible_collections.northbound.ovn.tests.support.meaning.model import (
    Connection,
    NotStated,
    Outcome,
    Site,
)
from ansible_collections.northbound.ovn.tests.support.meaning.network import (
    Network,
    Options,
)
from ansible_collections.northbound.ovn.tests.support.meaning.preview import judge_preview
from ansible_collections.northbound.ovn.tests.support.meaning.verdicts import Verdicts
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module

CONNECTIONS = 100
_SIMULATED = 40  # of these


def judge(directory: Path, release: str, definitions: list[Options], seed: int, count: int = CONNECTIONS) -> Verdicts:
    """Apply the definitions to a new site, and ask the engines."""
    with TemporaryDirectory(dir=directory) as own:
        daemons = ovn.Site(Path(own), release)
        try:
            return _Trial(daemons, definitions).run(random.Random(seed), count)
        finally:
            daemons.stop()


class _Trial:
    def __init__(self, daemons: ovn.Site, definitions: list[Options]) -> None:
        self._daemons = daemons
        self._verdicts = Verdicts()
        for number, name in enumerate((GATEWAY, HYPERVISOR), 1):
            register_chassis(daemons, name, number, ["public"])
        remotes = {"remotes": daemons.nb.remotes, "sb_remotes": daemons.sb.remotes}
        results = [run_module("network", {**remotes, **definition}, warnings=True) for definition in definitions]
        self._definitions, self._results = definitions, results
        self._site = Site(
            Network(definition, result["addresses"]) for definition, result in zip(definitions, results, strict=True)
        )
        self._homes = {
            name: given["chassis"][0] for definition in definitions for name, given in definition["workloads"].items()
        }
        self._start_workloads()

    def _start_workloads(self) -> None:
        """Write what the chassis would: the ports are bound, and the backends are healthy."""
        daemons = self._daemons
        daemons.settle()
        gateways = {f"cr-{name}-to-uplink": GATEWAY for name in self._site.networks}
        operations = [{"op": "update", "table": "Service_Monitor", "where": [], "row": {"status": "online"}}]
        for port, chassis in {**self._homes, **gateways}.items():
            row = {"chassis": daemons.uuid(chassis), "up": True}
            operations.append(
                {"op": "update", "table": "Port_Binding", "where": [["logical_port", "==", port]], "row": row}
            )
        daemons.sb.transact(*operations)
        daemons.settle()

    def run(self, chance: random.Random, count: int) -> Verdicts:
        expected = self._sample(chance, count)
        self._compare(expected, "packets")
        self._compare(dict(chance.sample(list(expected.items()), min(len(expected), _SIMULATED))), "simulation")
        self._prove(chance)
        self._check_warnings()
        if len(self._definitions) == 1:
            judge_preview(self._verdicts, self._definitions[0], self._results[0]["addresses"], chance)
        return self._verdicts

    def _sample(self, chance: random.Random, count: int) -> dict[Connection, Outcome]:
        """Choose as many connections of each kind as of any other, so that rare kinds are tested too."""
        kinds: dict[tuple[object, ...], list[tuple[Connection, Outcome]]] = {}
        for connection in all_connections(self._site, SAMPLE_SERVICES):
            with suppress(NotStated):
                outcome = self._site.outcome(connection)
                kinds.setdefault(self._kind_of(connection, outcome), []).append((connection, outcome))
        ranked = []
        for found in kinds.values():
            chance.shuffle(found)
            ranked += [(position + chance.random(), entry) for position, entry in enumerate(found[:count])]
        return dict(entry for _rank, entry in sorted(ranked, key=lambda pair: pair[0])[:count])

    def _kind_of(self, connection: Connection, outcome: Outcome) -> tuple[object, ...]:
        """Rules decide whether a connection is closed. An open one also depends on NAT, and on the chassis."""
        sender, source, destination, service = connection
        networks = self._site.networks.values()
        is_balanced = any((destination, service) in network.listeners for network in networks)
        is_public = any(destination in network.public_addresses() for network in networks)
        receivers = [*filter(None, self._site.outcomes(connection))]
        is_within_network = bool(sender and receivers) and sender.network is receivers[0].network
        kind = (outcome, sender and source in sender.own.values(), is_within_network, is_balanced, is_public)
        if outcome is Outcome.CLOSED:
            return (*kind, bool(receivers), self._why_closed(connection))
        if is_within_network and not is_public and not is_balanced:
            return kind
        ends = [end for end in (sender, *receivers[:1]) if end]
        return (*kind, *((end.subnet.outside[source.version], source.version in end.floating) for end in ends))

    def _why_closed(self, connection: Connection) -> tuple[bool, ...]:
        """Return for each end whether its rules stop the request, and whether a deny rule does."""
        reasons: list[bool] = []
        for route in self._site.routes(connection)[:1]:
            for end, is_ingress, view in (
                (connection.sender, False, route.at_sender),
                (route.receiver, True, route.at_receiver),
            ):
                reasons.append(bool(end) and self._site.passes(end, is_ingress, view) is Outcome.CLOSED)
                reasons.append(bool(end) and self._site.is_denied(end, is_ingress, view))
        return tuple(reasons)

    def _prove(self, chance: random.Random) -> None:
        """No packet at all may pass between a closed pair, and the proof must see the open ones."""
        arriving = {(arrival.sender, arrival.receiver) for arrival in arrivals(self._site, ALL_SERVICES)}

        pairs = [
            (sender.name, receiver.name)
            for sender, receiver in permutations(self._site.workloads, 2)
            if sender.subnet is not receiver.subnet  # within a subnet, broadcasts and link-local addresses arrive too
        ]
        closed = [pair for pair in pairs if pair not in arriving]
        is_open = [pair for pair in pairs if pair in arriving]
        asked = chance.sample(closed, min(len(closed), 6)) + chance.sample(is_open, min(len(is_open), 2))
        expectations = [
            {
                "expect": "deny",
                "packets": "any",
                "from": {"workloads": [sender]},
                "to": {"workloads": [receiver]},
            }
            for sender, receiver in asked
        ]
        for pair, check in zip(asked, self._ask(expectations, "simulation") if asked else [], strict=True):
            agrees = None if check["verdict"] == "unknown" else check["passed"] == (pair in closed)
            should = "closed" if pair in closed else "open"
            self._verdicts.add("proof", agrees, f"{pair[0]} to {pair[1]} should be {should}: {check['summary']}")

    def _check_warnings(self) -> None:
        """No connection may work that a warning says nobody can open."""
        for network, result in zip(self._site.networks.values(), self._results, strict=True):
            for record in result.get("diagnostics", ()):
                if record["code"] in ("listener_unusable", "rule_unusable"):
                    users = [*self._users_of(network, record)]
                    self._verdicts.add("warning", not users, f"{record}, but this works: {users[:1]}")

    def _users_of(self, network: Network, record: Result) -> Iterator[Connection]:
        section, name, *index = record["object"].replace("[", ".").split(".")
        for connection in all_connections(self._site, ALL_SERVICES):
            with suppress(NotStated):
                outcomes = self._site.outcomes(connection)
                for route in self._site.routes(connection):
                    if outcomes[route.receiver] is not Outcome.OPEN or route.is_hairpin:
                        continue
                    if section == "security_groups":
                        rule = network.rules[name][int(index[0].rstrip("]"))]
                        end, view = (
                            (route.receiver, route.at_receiver)
                            if rule.is_ingress
                            else (connection.sender, route.at_sender)
                        )
                        if end and any(used is rule for used in self._site.allow_rules(end, rule.is_ingress, view)):
                            yield connection
                    elif listener := network.listeners.get((connection.destination, connection.service)):
                        is_named = listener.name == name and f" at {connection.destination}" in record["message"]
                        if is_named and (listener.subnet or connection.sender not in listener.backends):
                            yield connection

    def _compare(self, expected: dict[Connection, Outcome], engine: str) -> None:
        """A simulation does not cover replies."""
        least = Outcome.OPEN if engine == "packets" else Outcome.NO_REPLY
        checks = self._ask([_expectation(connection) for connection in expected], engine)
        for (connection, outcome), check in zip(expected.items(), checks, strict=True):
            if check["verdict"] in ("unknown", "unresolved") or check["limits"]:
                agrees = None
            elif check["answered_by"] == engine:
                agrees = check["passed"] == (outcome >= least)
            else:
                agrees = None
            self._verdicts.add(engine, agrees, f"{connection} should be {outcome.name}: {check['summary']}")

    def _ask(self, expectations: list[Options], engine: str) -> list[Result]:
        """Return the worst check of each expectation."""
        options = {"remotes": self._daemons.sb.remotes, "nb_remotes": self._daemons.nb.remotes, "answer_by": engine}
        result = run_module("reachability", {**options, "expectations": expectations}, fails=None, warnings=True)
        checks = sorted(result["checks"], key=lambda check: not check["passed"])
        return [check for _index, check in sorted({check["expectation"]: check for check in checks}.items())]


def _expectation(connection: Connection) -> Options:
    sender, source, destination, service = connection
    expectation = {
        "expect": "allow",
        "from": {"workloads": [sender.name]} if sender else "internet",
        "source": str(source),
        "to": {"addresses": [str(destination)]},
        "protocol": service.protocol,
    }
    if service.port:
        expectation["destination_ports"] = [service.port]
    return expectation
