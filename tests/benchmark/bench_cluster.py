# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the CPU time and the memory of the controller of a Kubernetes cluster, with a real Northbound and invented
answers of the API server.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_cluster.py [PODS]`. There are 100 pods on a node
and 50 in a namespace. Every 5 pods have a Service and a policy, and each namespace denies by default.
"""

from __future__ import annotations

import contextlib
import gc
import io
import json
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.kubernetes import controller as _controller
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.kubernetes.northbound import LockedNorthbound
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.kubernetes.objects import KINDS, Object
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.kubernetes.settings import Settings
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.cluster_objects import (
    SETTINGS,
    SITE,
    backends,
    made,
    node,
    pod,
    policy,
    service,
)

SMALL, LARGE = 1000, 10_000
SHARE = 0.5  # of a complete reconcile, which one more pod or policy may cost
COMPLETE, ADDITIONS = "complete reconcile", ("one more pod", "one more policy")


class Api:
    """Answers lists with JSON, which the controller must decode as that of a server."""

    def __init__(self, objects: list[Object]) -> None:
        self.texts = {kind: [json.dumps(one) for one in objects if one["kind"] == kind] for kind in KINDS}

    def call(self, _method: str, path: str) -> Any:
        (kind,) = (kind for kind, (dummy, resource_name) in KINDS.items() if path.endswith(f"/{resource_name}"))
        return json.loads(f'{{"metadata": {{"resourceVersion": "1"}}, "items": [{",".join(self.texts[kind])}]}}')


def objects_of(count: int) -> list[Object]:
    nodes = count // 100
    found = [node(f"n{number}", f"10.244.{number}.0/24", f"10.9.0.{number + 1}") for number in range(nodes)]
    for number in range(count // 50):
        found += [made("Namespace", f"s{number}"), made("NetworkPolicy", f"s{number}/deny", spec={"podSelector": {}})]
    for app in range(count // 5):
        name, places = (
            f"s{app // 10}/a{app}",
            {number: f"10.244.{number % nodes}.{number // nodes + 4}" for number in range(5 * app, 5 * app + 5)},
        )
        found += [
            pod(f"{name}-{number}", f"n{number % nodes}", f"a{app}", podIP=address)
            for number, address in places.items()
        ]
        found += [
            service(name, f"10.96.{app // 250}.{app % 250 + 2}"),
            backends(name, *places.values()),
            policy(name, f"a{app}", f"a{app ^ 1}"),
        ]
    return found


def measure(count: int) -> dict[str, float]:
    """Return the CPU seconds of each kind of step, and the megabytes of this process."""
    gc.set_threshold(_controller.COLLECT)
    api, seconds = Api(objects_of(count)), {}
    with tempfile.TemporaryDirectory(prefix="nb-", dir="/tmp") as directory, contextlib.redirect_stdout(io.StringIO()):
        nb = Ovsdb(Path(directory), schemas("ovn-nb")[0])
        run_module("topology", {"remotes": nb.remotes, "document": SITE}, warnings=True)
        settings = Settings.of({**SETTINGS, "nodes": [[f"n{number}"] * 2 for number in range(count // 100)]})
        controller = _controller.Controller(settings, api, LockedNorthbound(nb.remotes))
        for store in controller.stores.values():
            store.problem = ""

        def step(label: str, one: Object | None = None, event: str = "ADDED") -> None:
            stamp, start = nb.stamp(), time.process_time()
            if one:
                (api.texts[one["kind"]].append if event == "ADDED" else api.texts[one["kind"]].remove)(json.dumps(one))
                controller.stores[one["kind"]].note(
                    [{"type": event, "object": {**one, "metadata": {**one["metadata"], "resourceVersion": "2"}}}], 1
                )
            controller.whole_due = time.monotonic() + 3600 if one else 0
            controller.step()
            seconds.setdefault(label, []).append(time.process_time() - start)
            assert nb.stamp() != stamp or label == COMPLETE, label

        step("first reconcile")
        for number in range(5):
            new = pod(f"s0/new-{number}", "n0", "a0")
            step(COMPLETE)
            step("one more pod", new)
            step("one more policy", policy(f"s0/new-{number}", f"a{number}", f"a{number + 2}"))
            step("one pod less", new, "DELETED")
        nb.stop()
    return {
        **{label: statistics.median(some) for label, some in seconds.items()},
        "MB": resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024,
    }


def main() -> int:
    if len(sys.argv) > 1:
        print(json.dumps(measure(int(sys.argv[1]))))
        return 0
    small, large = (
        json.loads(subprocess.run([sys.executable, __file__, str(count)], stdout=subprocess.PIPE, check=True).stdout)
        for count in (SMALL, LARGE)
    )
    print(f"{'CPU seconds':20}{SMALL:>8,}{LARGE:>8,} pods")
    for label, figure in small.items():
        print(f"{label:20}{figure:8.2f}{large[label]:8.2f}  x {large[label] / figure:.1f}")
    misses = [
        f"{label} costs more than {SHARE:.0%} of a {COMPLETE}"
        for label in ADDITIONS
        if small[label] > SHARE * small[COMPLETE]
    ]
    misses += [
        f"{label} grows faster than the cluster"
        for label in (*ADDITIONS, "MB")
        if large[label] / small[label] > LARGE / SMALL
    ]
    print("\n".join(misses) or "All limits hold.")
    return len(misses)


if __name__ == "__main__":
    sys.exit(main())
