# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes that the preview must list although similar packets arrived before."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import team
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

pytestmark = pytest.mark.slow


def preview(before: dict[str, Any], after: dict[str, Any]) -> dict[str, Any]:
    return run_module("topology_preview", {"base_document": before, "document": after}, warnings=True)


def test_swap_of_floating_ips(monkeypatch: pytest.MonkeyPatch) -> None:
    install("25.03", monkeypatch)  # older releases also let packets from UDP port 53 pass

    def shop(blue: str, green: str) -> dict[str, Any]:
        workloads = {
            "blue": {"floating_ip": blue, "groups": ["web"]},
            "green": {"floating_ip": green, "groups": ["web"]},
        }
        rules = [{"direction": "ingress", "protocol": "tcp", "ports": [443]}]
        return team("shop", workloads=workloads, security_groups={"web": rules})

    result = preview(shop("192.0.2.20", "192.0.2.21"), shop("192.0.2.21", "192.0.2.20"))
    assert not result["unknown"], result["summary"]
    for kind in ("opened", "closed"):
        assert [(row["from"], row["ports"]) for row in result[kind]] == [(["internet"], ["443"])]


def test_rule_behind_an_exemption_for_health_checks() -> None:
    def vlan(*matches: str) -> dict[str, Any]:
        ports = [
            {"name": "vm", "addresses": ["02:00:00:00:00:01 10.1.0.5"]},
            {"name": "lan", "type": "localnet", "addresses": ["unknown"], "options": {"network_name": "lan"}},
        ]
        acls = [{"direction": "from-lport", "priority": 1, "match": 'inport == "vm" && ip', "action": "drop"}]
        for match in ("eth.dst == $svc_monitor_mac", *matches):
            acls.append({"direction": "from-lport", "priority": 2, "match": match, "action": "allow"})
        return {"logical_switches": [{"name": "vlan", "ports": ports, "acls": acls}]}

    result = preview(vlan(), vlan("udp.dst == 123"))
    assert [(row["from"], row["protocol"], row["ports"]) for row in result["opened"]] == [(["vm"], "udp", ["123"])]
