# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks whose rules depend on the chassis of ports, and a judge that compares their answers with real packets."""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Mapping, Sequence
from itertools import permutations
from typing import Any

from ansible_collections.northbound.ovn.tests.support.runner import run_module

Row = dict[str, Any]
ADDRESSES = {"a": "10.1.0.11", "b": "10.1.0.12", "c": "10.1.0.13", "far": "10.2.0.14"}
PAIRS = [(sender, receiver) for sender, receiver in permutations(ADDRESSES, 2) if receiver != "far"]
_SENDERS = (
    "inport == @senders",
    "inport == @senders",
    "inport == @everyone",
    'inport == {@senders, "lab-edge"}',
    'inport == {"a", "c"}',
    "ip4.src == $senders_ip4",
    "pkt.mark == 7",
    "pkt.mark == 0",
    'is_chassis_resident("a")',
    '!is_chassis_resident("b")',
)


def acl(match: str, action: str = "drop", priority: int = 100, direction: str = "to-lport") -> Row:
    """Return an ACL."""
    return {"direction": direction, "priority": priority, "match": match, "action": action}


def network(acls: Sequence[Row], homes: Mapping[str, str], is_physical: bool = False) -> Row:
    """Return a switch with the ACLs and three workloads. A router marks the packets of a fourth one."""
    ports: dict[str, Row] = {}
    for name, ip in ADDRESSES.items():
        addresses = [f"02:00:00:00:00:{ip[-2:]} {ip}"]
        ports[name] = {"name": name, "addresses": addresses, "port_security": addresses}
        if name in homes:
            ports[name]["options"] = {"requested-chassis": homes[name]}
    lab = [ports["a"], ports["b"], ports["c"], _to_router("lab")]
    if is_physical:
        lab.append({"name": "wire", "type": "localnet", "addresses": ["unknown"], "options": {"network_name": "lan"}})
    router = {
        "name": "edge",
        "ports": [
            {"name": "edge-lab", "mac": "02:00:00:00:01:01", "networks": ["10.1.0.1/24"]},
            {"name": "edge-annex", "mac": "02:00:00:00:02:01", "networks": ["10.2.0.1/24"]},
        ],
        "policies": [
            {"priority": 2, "match": 'inport == "edge-lab" && outport == "edge-lab"', "action": "drop"},
            {"priority": 1, "match": 'inport == "edge-annex"', "action": "allow", "options": {"pkt_mark": 7}},
        ],
    }
    return {
        "logical_switches": [
            {"name": "lab", "ports": lab, "acls": list(acls)},
            {"name": "annex", "ports": [ports["far"], _to_router("annex")]},
        ],
        "logical_routers": [router],
        "port_groups": [{"name": "senders", "ports": ["a", "b"]}, {"name": "everyone", "ports": ["a", "b", "c"]}],
    }


def _to_router(switch: str) -> Row:
    options = {"router-port": f"edge-{switch}"}
    return {"name": f"{switch}-edge", "type": "router", "addresses": ["router"], "options": options}


def expectation(sender: str, receiver: str, expect: str = "deny", packets: str = "") -> Row:
    """Return an expectation about one TCP connection, or about all IPv4 packets."""
    ends = {"expect": expect, "from": {"ports": [sender]}, "to": {"ports": [receiver]}, "ip_version": 4}
    if packets:
        return {**ends, "packets": packets}
    return {**ends, "protocol": "tcp", "destination_ports": [80]}


def checks(answer_by: str, expectations: Sequence[Row], **source: Any) -> list[Row]:
    """Return the results of expectations, whether they are met or not."""
    args = {**source, "answer_by": answer_by, "expectations": list(expectations)}
    result = run_module("reachability", args, fails=None, warnings=True)
    assert "checks" in result, result["msg"]
    return list(result["checks"])


def _random_acls(dice: random.Random) -> list[Row]:
    acls = []
    for receiver in "abc":
        to = f'outport == "{receiver}" && ip'
        default, exception = dice.sample(["allow-related", "drop"], 2)
        acls += [acl(to, default, 1), acl(f"{to} && {dice.choice(_SENDERS)}", exception, 2)]
        if dice.random() < 0.3:
            acls.append(acl(f"{to} && {dice.choice(_SENDERS)}", default, 3))
    if dice.random() < 0.3:
        acls.append(acl("ip", priority=0))
    return acls


def judge(seed: int, verdicts: Counter[str]) -> list[str]:
    """Return the proofs and simulations that real packets refute, with random rules on a random placement.

    They are asked with the whole placement, and with a part of it.

    :param verdicts: counts their verdicts.
    """
    dice = random.Random(seed)
    acls = _random_acls(dice)
    is_physical = dice.random() < 0.3
    homes = {name: dice.choice(["hv1", "hv2"]) for name in ADDRESSES}
    single = [expectation(*pair) for pair in PAIRS]
    proofs = [expectation(*pair, packets="any") for pair in PAIRS]
    real = checks("packets", single, document=network(acls, homes, is_physical))
    faults = []
    for known in (homes, dict(dice.sample(sorted(homes.items()), dice.randrange(3)))):
        answers = checks("simulation", single + proofs, document=network(acls, known, is_physical))
        for answer, packet in zip(answers, real + real, strict=True):
            verdicts[answer["verdict"]] += 1
            arrives = packet["to"] in packet["delivered_to"]
            if (answer["passed"] and arrives) or (answer["verdict"] == "delivered" and not arrives):
                faults.append(f"seed {seed}, {known} of {homes}: {answer['summary']}, but {packet['summary']}")
    return faults
