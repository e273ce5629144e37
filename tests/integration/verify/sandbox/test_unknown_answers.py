# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An answer needs evidence: networks that a sandbox must invent a part of, and its daemons that stall or die."""

from __future__ import annotations

import json
import os
import signal
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._verify.reachability import in_sandbox
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.sandbox import Sandbox
from ansible_collections.northbound.ovn.tests.integration.verify.preview.test_topology_preview import preview
from ansible_collections.northbound.ovn.tests.integration.verify.reachability.test_reachability_by_packets import (
    acl,
    expect,
)
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module, warning_texts
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

Row = dict[str, Any]
NEWEST = list(suites())[-1]
FAR = "203.0.113.9"
INTERNET = {"source": FAR, "source_mac": "02:00:00:00:99:01"}
PASSES, UNKNOWN = "passes", "unknown"


def vm(name: str, net: int, host: int, more: str = "", **columns: Any) -> Row:
    """Return a workload in 10.NET.0.0/24."""
    return {
        "name": name,
        "addresses": [f"02:00:00:{net:02x}:00:{host:02x} 10.{net}.0.{host} {more}".strip()],
        **columns,
    }


def wire(name: str, **columns: Any) -> Row:
    """Return a port to a physical network."""
    return {"name": name, "type": "localnet", "addresses": ["unknown"], "options": {"network_name": name}, **columns}


class Document(dict[str, Any]):
    """A network whose switches have numbers."""

    def switch(self, net: int, *ports: Row, **columns: Any) -> None:
        self.setdefault("logical_switches", []).append({"name": f"s{net}", "ports": list(ports), **columns})

    def router(self, name: str, *links: tuple[int, Row], **columns: Any) -> None:
        """Add a router with a port in each switch; by default, it has the address 10.NET.0.1."""
        ports = []
        for net, more in links:
            ports.append(
                {
                    "name": f"{name}-{net}",
                    "mac": f"02:00:01:{net:02x}:00:{ord(name[0]):02x}",
                    "networks": [f"10.{net}.0.1/24"],
                    **more,
                }
            )
            peer = {
                "name": f"{net}-{name}",
                "type": "router",
                "addresses": ["router"],
                "options": {"router-port": f"{name}-{net}"},
            }
            next(row for row in self["logical_switches"] if row["name"] == f"s{net}")["ports"].append(peer)
        self.setdefault("logical_routers", []).append({"name": name, "ports": ports, **columns})


def gateway(*networks: str, **columns: Any) -> Row:
    return {"networks": list(networks), "gateway_chassis": [{"chassis_name": "gw", "priority": 1}], **columns}


def route(prefix: str, hop: str, **columns: Any) -> Row:
    return {"ip_prefix": prefix, "nexthop": hop, **columns}


def dhcp(name: str, net: int, **options: str) -> Row:
    return {
        "name": name,
        "cidr": f"10.{net}.0.0/24",
        "options": {"server_id": f"10.{net}.0.2", "server_mac": "02:00:00:00:00:fe", "lease_time": "60", **options},
    }


