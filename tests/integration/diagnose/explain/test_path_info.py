# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module path_info on a running site that is broken in one way at a time."""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn import inside_host
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace import causes, verdict
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import nbctl, ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

Result = dict[str, Any]
NETWORK = """
ls-add web
lsp-add web web-1
lsp-set-addresses web-1 "02:00:00:00:00:01 10.1.0.11"
lsp-set-port-security web-1 "02:00:00:00:00:01 10.1.0.11"
lsp-add web web-2
lsp-set-addresses web-2 "02:00:00:00:00:02 10.1.0.12"
lsp-add web web-up
lsp-set-type web-up router
lsp-set-addresses web-up router
lsp-set-options web-up router-port=edge-web
ls-add db
lsp-add db db-1
lsp-set-addresses db-1 "02:00:00:00:01:01 10.2.0.11"
lsp-add db db-up
lsp-set-type db-up router
lsp-set-addresses db-up router
lsp-set-options db-up router-port=edge-db
ls-add public
lsp-add public public-net
lsp-set-type public-net localnet
lsp-set-addresses public-net unknown
lsp-set-options public-net network_name=public
lsp-add public public-up
lsp-set-type public-up router
lsp-set-addresses public-up router
lsp-set-options public-up router-port=edge-public
lr-add edge
lrp-add edge edge-web 02:00:00:00:10:01 10.1.0.1/24
lrp-add edge edge-db 02:00:00:00:10:02 10.2.0.1/24
lrp-add edge edge-public 02:00:00:00:10:03 192.0.2.1/24
lrp-set-gateway-chassis edge-public gw1 20
lr-route-add edge 0.0.0.0/0 192.0.2.254
lr-nat-add edge snat 192.0.2.10 10.1.0.0/24
--name=clients acl-add db to-lport 1000 "ip4.src == 10.1.0.0/24" allow-related
"""
MAPPINGS = "external_ids:ovn-bridge-mappings"


@pytest.fixture(name="site", scope="module", params=[*suites()][:: len(suites()) - 1])
def _site(request: pytest.FixtureRequest) -> Iterator[Site]:
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    site = Site(directory, request.param)
    nbctl(site, *NETWORK.strip().splitlines())
    for name in ("hv1", "hv2", "gw1"):
        site.add(name)
    site.chassis["gw1"].ovs.ctl("add-br", "br-ex", "--", "set", "Open_vSwitch", ".", f"{MAPPINGS}=public:br-ex")
    for chassis, port in (("hv1", "web-1"), ("hv1", "web-2"), ("hv2", "db-1")):
        site.plug(chassis, port)
        site.until(port, "up", True)
    site.settle("hv")
    yield site
    site.stop()
    shutil.rmtree(directory)


def ask(
    site: Site,
    start: str,
    end: str,
    port: int | None = None,
    by: str = "simulation",
    fails: str = "",
    **args: object,
) -> Result:
    """The result of the module."""
    databases = {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, "executable": ovn_trace(site.release)}
    warns = bool(args.pop("warnings", False))
    return run_module(
        "path_info",
        {**databases, "from": start, "to": end, "destination_port": port, "answer_by": by, **args},
        fails=fails,
        warnings=warns,
    )


