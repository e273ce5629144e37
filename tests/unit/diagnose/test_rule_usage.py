# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The packets of rules, added up over chassis and restarts."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.acl_log import senders
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.rule_usage import Count, counted
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.rule_usage import rules_used

FLOWS = """NXST_FLOW reply (xid=0x4): flags=[more]
 cookie=0x99ee40bb, duration=32.565s, table=16, n_packets=3, n_bytes=300, idle_age=32, \
priority=180,conj_id=100,in_port=2 actions=resubmit(,17)
 cookie=0x99ee40bb, duration=40.5s, table=16, n_packets=2, n_bytes=200, idle_age=5, hard_age=9, \
priority=180,ip actions=resubmit(,17)
 cookie=0x1, duration=9s, table=16, n_packets=7, n_bytes=700, idle_timeout=4, idle_age=1, priority=1 actions=drop
 cookie=0x0, duration=9s, table=16, n_packets=9, n_bytes=900, idle_age=1, priority=1 actions=drop
"""
ACL = "aaaaaaaa-0000-0000-0000-000000000001"
SNAT = "bbbbbbbb-0000-0000-0000-000000000002"
NETWORK = {
    "Logical_Switch": [],
    "Port_Group": [{"name": "web", "acls": [ACL]}],
    "Logical_Router": [],
    "ACL": [{"_uuid": ACL, "name": None, "direction": "to-lport", "priority": 6, "match": "tcp", "action": "drop"}],
    "NAT": [{"_uuid": SNAT, "type": "snat", "external_ip": "192.0.2.1", "logical_ip": "10.1.0.0/24"}],
    **{key: [] for key in ("Logical_Router_Static_Route", "Logical_Router_Policy", "Load_Balancer")},
}


def test_flows() -> None:
    found = counted(FLOWS, {"99ee40bb": "aaaaaaaa", "00000001": "bbbbbbbb", "12345678": "cccccccc"})
    assert found == {"aaaaaaaa": Count(5, 500, 40.5, 32.565, 5), "bbbbbbbb": Count(7, 700, 9, 9, 1)}


def _read(now: float, earlier: Any, *counts: tuple[int, float, float], hosts: int = 1) -> Any:
    """Read the counts of the ACL on some hosts: the packets, and the ages of its oldest and newest flow."""
    names = ["oldest", "newest"]
    results: dict[str, Any] = {f"h{number}": {} for number in range(hosts)}
    for number, (packets, *ages) in enumerate(counts):
        rule = {"packets": packets, "size": packets * 100, "idle": 1, **dict(zip(names, ages))}
        results[f"h{number}"] = {"rules": {"aaaaaaaa": rule}}
    return rules_used(results, {"tables": NETWORK}, now, earlier)


@pytest.mark.parametrize(
    ("second", "packets", "complete"),
    [
        ((15, 200, 200), 15, True),  # the flows have counted since the first reading
        ((4, 50, 50), 14, False),  # ovn-controller has restarted
        ((12, 200, 50), 12, False),  # one of several flows was written again
        ((3, 200, 50), 10, False),
    ],
)
def test_later_reading(second: tuple[int, float, float], packets: int, complete: bool) -> None:
    first = _read(1000, None, (10, 100, 100))
    rule = _read(1100, first["usage"], second)["usage"]["rules"][ACL]
    assert (rule["packets"], rule["bytes"], rule["complete"]) == (packets, packets * 100, complete)
    assert (rule["since"], rule["last"]) == (
        "1970-01-01T00:15:00+00:00",
        "1970-01-01T00:18:19+00:00" if packets > 10 else "1970-01-01T00:16:39+00:00",
    )


def test_lines() -> None:
    found = _read(1000, None, (10, 100, 100), (5, 100, 100), hosts=3)
    assert found["lines"] == [
        "Dropping:",
        "ACL to-lport 6 'tcp' drop of web: 15 packets, 1500 bytes, last 1970-01-01T00:16:39+00:00",
        "0 of 1 counted rules have matched no packet.",
        "Rules without a flow of their own on these chassis: 1.",
        "Not read: h2. Run the playbook again when these hosts respond.",
    ]
    unused = _read(1000, None, (0, 100, 100))["lines"][1]
    assert unused == "ACL to-lport 6 'tcp' drop of web: no packet since 1970-01-01T00:15:00+00:00"
    restarted = _read(1100, _read(1000, None, (0, 100, 100))["usage"], (0, 5, 5))["lines"][1]
    assert restarted == f"{unused}, but some may not have been counted"


def test_senders(tmp_path: Path) -> None:
    """Only dropped packets of named ACLs have senders, and names are text."""
    log = tmp_path / "ovn-controller.log"
    line = (
        "2026-01-02T03:04:05.678Z|{:05}|acl_log(ovn_pinctrl0)|INFO|name={}, verdict={}, severity=info, "
        "direction=to-lport: tcp,vlan_tci=0x0000,{}"
    )
    packet = "dl_src=02:00:00:00:00:11,dl_dst=02:00:00:00:00:21,nw_src=10.1.0.11,nw_dst=10.2.0.11,tp_src=1,tp_dst=23"
    texts = [('"no \\"telnet\\""', "drop", packet)] * 2 + [
        ('"no \\"telnet\\""', "reject", packet.replace("nw_src=10.1.0.11", "ipv6_src=fd00::11"))
    ]
    texts += [('"ssh"', "allow", packet), ('"<unnamed>"', "drop", packet), ('"broken', "drop", packet)]
    log.write_text("\n".join(line.format(number, *text) for number, text in enumerate(texts)))
    found = {'no "telnet"': {"10.1.0.11": 2, "fd00::11": 1}}
    assert (senders(str(log)), senders(str(tmp_path / "missing"))) == (found, {})

    usage = {
        "rules": {"aaaaaaaa": {"packets": 9, "size": 900, "idle": 1, "oldest": 100, "newest": 100}},
        "senders": found,
    }
    network = {**NETWORK, "ACL": [{**NETWORK["ACL"][0], "name": 'no "telnet"'}]}
    lines = rules_used({"h1": usage, "h2": usage}, {"tables": network}, 1000)["lines"]
    assert lines[1].endswith(
        "18 packets, 1800 bytes, last 1970-01-01T00:16:39+00:00, logged from 10.1.0.11 (4), fd00::11 (2)"
    )


def test_other_file_is_kept() -> None:
    with pytest.raises(InvalidValue, match="is not a result"):
        _read(1000, {"rules": {}})
