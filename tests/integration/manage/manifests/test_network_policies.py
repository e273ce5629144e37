# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Policies have the meaning that Kubernetes documents, asked of ovn-northd for each pair of nine pods in three
namespaces.
"""

from __future__ import annotations

import json
import shutil
import tempfile
from collections.abc import Callable, Iterator
from itertools import permutations
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.filter.kubernetes_objects import kubernetes_objects
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

PODS = [f"{namespace}/{pod}" for namespace in "xyz" for pod in "abc"]
ADDRESSES = {pod: f"10.{1 + number // 3}.0.{10 + number % 3}" for number, pod in enumerate(PODS)}
# Every pod serves port 80, and names port 81; the pods of z have another number for that name.
WORKLOADS = [
    {
        "port": pod,
        "namespace": pod[0],
        "labels": {"pod": pod[2], "tier": "back" if pod[2] == "c" else "front"},
        "ports": {"web": 82 if pod[0] == "z" else 81},
    }
    for pod in PODS
]
NAMESPACES = {"x": {"ns": "x"}, "y": {"ns": "y"}, "z": {"ns": "z", "guest": "yes"}}


def policy(text: str, name: str = "one", namespace: str = "x") -> dict[str, Any]:
    """Return a manifest. The text is its `spec`."""
    return {"kind": "NetworkPolicy", "metadata": {"name": name, "namespace": namespace}, "spec": yaml.safe_load(text)}


def admin(
    rules: str, priority: int | None = 10, subject: str = "{namespaces: {matchLabels: {ns: x}}}", name: str = "admin"
) -> dict[str, Any]:
    """Return an AdminNetworkPolicy; without a priority, the baseline."""
    spec = {"subject": yaml.safe_load(subject), **yaml.safe_load(rules)}
    kind = "BaselineAdminNetworkPolicy" if priority is None else "AdminNetworkPolicy"
    return {
        "kind": kind,
        "metadata": {"name": name},
        "spec": spec if priority is None else {**spec, "priority": priority},
    }


def cluster(rules: str, tier: str, priority: int = 1000) -> dict[str, Any]:
    """Return a ClusterNetworkPolicy for the pods of x."""
    spec = {
        "tier": tier,
        "priority": priority,
        "subject": {"namespaces": {"matchLabels": {"ns": "x"}}},
        **yaml.safe_load(rules),
    }
    return {
        "kind": "ClusterNetworkPolicy",
        "apiVersion": "policy.networking.k8s.io/v1alpha2",
        "metadata": {"name": f"{tier}-{priority}".lower()},
        "spec": spec,
    }


Allowed = Callable[[str, str, int], bool]
# Each case: its policies, whether a pod reaches another one at a port, and the ports to ask about.
CASES: dict[str, tuple[list[dict[str, Any]], Allowed, list[int]]] = {
    "deny all ingress": ([policy("{podSelector: {}}")], lambda a, b, port: b[0] != "x", [80]),
    "deny ingress and egress": (
        [policy("{podSelector: {}, policyTypes: [Ingress, Egress]}")],
        lambda a, b, port: "x" not in (a[0], b[0]),
        [80],
    ),
    "deny egress only": ([policy("{podSelector: {}, policyTypes: [Egress]}")], lambda a, b, port: a[0] != "x", [80]),
    "an empty rule allows all": ([policy("{podSelector: {}, ingress: [{}]}")], lambda a, b, port: True, [80]),
    "pods of the same namespace": (
        [policy("{podSelector: {matchLabels: {pod: a}}, ingress: [{from: [{podSelector: {matchLabels: {pod: b}}}]}]}")],
        lambda a, b, port: b != "x/a" or a == "x/b",
        [80],
    ),
    "all pods of a namespace": (
        [policy("{podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {ns: y}}}]}]}")],
        lambda a, b, port: b[0] != "x" or a[0] == "y",
        [80],
    ),
    "a namespace by its name": (
        [
            policy(
                "{podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "
                "z}}}]}]}"
            )
        ],
        lambda a, b, port: b[0] != "x" or a[0] == "z",
        [80],
    ),
    "both selectors of one peer": (
        [
            policy(
                "{podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {ns: y}}, podSelector: "
                "{matchLabels: {pod: b}}}]}]}"
            )
        ],
        lambda a, b, port: b[0] != "x" or a == "y/b",
        [80],
    ),
    "one of two peers": (
        [
            policy(
                "{podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {ns: y}}}, {podSelector: "
                "{matchLabels: {pod: b}}}]}]}"
            )
        ],
        lambda a, b, port: b[0] != "x" or a[0] == "y" or a == "x/b",
        [80],
    ),
    "expressions": (
        [
            policy(
                """{podSelector: {matchExpressions: [{key: tier, operator: In, values: [front]}]},
                ingress: [{from: [{namespaceSelector: {matchExpressions:
                [{key: guest, operator: DoesNotExist}, {key: ns, operator: NotIn, values: [x]}]}}]}]}"""
            )
        ],
        lambda a, b, port: b not in ("x/a", "x/b") or a[0] == "y",
        [80],
    ),
    "no pod matches": (
        [
            policy(
                "{podSelector: {matchLabels: {pod: a}}, ingress: [{from: [{podSelector: {matchLabels: {pod: none}}}]}]}"
            )
        ],
        lambda a, b, port: b != "x/a",
        [80],
    ),
    "one port": (
        [policy("{podSelector: {}, ingress: [{ports: [{port: 81}]}]}")],
        lambda a, b, port: b[0] != "x" or port == 81,
        [80, 81],
    ),
    "a range of ports": (
        [policy("{podSelector: {}, ingress: [{ports: [{port: 81, endPort: 90}]}]}")],
        lambda a, b, port: b[0] != "x" or 81 <= port <= 90,
        [80, 81, 90, 91],
    ),
    "a protocol": (
        [policy("{podSelector: {}, ingress: [{ports: [{protocol: UDP}]}]}")],
        lambda a, b, port: b[0] != "x",
        [80],
    ),
    "a named port": (
        [policy("{podSelector: {}, ingress: [{ports: [{port: web}]}]}", namespace="z")],
        lambda a, b, port: b[0] != "z" or port == 82,
        [81, 82],
    ),
    "a named port of the receivers": (
        [policy("{podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: web}]}]}")],
        lambda a, b, port: a[0] != "x" or port == (82 if b[0] == "z" else 81),
        [81, 82],
    ),
    "a named port for two protocols": (
        [
            policy(
                "{podSelector: {}, policyTypes: [Egress], egress: [{ports: [{protocol: UDP, port: web}, {protocol: "
                "TCP, port: web}]}]}"
            )
        ],
        lambda a, b, port: a[0] != "x" or port == (82 if b[0] == "z" else 81),
        [81, 82],
    ),
    "an admin denies a named port": (
        [admin("{egress: [{action: Deny, to: [{namespaces: {}}], ports: [{namedPort: web}]}]}")],
        lambda a, b, port: a[0] != "x" or port != (82 if b[0] == "z" else 81),
        [81, 82],
    ),
    "an empty list of egress rules": (
        [policy("{podSelector: {}, ingress: [], egress: []}")],
        lambda a, b, port: b[0] != "x",
        [80],
    ),
    "an unknown named port": (
        [policy("{podSelector: {}, ingress: [{ports: [{port: dns}]}]}")],
        lambda a, b, port: b[0] != "x",
        [80],
    ),
    "egress to pods": (
        [
            policy(
                "{podSelector: {matchLabels: {pod: a}}, policyTypes: [Egress], egress: [{to: [{podSelector: "
                "{matchLabels: {pod: b}}}]}]}"
            )
        ],
        lambda a, b, port: a != "x/a" or b == "x/b",
        [80],
    ),
    "a network with an exception": (
        [
            policy(
                "{podSelector: {}, egress: [{to: [{ipBlock: {cidr: 10.2.0.0/16, except: [10.2.0.11/32]}}]}], "
                "policyTypes: [Egress]}"
            )
        ],
        lambda a, b, port: a[0] != "x" or b in ("y/a", "y/c"),
        [80],
    ),
    "every address but a network": (
        [policy("{podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.2.0.0/24]}}]}]}")],
        lambda a, b, port: b[0] != "x" or a[0] != "y",
        [80],
    ),
    "policies add up": (
        [
            policy("{podSelector: {}}"),
            policy("{podSelector: {matchLabels: {pod: a}}, ingress: [{from: [{podSelector: {}}]}]}", "two"),
            policy("{podSelector: {}, ingress: [{from: [{namespaceSelector: {}}], ports: [{port: 81}]}]}", "three"),
        ],
        lambda a, b, port: b[0] != "x" or port == 81 or (b == "x/a" and a[0] == "x"),
        [80, 81],
    ),
    "an admin denies what a policy allows": (
        [
            policy("{podSelector: {}, ingress: [{}]}"),
            admin("{ingress: [{action: Deny, from: [{namespaces: {matchLabels: {ns: y}}}]}]}"),
        ],
        lambda a, b, port: b[0] != "x" or a[0] != "y",
        [80],
    ),
    "an admin allows what a policy denies": (
        [
            policy("{podSelector: {}}"),
            admin(
                "{ingress: [{action: Allow, from: [{pods: {podSelector: {matchLabels: {pod: a}}}}], ports: "
                "[{namedPort: web}]}]}"
            ),
        ],
        lambda a, b, port: b[0] != "x" or (a[2] == "a" and port == 81),
        [80, 81],
    ),
    "the first rule decides": (
        [
            admin(
                """{ingress: [{action: Allow, from: [{namespaces: {matchLabels: {ns: y}}}],
                ports: [{portNumber: {port: 80}}]},
                {action: Deny, from: [{namespaces: {}}], ports: [{portRange: {start: 80, end: 81}}]}]}"""
            )
        ],
        lambda a, b, port: b[0] != "x" or port == 82 or (a[0] == "y" and port == 80),
        [80, 81, 82],
    ),
    "the lowest priority decides": (
        [
            admin("{egress: [{action: Deny, to: [{networks: [0.0.0.0/0]}]}]}", 20, name="last"),
            admin("{egress: [{action: Allow, to: [{networks: [10.2.0.0/24]}]}]}", 3, name="first"),
        ],
        lambda a, b, port: a[0] != "x" or b[0] == "y",
        [80],
    ),
    "pass leaves the decision to policies and the baseline": (
        [
            admin(
                "{ingress: [{action: Pass, from: [{namespaces: {matchLabels: {ns: y}}}]}, {action: Deny, from: "
                "[{namespaces: {}}]}]}"
            ),
            policy("{podSelector: {matchLabels: {pod: a}}, ingress: [{ports: [{port: 80}]}]}"),
            admin("{ingress: [{action: Deny, from: [{namespaces: {}}]}]}", None, name="default"),
        ],
        lambda a, b, port: b[0] != "x" or (a[0] == "y" and b == "x/a" and port == 80),
        [80, 81],
    ),
    "policies decide before the baseline": (
        [
            policy(
                "{podSelector: {matchLabels: {pod: a}}, ingress: [{from: [{namespaceSelector: {matchLabels: {ns: "
                "z}}}]}]}"
            ),
            admin("{ingress: [{action: Deny, from: [{namespaces: {}}]}]}", None, name="default"),
        ],
        lambda a, b, port: b[0] != "x" or (b == "x/a" and a[0] == "z"),
        [80],
    ),
    "tiers and priorities of a cluster": (
        [
            cluster(
                (
                    "{ingress: [{action: Deny, from: [{namespaces: {}}], protocols: [{udp: {}}, {tcp: "
                    "{destinationPort: {range: {start: 81, end: 82}}}}]}]}"
                ),
                "Admin",
            ),
            cluster(
                (
                    "{ingress: [{action: Accept, from: [{pods: {podSelector: {matchLabels: {pod: a}}}}], protocols: "
                    "[{destinationNamedPort: web}]}]}"
                ),
                "Admin",
                9,
            ),
            policy(
                "{podSelector: {matchLabels: {pod: a}}, ingress: [{from: [{namespaceSelector: {matchLabels: {ns: "
                "z}}}]}]}"
            ),
            cluster(
                (
                    "{ingress: [{action: Deny, from: [{namespaces: {}}], protocols: [{tcp: {destinationPort: "
                    "{number: 83}}}]}]}"
                ),
                "Baseline",
                0,
            ),
        ],
        lambda a, b, port: (
            b[0] != "x"
            or (port == 81 and a[2] == "a")
            or (port == 83 and b == "x/a" and a[0] == "z")
            or (port == 80 and (b != "x/a" or a[0] == "z"))
        ),
        [80, 81, 82, 83],
    ),
    "both ends must allow": (
        [
            policy("{podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {ns: y}}}]}]}"),
            policy(
                (
                    "{podSelector: {}, policyTypes: [Egress], egress: [{to: [{namespaceSelector: {matchLabels: {ns: "
                    "z}}}]}]}"
                ),
                namespace="y",
            ),
        ],
        lambda a, b, port: (b[0] != "x" or a[0] == "y") and (a[0] != "y" or b[0] == "z"),
        [80],
    ),
}


@pytest.fixture(name="site", scope="module")
def _site() -> Iterator[Site]:
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    site = Site(directory, list(suites())[-1])
    site.add("h1")
    switches, edges = [], []
    for number, namespace in enumerate("xyz", 1):
        up = {
            "name": f"up-{number}",
            "type": "router",
            "addresses": ["router"],
            "options": {"router-port": f"edge-{number}"},
        }
        pods = [
            {"name": pod, "addresses": [f"02:00:00:00:0{number}:{address.rpartition('.')[2]} {address}"]}
            for pod, address in ADDRESSES.items()
            if pod[0] == namespace
        ]
        switches.append({"name": namespace, "ports": [up, *pods]})
        edges.append(
            {"name": f"edge-{number}", "mac": f"02:00:00:00:0{number}:01", "networks": [f"10.{number}.0.1/24"]}
        )
    document = {"logical_switches": switches, "logical_routers": [{"name": "edge", "ports": edges}]}
    run_module("topology", {"remotes": site.nb.remotes, "document": document})
    yield site
    site.stop()
    shutil.rmtree(directory)


@pytest.mark.nightly
@pytest.mark.parametrize("case", CASES)
def test_meaning(site: Site, case: str) -> None:
    check(site, *CASES[case])


DENY = "{ingress: [{action: Deny, from: [{namespaces: {}}]}]}"


@pytest.mark.parametrize(
    "policies",
    [
        [policy("{podSelector: {}}")],
        [admin(DENY)],
        [admin(DENY, None)],
        [cluster(DENY, "Admin"), policy("{podSelector: {}}")],
    ],
)
@pytest.mark.slow
def test_probes(site: Site, policies: list[dict[str, Any]]) -> None:
    """No policy blocks the node, which is here in the place of a pod."""
    check(
        site,
        policies,
        lambda a, b, port: b[0] != "x" or a == "z/c",
        [80],
        probes_from=["2001:db8::1", ADDRESSES["z/c"]],
    )


def test_replies_pass_policies_that_only_deny(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """Each namespace has a switch of its own, which must track connections although its policy allows nothing."""
    install(site.release, monkeypatch)
    closed = admin(DENY, subject="{namespaces: {matchLabels: {ns: z}}}")
    policies = [policy("{policyTypes: [Ingress]}"), policy("{policyTypes: [Egress]}", namespace="y"), closed]
    document = kubernetes_objects(policies, WORKLOADS, NAMESPACES)
    run_module("topology", {"remotes": site.nb.remotes, "document": document, "owner": "policies", "prune": True})
    site.settle()
    expectation = {
        "from": {"ports": ["x/a", "z/a"]},
        "to": {"ports": ["y/a"]},
        "protocol": "tcp",
        "destination_ports": [80],
        "expect": "allow",
    }
    arguments = {"src": str(site.nb.file), "executable": ovn_trace(site.release), "answer_by": "packets"}
    assert run_module("reachability", {**arguments, "expectations": [expectation]})["total"] == 2


def check(site: Site, policies: list[dict[str, Any]], allowed: Allowed, ports: list[int], **options: Any) -> None:
    """Apply policies, and ask for each pair of pods whether one reaches the other."""
    document = kubernetes_objects({"kind": "List", "items": policies}, WORKLOADS, NAMESPACES, **options)
    run_module(
        "topology",
        {"remotes": site.nb.remotes, "document": document, "owner": "policies", "prune": True, "prune_limit": "100%"},
    )
    site.settle()
    expectations = []
    for sender, receiver in permutations(PODS, 2):
        for answer in ("allow", "deny"):
            wanted = [port for port in ports if allowed(sender, receiver, port) == (answer == "allow")]
            if wanted:
                ends = {"from": {"ports": [sender]}, "to": {"ports": [receiver]}}
                expectations.append({**ends, "protocol": "tcp", "destination_ports": wanted, "expect": answer})
    arguments = {
        "remotes": site.sb.remotes,
        "nb_remotes": site.nb.remotes,
        "executable": ovn_trace(site.release),
        "answer_by": "simulation",
    }
    result = run_module("reachability", {**arguments, "expectations": expectations}, fails=None)
    assert not result["failures"], json.dumps(
        [f"{failure['title']}: {failure['verdict']}" for failure in result["failures"]][:9], indent=1
    )
    assert result["total"] == 72 * len(ports)
