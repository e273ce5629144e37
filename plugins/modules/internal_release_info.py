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
  - Reads the packages of OVN and Open vSwitch from C(apt) or C(dnf) 4, and the releases of the running daemons. Nothing
    is installed. The package lists are not updated, except those of C(dnf) that have expired.
  - The playbook C(northbound.ovn.upgrade) plans upgrades from this.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  release:
    description:
      - Wanted OVN release, complete or in part, for instance V(25.03) or V(25.03.1-2). The newest matching version is
        offered.
      - By default the version that the package manager would install.
    type: str
  rpm_releases:
    description:
      - With C(dnf), the releases in the names of the offered packages. By default, the packages keep their names.
    type: dict
    default: {}
    suboptions:
      ovn: {description: "For instance V(26.03) for C(ovn26.03-host), or empty for C(ovn-host).", type: str}
      openvswitch: {description: "For instance V(3.5) for C(openvswitch3.5).", type: str}
  run_directories:
    description: Directories of the daemons' pidfiles and sockets.
    type: list
    elements: path
    default: [/var/run/ovn, /var/run/openvswitch]
  data_directory:
    description: Directory of the databases. Their size counts for RV(needed), because they are backed up and converted
      during an upgrade.
    type: path
    default: /var/lib/ovn
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
seealso:
  - module: northbound.ovn.ovsdb_cluster_info
    description: Shows the schema version of a database, and whether it needs a conversion.
"""

EXAMPLES = r"""
- name: Read the releases of this host
  northbound.ovn.internal_release_info:
  register: host

- name: Show the daemons that must be restarted to run the installed release
  ansible.builtin.debug:
    msg: "{{ host.daemons | dict2items | selectattr('value.replaced') | map(attribute='key') }}"
"""

RETURN = r"""
manager:
  description: The package manager, V(apt) or V(dnf).
  returned: success
  type: str
  sample: apt
packages:
  description: Installed packages of the source packages C(ovn) and C(openvswitch).
  returned: success
  type: list
  elements: dict
  contains:
    name: {description: Name of the package., type: str, sample: ovn-host}
    source: {description: "V(ovn) or V(openvswitch).", type: str, sample: ovn}
    installed: {description: Installed version., type: str, sample: 23.03.1-1~deb12u2}
    complete: {description: Whether the installation of the package is complete., type: bool, sample: true}
    held:
      description: Whether C(apt-mark hold) or an exclusion of C(dnf) prevents changes to the package.
      type: bool
      sample: false
    successor: {description: Name of the package that would be installed., type: str, sample: ovn-host}
    offered:
      description: "Version that would be installed; C(null) if no version of O(release) is available."
      type: str
      sample: 25.03.0-1
    versions:
      description: "All known versions, newest first."
      type: list
      elements: str
      sample: [25.03.0-1, 23.03.1-1~deb12u2]
daemons:
  description: Running daemons, by the names of their pidfiles. C(replaced) means that the program was replaced after
    the daemon started; it runs the old one until it is restarted.
  returned: success
  type: dict
  sample:
    ovn-controller: {release: 23.03.1, replaced: false}
    ovs-vswitchd: {release: 3.1.0, replaced: true}
removed:
  description: Other packages that would be removed to install the offered versions.
  returned: success
  type: list
  elements: str
  sample: [libssl3]
dependencies:
  description: Other packages that must be installed or updated for the offered versions.
  returned: with C(dnf)
  type: list
  elements: str
  sample: [unbound-libs-1.16.2-8.el9]
needed:
  description: Bytes needed for the offered versions and for copies of the databases.
  returned: success
  type: int
  sample: 64700000
free:
  description: Free bytes on the file system with the least free space, among those that need it.
  returned: success
  type: int
  sample: 85899345920
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import os
import shutil
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.daemons import daemons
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
