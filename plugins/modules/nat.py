#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage NAT rules of logical routers."""

from __future__ import annotations

DOCUMENTATION = r"""
module: nat
short_description: Manage NAT rules of routers
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(NAT) table of the OVN Northbound database.
  - A NAT rule has no name. Within its router, it is identified by O(type), O(external_ip), O(logical_ip),
    O(external_port_range) and, if the server has this column, O(match). A rule without O(external_port_range) or
    O(match) is different from a rule with them. O(gateway_port) is part of the identity only if it is given.
  - To change one of these options, remove the rule and create another one, or give O(uuid). With O(uuid) they are set
    like all other options.
  - Like C(ovn-nbctl), the module rejects a rule that differs from an existing rule only in O(logical_ip) (for V(snat),
    only in O(external_ip)), because OVN could apply either rule. However, each gateway port can have its own rule. A
    rule belongs to the port in O(gateway_port), or by default to the port whose network contains O(external_ip).
  - OVN applies NAT rules only on a gateway router or at a gateway port, and ignores them elsewhere. For a gateway
    router, set C(chassis) in O(northbound.ovn.logical_router#module:options). For a gateway port, set
    O(northbound.ovn.logical_router_port#module:gateway_chassis).
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_remotes
  - northbound.ovn._connection.wait
  - northbound.ovn._match
  - northbound.ovn._state
options:
  router:
    description: Name or UUID of the logical router. Required unless O(uuid) is given.
    type: str
  type:
    description:
      - V(snat) changes the source address of packets from O(logical_ip) to O(external_ip).
      - V(dnat) changes the destination address of packets from O(external_ip) to O(logical_ip).
      - V(dnat_and_snat) does both, as for a floating IP address.
      - Required unless O(uuid) is given.
    type: str
    choices: [snat, dnat, dnat_and_snat]
  external_ip:
    description: External IP address. Required unless O(uuid) is given.
    type: str
  logical_ip:
    description: Internal IP address. For V(snat), this can also be a network in CIDR notation. Required unless O(uuid)
      is given.
    type: str
  external_port_range:
    description:
      - Range of ports after the translation, for instance V(20000-30000). It does not select the packets to which the
        rule applies. If not given or empty, OVN does not restrict the ports.
      - With V(snat), outgoing connections get a source port in this range.
      - With V(dnat), incoming connections to B(all) ports of O(external_ip) get a destination port in this range.
        V(dnat_and_snat) does both. With these two types, the task fails unless you accept the
        C(nat_translates_all_ports) warning. To forward one port, use M(northbound.ovn.load_balancer).
      - The range has no effect with C(stateless) in O(options).
    type: str
  gateway_port:
    description:
      - Name or UUID of the gateway port that performs the translation, for a router with several gateway ports. An
        empty string removes it. If the rule has no gateway port, OVN uses the gateway port whose network contains
        O(external_ip); OVN 22.06 ignores such a rule.
      - If not given, the task matches an existing rule regardless of its gateway port. Set this option if several rules
        differ only in their gateway port.
    type: str
  match:
    description: Expression in ovn-sb(5) syntax that packets must also match to be translated. If not given or empty,
      all packets match. Needs OVN 24.09.
    type: str
  priority:
    description: Priority among the rules with O(match), at most V(32767). The highest priority wins. Only for rules
      with O(match). Needs OVN 24.09.
    type: int
  logical_port:
    description:
      - Name of the switch port that uses O(logical_ip). If you set both this option and O(external_mac), the
        translation happens on that port's chassis instead of the gateway chassis (distributed NAT).
      - Applies only to V(dnat_and_snat) rules, and has no effect without O(external_mac). An empty string in both
        options turns distributed NAT off.
    type: str
  external_mac:
    description: MAC address with which the chassis of O(logical_port) answers ARP requests for O(external_ip). No other
      port on the external switch may use this address.
    type: str
  allowed_ext_ips:
    description:
      - Name or UUID of the address set of external peers to which the rule applies. An empty string removes it.
      - Mutually exclusive with O(exempted_ext_ips).
    type: str
  exempted_ext_ips:
    description: Name or UUID of the address set of external peers to which the rule does not apply. An empty string
      removes it.
    type: str
  options:
    description:
      - Additional settings. C(stateless) translates without connection tracking, for V(dnat_and_snat) rules.
        C(add_route) announces the address to neighboring routers.
      - A new rule gets C(stateless=false) unless C(stateless) is given, as with C(ovn-nbctl), which cannot handle rules
        without this key.
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
  additional:
    description:
      - Set this if you want the rule in addition to one with the same addresses or a wider O(logical_ip), or to another
        V(dnat) rule for O(logical_ip). Otherwise, the task fails, because that rule would stay in effect.
      - Without this option, O(state=absent) fails if it finds only a similar rule, such as one with a port range.
    type: bool
    default: false
seealso:
  - module: northbound.ovn.logical_router
  - module: northbound.ovn.logical_router_port
  - name: ovn-nb(5)
    description: The Northbound database, table NAT.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a router
  northbound.ovn.logical_router:
    name: edge

- name: Create a gateway port on the router
  northbound.ovn.logical_router_port:
    router: edge
    name: edge-outside
    mac: "02:00:00:00:01:02"
    networks: [192.0.2.10/24]
    gateway_chassis:
      - chassis_name: chassis-1
        priority: 20

- name: Translate an internal network to the router's address (SNAT)
  northbound.ovn.nat:
    router: edge
    type: snat
    external_ip: 192.0.2.10
    logical_ip: 10.1.0.0/24

- name: Assign a floating IP address to one workload
  northbound.ovn.nat:
    router: edge
    type: dnat_and_snat
    external_ip: 192.0.2.11
    logical_ip: 10.1.0.11

- name: Translate the floating IP address on the workload's own chassis
  northbound.ovn.nat:
    router: edge
    type: dnat_and_snat
    external_ip: 192.0.2.11
    logical_ip: 10.1.0.11
    logical_port: web-1
    external_mac: "02:00:00:00:02:11"

- name: Remove the floating IP address
  northbound.ovn.nat:
    router: edge
    type: dnat_and_snat
    external_ip: 192.0.2.11
    logical_ip: 10.1.0.11
    state: absent
"""

