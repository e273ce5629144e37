# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the translation of a Kubernetes cluster.

Ten times the pods, Services and policies must take about ten times the CPU time.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_translation.py`.
"""

from __future__ import annotations

import gc
import sys
import time
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.plugins.filter.kubernetes_objects import kubernetes_objects

WANTED = 14  # times as long; larger data fit the caches of the CPU less well


def cluster(pods: int, hard: bool) -> tuple[list[dict[str, Any]], list[dict[str, Any]]]:
    """Return objects and workloads: 50 pods in a namespace, and a Service and a policy for every 5.

    :param hard: the policies have peers in all namespaces, a label that all pods share, and a named port of all pods.
    """
    objects, workloads = [], []
    for number in range(pods // 5):
        app, space = f"a{number}", f"s{number // 10}"
        metadata, addresses = (
            {"name": app, "namespace": space},
            [f"10.{number // 250}.{number % 250}.{host}" for host in range(1, 6)],
        )
        workloads += [
            {"port": ip, "addresses": ip, "namespace": space, "labels": {"all": "x", "app": app}, "ports": {app: 80}}
            for ip in addresses
        ]
        service = {"clusterIP": f"10.96.{number // 250}.{number % 250}", "ports": [{"port": 80}]}
        ends = {
            "addressType": "IPv4",
            "endpoints": [{"addresses": [ip], "conditions": {"ready": True}} for ip in addresses],
            "ports": [{"port": 80}],
        }
        peer = {"podSelector": {"matchLabels": {"app": f"a{number ^ 1}"}}}
        policy: dict[str, Any] = {
            "podSelector": {"matchLabels": {"app": app}},
            "ingress": [{"from": [peer], "ports": [{"port": 80}]}],
        }
        if hard:
            policy["ingress"] = [
                {
                    "from": [
                        {"namespaceSelector": {}, "podSelector": {"matchLabels": {"all": "x", "app": f"a{number ^ 1}"}}}
                    ]
                }
            ]
            policy["egress"] = [{"ports": [{"port": app}]}]
        objects += [
            {"kind": "Service", "metadata": metadata, "spec": service},
            {"kind": "EndpointSlice", "metadata": {**metadata, "labels": {"kubernetes.io/service-name": app}}, **ends},
            {"kind": "NetworkPolicy", "metadata": metadata, "spec": policy},
        ]
    objects += [
        {"kind": "NetworkPolicy", "metadata": {"name": "deny", "namespace": f"s{number}"}}
        for number in range(pods // 50)
    ]
    return objects, workloads


def seconds(pods: int, hard: bool) -> float:
    """Return the least CPU time of three translations."""
    objects, workloads = cluster(pods, hard)
    times = []
    for dummy in range(3):
        gc.collect()
        start = time.process_time()
        kubernetes_objects(objects, workloads, switches=["pods"])
        times.append(time.process_time() - start)
    return min(times)


def main() -> int:
    slow = False
    for hard in (False, True):
        small, large = seconds(1000, hard), seconds(10000, hard)
        print(
            f"{'hard' if hard else 'usual'} policies: 1,000 pods {small:.3f} s, 10,000 pods {large:.3f} s, "
            f"{large / small:.1f} times as long"
        )
        slow |= large > WANTED * small
    return int(slow)


if __name__ == "__main__":
    sys.exit(main())
