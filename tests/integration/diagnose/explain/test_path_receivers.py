# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whom a question to path_info means, and the causes and faults that its trace alone does not show."""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.integration.diagnose.explain.test_path_info import (
    MAPPINGS,
    NETWORK,
    Result,
    ask,
)
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import nbctl
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

MORE = """
lsp-add db db-2 -- lsp-set-addresses db-2 "02:00:00:00:01:02 10.2.0.12 fd00:2::12"
lsp-add db off -- lsp-set-addresses off "02:00:00:00:01:03 10.2.0.13"
lsp-add web six -- lsp-set-addresses six "02:00:00:00:00:06 fd00:1::6"
lsp-add web nested db-1 7 -- lsp-set-addresses nested "02:00:00:00:00:77 10.1.0.77"
lsp-add db vip -- lsp-set-type vip virtual -- lsp-set-addresses vip "02:00:00:00:01:50 10.2.0.50"
lsp-set-options vip virtual-ip=10.2.0.50 virtual-parents=db-1,db-2
add Logical_Router_Port edge-web networks '"fd00:1::1/64"' -- add Logical_Router_Port edge-db networks '"fd00:2::1/64"'
add Logical_Router_Port edge-public networks '"2001:db8::1/64"' -- lr-route-add edge ::/0 2001:db8::fe
set Logical_Router_Port edge-web ipv6_ra_configs:address_mode=slaac
lr-nat-add edge dnat_and_snat 192.0.2.22 10.2.0.11 -- lr-nat-add edge dnat_and_snat 192.0.2.21 10.2.0.98
lb-add www 192.0.2.80:80 10.2.0.99:80,10.2.0.13:80,10.2.0.11:8080,10.2.0.12:80 -- lr-lb-add edge www
lb-add lost 10.3.0.1:80 10.2.0.99:80 -- ls-lb-add db lost -- lb-add spare 10.3.0.2:80 10.2.0.11:80
--id=@names create DNS records:db.shop=10.2.0.11 records:www.shop=192.0.2.22 -- add Logical_Switch db dns_records @names
ls-add lone -- lsp-add lone lone-1 -- lsp-set-addresses lone-1 "02:00:00:00:08:01 10.8.0.1"
ls-add vlan -- lsp-add vlan vlan-net "" 9 -- lsp-set-type vlan-net localnet -- lsp-set-addresses vlan-net unknown
lsp-set-options vlan-net network_name=public
lsp-add vlan v1 -- lsp-set-addresses v1 "02:00:00:00:09:01 10.9.0.1"
lsp-add vlan v2 -- lsp-set-addresses v2 "02:00:00:00:09:02 10.9.0.2"
"""
PLACES = {"hv1": ("web-1", "six", "lone-1", "v2"), "hv2": ("db-1",), "gw1": ("db-2", "v1")}


@pytest.fixture(name="site", scope="module", params=[*suites()][:: len(suites()) - 1])
def _site(request: pytest.FixtureRequest) -> Iterator[Site]:
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    site = Site(directory, request.param)
    nbctl(site, *NETWORK.strip().splitlines())
    nbctl(site, *MORE.strip().splitlines())
    for name, ports in PLACES.items():
        site.add(name)
        for port in ports:
            site.plug(name, port)
            site.until(port, "up", True)
    site.chassis["gw1"].ovs.ctl("add-br", "br-ex", "--", "set", "Open_vSwitch", ".", f"{MAPPINGS}=public:br-ex")
    wait_for(
        lambda: "public" in str(site.sb.row("Chassis", ["name", "==", "gw1"])["other_config"]),
        "gw1 has the physical network",
    )
    site.settle("hv")
    yield site
    site.stop()
    shutil.rmtree(directory)


@contextmanager
def changed(site: Site, do: str, undo: str) -> Iterator[None]:
    """Change the Northbound for a while."""
    nbctl(site, do)
    site.settle("hv")
    try:
        yield
    finally:
        nbctl(site, undo)
        site.settle("hv")


def codes(result: Result) -> list[str | None]:
    """Return the code of the cause, followed by those of the faults."""
    return [result["cause"] and result["cause"]["code"], *(fault["code"] for fault in result["faults"])]


