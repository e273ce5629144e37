# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Containers start although servers hang and drivers are killed, and no two of them get the same port."""

from __future__ import annotations

import fcntl
import json
import os
import shutil
import socket
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.container_host import FILES, ContainerHost, DriverHost
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program, schemas
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT, EVENT_TIMEOUT, EXPIRING_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority
from ovn_chassis import chassis
from ovn_chassis.databases import Database
from ovn_chassis.drivers import attachments
from ovn_chassis.drivers.attachments import LOCK, device_of, peer_of
from ovn_chassis.port_settings import Problem

Process = subprocess.Popen[str]


@pytest.fixture(name="host")
def _host(directory: Path, nb: Ovsdb, sb: Ovsdb) -> Iterator[ContainerHost]:
    host = ContainerHost(directory, nb, sb)
    nb.ctl("--wait=hv", "sync")
    yield host
    host.stop()


def start(host: DriverHost, argv: list[str], given: Any, **variables: str) -> Process:
    """Start a driver."""
    reader, writer = os.pipe()
    with open(reader, encoding="utf-8") as stdin:
        with open(writer, "w", encoding="utf-8") as text:
            json.dump(given, text)
        return subprocess.Popen(
            [*host.command(argv[0]), *argv[1:]],
            stdin=stdin,
            stdout=subprocess.PIPE,
            text=True,
            env={**host.environment, **variables},
        )


def cni(
    host: DriverHost, container: str, args: str, command: str = "ADD", conf: Any = None, **variables: str
) -> Process:
    host.run("ip", "netns", "add", container, check=False)
    variables = {
        "CNI_COMMAND": command,
        "CNI_CONTAINERID": container,
        "CNI_NETNS": f"/run/netns/{container}",
        "CNI_IFNAME": "eth0",
        **variables,
    }
    return start(
        host, ["cni_plugin.py"], {"cniVersion": "1.1.0", "name": "ovn", **(conf or {})}, CNI_ARGS=args, **variables
    )


def podman(host: DriverHost, container: str, port: str, action: str = "setup", **variables: str) -> Process:
    host.run("ip", "netns", "add", container, check=False)
    given = {
        "container_id": container,
        "container_name": port,
        "network": {"internal": False},
        "network_options": {"interface_name": "eth0"},
    }
    return start(host, ["podman_driver.py", action, f"/run/netns/{container}"], given, **variables)


def error(driver: Process) -> str:
    """Wait for a driver, and return its answer if it has failed."""
    answer = driver.communicate(timeout=COMMAND_TIMEOUT)[0]
    return (answer or f"exit status {driver.returncode}") if driver.returncode else ""


def before_ip(host: DriverHost, word: str, script: str) -> str:
    """Return a PATH in which ip first runs a script if its arguments have a word."""
    path = host.directory / f"before-{word}/ip"
    path.parent.mkdir()
    path.write_text(f'#!/bin/sh\ncase " $* " in *" {word} "*) {script};; esac\nexec {shutil.which("ip")} "$@"\n')
    path.chmod(0o755)
    return f"{path.parent}:{host.environment['PATH']}"


def pings(host: DriverHost, container: str) -> bool:
    return " 1 received" in host.run("ip", "netns", "exec", container, "ping", "-nc1", f"-W{EVENT_TIMEOUT}", "10.1.0.1")


