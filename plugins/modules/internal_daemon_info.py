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
  - Reads the state of the daemons on this host, and how they differ from their command lines and systemd units.
  - The roles use it instead of M(northbound.ovn.internal_host_info), whose payload is three times as large.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  commands:
    description: Command lines to compare running daemons with, as lists, by the name of the pidfile in C(/run/ovn).
    type: dict
    default: {}
extends_documentation_fragment:
  - northbound.ovn._internal
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
"""

EXAMPLES = r"""
- name: Read the state of the OVN daemons on this host
  northbound.ovn.internal_daemon_info:
"""

RETURN = r"""
daemons:
  description: State of each daemon, by its name.
  returned: success
  type: dict
  sample: {ovn-northd: {running: true, release: 25.03.0, replaced: false, status: active, disconnected: []}}
others:
  description: The options that only the running daemon or only its command line in O(commands) has.
  returned: success
  type: dict
  sample: {ovn-northd: ["--n-threads=4"]}
waiting:
  description: Settings of systemd units that take effect when their daemon restarts.
  returned: success
  type: dict
  sample: {ovn-northd: {running: [LimitNOFILE=1024], configured: [LimitNOFILE=65535]}}
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._task.host_daemons import describe_daemons, other_options
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    module = AnsibleModule(argument_spec={"commands": {"type": "dict", "default": {}}}, supports_check_mode=True)
    commands = module.params["commands"]
    guarded(module, lambda: {"changed": False, **describe_daemons(module), "others": other_options(commands)})


if __name__ == "__main__":
    main()