@pytest.mark.slow
def test_healthy(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    install(site.release, monkeypatch)
    for end, port in (
        ("db-1", 5432),
        ("198.51.100.7", 443),
        ("internet", None),
        ("web-2", None),
        ("10.2.0.11", 80),
        ("10.1.0.1", None),
    ):
        for by, connects in (("packets", True), ("simulation", None)):
            result = ask(site, "web-1", end, port, by)
            print("\n".join(result["summary"]))
            assert (result["cause"], result["connects"]) == (None, connects), result["summary"]


@pytest.mark.slow
def test_forwarded_ports_of_a_host(site: Site) -> None:
    def publish(*forward: dict[str, object]) -> None:
        text = ",".join(inside_host.options([{"network": "public", "host": {"forward": forward}}] if forward else []))
        for name in ("gw1", "hv1"):
            site.chassis[name].ovs.ctl("set", "Open_vSwitch", ".", f'external_ids:ovn-cms-options="{text}"')
            wait_for(
                lambda name=name: (
                    ["ovn-cms-options", text] in site.sb.row("Chassis", ["name", "==", name])["other_config"][1]
                ),
                "the options",
            )

    def code(start: str, end: str, port: int | None) -> str | None:
        return (ask(site, start, end, port)["cause"] or {}).get("code")

    address = {row["chassis_name"]: row["ip"] for row in site.sb.rows("Encap")}
    nbctl(site, "lr-nat-add edge dnat_and_snat 192.0.2.20 10.1.0.11")
    publish({"protocol": "tcp", "port": 8080, "to": "192.0.2.20", "to_port": 80})
    result = ask(site, "internet", address["gw1"], 8080)
    assert (result["cause"], [(one["port"], one["destination_port"]) for one in result["receivers"]]) == (
        None,
        [("web-1", 80)],
    )
    assert result["question"].endswith("which gw1 forwards to 192.0.2.20 port 80")
    assert code("internet", address["hv1"], 8080) == "forward_elsewhere"
    assert [code("internet", "web-1", port) for port in (80, 22, None)] == [None, "no_forward", "no_forward"]
    assert code("192.0.2.254", "web-1", 22) is None, "the host itself"
    assert "is the host gw1 itself" in ask(site, "internet", address["gw1"], 22, fails="invalid_value")["msg"]
    assert "192.0.2.20, tcp 80" in ask(site, "internet", "203.0.113.21", 8080, fails="invalid_value")["msg"]
    assert code("internet", "203.0.113.21", 22) == "not_found"
    nbctl(site, "lr-nat-del edge dnat_and_snat 192.0.2.20")
    cause = ask(site, "internet", address["gw1"], 8080)["cause"]
    assert (
        cause["code"],
        cause["text"].startswith("gw1 forwards tcp 8080 to 192.0.2.20"),
        "host.forward" in cause["remedy"],
    ) == ("not_found", True, True)
    publish()


@pytest.mark.slow
def test_exits(site: Site) -> None:
    """The next hop has not answered yet, so OVN sends no packet there."""
    gateway, own = "192.0.2.254", "192.0.2.99"
    place = {
        "network": "public",
        "chassis": "gw1",
        "bridge": "br-ex",
        "vlan": None,
        "port": "public-net",
        "next_hop_mac": None,
        "static": False,
    }
    place |= {"inside_host": False, "router_port": "edge-public", "mac": "02:00:00:00:10:03"}
    place |= {"router": "edge", "router_address": "192.0.2.1", "mac_binding": None, "equal_next_hops": []}
    nbctl(
        site,
        'lr-policy-add edge 100 "ip4.dst == 198.51.100.9" reroute 192.0.2.77',
        "lb-add far 10.3.0.81:80 192.0.2.98:80",
        "ls-lb-add web far",
    )
    for start, end, next_hop, source in (
        ("web-1", OUTSIDE, gateway, "192.0.2.10"),
        ("web-1", own, own, "192.0.2.10"),
        ("web-1", "198.51.100.9", "192.0.2.77", "192.0.2.10"),
        ("web-1", "10.3.0.81", "192.0.2.98", "192.0.2.10"),
        ("db-1", OUTSIDE, gateway, "10.2.0.11"),
    ):
        result = ask(site, start, end, 80)
        assert result["trace"]["verdict"] == "unresolved"
        assert result["exits"] == [{**place, "next_hop": next_hop, "source": source}], result["summary"]
    assert ask(site, "web-1", "db-1", 80)["exits"] == []
    nbctl(
        site,
        "lr-policy-del edge 100",
        "lb-del far",
        "lsp-add public mail",
        'lsp-set-addresses mail "02:00:00:00:02:01 192.0.2.50"',
        "set Logical_Switch_Port public-net tag=7 tag_request=7",
    )
    site.plug("hv2", "mail")
    site.until("mail", "up", True)
    (leaves,) = ask(site, "mail", own, 80)["exits"]
    place |= {"router_port": None, "mac": "02:00:00:00:02:01"}
    place |= {"router": None, "router_address": None}
    assert leaves == {**place, "chassis": "hv2", "bridge": None, "vlan": 7, "next_hop": own, "source": "192.0.2.50"}
    site.chassis["hv2"].ovs.ctl("del-port", "mail")
    nbctl(site, "lsp-del mail", "clear Logical_Switch_Port public-net tag tag_request")
    site.settle("hv")


SECOND = """
ls-add transit
lsp-add transit transit-net
lsp-set-type transit-net localnet
lsp-set-addresses transit-net unknown
lsp-set-options transit-net network_name=transit
lsp-add transit transit-up
lsp-set-type transit-up router
lsp-set-addresses transit-up router
lsp-set-options transit-up router-port=edge-transit
lrp-add edge edge-transit 02:00:00:00:10:04 203.0.113.129/25
lrp-set-gateway-chassis edge-transit gw1 20
"""


@pytest.mark.nightly
def test_senders_outside(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    install(site.release, monkeypatch)
    nbctl(
        site,
        "lr-nat-add edge dnat_and_snat 192.0.2.20 10.1.0.12",
        "lb-add www 192.0.2.30:80 10.2.0.11:8080",
        "lr-lb-add edge www",
        "lsp-add public mail",
        'lsp-set-addresses mail "02:00:00:00:02:01 192.0.2.50"',
    )
    site.plug("gw1", "mail")
    site.settle_ports("mail")
    for start, end, places in (
        ("internet", "192.0.2.20", ["gw1", "hv1"]),
        ("198.51.100.7", "web-2", ["gw1", "hv1"]),
        ("192.0.2.99", "10.1.0.12", ["gw1", "hv1"]),
        ("internet", "192.0.2.30", ["gw1", "hv2"]),
        ("internet", "192.0.2.1", ["gw1"]),
        ("198.51.100.7", "mail", ["gw1"]),
        ("192.0.2.20", "db-1", ["hv1", "hv2"]),
    ):
        for by, connects in (("packets", True), ("simulation", None)):
            result = ask(site, start, end, None if end == "192.0.2.1" else 80, by)  # routers only answer ICMP
            print("\n".join(result["summary"]))
            assert (result["cause"], result["connects"]) == (None, connects), result["summary"]
            assert [place["name"] for place in result["chassis"]] == places
            assert start == "192.0.2.20" or result["chassis"][0]["networks"] == {"public": "br-ex"}
    nbctl(site, "lr-nat-add edge dnat_and_snat 192.0.2.22 10.2.0.11 db-1 02:00:00:00:20:22")
    site.settle("hv")
    result = ask(site, "public-net", "db-1", 80, source="198.51.100.7", source_mac="02:00:00:00:55:01")
    assert [place["name"] for place in result["chassis"]] == ["gw1", "hv2"]
    for start, end, code, words in (
        (
            "internet",
            "web-1",
            "no_address",
            "web-1 has no address outside OVN: 10.1.0.11 is behind SNAT to 192.0.2.10.",
        ),
        ("internet", "192.0.2.21", "not_found", "has the address 192.0.2.21"),
        ("internet", "198.51.100.7", "not_found", "has the address 198.51.100.7"),
        # db-1 has its floating IP on its own chassis
        ("internet", "192.0.2.22", "no_bridge_mapping", "hv2 is not connected"),
        ("10.1.0.99", "db-1", "not_found", "No port has the name or address 10.1.0.99"),
    ):
        result = ask(site, start, end, 80)
        print("\n".join(result["summary"]))
        assert result["cause"]["code"] == code
        assert words in result["cause"]["text"]
    nbctl(site, *SECOND.strip().splitlines(), "lr-nat-del edge dnat_and_snat 192.0.2.22")
    site.settle("hv")
    nbctl(site, "lr-route-del edge 0.0.0.0/0")
    site.settle("hv")
    for end in ("192.0.2.20", "192.0.2.30"):
        for by in ("simulation", "packets"):
            cause = ask(site, "198.51.100.7", end, 80, by)["cause"]
            assert (cause["code"], cause["text"]) == ("no_route", "The router edge has no route to 198.51.100.7.")
        assert ask(site, "192.0.2.99", end, 80)["cause"] is None, "it is in the network of the router"
        assert "from=ADDRESS" in ask(site, "internet", end, 80)["cause"]["remedy"]
    nbctl(site, "lr-route-add edge 0.0.0.0/0 192.0.2.254")
    site.settle("hv")
    message = ask(site, "internet", "db-1", 80, fails="ambiguous")["msg"]
    assert "public (through edge-public), transit (through edge-transit); set gateway" in message
    for by, connects in (("packets", True), ("simulation", None)):
        result = ask(site, "internet", "db-1", 80, by, gateway="edge-public")
        assert (result["cause"], result["connects"]) == (None, connects), result["summary"]
    assert ask(site, "internet", "db-1", 80, gateway="edge-transit")["cause"]["code"] == "no_bridge_mapping"
    assert ask(site, "internet", "192.0.2.20", 80)["cause"] is None
    nbctl(site, "ls-del transit", "lrp-del edge-transit", "lr-nat-del edge dnat_and_snat", "lb-del www", "lsp-del mail")
    site.chassis["gw1"].ovs.ctl("del-port", "mail")
    site.settle("hv")


class Breakage(NamedTuple):
    """One way to break the site, and the cause that the module must name.

    :param do: commands of ovn-nbctl that break it. `undo` repairs it.
    :param words: parts of the report.
    """

    code: str
    do: tuple[str, ...]
    undo: tuple[str, ...]
    words: tuple[str, ...]
    end: str = "db-1"
    port: int | None = 80
    start: str = "web-1"


OUTSIDE = "198.51.100.7"
DEFAULT_ROUTE = ("lr-route-del edge", "lr-route-add edge 0.0.0.0/0 192.0.2.254")
FAULTS = {
    "an unknown host": Breakage(
        "not_found", (), (), ("No port has the name or address web-9", "Did you mean"), start="web-9"
    ),
    "an address without a host": Breakage("not_found", (), (), ("10.1.0.99",), end="10.1.0.99"),
    "an address in two networks": Breakage(
        "ambiguous",
        ("ls-add other", "lsp-add other other-1", 'lsp-set-addresses other-1 "02:00:00:00:09:01 10.1.0.11"'),
        ("ls-del other",),
        ("2 ports", "other-1, web-1"),
        start="10.1.0.11",
    ),
    "a disabled sender": Breakage(
        "port_disabled", ("lsp-set-enabled web-1 disabled",), ("lsp-set-enabled web-1 enabled",), ("The port web-1",)
    ),
    "a disabled receiver": Breakage(
        "port_disabled", ("lsp-set-enabled db-1 disabled",), ("lsp-set-enabled db-1 enabled",), ("The port db-1",)
    ),
    "another address than port security allows": Breakage(
        "port_security",
        ('lsp-set-addresses web-1 "02:00:00:00:00:01 10.1.0.77"',),
        ('lsp-set-addresses web-1 "02:00:00:00:00:01 10.1.0.11"',),
        ("Port security of web-1", "10.1.0.77"),
    ),
    "an ACL that drops": Breakage(
        "acl",
        ('--name=no-web acl-add db to-lport 1001 "tcp.dst == 80" drop',),
        ('acl-del db to-lport 1001 "tcp.dst == 80"',),
        ("no-web of db drops",),
    ),
    "an ACL that rejects": Breakage(
        "acl",
        ('--name=no-web acl-add web from-lport 1001 "tcp.dst == 80" reject',),
        ('acl-del web from-lport 1001 "tcp.dst == 80"',),
        ("no-web of web rejects",),
    ),
    "an ACL that drops the reply": Breakage(
        "acl",
        ("--name=no-db acl-add web to-lport 1001 'ip4.src == 10.2.0.0/24' drop",),
        ("acl-del web to-lport 1001 'ip4.src == 10.2.0.0/24'",),
        ("The ACL no-db of web drops the reply",),
    ),
    "a missing route": Breakage(
        "no_route",
        ("lr-route-del edge",),
        ("lr-route-add edge 0.0.0.0/0 192.0.2.254",),
        ("edge has no route to 198.51.100.7",),
        OUTSIDE,
    ),
    "a route without its next hop": Breakage(
        "no_neighbor",
        ("lr-route-add edge 10.9.0.0/24 10.2.0.99",),
        ("lr-route-del edge 10.9.0.0/24",),
        ("next hop of the route 10.9.0.0/24",),
        "10.9.0.1",
    ),
    "a policy without its next hop": Breakage(
        "no_neighbor",
        ("lr-policy-add edge 9 ip4 reroute 10.2.0.99",),
        ("lr-policy-del edge 9",),
        ("10.2.0.99, the next hop of the routing policy 9",),
    ),
    "a route to the router's own address": Breakage(
        "wrong_route",
        (f"lr-route-add edge {OUTSIDE} 192.0.2.1",),
        (f"lr-route-del edge {OUTSIDE}",),
        ("via 192.0.2.1 of edge is an address of",),
        OUTSIDE,
    ),
    "a route to the router's SNAT address": Breakage(
        "wrong_route",
        (f"lr-route-add edge {OUTSIDE} 192.0.2.10",),
        (f"lr-route-del edge {OUTSIDE}",),
        ("Replace 192.0.2.10",),
        OUTSIDE,
    ),
    "a next hop in no network": Breakage(
        "no_route",
        ("lr-route-del edge", "lr-route-add edge 0.0.0.0/0 172.16.0.1"),
        DEFAULT_ROUTE,
        ("via 172.16.0.1 of edge is in no network",),
        OUTSIDE,
    ),
    "a discard route": Breakage(
        "no_route", (f"lr-route-add edge {OUTSIDE} discard",), DEFAULT_ROUTE, ("via discard of edge discards",), OUTSIDE
    ),
    "a routing loop": Breakage(
        "wrong_route",
        (
            "lr-add two",
            "lrp-add two two-edge 02:00:00:00:77:02 10.7.0.2/30 peer=edge-two",
            "lrp-add edge edge-two 02:00:00:00:77:01 10.7.0.1/30 peer=two-edge",
            "lr-route-add two 0.0.0.0/0 10.7.0.1",
            f"lr-route-add edge {OUTSIDE} 10.7.0.2",
        ),
        ("lr-del two", "lrp-del edge-two", *DEFAULT_ROUTE),
        ("routing loop between", "via 10.7.0.2 of edge", "via 10.7.0.1 of two"),
        OUTSIDE,
    ),
    "SNAT without a gateway": Breakage(
        "no_gateway",
        ("lrp-del-gateway-chassis edge-public gw1",),
        ("lrp-set-gateway-chassis edge-public gw1 20",),
        ("SNAT to 192.0.2.10 has no effect", "gateway_chassis of edge-public"),
        OUTSIDE,
    ),
    "a route whose BFD session is down": Breakage(
        "bfd_down",
        ("lr-route-del edge", "--bfd lr-route-add edge 0.0.0.0/0 192.0.2.254 edge-public"),
        ("lr-route-del edge", "--all destroy BFD", "lr-route-add edge 0.0.0.0/0 192.0.2.254"),
        ("BFD session",),
        OUTSIDE,
    ),
    "a routing policy": Breakage(
        "policy",
        ('lr-policy-add edge 100 "ip4.dst == 10.2.0.11" drop',),
        ("lr-policy-del edge 100 'ip4.dst == 10.2.0.11'",),
        ("ip4.dst == 10.2.0.11",),
    ),
    "a public network without a physical one": Breakage(
        "no_neighbor",
        ("lsp-del public-net",),
        (
            "lsp-add public public-net",
            "lsp-set-type public-net localnet",
            "lsp-set-addresses public-net unknown",
            "lsp-set-options public-net network_name=public",
        ),
        ("192.0.2.254, the next hop", "localnet"),
        OUTSIDE,
    ),
    "a misspelt physical network": Breakage(
        "no_bridge_mapping",
        ("lsp-set-options public-net network_name=pubilc",),
        ("lsp-set-options public-net network_name=public",),
        ('No chassis is connected to the physical network "pubilc"', "Correct network_name of public-net"),
        OUTSIDE,
    ),
    "no gateway": Breakage(
        "gateway_unbound",
        ("lrp-set-gateway-chassis edge-public gw9 30", "lrp-del-gateway-chassis edge-public gw1"),
        ("lrp-set-gateway-chassis edge-public gw1 20", "lrp-del-gateway-chassis edge-public gw9"),
        ("No chassis has the gateway cr-edge-public", "gw9"),
        OUTSIDE,
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", FAULTS)
def test_fault_in_the_northbound(site: Site, name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    install(site.release, monkeypatch)
    fault = FAULTS[name]
    if fault.do:
        nbctl(site, *fault.do)
        site.settle("hv")
    try:
        for by in ("simulation", "packets"):
            # no flow stops such a packet
            result = ask(site, fault.start, fault.end, fault.port, by, warnings=fault.code == "wrong_route")
            text = "\n".join(result["summary"])
            print(text)
            assert result["connects"] is False, text
            assert result["cause"]["code"] == fault.code, text
            assert all(words in text for words in fault.words), text
            assert fault.code not in ("wrong_route", "no_neighbor") or "routes it" not in text, text
    finally:
        if fault.undo:
            nbctl(site, *fault.undo)
            site.settle("hv")
    assert ask(site, "web-1", "db-1", 80)["cause"] is None


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        "another address than port security allows",
        "a missing route",
        "a route whose BFD session is down",
        "a public network without a physical one",
    ],
)
def test_cause_does_not_depend_on_the_words_of_the_trace(
    site: Site, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    fault = FAULTS[name]
    nbctl(site, *fault.do)
    site.settle("hv")
    try:
        before = ask(site, fault.start, fault.end, fault.port)
        for kind in verdict.REASONS:
            monkeypatch.setitem(verdict.REASONS, kind, "other words")
        monkeypatch.setattr(causes, "routes_down_reason", lambda routes: "other words")
        after = ask(site, fault.start, fault.end, fault.port)
    finally:
        nbctl(site, *fault.undo)
        site.settle("hv")
    assert "other words" in after["trace"]["summary"]
    assert after["cause"]["code"] == fault.code
    assert (after["cause"]["text"], after["cause"]["remedy"]) == (before["cause"]["text"], before["cause"]["remedy"])


@pytest.mark.nightly
def test_commands_repair_the_northbound(site: Site) -> None:
    for damage, end in (
        ("lsp-set-enabled db-1 disabled", "db-1"),
        ("lrp-set-enabled edge-db disabled", "db-1"),
        ("set Logical_Router edge enabled=false", "db-1"),
        ("lsp-set-addresses public-net", "internet"),
        ("lr-route-add edge 10.2.0.11/32 discard", "db-1"),
        ("lr-policy-add edge 100 ip4 reroute 10.1.0.99", "db-1"),
    ):
        site.nb.ctl("--wait=hv", *damage.split())
        (command,) = ask(site, "web-1", end, 80)["cause"]["commands"]
        site.nb.ctl("--wait=hv", *command["argv"][1:])
        site.until("db-1", "up", True)
        site.until("cr-edge-public", "chassis", site.uuid("gw1"))
        assert ask(site, "web-1", end, 80)["cause"] is None, damage


@pytest.mark.slow
def test_route_past_the_receiver(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    install(site.release, monkeypatch)
    nbctl(site, "lr-route-add edge 10.2.0.11 192.0.2.254")
    site.settle("hv")
    try:
        result = ask(site, "web-1", "db-1", 80, "packets")
    finally:
        nbctl(site, *DEFAULT_ROUTE)
        site.settle("hv")
    assert result["cause"]["code"] == "wrong_route"
    assert "via 192.0.2.254 of edge sends the packet to 192.0.2.254 instead of db-1" in result["cause"]["text"]


@pytest.mark.slow
def test_vlan_behind_a_router(site: Site) -> None:
    """Only hosts of the VLAN itself reach its workloads without the router."""
    vlan = (
        "lsp-add db db-net '' 7",
        "lsp-set-type db-net localnet",
        "lsp-set-addresses db-net unknown",
        "lsp-set-options db-net network_name=public",
    )
    nbctl(site, *vlan, "lr-nat-add edge dnat_and_snat 192.0.2.22 10.2.0.11")
    site.settle("hv")
    try:
        far, near = (ask(site, start, "db-1", 80) for start in ("internet", "10.2.0.99"))
    finally:
        nbctl(site, "lsp-del db-net", "lr-nat-del edge dnat_and_snat")
        site.settle("hv")
    assert [
        (result["ports"][0]["logical_port"], result["trace"]["packet"]["destination"]) for result in (far, near)
    ] == [
        ("public-net", "192.0.2.22"),
        ("db-net", "10.2.0.11"),
    ]


@pytest.mark.slow
def test_hosts_of_neutron_and_incus(site: Site) -> None:
    nbctl(
        site,
        (
            'set Logical_Switch_Port web-2 external_ids:\\"neutron:port_name\\"=front '
            'external_ids:\\"neutron:device_id\\"=5e9f'
        ),
        "--id=@names create DNS records:c1.incus=10.2.0.11",
        "add Logical_Switch db dns_records @names",
    )
    for name, port in (("front", "web-2"), ("5e9f", "web-2"), ("C1.incus", "db-1"), ("10.2.0.11", "db-1")):
        assert ask(site, name, "internet")["ports"][0]["logical_port"] == port
        assert ask(site, "web-1", name)["ports"][1]["logical_port"] == port
    nbctl(site, "clear Logical_Switch db dns_records", "clear Logical_Switch_Port web-2 external_ids")


def test_containers(site: Site) -> None:
    """Hosts have told about their containers, or did not answer."""

    def container(name: str, *ports: str, pid: int | None = 7) -> Result:
        return {"name": name, "exists": True, "runtime": "podman", "id": "c0ffee", "pid": pid, "ports": ports}

    known = [
        container("web", "web-1"),
        container("off", pid=None),
        container("lone"),
        container("both", "web-1", "web-2"),
    ]
    hosts = {
        "h1": {"containers": [*known, {**container("none"), "exists": False}]},
        "h2": {"unreachable": True, "msg": "No route to host"},
        "fd00": {},
    }
    result = ask(site, "h1:web", "db-1", containers=hosts)
    assert (result["question"], result["ports"][0]["logical_port"]) == ("h1:web -> db-1, icmp", "web-1")
    assert ask(site, "fd00::1", "db-1", containers=hosts)["cause"]["code"] == "no_address", "it is an IPv6 address"
    for name, code, words in (
        ("h1:none", "not_found", "h1 has no container none."),
        ("h1:off", "not_found", "The container off is not running on h1."),
        ("h1:lone", "not_found", "The container lone on h1 is not connected to OVN."),
        ("h1:both", "ambiguous", "h1:both has 2 ports: web-1, web-2."),
        ("h2:web", "host_failed", "h2 does not show its container web."),
        ("h3:web", "not_found", "No port has the name or address h3:web."),
    ):
        cause = ask(site, name, "db-1", 80, containers=hosts)["cause"]
        assert (cause["code"], cause["text"]) == (code, words)
        assert cause["remedy"]
        assert ask(site, "web-2", name, 80, containers=hosts)["cause"]["text"] == words


def check(
    site: Site, code: str, *words: str, start: str = "web-1", end: str = "db-1", chassis: str | None = None
) -> None:
    """Check the first cause, and that packets in a copy of the network do not hide it."""
    for by in ("simulation", "packets"):
        result = ask(site, start, end, 80, by)
        text = "\n".join(result["summary"])
        assert result["cause"], text
        assert (result["connects"], result["cause"]["code"], result["cause"]["chassis"]) == (False, code, chassis), text
        assert all(word in text for word in words), text


@pytest.mark.slow
@pytest.mark.parametrize(("port", "chassis"), [("web-1", "hv1"), ("db-1", "hv2")])
def test_workload_that_is_off(site: Site, port: str, chassis: str, monkeypatch: pytest.MonkeyPatch) -> None:
    install(site.release, monkeypatch)
    site.chassis[chassis].ovs.ctl("del-port", port)
    site.until(port, "chassis", ["set", []])
    site.settle("hv")
    check(site, "port_unbound", f"The port {port} is bound to no chassis", f"iface-id={port}")
    site.plug(chassis, port)
    site.until(port, "up", True)


def test_gateway_without_the_physical_network(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    install(site.release, monkeypatch)
    ovs = site.chassis["gw1"].ovs

    def is_mapped() -> bool:
        return "public" in str(site.sb.row("Chassis", ["name", "==", "gw1"])["other_config"])

    ovs.ctl("remove", "Open_vSwitch", ".", "external_ids", "ovn-bridge-mappings")
    wait_for(lambda: not is_mapped(), "gw1 has no physical network")
    check(
        site, "no_bridge_mapping", 'gw1 is not connected to the physical network "public"', end=OUTSIDE, chassis="gw1"
    )
    ovs.ctl("set", "Open_vSwitch", ".", f"{MAPPINGS}=public:br-ex")
    wait_for(is_mapped, "gw1 has the physical network")


@pytest.mark.slow
def test_chassis_that_installs_no_change(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    install(site.release, monkeypatch)
    controller = site.chassis["hv2"].controller
    controller.pause()
    site.settle()
    result = ask(site, "web-1", "db-1", 80, "packets")
    controller.resume()
    site.settle("hv")
    assert (result["connects"], [(fault["code"], fault["chassis"]) for fault in result["faults"]]) == (
        True,
        [("chassis_late", "hv2")],
    )


@pytest.mark.slow
def test_northd_that_copies_no_changes(site: Site) -> None:
    site.northd.pause()
    site.nb.ctl("lsp-add", "web", "web-9")
    missing = ask(site, "web-9", "db-1")
    site.nb.ctl("set", "NB_Global", ".", f"nb_cfg={site.nb.rows('NB_Global')[0]['nb_cfg'] + 1}")
    working = ask(site, "web-1", "db-1")
    site.northd.resume()
    assert (missing["cause"]["code"], missing["faults"]) == ("northd_late", [])
    assert "The Northbound has the port web-9" in missing["cause"]["seen"]
    assert (working["cause"], [fault["code"] for fault in working["faults"]]) == (None, ["northd_late"])
    nbctl(site, "lsp-del web-9")
    site.settle("hv")
    assert ask(site, "web-1", "db-1")["cause"] is None


@pytest.mark.slow
def test_load_balancer_without_backends(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    install(site.release, monkeypatch)
    nbctl(
        site,
        "lb-add shop 10.3.0.80:80 10.2.0.11:8080",
        "ls-lb-add web shop",
        (
            '--id=@check create Load_Balancer_Health_Check vip=\\"10.3.0.80:80\\" options:interval=1 '
            "options:timeout=1 options:failure_count=1"
        ),
        "add Load_Balancer shop health_check @check",
        'set Load_Balancer shop ip_port_mappings:10.2.0.11=\\"db-1:10.2.0.254\\"',
    )
    wait_for(
        lambda: site.sb.row("Service_Monitor", ["logical_port", "==", "db-1"])["status"] == "offline",
        "the backend is offline",
    )
    site.settle("hv")
    check(
        site,
        "no_backend",
        "The load balancer shop has no healthy backend for 10.3.0.80:80",
        "10.2.0.11:8080",
        end="10.3.0.80",
    )
    nbctl(site, "lb-del shop")


@pytest.mark.nightly
@pytest.mark.parametrize("address", ["10.3.0.80", "192.0.2.30"])
def test_load_balancer_of_a_router_with_a_gateway(site: Site, address: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """It only works on the chassis of the gateway, so clients inside need it on their switch as well."""
    install(site.release, monkeypatch)
    nbctl(site, f"lb-add shop {address}:80 10.2.0.11:8080", "lr-lb-add edge shop")
    site.settle("hv")
    check(
        site,
        "balancer_bypassed",
        "The load balancer shop does not forward packets of web-1",
        "cr-edge-public (gw1), and web-1 is on hv1",
        end=address,
    )
    nbctl(site, "ls-lb-add web shop")
    site.settle("hv")
    assert ask(site, "web-1", address, 80, "packets")["connects"]
    nbctl(
        site,
        "ls-lb-del web shop",
        (
            f'--id=@check create Load_Balancer_Health_Check vip=\\"{address}:80\\" options:interval=1 '
            "options:timeout=1 options:failure_count=1"
        ),
        "add Load_Balancer shop health_check @check",
        'set Load_Balancer shop ip_port_mappings:10.2.0.11=\\"db-1:10.2.0.254\\"',
    )
    wait_for(
        lambda: site.sb.row("Service_Monitor", ["logical_port", "==", "db-1"])["status"] == "offline",
        "the backend is offline",
    )
    site.settle("hv")
    for start in ("web-1", "internet"):
        check(
            site,
            "no_backend",
            f"The load balancer shop has no healthy backend for {address}:80",
            "10.2.0.11:8080",
            start=start,
            end=address,
        )
    nbctl(site, "lb-del shop")


@pytest.mark.slow
def test_addresses_that_ovn_does_not_know(site: Site) -> None:
    """They are no faults of the network."""
    nbctl(site, "lsp-set-addresses web-2 unknown")
    assert "source" in ask(site, "web-2", "db-1", fails="invalid_value")["msg"]
    assert (
        ask(site, "web-1", "web-2", fails="invalid_value")["msg"]
        == "to: OVN does not know the address of web-2; use its IP address instead"
    )
    for start, end, address in (("web-2", "db-1", "10.1.0.12"), ("public-net", "192.0.2.1", "192.0.2.99")):
        result = ask(site, start, end, source=address, source_mac="02:00:00:00:00:02")
        assert result["cause"] is None, result["summary"]
    assert ask(site, "web-1", "10.1.0.12")["cause"] is None, "a host can be behind a port with unknown addresses"
    nbctl(site, 'lsp-set-addresses web-2 "02:00:00:00:00:02 10.1.0.12"')
