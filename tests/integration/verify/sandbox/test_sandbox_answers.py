# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Questions that operators of real networks had, answered by packets through real daemons."""

from __future__ import annotations

import os
import signal
import subprocess
import time
from contextlib import closing
from typing import Optional

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._base.program.daemons import DaemonFailed, Daemons
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.ports import Network
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.conversation import Question
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.hosts import Population
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.sandboxes import running_sandbox
from ansible_collections.northbound.ovn.tests.support.timeouts import TASK_TIMEOUT

# Each switch has the subnet 10.N.0.0/24 with a router at .1, and each router the address 192.0.2.N outside.
NETWORK = yaml.safe_load("""
dhcp_options:
  - {name: ipv4, cidr: 10.1.0.0/24,
     options: {server_id: 10.1.0.1, server_mac: "02:00:00:01:00:01", lease_time: "3600", router: 10.1.0.1}}
  - {name: ipv6, cidr: "fd00:1::/64", options: {server_id: "02:00:00:01:00:01"}}
dns: [{name: names, records: {quiet.example: 10.1.0.11}}]
bfd: [{logical_port: r5-outside, dst_ip: 192.0.2.101}, {logical_port: r5-outside, dst_ip: 192.0.2.109}]
static_mac_bindings: [{logical_port: r8-outside, ip: 192.0.2.101, mac: "02:00:00:00:00:65"}]
port_groups:
  - {name: full, ports: [alone]}
  - {name: empty}
  - name: quiet
    ports: [quiet]
    acls:
      - {direction: from-lport, priority: 1002, match: inport == @quiet && ip4, action: allow-related}
      - {direction: to-lport, priority: 1001, match: outport == @quiet && ip, action: drop}
  - name: closed
    ports: [closed]
    acls: [{direction: to-lport, priority: 1001, match: outport == @closed && ip, action: reject}]
load_balancers:
  - {name: public, protocol: tcp, vips: {"192.0.2.80:80": "10.2.0.11:80"}}
  - {name: near, protocol: tcp, vips: {"10.6.0.100:80": "10.6.0.11:80", "10.90.0.80:80": "10.6.0.11:80"}}
  - name: checked
    protocol: tcp
    vips: {"10.97.0.80:80": "10.7.0.11:80,10.7.0.12:80"}
    ip_port_mappings: {10.7.0.11: "checked-1:10.7.0.13", 10.7.0.12: "checked-2:10.7.0.13"}
    health_checks: [{vip: "10.97.0.80:80"}]
  - name: half
    protocol: tcp
    vips: {"10.96.0.80:80": "10.6.0.11:80,10.6.0.13:80"}
    ip_port_mappings: {10.6.0.11: "web:10.6.0.254", 10.6.0.13: "stopped:10.6.0.254"}
    health_checks: [{vip: "10.96.0.80:80"}]
logical_switches:
  - name: outside
    ports:
      - {name: wire, type: localnet, addresses: [unknown], options: {network_name: physical}}
      - {name: outside-r2, type: router, addresses: [router], options: {router-port: r2-outside}}
      - {name: outside-r4, type: router, addresses: [router], options: {router-port: r4-outside}}
      - {name: outside-r5, type: router, addresses: [router], options: {router-port: r5-outside}}
      - {name: outside-r9, type: router, addresses: [router], options: {router-port: r9-outside}}
  - name: s1
    dns_records: [names]
    ports:
      - {name: s1-r1, type: router, addresses: [router], options: {router-port: r1-s1}}
      - {name: quiet, addresses: ["02:00:00:01:00:11 10.1.0.11 fd00:1::11"]}
      - {name: open, addresses: ["02:00:00:01:00:12 10.1.0.12 fd00:1::12"], options: {requested-chassis: gateway},
         dhcpv4_options: ipv4, dhcpv6_options: ipv6}
      - {name: closed, addresses: ["02:00:00:01:00:13 10.1.0.13 fd00:1::13"]}
  - name: s2
    ports:
      - {name: s2-r2, type: router, addresses: [router], options: {router-port: r2-s2}}
      - {name: backend, addresses: ["02:00:00:02:00:11 10.2.0.11"]}
      - {name: near, addresses: ["02:00:00:02:00:12 10.2.0.12"], options: {requested-chassis: gateway}}
      - {name: far, addresses: ["02:00:00:02:00:13 10.2.0.13"]}
  - name: s3
    ports:
      - {name: s3-r3, type: router, addresses: [router], options: {router-port: r3-s3}}
      - {name: routed-1, addresses: ["02:00:00:03:00:11 10.3.0.11"]}
      - {name: routed-2, addresses: ["02:00:00:03:00:12 10.3.0.12"], options: {requested-chassis: gateway}}
  - name: s4
    ports:
      - {name: s4-r4, type: router, addresses: [router], options: {router-port: r4-s4}}
      - {name: circular, addresses: ["02:00:00:04:00:11 10.4.0.11"]}
  - name: s5
    ports:
      - {name: s5-r5, type: router, addresses: [router], options: {router-port: r5-s5}}
      - {name: equal, addresses: ["02:00:00:05:00:11 10.5.0.11"]}
  - name: s6
    load_balancer: [near, half]
    ports:
      - {name: s6-r6, type: router, addresses: [router], options: {router-port: r6-s6}}
      - {name: web, addresses: ["02:00:00:06:00:11 10.6.0.11"]}
      - {name: client, addresses: ["02:00:00:06:00:12 10.6.0.12"], options: {requested-chassis: gateway}}
      - {name: stopped, addresses: ["02:00:00:06:00:13 10.6.0.13"], options: {requested-chassis: gateway}}
  - name: s7
    load_balancer: [checked]
    ports:
      - {name: checked-1, addresses: ["02:00:00:07:00:11 10.7.0.11"]}
      - {name: checked-2, addresses: ["02:00:00:07:00:12 10.7.0.12"], options: {requested-chassis: gateway}}
      - {name: hidden, addresses: ["02:00:00:07:00:13 10.7.0.13"]}
  - name: s8
    ports:
      - {name: s8-r8, type: router, addresses: [router], options: {router-port: r8-s8}}
      - {name: alone, addresses: ["02:00:00:08:00:11 10.8.0.11"]}
      - {name: marked, addresses: ["02:00:00:08:00:12 10.8.0.12"], options: {requested-chassis: gateway}}
      - {name: grouped, addresses: ["02:00:00:08:00:13 10.8.0.13"], options: {requested-chassis: gateway}}
    acls:
      - {direction: to-lport, priority: 2000, match: outport == "marked" && ip.dscp == 32, action: allow-related}
      - {direction: to-lport, priority: 1000, match: outport == "marked" && ip, action: drop}
      - {direction: to-lport, priority: 2000, match: outport == "grouped" && (inport == @full || inport == @empty),
         action: allow-related}
      - {direction: to-lport, priority: 1000, match: outport == "grouped" && ip, action: drop}
  - name: s9
    load_balancer: [near]
    ports:
      - {name: s9-r9, type: router, addresses: [router], options: {router-port: r9-s9}}
      - {name: central, addresses: ["02:00:00:09:00:11 10.9.0.11"]}
      - {name: distributed, addresses: ["02:00:00:09:00:12 10.9.0.12"], options: {requested-chassis: gateway}}
logical_routers:
  - {name: r1, ports: [{name: r1-s1, mac: "02:00:00:01:00:01", networks: [10.1.0.1/24, "fd00:1::1/64"]}]}
  - name: r2
    load_balancer: [public]
    ports:
      - {name: r2-s2, mac: "02:00:00:02:00:01", networks: [10.2.0.1/24]}
      - {name: r2-outside, mac: "02:00:00:02:00:02", networks: [192.0.2.2/24],
         gateway_chassis: [{chassis_name: gateway, priority: 1}]}
    nat: [{type: snat, external_ip: 192.0.2.2, logical_ip: 10.2.0.0/24}]
    static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.101}]
  - name: r3
    ports: [{name: r3-s3, mac: "02:00:00:03:00:01", networks: [10.3.0.1/32]}]
    static_routes:
      - {ip_prefix: 10.3.0.11/32, nexthop: 10.3.0.11, output_port: r3-s3}
      - {ip_prefix: 10.3.0.12/32, nexthop: 10.3.0.12, output_port: r3-s3}
      - {ip_prefix: 10.3.0.0/24, nexthop: discard}
  - name: r4
    ports:
      - {name: r4-s4, mac: "02:00:00:04:00:01", networks: [10.4.0.1/24]}
      - {name: r4-outside, mac: "02:00:00:04:00:02", networks: [192.0.2.4/24],
         gateway_chassis: [{chassis_name: gateway, priority: 1}]}
    static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.101},
       {ip_prefix: 10.4.0.0/24, nexthop: 10.4.0.1, policy: src-ip}]
  - name: r5
    ports:
      - {name: r5-s5, mac: "02:00:00:05:00:01", networks: [10.5.0.1/24]}
      - {name: r5-outside, mac: "02:00:00:05:00:02", networks: [192.0.2.5/24],
         gateway_chassis: [{chassis_name: gateway, priority: 1}]}
    static_routes:
      - {ip_prefix: 10.5.0.0/24, nexthop: 192.0.2.101, policy: src-ip, options: {ecmp_symmetric_reply: "true"},
         bfd: r5-outside 192.0.2.101}
      - {ip_prefix: 10.5.0.0/24, nexthop: 192.0.2.109, policy: src-ip, options: {ecmp_symmetric_reply: "true"},
         bfd: r5-outside 192.0.2.109}
  - name: r8
    ports:
      - {name: r8-s8, mac: "02:00:00:08:00:01", networks: [10.8.0.1/24]}
      - {name: r8-outside, mac: "02:00:00:08:00:02", networks: [192.0.2.8/24]}
    static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.101}]
  - name: r9
    ports:
      - {name: r9-s9, mac: "02:00:00:09:00:01", networks: [10.9.0.1/24]}
      - {name: r9-outside, mac: "02:00:00:09:00:02", networks: [192.0.2.9/24],
         gateway_chassis: [{chassis_name: gateway, priority: 1}]}
    nat:
      - {type: dnat_and_snat, external_ip: 192.0.2.91, logical_ip: 10.9.0.11}
      - {type: dnat_and_snat, external_ip: 192.0.2.92, logical_ip: 10.9.0.12, logical_port: distributed,
         external_mac: "02:00:00:09:00:92"}
    static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.101}]
  - {name: r6, ports: [{name: r6-s6, mac: "02:00:00:06:00:01", networks: [10.6.0.1/24]}]}
""")
FAR = "198.51.100.7"
LOST = "the request arrived at no port"


