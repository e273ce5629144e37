# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logical switches whose IP addresses EVPN announces."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.releases import older
from ansible_collections.northbound.ovn.tests.support.runner import warning_texts
from ansible_collections.northbound.ovn.tests.support.steps import Bench

pytestmark = pytest.mark.also_on_sid

DEVICES = {f"dynamic-routing-{name}-ifname": f"{name}-10" for name in ("bridge", "vxlan", "advertise")}
WORDS = ('switch "web"', '"web-1"', "ovn-northd would crash", "MAC and IP address")


def test_ports_without_a_fixed_address(bench: Bench) -> None:
    """ovn-northd 26.03 crashes because of such a port, whichever part comes last.

    Earlier releases do not announce IP addresses.
    """
    config = {"dynamic-routing-vni": "10", "dynamic-routing-redistribute": "ip,fdb", **DEVICES}
    announcing = {"name": "web", "other_config": config}
    bench.both("ls-add web -- lsp-add web web-1")
    if older("OVN_Northbound", "26.03", bench.db.schema["version"]):
        bench.both(
            "set Logical_Switch web other_config:dynamic-routing-vni=10 other_config:dynamic-routing-redistribute=ip"
        )
        bench.module("logical_switch_port", {"switch": "web", "name": "web-2", "addresses": ["unknown"]})
        return
    bench.refused("logical_switch", announcing, *WORDS, code="conflict")
    bench.refused("topology", {"document": {"logical_switches": [announcing]}}, *WORDS, code="conflict")
    row = {
        "database": "OVN_Northbound",
        "table": "Logical_Switch",
        "where": {"name": "web"},
        "columns": {"other_config": config},
    }
    bench.refused("row", row, *WORDS, code="conflict")
    bench.module("logical_switch", {"name": "web", "other_config": {**config, "dynamic-routing-redistribute": "fdb"}})
    fixed = {"switch": "web", "name": "web-1", "addresses": ["02:00:00:00:01:11 10.0.0.11"]}
    bench.module("logical_switch_port", fixed)
    bench.module("logical_switch", announcing)
    for addresses in ([], ["unknown"], ["dynamic"], ["unknown", "dynamic"]):
        bench.refused("logical_switch_port", {**fixed, "addresses": addresses}, *WORDS, code="conflict")
        bench.refused(
            "logical_switch_port",
            {"switch": "web", "name": "web-2", "addresses": addresses},
            '"web-2"',
            "would crash",
            code="conflict",
        )
    bench.module(
        "logical_switch_port",
        {"switch": "web", "name": "web-2", "addresses": ["unknown", "02:00:00:00:01:12 10.0.0.12"]},
    )


def test_stateful_rules(bench: Bench) -> None:
    """ovn-controller before 26.03.2 drops packets to the fabric in switches with such a rule, whichever part comes
    last.
    """
    bench.both(
        "ls-add web -- lsp-add web web-1 -- lsp-set-addresses web-1 '02:00:00:00:01:11 10.0.0.11'",
        "ls-add db",
        "pg-add servers web-1",
    )
    rule = {"direction": "to-lport", "priority": 1, "match": "ip4", "action": "allow-related"}
    connected = {
        "name": "web",
        "other_config": {"dynamic-routing-vni": "10", "dynamic-routing-redistribute": "fdb", **DEVICES},
    }
    if older("OVN_Northbound", "26.03", bench.db.schema["version"]):
        assert not warning_texts(bench.module("acl", {"switch": "web", **rule}, warnings=True))
        return
    for release, told in (("26.03.1-21.8.0", True), ("26.03.2-21.8.0", False)):
        bench.both(f"set NB_Global . options:northd_internal_version={release}")
        bench.module("logical_switch", connected)
        for parent in ({"switch": "web"}, {"port_group": "servers"}):
            texts = warning_texts(bench.module("acl", {**parent, **rule}, warnings=True))
            assert ["allow-related" in text and 'switch "web"' in text for text in texts] == [True] * told
            bench.module("acl", {**parent, **rule, "state": "absent"})
        assert not warning_texts(bench.module("acl", {"switch": "db", **rule}, warnings=True))
        bench.module("acl", {"switch": "web", **rule, "action": "allow-stateless"})
        bench.module("acl", {"switch": "web", **rule, "action": "allow-stateless", "state": "absent"})
        bench.module("logical_switch", {"name": "web", "other_config": {}})
        bench.module("acl", {"switch": "web", **rule})
        assert len(warning_texts(bench.module("logical_switch", connected, warnings=True))) == told
        bench.module("acl", {"switch": "web", **rule, "state": "absent"})
        bench.module("logical_switch", {"name": "web", "other_config": {}})
