#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage the application ids of packet samples."""

from __future__ import annotations

DOCUMENTATION = r"""
module: sampling_app
short_description: Manage packet sampling IDs
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Sampling_App) table of the OVN Northbound database. Needs OVN 24.09.
  - Every sample carries an I(observation domain). It consists of the number of the switch or router and the number that
    this module assigns to the type of sample. A type without a row has the number 0.
  - There can be only one row of each type.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_remotes
  - northbound.ovn._connection.wait
  - northbound.ovn._state
options:
  type:
    description:
      - Type of the samples. Required unless O(uuid) is given.
      - V(acl-new) covers packets that open a connection, and V(acl-est) covers packets of established connections.
        M(northbound.ovn.acl) samples both.
      - V(drop) covers packets that OVN drops. C(debug_drop_collector_set) in C(options) of M(northbound.ovn.nb_global)
        defines where these samples are sent. O(id) replaces C(debug_drop_domain_id).
    type: str
    choices: [drop, acl-new, acl-est]
  id:
    description: Number for this sample type, V(1) to V(255). Required to create a row.
    type: int
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.acl
  - module: northbound.ovn.nb_global
  - module: northbound.ovn.sample_collector
  - name: ovn-nb(5)
    description: The Sampling_App table in the Northbound database manual.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Assign the number 11 to samples of new connections
  northbound.ovn.sampling_app:
    type: acl-new
    id: 11

- name: Change the number for samples of new connections to 12
  northbound.ovn.sampling_app:
    type: acl-new
    id: 12

- name: Remove the number for samples of new connections
  northbound.ovn.sampling_app:
    type: acl-new
    state: absent
"""

RETURN = r"""
row:
  description: The row after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    type:
      description: Type of the samples.
      returned: when the row exists
      type: str
      sample: acl-new
    id:
      description: Number for this sample type.
      returned: when the row exists
      type: int
      sample: 11
    external_ids:
      description: Keys and values for other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
uuid:
  description: The row's UUID. In check mode, this is C(null) for a row that would be created.
  returned: success
  type: str
  sample: b2c94f10-63de-4b7a-8f21-90ab35de7c48
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.sampling_app import SAMPLING_APP
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(SAMPLING_APP)


if __name__ == "__main__":
    main()
