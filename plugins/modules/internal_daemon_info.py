#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_daemon_info
short_description: "Internal: Show the OVN daemons of a host"
version_added: 1.0.0
description:
  - Reads the release and state of C(ovn-northd), C(ovn-ic), C(ovn-controller), C(ovn-controller-vtep) and
    C(ovs-vswitchd) on this host, and checks the clock and the free disk space.
  - The module takes a moment and reads only the host's local database, so it can run on a thousand chassis every night.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  commands:
    description:
      - Command lines, each as a list, to compare running daemons with. The keys are the names of the daemons' pidfiles
        in C(/run/ovn), for instance V(ovn-northd) or V(ovnnb_db).
    type: dict
    default: {}
  db:
    description: Address of the Open vSwitch database on this host.
    type: str
    default: unix:/var/run/openvswitch/db.sock
  directory:
    description: Directory whose disk is checked.
    type: path
    default: /var/lib/ovn
  now:
    description: Reference time in UTC to compare the host's clock with, for instance C(2026-12-17T06:02:10.123456).
    type: str
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
seealso:
  - module: northbound.ovn.controller_info
    description: Shows the state of ovn-controller in detail.
  - module: northbound.ovn.ovsdb_cluster_info
    description: Shows the state of the database servers.
"""

EXAMPLES = r"""
- name: Read the state of the OVN daemons on this host
  northbound.ovn.internal_daemon_info:
    now: "{{ now(utc=true, fmt='%Y-%m-%dT%H:%M:%S.%f') }}"
  register: host

- name: Show the daemons that need a restart to run their new program
  ansible.builtin.debug:
    msg: "{{ host.daemons | dict2items | selectattr('value.replaced') | map(attribute='key') }}"
"""

RETURN = r"""
daemons:
  description: State of each daemon, by its name.
  returned: success
  type: dict
  contains:
    NAME:
      description: One of V(ovn-northd), V(ovn-ic), V(ovn-controller), V(ovn-controller-vtep) and V(ovs-vswitchd).
      type: dict
      contains:
        running: {description: Whether the daemon responds., type: bool, sample: true}
        disconnected:
          description: The databases to which it has no connection.
          returned: for a running ovn-northd
          type: list
          elements: str
        fault:
          description: Why a daemon that has a process does not respond. It is V(suspended) by a signal, V(frozen),
            V(busy), or V(stopped) without a socket.
          returned: if the daemon has a process, but does not respond
          type: str
        release: {description: Release of the daemon., type: str, sample: 25.03.0}
        replaced:
          description: Whether the program was replaced after the start. The daemon runs the old one until it is
            restarted.
          type: bool
          sample: false
        status:
          description:
            - Output of C(status) for ovn-northd and ovn-ic, and of C(connection-status) for ovn-controller.
            - C(ovn-ic) is V(not connected) if it has no connection to the interconnection databases.
            - C(ovn-controller-vtep) is V(connected), or V(not connected) if it has no connection to the Southbound or
              to the switch.
          type: str
          sample: active
others:
  description:
    - The options that only the running daemon or only its command line in O(commands) has, by the name of the pidfile.
    - A daemon without such options is missing.
  returned: success
  type: dict
  sample: {ovn-northd: ["--n-threads=4"]}
waiting:
  description: >-
    systemd unit settings that take effect when their daemon restarts, by the name of the unit. Only for units that
    start the daemon itself, as those of the collection's roles do.
  returned: success
  type: dict
  contains:
    UNIT:
      description: The settings in which the running daemon and the unit differ.
      type: dict
      contains:
        running: {description: Settings of the running daemon., type: list, elements: str, sample: [LimitNOFILE=1024]}
        configured: {description: Settings of the unit., type: list, elements: str, sample: [LimitNOFILE=65535]}
unguarded:
  description: Whether the kernel lacks the rules that M(northbound.ovn.internal_port_guard) has stored on this host.
  returned: success
  type: bool
has_filter:
  description: Whether M(northbound.ovn.internal_port_guard) has stored rules on this host.
  returned: success
  type: bool
system_id:
  description: Name of the chassis; V(null) on a host without Open vSwitch.
  returned: success
  type: str
  sample: h1
encap_ips:
  description: IP addresses of the tunnel endpoints.
  returned: success
  type: list
  elements: str
  sample: [198.51.100.21]
hostname:
  description: Name of the host that Open vSwitch has configured for the chassis.
  returned: success
  type: str
  sample: h1.example.net
clock:
  description: Seconds that the host's clock is ahead of O(now), including the time that it took to start this module.
  returned: success
  type: float
  sample: 0.21
disk_free:
  description: Free space on the disk of O(directory), in percent; V(null) if the directory does not exist.
  returned: success
  type: int
  sample: 83
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.host import DB
from ansible_collections.northbound.ovn.plugins.module_utils._task.host_daemons import describe_host
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "commands": {"type": "dict", "default": {}},
            "db": {"type": "str", "default": DB},
            "directory": {"type": "path", "default": "/var/lib/ovn"},
            "now": {"type": "str"},
        },
        supports_check_mode=True,
    )
    guarded(module, lambda: describe_host(module, module.params))


if __name__ == "__main__":
    main()
