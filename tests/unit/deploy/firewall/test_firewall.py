# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the rules of an administrator admit, and who must reach which port. molecule/production uses real firewalls."""

from __future__ import annotations

import copy
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.firewall import firewalld as _firewalld
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.firewall import ufw
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.firewall.rules import closed, desired
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.firewall import rules as rules_filter
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

WANTED = {("tcp", "192.0.2.8/30"): {6642}, ("udp", "2001:db8::1"): {6081}}
TCP, UDP = "6642/tcp from 192.0.2.8/30", "6081/udp from 2001:db8::1"
ESP = {("esp", "192.0.2.8/30"): {0}}

ZONE = """\
public (default, active)
  target: {target}
  interfaces: {interfaces}
  sources: {sources}
  services: {services}
  ports: {ports}
  rich rules: {rich}
"""


def _zone(**values: str) -> str:
    return ZONE.format(
        **{"target": "default", "interfaces": "", "sources": "", "services": "ssh", "ports": "", "rich": "", **values}
    )


@pytest.mark.parametrize(
    ("rule", "left"),
    [
        ("allow 22/tcp", [UDP, TCP]),
        ("allow 6642/tcp", [UDP]),
        ("allow 6000:7000/udp", [TCP]),
        ("allow 6642", [UDP]),
        ("limit 80,6642/tcp", [UDP]),
        ("deny 6642/tcp", [UDP, TCP]),
        ("allow out 6642/tcp", [UDP, TCP]),
        ("route allow in on eth0 out on eth1", [UDP, TCP]),
        ("allow OpenSSH", [UDP, TCP]),
        ("allow in on eth0", []),
        ("allow from 192.0.2.0/24", [UDP]),
        ("allow from 192.0.2.8", [UDP, TCP]),
        ("allow in on eth0 from 192.0.2.0/24 to any port 6642 proto tcp", [UDP]),
        ("allow from 2001:db8::/32 to any port 53,6081 proto udp comment 'tunnels'", [TCP]),
    ],
)
def test_rules_of_ufw(rule: str, left: list[str]) -> None:
    _own, others = ufw.read(
        lambda _command: (0, f"Added user rules (see 'ufw status' for running firewall):\nufw {rule}\n", "")
    )
    assert closed(WANTED, {}, others) == left


@pytest.mark.parametrize(
    ("zone", "left"),
    [
        (_zone(), [UDP, TCP]),
        (_zone(ports="80/tcp 6642/tcp"), [UDP]),
        (_zone(ports="6000-7000/udp"), [TCP]),
        (_zone(target="ACCEPT", interfaces="eth0"), []),
        (_zone(target="ACCEPT", sources="192.0.2.0/24 ipset:friends 02:00:00:00:00:01"), [UDP]),
        (_zone(target="ACCEPT", sources="2001:db8::/32"), [TCP]),
        (
            _zone(rich='\n\trule family="ipv4" source address="192.0.2.0/24" port port="6642" protocol="tcp" accept'),
            [UDP],
        ),
        (
            _zone(rich='\n\trule family="ipv4" source address="192.0.2.0/24" port port="6642" protocol="tcp" drop'),
            [UDP, TCP],
        ),
        (_zone(ports="6642/tcp").replace(" (default, active)", ""), [UDP, TCP]),
    ],
)
def test_zones_of_firewalld(zone: str, left: list[str]) -> None:
    assert closed(WANTED, {}, _firewalld.parse(zone)) == left


class Firewalld:
    """Policies as firewall-cmd shows and changes them. A run can end after any number of commands."""

    def __init__(self, separator: str = "\n\n") -> None:
        self.separator = separator
        self.permanent: dict[str, dict[str, list[str]]] = {}
        self.present: dict[str, dict[str, list[str]]] = {}
        self.left = 1000

    def run(self, command: list[str]) -> tuple[int, str, str]:
        """Run one command."""
        if not self.left:
            raise KeyboardInterrupt
        self.left -= 1
        options = [option.partition("=")[::2] for option in command[1:]]
        names = dict(options)
        policies = self.permanent if "--permanent" in names else self.present
        if "--reload" in names:
            self.present = copy.deepcopy(self.permanent)
        elif "--new-policy" in names:
            policies[names["--new-policy"]] = {"ingress-zone": [], "egress-zone": [], "rich-rule": []}
        for option, value in options:
            action, _dash, kind = option[2:].partition("-")
            if action in ("add", "remove"):
                getattr(policies[names["--policy"]][kind], {"add": "append", "remove": "remove"}[action])(value)
        if "--list-all-policies" not in names:
            return 0, " ".join(policies), ""
        shown = "{} (active)\n  target: CONTINUE\n  ingress-zones: {}\n  egress-zones: {}\n  rich rules: \n\t{}"
        return (
            0,
            self.separator.join(
                shown.format(
                    name, *(separator.join(found) for separator, found in zip((" ", " ", "\n\t"), kinds.values()))
                )
                for name, kinds in policies.items()
            ),
            "",
        )


