# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings that the role ovn_pki rejects before it changes a certificate, and the servers with which it tests
one.
"""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.tls.certificates import pki_endpoints, pki_problems

FACTS = {"all_ipv4_addresses": ["192.0.2.21"], "all_ipv6_addresses": ["2001:db8::21"]}
SETTINGS: dict[str, Any] = {
    "address": "",
    "mode": "authority",
    "ca_host": "c1",
    "ca_host_exists": True,
    "ca_common_name": "OVN CA",
    "ca_days": 3650,
    "common_name": "h1",
    "subject_alt_names": ["DNS:h1", "IP:192.0.2.21"],
    "days": 365,
    "renew_days": 30,
}


@pytest.mark.parametrize("address", ["", "192.0.2.21", "2001:DB8:0::21", "127.0.0.1"])
def test_valid_settings(address: str) -> None:
    assert pki_problems(FACTS, {**SETTINGS, "address": address}) == []


@pytest.mark.parametrize(
    ("settings", "words"),
    [
        (
            {"address": "192.0.2.99"},
            ("ovn_address: no interface", "192.0.2.99 (it has 192.0.2.21, 2001:db8::21)", "Correct the inventory"),
        ),
        ({"address": "192.0.2.300"}, ("ovn_address: '192.0.2.300' is not a valid IP address",)),
        ({"address": "h1.example.net"}, ("ovn_address: h1.example.net is a host name",)),
        ({"address": "192.0.2.21/24"}, ("ovn_address: '192.0.2.21/24'", "without prefix length")),
        ({"ca_host": "c9", "ca_host_exists": False}, ("ovn_pki_ca_host", "'c9'", "ovn_central")),
        ({"common_name": "h" * 65}, ("ovn_pki_common_name", "between 1 and 64")),
        ({"ca_common_name": ""}, ("ovn_pki_ca_common_name", "between 1 and 64")),
        ({"subject_alt_names": ["h1.example.net"]}, ("ovn_pki_subject_alt_names", "'h1.example.net'", "DNS:")),
        ({"subject_alt_names": ["RID:1.2.3"]}, ("ovn_pki_subject_alt_names", "'RID:1.2.3'", "DNS:")),
        ({"subject_alt_names": ["IP:h1"]}, ("ovn_pki_subject_alt_names", "'IP:h1'", "valid IP address")),
        ({"days": 30}, ("ovn_pki_days: 30", "ovn_pki_renew_days (30)")),
        ({"ca_days": 20}, ("ovn_pki_ca_days: 20", "ovn_pki_renew_days (30)")),
    ],
)
def test_error_names_the_wrong_setting(settings: dict[str, Any], words: tuple[str, ...]) -> None:
    (problem,) = pki_problems(FACTS, {**SETTINGS, **settings})
    for word in words:
        assert word in problem


@pytest.mark.parametrize("mode", ["authority", "provided"])
def test_facts_do_not_replace_variables_of_the_inventory(mode: str) -> None:
    """A host could otherwise choose for which name the CA signs."""
    harmless = {"ovn_release": "25.03", "ovn_address": "192.0.2.21", "system_vendor": "x"}
    assert pki_problems({**FACTS, **harmless}, {**SETTINGS, "mode": mode}) == []
    for name in ("ovn_system_id", "ovn_pki_common_name", "inventory_hostname", "__ovn_pki_next"):
        (problem,) = pki_problems({**FACTS, name: "h2"}, {**SETTINGS, "mode": mode})
        assert problem.startswith(f"{name}: the host reports a fact with the name of this variable.")


def test_provided_certificates_need_only_a_valid_address() -> None:
    settings = {**SETTINGS, "mode": "provided", "ca_host_exists": False, "common_name": "", "days": 0}
    assert pki_problems(FACTS, settings) == []
    assert len(pki_problems(FACTS, {**settings, "address": "192.0.2.99"})) == 1


@pytest.mark.parametrize(
    ("groups", "mode", "listen", "raft", "expected"),
    [
        (["ovn_central"], "raft", None, None, ["192.0.2.1:6642", "192.0.2.1:16642", "192.0.2.1:6644"]),
        (
            ["ovn_central"],
            "raft",
            ["2001:db8::1"],
            "192.0.2.9",
            ["[2001:db8::1]:6642", "[2001:db8::1]:16642", "192.0.2.9:6644"],
        ),
        (["ovn_central"], "raft", [], None, ["192.0.2.1:6644"]),
        (
            ["ovn_central", "ovn_sb_relay"],
            "standalone",
            None,
            None,
            ["192.0.2.1:6642", "192.0.2.1:16642", "192.0.2.1:6652"],
        ),
        (["ovn_central"], "active-backup", None, None, []),
        (["ovn_chassis"], "raft", None, None, []),
    ],
)
def test_endpoints(
    groups: list[str], mode: str, listen: list[str] | None, raft: str | None, expected: list[str]
) -> None:
    """A host without servers needs no address."""
    hostvars = {"h1": {"group_names": groups, "ovn_address": "192.0.2.1" if expected else ""}}
    servers = [{"ports": [6642, 16642], "raft_port": 6644}]
    assert pki_endpoints("h1", hostvars, servers, mode, listen, raft) == [f"ssl:{one}" for one in expected]
