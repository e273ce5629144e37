# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow test packets through what the chassis have observed, to the last place where each was seen."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .options import interface_port, sending_chassis

Row = Mapping[str, Any]
TUNNELS = ("underlay", "tunnel")


class Sighting(NamedTuple):
    """A packet at a place of a chassis, both as packet_test returns them."""

    chassis: str
    place: Row
    packet: Row

    @property
    def is_request(self) -> bool:
        """Whether it is on the path to the receiver."""
        return bool(self.packet["kind"] == "request")

    @property
    def noun(self) -> str:
        """What a sentence calls it."""
        return "packet" if self.is_request else "answer"

    @property
    def where(self) -> str:
        """The name of the place in a sentence."""
        place, tunnel = self.place, self.packet["tunnel"]
        if place["kind"] in TUNNELS:
            return f"the tunnel from {tunnel['source']} to {tunnel['destination']}" if tunnel else place["interface"]
        return f"the interface {place['interface']}" + (
            f" of {place['port']}" if place["port"] not in (None, place["interface"]) else ""
        )

    @property
    def spot(self) -> tuple[Any, ...]:
        """What is the same for all packets that end here."""
        return self.chassis, self.where, self.packet["inbound"], self.packet["kind"]

    def leads_to(self, other: Sighting) -> bool:
        """Return whether another chassis has received what this one sent."""
        kinds, tunnels = {self.place["kind"], other.place["kind"]}, [one.packet["tunnel"] for one in (self, other)]
        is_same_wire = kinds == {"physical"} or (
            kinds <= set(TUNNELS) and (None in tunnels or tunnels[0]["destination"] == tunnels[1]["destination"])
        )
        is_handed = (
            other.packet["inbound"] and not self.packet["inbound"] and self.packet["kind"] == other.packet["kind"]
        )
        return is_handed and is_same_wire and self.chassis != other.chassis


class Observed:
    """What all chassis have observed in a test.

    :param path: the result of path_info.
    :param tests: the results of packet_test, by chassis.
    """

    def __init__(self, path: Row, tests: Mapping[str, Row]) -> None:
        self.path, self.tests = path, tests
        self.packet: Row = path["trace"]["packet"]
        self.chassis = str(sending_chassis(path))
        self.sent = tests[self.chassis]
        self.sender = str(path["ports"][0]["logical_port"])
        self.entrance: Optional[Row] = next(iter(path["entrances"]), None)
        self.own = self.at_link(self.entrance) if self.entrance else self.at_port(self.sender, self.chassis)
        self._all = [one for name in tests for one in self._in_time(name)]

    def _in_time(self, chassis: str) -> list[Sighting]:
        """Return the sightings of a chassis in their order, without answers that were repeated when the sender no
        longer listened.
        """
        test = self.tests[chassis]
        found = [
            Sighting(chassis, place, one) for place in (*test["places"], *test["tunnels"]) for one in place["packets"]
        ]
        first, start = (_first_time(one) for one in (test, self.sent))
        end = first + self.sent["ended"] - start
        return sorted(
            (one for one in found if one.packet["time"] <= end or one.packet["role"] in ("far", "near")),
            key=lambda one: float(one.packet["time"]),
        )

    def at_port(self, port: str, chassis: Optional[str]) -> list[Row]:
        """Return the observed interfaces of a workload."""
        places = self.tests[chassis]["places"] if chassis and chassis in self.tests else []
        return [place for place in places if place["observed"] and place["port"] == interface_port(self.path, port)]

    def at_link(self, link: Row) -> list[Row]:
        """Return the observed interfaces of an exit or entrance."""
        places = self.tests[link["chassis"]]["places"] if link["chassis"] in self.tests else []
        return [
            place
            for place in places
            if place["observed"] and place["kind"] == "physical" and place["bridge"] == link["bridge"]
        ]

    def inside(self, sighting: Sighting) -> Optional[Row]:
        """Return the configuration of the workload at a place, if it is a namespace."""
        found: Optional[Row] = self.tests[sighting.chassis]["workloads"].get(sighting.place["port"])
        return found

    def find(
        self, roles: Collection[str], kinds: Collection[str], inbound: bool, places: Optional[Sequence[Row]] = None
    ) -> list[Sighting]:
        """Return some sightings, by default from all places."""
        found = (
            one
            for one in self._all
            if one.packet["role"] in roles and one.packet["kind"] in kinds and one.packet["inbound"] is inbound
        )
        return [one for one in found if places is None or any(one.place is place for place in places)]

    def numbers(self, roles: Collection[str]) -> set[int]:
        """Return the packets that were sent."""
        return {one.packet["number"] for one in self.find(roles, ("request",), True, self.own)}

    def answers(self, roles: Collection[str]) -> dict[int, Sighting]:
        """Return the valid answers that have reached the sender, by their packets."""
        valid = (one for one in self.find(roles, ("answered",), False, self.own) if one.packet["checksum"] != "wrong")
        return {one.packet["number"]: one for one in valid if one.packet["source"] == self.packet["destination"]}

    def journey(self, number: int) -> list[Sighting]:
        """Return the sightings of a packet and its reply. Those of each chassis are in order."""
        return [
            one
            for one in self._all
            if one.packet["number"] == number and one.packet["role"] != "attempt" and one.packet["kind"] != "reset"
        ]

    def end(self, number: int) -> Sighting:
        """Return the last sighting of a packet or its reply. It does not compare the clocks of chassis."""
        journey, order = self.journey(number), [one["name"] for one in self.path["chassis"]]
        last = {one.chassis: one for one in journey}.values()
        ends = [one for one in last if not any(one.leads_to(other) for other in journey)] or list(last)
        return max(
            ends, key=lambda one: (0, order.index(one.chassis)) if one.is_request else (1, -order.index(one.chassis))
        )

    def ends(self, roles: Collection[str]) -> list[tuple[Sighting, int]]:
        """Return where the packets without an answer end, and how many do: where refusals begin, and then the most
        frequent place.
        """
        ends = [
            self._refusal(number) or self.end(number)
            for number in sorted(self.numbers(roles) - set(self.answers(roles)))
        ]
        last = {one.spot: one for one in ends}
        counted = [(last[spot], count) for spot, count in Counter(one.spot for one in ends).most_common()]
        # hosts limit how many refusals they send
        return sorted(counted, key=lambda found: found[0].packet["kind"] != "refused")

    def _refusal(self, number: int) -> Optional[Sighting]:
        refusals = [
            one
            for one in self.journey(number)
            if one.packet["kind"] in ("refused", "expired") and one.place["kind"] not in TUNNELS
        ]
        return next((one for one in refusals if one.packet["inbound"]), next(iter(refusals), None))


def _first_time(test: Row) -> float:
    """Return when a chassis saw the first packet of the test, by its own clock."""
    times = (
        one["time"]
        for place in (*test["places"], *test["tunnels"])
        for one in place["packets"]
        if one["role"] != "attempt"
    )
    return float(min(times, default=test["ended"]))


def unanswered(place: Row) -> list[str]:
    """Return the addresses for whose MAC addresses the host behind an interface has asked in vain."""
    answered = {one["address"] for one in place["resolutions"] if not one["inbound"] and not one["request"]}
    asked = (
        one
        for one in place["resolutions"]
        if one["inbound"] and one["request"] and one["sender"] not in (one["address"], "0.0.0.0", "::")
    )
    return [address for address in dict.fromkeys(one["address"] for one in asked) if address not in answered]