QUESTIONS: dict[tuple[str, str, str, Optional[int]], tuple[bool, list[str], str]] = {
    # A workload that accepts no connections gets the answers to its own.
    ("quiet", "10.1.0.1", "icmp", None): (True, [], "OVN replied"),
    ("quiet", "10.1.0.12", "tcp", 80): (True, ["open"], "open replied"),
    ("quiet", "10.1.0.12", "sctp", 80): (True, ["open"], "open replied"),
    ("quiet", "10.1.0.12", "ip", None): (True, ["open"], "open replied"),
    ("quiet", "10.1.0.12", "udp", 67): (True, ["open"], "open replied"),
    ("quiet", "10.1.0.12", "udp", 53): (True, ["open"], "open replied"),
    ("open", "10.1.0.13", "sctp", 80): (False, [], "the request was rejected"),
    ("far", "198.51.100.7", "sctp", 80): (True, ["wire"], "wire replied"),
    ("open", "10.1.0.11", "tcp", 80): (False, [], LOST),
    ("open", "10.1.0.13", "tcp", 80): (False, [], "the request was rejected"),
    ("open", "fd00:1::13", "udp", 80): (False, [], "the request was rejected"),
    ("open", "255.255.255.255", "dhcp", None): (True, [], "OVN replied"),
    ("open", "ff02::1:2", "dhcp", None): (True, [], "OVN replied"),
    ("open", "10.1.0.1", "dns", None): (True, [], "OVN replied"),
    # A router with a gateway port balances only on the chassis of the gateway, where the backend replies to its
    # neighbor directly.
    ("far", "192.0.2.80", "tcp", 80): (False, [], LOST),
    ("near", "192.0.2.80", "tcp", 80): (
        False,
        ["backend"],
        "the reply came from 10.2.0.11 port 80 instead of 192.0.2.80 port 80",
    ),
    ("wire", "192.0.2.80", "tcp", 80): (True, ["backend"], "backend replied"),
    ("far", FAR, "udp", 53): (True, ["wire"], "wire replied"),
    # The router knows each workload by a host route, and the switch answers its request for the MAC address.
    ("routed-1", "10.3.0.12", "icmp", None): (True, ["routed-2"], "routed-2 replied"),
    # A source route leads to the router itself.
    ("circular", FAR, "icmp", None): (False, [], LOST),
    # One of two next hops has a BFD session.
    ("equal", FAR, "tcp", 80): (True, ["wire"], "wire replied"),
    # No router announces a virtual address in the subnet of the clients.
    ("client", "10.90.0.80", "tcp", 80): (True, ["web"], "web replied"),
    ("client", "10.6.0.100", "tcp", 80): (
        False,
        [],
        "client: no reply to the request for the MAC address of 10.6.0.100",
    ),
    # Health checks take the address of a workload, whose replies go to OVN.
    ("checked-1", "10.7.0.13", "tcp", 80): (False, [], LOST),
    ("hidden", "10.7.0.11", "tcp", 80): (
        False,
        ["checked-1"],
        "the request arrived at checked-1, but its reply was lost",
    ),
    # The port of the router to the outside is connected to no switch.
    ("alone", FAR, "icmp", None): (False, [], LOST),
    # OpenFlow has no field for ip.dscp in logical flows, so a rule for one value allows all.
    ("alone", "10.8.0.12", "icmp", None): (True, ["marked"], "marked replied"),
    # OVN ignores a rule that names an empty port group.
    ("alone", "10.8.0.13", "icmp", None): (False, [], LOST),
    # Floating IP addresses.
    ("wire", "192.0.2.91", "tcp", 80): (True, ["central"], "central replied"),
    ("wire", "192.0.2.92", "tcp", 80): (True, ["distributed"], "distributed replied"),
    ("distributed", "192.0.2.91", "tcp", 80): (True, ["central"], "central replied"),
    # Physical routers know through which router a network is reached, and answer for no address of OVN.
    ("wire", "10.5.0.11", "tcp", 80): (True, ["equal"], "equal replied"),
    ("central", "10.97.0.80", "tcp", 80): (
        False,
        ["wire"],
        "the request arrived at a next hop at wire, and the sandbox cannot follow it from there to 10.97.0.80",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("release", suites())
def test_answers(release: str) -> None:
    ports = [
        port["name"]
        for switch in NETWORK["logical_switches"]
        for port in switch["ports"]
        if port.get("type") != "router"
    ]
    questions = [
        Question(sender, None, to, protocol, port, "quiet.example") for sender, to, protocol, port in QUESTIONS
    ]
    with running_sandbox(release, NETWORK, ports) as (running, databases, places):
        with (
            closing(databases.client("OVN_Northbound")) as northbound,
            closing(databases.client("OVN_Southbound")) as southbound,
        ):
            hosts = Population(northbound, Network(southbound), places, []).hosts()
        hosts["wire"] = [host for host in hosts["wire"] if "192.0.2.109" not in host.ips]
        hosts["stopped"][0].closed = {("10.6.0.13", 80)}
        answers = running.ask(hosts, questions)
        (translated,) = running.ask(hosts, [Question("central", None, "192.0.2.92", "tcp", 80)])
        balanced = running.ask(hosts, [Question("client", None, "10.96.0.80", "tcp", 80)] * 20)
        rejected = running.ask(hosts, [Question("open", None, "10.1.0.13", "tcp", 80)] * 300)
    assert {
        question: (found.connects, found.arrived, found.reason) for question, found in zip(QUESTIONS, answers)
    } == QUESTIONS
    assert translated.connects or translated.doubt.startswith("a packet took more steps"), (
        "since 26.03, the userspace datapath drops it, and the kernel does not"
    )
    assert {answer.reason for answer in balanced} == {"web replied"}, "the other backend has failed its health check"
    assert {answer.reason for answer in rejected} == {"the request was rejected"}, (
        "no answer is lost, however long it takes"
    )


GATEWAYS = yaml.safe_load("""
logical_switches:
  - name: outside
    ports:
      - {name: wire, type: localnet, addresses: [unknown], options: {network_name: physical}}
      - {name: outside-r, type: router, addresses: [router], options: {router-port: r-outside}}
  - name: lab
    ports:
      - {name: lab-r, type: router, addresses: [router], options: {router-port: r-lab}}
      - {name: web, addresses: ["02:00:00:01:00:11 10.1.0.11"]}
      - {name: other, addresses: ["02:00:00:01:00:12 10.1.0.12"], options: {requested-chassis: gateway-2}}
logical_routers:
  - name: r
    ports:
      - {name: r-lab, mac: "02:00:00:01:00:01", networks: [10.1.0.1/24]}
      - name: r-outside
        mac: "02:00:00:01:00:02"
        networks: [192.0.2.1/24]
        gateway_chassis: [{chassis_name: gateway-1, priority: 2}, {chassis_name: gateway-2, priority: 1}]
    nat: [{type: dnat_and_snat, external_ip: 192.0.2.11, logical_ip: 10.1.0.11}]
    static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.101}]
""")


@pytest.mark.slow
@pytest.mark.parametrize("release", suites())
def test_gateways(release: str) -> None:
    """The first question already finds the gateway, and the first one after a failure the other gateway."""
    questions = [Question("web", None, FAR, "tcp", 80), Question("wire", None, "192.0.2.11", "tcp", 80)]
    with running_sandbox(release, GATEWAYS, ["web", "other", "wire"], redundant=True) as (running, databases, places):
        with (
            closing(databases.client("OVN_Northbound")) as northbound,
            closing(databases.client("OVN_Southbound")) as southbound,
        ):
            hosts = Population(northbound, Network(southbound), places, []).hosts()
        assert [answer.reason for answer in running.ask(hosts, questions)] == ["wire replied", "web replied"]
        running.stop_chassis("gateway-1")
        assert [answer.reason for answer in running.ask(hosts, questions)] == ["wire replied", "web replied"]


def test_busy_daemons() -> None:
    with closing(Daemons(subprocess.run, time.monotonic() + TASK_TIMEOUT)) as daemons:
        daemons.start(daemons.folder, ["sleep", "1000"])
        wait_for(lambda: not daemons.are_busy(), "the program sleeps")
        spinning = daemons.start(daemons.folder, ["sh", "-c", "while :; do :; done"])
        assert daemons.are_busy()
        os.kill(spinning, signal.SIGSTOP)
        wait_for(lambda: not daemons.are_busy(), "the other program has stopped")
        daemons.start(daemons.folder, ["false"])
        with pytest.raises(DaemonFailed, match=r": false has ended"):
            wait_for(lambda: not daemons.are_busy() and False, "the program has ended")
