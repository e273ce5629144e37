# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The packed controller of the role ovn_kubernetes, between a real API server and real daemons of OVN."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.kubernetes import kubernetes_program
from ansible_collections.northbound.ovn.tests.support.api_server import ApiServer
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, free_port
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program, schemas, suites
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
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
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority

Start = Callable[..., Daemon]


@pytest.fixture(name="server", scope="module")
def _server() -> Iterator[ApiServer]:
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    server = ApiServer(directory)
    server.create(
        made("Namespace", "shop"), node("h1", "10.244.0.0/24", "10.9.0.1"), node("h2", "10.244.1.0/29", "10.9.0.2")
    )
    yield server
    server.stop()
    shutil.rmtree(directory)


@pytest.fixture(name="api")
def _api(server: ApiServer) -> ApiServer:
    server.kubectl(
        "delete", "--namespace=shop", "--all", "pods,services,endpointslices,networkpolicies,events,egressips"
    )
    return server


@pytest.fixture(name="start")
def _start(api: ApiServer, directory: Path) -> Iterator[Start]:
    """Return a function that starts a controller, and waits until it has reached a state."""
    packed, started = kubernetes_program(str(directory))["path"], []

    def start(
        remotes: list[str],
        until: str = "active",
        files: dict[str, Path] | None = None,
        python: str = sys.executable,
        **settings: Any,
    ) -> Daemon:
        own = directory / f"controller-{len(started)}"
        own.mkdir()
        (own / "settings.json").write_text(json.dumps({**SETTINGS, "remotes": remotes, **settings}))
        for name, path in {"kubeconfig": api.kubeconfig, **(files or {})}.items():
            shutil.copy(path, own / name)
        started.append(
            Daemon(
                [python, "-I", packed, own], own, "controller", lambda: until in (own / "controller.out").read_text()
            )
        )
        return started[-1]

    yield start
    for daemon in started:
        print(daemon.log())
        daemon.stop()


def with_site(remotes: list[str], **options: str) -> list[str]:
    run_module("topology", {"remotes": remotes, "owner": "site", "document": SITE, **options}, warnings=True)
    return remotes


def pods(nb: Ovsdb | Cluster) -> dict[str, str]:
    """Return the address of each pod."""
    return {
        row["name"].split("_")[1]: row["addresses"].split()[1]
        for row in nb.rows("Logical_Switch_Port")
        if row["name"].startswith("shop_")
    }


def events(api: ApiServer) -> list[str]:
    return [
        f"{one['involvedObject']['name']}: {one['message']}" for one in api.get("events", "--namespace=shop")["items"]
    ]


@pytest.mark.nightly
def test_objects_take_effect(api: ApiServer, directory: Path, start: Start, ca: CertificateAuthority) -> None:
    identity = ca.identity("central")
    nb = Ovsdb(directory, schemas("ovn-nb")[0], port=free_port(), identity=identity)
    try:
        files = {"key.pem": identity.private_key, "cert.pem": identity.certificate, "ca.pem": identity.ca_cert}
        start(with_site(nb.remotes, **identity.options()), files=files)
        api.create(
            service("shop/thief", "10.96.0.81", externalIPs=["10.1.0.12"]),
            service("shop/web", "10.96.0.80", type="LoadBalancer"),
        )
        api.create(pod("shop/web", "h1"), backends("shop/web", "10.244.0.4"))
        wait_for(
            lambda: (
                ["192.0.2.80:80", "10.244.0.4:8080"]
                in [vip for row in nb.rows("Load_Balancer") for vip in row["vips"][1]]
            ),
            "the Service works",
        )
        wait_for(
            lambda: "192.0.2.80" in str(api.get("service/web", "--namespace=shop")["status"]),
            "the Service has its address",
        )
        wait_for(lambda: events(api), "an Event")
        api.kubectl("delete", "--namespace=shop", "pod/web", "service/web")
        wait_for(lambda: not pods(nb) and "shop.web" not in str(nb.rows("Load_Balancer")), "the rows are gone")
        assert events(api) == [
            "thief: externalIPs: 10.1.0.12 is not a free address of ovn_kubernetes_addresses, and is ignored"
        ]
    finally:
        nb.stop()


