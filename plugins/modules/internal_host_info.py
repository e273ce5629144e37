#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make the observations of a health check on one host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_host_info
short_description: "Internal: Observe a host for a health check"
version_added: 1.0.0
description:
  - Reads the daemons, certificates and databases of a host, and sends test packets through its tunnels and uplinks. The
    playbook C(northbound.ovn.health) runs the module, and evaluates the results.
  - The task does not fail for a host that is unreachable or frozen. Later rounds skip this host.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
options:
  round:
    description: The round of the check. The controller derives the other options from it, from the inventory, and from
      the registered results of earlier rounds. V(gateways) and V(takeover) test the uplinks before a drain.
    type: str
    choices: [first, second, third, gateways, takeover]
  durations:
    description: With O(round), the values of C(ovn_health_timeout) and C(ovn_health_backup_age).
    type: dict
  observe:
    description: The observations, in their order.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The key of the result in RV(observed).
        type: str
        required: true
      arguments:
        description: What this observation needs to know.
        type: dict
        default: {}
  db:
    description: Address of the local Open vSwitch database.
    type: str
    default: unix:/var/run/openvswitch/db.sock
  nb_socket:
    description: Address of the local Northbound server.
    type: str
    default: unix:/var/run/ovn/ovnnb_db.sock
  sb_socket:
    description: Address of the local Southbound server.
    type: str
    default: unix:/var/run/ovn/ovnsb_db.sock
  private_key:
    description: File with the key with which a chassis connects to the Southbound.
    type: path
  certificate:
    description: File with its certificate.
    type: path
  ca_cert:
    description: File with the CA certificate.
    type: path
"""

EXAMPLES = r"""
- name: Read the state of each host
  northbound.ovn.internal_host_info:
    round: first
    durations: {ovn_health_timeout: 60, ovn_health_backup_age: 2d}
  register: __ovn_health_first
"""

RETURN = r"""
observed:
  description: The result of each observation by its name. One that has failed has the reason in C(msg).
  returned: always
  type: dict
incomplete:
  description: Whether the module could not run on the host.
  returned: if that is so
  type: bool
silent:
  description: Whether the host is unreachable, or has not finished in time.
  returned: if that is so
  type: bool
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.host import DB
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import LOCAL, NORTHBOUND, SOUTHBOUND, start
from ansible_collections.northbound.ovn.plugins.module_utils._task.observe_host import HostObserver
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    observation = {"name": {"type": "str", "required": True}, "arguments": {"type": "dict", "default": {}}}
    spec = {
        "round": {"type": "str", "choices": ["first", "second", "third", "gateways", "takeover"]},
        "durations": {"type": "dict"},
        "observe": {"type": "list", "elements": "dict", "default": [], "options": observation},
        "db": {"type": "str", "default": DB},
        "nb_socket": {"type": "str", "default": LOCAL[NORTHBOUND][0]},
        "sb_socket": {"type": "str", "default": LOCAL[SOUTHBOUND][0]},
        "private_key": {"type": "path", "no_log": False},
        "certificate": {"type": "path"},
        "ca_cert": {"type": "path"},
    }
    module = start(spec, libraries=())
    guarded(module, HostObserver(module).observe)


if __name__ == "__main__":
    main()