def untidy() -> Document:
    """Return independent networks, each with something that a sandbox can miss."""
    net = Document()
    # An uplink with both IP versions and two IPv4 networks, a link-local next hop, and a next hop outside the network
    # of its port.
    net.switch(1, vm("dual", 1, 11, "fd00:1::11"), acls=[acl('outport == "dual" && tcp.dst == 23', "drop")])
    net.switch(2, wire("world"))
    routes = [
        route("0.0.0.0/0", "192.0.2.254"),
        route("::/0", "fe80::1", output_port="a-2"),
        route("100.64.0.0/10", "172.31.1.1", output_port="a-2"),
    ]
    nat = [{"type": "dnat_and_snat", "external_ip": "192.0.2.11", "logical_ip": "10.1.0.11"}]
    nat += [
        {"type": "dnat_and_snat", "external_ip": "192.0.2.13", "logical_ip": "10.1.0.13", "allowed_ext_ips": "friends"}
    ]
    net["address_sets"] = [{"name": "friends", "addresses": ["192.0.2.100"]}]
    uplink = gateway("2001:db8:f::1/64", "192.0.2.1/24", "198.51.100.1/24")
    net.router("a", (1, {"networks": ["10.1.0.1/24", "fd00:1::1/64"]}), (2, uplink), static_routes=routes, nat=nat)
    # Ports of OVN-Kubernetes, addresses that only port security has, floods, the ports of clients, and ARP that an ACL
    # drops.
    pods = [vm(f"pod-{host}", 3, host, options={"iface-id-ver": f"uid-{host}"}) for host in (11, 12)]
    pairs = [
        vm(
            f"pair-{host}",
            3,
            host,
            port_security=[f"02:00:00:03:00:{host:02x} 10.3.0.{host} 10.3.0.50 10.3.0.{host - 8}0/31"],
        )
        for host in (20, 21)
    ]
    rules = [
        acl('outport == "pod-12" && tcp.dst == 22 && tcp.src < 32768', "drop"),
        acl('outport == "pair-21" && tcp.dst == {22, 23}', "drop"),
        acl('outport == "pair-20" && tcp.dst == {23, 24}', "drop"),
        acl('inport == "mute" && arp', "drop", 1, "from-lport"),
        acl("udp.dst == 138", "drop"),
    ]
    net.switch(
        3,
        *pods,
        *pairs,
        vm("mute", 3, 13),
        vm("secured", 3, 14, port_security=["02:00:00:03:00:0e 10.3.0.14"]),
        acls=rules,
    )
    net.switch(15, vm("routed", 15, 11))
    net.router("b", (3, {}), (15, {}))
    # Two ECMP routes, of which an ACL closes one; backends of which one cannot reply; affinity.
    rules = [acl('outport == "fw-2" && tcp.dst == {22, 23}', "drop"), acl('outport == "fw-1" && tcp.dst == 23', "drop")]
    rules += [acl('inport == "fw-2" && tcp.src == 81', "drop", 1, "from-lport")]
    net.switch(4, vm("client", 4, 11), vm("fw-1", 4, 21), vm("fw-2", 4, 22), acls=rules)
    net.switch(5, vm("buyer", 5, 11), load_balancer=["both", "hidden", "sticky"])
    net.router(
        "c", (4, {}), (5, {}), static_routes=[route("10.8.0.0/24", "10.4.0.21"), route("10.8.0.0/24", "10.4.0.22")]
    )
    net["load_balancers"] = [
        {
            "name": "both",
            "protocol": "tcp",
            "vips": {f"10.96.0.1:{port}": f"10.4.0.21:{port},10.4.0.22:{port}" for port in (80, 81)},
        },
        {"name": "hidden", "protocol": "tcp", "vips": {"10.5.0.100:80": "10.4.0.21:80"}},
        {
            "name": "sticky",
            "protocol": "tcp",
            "vips": {"10.96.0.2:80": "10.4.0.21:80"},
            "options": {"affinity_timeout": "60"},
        },
    ]
    # Another zone behind a transit switch, and a machine behind a hardware switch.
    net.switch(6, vm("near", 6, 11), {"name": "metal", "type": "vtep", "addresses": ["unknown"]})
    net.switch(
        7,
        {
            "name": "zone",
            "type": "remote",
            "addresses": ["02:00:00:07:00:03 10.7.0.3/24"],
            "options": {"requested-chassis": "far"},
        },
    )
    net.router("d", (6, {}), (7, {}), static_routes=[route("10.70.0.0/24", "10.7.0.3")])
    # A provider network whose DHCP names a physical router, and a metadata service.
    net["dhcp_options"] = [
        dhcp("provider", 9, router="10.9.0.254", classless_static_route="{169.254.169.254/32,10.9.0.2}")
    ]
    net.switch(
        9, wire("provider"), vm("direct", 9, 11, dhcpv4_options="provider"), vm("metadata", 9, 2, type="localport")
    )
    net.router("e", (9, gateway("10.9.0.1/24")))
    # A VLAN behind a gateway that gets its packets through the physical network.
    net.switch(10, wire("tenant", tag_request=10), vm("tagged", 10, 11))
    net.switch(11, wire("bridged"))
    net.router(
        "f",
        (10, {}),
        (11, gateway("10.11.0.1/24", options={"redirect-type": "bridged"})),
        static_routes=[route("0.0.0.0/0", "10.11.0.254")],
    )
    # Two routers, of which only the second one leads to a network; and a switch of its own.
    net.switch(12, vm("torn", 12, 11))
    net.switch(13, vm("behind", 13, 11))
    net.router("g", (12, {}))
    net.router("h", (12, {"networks": ["10.12.0.2/24"]}), (13, {}))
    net.switch(14, vm("island", 14, 11), vm("off", 14, 12, enabled=False), vm("two", 14, 13, "10.14.0.14"))
    net["logical_switches"][-1]["acls"] = [
        acl("ip4.dst == 10.14.0.13 || ip4.src == 10.14.0.13", "drop"),
        acl("tcp.dst == 23", "drop", 2),
    ]
    return net


