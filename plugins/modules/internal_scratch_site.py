#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start or remove a scratch site."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_scratch_site
short_description: "Internal: Run a scratch site"
version_added: 1.0.0
description:
  - Runs the Northbound and Southbound servers and C(ovn-northd) as the current user, on Unix sockets in one directory.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._internal
  - northbound.ovn._attributes
options:
  directory:
    description: Directory of the site. It must be new, empty, or a scratch site of the current user.
    type: path
    required: true
  state:
    description: V(absent) stops the daemons and removes the directory.
    type: str
    choices: [present, absent]
    default: present
  ends_with:
    description: ID of a parent process. The daemons stop when it ends. By default, they keep running.
    type: int
  timeout:
    description: Seconds to wait for the daemons.
    type: int
    default: 60
"""

EXAMPLES = r"""
- name: Start a scratch site
  northbound.ovn.internal_scratch_site:
    directory: ~/scratch
"""

RETURN = r"""
variables:
  description: Variables that connect tasks and playbooks to the site. The site's inventory file contains them too.
  returned: success
  type: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._task.module import STATE_SPEC, start
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.scratch import manage_scratch_site


def main() -> None:
    """Run the module."""
    module = start(
        {
            "directory": {"type": "path", "required": True},
            **STATE_SPEC,
            "ends_with": {"type": "int"},
            "timeout": {"type": "int", "default": 60},
        }
    )
    guarded(module, lambda: manage_scratch_site(module))


if __name__ == "__main__":
    main()
