# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook capture and its modules on a chassis with real packets. tcpdump reads each file."""

from __future__ import annotations

import base64
import json
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from ansible_collections.northbound.ovn.tests.support.container_host import ContainerHost, mac_of
from ansible_collections.northbound.ovn.tests.support.guides.awx import Project
from ansible_collections.northbound.ovn.tests.support.guides.playbook_output import answer_of
from ansible_collections.northbound.ovn.tests.support.local_hosts import local_host, unreachable_host, write_inventory
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.playbooks import ROOT, run_playbooks
from ansible_collections.northbound.ovn.tests.support.process import run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT

NETWORK = """
ls-add public -- lsp-add public public-net -- lsp-set-type public-net localnet -- lsp-set-addresses public-net unknown
lsp-set-options public-net network_name=public -- set Logical_Switch_Port public-net tag_request=7
lrp-add edge edge-public 02:00:00:00:03:01 192.0.2.10/24 -- lrp-set-gateway-chassis edge-public h1
lsp-add public public-edge -- lsp-set-type public-edge router -- lsp-set-addresses public-edge router
lsp-set-options public-edge router-port=edge-public
lr-nat-add edge snat 192.0.2.10 10.1.0.0/24 -- lr-nat-add edge dnat_and_snat 192.0.2.20 10.1.0.12
ls-add flat -- lsp-add flat flat-net -- lsp-set-type flat-net localnet -- lsp-set-options flat-net network_name=public
lr-add pinned -- set Logical_Router pinned options:chassis=h1
lrp-add pinned pinned-flat 02:00:00:00:03:02 203.0.113.10/24
lsp-add flat flat-up -- lsp-set-type flat-up router -- lsp-set-addresses flat-up router
lsp-set-options flat-up router-port=pinned-flat
lr-add inner -- lrp-add inner inner-1 02:00:00:00:04:01 10.4.0.1/24
lsp-add web nested web-3 42 -- set Logical_Switch_Port web-1 external_ids:"neutron:port_name"=shop
"""
# web-1 has a veth pair, web-2 an internal interface in its namespace, and web-3 a tap device. web-4 is not bound.
DEVICES = f"""
ip netns add web-1; ip netns add web-2
ip link add veth1 up type veth peer name eth0 address {mac_of(1)} netns web-1
ip link add ext0 up type veth peer name ext1; ip link set ext1 up
ip tuntap add tap3 mode tap; ip link set tap3 up
ovs-vsctl add-port br-int veth1 -- set Interface veth1 external_ids:iface-id=web-1
ovs-vsctl add-port br-int own2 -- set Interface own2 type=internal external_ids:iface-id=web-2 'mac="{mac_of(2)}"'
ovs-vsctl add-port br-int tap3 -- set Interface tap3 external_ids:iface-id=web-3
ovs-vsctl add-br br-ex -- set Bridge br-ex datapath_type=netdev -- add-port br-ex ext0
ovs-vsctl set Open_vSwitch . external_ids:ovn-bridge-mappings=public:br-ex
ip link set own2 netns web-2
ip -n web-1 address add 10.1.0.11/24 dev eth0; ip -n web-1 link set eth0 up; ip -n web-1 route add default via 10.1.0.1
ip -n web-2 address add 10.1.0.12/24 dev own2; ip -n web-2 link set own2 up
"""
# Each program sends for at most ten minutes.
SEND = """
import socket, sys, time
udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
for _ in range(30000):
    for port in (53, 54):
        udp.sendto(bytes(int(sys.argv[2])), (sys.argv[1], port))
    time.sleep(0.02)
"""
MACHINE = """
import fcntl, os, struct, time
tap = os.open("/dev/net/tun", os.O_RDWR)
fcntl.ioctl(tap, 0x400454CA, struct.pack("16sH22x", b"tap3", 0x1002))
packet = "0800 4500001c 00000000 4011 0000 0a01000d 0a01000b 0035 %04x 0008 0000"
for _ in range(30000):
    for tag, port in (("", 1000), ("8100002a", 1042), ("8100002b", 1043)):
        os.write(tap, bytes.fromhex("020000000101 020000000103" + tag + packet % port))
    time.sleep(0.02)
"""
OUTSIDE = """
import socket, time
wire = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
wire.bind(("ext1", 0))
packet = "0800 4500001c 00000000 4011 0000 c00002fd c00002fc 0035 0035 0008 0000"
for _ in range(30000):
    for to in ("020000000301", "020000000302", "060000000301", "ffffffffffff"):
        for tag in ("", "81000007", "81000008"):
            wire.send(bytes.fromhex(to + "020000000999" + tag + packet))
    time.sleep(0.02)
"""


