# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What internal_packet_test reads from ofproto/trace and from the table of connection tracking."""

from __future__ import annotations

import time

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.flow_trace import read_trace, trace
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import PacketKind
from ansible_collections.northbound.ovn.tests.support.samples.explain_results import seen_packet


def test_trace_through_the_bridge_of_the_underlay():
    text = """
bridge("br-int")
----------------
 0. in_port=6, priority 100, cookie 0x217f590f
    output:2
     -> output to native tunnel

    bridge("br-phy")
    ----------------
         0. udp,tp_dst=6081, priority 9
            drop
    resubmit(,43)
43. priority 0
    drop

Datapath actions: drop
"""
    tunnel = {"ofport": 2, "bridge": "br-int", "external_ids": {}, "port": {"ovn-chassis-id": "h2@192.0.2.2"}}
    assert read_trace(text, [tunnel]).to_result() == {
        "bridge": "br-int",
        "drops": True,
        "table": 43,
        "flow": "priority 0",
        "tunnel": "h2",
        "workloads": {},
        "passes": [],
        "untracked": None,
        "remark": "br-phy drops it with the flow udp,tp_dst=6081, priority 9",
        "underlay_drops": True,
    }
    assert read_trace("no such bridge", []) is None


ENTRY = (
    "tcp,orig=(src=10.1.0.11,dst={},sport=61019,dport=80),"
    "reply=(src=10.1.0.12,dst=10.1.0.11,sport=80,dport=61019),zone=7"
)


@pytest.mark.parametrize(
    ("entries", "age", "zone"),
    [
        ({"7": "", "9": ""}, 0, 7),
        ({"7": ENTRY.format("10.1.0.12"), "9": ""}, 0, 9),
        (dict.fromkeys("79", ENTRY.format("10.1.0.12")), 0, None),
        ({"7": ENTRY.format("192.0.2.80"), "9": ""}, 0, None),  # the next zone has other addresses
        ({"7": "", "9": ""}, 60, None),  # the entry can have expired
        ({}, 0, None),  # the table cannot be read
    ],
)
def test_answer_is_only_untracked_if_the_table_shows_it(entries, age, zone):
    def run(command):
        if "dpctl/dump-conntrack" in command:
            text = entries.get(command[-1].removeprefix("zone="))
            return int(text is None), text or "", ""
        zones = "".join(f"Flow: recirc_id=0x1,ct_state=est|rpl|trk,ct_zone={number},eth\n" for number in "79")
        return 0, f"{zones}Datapath actions: {'drop' if 'trk,inv' in command else 1}", ""

    answer = seen_packet(PacketKind.ANSWERED, inbound=True, ports=(80, 61019), time=time.time() - age)
    assert trace(run, [], {"bridge": "br-int", "ofport": 1}, answer, is_lost=True).untracked == zone
