# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With the userspace datapath, the packets of a workload reach OVN, and not the kernel of its host."""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults import ingress_filter
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code
from ansible_collections.northbound.ovn.tests.support.container_host import ENTRY_SCRIPTS, FILES, ContainerHost, mac_of
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.runner import warning_codes
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT, EVENT_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import drain
from ansible_collections.northbound.ovn.tests.support.traffic.ping import ping

HOST, HOST6, HOST_MAC = "10.1.0.200", "fe80::200", "02:00:00:00:99:01"
ALL = {"ARP", "IPv4", "IPv6"}
VIF = {"name": "veth1", "type": "system", "iface_id": "web-1"}


@pytest.fixture(name="host")
def _host(directory: Path, nb: Ovsdb, sb: Ovsdb) -> Iterator[ContainerHost]:
    host = ContainerHost(directory, nb, sb)
    host.run("ip", "netns", "add", "one")
    host.run("ip", "address", "add", f"{HOST}/32", "dev", "lo")
    yield host
    host.stop()


def add_device(host: ContainerHost) -> None:
    """Create the veth pair of a workload, as a hypervisor does."""
    host.run(
        "ip", "link", "add", "veth1", "up", "type", "veth", "peer", "name", "eth0", "address", mac_of(1), "netns", "one"
    )
    host.run("ip", "-netns", "one", "address", "add", "10.1.0.11/24", "dev", "eth0")
    host.run("ip", "-netns", "one", "link", "set", "eth0", "up")


def plug(host: ContainerHost) -> None:
    """Connect the device without the collection."""
    host.ovs.ctl("add-port", "br-int", "veth1", "--", "set", "Interface", "veth1", "external_ids:iface-id=web-1")
    host.ovs.ctl("wait-until", "Interface", "veth1", "external_ids:ovn-installed=true")


def reached(host: ContainerHost, device: str = "veth1", opened: bool = True) -> set[str]:
    """Return the protocols with which the workload reaches the kernel of its host.

    A ping through OVN must work, and follows these packets.

    :param opened: first let the host set the most permissive sysctls for all interfaces.
    """
    if opened:
        for setting in ("ipv4.conf.all.rp_filter=0", f"ipv4.conf.{device}.rp_filter=0", "ipv6.conf.all.disable_ipv6=0"):
            host.run("sysctl", f"net.{setting}")
    host.run("ip", "link", "set", device, "address", HOST_MAC)
    host.run("ip", "address", "replace", f"{HOST6}/64", "dev", device, "nodad", check=opened)
    host.run("ip", "neighbor", "flush", "dev", device)
    inside = ("ip", "netns", "exec", "one")
    host.run(*inside, "ip", "address", "replace", "fe80::11/64", "dev", "eth0", "nodad")
    host.run(*inside, "ip", "neighbor", "flush", "dev", "eth0", "nud", "all")

    def counters() -> dict[str, int]:
        found = json.loads(host.run("nstat", "--json", "--ignore", "--noupdate", "--zeros"))["kernel"]
        return {"IPv4": found["UdpNoPorts"], "IPv6": found["Udp6NoPorts"]}

    def send(*addresses: str) -> None:
        code = (
            "import socket, sys\nfor a in sys.argv[1:]: f, t, p, _, to = socket.getaddrinfo(a, 9, type=2)[0]; "
            "socket.socket(f, t).sendto(b'', to)"
        )
        host.run(*inside, sys.executable, "-c", code, *addresses)

    before = counters()
    send(HOST)  # begins with ARP
    drain()
    arp = "10.1.0.11" in host.run("ip", "neighbor", "show", "dev", device)
    for address in (HOST, HOST6):
        host.run(*inside, "ip", "neighbor", "replace", address, "lladdr", HOST_MAC, "dev", "eth0")
    send(HOST, f"{HOST6}%eth0")
    ping(host, "one", "10.1.0.1")
    return {name for name, count in counters().items() if count > before[name]} | ({"ARP"} if arp else set())