class Lab(NamedTuple):
    """The databases and the only chassis."""

    directory: Path
    nb: Ovsdb
    sb: Ovsdb
    host: ContainerHost

    def point(self, name: str, fails: str = "") -> dict[str, Any]:
        """Return the result of capture_point_info."""
        return run_module(
            "capture_point_info", {"port": name, "remotes": self.sb.remotes, "nb_remotes": self.nb.remotes}, fails=fails
        )

    def capture(self, name: str, **options: Any) -> tuple[dict[str, Any], list[str]]:
        """Return the result of packet_capture, and its packets."""
        result = self.host.module(
            "packet_capture", {"place": self.point(name)["place"], "dest": "unused", "seconds": 60, **options}
        )
        (self.directory / "last.pcap").write_bytes(base64.b64decode(result["content"]))
        packets = read(self.directory / "last.pcap")
        assert len(packets) == result["packets"]
        return result, packets

    @contextmanager
    def running(self, *command: str) -> Iterator[subprocess.Popen[bytes]]:
        """Run a program on the chassis."""
        environment = {**self.host.environment, "PYTHONPATH": str(ROOT / ".cache")}
        with subprocess.Popen([*self.host.enter, *command], stdout=subprocess.PIPE, env=environment) as process:
            try:
                yield process
            finally:
                process.kill()

    def sending(self, address: str, size: int = 10) -> Any:
        """Let web-1 send to the UDP ports 53 and 54."""
        return self.running("ip", "netns", "exec", "web-1", sys.executable, "-c", SEND, address, str(size))


def read(file: Path) -> list[str]:
    """Return the packets of a file."""
    return run("tcpdump", "-nneq", "-r", file).splitlines()


@pytest.fixture(name="lab", scope="module")
def _lab() -> Iterator[Lab]:
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    nb, sb = (Ovsdb(directory, schemas(name)[0]) for name in ("ovn-nb", "ovn-sb"))
    host = ContainerHost(directory, nb, sb)
    try:
        host.run("ln", "-s", str(host.directory), "/run/openvswitch")
        host.run("env", f"OVS_RUNDIR={host.directory}", "sh", "-ec", DEVICES)
        nb.ctl("--wait=hv", *" -- ".join(NETWORK.strip().splitlines()).split())
        for port in ("web-1", "web-2", "web-3", "nested", "cr-edge-public", "pinned-flat"):
            wait_for(
                lambda name=port: sb.row("Port_Binding", ["logical_port", "==", name])["chassis"][0] == "uuid",
                f"{port} is bound",
            )
        yield Lab(directory, nb, sb, host)
    finally:
        for part in (host, nb, sb):
            part.stop()
        shutil.rmtree(directory)


def test_names(lab: Lab) -> None:
    for port, names in (
        ("web-1", ("web-1", "10.1.0.11", "fd00::11", "shop")),
        ("web-2", ("192.0.2.20",)),
        ("edge-public", ("edge", "edge-public", "cr-edge-public", "public-edge", "192.0.2.10")),
        ("pinned-flat", ("pinned", "flat-up")),
    ):
        assert {(found["port"], found["chassis"]) for found in map(lab.point, names)} == {(port, "h1")}
    for name, words in (
        ("web-4", "web-4 is not bound to a chassis"),
        ("web-9", "no port has the name or address web-9"),
        ("edge-web", "is not a gateway to a physical network"),
        ("inner", "the router inner has no gateway"),
        ("public-net", "has the type localnet"),
        ("internet", "is not a workload"),
    ):
        message = lab.point(name, fails=words)["msg"]
        assert message.startswith("port: ")
        assert words in message


