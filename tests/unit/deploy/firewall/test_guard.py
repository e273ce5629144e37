# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who may reach the databases. molecule/resources/verify/guard.yml and molecule/production send the packets."""

from __future__ import annotations

from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.firewall.guard import (
    Guard,
    Peer,
    extended,
    parse,
    peers,
    render,
    wanted,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.firewall.guard import guarded_ports
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

PORTS = yaml.safe_load((ROOT / "roles/ovn_firewall/vars/main.yml").read_text())["__ovn_firewall_ports"]

# Both hypervisors have two addresses. c2 and r1 are chassis, too.
ADDRESSES = {
    "c1": ["192.0.2.1"],
    "c2": ["192.0.2.2"],
    "r1": ["192.0.2.5"],
    "i1": ["192.0.2.6"],
    "v1": ["192.0.2.7"],
    "h1": ["192.0.2.11", "198.51.100.11"],
    "h2": ["192.0.2.12", "2001:db8::12"],
}
GROUPS = {
    "ovn_central": ["c1", "c2"],
    "ovn_sb_relay": ["r1"],
    "ovn_interconnect": ["i1"],
    "ovn_vtep": ["v1"],
    "ovn_chassis": ["c2", "r1", "h1", "h2"],
}
OTHERS = {"operator": "203.0.113.9", "cloud": "203.0.113.10", "site": "203.0.113.77"}


def _hostvars(**unknown: str) -> dict[str, Any]:
    """Return the variables of all hosts; of unknown ones, only `ovn_address`."""
    hosts: dict[str, Any] = {}
    for host, addresses in ADDRESSES.items():
        facts = {
            "all_ipv4_addresses": [a for a in addresses if "." in a],
            "all_ipv6_addresses": [a for a in addresses if ":" in a],
        }
        hosts[host] = {"ovn_address": unknown[host]} if host in unknown else {"ansible_facts": facts}
    return hosts


def _guard(hostvars: dict[str, Any], **options: Any) -> tuple[Guard, Guard, bool]:
    """Return the rules of central hosts and of interconnection hosts, and whether the run knows all addresses."""
    found = guarded_ports(
        PORTS,
        GROUPS,
        hostvars,
        {"clients": ["203.0.113.10", "192.0.2.0/24", "2001:db8::12"], "sites": ["203.0.113.77"]},
        **options,
    )
    return (
        wanted(found["central"], found["refused"]),
        wanted(found["interconnect"], found["refused"]),
        not found["unknown"],
    )


def _reach(guard: Guard, port: int) -> set[str]:
    """Return the hosts that reach a port, each only if it does so from all of its addresses."""
    hosts = ADDRESSES | {name: [address] for name, address in OTHERS.items()}
    return {
        host
        for host, addresses in hosts.items()
        if not any(guard.refuses(Peer(port, address)) for address in addresses)
    }


SERVERS = {"c1", "c2"}


@pytest.mark.parametrize(
    ("port", "chassis", "unlisted"),
    [
        (6641, {*SERVERS, "i1", *OTHERS}, {*SERVERS, "i1", "cloud"}),
        (16642, {*SERVERS, "r1", "i1", *OTHERS}, {*SERVERS, "r1", "i1", "cloud"}),
        (6643, SERVERS, SERVERS),
        (6644, SERVERS, SERVERS),
        (6645, {*SERVERS, "i1", *OTHERS}, {*SERVERS, "i1", "site"}),
        (6646, {*SERVERS, "i1", *OTHERS}, {*SERVERS, "i1", "site"}),
        (6647, {"i1"}, {"i1"}),
        (6648, {"i1"}, {"i1"}),
    ],
)
def test_who_reaches_a_port(port: int, chassis: set[str], unlisted: set[str]) -> None:
    """Networks of clients contain chassis, which are refused all the same.

    A client that is a chassis must have its own address in the list.
    """
    for expected, options in ((chassis, {}), (unlisted, {"unlisted": True})):
        central, interconnect, complete = _guard(_hostvars(), **options)
        assert complete
        assert _reach(central if port in central.admitted else interconnect, port) == expected


def test_ports_that_chassis_need_are_not_guarded() -> None:
    central, interconnect, _complete = _guard(_hostvars())
    assert set(central.admitted) | set(interconnect.admitted) == {6641, 16642, 6643, 6644, 6645, 6646, 6647, 6648}


def test_chassis_that_uses_another_port_of_the_southbound() -> None:
    """Its ovn-controller must not lose the Southbound."""
    hostvars = _hostvars()
    hostvars["h1"]["ovn_sb_remotes"] = ["ssl:192.0.2.1:16642", "ssl:[2001:db8::1]:16642"]
    central, _interconnect, _complete = _guard(hostvars)
    assert {port: "h1" in _reach(central, port) for port in central.admitted} == {
        6641: False,
        16642: True,
        6643: False,
        6644: False,
    }


def test_chassis_names_no_network() -> None:
    """Its facts come from a host that may be compromised."""
    hostvars = _hostvars()
    hostvars["h1"]["ansible_facts"]["all_ipv4_addresses"] = ["192.0.2.11", "0.0.0.0/0", "192.0.2.9 } accept", "fe80::1"]
    assert _guard(hostvars)[0].refused == {
        address for host in ("c2", "r1", "v1", "h1", "h2") for address in ADDRESSES[host]
    } - {"198.51.100.11"}


def test_addresses_that_roles_add_are_refused_at_once() -> None:
    hostvars = _hostvars()
    hostvars["h1"] |= {
        "ovn_controller_underlay_addresses": ["198.51.100.21/24"],
        "ovn_bgp_addresses": ["172.16.0.11/24", "fd00::11/64"],
    }
    assert {"198.51.100.21", "172.16.0.11", "fd00::11"} <= _guard(hostvars)[0].refused


def test_listed_address_of_a_chassis() -> None:
    central, _interconnect, _complete = _guard(_hostvars())
    assert [central.refuses(Peer(6641, address)) for address in ADDRESSES["h2"]] == [True, False]


def test_chassis_that_is_a_client() -> None:
    found = guarded_ports(PORTS, {**GROUPS, "ovn_clients": ["h1"]}, _hostvars(), {})
    central = wanted(found["central"], found["refused"])
    assert {port: "h1" in _reach(central, port) for port in central.admitted} == {
        6641: True,
        16642: True,
        6643: False,
        6644: False,
    }


def test_unknown_addresses_close_nothing() -> None:
    """A run with --limit knows one address of a host, or none. It keeps the earlier rules, and adds hosts."""
    complete, _interconnect, _complete = _guard(_hostvars())
    partial, _interconnect, known = _guard(_hostvars(c2="192.0.2.102", h1=""))
    assert not known
    assert not partial.closed
    assert parse(render(extended(Guard({}, set(), set()), partial))).closed == set()
    both = extended(complete, partial)
    assert both.closed == complete.closed
    assert not any(both.refuses(Peer(6643, address)) for address in ("192.0.2.1", "192.0.2.2", "192.0.2.102"))
    assert all(both.refuses(Peer(6641, address)) for address in ADDRESSES["h1"])


def test_newest_rule_of_a_host_counts() -> None:
    """A chassis becomes a client, and a client becomes a chassis."""
    before = Guard({6641: {"192.0.2.8"}}, {"192.0.2.9"}, set())
    after = extended(before, Guard({6641: {"192.0.2.9"}}, {"192.0.2.8"}, set()))
    assert [after.refuses(Peer(6641, address)) for address in ("192.0.2.8", "192.0.2.9")] == [True, False]


def test_file_contains_the_rules() -> None:
    for guard in _guard(_hostvars())[:2]:
        text = render(guard)
        assert render(parse(text)) == text
        assert text.startswith("table inet northbound_ovn\ndelete table inet northbound_ovn\n")
    assert render(wanted([{"port": 6641, "admitted": ["192.0.2.1"], "others": True}], [])) == "", "no host is refused"


def test_connected_hosts() -> None:
    output = """\
0 0 192.0.2.1:6641 192.0.2.11:40000
0 0 [2001:db8::1]:6641 [2001:db8::12]:40001
0 0 [::ffff:192.0.2.1]:6643 [::ffff:192.0.2.2]:40002
0 0 [fe80::1]%eth0:22 [fe80::2]:40003
0 0 192.0.2.1:6643 192.0.2.1:40004
"""
    found = peers(lambda _command: (0, output, ""))
    assert found == {(6641, "192.0.2.11"), (6641, "2001:db8::12"), (6643, "192.0.2.2"), (22, "fe80::2")}


@pytest.mark.parametrize(
    ("port", "admitted", "refused", "message"),
    [
        (0, "192.0.2.1", "192.0.2.2", r"^ports: port 0 must be between"),
        (65536, "192.0.2.1", "192.0.2.2", r"^ports: port 65536 must be between"),
        (6641, "192.0.2.1/24", "192.0.2.2", r"^ports: admitted: 192\.0\.2\.1/24 has host bits set"),
        (6641, "192.0.2.1", "hv1", r"^refused: 'hv1' does not appear"),
    ],
)
def test_invalid_options(port: int, admitted: str, refused: str, message: str) -> None:
    with pytest.raises(InvalidValue, match=message):
        wanted([{"port": port, "admitted": [admitted], "others": True}], [refused])


def test_pods_are_refused_before_their_nodes_have_addresses() -> None:
    groups, hostvars = {**GROUPS, "ovn_kubernetes": ["h1"]}, _hostvars()
    before = guarded_ports(PORTS, groups, hostvars)
    facts = hostvars["h1"]["ansible_facts"]
    facts |= {
        "interfaces": ["k8s0"],
        "k8s0": {"ipv4": {"address": "10.244.0.2"}},
        "all_ipv4_addresses": [*facts["all_ipv4_addresses"], "10.244.0.2"],
    }
    assert guarded_ports(PORTS, groups, hostvars) == before
    assert (
        yaml.safe_load((ROOT / "roles/ovn_kubernetes/defaults/main.yml").read_text())["ovn_kubernetes_pods"]
        in before["refused"]
    )