@pytest.mark.parametrize("separator", ["\n\n", "\n"])
def test_releases_of_firewalld(separator: str) -> None:
    """Since 2.5 there are no empty lines between policies."""
    rules = {("tcp", "192.0.2.1"): {6641, 6642}}
    firewalld = Firewalld(separator)
    for policies in (firewalld.permanent, firewalld.present):
        policies["allow-host-ipv6"] = {"ingress-zone": ["ANY"], "egress-zone": ["HOST"], "rich-rule": []}
    _firewalld.change(firewalld.run, rules)
    assert _firewalld.read(firewalld.run)[0] == [rules, rules]


def test_interrupted_change_of_firewalld() -> None:
    """The next run completes both the permanent and the present rules, wherever the previous one ended."""
    first, second = {("tcp", "192.0.2.1"): {6641, 6642}, ("esp", "192.0.2.1"): {0}}, {("tcp", "192.0.2.2"): {6642}}
    for begin in ({}, first):
        for commands in range(30):
            firewalld = Firewalld()
            if begin:
                _firewalld.change(firewalld.run, begin)
            firewalld.left = commands
            with suppress(KeyboardInterrupt):
                _firewalld.change(firewalld.run, second)
            firewalld.left = 1000
            if _firewalld.read(firewalld.run)[0] != [second, second]:
                _firewalld.change(firewalld.run, second)
            assert _firewalld.read(firewalld.run)[0] == [second, second]
            assert firewalld.present == firewalld.permanent


def test_packets_of_ipsec() -> None:
    """They have a protocol of their own, without ports."""
    assert desired([{"protocol": "esp", "sources": ["192.0.2.9"]}]) == {("esp", "192.0.2.9"): {0}}
    assert closed(ESP, {}, []) == ["esp from 192.0.2.8/30"]
    assert (
        closed(
            ESP,
            {},
            _firewalld.parse(
                _zone(rich='\n\trule family="ipv4" source address="192.0.2.0/24" protocol value="esp" accept')
            ),
        )
        == []
    )
    assert closed(ESP, {}, _firewalld.parse(_zone(ports="1-65535/udp"))) == ["esp from 192.0.2.8/30"]
    own, others = ufw.read(
        lambda _command: (
            0,
            "ufw allow from 192.0.2.9 proto esp comment 'northbound.ovn'\nufw allow from 192.0.2.0/24 proto esp\n",
            "",
        )
    )
    assert own == [{("esp", "192.0.2.9"): {0}}]
    assert closed(ESP, {}, others) == []


