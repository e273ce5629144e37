# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random sets of NetworkPolicies for nine pods and two other hosts, and the connections that they allow according to
network-config-analyzer.
"""

from __future__ import annotations

import ipaddress
import json
import random
import re
import subprocess
from itertools import permutations, product
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.tests.support.programs import CACHE
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.traffic.pod_packets import Case, Probe, Row

PYTHON = CACHE / "venv-analyzer/bin/python"
PODS = [f"{namespace}/{name}" for namespace, name in product("xyz", "abc")]
OTHERS = ["vm-1", "vm-2"]
PORTS = [*product(("tcp", "udp"), (80, 81)), ("sctp", 80)]
_RULE_PORTS: list[Row] = [
    {"port": 80},
    {"port": 81, "protocol": "UDP"},
    {"protocol": "UDP"},
    {"port": 80, "protocol": "SCTP"},
    {"port": 79, "endPort": 80},
    {"port": 81, "endPort": 90, "protocol": "UDP"},
    # each name exists for one protocol
    *({"port": name, "protocol": protocol} for name, protocol in product(("web", "dns"), ("TCP", "UDP"))),
]


class Generator:
    """The objects of one seed. Every fourth seed has IPv6."""

    def __init__(self, seed: int) -> None:
        self._seed, self._dice = seed, random.Random(seed)
        self._form = "fd00:{}::{}" if seed % 4 == 0 else "10.{}.0.{}"
        # Pods of one namespace are on different switches, as they are on different nodes.
        self.hosts = {name: self._form.format(1 + number % 2, 10 + number) for number, name in enumerate(PODS)}
        self.hosts.update({name: self._form.format(3, 10 + number) for number, name in enumerate(OTHERS)})
        self.policies = [self._policy(number) for number in range(self._dice.randint(3, 6))]

    def case(self, directory: Path, most: int | None = None) -> Case:
        """Return the objects with the answers of the analyzer, for all connections or a sample.

        Some go through a Service, which must not change them.
        """
        namespaces = [
            _object("v1", "Namespace", name, labels={"ns": name, **({"odd": "1"} if name == "y" else {})})
            for name in "xyz"
        ]
        pods = [_pod(number, name) for number, name in enumerate(PODS)]
        lines = _analyzed([*namespaces, *pods, *self.policies], directory)
        fronts = {name: self._form.format(96, 10 + number) for number, name in enumerate(PODS)}
        probes = [
            Probe(sender, receiver, *port, fronts.get(receiver, "") if self._dice.random() < 0.25 else "")
            for sender, receiver in permutations(self.hosts, 2)
            for port in PORTS
            if sender in PODS or receiver in PODS
        ]
        allowed = {
            probe: any(self._allows(line, probe) for line in lines)
            for probe in (self._dice.sample(probes, most) if most else probes)
        }
        workloads = [
            {
                "port": name,
                "namespace": name[0],
                "labels": pod["metadata"]["labels"],
                "ports": pod["spec"]["containers"][0]["ports"],
            }
            for name, pod in zip(PODS, pods)
        ]
        services = [_service(name, front) for name, front in fronts.items()]
        return Case(f"seed {self._seed}", [*namespaces, *services, *self.policies], self.hosts, workloads, allowed)

    def _allows(self, line: tuple[str, ...], probe: Probe) -> bool:
        return (
            self._is(line[0], probe.sender)
            and self._is(line[1], probe.receiver)
            and _has(line[2], probe.protocol, probe.port)
        )

    def _is(self, end: str, host: str) -> bool:
        """Whether a pod, a network or a range of addresses in the analyzer's output means a host."""
        if end.endswith("[Pod]"):
            return end == f"{host}[Pod]"
        first, last = (ipaddress.ip_network(end.split("-")[index])[index] for index in (0, -1))
        own = ipaddress.ip_address(self.hosts[host])
        return host in OTHERS and own.version == first.version and int(first) <= int(own) <= int(last)

    def _policy(self, number: int) -> Row:
        dice = self._dice
        spec: Row = {"podSelector": self._selector("pod", "abc")}
        if dice.random() < 0.8:
            spec["policyTypes"] = dice.choice([["Ingress"], ["Egress"], ["Ingress", "Egress"]])
        for direction, key in (("Ingress", "from"), ("Egress", "to")):
            rules = [self._rule(key) for dummy in range(dice.randrange(3))]
            if rules and direction in spec.get("policyTypes", [direction]):
                spec[direction.lower()] = rules
        return {
            **_object("networking.k8s.io/v1", "NetworkPolicy", f"p{number}", namespace=dice.choice("xyz")),
            "spec": spec,
        }

    def _rule(self, key: str) -> Row:
        rule = {
            key: [self._peer() for dummy in range(self._dice.randrange(3))],
            "ports": self._dice.sample(_RULE_PORTS, self._dice.randrange(3)),
        }
        return {name: value for name, value in rule.items() if value}

    def _peer(self) -> Row:
        """Return a peer.

        Kubernetes leaves open whether a network also means pods, so the networks have only other hosts.
        """
        subnet = ipaddress.ip_interface(f"{self.hosts[OTHERS[0]]}/{64 if ':' in self._form else 24}").network
        excepted = {"except": [str(ipaddress.ip_network(self.hosts[self._dice.choice(OTHERS)]))]}
        spaces = {"namespaceSelector": self._selector("ns", "xyz")}
        peers: list[Row] = [
            {"podSelector": self._selector("pod", "abc")},
            spaces,
            # the analyzer applies Exists only in the namespace of the policy
            {"podSelector": self._selector("pod", "abc", exists=False), **spaces},
            {"ipBlock": {"cidr": str(subnet), **self._dice.choice([{}, excepted])}},
        ]
        return self._dice.choice(peers)

    def _selector(self, key: str, values: str, exists: bool = True) -> Row:
        dice = self._dice
        terms: list[Row] = [
            {"key": key, "operator": dice.choice(["In", "NotIn"]), "values": dice.sample(values, dice.randint(1, 2))}
        ]
        terms += [{"key": "odd", "operator": dice.choice(["Exists", "DoesNotExist"])}] * exists
        forms: list[Row] = [
            {},
            {"matchLabels": {key: dice.choice(values)}},
            {"matchExpressions": [dice.choice(terms)]},
            {"matchExpressions": terms},
        ]
        return dice.choice(forms)


