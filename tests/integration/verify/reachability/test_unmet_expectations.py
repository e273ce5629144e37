# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A failed expectation names rules as the user has written them, and no flow table."""

from __future__ import annotations

import re
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

pytestmark = pytest.mark.slow


def acl(name: str, priority: int, terms: str, action: str = "allow-related") -> dict[str, Any]:
    match = f"outport == @raw && {terms}"
    return {"name": name, "direction": "to-lport", "priority": priority, "match": match, "action": action}


def expect(what: str, sender: str, to: str, port: int) -> dict[str, Any]:
    ends = {"from": {"workloads": [sender]}, "to": {"addresses" if "." in to else "workloads": [to]}}
    return {"expect": what, **ends, "protocol": "tcp", "destination_ports": [port]}


ACLS = [
    acl("others", 900, "ip", "drop"),
    acl("low", 800, "tcp.dst == 25"),
    acl("range", 1000, "8000 <= tcp.dst <= 8080 && !(ip4.src == 10.1.0.0/24)"),
]
SHOP = {
    "name": "shop",
    "subnets": {"main": {"cidr": "10.1.0.0/24"}},
    "workloads": {"web-1": {"groups": ["web"]}, "db-1": {"groups": ["db"]}, "job": {}, "old": {}},
    "security_groups": {
        "web": [{"direction": "ingress", "protocol": "tcp", "ports": [80]}, {"direction": "egress"}],
        "db": [
            {"direction": "ingress", "protocol": "icmp", "from": {"group": "web"}},
            {"direction": "ingress", "protocol": "tcp", "ports": [5433], "from": {"group": "web"}},
        ],
    },
    "document": {"port_groups": [{"name": "raw", "ports": ["old"], "acls": ACLS}]},
}
RULE = 'rule "tcp 5433 from group web" of group shop/db'
ENDINGS = {
    f"No rule of db-1's security groups (db) allows tcp 5432 from web-1. The {RULE} comes nearest, "
    "but it is not for tcp 5432.": expect("allow", "web-1", "db-1", 5432),
    f"The {RULE} comes nearest, but job is not among its sources.": expect("allow", "job", "db-1", 5433),
    "but db-1 is not in the group web.": expect("allow", "job", "db-1", 80),
    "No rule of db-1's security groups (db) allows tcp 22 to job.": expect("allow", "db-1", "job", 22),
    "low of raw comes nearest, but its priority or tier puts it after the drop.": expect("allow", "job", "old", 25),
    "but its term '!(ip4.src == 10.1.0.0/24)' is false.": expect("allow", "job", "old", 8080),
    "no route to the destination, or only a discard route": expect("allow", "job", "10.9.0.9", 22),
    f"delivered to db-1. The {RULE} allows it.": expect("deny", "web-1", "db-1", 5433),
    "delivered to job. No rule stops it.": expect("deny", "old", "job", 22),
    'from group web" of group shop/db allows it': {
        "expect": "deny",
        "from": {"groups": ["web"]},
        "to": {"groups": ["db"]},
        "packets": "any",
    },
}


@pytest.mark.parametrize("answer_by", ["simulation", "packets"])
def test_summaries(answer_by: str, monkeypatch: pytest.MonkeyPatch) -> None:
    install(list(suites())[-1], monkeypatch)
    task = {"document": SHOP, "answer_by": answer_by, "expectations": [*ENDINGS.values()]}
    result = run_module("reachability", task, fails=UNMET)
    endings = [failure["summary"][-len(ending) :] for ending, failure in zip(ENDINGS, result["failures"])]
    assert endings == list(ENDINGS), result["msg"]
    assert not re.search(r"\bl[sr]_(in|out)_", result["msg"])
