#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send test packets as if a workload sent them, and show where they pass."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_packet_test
short_description: "Internal: Send test packets from a port"
version_added: 1.0.0
description:
  - Sends packets through Open vSwitch as if the interface of a workload or of a physical network sent them. It shows
    which interfaces and tunnels of this chassis they and their replies pass, and what Open vSwitch does with them.
  - The packets open TCP or SCTP connections, or are pings or UDP datagrams. Once one has a reply, some follow that are
    as large as the interface allows. The module resets the TCP connections.
  - It also resolves the addresses of workloads and next hops by ARP or neighbor discovery.
  - In check mode, it sends nothing, and only observes.
  - The playbook C(northbound.ovn.explain) runs the module on the chassis on the path, and evaluates the results.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
options:
  from:
    description: Logical port that sends the packets. Without an interface for it, this chassis only observes.
    type: str
    required: true
  packet:
    description: The packet, as RV(northbound.ovn.path_info#module:trace) describes it in C(packet). Additional keys are
      ignored.
    type: dict
    required: true
  number:
    description:
      - Chassis recognize the packets of a test by this number, so all of them need the same one, and each test another
        one.
      - By default, it is random. RV(number) has it.
    type: int
  ports:
    description: Logical ports whose interfaces are observed.
    type: list
    elements: str
    default: []
  networks:
    description: Bridges whose physical networks are observed, each with a list of the next hops there.
    type: dict
    default: {}
  vlans:
    description: VLAN tags of these physical networks, by bridge.
    type: dict
    default: {}
  entrance:
    description: Bridge in O(networks) through which the packets enter, if the sender is outside OVN. O(from) is then
      the port of type V(localnet).
    type: str
  always_resolve:
    description: Resolve the addresses in O(networks) even if all packets that leave there get answers.
    type: bool
    default: false
  call_back:
    description: With O(entrance), ping the sender from the address that it calls. The reply shows that it reaches this
      address.
    type: bool
    default: false
  hosts:
    description: The workloads as RV(northbound.ovn.path_info#module:hosts) describes them. If one seems to be silent,
      it is pinged to test its routes.
    type: dict
    default: {}
  look_inside:
    description:
      - Read the addresses, routes and listening sockets of workloads that are network namespaces, such as containers.
      - Such a sender also opens three connections itself, which pass its routes and its firewall.
    type: bool
    default: false
  bind:
    description: With O(look_inside), the sender connects from the source address of O(packet), and not from the one
      that its routes choose.
    type: bool
    default: false
  count:
    description: Additional small packets, which show loss and delay; at most 100. With them, pings show whether large
      replies pass.
    type: int
    default: 0
  step:
    description:
      - V(all) does everything in one task.
      - To observe other chassis, run V(listen) on them before the sender's chassis runs V(all), and V(report)
        afterwards, all with the same O(number). In between, a process keeps the sockets open, for 15 minutes at most.
    type: str
    choices: [all, listen, report]
    default: all
  seconds:
    description: How long to wait for replies, or to observe if this chassis does not send; at most 600.
    type: int
    default: 2
  watch:
    description: Seconds to wait afterwards until a packet of the sender itself to the same service has a reply; at most
      600.
    type: int
    default: 0
  db:
    description: Address of the Open vSwitch database on this host.
    type: str
    default: unix:/var/run/openvswitch/db.sock
  timeout:
    description: Seconds to wait for the database.
    type: int
    default: 30
notes:
  - The task needs root. It cannot observe DPDK interfaces.
seealso:
  - module: northbound.ovn.path_info
    description: Returns the packet, and the chassis on its path.
"""

EXAMPLES = r"""
- name: Find the path between a web server and the database
  northbound.ovn.path_info:
    from: web-1
    to: db-1
    destination_port: 5432
  register: path

- name: Check whether the database answers
  northbound.ovn.internal_packet_test:
    from: web-1
    packet: "{{ path.trace.packet }}"
  register: test

- name: Show the result
  ansible.builtin.debug:
    msg: "{{ 'The database answers' if test.answered else test.places }}"
"""

RETURN = r"""
answered:
  description: Whether a small and a large packet received a reply. V(null) if this chassis has sent none.
  returned: success
  type: bool
number:
  description: Number of this test.
  returned: success
  type: int
places:
  description: The observed interfaces.
  returned: success
  type: list
  elements: dict
  contains:
    kind: {description: "V(workload) or V(physical).", type: str}
    interface: {description: Name of the interface., type: str, sample: tap1}
    type: {description: Its type in Open vSwitch., type: str}
    bridge: {description: Its bridge., type: str, sample: br-int}
    port:
      description: "Its logical port, or V(null) for the interface of a physical network."
      type: str
      sample: web-1
    mtu: {description: Its MTU., type: int, sample: 1442}
    standby:
      description: "Whether it is a member of a bond that uses another one, and ignores what this one receives."
      type: bool
    observed:
      description: "V(false) if this host has no such device, as with DPDK, or if frames were missed."
      type: bool
    requests:
      description: Test packets that have passed, V(small) and V(large). Those of the sender do not pass its own
        interface.
      type: list
      elements: str
    replies:
      description: Replies that have passed, by the size of the request.
      type: dict
      contains:
        kind:
          description: "V(answered), V(refused), or V(too_big) if a router cannot transport the packet."
          type: str
        source: {description: Address that replied., type: str}
        mtu:
          description: "MTU of the host that replied; V(null) if the reply does not tell it, as with other protocols
            than TCP."
          type: int
      sample: {small: {kind: answered, source: 10.2.0.11, mtu: 1442}}
    neighbors:
      description: Addresses that were resolved, with the MAC addresses in the replies, or V(null) without a reply.
      type: dict
      sample: {10.1.0.11: "02:00:00:00:00:01"}
    packets:
      description:
        - Each packet of the test that has passed, with its C(role) and C(number), its C(kind) (V(request), V(answered),
          V(refused), V(too_big), V(expired) or V(reset)), whether it was C(inbound) to Open vSwitch, its C(time),
          C(count), addresses, C(vlan) and C(checksum) (V(right), V(wrong) or V(missing)).
        - For a refusal, C(unreachable) is V(network) or V(host) if it says that the packet cannot get there.
      type: list
      elements: dict
    resolutions:
      description: The requests for MAC addresses that concern the test and their replies.
      type: list
      elements: dict
    traces:
      description:
        - What C(ofproto/trace) tells about a V(request) and a packet of the kind V(answered) that entered Open vSwitch
          here.
        - C(untracked) is the connection tracking zone that lacks the connection of an answer, if the flows drop it for
          this reason.
        - C(underlay_drops) is V(true) if C(remark) names a flow of the underlay that drops the encapsulated packet.
      type: dict
      sample:
        request:
          bridge: br-int
          table: 0
          flow: "ip, priority 65535"
          drops: true
          tunnel: null
          workloads: {}
          passes: [ct]
          remark: null
tunnels:
  description: Like RV(places), for the encapsulated packets on all devices (C(kind) is V(underlay)), and for the tunnel
    devices of the kernel (V(tunnel)).
  returned: success
  type: list
  elements: dict
workloads:
  description: With O(look_inside), the C(device), C(mac), C(addresses), C(route) and the addresses on which it
    C(listens) of each examined workload, by port. C(namespace) is its path, C(waiting) counts the connections that its
    service does not accept, and C(suspended) has the stopped processes of this service.
  returned: success
  type: dict
own:
  description: With O(look_inside), the result of each own connection, V(answered), V(refused), V(silent), V(stalled)
    after the handshake, or an error.
  returned: success
  type: list
  elements: str
replied:
  description: Whether the application has replied to an own connection. With TCP, it has sent data or closed it.
  returned: success
  type: bool
size:
  description: Bytes of the large packets; 0 if none was sent.
  returned: success
  type: int
watched:
  description: The value of O(watch).
  returned: success
  type: int
limited:
  description: Packets that rate limits have dropped on this chassis during the test, including those of others.
  returned: success
  type: int
userspace:
  description: Whether the chassis has the userspace datapath.
  returned: success
  type: bool
wrong_checksums:
  description: Whether this datapath has tracked packets with wrong checksums in the last minute.
  returned: success
  type: bool
began:
  description: When the module began to observe, as Unix time.
  returned: success
  type: float
ended:
  description: When it ended.
  returned: success
  type: float
connections:
  description: How many connections Open vSwitch tracks on this chassis, and its C(limit). It is V(null) if they cannot
    be read.
  returned: success
  type: dict
  sample: {count: 1200, limit: 262144}
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import secrets
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.host import LOCAL_SPEC, open_vswitch
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.interfaces import everything
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.chassis_test import ChassisTest
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.probe import MOST, of_options
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.switch import Bridges
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import require
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

SPEC: dict[str, Any] = {
    "from": {"type": "str", "required": True},
    "packet": {"type": "dict", "required": True},
    "number": {"type": "int"},
    "ports": {"type": "list", "elements": "str", "default": []},
    "networks": {"type": "dict", "default": {}},
    "vlans": {"type": "dict", "default": {}},
    "entrance": {"type": "str"},
    "always_resolve": {"type": "bool", "default": False},
    "call_back": {"type": "bool", "default": False},
    "hosts": {"type": "dict", "default": {}},
    "look_inside": {"type": "bool", "default": False},
    "bind": {"type": "bool", "default": False},
    "count": {"type": "int", "default": 0},
    "step": {"type": "str", "choices": ["all", "listen", "report"], "default": "all"},
    "seconds": {"type": "int", "default": 2},
    "watch": {"type": "int", "default": 0},
}
LIMITS = {"count": MOST, "seconds": 600, "watch": 600}


def work(module: AnsibleModule) -> dict[str, Any]:
    """Do the step of the test."""
    params = module.params
    step = params["step"]
    for name, most in LIMITS.items():
        if not 0 <= params[name] <= most:
            raise InvalidValue(f"must be between 0 and {most}, not {params[name]}", option=name)
    number = secrets.randbits(31) if params["number"] is None else params["number"]
    probe = of_options(number, params["packet"])
    with open_vswitch(params) as client:
        test = ChassisTest(module.run_command, params, probe, everything(client))
    result = {"changed": False, "number": probe.number}
    if step == "report":
        test.resume()
    else:
        test.begin()
    if step == "listen":
        test.pause()
        return result
    with Bridges() as bridges:
        if step == "all":
            has_sent = not module.check_mode and test.send(bridges)
            if not has_sent:
                test.observe()
        if not module.check_mode:
            test.query_receivers(bridges)
    return {**result, **test.report()}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {**LOCAL_SPEC, **SPEC}, required_if=[("step", "report", ["number"])], supports_check_mode=True
    )
    require(module, ["netaddr"])
    guarded(module, lambda: work(module))


if __name__ == "__main__":
    main()
