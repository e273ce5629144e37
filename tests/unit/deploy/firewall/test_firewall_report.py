# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules that the role ovn_firewall selects for a host, and its notes."""

from __future__ import annotations

from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.firewall.host_rules import host_rules
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.firewall.report import (
    filter_extension_report,
    firewall_report,
)

SKIPPED = {"changed": False, "skipped": True}
LISTED = {"clients": ["192.0.2.0/28"], "sites": []}


def notes(unknown: tuple[str, ...] = (), **results: dict[str, Any]) -> str:
    reported = {name: {"c1": results.get(name, SKIPPED)} for name in ("firewalls", "guards")}
    return "\n".join(firewall_report(["c1"], unknown=unknown, listed=LISTED, **reported)["notes"])


def test_skipped_steps_have_no_notes() -> None:
    assert not notes()
    assert not notes(firewalls={}, guards={})


def test_closed_ports() -> None:
    found = {"firewall": "ufw", "closed": ["6641/tcp from 192.0.2.1"]}
    assert "ufw is active on c1 and blocks 6641/tcp from 192.0.2.1." in notes(firewalls={**found, "changed": False})
    assert not notes(firewalls={**found, "changed": True})
    assert "not opened for h1, h2," in notes(unknown=("h1", "h2"))


def test_changed_guard() -> None:
    guard = {"changed": True, "ports": [6641, 6643], "closed": [6643], "added": ["192.0.2.1"], "removed": ["192.0.2.2"]}
    assert notes(guards={**guard, "refused": ["192.0.2.1 at 6641"]}).startswith(
        "c1 admits only listed hosts to the ports 6643. c1 refuses only the chassis at the ports 6641. New addresses: "
        "192.0.2.1. No longer refused: 192.0.2.2. This ends the connections of 192.0.2.1 at 6641. If another"
    )
    assert not notes(guards={**guard, "ports": []})


def test_connected_clients_are_named_with_the_line_to_add() -> None:
    spared = [{"port": 6641, "address": "192.0.2.99"}, {"port": 16642, "address": "192.0.2.99"}]
    [warning] = firewall_report(["c1", "c2"], {"c1": {"spared": spared}, "c2": {"spared": spared}}, LISTED)["warnings"]
    assert warning.text.endswith('ovn_firewall_clients: ["192.0.2.0/28", "192.0.2.99"]')


def test_rules_of_a_host() -> None:
    rules = {"central": [{"port": 6641}], "relay": [{"port": 6652}], "chassis": [{"port": 6081}], "unknown": ["h2"]}
    assert host_rules(rules, ["ovn_chassis", "ovn_central", "ovn_clients"]) == [{"port": 6641}, {"port": 6081}]
    assert [rule["port"] for rule in host_rules(rules, [], ["192.0.2.1"])] == [179, 3784]
    assert [rule["port"] for rule in host_rules(rules, [], ["192.0.2.1"], {"red": {}})] == [179, 3784, 4789]


def test_access_that_the_other_roles_leave() -> None:
    [kept] = firewall_report(["c1"], {"c1": {"kept": ["192.0.2.1"]}}, LISTED)["warnings"]
    assert kept.text.startswith("c1: still admits 192.0.2.1")


def test_hosts_that_could_not_block_a_chassis() -> None:
    results = [
        {"item": "c1", "changed": True},
        {"item": "c2", "unreachable": True},
        {"item": "c3", "failed": True, "msg": "Missing sudo password"},
    ]
    tolerant = filter_extension_report(results, tolerates_errors=True)
    assert ([warning.object for warning in tolerant["warnings"]], tolerant["refusals"]) == (["c2", "c3"], [])
    assert filter_extension_report(results, tolerates_errors=False)["refusals"] == ["c3: Missing sudo password"]
