# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CNI plugin, called as runtimes call it, with real packets."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn import marks as _marks
from ansible_collections.northbound.ovn.tests.support.container_host import ContainerHost, mac_of
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.traffic.ping import ping

CONF = {"cniVersion": "1.1.0", "name": "ovn", "type": "northbound-ovn"}
ANNOTATIONS = "io.kubernetes.cri.pod-annotations"


@pytest.fixture(name="host")
def _host(directory: Path, nb: Ovsdb, sb: Ovsdb) -> Iterator[ContainerHost]:
    host = ContainerHost(directory, nb, sb)
    for name in ("one", "two"):
        host.run("ip", "netns", "add", name)
    yield host
    host.stop()


def pod(name: str, **annotations: str) -> dict[str, Any]:
    """Return the arguments of a call for a pod in the namespace shop."""
    conf = {"runtimeConfig": {ANNOTATIONS: {f"ovn/{key}": value for key, value in annotations.items()}}}
    return {"conf": conf, "CNI_ARGS": f"IgnoreUnknown=1;K8S_POD_NAMESPACE=shop;K8S_POD_NAME={name}"}


def call(
    host: ContainerHost, command: str, conf: Any = None, container: str = "one", **variables: str
) -> tuple[int, Any]:
    """Call the plugin for a container, and return its exit status and answer."""
    given = {
        "CNI_COMMAND": command,
        "CNI_CONTAINERID": container,
        "CNI_NETNS": f"/run/netns/{container}",
        "CNI_IFNAME": "eth0",
        "CNI_PATH": "/opt/cni/bin",
    }
    text = conf if isinstance(conf, str) else json.dumps({**CONF, **(conf or {})})
    environment = {**host.environment, **given, **variables}
    done = subprocess.run(
        host.command("cni_plugin.py"),
        input=text,
        env=environment,
        capture_output=True,
        text=True,
        timeout=COMMAND_TIMEOUT,
        check=False,
    )
    assert done.stderr == ""
    return done.returncode, json.loads(done.stdout) if done.stdout else None


def code(answer: tuple[int, Any]) -> int:
    """Return the code of an error."""
    status, error = answer
    assert (status, sorted(error)) == (1, ["cniVersion", "code", "msg"])
    return int(error["code"])


def test_pod_of_a_cluster(host: ContainerHost, nb: Ovsdb) -> None:
    """The plugin waits for the port with the pod's UID, whatever the pod asks for."""
    given = pod("web", port="other", pool="other")
    with ThreadPoolExecutor() as pool:
        answer = pool.submit(
            call, host, "ADD", {**given["conf"], "cluster": True}, CNI_ARGS=f"{given['CNI_ARGS']};K8S_POD_UID=1a"
        )
        nb.ctl("lsp-add", "web", "shop_web_1a", "--", "lsp-set-addresses", "shop_web_1a", "02:00:00:00:01:99 10.1.0.99")
        assert answer.result()[1]["ips"][0]["address"] == "10.1.0.99/24"


@pytest.mark.slow
def test_life_of_a_container(host: ContainerHost) -> None:
    """All commands of the specification, in the order in which runtimes send them."""
    assert call(host, "VERSION") == (
        0,
        {"cniVersion": "1.1.0", "supportedVersions": ["0.3.0", "0.3.1", "0.4.0", "1.0.0", "1.1.0"]},
    )
    assert call(host, "STATUS") == (0, None)
    status, made = call(host, "ADD", CNI_ARGS="IgnoreUnknown=1;PORT=web-1")
    assert status == 0, made
    assert made["interfaces"][1] == {"name": "eth0", "mac": mac_of(1), "sandbox": "/run/netns/one"}
    assert made["ips"] == [
        {"address": "10.1.0.11/24", "interface": 1, "gateway": "10.1.0.1"},
        {"address": "fd00::11/64", "interface": 1, "gateway": "fd00::1"},
    ]
    assert made["routes"] == [{"dst": "0.0.0.0/0", "gw": "10.1.0.1"}, {"dst": "::/0", "gw": "fd00::1"}]
    ping(host, "one", "10.1.0.1", count=2)

    checked = {"prevResult": made}
    assert call(host, "CHECK", checked) == (0, None)
    host.run("ip", "-netns", "one", "route", "delete", "default")
    assert "lacks default via 10.1.0.1" in call(host, "CHECK", checked)[1]["msg"]
    host.run("ip", "-netns", "one", "address", "delete", "10.1.0.11/24", "dev", "eth0")
    assert "lacks 10.1.0.11/24" in call(host, "CHECK", checked)[1]["msg"]

    # until the other container has stopped
    assert code(call(host, "ADD", container="two", CNI_ARGS="PORT=web-1")) == 11
    assert call(host, "CHECK", checked)[0] == 1
    assert host.connected() == {"web-1"}
    for _again in range(2):
        assert call(host, "DEL", CNI_NETNS="") == (0, None)
    assert host.connected() == set()
    assert code(call(host, "CHECK", checked)) == 102
    assert call(host, "ADD", container="two", CNI_ARGS="PORT=web-1")[0] == 0


