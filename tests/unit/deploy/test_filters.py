# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filters that return addresses for the roles."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import host_addresses, remotes


@pytest.mark.parametrize(
    ("addresses", "options", "expected"),
    [
        (["192.0.2.1", "2001:db8::1"], {}, ["ssl:192.0.2.1:6641", "ssl:[2001:db8::1]:6641"]),
        (["[2001:DB8:0::1]"], {}, ["ssl:[2001:db8::1]:6641"]),
        (["192.0.2.1"], {"tls": False}, ["tcp:192.0.2.1:6641"]),
        (["2001:db8::1"], {"passive": True}, ["pssl:6641:[2001:db8::1]"]),
        (["192.0.2.1"], {"passive": True, "tls": False}, ["ptcp:6641:192.0.2.1"]),
        (["c1.example.net", "c2"], {}, ["ssl:c1.example.net:6641", "ssl:c2:6641"]),
        ([], {}, []),
        (
            ["192.0.2.1", "192.0.2.2"],
            {"port": [1, 2]},
            ["ssl:192.0.2.1:1", "ssl:192.0.2.2:1", "ssl:192.0.2.1:2", "ssl:192.0.2.2:2"],
        ),
    ],
)
def test_remotes(addresses: list[str], options: dict[str, Any], expected: list[str]) -> None:
    assert remotes(addresses, **{"port": 6641, **options}) == expected


@pytest.mark.parametrize(
    "addresses", ["192.0.2.1", ["192.0.2.300"], ["192.0.2.0/24"], ["c1,c2"], [""], ["192.0.2.1:6641"], [None]]
)
def test_invalid_addresses(addresses: Any) -> None:
    with pytest.raises(InvalidValue, match=r"northbound\.ovn\.internal_remotes"):
        remotes(addresses, 6641)


def test_listener_needs_an_address() -> None:
    with pytest.raises(InvalidValue, match="'c1' is not a valid IPv4 or IPv6 address"):
        remotes(["c1"], 6641, passive=True)


def test_host_addresses() -> None:
    hostvars = {
        "said": {"ovn_address": "192.0.2.1", "ansible_facts": {"default_ipv4": {"address": "198.51.100.1"}}},
        "four": {
            "ansible_facts": {"default_ipv4": {"address": "192.0.2.2"}, "default_ipv6": {"address": "2001:db8::2"}}
        },
        "six": {"ansible_facts": {"default_ipv4": {}, "default_ipv6": {"address": "2001:db8::3"}}},
    }
    assert host_addresses(list(hostvars), hostvars) == ["192.0.2.1", "192.0.2.2", "2001:db8::3"]


@pytest.mark.parametrize(
    "hostvars",
    [
        {"c1": {}},
        {"c1": {"ansible_facts": {}}},
        {"c1": {"ansible_facts": {"default_ipv4": {"address": "::1 --x=y"}}}},
        {},
    ],
)
def test_host_without_an_address(hostvars: dict[str, Any]) -> None:
    with pytest.raises(InvalidValue, match="c1"):
        host_addresses(["c1"], hostvars)