def test_veth_pair_and_filter(lab: Lab) -> None:
    with lab.sending("10.1.0.12"):
        result, packets = lab.capture("web-1", filter="udp port 53", packets=3)
    assert (result["interfaces"], result["ended_by"], len(packets)) == (["veth1"], "packets", 3)
    assert all("> 10.1.0.12.53:" in packet for packet in packets), packets


@pytest.mark.nightly
def test_other_devices(lab: Lab) -> None:
    with lab.sending("10.1.0.12"):
        assert "> 10.1.0.12.54:" in lab.capture("web-2", filter="udp port 54", packets=1)[1][0]
    with lab.running(sys.executable, "-c", MACHINE):
        assert any("10.1.0.11.1000:" in packet for packet in lab.capture("web-3", packets=20)[1])
        packets = lab.capture("nested", filter="udp", packets=5)[1]
    assert len(packets) == 5
    assert all("10.1.0.11.1042:" in packet for packet in packets), packets


@pytest.mark.nightly
def test_gateway(lab: Lab) -> None:
    """The gateway asks for its neighbor in VLAN 7. The untagged packets in this physical network belong to others."""
    lab.host.run("ip", "address", "add", "198.51.100.1/24", "dev", "ext1")
    with lab.sending("192.0.2.254"), lab.running(sys.executable, "-c", SEND, "198.51.100.2", "1"):
        packets = lab.capture("edge", filter="arp", packets=5)[1] + lab.capture("edge", packets=5)[1]
    assert len(packets) == 10
    assert all("vlan 7" in packet and "tell 192.0.2." in packet for packet in packets), packets


def test_other_hosts_of_a_physical_network(lab: Lab) -> None:
    """Of frames that arrive with a tag, the capture has those to the gateway and to all, in its VLAN."""
    with lab.running(sys.executable, "-c", OUTSIDE):
        packets = lab.capture("edge", filter="udp", packets=12)[1]
    assert {packet.split()[3] for packet in packets if "vlan 7" in packet} == {
        "02:00:00:00:03:01,",
        "ff:ff:ff:ff:ff:ff,",
    }, packets
    assert all("vlan 7" in packet for packet in packets)


@pytest.mark.nightly
def test_gateway_router_without_a_vlan(lab: Lab) -> None:
    """The host also uses the bridge. Frames with a tag belong to others."""
    lab.host.run("ip", "link", "set", "br-ex", "up")
    lab.host.ovs.ctl("wait-until", "Interface", "br-ex", "admin_state=up")
    with lab.running(sys.executable, "-c", OUTSIDE):
        result, packets = lab.capture("pinned", filter="udp", packets=12)
    lab.host.run("ip", "link", "set", "br-ex", "down")
    lab.host.ovs.ctl("wait-until", "Interface", "br-ex", "admin_state=down")
    assert sorted(result["interfaces"]) == ["br-ex", "ext0"]
    assert {packet.split()[3] for packet in packets} == {"02:00:00:00:03:02,", "ff:ff:ff:ff:ff:ff,"}, packets
    assert not any("vlan" in packet for packet in packets)