def test_recorded_settings(host: ContainerHost, nb: Ovsdb) -> None:
    """The module network records them in the port."""
    marks = {_marks.ADDRESSES: f"{mac_of(1)} 10.1.0.11/16 fd00::11/64", _marks.GATEWAYS: "10.1.0.9", _marks.MTU: "1342"}
    marks |= {_marks.DNS: "10.1.0.9", _marks.DOMAIN: "shop.internal"}
    nb.ctl(
        "--wait=sb",
        "set",
        "Logical_Switch_Port",
        "web-1",
        *(f'external_ids:"{key}"="{value}"' for key, value in marks.items()),
    )
    made = call(host, "ADD", CNI_ARGS="PORT=web-1")[1]
    assert made["ips"] == [
        {"address": "10.1.0.11/16", "interface": 1, "gateway": "10.1.0.9"},
        {"address": "fd00::11/64", "interface": 1},
    ]
    assert made["dns"] == {"nameservers": ["10.1.0.9"], "search": ["shop.internal"]}
    assert " mtu 1342 " in host.run("ip", "-netns", "one", "link", "show", "eth0")


@pytest.mark.slow
def test_collected_containers(host: ContainerHost) -> None:
    """A runtime can lose containers without a DEL. Those of other networks stay."""
    for container, port, network in (("one", "web-1", "ovn"), ("two", "web-2", "ovn"), ("one", "web-3", "inner")):
        name = "eth1" if network == "inner" else "eth0"
        answer = call(host, "ADD", {"name": network}, container, CNI_ARGS=f"PORT={port}", CNI_IFNAME=name)
        assert answer[0] == 0, answer
    assert call(host, "GC", {"cni.dev/valid-attachments": [{"containerID": "two", "ifname": "eth0"}]}) == (0, None)
    assert host.connected() == {"web-2", "web-3"}
    assert call(host, "GC") == (0, None)
    assert host.connected() == {"web-3"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("conf", "variables"),
    [
        ({}, {"container": "web-1"}),
        ({}, {"container": "default-web-1"}),  # ctr
        ({}, {"CNI_ARGS": "IgnoreUnknown=1;NERDCTL_CNI_DHCP_HOSTNAME=web-1"}),
    ],
)
def test_port(host: ContainerHost, conf: dict[str, Any], variables: dict[str, str]) -> None:
    answer = call(host, "ADD", {**conf, "cniVersion": "0.4.0"}, **{"CNI_NETNS": "/run/netns/one", **variables})
    assert answer[0] == 0, answer
    assert host.connected() == {"web-1"}
    assert [ip["version"] for ip in answer[1]["ips"]] == ["4", "6"]


def test_settings(host: ContainerHost) -> None:
    conf = {"internal": True, "mtu": 1300, "gateways": ["10.1.0.9/16"]}
    status, made = call(host, "ADD", conf, CNI_ARGS="PORT=web-1")
    assert (status, made["routes"], made["ips"][0]) == (0, [], {"address": "10.1.0.11/16", "interface": 1})
    assert "mtu 1300" in host.run("ip", "-netns", "one", "link", "show", "eth0")


@pytest.mark.slow
def test_errors(host: ContainerHost, nb: Ovsdb) -> None:
    """They have the codes of the specification, and leave nothing behind."""
    assert code(call(host, "ADD", {"cniVersion": "9.0.0"})) == 1
    assert code(call(host, "ADD", container="gone", CNI_ARGS="PORT=web-1")) == 3
    assert code(call(host, "ADD", CNI_IFNAME="")) == 4
    assert code(call(host, "REMOVE")) == 4
    for text in ("{", "7", '["name"]'):
        assert code(call(host, "ADD", text)) == 6
    for conf in (
        {"mtu": "large"},
        {"gateways": ["10.1.0.1"]},
        {"gateways": 7},
        {"routes": ["web"]},
        {"interface": "ovn0"},
        {"name": ""},
    ):
        assert code(call(host, "ADD", conf, CNI_ARGS="PORT=web-1")) == 7, conf
    assert "no logical switch port for workloads is named one; create it" in call(host, "ADD")[1]["msg"]
    nb.ctl("--wait=hv", "lsp-set-options", "web-1", "requested-chassis=h2")
    assert call(host, "ADD", CNI_ARGS="PORT=web-1")[1]["msg"] == "requested-chassis of the port web-1 only permits h2"
    host.run("ip", "-netns", "one", "link", "add", "eth0", "type", "bridge")
    assert call(host, "ADD", CNI_ARGS="PORT=web-2")[0] == 1
    assert host.connected() == set()
    host.controller.stop()
    assert code(call(host, "STATUS")) == 50


