# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Change a network at random, and check each step. Another process can import this."""

from __future__ import annotations

import random
from collections import Counter
from typing import Any

from ansible_collections.northbound.ovn.tests.support.network_databases import DUAL_UPLINK, UNUSABLE
from ansible_collections.northbound.ovn.tests.support.runner import REMOVALS, run_module, warning_codes

STEPS = 25
# The ranges are small, so that the first choice is often taken.
UPLINK = {**DUAL_UPLINK, "addresses": ["192.0.2.10-192.0.2.24", "192.0.2.40-192.0.2.54", "2001:db8::10-2001:db8::2f"]}
SUBNETS = {
    "four": {"cidr": "10.1.0.0/28", "outside": "none"},
    "both": {"cidr": ["10.2.0.0/28", "fd00:2::/124"]},
    "six": {"cidr": "fd00:3::/124", "dns": []},
    "alone": {"cidr": "10.1.0.0/28", "isolated": True},
    "vlan": {"cidr": "198.51.100.0/27", "physical": "public", "vlan": 7, "addresses": "198.51.100.0/27"},
}
RULES = {
    "web": [{"direction": "ingress", "protocol": "tcp", "ports": [80]}],
    "admin": [{"direction": "egress", "to": {"subnet": "both"}}],
}
Addresses = dict[tuple[str, str], list[str]]


def first_network(name: str) -> dict[str, Any]:
    """Return the options of a network before its first change."""
    return {
        "name": name,
        "uplink": UPLINK,
        "subnets": SUBNETS,
        "workloads": {},
        "load_balancers": {},
        "security_groups": RULES,
    }


def change(network: dict[str, Any], chance: random.Random, new: str) -> dict[str, str]:
    """Change a network, and return the old name of a workload that was renamed."""
    workloads, balancers = network["workloads"], network["load_balancers"]
    old, action = (
        chance.choice([*workloads] or [None]),
        chance.choice(["add", "add", "add", "remove", "rename", "floating", "balancer"]),
    )
    if old is None or (action == "add" and len(workloads) < 9):
        workloads[new] = {"subnet": chance.choice([*SUBNETS]), "groups": chance.sample([*RULES], chance.randint(0, 2))}
    elif action in ("add", "remove", "rename"):
        entry = workloads.pop(old)
        balancers.pop(f"to-{old}", None)
        if action == "rename":
            workloads[new] = {**entry, "was": old}
            return {new: old}
    elif workloads[old]["subnet"] in ("four", "both", "six"):
        if action == "floating":
            workloads[old]["floating_ip"] = not workloads[old].get("floating_ip")
        elif not balancers.pop(f"to-{old}", None):
            balancers[f"to-{old}"] = {"port": 80, "to": {"workloads": [old]}, **chance.choice([{}, {"subnet": "both"}])}
    return {}


def flat(addresses: dict[str, Any]) -> Addresses:
    return {
        (kind, name): words
        for kind, some in addresses.items()
        for name, words in (some.items() if kind != "uplink" else [("", some)])
    }


def live(remotes: dict[str, Any], name: str, seed: int) -> tuple[dict[str, Any], Addresses]:
    """Change one network step by step, and return its last options and addresses."""
    chance = random.Random(f"{name} {seed}")
    network = first_network(name)
    before: Addresses = {}
    for step in range(STEPS):
        renamed = change(network, chance, f"{name}{step}")
        result = run_module("network", {**remotes, **network}, warnings=True)
        codes = set(warning_codes(result)) - {*REMOVALS, *UNUSABLE}  # true of random backends
        assert not codes or (step == 0 and codes == {"physical_network_shared"}), result["diagnostics"]
        after = flat(result["addresses"])
        for (kind, entry), words in after.items():
            assert kind == "subnets" or before.get((kind, renamed.get(entry, entry)), words) == words, (
                f"{kind} {entry} has moved"
            )
        counts = Counter(
            (word, network["workloads"].get(entry, {}).get("subnet") == "alone")
            for (_kind, entry), words in after.items()
            for word in words
        )
        assert max(counts.values()) == 1
        before = after
    return network, before