def test_services_of_firewalld(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    (tmp_path / "ovn.xml").write_text(
        '<service>\n  <port protocol="tcp" port="6641-6642"/>\n  <port port="6081" protocol="udp"/>\n</service>\n'
    )
    monkeypatch.setattr(_firewalld, "_SERVICES", (str(tmp_path / "missing"), str(tmp_path)))
    (tmp_path / "cloud.xml").write_text(
        '<service>\n  <include service="ovn"/>\n  <include service="cloud"/>\n</service>\n'
    )
    assert closed(WANTED, {}, _firewalld.parse(_zone(services="ssh ovn"))) == []
    assert closed(WANTED, {}, _firewalld.parse(_zone(services="ssh cloud"))) == []


def test_neighbors_become_networks_without_others() -> None:
    sources = ["192.0.2.8", "192.0.2.9", "192.0.2.11", "127.0.0.1", "2001:db8::1"]
    assert desired([{"port": 6642, "protocol": "tcp", "sources": sources}]) == {
        ("tcp", "192.0.2.8/31"): {6642},
        ("tcp", "192.0.2.11"): {6642},
        ("tcp", "2001:db8::1"): {6642},
    }


@pytest.mark.parametrize(
    ("port", "source"), [(0, "192.0.2.1"), (65536, "192.0.2.1"), (6642, "192.0.2.1/24"), (6642, "central1")]
)
def test_invalid_rules(port: int, source: str) -> None:
    with pytest.raises(InvalidValue, match=r"^rules: "):
        desired([{"port": port, "protocol": "tcp", "sources": [source]}])


def _rules(networks: dict[str, list[str]] | None = None, **h1: Any) -> dict[str, Any]:
    facts = {"interfaces": ["eth1"], "eth1": {"device": "eth1", "ipv4": {"address": "198.51.100.1"}}}
    hostvars = {"c1": {"ovn_address": "192.0.2.1"}, "h1": {"ovn_address": "192.0.2.11", "ansible_facts": facts, **h1}}
    ports = [
        {"port": 6642, "to": "central", "from": ["central", "chassis", "clients"]},
        {"port": 6081, "protocol": "udp", "to": "chassis", "from": ["chassis"]},
    ]
    return rules_filter.firewall_rules(ports, {"ovn_central": ["c1"], "ovn_chassis": ["h1"]}, hostvars, networks)


def test_rules_have_the_addresses_of_the_hosts() -> None:
    assert _rules() == {
        "central": [{"port": 6642, "protocol": "tcp", "sources": ["192.0.2.1", "192.0.2.11"]}],
        "relay": [],
        "chassis": [{"port": 6081, "protocol": "udp", "sources": ["192.0.2.11"]}],
        "interconnect": [],
        "unknown": [],
    }
    assert _rules(ovn_controller_encap_interface="eth1")["chassis"][0]["sources"] == ["192.0.2.11", "198.51.100.1"]
    assert _rules(ovn_controller_encap_network="198.51.100.0/24")["chassis"][0]["sources"] == [
        "192.0.2.11",
        "198.51.100.1",
    ]
    assert _rules({"chassis": ["198.51.100.0/24"], "clients": ["203.0.113.7"]})["central"][0]["sources"] == [
        "192.0.2.1",
        "198.51.100.0/24",
        "203.0.113.7",
    ]


def test_hosts_beside_a_switch_reach_the_southbound() -> None:
    port = {"port": 6642, "to": "central", "from": ["vtep"]}
    rules = rules_filter.firewall_rules([port], {"ovn_vtep": ["v1"]}, {"v1": {"ovn_address": "192.0.2.31"}})
    assert rules["central"][0]["sources"] == ["192.0.2.31"]


def test_clients_in_the_inventory_and_others() -> None:
    port = {"port": 6641, "to": "central", "from": ["clients"]}
    rules = rules_filter.firewall_rules(
        [port], {"ovn_clients": ["n1"]}, {"n1": {"ovn_address": "192.0.2.41"}}, {"clients": ["203.0.113.7"]}
    )
    assert rules["central"][0]["sources"] == ["203.0.113.7", "192.0.2.41"]


def test_rules_of_relays() -> None:
    hostvars = {
        "c1": {"ovn_address": "192.0.2.1"},
        "r1": {"ovn_address": "192.0.2.5"},
        "h1": {"ovn_address": "192.0.2.11"},
    }
    groups = {"ovn_central": ["c1"], "ovn_sb_relay": ["r1"], "ovn_chassis": ["h1"]}
    ports = [
        {"port": 16642, "to": "central", "from": ["central", "relay"]},
        {"port": 6652, "to": "relay", "from": ["chassis"]},
    ]
    rules = rules_filter.firewall_rules(ports, groups, hostvars)
    assert rules["central"][0]["sources"] == ["192.0.2.1", "192.0.2.5"]
    assert rules["relay"] == [{"port": 6652, "protocol": "tcp", "sources": ["192.0.2.11"]}]


def test_hosts_without_facts_are_unknown() -> None:
    rules = _rules(ovn_controller_encap_interface="eth1", ansible_facts={})
    assert rules["unknown"] == ["h1"]
    assert _rules(ovn_controller_encap_ips=["198.51.100.1"], ansible_facts={})["unknown"] == []


def test_chassis_admits_no_others() -> None:
    """Its facts come from a host that may be compromised."""
    for address in ("0.0.0.0/0", "192.0.2.11 accept"):
        rules = _rules(ovn_address="", ansible_facts={"default_ipv4": {"address": address}})
        assert rules["unknown"] == ["h1"]
        assert rules["central"][0]["sources"] == ["192.0.2.1"]
    assert _rules(ovn_address="", ansible_facts={"default_ipv4": {"address": "192.0.2.11"}})["central"][0][
        "sources"
    ] == ["192.0.2.1", "192.0.2.11"]


def test_defaults_are_those_of_the_role() -> None:
    defaults = yaml.safe_load((ROOT / "roles/ovn_controller/defaults/main.yml").read_text())
    assert {name: defaults[f"ovn_controller_{name}"] for name in rules_filter._ENCAP} == rules_filter._ENCAP
