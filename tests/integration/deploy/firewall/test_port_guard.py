# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""internal_port_guard with the kernel's nftables and real connections, in network namespaces of their own."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.playbooks import ansible
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

SERVER, SERVER6 = "192.0.2.1", "2001:db8::1"
MEMBER, CHASSIS, CHASSIS6, CLIENT, STRANGER = "192.0.2.2", "192.0.2.11", "2001:db8::11", "192.0.2.12", "192.0.2.99"
SOURCES = (MEMBER, CHASSIS, CHASSIS6, CLIENT, STRANGER)

_NETWORK = f"""
mount -t tmpfs tmpfs /run && mkdir /run/netns
ip link set lo up
ip netns add clients
ip link add server type veth peer name clients netns clients
for address in {SERVER}/24 {SERVER6}/64; do ip address add $address dev server nodad; done
for address in {" ".join(f"{source}/{64 if ':' in source else 24}" for source in SOURCES)}; do
    ip -n clients address add $address dev clients nodad
done
ip link set server up
ip -n clients link set clients up
echo ready
exec sleep infinity
"""
_SERVE = """
import socket, sys, threading
def reply(connection):
    while data := connection.recv(9):
        connection.sendall(data)
def serve(port):
    with socket.create_server(("::", port), family=socket.AF_INET6, dualstack_ipv6=True) as server:
        while True:
            threading.Thread(target=reply, args=(server.accept()[0],)).start()
for port in sys.argv[1:]:
    threading.Thread(target=serve, args=(int(port),)).start()
"""
_CONNECT = f"""
import socket, sys
def connect(source, port):
    server = "{SERVER6}" if ":" in source else "{SERVER}"
    return socket.create_connection((server, port), timeout=60, source_address=(source, 0))
"""
_TALK = """
with connect(sys.argv[1], int(sys.argv[2])) as connection:
    for line in sys.stdin:
        connection.sendall(line.encode())
        print(connection.recv(9).decode(), end="", flush=True)
"""
_TRY = """
for source in sys.argv[2:]:
    try:
        with connect(source, int(sys.argv[1])) as connection:
            connection.sendall(b"x")
            connection.recv(9) and print(source)
    except ConnectionRefusedError:
        pass
"""
_RUN = """
import importlib, json, sys
from ansible_collections.northbound.ovn.tests.support.runner import run_module
name, file = sys.argv[1:]
for reader in ("modules.internal_port_guard", "module_utils._task.host_daemons"):
    importlib.import_module("ansible_collections.northbound.ovn.plugins." + reader).FILE = file
print(json.dumps(run_module(name, **json.load(sys.stdin))))
"""