@pytest.mark.nightly
@pytest.mark.parametrize("library", ["kubernetes==12.0.1", "kubernetes==22.6.0", "kubernetes==36.*", "kubernetes>=37"])
def test_other_releases_of_the_library(library: str, api: ApiServer, nb: Ovsdb, start: Start, directory: Path) -> None:
    """Those of Ubuntu 22.04 and Debian 12, and the newest ones.

    The controller lists, watches, patches, creates, and understands a refusal.
    """
    python = str(directory / "venv/bin/python")
    subprocess.run(["uv", "venv", "--quiet", "--python", sys.executable, directory / "venv"], check=True)
    subprocess.run(
        ["uv", "pip", "install", "--quiet", "--python", python, "--requirement", ROOT / "requirements.txt", library],
        check=True,
    )
    start(with_site(nb.remotes), python=python)
    api.create(
        service("shop/thief", "10.96.0.81", externalIPs=["10.1.0.12"]),
        service("shop/web", "10.96.0.80", type="LoadBalancer"),
    )
    wait_for(
        lambda: "192.0.2.80" in str(api.get("service/web", "--namespace=shop")["status"]), "the Service has its address"
    )
    wait_for(lambda: events(api), "an Event")
    wrong = directory / "wrong"
    wrong.write_text(api.kubeconfig.read_text().replace('"token": "', '"token": "wrong'))
    start(nb.remotes, "401 Unauthorized; check ovn_kubernetes_kubeconfig", {"kubeconfig": wrong}, python)


@pytest.mark.nightly
def test_pods_are_isolated_from_the_start(api: ApiServer, nb: Ovsdb, start: Start) -> None:
    """No transaction has the port of a pod without the policy that was created just before it."""
    start(with_site(nb.remotes))
    api.create(
        *(
            one
            for number in range(30)
            for one in (policy(f"shop/p{number}", f"p{number}"), pod(f"shop/p{number}", "h1"))
        )
    )
    wait_for(lambda: len(pods(nb)) == 30, "all pods have ports")
    records = [json.loads(line) for line in nb.file.read_text().splitlines() if line.startswith("{")]
    ports = [
        (uuid, record)
        for record in records
        for uuid, row in record.get("Logical_Switch_Port", {}).items()
        if row.get("name", "").startswith("shop_")
    ]
    assert len(ports) == 30
    assert all(uuid in str(record.get("Port_Group")) for uuid, record in ports)


@pytest.mark.nightly
def test_address_is_reused_when_all_chassis_have_forgotten_it(api: ApiServer, directory: Path, start: Start) -> None:
    site = Site(directory, list(suites())[-1])
    try:
        chassis = site.add("h1")
        start(with_site(site.nb.remotes))
        api.create(*(pod(f"shop/{name}", "h2") for name in "abc"))
        wait_for(lambda: len(pods(site.nb)) == 3, "the node is full")
        address = pods(site.nb)["a"]
        chassis.controller.pause()
        api.kubectl("delete", "--namespace=shop", "pod/a")
        api.create(pod("shop/d", "h2"))
        wait_for(lambda: "d: its node has no free address" in str(events(api)), "the pod waits")
        api.create(pod("shop/elsewhere", "h1"))
        wait_for(lambda: "elsewhere" in pods(site.nb), "other nodes continue")
        assert "d" not in pods(site.nb)
        chassis.controller.resume()
        wait_for(lambda: pods(site.nb).get("d") == address, "the pod has the address")
    finally:
        site.stop()


@pytest.mark.nightly
def test_standby_takes_over(api: ApiServer, nb: Ovsdb, start: Start) -> None:
    first, second = start(with_site(nb.remotes)), start(nb.remotes, "standby")
    api.create(pod("shop/a", "h1"))
    wait_for(lambda: pods(nb), "the pod has a port")
    assert "created" not in second.log()
    first.kill()
    api.create(pod("shop/b", "h1"))
    wait_for(lambda: pods(nb) == {"a": "10.244.0.4", "b": "10.244.0.5"}, "the second pod has a port")


@pytest.mark.nightly
def test_loss_of_the_active_host(api: ApiServer, directory: Path, start: Start) -> None:
    """The controller beside the leader is active. Both stop without closing their connections, and later return."""
    cluster = Cluster(directory, schemas("ovn-nb")[0])
    try:
        with_site(cluster.remotes)
        leader = cluster.leader()
        others = [
            start(cluster.remotes, "active" if number == 0 else "standby", local=one.remote)
            for number, one in enumerate(m for m in cluster.members if m is not leader)
        ]
        active = start(cluster.remotes, local=leader.remote)
        wait_for(lambda: all(one.log().endswith("standby\n") for one in others), "the others are standby")
        active.pause()
        leader.daemon.pause()
        api.create(pod("shop/a", "h1"))
        wait_for(
            lambda: any("created 1 Logical_Switch_Port" in one.log() for one in others),
            "another controller has created the port",
        )
        leader.daemon.resume()
        active.resume()
        api.create(pod("shop/b", "h1"))
        wait_for(lambda: pods(cluster) == {"a": "10.244.0.4", "b": "10.244.0.5"}, "the second pod has a port")
        wait_for(
            lambda: sum(one.log().endswith("standby\n") for one in (active, *others)) == 2, "one controller is active"
        )
    finally:
        cluster.stop()


