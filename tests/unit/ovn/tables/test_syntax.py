# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Canonical forms of values: equal values have the same form."""

from __future__ import annotations

import ipaddress
from collections.abc import Callable

import netaddr
import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables import (
    backends,
    dhcp_values,
    keys,
    router_keys,
    switch_keys,
    syntax,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.forms import (
    Check,
    ListOf,
    Number,
    Words,
    formed,
)
from ansible_collections.northbound.ovn.tests.support.generators.options import valid
from ansible_collections.northbound.ovn.tests.support.project.declarations import entities
from hypothesis import example, given, settings
from hypothesis import strategies as st


def _checks() -> dict[str, Check]:
    """Return the checks of all columns and keys, by the first place that has each."""
    found: dict[Check, str] = {}
    for entity in entities():
        for column in entity.columns:
            found.setdefault(column.check or str, f"{entity.table}.{column.option}")
            found.setdefault(column.key_check or str, f"keys of {entity.table}.{column.option}")
            for name, key in column.keys.items():
                found.setdefault(key.check or str, f"{entity.table}.{column.option}:{name}")
    return {place: check for check, place in found.items()}


CHECKS = _checks()
ADDRESSES = st.one_of(st.ip_addresses().map(str), st.ip_addresses(v=6).map(lambda ip: ip.exploded.upper()))
MACS = st.binary(min_size=6, max_size=6).map(lambda octets: ":".join(f"{octet:02X}" for octet in octets))
PREFIXES = st.builds("{}/{}".format, ADDRESSES, st.integers(0, 33))
PORTS = st.builds("{}:{}".format, ADDRESSES.map(lambda ip: f"[{ip}]" if ":" in ip else ip), st.integers(-1, 70000))
FIXED = ["dynamic", "unknown", "router", "discard", "true", "", "^vip", "1-2"]
WORDS = st.one_of(
    ADDRESSES,
    MACS,
    PREFIXES,
    PORTS,
    st.sampled_from(["dynamic", "unknown", "router", "discard", "true", "", "^vip", "1-2"]),
    st.text(max_size=8),
)


@settings(max_examples=500)
@given(text=st.lists(WORDS, max_size=4).map(" ".join) | st.lists(WORDS, max_size=3).map(",".join) | WORDS)
@example(text="::ffff:1.2.3.4")
@example(text="0:0::0/0")
@example(text="\u0663")
def test_canonical_form_is_stable(text: str) -> None:
    """A canonical text remains as it is, and OVN reads it."""
    for place, check in CHECKS.items():
        try:
            canonical = check(text)
        except ValueError:
            continue
        assert check(canonical) == canonical, place
        assert formed(check, canonical, stored=True) == canonical, place


@settings(max_examples=8)
@given(data=st.data())
def test_random_values_are_valid(data: st.DataObject) -> None:
    for place, check in CHECKS.items():
        text = data.draw(valid(check), label=place)
        assert formed(check, check(text), stored=True) == check(text), place


@pytest.mark.parametrize(
    ("function", "text", "canonical"),
    [
        (syntax.mac, "0A:0b:00:00:0C:0d", "0a:0b:00:00:0c:0d"),
        (syntax.ip, "2001:DB8:0:0::1", "2001:db8::1"),
        (syntax.ip, "::ffff:1.2.3.4", "::ffff:1.2.3.4"),
        (syntax.ip, "::FFFF:102:304", "::ffff:1.2.3.4"),
        (syntax.prefix, "10.1.2.3/8", "10.0.0.0/8"),
        (syntax.prefix, "10.1.2.3/32", "10.1.2.3"),
        (syntax.prefix, "2001:db8::1/128", "2001:db8::1"),
        (syntax.prefix, "0.0.0.0/0", "0.0.0.0/0"),
        (syntax.prefix, "::/0", "::/0"),
        (syntax.cidr, "10.1.2.3/32", "10.1.2.3/32"),
        (syntax.interface, "10.1.2.3/8", "10.1.2.3/8"),
        (syntax.interface, "FE80::1/64", "fe80::1/64"),
        (
            syntax.port_addresses,
            " 0A:00:00:00:00:01  10.0.0.1   2001:DB8::1 ",
            "0a:00:00:00:00:01 10.0.0.1 2001:db8::1",
        ),
        (syntax.port_addresses, "dynamic 10.0.0.1 2001:DB8::1", "dynamic 10.0.0.1 2001:db8::1"),
        (syntax.port_addresses, "0A:00:00:00:00:01 dynamic", "0a:00:00:00:00:01 dynamic"),
        (syntax.port_security, "0A:00:00:00:00:01 10.0.0.1/24", "0a:00:00:00:00:01 10.0.0.1/24"),
        (syntax.set_address, "0A:00:00:00:00:01", "0a:00:00:00:00:01"),
        (syntax.set_address, "10.9.9.9/8", "10.0.0.0/8"),
        (syntax.nexthop, "192.0.2.1/32", "192.0.2.1"),
        (syntax.nexthop, "discard", "discard"),
        (backends.vip, "[2001:DB8::1]:080", "[2001:db8::1]:80"),
        (backends.vip, "2001:DB8::1", "2001:db8::1"),
        (backends.vip, "10.0.0.1:8080", "10.0.0.1:8080"),
        (backends.backends, "10.0.0.2:80 , 10.0.0.1:80", "10.0.0.2:80,10.0.0.1:80"),
        (backends.backends, "", ""),
        (syntax.port_range, "0080-0090", "80-90"),
        (syntax.port_range, "80-80", "80"),
        (syntax.boolean, "TRUE", "true"),
        (syntax.mac, "0A-0b-00-00-0C-0d", "0a:0b:00:00:0c:0d"),
        (syntax.port_addresses, "02-00-00-00-00-01 10.0.0.1/24", "02:00:00:00:00:01 10.0.0.1/24"),
        (syntax.port_addresses, "dynamic 2001:db8::1 10.1.0.77", "dynamic 10.1.0.77 2001:db8::1"),
        (syntax.set_address, "10.0.5.7/255.0.255.0", "10.0.5.0/255.0.255.0"),
        (syntax.set_address, "10.0.5.7/255.255.0.0", "10.0.0.0/16"),
        (syntax.set_address, "10.0.5.7/0.0.0.255", "0.0.0.7/0.0.0.255"),
        (syntax.prefix, "10.0.5.7/255.255.0.0", "10.0.0.0/16"),
        (syntax.mac_prefix, "0A-b-0c", "0a:0b:0c"),
        (backends.port_mapping, "web-1:10.1.0.2", "web-1:10.1.0.2"),
        (backends.port_mapping, "web-1:2001:DB8::2", "web-1:[2001:db8::2]"),
        (backends.port_mapping, "web-1:10.1.0.2:az2", "web-1:10.1.0.2:az2"),
        (backends.port_mapping, "web-1:[2001:db8::2]:az2", "web-1:[2001:db8::2]:az2"),
        (backends.port_mapping, "web-1", "web-1"),
        (dhcp_values.addresses, "8.8.8.8, 8.8.4.4", "{8.8.8.8, 8.8.4.4}"),
        (dhcp_values.addresses, "{8.8.8.8 8.8.4.4}", "{8.8.8.8, 8.8.4.4}"),
        (dhcp_values.addresses, "{8.8.8.8}", "8.8.8.8"),
        (dhcp_values.addresses, "^resolver", "^resolver"),
        (dhcp_values.routes, "10.2.0.5/16 10.1.0.1", "{10.2.0.0/16,10.1.0.1}"),
        (dhcp_values.string, "example.org", '"example.org"'),
        (dhcp_values.string, '"example.org"', '"example.org"'),
        (dhcp_values.domains, "a.example, b.example", '"a.example,b.example"'),
        (dhcp_values.seconds, "3600.0", "3600"),
        (keys.two_addresses, "10.1.0.1,2001:DB8::1", "10.1.0.1 2001:db8::1"),
        (switch_keys.subnet, "10.1.0.9/24", "10.1.0.0/24"),
        (switch_keys.ipv6_prefix, "2001:DB8::/64", "2001:db8::"),
        (router_keys.age, "10.1.0.0/16:060", "10.1.0.0/16:60"),
        (Number(1, 9), "07.0", "7"),
        (Words("HIGH", "LOW"), "high", "HIGH"),
        (ListOf(Words("nat", "lb")), "nat, LB", "nat,lb"),
        (ListOf(syntax.ipv4, " "), "10.1.0.1,  10.1.0.2", "10.1.0.1 10.1.0.2"),
        (syntax.expression, " ip4 && tcp ", "ip4 && tcp"),
    ],
)
def test_canonical(function: Callable[[str], str], text: str, canonical: str) -> None:
    assert function(text) == canonical


@pytest.mark.parametrize(
    ("function", "text"),
    [
        (syntax.mac, "02:00:00:00:00"),
        (syntax.mac, "02:00:00:00:00:1g"),
        (syntax.mac, "\u06602:00:00:00:00:01"),
        (syntax.ip, "10.0.1"),
        (syntax.ip, "010.0.0.1"),
        (syntax.ip, "0x0a.0.0.1"),
        (syntax.ip, "10.0.0.1 "),
        (syntax.ip, "fe80::1%eth0"),
        (syntax.prefix, "10.0.0.0/33"),
        (syntax.prefix, "10.0.0.0/-1"),
        (syntax.prefix, "10.0.0.0/8/8"),
        (syntax.prefix, "10.0.0.0/"),
        (syntax.port_addresses, ""),
        (syntax.port_addresses, "02:00:00:00:00:01 dynamic 10.0.0.1"),
        (syntax.port_addresses, "unknown unknown"),
        (syntax.port_security, "10.0.0.1"),
        (backends.vip, "10.0.0.1:\u0663"),
        (syntax.port_range, "\u0663"),
        (syntax.port_range, "1-2-3"),
        (syntax.set_name, "größe"),
        (syntax.set_name, "a-b"),
        (syntax.prefix, "10.0.0.0/0.0.0.255"),
        (syntax.port_addresses, "dynamic 10.0.0.1 10.0.0.2"),
        (backends.port_mapping, ":10.1.0.2"),
        (backends.port_mapping, "web-1:"),
        (dhcp_values.addresses, "{<nil>}"),
        (dhcp_values.addresses, "{8.8.8.8"),
        (dhcp_values.addresses, "{}"),
        (dhcp_values.addresses, "8.8.8.8, 2001:db8::1"),
        (dhcp_values.routes, "10.2.0.0/16"),
        (dhcp_values.string, "{<nil>}"),
        (dhcp_values.string, '"example.org'),
        (dhcp_values.seconds, "1h"),
        (dhcp_values.mtu, "big"),
        (dhcp_values.mtu, "67"),
        (switch_keys.subnet, "2001:db8::/64"),
        (switch_keys.ipv6_prefix, "2001:db8::/48"),
        (Number(1, 32767), "40000"),
        (Number(1, 32767), "1.5"),
        (Number(1, 32767), "True"),
        (Words("HIGH", "LOW"), "highest"),
    ],
)
def test_invalid_values(function: Callable[[str], str], text: str) -> None:
    with pytest.raises(ValueError, match=r"."):
        function(text)


@given(st.ip_addresses(v=6))
def test_equal_addresses_have_one_form(address: ipaddress.IPv6Address) -> None:
    assert syntax.ip(address.exploded) == syntax.ip(address.compressed.upper()) == syntax.ip(str(address))


@pytest.mark.parametrize(
    ("check", "text"),
    [
        (backends.backends, "10.1.0.11:80, 10.1.0.12:80"),
        (backends.mapped_address, "2001:db8::b"),
        (backends.port_mapping, "web-1:2001:db8::2"),
        (syntax.port_range, "8000-8000"),
        (syntax.port_range, "0080"),
        (syntax.mac, "02-00-00-00-00-01"),
        (syntax.mac, "2:0:0:0:0:1"),
        (syntax.port_addresses, " unknown"),
        (syntax.port_addresses, "dynamic 2001:db8::1 10.1.0.77"),
        (dhcp_values.addresses, "8.8.8.8, 8.8.4.4"),
        (dhcp_values.string, "example.org"),
        (dhcp_values.flag, "true"),
        (ListOf(Words("nat", "lb")), "nat, lb"),
        (Number(0, 9), "7.0"),
    ],
)
def test_stored_texts_that_ovn_does_not_read(check: Check, text: str) -> None:
    """A task replaces them: they are not equal to the canonical form of the same text from a user."""
    try:
        stored = formed(check, text, stored=True)
    except ValueError:
        return
    assert stored != check(text)


@given(st.ip_addresses(v=4))
def test_ipv4_prefixes_are_those_of_netaddr(address: ipaddress.IPv4Address) -> None:
    for length in range(33):
        text = f"{address}/{length}"
        network = netaddr.IPNetwork(text)
        assert syntax.interface(text) == str(network)
        assert syntax.cidr(text) == str(network.cidr)
        assert syntax.prefix(text) == str(network.ip if length == 32 else network.cidr)