def _object(version: str, kind: str, name: str, **metadata: Any) -> Row:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, **metadata}}


def _pod(number: int, name: str) -> Row:
    ports = [
        {"name": "web", "containerPort": 81 if name[0] == "z" else 80},
        {"name": "dns", "containerPort": 81, "protocol": "UDP"},
    ]
    labels = {"pod": name[2], **({"odd": "1"} if number % 2 else {})}
    return {
        **_object("v1", "Pod", name[2], namespace=name[0], labels=labels),
        "spec": {"containers": [{"name": "box", "ports": ports}]},
    }


def _service(pod: str, address: str) -> Row:
    ports = [{"protocol": protocol.upper(), "port": port} for protocol, port in PORTS]
    return {
        **_object("v1", "Service", pod[2], namespace=pod[0]),
        "spec": {"clusterIP": address, "selector": {"pod": pod[2]}, "ports": ports},
    }


def _analyzed(objects: list[Row], directory: Path) -> list[tuple[str, ...]]:
    """Return the senders, receivers and connections that the analyzer allows.

    Without a PATH, it cannot ask a cluster through kubectl.
    """
    assert PYTHON.exists(), f"{PYTHON} does not exist: run tools/bootstrap"
    file = directory / "objects.yaml"
    file.write_text("\n---\n".join(map(json.dumps, objects)))
    command = [str(PYTHON), "-m", "nca", "--connectivity", "-r", str(file), "-o", "txt_no_fw_rules", "--print_ipv6"]
    done = subprocess.run(
        command, env={"PATH": ""}, capture_output=True, text=True, check=False, timeout=COMMAND_TIMEOUT
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return re.findall(r"^(\S+) => (\S+) : (.*)$", done.stdout, re.MULTILINE)


def _has(text: str, protocol: str, port: int) -> bool:
    """Whether connections as the analyzer prints them include one. A string in another form is an error."""
    if text == "All connections":
        return True
    if text.startswith("All but "):
        return not _has(text.removeprefix("All but "), protocol, port)
    part = r"\{protocols:(all but )?([A-Z, ]+?)(?:,dst_ports:([\d,-]+))?\}"
    assert re.fullmatch(f"({part},?)+", text), text
    return any(
        (protocol.upper() in re.split(", ?", protocols)) != bool(negated)
        and any(
            int(first) <= port <= int(last or first)
            for first, last in re.findall(r"(\d+)(?:-(\d+))?", ports or "1-65535")
        )
        for negated, protocols, ports in re.findall(part, text)
    )