@pytest.mark.nightly
def test_receivers(site: Site) -> None:
    for start, end, port, address, faults in (
        ("six", "db-2", "db-2", "fd00:2::12", []),
        ("internet", "FD00:2:0::12", "db-2", "fd00:2::12", []),
        ("internet", "db-1", "db-1", "10.2.0.11", []),
        ("web-1", "192.0.2.22", "db-1", "10.2.0.11", []),
        ("db-2", "www.shop", "db-1", "10.2.0.11", []),
        ("web-1", "db.shop", "db-1", "10.2.0.11", ["name_unknown"]),
        ("web-1", "v1", "v1", "10.9.0.1", []),
    ):
        result = ask(site, start, end, 80)
        assert (codes(result), [(one["port"], one["address"]) for one in result["receivers"]]) == (
            [None, *faults],
            [(port, address)],
        ), result["summary"]
    assert ask(site, "web-1", "10.1.0.1")["receivers"] == []


@pytest.mark.nightly
def test_hosts(site: Site) -> None:
    router = {"network": "10.1.0.0/24", "gateway": "10.1.0.1", "gateway_mac": "02:00:00:00:10:01", "dhcp": False}
    assert ask(site, "web-1", "nested")["hosts"] == {
        "web-1": {**router, "mac": "02:00:00:00:00:01", "address": "10.1.0.11", "parent": None, "vlan": None},
        "nested": {**router, "mac": "02:00:00:00:00:77", "address": "10.1.0.77", "parent": "db-1", "vlan": 7},
    }
    result = ask(site, "six", "internet")
    assert (result["hosts"]["six"]["dhcp"], result["exits"][0]["next_hop"]) == (True, "2001:db8::fe")


@pytest.mark.parametrize(
    ("do", "undo"),
    [
        (
            "add Logical_Router_Port edge-public networks 203.0.113.10/24",
            "remove Logical_Router_Port edge-public networks 203.0.113.10/24",
        ),
        ("lr-route-add edge 203.0.113.0/24 192.0.2.9", "lr-route-del edge 203.0.113.0/24"),
    ],
    ids=["subnet", "route"],
)
@pytest.mark.slow
def test_internet_is_no_address_of_the_site(site: Site, do: str, undo: str) -> None:
    with changed(site, do, undo):
        inbound = ask(site, "internet", "db-1", 80)
        outbound = ask(site, "db-1", "internet", 80)
    assert inbound["entrances"][0]["next_hop"] == outbound["exits"][0]["next_hop"] == "192.0.2.254"
    assert (inbound["to_internet"], outbound["to_internet"]) == (False, True)


@pytest.mark.nightly
def test_virtual_port(site: Site) -> None:
    assert "keepalived" in ask(site, "web-1", "vip")["cause"]["remedy"]
    claimed = {"virtual_parent": "db-2", "chassis": site.uuid("gw1"), "up": True}
    site.sb.transact(
        {"op": "update", "table": "Port_Binding", "where": [["logical_port", "==", "vip"]], "row": claimed}
    )
    site.settle("hv")
    result = ask(site, "web-1", "10.2.0.50")
    assert (codes(result), result["receivers"][0]["port"], result["chassis"][1]["interfaces"]) == (
        [None],
        "db-2",
        ["db-2"],
    )


