# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands, objects and real connections in the cluster of this scenario."""

from __future__ import annotations

import json
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml

HERE = Path(__file__).parents[1]
CENTRAL, NODES = ("c1", "c2", "h2"), {"h1": "10.162.0.21", "h2": "10.162.0.22"}
NBCTL = "ovn-nbctl --no-leader-only"


def podman(*words: str, given: str = "", check: bool = True) -> str:
    done = subprocess.run(["podman", *words], input=given, capture_output=True, text=True, timeout=400, check=False)
    assert done.returncode == 0 or not check, done.stderr + done.stdout
    return (done.stdout + (done.stderr if done.returncode else "")).strip()


def on(host: str, command: str, **options: Any) -> str:
    return podman("exec", "--interactive", f"ovn-kubernetes-{host}", "sh", "-c", command, **options)


def kubectl(command: str, **options: Any) -> str:
    return on("h1", f"kubectl --namespace=shop {command}", **options)


def ansible(*command: str, succeeds: bool = True) -> str:
    inventories = [f"--inventory={HERE.parent / place}/inventory.yml" for place in ("resources", "kubernetes")]
    done = subprocess.run([*command, *inventories], input="", capture_output=True, text=True, check=False)
    assert (done.returncode == 0) == succeeds, done.stdout[-5000:] + done.stderr
    return " ".join(done.stdout.split())


def playbook(name: str, *options: str, succeeds: bool = True) -> str:
    return ansible("ansible-playbook", f"northbound.ovn.{name}", *options, succeeds=succeeds)


def until(read: Callable[[], str], *parts: str, seconds: float = 120) -> str:
    """Wait until a text has all parts."""
    deadline = time.monotonic() + seconds
    while not all(map((text := read()).__contains__, parts)):
        assert time.monotonic() < deadline, f"{parts} not in: {text}"
        time.sleep(0.5)  # each reading starts processes
    return text


def pods(selector: str = "") -> list[dict[str, Any]]:
    return list(json.loads(kubectl(f"get pods --output=json {selector}"))["items"])


def address(app: str, node: str) -> str:
    return str(pods(f"--selector=app={app} --field-selector=spec.nodeName={node}")[0]["status"]["podIP"])


def ask(client: str, target: str) -> str:
    """Return the name of the server and the client's address that it sees, or an error.

    A client is a host, a virtual machine, or APP@NODE.
    """
    command = f"busybox timeout 4 busybox wget -qO- http://{target}/cgi-bin/who"
    app, dummy, node = client.partition("@")
    if node:
        find = (
            f"for ns in /run/netns/cni-*; do nsenter --net=$ns ip -o address | grep -q ' {ADDRESSES[client]}/' && "
            "break; done"
        )
        return on(node, f"{find}; nsenter --net=$ns {command}", check=False)
    return on("h1", f"ip netns exec {app} {command}", check=False) if "-" in app else on(app, command, check=False)


def answers(client: str, target: str, *parts: str) -> str:
    return until(lambda: ask(client, target), *(parts or ["web-"]))


def is_dropped(client: str, target: str) -> None:
    until(lambda: f"<{ask(client, target).replace('Terminated', '')}>", "<>", seconds=30)


def state(host: str) -> str:
    return on(host, "systemctl show --property=StatusText --value ovn-kubernetes")


def active() -> str:
    return until(lambda: " ".join(f"{host}={state(host)}" for host in CENTRAL), "=active").partition("=active")[0][-2:]


@contextmanager
def applied(*objects: dict[str, Any]) -> Iterator[None]:
    text = json.dumps({"apiVersion": "v1", "kind": "List", "items": objects})
    on("h1", "kubectl apply --filename=-", given=text)
    try:
        yield
    finally:
        on("h1", "kubectl delete --ignore-not-found --filename=-", given=text)


def made(kind: str, name: str, spec: str, namespace: str = "shop") -> dict[str, Any]:
    versions = {
        "NetworkPolicy": "networking.k8s.io/v1",
        "EgressIP": "k8s.ovn.org/v1",
        "AdminNetworkPolicy": "policy.networking.k8s.io/v1alpha1",
    }
    metadata = {"name": name, "labels": {"app": name}, **({"namespace": namespace} if namespace else {})}
    return {"apiVersion": versions.get(kind, "v1"), "kind": kind, "metadata": metadata, "spec": yaml.safe_load(spec)}


def pod(name: str, node: str = "h1", command: str = "httpd -f -p 0.0.0.0:8080 -h /www") -> dict[str, Any]:
    return made(
        "Pod",
        name,
        (
            f"{{nodeName: {node}, terminationGracePeriodSeconds: 0, containers: [{{name: box, image: 'box:1', "
            f"command: [sh, -c, '{command}']}}]}}"
        ),
    )


def only(app: str, peer: str, namespace: str = "shop") -> dict[str, Any]:
    """Return a policy that admits one peer."""
    return made(
        "NetworkPolicy",
        app,
        f"{{podSelector: {{matchLabels: {{app: {app}}}}}, ingress: [{{from: [{peer}]}}]}}",
        namespace,
    )


def is_ready(*names: str) -> None:
    kubectl(f"wait --for=condition=Ready --timeout=240s {' '.join(f'pod/{name}' for name in names) or 'pods --all'}")


def starts_pods(name: str) -> None:
    with applied(pod(name)):
        is_ready(name)
        answers("vm-1", f"{address(name, 'h1')}:8080", name)


def keeps_traffic() -> None:
    for client, target in (("client@h2", "10.96.0.80"), ("vm-1", "10.96.0.80"), ("c1", "192.0.2.80")):
        answers(client, target)


ADDRESSES: dict[str, str] = {}
