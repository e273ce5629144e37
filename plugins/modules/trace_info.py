#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Trace a packet through the logical network."""

from __future__ import annotations

DOCUMENTATION = r"""
module: trace_info
short_description: Trace a packet through OVN
version_added: 1.0.0
description:
  - Follows a packet with C(ovn-trace) through the logical flows in the Southbound database, and returns the result as
    data.
  - RV(verdict) tells whether the packet arrives. RV(decided_by) is the flow that decided this, with the Northbound row
    that it was created from.
  - If the test programs are installed, the module verifies the result by sending real packets through a sandbox, which
    replicates the network in a temporary directory. If the real packets and C(ovn-trace) disagree, the module reports
    what happened to the real packets. See O(answer_by).
  - No packet is sent in the live network, and nothing is written. The trace covers the logical network, but not
    hypervisors or cables.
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
  from:
    description:
      - Logical port that sends the packet, or a workload of M(northbound.ovn.network) as V(NAME) or V(NETWORK/NAME).
      - The packet uses this port's addresses as its source, unless O(source) or O(source_mac) is given.
      - A port without addresses, such as a V(localnet) port, can send on behalf of any host behind it. For such a port,
        set O(source) and O(source_mac).
    type: str
    required: true
  to:
    description:
      - Destination of the packet, as an IP address, or as the name of a logical port or workload that has an IP
        address.
      - Required unless O(protocol) is V(dhcp) or V(rs).
    type: str
  protocol:
    description:
      - Protocol of the packet. V(icmp) is an echo request. V(arp) requests the MAC address of O(to); for IPv6 it is a
        neighbor solicitation.
      - V(dhcp) is a DISCOVER, or a SOLICIT with O(ip_version=6). V(rs) is an IPv6 router solicitation. V(ip) is a
        packet with only an IP header.
    type: str
    choices: [tcp, udp, sctp, icmp, arp, rs, dhcp, ip]
    default: icmp
  destination_port:
    description: Destination port. Required for V(tcp), V(udp) and V(sctp).
    type: int
  source_port:
    description: Source port. The default is 49152.
    type: int
  ip_version:
    description: IP version to use for ports that have both IPv4 and IPv6 addresses. The default is IPv4.
    type: int
    choices: [4, 6]
  source:
    description: IP address of the sender. The default is the port's first address.
    type: str
  source_mac:
    description: MAC address of the sender. The default is the port's MAC address.
    type: str
  destination_mac:
    description:
      - MAC address to which the packet is sent. By default, the module uses the database to find the address that ARP
        or neighbor discovery would return.
      - This is the MAC address of the port on the same switch that owns the destination IP address, of a router that
        answers for that IP address, or else of the router on the path. If the sender's DHCP options specify a default
        gateway or classless routes, these options select the router.
      - If no port owns the destination address, the simulation assumes that the host is behind a port whose
        C(port_security) permits the address, or whose address is C(unknown).
    type: str
  gateway:
    description: Router port to send to, by name or by one of its addresses, if the sender's switch has several routers.
      Overrides DHCP.
    type: str
  vlan:
    description: VLAN of the packet, if it is tagged. If the tag matches a child port or a V(localnet) port, the packet
      belongs to that port.
    type: int
  ttl:
    description: TTL or hop limit of the packet.
    type: int
    default: 64
  ct_states:
    description:
      - Connection tracking states of the packet, one for each pass through a connection tracker. The last state applies
        to all remaining passes.
      - Each state is one or more of V(new), V(est), V(rel), V(rpl), V(inv), V(snat) and V(dnat), separated by commas.
      - V(est,rpl) is a reply in an established connection.
    type: list
    elements: str
    default: [new]
  backend:
    description:
      - IP address of the backend that a load balancer chooses, with or without its port. The default is the first
        backend.
      - This option has no effect if the packet does not pass through a load balancer.
    type: str
  ecmp_member:
    description: Number of the equal-cost route or policy to select, starting at 1.
    type: int
    default: 1
notes:
  - Real packets only test new connections that use the defaults of O(source_port), O(destination_mac), O(vlan), O(ttl),
    O(ct_states), O(backend) and O(ecmp_member). They cannot test V(arp) or V(rs).
  - A simulation does not cover unbound ports, hosts that reach themselves through NAT, broadcasts from a physical
    network on chassis other than the gateway chassis, the first packet to a load balancer with C(affinity_timeout), DNS
    replies, meters or packet sizes. If one of these limits can affect the result, RV(limits) says so.
seealso:
  - module: northbound.ovn.path_info
    description: Finds out why a connection fails, and suggests a fix.
  - module: northbound.ovn.reachability
    description: Tests many packets against expectations.
  - module: northbound.ovn.port_binding_info
    description: Shows whether a port is bound to a chassis.
  - name: ovn-trace(8)
    description: What ovn-trace simulates, and what it does not.
    link: https://www.ovn.org/support/dist-docs/ovn-trace.8.html
"""

