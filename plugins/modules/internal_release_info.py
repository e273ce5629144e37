#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_release_info
short_description: "Internal: Show OVN releases of a host"
version_added: 1.0.0
description:
  - Reads the installed and offered packages and the releases of the running daemons, for the C(upgrade) playbook.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  release:
    description: Wanted OVN release, such as V(25.03) or V(25.03.1-2). By default, the package manager chooses.
    type: str
  rpm_releases:
    description: With C(dnf), the releases in the names of the offered packages. By default, the names stay.
    type: dict
    default: {}
    suboptions:
      ovn:
        description: For instance V(26.03) for C(ovn26.03-host), or empty for C(ovn-host).
        type: str
      openvswitch:
        description: For instance V(3.5) for C(openvswitch3.5).
        type: str
  run_directories:
    description: Directories of the daemons' pidfiles and sockets.
    type: list
    elements: path
    default: [/var/run/ovn, /var/run/openvswitch]
  data_directory:
    description: Directory of the databases, whose copies count toward RV(needed).
    type: path
    default: /var/lib/ovn
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Read the releases of this host
  northbound.ovn.internal_release_info:
  register: host
"""

RETURN = r"""
manager:
  description: The package manager, V(apt) or V(dnf).
  returned: success
  type: str
packages:
  description: Installed packages, as C(offer) in C(_deploy/packages/manager.py) describes them.
  returned: success
  type: list
  elements: dict
daemons:
  description: Running daemons by pidfile name, each with its C(release) and whether its program was C(replaced).
  returned: success
  type: dict
removed:
  description: Other packages that would be removed to install the offered versions.
  returned: success
  type: list
  elements: str
dependencies:
  description: Other packages that must be installed or updated for the offered versions.
  returned: with C(dnf)
  type: list
  elements: str
unheld:
  description: Packages whose hold an interrupted upgrade has not restored.
  returned: success
  type: list
  elements: str
needed:
  description: Bytes needed for the offered versions and for copies of the databases.
  returned: success
  type: int
free:
  description: Free bytes on the file system with the least free space, among those that need it.
  returned: success
  type: int
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import os
import shutil
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.daemons import daemons
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages import hold
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.manager import PackageError
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.managers import host_manager
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import start
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

# A backup, a copy to test the conversion, the file that the server writes during the conversion, and one in reserve.
COPIES = 4


def size_of(directory: str) -> int:
    """The size of all databases in a directory, in bytes."""
    if not os.path.isdir(directory):
        return 0
    return sum(entry.stat().st_size for entry in os.scandir(directory) if entry.name.endswith(".db"))


def releases(module: AnsibleModule) -> dict[str, Any]:
    """Add the running daemons and the disk space to what the package manager offers."""
    params = module.params
    manager = host_manager()
    offer = manager.offer(module.run_command, params["release"], params["rpm_releases"])
    directories = ("/usr", "/var/cache", "/var/backups", params["data_directory"])
    return {
        **offer,
        "manager": manager.name,
        "changed": False,
        "daemons": daemons(module.run_command, params["run_directories"]),
        "unheld": hold.plan(module.run_command, manager).add,
        "needed": offer["needed"] + COPIES * size_of(params["data_directory"]),
        "free": min(shutil.disk_usage(directory).free for directory in directories if os.path.isdir(directory)),
    }


def main() -> None:
    try:
        libraries = host_manager().libraries
    except PackageError:
        libraries = ()  # `releases` reports it
    module = start(
        {
            "release": {"type": "str"},
            "rpm_releases": {
                "type": "dict",
                "default": {},
                "options": {"ovn": {"type": "str"}, "openvswitch": {"type": "str"}},
            },
            "run_directories": {
                "type": "list",
                "elements": "path",
                "default": ["/var/run/ovn", "/var/run/openvswitch"],
            },
            "data_directory": {"type": "path", "default": "/var/lib/ovn"},
        },
        libraries=libraries,
    )
    module.run_command_environ_update = {"LC_ALL": "C"}
    guarded(module, lambda: releases(module))


if __name__ == "__main__":
    main()
