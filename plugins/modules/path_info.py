#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find why a host cannot reach another."""

from __future__ import annotations

DOCUMENTATION = r"""
module: path_info
short_description: Find why a host cannot reach another
version_added: 1.0.0
description:
  - Follows a packet from one host to another, and returns the first cause that stops it, with the evidence and a remedy.
  - Also returns the ports, gateways and chassis on the way, and the ACLs, routes and NAT rules that the packet meets.
  - The module reads the Northbound and the Southbound. The playbook C(northbound.ovn.explain) also checks the chassis on the way.
  - Nothing is changed, and no packet is sent in the network itself.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.sb
  - northbound.ovn._connection
  - northbound.ovn._connection.sb
  - northbound.ovn._connection.trace
requirements:
  - C(ovn-trace), from the package C(ovn-common) (Debian, Ubuntu) or C(ovn) (Fedora, RHEL), on the host that runs the module
options:
  from:
    description:
      - Host that sends. This is the name of its logical port, its IP address, its name in the DNS records of OVN, which Neutron and Incus write, or the name
        of its port or the ID of its server in Neutron.
      - Hosts outside OVN have V(internet), or an address that no port has. Their packets enter through the physical network from which O(to) is reachable.
    type: str
    required: true
  to:
    description:
      - Host that receives, by the same names, or any IP address.
      - V(internet) is an address outside the site.
    type: str
    required: true
  containers:
    description:
      - Results of M(northbound.ovn.container_info) by host. O(from) and O(to) can then be V(HOST:CONTAINER).
    type: dict
    default: {}
  protocol:
    description: Protocol of the packet. By default V(tcp) with O(destination_port), and otherwise V(icmp).
    type: str
    choices: [tcp, udp, sctp, icmp]
  destination_port:
    description: Destination port. The protocols V(tcp), V(udp) and V(sctp) need it.
    type: int
  gateway:
    description:
      - Router port that the sender uses, by name or by one of its addresses, if its switch has several routers.
      - For senders outside OVN, this is the router port that receives their packets, if several physical networks are possible.
    type: str
  source:
    description: IP address of the sender, if OVN does not know it, as with the addresses C(unknown) and for hosts behind a port of type V(localnet).
    type: str
  source_mac:
    description: MAC address of the sender, if OVN does not know it.
    type: str
  answer_by:
    description:
      - With V(packets), real packets verify the result in a copy of the network, in a temporary directory. M(northbound.ovn.trace_info) has its requirements.
      - With V(simulation), C(ovn-trace) alone computes the way of the packet.
      - V(auto) means V(packets) if a copy is possible, as in O(northbound.ovn.trace_info#module:answer_by). Otherwise it means V(simulation), with a warning.
    type: str
    choices: [auto, packets, simulation]
    default: auto
seealso:
  - module: northbound.ovn.trace_info
    description: Shows each step of a packet.
  - module: northbound.ovn.port_binding_info
    description: Shows why ports are not up.
"""

EXAMPLES = r"""
- name: Find out why a web server cannot reach the database
  northbound.ovn.path_info:
    from: web-1
    to: db-1
    destination_port: 5432
  register: path

- name: Show the cause
  ansible.builtin.debug:
    msg: "{{ path.summary }}"

- name: Find the chassis between a web server and the internet
  northbound.ovn.path_info:
    from: web-1
    to: internet
    destination_port: 443
  register: path

- name: Show their names
  ansible.builtin.debug:
    msg: "{{ path.chassis | map(attribute='name') }}"
"""