@pytest.mark.nightly
def test_nothing_is_removed_without_the_api_server(api: ApiServer, nb: Ovsdb, start: Start) -> None:
    first = start(with_site(nb.remotes))
    api.create(pod("shop/a", "h1"))
    wait_for(lambda: pods(nb), "the pod has a port")
    stamp = nb.stamp()
    api.daemon.kill()
    try:
        wait_for(lambda: "check the API server" in first.log(), "the controller has noticed it")
        first.stop()
        start(nb.remotes, "check the API server")
        assert nb.stamp() == stamp
    finally:
        api.daemon.start()
    api.create(pod("shop/b", "h1"))
    wait_for(lambda: len(pods(nb)) == 2, "the second pod has a port")


@pytest.mark.nightly
def test_restored_northbound(api: ApiServer, nb: Ovsdb, start: Start) -> None:
    """Running pods get their own addresses again, and a recreated port of the site gets its policy."""
    start(with_site(nb.remotes))
    backup = nb.file.read_bytes()
    api.create(pod("shop/a", "h1"), pod("shop/b", "h1"))
    wait_for(lambda: len(pods(nb)) == 2, "the pods have ports")
    api.kubectl(
        "patch",
        "--namespace=shop",
        "pod/b",
        "--subresource=status",
        "--type=merge",
        '--patch={"status": {"podIP": "10.244.0.5"}}',
    )
    api.kubectl("delete", "--namespace=shop", "pod/a")
    nb.stop()
    nb.file.write_bytes(backup)
    nb.daemon.start()
    wait_for(lambda: pods(nb) == {"b": "10.244.0.5"}, "the pod has its port again")


@pytest.mark.nightly
def test_upgraded_schema(api: ApiServer, nb: Ovsdb, start: Start) -> None:
    """The controller continues after the conversion of the playbook upgrade, and pods keep their ports."""
    start(with_site(nb.remotes))
    api.create(policy("shop/a", "a", "b"), pod("shop/a", "h1"))
    wait_for(lambda: pods(nb), "the pod has a port")
    port = ("--bare", "--columns=_uuid,name", "find", "Logical_Switch_Port", 'addresses="0a:00:0a:f4:00:04 10.244.0.4"')
    before = nb.ctl(*port)
    run(program("ovsdb-client"), "convert", nb.unix, schemas("ovn-nb")[-1])  # this ends all connections
    api.create(pod("shop/b", "h1"))
    wait_for(lambda: "tcp.dst == 8080" in nb.ctl("list", "ACL"), "the second pod may connect")
    assert "shop_a_" in before
    assert nb.ctl(*port) == before


@pytest.mark.nightly
def test_recreated_workload_gets_its_policy(api: ApiServer, nb: Ovsdb, start: Start) -> None:
    def is_isolated() -> bool:
        return nb.row("Logical_Switch_Port", ["name", "==", "vm-2"])["_uuid"][1] in str(nb.rows("Port_Group"))

    start(with_site(nb.remotes), workloads=[{"port": "vm-2", "namespace": "shop", "labels": {"app": "db"}}])
    api.create(policy("shop/db", "db"))
    wait_for(is_isolated, "the policy applies")
    nb.ctl("lsp-del", "vm-2")
    api.create(pod("shop/a", "h1"))
    wait_for(lambda: pods(nb), "pods start without the port")
    with_site(nb.remotes)
    wait_for(is_isolated, "the policy applies again")


@pytest.mark.nightly
def test_wrong_kubeconfig(api: ApiServer, nb: Ovsdb, start: Start, directory: Path) -> None:
    path = directory / "wrong"
    path.write_text(api.kubeconfig.read_text().replace('"token": "', '"token": "secret'))
    assert (
        "secret"
        not in start(nb.remotes, "401 Unauthorized; check ovn_kubernetes_kubeconfig", {"kubeconfig": path}).log()
    )
    path.write_text("users: [secret")
    with pytest.raises(RuntimeError, match="is not a valid kubeconfig") as error:
        start(nb.remotes, files={"kubeconfig": path})
    assert "secret" not in str(error.value)