EXAMPLES = r"""
- name: Trace a packet from a web server to the database
  northbound.ovn.trace_info:
    from: web-1
    to: db-1
    protocol: tcp
    destination_port: 5432
  register: packet

- name: Show the result in one sentence
  ansible.builtin.debug:
    msg: "{{ packet.summary }}"

- name: Verify that an ACL drops SSH
  northbound.ovn.trace_info:
    from: web-1
    to: db-1
    protocol: tcp
    destination_port: 22
  register: packet
  failed_when: packet.verdict != 'dropped' or packet.decided_by.row.table != 'ACL'

- name: Trace a reply in an established connection
  northbound.ovn.trace_info:
    from: db-1
    to: 10.1.0.11
    protocol: tcp
    source_port: 5432
    destination_port: 49152
    ct_states: ["est,rpl"]

- name: Trace a packet to an external host
  northbound.ovn.trace_info:
    from: web-1
    to: 198.51.100.9
  register: packet

- name: Show the address translation, the gateway port and the port where the packet leaves
  ansible.builtin.debug:
    msg: "{{ packet.nat }} {{ packet.gateways }} {{ packet.delivered_to }}"

- name: Verify that OVN answers DHCP requests
  northbound.ovn.trace_info:
    from: web-1
    protocol: dhcp
  register: packet
  failed_when: packet.answer != 'dhcp'
"""

