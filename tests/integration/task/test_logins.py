# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""From a network to its machines: the inventory of its workloads, connections through a chassis, and the interfaces for
libvirt.
"""

from __future__ import annotations

import json
import os
import shlex
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest
from ansible_collections.northbound.ovn.tests.integration.task.test_inventory import inventory
from ansible_collections.northbound.ovn.tests.support.container_host import ContainerHost
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_gateways, shop
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import program
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

# Runs the command here, if the arguments are those of the test.
SSH = """#!/bin/sh
[ "$*" != "${*#-T -o BatchMode=yes -l some user central1 }" ] || { echo "Permission denied" >&2; exit 255; }
shift 6
exec sh -c "$*"
"""
SERVER = """
import socket, socketserver
class Echo(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(self.client_address[0].encode() + b"\\n")
        self.wfile.writelines(self.rfile)
server = socketserver.ThreadingTCPServer(("", 22), Echo)
print("ready", flush=True)
server.serve_forever()
"""
ADMIN = {"admin": {"subnet": "web"}}


@pytest.fixture(name="site")
def _site(directory: Path, nb: Ovsdb, sb: Ovsdb, monkeypatch: pytest.MonkeyPatch) -> Networks:
    programs = directory / "programs"
    programs.mkdir()
    for name, text in (("ssh", SSH), ("sudo", '#!/bin/sh\nshift\nexec "$@"\n')):
        (programs / name).write_text(text)
        (programs / name).chmod(0o755)
    (programs / "ovsdb-client").symlink_to(program("ovsdb-client"))
    monkeypatch.setenv("PATH", f"{programs}{os.pathsep}{os.environ['PATH']}")
    add_gateways(sb, "gw1")
    return Networks(nb, sb)


def options(site: Networks, **more: Any) -> dict[str, Any]:
    return {"plugin": "northbound.ovn.workloads", "remotes": [site.nb.unix], "network": "shop", **more}


@pytest.mark.slow
def test_groups_and_addresses(site: Networks, directory: Path) -> None:
    made = site.apply(shop())["workloads"]
    site.apply({"name": "other", "subnets": {"web": {"cidr": "10.1.0.0/24"}}, "workloads": {"other-1": {}}})
    found = inventory(directory, options(site))
    groups = {name: sorted(group["hosts"]) for name, group in found.items() if group.get("hosts")}
    web, db = (sorted(name for name in made if name.startswith(kind)) for kind in ("web", "db"))
    assert groups == {
        "ovn_workloads": db + web,
        "shop": db + web,
        "shop_web": web,
        "shop_subnet_web": web,
        "shop_db": db,
        "shop_subnet_db": db,
    }
    hosts = found["_meta"]["hostvars"]
    assert {name: one["ansible_host"] for name, one in hosts.items()} == {
        name: one["floating_ip"] or one["addresses"][0] for name, one in made.items()
    }
    assert {*hosts["web-1"]} == {"ansible_host", "ovn_port"}
    assert {*inventory(directory, options(site, network=None))["_meta"]["hostvars"]["web-1"]} == {"ovn_port"}, (
        "as before, without the option"
    )


def test_jump_and_workloads_that_would_mislead_it(site: Networks, directory: Path) -> None:
    twins = {
        "web-2": {"subnet": "web", "address": "10.1.0.9"},
        "twin": {"subnet": "apart", "address": "10.1.0.9"},
        "h1": {"subnet": "web"},
    }
    made = site.apply(shop(subnets={"apart": {"cidr": "10.1.0.0/24", "isolated": True}}, workloads={**ADMIN, **twins}))[
        "workloads"
    ]
    (directory / "static").write_text("h1\n")
    given = options(site, ssh="-l 'some user' central1", jump="admin")
    says = (
        "'h1': another inventory source has the host 'h1'; it is ignored. 'twin': "
        "another workload has its address 10.1.0.9 too; it is ignored."
    )
    found = inventory(directory, given, directory / "static", warns=says)
    assert {*found["shop"]["hosts"]} == {*made} - {"admin", "h1", "twin"}
    one, two = (found["_meta"]["hostvars"][name] for name in ("web-1", "web-2"))
    assert one["ansible_host"] == made["web-1"]["addresses"][0]
    assert one["ansible_control_path"] != two["ansible_control_path"]
    command = shlex.split(shlex.split(one["ansible_ssh_common_args"])[1].removeprefix("ProxyCommand="))
    assert (command[4:7], shlex.split(command[7])[-2:], command[8:]) == (
        ["-l", "some user", "central1"],
        ["/usr/local/libexec/ovn/jump.py", "admin"],
        ["%h", "%p"],
    )


def test_two_networks_in_one_run(site: Networks, directory: Path) -> None:
    for name in ("shop", "shop-web"):
        workloads = {f"{name}-1": {"address": "10.1.0.5", "groups": ["web"]}, f"{name}-admin": {}}
        site.apply(
            {
                "name": name,
                "subnets": {"main": {"cidr": "10.1.0.0/24"}},
                "security_groups": {"web": []},
                "workloads": workloads,
            }
        )
    first, second = (
        options(site, network=name, jump=f"{name}-admin", jump_host="hv1") for name in ("shop", "shop-web")
    )
    (directory / "first.ovn.yml").write_text(json.dumps(first))
    found = inventory(
        directory,
        second,
        directory / "first.ovn.yml",
        warns="The group shop_web has workloads of the networks 'shop' and 'shop-web'",
    )
    aliases = {shlex.split(host["ansible_ssh_common_args"])[-1] for host in found["_meta"]["hostvars"].values()}
    assert aliases == {"HostKeyAlias=10.1.0.5.shop", "HostKeyAlias=10.1.0.5.shop-web"}


@pytest.mark.nightly
def test_refusals(site: Networks, directory: Path) -> None:
    site.apply(shop())
    for given, says in (
        ({"network": "shops"}, "network: the Northbound has no workloads of a network 'shops'"),
        ({"jump": "admin", "jump_host": "h1"}, "jump: the network shop has no workload with the port 'admin'"),
        ({"jump": "web-1"}, "jump: web-1 needs network, and a chassis"),
        ({"ssh": "central2"}, "sudo without a password: Permission denied"),
    ):
        inventory(directory, options(site, **given), fails=says)


def test_libvirt(site: Networks) -> None:
    for datapath, driver in (("system", []), ("netdev", ["off"])):
        site.sb.ctl("set", "Chassis", "gw1", f"other_config:datapath-type={datapath}")
        made = site.apply(shop())["workloads"]["web-1"]
        interface = ElementTree.fromstring(made["libvirt"]["xml"])
        assert [one.attrib for one in (*interface.iter("mac"), *interface.iter("parameters"))] == [
            {"address": made["mac"]},
            {"profileid": "web-1"},
        ]
        assert [one.get("csum") for one in interface.iter("host")] == driver
        assert ("csum=off" in made["libvirt"]["virt_install"]) is bool(driver)


@pytest.fixture(name="host")
def _host(directory: Path, nb: Ovsdb, sb: Ovsdb) -> Iterator[ContainerHost]:
    """A chassis whose workload web-2 tells clients their address, and then echoes."""
    host = ContainerHost(directory, nb, sb)
    host.run("ip", "netns", "add", "two")
    request = {"cniVersion": "1.0.0", "name": "ovn", "type": "northbound-ovn"}
    cni = {"CNI_COMMAND": "ADD", "CNI_CONTAINERID": "web-2", "CNI_NETNS": "/run/netns/two", "CNI_IFNAME": "eth0"}
    subprocess.run(
        host.command("cni_plugin.py"),
        input=json.dumps(request),
        text=True,
        env={**host.environment, **cni},
        check=True,
        timeout=COMMAND_TIMEOUT,
    )
    with subprocess.Popen(
        [*host.enter, "ip", "netns", "exec", "two", sys.executable, "-c", SERVER], stdout=subprocess.PIPE
    ) as server:
        assert server.stdout
        server.stdout.readline()
        yield host
        server.kill()
    host.stop()


def jump(host: ContainerHost, *arguments: str) -> subprocess.Popen[bytes]:
    pipe = subprocess.PIPE
    return subprocess.Popen(
        [*host.command("jump.py"), *arguments], stdin=pipe, stdout=pipe, stderr=pipe, env=host.environment
    )


def test_connections_share_the_port_until_the_last_one_ends(host: ContainerHost) -> None:
    clients = [jump(host, "web-1", "10.1.0.12", "22") for _number in range(3)]
    assert [client.stdout and client.stdout.readline() for client in clients] == [b"10.1.0.11\n"] * 3
    data = os.urandom(100_000)
    for client in clients:
        assert host.connected() == {"web-1", "web-2"}
        assert client.communicate(data, timeout=COMMAND_TIMEOUT) == (data, b"")
    assert host.connected() == {"web-2"}
    assert "ovn-jump" not in host.run("ip", "netns", "list")


@pytest.mark.nightly
def test_failed_connections(host: ContainerHost, nb: Ovsdb) -> None:
    killed = jump(host, "web-1", "10.1.0.12", "22")
    assert killed.stdout
    killed.stdout.readline()
    killed.kill()
    killed.communicate()
    nb.ctl("--wait=hv", "acl-add", "web", "to-lport", "1000", "tcp.dst == 22", "drop")
    for arguments, says in (
        (
            ("web-1", "10.1.0.12", "22"),
            "no answer from 10.1.0.12 port 22; check that the workload runs, and that its security groups",
        ),
        (("web-1", "10.1.0.12", "23"), "Connection refused"),
        (("web-1", "web-2", "22"), "must be a switch port, an IP address and a TCP port"),
        (("web-2", "10.1.0.11", "22"), "is in use"),
    ):
        assert says in jump(host, *arguments).communicate(timeout=COMMAND_TIMEOUT)[1].decode()
        assert host.connected() == {"web-2"}
    # the host does not see its device
    host.ovs.ctl(
        "add-port", "br-int", "elsewhere", "--", "set", "Interface", "elsewhere", "external_ids:iface-id=web-1"
    )
    assert (
        "in use by the interface elsewhere"
        in jump(host, "web-1", "10.1.0.12", "22").communicate(timeout=COMMAND_TIMEOUT)[1].decode()
    )
