# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test packets between two namespaces of a real chassis, and what the playbook explain concludes from them.

The scenario `explain` has whole sites.
"""

from __future__ import annotations

import subprocess
import sys

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.answer import explained
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.options import packet_options
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.explain.path import PathInfo
from ansible_collections.northbound.ovn.tests.support.container_host import ContainerHost, mac_of
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import wait_for_flows

pytestmark = pytest.mark.slow
# It closes the connections to port 80, keeps those to 81 without a reply, and accepts none to 82.
SERVER = """
import select, socket, sys
closing, keeping, hanging = (socket.create_server(("", port), backlog=200) for port in (80, 81, 82))
kept = []
print(flush=True)
while sys.stdin not in (ready := select.select([closing, keeping, sys.stdin], [], [])[0]):
    kept.append(ready[0].accept()[0])
    if ready[0] is closing:
        kept.pop().close()
"""


@pytest.fixture(name="host")
def _host(directory, nb, sb):
    host = ContainerHost(directory, nb, sb)
    for number in (1, 2):
        host.run("ip", "netns", "add", f"n{number}")
        port = {"name": f"web-{number}", "iface_id": f"web-{number}", "wait_installed": True}
        host.module(
            "vif", {**port, "netns": f"n{number}", "mac": mac_of(number), "addresses": [f"10.1.0.1{number}/24"]}
        )
    with subprocess.Popen(
        [*host.enter, "ip", "netns", "exec", "n2", sys.executable, "-c", SERVER],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
    ) as server:
        server.stdout.readline()
        yield host
    host.stop()


@pytest.fixture(name="path")
def _path(host, nb, sb, request):
    nb.ctl("--wait=hv", "sync")
    wait_for_flows()
    question = {
        "from": "web-1",
        "to": "web-2",
        "answer_by": "simulation",
        **getattr(request, "param", {"destination_port": 80}),
    }
    return run_module("path_info", {"remotes": sb.remotes, "nb_remotes": nb.remotes, **question})


def options_of(path_info):
    path = PathInfo(path_info)
    return packet_options(path, path.chassis[0], "web-1")


def explain(host, path, seconds=1):
    wait_for_flows()
    test = host.module("internal_packet_test", {**options_of(path), "count": 5, "seconds": seconds})
    return explained(path, {}, {"h1": test}, "")


def test_connection_and_check_mode(host, path):
    options = {**options_of(path), "number": 7}
    host.module("internal_packet_test", {**options, "step": "listen"})
    assert host.module("internal_packet_test", {**options, "seconds": 0}, check=True)["answered"] is None
    heard = host.module("internal_packet_test", {**options, "step": "report"}, check=True)
    assert [(place["observed"], place["packets"], place["neighbors"]) for place in heard["places"]] == [
        (True, [], {})
    ] * 2
    assert (
        "step=listen first"
        in host.module("internal_packet_test", {**options, "step": "report"}, fails="not_found")["msg"]
    ), "the process has ended"

    answer = explain(host, path, seconds=60)
    assert answer["summary"][0] == "web-1 -> web-2, tcp 80: connects.", answer["summary"]
    assert "5 of 5 packets were answered" in answer["summary"][1]
    assert "by web-2" in answer["summary"][1]


def test_handshake_is_no_reply_of_the_application(host, path):
    for port, connects, verdict in (
        (81, True, "the network delivers. Left to check: whether the service replies."),
        (82, False, "the network delivers, but the service does not accept connections."),
    ):
        path["trace"]["packet"]["destination_port"] = port
        answer = explain(host, path, seconds=10)  # it waits this long for a reply that never comes
        assert answer["summary"][0].endswith(verdict), answer["summary"]
        assert answer["connects"] is connects


@pytest.mark.nightly
def test_faults(host, path):
    flow = "ovs-ofctl {} unix:" + f"{host.directory}/br-int.mgmt " + "table=0,tcp,tp_dst=80"
    for damage, repair, code, words in (
        (
            "ip -n n1 route add prohibit 10.1.0.12",
            "ip -n n1 route del prohibit 10.1.0.12",
            "sender_route",
            "web-1 has no route to 10.1.0.12",
        ),
        (
            "ip -n n2 route add blackhole 10.1.0.11",
            "ip -n n2 route del blackhole 10.1.0.11",
            "receiver_route",
            "web-2 has no route to 10.1.0.11",
        ),
        (
            "ip -n n2 link set web-2 address 02:00:00:00:09:09",
            f"ip -n n2 link set web-2 address {mac_of(2)}",
            "wrong_mac",
            "02:00:00:00:09:09",
        ),
        (
            "ip -n n2 address flush dev web-2",
            "ip -n n2 address add 10.1.0.12/24 dev web-2",
            "no_address",
            "The port has no DHCP options",
        ),
        (
            flow.format("add-flow") + ",priority=65535,actions=drop",
            flow.format("del-flows"),
            "flow_drops",
            "table 0 of br-int",
        ),
    ):
        host.run(*damage.split())
        answer = explain(host, path)
        host.run(*repair.split())
        assert (answer["connects"], answer["cause"]["code"]) == (False, code), answer["summary"]
        assert words in " ".join(answer["summary"])


@pytest.mark.parametrize("path", [{"protocol": "icmp"}], indirect=True)
def test_rejected_ping(host, path):
    """The ICMP error comes from the address of the receiver and quotes the whole ping, but is no reply."""
    assert explain(host, path, seconds=60)["summary"][0] == "web-1 -> web-2, icmp: connects."
    rules = "table ip t { chain c { type filter hook input priority 0; reject with icmp type host-unreachable; }; }"
    host.run("ip", "netns", "exec", "n2", "sh", "-ec", f"echo 0 >/proc/sys/net/ipv4/icmp_ratemask; nft '{rules}'")
    answer = explain(host, path, seconds=5)
    assert answer["summary"][0] == "web-1 -> web-2, icmp: does not connect.", answer["summary"]
    assert answer["cause"]["code"] == "refused"