RETURN = r"""
summary:
  description: The result as lines of text.
  returned: success
  type: list
  elements: str
  sample:
    - "web-1 -> db-1, tcp 22: does not connect."
    - Cause   The ACL no-ssh of db drops the packet.
connects:
  description: V(false) if there is a cause, V(true) if packets have got a reply, and V(null) if neither is known.
  returned: success
  type: bool
cause:
  description: The first cause on the way; V(null) if none was found.
  returned: success
  type: dict
  contains:
    code:
      description:
        - Kind of the cause, for programs. The ends have V(not_found), V(ambiguous), V(no_address) and V(host_failed), ports V(port_disabled),
          V(port_unbound) and V(port_down), gateways V(gateway_unbound) and V(no_gateway), physical networks V(no_bridge_mapping), chassis V(chassis_late),
          and C(ovn-northd) V(northd_late).
        - Rules have V(router_disabled), V(port_security), V(acl), V(no_route), V(wrong_route), V(bfd_down), V(policy), V(no_backend),
          V(balancer_bypassed), V(no_neighbor) and V(dropped). V(lost) is any other loss of packets.
      type: str
      sample: acl
    text: {description: The cause in one sentence., type: str}
    seen: {description: Evidence for the cause., type: str}
    remedy: {description: What to do., type: str}
    chassis: {description: "Chassis with the fault, or V(null) if the databases have it.", type: str}
fine:
  description: What works on the way.
  returned: success
  type: list
  elements: str
  sample: [web-1 is up on hv1]
question:
  description: The connection in question.
  returned: success
  type: str
  sample: web-1 -> db-1, tcp 22
ports:
  description: The ports of the sender, the gateways and the receivers, as M(northbound.ovn.port_binding_info) returns them.
  returned: success
  type: list
  elements: dict
gateways:
  description: Names of the gateway ports on the way. RV(ports) has the chassis that have them, and those that could.
  returned: success
  type: list
  elements: str
  sample: [cr-edge-public]
chassis:
  description: The chassis on the way.
  returned: success
  type: list
  elements: dict
  contains:
    name: {description: Name of the chassis., type: str}
    hostname: {description: Name of its host., type: str}
    encaps: {description: Its tunnel endpoints., type: list, elements: dict}
    interfaces: {description: Ports of workloads on the way that are bound to it., type: list, elements: str}
    gateways: {description: Gateway ports on the way that are bound to it., type: list, elements: str}
    networks: {description: "Physical networks through which the packet leaves, each with its bridge.", type: dict}
exits:
  description: Where the packet leaves OVN into a physical network, also if the next hop has not been seen there yet.
  returned: success
  type: list
  elements: dict
  contains:
    network: {description: Name of the physical network., type: str, sample: public}
    chassis: {description: "Chassis where the packet leaves; V(null) if none has the gateway.", type: str}
    bridge: {description: "Bridge of this chassis for the network; V(null) if it has none.", type: str, sample: br-ex}
    vlan: {description: "VLAN tag of the port of type V(localnet); V(null) for untagged packets.", type: int}
    next_hop: {description: "Address to which the packet is sent there: that of the gateway, or the destination itself.", type: str, sample: 192.0.2.254}
    source: {description: "Source address of the packet there, after SNAT.", type: str, sample: 192.0.2.10}
trace:
  description:
    - Results of M(northbound.ovn.trace_info) for the packet, such as C(rows) and C(nat) with the rules that it meets.
    - V(null) if an end was not found.
  returned: success
  type: dict
answered_by:
  description: V(packets) or V(simulation), see O(answer_by).
  returned: success
  type: str
simulated_because:
  description: Why no packets have answered with O(answer_by=auto); V(null) if they have, or if O(answer_by) decided it.
  returned: success
  type: str
"""

from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._answer import ANSWER_SPEC, answer
from ansible_collections.northbound.ovn.plugins.module_utils._module import COPY_SPEC, SB_SPEC, TRACE_SPEC, start
from ansible_collections.northbound.ovn.plugins.module_utils._outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._path._explain import explain
from ansible_collections.northbound.ovn.plugins.module_utils._questions._outcomes import Tools
from ansible_collections.northbound.ovn.plugins.module_utils._trace._addressing import Request

SPEC: dict[str, Any] = {
    "from": {"type": "str", "required": True},
    "to": {"type": "str", "required": True},
    "containers": {"type": "dict", "default": {}},
    "protocol": {"type": "str", "choices": ["tcp", "udp", "sctp", "icmp"]},
    "destination_port": {"type": "int"},
    "gateway": {"type": "str"},
    "source": {"type": "str"},
    "source_mac": {"type": "str"},
    "answer_by": ANSWER_SPEC["answer_by"],
}


def main() -> None:
    """Run the module."""
    module = start({**SB_SPEC, **TRACE_SPEC, **SPEC})
    params = module.params
    params.update(dict.fromkeys(COPY_SPEC), without=[])  # the question is about the running network
    port = params["destination_port"]
    protocol = params["protocol"] or ("icmp" if port is None else "tcp")
    given = {name: params[name] for name in ("gateway", "source", "source_mac")}
    request = Request(params["from"], params["to"], protocol, destination_port=port, **given)

    def question(tools: Tools) -> dict[str, Any]:
        return explain(tools, request, params["containers"])

    guarded(module, lambda: {"changed": False, **answer(module, question)})


if __name__ == "__main__":
    main()
