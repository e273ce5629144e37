#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage QoS rules of logical switches."""

from __future__ import annotations

DOCUMENTATION = r"""
module: qos
short_description: Manage QoS rules of switches
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(QoS) table of the OVN Northbound database.
  - A rule marks packets that pass through a logical switch, or limits their rate. The matching rule with the highest
    priority applies.
  - A rule is identified by its switch, O(direction), O(priority) and O(match). To change one of these options, remove
    the rule and create another one, or give O(uuid). With O(uuid), you can change them like any other option.
  - OVN stores any string as O(match), but C(ovn-controller) ignores a rule whose match is not a valid expression. The
    module therefore rejects invalid expressions; see O(check_match). To test what a rule does, use
    M(northbound.ovn.trace_info).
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
  switch:
    description: Name or UUID of the logical switch. Required unless O(uuid) is given.
    type: str
  direction:
    description:
      - V(from-lport) applies to packets that the ports send, V(to-lport) to packets that they receive.
      - Required unless O(uuid) is given.
    type: str
    choices: [from-lport, to-lport]
  priority:
    description: Priority of the rule, V(0) to V(32767). The matching rule with the highest priority applies. Required
      unless O(uuid) is given.
    type: int
  match:
    description:
      - Expression that packets must match, in the syntax of ovn-sb(5), for instance V(inport == "web-1" && ip4).
        Required unless O(uuid) is given.
      - C(outport) can only be used with V(to-lport).
      - Matches are compared as expressions, so another spelling identifies the same row.
    type: str
  action:
    description:
      - Marks to set on matching packets. C(dscp), V(0) to V(63), is set in the IP header. C(mark), V(1) to
        V(4294967295), stays with the packet within the hypervisor (needs OVN 24.03).
      - To create a rule, O(action) or O(bandwidth) is required.
    type: dict
  bandwidth:
    description:
      - Rate limit for matching packets. Packets that exceed it are dropped. C(rate) is in kilobits per second. C(burst)
        is the number of kilobits that may be sent at once, and needs C(rate).
      - Both values must be between V(1) and V(4294967295).
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
  additional:
    description:
      - Set this if you want the rule in addition to one with the same O(match), or a wider O(match) with the same
        O(priority). Otherwise, the task fails, because that rule would stay in effect.
      - Without this option, O(state=absent) fails if it finds only a similar rule.
    type: bool
    default: false
seealso:
  - module: northbound.ovn.logical_switch
  - module: northbound.ovn.acl
  - name: ovn-nb(5)
    description: The QoS table in the Northbound database manual.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
  - name: ovn-sb(5)
    description: The Southbound database manual, which describes match expressions under the Logical_Flow table.
    link: https://www.ovn.org/support/dist-docs/ovn-sb.5.html
"""

EXAMPLES = r"""
- name: Create a switch
  northbound.ovn.logical_switch:
    name: web

- name: Mark SIP packets as expedited
  northbound.ovn.qos:
    switch: web
    direction: from-lport
    priority: 1000
    match: udp.dst == 5060
    action:
      dscp: 46

- name: Limit a port to 10 Mbit/s
  northbound.ovn.qos:
    switch: web
    direction: from-lport
    priority: 100
    match: inport == "web-1"
    bandwidth:
      rate: 10000
      burst: 1000

- name: Raise the limit of the port to 20 Mbit/s and keep its burst
  northbound.ovn.qos:
    switch: web
    direction: from-lport
    priority: 100
    match: inport == "web-1"
    bandwidth:
      rate: 20000

- name: Remove the rule for SIP packets
  northbound.ovn.qos:
    switch: web
    direction: from-lport
    priority: 1000
    match: udp.dst == 5060
    state: absent
"""

RETURN = r"""
row:
  description: The rule after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    switch:
      description: Name of the logical switch, or its UUID if the UUID was given.
      returned: when the row exists
      type: str
      sample: web
    direction:
      description: V(from-lport) for packets that the ports send, V(to-lport) for packets that they receive.
      returned: when the row exists
      type: str
      sample: from-lport
    priority:
      description: Priority of the rule.
      returned: when the row exists
      type: int
      sample: 100
    match:
      description: The expression that packets must match.
      returned: when the row exists
      type: str
      sample: inport == "web-1"
    action:
      description: Marks that are set on matching packets.
      returned: when the row exists
      type: dict
      sample: {dscp: 46}
    bandwidth:
      description: Rate limit for matching packets.
      returned: when the row exists
      type: dict
      sample: {rate: 20000, burst: 1000}
    external_ids:
      description: Keys and values for other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
uuid:
  description: The row's UUID. In check mode, this is C(null) for a row that would be created.
  returned: success
  type: str
  sample: 8f1c0a52-3c0e-4c7c-9d27-2b1f5c6d7e01
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.qos import QOS
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(QOS)


if __name__ == "__main__":
    main()
