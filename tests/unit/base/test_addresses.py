# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The addresses of ports, and addresses with a port number."""

from __future__ import annotations

from ipaddress import ip_interface

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base import addresses as _addresses
from ansible_collections.northbound.ovn.plugins.module_utils._base.addresses import (
    ips_of,
    is_address,
    macs_of,
    parse_entry,
    split_endpoint,
    split_remote,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.ports import addresses
from ovn_chassis.port_settings import Wanted, choose_addresses

MAC = "02:00:00:00:01:ab"


@pytest.mark.parametrize(
    ("entry", "ips"),
    [
        (MAC, []),
        (f"{MAC} 10.1.0.11", ["10.1.0.11"]),
        (f"{MAC} 10.1.0.11/24", ["10.1.0.11"]),
        (f"{MAC} 10.1.0.11/255.255.255.0", ["10.1.0.11"]),
        (f"{MAC} fd00::11/64 10.1.0.11", ["fd00::11", "10.1.0.11"]),
        (f" {MAC.upper()}  FD00:0::0011 ", ["fd00::11"]),
        ("2:0:0:0:1:ab 10.1.0.11", ["10.1.0.11"]),
    ],
)
def test_all_parsers_agree(entry: str, ips: list[str]) -> None:
    """The program for workloads is installed alone, and has a parser of its own."""
    entries = ["unknown", entry]
    assert (macs_of(entries), ips_of(entries)) == ([MAC], ips)
    assert choose_addresses(entries, Wanted()) == (MAC, ips or Wanted().ips)
    assert [(address.mac, address.ip) for address in addresses({"mac": entries})] == [(MAC, ip) for ip in ips or [None]]


@pytest.mark.parametrize(
    ("text", "mac", "ips", "dynamic"),
    [
        ("", None, [], False),
        ("router", None, [], False),
        ("dynamic 10.1.0.11", None, ["10.1.0.11"], True),
        (f"{MAC} dynamic", MAC, [], True),
        ("10.1.0.1/24", None, ["10.1.0.1/24"], False),
        (f"{MAC} 10.1.0.256 10.1.0.1/33 10.1 \0", MAC, [], False),
    ],
)
def test_entry(text: str, mac: str | None, ips: list[str], dynamic: bool) -> None:
    entry = parse_entry(text)
    assert (entry.mac, [ip.interface for ip in entry.ips], entry.dynamic) == (mac, ips, dynamic)


def test_subnets_of_port_security() -> None:
    entry = parse_entry(f"{MAC} 10.1.0.0/24 fd00::/64 10.1.0.11/24 10.1.0.0/32 10.1.0.0")
    assert [ip.is_subnet for ip in entry.ips] == [True, True, False, False, False]


def test_is_address() -> None:
    assert [
        text for text in ("10.1.0.1", "fd00::1", "10.1.0.1/32", "10.1", MAC, "", "^variable") if is_address(text)
    ] == ["10.1.0.1", "fd00::1"]


@pytest.mark.parametrize(
    ("text", "parts"),
    [
        ("192.0.2.1", ("192.0.2.1", "")),
        ("192.0.2.1:80", ("192.0.2.1", "80")),
        ("2001:db8::80", ("2001:db8::80", "")),
        ("[2001:db8::1]", ("2001:db8::1", "")),
        ("[2001:db8::1]:80", ("2001:db8::1", "80")),
        ("^address:^port", ("^address", "^port")),
    ],
)
def test_address_and_port(text: str, parts: tuple[str, str]) -> None:
    assert split_endpoint(text) == split_remote(f"ssl:{text}") == parts


@pytest.mark.parametrize(
    "rest",
    ["", " 10.1.0.11", " 10.1.0.11/24", " ::1", " 1.1.1.1 1.1.1.2", " dynamic", " 10.1.0.300", "  FD00:0::0011 "],
)
@pytest.mark.parametrize("mac", [MAC.upper(), "2:0:0:0:1:ab", "dynamic"])
def test_numbers_agree_with_texts(mac: str, rest: str) -> None:
    found, numbers = _addresses.parse_numbers(mac + rest)
    assert (found, [_addresses.text_of(number) for number in numbers]) == (
        parse_entry(mac + rest).mac,
        ips_of([mac + rest]),
    )


@pytest.mark.parametrize(
    "text", ["10.1.0.11", "10.1.0.11/24", "10.1.0.11/255.255.0.0", "0.0.0.0/0", "FD00::11/64", "::/0", "fd00::1"]
)
def test_subnets(text: str) -> None:
    network = ip_interface(text).network
    assert _addresses.subnet_of(text) == (
        _addresses.number_of(str(network[0])),
        _addresses.number_of(str(network[-1])),
        str(network),
    )
    assert _addresses.subnet_of(f"{network[0]}/129") is None
