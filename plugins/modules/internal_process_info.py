#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_process_info
short_description: "Internal: Show OVN processes"
version_added: 1.0.0
description:
  - Finds the running daemons of OVN and Open vSwitch on a host, also those that another system has started, such as
    kolla-ansible or MicroOVN.
  - Only processes of the users V(root) and V(openvswitch) count.
  - The playbook C(northbound.ovn.take_over) uses it. The host needs neither OVN's programs nor the Python package
    C(ovs).
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
seealso:
  - module: northbound.ovn.internal_daemon_info
    description: Shows the state of the daemons that the roles have deployed.
"""

EXAMPLES = r"""
- name: Find the OVN daemons on this host
  northbound.ovn.internal_process_info:
  register: found

- name: Show which systemd unit runs each daemon
  ansible.builtin.debug:
    msg: "{{ found.processes | items2dict(key_name='pid', value_name='unit') }}"
"""

RETURN = r"""
processes:
  description: The daemons in the order of their process IDs.
  returned: success
  type: list
  elements: dict
  contains:
    program:
      description: "V(ovsdb-server), V(ovs-vswitchd), V(ovn-northd) or V(ovn-controller)."
      type: str
      sample: ovsdb-server
    pid: {description: The process ID on this host., type: int, sample: 812}
    release:
      description: "The release that the daemon reports; C(null) if it does not respond."
      type: str
      sample: 25.03.0
    unit:
      description: The systemd unit that starts the daemon, or the container in which it runs. C(null) if there is none.
      type: str
      sample: kolla-ovn_nb_db-container.service
    remotes:
      description: For C(ovsdb-server), the addresses on its command line or in its configuration file. Socket
        paths are absolute.
      type: list
      elements: str
      sample: ["punix:/run/ovn/ovnnb_db.sock"]
    control: {description: The control socket of the daemon., type: str, sample: /run/ovn/ovnnb_db.ctl}
    database: {description: "For C(ovsdb-server), the name of its database.", type: str, sample: OVN_Northbound}
    file:
      description: The file of the database. C(null) also if it is in a container without a volume, and disappears with
        it.
      type: str
      sample: /var/lib/docker/volumes/ovn_nb_db/_data/ovnnb.db
    address: {description: The Raft address of a cluster member., type: str, sample: "tcp:10.0.0.1:6643"}
    listeners:
      description: Where the server of an OVN database accepts clients; C(null) if it does not respond.
      type: list
      elements: dict
      sample: [{targets: ["pssl:6642:[::]"], role: ""}]
    tls_files:
      description: The paths of the daemon's C(private_key), C(certificate) and C(ca_cert), if it has all three.
      type: dict
has_incus:
  description: Whether Incus is set up on the host.
  returned: success
  type: bool
has_libraries:
  description: Whether the host has the C(ovs) and C(netaddr) Python libraries, which most modules need.
  returned: success
  type: bool
external_ids:
  description: The configuration of C(ovn-controller) in the Open vSwitch database.
  returned: success
  type: dict
  sample: {system-id: hv1, ovn-encap-ip: 10.1.0.11}
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import os
import sys
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.compare.processes import controller_keys, processes
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={}, supports_check_mode=True)

    def has_libraries(python: str) -> bool:
        return os.path.exists(python) and module.run_command([python, "-c", "import netaddr, ovs"], cwd="/")[0] == 0

    def work() -> dict[str, Any]:
        found = processes(module.run_command)
        return {
            "changed": False,
            "processes": found,
            "external_ids": controller_keys(found),
            "has_incus": os.path.isdir("/var/lib/incus/database"),
            "has_libraries": any(map(has_libraries, (sys.executable, "/usr/bin/python3"))),
        }

    guarded(module, work)


if __name__ == "__main__":
    main()
