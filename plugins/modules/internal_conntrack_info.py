#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_conntrack_info
short_description: "Internal: Show workload connections"
version_added: 1.0.0
description:
  - Reads which connections the logical ports of this chassis have open, from Open vSwitch connection tracking
    (conntrack).
  - OVN tracks the connections of a port if its switch has an ACL with the action C(allow-related), or a load balancer
    for them.
  - The result has at most 100 services for the same two addresses, 10000 connections of a logical port, and 50000 in
    total.
  - A TCP connection counts once it has been answered, a packet of another protocol at once.
  - The playbook C(northbound.ovn.record_connections) runs the module on all chassis and adds the names of the other
    ends.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  seconds:
    description: How long to read. With V(0), the module returns the connections that are open now.
    type: int
    default: 0
  interval:
    description:
      - Seconds between two readings.
      - They are at least nine times as long as a reading takes, so that the module uses at most 10 % of a CPU.
    type: int
    default: 5
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
notes:
  - The result has the addresses of users. Set C(no_log=true) if logs must not have them.
seealso:
  - module: northbound.ovn.controller_info
"""

EXAMPLES = r"""
- name: Read the connections of one minute
  northbound.ovn.internal_conntrack_info:
    seconds: 60
  register: tracked
  no_log: true

- name: Show which ports have connections
  ansible.builtin.debug:
    msg: "{{ tracked.connections | map(attribute='port') | unique }}"
"""

RETURN = r"""
connections:
  description: The connections. Those that differ only in their source port are one.
  returned: success
  type: list
  elements: dict
  contains:
    port: {description: Logical port that has one of the two addresses., type: str, sample: web-1}
    protocol: {description: Protocol., type: str, sample: tcp}
    source:
      description: Address that opened the connection; empty if there are more than 1000.
      type: str
      sample: 10.1.0.11
    destination:
      description: Address of the server or load balancer; empty if there are more than 1000.
      type: str
      sample: 10.2.0.11
    number: {description: Destination port of the connection. For ICMP it is the type., type: int, sample: 5432}
    first: {description: When the connection was first read., type: str, sample: "2026-01-02T03:04:05+00:00"}
    last: {description: When it was last read., type: str, sample: "2026-01-02T03:05:05+00:00"}
left_out:
  description: Logical ports that have more connections than RV(connections) lists, for instance because they scan
    others.
  returned: success
  type: list
  elements: str
pause:
  description:
    - The longest time between two readings, in seconds.
    - Open vSwitch forgets a closed TCP connection after 10 to 120 seconds. Shorter ones may be missing if the pause is
      longer than that.
  returned: success
  type: float
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import printable
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.conntrack import (
    UnreadableConntrack,
    record,
    to_result,
)


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {"seconds": {"type": "int", "default": 0}, "interval": {"type": "int", "default": 5}}, supports_check_mode=True
    )
    for option, least in (("seconds", 0), ("interval", 1)):
        if module.params[option] < least:
            module.fail_json(msg=f"{option}: {module.params[option]} must be at least {least}")
    try:
        found, pause = record(module.run_command, module.params["seconds"], module.params["interval"])
    except UnreadableConntrack as e:
        module.fail_json(
            msg=f"Open vSwitch and ovn-controller must run on this host, and the task needs root. {printable(str(e))}"
        )
    module.exit_json(
        changed=False, connections=to_result(found), left_out=sorted(found.left_out), pause=round(pause, 1)
    )


if __name__ == "__main__":
    main()