def has_filter(host: ContainerHost) -> bool:
    return bool(host.run("tc", "filter", "show", "dev", "veth1", "ingress"))


@pytest.mark.slow
def test_vif(host: ContainerHost) -> None:
    """The task adds the filter to an existing interface, and it outlasts Open vSwitch."""
    add_device(host)
    plug(host)
    predicted = host.module("vif", VIF, check=True)
    assert reached(host) == ALL
    done = host.module("vif", VIF)
    assert (predicted["changed"], done["changed"], predicted["diff"]) == (True, True, done["diff"])
    assert not reached(host)
    host.vswitchd.stop()
    host.vswitchd.start()
    wait_for(
        lambda: (
            " 0% packet loss" in host.run("ip", "netns", "exec", "one", "ping", "-nc1", "-W1", "10.1.0.1", check=False)
        ),
        "OVN responds",
    )
    assert not host.module("vif", VIF)["changed"]
    assert not reached(host)
    host.module("vif", {**VIF, "state": "absent"})
    assert not has_filter(host)


def test_driver(host: ContainerHost) -> None:
    """All drivers create their interfaces with the same function."""
    given = {"CNI_COMMAND": "ADD", "CNI_CONTAINERID": "web-1", "CNI_NETNS": "/run/netns/one", "CNI_IFNAME": "eth0"}
    conf = json.dumps({"cniVersion": "1.1.0", "name": "ovn"})
    made = subprocess.run(
        host.command("cni_plugin.py"),
        input=conf,
        env={**host.environment, **given},
        capture_output=True,
        text=True,
        timeout=COMMAND_TIMEOUT,
        check=True,
    )
    assert not reached(host, json.loads(made.stdout)["interfaces"][0]["name"])


@pytest.mark.slow
def test_service(host: ContainerHost) -> None:
    """Devices of other programs get the filter, also recreated ones. A port of the host keeps working."""
    host.module("vif", {"name": "own", "iface_id": "web-2", "mac": mac_of(2), "addresses": ["10.1.0.12/24"]})
    command = host.command("ingress_filter.py")
    with subprocess.Popen([*command, "watch"], env=host.environment) as service:
        try:
            add_device(host)
            plug(host)
            wait_for(lambda: has_filter(host), "the new device has the filter")
            assert not reached(host)
            assert " 0% packet loss" in host.run("ping", "-n", "-c", "1", "-W", str(EVENT_TIMEOUT), "10.1.0.11")
            host.run("ip", "link", "delete", "veth1")
            add_device(host)
            wait_for(lambda: has_filter(host), "the recreated device has the filter")
        finally:
            service.kill()
    host.controller.stop()  # it would restore the datapath
    for datapath, stays in (("netdev", True), ("system", False)):
        host.ovs.ctl("--no-wait", "set", "Bridge", "br-int", f"datapath_type={datapath}")
        subprocess.run([*command, "clean"], env=host.environment, timeout=COMMAND_TIMEOUT, check=True)
        assert has_filter(host) is stays


def test_service_restores_a_lost_filter(host: ContainerHost) -> None:
    add_device(host)
    plug(host)
    host.controller.stop()  # the database stays as it is
    command = host.command("ingress_filter.py")
    with subprocess.Popen([*command, "watch"], env=host.environment) as service:
        try:
            wait_for(lambda: has_filter(host), "the device has the filter")
            for loss in (
                "qdisc delete dev veth1 clsact",
                "filter delete dev veth1 ingress",
                "filter delete dev veth1 ingress pref 6642",
            ):
                host.run("tc", *loss.split())
                wait_for(lambda: has_filter(host), f"the filter is back after: tc {loss}")
            host.ovs.daemon.stop()
            host.run("tc", "qdisc", "delete", "dev", "veth1", "clsact")
            host.ovs.daemon.start()
            wait_for(lambda: has_filter(host), "the filter is back after a restart of ovsdb-server")
        finally:
            service.kill()


