# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ACL of a rule reads as that rule, and no other ACL reads as a rule."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.phrases import names_text
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.security_groups import port_groups
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.network.rule_records import rule_of
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.network.rule_text import rule_text

GROUPS = {"sg_a_b": "a-b"}


@pytest.mark.parametrize(
    ("keys", "words"),
    [
        ({}, "any protocol from anywhere"),
        ({"family": "ipv6"}, "any protocol (IPv6) from anywhere"),
        ({"from": "0.0.0.0/0"}, "any protocol (IPv4) from anywhere"),
        ({"from": ["0.0.0.0/0", "::/0"]}, "any protocol from anywhere"),
        ({"from": ["0.0.0.0/0", "fd00::/8"]}, "any protocol from 0.0.0.0/0, fd00::/8"),
        ({"from": ["10.0.0.1", {"group": "a-b"}]}, "any protocol from group a-b, 10.0.0.1"),
        ({"from": {"group": "a-b"}, "family": "ipv4"}, "any protocol (IPv4) from group a-b"),
        ({"from": {"address_set": "admins"}, "family": "ipv4"}, "any protocol from address set admins"),
        ({"protocol": "udp"}, "udp from anywhere"),
        ({"protocol": "tcp", "ports": ["8000-8010"]}, "tcp 8000-8010 from anywhere"),
        ({"protocol": "sctp", "ports": [80, "1-9", 22]}, "sctp 1-9, 22, 80 from anywhere"),
        ({"protocol": "icmp"}, "icmp from anywhere"),
        ({"protocol": "icmp", "type": 3, "code": 0}, "icmp type 3 code 0 from anywhere"),
        ({"protocol": "icmp6", "type": 128}, "icmp6 type 128 from anywhere"),
        ({"protocol": "vrrp"}, "vrrp from anywhere"),
        ({"stateful": False, "comment": "why"}, 'any protocol from anywhere, stateless, comment "why"'),
    ],
)
def test_words_of_a_rule(keys: dict[str, Any], words: str) -> None:
    groups = {"a-b": {"ports": [], "rules": [{"direction": "ingress", **keys}]}}
    (acl,) = port_groups(groups, "sg", Notices())[0]["acls"]
    rule = rule_of(acl, "sg_a_b", GROUPS)
    assert rule
    assert rule_text(rule, {}) == f"allows {words}"


@pytest.mark.parametrize(
    "match",
    [
        "tcp.dst == 22",
        "outport == @other && tcp",
        "outport == @sg_a_b || tcp",
        "outport == @sg_a_b && tcp.dst != 22",
        "outport == @sg_a_b && tcp.dst > 22",
        "outport == @sg_a_b && tcp.dst[0..3] == 2",
        "outport == @sg_a_b && tcp.src == 22",
        "outport == @sg_a_b && (tcp || udp)",
        "outport == @sg_a_b && (tcp.dst == 22 || udp.dst == 22)",
        "outport == @sg_a_b && (ip4.src == 10.0.0.1 || tcp)",
        "outport == @sg_a_b && ip4.dst == 10.0.0.1",
        "outport == @sg_a_b && ip4.src != 10.0.0.1",
        "outport == @sg_a_b && !(ip4.src == 10.0.0.1)",
        "outport == @sg_a_b && ip4.src == 10.0.0.1/255.0.0.255",
        "outport == @sg_a_b && (ip4.src == $sg_a_b_ip4 || ip6)",
        "outport == @sg_a_b && ^template",
        "outport == @sg_a_b && not valid",
    ],
)
def test_other_acls(match: str) -> None:
    acl = {"direction": "to-lport", "priority": 1002, "action": "allow-related", "match": match}
    assert rule_of(acl, "sg_a_b", GROUPS) is None


def test_ranges_of_names() -> None:
    names = ["db", "db1", "vm-12", *(f"vm-{n}" for n in range(1, 11)), "x01", "x02"]
    assert names_text(names) == "db, db1, vm-[1:10], vm-12, x[01:02]"
    assert names_text(["vm-10", "vm-9"]) == "vm-9, vm-10"
