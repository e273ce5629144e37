#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make observations on one host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_host_info
short_description: "Internal: Observe a host for a playbook"
version_added: 1.0.0
description:
  - Reads the daemons, certificates, databases, containers and traffic of a host, and tests its tunnels and uplinks.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._internal
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
options:
  name:
    description: A single observation. Its result, or its failure, is that of the task.
    type: str
  arguments:
    description: Arguments of the observation O(name).
    type: dict
    default: {}
  observe:
    description: Several observations, in order. One that fails does not fail the task.
    type: list
    elements: dict
    default: []
    suboptions:
      name: {description: Name of the observation., type: str, required: true}
      arguments: {description: Its arguments., type: dict, default: {}}
  round:
    description: Round of a health check or a drain, for which the action plugin sets O(observe) and the TLS files.
    type: str
    choices: [first, second, third, gateways, takeover]
  durations:
    description: With O(round), the values of C(ovn_health_timeout) and C(ovn_health_backup_age).
    type: dict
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
- name: Find the switch ports of a container
  northbound.ovn.internal_host_info:
    name: containers
    arguments: {names: [web]}
"""

RETURN = r"""
observed:
  description: The result of each observation by its name. One that has failed has the reason in C(msg).
  returned: without O(name)
  type: dict
incomplete:
  description: Whether the module could not run on the host. Later rounds skip this host.
  returned: with O(round), after a failure
  type: bool
silent:
  description: Whether the host is unreachable, or has not finished in time.
  returned: with O(round), after a failure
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
        "name": {"type": "str"},
        "arguments": {"type": "dict", "default": {}},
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
    observer = HostObserver(module)
    if module.params["name"]:
        guarded(module, observer.observe_one)
    else:
        guarded(module, observer.observe)


if __name__ == "__main__":
    main()