@pytest.mark.nightly
def test_members_fail(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Any member can hang, also after it has answered. One without its cluster has old data."""
    cluster = Cluster(directory, schemas("ovn-sb")[0])
    with ExitStack() as stack:
        stack.callback(cluster.stop)
        leader = cluster.leader()
        hung, other = (member for member in cluster.members if member is not leader)
        monkeypatch.setattr("ovn_chassis.databases.shuffled", list)
        southbound, later = (
            stack.enter_context(closing(Database("OVN_Southbound", [hung.remote, leader.remote], seconds=60)))
            for _number in range(2)
        )
        southbound.call("echo", [])
        hung.daemon.pause()
        for database in (southbound, later):
            assert database.select("SB_Global", [], "nb_cfg") == [{"nb_cfg": 0}]
        other.daemon.kill()
        wait_for(
            lambda: "is not connected to its cluster" in refusal([hung.remote, leader.remote, other.remote]),
            "the last member has no cluster",
        )
        assert f"{hung.remote}: timed out" in refusal([hung.remote, other.remote])


def test_lost_connection() -> None:
    """An overrun server can stay silent on one connection and answer on the next, so also the only server gets another
    one.
    """
    with socket.create_server(("127.0.0.1", 0)) as silent, ThreadPoolExecutor() as threads:
        silent.settimeout(EVENT_TIMEOUT)
        southbound = Database("OVN_Southbound", [f"tcp:127.0.0.1:{silent.getsockname()[1]}"], seconds=EXPIRING_TIMEOUT)
        answer = threads.submit(southbound.call, "echo", [])
        with silent.accept()[0], silent.accept()[0]:
            assert "no server of the database OVN_Southbound responds" in str(answer.exception())


def refusal(remotes: list[str]) -> str:
    """Return why no server responds."""
    with closing(Database("OVN_Southbound", remotes)) as southbound:
        try:
            southbound.call("echo", [])
        except Problem as problem:
            return str(problem)
    return ""


@pytest.mark.nightly
def test_tls(host: ContainerHost, nb: Ovsdb, sb: Ovsdb, directory: Path) -> None:
    """The drivers use the certificate of ovn-controller and its CA, also with a relay.

    systemd names an ovn-controller that does not run as root.
    """
    host.use_tls(sb, CertificateAuthority(directory))
    nb.ctl("--wait=hv", "sync")
    assert not error(cni(host, "one", "PORT=web-1"))
    code = "from ovn_chassis import chassis; print(*chassis.tls_files(chassis.Process(1, 997)))"
    environment = {**host.environment, "PYTHONPATH": str(FILES)}
    files = run(sys.executable, "-c", code, env=environment).split()
    assert [Path(file).name for file in files] == ["ca-h1-key.pem", "ca-h1-cert.pem", "ca-cert.pem"]
    host.use_tls(sb, CertificateAuthority(directory, "other"), port=6643)
    code = (
        "from ovn_chassis.databases import Database; "
        f"Database('OVN_Southbound', ['ssl:127.0.0.1:6643'], {files}).call('echo', [])"
    )
    done = subprocess.run(
        [*host.enter, sys.executable, "-c", code],
        env=environment,
        capture_output=True,
        text=True,
        timeout=COMMAND_TIMEOUT,
        check=False,
    )
    assert "certificate verify failed" in done.stderr


@pytest.mark.nightly
def test_two_hosts(host: ContainerHost, sb: Ovsdb, directory: Path) -> None:
    """The host that has a port first keeps it."""
    host.ovs.ctl("set", "Open_vSwitch", ".", "external_ids:ovn-encap-ip=127.0.0.2")
    wait_for(lambda: sb.rows("Encap", ["ip", "==", "127.0.0.2"]), "the address of h1 is free")
    other = DriverHost(directory, sb, "h2")
    with ExitStack() as stack:
        stack.callback(other.stop)
        # h2 has found the port free, and stalls until h1 has it.
        with (directory / "gate").open("w") as gate:
            fcntl.flock(gate, fcntl.LOCK_EX)
            late = cni(other, "one", "PORT=web-1", PATH=before_ip(other, "netns", f"flock {gate.name} true"))
            wait_for(lambda: peer_of("web-1") in other.run("ip", "link"), "h2 has created the devices")
            assert not error(cni(host, "one", "PORT=web-1"))
        assert "the port web-1 is in use on the chassis h1" in error(late)
        assert "the port web-1 is in use on the chassis h1" in error(podman(other, "two", "web-1"))
        assert other.connected() == set()
        assert pings(host, "one")
        for port in ("web-2", "web-3", "web-4"):
            errors = [error(driver) for driver in [cni(one, port, f"PORT={port}") for one in (host, other)]]
            assert [not text for text in errors] == [port in one.connected() for one in (host, other)]
            assert errors.count("") == 1, errors


def test_merged_changes(sb: Ovsdb, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Each of two drivers can see its own chassis first. It then only succeeds if the port stays with it."""
    monkeypatch.setattr(chassis, "RELEASE", 0.3)
    monkeypatch.setattr(chassis, "SETTLED", 0.1)
    sb.ctl("chassis-add", "h1", "geneve", "127.0.0.1", "--", "chassis-add", "h2", "geneve", "127.0.0.2")
    sb.ctl(
        "--id=@web",
        "create",
        "Datapath_Binding",
        "tunnel_key=1",
        "--",
        "create",
        "Port_Binding",
        "logical_port=web-1",
        "tunnel_key=1",
        "datapath=@web",
    )
    ovs = Ovsdb(directory, schemas("vswitch")[0])
    with ExitStack() as stack:
        stack.callback(ovs.stop)
        ovs.ctl("set", "Open_vSwitch", ".", "external_ids:system-id=h1", f"external_ids:ovn-remote-h1={sb.unix}")
        host = chassis.Chassis(
            stack.enter_context(closing(Database("Open_vSwitch", [ovs.unix]))), chassis.Process(0, 0)
        )
        stack.callback(host.southbound.close)
        contest = chassis.Contest(host, "web-1")
        contest.wait_free()
        sb.ctl("lsp-bind", "web-1", "h1")
        assert contest.wait_bound()
        sb.ctl("lsp-unbind", "web-1", "--", "lsp-bind", "web-1", "h2")
        host.southbound.close()  # as if the server had failed
        with pytest.raises(Problem, match="in use on the chassis h2"):
            contest.wait_won()
        monkeypatch.setattr(chassis, "RELEASE", 30)
        sb.ctl("lsp-unbind", "web-1", "--", "lsp-bind", "web-1", "h1")
        contest.wait_won()


@pytest.mark.slow
def test_killed_drivers(host: ContainerHost) -> None:
    """No teardown follows, and the network namespace of the container stays."""
    assert error(podman(host, "early", "web-1", PATH=before_ip(host, "netns", "kill -KILL $PPID; exit")))
    assert not error(podman(host, "one", "web-1"))
    host.vswitchd.pause()
    late = podman(host, "late", "web-2")
    wait_for(lambda: "web-2" in host.connected(), "the driver has added the interface")
    late.kill()
    late.communicate()
    host.vswitchd.resume()
    assert not error(podman(host, "two", "web-2"))
    assert pings(host, "two")
    assert not error(podman(host, "late", "web-2", "teardown"))
    assert "is in use by the interface" in error(podman(host, "three", "web-2"))
    assert not host.run("find", "/run", "-name", "*.lock")


@pytest.mark.slow
def test_earlier_release(host: ContainerHost) -> None:
    """Its containers keep their ports, stop and start again.

    Its leftovers, whose other end is on the host, block nothing.
    """
    for port, container in (("web-1", "one"), ("web-2", "two"), ("web-3", "killed")):
        device = device_of(port)
        host.run("ip", "netns", "add", container)
        host.run("ip", "link", "add", device, "up", "type", "veth", "peer", "name", peer_of(port))
        keys = [
            f"external_ids:{key}" for key in (f"iface-id={port}", f"container_id={container}", "container_iface=eth0")
        ]
        host.ovs.ctl("add-port", "br-int", device, "--", "set", "Interface", device, *keys)
        if container != "killed":
            host.run("ip", "link", "set", peer_of(port), "netns", container, "name", "eth0")
    assert "is in use by the interface" in error(cni(host, "new", "PORT=web-1"))
    assert not error(cni(host, "one", "", "DEL"))
    assert host.connected() == {"web-2", "web-3"}
    assert not error(podman(host, "two", "web-2"))
    host.ovs.ctl("set", "Interface", device_of("web-3"), f"external_ids:{attachments.RESERVED}={2**31}")
    assert "its workload is starting" in error(podman(host, "new", "web-3"))
    host.ovs.ctl("set", "Interface", device_of("web-3"), f"external_ids:{attachments.RESERVED}=1")
    assert not error(podman(host, "new", "web-3"))
    assert pings(host, "new")


def test_lock(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Only root can open it, it only blocks one port, and nothing waits for it without a limit."""
    assert Path(LOCK).parent == Path("/run")  # which only root can write
    monkeypatch.setattr(attachments, "LOCK", f"{tmp_path}/{{}}")
    with attachments.locked("one"), attachments.locked("two"):
        assert (tmp_path / "one").stat().st_mode & 0o777 == 0o600
        with (
            pytest.raises(Problem, match="another process is changing the interface one"),
            attachments.locked("one", 0.1),
        ):
            pass
    assert not [*tmp_path.iterdir()]


@pytest.mark.nightly
def test_many_pods(host: ContainerHost, nb: Ovsdb, sb: Ovsdb) -> None:
    """Pods that start at once fill a pool.

    Each needs one connection to the Southbound, and no more requests than a single one.
    """
    pool = {
        "name": "web",
        "namespace": "shop",
        "switch": "web",
        "addresses": "10.1.0.100-10.1.0.199",
        "chassis": ["h1"],
        "size": 13,
    }
    host.module("port_pool", {**pool, "remotes": nb.remotes, "sb_remotes": sb.remotes, "wait": "hv"}, database=False)
    run(program("ovs-appctl"), "-t", sb.control, "vlog/set", "jsonrpc:console:dbg")
    run(program("ovs-appctl"), "-t", sb.control, "vlog/disable-rate-limit", "jsonrpc")
    conf = {"runtimeConfig": {"io.kubernetes.cri.pod-annotations": {"ovn/pool": "web"}}}
    counts = []
    try:
        for names in (["first"], [f"pod-{number}" for number in range(12)]):
            before = len(sb.daemon.output.read_text())
            pods = [cni(host, name, f"K8S_POD_NAMESPACE=shop;K8S_POD_NAME={name}", conf=conf) for name in names]
            assert {error(pod) for pod in pods} == {""}
            requests = [
                line
                for line in sb.daemon.output.read_text()[before:].splitlines()
                if "received request" in line and line.endswith("id=0")
            ]
            counts.append((sum('"_Server"' in line for line in requests) / len(names), len(requests) / len(names)))
    finally:
        run(program("ovs-appctl"), "-t", sb.control, "vlog/set", "jsonrpc:console:info")
    assert counts[0] == counts[1]
    assert (counts[0][0], len(host.connected())) == (1, 13)


@pytest.mark.nightly
def test_without_southbound(host: ContainerHost, sb: Ovsdb) -> None:
    """Containers keep their traffic and can stop. A start waits for the Southbound."""
    assert not error(cni(host, "one", "PORT=web-1"))
    sb.daemon.pause()
    try:
        waiting = cni(host, "two", "PORT=web-2")
        assert pings(host, "one")
        assert not error(cni(host, "one", "", "DEL"))
    finally:
        sb.daemon.resume()
    assert not error(waiting)


def test_names_stay_text(host: ContainerHost) -> None:
    """The commands for a container are lines of one process. The MTU follows from the device of the tunnels."""
    assert "is not a valid name" in error(cni(host, "one", "PORT=web-1", CNI_IFNAME='a"b'))
    host.run("ip", "link", "set", "lo", "mtu", "1400")
    assert not error(cni(host, "one", "PORT=web-1"))
    assert " mtu 1342 " in host.run("ip", "-netns", "one", "link", "show", "eth0")


def test_mtu_of_tunnel_addresses() -> None:
    script = """
        ip link add name small mtu 1300 type veth peer name large mtu 1450
        ip address add 192.0.2.1 peer 192.0.2.2 dev small
        ip address add 192.0.2.2/24 dev large; ip address add fd00::1/64 dev large
        for n in $(seq 1000); do echo "address add fd00:1::$n/128 dev small"; done | ip -batch -
        cd "$1"
        "$2" -c 'import sys; from ovn_chassis import devices; \\
            print(*(devices.largest_mtu(ips.split(",")) for ips in sys.argv[1:]))' \\
            192.0.2.1 192.0.2.2 192.0.2.2,192.0.2.1 FD00:0::1 fd00:1::1 192.0.2.9 ""
    """
    found = run("unshare", "--user", "--map-root-user", "--net", "sh", "-ec", script, "sh", str(FILES), sys.executable)
    assert found.split() == ["1242", "1392", "1242", "1372", "1222", "1442", "1442"]
