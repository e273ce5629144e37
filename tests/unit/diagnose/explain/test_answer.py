# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the playbook explain concludes from sightings on two chassis.

The scenario `explain` makes them with real faults.
"""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.flow_trace import read_trace
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import (
    FlowTrace,
    PacketKind,
    PacketRole,
    PlaceKind,
    SeenResolution,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import nbctl
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault, Stops
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.program import OtherRelease, ProgramMissing
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.answer import explained
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.clues import Clues
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.findings import PathFindings
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.options import packet_options
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.packet_tests import complete_tests
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.path import PathInfo
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.physical import (
    misaddressed,
    silent_outside,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.quality import (
    connections_use_size,
    only_small_packets_pass,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.receiver import refused
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.resolution import link_fault
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.sightings import Observed
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.explain import explanation
from ansible_collections.northbound.ovn.tests.support.samples.explain_results import (
    ADDRESSES,
    FIRST_NUMBER,
    MACS,
    Hop,
    controller_info,
    link,
    packet_tests,
    path_info,
    place,
    seen_packet,
)

PATH = path_info()
REQUEST = [
    Hop("h1", PlaceKind.WORKLOAD, PacketKind.REQUEST, inbound=True),
    Hop("h1", PlaceKind.UNDERLAY, PacketKind.REQUEST, inbound=False),
    Hop("h2", PlaceKind.UNDERLAY, PacketKind.REQUEST, inbound=True),
    Hop("h2", PlaceKind.WORKLOAD, PacketKind.REQUEST, inbound=False),
]
ANSWER = [hop._replace(kind=PacketKind.ANSWERED, inbound=not hop.inbound) for hop in reversed(REQUEST)]
ANSWERED = REQUEST + ANSWER
REFUSED = [REQUEST[0], Hop("h1", PlaceKind.WORKLOAD, PacketKind.REFUSED, inbound=False)]
HEALTHY = controller_info(checked=["flows"])
BOTH_HEALTHY = {"h1": HEALTHY, "h2": HEALTHY}


def observe(path, tests):
    return Observed(PathInfo(path), complete_tests(tests), "h1")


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
    answer = explained(PATH, BOTH_HEALTHY, packet_tests(ANSWERED[:steps], clock=clock), "")
    assert (answer["connects"], answer["cause"]["code"], answer["cause"]["chassis"]) == (False, code, chassis)
    assert answer["summary"][1] == f"Where    {text}"


@pytest.mark.parametrize(
    ("inside_host", "text"),
    [(False, "The packet reaches {}, which refuses it."), (True, "{} refuses the packet, or the host h1")],
)
def test_host_of_an_uplink_can_refuse_in_the_name_of_the_destination(inside_host, text):
    observed = observe(path_info(exits=[link(inside_host=inside_host)]), packet_tests(REFUSED))
    refusal = observed.last_sighting(FIRST_NUMBER)
    assert refused(observed, refusal).text.startswith(text.format(ADDRESSES["b"]))


@pytest.mark.parametrize(
    ("interface", "words"), [("eth1", "has left h1"), ("up-br-ex", "has entered a Linux bridge of h1")]
)
def test_packet_in_a_linux_bridge_has_not_left_the_host(interface, words):
    tests = packet_tests(REQUEST[:1])
    tests["h1"]["places"].append(place(PlaceKind.PHYSICAL, interface, [seen_packet(PacketKind.REQUEST, inbound=False)]))
    observed = observe(path_info(exits=[link()]), tests)
    left = observed.last_sighting(FIRST_NUMBER)
    assert words in silent_outside(observed, observed.path.exits[0], left).seen


@pytest.mark.parametrize(
    ("mac", "vlan", "code"),
    [
        (MACS["a"], 20, None),
        (MACS["a"], 30, Code.WRONG_VLAN),
        (MACS["a"], None, Code.WRONG_VLAN),
        (MACS["b"], 20, Code.STALE_MAC),
    ],
)
def test_packet_from_outside_needs_the_mac_address_and_vlan_of_ovn(mac, vlan, code):
    tests = packet_tests(REQUEST[:1])
    answer = seen_packet(PacketKind.ANSWERED, inbound=True, destination_mac=mac, vlan=vlan)
    tests["h1"]["places"].append(place(PlaceKind.PHYSICAL, "eth1", [answer]))
    observed = observe(path_info(exits=[link(vlan=20)]), tests)
    (arrived,) = observed.entering([PacketRole.SMALL], PacketKind.ANSWERED)
    fault = misaddressed(observed.path.exits[0], arrived)
    assert (fault and fault.code) == code


HOP = "192.0.2.254"
OWN = link()["source"]
RESOLUTIONS = {
    "asked": SeenResolution(request=True, inbound=False, address=HOP, mac=MACS["b"], sender=OWN, vlan=None),
    "hop": SeenResolution(request=False, inbound=True, address=HOP, mac=MACS["b"], sender=HOP, vlan=None),
    "request": SeenResolution(request=True, inbound=True, address=OWN, mac=MACS["b"], sender=HOP, vlan=None),
    "reply": SeenResolution(request=False, inbound=False, address=OWN, mac=MACS["b"], sender=OWN, vlan=None),
}


def bond_member(interface, names, standby):
    resolutions = [RESOLUTIONS[name] for name in names.split()]
    return place(PlaceKind.PHYSICAL, interface, resolutions=resolutions, standby=standby, neighbors={HOP: None})


@pytest.mark.parametrize(
    ("first", "second", "standby", "code"),
    [
        ("asked hop request reply", "asked hop request", True, None),
        ("asked hop request", "reply", False, None),  # LACP
        ("asked", "asked hop", True, Code.BOND_MEMBER),
        ("asked hop", "asked hop request", True, Code.BOND_MEMBER),
        ("asked", "asked", True, Code.NEXT_HOP_SILENT),
        ("asked hop request", "asked hop request", True, Code.NO_RESOLUTION),
    ],
)
def test_members_of_a_bond_are_judged_together(first, second, standby, code):
    tests = packet_tests(REQUEST[:1])
    tests["h1"]["places"] += [bond_member("eth1", first, False), bond_member("eth2", second, standby)]
    observed = observe(path_info(exits=[link(next_hop=HOP)]), tests)
    fault = link_fault(observed, observed.path.exits[0])
    assert (fault and fault.code) is code


@pytest.mark.parametrize(
    ("source", "what", "code"),
    [("192.0.2.9", "network", "no_route"), ("192.0.2.9", "host", "no_neighbor"), (ADDRESSES["b"], "host", "refused")],
)
def test_router_that_cannot_deliver_is_no_firewall(source, what, code):
    tests = packet_tests(REFUSED)
    tests["h1"]["places"][0]["packets"][-1] |= {"source": source, "unreachable": what}
    assert explained(PATH, BOTH_HEALTHY, tests, "")["cause"]["code"] == code


def test_large_packets_name_the_uplink_that_is_too_small():
    tests = packet_tests(REQUEST[:1])
    tests["h1"]["size"] = 1400
    tests["h1"]["places"] += [place(PlaceKind.PHYSICAL, "eth1", mtu=1500), place(PlaceKind.PHYSICAL, "eth2", mtu=1200)]
    observed = observe(PATH, tests)
    clues = Clues(observed, PathFindings(observed.path, {}), predicted=None)
    fault = only_small_packets_pass(clues, observed.last_sighting(FIRST_NUMBER))
    assert fault.seen.endswith("through the interface a. eth2 of h1 has the MTU 1200.")


def test_loss_is_a_fault_beside_connects():
    answer = explained(PATH, BOTH_HEALTHY, packet_tests(ANSWERED, REQUEST[:2], REQUEST[:2]), "")
    assert answer["connects"] is True
    assert answer["summary"][0] == "a -> b: some packets get lost."
    assert [fault["text"] for fault in answer["faults"]] == [
        "2 of 3 packets fail. The packet gets lost between h1 and h2."
    ]


@pytest.mark.parametrize(
    ("own", "replied", "verdict"),
    [
        ([], False, "the network delivers. Left to check: a firewall inside a, and whether the service replies."),
        (["answered"], False, "the network delivers. Left to check: whether the service replies."),
        (["answered"], True, "connects."),
    ],
)
def test_only_a_reply_of_the_application_connects(own, replied, verdict):
    tests = packet_tests(ANSWERED)
    tests["h1"] |= {"own": own, "replied": replied}
    answer = explained(PATH, BOTH_HEALTHY, tests, "")
    assert (answer["summary"][0], answer["connects"]) == (f"a -> b: {verdict}", True)


@pytest.mark.parametrize(
    ("name", "external_ids", "is_shown"),
    [("b", {}, True), ("b\nc", {}, False), ("b", {"neutron:port_name": ""}, False)],
)
def test_command_is_shown_only_if_it_works(name, external_ids, is_shown):
    cause = Fault(Code.PORT_DISABLED, "Disabled.", "", "", commands=(nbctl("lsp-set-enabled", name, "enabled"),))
    path = path_info(cause=cause.to_result(), ports=[{**PATH["ports"][0], "external_ids": external_ids}])
    assert any(line.startswith("Run ") for line in explained(path, {}, {}, "")["summary"]) is is_shown


def test_size_of_connections_is_unknown_without_an_answer():
    observed = observe(PATH, packet_tests(REQUEST[:2]))
    assert not connections_use_size(observed, observed.last_sighting(FIRST_NUMBER))


def test_loss_in_a_tunnel_is_not_that_of_a_backend_without_a_port():
    outside = {"port": None, "chassis": None, "address": "192.0.2.9", "online": None}
    path = path_info(balancer="web", receivers=[*PATH["receivers"], outside])
    answer = explained(path, BOTH_HEALTHY, packet_tests(ANSWERED, REQUEST[:2]), "")
    assert [fault["code"] for fault in answer["faults"]] == ["loss"]


def test_reason_of_a_loss_is_not_repeated():
    checks = {"h1": HEALTHY, "h2": {"unreachable": True}}
    answer = explained(PATH, checks, {"h1": packet_tests(ANSWERED, REQUEST[:2])["h1"]}, "")
    assert [fault["text"] for fault in answer["faults"]] == ["1 of 2 packets fail. h2 is unreachable."]


def test_fault_is_not_hidden_by_one_of_a_chassis_with_a_longer_name():
    chassis = [{**PATH["chassis"][0], "name": name} for name in ("old-h1", "h1")]
    unreachable = {"unreachable": True}
    answer = explained(path_info(chassis=chassis), {"old-h1": unreachable, "h1": unreachable}, {}, "")
    assert [fault["chassis"] for fault in answer["faults"]] == ["old-h1", "h1"]


@pytest.mark.parametrize(
    ("journeys", "connects"), [((REFUSED, ANSWERED, ANSWERED), None), ((ANSWERED, ANSWERED, REFUSED), True)]
)
def test_answers_after_a_refusal_prove_nothing(journeys, connects):
    assert explained(PATH, BOTH_HEALTHY, packet_tests(*journeys), "")["connects"] is connects


def test_answer_of_another_host():
    answer = explained(PATH, {}, packet_tests([REQUEST[0], ANSWER[-1]]), "")
    assert (answer["connects"], answer["cause"]["code"]) == (False, "wrong_receiver")


def test_chassis_that_was_not_observed_is_not_cleared():
    checks = {"h1": HEALTHY, "h2": {"unreachable": True}}
    lost = explained(PATH, checks, {"h1": packet_tests(REQUEST[:2])["h1"]}, "")
    assert (lost["cause"]["code"], lost["fine"]) == ("host_failed", ["checked on h1: flows"])
    passed = explained(PATH, checks, {"h1": packet_tests(ANSWERED)["h1"]}, "")
    assert passed["summary"][0].startswith("a -> b: the network delivers, but with a fault.")
    assert "whether b has answered, since it could not be observed" in passed["untested"]


def test_packets_refute_the_databases():
    cause = Fault(Code.ACL, "An ACL drops the packet.", "", "").to_result()
    answer = explained(path_info(cause=cause), {}, packet_tests(ANSWERED), "")
    assert (answer["connects"], answer["cause"], answer["faults"]) == (True, None, [cause])


def test_packets_do_not_refute_what_they_cannot_test():
    cause = Fault(Code.DATA_DROPPED, "An ACL drops the data.", "", "").to_result()
    answer = explained(path_info(cause=cause), {}, packet_tests(ANSWERED), "")
    assert (answer["connects"], answer["cause"]) == (False, cause)


@pytest.mark.parametrize(
    ("code", "codes"), [(Code.DAEMON_DISCONNECTED, ["no_quorum"]), (Code.DAEMON_DOWN, ["daemon_down", "no_quorum"])]
)
def test_lost_quorum_explains_only_a_lost_connection(code, codes):
    path = path_info(faults=[Fault(Code.NO_QUORUM, "No quorum.", "", "").to_result()])
    finding = Fault(code, "Off.", "", "", stops=Stops.CHANGES)
    check = controller_info(finding)
    answer = explained(path, {"h1": check}, packet_tests(ANSWERED), "")
    assert [fault["code"] for fault in answer["faults"]] == codes


def test_answer_from_another_address():
    tests = packet_tests(ANSWERED)
    for test in tests.values():
        _request, answer = test["places"][0]["packets"]
        answer["source"] = "10.1.0.99"
    cause = explained(PATH, {}, tests, "")["cause"]
    assert (cause["code"], cause["chassis"]) == ("wrong_source", "h2")


def test_missing_flow_only_tells_the_place():
    tests = packet_tests(REQUEST[:1])
    missing = read_trace('bridge("br-int")\n43. priority 0\n    drop\nDatapath actions: drop', [])
    tests["h1"]["places"][0]["traces"] = {"request": missing.to_result()}
    assert explained(PATH, {}, tests, "")["summary"][1] == "Where    The packet ends in Open vSwitch on h1."


@pytest.mark.parametrize(("underlay_drops", "code"), [(True, "flow_drops"), (False, "lost_between")])
def test_drop_in_the_underlay_does_not_depend_on_the_remark(underlay_drops, code):
    tests = packet_tests(REQUEST[:1])
    trace = FlowTrace(drops=True, tunnel="h2", remark="any words", underlay_drops=underlay_drops)
    tests["h1"]["places"][0]["traces"] = {"request": trace.to_result()}
    assert explained(PATH, {}, tests, "")["cause"]["code"] == code


def test_harmless_finding_is_not_the_reason_for_a_port_that_is_down():
    cause = Fault(Code.PORT_DOWN, "b is down.", "", "", "h2").to_result()
    finding = Fault(Code.NO_INGRESS_FILTER, "A filter is missing.", "", "", stops=Stops.SOME)
    answer = explained({**PATH, "cause": cause}, {"h2": controller_info(finding)}, {}, "")
    assert answer["cause"]["code"] == "port_down"


def test_finding_about_a_port_counts_whichever_chassis_it_names():
    finding = Fault(Code.PORT_MOVES, "b moves.", "", "", stops=Stops.SOME, port="b", peer="h9")
    answer = explained(PATH, {"h2": controller_info(finding)}, packet_tests(ANSWERED), "")
    assert (answer["cause"]["code"], answer["faults"]) == ("port_moves", [])


@pytest.mark.parametrize(("asked_from", "bind"), [("a", False), (ADDRESSES["a"], True)])
def test_sender_uses_the_address_that_the_question_names(asked_from, bind):
    path = PathInfo(PATH)
    assert packet_options(path, path.chassis[0], asked_from)["bind"] is bind


@pytest.mark.parametrize(("to_internet", "verdict"), [(False, "does_not_connect"), (True, "no_cause_found")])
def test_silence_of_a_stand_in_is_no_evidence(to_internet, verdict):
    tests = packet_tests(REQUEST[:1])
    tests["h1"]["places"].append(place(PlaceKind.PHYSICAL, "eth1", [seen_packet(PacketKind.REQUEST, inbound=False)]))
    answer = explained(path_info(exits=[link()], to_internet=to_internet), BOTH_HEALTHY, tests, "")
    assert answer["verdict"] == verdict
    assert ("ovn_explain_to=ADDRESS" in answer["summary"][-1]) == to_internet


@pytest.mark.parametrize("error", [ProgramMissing, OtherRelease])
def test_remedy_for_the_programs_of_an_archive_suits_the_playbook(error):
    result = {"msg": "no ovn-trace; use delegate_to", "problem": "no ovn-trace", "failure": error("").failure()}
    variables = {"question": {"archive": {"path": "ovn.zip"}}, "path": result, "containers": {}}
    text = " ".join(
        explanation(["localhost"], {"localhost": variables}, {name: name for name in variables}, [])["lines"]
    )
    assert "no ovn-trace." in text
    assert "first in PATH" in text
    assert "delegate_to" not in text
