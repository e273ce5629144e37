# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random edits of a network from generator.py, as its owner makes them over the years."""

from __future__ import annotations

import random
from collections.abc import Callable
from contextlib import suppress
from copy import deepcopy
from ipaddress import ip_network
from itertools import count

from ansible_collections.northbound.ovn.tests.support.meaning.generator import (
    PORTS,
    STATELESS,
    random_edit,
    random_groups,
)
from ansible_collections.northbound.ovn.tests.support.meaning.network import Options
from ansible_collections.northbound.ovn.tests.support.meaning.validity import is_valid, provisional_network


class Editor:
    """Edits one network. Half of the edits return to the workload of the previous one, so that they interact."""

    def __init__(self, chance: random.Random) -> None:
        self._chance = chance
        self._numbers = count(6)  # generator.py has used the lower ones in names, addresses and ports
        self._name = ""
        self._definition: Options = {}

    def edit(self, definition: Options) -> tuple[str, Options]:
        """Return the title of an edit, and the edited definition."""
        if self._name not in definition["workloads"] or self._chance.random() < 0.5:
            self._name = self._chance.choice(list(definition["workloads"]))
        while True:
            self._definition = deepcopy(definition)
            edit = self._chance.choice(_EDITS)
            with suppress(LookupError):  # the edit has found nothing to work on, or has left a dangling reference
                edit(self)
                if self._definition != definition and _is_modeled(self._definition) and is_valid(self._definition):
                    return f"{edit.__name__} ({self._name})", self._definition

    @property
    def _workloads(self) -> dict[str, Options]:
        workloads: dict[str, Options] = self._definition["workloads"]
        return workloads

    @property
    def _workload(self) -> Options:
        return self._workloads[self._name]

    def _public(self, offset: int) -> str:
        return f"192.0.2.{int(self._definition['name'][1:]) * 100 + offset}"

    def _unused(self, words: list[str]) -> str:
        """Return one of some addresses or ports that the definition does not assign."""
        assigned = str([self._definition[key] for key in ("uplink", "workloads", "load_balancers")])
        return self._chance.choice([word for word in words if word not in assigned])

    def _move(self, key: str, within_subnet: bool = False) -> None:
        """Move the value of a key from any workload to another."""
        holder = self._chance.choice([given for given in self._workloads.values() if given.get(key)])
        others = [given for given in self._workloads.values() if key not in given]
        if within_subnet:
            others = [given for given in others if given["subnet"] == holder["subnet"]]
        self._chance.choice(others)[key] = holder.pop(key)

    def add_workload(self) -> None:
        self._workloads[f"{self._definition['name']}w{next(self._numbers)}"] = {
            "subnet": self._chance.choice(list(self._definition["subnets"])),
            "groups": random_groups(self._chance),
        }

    def remove_workload(self) -> None:
        del self._workloads[self._name]
        for balancer in self._definition["load_balancers"].values():
            if self._name in balancer["to"].get("workloads", ()):
                balancer["to"]["workloads"].remove(self._name)

    def move_workload(self) -> None:
        others = [name for name in self._definition["subnets"] if name != self._workload["subnet"]]
        self._workload["subnet"] = self._chance.choice(others)
        self._workload.pop("port_security", None)

    def add_or_remove_floating_ip(self) -> None:
        if not self._workload.pop("floating_ip", None):
            pinned = self._unused([self._public(offset) for offset in range(10, 20)])
            self._workload["floating_ip"] = self._chance.choice(["auto", pinned])

    def move_floating_ip(self) -> None:
        self._move("floating_ip")

    def add_forward(self) -> None:
        port = self._unused([str(port) for port in range(2006, 2020)]) + self._chance.choice(["", "", "/udp"])
        self._workload.setdefault("forward", {})[port] = self._chance.choice(PORTS)

    def remove_forward(self) -> None:
        self._workload["forward"].popitem()

    def move_forward(self) -> None:
        self._move("forward")

    def add_or_remove_backend(self) -> None:
        backends = self._chance.choice(list(self._definition["load_balancers"].values()))["to"]["workloads"]
        if self._name in backends:
            backends.remove(self._name)
        else:
            backends.append(self._name)

    def add_or_remove_load_balancer(self) -> None:
        if not self._definition["load_balancers"].pop("added", None):
            self._definition["load_balancers"]["added"] = {
                "port": PORTS[-1],
                "address": self._chance.choice(["auto", "router"]),
                "to": {"workloads": [self._name]},
            }

    def add_or_remove_shared_address(self) -> None:
        if self._workload.pop("port_security", None) is None:
            cidr = ip_network(self._definition["subnets"][self._workload["subnet"]]["cidr"][0])
            self._workload["port_security"] = [self._unused([str(cidr[host]) for host in range(220, 240)])]

    def move_shared_address(self) -> None:
        self._move("port_security", within_subnet=True)

    def move_routes(self) -> None:
        self._move("routes")

    def change_rules(self) -> None:
        self._definition = random_edit(self._definition, self._chance)

    def change_unmatched(self) -> None:
        self._definition["unmatched"]["action"] = self._chance.choice(["drop", "reject", "allow"])

    def change_outside(self) -> None:
        subnet = self._chance.choice([given for given in self._definition["subnets"].values() if "outside" in given])
        subnet["outside"] = self._chance.choice(["nat", "routed", "none"])

    def change_uplink_address(self) -> None:
        self._definition["uplink"]["address"] = [self._unused([self._public(offset) for offset in range(5)])]


_EDITS: tuple[Callable[[Editor], None], ...] = (
    Editor.add_workload,
    Editor.remove_workload,
    Editor.move_workload,
    *[Editor.add_or_remove_floating_ip] * 3,
    Editor.move_floating_ip,
    *[Editor.add_forward] * 2,
    *[Editor.remove_forward] * 2,
    Editor.move_forward,
    *[Editor.add_or_remove_backend] * 2,
    Editor.add_or_remove_load_balancer,
    Editor.add_or_remove_shared_address,
    *[Editor.move_shared_address] * 2,
    Editor.move_routes,
    *[Editor.change_rules] * 2,
    Editor.change_unmatched,
    Editor.change_outside,
    Editor.change_uplink_address,
)


def _is_modeled(definition: Options) -> bool:
    """Whether a definition keeps to the limits of the manual, as those of generator.py do."""
    network = provisional_network(definition)
    backends = set()
    for balancer in definition["load_balancers"].values():
        named = network.backends_of(balancer["to"])
        if not named:
            return False
        backends.update(named)
    for name, workload in network.workloads.items():
        given = definition["workloads"][name]
        is_backend = workload in backends or bool(given.get("forward"))
        if STATELESS in workload.groups and (is_backend or len(workload.groups) > 1):
            return False
        if not workload.subnet.at_router and (is_backend or workload.floating or workload.routes or "forward" in given):
            return False
    return len(network.workloads) > 1