@pytest.mark.nightly
def test_backends(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    install(site.release, monkeypatch)
    for by in ("simulation", "packets"):
        result = ask(site, "internet", "192.0.2.80", 80, by)
        assert (codes(result), result["connects"], result["balancer"]) == (
            [None, "backend_down", "backend_down"],
            None,
            "www",
        ), result["summary"]
    backends = [(one["port"], one["chassis"], one["destination_port"]) for one in result["receivers"]]
    assert backends == [(None, None, 80), ("off", None, 80), ("db-1", "hv2", 8080), ("db-2", "gw1", 80)]
    assert {place["name"]: place["interfaces"] for place in result["chassis"]} == {"gw1": ["db-2"], "hv2": ["db-1"]}


@pytest.mark.nightly
def test_physical_networks(site: Site) -> None:
    with changed(
        site,
        "static-mac-binding-add edge-public 192.0.2.254 02:00:00:00:99:99",
        "static-mac-binding-del edge-public 192.0.2.254",
    ):
        (entrance,), (leaves,) = (
            ask(site, "internet", "db-1", 80)["entrances"],
            ask(site, "db-1", "internet", 80)["exits"],
        )
    assert entrance == leaves
    assert [leaves[key] for key in ("source", "mac", "next_hop_mac", "static")] == [
        "192.0.2.22",
        "02:00:00:00:10:03",
        "02:00:00:00:99:99",
        True,
    ]
    assert ask(site, "v1", "v2")["crossings"] == [
        {"network": "public", "vlan": 9, "port": "vlan-net", "from": "gw1", "to": "hv1"}
    ]
    assert codes(ask(site, "db-2", "internet")) == [None, "no_snat"]
    with changed(site, "lr-nat-add edge snat 192.168.250.87 10.2.0.12", "lr-nat-del edge snat 10.2.0.12"):
        assert codes(ask(site, "db-2", "internet")) == [None], (
            "a host or a home router translates the private address of the uplink"
        )


@pytest.mark.nightly
def test_appliances(site: Site) -> None:
    with changed(site, "lr-policy-add edge 501 'ip4.dst == 10.2.0.11' reroute 10.2.0.12", "lr-policy-del edge"):
        result = ask(site, "web-1", "db-1", 80, "auto")
    assert (codes(result), result["receivers"][0]["port"], result["via"][0]["port"]) == ([None], "db-1", "db-2")
    assert "the routing policy 501" in result["via"][0]["because"]
    routes = " -- ".join(
        f"--ecmp lr-route-add edge 10.7.0.0/24 {hop}" for hop in ("10.2.0.11", "10.2.0.12", "10.2.0.13")
    )
    with changed(site, routes, "lr-route-del edge 10.7.0.0/24"):
        result = ask(site, "web-1", "10.7.0.1", 80)
    assert ({one["port"] for one in result["via"]}, codes(result)[1:]) == ({"db-1", "db-2", "off"}, ["next_hop_down"])


@pytest.mark.nightly
def test_qos(site: Site) -> None:
    limit = """qos-add db from-lport 100 'inport == "db-1"' rate=1 burst=2"""
    mark = """qos-add web to-lport 9 'outport == "web-1"' dscp=3"""
    rules = f"{limit} -- {mark}"
    option = "Logical_Switch_Port db-2 options"
    with changed(site, f"{rules} -- set {option}:qos_max_rate=2000000", f"qos-del db -- qos-del web -- clear {option}"):
        limited, other, outside = (ask(site, "web-1", end, 80)["qos"] for end in ("db-1", "db-2", "internet"))
    assert limited[0] == {"text": 'the QoS rule 100 inport == "db-1" of db (rate 1 kbit/s)', "rate": 1, "burst": 2}
    assert [[rule["rate"] for rule in rules] for rules in (limited, other, outside)] == [
        [1, None],
        [None, 2000],
        [None],
    ]


def addresses(port: str, wrong: str, right: str) -> tuple[str, str]:
    """Return the commands that change the addresses of a port, and restore them."""
    do, undo = (f"""set Logical_Switch_Port {port} addresses='"{value}"'""" for value in (wrong, right))
    return do, undo


def disabled(port: str) -> tuple[str, str]:
    """Return the commands that disable and enable a port."""
    return f"lsp-set-enabled {port} disabled", f"lsp-set-enabled {port} enabled"


OFF, NONE = "02:00:00:00:01:03 10.2.0.13", ("get NB_Global . name",) * 2
STATELESS = (
    """acl-add web to-lport 10 'outport == "web-1" && ip4' drop -- acl-add web from-lport 20 tcp allow-stateless""",
    "acl-del web",
)
MISSPELT = ("acl-add web from-lport 10 ip4 drop -- acl-add web from-lport 20 'ip4.src == $none' allow", "acl-del web")
UNCONNECTED = ("lsp-set-options db-up router-port=edge-bd", "lsp-set-options db-up router-port=edge-db")
ELSEWHERE = addresses("db-1", "02:00:00:00:01:01 10.7.0.11", "02:00:00:00:01:01 10.2.0.11")
PSH = "tcp.flags == 0x8/0x8"
TAKEN = ("lb-add taken 10.2.0.11:80 10.2.0.12:81 -- ls-lb-add web taken", "lb-del taken")
CAUSES = (
    (
        TAKEN,
        "web-1",
        "db-1",
        "wrong_receiver",
        "taken takes the connections to 10.2.0.11:80, although db-1 has this address",
    ),
    (
        ("lr-route-add edge 10.1.0.11/32 discard", "lr-route-del edge 10.1.0.11/32"),
        "web-1",
        "db-1",
        "no_route",
        "via discard of edge discards the reply",
    ),
    (
        (f"acl-add web from-lport 9 '{PSH}' drop", "acl-del web"),
        "web-1",
        "db-1",
        "data_dropped",
        "drops the data of the client",
    ),
    (
        (f"acl-add web to-lport 9 'tcp.src == 80 && {PSH}' drop", "acl-del web"),
        "web-1",
        "db-1",
        "data_dropped",
        "drops the data of the server",
    ),
    (
        (f"lr-policy-add edge 9 'tcp.src == 80 && {PSH}' drop", "lr-policy-del edge"),
        "web-1",
        "db-1",
        "data_dropped",
        "drops the data of the server",
    ),
    ((f"acl-add web to-lport 9 'tcp.src == 81 && {PSH}' drop", "acl-del web"), "web-1", "db-1", None, "no cause found"),
    (
        addresses("off", "02:00:00:00:01:03 10.2.0.11", OFF),
        "web-1",
        "db-1",
        "duplicate_address",
        "IP address 10.2.0.11 of db-1 also belongs to off",
    ),
    (
        addresses("off", "02:00:00:00:01:01 10.2.0.13", OFF),
        "db-1",
        "web-1",
        "duplicate_address",
        "MAC address 02:00:00:00:01:01 of db-1",
    ),
    (
        addresses("off", "02:00:00:00:01:03 10.2.0.1", OFF),
        "web-1",
        "db-1",
        None,
        "10.2.0.1 of the router port edge-db also belongs to off",
    ),
    (NONE, "internet", "192.0.2.21", "no_neighbor", "10.2.0.98, the logical_ip of the floating IP 192.0.2.21"),
    (NONE, "db-2", "10.3.0.1", "no_neighbor", "10.2.0.99, a backend of the load balancer lost"),
    (NONE, "web-1", "10.3.0.2", None, "no switch or router on the path has this load balancer"),
    (NONE, "web-1", "10.1.0.1", "no_service", "only answers ping"),
    (NONE, "web-1", "lone-1", "no_route", "No router connects the switch lone"),
    (NONE, "v2", "v1", "no_bridge_mapping", "hv1 is not connected"),
    (STATELESS, "web-1", "internet", "acl", "drops the reply"),
    (STATELESS, "web-1", "192.0.2.22", "acl", "drops the reply"),
    (MISSPELT, "web-1", "db-1", "acl", "$none"),
    (UNCONNECTED, "web-1", "db-1", "port_unconnected", "edge-db of the router edge is connected to nothing"),
    (ELSEWHERE, "web-1", "db-1", "no_route", "10.7.0.11 of db-1 is in no subnet"),
    (ELSEWHERE, "db-1", "web-1", "no_route", "10.7.0.11 of db-1 is in no subnet"),
    (disabled("db-up"), "db-1", "web-1", "port_disabled", "db-up is disabled"),
    (disabled("public-net"), "web-1", "internet", "port_disabled", "public-net is disabled"),
    (
        ("lsp-set-addresses public-net", "lsp-set-addresses public-net unknown"),
        "web-1",
        "internet",
        "no_neighbor",
        "Set its addresses to unknown",
    ),
)


@pytest.mark.nightly
def test_causes(site: Site) -> None:
    for change, start, end, code, words in CAUSES:
        with changed(site, *change):
            result = ask(site, start, end, 80)
        assert (codes(result)[0], words in " ".join(result["summary"])) == (code, True), result["summary"]
    assert codes(ask(site, "internet", "192.0.2.80", 443)) == ["no_service"]
    with changed(site, *TAKEN):
        assert [fault["text"].split()[3] for fault in ask(site, "web-1", "10.2.0.11", 80)["faults"]] == ["taken"]


@pytest.mark.nightly
def test_outdated_rules(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """ovn-northd has stopped, and no task has waited for it."""
    install(site.release, monkeypatch)
    assert ask(site, "web-1", "db-1", 80, "drops")["answered_by"] == "simulation"
    with changed(site, "acl-add web from-lport 10 ip4 drop", "acl-del web"):
        assert ask(site, "web-1", "db-1", 80, "drops")["answered_by"] == "packets"
        site.northd.pause()
        try:
            site.nb.ctl("acl-add", "web", "from-lport", "20", "ip4", "allow")
            overruled = ask(site, "web-1", "db-1", 80, "drops", warnings=True)
            site.nb.ctl("acl-del", "web")
            removed = ask(site, "web-1", "db-1", 80)
        finally:
            site.northd.resume()
    assert codes(overruled) == codes(removed) == ["northd_late"]
