# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random networks on one uplink, with every key that decides who can connect."""

from __future__ import annotations

import random
from copy import deepcopy

from ansible_collections.northbound.ovn.tests.support.meaning.network import Options

PORTS = (80, 443, 8080)
GATEWAY = "gw1"
HYPERVISOR = "hv1"
_GROUPS = ("a", "b", "c")
_STATELESS = "fast"  # its members have no other group, so that no packet has both kinds of rules
_OUTSIDE = ("nat", "nat", "routed", "none")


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
    edited = deepcopy(definition)
    groups = edited["security_groups"]
    rules = groups[chance.choice(_GROUPS)]
    position = chance.randrange(len(rules))
    groups_are_backends = any("group" in given["to"] for given in definition["load_balancers"].values())
    kind = chance.choice(["remove", "copy"] if groups_are_backends else ["remove", "copy", "membership"])
    if kind == "remove":
        del rules[position]
    elif kind == "copy":
        groups[chance.choice(_GROUPS)].append(deepcopy(rules[position]))
    else:
        chance.choice(list(edited["workloads"].values()))["groups"] = chance.sample(_GROUPS, chance.choice([0, 1, 2]))
    return edited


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
        groups = {group: self._rules() for group in _GROUPS}
        groups[_STATELESS] = [self._stateless_rule(direction) for direction in ("ingress", "egress")]
        return {
            "name": self.name,
            "uplink": self._uplink(),
            "subnets": self.subnets,
            "workloads": self.workloads,
            "load_balancers": {name: given for name, given in self.load_balancers.items() if given},
            "security_groups": groups,
            "unmatched": {"action": self.chance.choice(["drop"] * 6 + ["reject", "reject", "allow"])},
            "peers": self.peers,
            "document": {
                "address_sets": [
                    {"name": f"{self.name}_hosts", "addresses": [f"10.{self.number}.0.0/24", "203.0.113.9"]}
                ]
            },
        }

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
            "gateway": ["192.0.2.254/24"],
            "addresses": [f"{self._public(30)}-{self._public(49)}"],
            "address": [self._public(0)],
            "chassis": [GATEWAY],
            "dns": [],
        }
        if self.has_ipv6:
            uplink["gateway"].append("2001:db8::1/64")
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
            subnet["groups"] = [self.chance.choice(_GROUPS)]
        subnet["addresses"] = [f"10.{self.number}.{index}.10-10.{self.number}.{index}.199", *subnet["cidr"][1:]]
        return subnet

    def _workload(self, index: int) -> Options:
        chance = self.chance
        subnet = chance.choice(list(self.subnets)) if index else "s0"
        workload: Options = {
            "subnet": subnet,
            "groups": chance.sample(_GROUPS, chance.choice([0, 1, 1, 1, 2])),
            "chassis": [chance.choice([GATEWAY, HYPERVISOR])],
        }
        if "groups" not in self.subnets[subnet] and self._sometimes(0.1):
            workload["groups"] = [_STATELESS]
        if self._sometimes(0.15):
            workload["port_security"] = [f"10.{self.number}.{subnet[1]}.{240 + index}{chance.choice(['', '/24'])}"]
        elif self._sometimes(0.05):
            workload["port_security"] = False
        if subnet not in self._at_router():
            return workload
        if self._sometimes(0.35):
            workload["floating_ip"] = self._public(10 + index) if self._sometimes(0.6) else "auto"
        if self._sometimes(0.25) and workload["groups"] != [_STATELESS]:
            workload["forward"] = {f"{2000 + index}{chance.choice(['', '', '/udp'])}": chance.choice(PORTS)}
        if self._sometimes(0.15):
            workload["routes"] = [f"172.{16 + self.number}.{index}.0/24"]
        return workload

    def _load_balancer(self, index: int) -> Options:
        chance = self.chance
        possible = [
            name
            for name, given in self.workloads.items()
            if given["subnet"] in self._at_router() and given["groups"] != [_STATELESS]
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
        group = chance.choice(_GROUPS)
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
        addresses = ["10.0.0.0/8", "0.0.0.0/0", "::/0", "192.0.2.0/24", "172.16.0.0/12"]
        addresses += [self._public(chance.choice([0, 10, 11, 12, 20, 21])), f"10.{3 - self.number}.0.0/16"]
        ends = [
            {"group": chance.choice(_GROUPS)},
            {"groups": [chance.choice(_GROUPS)]},
            {chance.choice(["subnet", "subnets"]): chance.choice(list(self.subnets))},
            {chance.choice(["workload", "workloads"]): chance.choice(list(self.workloads))},
            chance.choice(["internet", {"internet": True}]),
            chance.choice(addresses),
            {"addresses": [chance.choice(addresses)]},
        ]
        if may_name_peers:
            ends += [{"group": f"{peer}/{chance.choice(_GROUPS)}"} for peer in self.peers]
        return chance.choice(ends)

    def _rules(self) -> list[Options]:
        rules = [self._rule(direction, "allow") for direction in ("ingress", "egress") * 2]
        for direction in ("ingress", "egress"):
            if self._sometimes(0.4):
                rules.append(self._rule(direction, self.chance.choice(["drop", "reject"])))
        return rules

    def _rule(self, direction: str, action: str) -> Options:
        chance = self.chance
        rule: Options = {"direction": direction, "action": action}
        if self._sometimes(0.5):
            rule["protocol"] = chance.choice(["tcp", "tcp", "tcp", "udp", "icmp"])
            if rule["protocol"] != "icmp" and self._sometimes(0.7):
                rule["ports"] = chance.sample([*PORTS, "2000-2005", "80-443"], chance.choice([1, 2]))
        key = "from" if direction == "ingress" else "to"
        if self._sometimes(0.05):
            rule.update({key: {"address_set": f"{self.name}_hosts"}, "family": "ipv4"})
        elif self._sometimes(0.6 if action == "allow" else 0.95):
            rule[key] = [self._end(may_name_peers=action == "allow") for _ in range(chance.choice([1, 1, 2]))]
        elif self.has_ipv6 and self._sometimes(0.3):
            rule["family"] = chance.choice(["ipv4", "ipv6"])
        if rule.get("protocol") == "icmp" and key not in rule and self._sometimes(0.5):
            rule.update(family="ipv4", type=chance.choice([8, 8, 3]), code=chance.choice([0, 0, 1]))
        if self._sometimes(0.3):
            rule["except"] = [self._end()]
        elif key == "to" and key not in rule and self._sometimes(0.2):
            rule["except"] = [self._public(chance.choice([0, 20, 21]))]  # where listeners are
        return rule

    def _stateless_rule(self, direction: str) -> Options:
        rule: Options = {"direction": direction, "protocol": "udp", "stateful": False}
        if self._sometimes(0.5):
            rule["from" if direction == "ingress" else "to"] = [self._end()]
        return rule