class Host:
    """A host with servers on some ports, and a network with clients."""

    def __init__(self, directory: Path) -> None:
        self.file = directory / "rules.nft"
        self._clients: list[subprocess.Popen[str]] = []
        argv = [
            "unshare",
            "--user",
            "--map-root-user",
            "--net",
            "--mount",
            "--propagation",
            "private",
            "sh",
            "-ec",
            _NETWORK,
        ]
        self._holder = subprocess.Popen(argv, stdout=subprocess.PIPE, text=True)
        assert self._holder.stdout is not None
        assert self._holder.stdout.readline() == "ready\n"
        self.enter = ["nsenter", f"--target={self._holder.pid}", "--user", "--net", "--mount", "--preserve-credentials"]
        self._server = Daemon(
            [*self.enter, sys.executable, "-c", _SERVE, "6641", "6642", "6643"], directory, "server", self._is_serving
        )

    def _is_serving(self) -> bool:
        return run(*self.enter, "ss", "--no-header", "--listening", "--tcp").count("LISTEN") == 3

    def guard(self, check: bool = False, fails: str = "", **options: Any) -> dict[str, Any]:
        """Run internal_port_guard."""
        return self._run("internal_port_guard", {"args": options, "check": check, "fails": fails})

    def deploy(self, directory: Path, *arguments: str, **groups: dict[str, Any]) -> str:
        """Run the play of deploy that concerns hosts outside the run, with a directory of its own as /etc; return its
        output.
        """
        local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable, "ansible_become": False}
        (directory / "hosts.yml").write_text(
            yaml.safe_dump(
                {"all": {"vars": local, "children": {name: {"hosts": hosts} for name, hosts in groups.items()}}}
            )
        )
        plays = yaml.safe_load((ROOT / "playbooks/deploy.yml").read_text())
        found = [play for play in plays if "hosts outside this run" in play["name"]]
        (directory / "play.yml").write_text(
            yaml.safe_dump([{**play, "vars_files": [str(ROOT / "playbooks/vars/hosts.yml")]} for play in found])
        )
        etc = directory / "etc"
        if not etc.exists():
            etc.mkdir()
            run("cp", "/etc/passwd", "/etc/group", "/etc/hosts", etc)
            run(*self.enter, "mount", "--bind", etc, "/etc")
        command = [
            *self.enter,
            program("ansible-playbook"),
            f"--inventory={directory}/hosts.yml",
            directory / "play.yml",
            *arguments,
        ]
        done = subprocess.run(
            command,
            cwd=directory,
            env=ansible(directory),
            capture_output=True,
            text=True,
            timeout=COMMAND_TIMEOUT,
            check=False,
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout + done.stderr

    def unguarded(self) -> bool:
        """Return what the health check reports about the rules."""
        return bool(self._run("internal_host_info", {"args": {"name": "daemons"}})["unguarded"])

    def _run(self, module: str, task: dict[str, Any]) -> dict[str, Any]:
        argv = [*self.enter, sys.executable, "-c", _RUN, module, str(self.file)]
        environment = {**os.environ, "PYTHONPATH": str(ROOT / ".cache")}
        done = subprocess.run(
            argv,
            input=json.dumps(task),
            capture_output=True,
            text=True,
            env=environment,
            timeout=COMMAND_TIMEOUT,
            check=False,
        )
        assert not done.returncode, done.stderr
        return dict(json.loads(done.stdout))

    def connect(self, source: str, port: int) -> subprocess.Popen[str]:
        """Start a client, which sends each line and prints the reply."""
        argv = [
            *self.enter,
            "ip",
            "netns",
            "exec",
            "clients",
            sys.executable,
            "-c",
            _CONNECT + _TALK,
            source,
            str(port),
        ]
        self._clients += [
            subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        ]
        return self._clients[-1]

    def open(self, port: int) -> set[str]:
        """Return the sources that reach a port."""
        return set(
            run(
                *self.enter,
                "ip",
                "netns",
                "exec",
                "clients",
                sys.executable,
                "-c",
                _CONNECT + _TRY,
                str(port),
                *SOURCES,
            ).split()
        )

    def stop(self) -> None:
        """Stop all processes."""
        for client in self._clients:
            client.kill()
            client.__exit__(None, None, None)
        self._server.stop()
        self._holder.kill()
        self._holder.communicate()


def _still_replies(client: subprocess.Popen[str]) -> bool:
    assert client.stdin is not None
    assert client.stdout is not None
    client.stdin.write("x\n")
    client.stdin.flush()
    return client.stdout.readline() == "x\n"


@pytest.fixture(name="host")
def _host(directory: Path) -> Iterator[Host]:
    host = Host(directory)
    yield host
    host.stop()


@pytest.mark.slow
def test_who_reaches_a_port(host: Host) -> None:
    options: dict[str, Any] = {
        "ports": [
            {"port": 6641, "admitted": [MEMBER, CLIENT, "192.0.2.0/24"]},
            {"port": 6643, "admitted": [MEMBER], "others": False},
        ],
        "refused": [CHASSIS, CHASSIS6, CLIENT],
    }
    member, chassis, stranger = host.connect(MEMBER, 6643), host.connect(CHASSIS, 6641), host.connect(STRANGER, 6643)
    assert all(_still_replies(client) for client in (member, chassis, stranger))

    planned = host.guard(check=True, **options)
    assert planned["changed"]
    assert host.open(6641) == set(SOURCES), "check mode changes nothing"
    assert not host.file.exists()

    # Connected hosts have relied on the open ports. Only they keep their access, and only to these ports.
    done = host.guard(**options)
    assert done["diff"] == planned["diff"]
    assert done["added"] == sorted([CHASSIS, CHASSIS6, CLIENT])
    assert done["spared"] == [{"port": 6641, "address": CHASSIS}, {"port": 6643, "address": STRANGER}]
    assert all(_still_replies(client) for client in (member, chassis, stranger))
    assert host.open(6641) == {MEMBER, CLIENT, STRANGER, CHASSIS}
    assert host.open(6643) == {MEMBER, STRANGER}
    assert not host.guard(prune=True, **options)["changed"]
    assert not host.unguarded()

    stranger.communicate()
    chassis.communicate()
    assert not host.guard(**options)["changed"], "a run that does not know all hosts removes no rule"
    assert host.guard(prune=True, **options)["spared"] == []
    assert host.open(6641) == {MEMBER, CLIENT, STRANGER}
    assert host.open(6642) == set(SOURCES)
    assert host.open(6643) == {MEMBER}
    assert not host.guard(**options)["changed"]

    # Another program deletes all rules.
    assert not host.unguarded()
    run(*host.enter, "nft", "flush", "ruleset")
    assert host.unguarded()
    assert host.open(6643) == set(SOURCES)
    assert host.guard(check=True, **options)["changed"]
    assert host.guard(**options)["changed"]
    assert host.open(6643) == {MEMBER}
    run(*host.enter, "nft", "flush", "ruleset")
    run(*host.enter, "nft", "--file", host.file)
    assert host.open(6643) == {MEMBER}
    assert not host.guard(**options)["changed"]
    assert _still_replies(member), "a member stays connected throughout"
    member.communicate()

    assert host.guard(ports=[], prune=True)["removed"] == done["added"]
    assert host.open(6643) == set(SOURCES)
    assert not host.guard(ports=[], prune=True)["changed"]
    assert not host.unguarded()
    assert "northbound" not in run(*host.enter, "nft", "list", "ruleset")
    assert not host.file.exists()


@pytest.mark.slow
def test_who_is_spared_when_a_port_closes(host: Host) -> None:
    """A client of another server is. A removed client, a removed chassis and a host that came later are not."""
    host.guard(ports=[{"port": 6641, "admitted": [CLIENT]}], refused=[CHASSIS])
    removed_client = host.connect(CLIENT, 6641)
    assert _still_replies(removed_client)

    closed = {"ports": [{"port": 6641, "others": False}], "prune": True}
    result = host.guard(spared=[{"port": 6641, "address": MEMBER}], **closed)
    assert result["refused"] == [f"{CLIENT} at 6641"]
    assert not _still_replies(removed_client)
    assert host.open(6641) == {MEMBER}

    run(*host.enter, "nft", "flush", "ruleset")
    intruder = host.connect(STRANGER, 6641)
    assert _still_replies(intruder)
    assert host.guard(**closed)["spared"] == []
    assert not _still_replies(intruder)


@pytest.mark.slow
def test_other_roles_only_add_to_an_existing_filter(host: Host) -> None:
    addition = {"ports": [{"port": 6641}], "refused": [CLIENT, CHASSIS], "keep_admitted": True, "create": False}
    assert not host.guard(**addition)["changed"]
    assert host.open(6641) == set(SOURCES)

    host.guard(ports=[{"port": 6641, "admitted": [CLIENT]}], refused=[CLIENT, CHASSIS6])
    result = host.guard(**addition)
    assert (result["added"], result["kept"]) == ([CHASSIS], [CLIENT])
    assert host.open(6641) == {MEMBER, CLIENT, STRANGER}
    assert not host.guard(**addition)["changed"]


@pytest.mark.nightly
def test_changes_by_other_programs(host: Host) -> None:
    """The list of `nft` has another order than the file, and ranges for adjacent addresses."""
    refused = [
        CHASSIS,
        CLIENT,
        "192.0.2.13",
        "192.0.2.100",
        "198.51.100.0/25",
        "198.51.100.128/26",
        CHASSIS6,
        "2001:db8::12",
        "2001:db8:1::/64",
    ]
    options: dict[str, Any] = {
        "ports": [{"port": 6641, "admitted": [MEMBER]}, {"port": 6642}, {"port": 6643, "others": False}],
        "refused": refused,
    }
    assert host.guard(**options)["changed"]
    chain = "inet northbound_ovn input"
    for command in (
        f"flush chain {chain}",
        f"insert rule {chain} ip saddr != {MEMBER} accept",
        f"replace rule {chain} handle 3 tcp dport 6641 ip saddr {CHASSIS} accept",
        "add table inet northbound_ovn { flags dormant; }",
    ):
        assert not host.guard(**options)["changed"]
        run(*host.enter, "nft", command)
        assert CHASSIS in host.open(6641), command
        assert host.unguarded()
        assert host.guard(**options)["changed"]
        assert host.open(6641) == {MEMBER, STRANGER}


def test_host_without_the_right(host: Host) -> None:
    """A filter that cannot be installed fails the task."""
    host.enter += ["setpriv", "--bounding-set", "-net_admin", "--inh-caps", "-net_admin"]
    found = host.guard(fails="Operation not permitted", ports=[{"port": 6641}], refused=[CHASSIS])
    assert "ovn_firewall_refuse: nobody" in found["msg"]


@pytest.mark.nightly
def test_chassis_that_a_run_with_limit_adds(host: Host, directory: Path) -> None:
    """The central hosts outside the run refuse it at once, and keep their other rules."""
    central = {
        "c1": {"ovn_address": SERVER, "ovn_firewall_clients": [CLIENT]},
        "c2": {"ovn_address": MEMBER, "ovn_firewall_refuse": "nobody"},
    }
    old, new = {"h1": {"ovn_address": CLIENT}}, {"h2": {"ovn_address": CHASSIS}}
    host.deploy(directory, "--limit=h1", ovn_central=central, ovn_chassis=old)
    assert host.open(6641) == set(SOURCES)
    assert host.open(6643) == set(SOURCES) - {CLIENT}

    limited = ("--limit=h2",)
    assert "changed=1" in host.deploy(directory, *limited, "--check", ovn_central=central, ovn_chassis=old | new)
    assert host.open(6641) == set(SOURCES)
    assert "changed=1" in host.deploy(directory, *limited, ovn_central=central, ovn_chassis=old | new)
    assert host.open(6641) == set(SOURCES) - {CHASSIS}
    assert host.open(6643) == set(SOURCES) - {CHASSIS, CLIENT}
    assert "changed=0" in host.deploy(directory, *limited, ovn_central=central, ovn_chassis=old | new)

    (directory / "ssh").write_text("#!/bin/sh\nexit 255\n")
    (directory / "ssh").chmod(0o755)
    unreachable = {"c2": {"ansible_connection": "ssh", "ansible_ssh_executable": str(directory / "ssh")}}
    output = host.deploy(directory, "--limit=h1,h2", ovn_central=central | unreachable, ovn_chassis=old | new)
    assert output.count("c2: its database port filter lacks the hosts of this run: it is unreachable.") == 1
    assert "h2" not in host.deploy(directory, ovn_central=central, ovn_chassis=old | new), (
        "a run without --limit includes all hosts"
    )