@pytest.mark.nightly
def test_without_quorum(lab: Lab, directory: Path) -> None:
    cluster = Cluster(directory, schemas("ovn-sb")[0], 2)
    try:
        last = cluster.leader()
        datapath = {"op": "insert", "table": "Datapath_Binding", "uuid-name": "web", "row": {"tunnel_key": 1}}
        encap = {
            "op": "insert",
            "table": "Encap",
            "uuid-name": "encap",
            "row": {"type": "geneve", "ip": "127.0.0.1", "chassis_name": "h7"},
        }
        chassis = {
            "op": "insert",
            "table": "Chassis",
            "uuid-name": "h7",
            "row": {"name": "h7", "encaps": ["named-uuid", "encap"]},
        }
        port = {
            "logical_port": "web-7",
            "tunnel_key": 1,
            "datapath": ["named-uuid", "web"],
            "chassis": ["named-uuid", "h7"],
        }
        with Rpc(last.socket) as rpc:
            rpc.transact(
                cluster.database, datapath, encap, chassis, {"op": "insert", "table": "Port_Binding", "row": port}
            )
            next(member for member in cluster.members if member is not last).daemon.kill()
            wait_for(
                lambda: not rpc.select("_Server", "Database", ["name", "==", cluster.database])[0]["connected"],
                "the quorum is lost",
            )
        point = run_module(
            "capture_point_info", {"port": "web-7", "remotes": cluster.remotes, "nb_remotes": lab.nb.remotes}
        )
        assert point["chassis"] == "h7"
        assert "no quorum" in point["notes"][0]
    finally:
        cluster.stop()


@pytest.mark.nightly
def test_limits(lab: Lab) -> None:
    with lab.sending("10.1.0.12", 30000):
        result = lab.capture("web-1", size=1)[0]
    assert result["ended_by"] == "size"
    assert 1000000 < (lab.directory / "last.pcap").stat().st_size <= 1 << 20
    result = lab.capture("web-1", filter="tcp port 9", seconds=1)[0]
    assert (result["ended_by"], result["packets"]) == ("seconds", 0)


@pytest.mark.nightly
def test_refusals(lab: Lab) -> None:
    lab.host.ovs.ctl(
        "add-port",
        "br-int",
        "fast",
        "--",
        "set",
        "Interface",
        "fast",
        "type=dpdkvhostuserclient",
        "external_ids:iface-id=fast",
    )
    lab.host.ovs.ctl("add-port", "br-int", "gone", "--", "set", "Interface", "gone", "external_ids:iface-id=gone")
    for options, words in (
        ({"place": {"port": "fast"}}, "use ovs-tcpdump"),
        ({"place": {"port": "gone"}}, "the interface gone has no device"),
        ({"place": {"port": "web-4"}}, "no interface for the port web-4"),
        ({"filter": "tcp) or (udp"}, "filter: tcpdump refuses"),
        ({"filter": f"-w {lab.directory}/written"}, "filter: tcpdump refuses"),
        ({"seconds": 601}, "seconds: 601 must be a whole number between 1 and 600"),
    ):
        lab.host.module("packet_capture", {"place": {"port": "web-1"}, "dest": "unused", **options}, fails=words)


@pytest.mark.nightly
@pytest.mark.parametrize("how", ["disconnected", "unplugged"])
def test_interrupted(lab: Lab, how: str) -> None:
    lab.host.run("ip", "link", "add", how, "up", "type", "veth")
    lab.host.ovs.ctl("add-port", "br-int", how, "--", "set", "Interface", how, f"external_ids:iface-id={how}")
    arguments = lab.directory / "arguments.json"
    arguments.write_text(
        json.dumps({"ANSIBLE_MODULE_ARGS": {"place": {"port": how}, "dest": "unused", "seconds": 600}})
    )
    with lab.running(
        sys.executable, "-m", "ansible_collections.northbound.ovn.plugins.modules.packet_capture", str(arguments)
    ) as module:
        assert module.stdout
        wait_for(
            lambda: any(
                f"*:{how} " in line and f"pid={module.pid}," in line for line in lab.host.run("ss", "-0p").splitlines()
            ),
            "it listens",
        )
        if how == "disconnected":
            module.stdout.close()
        else:
            lab.host.run("ip", "link", "delete", how)
            assert "unplugged is down or gone" in module.stdout.read().decode()
        module.wait(EVENT_TIMEOUT)


