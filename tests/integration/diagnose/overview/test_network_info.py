# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module network_info and the pages that the filter overview makes of its result, for rows by hand, of documents,
of Neutron and of Incus.
"""

from __future__ import annotations

import re
from html.parser import HTMLParser
from ipaddress import ip_address, ip_network
from pathlib import Path
from typing import Any

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.filter.overview import overview
from ansible_collections.northbound.ovn.plugins.filter.security_groups import security_groups
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import nbctl
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from ansible_collections.northbound.ovn.tests.support.stored_rows import restore

Row = dict[str, Any]
BOTH = ["ingress", "egress"]
SYSTEM_ID = "5c1f0b52-7a3e-4d58-9c1e-0d6a3f9b2e41"


def _read(nb: Ovsdb, **options: Any) -> Row:
    return run_module("network_info", {"remotes": nb.remotes, "sb_remotes": [], **options})


def _by(rows: list[Row], key: str, name: str = "name") -> Row:
    return {row[name]: row[key] for row in rows}


def _ctl(nb: Ovsdb, *commands: str) -> None:
    nb.ctl(*" -- ".join(commands).split())


def _attach(router: str, switch: str, number: int, networks: str) -> list[str]:
    return [
        f"lrp-add {router} {router}-{switch} 02:00:00:00:00:{number:02} {networks}",
        (
            f"lsp-add {switch} {switch}-{router} -- set Logical_Switch_Port {switch}-{router} type=router "
            f"addresses=router options:router-port={router}-{switch}"
        ),
    ]


def _localnet(switch: str, vlan: str = "[]") -> str:
    return (
        f"ls-add {switch} -- lsp-add {switch} {switch}-net -- set Logical_Switch_Port {switch}-net type=localnet "
        f"options:network_name=phys tag_request={vlan}"
    )


def _port(nb: Ovsdb, switch: str, name: str, *addresses: str) -> None:
    nb.ctl("lsp-add", switch, name, "--", "lsp-set-addresses", name, *(f"02:00:00:00:01:01 {one}" for one in addresses))


class Page(HTMLParser):
    """The elements, attributes and texts of a page."""

    def __init__(self, result: Row) -> None:
        super().__init__()
        self.tags: list[str] = []
        self.attributes: list[tuple[str, str | None]] = []
        self.texts: list[str] = []
        self.feed(overview(result))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.tags.append(tag)
        self.attributes += attrs

    def handle_data(self, data: str) -> None:
        self.texts.append(data.strip())


@pytest.mark.parametrize("release", suites())
def test_chassis_and_states(directory: Path, release: str) -> None:
    site = Site(directory, release)
    try:
        ports = [
            f'lsp-add web web-{number} -- lsp-set-addresses web-{number} "02:00:00:00:01:{number:02} dynamic"'
            for number in (1, 2, 3, 10)
        ]
        nbctl(
            site,
            "ls-add web -- set Logical_Switch web other_config:subnet=10.1.0.0/24 other_config:ipv6_prefix=fd00::",
            *ports,
            "lsp-set-enabled web-3 disabled",
        )
        nbctl(
            site,
            _localnet("public"),
            "lr-add edge",
            "lr-add idle",
            "lr-add whole -- set Logical_Router whole options:chassis=gw1",
        )
        nbctl(
            site,
            *_attach("edge", "public", 1, "192.0.2.1/24"),
            *_attach("idle", "public", 2, "192.0.2.2/24"),
            *_attach("whole", "public", 3, "192.0.2.3/24"),
        )
        nbctl(
            site,
            "lrp-set-gateway-chassis edge-public gw1 10",
            "lrp-set-gateway-chassis edge-public gw2 20",
            f"lrp-set-gateway-chassis idle-public {SYSTEM_ID}",
        )
        site.settle()
        _ctl(
            site.sb,
            "chassis-add gw1 geneve 127.0.0.1",
            *(f"lsp-bind {port} gw1" for port in ("web-1", "cr-edge-public", "whole-public")),
        )
        _ctl(site.sb, f"chassis-add {SYSTEM_ID} geneve 127.0.0.2", f"lsp-bind web-2 {SYSTEM_ID}")
        _ctl(site.sb, f"set Chassis {SYSTEM_ID} hostname=hv7", "set Port_Binding web-2 up=false")
        result = _read(site.nb, sb_remotes=site.sb.remotes)
        assert [(row["name"], row["state"], row["chassis"]) for row in result["workloads"]] == [
            ("web-1", "up", "gw1"),
            ("web-2", "down", "hv7"),
            ("web-3", "disabled", None),
            ("web-10", "unbound", None),
        ]
        assert (
            result["workloads"][0]["addresses"]
            == site.nb.row("Logical_Switch_Port", ["name", "==", "web-1"])["dynamic_addresses"].split()[1:]
        )
        assert {cidr["cidr"]: cidr["used"] for cidr in _by(result["subnets"], "cidrs")["web"]} == {
            "10.1.0.0/24": 4,
            "fd00::/64": 4,
        }
        assert [(row["router"], row["chassis"], row["active"], row["state"]) for row in result["gateways"]] == [
            ("edge", ["gw2", "gw1"], "gw1", "active"),
            ("idle", ["hv7"], None, "unbound"),
            ("whole", ["gw1"], "gw1", "active"),
        ]
        blind = run_module(
            "network_info", {"remotes": site.nb.remotes, "sb_remotes": [f"unix:{directory}/missing"]}, warnings=True
        )
    finally:
        site.stop()
    assert "chassis and states are unknown" in str(blind["warnings"])
    assert {row["state"] for row in (*blind["workloads"], *blind["gateways"])} == {"unknown", "disabled"}
    for form in ("html", "markdown", "text"):
        assert "The Southbound was not read" in overview(blind, form)
        assert "The Southbound was not read" not in overview(result, form)


def test_neutron_and_incus(bench: Bench) -> None:
    restore(bench.db, ROOT / "tests/support/northbounds/neutron-and-incus.json")
    result = _read(bench.db)
    assert _by(result["workloads"], "addresses")["web-1.incus"] == ["10.20.0.2"]
    assert len(_by(result["workloads"], "port")) == len(result["workloads"]) == 13, "two ports are named web-1"
    assert _by(result["workloads"], "subnet")["db-1"] == "db"
    assert [row["floating_ips"] for row in result["workloads"] if row["floating_ips"]] == [["172.24.4.181"]]
    assert [row["name"] for row in result["workloads"] if row["unfiltered"]] == ["open-1", "web-1.incus"]
    assert [row["backends"] for row in result["load_balancers"] if row["forward"]] == [
        [{"address": "10.0.1.21:5432", "workload": "db-1", "state": "unchecked"}]
    ]
    rules = [rule for group in result["acls"] if group["kind"] == "security_group" for rule in group["rules"]]
    assert all(rule["traffic"] for rule in rules)
    assert [{"services": ["tcp 8000-8100"], "peers": ["203.0.113.0/24"]}] in [rule["traffic"] for rule in rules]
    assert list(_by(_read(bench.db, network="edge")["subnets"], "switch")) == ["db", "public", "vlan100", "web"]
    assert {row["name"] for row in (*result["subnets"], *result["routers"], *result["workloads"])} <= set(
        Page(result).texts
    )


def test_used_and_free_addresses(bench: Bench) -> None:
    """Switches in one VLAN share their addresses. Other switches with the same subnet do not."""
    nb = bench.db
    _ctl(
        nb, _localnet("a"), _localnet("b"), _localnet("other", "7"), "ls-add in", "ls-add link", "lr-add r", "lr-add s"
    )
    _ctl(
        nb,
        *_attach("r", "a", 1, "192.0.2.1/27"),
        *_attach("s", "b", 2, "192.0.2.2/27"),
        *_attach("s", "other", 3, "198.51.100.1/27"),
    )
    _ctl(
        nb,
        *_attach("r", "in", 4, "10.0.0.1/28 fd00::/125"),
        *_attach("r", "link", 5, "10.9.0.0/31"),
        "lr-route-add r 0.0.0.0/0 192.0.2.30",
    )
    _ctl(nb, "lr-nat-add s dnat_and_snat 192.0.2.5 10.0.0.3", "lb-add lb 192.0.2.6:80 10.0.0.3:80", "lr-lb-add r lb")
    nb.ctl("set", "Logical_Switch", "in", "other_config:exclude_ips=10.0.0.12..10.0.0.99 10.0.0.6 x 10.0.0.9..10.0.0.8")
    nb.ctl("set", "Load_Balancer", "lb", 'ip_port_mappings={"10.0.0.3"="vm:10.0.0.8", "[fd00::3]"="vm:[fd00::5]"}')
    _port(nb, "in", "vm", "10.0.0.3 fd00::3")
    _port(nb, "other", "far", "192.0.2.9")
    result = _read(nb)
    cidrs = {
        name: {cidr["cidr"]: (cidr["used_ranges"], cidr["free_ranges"]) for cidr in some}
        for name, some in _by(result["subnets"], "cidrs").items()
    }
    assert cidrs["a"] == cidrs["b"]
    assert cidrs["a"] == {
        "192.0.2.0/27": (
            ["192.0.2.1-192.0.2.2", "192.0.2.5-192.0.2.6", "192.0.2.30"],
            ["192.0.2.3-192.0.2.4", "192.0.2.7-192.0.2.29"],
        )
    }
    assert cidrs["in"]["10.0.0.0/28"][1] == ["10.0.0.2", "10.0.0.4-10.0.0.5", "10.0.0.7", "10.0.0.9-10.0.0.11"]
    assert cidrs["in"]["fd00::/125"] == (
        ["fd00::", "fd00::3", "fd00::5"],
        ["fd00::1-fd00::2", "fd00::4", "fd00::6-fd00::7"],
    )
    assert cidrs["link"] == {"10.9.0.0/31": (["10.9.0.0"], ["10.9.0.1"])}
    for cidr in (cidr for subnet in result["subnets"] for cidr in subnet["cidrs"]):
        used = [(ip_address(text.split("-")[0]), ip_address(text.split("-")[-1])) for text in cidr["used_ranges"]]
        assert cidr["free"] == sum(
            not any(first <= host <= last for first, last in used) for host in ip_network(cidr["cidr"]).hosts()
        )
    assert _by(result["nat"], "workload", "router") == {"s": None}, "only a physical network connects s to the workload"
    assert result["load_balancers"][0]["backends"] == [
        {"address": "10.0.0.3:80", "workload": "vm", "state": "unchecked"}
    ]
    assert [name for name, other_hosts in _by(result["subnets"], "other_hosts").items() if other_hosts] == [
        "a",
        "b",
        "other",
    ]


def test_rules_in_words(bench: Bench) -> None:
    said = {
        "tcp 22, 80, 8000-8100 from anywhere": {"protocol": "tcp", "ports": [80, 22, "8000:8100"]},
        "udp 53 from 10.0.0.0/8, group db, fd00::1": {
            "protocol": "udp",
            "ports": [53],
            "from": [{"group": "db"}, "10.0.0.0/8", "fd00::1"],
        },
        "sctp from group db (IPv6)": {"protocol": "sctp", "from": {"group": "db"}, "family": "ipv6"},
        "icmp type 8 code 0 from any IPv4 address": {"protocol": "icmp", "type": 8, "code": 0},
        "vrrp from anywhere": {"protocol": "vrrp"},
    }
    groups = {
        "web": {"ports": ["vm"], "rules": [{"direction": "ingress", **rule} for rule in said.values()]},
        "db": {"rules": [{"direction": "egress"}]},
    }
    document = {"logical_switches": [{"name": "s", "ports": [{"name": "vm"}]}], **security_groups(groups)}
    run_module("topology", {"remotes": bench.db.remotes, "document": document, "owner": "shop"})
    unreadable = [
        "outport == @sg_web && tcp.dst != 22",
        "outport == @sg_web && !(tcp.dst == 22)",
        "outport == @sg_web && tcp.dst == 0x10/0xf0",
        "outport == @sg_web && tcp.dst[0..3] == 1",
        "outport == @sg_web && ip4.dst == 10.0.0.1",
        "outport == @sg_web && ip4.src == 10.0.0.0/255.0.255.0",
        "outport == @sg_web && ip4.src == 10.0.0.0/8 && ip4.src == 10.1.0.0/16",
        "outport == @sg_web && ip4.src == $missing",
        "outport == @sg_web && ip4 && ip6",
        "outport == @sg_web && tcp.dst == ^port",
        "outport == @sg_web && nonsense",
        "outport == @sg_web || tcp",
        "outport == @sg_db && tcp",
        "inport == @sg_web && tcp",
        "tcp.dst == 25",
    ]
    for match in unreadable:
        bench.db.ctl("acl-add", "sg_web", "to-lport", "5", match, "drop")
    result = _read(bench.db, network="shop")
    assert sorted(rule["match"] for rule in _by(result["acls"], "rules")["web"] if not rule["traffic"]) == sorted(
        unreadable
    )
    assert {
        *said,
        *unreadable,
        "any protocol to anywhere",
        "neighbor discovery, router solicitation, DHCP, DHCPv6 to anywhere",
    } <= set(Page(result).texts)
    assert _by(result["workloads"], "groups") == {"vm": ["web"]}


@pytest.mark.parametrize(
    ("acl", "expected"),
    [
        (["g", "to-lport", "outport == @g", "allow"], [BOTH, BOTH, BOTH]),
        (["g", "to-lport", "outport == @g && tcp", "drop"], [["egress"], BOTH, BOTH]),
        (["s", "from-lport", 'inport == "a" || (tcp && inport == "b")', "reject"], [["ingress"], ["ingress"], BOTH]),
        (["g", "to-lport", "inport == @g || outport == @g", "drop"], [[], BOTH, BOTH]),
        (["g", "to-lport", "tcp", "drop"], [[], [], BOTH]),
        (["g", "to-lport", "outport == @g || udp", "drop"], [[], [], BOTH]),
        (["g", "to-lport", "outport == @g && ^template", "drop"], [[], [], BOTH]),
        (["s", "from-lport", 'inport == "s-r"', "drop"], [[], [], BOTH]),
        ([], [[], [], []]),
    ],
)
def test_unfiltered_ports(bench: Bench, acl: list[str], expected: list[list[str]]) -> None:
    _ctl(
        bench.db,
        "ls-add s",
        "ls-add t",
        "lsp-add s a",
        "lsp-add s b",
        "lsp-add t c",
        "pg-add g a",
        "lr-add r",
        *_attach("r", "s", 1, "10.0.0.1/24"),
    )
    bench.db.ctl(
        *(["acl-add", *acl[:2], "1", *acl[2:]] if acl else ["set", "NB_Global", ".", "options:default_acl_drop=true"])
    )
    assert [row["unfiltered"] for row in _read(bench.db)["workloads"]] == expected


def test_groups_of_other_owners(bench: Bench) -> None:
    """In a shared switch, the overview of one owner has the group of another only if an ACL of it concerns more than
    its own ports.
    """
    _ctl(bench.db, "ls-add s", "lsp-add s mine", "lsp-add s theirs", "pg-add own theirs", "pg-add wide theirs")
    _ctl(bench.db, "acl-add own to-lport 1 outport==@own drop", "acl-add wide to-lport 1 tcp drop")
    owners = {
        "Logical_Switch_Port mine": "lab",
        "Logical_Switch_Port theirs": "shop",
        "Port_Group own": "shop",
        "Port_Group wide": "shop",
    }
    _ctl(bench.db, *(f'set {row} external_ids:"northbound.ovn:owner"={owner}' for row, owner in owners.items()))
    result = _read(bench.db, network="lab")
    assert [row["name"] for row in (*result["workloads"], *result["acls"])] == ["mine", "wide"]


def test_picture_has_each_part_and_link(bench: Bench) -> None:
    """A ring of routers is deeper than a tree of the picture, and has a link that no tree has."""
    _ctl(bench.db, *(f"lr-add r{number} -- ls-add s{number}" for number in range(8)), "lr-add alone", "ls-add empty")
    for number in range(8):
        _ctl(
            bench.db,
            *_attach(f"r{number}", f"s{number}", 1, f"10.{number}.0.1/24"),
            *_attach(f"r{(number + 1) % 8}", f"s{number}", 2, f"10.{number}.0.2/24"),
        )
    _ctl(
        bench.db,
        "lrp-add r0 p0 02:00:00:00:00:03 10.99.0.0/31 peer=p4",
        "lrp-add r4 p4 02:00:00:00:00:04 10.99.0.1/31 peer=p0",
        "lrp-set-enabled r1-s1 disabled",
    )
    result = _read(bench.db)
    page = Page(result)
    ids = [value for name, value in page.attributes if name == "id"]
    links = [str(value) for name, value in page.attributes if name == "href"]
    assert len(ids) == len(set(ids))
    assert {link.removeprefix("#") for link in links} <= set(ids)
    assert sum(value.startswith("node ") for name, value in page.attributes if name == "class" and value) == 18
    in_trees = sum(text.startswith(("at 10.", "router at 10.")) for text in page.texts)
    assert in_trees + sum(link.startswith(("#router-", "#subnet-")) for link in links) / 2 == 17
    text = overview(result, "markdown")
    assert len(re.findall(r"\d ---", text)) == 17
    assert "| `r0` | `router r4`, `s0`, `s7` |" in text
    assert "| `r1` | `s0` |" in text, "a disabled port connects nothing"


def test_names_stay_text(nb: Ovsdb) -> None:
    def result_with(name: str) -> Row:
        nb.wipe()
        nb.ctl(
            "ls-add",
            name,
            "--",
            "lr-add",
            f"r{name}",
            "--",
            "lb-add",
            name,
            "10.0.0.9:80",
            "10.0.0.2:80",
            "--",
            "ls-lb-add",
            name,
            name,
        )
        _port(nb, name, name, "10.0.0.2/24")
        nb.ctl(
            "lrp-add", f"r{name}", "p", "02:00:00:00:00:01", "10.0.0.1/24", "--", "lrp-set-gateway-chassis", "p", name
        )
        nb.ctl(
            "acl-add", name, "to-lport", "1", f"? {name}", "drop", "--", "lr-policy-add", f"r{name}", "1", name, "drop"
        )
        marks = ["map", [["security_group", name]]]
        nb.insert("Port_Group", {"name": "g", "ports": nb.row("Logical_Switch_Port")["_uuid"], "external_ids": marks})
        return {**_read(nb), "network": name}

    name = "x</title><b id='y'>\"]|`` ` [a](b) &lt; {{ 6 * 7 }}\n# z\x1b[2J\u202e"
    shown = name.replace("\n", " ").replace("\x1b", "\ufffd").replace("\u202e", "\ufffd")
    plain, odd = result_with("x"), result_with(name)
    assert (Page(odd).tags, Page(odd).attributes) == (Page(plain).tags, Page(plain).attributes)
    assert Page(odd).texts.count(shown) == Page(plain).texts.count("x") > 5
    assert not [
        name
        for name, value in Page(odd).attributes
        if name == "src" or (name == "href" and not str(value).startswith("#"))
    ]
    for form in ("markdown", "text"):
        assert len(overview(odd, form).splitlines()) == len(overview(plain, form).splitlines())
        assert overview(odd, form).replace("\n", "").isprintable()
    before, picture, after = re.split(r"^```(?:mermaid)?$", overview(odd, "markdown"), flags=re.MULTILINE)
    assert not re.search(r"[<>{|`&]", "".join(re.findall(r'"(.*)"', picture)).replace("<br>", ""))
    assert "</title>" not in re.sub(r"(`+).*?(?<!`)\1(?!`)", "", before + after)
    rows = "".join(line for line in after.splitlines() if line.startswith("|"))
    assert len(re.findall(r"(?<!\\)\|", rows)) == overview(plain, "markdown").rpartition("```")[2].count("|")


def test_empty_northbound_and_wrong_input(nb: Ovsdb) -> None:
    result = _read(nb)
    assert "0 workloads" in Page(result).texts
    assert "0 workloads" in overview(result, "markdown")
    assert overview(result, "text").startswith("The Northbound has no switch.")
    nb.ctl("ls-add", "web")
    failed = run_module("network_info", {"remotes": nb.remotes, "sb_remotes": [], "network": "wbe"}, fails="not_found")
    assert (
        failed["msg"]
        == 'network: no network, owner, router or switch is named "wbe"; check the spelling; the Northbound has web'
    )
    for wrong in (None, "text", {}, failed):
        with pytest.raises(AnsibleFilterError, match=r"must be the result of the northbound\.ovn\.network_info module"):
            overview(wrong)
    with pytest.raises(AnsibleFilterError, match="format: 'pdf' must be one of html, markdown, text"):
        overview(result, "pdf")
