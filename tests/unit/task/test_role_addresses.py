# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Roles refuse a host name only where they need an IP address."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.databases import raft_addresses
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.firewall.rules import firewall_rules
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.role_checks import role_checks
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.play import Play

NAME = "c1.example.net"
GROUPS = {"ovn_central": ["c1"], "ovn_sb_relay": ["c1"]}


def refusals(role: str, settings: dict[str, Any]) -> list[str]:
    return list(role_checks(Play("c1", ["c1"], ["c1"], GROUPS, "linear", settings, settings), role)["refusals"])


@pytest.mark.parametrize(
    ("role", "settings", "variable"),
    [
        ("ovn_databases", {"ovn_address": NAME, "ovn_databases_listen_addresses": [NAME]}, "ovn_address"),
        (
            "ovn_databases",
            {"ovn_databases_address": NAME, "ovn_databases_listen_addresses": [NAME]},
            "ovn_databases_address",
        ),
        ("ovn_databases", {"ovn_databases_listen_addresses": ["::1", NAME]}, "ovn_databases_listen_addresses"),
        (
            "ovn_databases",
            {"ovn_databases_mode": "active-backup", "ovn_databases_virtual_address": NAME},
            "ovn_databases_virtual_address",
        ),
        ("ovn_databases", {"ovn_firewall_clients": [NAME]}, "ovn_firewall_clients"),
        ("ovn_relay", {"ovn_address": NAME, "ovn_relay_address": NAME}, "ovn_address"),
        ("ovn_relay", {"ovn_relay_address": NAME}, "ovn_relay_address"),
        ("ovn_firewall", {"ovn_firewall_chassis": ["192.0.2.0/24", NAME]}, "ovn_firewall_chassis"),
    ],
)
def test_refused(role: str, settings: dict[str, Any], variable: str) -> None:
    (message,) = refusals(role, settings)
    assert message.startswith(f"{variable}: {NAME} is a host name, but the role needs an IP address")


@pytest.mark.parametrize(
    ("role", "settings"),
    [
        ("ovn_databases", {"ovn_databases_address": NAME, "ovn_databases_listen_addresses": ["[2001:db8::1]"]}),
        ("ovn_databases", {"ovn_databases_virtual_address": NAME}),
        ("ovn_databases", {"ovn_firewall_clients": [NAME], "ovn_firewall_refuse": "nobody"}),
        ("ovn_databases", {"ovn_address": NAME, "ovn_databases_state": "absent"}),
        ("ovn_relay", {"ovn_address": NAME, "ovn_relay_address": "192.0.2.1"}),
        ("ovn_relay", {"ovn_relay_sb_remotes": [f"ssl:{NAME}:16642"]}),
        ("ovn_northd", {"ovn_nb_remotes": [f"ssl:{NAME}:6641"]}),
        ("ovn_controller", {"ovn_address": NAME, "ovn_controller_encap_interface": "eth1"}),
    ],
)
def test_accepted(role: str, settings: dict[str, Any]) -> None:
    assert refusals(role, settings) == []


def test_name_of_another_host() -> None:
    hostvars = {"c1": {"ovn_address": NAME}, "c2": {"ovn_address": "192.0.2.2"}}
    with pytest.raises(InvalidValue, match=f"ovn_address of c1: {NAME} is a host name"):
        raft_addresses([{"name": "OVN_Northbound", "raft_port": 6643}], ["c2", "c1"], hostvars, tls=True)
    with pytest.raises(InvalidValue, match=f"ovn_address of c1: {NAME} is a host name"):
        firewall_rules([], {"ovn_central": ["c2", "c1"]}, hostvars)
