#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test which packets the logical network delivers and which it drops."""

from __future__ import annotations

DOCUMENTATION = r"""
module: reachability
short_description: Test network reachability
version_added: 1.0.0
description:
  - Runs unit tests for a network. Each expectation defines packets that must arrive or must not arrive. If the network
    behaves differently, the task fails and names the rule that is responsible.
  - If the test programs are installed, the module sends real packets through a sandbox, which replicates the network in
    a temporary directory. C(ovn-trace) identifies the responsible rule. See O(answer_by).
  - With O(expectations[].packets=any), the module proves an expectation for all packets between two groups of ports,
    instead of testing a single packet.
  - No packet is sent in the live network, and nothing is written to its databases.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.sb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.sb
  - northbound.ovn._connection.trace
  - northbound.ovn._connection.sandbox
  - northbound.ovn._connection.answer
requirements:
  - C(ovn-trace), from the package C(ovn-common) (Debian, Ubuntu) or C(ovn) (Fedora, RHEL), on the host that runs the
    module
  - "With O(src), O(document), O(with) or O(answer_by=packets): C(ovn-northd) and C(ovsdb-server), from the package
    C(ovn-central)"
  - "With O(answer_by=packets): also C(ovn-controller) from the package C(ovn-host), and C(ovs-vswitchd) from
    C(openvswitch-switch) (Debian, Ubuntu) or C(openvswitch) (Fedora, RHEL). The daemons of these packages need not
    run."
options:
  expectations:
    description:
      - The expectations. Each one tests a packet from every sender in O(expectations[].from) to every destination in
        O(expectations[].to), for each of O(expectations[].destination_ports).
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: Name of the expectation in the report.
        type: str
      expect:
        description:
          - With V(allow), the destination must reply to the sender. If O(expectations[].to) specifies an address, any
            port or OVN itself may reply.
          - With V(deny), OVN must stop the packet. A packet that is lost for no known reason gets the verdict
            V(unknown), which meets no expectation.
          - V(deny) must hold for every address that the ports have in the tested IP version. V(allow) tests only the
            first address.
          - A simulation does not cover replies, so V(allow) requires only that the packet arrives at the port. If the
            destination is an address, the check also passes if OVN itself answers, or if the packet is only waiting for
            the next hop's MAC address.
          - The expectation must hold for every load balancer backend and every ECMP route.
          - With V(only), it is proven that nobody but the senders can open a connection to the destinations, which must
            be workloads or load balancers. The proof covers all protocols, unless O(expectations[].protocol) is V(tcp),
            V(udp) or V(sctp). O(expectations[].from.addresses) can then have subnets, and external addresses.
        type: str
        choices: [allow, deny, only]
        required: true
      from:
        description:
          - The senders. Set at least one key. If you set several keys, the senders from all of them are tested.
          - >-
            The string V(internet) is short for C({internet: true}).
        type: dict
        required: true
        suboptions:
          workloads:
            description: Workloads of M(northbound.ovn.network). If a name exists in several networks, write
              V(NETWORK/NAME), here and in the other lists. A range such as V(web-[1:3]) stands for several workloads.
            type: list
            elements: str
          groups:
            description: Security groups. All of their workloads are used.
            type: list
            elements: str
          subnets:
            description: Subnets of M(northbound.ovn.network). All of their workloads are used.
            type: list
            elements: str
          internet:
            description:
              - An external host that is in none of the site's networks. Its packets arrive through the destination's
                uplink. O(expectations[].source) sets its address.
              - An external host can reach a workload through the workload's floating IPs, port forwards, load balancers
                and own address. V(deny) must hold for all of these paths. V(allow) must hold for at least one, and does
                not try an address behind NAT.
              - For a port forward or load balancer, O(expectations[].destination_ports) can specify either the external
                port or the workload's port.
            type: bool
          ports:
            description: Names of logical ports.
            type: list
            elements: str
          switches:
            description: Logical switches, by name or UUID. All of their workload ports that have an address are used.
            type: list
            elements: str
          port_groups:
            description: Port groups. All of their workload ports that have an address are used.
            type: list
            elements: str
          addresses:
            description: IP addresses of logical ports.
            type: list
            elements: str
      to:
        description:
          - The destinations. Set at least one key. If you set several keys, the destinations from all of them are
            tested. A port is never tested against itself.
          - >-
            The string V(internet) is short for C({internet: true}).
        type: dict
        required: true
        suboptions:
          workloads:
            description: Workloads of M(northbound.ovn.network). If a name exists in several networks, write
              V(NETWORK/NAME), here and in the other lists. A range such as V(web-[1:3]) stands for several workloads.
            type: list
            elements: str
          groups:
            description: Security groups. All of their workloads are used.
            type: list
            elements: str
          subnets:
            description: Subnets of M(northbound.ovn.network). All of their workloads are used.
            type: list
            elements: str
          load_balancers:
            description: Load balancers of M(northbound.ovn.network). Without O(expectations[].destination_ports), each
              load balancer's own protocol and ports are tested.
            type: list
            elements: str
          floating_ips:
            description: Workloads whose floating IPs are the destinations.
            type: list
            elements: str
          internet:
            description: An external host that is in none of the site's networks. The test uses an address that is
              reserved for documentation.
            type: bool
          ports:
            description: Names of logical ports.
            type: list
            elements: str
          switches:
            description: Logical switches, by name or UUID. All of their workload ports that have an address are used.
            type: list
            elements: str
          port_groups:
            description: Port groups. All of their workload ports that have an address are used.
            type: list
            elements: str
          addresses:
            description: IP addresses of ports, load balancers, NAT rules, routers or external hosts.
            type: list
            elements: str
      packets:
        description:
          - With V(one), each pair of a sender and a destination is tested with one packet.
          - V(any) requires V(deny). The expectation is met only if no IPv4 or IPv6 packet that could open a connection
            arrives. The module analyzes the logical flows for all possible packets at once. If the analysis finds
            packets that arrive, C(ovn-trace) must confirm one of them.
          - With V(any), destinations must be ports, not load balancers or floating IPs. The internet means the uplink's
            V(localnet) port and all hosts behind it. Only O(expectations[].ip_version) can narrow the set of packets.
        type: str
        choices: [one, any]
        default: one
      protocol:
        description:
          - Protocol of the packet. V(icmp) is an echo request. V(ip) is a packet with only an IP header.
          - By default, the test sends an echo request. V(deny) then also searches the logical flows for open TCP, UDP
            and SCTP ports, and tests the ones that it finds.
        type: str
        choices: [tcp, udp, sctp, icmp, ip]
      destination_ports:
        description: Destination ports, or ranges such as V(8000-8010). Required for V(tcp), V(udp) and V(sctp). Each
          port is checked separately.
        type: list
        elements: raw
      ip_version:
        description:
          - IP version to use for ports that have both IPv4 and IPv6 addresses. By default, V(deny) tests both, and
            V(allow) prefers IPv4.
        type: int
        choices: [4, 6]
      gateway:
        description: Router port to send to, by name or by one of its addresses, for switches with several routers.
        type: str
      source:
        description:
          - IP address of the sender. The default is the port's first address.
          - A port without addresses, such as a V(localnet) port, can send on behalf of any host behind it. For such a
            port, set both this option and O(expectations[].source_mac).
        type: str
      source_mac:
        description: MAC address of the sender. The default is the port's MAC address.
        type: str
  network:
    description:
      - Network to use when a name in O(expectations) exists in several networks.
      - The default is the last network definition among O(src), O(document), O(with_earlier) and O(with). With an empty
        string, an ambiguous name is always an error.
    type: str
  with_earlier:
    description:
      - Documents of other owners, which are applied to the sandbox in this order before O(with).
      - O(prune), O(exact) and O(managed_elsewhere) apply to each of these documents.
    type: list
    elements: dict
    suboptions:
      owner: {description: Owner of the document. Not needed for a network definition., type: str}
      document: {description: "A document or network definition, as in O(with).", type: dict, required: true}
  ct_state:
    description: Connection tracking state of all packets, as in O(northbound.ovn.trace_info#module:ct_states). Any
      state other than the default requires a simulation.
    type: str
    default: new
  ecmp_member:
    description: With V(1), all equal-cost routes or policies are tested. A higher number selects only the route or
      policy with that number, and requires a simulation.
    type: int
    default: 1
  junit:
    description: Path of a JUnit report to write for your CI system, on the host that runs the module. The report is not
      written in check mode.
    type: path
  warn_simulated:
    description: Whether to warn if the result comes from a simulation instead of real packets. RV(simulated_because)
      returns the reason either way.
    type: bool
    default: true
notes:
  - A simulation does not cover unbound ports, hosts that reach themselves through NAT, broadcasts from a physical
    network on chassis other than the gateway chassis, the first packet to a load balancer with C(affinity_timeout), DNS
    replies, meters or packet sizes. If one of these limits can affect the result, RV(checks[].limits) says so.
seealso:
  - module: northbound.ovn.trace_info
    description: Shows the complete path of one packet.
  - module: northbound.ovn.path_info
    description: Finds out why a connection fails, and suggests a fix.
"""