@pytest.mark.slow
def test_port_of_another_host(host: ContainerHost, nb: Ovsdb, sb: Ovsdb) -> None:
    """Two hosts would take the port from each other, again and again. Only the Northbound moves it."""
    sb.ctl("chassis-add", "h2", "geneve", "127.0.0.2", "--", "lsp-bind", "web-1", "h2")
    refused = call(host, "ADD", CNI_ARGS="PORT=web-1")
    assert code(refused) == 11
    assert "the port web-1 is in use on the chassis h2" in refused[1]["msg"]
    nb.ctl("lsp-set-options", "web-1", "requested-chassis=h1")
    wait_for(
        lambda: "h1" in sb.ctl("--bare", "--columns=options", "find", "Port_Binding", "logical_port=web-1"),
        "the port may move",
    )
    assert call(host, "ADD", CNI_ARGS="PORT=web-1")[0] == 0


def rename(nb: Ovsdb, **names: str) -> None:
    """Rename switch ports, and wait until the Southbound has them."""
    for old, new in names.items():
        nb.ctl("--wait=sb", "set", "Logical_Switch_Port", old.replace("_", "-"), f"name={new}")


@pytest.mark.parametrize(
    ("name", "annotations"), [("db-0", {}), ("a", {"port": "db-0"}), ("0", {"port": "db-$(POD_NAME)"})]
)
@pytest.mark.slow
def test_port_of_a_pod(host: ContainerHost, nb: Ovsdb, name: str, annotations: dict[str, str]) -> None:
    """Users who create pods choose their names and annotations, but not their namespace."""
    rename(nb, web_1="shop_db-0", web_2="other_db-0")
    assert call(host, "ADD", **pod(name, **annotations))[0] == 0
    assert host.connected() == {"shop_db-0"}
    assert call(host, "DEL") == (0, None)
    multus = pod("other", port="db-9")
    assert call(host, "ADD", {**multus["conf"], "args": {"cni": {"port": "db-0"}}}, CNI_ARGS=multus["CNI_ARGS"])[0] == 0
    for port in ("web-3", "other_db-0"):
        refused = call(host, "ADD", container="two", **pod("b", port=port))
        assert code(refused) == 101
        assert f"is named shop_{port}; create it" in refused[1]["msg"]


def test_successor(host: ContainerHost, nb: Ovsdb) -> None:
    """Kubernetes starts a pod again before it removes its former container."""
    rename(nb, web_1="shop_db-0")
    assert call(host, "ADD", **pod("db-0"))[0] == 0
    assert code(call(host, "ADD", container="two", **pod("thief", port="db-0"))) == 11
    assert code(call(host, "ADD", {"name": "nomad"}, container="two", CNI_ARGS=pod("db-0")["CNI_ARGS"])) == 11
    status, made = call(host, "ADD", container="two", **pod("db-0"))
    assert status == 0, made
    assert call(host, "DEL", **pod("db-0")) == (0, None)
    assert call(host, "CHECK", {"prevResult": made}, container="two") == (0, None)


@pytest.mark.slow
def test_pool(host: ContainerHost, nb: Ovsdb) -> None:
    """A pod gets a free port that only this host may bind."""
    for port, pool, chassis in (
        ("web-1", "shop_web", "h1"),
        ("web-2", "shop_web", "h1"),
        ("web-3", "shop_web", "h2"),
        ("web-4", "other_web", "h1"),
    ):
        nb.ctl(
            "lsp-set-options",
            port,
            f"requested-chassis={chassis}",
            "--",
            "set",
            "Logical_Switch_Port",
            port,
            f"external_ids:pool={pool}",
        )
    nb.ctl("--wait=sb", "sync")
    host.run("ip", "netns", "add", "three")
    arguments = {name: pod(name, pool="web") for name in ("a", "b", "c")}
    with ThreadPoolExecutor() as pool:
        answers = [
            *pool.map(
                lambda given: call(host, "ADD", container=given[0], **given[1]),
                (("one", arguments["a"]), ("two", arguments["b"])),
            )
        ]
    assert [status for status, _made in answers] == [0, 0], answers
    assert host.connected() == {"web-1", "web-2"}
    refused = call(host, "ADD", container="three", **arguments["c"])
    assert code(refused) == 11
    assert "all ports of the pool shop_web on this host are in use; create more" in refused[1]["msg"]

    assert call(host, "ADD", container="three", **arguments["b"])[0] == 0  # before its former container is removed
    assert call(host, "DEL", container="two", **arguments["b"]) == (0, None)
    assert host.connected() == {"web-1", "web-2"}
    for device in [answer[1]["interfaces"][0]["name"] for answer in answers]:
        host.run("ip", "link", "delete", device)  # as a power failure does
    assert [
        call(host, "ADD", container=container, **arguments[name])[0]
        for container, name in (("two", "b"), ("three", "c"))
    ] == [0, 0]
    assert (
        "the pool shop_db has no port whose requested-chassis is this host; create some"
        in call(host, "ADD", container="two", **pod("d", pool="db"))[1]["msg"]
    )