RETURN = r"""
verdict:
  description:
    - V(delivered) - the packet arrives at RV(delivered_to).
    - V(dropped) - RV(decided_by) drops the packet.
    - V(rejected) - the packet is dropped, and the sender receives an ICMP error or a TCP reset.
    - V(answered) - OVN itself answers the packet. RV(answer) gives the type of answer.
    - V(unresolved) - a router does not know the MAC address of the next hop, and requests it through RV(delivered_to).
      Routing and policies have allowed the packet. The rest of the path is known only after the next hop has answered.
    - V(unknown) - there is no evidence that the packet arrives, or of what stops it. RV(reason) says what is missing.
  returned: success
  type: str
  sample: dropped
summary:
  description: The result in one sentence.
  returned: success
  type: str
  sample: "web-1 to db-1: dropped in switch db, table ls_out_acl_eval, ACL to-lport 1000 'tcp.dst == 22' drop of db: the
    action of the ACL is drop"
connects:
  description: Whether the sender received a reply. C(null) if no real packets were sent.
  returned: success
  type: bool
answered_by:
  description: How the result was obtained, either V(packets) or V(simulation). See O(answer_by).
  returned: success
  type: str
simulated_because:
  description: Why no real packets were sent with O(answer_by=auto); C(null) if they were, or if O(answer_by) decided
    it.
  returned: success
  type: str
reason:
  description: Why the packet is not delivered, or gets no reply; otherwise C(null).
  returned: success
  type: str
answer:
  description: Type of OVN's answer, V(dhcp), V(arp), V(nd), V(ra), V(echo) or V(dns); C(null) if there is none.
  returned: success
  type: str
limits:
  description: Limits of the simulation that apply to this packet and could make the live network behave differently.
    Usually empty.
  returned: success
  type: list
  elements: str
  sample: ["db-1 is bound to no chassis, so no host receives the packet there"]
delivered_to:
  description: Ports to which the packet is delivered. A broadcast can have several.
  returned: success
  type: list
  elements: dict
  contains:
    port: {description: Name of the port., type: str, sample: db-1}
    type:
      description: Port type in the Southbound. It is empty for interfaces of virtual machines and containers, and
        V(localnet) for the connection to a physical network.
      type: str
    datapath: {description: Name of the switch., type: str}
    datapath_type: {description: "V(switch) or V(router).", type: str}
    network_name: {description: Physical network of a V(localnet) port., type: str}
decided_by:
  description: Entry of RV(steps) that determined the verdict; C(null) if the packet is delivered. If a real request
    arrives but its reply does not, this is the flow that stopped the reply.
  returned: success
  type: dict
rows:
  description: Northbound rows that the packet matched, in path order, such as ACLs, routes, NAT rules and load
    balancers.
  returned: success
  type: list
  elements: dict
  contains:
    table: {description: Table of the row., type: str, sample: ACL}
    uuid: {description: UUID of the row., type: str}
    name: {description: "Name of the row, or a short description if it has no name.", type: str}
    title:
      description: The rule or filter that the row belongs to, as named in the network definition.
      returned: for rows that M(northbound.ovn.network) has generated
      type: str
    of:
      description: The parent row, as C(table) and C(name); C(null) if there is none.
      type: dict
      sample: {table: Logical_Switch, name: db}
    row: {description: All columns of the row., type: dict}
load_balancing:
  description: Load balancers that the packet passed through, in path order.
  returned: success
  type: list
  elements: dict
  sample: [{backend: "10.2.0.11:8080", backends: ["10.2.0.11:8080", "10.2.0.12:8080"], load_balancer: www}]
nat:
  description: Address translations, in path order.
  returned: success
  type: list
  elements: dict
  sample: [{type: snat, address: 192.0.2.10, rule: snat 192.0.2.10 10.1.0.0/24}]
gateways:
  description: Gateway ports through which the packet passes. C(chassis) is where the port is currently bound; C(null)
    if it is not bound.
  returned: success
  type: list
  elements: dict
  sample: [{port: cr-edge-public, type: chassisredirect, datapath: edge, chassis: gw1}]
selected:
  description: The equal-cost routes or policies that were selected.
  returned: success
  type: list
  elements: dict
  sample: [{stage: lr_in_ip_routing, member: 1}]
steps:
  description: Path of the packet, table by table. Tables without effect are omitted.
  returned: success
  type: list
  elements: dict
  contains:
    datapath: {description: Name of the switch or router., type: str}
    datapath_type: {description: "V(switch) or V(router).", type: str}
    pipeline: {description: "V(ingress) or V(egress).", type: str}
    inport: {description: Port through which the packet entered this switch or router., type: str}
    outport: {description: Port through which the packet leaves; C(null) if not known yet., type: str}
    table: {description: Number of the logical flow table., type: int}
    stage: {description: Name of the logical flow table., type: str, sample: ls_out_acl_eval}
    priority: {description: Priority of the flow; C(null) if none matched., type: int}
    match: {description: Match of the flow., type: str}
    actions: {description: Actions of the flow., type: list, elements: str}
    changes: {description: Changes to the packet made by connection tracking or by a selection., type: list,
      elements: str}
    notes: {description: Comments from C(ovn-trace)., type: list, elements: str}
    within:
      description: Empty for the packet itself. Otherwise the action that created this copy or answer, such as V(clone),
        V(arp) or V(tcp_reset).
      type: list
      elements: str
    flow: {description: First 8 digits of the logical flow's UUID; C(null) if none matched., type: str}
    source: {description: Location in the source code of C(ovn-northd) that created the flow., type: str}
    row:
      description: "Northbound row from which the flow was created, as in RV(rows); C(null) if there is none."
      type: dict
packet:
  description: The simulated packet with the addresses that were chosen.
  returned: success
  type: dict
  sample:
    inport: web-1
    source_mac: "02:00:00:00:00:01"
    destination_mac: "02:00:00:00:10:01"
    source: 10.1.0.11
    destination: 10.2.0.11
    protocol: tcp
    source_port: null
    destination_port: 22
    vlan: null
    ttl: 64
microflow:
  description: The packet as an expression of OVN's match language.
  returned: success
  type: str
command:
  description: The C(ovn-trace) command for this packet, which you can run by hand. The command does not apply the
    module's corrections, and may choose any backend.
  returned: success
  type: str
text:
  description: Output of C(ovn-trace).
  returned: success
  type: str
complaints:
  description:
    - Flows that C(ovn-trace) cannot parse. C(ovn-controller) ignores them as well, so each of them is a rule without
      effect.
    - If C(ovn-trace) is not from the deployed release, the task fails instead, since C(ovn-controller) may understand
      these flows.
    - In OVN 26.03, C(ovn-trace) reports only the first such flow.
  returned: success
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

from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._task.answer import ANSWER_SPEC, answer
from ansible_collections.northbound.ovn.plugins.module_utils._task.document_file import refuse_repeated_keys
from ansible_collections.northbound.ovn.plugins.module_utils._task.lazy_sandbox import copy_as_proposed
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import start
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._verify.reachability.one_packet import (
    OnePacket,
    with_ports,
)
from ansible_collections.northbound.ovn.plugins.module_utils._verify.reachability.outcomes import Tools
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.addressing import Request
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.packet import PROTOCOLS
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.program import checked_states

PACKET: dict[str, Any] = {
    "from": {"type": "str", "required": True},
    "to": {"type": "str"},
    "protocol": {"type": "str", "choices": list(PROTOCOLS), "default": "icmp"},
    "destination_port": {"type": "int"},
    "source_port": {"type": "int"},
    "ip_version": {"type": "int", "choices": [4, 6]},
    "source": {"type": "str"},
    "source_mac": {"type": "str"},
    "destination_mac": {"type": "str"},
    "gateway": {"type": "str"},
    "vlan": {"type": "int"},
    "ttl": {"type": "int", "default": 64},
}
CHOICES: dict[str, Any] = {
    "ct_states": {"type": "list", "elements": "str", "default": ["new"]},
    "backend": {"type": "str"},
    "ecmp_member": {"type": "int", "default": 1},
}


# With other values of these options, only a simulation can answer.
ORDINARY: dict[str, Any] = {
    "ct_states": ["new"],
    "backend": None,
    "ecmp_member": 1,
    "source_port": None,
    "destination_mac": None,
    "vlan": None,
    "ttl": 64,
}


def obstacle(params: dict[str, Any]) -> Optional[InvalidValue]:
    """Return why real packets cannot answer the question; `None` if they can."""
    unusual = [name for name, value in ORDINARY.items() if params[name] != value]
    if params["protocol"] in ("arp", "rs"):
        unusual.append("protocol")
    if not unusual:
        return None
    return InvalidValue(
        "only a simulation has such packets", option=", ".join(unusual), remedy="set answer_by to simulation"
    )


def main() -> None:
    """Run the module."""
    module = start({**ANSWER_SPEC, **PACKET, **CHOICES})
    refuse_repeated_keys(module)
    params = module.params
    request = Request(params["from"], **{name: params[name] for name in PACKET if name != "from"})

    def question(tools: Tools) -> dict[str, Any]:
        packet = OnePacket(
            tools,
            with_ports(tools, request),
            checked_states(params["ct_states"]),
            params["backend"],
            params["ecmp_member"],
        )
        return packet.result(packet.outcomes()[0])

    guarded(
        module, lambda: {"changed": False, **answer(module, question, obstacle(params), prepare_site=copy_as_proposed)}
    )


if __name__ == "__main__":
    main()
