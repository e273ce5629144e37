# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the placements with which a sandbox tests expectations, and join what they show."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import product
from typing import NamedTuple

from ..._ovn.graph.ports import Network
from ..._ovn.match.locality import Dependence
from ..sandbox.other_placements import PortPair, chassis_of_ports, other_placements, shares_chassis
from ..sandbox.placement import Layout
from ..trace.chassis_rules import ChassisRules
from .expect import Check
from .rule import Observation


class Round(NamedTuple):
    """What the packets of expectations have shown with one layout."""

    places: Layout
    seen: dict[Check, list[Observation]]


class Placements:
    """The expectations on whose paths a rule depends on the chassis. Usually there are none.

    :ivar reasons: why it does, for each of them.
    :ivar residents: the workloads that these rules name in `is_chassis_resident`.
    """

    def __init__(self, rules: ChassisRules, network: Network, checks: Sequence[Check]) -> None:
        self._rules = rules
        self._pairs: dict[Check, list[PortPair]] = {}
        self.reasons: dict[Check, list[Dependence]] = {}
        self.residents: list[str] = []
        by_datapath: dict[str, list[Dependence]] = {}
        for check in checks:
            names = dict.fromkeys([check.request.sender, *check.via, check.target or check.request.sender])
            ports = [row for row in map(network.find, names) if row]
            residents = []
            for datapath in dict.fromkeys(row["datapath"] for row in ports):
                if datapath not in by_datapath:
                    by_datapath[datapath] = rules.reasons(datapath)
                if by_datapath[datapath]:
                    self.reasons.setdefault(check, []).extend(by_datapath[datapath])
                    residents += rules.residents(datapath)
            if check in self.reasons:
                gateways = [row["logical_port"] for row in ports if row["type"] == "l3gateway"]
                gateways += [f"cr-{name}" for name in names if network.find(f"cr-{name}")]
                self._pairs[check] = list(product([check.request.sender, *gateways, *residents], names))
                self.residents += [name for name in residents if network.port(name, "to")["type"] == ""]

    def with_tunnels(self, places: Layout) -> Layout:
        """Return the layout with VXLAN if the site has it, and a rule can tell it from Geneve."""
        if any(Dependence.SENDER_PORT in reasons for reasons in self.reasons.values()) and self._rules.has_vxlan:
            return replace(places, chassis=[replace(place, tunnel="vxlan") for place in places.chassis])
        return places

    def others(self, places: Layout) -> list[Layout]:
        """Return the layouts that these expectations need besides the usual one."""
        pairs: set[PortPair] = set()
        for of_check in self._pairs.values():
            pairs.update(of_check)
        return list(other_placements(places, sorted(pairs)))

    def joined(self, check: Check, usual: Round, others: Sequence[Round]) -> list[Observation]:
        """Return the observations with the usual layout, and those with others that differ, each with its placement."""
        seen = usual.seen[check]
        by_effects = {_effects(other.seen[check]): other for other in others if check in other.seen}
        different = [other for effects, other in by_effects.items() if effects != _effects(seen)]
        if not different:
            return seen
        observations = self._with_placement(check, usual, different[0])
        for other in different:
            observations += map(_without_simulation, self._with_placement(check, other, usual))
        return observations

    def _with_placement(self, check: Check, shown: Round, other: Round) -> list[Observation]:
        seen = shown.seen[check]
        homes = chassis_of_ports(shown.places)
        other_homes = chassis_of_ports(other.places)
        conditions = []
        for pair in self._pairs[check]:
            is_shared = shares_chassis(homes, pair)
            if is_shared != shares_chassis(other_homes, pair):
                where = "share a chassis" if is_shared else "are on different chassis"
                conditions.append(f"{' and '.join(pair)} {where}")
        if not conditions:
            return list(seen)
        reasons = "; ".join(reason.value for reason in dict.fromkeys(self.reasons[check]))
        limit = f"this is the result if {', and '.join(conditions)}: {reasons}"
        return [replace(observation, limits=[*observation.limits, limit]) for observation in seen]


def _without_simulation(seen: Observation) -> Observation:
    """Let an unexplained loss count as no answer. ovn-trace would judge it by the usual layout."""
    if seen.is_evident:
        return seen
    return Observation(reason=seen.doubt or seen.reason, was_sent=False, limits=seen.limits)


def _effects(seen: list[Observation]) -> frozenset[tuple[bool, bool, frozenset[str]]]:
    return frozenset((path.connects, path.is_evident, frozenset(path.arrived)) for path in seen)
