# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random networks on one uplink, with every key that decides who can connect."""

from __future__ import annotations

import random
from copy import deepcopy

from ansible_collections.northbound.ovn.tests.support.meaning.network import Options
from ansible_collections.northbound.ovn.tests.support.meaning.validity import is_valid

PORTS = (80, 443, 8080)
GATEWAY = "gw1"
HYPERVISOR = "hv1"
UPSTREAM_ROUTER = ("192.0.2.254/24", "2001:db8::1/64")
GROUPS = ("a", "b", "c")
STATELESS = "fast"  # its members have no other group, so that no packet has both kinds of rules
_OUTSIDE = ("nat", "nat", "routed", "none")
_ATTEMPTS = 20


def random_site(seed: int) -> list[Options]:
    """Return one network, or two peers."""
    chance = random.Random(seed)
    has_ipv6 = chance.random() < 0.5
    if chance.random() < 0.65:
        return [_Network(chance, 1, has_ipv6, workloads=6).definition()]
    networks = [_Network(chance, number, has_ipv6, workloads=4) for number in (1, 2)]
    networks[0].add_peer(networks[1])
    networks[1].add_peer(networks[0])
    return [network.definition() for network in networks]


def random_edit(definition: Options, chance: random.Random) -> Options:
    """Return a definition in which a rule is removed or copied to another group, or a workload changes its groups."""
    groups_are_backends = any("group" in given["to"] for given in definition["load_balancers"].values())
    while True:
        edited = deepcopy(definition)
        groups = edited["security_groups"]
        rules = groups[chance.choice([group for group in GROUPS if groups[group]])]
        position = chance.randrange(len(rules))
        kind = chance.choice(["remove", "copy"] if groups_are_backends else ["remove", "copy", "membership"])
        if kind == "remove":
            del rules[position]
        elif kind == "copy":
            groups[chance.choice(GROUPS)].append(deepcopy(rules[position]))
        else:
            chance.choice(list(edited["workloads"].values()))["groups"] = random_groups(chance)
        if is_valid(edited):
            return edited


def random_groups(chance: random.Random) -> list[str]:
    return chance.sample(GROUPS, chance.choice([0, 1, 1, 1, 2]))