RETURN = r"""
row:
  description: The rule after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    router:
      description: Name of the logical router, or its UUID if the UUID was given.
      returned: when the row exists
      type: str
      sample: edge
    type:
      description: Type of translation.
      returned: when the row exists
      type: str
      sample: snat
    external_ip:
      description: External IP address.
      returned: when the row exists
      type: str
      sample: 192.0.2.10
    logical_ip:
      description: Internal IP address or network.
      returned: when the row exists
      type: str
      sample: 10.1.0.0/24
    external_port_range:
      description: Range of external ports; empty if not restricted.
      returned: when the row exists
      type: str
      sample: 20000-30000
    gateway_port:
      description: Name of the gateway port that performs the translation; C(null) if OVN chooses it.
      returned: when the row exists
      type: str
      sample: edge-outside
    match:
      description: Expression that packets must also match; empty if all packets match.
      returned: when the row exists and the server has the column
      type: str
      sample: ip4.dst == 198.51.100.0/24
    priority:
      description: Priority among the rules with a match.
      returned: when the row exists and the server has the column
      type: int
      sample: 0
    logical_port:
      description: Switch port whose chassis performs the translation; C(null) if the gateway chassis does.
      returned: when the row exists
      type: str
      sample: web-1
    external_mac:
      description: MAC address for the external IP address; C(null) if the gateway port's MAC address is used.
      returned: when the row exists
      type: str
      sample: "02:00:00:00:02:11"
    allowed_ext_ips:
      description: Name of the address set of external peers to which the rule applies; C(null) if there is none.
      returned: when the row exists
      type: str
      sample: partners
    exempted_ext_ips:
      description: Name of the address set of external peers to which the rule does not apply; C(null) if there is none.
      returned: when the row exists
      type: str
      sample: internal
    options:
      description: Additional settings.
      returned: when the row exists
      type: dict
      sample: {stateless: "false"}
    external_ids:
      description: Keys and values of other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: b2a40bb0-6b0c-4df3-8c44-9b1f0c7be6f1
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.nat import NAT
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(NAT)


if __name__ == "__main__":
    main()
