# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the playbook explain concludes from sightings on two chassis.

The scenario `explain` makes them with real faults.
"""

from __future__ import annotations

import time

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.switch import read_trace, trace
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.answer import explained
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.physical import (
    link_faults,
    silent_outside,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.quality import large_packets
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.sightings import Observed
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.workloads import refused

ADDRESSES = {"a": "10.1.0.11", "b": "10.1.0.12", "h1": "192.0.2.1", "h2": "192.0.2.2"}
MACS = {"a": "02:00:00:00:00:01", "b": "02:00:00:00:00:02"}
PACKET = {
    "protocol": "tcp",
    "source": ADDRESSES["a"],
    "destination": ADDRESSES["b"],
    "source_mac": MACS["a"],
    "destination_mac": MACS["b"],
}
PATH = {
    **{key: [] for key in ("exits", "entrances", "crossings", "via", "qos", "faults", "fine")},
    **dict.fromkeys(("cause", "connects", "balancer")),
    "question": "a -> b",
    "trace": {"packet": {**PACKET, "destination_port": 80}, "nat": []},
    "ports": [{"logical_port": "a", "type": "", "chassis": "h1", "external_ids": {}}],
    "receivers": [{"port": "b", "chassis": "h2", "address": ADDRESSES["b"], "online": None}],
    "hosts": {name: {"address": ADDRESSES[name], "mac": MACS[name]} for name in "ab"},
    "chassis": [
        {"name": name, "interfaces": [port], "networks": {}, "encaps": [{"ip": ADDRESSES[name]}]}
        for name, port in (("h1", "a"), ("h2", "b"))
    ],
}
# The way of a packet and its answer: chassis, port (none for the underlay), kind, and whether it goes to Open vSwitch.
WAY = [
    ("h1", "a", "request", True),
    ("h1", None, "request", False),
    ("h2", None, "request", True),
    ("h2", "b", "request", False),
]
WAY += [(chassis, port, "answered", not inbound) for chassis, port, _kind, inbound in reversed(WAY)]
HEALTHY = {"findings": [], "checked": ["flows"]}


def observe(*ways, clock=0):
    """Return the results of packet_test for packets that pass these steps. `clock` is the error of the clock of h2."""
    tests = {}
    for chassis, port in (("h1", "a"), ("h2", "b")):
        usual = {
            "observed": True,
            "bridge": "br-int",
            "type": "",
            "mtu": 1400,
            "standby": False,
            "resolutions": [],
            "neighbors": {},
            "traces": {},
        }
        places = [
            {**usual, "kind": kind, "port": name, "interface": name, "packets": []}
            for kind, name in (("workload", port), ("underlay", None))
        ]
        for number, way in enumerate(ways, 16):
            for step, (where, name, kind, inbound) in enumerate(way):
                start, end = ("ab", ("h1", "h2")) if kind == "request" else ("ba", ("h2", "h1"))
                addresses = {
                    "source": ADDRESSES[start[0]],
                    "destination": ADDRESSES[start[1]],
                    "destination_mac": MACS[start[1]],
                    "source_mac": MACS[start[0]],
                }
                tunnel = None if name else {"source": ADDRESSES[end[0]], "destination": ADDRESSES[end[1]]}
                row = {
                    "role": "small",
                    "number": number,
                    "kind": kind,
                    "inbound": inbound,
                    "tunnel": tunnel,
                    "checksum": "right",
                    "protocol": 6,
                    "mtu": 0,
                }
                row |= {"ports": None, "unreachable": ""}
                places[not name]["packets"] += (
                    [{**row, **addresses, "time": step / 1000 + clock * (chassis == "h2")}] if where == chassis else []
                )
        state = {"ended": 5, "userspace": False, "limited": 0, "workloads": {}, "own": [], "size": 0, "watched": 0}
        tests[chassis] = {
            **state,
            "places": places[:1],
            "tunnels": places[1:],
            "answered": False if chassis == "h1" else None,
        }
    return tests


@pytest.mark.parametrize("clock", [0, -3600, 3600])
@pytest.mark.parametrize(
    ("steps", "code", "chassis", "text"),
    [
        (1, "lost", "h1", "The packet is last seen on h1."),
        (2, "lost_between", "h1", "The packet gets lost between h1 and h2."),
        (3, "lost", "h2", "The packet is last seen on h2."),
        (4, "no_answer", "h2", "The packet reaches b, which does not answer."),
        (5, "answer_lost", "h2", "The answer is last seen on h2."),
        (6, "lost_between", "h2", "The answer gets lost between h2 and h1."),
        (7, "answer_lost", "h1", "The answer is last seen on h1."),
    ],
)
def test_silence_only_tells_the_place(steps, code, chassis, text, clock):
    answer = explained(PATH, {"h1": HEALTHY, "h2": HEALTHY}, observe(WAY[:steps], clock=clock), "")
    assert (answer["connects"], answer["cause"]["code"], answer["cause"]["chassis"]) == (False, code, chassis)
    assert answer["summary"][1] == f"Where    {text}"


@pytest.mark.parametrize(
    ("inside_host", "text"),
    [(False, "The packet reaches {}, which refuses it."), (True, "{} refuses the packet, or the host h1")],
)
def test_host_of_an_uplink_can_refuse_in_the_name_of_the_destination(inside_host, text):
    seen = Observed(
        {**PATH, "exits": [{"chassis": "h1", "inside_host": inside_host}]},
        observe([WAY[0], ("h1", "a", "reset", False)]),
    )
    (refusal,) = seen.find(("small",), ("reset",), False)
    assert refused(seen, refusal).text.startswith(text.format(ADDRESSES["b"]))


@pytest.mark.parametrize(
    ("interface", "words"), [("eth1", "has left h1"), ("up-br-ex", "has entered a Linux bridge of h1")]
)
def test_packet_in_a_linux_bridge_has_not_left_the_host(interface, words):
    seen = Observed(PATH, observe(WAY[:1]))
    (sent,) = seen.find(("small",), ("request",), True)
    left = sent._replace(place={**sent.place, "interface": interface}, packet={**sent.packet, "vlan": None})
    link = {
        "network": "public",
        "chassis": "h1",
        "bridge": "br-ex",
        "inside_host": False,
        "next_hop": None,
        "router_port": None,
    }
    assert words in silent_outside(seen, link, left).seen


HOP, OWN = "192.0.2.254", "192.0.2.20"
RESOLUTIONS = {
    "asked": {"inbound": False, "request": True, "address": HOP, "sender": OWN},
    "hop": {"inbound": True, "request": False, "address": HOP, "sender": HOP},
    "request": {"inbound": True, "request": True, "address": OWN, "sender": HOP},
    "reply": {"inbound": False, "request": False, "address": OWN, "sender": OWN},
}


@pytest.mark.parametrize(
    ("first", "second", "standby", "code"),
    [
        ("asked hop request reply", "asked hop request", True, None),
        ("asked hop request", "reply", False, None),  # LACP
        ("asked", "asked hop", True, "bond_member"),
        ("asked hop", "asked hop request", True, "bond_member"),
        ("asked", "asked", True, "next_hop_silent"),
        ("asked hop request", "asked hop request", True, "no_resolution"),
    ],
)
def test_members_of_a_bond_are_judged_together(first, second, standby, code):
    tests = observe(WAY[:1])
    for name, names in (("eth1", first), ("eth2", second)):
        heard = [{**RESOLUTIONS[one], "mac": MACS["b"], "vlan": None} for one in names.split()]
        place = {
            "kind": "physical",
            "interface": name,
            "port": None,
            "bridge": "br-ex",
            "standby": standby and name == "eth2",
            "packets": [],
        }
        tests["h1"]["places"].append(
            {**tests["h1"]["places"][0], **place, "resolutions": heard, "neighbors": {HOP: None}}
        )
    link = {
        "network": "public",
        "chassis": "h1",
        "bridge": "br-ex",
        "port": "net",
        "inside_host": False,
        "next_hop": HOP,
        "source": OWN,
        "mac": MACS["a"],
    }
    assert next((one.code for one in link_faults(Observed(PATH, tests), link)), None) == code


@pytest.mark.parametrize(
    ("source", "what", "code"),
    [("192.0.2.9", "network", "no_route"), ("192.0.2.9", "host", "no_neighbor"), (ADDRESSES["b"], "host", "refused")],
)
def test_router_that_cannot_deliver_is_no_firewall(source, what, code):
    tests = observe([WAY[0], ("h1", "a", "refused", False)])
    tests["h1"]["places"][0]["packets"][-1] |= {"source": source, "unreachable": what}
    assert explained(PATH, {"h1": HEALTHY, "h2": HEALTHY}, tests, "")["cause"]["code"] == code


def test_large_packets_name_the_uplink_that_is_too_small():
    tests = observe(WAY[:1])
    own = tests["h1"]["places"][0]
    tests["h1"]["size"] = 1400
    tests["h1"]["places"] += [
        {**own, "kind": "physical", "interface": name, "mtu": mtu, "packets": []}
        for name, mtu in (("eth1", 1500), ("eth2", 1200))
    ]
    seen = Observed(PATH, tests)
    assert large_packets(seen, {}, seen.end(16)).seen.endswith("through the interface a. eth2 of h1 has the MTU 1200.")


def test_loss_is_a_fault_beside_connects():
    answer = explained(PATH, {"h1": HEALTHY, "h2": HEALTHY}, observe(WAY, WAY[:2], WAY[:2]), "")
    assert (answer["connects"], [one["text"] for one in answer["faults"]]) == (
        True,
        ["2 of 3 packets fail. The packet gets lost between h1 and h2."],
    )


@pytest.mark.parametrize(("order", "connects"), [((0, 1, 1), None), ((1, 1, 0), True)])
def test_answers_after_a_refusal_prove_nothing(order, connects):
    ways = ([WAY[0], ("h1", "a", "refused", False)], WAY)
    assert (
        explained(PATH, {"h1": HEALTHY, "h2": HEALTHY}, observe(*(ways[one] for one in order)), "")["connects"]
        is connects
    )


def test_answer_of_another_host():
    answer = explained(PATH, {}, observe([WAY[0], WAY[-1]]), "")
    assert (answer["connects"], answer["cause"]["code"]) == (False, "wrong_receiver")


def test_chassis_that_was_not_observed_is_not_cleared():
    answers = {"h1": HEALTHY, "h2": {"unreachable": True}}
    lost = explained(PATH, answers, {"h1": observe(WAY[:2])["h1"]}, "")
    assert (lost["cause"]["code"], lost["fine"]) == ("host_failed", ["checked on h1: flows"])
    passed = explained(PATH, answers, {"h1": observe(WAY)["h1"]}, "")
    assert passed["summary"][0] == "a -> b: connects as far as tested, but with a fault."
    assert "whether b has answered, since it could not be observed" in passed["untested"]


def test_packets_refute_the_databases():
    cause = {"code": "acl", "text": "An ACL drops the packet.", "seen": "", "remedy": "", "chassis": None}
    answer = explained({**PATH, "cause": cause}, {}, observe(WAY), "")
    assert (answer["connects"], answer["cause"], answer["faults"]) == (True, None, [cause])


def test_packets_do_not_refute_what_they_cannot_test():
    cause = {"code": "data_dropped", "text": "An ACL drops the data.", "seen": "", "remedy": "", "chassis": None}
    answer = explained({**PATH, "cause": cause}, {}, observe(WAY), "")
    assert (answer["connects"], answer["cause"]) == (False, cause)


@pytest.mark.parametrize(
    ("connection", "codes"), [("not connected", ["no_quorum"]), ("connected", ["controller_off", "no_quorum"])]
)
def test_lost_quorum_explains_only_a_lost_connection(connection, codes):
    finding = {
        "code": "controller_off",
        "text": "Off.",
        "seen": "",
        "remedy": "",
        "stops": "changes",
        **dict.fromkeys(("port", "network", "peer")),
    }
    path = {**PATH, "faults": [{"code": "no_quorum", "text": "No quorum.", "seen": "", "remedy": "", "chassis": None}]}
    answer = explained(path, {"h1": {"findings": [finding], "chassis": {"connection": connection}}}, observe(WAY), "")
    assert [one["code"] for one in answer["faults"]] == codes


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
    found = read_trace(
        text, [{"ofport": 2, "bridge": "br-int", "external_ids": {}, "port": {"ovn-chassis-id": "h2@192.0.2.2"}}]
    )
    remark = "br-phy drops it with the flow udp,tp_dst=6081, priority 9"
    assert found == {
        "bridge": "br-int",
        "drops": True,
        "table": 43,
        "flow": "priority 0",
        "tunnel": "h2",
        "workloads": {},
        "passes": [],
        "untracked": None,
        "remark": remark,
    }
    assert read_trace("no such bridge", []) is None


def test_answer_from_another_address():
    tests = observe(WAY)
    for test in tests.values():
        next(one for one in test["places"][0]["packets"] if one["kind"] == "answered")["source"] = "10.1.0.99"
    cause = explained(PATH, {}, tests, "")["cause"]
    assert (cause["code"], cause["chassis"]) == ("wrong_source", "h2")


ENTRY = "tcp,orig=(src=10.1.0.11,dst={},sport=61019,dport=80),reply=(src=10.1.0.12,dst=10.1.0.11,sport=80,dport=61019),zone=7"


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

    answer = {
        **PACKET,
        "source": "10.1.0.12",
        "destination": "10.1.0.11",
        "protocol": 6,
        "ports": (80, 61019),
        "kind": "answered",
        "time": time.time() - age,
    }
    assert (
        trace(run, [], {"bridge": "br-int", "ofport": 1}, {**answer, "tunnel": None, "vlan": None}, True)["untracked"]
        == zone
    )


def test_missing_flow_only_tells_the_place():
    tests = observe(WAY[:1])
    missing = read_trace('bridge("br-int")\n43. priority 0\n    drop\nDatapath actions: drop', [])
    tests["h1"]["places"][0]["traces"] = {"request": missing}
    assert explained(PATH, {}, tests, "")["summary"][1] == "Where    The packet ends in Open vSwitch on h1."


def test_finding_about_a_port_counts_whichever_chassis_it_names():
    finding = {
        "code": "port_moves",
        "text": "b moves.",
        "seen": "",
        "remedy": "",
        "stops": "some",
        "port": "b",
        "network": None,
        "peer": "h9",
    }
    assert [one["code"] for one in explained(PATH, {"h2": {"findings": [finding]}}, observe(WAY), "")["faults"]] == [
        "port_moves"
    ]