# The sender, the destination, the port and other options; whether `allow` holds; and the answer for `deny`: a part of
# its summary.
CASES: list[tuple[str, str, int, Row, bool, str]] = [
    ("world", "192.0.2.11", 22, INTERNET, True, PASSES),
    ("world", "192.0.2.11", 22, {**INTERNET, "source": "198.51.100.77"}, True, PASSES),
    ("world", "192.0.2.11", 23, INTERNET, False, "tcp.dst == 23"),
    ("world", "192.0.2.12", 22, INTERNET, False, "l2_unknown"),
    ("dual", "2001:db8:9::9", 443, {}, True, PASSES),
    ("dual", "100.64.0.9", 443, {}, True, PASSES),
    ("pod-11", "pod-12", 22, {}, True, PASSES),
    ("pod-11", "10.3.0.50", 80, {}, True, PASSES),
    ("pod-11", "10.3.0.50", 22, {}, False, PASSES),
    ("pod-11", "10.3.0.50", 23, {}, False, "23"),
    ("routed", "10.3.0.50", 80, {}, True, PASSES),
    ("routed", "10.3.0.50", 22, {}, False, PASSES),
    ("routed", "10.3.0.50", 24, {}, False, PASSES),
    ("pair-20", "10.3.0.50", 80, {}, True, PASSES),
    ("pod-11", "10.3.0.121", 80, {}, True, PASSES),
    ("pod-11", "224.0.0.251", 5353, {"protocol": "udp"}, True, PASSES),
    ("pod-11", "10.3.0.255", 137, {"protocol": "udp"}, True, PASSES),
    ("pod-11", "255.255.255.255", 138, {"protocol": "udp"}, False, "udp.dst == 138"),
    ("pod-11", "10.3.0.99", 80, {}, False, "l2_unknown"),
    ("pod-11", FAR, 80, {}, False, "ip_routing"),
    ("mute", "pod-11", 80, {}, False, PASSES),
    ("secured", "pod-11", 80, {"source": "10.3.0.15"}, False, "port_sec"),
    ("secured", "pod-11", 80, {"source_mac": "02:00:00:03:00:99"}, False, "port_sec"),
    ("client", "10.8.0.9", 80, {}, True, PASSES),
    ("client", "10.8.0.9", 22, {}, False, PASSES),
    ("client", "10.8.0.9", 23, {}, False, "23"),
    ("buyer", "10.96.0.1", 80, {}, True, PASSES),
    ("buyer", "10.96.0.1", 81, {}, False, PASSES),
    ("buyer", "10.96.0.2", 80, {}, True, PASSES),
    ("buyer", "10.5.0.100", 80, {}, False, PASSES),
    ("buyer", "10.4.0.99", 80, {}, False, "arp_request"),
    ("near", "10.70.0.5", 22, {}, True, PASSES),
    ("near", "10.6.0.77", 22, {}, True, PASSES),
    ("direct", FAR, 443, {}, True, PASSES),
    ("direct", "169.254.169.254", 80, {}, True, PASSES),
    ("direct", "island", 80, {}, False, UNKNOWN),  # it ends at the upstream router
    ("tagged", FAR, 443, {}, True, PASSES),
    ("torn", "behind", 80, {}, False, PASSES),
    ("island", "pod-11", 80, {}, False, "l2_unknown"),
    ("off", "island", 80, {}, False, "off is disabled"),
    ("world", "192.0.2.13", 22, INTERNET, False, "does not translate"),
    ("island", "two", 80, {}, False, PASSES),
    ("two", "island", 80, {}, False, PASSES),
    ("two", "island", 23, {}, False, "tcp.dst == 23"),
    ("island", "off", 80, {}, False, "is disabled"),
]