class _Network:
    """Network `number` has the addresses 10.NUMBER.0.0/16, and those from 192.0.2.NUMBER00 on the uplink."""

    def __init__(self, chance: random.Random, number: int, has_ipv6: bool, workloads: int) -> None:
        self.chance = chance
        self.number = number
        self.name = f"n{number}"
        self.has_ipv6 = has_ipv6
        self.peers: Options = {}
        self.subnets = {f"s{index}": self._subnet(index) for index in range(chance.choice([2, 2, 3]))}
        self.workloads = {f"{self.name}w{index}": self._workload(index) for index in range(workloads)}
        self.load_balancers = {f"lb{index}": self._load_balancer(index) for index in range(2)}

    def definition(self) -> Options:
        groups: Options = {group: [] for group in GROUPS}
        groups[STATELESS] = [self._stateless_rule(direction) for direction in ("ingress", "egress")]
        definition = {
            "name": self.name,
            "uplink": self._uplink(),
            "subnets": self.subnets,
            "workloads": self.workloads,
            "load_balancers": {name: given for name, given in self.load_balancers.items() if given},
            "security_groups": groups,
            "unmatched": {"action": self.chance.choice(["drop"] * 6 + ["reject", "reject", "allow"])},
            "peers": self.peers,
            "document": {"address_sets": self._address_sets()},
        }
        if not is_valid(definition):  # no workload has a group
            definition["unmatched"] = {"action": "drop"}
        for group in GROUPS:
            self._add_rules(definition, groups[group])
        self._omit_empty_groups(definition)
        return definition

    def _address_sets(self) -> list[Options]:
        return [
            {"name": f"{self.name}_ipv4", "addresses": [f"10.{self.number}.0.0/24", "203.0.113.9"]},
            {"name": f"{self.name}_ipv6", "addresses": [f"2001:db8:{self.number}::/64", "2001:db8:ffff::9"]},
        ]

    def _omit_empty_groups(self, definition: Options) -> None:
        """Remove `groups: []` from some of the workloads that do not need it."""
        for workload in self.workloads.values():
            if workload["groups"] == [] and self._sometimes(0.6):
                del workload["groups"]
                if not is_valid(definition):
                    workload["groups"] = []

    def add_peer(self, other: _Network) -> None:
        peer: Options = {"cidr": [f"10.{other.number}.0.0/{self.chance.choice([16, 16, 24])}"]}
        if self._sometimes(0.3):
            peer["subnets"] = [self.chance.choice(self._at_router())]
        carries_ipv6 = any(len(self.subnets[name]["cidr"]) > 1 for name in peer.get("subnets", self._at_router()))
        if carries_ipv6 and self._sometimes(0.8):
            peer["cidr"].append(f"2001:db8:{other.number}::/48")
        internal = [name for name, given in other.load_balancers.items() if "subnet" in given]
        if used := [name for name in internal if self._sometimes(0.8)]:
            peer["load_balancers"] = used
        self.peers[other.name] = peer

    def _sometimes(self, probability: float) -> bool:
        return self.chance.random() < probability

    def _public(self, offset: int) -> str:
        return f"192.0.2.{self.number * 100 + offset}"

    def _at_router(self) -> list[str]:
        return [name for name, given in self.subnets.items() if "outside" in given]

    def _uplink(self) -> Options:
        uplink = {
            "network": "public",
            "gateway": [UPSTREAM_ROUTER[0]],
            "addresses": [f"{self._public(30)}-{self._public(49)}"],
            "address": [self._public(0)],
            "chassis": [GATEWAY],
            "dns": [],
        }
        if self.has_ipv6:
            uplink["gateway"].append(UPSTREAM_ROUTER[1])
            uplink["addresses"].append(f"2001:db8::{self.number}00-2001:db8::{self.number}ff")
        return uplink

    def _subnet(self, index: int) -> Options:
        subnet: Options = {"cidr": [f"10.{self.number}.{index}.0/24"]}
        if self.has_ipv6 and self._sometimes(0.8):
            subnet["cidr"].append(f"2001:db8:{self.number}:{index}::/64")
        kind = self.chance.choice(["router"] * 4 + ["isolated", "physical"]) if index else "router"
        if kind == "isolated":
            subnet["isolated"] = True
        elif kind == "physical":
            subnet.update(physical="public", vlan=self.number * 10 + index)
        elif self._sometimes(0.7):
            subnet["outside"] = self.chance.choice(_OUTSIDE)
        else:
            subnet["outside"] = {"ipv4": self.chance.choice(_OUTSIDE), "ipv6": self.chance.choice(_OUTSIDE)}
        if index == 0 and self._sometimes(0.2):
            subnet["groups"] = [self.chance.choice(GROUPS)]
        elif self._sometimes(0.1):
            subnet["groups"] = []
        subnet["addresses"] = [f"10.{self.number}.{index}.10-10.{self.number}.{index}.199", *subnet["cidr"][1:]]
        return subnet

    def _workload(self, index: int) -> Options:
        chance = self.chance
        subnet = chance.choice(list(self.subnets)) if index else "s0"
        workload: Options = {
            "subnet": subnet,
            "groups": random_groups(chance),
            "chassis": [chance.choice([GATEWAY, HYPERVISOR])],
        }
        if not self.subnets[subnet].get("groups") and self._sometimes(0.1):
            workload["groups"] = [STATELESS]
        if self._sometimes(0.2):
            workload["port_security"] = self._shared_addresses(subnet, index)
        elif self._sometimes(0.05):
            workload["port_security"] = False
        if subnet not in self._at_router():
            return workload
        if self._sometimes(0.35):
            workload["floating_ip"] = self._public(10 + index) if self._sometimes(0.6) else "auto"
        if self._sometimes(0.25) and workload["groups"] != [STATELESS]:
            workload["forward"] = {f"{2000 + index}{chance.choice(['', '', '/udp'])}": chance.choice(PORTS)}
        if self._sometimes(0.15):
            workload["routes"] = [f"172.{16 + self.number}.{index}.0/24"]
        return workload

    def _shared_addresses(self, subnet: str, index: int) -> list[str]:
        chance = self.chance
        addresses = [f"10.{self.number}.{subnet[1]}.{240 + index}{chance.choice(['', '/24', '/32'])}"]
        if len(self.subnets[subnet]["cidr"]) > 1 and self._sometimes(0.6):
            addresses.append(f"2001:db8:{self.number}:{subnet[1]}::f:{index}{chance.choice(['', '/64', '/128'])}")
        return addresses

    def _load_balancer(self, index: int) -> Options:
        chance = self.chance
        possible = [
            name
            for name, given in self.workloads.items()
            if given["subnet"] in self._at_router() and given["groups"] != [STATELESS]
        ]
        if not possible:
            return {}
        backends = chance.sample(possible, min(len(possible), chance.choice([1, 2, 2])))
        place = chance.choice(
            [
                {},
                {"address": self._public(20 + index)},
                {"address": "router"},
                *[{"subnet": chance.choice(self._at_router())}] * 2,
            ]
        )
        to: Options = {"workloads": backends, "port": chance.choice(PORTS)}
        group = chance.choice(GROUPS)
        members = {name for name in self.workloads if group in self._groups_of(name)}
        if members and members <= set(possible) and len(members) <= 2:
            to = {"group": group, "port": to["port"]}
        return {
            "port": PORTS[index],
            "protocol": chance.choice(["tcp", "tcp", "udp"]),
            "health_check": self._sometimes(0.5),
            "to": to,
            **place,
        }

    def _groups_of(self, name: str) -> list[str]:
        workload = self.workloads[name]
        return [*workload["groups"], *self.subnets[workload["subnet"]].get("groups", [])]

    def _end(self, may_name_peers: bool = False) -> object:
        chance = self.chance
        ends = [
            {"group": chance.choice(GROUPS)},
            {"groups": [chance.choice(GROUPS)]},
            {chance.choice(["subnet", "subnets"]): chance.choice(list(self.subnets))},
            {chance.choice(["workload", "workloads"]): chance.choice(list(self.workloads))},
            chance.choice(["internet", {"internet": True}]),
            self._address(chance.choice([4, 4, 4, 6])),
            {"addresses": [self._address(version) for version in chance.choice([[4], [4, 6]])]},
            {"addresses": self._in_both_versions()},
            {"address_set": [f"{self.name}_ipv{version}" for version in chance.choice([[4], [6], [4, 6]])]},
        ]
        if may_name_peers:
            ends += [{"group": f"{peer}/{chance.choice(GROUPS)}"} for peer in self.peers]
        return chance.choice(ends)

    def _address(self, version: int) -> str:
        chance = self.chance
        if version == 6:
            of_network = [f"2001:db8:{self.number}::/48", f"2001:db8:{self.number}:1::/64"]
            return chance.choice(["::/0", "fc00::/7", "2001:db8:ffff::9/128", *of_network])
        public = self._public(chance.choice([0, 10, 11, 12, 20, 21])) + chance.choice(["", "/32"])
        of_peer = f"10.{3 - self.number}.0.0/16"
        return chance.choice(["10.0.0.0/8", "0.0.0.0/0", "192.0.2.0/24", "172.16.0.0/12", public, of_peer])

    def _in_both_versions(self) -> list[str]:
        of_subnet = [f"10.{self.number}.1.0/24", f"2001:db8:{self.number}:1::/64"]
        return self.chance.choice([["0.0.0.0/0", "::/0"], ["10.0.0.0/8", f"2001:db8:{self.number}::/48"], of_subnet])

    def _add_rules(self, definition: Options, rules: list[Options]) -> None:
        """Fill one group. A rule that makes the definition ambiguous is replaced with another of its kind."""
        kinds = [(direction, "allow") for direction in ("ingress", "egress") * 2]
        for direction in ("ingress", "egress"):
            if self._sometimes(0.45):
                kinds.append((direction, self.chance.choice(["drop", "reject"])))
        for direction, action in kinds:
            for _attempt in range(_ATTEMPTS):
                rules.append(self._rule(direction, action))
                if is_valid(definition):
                    break
                rules.pop()

    def _rule(self, direction: str, action: str) -> Options:
        chance = self.chance
        rule: Options = {"direction": direction, "action": action}
        if self._sometimes(0.5):
            rule["protocol"] = chance.choice(["tcp", "tcp", "tcp", "udp", "icmp"])
            if rule["protocol"] != "icmp" and self._sometimes(0.7):
                rule["ports"] = chance.sample([*PORTS, "2000-2005", "80-443"], chance.choice([1, 2]))
        key = "from" if direction == "ingress" else "to"
        if self._sometimes(0.65 if action == "allow" else 0.95):
            rule[key] = [self._end(may_name_peers=action == "allow") for _ in range(chance.choice([1, 1, 2]))]
            if self.has_ipv6 and self._sometimes(0.15 if action == "allow" else 0.3):
                rule["family"] = "ipv4"
        elif self.has_ipv6 and self._sometimes(0.3):
            rule["family"] = chance.choice(["ipv4", "ipv6"])
        if self.has_ipv6 and self._sometimes(0.05):
            rule.update({key: {"address_set": f"{self.name}_ipv6"}, "family": "ipv6"})
        if rule.get("protocol") == "icmp" and key not in rule and self._sometimes(0.5):
            rule.update(family="ipv4", type=chance.choice([8, 8, 3]), code=chance.choice([0, 0, 1]))
        if self._sometimes(0.3):
            rule["except"] = [self._end()]
        elif key == "to" and key not in rule and self._sometimes(0.2):
            rule["except"] = [self._public(chance.choice([0, 20, 21]))]  # where listeners are
            rule["family"] = "ipv4"
        return rule

    def _stateless_rule(self, direction: str) -> Options:
        rule: Options = {"direction": direction, "protocol": "udp", "stateful": False}
        if self._sometimes(0.5):
            rule["from" if direction == "ingress" else "to"] = [self._end()]
        return rule