EXAMPLES = r"""
- name: Verify that only the web servers reach the database, and only on its port
  northbound.ovn.reachability:
    expectations:
      - name: web servers reach the database
        from: {switches: [web]}
        to: {ports: [db-1]}
        protocol: tcp
        destination_ports: [5432]
        expect: allow
      - name: SSH is closed
        from: {switches: [web]}
        to: {switches: [db]}
        protocol: tcp
        destination_ports: [22]
        expect: deny
      - name: external hosts are reachable
        from: {ports: [web-1]}
        to: {addresses: [198.51.100.9]}
        expect: allow

- name: Test a document with real packets before it is applied
  northbound.ovn.reachability:
    src: network.yml
    answer_by: packets
    expectations:
      - from: {switches: [web]}
        to: {ports: [db-1]}
        protocol: tcp
        destination_ports: [5432]
        expect: allow
  delegate_to: localhost

- name: Test whether the floating IP still answers if a gateway chassis fails
  northbound.ovn.reachability:
    src: network.yml
    answer_by: packets
    without: [gw1]
    expectations:
      - from: {ports: [outside]}
        source: 192.0.2.100
        source_mac: "02:00:00:00:99:64"
        to: {addresses: [192.0.2.20]}
        protocol: tcp
        destination_ports: [5432]
        expect: allow
  delegate_to: localhost

- name: Prove that no packet from the development network reaches production
  northbound.ovn.reachability:
    expectations:
      - name: production is isolated
        from: {switches: [dev]}
        to: {port_groups: [prod]}
        packets: any
        expect: deny

- name: Test SSH access to the database without failing
  northbound.ovn.reachability:
    expectations:
      - from: {addresses: [10.1.0.11]}
        to: {ports: [db-1]}
        protocol: tcp
        destination_ports: [22]
        expect: allow
  register: report
  failed_when: false

- name: Show the failures and their reasons
  ansible.builtin.debug:
    msg: "{{ report.failures | map(attribute='summary') }}"
"""