def options(release: str, directory: Path, document: Row, monkeypatch: pytest.MonkeyPatch) -> Row:
    """Return the options for a question about a document."""
    install(release, monkeypatch)
    (directory / "network.json").write_text(json.dumps(document))
    return {"src": str(directory / "network.json"), "executable": ovn_trace(release)}


def answer(check: Row) -> str:
    """Return the answer to a `deny`."""
    if check["passed"]:
        return str(check["summary"].partition(": ")[2])
    return UNKNOWN if check["verdict"] == UNKNOWN else PASSES


@pytest.mark.parametrize("release", suites())
@pytest.mark.slow
def test_untidy_networks(release: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    wanted = [
        expect(what, {"ports": [sender]}, to, port, **more)
        for sender, to, port, more, *dummy in CASES
        for what in ("allow", "deny")
    ]
    checks = run_module(
        "reachability", {**options(release, tmp_path, untidy(), monkeypatch), "expectations": wanted}, fails=UNMET
    )["checks"]
    wrong = [
        (allow["summary"], deny["summary"])
        for (*dummy, connects, stopped), allow, deny in zip(CASES, checks[::2], checks[1::2])
        if allow["passed"] != connects
        or stopped not in answer(deny)
        or (stopped != UNKNOWN and UNKNOWN in (allow["verdict"], deny["verdict"]))
    ]
    assert not wrong, "\n".join(map(str, wrong))
    assert {check["answered_by"] for check in checks} == {"packets"}


def test_unknown_meets_no_expectation(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """One packet leaves into a physical network without its receiver, one lacks a route that BGP can provide, and one a
    member of its group.
    """
    net = Document()
    net.switch(1, vm("left", 1, 11), wire("one"))
    net.switch(2, vm("right", 2, 11))
    net.router("a", (2, {}), options={"dynamic-routing": "true"})
    net.switch(3, vm("talker", 3, 11), vm("listener", 3, 12), other_config={"mcast_snoop": "true"})
    wanted = [
        expect(what, {"ports": [sender]}, to, 22)
        for sender, to in (("left", "right"), ("right", FAR))
        for what in ("allow", "deny")
    ]
    wanted += [expect("deny", {"ports": ["talker"]}, "239.1.1.1", 5000, protocol="udp")]
    report = tmp_path / "report.xml"
    found = run_module(
        "reachability",
        {**options(NEWEST, tmp_path, net, monkeypatch), "expectations": wanted, "junit": str(report)},
        fails=UNMET,
    )
    assert [check["verdict"] for check in found["failures"]] == [UNKNOWN] * 5
    assert "left OVN through one" in found["checks"][1]["summary"]
    assert "placement" in found["checks"][3]["summary"]
    assert report.read_text().count('type="unknown"') == 5


def outbound(**columns: Any) -> Document:
    """Return a workload behind a gateway with SNAT."""
    net = Document()
    net.switch(1, vm("vm", 1, 11))
    net.switch(2, wire("public"))
    net.router(
        "r",
        (1, {}),
        (2, gateway("192.0.2.1/24")),
        nat=[{"type": "snat", "external_ip": "192.0.2.1", "logical_ip": "10.1.0.0/24"}],
        **columns,
    )
    return net


@pytest.fixture(name="site")
def _site(directory: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    install(NEWEST, monkeypatch)
    site = Site(directory, NEWEST)
    yield site
    site.stop()


def deploy(site: Site, document: Row, gateway_port: str = "cr-r-2", mappings: str = "public:br-ex") -> Row:
    """Create a network whose workload and gateway are on the chassis gw, and return the options for questions."""
    run_module(
        "topology",
        {
            "remotes": site.nb.remotes,
            "document": document,
            "wait": "sb",
            "sb_remotes": site.sb.remotes,
            "owner": "test",
        },
        warnings=True,
    )
    site.sb.ctl(
        "chassis-add",
        "gw",
        "geneve",
        "127.0.0.1",
        "--",
        "set",
        "Chassis",
        "gw",
        f'other_config:ovn-bridge-mappings="{mappings}"',
    )
    for port in ("vm", gateway_port):
        site.sb.ctl("lsp-bind", port, "gw", "--", "set", "Port_Binding", port, "up=true")
    site.settle()
    return {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, "executable": ovn_trace(NEWEST)}


@pytest.mark.slow
def test_learned_route(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    document = outbound(options={"dynamic-routing": "true"})
    where = deploy(site, document)
    port = site.sb.row("Port_Binding", ["logical_port", "==", "r-2"])
    site.sb.insert(
        "Learned_Route",
        {
            "datapath": port["datapath"],
            "logical_port": port["_uuid"],
            "ip_prefix": "0.0.0.0/0",
            "nexthop": "192.0.2.254",
        },
    )
    site.settle()
    question = {**where, "expectations": [expect(what, {"ports": ["vm"]}, FAR, 443) for what in ("allow", "deny")]}
    assert [
        (check["passed"], check["verdict"]) for check in run_module("reachability", question, fails=UNMET)["checks"]
    ] == [
        (True, "delivered"),
        (False, "delivered"),
    ]
    document["logical_switches"][0]["acls"] = [acl(f"ip4.dst == {FAR} && tcp.dst == 443", "drop", 1, "from-lport")]
    assert [row["to"] for row in preview(site, document, sb_remotes=site.sb.remotes)["closed"]] == [["public"]]
    # A sandbox that lacks something of the site ends the packet at the routing table, which is no evidence.
    monkeypatch.setattr(
        "ansible_collections.northbound.ovn.plugins.module_utils._task.sandbox_site.add_learned_routes",
        lambda *dummy: None,
    )
    assert [check["verdict"] for check in run_module("reachability", question, fails=UNMET)["failures"]] == [
        UNKNOWN
    ] * 2


def test_southbound_that_is_behind(site: Site) -> None:
    """The Northbound has an ACL that ovn-northd has not compiled. Only the sandbox drops the packet."""
    where = deploy(site, outbound(static_routes=[route("0.0.0.0/0", "192.0.2.254")]))
    site.northd.stop()
    site.nb.ctl("acl-add", "s1", "from-lport", "1", "tcp.dst == 22", "drop")
    found = run_module(
        "reachability",
        {**where, "expectations": [expect("deny", {"ports": ["vm"]}, FAR, 22)]},
        fails=UNMET,
        warnings=True,
    )
    assert found["failures"][0]["answered_by"] == "simulation"
    assert ["check ovn-northd" in text for text in warning_texts(found)] == [True]


def test_acl_beyond_the_end_of_the_simulation(site: Site) -> None:
    """The simulation waits for the MAC address of the next hop. That is no sign of a Southbound that is behind."""
    net = outbound()
    net["logical_switches"][1]["acls"] = [acl('inport == "2-r" && ip4', "drop", 1, "from-lport")]
    found = run_module("path_info", {**deploy(site, net), "from": "vm", "to": "192.0.2.99"})
    assert (found["cause"]["code"], found["answered_by"]) == ("acl", "packets")
    assert not [text for text in found["fine"] if "ACL" in text]


def test_default_action_after_pass(site: Site) -> None:
    net = outbound(static_routes=[route("0.0.0.0/0", "192.0.2.254")])
    net["logical_switches"][0]["acls"] = [acl("ip4", "pass", 1, "from-lport")]
    where = deploy(site, net)
    site.nb.ctl("--wait=sb", "set", "NB_Global", ".", "options:default_acl_drop=true")
    assert "default_acl_drop" in run_module("trace_info", {**where, "from": "vm", "to": "10.1.0.1"})["reason"]


def test_missing_bridge_mapping(site: Site) -> None:
    where = deploy(site, outbound(static_routes=[route("0.0.0.0/0", "192.0.2.254")]), mappings="other:br-ex")
    found = run_module("trace_info", {**where, "from": "public", "to": "192.0.2.1", **INTERNET})
    assert (found["verdict"], found["reason"]) == (
        "dropped",
        "gw has no bridge mapping for the physical network public",
    )


@pytest.mark.needs_sid
def test_load_balancer_template(site: Site) -> None:
    """OVN-Kubernetes has node ports like this."""
    net = Document()
    net.switch(1, vm("vm", 1, 11))
    net.switch(2, wire("public"))
    net.router("r", (1, {}), (2, {"networks": ["192.0.2.1/24"]}), options={"chassis": "gw"}, load_balancer=["node"])
    net["load_balancers"] = [
        {
            "name": "node",
            "protocol": "tcp",
            "vips": {"^ip:30080": "^backends"},
            "options": {"template": "true", "address-family": "ipv4"},
        }
    ]
    net["chassis_template_vars"] = [{"chassis": "gw", "variables": {"ip": "192.0.2.1", "backends": "10.1.0.11:80"}}]
    wanted = [expect("allow", {"ports": ["public"]}, "192.0.2.1", 30080, **{**INTERNET, "source": "192.0.2.50"})]
    (check,) = run_module("reachability", {**deploy(site, net, "r-2"), "expectations": wanted})["checks"]
    assert (check["delivered_to"], check["answered_by"]) == (["vm"], "packets")


def test_acl_that_drops_a_translated_reply(site: Site) -> None:
    """OVN tracks no connections at the port of a router."""
    net = outbound(static_routes=[route("0.0.0.0/0", "192.0.2.254")])
    rules = [
        acl("inport == @nfs && udp.dst == 111", "allow-related", 2, "from-lport"),
        acl("outport == @nfs && ip", "drop"),
    ]
    net["port_groups"] = [{"name": "nfs", "ports": ["vm", "2-r"], "acls": rules}]
    cause = run_module(
        "path_info", {**deploy(site, net), "from": "vm", "to": "192.0.2.99", "protocol": "udp", "destination_port": 111}
    )["cause"]
    assert cause["code"] == "acl"
    assert "outport == @nfs && ip" in cause["text"]
    assert "reply" in cause["text"]


@pytest.mark.slow
def test_causes_in_routers(site: Site) -> None:
    net = Document()
    for number, port in enumerate((vm("vm", 1, 11), wire("public"), vm("hidden", 3, 11), vm("cut", 4, 11)), 1):
        net.switch(number, port)
    net.router(
        "r",
        (1, {}),
        (2, gateway("192.0.2.1/24")),
        (3, {}),
        (4, {"enabled": False}),
        static_routes=[route("10.3.0.11/32", "discard")],
    )
    where = {**deploy(site, net), "answer_by": "simulation", "from": "vm"}
    discarded, cut = (run_module("path_info", {**where, "to": to})["cause"] for to in ("hidden", "cut"))
    assert (discarded["code"], "discard" in discarded["text"]) == ("no_route", True)
    assert (cut["code"], "r-4" in cut["text"]) == ("port_disabled", True)
    site.nb.ctl("--wait=sb", "lr-nat-add", "r", "snat", "192.0.2.13", "10.3.0.0/24")
    cause = run_module("path_info", {**where, **INTERNET, "from": "public", "to": "192.0.2.13"})["cause"]
    assert ("The NAT rule" in cause["text"], "does not translate" in cause["text"]) == (True, True), cause
    site.nb.ctl("--wait=sb", "set", "Logical_Router", "r", "enabled=false")
    assert (
        run_module("path_info", {**where, "to": "hidden", "answer_by": "packets"})["cause"]["code"] == "router_disabled"
    )


def test_acl_that_ovn_cannot_parse(site: Site) -> None:
    where = deploy(site, outbound(static_routes=[route("0.0.0.0/0", "192.0.2.254")]))
    site.nb.ctl("--wait=sb", "acl-add", "s1", "from-lport", "1", "ip.dscp != 0", "drop")
    found = run_module(
        "reachability",
        {**where, "answer_by": "simulation", "expectations": [expect("deny", {"ports": ["vm"]}, FAR, 22)]},
        fails=UNMET,
    )
    assert [check["passed"] for check in found["checks"]] == [False]


@pytest.mark.slow
def test_proof_without_flows_that_ovn_skips(site: Site) -> None:
    """One missing address set disables all alternatives of a match."""
    net = outbound()
    net["logical_switches"][0]["ports"] = [
        vm("vm", 1, 11, port_security=vm("vm", 1, 11)["addresses"]),
        vm("db", 1, 12),
        net["logical_switches"][0]["ports"][1],
    ]
    where = deploy(site, net)
    site.nb.ctl("--wait=sb", "acl-add", "s1", "to-lport", "1", "ip4.src == $missing || ip4", "drop")
    wanted = [expect("deny", {"ports": ["vm"]}, "db", packets="any", ip_version=4)]
    assert (
        run_module("reachability", {**where, "expectations": wanted}, fails=UNMET)["checks"][0]["verdict"] == "failed"
    )


@pytest.mark.needs_sid
@pytest.mark.slow
def test_acl_with_the_ports_of_the_connection(site: Site) -> None:
    """With the option, the ACL sees the port of the load balancer, and not that of the backend."""
    net = outbound()
    late = {**acl("tcp.dst == 8080", "drop", 1, "from-lport"), "apply_after_lb": True}
    rules = [late, acl('outport == "db" && tcp.dst == 8080', "allow-related", 2), acl('outport == "db" && ip', "drop")]
    net["logical_switches"][0]["ports"][0]["port_security"] = vm("vm", 1, 11)["addresses"]
    net["logical_switches"][0]["ports"].append(vm("db", 1, 12))
    net["logical_switches"][0].update(acls=rules, load_balancer=["db"])
    net["load_balancers"] = [{"name": "db", "protocol": "tcp", "vips": {"10.96.0.1:80": "10.1.0.12:8080"}}]
    where = deploy(site, net)
    question = {
        **where,
        "expectations": [
            expect("deny", {"ports": ["vm"]}, "10.96.0.1", 80),
            expect("deny", {"ports": ["vm"]}, "db", packets="any"),
        ],
    }
    run_module("reachability", {**question, "answer_by": "simulation"})
    site.nb.ctl("--wait=sb", "set", "NB_Global", ".", "options:acl_ct_translation=true")
    for how, verdict in (("simulation", UNKNOWN), ("packets", "delivered")):
        assert [
            check["verdict"]
            for check in run_module("reachability", {**question, "answer_by": how}, fails=UNMET)["checks"]
        ] == [verdict, UNKNOWN]


@pytest.mark.needs_sid
@pytest.mark.slow
def test_mirror(site: Site) -> None:
    """The sink of a mirror gets its copies past the ACLs. That opens the sink, and no other port."""
    net = outbound()
    net["logical_switches"][0]["ports"][0]["port_security"] = vm("vm", 1, 11)["addresses"]
    net["logical_switches"][0]["ports"] += [vm("sink", 1, 12), vm("other", 1, 13)]
    net["logical_switches"][0]["acls"] = [acl('outport == {"sink", "other"} && ip', "drop")]
    where = deploy(site, net)
    site.nb.ctl("--wait=sb", "mirror-add", "tap", "lport", "from-lport", "sink", "--", "lsp-attach-mirror", "vm", "tap")
    wanted = [
        expect("deny", {"ports": ["vm"]}, to, **more)
        for to in ("sink", "other")
        for more in ({"port": 22}, {"packets": "any"})
    ]
    for how in ("packets", "simulation"):
        checks = run_module("reachability", {**where, "answer_by": how, "expectations": wanted}, fails=UNMET)["checks"]
        assert [check["verdict"] for check in checks] == ["delivered", "failed", "dropped", "proven"], how


@pytest.mark.slow
def test_number_of_chassis(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Each node has a gateway router. Those of the first 20 are connected."""
    net, started = Document(), []
    net.switch(99)
    for node in range(1, 23):
        net.switch(node, vm(f"pod-{node}", node, 11, options={"requested-chassis": f"node-{node}"}))
        join = [(99, {"networks": [f"10.99.0.{node}/24"]})] if node <= 20 else []
        routes = [route(f"10.{other}.0.0/24", f"10.99.0.{other}") for other in (1, 2) if other != node and join]
        net.router(chr(96 + node), (node, {}), *join, options={"chassis": f"node-{node}"}, static_routes=routes)
    monkeypatch.setattr(
        in_sandbox,
        "Sandbox",
        lambda *given: (started.append([place.name for place in given[-1].chassis]), Sandbox(*given))[1],
    )
    given = options(NEWEST, tmp_path, net, monkeypatch)
    run_module(
        "reachability",
        {
            **given,
            "expectations": [
                expect("allow", {"ports": ["pod-1"]}, "pod-2"),
                expect("deny", {"ports": ["pod-21"]}, "10.1.0.11"),
            ],
        },
    )
    (names,) = started
    assert len(names) == 4, "one chassis has the gateways beside the paths"
    assert {"node-1", "node-2", "node-21"} < set(names)
    assert "node-22" not in names
    found = run_module(
        "reachability",
        {**given, "expectations": [expect("allow", {"switches": [f"s{node}" for node in range(3, 21)]}, "pod-1")]},
        warnings=True,
    )
    assert (found["answered_by"], len(started)) == ("simulation", 1)
    assert ["at most 16" in text for text in warning_texts(found)] == [True]


def _daemons(sandbox: Sandbox, name: str) -> list[int]:
    return [
        chassis._controller if name == "ovn-controller" else chassis._switch for chassis in sandbox._chassis.values()
    ]


@pytest.mark.parametrize("name", ["ovn-controller", "ovs-vswitchd"])
@pytest.mark.slow
def test_stalled_daemon(name: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The daemon stands still from the first packet until the sandbox waits for it."""
    stalled: list[int] = []
    ask, settle = Sandbox.ask_at_once, Sandbox.settle

    def resume() -> None:
        for pid in stalled:
            os.kill(pid, signal.SIGCONT)

    def stalling(sandbox: Sandbox, *given: Any) -> Any:
        if not stalled:
            answer_, flow_reports = sandbox._answer, sandbox.wire.flow_reports
            stalled.extend(_daemons(sandbox, name))

            def once(*some: Any) -> Any:
                sandbox._answer = answer_
                for pid in stalled:
                    os.kill(pid, signal.SIGSTOP)
                return answer_(*some)

            sandbox._answer = once
            if name == "ovs-vswitchd":
                monkeypatch.setattr(sandbox.wire, "flow_reports", lambda: (resume(), flow_reports())[1])
        return ask(sandbox, *given)

    monkeypatch.setattr(Sandbox, "ask_at_once", stalling)
    monkeypatch.setattr(Sandbox, "settle", lambda sandbox: (resume(), settle(sandbox))[1])
    given = options(NEWEST, tmp_path, outbound(static_routes=[route("0.0.0.0/0", "192.0.2.254")]), monkeypatch)
    found = run_module(
        "reachability",
        {**given, "expectations": [expect(what, {"ports": ["vm"]}, FAR, 443) for what in ("allow", "deny")]},
        fails=UNMET,
    )
    assert stalled
    assert [(check["passed"], check["verdict"]) for check in found["checks"]] == [
        (True, "delivered"),
        (False, "delivered"),
    ]


def test_daemon_that_dies(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The simulation would not see that the reply is dropped, so it must not answer instead."""
    net, ask = Document(), Sandbox.ask_at_once
    net.switch(1, vm("a", 1, 11), vm("b", 1, 12), acls=[acl('inport == "b" && ip', "drop", 1, "from-lport")])
    monkeypatch.setattr(
        Sandbox,
        "ask_at_once",
        lambda sandbox, *given: (os.kill(_daemons(sandbox, "ovs-vswitchd")[0], signal.SIGKILL), ask(sandbox, *given))[
            1
        ],
    )
    found = run_module(
        "reachability",
        {**options(NEWEST, tmp_path, net, monkeypatch), "expectations": [expect("allow", {"ports": ["a"]}, "b", 443)]},
        fails="daemon_failed",
    )
    assert found["failure"]["code"] == "daemon_failed"
    assert "ovs-vswitchd" in found["msg"]