@pytest.mark.nightly
def test_playbook(lab: Lab) -> None:
    """The first central host and all other chassis are unreachable."""
    directory, away = lab.directory, unreachable_host(lab.directory)
    chassis = {"h0": away, "hypervisor": {**local_host(lab.host.directory, lab.host.enter), "ovn_system_id": "h1"}}
    write_inventory(
        directory,
        {"c1": away, "c2": local_host(directory / "c2")},
        chassis,
        ovn_nb_remotes=lab.nb.remotes,
        ovn_sb_admin_remotes=lab.sb.remotes,
    )
    playbook = ["-ihosts.yml", "northbound.ovn.capture", "-v"]
    calls = [
        [*playbook, "-eovn_capture_port=shop", "-eovn_capture_packets=4", '-eovn_capture_filter="udp port 54"'],
        [*playbook, "-eovn_capture_port=web-2", "--check"],
        [*playbook, "-eovn_capture_port=web-2", "-eovn_capture_seconds=1h"],
        [*playbook, "-eovn_capture_port=web-2", "-eovn_capture_file=none/web.pcap"],
        [*playbook, "-eovn_capture_port=web-4"],
        playbook,
    ]
    with lab.sending("10.1.0.12"):
        (done, checked, *refused) = run_playbooks(directory, calls)
    assert done[0] == 0, done[1]
    assert "has 4 packets of veth1 on hypervisor" in answer_of(done[1])
    assert "do not respond: c1." in answer_of(done[1])
    assert "h0" not in done[1].split("PLAY RECAP")[1]
    assert '"content"' not in done[1]
    (file,) = directory.glob("shop-*.pcap")
    assert file.stat().st_mode & 0o777 == 0o600
    assert ["> 10.1.0.12.54:" in packet for packet in read(file)] == [True] * 4
    assert checked[0] == 0, checked[1]
    assert "Would capture the packets of own2 on hypervisor" in checked[1]
    assert not [*directory.glob("web-*.pcap"), *directory.glob(".ovn-*")]
    for (status, output), words in zip(
        refused, ("1h must be a whole number", "none does not exist", "web-4 is not bound", "ovn_capture_port: missing")
    ):
        assert status != 0
        assert words in answer_of(output), output


@pytest.mark.nightly
def test_job_of_awx(lab: Lab, directory: Path) -> None:
    """The directory of c1 is not private, so c2 keeps the file. Without c2, the job fails."""
    central = {name: local_host(directory / name) for name in ("c1", "c2")}
    chassis = {"h1": local_host(lab.host.directory, lab.host.enter)}
    write_inventory(directory, central, chassis, ovn_nb_remotes=lab.nb.remotes, ovn_sb_admin_remotes=lab.sb.remotes)
    (directory / "c1/kept").mkdir()
    (directory / "c1/kept").chmod(0o755)
    project = Project(directory)
    shutil.copy(directory / "hosts.yml", project.directory / "inventory")
    options = "-e __ovn_evidence_directory=/run/ovn/kept"
    (project.directory / "env/cmdline").write_text(options)
    survey: dict[str, Any] = {"ovn_capture_port": "web-1", "ovn_capture_filter": "", "ovn_capture_packets": 4}
    with lab.sending("10.1.0.12"):
        output, artifacts = project.play("playbooks/capture.yml", **survey)
        (project.directory / "env/cmdline").write_text(f"{options} --limit c1")
        failure, no_artifacts = project.play("playbooks/capture.yml", fails="is not a directory of root", **survey)
    (file,) = directory.glob("**/*.pcap")
    assert file.parent == directory / "c2/kept"
    assert len(read(file)) == 4
    fetch = f"(umask 077; ssh c2 'sudo cat /run/ovn/kept/{file.name}' > {file.name})"
    assert artifacts == {"ovn_capture": {"host": "c2", "path": f"/run/ovn/kept/{file.name}", "fetch": fetch}}
    assert fetch in answer_of(output)
    assert "c1: /run/ovn/kept is not a directory of root with the mode 0700" in answer_of(failure)
    assert not no_artifacts
