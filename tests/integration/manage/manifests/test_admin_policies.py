# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The policies of administrators pass and stop real packets as the conformance tests of network-policy-api assert, in
both versions of the API.

admin_policies.yml has a table for each state of these tests. The namespaces a to d have two pods each, such as a0 and
a1, and e1 is a node.

- `policies`: the rules for each `TIER PRIORITY SUBJECT`. A rule is `ACTION from|to PEERS [PORT]...`. A subject or peer
  is a namespace, its pods as `a/*`, `nodes`, or a network.
- `relabeled`: namespaces that have lost their label.
- `allow` and `deny`: `SENDER RECEIVER PORT...`.
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.sandboxes import install
from ansible_collections.northbound.ovn.tests.support.traffic.pod_packets import Case, Probe, Row, differences

TABLES = yaml.safe_load(Path(__file__).with_name("admin_policies.yml").read_text())
PORTS = [{"name": "web", "containerPort": 80}, {"name": "dns", "containerPort": 53, "protocol": "UDP"}]
NODE = {
    "kind": "Node",
    "metadata": {"name": "e1", "labels": {"os": "linux"}},
    "status": {"addresses": [{"type": "Hostname", "address": "e1"}, {"type": "InternalIP", "address": "10.0.5.11"}]},
}


def peer(word: str) -> Row:
    selector = {"matchLabels": {"house": word[0]}}
    if word == "nodes":
        return {"nodes": {"matchLabels": {"os": "linux"}}}
    if word.endswith("/*"):
        return {"pods": {"namespaceSelector": selector, "podSelector": selector}}
    return {"networks": [word]} if "/" in word else {"namespaces": selector}


def port(word: str, old: bool) -> Row:
    protocol, dummy, numbers = word.partition("/")
    if not numbers:
        return {"namedPort" if old else "destinationNamedPort": word}
    ends = dict(zip(("start", "end"), map(int, numbers.split("-"))))
    if old:
        return (
            {"portRange": {"protocol": protocol.upper(), **ends}}
            if "end" in ends
            else {"portNumber": {"protocol": protocol.upper(), "port": int(numbers)}}
        )
    return {protocol: {"destinationPort": {"range": ends} if "end" in ends else {"number": int(numbers)}}}


def policy(head: str, rules: str, old: bool) -> Row:
    """Return a policy of a table. With `old`, it has the kinds that came before ClusterNetworkPolicy."""
    tier, priority, subject = head.split()
    metadata, spec = {"name": f"{tier}-{priority}".lower()}, dict[str, Any]()
    for action, key, peers, *ports in map(str.split, rules.split(";")):
        rule: Row = {
            "action": "Accept" if action == "Allow" and not old else action,
            key: [*map(peer, peers.split(","))],
        }
        if ports:
            rule["ports" if old else "protocols"] = [port(word, old) for word in ports]
        if tier == "NetworkPolicy":
            rule = {key: [{"namespaceSelector": one["namespaces"]} for one in rule[key]]}
        spec.setdefault("ingress" if key == "from" else "egress", []).append(rule)
    if tier == "NetworkPolicy":
        return {"kind": tier, "metadata": {**metadata, "namespace": subject}, "spec": spec}
    kind = (
        "ClusterNetworkPolicy" if not old else "AdminNetworkPolicy" if tier == "Admin" else "BaselineAdminNetworkPolicy"
    )
    own = {
        "ClusterNetworkPolicy": {"tier": tier, "priority": int(priority)},
        "AdminNetworkPolicy": {"priority": int(priority)},
    }
    return {"kind": kind, "metadata": metadata, "spec": {"subject": peer(subject), **own.get(kind, {}), **spec}}


def probes(text: str) -> Iterator[Probe]:
    for sender, receiver, *ports in map(str.split, text.split(";") if text else ()):
        yield from (Probe(sender, receiver, word.partition("/")[0], int(word.partition("/")[2])) for word in ports)


def case(table: Row, policies: list[Row]) -> Case:
    """Return a table with these policies, and only the hosts that it needs."""
    allowed = {probe: word == "allow" for word in ("allow", "deny") for probe in probes(table.get(word, ""))}
    hosts = {
        name: f"10.0.{'abcde'.index(name[0]) + 1}.1{name[1]}"
        for probe in allowed
        for name in (probe.sender, probe.receiver)
    }
    pods = [
        {"port": name, "namespace": name[0], "labels": {"house": name[0]}, "ports": PORTS}
        for name in hosts
        if name != "e1"
    ]
    namespaces = [
        {"kind": "Namespace", "metadata": {"name": name, "labels": {"house": name}}}
        for name in "abcd"
        if name not in table.get("relabeled", ())
    ]
    return Case(table["source"], [NODE, *namespaces, *policies], hosts, pods, allowed)


def policies_of(table: Row, old: bool) -> list[Row]:
    return [policy(head, rules, old) for head, rules in table["policies"].items()]


@pytest.fixture(autouse=True, params=[release for release in suites() if release >= "23.06"])
def _release(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    install(request.param, monkeypatch)


@pytest.mark.nightly
@pytest.mark.parametrize("kind", ["AdminNetworkPolicy", "ClusterNetworkPolicy"])
def test_conformance(kind: str) -> None:
    assert differences([case(table, policies_of(table, kind == "AdminNetworkPolicy")) for table in TABLES]) == []


@pytest.mark.slow
def test_other_cases() -> None:
    """Priorities keep their order, also between the versions of the API.

    Passed connections get replies. Refused rules fail closed.
    """

    def refused(rules: str) -> Row:
        found = policy("Admin 1 a", rules, False)
        found["spec"]["egress"][1]["to"] = [{"domainNames": ["example.org"]}]
        return found

    ordered = [policy("Admin 1000 a", "Deny to b,c,d", True), policy("Admin 999 a", "Deny to d; Allow to b", True)]
    no_node = policy("Admin 1 a", "Deny to nodes", False)
    no_node["spec"]["egress"][0]["to"] = [{"nodes": {"matchLabels": {"os": "other"}}}]
    cases = [
        case({"source": "high priorities", "allow": "a0 b0 tcp/80", "deny": "a0 c0 tcp/80; a0 d0 tcp/80"}, ordered),
        case(
            {"source": "both versions", "allow": "a0 b0 tcp/80; a0 c0 tcp/80", "deny": "a0 d0 tcp/80"},
            [*ordered, policy("Admin 5 a", "Allow to c", False)],
        ),
        *(
            case({"source": f"Pass in {tier}", "allow": "b0 a0 tcp/80"}, [policy(f"{tier} 1 a", "Pass from b", False)])
            for tier in ("Admin", "Baseline")
        ),
        case(
            {"source": "node", "allow": "a0 b0 tcp/80", "deny": "a0 e1 tcp/80"},
            [policy("Admin 1 a", "Deny to nodes", True)],
        ),
        case({"source": "no node", "allow": "a0 e1 tcp/80; a0 b0 tcp/80"}, [no_node]),
        case(
            {"source": "refused Allow", "allow": "a0 b0 tcp/80; a0 d0 tcp/80", "deny": "a0 c0 tcp/80"},
            [refused("Allow to b; Allow to c; Deny to c")],
        ),
        *(
            case(
                {"source": f"refused {action}", "allow": "a0 b0 tcp/80; d0 a0 tcp/80", "deny": "a0 d0 tcp/80"},
                [refused(f"Allow to b; {action} to c")],
            )
            for action in ("Deny", "Pass")
        ),
    ]
    assert differences(cases, strict=False) == []