RETURN = r"""
answered_by:
  description: How the result was obtained, either V(packets) or V(simulation). See O(answer_by).
  returned: always, unless an option is wrong
  type: str
simulated_because:
  description: Why C(ovn-trace) simulated some or all packets; C(null) if real packets were sent, or if O(answer_by)
    requested the simulation.
  returned: always, unless an option is wrong
  type: str
total:
  description: Number of entries in RV(checks).
  returned: always, unless an option is wrong
  type: int
  sample: 12
failures:
  description: Entries of RV(checks) that did not pass.
  returned: always, unless an option is wrong
  type: list
  elements: dict
checks:
  description: Result for every packet. An expectation with C(packets=any) has a single entry.
  returned: always, unless an option is wrong
  type: list
  elements: dict
  contains:
    expectation: {description: "Index of the expectation, starting at 0.", type: int}
    name: {description: Name of the expectation., type: str}
    title: {description: Short description of the packet., type: str, sample: web-1 to db-1 tcp/22}
    from:
      description: "Workload or port that sends the packet, or V(internet); all senders with C(packets=any)."
      type: str
    to: {description: "Name or address of the destination; all destinations with C(packets=any).", type: str}
    sent_by:
      description: "Port that sends the packet; C(null) with C(packets=any), or if the internet has no path to the
        destination."
      type: str
    sent_to: {description: "Port or address to which the packet is sent; C(null) in the same cases as
      RV(checks[].sent_by).", type: str}
    sent_to_port:
      description: Port number to which the packet is sent. Port forwarding or a load balancer can translate it to
        RV(checks[].destination_port).
      type: int
    protocol: {description: "Protocol of the packet, or V(any).", type: str}
    destination_port: {description: "Destination port, if the protocol has ports.", type: int}
    expect: {description: "V(allow), V(deny) or V(only).", type: str}
    passed: {description: Whether the network behaves as expected., type: bool}
    verdict:
      description:
        - The verdict for the packet, as in M(northbound.ovn.trace_info).
        - With C(packets=any) or C(expect=only), the verdict is V(proven) if no unwanted packet can arrive, V(failed) if
          one arrives, or V(unknown) if neither is certain. Only V(proven) passes.
      type: str
      sample: dropped
    packet:
      description: With C(packets=any), a packet that arrives, as a match expression that C(ovn-trace) reads; otherwise
        C(null).
      type: str
    answered_by: {description: "How this packet was tested, either V(packets) or V(simulation).", type: str}
    simulated_because:
      description: "Why C(ovn-trace) simulated this packet instead of sending a real one, or C(null)."
      type: str
    delivered_to: {description: Ports to which the packet is delivered., type: list, elements: str}
    backend:
      description: "Backend that a load balancer chose. If there are several, the first one that did not pass."
      type: str
    summary: {description: The result in one line., type: str}
    decided_by:
      description:
        - Logical flow that stopped the packet or its reply, with its ACL, policy or route as C(row), as in
          M(northbound.ovn.trace_info).
        - C(null) if no flow stopped the packet or its reply.
      type: dict
    limits: {description: "Limits of the simulation that apply to this packet, as in M(northbound.ovn.trace_info).",
      type: list, elements: str}
    rows:
      description: For packets that did not pass, the ACLs, policies, routes, NAT rules and load balancers that they
        matched.
      type: list
      elements: dict
left_out:
  description: Workloads and ports that were not tested, and why.
  returned: always, unless an option is wrong
  type: list
  elements: str
complaints:
  description:
    - Flows that C(ovn-trace) cannot parse. C(ovn-controller) ignores them as well, so each of them is a rule without
      effect.
    - If C(ovn-trace) is not from the deployed release, the task fails instead, since C(ovn-controller) may understand
      these flows.
    - In OVN 26.03, C(ovn-trace) reports only the first such flow.
  returned: always, unless an option is wrong
  type: list
  elements: str
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few_lines, printable
from ansible_collections.northbound.ovn.plugins.module_utils._base.untrusted_files import write_file
from ansible_collections.northbound.ovn.plugins.module_utils._task.document_file import refuse_repeated_keys
from ansible_collections.northbound.ovn.plugins.module_utils._task.expectations import (
    EXPECTATIONS_SPEC,
    spell_out,
    verify_expectations,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import has_change, has_no_site, start
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._verify.reachability.expect import ANY
from ansible_collections.northbound.ovn.plugins.module_utils._verify.reachability.junit import junit
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.report import next_step

SHOWN = 10  # number of failures in the message; the result has all of them


def write_junit(path: str, checks: list[dict[str, Any]]) -> None:
    """Write the report for CI systems."""
    try:
        write_file(path, junit(checks))
    except OSError as e:
        raise InvalidValue(f"{path} cannot be written: {e.strerror}", option="junit") from e


def failure_message(params: dict[str, Any], checks: list[dict[str, Any]], failures: list[dict[str, Any]]) -> str:
    """Return the first failures, and the command that explains one of them."""
    if any(entry["protocol"] == ANY for entry in checks):
        lines = [f"{len(failures)} of {len(checks)} expectations were not met"]
    else:
        lines = [f"{len(failures)} of {len(checks)} packets were not handled as expected"]
    lines += few_lines([f"{entry['name']}: {entry['summary']}" for entry in failures], SHOWN)
    # explain needs the running network
    if not (has_no_site(params) or has_change(params) or params["without"] or params["archive"]):
        lines += next_step([entry for entry in failures if not params["expectations"][entry["expectation"]]["source"]])
    return "\n".join(lines)


def main() -> None:
    """Run the module."""
    module = start(EXPECTATIONS_SPEC, spell_out=spell_out, required_by={"with_earlier": ("with",)})
    refuse_repeated_keys(module)
    params = module.params

    def work() -> dict[str, Any]:
        result = verify_expectations(module)
        checks = result["checks"]
        if params["junit"] and not module.check_mode:
            write_junit(params["junit"], checks)
        if failures := result["failures"]:
            module.fail_json(msg=printable(failure_message(params, checks, failures)), **result)
        return result

    guarded(module, work)


if __name__ == "__main__":
    main()
