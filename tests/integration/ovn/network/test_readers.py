# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All readers use the names that the user wrote and the same words for a rule, whatever the network is called."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.network.names import InternalGroup, RowNames
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module, warning_texts
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("name", ["my-shop", "1shop"])]
RELEASE = list(suites())[-1]
GENERATED = re.compile(r"shop_|inport|outport")
SSH = {"direction": "ingress", "protocol": 6, "ports": [23, 22], "from": {"subnet": "b"}}
SSH_TEXT = "tcp 22, 23 from subnet b (10.2.0.0/24)"
DENY = {"direction": "egress", "action": "drop", "protocol": "6", "ports": "443,80", "to": "10.2.0.9/32"}
DENY_TEXT = "tcp 80, 443 to 10.2.0.9"


def definition(name: str, *rules: dict[str, Any]) -> dict[str, Any]:
    return {
        "name": name,
        "subnets": {"a": {"cidr": "10.1.0.0/24"}, "b": {"cidr": "10.2.0.0/24", "outside": "none"}},
        "workloads": {
            "web-1": {"subnet": "a", "groups": ["my-web"]},
            "db-1": {"subnet": "a", "groups": ["db"]},
            "other": {"subnet": "a"},
            "admin": {"subnet": "b", "address": "10.2.0.9"},
        },
        "security_groups": {"my-web": list(rules), "db": list(rules)},
    }


@pytest.fixture(autouse=True)
def _programs(monkeypatch: pytest.MonkeyPatch) -> None:
    install(RELEASE, monkeypatch)


@pytest.fixture(name="site")
def _site(directory: Path) -> Iterator[Site]:
    site = Site(directory, RELEASE)
    mapping = "external_ids:ovn-bridge-mappings=public:br-ex"
    site.add("hv1").ovs.ctl("add-br", "br-ex", "--", "set", "Open_vSwitch", ".", mapping)
    site.settle("hv")
    yield site
    site.stop()


def test_running_site(site: Site, name: str) -> None:
    networks = Networks(site.nb, site.sb)
    exception = {"direction": "egress", "protocol": "tcp", "ports": [25], "except": "10.2.0.80"}
    options = {**definition(name, SSH, DENY, exception), "uplink": UPLINK, "backup": True}
    options["load_balancers"] = {
        "mail": {"port": 25, "subnet": "b", "address": "10.2.0.80", "to": {"workloads": "admin"}, "health_check": False}
    }
    changes = networks.apply(options)["changes"]
    assert {f"+ group my-web: allows {SSH_TEXT}", f"+ group my-web: drops {DENY_TEXT}"} <= set(changes)
    for port in options["workloads"]:
        site.plug("hv1", port)
        site.until(port, "up", True)
    site.settle("hv")

    holders = {holder["name"]: holder for holder in run_module("network_info", networks.remotes)["acls"]}
    assert {SSH_TEXT, DENY_TEXT} < {rule["text"] for rule in holders["my-web"]["rules"]}
    assert holders["my-web"]["written_rules"][0]["text"] == DENY_TEXT
    assert {title for title, holder in holders.items() if not holder["purpose"]} == {"db", "my-web"}

    def explain(sender: str, to: str, port: int, protocol: str = "tcp") -> str:
        question = {"from": f"{name}/{sender}", "to": to, "protocol": protocol, "destination_port": port}
        result = run_module("path_info", {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, **question})
        cause = result["cause"] or {}
        text = " ".join([*result["fine"], cause.get("text", ""), cause.get("remedy", "")])
        assert not GENERATED.search(text), text
        return text

    assert f'rule "{SSH_TEXT}" of group {name}/my-web allows it' in explain("admin", "web-1", 22)
    assert DENY_TEXT in explain("web-1", "admin", 80)
    assert f"security_groups.db in the {name} network" in explain("other", "db-1", 22)
    assert "excepts this load balancer" in explain("web-1", "10.2.0.80", 25)
    assert f"DNS query filter of network {name}" in explain("web-1", "192.0.2.53", 53, "udp")
    assert "outside key" in explain("admin", "192.0.2.200", 80)

    loss, _backup = warning_texts(networks.apply({**options, **definition(name, SSH, exception)}))
    assert f"group my-web: drops {DENY_TEXT}" in loss
    restored = " ".join(networks.undo(name)["changes"])
    assert DENY_TEXT in restored
    assert not GENERATED.search(restored), restored


@pytest.mark.nightly
def test_preview(name: str) -> None:
    change = {"base_document": definition(name), "document": definition(name, SSH), "fail_on": ["opened"]}

    def preview(*receivers: str, fails: str = "") -> str:
        task = {**change, "expected": [{"from": "admin", "to": receivers}]}
        return str(run_module("topology_preview", task, fails=fails)["summary"])

    summary = preview("web-1", "db-1")
    assert SSH_TEXT in summary
    assert not GENERATED.search(summary), summary
    assert preview(RowNames(name).internal_group(InternalGroup.NAME_LOOKUPS)) == summary
    assert preview("web-1", fails=UNMET) == summary