def run_on(host: ContainerHost, command: list[str]) -> tuple[int, str, str]:
    environment = {**host.environment, "PYTHONPATH": str(FILES)}
    done = subprocess.run(
        [*host.enter, *command], env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
    return done.returncode, done.stdout, done.stderr


@pytest.mark.slow
def test_missing_filter_is_a_fault(host: ContainerHost, monkeypatch: pytest.MonkeyPatch) -> None:
    script = str(ENTRY_SCRIPTS / "ingress_filter.py.j2")
    monkeypatch.setattr(ingress_filter, "_PROGRAM", script)
    run = partial(run_on, host)
    add_device(host)
    plug(host)
    (fault,) = ingress_filter.check(run)
    assert fault.code is Code.NO_INGRESS_FILTER
    assert "veth1" in fault.seen
    host.module("vif", VIF)
    assert run([sys.executable, script, "check"]) == (0, "[]\n", "")

    # The service still runs while `clean` prepares the kernel datapath, on which a filter would drop all packets.
    host.controller.stop()
    host.ovs.ctl("set", "Open_vSwitch", ".", "external_ids:ovn-bridge-datapath-type=system")
    for action in ("clean", "apply"):
        assert run([sys.executable, script, action]) == (0, "", "")
    assert not has_filter(host)
    assert run([sys.executable, script, "check"]) == (0, "[]\n", "")


def test_host_without_the_command(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    script = tmp_path / "ingress_filter.py"
    monkeypatch.setattr(ingress_filter, "_PROGRAM", str(script))
    assert list(ingress_filter.check(lambda _command: pytest.fail("the host has no program"))) == []
    script.touch()
    (fault,) = ingress_filter.check(lambda _command: (1, "", "Traceback\nKeyError: 'check'\n"))
    assert fault.code is Code.INGRESS_FILTER_UNKNOWN
    assert fault.seen.endswith("status 1: KeyError: 'check'")


def test_vif_without_the_filter(host: ContainerHost, directory: Path) -> None:
    """A new device is refused, and a connected one gets the sysctls. The kernel of the test cannot lose a module."""
    wrapper = directory / "tc"
    wrapper.write_text("#!/bin/sh\necho 'Error: TC classifier not found.' >&2\nexit 2\n")
    wrapper.chmod(0o755)
    host.run("mount", "--bind", str(wrapper), "/usr/sbin/tc")  # only in the namespace of this host
    add_device(host)
    for check in (True, False):
        assert "cls_bpf" in host.module("vif", VIF, check=check, fails="TC classifier not found")["msg"]
    assert "veth1" not in host.ovs.ctl("list-ports", "br-int")
    plug(host)
    assert warning_codes(host.module("vif", VIF, warnings=True)) == ["no_ingress_filter"]


def test_driver_without_the_filter(host: ContainerHost) -> None:
    code = (
        "from ovn_chassis import devices; devices.links.SHOT = b''; "
        f"devices.add_pair('pod1', 'pod1p', '{mac_of(1)}', '1400', userspace=True)"
    )
    status, _output, errors = run_on(host, [sys.executable, "-c", code])
    assert status
    assert "cannot add an ingress filter" in errors


def test_kernel_without_the_filter(host: ContainerHost) -> None:
    add_device(host)
    plug(host)
    host.run("sysctl", "net.ipv4.conf.all.rp_filter=2")
    host.run(
        sys.executable,
        "-c",
        (
            f"import sys; sys.path.insert(0, '{FILES}'); from ovn_chassis import devices; devices.links.SHOT = b''; "
            "devices.protect_host('veth1')"
        ),
    )
    assert not reached(host, opened=False)
    assert run_on(host, [sys.executable, str(ENTRY_SCRIPTS / "ingress_filter.py.j2"), "check"]) == (0, "[]\n", "")
