#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_rule_usage_info
short_description: "Internal: Count rule hits on a chassis"
version_added: 1.0.0
description:
  - Returns how many packets ACLs, NAT rules, static routes, routing policies and load balancers have matched on this
    chassis.
  - The playbook C(northbound.ovn.rule_usage) adds the counts of all chassis, and the names of the rules.
  - Of a connection, an ACL with the action C(allow-related) counts the packets of the host that opened it, and a load
    balancer only the first one.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._connection
  - northbound.ovn._warnings
options:
  db:
    description: Address of the Open vSwitch database on this host.
    type: str
    default: unix:/var/run/openvswitch/db.sock
  private_key:
    description:
      - Path of the PEM file with the private key that ovn-controller uses for the Southbound.
      - If not given, the environment variable E(OVN_PRIVATE_KEY) is used.
  log:
    description: Log of C(ovn-controller). It has the packets of ACLs with O(northbound.ovn.acl#module:log).
    type: path
    default: /var/log/ovn/ovn-controller.log
notes:
  - The counters are reset when C(ovn-controller) starts, and when a change of the network writes the flows of a rule
    again.
seealso:
  - module: northbound.ovn.acl
  - module: northbound.ovn.controller_info
"""

EXAMPLES = r"""
- name: Count the packets of all rules on this chassis
  northbound.ovn.internal_rule_usage_info:
    private_key: /etc/ovn/tls/key.pem
    certificate: /etc/ovn/tls/cert.pem
    ca_cert: /etc/ovn/tls/ca.pem
  register: usage
"""

RETURN = r"""
rules:
  description: The rules with flows on this chassis, by the first 8 digits of their UUID in the Northbound.
  returned: success
  type: dict
  contains:
    RULE:
      description: The packets of a rule.
      type: dict
      contains:
        packets: {description: Number of packets., type: int}
        size: {description: Their size in bytes., type: int}
        oldest:
          description: Age of the oldest flow of the rule in seconds. No flow has counted for longer.
          type: float
        newest: {description: Age of the newest flow in seconds. All flows have counted since then., type: float}
        idle:
          description: "Seconds since the last packet, or since the flow was written. The highest value is 65535."
          type: int
senders:
  description: Which addresses have sent packets that ACLs dropped, by the name of the ACL. Only logged packets count,
    and only the ten busiest senders.
  returned: success
  type: dict
  sample: {no-telnet: {10.1.0.11: 12}}
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.host import LOCAL_SPEC
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.acl_log import senders
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.rule_usage import usage
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import TLS_SPEC, start, tls
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    module = start({**TLS_SPEC, **LOCAL_SPEC, "log": {"type": "path", "default": "/var/log/ovn/ovn-controller.log"}})

    def work() -> dict[str, Any]:
        counts = usage(module.run_command, module.params, tls(module.params))
        return {
            "changed": False,
            "rules": {rule: count._asdict() for rule, count in counts.items()},
            "senders": senders(module.params["log"]),
        }

    guarded(module, work)


if __name__ == "__main__":
    main()
