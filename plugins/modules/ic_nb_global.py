#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage interconnection settings."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ic_nb_global
short_description: Manage interconnection settings
version_added: 1.0.0
description:
  - Changes the only row in the C(IC_NB_Global) table of the OVN Interconnection Northbound database. If the database is
    still empty, the row is created.
  - Options that are not given stay unchanged. An empty dictionary clears the value. Dictionaries are merged key by key.
    The value V(null) removes a key.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.ic
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.ic
  - northbound.ovn._connection.ic_wait
options:
  options:
    description:
      - Settings for every C(ovn-ic), for instance C(ic_probe_interval).
      - C(vxlan_mode), V(true) or V(false), specifies whether VXLAN carries the traffic between deployments. Needs OVN
        25.03. VXLAN supports fewer networks and ports, so set it before you create the first transit switch.
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.transit_switch
  - module: northbound.ovn.transit_router
  - name: ovn-ic-nb(5)
    description: The Interconnection Northbound database, table IC_NB_Global.
    link: https://www.ovn.org/support/dist-docs/ovn-ic-nb.5.html
"""

EXAMPLES = r"""
- name: Make ovn-ic probe its database connections every 30 seconds
  northbound.ovn.ic_nb_global:
    options:
      ic_probe_interval: 30000

- name: Reset the probe interval to its default and set the owner
  northbound.ovn.ic_nb_global:
    options:
      ic_probe_interval: null
    external_ids:
      owner: network-team

- name: Remove all external IDs
  northbound.ovn.ic_nb_global:
    external_ids: {}
"""

RETURN = r"""
row:
  description: The settings after the task.
  returned: success
  type: dict
  contains:
    options:
      description: Settings for every C(ovn-ic).
      returned: always
      type: dict
      sample: {ic_probe_interval: "30000"}
    external_ids:
      description: Keys and values of other programs.
      returned: always
      type: dict
      sample: {owner: network-team}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: 4f2d5c53-8a53-44b0-b9ee-1c9e0a7f3d15
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.ic_nb_global import IC_NB_GLOBAL
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(IC_NB_GLOBAL)


if __name__ == "__main__":
    main()
