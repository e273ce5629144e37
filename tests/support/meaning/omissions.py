# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An empty key is refused or opens nothing, and a deleted `groups` key opens nothing to the outside."""

from __future__ import annotations

import random
from functools import cached_property
from typing import Any

from ansible_collections.northbound.ovn.tests.support.meaning.connections import (
    SAMPLE_SERVICES,
    Arrival,
    all_arrivals,
)
from ansible_collections.northbound.ovn.tests.support.meaning.model import Site
from ansible_collections.northbound.ovn.tests.support.meaning.network import Network, Options
from ansible_collections.northbound.ovn.tests.support.meaning.places import (
    Place,
    kind_of,
    places_in,
    value_at,
    with_value,
    without,
)
from ansible_collections.northbound.ovn.tests.support.meaning.validity import is_valid, leaves_exposure_unsaid
from ansible_collections.northbound.ovn.tests.support.meaning.verdicts import Verdicts
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module, warning_codes

# Here, `[]` and `{}` ask for no such entries in so many words, even if that opens something.
_EMPTY_ON_PURPOSE = (
    "load_balancers",
    "peers",
    "security_groups.*",
    "security_groups.*.*.except",
    "subnets.*.groups",
    "workloads.*.floating_ip",
    "workloads.*.forward",
    "workloads.*.groups",
    "workloads.*.port_security",
    "workloads.*.routes",
)


class Omissions:
    """Checks slips in one definition of a site that is already applied. It writes nothing."""

    def __init__(self, verdicts: Verdicts, remotes: Options, site: Site, definition: Options) -> None:
        self._verdicts = verdicts
        self._remotes = remotes
        self._site = site
        self._definition = definition

    def empty_each_key(self, chance: random.Random) -> None:
        """Empty one key of each kind, as an unset variable or an interrupted edit does."""
        by_kind: dict[str, list[Place]] = {}
        for place in places_in(self._definition):
            if place[0] != "document" or len(place) == 1:  # its content is a topology document
                by_kind.setdefault(kind_of(place), []).append(place)
        for kind, places in by_kind.items():
            empty_values: list[Any] = [None, None, ""]
            if kind not in _EMPTY_ON_PURPOSE:
                empty_values += [[], {}]
            self._empty(chance.choice(places), chance.choice(empty_values))

    def delete_groups(self) -> None:
        """Delete each `groups` key in turn. A workload that keeps its own key has still stated its exposure."""
        workloads = self._definition["workloads"]
        for name, given in workloads.items():
            if "groups" in given:
                self._delete_groups(("workloads", name, "groups"), [name])
        for name, given in self._definition["subnets"].items():
            if "groups" in given:
                members = [workload for workload in workloads if workloads[workload]["subnet"] == name]
                inheriting = [workload for workload in members if "groups" not in workloads[workload]]
                self._delete_groups(("subnets", name, "groups"), inheriting)

    def _empty(self, place: Place, value: Any) -> None:
        slip = f"{'.'.join(map(str, place))}: {value!r}"
        result = self._check(with_value(self._definition, place, value))
        if result.get("failed") or not result["changed"]:
            self._verdicts.add("empty key", True, slip)
            return
        meaning = self._meaning_of(place, result)
        if meaning is None:
            self._verdicts.add("empty key", False, f"{slip} is neither omitted nor empty: {result['changes']}")
            return
        opened = self._opened(self._edited_site(meaning, result))
        self._verdicts.add("empty key", not opened, f"{slip} opens {opened[:1]}")

    def _meaning_of(self, place: Place, result: Result) -> Options | None:
        """Return a definition that the model can read, and that has the same rows as the one with an empty key."""
        empty_value: Any = {} if isinstance(value_at(self._definition, place), dict) else []
        for candidate in (without(self._definition, place), with_value(self._definition, place, empty_value)):
            if self._check(candidate).get("document") == result["document"]:
                return candidate
        return None

    def _delete_groups(self, place: Place, members: list[str]) -> None:
        slip = f"deleting {'.'.join(place)}"
        edited = without(self._definition, place)
        result = self._check(edited)
        if result.get("failed"):
            is_justified = _is_stopped(result) or not is_valid(edited)
            self._verdicts.add("deleted groups", is_justified, f"{slip} is refused: {result['msg']}")
            return
        site = self._edited_site(edited, result)
        if leaves_exposure_unsaid(site.networks[edited["name"]]):
            self._verdicts.add("deleted groups", False, f"{slip} is accepted, although a workload is exposed")
            return
        opened = [arrival for arrival in self._opened(site) if arrival.receiver in members]
        self._verdicts.add("deleted groups", not opened, f"{slip} opens {opened[:1]}")

    def _check(self, definition: Options) -> Result:
        """Run the module in check mode. A user who confirms other side effects must not open anything with them."""
        task = {**self._remotes, **definition, "allow_interruptions": "all"}
        result = run_module("network", task, check=True, diff=False, fails=None, warnings=True)
        if _is_stopped(result) and "groups_omitted" not in warning_codes(result):
            task["accept_warnings"] = warning_codes(result)
            result = run_module("network", task, check=True, diff=False, warnings=True)
        return result

    def _edited_site(self, definition: Options, result: Result) -> Site:
        return self._site.with_network(Network(definition, result["addresses"]))

    def _opened(self, site: Site) -> list[Arrival]:
        return sorted(all_arrivals(site, SAMPLE_SERVICES) - self._arrivals, key=str)

    @cached_property
    def _arrivals(self) -> set[Arrival]:
        return all_arrivals(self._site, SAMPLE_SERVICES)


def _is_stopped(result: Result) -> bool:
    return bool(result.get("failure", {}).get("code") == "stopped")