def test_drained_port(host: ContainerHost, nb: Ovsdb) -> None:
    """A pool can lose a port after the plugin has selected it."""
    for port in ("web-1", "web-2"):
        nb.ctl(
            "lsp-set-options",
            port,
            "requested-chassis=h1",
            "--",
            "set",
            "Logical_Switch_Port",
            port,
            "external_ids:pool=shop_web",
        )
    nb.ctl("--wait=sb", "sync")
    host.vswitchd.pause()
    with ThreadPoolExecutor() as threads:
        answer = threads.submit(call, host, "ADD", **pod("a", pool="web"))
        wait_for(host.connected, "the plugin waits for the flows of a port")
        (drained,) = host.connected()
        nb.ctl("--wait=sb", "remove", "Logical_Switch_Port", drained, "external_ids", "pool")
        host.vswitchd.resume()
        assert answer.result()[0] == 0, answer.result()
    assert host.connected() == {"web-1", "web-2"} - {drained}


def test_second_interface(host: ContainerHost, nb: Ovsdb) -> None:
    """The plugin stands after that of the network of a cluster, and connects the pods that ask for it."""
    rename(nb, web_1="shop_db")
    host.run("ip", "-netns", "one", "link", "add", "eth0", "type", "bridge")
    first = {
        "cniVersion": "0.3.1",
        "interfaces": [{"name": "eth0", "sandbox": "/run/netns/one"}],
        "ips": [{"version": "4", "address": "10.9.0.2/24"}],
    }
    given = pod("db-0", port="db")
    chain = {
        **given["conf"],
        "cniVersion": "0.3.1",
        "name": "cluster",
        "interface": "ovn0",
        "routes": ["10.2.0.0/16", "10.3.0.9/32"],
        "prevResult": first,
    }
    status, made = call(host, "ADD", **{**given, "conf": chain})
    assert status == 0, made
    second = made["interfaces"].pop()
    assert (second["name"], second["mac"], made["interfaces"].pop()["name"][:3], made) == (
        "ovn0",
        mac_of(1),
        "pod",
        first,
    )
    routes = host.run("ip", "-netns", "one", "route")
    assert "10.2.0.0/16 via 10.1.0.1 dev ovn0" in routes
    assert "default" not in routes
    assert call(host, "CHECK", chain) == (0, None)
    host.run("ip", "-netns", "one", "route", "delete", "10.3.0.9")
    assert "the interface ovn0 of the container lacks 10.3.0.9 via 10.1.0.1" in call(host, "CHECK", chain)[1]["msg"]
    assert call(host, "GC", {**chain, "cni.dev/valid-attachments": [{"containerID": "one", "ifname": "eth0"}]}) == (
        0,
        None,
    )
    assert host.connected() == {"shop_db"}
    assert call(host, "DEL", chain) == (0, None)
    assert host.connected() == set()


def test_cluster_without_ovn(host: ContainerHost) -> None:
    """Pods that do not ask for a switch port start and stop while OVN and Open vSwitch do not run."""
    stopped = {"OVS_RUNDIR": "/nonexistent", "OVN_RUNDIR": "/nonexistent"}
    first = {"cniVersion": "1.1.0", "interfaces": [], "ips": []}
    chain = {
        "name": "cluster",
        "interface": "ovn0",
        "prevResult": first,
        "runtimeConfig": {ANNOTATIONS: {"app": "web"}},
    }
    assert call(host, "ADD", chain, **stopped) == (0, first)
    for command in ("CHECK", "DEL", "STATUS"):
        assert call(host, command, chain, **stopped) == (0, None)
    assert call(host, "DEL", {**chain, "runtimeConfig": {ANNOTATIONS: {"ovn/port": "db"}}}, **stopped)[0] == 1
    del chain["interface"]
    assert "interface: must be set" in call(host, "ADD", chain)[1]["msg"]
